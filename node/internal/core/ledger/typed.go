package ledger

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// The audit log is never erased, and it is copied to the county and to a syslog server. A reason that somebody types may name
// a person, so it is sealed under the organisation's key. Earlier releases wrote it in clear.
const (
	detailReason = "reason"
	detailSealed = "sealed" // the key's version, a colon, and the sealed TypedText in base64
)

// TypedText is the free text of an audit entry.
type TypedText struct {
	Reason string `json:"reason,omitempty"` // Entry.Reason, unless it is a code
	Detail string `json:"detail,omitempty"` // the detail "reason"
}

// into returns an entry with the text in its places.
func (t TypedText) into(e audit.Entry) audit.Entry {
	if e.Reason = cmp.Or(t.Reason, e.Reason); t.Detail != "" {
		return withDetail(e, detailReason, t.Detail)
	}
	return e
}

func withDetail(e audit.Entry, key, value string) audit.Entry {
	all := map[string]string{key: value}
	maps.Copy(all, e.Details)
	e.Details = all
	return e
}

// SplitTyped returns an entry without any free text, and the text that it had in clear.
func (b *Ledger) SplitTyped(e audit.Entry) (audit.Entry, TypedText) {
	typed := TypedText{Detail: e.Details[detailReason]}
	isCodeOf := func(table string) bool { return b.Kinds.Embedded.Label(table, e.Reason).ZH != e.Reason }
	if e.Reason != "" && !isCodeOf("reveal_reason") && !isCodeOf("erase_reason") {
		typed.Reason, e.Reason = e.Reason, ""
	}
	e.Details = maps.Clone(e.Details)
	delete(e.Details, detailReason)
	delete(e.Details, detailSealed)
	return e, typed
}

// typedKey returns the key of a version. Version 0 serves a box that has no organisation yet.
func (b *Ledger) typedKey(version uint32) (seal.Key, bool) {
	const purpose = "audit/typed"
	if version == 0 {
		return seal.Derive(b.ID.BoxKey(), purpose), true
	}
	keys, has := b.ID.KeysVersion(b.Organisation(), version)
	return seal.Derive(keys.Data, purpose), has
}

// sealTyped returns an entry as it is stored.
func (b *Ledger) sealTyped(e audit.Entry) (audit.Entry, error) {
	e, typed := b.SplitTyped(e)
	if typed == (TypedText{}) {
		return e, nil
	}
	newest, _ := b.ID.Keys(b.Organisation())
	key, _ := b.typedKey(newest.Version)
	plain, err := json.Marshal(typed)
	sealed := base64.StdEncoding.EncodeToString(seal.Seal(key, plain, []byte(e.Action)))
	return withDetail(e, detailSealed, fmt.Sprintf("%d:%s", newest.Version, sealed)), err
}

// OpenTyped returns a stored entry with its free text. It reports false if this box has no key that opens the text,
// as in the county's copy of a township's log.
func (b *Ledger) OpenTyped(e audit.Entry) (audit.Entry, bool) {
	stored, isSealed := e.Details[detailSealed]
	if !isSealed {
		return e, true
	}
	e, typed := b.SplitTyped(e)
	prefix, encoded, _ := strings.Cut(stored, ":")
	version, badVersion := strconv.ParseUint(prefix, 10, 32)
	sealed, badText := base64.StdEncoding.DecodeString(encoded)
	key, has := b.typedKey(uint32(version))
	if badVersion != nil || badText != nil || !has {
		return e, false
	}
	plain, err := seal.Open(key, sealed, []byte(e.Action))
	if err != nil || json.Unmarshal(plain, &typed) != nil {
		return e, false
	}
	return typed.into(e), true
}

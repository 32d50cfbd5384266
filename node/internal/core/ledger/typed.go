package ledger

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// The audit log is never erased, and it is copied to the county and to a syslog server. A reason that somebody types may name
// a person, so it is sealed under the organisation's key. Earlier releases wrote it in clear.
//
// That key is combined with a secret of the entry's own, which erasing destroys. The entry and its copies
// stay as they are, so the chain holds. An older reason has no such secret: once it is erased, the box no longer gives it out.
const (
	detailRecord = "record" // the matter for whose sake something else was looked at
	detailReason = "reason"
	detailSealed = "sealed" // the key's version, a colon, and the sealed TypedText in base64
)

// bucketReasons has, under the reasonID of an entry, its secret or reasonErased.
var bucketReasons = localdb.Kept("audit_reasons")

const reasonErased = "erased"

// reasonID identifies a stored entry by its time and text, which its copies share.
func reasonID(e audit.Entry) []byte {
	id := sha256.Sum256(fmt.Appendf(nil, "%d %q %q %q", e.At, e.Details[detailSealed], e.Reason, e.Details[detailReason]))
	return id[:]
}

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
func (b *Ledger) typedKey(version uint32, secret string) (seal.Key, bool) {
	purpose := "audit/typed" + secret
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
	plain, err := json.Marshal(typed)
	if err != nil {
		return e, err
	}
	secret := rand.Text()
	newest, _ := b.ID.Keys(b.Organisation())
	key, _ := b.typedKey(newest.Version, secret)
	sealed := base64.StdEncoding.EncodeToString(seal.Seal(key, plain, []byte(e.Action)))
	e = withDetail(e, detailSealed, fmt.Sprintf("%d:%s", newest.Version, sealed))
	return e, diskspace.AsFull(b.KV.Put(bucketReasons, reasonID(e), []byte(secret), time.Time{}))
}

// OpenTyped returns a stored entry with its free text, or without it and an error that says why: errs.ErrErased, or
// errs.ErrNotGranted if this box has no key that opens the text, as in the county's copy of a township's log.
func (b *Ledger) OpenTyped(e audit.Entry) (audit.Entry, error) {
	bare, _ := b.SplitTyped(e)
	typed, err := b.typedIn(e)
	if (typed != TypedText{} || Unreadable(err)) && b.isAboutErased(e) { // Releases up to c2a23a44 erased matters without their reasons.
		return bare, errs.ErrErased
	}
	return typed.into(bare), err
}

// typedIn returns the free text of a stored entry. Its errors are those of OpenTyped.
func (b *Ledger) typedIn(e audit.Entry) (TypedText, error) {
	_, typed := b.SplitTyped(e)
	stored, isSealed := e.Details[detailSealed]
	if !isSealed && typed == (TypedText{}) {
		return typed, nil
	}
	secret, _, err := b.KV.Get(bucketReasons, reasonID(e))
	switch {
	case err != nil:
		return TypedText{}, err
	case string(secret) == reasonErased:
		return TypedText{}, errs.ErrErased
	case !isSealed:
		return typed, nil
	}
	prefix, encoded, _ := strings.Cut(stored, ":")
	version, badVersion := strconv.ParseUint(prefix, 10, 32)
	sealed, badText := base64.StdEncoding.DecodeString(encoded)
	key, has := b.typedKey(uint32(version), string(secret))
	if badVersion != nil || badText != nil || !has {
		return TypedText{}, errs.ErrNotGranted
	}
	plain, err := seal.Open(key, sealed, []byte(e.Action))
	if err != nil || json.Unmarshal(plain, &typed) != nil {
		return TypedText{}, errs.ErrNotGranted
	}
	return typed, nil
}

// isAboutErased reports whether an entry is linked to a matter that is erased.
func (b *Ledger) isAboutErased(e audit.Entry) bool {
	return slices.ContainsFunc([]string{e.Object, e.Details[detailRecord]}, func(link string) bool {
		id, err := envelope.ParseRecordID(link)
		if err != nil {
			return false
		}
		r, err := b.bareRecord(id) // The link may name something else, or a record that has not reached this box.
		return err == nil && r.Erased && b.Policy.Load().IsCasework(r.Definition.ID)
	})
}

// EraseTyped erases the free text of the entries that are linked to an erased matter, and of those whose text matches.
// The caller scrubs local.db afterwards.
func (b *Ledger) EraseTyped(ctx context.Context, matches func(text string) bool) error {
	return b.Storage.Audit.Each(ctx, audit.Filter{}, func(e audit.Entry) error {
		typed, err := b.typedIn(e)
		switch {
		case err != nil && !Unreadable(err):
			return err
		case typed != TypedText{} && (b.isAboutErased(e) || matches(typed.Reason+"\n"+typed.Detail)):
			return diskspace.AsFull(b.KV.Put(bucketReasons, reasonID(e), []byte(reasonErased), time.Time{}))
		}
		return nil
	})
}

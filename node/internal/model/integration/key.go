package integration

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/ratelimit"
)

const keyPrefix = "fq_"

// NewKey draws the key of a system, which names it, and gives the hash that is kept.
func NewKey(id envelope.RecordID) (key, hash string) {
	key = keyPrefix + hex.EncodeToString(id[:]) + "_" + rand.Text()
	return key, hashOf(key)
}

func hashOf(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// Revoke ends a system's key. A new key needs a leader's approval again.
func (b *Service) Revoke(ctx context.Context, s *System) error {
	if _, err := b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(s.Tenant), s.ID, "revoke", "",
		matter.Input{Fields: map[string]any{"approved": false}}); err != nil {
		return err
	}
	return b.EndKey(ctx, s)
}

// EndKey records that the key in s was revoked or replaced. The step that did so may lose against one that a restored
// box has forgotten. A fact cannot, so the key stays ended.
func (b *Service) EndKey(ctx context.Context, s *System) error {
	defer b.Changed()
	return b.endedKeys.Put(context.WithoutCancel(ctx), s.Tenant, hashOf(s.key), true)
}

func turnedAway(status int, code, zh, en string) *route.TurnedAway {
	return &route.TurnedAway{Status: status, Code: code, ZH: zh, EN: en}
}

// Why a system is turned away. Only whoever has the right key hears more than the first.
var (
	errKey      = turnedAway(http.StatusUnauthorized, "bad_key", "没有密钥，或密钥不对", "There is no key, or it is wrong.")
	errRevoked  = turnedAway(http.StatusUnauthorized, "key_revoked", "密钥已吊销", "The key was revoked.")
	errOver     = turnedAway(http.StatusUnauthorized, "key_over", "密钥已到期，请系统管理员延期", "The key has run out. Ask the administrator.")
	errPlace    = turnedAway(http.StatusForbidden, "key_elsewhere", "密钥不能从这个地址使用", "The key is not for this address.")
	errUse      = turnedAway(http.StatusForbidden, "key_not_for", "密钥不能用于这项功能", "The key does not allow this.")
	errApproval = turnedAway(http.StatusForbidden, "not_approved", "领导还没有同意向这个系统送出数据", "No leader has agreed to this yet.")
	errPace     = &route.TurnedAway{Status: http.StatusTooManyRequests, Code: "too_fast", Retry: 10,
		ZH: "请求过于频繁，请稍后重发", EN: "Too many requests. Send it again later."}
)

// Admit finds the system of a key, and holds it to its limits. A system that is known
// comes with the refusal.
func (b *Service) Admit(key, address, use string) (*System, error) {
	name, _, _ := strings.Cut(strings.TrimPrefix(key, keyPrefix), "_")
	id, err := hex.DecodeString(name)
	if err != nil || len(id) != len(envelope.RecordID{}) {
		return nil, errKey
	}
	s, err := b.System(envelope.RecordID(id))
	switch {
	case errors.Is(err, errs.ErrNotFound):
		return nil, b.unknownKey(b.app.Node.AccessUnconfirmed())
	case err != nil:
		return nil, err
	case subtle.ConstantTimeCompare([]byte(hashOf(key)), []byte(s.key)) != 1:
		return s, b.unknownKey(s.unconfirmed)
	}
	return s, b.Allows(s, address, use)
}

// Readmit checks the key of a request again after that has waited. It does not count as another request.
func (b *Service) Readmit(c Call, use string) (*System, error) {
	b.Excuse(c.System)
	return b.Admit(c.Credential(), c.Address(), use)
}

// Allows holds a system that is known to its limits, and counts the request.
func (b *Service) Allows(s *System, address, use string) error {
	reads := slices.Contains(reading, use)
	switch {
	case s.Revoked:
		return errRevoked
	case s.Over(b.Now()):
		return errOver
	case !s.Admits(address):
		return errPlace
	case !s.Can(use):
		return errUse
	case !s.Approved && (reads || use == WriteMatters):
		return errApproval
	case b.paces.Take(s.ID, ratelimit.Limit{Burst: s.Pace, Refill: time.Minute}, b.app.Node.JobTime()) > 0:
		return errPace
	case reads:
		return b.HandsOut(s)
	}
	return nil
}

// Admits reports whether the system may call from an address.
func (s *System) Admits(address string) bool {
	from, err := Network(address)
	return len(s.From) == 0 || err == nil && slices.ContainsFunc(s.From, func(text string) bool {
		allowed, err := Network(text)
		return err == nil && allowed.Overlaps(from)
	})
}

// Network reads an address, or a network such as 10.1.0.0/16.
func Network(text string) (netip.Prefix, error) {
	if one, err := netip.ParseAddr(text); err == nil {
		return one.Prefix(one.BitLen())
	}
	return netip.ParsePrefix(text)
}

// Excuse does not count a request against the pace: one device that repeats itself must
// not shut out the others behind the same key.
func (b *Service) Excuse(s *System) { b.paces.Refund(s.ID) }

// Call is a request of a system, or of a person about one.
type Call struct {
	*route.Call
	System *System
}

// Sees is who looks after other systems.
var Sees = route.Right{Permission: "systems", Who: []string{domain.RoleSystemAdmin, domain.RoleDutyOfficer, domain.RoleLeader}}

// About has the handler of a person's route get the system that the path names.
func About[In, Out any](b *Service, take func(Call, In) (Out, error)) func(*route.Call, In) (Out, error) {
	return route.About(func(c *route.Call, id envelope.RecordID, in In) (out Out, err error) {
		s, err := b.System(id)
		if err != nil {
			return out, err
		}
		if s.Tenant != b.app.Node.Policy().HomeOf(c.Caller, b.app.Node.Organisation()) {
			return out, errs.ErrNotFound
		}
		return take(Call{c, s}, in)
	})
}

// Route makes a route for the systems that are allowed a use. The key is looked at before
// the body, and the log has what came of it.
func Route[In, Out any](b *Service, use string, r route.Route, take func(Call, In) (Out, error)) route.Route {
	if r.Permission = route.Key; r.Method != route.Get {
		r.Repeat = cmp.Or(r.Repeat, route.ByContent)
	}
	described := route.New(r, func(*route.Call, In) (out Out, err error) { return out, errs.ErrForbidden })
	described.Take = func(c *route.Call, body func(any) error) (out any, err error) {
		s, err := b.Admit(c.Credential(), c.Address(), use)
		if err == nil && r.Method == route.Get {
			err = b.app.Records.Sync(c.Context) // lists have what was answered a moment ago
		}
		var unread error
		if err == nil {
			out, err = route.New(r, func(c *route.Call, in In) (Out, error) { return take(Call{c, s}, in) }).Take(c, func(into any) error {
				unread = body(into)
				return unread
			})
		}
		if unread != nil {
			if b.Used(s, c.Address(), use, errUnread); use == ReadMatters { // A mistyped search loses nothing.
				return nil, unread
			}
			return nil, cmp.Or(b.RingRefused(c.Context, s), unread)
		}
		b.Used(s, c.Address(), use, err)
		return out, err
	}
	return described
}

// errUnread stands in the log for a body that could not be read.
var errUnread = &route.TurnedAway{Code: "invalid_input"}

// RingRefused tells the desk, once an hour, that something a system sent was not taken.
func (b *Service) RingRefused(ctx context.Context, s *System) error {
	alarm := matter.Alarm{Reason: "input_refused", Level: 3, Record: s.ID, Round: b.Now().Unix() / 3600, For: s.Tenant}
	if standing, err := b.Find(alarm.ID()); standing != nil || err != nil {
		return err
	}
	return b.app.Commands.RaiseAlarm(ctx, alarm)
}

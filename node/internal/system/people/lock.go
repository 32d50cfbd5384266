package people

import (
	"context"
	"errors"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
)

// A PC of the duty room is shared. Without a hand on it its session locks: it
// goes on, its alarms are heard, but nothing is shown or done until its
// person opens it, by a short PIN that is good for nothing else.
var bucketPINs = localdb.Cache("pins") // of this box's people, as hashes

const (
	pinLife  = 180 * 24 * time.Hour
	PinTries = 3 // wrong ones until only the password opens
)

// SetLock locks a session or opens it again.
func (b *People) SetLock(ctx context.Context, s *Session, in api.LockInput) error {
	switch {
	case in.Locked && s.BreakGlass != "":
		return errs.ErrForbidden // its code was good for one time
	case in.Locked:
		return b.Views.Sessions.Change(s, func(s *Session) { s.Locked = true })
	case in.Password != "":
		return b.openByPassword(ctx, s, in)
	}
	if err := b.openByPIN(s, in.PIN); err != nil {
		return errors.Join(err, b.noteOpening(s, "pin", "failed"))
	}
	return b.noteOpening(s, "pin", "ok")
}

func (b *People) noteOpening(s *Session, by, result string) error {
	return b.Ledger.AuditUser(s.User, audit.Entry{Action: "open_session", Result: result, Address: s.Address,
		Details: map[string]string{"by": by}})
}

// openByPIN counts a try before it looks, so that many at once are no more
// tries than one after the other.
func (b *People) openByPIN(s *Session, pin string) error {
	if err := b.Views.Sessions.Change(s, func(s *Session) { s.Tries++ }); err != nil {
		return err
	}
	hash, ok, err := b.Ledger.KV.Get(bucketPINs, s.User[:])
	if err != nil {
		return err
	}
	if !ok || s.Tries > PinTries {
		return errs.ErrPINSpent
	}
	if !passwords.CheckPassword(pin, string(hash)) {
		return errs.ErrPIN
	}
	return b.Views.Sessions.Change(s, (*Session).Unlock)
}

func (b *People) openByPassword(ctx context.Context, s *Session, in api.LockInput) error {
	acc := b.Ledger.Policy.Load().Accounts[s.User]
	visit := Visit{Name: "open\x00" + acc.Username, From: s.Address, Address: s.Address, Known: true}
	leave, err := b.Guard.Enter(ctx, visit, time.Now())
	if err != nil {
		return err
	}
	defer leave()
	if _, err := b.wayIn(ctx, visit, acc, acc.Username, in.Password); err != nil {
		return errors.Join(err, b.Ledger.AuditUser(s.User, audit.Entry{Action: "sign_in", Result: "failed", Address: s.Address}))
	}
	b.Guard.clear(visit)
	if in.NewPIN != "" {
		if !GoodPIN(in.NewPIN) {
			var wrong errs.InputError
			wrong.Add("new_pin", "weak", "PIN 为 4–6 位数字，不能全部相同或顺连", "A PIN has 4 to 6 digits, not all the same and not in a row.")
			return &wrong
		}
		if err := b.Ledger.KV.Put(bucketPINs, s.User[:], []byte(passwords.HashPassword(in.NewPIN)), time.Now().Add(pinLife)); err != nil {
			return err
		}
	}
	if err := b.Views.Sessions.Change(s, (*Session).Unlock); err != nil {
		return err
	}
	return b.noteOpening(s, "password", "ok")
}

// hasPIN reports whether a PIN may still open a session.
func (b *People) hasPIN(s *Session) bool {
	_, ok, err := b.Ledger.KV.Get(bucketPINs, s.User[:])
	return err == nil && ok && s.Tries < PinTries
}

// GoodPIN refuses the few that are guessed first.
func GoodPIN(pin string) bool {
	if len(pin) < 4 || len(pin) > 6 || !policy.Digits(pin) {
		return false
	}
	step := int(pin[1]) - int(pin[0])
	for i := 1; i < len(pin); i++ {
		if int(pin[i])-int(pin[i-1]) != step {
			return true
		}
	}
	return step < -1 || step > 1
}

package people

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	sessionLife    = 24 * time.Hour
	BreakGlassLife = 2 * time.Hour
	countyDigits   = 6 // with which a township's code begins
)

type (
	Session = sessions.Session
	Origin  = sessions.Origin
)

// SignIn checks a password and opens a session. It refuses a person who has a second factor.
func (b *People) SignIn(ctx context.Context, username, password string, from Origin) (*Session, error) {
	return b.SignInWithCode(ctx, api.Credentials{Username: username, Password: password}, from)
}

// SignInWithCode checks a password, then the code of a person who has a second factor, and opens a session.
func (b *People) SignInWithCode(ctx context.Context, in api.Credentials, from Origin) (*Session, error) {
	acc, way, err := b.identifyBy(ctx, in.Username, in.Password, from)
	if err != nil {
		return nil, err
	}
	factor, err := b.secondStep(ctx, acc, in.Code, from)
	if err != nil {
		return nil, err
	}
	return b.begin(acc, plainName(in.Username), way, factor, from)
}

// begin opens the session of somebody who is known. The box's own password, whether a first or an aged one, need not be
// changed by whoever came in without it.
func (b *People) begin(acc *policy.Account, name, way, factor string, from Origin) (*Session, error) {
	s := &Session{User: acc.ID, Address: from.Address}
	r, err := b.Ledger.Record(acc.ID)
	if err != nil {
		return nil, err
	}
	rules, err := b.rulesOf(acc.Tenant)
	if err != nil {
		return nil, err
	}
	s.MustChange = way == wayOwn && (r.Open["must_change"] == true || b.aged(r, rules))
	if s.FactorDue, err = b.factorDue(acc, rules); err != nil {
		return nil, err
	}
	if err := b.Views.Sessions.Trust(s, name, from); err != nil {
		return nil, err
	}
	if err := b.Views.Sessions.Open(s, sessionLife); err != nil {
		return nil, err
	}
	b.Ledger.NoteAttendance(acc.ID)
	entry := audit.Entry{Action: "sign_in", Result: "ok", Address: from.Address, Details: map[string]string{}}
	if way != wayOwn {
		entry.Details["by"] = way
	}
	if factor != "" {
		entry.Details["factor"] = factor
	}
	return s, b.Ledger.AuditUser(s.User, entry)
}

func plainName(username string) string { return strings.ToLower(strings.TrimSpace(username)) }

// identify finds the account that a name and its password open. Wrong name and
// wrong password give the same answer in the same time.
func (b *People) identify(ctx context.Context, username, password string, from Origin) (*policy.Account, error) {
	acc, _, err := b.identifyBy(ctx, username, password, from)
	return acc, err
}

func (b *People) identifyBy(ctx context.Context, username, password string, from Origin) (*policy.Account, string, error) {
	username = plainName(username)
	p := b.Ledger.Policy.Load()
	acc := p.SignsIn(username)
	if acc != nil && acc.Username == records.BreakGlassUser {
		acc = nil // its codes open one door only, the one that rings
	}
	visit := b.Visit(username, from)
	leave, err := b.Guard.Enter(ctx, visit, time.Now())
	if err != nil {
		return nil, "", err
	}
	defer leave()
	way, err := b.wayIn(ctx, visit, acc, username, password)
	if err != nil {
		failed := audit.Entry{Action: "sign_in", Result: "failed", Address: from.Address}
		if acc != nil { // what else was typed may be somebody's password
			failed.Details = map[string]string{"username": acc.Username}
		}
		_, tenant, _ := strings.Cut(username, "@")
		return nil, "", errors.Join(cmp.Or(p.Elsewhere(tenant), err), b.Ledger.AuditSystem(failed))
	}
	if err := b.mayEnter(p, acc); err != nil {
		return nil, "", err
	}
	b.Guard.clear(visit)
	return acc, way, nil
}

func (b *People) mayEnter(p *policy.Policy, acc *policy.Account) error {
	if !acc.Active() || b.keptOut(p, acc) {
		return errs.ErrDisabled
	}
	if !p.SignsInHere(acc) {
		return cmp.Or(p.Elsewhere(acc.Tenant), errs.ErrCredentials)
	}
	return nil
}

// Visit is an attempt by somebody from somewhere, as the guard counts it.
func (b *People) Visit(username string, from Origin) Visit {
	v := Visit{Name: username, From: from.Address, Address: from.Address}
	if b.Views.Sessions.Knows(username, from.Device) {
		v.From, v.Device = "device\x00"+from.Device, true
	}
	v.Known = v.Device || b.Views.Sessions.Knows(username, from.Address)
	return v
}

func (b *People) passwordFits(acc *policy.Account, password string) bool {
	if acc == nil || len(password) > passwords.MaxPassword*4 {
		return passwords.CheckPassword(password[:min(len(password), passwords.MaxPassword)], passwords.Absent)
	}
	phc, err := b.AccountSecret(acc.ID)
	if err != nil || phc == "" {
		return passwords.CheckPassword(password, passwords.Absent)
	}
	return passwords.CheckPassword(password, phc)
}

// AccountSecret opens an account's password hash.
func (b *People) AccountSecret(id envelope.RecordID) (string, error) {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return "", err
	}
	f, ok := r.SealedAt(records.FieldPassword, seal.Full)
	if !ok {
		return "", nil
	}
	return b.Ledger.Open(r, f)
}

// Session finds the session of a token and the caller it stands for, and
// notes that it is in use.
func (b *People) Session(token string) (*Session, policy.Caller, error) {
	s, c, err := b.lookUp(token)
	if err != nil {
		return nil, policy.Caller{}, err
	}
	b.Ledger.NoteAttendance(c.User)
	if now := time.Now().UnixMilli(); now-s.Seen > time.Minute.Milliseconds() {
		err = b.Views.Sessions.Change(s, func(s *Session) { s.Seen = now })
	}
	return s, c, err
}

// StillSignedIn gives the caller of a session as their rights stand now,
// without keeping it awake: a page that only listens does not.
func (b *People) StillSignedIn(token string) (policy.Caller, error) {
	_, c, err := b.lookUp(token)
	return c, err
}

func (b *People) lookUp(token string) (*Session, policy.Caller, error) {
	s, err := b.Views.Sessions.Find(token)
	if err != nil {
		return nil, policy.Caller{}, err
	}
	p := b.Ledger.Policy.Load()
	acc := p.Accounts[s.User]
	if s.Ended(time.Now()) || acc == nil || !acc.Active() || !p.SignsInHere(acc) || b.keptOut(p, acc) {
		return nil, policy.Caller{}, errors.Join(errs.ErrSession, b.Views.Sessions.End(token))
	}
	return s, b.Views.CallerOf(acc), nil
}

// SignOut ends a session.
func (b *People) SignOut(s *Session) error {
	return errors.Join(
		b.Views.Sessions.End(s.Token),
		b.Ledger.AuditUser(s.User, audit.Entry{Action: "sign_out", Result: "ok", Address: s.Address}),
	)
}

// ChangePassword replaces the caller's own password.
func (b *People) ChangePassword(ctx context.Context, s *Session, c policy.Caller, old, new string) error {
	p := b.Ledger.Policy.Load()
	acc := p.Accounts[s.User]
	if s.BreakGlass != "" {
		return errs.ErrForbidden // its codes are on the emergency sheet
	}
	visit := Visit{Name: "change\x00" + acc.Username, From: s.Address, Address: s.Address, Known: true}
	leave, err := b.Guard.Enter(ctx, visit, time.Now())
	if err != nil {
		return err
	}
	defer leave()
	if !b.passwordFits(acc, old) {
		b.Guard.Fail(visit, time.Now())
		return errs.ErrOldPassword
	}
	places := PlaceWords(p.Name(acc.Tenant), p.Name(acc.Tenant[:min(len(acc.Tenant), countyDigits)]))
	if !passwords.GoodPassword(new, acc.Username, places...) || new == old {
		return errs.ErrPasswordPolicy
	}
	if err := b.SetPassword(ctx, acc.ID, new, false); err != nil {
		return err
	}
	return errors.Join(
		b.Views.Sessions.Change(s, func(s *Session) { s.MustChange = false }),
		b.Views.Sessions.EndOf(acc.ID, s.Token),
		b.Ledger.AuditUser(acc.ID, audit.Entry{Action: "change_password", Result: "ok"}),
	)
}

// SetPassword writes a new hash as the box; who asked stands in the audit.
func (b *People) SetPassword(ctx context.Context, id envelope.RecordID, password string, mustChange bool) error {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return err
	}
	_, err = b.Matters.Step(
		ctx,
		b.Ledger.SystemCaller(r.Custodian), // whose seat it may have for a while
		id,
		"set_password",
		"",
		matter.Input{Fields: map[string]any{records.FieldPassword: passwords.HashPassword(password), "must_change": mustChange}},
	)
	return err
}

// BreakGlass opens a session with a code from the emergency sheet: the
// duty officer's rights for two hours, and an alarm for the three
// administrators. A code works once.
func (b *People) BreakGlass(ctx context.Context, code, name string, from Origin) (*Session, error) {
	name = records.Clip(strings.TrimSpace(name))
	if name == "" {
		return nil, &errs.InputError{
			Fields: []errs.FieldError{{Path: "name", Code: "required", Message: domain.Text{ZH: "请填写姓名", EN: "Give your name."}}},
		}
	}
	// Codes have 60 random bits, so failures lock the place that they come
	// from and never the door itself.
	visit := Visit{Name: records.BreakGlassUser, From: from.Address, Address: from.Address, placeOnly: true}
	leave, err := b.Guard.Enter(ctx, visit, time.Now())
	if err != nil {
		return nil, err
	}
	defer leave()
	p := b.Ledger.Policy.Load()
	acc := p.Accounts[p.Usernames[records.BreakGlassUser]]
	if acc == nil || !acc.Active() {
		return nil, errs.ErrCredentials
	}
	ok, err := b.spendCode(ctx, code)
	if err != nil {
		return nil, err
	}
	if !ok {
		b.Guard.Fail(visit, time.Now())
		return nil,
			errors.Join(errs.ErrCredentials, b.Ledger.AuditSystem(audit.Entry{Action: "break_glass", Result: "failed", Address: from.Address}))
	}
	if err := b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: "break_glass", Level: 1, Round: time.Now().UnixMilli()}); err != nil {
		return nil, err
	}
	b.Guard.clear(visit)
	s := &Session{User: acc.ID, Address: from.Address, BreakGlass: name}
	if err := b.Views.Sessions.Open(s, BreakGlassLife); err != nil {
		return nil, err
	}
	return s, b.Ledger.AuditUser(
		acc.ID,
		audit.Entry{Action: "break_glass", Result: "ok", Address: from.Address, Details: map[string]string{"name": name}},
	)
}

package people

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/pquerna/otp"
	"github.com/pquerna/otp/totp"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

var bucketEnrolling = localdb.Cache("enrolling") // by session, the sealed secret that was shown and not yet confirmed

const (
	// recentSignIn is how long after signing in a person may change their second factor. Whoever finds a desk open may not.
	recentSignIn  = 15 * time.Minute
	enrollingLife = time.Hour
	recoveryCodes = 8
)

// What a session must do about its second factor before anything else.
const (
	dueEnrol = "enrol"
	dueCodes = "codes"
)

var (
	errSignInAgain = refusedCode("sign_in_again", "修改两步验证之前，请重新登录一次",
		"Sign in again before you change two-step verification.")
	errFactorRequired = refusedCode("second_factor_required", "您的角色必须使用两步验证",
		"Your role must use two-step verification.")
)

// SecondFactor is how a person's own second factor stands.
type SecondFactor struct {
	On            bool `json:"on"`
	Required      bool `json:"required"`
	RecoveryCodes int  `json:"recovery_codes"` // that are left
}

// Enrolment is a new secret for an authenticator app, to scan or to type.
type Enrolment struct {
	Secret string   `json:"secret"`
	QR     []string `json:"qr"`
}

// RecoveryCodes are shown once. They end all earlier ones.
type RecoveryCodes struct {
	Codes []string `json:"codes"`
}

func (b *People) factorRoutes() []route.Route {
	const own = "/session/second-factor"
	return []route.Route{
		route.New(route.Route{Right: route.Anybody, Method: route.Get, Path: own, ID: "getSecondFactor",
			Summary: "Whether one has a second factor, and must have one"}, b.showFactor),
		route.New(route.Route{Right: route.Anybody, Method: route.Post, Path: own + "/secret", ID: "beginSecondFactor",
			Repeat: route.Harmless, Summary: "A secret for an authenticator app, within 15 minutes of signing in"}, b.beginEnrolment),
		route.New(route.Route{Right: route.Anybody, Method: route.Post, Path: own, ID: "confirmSecondFactor",
			Repeat: route.Harmless, Summary: "Put that secret in force with a code of the app; gives recovery codes once"}, b.confirmEnrolment),
		route.New(route.Route{Right: route.Anybody, Method: route.Post, Path: own + "/recovery-codes", ID: "renewRecoveryCodes",
			Repeat: route.Harmless, Summary: "Replace one's recovery codes, within 15 minutes of signing in"}, b.renewCodes),
		route.New(route.Route{Right: route.Anybody, Method: route.Delete, Path: own, ID: "endSecondFactor", Status: http.StatusNoContent,
			Repeat: route.Harmless, Summary: "Give up a second factor that is not required, within 15 minutes of signing in"}, b.endFactor),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/reset-second-factor", ID: "resetSecondFactor",
			Repeat: route.Answer, Summary: "Account: remove its second factor and end its sessions"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Account, error) {
				if err := b.ResetSecondFactor(c.Context, c.Caller, id); err != nil {
					return api.Account{}, err
				}
				return b.Account(c.Caller, id)
			})),
	}
}

// factorDue is what a person must do about the second factor on signing in, or "".
func (b *People) factorDue(acc *policy.Account, rules SignInRules) (string, error) {
	f, err := b.factorOf(acc.ID)
	switch {
	case err != nil:
		return "", err
	case f.Secret == "" && rules.asksFactorOf(acc):
		return dueEnrol, nil
	case f.Secret != "" && len(f.Recovery) == 0 || b.revived(acc, f):
		return dueCodes, nil
	}
	return "", nil
}

// ownAccount refuses the emergency session, whose account belongs to nobody.
func (b *People) ownAccount(c *route.Call) (*policy.Account, error) {
	if c.Session == nil || c.Session.BreakGlass != "" {
		return nil, errs.ErrForbidden
	}
	return b.Ledger.Policy.Load().Accounts[c.Session.User], nil
}

func (b *People) recentlySignedIn(c *route.Call) (*policy.Account, error) {
	acc, err := b.ownAccount(c)
	// Somebody who has just used their last recovery code could not sign in again.
	if err == nil && c.Session.FactorDue != dueCodes && time.Since(time.UnixMilli(c.Session.Created)).Abs() > recentSignIn {
		return nil, errSignInAgain
	}
	return acc, err
}

func (b *People) showFactor(c *route.Call, _ route.None) (SecondFactor, error) {
	acc, err := b.ownAccount(c)
	if err != nil {
		return SecondFactor{}, err
	}
	f, unread := b.factorOf(acc.ID)
	rules, err := b.rulesOf(acc.Tenant)
	return SecondFactor{On: f.Secret != "", Required: rules.asksFactorOf(acc), RecoveryCodes: len(f.Recovery)}, errors.Join(unread, err)
}

func (b *People) enrollingKey() seal.Key {
	return seal.Derive(b.Ledger.ID.BoxKey(), "second-factor/enrolling")
}

// enrolling is the secret that a session was shown, or nil.
func (b *People) enrolling(s *Session) (*otp.Key, error) {
	name := passwords.SessionKey(s.Token)
	sealed, shown, err := b.Ledger.KV.Get(bucketEnrolling, name)
	if err != nil || !shown {
		return nil, err
	}
	address, err := seal.Open(b.enrollingKey(), sealed, name)
	if err != nil {
		return nil, err
	}
	return otp.NewKeyFromURL(string(address))
}

// beginEnrolment gives a session the same secret until it is confirmed, since a phone may reload the page on the way
// back from the app.
func (b *People) beginEnrolment(c *route.Call, _ route.None) (Enrolment, error) {
	acc, err := b.recentlySignedIn(c)
	if err != nil {
		return Enrolment{}, err
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	key, err := b.enrolling(c.Session)
	if err == nil && key == nil {
		key, err = totp.Generate(totp.GenerateOpts{Issuer: "Fengqiao", AccountName: acc.Username + "@" + acc.Tenant})
	}
	if err != nil {
		return Enrolment{}, err
	}
	name := passwords.SessionKey(c.Session.Token)
	qr, err := printing.QR(key.URL())
	return Enrolment{Secret: key.Secret(), QR: qr}, errors.Join(err,
		b.Ledger.KV.Put(bucketEnrolling, name, seal.Seal(b.enrollingKey(), []byte(key.URL()), name), time.Now().Add(enrollingLife)))
}

// confirmEnrolment replaces an earlier secret only now, when the new app has shown that it works.
func (b *People) confirmEnrolment(c *route.Call, in api.SecondCode) (RecoveryCodes, error) {
	acc, err := b.ownAccount(c)
	if err != nil {
		return RecoveryCodes{}, err
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	key, err := b.enrolling(c.Session)
	if err != nil {
		return RecoveryCodes{}, err
	}
	if key == nil {
		return RecoveryCodes{}, errSignInAgain
	}
	if err := b.spendAppCode(key.Secret(), domain.NormalNumber(in.Code)); err != nil {
		return RecoveryCodes{}, err
	}
	out, err := b.issueCodes(c, acc, key.Secret(), "set_second_factor")
	if err != nil {
		return out, err
	}
	return out, errors.Join(b.Ledger.KV.Delete(bucketEnrolling, passwords.SessionKey(c.Session.Token)), b.forgiveCodes(acc.ID),
		b.Views.Sessions.EndOf(acc.ID, c.Session.Token))
}

func (b *People) renewCodes(c *route.Call, _ route.None) (RecoveryCodes, error) {
	acc, err := b.recentlySignedIn(c)
	if err != nil {
		return RecoveryCodes{}, err
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	f, err := b.factorOf(acc.ID)
	if err != nil {
		return RecoveryCodes{}, err
	}
	if f.Secret == "" {
		return RecoveryCodes{}, errs.ErrState
	}
	return b.issueCodes(c, acc, f.Secret, "renew_recovery_codes")
}

// issueCodes stores a secret with new recovery codes, after which nothing is due. The caller holds b.factors.
func (b *People) issueCodes(c *route.Call, acc *policy.Account, secret, action string) (out RecoveryCodes, err error) {
	f := factor{Secret: secret, Restore: b.lastRestore(acc)}
	for range recoveryCodes {
		code := passwords.RecoveryCode()
		out.Codes, f.Recovery = append(out.Codes, code), append(f.Recovery, passwords.CodeDigest(domain.NormalNumber(code), secret))
	}
	if err := b.keepFactor(c.Context, acc, f, nil); err != nil {
		return RecoveryCodes{}, err
	}
	return out, errors.Join(b.Views.Sessions.Change(c.Session, func(s *Session) { s.FactorDue = "" }),
		b.Ledger.AuditUser(acc.ID, audit.Entry{Action: action, Result: "ok", Address: c.Session.Address}))
}

func (b *People) endFactor(c *route.Call, none route.None) (route.None, error) {
	acc, err := b.recentlySignedIn(c)
	if err != nil {
		return none, err
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	switch now, err := b.showFactor(c, none); {
	case err != nil || !now.On:
		return none, err
	case now.Required:
		return none, errFactorRequired
	}
	if err := b.keepFactor(c.Context, acc, factor{}, nil); err != nil {
		return none, err
	}
	return none, errors.Join(b.Views.Sessions.Change(c.Session, func(s *Session) { s.FactorDue = "" }),
		b.Ledger.AuditUser(acc.ID, audit.Entry{Action: "end_second_factor", Result: "ok", Address: c.Session.Address}))
}

// ResetSecondFactor removes another person's second factor and ends their sessions. If their role requires one, they
// set up a new one at the next sign-in.
func (b *People) ResetSecondFactor(ctx context.Context, c policy.Caller, id envelope.RecordID) error {
	acc, _, err := b.visibleAccount(c, id)
	switch {
	case err != nil:
		return err
	case id == c.User || acc.Username == records.BreakGlassUser:
		return errs.ErrForbidden
	case !policy.IsMachine(c.Subject) && acc.Tenant != b.Ledger.Policy.Load().TenantOfCaller(c):
		return errs.ErrForbidden
	case !acc.Active():
		return errs.ErrState // The step would make a locked account active.
	}
	b.factors.Lock()
	defer b.factors.Unlock()
	if err := b.keepFactor(ctx, acc, factor{}, map[string]any{"reason": reasonReset}); err != nil {
		return err
	}
	return errors.Join(b.forgiveCodes(id), b.Views.Sessions.EndOf(id, ""),
		b.auditAccount(c, "reset_second_factor", id))
}

// revivedFactors names, for the review of a restore, those who still have the recovery codes of the backup.
func (b *People) revivedFactors(int64) (all []view.Access, err error) {
	p := b.Ledger.Policy.Load()
	for _, id := range p.People(b.Ledger.Organisation()) {
		f, err := b.factorOf(id)
		if err != nil {
			return nil, err
		}
		if acc := p.Accounts[id]; acc.Active() && b.revived(acc, f) {
			all = append(all, b.Views.AccessOf(acc))
		}
	}
	return all, nil
}

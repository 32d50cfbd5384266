package people

import (
	"errors"
	"time"

	"github.com/go-ldap/ldap/v3"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// DirectoryTrial tries a person against settings that need not be saved yet.
type DirectoryTrial struct {
	Ways     SignInWays `json:"ways" required:"true"`
	Username string     `json:"username" required:"true" maxLength:"64"`
	Password string     `json:"password,omitempty" maxLength:"128"` // without it, the person is only looked up
}

// DirectoryVerdict is what the directory and the box said of that person. A wrong setting is an error of its field instead.
type DirectoryVerdict struct {
	// "refused" and "unknown" are for a server that does not say whether the entry exists, with and without a password.
	Directory string `json:"directory" enum:"accepted,found,wrong_password,not_found,refused,unknown"`
	Entry     string `json:"entry,omitempty"`
	Account   string `json:"account" enum:"ready,missing,disabled,own_password_only"` // of that name on this box
}

func (b *People) tryDirectory(c *route.Call, in DirectoryTrial) (out DirectoryVerdict, err error) {
	w, name := in.Ways, plainName(in.Username)
	w.Issuer = "" // The provider's half of the form may be unfinished.
	if err := b.prepareWays(c, &w); err != nil {
		return out, err
	}
	var wrong errs.InputError
	if w.Directory == "" {
		wrong.Add(fieldDirectory, "required", "请填写", "This is required.")
	}
	policy.CheckUsername(&wrong, "username", name)
	if err := wrong.OrNil(); err != nil {
		return out, err
	}
	// Guessing is as slow here as at the sign-in page, and does not lock the person out of the box.
	visit := Visit{Name: "trial\x00" + name, From: c.Caller.User.String(), Address: c.Address(), Known: true}
	if err := b.Guard.Admit(visit, time.Now()); err != nil {
		return out, err
	}
	fault := w.withDirectory(c.Context, b.Ledger.Dialer(), func(d directory) (fault *directoryFault) {
		if out.Entry, fault = d.entryOf(name); fault == nil {
			out.Directory, fault = d.verdict(out.Entry, in.Password)
		}
		return fault
	})
	if fault != nil {
		err = fault.asInput()
	}
	result := "failed"
	switch out.Directory {
	case "accepted":
		b.Guard.clear(visit)
		result = "ok"
	case "found":
		result = "ok"
	case "wrong_password", "refused":
		b.Guard.Fail(visit, time.Now())
	}
	details := map[string]string{"server": w.Directory}
	acc := b.Ledger.Policy.Load().SignsIn(name)
	if acc != nil { // What else was typed may be somebody's password.
		details["username"] = acc.Username
	}
	out.Account = b.standing(acc)
	return out, errors.Join(err,
		b.Ledger.AuditCaller(c.Caller, audit.Entry{Action: "sign_in_trial", Result: result, Address: c.Address(), Details: details}))
}

func (d directory) verdict(entry, password string) (string, *directoryFault) {
	if entry == "" {
		return "not_found", nil
	}
	accepted, fault := d.accepts(entry, password)
	if fault != nil {
		return "", fault
	}
	if accepted {
		return "accepted", nil
	}
	exists := d.Base != ""
	if !exists { // Many servers hide entries from visitors, so failing to read one proves nothing.
		found, err := d.search(entry, ldap.ScopeBaseObject, "(objectClass=*)")
		exists = err == nil && len(found) == 1
	}
	switch {
	case exists && password == "":
		return "found", nil
	case exists:
		return "wrong_password", nil
	case password == "":
		return "unknown", nil
	}
	return "refused", nil
}

func (b *People) standing(acc *policy.Account) string {
	switch {
	case acc == nil:
		return "missing"
	case !b.vouchable(acc):
		return "own_password_only"
	case b.mayEnter(b.Ledger.Policy.Load(), acc) != nil:
		return "disabled"
	}
	return "ready"
}

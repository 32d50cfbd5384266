package people

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// DescribeSession says who is signed in, in words.
func (b *People) DescribeSession(s *Session, c policy.Caller) api.Session {
	v := b.viewer(c)
	acc := v.Policy.Accounts[s.User]
	out := api.Session{User: api.User{ID: s.User.String(), Username: acc.Username, Name: b.Lookup.StaffName(s.User)}, CSRF: s.CSRF,
		ExpiresAt: s.Expires, BreakGlass: s.BreakGlass != "", MustChange: s.MustChange, Locked: s.Locked, PIN: b.hasPIN(s),
		SecondFactorDue: s.FactorDue}
	if s.BreakGlass != "" {
		out.User.Name = s.BreakGlass
	}
	if !s.Locked {
		own := seal.Derive(b.Ledger.ID.BoxKey(), "browser/"+s.User.String()+s.BreakGlass)
		out.Seal = hex.EncodeToString(own[:])
	}
	out.Grants = v.Grants(b.Views.CallerOf(acc).Grants) // The pages choose their buttons by these, so a shift's role is among them.
	return out
}

// Accounts lists every account for the security administrator.
func (b *People) Accounts(c policy.Caller) (api.AccountList, error) {
	p := b.Ledger.Policy.Load()
	out := api.AccountList{Items: []api.Account{}}
	for _, id := range p.People(p.TenantOfCaller(c)) {
		a, err := b.Account(c, id)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, a)
	}
	var err error
	if out.Apart, err = b.viewer(c).apart(); err != nil {
		return out, err
	}
	out.After, err = b.viewer(c).AfterDisabling()
	return out, err
}

// Account describes one account.
func (b *People) Account(c policy.Caller, id envelope.RecordID) (api.Account, error) {
	if f, err := b.viewer(c).Found(id); err == nil && f.Record.Refused && f.Sight >= domain.SightTeam { // another box made it
		return api.Account{
			ID:       id.String(),
			Username: f.Record.Text("username"),
			Name:     b.Lookup.StaffName(id),
			Status:   "disabled",
			Grants:   []api.Grant{},
		}, nil
	}
	acc, r, err := b.visibleAccount(c, id)
	if err != nil {
		return api.Account{}, err
	}
	status := acc.Status
	if b.keptOut(b.Ledger.Policy.Load(), acc) {
		status = "disabled"
	}
	var signIn string
	if own := b.Ledger.Policy.Load().Box.Tenant; own != "" && acc.Tenant != own {
		signIn = acc.Username + "@" + acc.Tenant
	}
	f, err := b.factorOf(id)
	if err != nil && !ledger.Unreadable(err) { // Another tenant's account shows none.
		return api.Account{}, err
	}
	return api.Account{
		ID:       id.String(),
		Username: acc.Username,
		SignIn:   signIn,
		Phone:    b.Views.OfficePhone(id),
		Name:     b.Lookup.StaffName(id),
		Status:   status,
		Grants:   b.viewer(c).Grants(acc.Grants),

		SecondFactor: f.Secret != "",
		Version:      lookup.Version(r),
		Post:         b.Views.Post(id),
		Contact:      !acc.HasLogin(),
	}, nil
}

// accountVersion is that of the account which the path names.
func (b *People) accountVersion(c *route.Call) (string, error) {
	id, err := c.Record()
	if err != nil {
		return "", err
	}
	a, err := b.Account(c.Caller, id)
	return a.Version, err
}

// CreateAccount makes an account and gives its first password when none
// was chosen; it must be changed at the first sign-in.
func (b *People) CreateAccount(ctx context.Context, c policy.Caller, a policy.NewAccount) (*domain.Record, string, error) {
	if c = c.One(); a.Contact {
		r, err := b.createContact(ctx, c, a)
		return r, "", err
	}
	r, err := b.Ledger.FindRequest(c, func(r *domain.Record) bool {
		return r.Text("username") == strings.ToLower(strings.TrimSpace(a.Username))
	})
	if err != nil {
		return nil, "", err
	}
	if r != nil {
		return b.withPassword(ctx, r, a.Password)
	}
	in, password, err := b.accountInput(b.Ledger.Policy.Load().TenantOfCaller(c), a, true)
	if err != nil {
		return nil, "", err
	}
	if r, err = b.Matters.Create(ctx, c, records.KindAccount, "", in); err != nil {
		return nil, "", err
	}
	if kept, err := b.AccountSecret(r.ID); err != nil || kept != in.Fields[records.FieldPassword] { // the request stood already
		return b.withPassword(ctx, r, password)
	}
	return r, password, b.auditAccount(c, "create_account", r.ID)
}

// createContact makes a record without a password. Its user name is only reserved, and can be changed with the login.
func (b *People) createContact(ctx context.Context, c policy.Caller, a policy.NewAccount) (*domain.Record, error) {
	r, err := b.Ledger.FindRequest(c, func(r *domain.Record) bool {
		name, _ := b.Lookup.PersonalName(r.ID)
		return r.Definition.ID == records.KindAccount && name == strings.TrimSpace(a.Name)
	})
	if err != nil || r != nil {
		return r, err
	}
	a.Username = cmp.Or(a.Username, b.freeUsername(c, a.Name), b.freeUsername(c, "contact"))
	in, _, err := b.accountInput(b.Ledger.Policy.Load().TenantOfCaller(c), a, false)
	if err == nil {
		r, err = b.Matters.Create(ctx, c, records.KindAccount, "", in)
	}
	if err != nil {
		return nil, err
	}
	return r, b.auditAccount(c, "add_contact", r.ID)
}

// withPassword gives an account a first password again: the one before was lost
// with the answer.
func (b *People) withPassword(ctx context.Context, r *domain.Record, password string) (*domain.Record, string, error) {
	if password == "" {
		password = passwords.InitialPassword()
	}
	return r, password, b.SetPassword(ctx, r.ID, password, true)
}

// AccountInput is what makes an account of the box's own tenant.
func (b *People) AccountInput(a policy.NewAccount, mustChange bool) (matter.Input, string, error) {
	return b.accountInput(b.Ledger.Policy.Load().Box.Tenant, a, mustChange)
}

func (b *People) accountInput(tenant string, a policy.NewAccount, mustChange bool) (matter.Input, string, error) {
	var wrong errs.InputError
	a.Username = strings.ToLower(strings.TrimSpace(a.Username))
	policy.CheckUsername(&wrong, "username", a.Username)
	p := b.Ledger.Policy.Load()
	if _, taken := p.Holder(tenant, a.Username); taken {
		wrong.Add("username", "taken", "用户名已有人使用，请换一个", "The user name is taken. Choose another.")
	}
	if strings.TrimSpace(a.Name) == "" {
		wrong.Add("name", "required", "请填写姓名", "Give the person's name.")
	}
	p.CheckGrants(&wrong, a.Grants)
	if err := wrong.OrNil(); err != nil {
		return matter.Input{}, "", err
	}
	fields := map[string]any{"username": a.Username, "name": a.Name, "grants": policy.GrantTexts(a.Grants)}
	if a.Phone != "" {
		fields["phone"] = a.Phone
	}
	if a.Post != "" {
		fields["post"] = a.Post
	}
	if a.Contact {
		return matter.Input{Fields: fields}, "", nil
	}
	password := cmp.Or(a.Password, passwords.InitialPassword())
	fields[records.FieldPassword], fields["must_change"] = passwords.HashPassword(password), mustChange
	return matter.Input{Fields: fields}, password, nil
}

// SetGrants replaces an account's roles.
func (b *People) SetGrants(ctx context.Context, c policy.Caller, id envelope.RecordID, grants []domain.Grant) (*domain.Record, error) {
	return b.replaceGrants(ctx, c, id, "", grants)
}

func (b *People) replaceGrants(
	ctx context.Context, c policy.Caller, id envelope.RecordID, seen string, grants []domain.Grant,
) (*domain.Record, error) {
	r, err := b.Matters.Step(ctx, c.One(), id, "grant", seen, matter.Input{Fields: map[string]any{"grants": policy.GrantTexts(grants)}})
	if err != nil {
		return nil, err
	}
	return r, errors.Join(
		b.Views.Sessions.EndOf(id, ""),
		b.auditAccount(c, "grant", id),
	)
}

// Disable ends an account. What its person did at boxes that cannot know yet
// counts and is listed; for cause it does not, and may be adopted.
func (b *People) Disable(ctx context.Context, c policy.Caller, id envelope.RecordID, cause bool) (*domain.Record, error) {
	in := matter.Input{}
	if cause {
		in.Inputs = map[string]any{"reason": records.ReasonCause}
	}
	return b.setActive(ctx, c, id, "disable", in)
}

// Enable brings an account back.
func (b *People) Enable(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	return b.setActive(ctx, c, id, "enable", matter.Input{})
}

func (b *People) setActive(
	ctx context.Context,
	c policy.Caller,
	id envelope.RecordID,
	step string,
	in matter.Input,
) (*domain.Record, error) {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return nil, err
	}
	said, err := b.saidApart(r)
	if err != nil {
		return nil, err
	}
	if len(said) > 0 && r.Definition.ID == records.KindAccount && b.Ledger.HoldsSeat(r.Custodian) {
		r, err = b.decideApart(ctx, c, r, said, step, in)
	} else {
		r, err = b.Matters.Step(ctx, c, id, step, "", in)
	}
	if err != nil {
		return nil, err
	}
	return r, errors.Join(
		b.Views.Sessions.EndOf(id, ""),
		b.auditAccount(c, step+"_account", id),
	)
}

// ResetPassword gives an account a new first password and ends its sessions. A contact gets a login by it.
func (b *People) ResetPassword(ctx context.Context, c policy.Caller, id envelope.RecordID) (string, error) {
	acc, _, err := b.visibleAccount(c, id)
	if err != nil {
		return "", err
	}
	if id == c.User || acc.Username == records.BreakGlassUser {
		return "", errs.ErrForbidden // one's own is changed with the old one; codes are on the emergency sheet
	}
	password, action := passwords.InitialPassword(), "reset_password"
	if !acc.HasLogin() {
		action = "create_account"
	}
	if err := b.SetPassword(ctx, id, password, true); err != nil {
		return "", err
	}
	return password, errors.Join(
		b.Views.Sessions.EndOf(id, ""),
		b.auditAccount(c, action, id),
	)
}

// Unlock forgives an account's failed sign-ins.
func (b *People) Unlock(c policy.Caller, id envelope.RecordID) error {
	acc, _, err := b.visibleAccount(c, id)
	if err != nil {
		return err
	}
	for _, name := range []string{acc.Username, acc.Username + "@" + acc.Tenant} {
		if at := b.Ledger.Policy.Load().SignsIn(name); at != nil && at.ID == id {
			b.Guard.Forgive(name)
		}
	}
	return errors.Join(b.forgiveCodes(id),
		b.auditAccount(c, "unlock", id))
}

// endSessions signs a person out on every device.
func (b *People) endSessions(c policy.Caller, id envelope.RecordID) error {
	if _, _, err := b.visibleAccount(c, id); err != nil {
		return err
	}
	if err := b.Views.Sessions.EndOf(id, ""); err != nil {
		return err
	}
	return b.auditAccount(c, "end_sessions", id)
}

// auditAccount notes what the security administrator did to an account.
func (b *People) auditAccount(c policy.Caller, action string, id envelope.RecordID) error {
	c.Allowed = managers.Who
	return b.Ledger.AuditCaller(c, audit.Entry{Action: action, ObjectKind: records.KindAccount, Object: id.String(), Result: "ok"})
}

// visibleAccount finds an account that the caller manages.
func (b *People) visibleAccount(c policy.Caller, id envelope.RecordID) (*policy.Account, *domain.Record, error) {
	r, def, err := b.Lookup.Visible(b.Ledger.Policy.Load(), c.Subject, id)
	if err != nil {
		return nil, nil, err
	}
	p := b.Ledger.Policy.Load() // after the record, whose version must not be newer than the roles
	acc, ok := p.Accounts[id]
	if !ok {
		return nil, nil, errs.ErrNotFound
	}
	if !policy.IsMachine(c.Subject) && lookup.See(p, c.Subject, def, r).Sight < domain.SightTeam {
		err = errs.ErrForbidden
	}
	return acc, r, err
}

// AccountByName finds an account for the command line, by the name under which
// its person signs in here.
func (b *People) AccountByName(username string) (envelope.RecordID, bool) {
	acc := b.Ledger.Policy.Load().SignsIn(strings.ToLower(username))
	if acc == nil {
		return envelope.RecordID{}, false
	}
	return acc.ID, true
}

// KeepPassword lets an account keep its first password (demo accounts,
// which print it).
func (b *People) KeepPassword(ctx context.Context, id envelope.RecordID) error {
	phc, err := b.AccountSecret(id)
	if err != nil {
		return err
	}
	_, err = b.Matters.Step(
		ctx,
		b.Matters.Technician(),
		id,
		"set_password",
		"",
		matter.Input{Fields: map[string]any{records.FieldPassword: phc, "must_change": false}},
	)
	return err
}

// ActAs gives the technician the rights of an account, which the audit
// remembers.
func (b *People) ActAs(username string) (policy.Caller, error) {
	c, ok := b.CallerByName(username)
	if !ok {
		var wrong errs.InputError
		wrong.Add("user", "unknown_person", "没有启用的账号 "+records.Clip(username), "There is no active account "+records.Clip(username))
		return c, wrong.OrNil()
	}
	return c, b.Ledger.AuditUser(
		envelope.RecordID{},
		audit.Entry{Action: "act_as", ObjectKind: records.KindAccount, Object: c.User.String(), Result: "ok"},
	)
}

// CallerByName gives an account's rights. A program that acts as somebody counts as their sign-in.
func (b *People) CallerByName(username string) (policy.Caller, bool) {
	p := b.Ledger.Policy.Load()
	acc := p.SignsIn(strings.ToLower(username))
	if acc == nil || !acc.Active() {
		return policy.Caller{}, false
	}
	b.Ledger.NoteAttendance(acc.ID)
	c := b.Views.CallerOf(acc)
	c.Lang = "zh"
	return c, true
}

package matter

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// These guards refuse slips in people and units. They judge only what a step changes, so a record that an earlier release
// stored can still be edited.

// guardPerson refuses roles that do not fit, and a second record of one person.
func (t *Turn) guardPerson(d *Draft, r *domain.Record) error {
	p := t.Policy()
	was := cmp.Or(p.Accounts[d.Record], &policy.Account{Tenant: p.TenantOfCaller(d.Caller)})
	_, getsLogin := d.Values.text(records.FieldPassword)
	var wrong errs.InputError
	grants := was.Grants
	if texts, given := d.Values.Open[domain.FieldGrants].([]string); given {
		grants = policy.GrantsOf(texts)
	}
	for _, g := range grants {
		fitting, level := policy.LevelsOfRole(g.Role), p.LevelOf(g.Organisation)
		role, usual := p.Box.Embedded.Label("role", g.Role), p.Box.Embedded.Label("organisation_level", fitting[0])
		switch {
		case slices.ContainsFunc(was.Grants, func(old domain.Grant) bool { // It stays, or moves to the unit that took its own over.
			return old == g || old.Role == g.Role && policy.Successor(p, old.Organisation) == g.Organisation
		}):
		case level != "" && !slices.Contains(fitting, level):
			wrong.Add("grants", "role_misfit", role.ZH+"的单位应是"+usual.ZH+"，不能是“"+p.Name(g.Organisation)+"”",
				"The role "+role.EN+" does not fit "+p.Name(g.Organisation)+". Choose a unit of the level "+usual.EN+".")
		case domain.IsAdmin(g.Role) && !was.HasLogin() && !getsLogin:
			wrong.Add("grants", "needs_login", "管理员要能登录，请先开通账号", "An administrator must be able to sign in. Give the person a login first.")
		}
	}
	if len(wrong.Fields) > 0 || !domain.DoesCasework(grants) { // An administrator may have a second record, for casework.
		return wrong.OrNil()
	}
	return t.guardSamePerson(d, r, was.Tenant)
}

func (t *Turn) guardSamePerson(d *Draft, r *domain.Record, tenant string) error {
	name, named := d.Values.text("name")
	phone, numbered := d.Values.text("phone")
	if !named && !numbered {
		return nil
	}
	if r != nil {
		stored, err := t.Matters.Lookup.PlainValues(r, "name", "phone")
		if err != nil {
			return err
		}
		if !named {
			name = records.Text(stored["name"])
		}
		if !numbered {
			phone = records.Text(stored["phone"])
		}
		if name == stored["name"] && phone == stored["phone"] {
			return nil
		}
	}
	for id, other := range t.Policy().Accounts {
		if phone == "" || id == d.Record || other.Tenant != tenant || !other.InService() || !domain.DoesCasework(other.Grants) {
			continue
		}
		if t.isPerson(id, name, phone) {
			return errs.Wrong("name", "twin", "已有姓名和手机都相同的人（"+t.Policy().Name(other.Home)+"）。要加角色或开通账号，请修改那一条",
				"Somebody of "+t.Policy().Name(other.Home)+" has this name and mobile number. Change that entry to add a role or a login.")
		}
	}
	return nil
}

// isPerson is false where this box cannot read the account.
func (t *Turn) isPerson(id envelope.RecordID, name, phone string) bool {
	bare := func(s string) string { return strings.Join(strings.Fields(s), "") }
	if known, _ := t.Matters.Lookup.PersonalName(id); bare(known) != bare(name) {
		return false
	}
	r, err := t.Record(id)
	if err != nil {
		return false
	}
	stored, err := t.Matters.Lookup.PlainValues(r, "phone")
	return err == nil && domain.NormalNumber(records.Text(stored["phone"])) == domain.NormalNumber(phone)
}

func (v *Values) text(path string) (value string, given bool) {
	if at := slices.IndexFunc(v.Text, func(text TextValue) bool { return text.Path == path }); at >= 0 {
		return v.Text[at].Value, true
	}
	open, given := v.Open[path] // A text that is removed is an open nil.
	return records.Text(open), given
}

// guardUnit refuses a twin, a parent of the wrong level and an impossible telephone number.
// The box's own steps pass, because they repeat what was decided elsewhere, as in a merger.
func guardUnit(p *policy.Policy, d *Draft, r *domain.Record) error {
	if policy.HasRole(d.Caller.Grants, domain.RoleBox) || d.Step.Effect != domain.Create && d.Step.Effect != domain.Amend {
		return nil
	}
	was := cmp.Or(r, &domain.Record{})
	now := func(key string) string {
		return cmp.Or(records.Text(d.Open[key]), records.Text(d.Values.Open[key]), was.Text(key))
	}
	changed := func(key string) bool { return now(key) != was.Text(key) }
	unit := domain.Organisation{Code: now("code"), Parent: now("parent"), Level: now("level")}
	var wrong errs.InputError
	if phone := domain.NormalPhone(now("phone")); changed("phone") && !domain.ValidPhone(phone) {
		fault := domain.PhoneFault(phone)
		wrong.Add("phone", "bad_phone", fault.ZH, fault.EN)
	}
	fitting, above := policy.ParentLevels[unit.Level], p.LevelOf(unit.Parent)
	ownGrid := now("grid_kind") == "dedicated" && above == domain.LevelTownship // such as that of an industrial park
	if (changed("parent") || changed("level")) && fitting != nil && above != "" && !slices.Contains(fitting, above) && !ownGrid {
		level, usual := p.Box.Embedded.Label("organisation_level", unit.Level), p.Box.Embedded.Label("organisation_level", fitting[0])
		wrong.Add("parent", "parent_misfit", level.ZH+"的上级应是"+usual.ZH+"，不能是“"+p.Name(unit.Parent)+"”",
			p.Name(unit.Parent)+" cannot be its parent. Choose one of the level "+usual.EN+".")
	}
	// An official list may give two places one name, and tells them apart by their codes.
	if official := policy.Digits(unit.Code) && policy.IsMachine(d.Caller.Subject); !official && (changed("name") || changed("parent")) {
		if twin := p.Namesake(unit, now("name")); twin != nil {
			wrong.Add("name", "taken", p.Name(unit.Parent)+"已有“"+twin.Name+"”", p.Name(unit.Parent)+" has "+twin.Name+" already.")
		}
	}
	return wrong.OrNil()
}

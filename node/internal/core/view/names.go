package view

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func (v *Viewer) Grants(in []domain.Grant) []api.Grant {
	out := make([]api.Grant, len(in))
	for i, g := range in {
		out[i] = api.Grant{
			Role:             g.Role,
			RoleTitle:        v.Label("role", g.Role),
			Organisation:     g.Organisation,
			OrganisationName: v.Policy.Name(g.Organisation),
			Shift:            g.Shift,
			ReadOnly:         v.Policy.AwaitsLevel(g),
		}
	}
	return out
}

func Describe(p *policy.Policy, code string) api.Organisation {
	o := p.ByCode[code]
	full, initials := catalog.Spell(o.Name)
	return api.Organisation{
		Record:     o.Record.String(),
		Version:    o.Version,
		Closed:     o.Closed,
		Code:       o.Code,
		Name:       o.Name,
		Level:      o.Level,
		Parent:     o.Parent,
		Abbr:       o.Abbr,
		Phone:      o.Phone,
		Lng:        o.Lng,
		Lat:        o.Lat,
		Population: o.Population,
		Pinyin:     full,
		Initials:   initials,
	}
}

// ObjectName names what an entry of the audit is about, "" for all but
// records that this box has.
func (v *Viewer) ObjectName(object string) (string, error) {
	id, err := envelope.ParseRecordID(object)
	if err != nil {
		return "", nil
	}
	r, err := v.Box.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	return v.nameOf(r), nil
}

// nameOf names a record without its text: by its number, or else its codes.
func (v *Viewer) nameOf(r *domain.Record) string {
	def, known := v.Policy.Definition(r.Definition)
	if r.Number != "" || !known {
		return r.Number
	}
	return v.Heading(def, r)
}

// unreached names those to whom an open matter went and where nobody attends, with the telephone.
func (v *Viewer) unreached(f lookup.Found) (out []api.Unreached) {
	sent := records.Addressees(f.Record)
	if len(sent) == 0 || !status.IsOpen(f.Def, f.Record) || domain.IsResponse(f.Def) && !v.Policy.Runs(v.Caller, f.Record.Custodian) {
		return nil // a unit that was sent has its own task to think of
	}
	occupied := v.Policy.Occupied(f.Def.Family)
	for _, a := range sent {
		org, known := v.Policy.ByCode[a.Target]
		if !known || occupied[a.Target] || slices.ContainsFunc(out, func(u api.Unreached) bool { return u.ID == a.Target }) {
			continue
		}
		u := api.Unreached{ID: a.Target, Name: org.Name}
		whom := ""
		if u.Phone = v.Box.UnitPhone(v.Policy, a.Target); u.Phone == "" && v.Policy.Runs(v.Caller, f.Record.Custodian) {
			if people := v.Contacts(a.Target); len(people) > 0 {
				whom, u.Phone = people[0].Name+" ", people[0].Phone
			}
		}
		why := v.Say(org.Name+"还没有人能在系统里看到", "Nobody at "+org.Name+" can see this here yet")
		if v.Policy.Staffed(f.Def.Family, a.Target, func(domain.Subject) bool { return true }) {
			why = v.Say(org.Name+"近 30 天没有人登录", "Nobody at "+org.Name+" has signed in for 30 days")
		}
		u.Text = why + v.Say("，请打电话：", ". Please call: ") + whom + u.Phone
		if u.Phone == "" {
			u.Text = why + v.Say("，也没有登记电话，请另行通知", ", and no telephone is known. Please tell them another way.")
		}
		if a.Target == f.Record.Holder && policy.Telephoned(v.Policy, f.Def, f.Record).Told {
			u.Text = v.Say(org.Name+"靠电话联系，已通知。", org.Name+" works by telephone and was told. ") + u.Phone
		}
		out = append(out, u)
	}
	return out
}

// FormerNames of the places that a heading names.
func (v *Viewer) FormerNames(def *domain.Definition, r *domain.Record) (out []string) {
	for _, key := range def.Heading {
		f, ok := def.FieldAt(key)
		if !ok || f.Type != domain.TypeOrg {
			continue
		}
		if o := v.Policy.ByCode[r.Text(key)]; o != nil {
			out = append(out, o.Aliases...)
		}
	}
	return out
}

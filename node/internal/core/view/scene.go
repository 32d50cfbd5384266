package view

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	mostContacts = 3
	mostCallers  = 6 // beside the first
)

// Contacts are whom to call at a unit: its own telephone, then its people, then a village's 联村领导.
func (v *Viewer) Contacts(org string) []api.Contact {
	var out []api.Contact
	if phone := v.Box.UnitPhone(v.Policy, org); phone != "" {
		out = append(out, api.Contact{Name: v.Policy.Name(org), Phone: phone})
	}
	var liaisons []api.Contact
	for _, account := range v.Policy.PeopleAt(org) {
		contact := api.Contact{Name: v.Box.Lookup.StaffName(account.ID), Phone: v.Box.OfficePhone(account.ID)}
		switch post := v.Box.Post(account.ID); {
		case contact.Phone == "":
		case account.Holds(domain.Grant{Role: domain.RoleLeader, Organisation: org}) && v.Policy.LevelOf(org) == domain.LevelVillage:
			contact.Name += v.Say("（联村领导）", " (liaison leader)")
			liaisons = append(liaisons, contact)
		case len(out) < mostContacts:
			if post != "" {
				contact.Name += v.Say("（"+post+"）", " ("+post+")")
			}
			out = append(out, contact)
		}
	}
	return append(out, liaisons...)
}

// UnitPhone is the public telephone of an organisation.
func (b *Views) UnitPhone(p *policy.Policy, org string) string {
	o, ok := p.ByCode[org]
	if !ok {
		return ""
	}
	r, err := b.Ledger.Record(o.Record)
	if err != nil {
		return ""
	}
	return r.Text("phone")
}

// Scene is where an emergency is and who called from there, nil for those whose
// it is not.
func (v *Viewer) Scene(f lookup.Found) (*api.Scene, error) {
	if v.Caller.Away || !v.theirs(f) {
		return nil, nil
	}
	return v.SceneOf(f)
}

// SceneOf reads a scene from the texts of an emergency and of the calls merged
// into it.
func (v *Viewer) SceneOf(f lookup.Found) (*api.Scene, error) {
	of := []lookup.Found{f}
	for _, id := range records.Duplicates(f.Record) {
		child, err := v.Found(id)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return nil, err
		}
		if err == nil && !domain.Restricted(child.Def, child.Record) {
			of = append(of, child)
		}
	}
	var s api.Scene
	for _, f := range of {
		near, err := v.openAtOnce(f)
		if err == nil {
			err = v.addCallers(&s, f, near)
		}
		if err != nil {
			return nil, err
		}
	}
	if village := v.Policy.Name(f.Record.Text(domain.FieldVillage)); !strings.HasPrefix(s.Place, village) {
		s.Place = strings.TrimSpace(village + " " + s.Place)
	}
	if s.Place+s.Name+s.Phone == "" {
		return nil, nil
	}
	return &s, nil
}

// addCallers takes the place and the telephones of a matter into a scene, each
// number once. Who reported it comes first.
func (v *Viewer) addCallers(s *api.Scene, f lookup.Found, near map[string]string) error {
	paths := sortedPaths(near)
	slices.SortStableFunc(paths, func(a, b string) int {
		return cmp.Compare(strings.Count(a, "/"), strings.Count(b, "/"))
	})
	s.Place = cmp.Or(s.Place, near["place"])
	for _, path := range paths {
		if strings.HasSuffix(path, "/address") {
			s.Place = cmp.Or(s.Place, near[path])
		}
		of, isPhone := strings.CutSuffix(path, "phone")
		phone := near[path]
		if !isPhone || phone == "" || phone == s.Phone || len(s.Others) == mostCallers ||
			slices.ContainsFunc(s.Others, func(o api.Contact) bool { return o.Phone == phone }) {
			continue
		}
		name, err := v.Plain(f.Def, f.Record, of+"name")
		if err != nil {
			return err
		}
		if name = domain.MaskValue(domain.MaskName, name); s.Phone == "" {
			s.Phone, s.Name = phone, name
		} else {
			s.Others = append(s.Others, api.Contact{Name: name, Phone: phone})
		}
	}
	return nil
}

func sortedPaths(m map[string]string) []string {
	paths := make([]string, 0, len(m))
	for p := range m {
		paths = append(paths, p)
	}
	slices.Sort(paths)
	return paths
}

// ToldAt names a unit that signed for nothing yet and knows by telephone.
func (v *Viewer) ToldAt(unit string, at int64) string {
	clock := time.UnixMilli(at).In(records.Local).Format("15:04")
	return unit + v.Say("（"+clock+" 已电话通知）", " (told by telephone "+clock+")")
}

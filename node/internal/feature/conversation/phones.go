package conversation

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

const (
	mostEarlier = 5 // matters for one number
	mostCallers = 6 // numbers that are looked up
)

// phones lists the work telephones of those who have a part in a matter, each number once.
// A restricted matter offers no village and no reporter, who may not know of it, and an accusation only the people whom it names.
func (b *conversations) phones(v *view.Viewer, f lookup.Found) (out []api.MatterPhone) {
	r, dir := f.Record, b.app.Directory
	if !policy.IsMatter(f.Def) {
		return nil
	}
	own, restricted := dir.OfficePhone(v.Caller.User), domain.Restricted(f.Def, r)
	add := func(part, name, phone string) {
		if phone != "" && phone != own && !slices.ContainsFunc(out, func(p api.MatterPhone) bool { return p.Phone == phone }) {
			out = append(out, api.MatterPhone{Part: part, Name: name, Phone: phone})
		}
	}
	person := func(part string, id envelope.RecordID) {
		if f.Sight >= domain.SightText && v.Policy.Works(id.String()) {
			add(part, dir.StaffName(id), dir.OfficePhone(id))
		}
	}
	unit := func(part, code string) {
		if code == "" || slices.Contains(view.OwnOrganisations(v.Caller), code) {
			return
		}
		add(part, v.Policy.Name(code), dir.UnitPhone(v.Policy, code))
		if f.Sight >= domain.SightText && !restricted && code != r.Custodian {
			for _, contact := range v.Contacts(code) {
				add(part, contact.Name, contact.Phone)
			}
		}
	}
	for _, account := range r.List(domain.FieldAssigned) {
		if id, err := envelope.ParseRecordID(account); err == nil {
			person("handler", id)
		}
	}
	if domain.Accuses(f.Def, r) {
		return out
	}
	unit("handler", policy.Holder(v.Policy, f.Def, r))
	if sent := view.SentOut(f.Def, r); sent != nil { // A unit that has finished is still asked about its work.
		unit("handler", sent.Target)
	}
	for _, helper := range r.Assists {
		unit("helper", helper.Organisation)
	}
	if !restricted {
		if !slices.Contains(view.OwnOrganisations(v.Caller), r.Reporter) && !v.Access(r).Mentioned {
			person("reporter", r.CreatedBy)
		}
		unit("village", r.Text(domain.FieldVillage))
	}
	unit("desk", r.Custodian)
	return out
}

// earlier finds the older matters of the people whose telephone numbers a matter has.
func earlier(v *view.Viewer, f lookup.Found) (map[string][]api.EarlierMatter, error) {
	paths := slices.DeleteFunc(records.PathsOf(f.Record, f.Def.Search.Hashes), func(path string) bool {
		field, known := f.Def.FieldAt(path)
		return !known || field.Mask != domain.MaskPhone
	})
	if at := slices.Index(paths, "reporter_phone"); at > 0 { // The caller comes before a long list of people.
		paths[0], paths[at] = paths[at], paths[0]
	}
	out := map[string][]api.EarlierMatter{}
	for _, path := range paths[:min(len(paths), mostCallers)] {
		matters, err := v.Earlier(f, path, mostEarlier)
		if err != nil {
			return nil, err
		}
		if len(matters) > 0 {
			out[path] = matters
		}
	}
	return out, nil
}

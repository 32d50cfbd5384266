package search

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

const (
	callerPhone = "reporter_phone"
	callerName  = "reporter_name"
)

// knownCaller finds what earlier matters, newest first, say of the owner of a draft's telephone. It passes over restricted matters.
func (v *viewer) knownCaller(fields map[string]any, earlier []lookup.Found) (known *api.KnownCaller, err error) {
	phone := domain.NormalNumber(records.Text(fields[callerPhone]))
	for _, f := range earlier {
		r := f.Record
		if phone == "" || domain.Restricted(f.Def, r) {
			continue
		}
		theirs, err := v.textAt(r, []string{callerPhone})
		if err != nil {
			return nil, err
		}
		if domain.NormalNumber(theirs) != phone { // The number is that of somebody else in the matter.
			continue
		}
		if known == nil {
			known = &api.KnownCaller{}
		}
		village := v.Policy.ByCode[r.Text(domain.FieldVillage)]
		if known.Village == "" && village != nil && !village.Closed {
			known.Village = village.Code
		}
		if r.Has(callerName) {
			known.NamedIn = r.ID.String()
			break
		}
	}
	return known, nil
}

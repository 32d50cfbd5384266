package incident

import (
	"cmp"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Situation is what runs in a tenant and in the townships below it. Desk, phone, wall, handover and prints all draw on it.
type Situation struct {
	// Running has the matters whose cry nobody has dealt with, then responses, then emergencies with words of danger,
	// then the other emergencies. Each group has the newest first.
	Running []lookup.Found
	// Away has the units that are out.
	Away []Away

	tenant        string
	cried, atRisk map[envelope.RecordID]bool
}

// Sight returns a record as a screen may show it, or false if the screen may not know of it.
type Sight func(*domain.Record) (lookup.Found, bool, error)

// pressingIndex lists a tenant's open emergencies and urgent matters, so that the situation does not read all that is open.
const pressingIndex = "pressing"

func isPressing(r *domain.Record) bool {
	return records.IsEmergency(r) || r.Text(records.FieldUrgency) == "urgent"
}

func indexSituation(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if d.Open && policy.IsMatter(d.Def) && isPressing(d.R) {
		d.Key(records.KeyOf(pressingIndex, d.R.Custodian), d.R.CreatedAt)
	}
	if tellsOfDanger(d.R) && d.R.Has("source") {
		d.Key(records.KeyOf(criesIndex, d.R.Text("source")), d.R.CreatedAt)
	}
}

// Situation returns what runs at the viewer's tenant, as far as they may see it.
func (v *Viewer) Situation() (Situation, error) {
	return v.SituationOf(v.view.Policy.HomeOf(v.view.Caller, v.app.Node.Organisation()), v.visible)
}

// visible is the Sight of a person.
func (v *Viewer) visible(r *domain.Record) (lookup.Found, bool, error) {
	def, known := v.view.Policy.Definition(r.Definition)
	if !known {
		return lookup.Found{}, false, nil
	}
	f := v.view.See(def, r)
	inEffect, err := v.app.Records.InEffect(r)
	return f, inEffect && f.Sight > domain.SightNone, err
}

// SituationOf returns what runs at a tenant, as far as a screen may show it.
func (v *Viewer) SituationOf(tenant string, sight Sight) (Situation, error) {
	s := Situation{tenant: tenant, cried: map[envelope.RecordID]bool{}, atRisk: map[envelope.RecordID]bool{}}
	found, err := v.pressing(&s, sight)
	if err != nil {
		return s, err
	}
	s.Rank(found)
	for _, f := range found {
		// A notice's urgency says how soon to read it. It is no emergency of its own, and not every desk may read it.
		if s.cried[f.Record.ID] || status.Runs(f.Def, f.Record) && f.Def.Family != domain.FamilyNotice {
			s.Running = append(s.Running, f)
		}
		if v.isOut(f) {
			s.Away = append(s.Away, Away{Found: f, unit: f.Record.Holder})
		}
		s.Away = append(s.Away, v.setOut(f)...)
	}
	return s, nil
}

// pressing reads, once each, the matters that may belong to a situation, and notes those with a cry or words of danger.
func (v *Viewer) pressing(s *Situation, sight Sight) (found []lookup.Found, err error) {
	add := func(r *domain.Record) error {
		f, visible, err := sight(r)
		if visible {
			found = append(found, f)
		}
		return err
	}
	for _, tenant := range v.view.Policy.Tenants(s.tenant) {
		for _, index := range [][]byte{records.KeyOf("s", tenant, records.KindIncident, "active"), records.KeyOf(pressingIndex, tenant)} {
			if err := v.app.Records.Each(index, 0, math.MaxInt64, add); err != nil {
				return nil, err
			}
		}
		err := v.app.Intake.EachCriedAbout(tenant, func(r *domain.Record) error {
			if r.Custodian != tenant { // The desk that has the matter gets the cry too.
				return nil
			}
			s.cried[r.ID] = true
			return add(r)
		})
		if err != nil {
			return nil, err
		}
		err = v.app.Intake.EachLifeAtRisk(tenant, func(r *domain.Record) error {
			s.atRisk[r.ID] = true
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return lookup.Distinct(found), nil
}

// Cried reports whether a matter has a cry for help that nobody has dealt with.
func (s Situation) Cried(id envelope.RecordID) bool { return s.cried[id] }

// Own reports whether a matter is the tenant's own, and not that of a township below it.
func (s Situation) Own(r *domain.Record) bool { return r.Custodian == s.tenant }

// Rank sorts matters into the order of Running. Those that do not run come last.
func (s Situation) Rank(found []lookup.Found) {
	need := func(f lookup.Found) int {
		switch {
		case s.cried[f.Record.ID]:
			return 0
		case f.Def.ID == records.KindIncident:
			return 1
		case s.atRisk[f.Record.ID]:
			return 2
		case records.IsEmergency(f.Record):
			return 3
		}
		return 4
	}
	slices.SortStableFunc(found, func(a, b lookup.Found) int {
		return cmp.Or(cmp.Compare(need(a), need(b)), cmp.Compare(b.Record.CreatedAt, a.Record.CreatedAt))
	})
}

// Responses returns the responses among what runs, the newest first.
func (s Situation) Responses() []lookup.Found {
	return slices.DeleteFunc(slices.Clone(s.Running), func(f lookup.Found) bool { return f.Def.ID != records.KindIncident })
}

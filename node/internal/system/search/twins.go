package search

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

// A petition officer reads no events, but has to know that a petitioner also brought the complaint through another channel.
// Such a twin is shown by its number, channel and state, and only if both the person and the words match.

// isHiddenTwin reports whether the viewer may learn that much of a record.
func (v *viewer) isHiddenTwin(r *domain.Record) bool {
	def, known := v.Policy.Definition(r.Definition)
	if !known || def.ID != records.KindEvent || released.Withheld(def, r) {
		return false
	}
	sight := v.See(def, r).Sight
	if sight == domain.SightTeam || sight >= domain.SightText && !v.Access(r).Reporter {
		return false // In the second case the match would name the author of a text that the viewer reads.
	}
	return slices.ContainsFunc(v.Caller.Actors(), func(a envelope.Actor) bool {
		return a.Role == domain.RolePetitionOfficer && domain.IsOffice(v.Policy, a, r.Custodian)
	})
}

// hiddenTwins returns the events of the same persons that say what is sought, newest first for each person.
func (v *viewer) hiddenTwins(def *domain.Definition, fields map[string]any, s sought) (out []api.Duplicate, err error) {
	if def.ID != records.KindPetition || !policy.HasRole(v.Caller.Grants, domain.RolePetitionOfficer) {
		return nil, nil
	}
	seen := map[envelope.RecordID]bool{}
	for _, number := range slices.Sorted(slices.Values(numbersIn(def, fields))) {
		hits, err := v.Box.Ledger.Store.Scan(records.KeyOf("p", v.Box.numberHash(number)), nil, true, newestHits)
		if err != nil {
			return nil, err
		}
		for _, hit := range hits {
			if seen[hit.ID] || len(out) == maxAlike {
				continue
			}
			seen[hit.ID] = true
			twin, err := v.hiddenTwin(hit.ID, s)
			if err != nil {
				return nil, err
			}
			if twin != nil {
				out = append(out, *twin)
			}
		}
	}
	return out, nil
}

func (v *viewer) hiddenTwin(id envelope.RecordID, s sought) (*api.Duplicate, error) {
	r, err := v.Box.Ledger.Record(id)
	if err != nil || !v.isHiddenTwin(r) || ledger.CameUp(r) < v.Now-alikeSince.Milliseconds() ||
		s.record != nil && records.MadeTogether(s.record, r) {
		return nil, err
	}
	if counts, err := v.Box.Ledger.InEffect(r); err != nil || !counts {
		return nil, err
	}
	if same, err := v.Box.saysTheSame(r, s); err != nil || !same {
		return nil, err
	}
	def, _ := v.Policy.Definition(r.Definition)
	row, err := v.Row(lookup.Withheld(def, r))
	row.Restricted, row.CreatedAt, row.HolderName = false, r.CreatedAt, v.Policy.Name(r.Holder)
	row.Heading = cmp.Or(v.FieldText(def, "source", r.Text("source")), row.KindTitle) + " " + r.Number
	// The score is fixed, since an exact one would let somebody guess the text word by word.
	return &api.Duplicate{Row: row, Score: alikeAtLeast,
		Reasons: []string{v.Say("内容相近", "The texts are alike"), v.Say("证件号或电话相同", "Same ID card or phone")}}, err
}

// saysTheSame reports whether the title and description of a matter tell what is sought.
func (b *Search) saysTheSame(r *domain.Record, s sought) (bool, error) {
	said, err := b.Lookup.PlainValues(r, domain.FieldTitle, "content") // The viewer gets none of it.
	if err != nil {
		return false, err
	}
	text := clipRunes(records.Text(said[domain.FieldTitle])+"\n"+records.Text(said["content"]), alikeRunes)
	told, err := catalog.Tell(text)
	if err != nil {
		return false, err
	}
	alike := s.told.Alike(told)
	return !alike.Other && (alike.Same || domain.Resemblance(s.text, text) >= alikeAtLeast), nil
}

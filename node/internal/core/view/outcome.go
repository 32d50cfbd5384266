package view

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Outcome returns the step that ended a matter which somebody in the field reported, or nil.
// The desk registers matters for others, and so has no outcomes.
func Outcome(p *policy.Policy, def *domain.Definition, r *domain.Record) *domain.Entry {
	if status.IsOpen(def, r) || r.Erased || r.Import != "" || r.CreatedBy.IsZero() || !p.IsCasework(def.ID) {
		return nil
	}
	if by := r.Author(); domain.IsOffice(p, by, p.TenantOf(by.Organisation)) {
		return nil
	}
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if from := status.PhaseOf(def, e.From); from != "" && !from.Final() {
			if e.To == "archived" { // Filing it is no outcome.
				return nil
			}
			return &e
		}
	}
	return nil
}

// OutcomeWords returns the reason or the result of such a step, as far as the viewer may read them.
func (v *Viewer) OutcomeWords(f lookup.Found, e domain.Entry) (api.Addressed, error) {
	told, err := v.Entry(f, e)
	out := said(told)
	if err != nil || status.OutcomeOf(f.Def, e.To) != domain.Positive {
		return out, err
	}
	result, _ := status.ResultOf(f.Def, f.Record)
	text, has := result.Text(f.Def, f.Record)
	if !has {
		return out, nil
	}
	fields, err := v.Fields(f)
	out.Note = strings.TrimSpace(records.Text(fields[text.Path].V) + " " + out.Note)
	return out, err
}

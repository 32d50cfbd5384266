// Package notices sends a notice to its addressees in the step that publishes it.
package notices

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// New registers the feature.
func New(reg *app.Registry) {
	reg.StepHook(app.StepHook{Companions: sending, Validate: addressed})
}

const (
	stepIssue = "issue"
	unitsKey  = "_units"
)

// addressed refuses to publish to an empty list what nobody has as a copy. Programs
// written for the first release name no list, and may send copies afterwards.
func addressed(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	units, named := d.Values.Open[unitsKey].([]string)
	if d.Def.Family != domain.FamilyNotice || d.Step.ID != stepIssue || !named || len(units)+len(r.Copies) > 0 {
		return
	}
	wrong.Add(
		"units",
		"required",
		"请选择发给哪些单位",
		"Choose to whom it goes.",
	)
}

// sending drafts the copies that belong to publishing: who has read it stands in
// them.
func sending(c policy.Caller, d *matter.Draft, _ *domain.Record) ([]*matter.Draft, error) {
	units, _ := d.Values.Open[unitsKey].([]string)
	id, copies := records.StepOf(d.Def, domain.CopyTo)
	if d.Def.Family != domain.FamilyNotice || d.Step.ID != stepIssue || len(units) == 0 || !copies {
		return nil, nil
	}
	step, _ := d.Def.Step(id)
	c.Key, c.Whole = "", "" // of the request, which publishes
	to := matter.Values{Open: map[string]any{domain.InTargets: units}}
	return []*matter.Draft{{Caller: c, Def: d.Def, Ref: d.Ref, Step: step, Record: d.Record, Values: to}}, nil
}

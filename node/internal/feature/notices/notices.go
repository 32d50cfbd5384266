// Package notices sends a notice to its addressees in the step that publishes it.
package notices

import (
	"embed"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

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
	_, named := d.Values.Open[unitsKey]
	if d.Def.Family != domain.FamilyNotice || d.Step.ID != stepIssue || !named || len(addressees(d))+len(r.Copies) > 0 ||
		len(r.List("sites")) > 0 || r.Has("firm"+domain.RefID) {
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
	units := addressees(d)
	id, copies := records.StepOf(d.Def, domain.CopyTo)
	if d.Def.Family != domain.FamilyNotice || d.Step.ID != stepIssue || len(units) == 0 || !copies {
		return nil, nil
	}
	step, _ := d.Def.Step(id)
	c.Key, c.Whole = "", "" // of the request, which publishes
	to := matter.Values{Open: map[string]any{domain.InTargets: units}}
	return []*matter.Draft{{Caller: c, Def: d.Def, Ref: d.Ref, Step: step, Record: d.Record, Values: to}}, nil
}

// addressees returns the offices and people that a step names.
func addressees(d *matter.Draft) []string {
	units, _ := d.Values.Open[unitsKey].([]string)
	people, _ := d.Values.Open["_people"].([]string)
	return slices.Concat(units, people)
}

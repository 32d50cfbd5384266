// Package incident models the response to an emergency: its plans, tasks, counts of people and reports to the county.
// Every screen and printout takes what is running from one Situation and its Summary, so that they all agree.
// Restricted matters are counted apart, which keeps every other number the same on the wall.
package incident

import (
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Model reads the responses of one box.
type Model struct{ app *app.App }

// Of returns the model of a box.
func Of(a *app.App) Model { return Model{a} }

// Viewer shows responses as one person may see them.
type Viewer struct {
	app  *app.App
	view *view.Viewer
}

// For returns the responses as a viewer sees them.
func For(a *app.App, v *view.Viewer) *Viewer { return &Viewer{app: a, view: v} }

// Register adds responses to the core's pages, rows, alarms and steps.
func Register(a *app.App, reg *app.Registry) {
	b := Of(a)
	reg.RecordSection(func(v *view.Viewer, f lookup.Found, out *api.Record) (err error) {
		out.Response, err = For(a, v).Response(f)
		return err
	})
	reg.RowSection(func(v *view.Viewer, f lookup.Found, out *api.RecordRow) error { return For(a, v).fillRow(f, out) })
	reg.AlarmSection(func(v *view.Viewer, f lookup.Found, unit string, out *api.Alarm) (err error) {
		if out.Reason == records.ReasonUnsigned {
			return For(a, v).nameUnit(out, f, unit)
		}
		out.Underway, err = For(a, v).underway(f)
		return err
	})
	reg.Index(ledger.Lists{Part: "situation", Version: 3, Of: indexSituation,
		Feeds: func(r *domain.Record) bool { return isPressing(r) || tellsOfDanger(r) }})
	reg.CatalogueSection(b.addPlans)
	reg.Kind(records.KindIncident, view.KindRules{IsTurn: func(v *view.Viewer, r *domain.Record) bool {
		return v.Policy.Runs(v.Caller, r.Custodian) || For(a, v).hasTask(r)
	}})
	reg.AlarmRule(records.ReasonUnsigned, matter.AlarmRule{Cause: b.unsignedCause, Rest: matter.AlarmRest, Raised: b.unsignedIDs})
	reg.Codes(TablePlans, b.isPlan)
	reg.StepHook(app.StepHook{Choose: b.askedAbove, Rewrite: b.checkHouseholdsSeen})
	keepEvacuations(reg)
}

// fillRow adds the reader's own task, the counts of people, the households that are still there and the units that are out.
func (v *Viewer) fillRow(f lookup.Found, row *api.RecordRow) (err error) {
	v.ownTask(f, row)
	switch {
	case !domain.IsResponse(f.Def) || !status.IsOpen(f.Def, f.Record):
	case f.Sight == domain.SightSummary && !domain.Restricted(f.Def, f.Record): // The county has the numbers, as on its wall.
		counted := v.CountsByOffice(f.Def, f.Record)
		row.Counts = &counted
	case f.Sight >= domain.SightText:
		text := textsOf{v: v, f: f}
		counted := v.counts(f.Def, f.Record, &text)
		if row.Counts = &counted; text.err != nil {
			return text.err
		}
	}
	if row.Underway, err = v.underway(f); err != nil || row.Counts == nil || v.view.Caller.Away {
		return err
	}
	there, err := Of(v.app).StillThere(f.Record, Latest)
	if there.ZH != "" && row.Underway != "" {
		row.Underway = v.view.Say("；", "; ") + row.Underway
	}
	row.Underway = there.In(v.view.Lang) + row.Underway
	return err
}

// ResponsesTo returns the running responses at this box that began with an event.
func (b Model) ResponsesTo(event *domain.Record) ([]*domain.Record, error) {
	responses, err := b.linkedTo(event)
	return slices.DeleteFunc(responses, func(r *domain.Record) bool { return !b.app.Node.HoldsSeat(r.Custodian) }), err
}

// linkedTo returns the running responses that name a matter.
func (b Model) linkedTo(event *domain.Record) (responses []*domain.Record, err error) {
	err = b.app.Records.Each(records.KeyOf("ko", records.KindIncident), 0, math.MaxInt64, func(r *domain.Record) error {
		if slices.ContainsFunc(r.Links, func(l domain.Link) bool { return l.Record == event.ID }) {
			responses = append(responses, r)
		}
		return nil
	})
	return responses, err
}

// askedAbove: a response that asks the county for help is reported to it, and
// rings there.
func (b Model) askedAbove(id envelope.RecordID, step string, in matter.Input) string {
	targets, _ := matter.StringList(in.Inputs["targets"])
	r, err := b.app.Records.Record(id)
	if err != nil || len(targets) == 0 {
		return step
	}
	p := b.app.Node.Policy()
	def, ok := p.Definition(r.Definition)
	if !ok || def.ID != records.KindIncident ||
		slices.ContainsFunc(targets, func(t string) bool { return domain.Within(p, t, r.Custodian) }) {
		return step
	}
	if s, ok := def.Step(step); !ok || s.Effect != domain.AskAssist {
		return step
	}
	if tell, ok := records.StepOf(def, domain.CopyTo); ok {
		return tell
	}
	return step
}

// Package petitions enforces the procedure of a petition for every version of its kind: a review belongs to the
// next higher organ, a hearing concludes only after it was held, and a proxy carries the answer back.
// The letters are derived in package view.
package petitions

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

type petitions struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &petitions{app: a}
	reg.StepHook(app.StepHook{Companions: b.complete, Validate: b.guard})
	reg.Action(stepRefer, b.refer)
	reg.Action(stepNoted, b.acknowledge)
	reg.Consumer(jobs.Consumer{Name: "petitions.reviews", Kinds: []string{records.KindPetition},
		Scope: b.decisionScope, Rescan: b.eachPetition, Handle: b.followCounty})
	reg.OnArrival(b.enterRefused)
	reg.RowSection(b.fillRow)
	reg.RecordSection(b.fillPage)
	reg.Inbox(view.InboxSource{ID: "reviews", Title: domain.Text{ZH: "复查复核", EN: "Reviews"},
		Who: []string{domain.RolePetitionOfficer, domain.RoleCountyOfficer}, Read: b.reviewRows})
	reg.Inbox(view.InboxSource{ID: "proxy", Title: domain.Text{ZH: "我代理的信访", EN: "Petitions by proxy"},
		Who: proxyRoles, Read: b.proxyRows})
	reg.Inbox(view.InboxSource{ID: "crossed_reviews", Title: domain.Text{ZH: "上级另有意见", EN: "Reviews decided twice"},
		Who: []string{domain.RolePetitionOfficer, domain.RoleLeader}, Read: b.crossedRows})
}

const (
	stepHeard  = "heard"
	stepCharge = "take_charge"
)

// complete adds to a step what the box knows, and returns the steps that go with it.
func (b *petitions) complete(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	switch {
	case d.Def.ID != records.KindPetition || c.User.IsZero():
		return nil, nil
	case r == nil:
		nameProxy(c, d)
		return nil, nil
	case d.Step.ID == stepCharge && d.Values.Open[domain.FieldResponsible] == nil:
		return nil, addLeader(c, d, r)
	case d.Step.ID == review.id || d.Step.ID == rereview.id:
		quoteReferral(b.app.Node.Policy(), d, r)
	}
	return b.tellProxy(c, d, r)
}

// addLeader makes the caller one of the leaders in charge.
func addLeader(c policy.Caller, d *matter.Draft, r *domain.Record) error {
	leaders := slices.Clone(r.List(domain.FieldResponsible))
	if !slices.Contains(leaders, c.User.String()) {
		leaders = append(leaders, c.User.String())
	}
	var wrong errs.InputError
	if field, _ := d.Def.FieldAt(domain.FieldResponsible); int64(len(leaders)) > field.Max {
		wrong.Add(domain.FieldResponsible, "too_many", "包案领导已满，请信访专员先调整",
			"Enough leaders are in charge. Ask the petition officer to change them.")
	}
	d.Values.Open[domain.FieldResponsible] = leaders
	return wrong.OrNil()
}

// guard refuses the steps that the law forbids, including those that older versions of the kind allow.
func (b *petitions) guard(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || d.Def.ID != records.KindPetition {
		return
	}
	step := d.Step.ID
	if d.Step.Effect == domain.Adopt {
		step = records.Text(d.Values.Open[domain.InStep])
	}
	switch step {
	case stepHeard:
		now, _ := b.app.Node.Now()
		if why, early := notHeldYet(r, now); early {
			wrong.Add("hearing_result", "not_held", why.ZH, why.EN)
		}
	case policy.StepServe, view.StepServeLetter:
		b.guardService(d, r, wrong)
	default:
		b.guardReview(t.Policy(), step, d, r, wrong)
	}
}

// notHeldYet reports whether the hearing of a petition is still to come, and says so.
func notHeldYet(r *domain.Record, now int64) (domain.Text, bool) {
	at := records.ClockTime(r.Int("hearing_at"))
	return domain.Text{
		ZH: "听证定于 " + at + " 举行，听完才能登记结论；改期的请先更正听证时间",
		EN: "The hearing is set for " + at + " and has no conclusion before then. If it was moved, correct its time first.",
	}, r.State == "hearing" && r.Int("hearing_at") > now
}

// Package petitions enforces the procedure of a petition in the writer, so that it holds for every version of the kind:
// a review belongs to the next higher organ, a hearing concludes only after it was held, and a proxy carries the answer
// back. Package letters derives the letters.
//
// A petition stays in the township's custody during a review, so work goes on while the line is cut. The county appends
// its decision, which the township's box copies into the fields. The box cannot verify a decision that the township
// records itself, so it copies that petition to the county. Two boxes that write for the county during a cut can give
// one letter number twice. Mediation does not pause the statutory period.
package petitions

import (
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

type petitions struct {
	app     *app.App
	numbers letterNumbers
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &petitions{app: a, numbers: letterNumbers{highest: map[string]int{}}}
	reg.StepHook(app.StepHook{Companions: b.complete, Validate: b.guard})
	reg.StepHook(app.StepHook{Take: matter.Planned(b.plan)})
	reg.StepHook(app.StepHook{Take: matter.Action(stepRefer, b.refer)})
	reg.StepHook(app.StepHook{Take: matter.Action(stepNoted, b.acknowledge)})
	reg.Consumer(jobs.Consumer{Name: "petitions.reviews", InTrial: true, Kinds: []string{records.KindPetition},
		Scope: b.decisionScope, Rescan: b.eachPetition, Handle: b.followCounty})
	reg.OnArrival(b.enterRefused)
	reg.RowSection(b.fillRow)
	reg.RecordSection(b.fillPage)
	reg.Inbox(view.InboxSource{ID: "recorded_reviews", Title: domain.Text{ZH: "乡镇登记的复查复核", EN: "Reviews that townships recorded"},
		Who: []string{domain.RolePetitionOfficer, domain.RoleCountyOfficer}, Read: b.recordedRows})
	reg.Inbox(view.InboxSource{ID: "reviews", Title: domain.Text{ZH: "复查复核", EN: "Reviews"},
		Who: []string{domain.RolePetitionOfficer, domain.RoleCountyOfficer}, Read: b.reviewRows})
	reg.Inbox(view.InboxSource{ID: "proxy", Title: domain.Text{ZH: "我代理的信访", EN: "Petitions by proxy"},
		Who: proxyRoles, Read: b.proxyRows})
	reg.Inbox(view.InboxSource{ID: "crossed_reviews", Title: domain.Text{ZH: "待核对的信访", EN: "Petitions to check"},
		Who: []string{domain.RolePetitionOfficer, domain.RoleLeader}, Read: b.checkRows})
	reg.Inbox(view.InboxSource{ID: "mediated_petitions", Title: domain.Text{ZH: "调解结束的信访", EN: "Petitions after a mediation"},
		Who: []string{domain.RolePetitionOfficer}, Read: b.mediatedRows})
}

const (
	stepAccept = "accept"
	stepHeard  = "heard"
	stepCharge = "take_charge"

	fieldAccepted = "accepted_on"
)

// isAccepted reports whether the statutory period runs. A unit that accepts the petition after a further transfer takes it over as it is.
func isAccepted(r *domain.Record) bool {
	return r.ClockRunning(records.ClockHandle) && r.Has(fieldAccepted)
}

// plan drafts the requests that a petition's own version of the kind cannot take in one step.
func (b *petitions) plan(c policy.Caller, id envelope.RecordID, step string, in matter.Input) ([]*matter.Draft, error) {
	if step != review.request() && step != rereview.request() && step != stepWithdraw {
		return nil, nil
	}
	r, def, err := b.app.Records.Visible(b.app.Node.Policy(), c.Subject, id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil // The step reports it.
	} else if err != nil || def.ID != records.KindPetition {
		return nil, err
	}
	if step != stepWithdraw {
		return b.reopen(c, def, r, step, in)
	}
	if _, own := def.Step(step); own {
		return nil, nil
	}
	return b.withdrawByClosing(c, r, in)
}

// complete adds to a step what the box knows, and returns the steps that go with it.
func (b *petitions) complete(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	switch {
	case d.Def.ID != records.KindPetition || r == nil && c.User.IsZero():
		return nil, nil
	case r == nil:
		nameProxy(c, d)
		return nil, nil
	case c.User.IsZero():
		return b.remandWith(d, r)
	case d.Step.ID == records.StepMediate:
		return b.openCase(c, d, r)
	case d.Step.ID == stepWithdraw && matter.Resumable(d.Def, r):
		return nil, b.endPause(c, d, r)
	case d.Step.ID == stepReinstate && (r.Has(fieldReason) || d.Values.Open[fieldReason] != nil):
		d.Values.Open[fieldReason] = nil
	case d.Step.ID == review.decide() || d.Step.ID == rereview.decide():
		s, _ := stageOf(r)
		return nil, b.readNumbers(b.app.Node.Policy(), b.seriesOf(b.app.Node.Policy(), c, s))
	case d.Step.ID == stepAccept && isAccepted(r):
		d.Values.Open[fieldAccepted] = r.Text(fieldAccepted)
	case d.Step.ID == stepCharge && d.Values.Open[domain.FieldResponsible] == nil:
		return nil, addLeader(c, d, r)
	case d.Step.ID == review.id || d.Step.ID == rereview.id:
		quoteReferral(b.app.Node.Policy(), d, r)
	}
	remand, err := b.remandWith(d, r)
	if err != nil {
		return nil, err
	}
	copied, err := b.tellCounty(c, d, r)
	if err != nil {
		return nil, err
	}
	told, err := b.tellProxy(c, d, r)
	return slices.Concat(remand, copied, told), err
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
	now, _ := b.app.Node.Now()
	guardDays(d, r, now, wrong)
	var err error
	switch p := t.Policy(); step {
	case stepClose:
		err = b.guardClosing(p, d, r, wrong)
	case review.request(), rereview.request():
		err = b.guardRequest(p, step, d, r, wrong)
	case string(domain.MergeInto):
		err = b.guardMerge(p, d.Def, r, wrong)
	case records.StepMediate:
		err = b.guardMediation(d.Def, r, wrong)
	case stepWithdraw, stepCancel, stepReinstate, stepReject:
		guardEnding(step, d, r, wrong)
	case "transfer", stepAccept, "reply":
		stampLetter(p, d, r)
	case string(domain.AskExtension), string(domain.Extend):
		guardExtension(step, d, r, wrong)
	case stepHeard:
		if why, early := notHeldYet(r, now); early {
			wrong.Add("hearing_result", "not_held", why.ZH, why.EN)
		}
	case policy.StepServe, letters.StepServeLetter:
		b.guardService(d, r, wrong)
	default:
		if isCorrection(d) {
			err = b.guardCorrection(p, d, r, wrong)
		} else {
			b.guardReview(p, step, d, r, wrong)
		}
	}
	if err != nil {
		b.unchecked(err, wrong)
	}
}

// textOf returns a text that was typed for a step, or "".
func textOf(d *matter.Draft, path string) string {
	for _, text := range d.Values.Text {
		if text.Path == path {
			return text.Value
		}
	}
	return ""
}

func isoDay(at int64) string { return time.UnixMilli(at).In(records.Local).Format(time.DateOnly) }

// notHeldYet reports whether the hearing of a petition is still to come, and says so.
func notHeldYet(r *domain.Record, now int64) (domain.Text, bool) {
	at := records.ClockTime(r.Int("hearing_at"))
	return domain.Text{
		ZH: "听证定于 " + at + " 举行，听完才能登记结论；改期的请先更正听证时间",
		EN: "The hearing is set for " + at + " and has no conclusion before then. If it was moved, correct its time first.",
	}, r.State == "hearing" && r.Int("hearing_at") > now
}

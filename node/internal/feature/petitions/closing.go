package petitions

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// The reason for closing a petition follows from its history. A program may still name one, but not an untrue one.

const (
	stepClose        = "close"
	fieldReason      = "close_reason"
	fieldImplemented = "implemented"

	reasonFinal     = "final"
	reasonLapsed    = "no_review"
	reasonPerformed = "performed"
	reasonWithdrawn = "withdrawn"
)

// closingReason returns the reason that the history gives for closing a petition, or "" if it gives none yet.
func (b *petitions) closingReason(p *policy.Policy, def *domain.Definition, r *domain.Record) (string, error) {
	right, err := b.rightOf(p, def, r)
	switch answer, found := letters.AnswerInForce(r); {
	case err != nil || !found:
		return "", err
	case answer.Paper == rereview.id:
		return reasonFinal, nil
	case right.expired:
		return reasonLapsed, nil
	case r.Open[fieldImplemented] == true:
		return reasonPerformed, nil
	}
	return "", nil
}

// guardClosing enters the reason for closing, or checks the one that was given. The core checks a claim that the period is over.
func (b *petitions) guardClosing(p *policy.Policy, d *matter.Draft, r *domain.Record, wrong *errs.InputError) error {
	if !status.IsOpen(d.Def, r) || answerStates[r.State] == "" {
		return nil // The fold refuses it.
	}
	reason, err := b.closingReason(p, d.Def, matter.WithValues(r, d))
	switch given := records.Text(d.Values.Open[fieldReason]); {
	case err != nil:
		return err
	case d.Step.Effect == domain.Adopt:
		wrong.Add("step", "late_closing", "迟到的办结不能直接采纳，请按现在的情况重新办结", "A late closing is not adopted. Close the petition again.")
	case given == "" && policy.Unserved(d.Def, r):
		wrong.Add("step", "unserved", "请先把书面答复送达信访人", "Serve the written answer first.")
	case d.Trial:
	case given == reasonFinal && reason != reasonFinal:
		wrong.Add(fieldReason, "not_rereviewed", "这件信访没有经过复核，不能记为复核终结", "Nobody has re-reviewed this petition.")
	case given == reasonWithdrawn && textOf(d, domain.InNote) == "":
		wrong.Add("note", "no_consent", "请写明信访人何时、怎样表示撤回", "Say when and how the petitioner withdrew it.")
	case given == "" && reason == "", given == reasonPerformed && d.Values.Open[fieldImplemented] == false:
		wrong.Add(fieldImplemented, "not_performed", "申请期限未满，意见落实了才能提前办结；期满没有申请的自动办结",
			"While a review can be requested, only a petition whose answer was carried out is closed. It closes by itself afterwards.")
	case given == reasonPerformed && r.Open[fieldImplemented] != true && d.Step.Takes(fieldImplemented):
		d.Values.Open[fieldImplemented] = true // The history then shows who said so.
	case given == "":
		d.Values.Open[fieldReason] = reason
	}
	return nil
}

// isCorrection reports whether a person amends an open petition or has a closed one corrected.
func isCorrection(d *matter.Draft) bool {
	return d.Step.Effect == domain.Amend || d.Step.Effect == domain.Restate && d.Open[domain.InTargets] != nil
}

// wasClosedElsewhere reports whether an imported petition has no history here from which a reason could follow.
func wasClosedElsewhere(r *domain.Record) bool {
	return r.Import != "" && !slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.To != stateArchived })
}

// guardCorrection keeps a correction from giving an untrue reason for closing, and from shortening the time to request a review.
func (b *petitions) guardCorrection(p *policy.Policy, d *matter.Draft, r *domain.Record, wrong *errs.InputError) error {
	if wasClosedElsewhere(r) {
		return nil
	}
	if day := records.Text(d.Values.Open[policy.FieldServed]); day != "" && day != r.Text(policy.FieldServed) {
		served, _ := letters.AnswerInForce(r)
		if l, issued := newestLetter(p, d.Def, r, served.Paper); issued && l.ServedOn != "" && day < l.Day {
			tooEarly(policy.FieldServed, l, wrong)
		}
	}
	guardAmendedRemand(d, r, wrong)
	value, given := d.Values.Open[fieldReason]
	if !given || value == r.Open[fieldReason] {
		return nil
	}
	reason, err := b.closingReason(p, d.Def, matter.WithValues(r, d))
	if status.IsOpen(d.Def, r) {
		reason = ""
	}
	if records.Text(value) != reason || r.Text(fieldReason) == reasonWithdrawn && !status.IsOpen(d.Def, r) {
		wrong.Add(fieldReason, "follows_history", "办结情形与办理经过不符。信访人申请复查复核的，直接登记申请即可",
			"The history does not give this reason. A request for a review needs no correction.")
	}
	return err
}

// adaptClosing takes the reason out of the form, and says which one will be entered.
func (b *petitions) adaptClosing(v *view.Viewer, f lookup.Found, a *api.Action) error {
	reason, err := b.closingReason(v.Policy, f.Def, f.Record)
	a.Fields = slices.DeleteFunc(a.Fields, func(field api.ActionField) bool { return field.Key == fieldReason })
	for i := range a.Fields {
		a.Fields[i].Required = reason == "" && a.Fields[i].Key == fieldImplemented
	}
	if a.Allowed && reason == "" && grantsNothing(f.Record) {
		a.Allowed, a.Why = false, v.Say("不予支持的没有要落实的事项，不用提前办结；期满没有申请复查复核的，自动办结",
			"A refusal has nothing to carry out. The petition closes by itself if no review is requested in time.")
	}
	if reason == "" || reason == reasonPerformed {
		a.Hint = v.Say("意见已落实的可以现在办结，信访人在期限内仍可申请复查复核。",
			"It can be closed now if the answer was carried out. The petitioner can still request a review in time.")
	} else {
		a.Hint = v.Say("办结情形：", "How it ended: ") + v.FieldText(f.Def, fieldReason, reason)
	}
	return err
}

// grantsNothing reports whether the opinion refuses the request, and no review has changed that.
func grantsNothing(r *domain.Record) bool {
	answer, found := letters.AnswerInForce(r)
	return found && r.Text("decision") == records.DecisionRefuse && r.Text(answer.Decision) == records.DecisionRefuse
}

// hasUntrueReason reports whether an earlier release let somebody close a petition as re-reviewed that was not.
func hasUntrueReason(r *domain.Record) bool {
	answer, _ := letters.AnswerInForce(r)
	return r.Text(fieldReason) == reasonFinal && answer.Paper != rereview.id && !wasClosedElsewhere(r)
}

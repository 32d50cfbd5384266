package mediation

import (
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Earlier releases let a takeover carry a case past its acceptance. Such a case looks accepted, so nothing else would ask for
// the conditions of that step.

// facingSteps bring the parties together or bind them. They wait for the check for domestic violence. An ending never does.
var facingSteps = []string{"arrange", "session", "draft_agreement", "agree_written", "agree_oral", "mediate_again"}

var checkFirst = domain.Text{ZH: "此案未经受理就移交了过来，请先用“更正”完成家庭暴力核查",
	EN: "This case changed hands before it was accepted. Use Amend to complete the domestic violence check first."}

func lacksViolenceCheck(skipped []domain.Failed) bool {
	return slices.ContainsFunc(skipped, func(f domain.Failed) bool { return strings.HasPrefix(f.Path, "violence_") })
}

// guardSkippedAcceptance also covers an amendment that enters a meeting or an agreement, unless it completes the check too.
func guardSkippedAcceptance(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || d.Def.ID != records.KindMediation {
		return
	}
	if d.Step.Effect == domain.Amend && entersMediation(d, r) {
		r = r.Clone()
		maps.Copy(r.Open, d.Values.Open)
	} else if !slices.Contains(facingSteps, d.Step.ID) {
		return
	}
	if lacksViolenceCheck(matter.SkippedConditions(d.Def, r)) {
		wrong.Add("step", "not_accepted", checkFirst.ZH, checkFirst.EN)
	}
}

// showSkippedAcceptance tells the team of such a case which conditions it still fails, and marks the steps that wait for them.
func showSkippedAcceptance(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindMediation || f.Sight < domain.SightTeam || !status.IsOpen(f.Def, f.Record) {
		return nil
	}
	skipped := matter.SkippedConditions(f.Def, f.Record)
	if len(skipped) == 0 {
		return nil
	}
	text := v.Say("此案未经受理就移交了过来，请用“更正”补齐：", "This case changed hands before it was accepted. Use Amend to complete it.")
	for _, failed := range skipped {
		text += v.Say(failed.Condition.Message.ZH+"。", " "+failed.Condition.Message.EN)
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "skipped_acceptance", Text: text, Urgent: true})
	for i := range out.Actions {
		if a := &out.Actions[i]; slices.Contains(facingSteps, a.Step) && lacksViolenceCheck(skipped) {
			a.Allowed, a.Why, a.Missing = false, checkFirst.In(v.Lang), nil
		}
	}
	return nil
}

package mediation

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// skippedAcceptance reports whether a takeover carried a case past its acceptance, as earlier releases allowed.
func skippedAcceptance(r *domain.Record) bool {
	steps := records.StandingSteps(r)
	first := slices.IndexFunc(steps, func(e domain.Entry) bool { return e.To == "accepted" })
	return first >= 0 && steps[first].Effect == domain.TakeOver &&
		slices.ContainsFunc(steps[:first], func(e domain.Entry) bool { return e.To == "registered" })
}

// showSkippedAcceptance tells the team of such a case which conditions of an acceptance it still fails, such as the check for
// domestic violence. The case looks accepted, so nothing else would ask for them.
func showSkippedAcceptance(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindMediation || f.Sight < domain.SightTeam || !records.IsOpen(f.Def, f.Record) || !skippedAcceptance(f.Record) {
		return nil
	}
	gate, known := f.Def.Gate("accepting")
	if !known {
		return nil
	}
	missing := ""
	for _, failed := range domain.CheckAll(gate.Rules, f.Record) {
		missing += v.Say(failed.Condition.Message.ZH+"。", " "+failed.Condition.Message.EN)
	}
	if missing != "" {
		text := v.Say("此案未经受理就移交了过来，请用“更正”补齐：", "This case changed hands before it was accepted. Use Amend to complete it.")
		out.Notes = append(out.Notes, api.RecordNote{ID: "skipped_acceptance", Text: text + missing, Urgent: true})
	}
	return nil
}

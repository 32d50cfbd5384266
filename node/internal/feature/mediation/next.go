package mediation

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// nextSteps names the steps that may be next in a mediation case, the best first. The order of its states does not tell:
// a case moves on through documents, and few go to court. Older versions of the kind lack some of these steps.
func nextSteps(def *domain.Definition, r *domain.Record) []string {
	switch r.State {
	case "accepted", "assigned":
		if r.Has(domain.FieldAssigned) {
			return []string{"session"}
		}
	case "mediating":
		return nextWhileMediating(r)
	case "agreed_written", "agreed_oral", "confirmed", "confirmation_refused", "performing":
		r = agreements.InForce(def, r)
		unpaid := func(path string) bool { return !r.Has(path) }
		if slices.ContainsFunc(domain.Expand(r, "instalments/*/paid_on"), unpaid) {
			return []string{"pay"}
		}
		if r.ClockRunning("visit") {
			return []string{"follow_up"}
		}
		return []string{"perform"}
	case "performed":
		if agreements.Reopened(r) {
			return nil // The page offers what the kind has no step for.
		}
		if r.ClockRunning("follow_up") {
			return []string{"follow_up"}
		}
		return []string{"close"}
	case "failed", "terminated":
		if r.Filed("end_notice") == 0 {
			return []string{"notify_end", "close"}
		}
		return []string{"close"}
	case "breached":
		return []string{"mediate_again"}
	case "withdrawn", "rejected":
		return []string{"close"}
	case "closed":
		if lacksPapers(def, r) {
			return nil // The page says which, and leads to their form.
		}
		return []string{records.StepArchive, "compile"}
	}
	return nil
}

// lacksPapers reports whether the dossier lacks more than what compiling it supplies.
func lacksPapers(def *domain.Definition, r *domain.Record) bool {
	gate, ok := def.Gate("dossier")
	return ok && slices.ContainsFunc(domain.CheckAll(gate.Rules, r), func(f domain.Failed) bool {
		return f.Path != "documents/back_cover" && f.Path != "retention"
	})
}

// nextWhileMediating looks at what happened since mediation last began, because an agreement that was broken settles nothing.
func nextWhileMediating(r *domain.Record) []string {
	agreed, again := false, false
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if again = e.Step == "mediate_again"; again {
			break
		}
		if e.Step == "session" && !agreed {
			sessions := domain.Expand(r, "sessions/*/result")
			if agreed = len(sessions) > 0 && r.Text(sessions[len(sessions)-1]) == "agreed"; !agreed {
				return []string{"session"}
			}
		}
		if step := concludes(r, e); step != "" {
			return []string{step}
		}
	}
	switch {
	case !again && r.Filed("agreement") > 0: // a scan
		return []string{"agree_written"}
	case !again && r.Filed("oral_agreement_form") > 0:
		return []string{"agree_oral"}
	case agreed:
		return []string{"draft_agreement", "file"}
	}
	return []string{"session"}
}

// concludes returns the step that concludes the agreement which an entry filed, or "".
func concludes(r *domain.Record, e domain.Entry) string {
	filed := func(document string) bool {
		within := func(path string) bool { return strings.HasPrefix(path, "documents/"+document+"/") }
		return r.Filed(document) > 0 && slices.ContainsFunc(e.Changed, within)
	}
	switch {
	case filed("agreement"):
		return "agree_written"
	case filed("oral_agreement_form"):
		return "agree_oral"
	}
	return ""
}

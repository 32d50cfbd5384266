package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// StepTakeBack is the step by which the desk takes a dispatched matter away from its unit.
const StepTakeBack = domain.StepTakeBack

// StepReturn is the step by which a unit gives a matter back.
const StepReturn = "return"

// unitSteps are a unit's own reports, which the desk records when the unit works by telephone. The titles are those of the desk's buttons.
var unitSteps = map[string]domain.Text{
	StepSign:   {ZH: "代签收", EN: "Sign for the unit"},
	StepArrive: {ZH: "代记到场", EN: "Record the arrival"},
	"resolve":  {ZH: "代录结果", EN: "Record the result"},
}

// TitleOnBehalf returns what a step is called when the desk takes it for a unit, and false if it is not such a step.
func TitleOnBehalf(def *domain.Definition, step string) (domain.Text, bool) {
	title, known := unitSteps[step]
	return title, known && def.ID == KindEvent
}

// ActedFor returns the unit for which the desk recorded an entry, or "" if its author acted for their own organisation.
func ActedFor(def *domain.Definition, r *domain.Record, e domain.Entry) string {
	_, ofUnit := TitleOnBehalf(def, e.Step)
	if !ofUnit || e.Actor.Role != domain.RoleDutyOfficer && e.Actor.Role != domain.RoleCountyOfficer {
		return ""
	}
	at := slices.IndexFunc(r.Steps, func(step domain.Entry) bool { return step.Op == e.Op })
	for _, earlier := range slices.Backward(r.Steps[:max(at, 0)]) {
		if earlier.Target == "" || earlier.Effect == domain.AskAssist || earlier.Effect == domain.OfferTo {
			continue // It did not change the holder.
		}
		if earlier.Target != e.Actor.Organisation {
			return earlier.Target
		}
		break
	}
	return ""
}

// HandedTo returns the organisation that holds a matter through a step, or "" if the step did not move it.
func HandedTo(e domain.Entry) string {
	if e.Effect == domain.AskAssist || e.Effect == domain.OfferTo {
		return ""
	}
	return e.Target
}

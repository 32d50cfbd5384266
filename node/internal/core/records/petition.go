package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// Words of a petition's procedure that several packages read.
const (
	DecisionRemand = "remand"   // A reviewing organ sets the opinion aside.
	DecisionRefuse = "refuse"   // The request is not supported.
	StepRemanded   = "remanded" // The box then has the petition handled again.
	StepMediate    = "mediate"  // It opens a mediation case beside the petition.
	ClockObject    = "object"   // The time in which a unit may object to a transfer.
	ClockHandle    = "handle"   // The statutory period for an answer.
	ClockRehandle  = "rehandle" // It takes that period's place after a remand.
)

// ReopensForReview reports whether the box took a step only so that a closed petition could take a request for a review.
func ReopensForReview(e domain.Entry) bool {
	return e.Actor.Role == domain.RoleBox && marks.OfAny(e) == marks.ReviewAgain
}

// CasesOf returns the mediation cases that were opened for a petition, the newest last.
func CasesOf(r *domain.Record) (ids []envelope.RecordID) {
	if r.Definition.ID != KindPetition || !slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Step == StepMediate }) {
		return nil
	}
	for _, e := range AllEntries(r) {
		if id, err := envelope.ParseRecordID(Text(e.Inputs["record"])); e.Step == StepMediate && err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// RoundOf returns the round to which the decision of a reviewing organ belongs.
func RoundOf(decision domain.Entry) int64 {
	round, _ := decision.Inputs["round"].(int64)
	return round
}

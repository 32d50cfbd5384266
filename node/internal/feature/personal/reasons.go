package personal

import (
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// erasedPeople returns a test of whether a text names somebody at whose request one of these records is being erased.
// The reasons in the audit that name them go with it, and so never without two people and the waiting period.
func (s *service) erasedPeople(erased map[envelope.RecordID]bool) (names func(text string) bool, err error) {
	isErased := func(d DataDecision) bool {
		id, notID := envelope.ParseRecordID(d.ID)
		return notID == nil && d.Choice == chooseGrant && erased[id]
	}
	var people []person
	for _, tenant := range s.app.Intake.Seats() {
		err := s.app.Records.Each(records.KeyOf("c", tenant, kindRequest), 0, math.MaxInt64, func(r *domain.Record) error {
			if r.Erased || r.Text("type") != typeErase {
				return nil
			}
			review, _, err := s.decisions(r)
			if err == nil && slices.ContainsFunc(review.Items, isErased) {
				var who person
				if who, err = personOf(s.app.Records.Inspect(r)); err == nil {
					people = append(people, who)
				}
			}
			if ledger.Unreadable(err) { // Another box has the keys of this request, and the audit that belongs to it.
				return nil
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return func(text string) bool {
		return slices.ContainsFunc(people, func(p person) bool { return p.isIn(text) })
	}, nil
}

package records

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// DemandsAnswer reports whether an entry is a card that a person issued with a time limit for the answer.
func DemandsAnswer(e domain.Entry) bool {
	return e.Effect == domain.IssueCard && !e.Actor.User.IsZero() && e.Inputs["limit"] != nil
}

// AnswerDue returns when the answer to a card is due, in Unix ms, or 0 if the entry sets no limit.
func AnswerDue(calendar *clock.Calendar, e domain.Entry) int64 {
	limit, err := clock.ParseLimit(Text(e.Inputs["limit"]))
	if err != nil || !DemandsAnswer(e) {
		return 0
	}
	profiles := map[string]clock.Profile{"": {Rules: map[string]clock.Rule{"default": {Limit: limit}}}}
	deadline, _ := clock.Due([]clock.Event{{Kind: clock.Start, At: e.At}}, calendar, profiles)
	return deadline.Due
}

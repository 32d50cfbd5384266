package letters

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// PetitionAnswer is one of the written answers to a petition.
type PetitionAnswer struct {
	Paper    string // opinion, review or rereview
	Title    domain.Text
	Text     string // the field with its words
	Decision string // the field with its decision
	Step     int    // the place among StandingSteps of the step that entered it
}

// petitionAnswers are in the order in which each replaces the one before.
var petitionAnswers = []PetitionAnswer{
	{Paper: "opinion", Title: domain.Text{ZH: "处理意见", EN: "Opinion"}, Text: "reply", Decision: "decision"},
	{Paper: "review", Title: domain.Text{ZH: "复查意见", EN: "Review opinion"}, Text: "review_text", Decision: "review_decision"},
	{Paper: "rereview", Title: domain.Text{ZH: "复核意见", EN: "Re-review opinion"}, Text: "rereview_text", Decision: "rereview_decision"},
}

// AnswerInForce returns the answer that holds for a petition. An answer holds while it is under review.
// There is none before the first opinion, or from when the petition is sent back until the next one.
func AnswerInForce(r *domain.Record) (PetitionAnswer, bool) {
	answer, found := NewestAnswer(r)
	return answer, found && r.Text(answer.Decision) != records.DecisionRemand
}

// NewestAnswer is AnswerInForce, but also returns a decision to send the petition back that has not been carried out yet.
// It reads the history, because people can amend the fields.
func NewestAnswer(r *domain.Record) (answer PetitionAnswer, found bool) {
	if r.Definition.ID != records.KindPetition {
		return answer, false
	}
	rank := -1
	for i, e := range records.StandingSteps(r) {
		if slices.Contains([]string{"received", "registered", "transferred", "accepted", "handling"}, e.To) {
			rank = -1
		} else if n := answerRank(e); n > rank {
			rank, answer = n, petitionAnswers[n]
			answer.Step = i
		}
	}
	return answer, rank >= 0
}

// answerRank returns the place in petitionAnswers of the answer that an entry brings, or -1.
func answerRank(e domain.Entry) int {
	if e.Step == "import" || marks.Of(e) == marks.Overruled {
		for n, a := range slices.Backward(petitionAnswers) {
			if slices.Contains(e.Changed, a.Text) || slices.Contains(e.Changed, a.Decision) {
				return n
			}
		}
	}
	return slices.Index([]string{"replied", "reviewed", "rereviewed"}, e.To)
}

// Remands counts how often a reviewing organ has sent a petition back. A decision has that count as its input "round".
func Remands(steps []domain.Entry) (n int64) {
	for _, e := range steps {
		if e.Step == records.StepRemanded {
			n++
		}
	}
	return n
}

// requestFor returns the place among the steps of the request that a reviewing organ has decided on, or 0.
func requestFor(steps []domain.Entry, decision domain.Entry) int {
	request := "request_" + strings.TrimPrefix(decision.Step, "decide_")
	for i, e := range steps {
		if e.Step == request && Remands(steps[:i]) == records.RoundOf(decision) {
			return i
		}
	}
	return 0
}

package marks

import (
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// InAnswer is the sealed input in which a step carries its text for outsiders, so that text is undone, adopted, granted and erased
// together with the step. Every release folds it and its AnswerMark on any step, shows them on none, and takes them from no request.
const InAnswer = domain.InName

// What became of a step's text for outsiders.
const (
	AnswerSent     = "answer_sent"
	AnswerWaits    = "answer_waits"    // It needs the desk's check.
	AnswerDeclined = "answer_declined" // Somebody chose to say nothing.
	AnswerOmitted  = "answer_omitted"  // The request had none.
)

// AnswerMark describes a step's text for outsiders. It is zero if nobody followed the matter, or an earlier release wrote the step.
type AnswerMark struct {
	State      string
	Shared     bool // It was also written for the reporters of merged matters.
	Restricted bool // The matter was restricted when it was written.
	After      int  // The matter had this many steps. That places a note among them without trusting clocks.
}

// Set stores the mark among the open values of its step.
func (m AnswerMark) Set(open map[string]any) {
	words := []string{"after_" + strconv.Itoa(m.After), m.State}
	if m.Restricted {
		words = append(words, "restricted")
	}
	if m.Shared {
		words = append(words, "shared")
	}
	open[domain.InClocks] = words
}

// AnswerIn reads what Set stored.
func AnswerIn(open map[string]any) AnswerMark { return parseAnswer(open[domain.InClocks]) }

func parseAnswer(input any) AnswerMark {
	words, _ := input.([]string)
	if len(words) < 2 || !strings.HasPrefix(words[1], "answer_") {
		return AnswerMark{}
	}
	after, err := strconv.Atoi(strings.TrimPrefix(words[0], "after_"))
	if err != nil {
		return AnswerMark{}
	}
	return AnswerMark{words[1], slices.Contains(words, "shared"), slices.Contains(words, "restricted"), after}
}

// AnswerOf returns the mark of an entry.
func AnswerOf(e domain.Entry) AnswerMark { return parseAnswer(e.Inputs["clocks"]) }

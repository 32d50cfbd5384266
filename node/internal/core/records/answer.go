package records

import (
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// A step carries its text for outsiders in its own operation, in two inputs that every release folds on any step, shows on none,
// and takes from no request. So the text is undone, adopted, granted and erased together with its step.
const (
	InAnswer     = domain.InName   // the sealed text
	InAnswerMark = domain.InClocks // an AnswerMark
)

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

// Input returns the mark as it is stored.
func (m AnswerMark) Input() []string {
	words := []string{"after_" + strconv.Itoa(m.After), m.State}
	if m.Restricted {
		words = append(words, "restricted")
	}
	if m.Shared {
		words = append(words, "shared")
	}
	return words
}

// ParseAnswerMark reads what Input returned.
func ParseAnswerMark(input any) AnswerMark {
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
func AnswerOf(e domain.Entry) AnswerMark { return ParseAnswerMark(e.Inputs["clocks"]) }

// FullValue returns the unmasked value at a path, or nil.
func FullValue(sealed []envelope.SealedField, path string) *envelope.SealedField {
	if at := slices.IndexFunc(sealed, func(s envelope.SealedField) bool { return s.Path == path && s.Part == seal.Full }); at >= 0 {
		return &sealed[at]
	}
	return nil
}

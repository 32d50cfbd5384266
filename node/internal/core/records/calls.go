package records

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// Calls counts the calls about a matter, including the first, and returns the time of the latest repeated call.
// One that was separated again was about something else.
func Calls(r *domain.Record) (calls int, last int64) {
	calls = 1
	for _, e := range r.Appended {
		separates := func(s domain.Entry) bool {
			return s.Effect == domain.UnmergeChild && s.Inputs["record"] == e.Inputs["record"]
		}
		if marks.Of(e) == marks.CalledAgain && !slices.ContainsFunc(r.Steps, separates) {
			calls, last = calls+1, max(last, e.At)
		}
	}
	return calls, last
}

// CalledAfterCheck reports whether somebody has called again since the desk verified the result. A person must then close the matter.
func CalledAfterCheck(r *domain.Record) bool {
	_, last := Calls(r)
	return r.State == "verified" && last > LastStep(r, "verify").At
}

// IsCopiedAddition reports whether a note is a marks.CopiedAddition from a record, under any number that the record has had.
func IsCopiedAddition(note string, from *domain.Record) bool {
	number, _, isCopy := marks.CutCopiedAddition(note)
	return isCopy && (number == from.Number || slices.Contains(OtherNumbers(from), number))
}

// MayCopyAddition reports whether an entry is of a sort that holds such a note: the box's own, or that of a repeated call.
func MayCopyAddition(e domain.Entry) bool {
	return e.Step == StepSignal && marks.Of(e) == "" || marks.Of(e) == marks.CalledAgain
}

package records

import "github.com/fengqiao/fengqiao/node/domain"

// Calls counts the calls about a matter, including the first, and returns the time of the latest repeated call.
func Calls(r *domain.Record) (calls int, last int64) {
	calls = 1
	for _, e := range r.Appended {
		if MarkOf(e) == MarkCalledAgain {
			calls, last = calls+1, max(last, e.At)
		}
	}
	return calls, last
}

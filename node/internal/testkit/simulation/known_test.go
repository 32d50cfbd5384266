package simulation

import (
	"regexp"
	"slices"
	"testing"
)

// knownFailure is a fault that waits for later work.
type knownFailure struct {
	topic   string // the work that will remove it
	name    string // a regular expression for the whole name of the failure
	history string // that shows it
}

func (k knownFailure) matches(f failure) bool {
	return regexp.MustCompile("^(" + k.name + ")$").MatchString(f.name)
}

func isKnown(f failure) bool {
	return slices.ContainsFunc(knownFailures, func(k knownFailure) bool { return k.matches(f) })
}

var knownFailures []knownFailure

// TestKnownFailuresStillFail keeps the table from excusing a fault that was fixed and may come back.
func TestKnownFailuresStillFail(t *testing.T) {
	t.Parallel()
	for _, k := range knownFailures {
		if o := replay(t, parse(t, k.history), everydayRoutes); !slices.ContainsFunc(o.failures, k.matches) {
			t.Errorf("%q (%s) no longer fails. Move its history to the regressions. Moves that were not possible:\n%s%s",
				k.name, k.topic, o.skipped, o.refusal)
		}
	}
}

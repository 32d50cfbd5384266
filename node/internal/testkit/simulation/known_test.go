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

var knownFailures = []knownFailure{{
	topic: "an absence lends no place on an accusation that has ended, although another part of its complaint is open",
	name:  "3 nobody has errand done at the village.closed[0-9]+, restricted",
	history: `a.cadre event.register m1; a.duty to_errand m1; a.cadre carry m1.errand; a.cadre self_resolve m1; a.duty verify m1
		a.duty amend m1 accused=a.justice restricted=informer; a.duty close m1; a.cadre finish m1.errand; staff leave a.cadre
		tree merge A.village; staff away a.duty; time pass 26h`,
}}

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

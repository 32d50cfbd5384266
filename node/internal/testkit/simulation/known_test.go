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
	topic: "a reader who is away counts as able, so a case that inherits an accusation goes to no stand-in",
	name:  "3 nobody has mediation assigned at the committee, restricted",
	history: `a.duty event.register m1; a.duty to_mediation m1; a.duty amend m1 restricted=informer; a.mediator accept m1.mediation
		staff away a.mediator; a.mediator assign m1.mediation assigned=a.petition`,
}, {
	topic: "the successor of the accused's township counts as accused, and a late accusation does not send its case on to the county",
	name:  "1 nobody finds the words of recall on mediation",
	history: `a.duty event.register m1; a.mayor offer m1; b.leader take_over m1; b.duty to_mediation m1; line cut B
		b.duty amend m1 restricted=informer; c.officer recall m1.mediation to=A; tree merge B; line heal all`,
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

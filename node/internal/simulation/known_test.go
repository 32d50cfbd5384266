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

const (
	desk     = "the desk and the portal"
	disputes = "disputes and petitions"
)

var knownFailures = []knownFailure{
	{desk, "5 a receipt loses the result that it showed",
		"citizen report m1; a.duty accept m1; a.duty resolve m1; a.duty reopen m1; a.duty resolve m1"},
	{desk, "6 a receipt shows the office's own (title|content)", "a.duty event.register m1; a.duty hand_receipt m1"},
	{desk, "6 a promise is kept without an answer, by a merge",
		"citizen report m1; a.duty event.register m2; a.duty merge_into m1; a.duty resolve m2"},
	{desk, "6 a promise is kept without an answer, by a conversion", "citizen report m1; a.duty to_petition m1"},
	{desk, "6 a promise is kept without an answer, by an ending", "citizen report m1; a.duty file_only m1"},
	{desk, "8 an emergency is before nobody: event referred .*", "a.duty event.register m1 urgency=emergency; a.duty to_mediation m1"},
	{disputes, "5 the agreement of mediation changes",
		"a.justice mediation.register m1; a.justice accept m1; a.justice draft_agreement m1; a.justice agree_written m1; a.justice parties m1"},
}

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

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
	topic: "a correction is not found when it follows a takeover that lost to a recall",
	name:  "1 nobody finds the words of correct on project",
	history: `c.justice project.plan m1; c.leader offer m1 to=B; b.duty take_over m1; b.duty offer m1; line cut A
		c.officer recall m1; a.leader take_over m1; a.mayor drop m1; a.duty correct m1; line heal all`,
}, {
	topic: "the title of a merged matter is not found when a further merge and its undoing cross a recall",
	name:  `1 nobody finds the words of event\.record on event`,
	history: `a.duty event.register m2; a.cadre event.record m3; a.duty reopen m3; a.duty merge_into m3; hotline ticket m5; line cut A
		a.duty merge_into m5; c.officer recall m2; a.duty unmerge_from m5; a.duty to_petition m5
		a.petition amend m5.petition class=any; line heal all`,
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

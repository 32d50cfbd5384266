package main

import (
	"io"
	"strings"
	"testing"
)

func TestUnlistedSkipsAreCounted(t *testing.T) {
	const events = `
		{"Action":"skip","Package":"github.com/fengqiao/fengqiao/node/api"}
		{"Action":"skip","Package":"github.com/fengqiao/fengqiao/search","Test":"TestKilledChild"}
		{"Action":"output","Package":"a","Test":"TestFont/song","Output":"    a_test.go:7: no font\n"}
		{"Action":"output","Package":"a","Test":"TestSlow","Output":"    a_test.go:9: takes minutes with the race detector\n"}
		{"Action":"output","Package":"a","Test":"TestFont/song","Output":"--- SKIP: TestFont/song (0.00s)\n"}
		{"Action":"skip","Package":"a","Test":"TestFont/song"}
		{"Action":"skip","Package":"a","Test":"TestSlow"}
		{"Action":"pass","Package":"a","Test":"TestFont"}`
	for part, want := range map[string]int{"race": 1, "system": 2} {
		var out strings.Builder
		unlisted, err := report(strings.NewReader(events), &out, part)
		if err != nil || unlisted != want || !strings.Contains(out.String(), "NOT TESTED: a TestFont/song: no font\n") {
			t.Errorf("%s: %d unlisted, want %d (%v):\n%s", part, unlisted, want, err, &out)
		}
	}
	if _, err := report(strings.NewReader(events[:40]), io.Discard, "plain"); err == nil {
		t.Error("events that were cut off count as complete")
	}
}

package released_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// Reply templates and mentions are written at rules level 2, so a township that has not been upgraded must fold them,
// and the upgrade of the box that wrote them can be taken back. Conversions wait for level 3.
func TestConversationBesideAnEarlierRelease(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		if release.Level < 2 {
			return // Reply templates wait for level 2.
		}
		before := release.Program(t)
		county, town := mixedCounty(t, release, today(t), before)
		officer, duty := released.SignIn(t, county.URL, "duty01", password), released.SignIn(t, town.URL, "duty01", password)
		phrase := create(officer, "phrase", "add", map[string]any{"title": "已收到，正在办理"})
		r := create(officer, "event", "register", map[string]any{"title": "两个版本", "type": "01"})
		if release.Level < 3 && slices.ContainsFunc(r.Actions, func(a api.Action) bool { return a.Step == "to_mediation" }) {
			t.Error("a conversion is offered below rules level 3")
		}
		step(officer, r, "copy", nil, map[string]any{"targets": []string{townCode}}, "")
		var posted struct{ Reached []string }
		officer.Do(http.MethodPost, "/records/"+r.ID+"/messages", map[string]any{"note": "请核实", "mentions": []string{townCode}}, &posted)
		if len(posted.Reached) != 1 {
			t.Fatalf("the mention reached %v", posted.Reached)
		}
		agree(t, county, town)
		contains := func(who *released.Person, path, words string) func() bool {
			return func() bool {
				var answer json.RawMessage
				return who.Try(http.MethodGet, path, nil, &answer) == nil && strings.Contains(string(answer), words)
			}
		}
		wait(t, "the earlier release does not show the message", contains(duty, "/records/"+r.ID, "请核实"))

		for b, program := range map[*released.Box]string{county: before, town: today(t)} {
			b.Stop()
			b.Change(program)
			b.Tool("check")
			b.Start()
		}
		agree(t, county, town)
		officer, duty = released.SignIn(t, county.URL, "duty01", password), released.SignIn(t, town.URL, "duty01", password)
		wait(t, "the earlier release has lost the reply template", contains(officer, "/records/"+phrase.ID, "已收到，正在办理"))
		wait(t, "the upgraded township has no row for the mention", contains(duty, "/inbox", "mention/"+r.ID))
	})
}

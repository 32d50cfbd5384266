package baseline_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// Reply templates and mentions are written at rules level 2, so a township that has not been upgraded must fold them,
// and the upgrade of the box that wrote them can be taken back. Conversions wait for level 3.
func TestConversationBesideTheBaseline(t *testing.T) { atLevels(t, converse, 2, baselineLevel) }

func converse(t *testing.T, level uint16) {
	before := boxtest.Baseline(t)
	county, town := mixedCounty(t, level, boxtest.Today(t), before)
	officer, duty := county.SignIn("duty01"), town.SignIn("duty01")
	phrase := officer.Create("phrase", "add", map[string]any{"title": "已收到，正在办理"})
	r := officer.Create("event", "register", map[string]any{"title": "两个版本", "type": "01"})
	if level < 3 && slices.ContainsFunc(r.Actions, func(a api.Action) bool { return a.Step == "to_mediation" }) {
		t.Error("a conversion is offered below rules level 3")
	}
	officer.Step(r, "copy", nil, map[string]any{"targets": []string{boxtest.TownCode}}, "")
	var posted struct{ Reached []string }
	officer.Do(http.MethodPost, "/records/"+r.ID+"/messages", map[string]any{"note": "请核实", "mentions": []string{boxtest.TownCode}}, &posted)
	if len(posted.Reached) != 1 {
		t.Fatalf("the mention reached %v", posted.Reached)
	}
	boxtest.Agree(t, county, town)
	contains := func(who *boxtest.Person, path, words string) func() bool {
		return func() bool {
			var answer json.RawMessage
			return who.Try(http.MethodGet, path, nil, &answer) == nil && strings.Contains(string(answer), words)
		}
	}
	boxtest.Wait(t, "the baseline does not show the message", contains(duty, "/records/"+r.ID, "请核实"))

	for b, program := range map[*boxtest.Box]string{county: before, town: boxtest.Today(t)} {
		b.Stop()
		b.Change(program)
		b.Tool("check")
		b.Start()
	}
	boxtest.Agree(t, county, town)
	officer, duty = county.SignIn("duty01"), town.SignIn("duty01")
	boxtest.Wait(t, "the baseline has lost the reply template", contains(officer, "/records/"+phrase.ID, "已收到，正在办理"))
	boxtest.Wait(t, "the upgraded township has no row for the mention", contains(duty, "/inbox", "mention/"+r.ID))
}

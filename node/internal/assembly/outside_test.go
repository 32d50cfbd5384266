package assembly

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const (
	reporterName  = "欧阳来电"
	reporterPhone = "13800005678"
)

// newDesk returns a box at the rules level of the last release, with "night" on shift and "duty" off it.
func newDesk(t *testing.T) *testBox {
	t.Helper()
	b := newTestBoxAt(t, 2)
	b.hire("night", domain.RoleDutyOfficer, township)
	b.onDuty("night")
	return b
}

// fromOutside enters a report as the portal and other systems do.
func (b *testBox) fromOutside(text string, confidential bool, more map[string]any) *domain.Record {
	b.t.Helper()
	report := intake.Report{Kind: records.KindEvent, Step: records.StepTakeIn, Confidential: confidential, Fields: map[string]any{
		"title": text, "content": text + "。我是" + reporterName + "，电话" + reporterPhone, "type": "01", "village": village, "source": "hotline",
		"reporter_name": reporterName, "reporter_phone": reporterPhone}}
	maps.Copy(report.Fields, more)
	if _, err := rand.Read(report.ID[:]); err != nil {
		b.t.Fatal(err)
	}
	r, err := intake.Of(b.Matters).TakeIn(b.t.Context(), b.Ledger.SystemCaller(b.Ledger.Organisation()), report)
	if err != nil {
		b.t.Fatalf("%s: %v", text, err)
	}
	return r
}

func (b *testBox) pageOf(who string, id envelope.RecordID) api.Record {
	b.t.Helper()
	page, err := b.Views.Page(b.people[who], id)
	if err != nil {
		b.t.Fatalf("%s opens the matter: %v", who, err)
	}
	return page
}

func jsonOf(t testing.TB, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// press takes the step of the button on a note of a matter's page.
func (b *testBox) press(who string, id envelope.RecordID, noteID string) {
	b.t.Helper()
	notes := b.pageOf(who, id).Notes
	at := slices.IndexFunc(notes, func(n api.RecordNote) bool { return n.ID == noteID && n.Button != nil })
	if at < 0 {
		b.t.Fatalf("%s has no button on a note %q: %s", who, noteID, jsonOf(b.t, notes))
	}
	b.step(who, b.must(id), notes[at].Button.Step, matter.Input{})
}

func (b *testBox) alarmsOf(who string) []api.Alarm {
	b.t.Helper()
	err := b.Ledger.Sync(b.t.Context())
	list, failed := b.Views.Alarms(b.people[who])
	if err = errors.Join(err, failed); err != nil {
		b.t.Fatal(err)
	}
	return list.Items
}

func (b *testBox) dispatchToVillage(who string, r *domain.Record) *domain.Record {
	b.t.Helper()
	return b.step(who, b.step(who, b.must(r.ID), "accept", matter.Input{}), "dispatch", matter.Input{Inputs: map[string]any{"to": village}})
}

// knowsReporter reports whether somebody can read or reveal anything of a matter's reporter.
func (b *testBox) knowsReporter(who string, r *domain.Record) bool {
	b.t.Helper()
	shown := jsonOf(b.t, b.pageOf(who, r.ID))
	for _, path := range []string{"reporter_name", "reporter_phone", "content"} {
		if revealed, err := b.Views.Reveal(b.people[who], r.ID, path, "contact", ""); err == nil {
			shown += jsonOf(b.t, revealed)
		}
	}
	return strings.Contains(shown, "欧") || strings.Contains(shown, "5678\"") || strings.Contains(shown, reporterPhone)
}

func linesOf(t *testing.T, name string, want int) []string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")[1:]
	if err != nil || len(lines) != want {
		t.Fatalf("%d lines, %v", len(lines), err)
	}
	return lines
}

func TestOrdinaryComplaintsAreNotHeld(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	for _, text := range linesOf(t, "complaints.txt", 50) {
		if r := b.fromOutside(text, false, nil); !slices.Equal(b.whoSees(r.ID), b.whoSees(b.fromOutside("路灯坏了", false, nil).ID)) {
			t.Errorf("%s is read only by %v", text, b.whoSees(r.ID))
		}
	}
}

func TestAnAccusationMayGiveOnlyAColleaguesName(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	fixture.Hire(t, b.Box, fixture.Account("fang", "方国栋", domain.RoleLeader, township))
	for text, accuses := range map[string]bool{
		"举报方国栋收受砂场老板贿赂":    true,
		"方国栋收了两万元好处费":      true,
		"方国栋把低保名额给了自己亲戚":   true,
		"问上次反映方国栋拿钱的事办得怎样": true,
		"方国栋多次性骚扰她":        true,
		"方国栋反映有人冒领补贴":      false,
		"请方国栋来看看漏水的水管":     false,
		"邻居赵四收了两万元好处费":     false,
	} {
		out, err := b.System.Search.Similar(t.Context(), b.people["night"], "event", map[string]any{"title": text}, "")
		if proposed := out.Protect != nil && out.Protect.Value == matter.Informed; err != nil || proposed != accuses {
			t.Errorf("%s: the desk is offered %+v, %v", text, out.Protect, err)
		}
		if held := b.fromOutside(text, false, nil).Text(records.FieldRestricted) == matter.Informed; held != accuses {
			t.Errorf("%s: held when it comes from outside: %t", text, held)
		}
	}
}

// No list of words finds these, so the reporter is protected whatever the text says.
func TestVillageLearnsNoReporterUnasked(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	for _, text := range linesOf(t, "accusations.txt", 30) {
		r := b.fromOutside(text, false, nil)
		if !b.knowsReporter("night", r) {
			t.Fatalf("%s: the desk lacks its reporter", text)
		}
		if !slices.Contains(b.whoSees(r.ID), "duty") { // a cue held it
			continue
		}
		if b.dispatchToVillage("night", r); b.knowsReporter("cadre", r) {
			t.Errorf("%s: the village learns who reported it", text)
		}
	}
	r := b.dispatchToVillage("night", b.fromOutside("路灯坏了", false, nil))
	if _, err := b.Matters.Step(t.Context(), b.people["cadre"], r.ID, "release_reporter", "", matter.Input{}); !errors.Is(err,
		errs.ErrForbidden) {
		t.Errorf("the village releases the reporter to itself: %v", err)
	}
	if b.press("night", r.ID, "reporter"); !b.knowsReporter("cadre", r) {
		t.Error("the village lacks a reporter whom the desk released")
	}
	b.check()
}

func TestHeldMatterHasReaderAndRings(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	for text, tick := range map[string]bool{"仓库私存烟花爆竹": true, "举报村主任私存烟花爆竹": false, "村干部贪污留守儿童补助款": false} {
		r := b.fromOutside(text, tick, map[string]any{"urgency": "emergency"})
		if got := b.whoSees(r.ID); !slices.Equal(got, []string{"night"}) {
			t.Errorf("%s is read by %v", text, got)
		}
		alarms := b.alarmsOf("night")
		if !slices.ContainsFunc(alarms, func(a api.Alarm) bool { return a.Record == r.ID.String() && a.Level == 1 }) {
			t.Errorf("%s does not ring: %+v", text, alarms)
		}
		if shown := jsonOf(t, append(alarms, b.alarmsOf("leader")...)); strings.Contains(shown, text) {
			t.Errorf("an alarm tells the text: %s", shown)
		}
		if b.press("night", r.ID, "held"); !slices.Contains(b.whoSees(r.ID), "leader") {
			t.Errorf("%s: after the hold was lifted it is read by %v", text, b.whoSees(r.ID))
		}
		if restricted := b.pageOf("night", r.ID).Restricted; restricted != strings.Contains(text, "儿童") {
			t.Errorf("%s: after the hold was lifted, restricted is %v", text, restricted)
		}
	}
	b.check()
}

func TestHeldMatterAvoidsWhomItNames(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	if got := b.whoSees(b.fromOutside("测试night收了好处", true, nil).ID); !slices.Equal(got, []string{"duty"}) {
		t.Errorf("a report on the officer on shift is read by %v", got)
	}
	c, countyBox, a, _ := federation(t)
	var names string
	for _, id := range a.Ledger.Policy.Load().People(township) {
		name, _ := a.Lookup.PersonalName(id)
		names += name + "、"
	}
	r := a.fromOutside(names+"都有份", true, map[string]any{"village": ""})
	c.heal()
	if here, above := a.whoSees(r.ID), countyBox.whoSees(r.ID); len(here) > 0 || len(above) == 0 {
		t.Errorf("a report on everybody is read by %v here and by %v at the county", here, above)
	}
}

func TestHeldMatterFollowsRoster(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	r := b.fromOutside("账目不清", true, nil)
	b.later(9 * time.Hour)
	now, _ := b.clock.Now()
	b.made("leader", records.KindShift, "", map[string]any{"date": "2026-03-02", "slot": "day", "start": now - 1000,
		"end": now + 8*records.HourMilli, "leader": b.who("leader"), "assigned": []any{b.who("duty")}})
	b.later(time.Minute)
	if got := b.whoSees(r.ID); !slices.Contains(got, "duty") || slices.Contains(got, "night") {
		t.Errorf("after the shift changed it is read by %v", got)
	}
}

func TestHeldAdditionWaitsAtDesk(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	road := b.dispatchToVillage("night", b.fromOutside("路面破损", false, nil))
	add := func(text string, tick bool) *domain.Record {
		addition := intake.Addition{Key: text, Step: intake.StepToldMore, Texts: []string{text}, Confidential: tick}
		r, err := intake.Of(b.Matters).Add(t.Context(), b.Ledger.SystemCaller(township), b.must(road.ID), addition)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	inMatter := func(text string) int { return strings.Count(jsonOf(t, b.pageOf("night", road.ID).Timeline), text) }
	if add("坑更大了", false); inMatter("坑更大了") != 1 {
		t.Error("an ordinary addition does not reach its matter")
	}
	for text, tick := range map[string]bool{"我还要举报：村干部收了回扣": false, "修路的是他亲戚": true} {
		held := add(text, tick)
		if again := add(text, tick); again.ID != held.ID || inMatter(text) != 0 || !slices.Equal(b.whoSees(held.ID), []string{"night"}) {
			t.Errorf("%s is read by %v, or entered twice", text, b.whoSees(held.ID))
		}
		if b.press("night", held.ID, "held"); inMatter(text) != 1 {
			t.Errorf("%s stands %d times in its matter after the hold was lifted", text, inMatter(text))
		}
	}
	b.check()
}

func TestHigherLevelRingsAfterHandover(t *testing.T) {
	t.Parallel()
	c, _, a, b := federation(t)
	r := a.fromOutside("桥头水位蓝色预警", false, map[string]any{"source": records.SourceSensor, "warning": "4", "village": ""})
	r = a.step("duty", a.step("duty", r, "accept", matter.Input{}), "offer", offerTo(other))
	c.heal()
	b.step("duty", b.must(r.ID), "take_over", quoting(r))
	c.heal()
	red := intake.Escalation{Urgency: records.UrgencyEmergency, Warning: "1", Note: "水位 14 米，达到红色预警值"}
	if err := intake.Of(a.Matters).Escalate(t.Context(), a.Ledger.SystemCaller(township), a.must(r.ID), red); err != nil {
		t.Fatal(err)
	}
	rings := func(box *testBox) bool {
		return slices.ContainsFunc(box.alarmsOf("duty"), func(a api.Alarm) bool { return a.Level == 1 })
	}
	if !rings(a) {
		t.Error("the township of the gauge hears nothing while its line is cut")
	}
	c.heal()
	if err := b.Matters.ProcessArrivals(t.Context()); err != nil {
		t.Fatal(err)
	}
	if page := b.pageOf("duty", r.ID); page.Fields["warning"].V != "1" || page.Urgency != "emergency" || !rings(b) {
		t.Errorf("the township that has the matter sees level %v, %s, and rings: %v", page.Fields["warning"].V, page.Urgency, rings(b))
	}
}

func TestResponseTakesUpItsEvent(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	event := b.fromOutside("桥头进水", false, map[string]any{"urgency": "emergency", "place": "老桥东侧"})
	response := b.made("night", records.KindIncident, "", map[string]any{"title": "桥头进水", "plan": "flood", "level": "2"})
	b.step("night", response, "link", matter.Input{Inputs: map[string]any{"record": event.ID.String(), "relation": "follows"}})
	page := b.pageOf("night", response.ID)
	if state := b.must(event.ID).State; state != "accepted" || page.Fields["place"].V != "老桥东侧" || page.Village != village {
		t.Errorf("the event is %s, and the response has %s", state, jsonOf(t, page.Fields))
	}
	if text := jsonOf(t, page.Fields["content"]); !strings.Contains(text, "桥头进水") || strings.Contains(text, reporterName) {
		t.Errorf("every unit reads %s", text)
	}
}

func TestUndoneDispatchIsNotShownAsSent(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	r := b.dispatchToVillage("night", b.report("grid", "路灯不亮"))
	if b.pageOf("night", r.ID).Dispatch == nil {
		t.Fatal("a dispatch is not shown")
	}
	if err := b.Matters.Undo(t.Context(), b.people["night"], r.ID, b.pageOf("night", r.ID).Version); err != nil {
		t.Fatal(err)
	}
	if page := b.pageOf("night", r.ID); page.Dispatch != nil {
		t.Errorf("after undo the page says %+v", page.Dispatch)
	}
}

func TestRepeatedCallRingsAtHolder(t *testing.T) {
	t.Parallel()
	b := newDesk(t)
	r := b.dispatchToVillage("night", b.report("grid", "水管爆了"))
	page := called[api.AddedCall](b, "night", "addCall", "id="+r.ID.String(), api.CallInput{Fields: map[string]any{"content": "水进屋了"}})
	if b.pageOf("cadre", r.ID).Urged == 0 || !strings.Contains(jsonOf(t, page.Notes), "第 2 次来电已记入，已提醒枫源村") {
		t.Errorf("the village is not urged, or the desk reads %s", jsonOf(t, page.Notes))
	}
}

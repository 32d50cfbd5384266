package wall_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
	"github.com/fengqiao/fengqiao/node/internal/feature/evacuation"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

const (
	otherVillage = fixture.Fengqiao + "291"
	silent       = "silent"
)

var inField = []string{"cadre", "grid", "station"}

// flood is a response for the whole township, in which the village has two tasks and the station one.
type flood struct {
	*apptest.Box
	response *domain.Record
	story    []string
}

func newFlood(t *testing.T) *flood {
	t.Parallel()
	b := apptest.New(t)
	_, err := b.Create(t.Context(), b.Technician(), "organisation", "", matter.Input{Fields: map[string]any{
		"code": otherVillage, "name": "山后村", "level": domain.LevelVillage, "parent": fixture.Fengqiao}})
	fixture.Must(t, err)
	f := &flood{Box: b, response: b.MustCreate("duty", "incident", "", map[string]any{"title": "暴雨", "plan": "flood", "level": "3",
		"tasks/0/task": "转移危险区人员，逐户核对名单", "tasks/0/units": []string{fixture.Village},
		"tasks/1/task": "巡查山塘", "tasks/1/units": []string{fixture.Village}, "tasks/2/task": "封路", "tasks/2/units": []string{fixture.Station}})}
	f.did("the response begins")
	return f
}

func (f *flood) did(format string, values ...any) {
	f.story = append(f.story, fmt.Sprintf(format, values...))
	f.Advance(10 * time.Second)
	f.Time.Add(time.Second) // The next step comes after what the box has done.
}

func (f *flood) fail(format string, values ...any) {
	f.T.Helper()
	f.T.Fatalf("%s\nafter:\n%s", fmt.Sprintf(format, values...), strings.Join(f.story, "\n"))
}

func (f *flood) page() callout.CalloutList {
	return apptest.Call[callout.CalloutList](f.Box, "duty", "listCallouts", "record="+f.response.ID.String(), nil)
}

func (f *flood) phone(who string) callout.OwnCallouts {
	return apptest.Call[callout.OwnCallouts](f.Box, who, "listOwnCallouts", "", nil)
}

func (f *flood) wall() api.WallSnapshot {
	return apptest.Call[api.WallSnapshot](f.Box, "duty", "getWall", "", nil)
}

func (f *flood) ringing(who string) []callout.OwnCallout {
	return slices.DeleteFunc(f.phone(who).Items, func(c callout.OwnCallout) bool { return c.Answer != "" })
}

func (f *flood) evacuate() (list string) {
	zone := f.MustCreate("duty", "danger_zone", "add",
		map[string]any{"title": fmt.Sprint("溪边", len(f.story)), "village": fixture.Village, "households": "1号，3\n2号，2"})
	lists := func(all evacuation.Evacuations) (ids []string) {
		for _, l := range all.Items {
			ids = append(ids, l.ID)
		}
		return ids
	}
	before := lists(apptest.Call[evacuation.Evacuations](f.Box, "duty", "listEvacuations", "record="+f.response.ID.String(), nil))
	after := lists(apptest.Call[evacuation.Evacuations](f.Box, "duty", "beginEvacuation", "",
		evacuation.EvacuationInput{Record: f.response.ID.String(), Zones: []string{zone.ID.String()}}))
	f.did("an evacuation begins")
	return slices.DeleteFunc(after, func(id string) bool { return slices.Contains(before, id) })[0]
}

func (f *flood) tick(who, list string) {
	apptest.Call[struct{}](f.Box, who, "tickHousehold", "id="+list, evacuation.HouseholdTick{State: "moved"})
	f.did("%s ticks %s", who, list)
}

func (f *flood) call(who, village string) string {
	in := callout.CalloutInput{Title: fmt.Sprint("集合", len(f.story)), Reason: "flood", Record: f.response.ID.String(), Village: village,
		People: []string{f.UserID(who)}}
	id := apptest.Call[callout.Callout](f.Box, "duty", "callOut", "", in).ID
	f.did("%s is called to %q by %s", who, village, id)
	return id
}

func (f *flood) answer(by, who, id, answer string) {
	apptest.Call[struct{}](f.Box, by, "answerCallout", "id="+id, callout.CalloutAnswer{Who: f.UserID(who), Answer: answer})
	f.did("%s says %s for %s to %s", by, answer, who, id)
}

func (f *flood) end(id string) {
	apptest.Call[callout.Callout](f.Box, "duty", "endCallout", "id="+id, nil)
	f.did("%s ends", id)
}

func counted(people []callout.PersonState) (t api.Turnout) {
	for _, p := range people {
		*map[string]*int64{"there": &t.There, "coming": &t.Coming, "cannot": &t.Cannot, "": &t.Silent}[p.Answer]++
	}
	return t
}

// agreed returns each called person's row, once the response's page, the situation, the phones and the wall agree about them.
func (f *flood) agreed() map[string]callout.PersonState {
	f.T.Helper()
	page, wall := f.page(), f.wall()
	if len(page.Rolls) != 1 {
		f.fail("the page has %d lists of people", len(page.Rolls))
	}
	people := page.Rolls[0].People
	for where, got := range map[string]api.Turnout{"the page": page.Rolls[0].Turnout, "the wall": *wall.Incident.Turnout,
		"the wall's summary": wall.Situation.Turnout,
		"the situation":      apptest.Call[api.Situation](f.Box, "leader", "getSituation", "", nil).Summary.Turnout,
		"its list of people": counted(apptest.Call[callout.CalloutList](f.Box, "duty", "listCallouts", "", nil).People)} {
		if got != counted(people) {
			f.fail("%s counts %+v, and the page lists %+v", where, got, counted(people))
		}
	}
	rows := map[string]callout.PersonState{}
	for _, who := range inField {
		own := slices.DeleteFunc(slices.Clone(people), func(p callout.PersonState) bool { return p.ID != f.UserID(who) })
		phone := f.phone(who).States
		if len(own) > 1 || len(phone) != len(own) {
			f.fail("%s has %d rows on the page and %d states on the phone", who, len(own), len(phone))
		}
		if len(own) == 0 {
			continue
		}
		row := own[0]
		if rings := len(f.ringing(who)) > 0; row.Answer != phone[0].Answer || row.Village != phone[0].Village || row.Awaited != rings ||
			row.Telephone && !row.Awaited {
			f.fail("the page says of %s %+v, and the phone %+v, ringing: %v", who, row, phone[0], rings)
		}
		if row.Answer == "" {
			row.Answer = silent
		}
		rows[who] = row
	}
	return rows
}

func (f *flood) expect(who string, states ...string) {
	f.T.Helper()
	if got := f.agreed()[who].Answer; !slices.Contains(states, got) {
		f.fail("%s is %q, not one of %q", who, got, states)
	}
}

func TestWhoTicksIsThereForTheWholeResponse(t *testing.T) {
	f := newFlood(t)
	list := f.evacuate()
	if cards := f.ringing("cadre"); len(cards) != 1 || len(cards[0].Earlier) != 1 || len(cards[0].Tasks) != 2 {
		f.fail("the phone does not have both calls on one card: %+v", cards)
	}
	f.tick("cadre", list)
	f.tick("grid", list)
	f.Advance(5 * time.Minute)
	page := f.page()
	if rows := f.agreed(); rows["cadre"].Awaited || rows["cadre"].Telephone || slices.Contains(page.Items[1].Lacking, "枫源村") {
		f.fail("the desk is to telephone people who go from door to door: %+v", page)
	}
	if tasks := f.wall().Incident.Units; tasks[0].Stage != "there" || tasks[1].Stage != "unsigned" {
		f.fail("a tick signs for the task to evacuate, and for no other: %+v", tasks)
	}
	f.end(page.Items[0].ID)
	if f.expect("cadre", "there"); f.wall().Incident.Turnout.There != 2 {
		f.fail("the wall has %+v", f.wall().Incident.Turnout)
	}
	f.Verify()
}

func TestARefusalRingsWithTheHouseholdsVillage(t *testing.T) {
	f := newFlood(t)
	apptest.Call[struct{}](f.Box, "cadre", "tickHousehold", "id="+f.evacuate(), evacuation.HouseholdTick{State: "refused"})
	f.did("a household refuses to leave")
	if alarms := f.wall().Alarms; !slices.ContainsFunc(alarms, func(a api.WallAlarm) bool {
		return strings.Contains(a.Title, "不肯走") && a.VillageName == "枫源村"
	}) {
		f.fail("the wall has the alarms %+v", alarms)
	}
}

func TestANewCallNeedsItsOwnAnswer(t *testing.T) {
	f := newFlood(t)
	tasks := f.page().Items[0].ID
	f.answer("cadre", "cadre", tasks, "coming")
	list := f.evacuate()
	if f.expect("cadre", "coming"); len(f.ringing("cadre")) != 1 {
		f.fail("the order to evacuate does not ring")
	}
	away := f.call("cadre", otherVillage)
	f.expect("cadre", silent)
	f.tick("cadre", list)
	if f.expect("cadre", "there"); len(f.ringing("cadre")) != 1 || f.ringing("cadre")[0].ID != away {
		f.fail("work at home answers the call to another village")
	}
	f.answer("cadre", "cadre", away, "coming")
	if row := f.agreed()["cadre"]; row.Answer != "coming" || row.Village != "山后村" {
		f.fail("the page has %+v", row)
	}
	f.end(tasks)
	f.Take("station", f.MustRecord(f.response.ID), domain.StepOnSite, matter.Input{Inputs: map[string]any{"item": 2}})
	f.did("the station arrives")
	f.expect("station", "there")
	f.end(f.call("station", otherVillage))
	f.expect("station", "there")
}

func TestWhoCannotGoElsewhereStaysWhereTheyAre(t *testing.T) {
	f := newFlood(t)
	home := f.call("grid", fixture.Village)
	f.answer("grid", "grid", home, "there")
	away := f.call("grid", otherVillage)
	f.answer("grid", "grid", away, "cannot")
	if row := f.agreed()["grid"]; row.Answer != "there" || row.Village != "枫源村" || row.Callout != home {
		f.fail("the page has %+v", row)
	}
	f.end(away)
	f.answer("grid", "grid", home, "cannot")
	f.expect("grid", "cannot")
	if f.end(home); !f.phone("grid").States[0].Ended {
		f.fail("the phone does not know that the call-out has ended")
	}
}

//test:long
func TestAllScreensAgreeAboutEachPerson(t *testing.T) {
	t.Parallel()
	for night := range scale.Pick(4, 40) {
		t.Run(fmt.Sprint(night), func(t *testing.T) {
			f, random := newFlood(t), rand.New(rand.NewPCG(scale.Rand(t).Uint64(), uint64(night)))
			var lists []string
			for range 40 {
				lists = f.anythingHappens(random, lists)
			}
			f.Verify()
		})
	}
}

// anythingHappens takes one step, and checks what it makes of the people. It returns the evacuation lists.
func (f *flood) anythingHappens(random *rand.Rand, lists []string) []string {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	who, answer, before := pick(inField...), pick("coming", "there", "cannot"), f.agreed()
	answered := []string{answer}
	if answer == "coming" && before[who].Answer == "there" { // They may only be clearing an older call.
		answered = append(answered, "there")
	}
	expectAnswered := func(village string) {
		if now := f.agreed()[who]; answer != "cannot" || now.Village == village || now.Answer == silent {
			f.expect(who, answered...)
		}
	}
	phone, callOuts := f.phone(who), f.page().Rolls[0].Callouts
	switch cards, step := append(phone.Items, phone.States...), random.IntN(12); {
	case step < 3 && len(cards) > 0:
		card := cards[random.IntN(len(cards))]
		f.answer(who, who, card.ID, answer)
		expectAnswered(card.Village)
	case step == 3 && before[who].Callout != "":
		f.answer("duty", who, before[who].Callout, answer)
		if answer != "cannot" || !before[who].Awaited { // Else the row's village may not be that of the call that waits.
			expectAnswered(before[who].Village)
		}
	case step == 4:
		lists = append(lists, f.evacuate())
	case step < 8 && len(lists) > 0 && who != "station":
		f.tick(who, pick(lists...))
		f.expect(who, "there")
	case step < 10:
		village, want := pick(fixture.Village, otherVillage, ""), silent
		if was := before[who]; was.Village == f.Ledger.Policy.Load().Name(village) && (was.Answer == "there" || was.Answer == "coming") {
			want = was.Answer
		}
		id := f.call(who, village)
		if !slices.ContainsFunc(f.ringing(who), func(c callout.OwnCallout) bool { return c.ID == id }) {
			f.fail("the new call does not ring")
		}
		f.expect(who, want, f.calledToTask(who))
	case callOuts[0].Running:
		running := slices.DeleteFunc(callOuts, func(c callout.CalloutProgress) bool { return !c.Running })
		f.end(running[random.IntN(len(running))].ID)
		for who, was := range before {
			if was.Answer != silent {
				f.expect(who, was.Answer, f.calledToTask(who))
			}
		}
	}
	return lists
}

// calledToTask returns silent if somebody's turn for their unit's task has come during the last step, and else no state at all.
func (f *flood) calledToTask(who string) string {
	items := f.page().Items
	if slices.ContainsFunc(items[len(items)-1].People, func(p callout.Called) bool {
		return p.ID == f.UserID(who) && p.Answer == "" && p.CalledAt >= f.Time.Millis()-10_000
	}) {
		return silent
	}
	return "none"
}

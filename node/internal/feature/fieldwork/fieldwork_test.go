package fieldwork_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

const (
	village  = fixture.Village
	village2 = fixture.Fengqiao + "291"
	grid     = village + "001"
)

// township has a second village with its cadre, and a grid in the first.
type township struct{ *apptest.Box }

func newTownship(t *testing.T) township {
	t.Parallel()
	spec := fixture.Township()
	spec.Divisions = append(spec.Divisions, lists.Division{Code: village2, Name: "杜黄村", Level: domain.LevelVillage, Parent: fixture.Fengqiao},
		lists.Division{Code: grid, Name: "枫源第一网格", Level: domain.LevelGrid, Parent: village})
	spec.Accounts["grid"] = fixture.Account("grid01", "网格员", domain.RoleGridMember, grid)
	spec.Accounts["cadre2"] = fixture.Account("cadre02", "村干部", domain.RoleVillageCadre, village2)
	return township{apptest.NewFrom(t, time.Date(2026, 3, 3, 1, 0, 0, 0, time.UTC), spec)}
}

type ownTask struct {
	Plan, Unit, Stop string
	Questions        []string
	DoneAt           int64 `json:"done_at"`
}

func (t ownTask) name() values { return values{"plan": t.Plan, "unit": t.Unit, "stop": t.Stop} }

type roundUnit struct {
	Code string
	Left []string
	Done []struct {
		ID    string
		Near  *bool
		Zero  bool
		Found []struct {
			ID   string
			Open bool
		}
	}
}

type planList struct {
	Items []struct {
		ID    string
		Tasks []ownTask
		Units []roundUnit
	}
}

func (b township) tasksOf(who string, plan *domain.Record) []ownTask {
	b.T.Helper()
	for _, r := range apptest.Call[planList](b.Box, who, "listOwnRounds", "", nil).Items {
		if r.ID == plan.ID.String() {
			return r.Tasks
		}
	}
	return nil
}

func (b township) board(who string, plan *domain.Record, day string) map[string]roundUnit {
	b.T.Helper()
	out := map[string]roundUnit{}
	for _, r := range apptest.Call[planList](b.Box, who, "listRounds", "day="+day, nil).Items {
		for _, u := range r.Units {
			if r.ID == plan.ID.String() {
				out[u.Code] = u
			}
		}
	}
	return out
}

// visit reports under a request key, as a phone does, and returns the answer.
func (b township) visit(who, key string, in values) (out values) {
	b.T.Helper()
	c := b.People[who]
	c.Key = key
	if err := b.Call(b.T.Context(), c, "reportVisit", nil, in, &out); err != nil {
		b.T.Fatal(err)
	}
	return out
}

// shown returns a record, and its page at the desk.
func (b township) shown(text string) (*domain.Record, api.Record) {
	b.T.Helper()
	id, bad := envelope.ParseRecordID(text)
	page, err := b.View(b.People["duty"], id)
	if err := errors.Join(bad, err); err != nil {
		b.T.Fatal(err)
	}
	return b.MustRecord(id), page
}

func TestOneVisitServesAPatrolAnInspectionAndACampaign(t *testing.T) {
	b := newTownship(t)
	site := b.MustCreate("duty", "site", "", values{"title": "木器厂", "type": "enterprise", "risk": "fire", "village": village,
		"contact": "王厂长", "phone": "13905850001", "point": values{"lng": int64(120_400_000), "lat": int64(29_800_000)}}).ID.String()
	patrol := b.MustCreate("duty", "work_plan", "", values{"title": "巡查", "type": "patrol", "rhythm": "daily", "units": []string{grid},
		"stops/0/name/id": site, "stops/1/name": "桥头"})
	check := b.MustCreate("station", "work_plan", "", values{"title": "月查", "type": "inspection", "rhythm": "monthly", "sites": "fire"})
	campaign := b.MustCreate("duty", "work_plan", "", values{"title": "排查", "type": "campaign", "rhythm": "once"})
	stops, asked, sweep := b.tasksOf("grid", patrol), b.tasksOf("grid", check), b.tasksOf("grid", campaign)
	if len(stops) != 2 || len(asked) != 1 || len(asked[0].Questions) != 5 || len(sweep) != 1 || len(b.tasksOf("cadre2", check)) != 0 {
		t.Fatalf("%+v %+v %+v", stops, asked, sweep)
	}

	visit := values{"tasks": []values{stops[0].name(), asked[0].name(), sweep[0].name()}, "found": "两家为排水争吵", "dispute": true,
		"faults": []values{{"question": asked[0].Questions[0]}, {"question": asked[0].Questions[2], "fixed": true}}, "confirm": true,
		"lng": 120_400_700, "lat": 29_800_300}
	if err := b.Try("cadre2", "reportVisit", "", visit, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("another village reports: %v", err)
	}
	first := b.visit("grid", "one-visit-twice", visit)
	if again := b.visit("grid", "one-visit-twice", visit); fmt.Sprint(first) != fmt.Sprint(again) {
		t.Errorf("%v, then %v", first, again)
	}
	hazard, page := b.shown(fmt.Sprint(first["id"]))
	if page.Kind != "hazard" || page.Type != "fire" || page.Village != village || page.Fields["unit"].V != "木器厂" {
		t.Errorf("%+v", page.RecordRow)
	}
	if _, page = b.shown(site); page.Timeline[len(page.Timeline)-1].Step != "confirm" {
		t.Error("the site's entry was not confirmed")
	}
	walked := b.board("duty", patrol, "")[grid]
	if len(walked.Done) != 1 || !*walked.Done[0].Near || len(walked.Done[0].Found) != 3 || !slices.Equal(walked.Left, []string{"桥头"}) {
		t.Fatalf("%+v", walked)
	}
	found := walked.Done[0].Found
	if parts := fmt.Sprint(first["parts"]); parts != fmt.Sprint([]string{found[0].ID, found[1].ID, found[2].ID}) {
		t.Errorf("the pictures go to %s, and %+v was found", parts, found)
	}
	if same, err := b.System.Search.Duplicates(t.Context(), b.People["duty"], hazard.ID); err != nil || len(same.Items) > 0 {
		t.Errorf("the hazards of one visit pass for duplicates: %+v, %v", same.Items, err)
	}
	_, page = b.shown(walked.Done[0].ID)
	for path := range page.Fields {
		if strings.Contains(path, "point") {
			t.Errorf("a check-in keeps %s", path)
		}
	}
	if _, page = b.shown(walked.Done[0].Found[2].ID); page.Type != "02" || page.Fields["source"].V != "campaign" {
		t.Errorf("%+v", page.Fields)
	}

	if units := b.board("duty", campaign, ""); len(units[village].Left) != 0 || len(units[village2].Left) != 1 {
		t.Errorf("who has not reported: %+v", units)
	}
	b.visit("cadre2", "zero-report", values{"tasks": []values{b.tasksOf("cadre2", campaign)[0].name()}})
	if units := b.board("cadre2", campaign, ""); len(units) != 1 || !units[village2].Done[0].Zero {
		t.Errorf("a village's zero report, as it sees it: %+v", units)
	}

	hazard = b.Take("duty", hazard, "order", matter.Input{Fields: values{"measures": "清理", "rectify_by": "2026-03-03"}})
	hazard = b.Take("grid", hazard, "rectify", matter.Input{Fields: values{"result": "已清理"}})
	b.Take("duty", hazard, "pass", matter.Input{})
	if found := b.board("duty", check, "")[village].Done[0].Found; found[0].Open || !found[1].Open {
		t.Errorf("checked again: %+v", found)
	}
}

func TestBackwardPlanAndCheckInWithoutAVisitAreRefused(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, c := range []struct {
		who, kind, refusal string
		fields             values
	}{
		{"duty", "work_plan", "until: before_from",
			values{"title": "倒着", "type": "patrol", "rhythm": "daily", "from": "2030-02-01", "until": "2030-01-01"}},
		{"grid", "check_in", "step: own_page", values{"title": "没去", "period": "2026-01-01", "at": int64(1_700_000_000_000)}},
	} {
		if _, err := b.Create(t.Context(), b.People[c.who], c.kind, "", matter.Input{Fields: c.fields}); !fixture.RefusedAs(err, c.refusal) {
			t.Errorf("%s: %v", c.kind, err)
		}
	}
}

func TestVisitCountsForItsOwnDayAndPerson(t *testing.T) {
	b := newTownship(t)
	const yesterday = "2026-03-02"
	plan := b.MustCreate("duty", "work_plan", "", values{"title": "夜巡", "type": "patrol", "rhythm": "daily", "from": yesterday})
	task := b.tasksOf("cadre", plan)[0]
	plan = b.Take("duty", plan, "close", matter.Input{})
	b.visit("cadre", "a-day-late", values{"tasks": []values{task.name()}, "at": b.Time.Millis() - 24*time.Hour.Milliseconds()})
	b.Take("duty", plan, "reopen", matter.Input{})
	if len(b.board("duty", plan, yesterday)[village].Done) != 1 || b.tasksOf("cadre", plan)[0].DoneAt != 0 {
		t.Error("it counts for another day")
	}
	training := b.MustCreate("duty", "work_plan", "", values{"title": "培训", "type": "training", "rhythm": "once"})
	b.visit("cadre", "attended", values{"tasks": []values{b.tasksOf("cadre", training)[0].name()}})
	if b.tasksOf("cadre", training)[0].DoneAt == 0 || b.tasksOf("grid", training)[0].DoneAt != 0 {
		t.Error("one attends a training for another")
	}
}

func TestCryInAPatrol(t *testing.T) {
	b := newTownship(t)
	patrol := b.MustCreate("duty", "work_plan", "", values{"title": "巡查", "type": "patrol", "rhythm": "daily", "units": []string{grid},
		"stops/0/name": "桥头", "stops/1/name": "村口", "stops/2/name": "祠堂"})
	stops := b.tasksOf("grid", patrol)
	b.visit("grid", "found-a-child", values{"tasks": []values{stops[0].name()}, "found": "有小孩掉进河里了，救命"})
	b.visit("grid", "noted-a-worker", values{"tasks": []values{stops[1].name()}, "note": "车间有工人触电昏迷，快来人"})
	if n := b.RaisedAlarms("danger"); n != 2 {
		t.Errorf("%d alarms ring", n)
	}
	held, _ := b.shown(fmt.Sprint(b.visit("grid", "heard-a-charge", values{"tasks": []values{stops[2].name()}, "found": "举报村支书贪污低保款"})["id"]))
	if readers := b.Readers(held.ID); !slices.Equal(readers, []string{"duty", "grid"}) {
		t.Errorf("an accusation is read by %v", readers)
	}
}

func TestCryDoesNotWaitForTheChecklist(t *testing.T) {
	b := newTownship(t)
	patrol := b.MustCreate("duty", "work_plan", "", values{"title": "巡查", "type": "patrol", "rhythm": "daily", "units": []string{grid},
		"stops/0/name": "桥头"})
	tasks := []values{b.tasksOf("grid", patrol)[0].name()}
	err := b.Call(t.Context(), b.People["grid"], "reportVisit", nil, values{"tasks": tasks, "unfinished": true}, nil)
	if !fixture.RefusedAs(err, "value_missing") {
		t.Errorf("an unfinished visit without words: %v", err)
	}
	cry := values{"tasks": tasks, "found": "有小孩掉进河里了，救命", "unfinished": true}
	event := b.visit("grid", "found-a-child", cry)["id"]
	if again := b.visit("grid", "found-a-child", cry)["id"]; again != event || b.RaisedAlarms("danger") != 1 {
		t.Errorf("sent twice, it is %v and %v, and %d alarms ring", event, again, b.RaisedAlarms("danger"))
	}
	if b.tasksOf("grid", patrol)[0].DoneAt != 0 {
		t.Error("an unfinished visit counts as done")
	}
	found := b.visit("grid", "the-rest", values{"tasks": tasks, "earlier": []string{"never-arrived", "found-a-child"}})["id"]
	if found != event || b.tasksOf("grid", patrol)[0].DoneAt == 0 {
		t.Errorf("the finished visit has found %v, and not %v", found, event)
	}
}

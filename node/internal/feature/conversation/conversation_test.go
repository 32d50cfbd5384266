package conversation_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/conversation"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const callerPhone = "13905850123"

func open(b *apptest.Box, who string, r *domain.Record) api.Conversation {
	b.T.Helper()
	return apptest.Call[api.Conversation](b, who, "getConversation", "id="+r.ID.String(), nil)
}

func register(b *apptest.Box, more map[string]any) *domain.Record {
	b.T.Helper()
	fields := map[string]any{"title": "邻居砌墙吵架", "type": "01", "village": fixture.Village, "content": "两家吵起来了",
		"reporter_name": "赵建国", "reporter_phone": callerPhone}
	for key, value := range more {
		fields[key] = value
	}
	b.Time.Add(time.Second)
	return b.MustCreate("duty", "event", "register", fields)
}

func dispatch(b *apptest.Box, r *domain.Record) *domain.Record {
	b.T.Helper()
	return b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
}

func audited(b *apptest.Box, who string, r *domain.Record) []audit.Entry {
	b.T.Helper()
	log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Actor: b.People[who].User.String(), Object: r.ID.String()})
	if err != nil {
		b.T.Fatal(err)
	}
	return log
}

func TestOnlyWhoHoldsAMatterReadsItInFull(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.Take("duty", register(b, nil), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}, Contact: true})
	r = b.Take("duty", r, "copy", matter.Input{Inputs: map[string]any{"targets": []string{fixture.Village}}})
	for who, want := range map[string]string{"duty": callerPhone, "station": callerPhone, "leader": "", "cadre": ""} {
		if got := open(b, who, r).Fields["reporter_phone"]; got.Full != want || got.Hidden != (want == "") || got.V == callerPhone {
			t.Errorf("%s reads %+v, want the full value %q beside the mask", who, got, want)
		}
	}
	if old, err := b.View(b.People["station"], r.ID); err != nil || old.Fields["reporter_phone"].Full != "" {
		t.Errorf("the released route gives %+v, %v", old.Fields["reporter_phone"], err)
	}
	if err := b.Try("mediator", "getConversation", "id="+r.ID.String(), nil, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("somebody without a part in it: %v", err)
	}
	closed := b.Take("duty", register(b, nil), "file_only", matter.Input{})
	if got := open(b, "duty", closed).Fields["reporter_phone"]; got.Full != "" || !got.Revealable {
		t.Errorf("nobody holds a closed matter, but the desk reads %+v", got)
	}
}

func TestAReporterFromOutsideWaitsForTheDesk(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	register(b, nil) // an earlier matter of the same number
	b.Time.Add(time.Second)
	r, err := b.TakeIn(b.Ledger.OwnCaller(),
		map[string]any{"title": "路灯不亮", "type": "01", "content": "我是赵建国", "reporter_name": "赵建国", "reporter_phone": callerPhone})
	if err != nil {
		t.Fatal(err)
	}
	r = dispatch(b, b.Take("duty", r, "accept", matter.Input{}))
	r = b.Take("duty", r, matter.StepReword, matter.Input{Wording: "村口路灯不亮"})
	page := open(b, "station", r)
	if name := page.Fields["reporter_name"]; !name.Hidden || name.Full != "" || len(page.Earlier) > 0 {
		t.Errorf("before the release the unit reads %+v and %+v", name, page.Earlier)
	}
	if said := page.Timeline[0].Changed[0].After.V; said != "村口路灯不亮" {
		t.Errorf("the first entry says %q", said)
	}
	b.Take("duty", r, "release_reporter", matter.Input{})
	if name := open(b, "station", r).Fields["reporter_name"]; name.Full != "赵建国" {
		t.Errorf("after the release the unit reads %+v", name)
	}
}

func TestOpeningLeavesOneAuditEntryADay(t *testing.T) {
	t.Parallel()
	for _, urgency := range []string{"normal", "emergency"} {
		b := apptest.New(t)
		r := dispatch(b, register(b, map[string]any{"urgency": urgency}))
		var all sync.WaitGroup
		for range 4 {
			all.Go(func() {
				if err := b.Try("station", "getConversation", "id="+r.ID.String(), nil, nil); err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
		b.Advance(time.Minute)
		r = b.Take("station", r, "sign", matter.Input{})
		if _, err := b.View(b.People["station"], r.ID); err != nil { // as the answer to a step does
			t.Fatal(err)
		}
		b.Stop()
		b.Start()
		open(b, "station", r)
		if log := audited(b, "station", r); len(log) != 1 || log[0].Action != "open_matter" {
			t.Errorf("%s, first day: %+v", urgency, log)
		}
		b.Time.Add(24 * time.Hour)
		open(b, "station", r)
		open(b, "leader", r)
		if station, leader := audited(b, "station", r), audited(b, "leader", r); len(station) != 2 || len(leader) != 1 {
			t.Errorf("%s, second day: %+v and %+v", urgency, station, leader)
		}
	}
}

func TestAnInquiryKnowsEachVersionThatSomebodySaw(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	began := b.Time.Millis()
	ordinary, r := register(b, nil), register(b, map[string]any{"urgency": "emergency"})
	open(b, "leader", ordinary)
	open(b, "leader", r)
	first := r.ChangedAt
	b.Time.Add(time.Minute)
	r = dispatch(b, r)
	open(b, "leader", r)
	b.Stop()
	b.Start()
	b.Time.Add(time.Minute)
	open(b, "leader", r)
	openings, err := b.Views.Openings(t.Context(), began, b.Time.Millis()+1)
	seen := openings[r.ID.String()]
	if err != nil || len(openings) != 1 || len(seen) != 2 || seen[0].Newest != first || seen[1].Newest != r.ChangedAt {
		t.Errorf("%+v, %v", openings, err)
	}
}

func TestHistorySaysWhatEachStepSet(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := register(b, nil)
	amend := func(fields map[string]any) {
		b.Time.Add(time.Second)
		r = b.Take("duty", r, "amend", matter.Input{Fields: fields, Inputs: map[string]any{"reason": "supplement"}})
	}
	amend(map[string]any{"content": "第二稿", "people_count": int64(2), "reporter_name": "钱建国"})
	amend(map[string]any{"content": "第三稿", "people_count": int64(5)})
	r = dispatch(b, r)
	if err := b.Undo(context.Background(), b.People["duty"], r.ID, lookup.Version(r)); err != nil {
		t.Fatal(err)
	}
	b.Take("duty", b.MustRecord(r.ID), "copy", matter.Input{Inputs: map[string]any{"targets": []string{fixture.Village}}})
	told := func(who string) (lines []string) {
		for _, e := range open(b, who, r).Timeline {
			for _, c := range e.Changed {
				said, _ := c.After.V.(string)
				if said == "" {
					said = c.After.Text
				}
				lines = append(lines, said+c.After.Full)
			}
			if e.Undone {
				lines = append(lines, "undone "+e.Step)
			}
		}
		return lines
	}
	want := []string{"两家吵起来了", "第二稿", "2", "钱**钱建国", "第三稿", "5", "undone dispatch"}
	if got := told("duty"); !slices.Equal(got, want) {
		t.Errorf("the desk reads %q", got)
	}
	if want[3] = ""; !slices.Equal(told("leader"), want) {
		t.Errorf("the leader reads %q", told("leader"))
	}
	if got := strings.Join(told("cadre"), " "); strings.ContainsAny(got, "吵稿钱") || !strings.HasSuffix(got, "5 undone dispatch") {
		t.Errorf("the village, which was only told, reads %q", got)
	}
}

func TestTelephonesAndEarlierMattersOfTheCaller(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for code, phone := range map[string]string{fixture.Station: "0575-87020005", fixture.Village: "0575-87020026"} {
		unit, in := b.Ledger.Policy.Load().ByCode[code].Record, matter.Input{Fields: map[string]any{"phone": phone}}
		if _, err := b.Step(context.Background(), b.Technician(), unit, "amend", "", in); err != nil {
			t.Fatal(err)
		}
	}
	earlier := register(b, map[string]any{"title": "宅基地界址争议"})
	r := dispatch(b, register(b, nil))
	register(b, map[string]any{"title": "后来的事"})
	page := open(b, "duty", r)
	var parts []string
	for _, p := range page.Phones {
		parts = append(parts, p.Part+" "+p.Phone)
	}
	if !slices.Contains(parts, "handler 0575-87020005") || !slices.Contains(parts, "village 0575-87020026") {
		t.Errorf("telephones: %q", parts)
	}
	if got := page.Earlier["reporter_phone"]; len(got) != 1 || got[0].ID != earlier.ID.String() || got[0].Title != "宅基地界址争议" {
		t.Errorf("earlier matters: %+v", got)
	}
	if got := open(b, "station", r).Earlier; len(got) > 0 {
		t.Errorf("the unit learns of a matter that it may not open: %+v", got)
	}
	accusation := register(b, map[string]any{"restricted": "informer", "accused": []string{fixture.Village}})
	if got := open(b, "duty", accusation).Phones; slices.ContainsFunc(got, func(p api.MatterPhone) bool { return p.Part == "village" }) {
		t.Errorf("an accusation offers to call the accused: %+v", got)
	}
}

func TestEachOfficeKeepsItsOwnPhrases(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	list := func(who string) string {
		var texts []string
		for _, p := range apptest.Call[conversation.Phrases](b, who, "listPhrases", "", nil).Items {
			texts = append(texts, p.Text)
		}
		return strings.Join(texts, " ")
	}
	desk := b.MustCreate("duty", "phrase", "", map[string]any{"title": "请反馈进展"})
	b.MustCreate("station", "phrase", "", map[string]any{"title": "已出警"})
	if got := []string{list("leader"), list("station"), list("grid")}; !slices.Equal(got, []string{"请反馈进展", "已出警", ""}) {
		t.Errorf("%q", got)
	}
	_, err := b.Step(context.Background(), b.People["station"], desk.ID, "close", "", matter.Input{})
	if !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("another office removes it: %v", err)
	}
	if b.Take("leader", desk, "close", matter.Input{}); list("duty") != "" {
		t.Errorf("after its removal: %q", list("duty"))
	}
}

package conversion_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

var emergency = values{"urgency": "emergency"}

// atLevel3 returns a box of a county that has not raised its rules since release 35a668dc.
func atLevel3(t *testing.T) *apptest.Box {
	spec := fixture.Township()
	spec.Level = 3
	return apptest.NewFrom(t, time.Date(2026, time.September, 16, 10, 0, 0, 0, records.Local), spec)
}

func take(b *apptest.Box, who string, r *domain.Record, step string, inputs values) *domain.Record {
	b.T.Helper()
	return b.Take(who, b.MustRecord(r.ID), step, matter.Input{Inputs: inputs})
}

func amend(b *apptest.Box, who string, r *domain.Record, fields values) {
	b.T.Helper()
	b.Take(who, b.MustRecord(r.ID), "amend", matter.Input{Fields: fields, Inputs: values{"reason": "typo"}})
}

func send(b *apptest.Box, r *domain.Record) *domain.Record {
	b.T.Helper()
	return take(b, "station", take(b, "duty", r, "dispatch", values{"to": fixture.Station}), "sign", nil)
}

func ticket(b *apptest.Box, more values) *domain.Record {
	b.T.Helper()
	r, err := b.TakeIn(b.Ledger.SystemCaller(fixture.Fengqiao), quarrel(more))
	if err != nil {
		b.T.Fatal(err)
	}
	return take(b, "duty", r, "accept", nil)
}

// alongside takes a step that must leave its matter as it is, and returns the successor.
func alongside(b *apptest.Box, who string, r *domain.Record, step string, inputs values) *domain.Record {
	b.T.Helper()
	before, after := b.MustRecord(r.ID), take(b, who, r, step, inputs)
	id, found := records.Alongside(after)
	if !found || after.State != before.State || after.Holder != before.Holder || !reflect.DeepEqual(after.Clocks, before.Clocks) {
		b.T.Fatalf("after %s the source is %s at %s; it has a successor alongside: %v", step, after.State, after.Holder, found)
	}
	return b.MustRecord(id)
}

func takeBack(b *apptest.Box, r *domain.Record) {
	b.T.Helper()
	b.Take("duty", b.MustRecord(r.ID), "come_back", matter.Input{Note: "点错了"})
}

// rowOf returns a person's inbox row whose key ends so, or nil.
func rowOf(b *apptest.Box, who, key string) *view.InboxRow {
	b.T.Helper()
	b.Advance(time.Second)
	for _, g := range apptest.Call[inbox.Inbox](b, who, "getInbox", "", nil).Groups {
		if at := slices.IndexFunc(g.Rows, func(row view.InboxRow) bool { return strings.HasSuffix(row.Key, key) }); at >= 0 {
			return &g.Rows[at]
		}
	}
	return nil
}

func TestAConversionLeavesAUnitAtWork(t *testing.T) {
	t.Parallel()
	b := atLevel3(t)
	r := send(b, call(b, emergency))
	mediation := alongside(b, "duty", r, "to_mediation", nil)
	if rowOf(b, "station", r.ID.String()) == nil || rowOf(b, "duty", r.ID.String()) == nil {
		t.Error("the emergency left an inbox")
	}
	if title := page(b, "duty", mediation).Title; title != "邻居砌墙吵架" {
		t.Errorf("the desk knows the case as %q", title)
	}
	expectWrong(b, "duty", r, "to_petition", "converted", matter.Input{})
	withdraw(b, mediation)
	expectState(b, r, "in_progress")
	if !hasNote(page(b, "station", r), "已撤回调解申请") {
		t.Error("the unit is not told the outcome")
	}
	if err := b.Undo(t.Context(), b.People["mediator"], mediation.ID, page(b, "mediator", mediation).Version); err != nil {
		t.Fatal(err)
	}
	b.Advance(time.Second)
	if told := records.Ties(b.MustRecord(r.ID), marks.HasOutcome); len(told) != 2 {
		t.Errorf("an outcome and its undoing left %d notes", len(told))
	}
	sent := send(b, call(b, nil))
	expectWrong(b, "station", sent, "to_mediation", "reporter_withheld", matter.Input{})
	alongside(b, "station", take(b, "duty", sent, "release_reporter", nil), "to_mediation", nil)
	alongside(b, "duty", call(b, emergency), "to_petition", nil)
	b.Verify()
}

func TestTheSuccessorTakesOverOnceTheUnitHasReturnedTheMatter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := send(b, call(b, nil))
	first := alongside(b, "duty", r, "to_mediation", nil)
	r = b.Take("station", r, "return", matter.Input{Note: "请调解", Inputs: values{"reason": b.FirstCode("return_reason")}})
	if _, second := convert(b, "duty", r, "to_mediation"); second.ID != first.ID {
		t.Fatal("a second case was opened")
	}
	withdraw(b, first)
	expectState(b, r, "closed")
}

func TestTheDeskHearsOfARefusalAfterTheUnitHasFinished(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := send(b, call(b, nil))
	mediation := alongside(b, "duty", r, "to_mediation", nil)
	b.Take("station", r, "resolve", matter.Input{Fields: values{"result": "已劝开，转调解"}})
	take(b, "duty", take(b, "duty", r, "verify", nil), "close", nil)
	expectState(b, r, "closed")
	b.Take("mediator", mediation, "reject", matter.Input{Note: "一方拒绝", Inputs: values{"reason": "refuse"}})
	b.Advance(time.Minute)
	if alarms, err := b.Alarms(b.People["duty"]); err != nil || len(alarms.Items) != 1 {
		t.Errorf("the desk has the alarms %+v, %v", alarms.Items, err)
	}
}

func TestTakingBackEndsAnUntouchedSuccessor(t *testing.T) {
	t.Parallel()
	b := atLevel3(t)
	for _, step := range []string{"to_mediation", "to_petition", "to_legal_aid", "to_errand"} {
		for _, r := range []*domain.Record{call(b, nil), send(b, call(b, nil))} {
			attach(b, r, "围墙.txt")
			first, _ := records.AnySuccessor(b.Take("duty", r, step, matter.Input{Note: "请尽快"}))
			b.Advance(time.Second)
			takeBack(b, r)
			expectState(b, b.MustRecord(first), "merged")
			expectState(b, r, r.State)
			if second, found := records.AnySuccessor(take(b, "duty", r, step, nil)); !found || second == first {
				t.Errorf("%s from %s cannot be taken again", step, r.State)
			}
			b.Take("leader", b.MustRecord(first), "unmerge_from", matter.Input{Note: "另有申请"}) // Erasing needs this step too.
			expectState(b, b.MustRecord(first), b.MustRecord(first).Steps[0].To)
		}
	}
	b.Verify()
}

func TestTakingBackKeepsTheDeadline(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	due := func(r *domain.Record) int64 {
		clocks := page(b, "duty", r).Clocks
		return clocks[slices.IndexFunc(clocks, func(c api.Clock) bool { return c.ID == "handle" })].DueAt
	}
	plain, extended := call(b, nil), call(b, nil)
	take(b, "duty", extended, "ask_extension", values{"reason": b.FirstCode("extend_reason"), "clock": "handle", "limit": "1wd"})
	take(b, "leader", extended, "extend", values{"clock": "handle"})
	for _, r := range []*domain.Record{plain, extended} {
		want := due(r)
		for range 2 {
			b.Advance(26 * time.Hour)
			convert(b, "duty", b.MustRecord(r.ID), "to_mediation")
			b.Advance(50 * time.Hour)
			if takeBack(b, r); due(r) != want {
				t.Errorf("the deadline moved by %v", time.Duration(due(r)-want)*time.Millisecond)
			}
		}
	}
}

func TestAnEmergencyThatWaitsForItsSuccessorIsBeforeTheDesk(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, _ := convert(b, "duty", call(b, nil), "to_mediation")
	amend(b, "duty", r, emergency)
	if row := rowOf(b, "duty", r.ID.String()); row == nil || !row.Pinned {
		t.Errorf("the desk has the row %+v", row)
	}
}

func TestAJoinedMatterStaysAtWorkAndSharesItsProtection(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	_, aid := convert(b, "duty", call(b, nil), "to_legal_aid")
	r := send(b, call(b, nil))
	alongside(b, "duty", r, "merge_into", values{"record": aid.ID.String(), "reason": "same_matter"})
	b.Take("duty", b.MustRecord(aid.ID), "amend",
		matter.Input{Fields: values{"restricted": "minor"}, Inputs: values{"reason": "supplement"}, KeepDispatch: true})
	if !page(b, "station", r).Restricted {
		t.Error("the event is not restricted with the matter that it joined")
	}
	if b.Take("leader", r, "come_back", matter.Input{Note: "不是同一件事"}); page(b, "station", r).Restricted {
		t.Error("the event stays restricted after it was taken back")
	}
	expectState(b, aid, "applied")
}

func TestTheCallerGoesToTheMediatorAlone(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := send(b, ticket(b, nil))
	mediation := alongside(b, "duty", r, "to_mediation", nil)
	if page(b, "mediator", mediation).Fields["parties/0/name"].Hidden || !page(b, "station", r).Fields["reporter_name"].Hidden {
		t.Error("the reporter did not go to the mediator alone")
	}
}

func TestAMergeCallsNobodyOffInSilence(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	parent, grave, usual := call(b, nil), send(b, call(b, emergency)), send(b, call(b, nil))
	into := values{"record": parent.ID.String(), "reason": "same_matter"}
	expectWrong(b, "duty", grave, "merge_into", "unit_under_way", matter.Input{Inputs: into})
	take(b, "duty", usual, "merge_into", into)
	if rowOf(b, "station", usual.ID.String()) == nil {
		t.Error("the unit is not told")
	}
	take(b, "duty", parent, "assist", values{"targets": []string{fixture.Station}})
	take(b, "duty", grave, "merge_into", into)
}

func TestASplitMakesOnePartWithTheCaller(t *testing.T) {
	t.Parallel()
	b := atLevel3(t)
	in := matter.Input{Inputs: values{"content": "两家为围墙占地吵起来了，要求处理路灯", "to": fixture.Station}}
	for _, r := range []*domain.Record{call(b, values{"restricted": "minor", "urgency": "urgent"}), ticket(b, nil)} {
		desk := b.People["duty"]
		desk.Key = "split-" + r.ID.String()
		for range 2 {
			if _, err := b.Step(t.Context(), desk, r.ID, "split", "", in); err != nil {
				t.Fatal(err)
			}
		}
		parts := records.Parts(b.MustRecord(r.ID))
		if len(parts) != 1 {
			t.Fatalf("the call has %d parts", len(parts))
		}
		part := b.MustRecord(parts[0])
		expectState(b, part, "dispatched")
		expectValues(b, part, values{"reporter_name": "赵建国", "reporter_phone": callerPhone, "village": fixture.Village,
			"restricted": r.Open["restricted"], "urgency": "normal", "people/0/name": nil})
		if seen := page(b, "station", part); !seen.Fields["reporter_name"].Hidden || seen.Title != in.Inputs["content"] {
			t.Errorf("the unit reads %q from %+v", seen.Title, seen.Fields["reporter_name"])
		}
		twins, err := b.System.Search.Duplicates(t.Context(), b.People["duty"], part.ID)
		if err != nil || slices.ContainsFunc(twins.Items, func(d api.Duplicate) bool { return d.Row.ID == r.ID.String() }) {
			t.Errorf("the part duplicates its call: %v", err)
		}
		expectWrong(b, "duty", r, "split", "required", matter.Input{})
	}
	r := send(b, call(b, nil))
	if _, err := b.Step(t.Context(), b.People["station"], r.ID, "split", "", in); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a unit splits its matter: %v", err)
	}
	typed := matter.Input{Note: "备注", Inputs: values{"relation": string(marks.Split), "record": call(b, nil).ID.String()}}
	if after, err := b.Step(t.Context(), b.People["station"], r.ID, "note", "", typed); err != nil || len(records.Parts(after)) > 0 {
		t.Errorf("a typed note makes a part, or is refused: %v", err)
	}
	b.Verify()
}

func TestAKnownNumberNamesItsCallerToTheDeskAlone(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	known := func(who string) *api.KnownCaller {
		b.Advance(time.Second)
		similar, err := b.Similar(t.Context(), b.People[who], "event", values{"reporter_phone": callerPhone}, "")
		if err != nil {
			t.Fatal(err)
		}
		return similar.Caller
	}
	call(b, values{"restricted": "minor"})
	call(b, values{"reporter_phone": "13905850999", "people/0/phone": callerPhone})
	if got := known("duty"); got != nil {
		t.Errorf("the number brings %+v", got)
	}
	want := api.KnownCaller{Village: fixture.Village, NamedIn: call(b, nil).ID.String()}
	if got := known("duty"); got == nil || *got != want || known("station") != nil {
		t.Errorf("the number brings %+v to the desk and %+v to a unit", got, known("station"))
	}
}

package tickets_test

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/outbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/systems"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// answering returns a hotline whose answers a person hands in.
func answering(t *testing.T, level uint16) *hotline {
	t.Helper()
	spec := fixture.Township()
	spec.Level = level
	h := connect(apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec), "hotline")
	seen := apptest.Call[systems.SystemList](h.Box, "leader", "listSystems", "", nil).Items[0].Version
	apptest.Call[any](h.Box, "leader", "approveSystem", "id="+h.key.ID, systems.SystemApproval{Agreed: true, Seen: seen})
	return h
}

// fromLastWeek imports a ticket that the hotline took four days ago.
func (h *hotline) fromLastWeek(number, due string) *domain.Record {
	h.T.Helper()
	return h.matter(h.file("1 0 0 0", "工单编号,诉求内容,受理时间,办理期限\n"+number+",路灯不亮,2026-02-26 10:00,"+due), 0)
}

func (h *hotline) take(who string, r *domain.Record, step string, in matter.Input) {
	h.T.Helper()
	h.Advance(time.Second)
	h.Take(who, h.MustRecord(r.ID), step, in)
}

func (h *hotline) dispatch(r *domain.Record) {
	h.T.Helper()
	r = h.Take("duty", h.MustRecord(r.ID), "accept", matter.Input{})
	h.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	h.Take("station", h.MustRecord(r.ID), "sign", matter.Input{})
}

func (h *hotline) repair(r *domain.Record) {
	h.T.Helper()
	h.take("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
}

func (h *hotline) reopen(r *domain.Record) {
	h.T.Helper()
	h.take("duty", r, "reopen", matter.Input{Note: "没有修", Inputs: map[string]any{"reason": "incomplete"}})
}

func (h *hotline) handIn() {
	h.T.Helper()
	h.Advance(time.Second)
	h.must(h.try(h.People["duty"], "getOutboxFile", "", nil, nil))
	h.must(h.try(h.People["duty"], "decideOutbox", "", outbox.OutboxDecision{Do: "handed_in"}, nil))
}

func (h *hotline) expectRuns(r *domain.Record, want bool, when string) {
	h.T.Helper()
	if h.Advance(time.Second); h.MustRecord(r.ID).ClockRunning(records.ClockSource) != want {
		h.T.Fatalf("%s, the source's deadline runs: %v", when, !want)
	}
}

func (h *hotline) page(who string, r *domain.Record) api.Record {
	h.T.Helper()
	page, err := h.View(h.People[who], r.ID)
	h.must(err)
	return page
}

// cards lists the cards that stand, with whom they stand against.
func (h *hotline) cards(r *domain.Record) (all string) {
	for _, c := range h.MustRecord(r.ID).CardsInForce() {
		if !c.Lifted {
			all += c.Clock + " " + c.Colour + " " + c.Against + ";"
		}
	}
	return all
}

func TestTheOfficesClockStartsWhenATicketArrives(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{3, 4, 5} {
		h := answering(t, level)
		r := h.fromLastWeek("SX-1", "2026-03-09 17:00")
		h.Advance(time.Minute)
		if page := h.page("duty", r); page.Card != "" || page.Clock.ID != "accept" || page.Clock.DueAt != r.CreatedAt+4*3600_000 {
			t.Errorf("at level %d it has the card %q and the clock %+v", level, page.Card, page.Clock)
		}
		_, err := h.Matters.StepWith(t.Context(), h.Ledger.SystemCaller(r.Custodian), r.ID, "card", "", matter.Input{},
			map[string]any{domain.InClock: "accept", domain.InRound: int64(1), domain.InColour: records.Yellow})
		h.must(err)
		if h.Advance(time.Minute); h.cards(r) != "" || !strings.Contains(h.shown(r), "取消黄牌督办 · 受理") {
			t.Errorf("at level %d the card of an earlier release stays: %s", level, h.cards(r))
		}
	}
}

func TestATicketThatEndedWithACardKeepsItsResult(t *testing.T) {
	t.Parallel()
	h := answering(t, 4)
	r := h.fromLastWeek("SX-1", "2026-03-09 17:00")
	_, err := h.Matters.StepWith(t.Context(), h.Ledger.SystemCaller(r.Custodian), r.ID, "card", "", matter.Input{},
		map[string]any{domain.InClock: "accept", domain.InRound: int64(1), domain.InColour: records.Yellow})
	h.must(err)
	h.Take("duty", h.MustRecord(r.ID), "file_only", matter.Input{})
	h.Advance(time.Minute)
	if accept := h.page("duty", r).Clocks[0]; accept.ID != "accept" || accept.DueAt > r.CreatedAt || h.cards(r) == "" {
		t.Errorf("it has the cards %q and the clock %+v", h.cards(r), accept)
	}
}

func TestACardStaysWithWhoeverHadTheMatterWhenItFellDue(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	r := h.fromLastWeek("SX-1", "2026-03-01 17:00")
	h.dispatch(r) // The box has not issued the card yet.
	h.Advance(time.Minute)
	got := h.cards(r)
	if got != "outer yellow "+fixture.Fengqiao+";" || h.page("station", r).Card != "" || h.page("duty", r).Card != "yellow" {
		t.Errorf("the cards are %s, and the station sees %q", got, h.page("station", r).Card)
	}
	if h.repair(r); h.page("station", r).Card != "" {
		t.Error("the station sees the desk's card after its result")
	}
}

func TestACardForAWrongYearGoesWithTheRightDeadline(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	r := h.matter(h.file("1 0 0 0", "工单编号,诉求内容,受理时间,办理期限\nSX-1,路灯不亮,2025-03-01 10:00,2025-03-09 17:00"), 0)
	if h.Advance(time.Minute); !strings.Contains(h.cards(r), "outer red") {
		t.Fatalf("the cards are %q", h.cards(r))
	}
	h.file("0 1 0 0", "工单编号,诉求内容,办理期限\nSX-1,路灯不亮,2026-03-09 17:00")
	if h.Advance(time.Minute); h.cards(r) != "" {
		t.Errorf("the cards %s stay", h.cards(r))
	}
}

func TestALateTicketHasItsCardAtOnce(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	h.RunUntilIdle()
	r := h.fromLastWeek("SX-1", "2026-03-01 17:00")
	if h.RunUntilIdle(); h.cards(r) == "" {
		t.Error("the card waits for the next round")
	}
}

func TestAnAnswerCountsOnceItHasLeft(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	replied := func() int64 {
		type parts struct{ Total struct{ N int64 } }
		return apptest.Call[parts](h.Box, "leader", "getFigure", "from=2026-03-01&figure=replied", nil).Total.N
	}
	r, answer := h.fromLastWeek("SX-1", "2026-03-09 17:00"), "路灯已修好。"
	h.dispatch(r)
	h.take("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}, Answer: &answer})
	if h.MustRecord(r.ID).Has("informed") || replied() != 0 {
		t.Errorf("the caller counts as told by a draft: %d", replied())
	}
	if h.take("duty", r, "verify", matter.Input{Answer: &answer}); replied() != 0 {
		t.Error("an answer counts while it lies in the outbox")
	}
	h.handIn()
	if h.Advance(time.Second); replied() != 1 {
		t.Errorf("%d are answered", replied())
	}
}

func TestTheSourcesDeadlineRunsUntilAnAnswerHasLeft(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	r := h.fromLastWeek("SX-1", "2026-03-02 16:00")
	h.dispatch(r)
	h.repair(r)
	h.reopen(r)
	h.expectRuns(r, true, "after reopening")
	h.repair(r)
	h.take("duty", r, "verify", matter.Input{})
	if h.Advance(time.Hour); h.RaisedAlarms("answer_waits") != 0 {
		t.Error("an answer rings long before its deadline")
	}
	if h.Advance(7 * time.Hour); h.cards(r) != "outer yellow "+fixture.Fengqiao+";" || h.RaisedAlarms("answer_waits") != 1 {
		t.Errorf("an answer that waits at the desk has the cards %s and %d alarms", h.cards(r), h.RaisedAlarms("answer_waits"))
	}
	h.take("duty", r, "close", matter.Input{})
	h.expectRuns(r, true, "after closing")
	if h.handIn(); h.RaisedAlarms("answer_waits") != 0 {
		t.Error("the alarm outlasts the delivery")
	}
	h.expectRuns(r, false, "after the answer was handed in")
	h.Verify()
}

func TestAnAnswerNearItsDeadlineRingsOnlyOnceItCouldHaveBeenSent(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	r := h.fromLastWeek("SX-1", "2026-03-02 11:00")
	h.dispatch(r)
	h.repair(r)
	h.take("duty", r, "verify", matter.Input{})
	h.RunUntilIdle()
	if h.Advance(2 * time.Minute); h.RaisedAlarms("answer_waits") != 0 {
		t.Error("it rings before anybody could have handed it in")
	}
	if h.Advance(11 * time.Minute); h.RaisedAlarms("answer_waits") != 1 {
		t.Error("it waits near its deadline, and nothing rings")
	}
}

func TestAMergedTicketsDeadlineWaitsForEveryAnswer(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	r, twin := h.fromLastWeek("SX-1", "2026-03-09 17:00"), h.fromLastWeek("SX-2", "2026-03-05 17:00")
	h.take("duty", twin, "merge_into", matter.Input{Inputs: map[string]any{"record": r.ID.String(), "reason": "same_matter"}})
	h.dispatch(r)
	h.repair(r)
	h.take("duty", r, "verify", matter.Input{})
	h.handIn()
	h.expectRuns(r, true, "while the duplicate has no answer")
	h.take("duty", twin, "send_answer", matter.Input{Answer: new("已修好。")})
	h.handIn()
	h.expectRuns(r, false, "after both answers left")
}

func TestTheSourceOrTheDeskEndsTheDeadline(t *testing.T) {
	t.Parallel()
	h := answering(t, 5)
	ended := h.fromLastWeek("SX-1", "2026-03-09 17:00")
	h.dispatch(ended)
	h.file("0 1 0 0", "工单编号,诉求内容,办理状态\nSX-1,路灯不亮,已办结")
	h.expectRuns(ended, false, "after the source has ended it")
	for _, end := range []string{"answer_given", "close"} {
		fields := map[string]any{"title": "路灯不亮", "type": "01", "external_due": h.Time.Millis() + 9e8}
		typed := h.MustCreate("duty", "event", "register", fields)
		h.take("duty", typed, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
		h.repair(typed)
		h.take("duty", typed, "verify", matter.Input{})
		h.expectRuns(typed, true, "on a typed ticket")
		h.take("duty", typed, end, matter.Input{})
		h.expectRuns(typed, false, "after "+end)
	}
}

func TestADeadlineThatStoppedWithoutAnAnswerRunsAgain(t *testing.T) {
	t.Parallel()
	h := answering(t, 4)
	answered, reopened := h.fromLastWeek("SX-1", "2026-03-02 16:00"), h.fromLastWeek("SX-2", "2026-03-02 16:00")
	for _, r := range []*domain.Record{answered, reopened} {
		h.dispatch(r)
		h.repair(r)
	}
	h.take("duty", answered, "verify", matter.Input{})
	h.handIn()
	h.reopen(reopened)
	h.Advance(8 * time.Hour)
	h.must(h.Matters.RaiseLevel(t.Context(), 5))
	h.Advance(time.Hour)
	h.expectRuns(answered, false, "after the upgrade of an answered ticket")
	h.expectRuns(reopened, true, "after the upgrade")
	if clock := h.page("duty", reopened).Clock; h.cards(reopened) != "" || clock.DueAt != reopened.Int(records.FieldSourceDue) {
		t.Errorf("it has the cards %s and the clock %+v", h.cards(reopened), clock)
	}
	if h.Advance(72 * time.Hour); h.cards(reopened) != "outer red "+fixture.Station+";" {
		t.Errorf("days later it has the cards %s", h.cards(reopened))
	}
	h.Verify()
}

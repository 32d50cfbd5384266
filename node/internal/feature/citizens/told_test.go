package citizens_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (w *linkedTown) count(figure string) int64 {
	type parts struct{ Total struct{ N int64 } }
	return apptest.Call[parts](w.Box, "leader", "getFigure", "from=2020-01-01&figure="+figure, nil).Total.N
}

// expectTold checks the page, the answer rate and the receipt of the box's only request.
func (w *linkedTown) expectTold(r *domain.Record, link string, want bool) {
	w.T.Helper()
	w.pass(time.Second)
	onPage, counts, asked := w.page("duty", r).Fields["informed"].V == true, w.count("replied") == 1, strings.Contains(w.open(link), "您满意吗")
	if onPage != want || counts != want || asked != want {
		w.T.Errorf("want %t; told on the page: %t, in the rate: %t, asked to rate: %t", want, onPage, counts, asked)
	}
}

func (w *linkedTown) atDesk(r *domain.Record, step string, in matter.Input) {
	w.T.Helper()
	w.pass(time.Second)
	w.Take("duty", w.MustRecord(r.ID), step, in)
}

// guessTold stores a yes with every result, as release 0.5 did.
func guessTold(_ context.Context, d *matter.Draft, _ *domain.Record) (map[string]any, error) {
	if d.Step.ID != "resolve" {
		return nil, nil
	}
	return map[string]any{"informed": true}, nil
}

func TestAResultByLinkTellsNobody(t *testing.T) {
	t.Parallel()
	correction := matter.Input{Fields: map[string]any{"informed": true}, Inputs: map[string]any{"reason": "typo"}}
	for step, in := range map[string]matter.Input{"send_answer": {Answer: new("已修好。")}, "amend": correction} {
		w := newLinkedTown(t)
		if step == "amend" {
			w.Matters.StepHooks.Steps = slices.Insert(w.Matters.StepHooks.Steps, 0, app.StepHook{Compute: guessTold})
		}
		s := w.dispatch(nil)
		link := apptest.Call[api.PortalSlip](w.Box, "duty", "giveReceipt", "id="+s.r.ID.String(), nil).Link
		s.press("done", "text", "换了灯泡")
		s.awaitState("resolved")
		if s.now().Has("informed") != (step == "amend") {
			t.Errorf("before %s, the stored field is %v", step, s.now().Open["informed"])
		}
		w.expectTold(s.r, link, false)
		if slices.ContainsFunc(s.answers()[0].Changed, func(c api.FieldChange) bool { return c.Path == "informed" }) {
			t.Error("the history says that the village told the citizen")
		}
		w.atDesk(s.r, "verify", matter.Input{Answer: new("")})
		w.expectTold(s.r, link, false)
		w.atDesk(s.r, step, in)
		w.expectTold(s.r, link, true)
	}
}

func TestAReceiptThatNobodyAskedForCountsOnceItIsUsed(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	r, slip := w.call("路灯不亮")
	w.atDesk(r, "resolve", matter.Input{Fields: map[string]any{"result": "已修"}, Answer: new("已修好。")})
	if w.pass(time.Second); w.count("replied") != 0 {
		t.Error("the caller counts as told, and may never have taken down the receipt")
	}
	w.send(slip.Link, w.open(slip.Link), "act", "rate", "rating", "satisfied")
	w.await("the rating is entered", func() bool { return w.MustRecord(r.ID).Rating != "" })
	if w.count("replied") != 1 || w.page("duty", r).Fields["informed"].V != true {
		t.Error("the caller has rated the answer, and does not count as told")
	}
}

func TestARatingBeforeTheAnswerMayBeGivenAgain(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	s := w.dispatch(nil)
	link := apptest.Call[api.PortalSlip](w.Box, "duty", "giveReceipt", "id="+s.r.ID.String(), nil).Link
	s.press("done", "text", "换了灯泡")
	s.awaitState("resolved")
	_, err := w.Step(t.Context(), w.Ledger.OwnCaller(), s.r.ID, "rate", "", matter.Input{Fields: map[string]any{"rating": "fair"}})
	w.must(err)
	w.expectTold(s.r, link, false)
	w.atDesk(s.r, "verify", matter.Input{Answer: new("已修好。")})
	w.expectTold(s.r, link, true)
}

func TestASeparatedCallKeepsNeitherAnswerNorRating(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	lead, _ := w.call("桥边垃圾没人清")
	r, slip := w.call("下游也有垃圾")
	w.atDesk(r, "merge_into", matter.Input{Inputs: map[string]any{"record": lead.ID.String(), "reason": "same_matter"}})
	w.atDesk(lead, "resolve", matter.Input{Fields: map[string]any{"result": "已清"}, Answer: new("桥边已清运。")})
	w.atDesk(r, "send_answer", matter.Input{Answer: new("桥边的都运走了。")})
	w.pass(time.Second)
	w.send(slip.Link, w.open(slip.Link), "act", "rate", "rating", "dissatisfied")
	w.await("the rating counts", func() bool { return w.count("rated") == 1 })
	w.atDesk(r, "unmerge_from", matter.Input{Note: "是另一处"})
	w.atDesk(r, "resolve", matter.Input{Fields: map[string]any{"result": "已清"}, Answer: new("下游已清运。")})
	w.pass(time.Second)
	page := w.open(slip.Link)
	w.expect(page, "下游已清运", "桥边", "评价：")
	w.expect(page, "您满意吗")
	if rating, _ := records.LastRating(w.MustRecord(r.ID)); rating != "" || w.count("rated") != 0 {
		t.Errorf("the ledger has the rating %q, and the figures have %d", rating, w.count("rated"))
	}
}

func TestADissatisfiedCallerOfAMergedMatterIsHeard(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	lead, _ := w.call("桥边垃圾没人清")
	r, slip := w.call("下游也有垃圾")
	w.atDesk(r, "merge_into", matter.Input{Inputs: map[string]any{"record": lead.ID.String(), "reason": "same_matter"}})
	w.atDesk(lead, "resolve", matter.Input{Fields: map[string]any{"result": "已清"}, Answer: new("桥边已清运。")})
	w.atDesk(r, "send_answer", matter.Input{Answer: new("桥边的都运走了。")})
	w.pass(time.Second)
	w.send(slip.Link, w.open(slip.Link), "act", "rate", "rating", "dissatisfied")
	w.await("the rating counts", func() bool { return w.count("rated") == 1 })
	w.pass(0)
	if w.must(w.Ledger.Added.Jobs.RunNow(t.Context(), "portal.additions")); w.RaisedAlarms("dissatisfied") != 1 {
		t.Error("the desk is not told")
	}
	listed := func() (n int) {
		for _, group := range apptest.Call[inbox.Inbox](w.Box, "duty", "getInbox", "", nil).Groups {
			for _, row := range group.Rows {
				if row.Progress == "群众不满意" {
					n++
				}
			}
		}
		return n
	}
	if _, err := w.Step(t.Context(), w.People["duty"], lead.ID, "verify", "", matter.Input{}); !fixture.RefusedAs(err, "note: required") ||
		listed() != 1 {
		t.Errorf("verifying without a reason gives %v, and the workbench has %d rows", err, listed())
	}
	w.pass(time.Second)
	if w.atDesk(lead, "verify", matter.Input{Note: "下游属邻镇"}); listed() != 0 {
		t.Error("the matter is still listed after the desk has given its reason")
	}
}

func TestAnOrderToAFirmWithoutAReceiptMustBeHandedOver(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	firm := w.MustCreate("duty", "site", "", map[string]any{"title": "某纺织厂", "type": w.FirstCode("place_type"), "phone": "13905850301",
		"village": fixture.Village})
	r := w.MustCreate("station", "hazard", "found", map[string]any{"title": "通道堵塞", "type": w.FirstCode("hazard_type"), "grade": "general",
		"unit" + domain.RefID: firm.ID.String(), "content": "堆满货物"})
	actions := w.page("station", r).Actions
	w.expect(actions[slices.IndexFunc(actions, func(a api.Action) bool { return a.Step == "order_own" })].Answer.Title, "须当面送达")
	due := time.Now().AddDate(0, 0, 10).Format(time.DateOnly)
	w.Take("station", r, "order_own", matter.Input{Fields: map[string]any{"measures": "清空通道", "rectify_by": due}})
	inHistory := func() string {
		timeline := w.page("station", r).Timeline
		return timeline[slices.IndexFunc(timeline, func(e api.TimelineEntry) bool { return e.Step == "order_own" })].Answer.Title
	}
	w.expect(inHistory(), "须当面送达")
	apptest.Call[api.PortalSlip](w.Box, "duty", "giveReceipt", "id="+firm.ID.String(), nil)
	w.expect(inHistory(), "对外答复")

	r = w.MustCreate("station", "hazard", "found", map[string]any{"title": "通道堵塞", "type": w.FirstCode("hazard_type"), "grade": "general",
		"unit": "名录里没有的店", "content": "堆满货物"})
	actions = w.page("station", r).Actions
	w.expect(actions[slices.IndexFunc(actions, func(a api.Action) bool { return a.Step == "order_own" })].Hint, "须当面送达")
	w.Take("station", r, "order_own", matter.Input{Fields: map[string]any{"measures": "清空通道", "rectify_by": due}})
	w.expect(w.page("station", r).Notes[0].Text, "须当面送达")
}

package citizens_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// notified returns the messages about new answers, and fails unless there are n.
func (w *linkedTown) notified(n int) []string {
	w.T.Helper()
	w.pass(time.Minute)
	w.must(w.Ledger.Added.Jobs.RunNow(w.T.Context(), "portal.notify"))
	texts := w.pass(0)
	if len(texts) != n {
		w.T.Fatalf("want %d messages, got %q", n, texts)
	}
	return texts
}

func TestMergedCallersEachHearOfTheResult(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	first, one := w.call("水管爆了")
	second, other := w.call("弄堂停水了")
	w.pass(time.Minute)
	w.pass(10 * time.Minute)
	w.notified(0)
	w.Take("duty", second, "merge_into",
		matter.Input{Inputs: map[string]any{"record": first.ID.String(), "reason": "same_matter"}, Answer: new("")})
	w.notified(0)
	w.Take("duty", w.MustRecord(first.ID), "resolve", matter.Input{Fields: map[string]any{"result": "是邻居挖断的"}, Answer: new("已恢复供水")})
	texts := w.notified(2)
	for _, slip := range []*api.PortalSlip{one, other} {
		w.expect(texts[0]+texts[1], slip.Link, "邻居")
		w.expect(w.open(slip.Link), "已恢复供水", "邻居", "水管爆了")
	}
	w.notified(0)
}

func TestFirmHearsOfAnOrderAndAFailedCheck(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	firm := w.MustCreate("duty", "site", "", map[string]any{"title": "某纺织厂", "type": w.FirstCode("place_type"), "phone": "13905850301",
		"village": fixture.Village})
	slip := apptest.Call[api.PortalSlip](w.Box, "duty", "giveReceipt", "id="+firm.ID.String(), nil)
	r := w.MustCreate("station", "hazard", "found", map[string]any{"title": "通道堵塞", "type": w.FirstCode("hazard_type"), "grade": "general",
		"unit" + domain.RefID: firm.ID.String(), "content": "员工李某反映"})
	w.notified(0)
	due := time.Now().AddDate(0, 0, 10).Format(time.DateOnly)
	r = w.Take("station", r, "order_own", matter.Input{Fields: map[string]any{"measures": "清空通道", "rectify_by": due}})
	w.expect(w.notified(1)[0], "整改通知：“清空通道”", "李某")
	r = w.Take("station", r, "rectify", matter.Input{Fields: map[string]any{"result": "已清空"}})
	w.Take("duty", r, "fail", matter.Input{Note: "李某说又堆上了", Fields: map[string]any{"rectify_by": due}, Answer: new("通道仍有堆物")})
	w.expect(w.notified(1)[0], "复查不合格：“通道仍有堆物”", "李某")
	w.expect(w.open(slip.Link), "通道仍有堆物", "李某")
}

func TestUnitCannotTakeTheCallersReceipt(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	r, _ := w.call("路灯不亮")
	w.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	if w.ExpectRefusal("not_yours", "station", "giveReceipt", "id="+r.ID.String(), nil); w.page("station", r).Portal.MayGive {
		t.Error("the unit is offered a new receipt")
	}
}

func TestALeaderCannotTakeTheCallersReceipt(t *testing.T) {
	t.Parallel()
	w := newLinkedTown(t)
	r, _ := w.call("路灯不亮")
	if w.ExpectRefusal("not_yours", "leader", "giveReceipt", "id="+r.ID.String(), nil); w.page("leader", r).Portal.MayGive {
		t.Error("the page offers it")
	}
}

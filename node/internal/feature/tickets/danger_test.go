package tickets_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// ringing wants a number of alarms of danger that nobody has acknowledged, and returns them.
func (h *hotline) ringing(want int) (alarms []*domain.Record) {
	h.T.Helper()
	h.Advance(time.Minute)
	list, err := h.Alarms(h.People["duty"])
	h.must(err)
	for _, a := range list.Items {
		if a.Reason == records.ReasonDanger && a.State == "raised" && a.Level == 1 {
			id, err := envelope.ParseRecordID(a.ID)
			h.must(err)
			alarms = append(alarms, h.MustRecord(id))
		}
	}
	if len(alarms) != want {
		h.T.Fatalf("%d alarms of danger ring, want %d: %+v", len(alarms), want, list.Items)
	}
	return alarms
}

func (h *hotline) onTop(r *domain.Record) bool {
	return slices.ContainsFunc(apptest.Call[inbox.Inbox](h.Box, "duty", "getInbox", "", nil).Groups, func(g inbox.InboxGroup) bool {
		return g.ID == view.GroupEmergency && slices.ContainsFunc(g.Rows, func(row view.InboxRow) bool {
			return row.Key == r.ID.String() && row.Action.Title != ""
		})
	})
}

func TestEachCryNeedsItsOwnAcknowledgementAndJudgement(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	const table = "工单编号,标题,内容,是否保密\nA1,你好,厂房着火了，两个工人被困,\nA2,,有人落水,是\nA3,,路灯不亮,\n,,房子塌了，有人被埋,\n"
	r := h.matter(h.file("3 0 0 1", table), 0)
	h.file("0 0 3 1", table)
	h.must(h.Matters.AcknowledgeAlarms(t.Context(), h.People["duty"], r.CreatedAt+1))
	for i, alarm := range h.ringing(3) {
		h.Take("duty", alarm, "acknowledge", matter.Input{})
		h.ringing(2 - i)
	}
	h.Advance(20 * time.Minute)
	for _, alarm := range h.ringing(3) { // Nobody has acted on them.
		h.Take("duty", alarm, "acknowledge", matter.Input{})
	}
	page, err := h.View(h.People["duty"], r.ID)
	if h.must(err); page.Title != "厂房着火了，两个工人被困" || !h.onTop(r) || h.MustRecord(r.ID).HighestCard() != "" {
		t.Errorf("%q is on top: %v, with the card %q", page.Title, h.onTop(r), h.MustRecord(r.ID).HighestCard())
	}
	if h.Take("duty", r, "accept", matter.Input{Fields: map[string]any{"urgency": "normal"}}); h.onTop(r) {
		t.Error("it stays on top after the desk has judged it")
	}
	h.Verify()
}

func TestHistoryIsSilentButACryAboutAClosedMatterRings(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	r := h.matter(h.file("2 0 0 0", "工单编号,内容,状态,受理时间,紧急程度\nA1,有人被困,已办结,,一级\nA2,有人落水,,2025-06-01 10:00,二级\n"), 0)
	h.ringing(0)
	h.file("0 1 0 0", "工单编号,内容\nA1,山上在掉石头，屋里还有人\n")
	alarm := h.Take("duty", h.ringing(1)[0], "acknowledge", matter.Input{})
	if !h.onTop(r) || h.RaisedAlarms("outer_added") != 0 {
		t.Error("the addition has no row, or a second alarm")
	}
	h.Advance(3 * time.Hour)
	h.ringing(1)
	h.Take("duty", r, "danger_over", matter.Input{})
	if h.ringing(0); h.onTop(r) || h.MustRecord(alarm.ID).State != "cleared" {
		t.Error("the alarm outlasts the danger")
	}
}

func TestUnknownUrgencyRingsOnceForEachWord(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "police")
	h.file("3 0 0 0", "工单编号,内容,紧急程度\nA1,请派员,一级\nA2,请派员,一级\nA3,请派员,一般\n")
	h.Take("duty", h.ringing(1)[0], "acknowledge", matter.Input{})
	h.file("2 0 0 0", "工单编号,内容,紧急程度\nA4,请派员,一级\nA5,请派员,红色\n")
	h.ringing(1)
}

func TestCryFromTheFieldRings(t *testing.T) {
	t.Parallel()
	h := &hotline{Box: apptest.New(t)}
	r := h.NewEvent("grid", "路灯不亮")
	h.NewEvent("duty", "有人落水")
	h.ringing(0)
	h.NewEvent("grid", "有人落水")
	h.Take("grid", r, "note", matter.Input{Note: "修灯的师傅触电了，叫不醒"})
	h.ringing(2)
}

func TestDeskCanReadTheCryThatItHears(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), integration.SourcePetition)
	h.StartShift("duty")
	h.file("2 0 0 0", "工单编号,内容\nX1,有人落水\nX2,邻居家暴，有人落水\n")
	dispute := h.NewDispute("共墙纠纷")
	for range 2 {
		_, err := intake.Of(h.Matters).Add(t.Context(), h.Ledger.SystemCaller(dispute.Custodian), dispute,
			intake.Addition{Key: "more", Step: intake.StepToldMore, Texts: []string{"有人落水"}})
		h.must(err)
	}
	for _, alarm := range h.ringing(3) {
		id, err := envelope.ParseRecordID(alarm.Text("source"))
		if h.must(err); !strings.Contains(h.shown(h.MustRecord(id)), "有人落水") {
			t.Errorf("the desk cannot read the cry in a %s", h.MustRecord(id).Definition.ID)
		}
	}
}

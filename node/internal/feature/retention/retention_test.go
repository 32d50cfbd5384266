package retention_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/retention"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func goTo(b *apptest.Box, year int, month time.Month, day int) {
	b.T.Helper()
	b.Advance(time.Date(year, month, day, 9, 0, 0, 0, records.Local).Sub(time.UnixMilli(b.Time.Millis())))
}

func filed(b *apptest.Box, period string, more map[string]any) *domain.Record {
	b.T.Helper()
	fields := map[string]any{"title": "张建国反映路灯", "type": "01", "village": fixture.Village}
	maps.Copy(fields, more)
	r := b.Take("duty", b.MustCreate("duty", "event", "", fields), "file_only", matter.Input{})
	return b.Take("duty", r, "archive", matter.Input{Fields: map[string]any{"retention": period}})
}

func expect(b *apptest.Box, who string, want map[*domain.Record]string) {
	b.T.Helper()
	got, wanted := map[string]string{}, map[string]string{}
	for _, item := range apptest.Call[retention.RetentionProposal](b, who, "getRetentionProposal", "", nil).Items {
		got[item.Number] = item.State
	}
	for r, state := range want {
		wanted[r.Number] = state
	}
	if !maps.Equal(got, wanted) {
		b.T.Fatalf("%s sees %v, want %v", who, got, wanted)
	}
}

func decide(b *apptest.Box, who, do string, done int, matters ...*domain.Record) {
	b.T.Helper()
	in := retention.RetentionDecision{Do: do, Note: "仍有诉讼"}
	for _, r := range matters {
		in.IDs = append(in.IDs, r.ID.String())
	}
	if got := apptest.Call[retention.RetentionOutcome](b, who, "decideRetention", "", in); got.Done != done ||
		len(got.Refused) != len(matters)-done {
		b.T.Fatalf("%s as %s: %+v, want %d done", do, who, got, done)
	}
}

func reviewRows(b *apptest.Box, who string) (keys []string) {
	b.T.Helper()
	for _, group := range apptest.Call[inbox.Inbox](b, who, "getInbox", "", nil).Groups {
		for _, row := range group.Rows {
			if row.Source == "retention" || row.Source == "erasures" {
				keys = append(keys, row.Key)
			}
		}
	}
	return keys
}

func TestRetentionEndsInAProposalThatTwoPeopleCheck(t *testing.T) {
	t.Parallel()
	b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), fixture.Township())
	b.Deputy()
	gone, kept, stopped := filed(b, "y5", nil), filed(b, "y5", nil), filed(b, "y5", nil)
	longer, forGood, open := filed(b, "y10", nil), filed(b, "permanent", nil), b.NewEvent("duty", "还在办理")

	goTo(b, 2031, time.December, 31)
	expect(b, "leader", nil)
	goTo(b, 2032, time.January, 1)
	expect(b, "leader", map[*domain.Record]string{gone: "undecided", kept: "undecided", stopped: "undecided"})
	expect(b, "station", nil)
	if rows := fmt.Sprint(reviewRows(b, "leader"), reviewRows(b, "station")); rows != "[retention/2032] []" {
		t.Errorf("the inboxes have %s", rows)
	}

	decide(b, "station", "ask", 0, gone)
	decide(b, "leader", "agree", 0, gone)
	decide(b, "leader", "keep", 1, kept)
	decide(b, "leader", "ask", 2, gone, stopped, kept, longer, forGood, open)
	decide(b, "leader", "agree", 0, gone)
	if rows := fmt.Sprint(reviewRows(b, "deputy")); rows != "[erasure/review]" {
		t.Errorf("the second person's inbox has %s", rows)
	}
	decide(b, "deputy", "agree", 2, gone, stopped)
	decide(b, "leader", "keep", 1, stopped)
	b.Stop()
	b.Start()
	expect(b, "leader", map[*domain.Record]string{gone: "agreed", kept: "kept", stopped: "kept"})

	b.Advance(matter.ErasingWait)
	if !b.Supervised(gone).Erased {
		t.Fatal("it is not erased after the week")
	}
	expect(b, "leader", map[*domain.Record]string{gone: "erased", kept: "kept", stopped: "kept"})
	paper := string(apptest.Call[route.File](b, "leader", "printRetentionProposal", "", nil).Body)
	for _, want := range []string{"共 3 件，继续保存 2 件，已清除 1 件", gone.Number, "测试leader", "副镇长", "2032-01-08"} {
		if !strings.Contains(paper, want) {
			t.Errorf("the appraisal list lacks %q", want)
		}
	}
	if strings.Contains(paper, "张建国") {
		t.Error("the appraisal list names a citizen")
	}

	goTo(b, 2033, time.January, 1)
	expect(b, "leader", map[*domain.Record]string{kept: "undecided", stopped: "undecided"})
}

func TestTheAccusedDoesNotFindTheAccusationInTheProposal(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Deputy()
	r := filed(b, "y5", map[string]any{"restricted": "informer", "accused": []any{b.UserID("deputy")},
		"assigned": []string{b.UserID("duty"), b.UserID("leader")}})
	goTo(b, 2032, time.January, 1)
	expect(b, "leader", map[*domain.Record]string{r: "undecided"})
	expect(b, "deputy", nil)
	decide(b, "deputy", "ask", 0, r)
	if rows := reviewRows(b, "deputy"); len(rows) > 0 {
		t.Errorf("the inbox of the accused has %v", rows)
	}
	if paper := apptest.Call[route.File](b, "leader", "printRetentionProposal", "", nil); strings.Contains(string(paper.Body), r.Number) {
		t.Error("the appraisal list has the accusation")
	}
}

func TestOldImportedMattersAreProposedAndTheAuditorCanAgree(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["auditor"] = b.Admin(domain.RoleAuditAdmin)
	b.ImportTwoRows("event", "事件名称,事件大类,发生时间,状态\n旧事,民生服务,2009-03-01 09:00,已结案\n近事,民生服务,2019-03-01 09:00,已结案\n")
	b.RunUntilIdle()
	items := apptest.Call[retention.RetentionProposal](b, "leader", "getRetentionProposal", "", nil).Items
	if len(items) != 1 || items[0].Title != "旧事" || items[0].Number == "" || len(reviewRows(b, "leader")) != 1 {
		t.Fatalf("%+v, inbox %v", items, reviewRows(b, "leader"))
	}
	expect(b, "auditor", nil)
	for _, step := range [][2]string{{"leader", "ask"}, {"auditor", "agree"}} {
		in := retention.RetentionDecision{Do: step[1], IDs: []string{items[0].ID}}
		if got := apptest.Call[retention.RetentionOutcome](b, step[0], "decideRetention", "", in); got.Done != 1 {
			t.Fatalf("%v: %+v", step, got)
		}
	}
	if items = apptest.Call[retention.RetentionProposal](b, "auditor", "getRetentionProposal", "", nil).Items; len(items) != 1 ||
		items[0].State != "agreed" || items[0].Title != "" {
		t.Errorf("the auditor sees %+v", items)
	}
}

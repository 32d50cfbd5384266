package upkeep_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

func auditedBox(t *testing.T) *apptest.Box {
	b := apptest.New(t)
	b.People["auditor"] = b.Admin(domain.RoleAuditAdmin)
	return b
}

func note(b *apptest.Box, who string, e audit.Entry) {
	b.T.Helper()
	e.Result = "ok"
	if err := b.Ledger.AuditUser(b.People[who].User, e); err != nil {
		b.T.Fatal(err)
	}
}

func TestAuditIsToldInSentencesWithoutContent(t *testing.T) {
	t.Parallel()
	b := auditedBox(t)
	event, dispute := b.NewEvent("duty", "只有办理人能看的名称"), b.NewDispute("只有调解员能看的名称")
	ofEvent, ofDispute := "事件“"+event.Number+"”", "调解案件“"+dispute.Number+"”"
	type details = map[string]string
	for want, e := range map[string]audit.Entry{
		"查看了" + ofEvent + "的反映人电话": {Action: "reveal", Object: event.ID.String(), Details: details{"field": "reporter_phone"}},
		"查看了" + ofDispute + "的当事人姓名或名称": {Action: "reveal", Object: dispute.ID.String(),
			Details: details{"field": "parties/0/name"}},
		"打印了" + ofDispute + "的《人民调解记录》，个人信息未遮盖": {Action: "print", Object: dispute.ID.String(),
			Details: details{"paper": "mediation_record.0", "masked": "false"}},
		"打印文书：《应急通讯单》":  {Action: "print", ObjectKind: "shift", Details: details{"paper": "outage"}},
		"打开了" + ofEvent: {Action: "open_matter", Object: event.ID.String(), Details: details{"newest": "1790000000000"}},
		"导入：人员，共 3 行": {Action: "import", ObjectKind: "people", Object: "0123456789abcdef0123456789abcdef",
			Details: details{"rows": "3", "sha256": "00ff"}},
		"开出入网码：枫桥镇": {Action: "county_token", Object: b.Organisation()},
		"其他操作（later_release）：" + ofEvent + "，共 2 行": {Action: "later_release", Object: event.ID.String(),
			Details: details{"rows": "2", "unknown": "raw"}},
	} {
		note(b, "duty", e)
		if got := apptest.Call[api.AuditPage](b, "auditor", "listAudit", "", nil).Items[0].Sentence; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	for _, operation := range []string{"listAudit", "listWrites"} {
		for _, e := range apptest.Call[api.AuditPage](b, "auditor", operation, "", nil).Items {
			if e.Sentence == "" || strings.Contains(e.Sentence, "能看的名称") || len(e.Object) > 20 && strings.Contains(e.Sentence, e.Object) {
				t.Errorf("%s tells entry %d as %q", operation, e.Seq, e.Sentence)
			}
		}
	}
}

func TestAuditIsFilteredByPersonActionAndTime(t *testing.T) {
	t.Parallel()
	b := auditedBox(t)
	var times []int64
	for range 3 {
		b.Time.Add(time.Hour)
		now, _ := b.Time.Now()
		times = append(times, now)
		for _, who := range []string{"duty", "grid"} {
			note(b, who, audit.Entry{Action: "print"})
			note(b, who, audit.Entry{Action: "export"})
			b.NewEvent(who, "路灯不亮")
		}
	}
	query := fmt.Sprintf("actor=%s&from=%d&to=%d", b.UserID("grid"), times[1], times[2])
	for _, c := range []struct {
		operation, action string
		want              int
	}{{"listAudit", "", 2}, {"listAudit", "print", 1}, {"listWrites", "", 1}, {"listWrites", "report", 1}, {"listWrites", "close", 0}} {
		page := apptest.Call[api.AuditPage](b, "auditor", c.operation, query+"&action="+c.action, nil)
		stray := func(e api.AuditEntry) bool { return e.Actor != b.UserID("grid") || e.At != times[1] }
		if len(page.Items) != c.want || slices.ContainsFunc(page.Items, stray) || page.Next != "" {
			t.Errorf("%+v: %+v", c, page)
		}
	}
	people := apptest.Call[upkeep.AuditPeople](b, "auditor", "listAuditPeople", "", nil)
	if !slices.ContainsFunc(people.Items, func(p upkeep.AuditPerson) bool { return p.ID == b.UserID("grid") && p.Username == "grid01" }) {
		t.Errorf("the people are %+v", people)
	}
}

// Whatever the window is, its pages together hold each matching entry once, and none reaches beyond its window.
func TestSearchOfTheAuditIsBoundedAndLosesNothing(t *testing.T) {
	t.Parallel()
	b := auditedBox(t)
	var want []uint64
	for i := range 60 {
		if i%7 != 0 {
			note(b, "duty", audit.Entry{Action: "export"})
			continue
		}
		note(b, "duty", audit.Entry{Action: "print"})
		want = slices.Insert(want, 0, b.Ledger.Storage.Audit.Head().Seq)
	}
	total := b.Ledger.Storage.Audit.Head().Seq
	for _, window := range []uint64{1, 2, 7, 10, total - 1, total, total + 1} {
		var got []uint64
		var pages uint64
		for cursor := ""; pages == 0 || cursor != ""; pages++ {
			page, err := upkeep.ReadAudit(b.Views.For(b.People["auditor"]), audit.Filter{Action: "print"}, cursor, window)
			if err != nil || (page.Next != "") != (page.SearchedTo != 0) {
				t.Fatalf("window %d: %+v, %v", window, page, err)
			}
			for _, e := range page.Items {
				got = append(got, e.Seq)
			}
			cursor = page.Next
		}
		if !slices.Equal(got, want) || pages != (total+window-1)/window {
			t.Errorf("window %d found %v in %d pages, want %v", window, got, pages, want)
		}
	}
}

func TestTypedReasonsAreSealed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const typed = "回访闻人秋棠"
	for _, e := range []audit.Entry{
		{Action: "export_asked", Details: map[string]string{"reason": typed}},
		{Action: "open_picture", Reason: typed},
	} {
		if err := b.Ledger.AuditUser(b.People["duty"].User, e); err != nil {
			t.Fatal(err)
		}
		stored, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: e.Action})
		if err != nil || len(stored) != 1 || strings.Contains(fmt.Sprint(stored), typed) {
			t.Errorf("the log has %+v, %v", stored, err)
		}
		page, err := b.AuditPage(b.Technician(), e.Action, "", 0, 0, "")
		if err != nil || page.Items[0].Reason != e.Reason || !maps.Equal(page.Items[0].Details, e.Details) {
			t.Errorf("the auditor reads %+v, %v", page, err)
		}
		if sent, _ := b.Ledger.SplitTyped(e); strings.Contains(fmt.Sprint(sent), typed) {
			t.Errorf("syslog gets the text of an earlier release's entry: %+v", sent)
		}
	}
}

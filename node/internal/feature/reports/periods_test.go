package reports_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/reports"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const day = 24 * time.Hour

// expectTotals checks the totals of a report, and that each opens as many cases.
func expectTotals(t *testing.T, b *apptest.Box, period string, totals map[string]int64) api.Report {
	t.Helper()
	r, err := b.Report(b.People["duty"], period)
	if err != nil {
		t.Fatal(err)
	}
	for column, want := range totals {
		behind, err := b.Features.Reports.ReportCases(b.People["duty"], period, "places", "total", column)
		if n := figure(t, r.Places.Total, column); err != nil || n != want || len(behind.Items) != int(want) {
			t.Errorf("%s of %s is %d with %d cases, want %d: %v", column, period, n, len(behind.Items), want, err)
		}
	}
	return r
}

func expectWords(t *testing.T, in any, words ...string) {
	t.Helper()
	for _, want := range words {
		if !strings.Contains(fmt.Sprint(in), want) {
			t.Errorf("%q is not in %v", want, in)
		}
	}
}

func TestAnnualReport(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	leader := b.People["leader"]
	b.FailDispute(b.NewDispute("采光纠纷"))
	long := b.NewDispute("排水纠纷")
	expectTotals(t, b, "2026", map[string]int64{"open": 1, "overdue": 0})
	b.Advance(70 * day)
	b.NewDispute("五月的事")
	expectTotals(t, b, "2026", map[string]int64{"open": 2, "overdue": 1})
	b.Advance(70 * day)
	b.FailDispute(long)
	b.Advance(140 * day)
	b.Advance(30 * day) // January
	expectTotals(t, b, "2026-Q2", map[string]int64{"carried": 1, "new": 1, "failed": 0, "open": 2})
	expectTotals(t, b, "2026-H2", map[string]int64{"carried": 2, "new": 0, "failed": 1, "open": 1})
	first := expectTotals(t, b, "2026", map[string]int64{"carried": 0, "new": 3, "failed": 2, "open": 1})
	expectWords(t, first.Sections[0], "本年度受理矛盾纠纷 3 件，上期结转", "各月受理：3月 2 件，4月 0 件，5月 1 件", "自2026年3月起")
	expectWords(t, apptest.Call[any](b, "leader", "getInbox", "", nil), "2026年度报告", "2026年12月报告", "2026年11月报告")

	b.ImportTwoRows(records.KindMediation, strings.Replace(register(), "2025-11-28", "2025-01-28", 1))
	year, _ := report.ParsePeriod("2026")
	r, err := b.Ledger.Record(reports.ReportID(fixture.Fengqiao, year))
	if err != nil {
		t.Fatal(err)
	}
	r = b.Take("duty", r, "write", matter.Input{Fields: map[string]any{"measures": "走访。"}})
	if _, err := b.Features.Reports.SignReport(t.Context(), leader, "2026", lookup.Version(r)); err != nil {
		t.Fatal(err)
	}
	paper, err := b.Features.Reports.ReportPaper(leader, "2026")
	if err != nil || strings.Contains(string(paper), "本月") || strings.Contains(string(paper), "环比") {
		t.Errorf("the year is printed as a month: %v\n%s", err, paper)
	}
	expectWords(t, string(paper), "2026年度矛盾纠纷分析报告", "同比增加 1 件", "上年同期受理 2 件，调解结束 2 件，其中成功 1 件")
	expectWords(t, expectTotals(t, b, "2027", nil).Sections[0], "上年同期受理 0 件") // in as many days
	expectWords(t, apptest.Call[any](b, "leader", "getAnalysis", "kind=mediation&month=2026-Q2", nil),
		"2026年第二季度", "新增 1 件，上季度同期 2 件")

	list, err := b.Reports(t.Context(), leader)
	if err != nil || strings.Contains(fmt.Sprint(list.Items), reports.StateSigned) {
		t.Errorf("the year's signature stands on a month: %v %v", list.Items, err)
	}
	expectWords(t, list.Longer, "{2026 signed", "{2026-Q4 draft", "{2027-H1 running")
	b.Verify()
}

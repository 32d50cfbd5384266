package reports_test

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/reports"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// oldRegister is one as justice offices keep it, in the words of the ministry.
const oldRegister = "编号,纠纷名称,纠纷类型,受理方式,受理日期,调解结果,协议日期,协议金额,发生村（社区）,调解委员会\n" +
	"旧〔2025〕1号,分家,婚姻家庭,主动调解,2025-11-28,调解成功,2025-12-03,1200.50,枫源村,COMMITTEE\n" +
	"旧〔2025〕2号,货款,生产经营,委托移送,2025-11-30,调解不成功,,,枫源村,COMMITTEE\n"

func register() string {
	return strings.ReplaceAll(oldRegister, "COMMITTEE", fixture.Committee)
}

func row(t *testing.T, table *api.ReportTable, code string) api.ReportRow {
	t.Helper()
	at := slices.IndexFunc(table.Rows, func(r api.ReportRow) bool { return r.Code == code })
	if at < 0 {
		t.Fatalf("no row %s in %+v", code, table.Rows)
	}
	return table.Rows[at]
}

func TestWhatARegisterDoesNotSayIsNoZero(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.ImportTwoRows(records.KindMediation, strings.NewReplacer(",协议金额", "", ",1200.50", "", "不成功,,", "不成功,").Replace(register()))
	november, err := b.Report(b.People["duty"], "2025-11")
	fixture.Must(t, err)
	december, err := b.Report(b.People["duty"], "2025-12")
	fixture.Must(t, err)
	for _, column := range []string{"amount", "performed", "confirmed"} {
		at := slices.IndexFunc(december.Columns, func(c api.ReportColumn) bool { return c.Key == column })
		if n := december.Places.Total.Figures[at]; n != nil {
			t.Errorf("%s is %d in the month of the agreement", column, *n)
		}
		if n := figure(t, november.Places.Total, column); n != 0 {
			t.Errorf("%s is %d in a month without an agreement", column, n)
		}
	}
	if !slices.Equal(december.Notes, []string{"协议金额（万元）：1 件导入的协议没有登记金额。", "已履行：1 件导入的协议履行情况不明。",
		"司法确认：1 件导入的协议没有登记是否经司法确认。"}) {
		t.Errorf("%q", december.Notes)
	}
}

// TestRegisterCountsInItsMonth: a case counts when it was accepted, a failed one
// too, under the ministry's types; its month is found, written and signed.
func TestRegisterCountsInItsMonth(t *testing.T) {
	t.Parallel()
	b, ctx := apptest.New(t), context.Background()
	duty, leader := b.People["duty"], b.People["leader"]
	b.ImportTwoRows(records.KindMediation, register())
	list, err := b.Reports(ctx, duty)
	if err != nil || len(list.Items) != 2 || list.Items[1] != (api.ReportMonth{Month: "2025-11", State: reports.StateDraft}) {
		t.Fatalf("%+v %v", list, err)
	}
	november, err := b.Report(duty, "2025-11")
	if err != nil || november.State != reports.StateDraft || !november.MayBegin {
		t.Fatalf("%+v %v", november, err)
	}
	for column, want := range map[string]int64{"new": 2, "initiative": 1, "referred": 1, "failed": 1, "open": 1, "success": 0} {
		if n := figure(t, november.Places.Total, column); n != want {
			t.Errorf("%s is %d, want %d", column, n, want)
		}
	}
	for _, code := range []string{"01", "05"} {
		if n := figure(t, row(t, november.Statistics, code), "new"); n != 1 {
			t.Errorf("%d cases of the statistics type %s", n, code)
		}
	}
	december, err := b.Report(duty, "2025-12")
	if err != nil || figure(t, december.Places.Total, "success") != 1 || figure(t, december.Places.Total, "new") != 0 {
		t.Errorf("%+v %v", december.Places.Total, err)
	}
	if figure(t, december.Places.Total, "amount") != 120050 || len(december.Notes) != 2 {
		t.Errorf("the register has the amount: %q", december.Notes)
	}
	for range 2 { // sent again
		if november, err = b.Features.Reports.BeginReport(ctx, duty, "2025-11"); err != nil || !november.MayWrite || november.MayBegin {
			t.Fatalf("%+v %v", november, err)
		}
	}
	r, err := b.Ledger.Record(reports.ReportID(fixture.Fengqiao, report.MonthOf(1764000000000)))
	if err != nil {
		t.Fatal(err)
	}
	r = b.Take("duty", r, "write", matter.Input{Fields: map[string]any{"measures": "走访。"}})
	if signed, err := b.Features.Reports.SignReport(ctx, leader, "2025-11", lookup.Version(r)); err != nil ||
		signed.State != reports.StateSigned ||
		signed.Drift != 0 {
		t.Errorf("%+v %v", signed, err)
	}
	if _, err := b.Features.Reports.BeginReport(ctx, duty, "2026-03"); !errors.Is(err, errs.ErrState) {
		t.Errorf("begun while the month runs: %v", err)
	}
	addsUp(b, "2025-12", "协议金额（万元）", "0.12005")
	b.Verify()
}

// addsUp reads a column of the report's workbook.
func addsUp(b *apptest.Box, month, column, want string) {
	b.T.Helper()
	var file bytes.Buffer
	if err := b.Features.Reports.ReportSheet(&file, b.People["duty"], month); err != nil {
		b.T.Fatal(err)
	}
	table, err := sheet.Read(bytes.NewReader(file.Bytes()), int64(file.Len()), sheet.Options{})
	if err != nil {
		b.T.Fatal(err)
	}
	at := slices.Index(table.Header, column)
	for r, err := range table.Rows() {
		if err != nil {
			b.T.Fatal(err)
		}
		if r.Cells[0].Text == "合计" && (r.Cells[at].Text != want || r.Cells[at].Kind != sheet.Number) {
			b.T.Errorf("%s is %+v, want %s", column, r.Cells[at], want)
		}
	}
}

// TestRegisterSaysWhatItMeans: what no report can count, and words that were read
// as something else, are told before anything is written.
func TestRegisterSaysWhatItMeans(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	job, err := b.BeginImport(
		duty,
		records.KindMediation,
		"old.csv",
		[]byte(register()+"旧〔2025〕3号,无日期,其它,申请调解,,调解成功,,,枫源村,"+fixture.Fengqiao+"-C01\n"),
	)
	if err == nil {
		job, err = b.MapImport(duty, job.ID, nil)
	}
	if err != nil || job.State != "checked" || len(job.Notes) != 2 {
		t.Fatalf("%+v %v", job, err)
	}
	if !strings.HasPrefix(job.Notes[0], "有 1 行既没有受理日期") || !strings.Contains(job.Notes[1], "“委托移送”按“政府部门移送”（1 行）") {
		t.Errorf("%q", job.Notes)
	}
}

// TestNoDateIsTakenForAnother: a kind without a date of acceptance leaves the
// column out.
func TestNoDateIsTakenForAnother(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	l, err := b.System.Lists.ListOf(b.Ledger.Policy.Load(), records.KindMediation, nil)
	if err != nil {
		t.Fatal(err)
	}
	l.Fields = slices.DeleteFunc(l.Fields, func(f sheet.Field) bool { return f.Key == "accepted_on" })
	got := sheet.Guess([]string{"受理日期", "法院受理日期", "履行日期", "备注", "电话"}, l.Fields)
	if !slices.Equal(got, sheet.Mapping{"", "court_accepted_on", "performed_on", "", ""}) {
		t.Errorf("%q", got)
	}
}

// TestStatisticsAreFiledAgain: what 1f844c2 filed as other without being asked
// counts under its own type, what a person chose stays.
func TestStatisticsAreFiledAgain(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, c := range []struct{ dispute, stored, want string }{
		{"01", "99", "01"}, {"0599", "99", "06"}, {"1004", "99", "05"}, {"0102", "99", "99"}, {"1301", "99", "99"}, {"0201", "03", "03"},
		{"0201", "", "02"},
	} {
		if got := b.Views.Tally.StatisticsOf(&report.Case{Type: c.dispute, Statistics: c.stored}); got != c.want {
			t.Errorf("%s stored as %q counts as %s, want %s", c.dispute, c.stored, got, c.want)
		}
	}
}

// TestSignedBeforeKeepsItsColumns: a report that an earlier release signed has the
// figures that it had; what it never counted is no difference.
func TestSignedBeforeKeepsItsColumns(t *testing.T) {
	t.Parallel()
	const known = 20 // columns of release 1f844c2
	now := report.Table{
		Rows:  []report.Row{{Code: "a", Figures: make([]report.Figure, len(report.Columns))}},
		Total: report.Row{Figures: make([]report.Figure, len(report.Columns))},
	}
	signed := reports.Frozen{
		Places: report.Table{
			Rows:  []report.Row{{Code: "a", Figures: make([]report.Figure, known)}},
			Total: report.Row{Figures: make([]report.Figure, known)},
		},
	}
	for _, c := range report.Columns[:known] {
		signed.Columns = append(signed.Columns, c.Key)
	}
	signed.Places.Rows[0].Figures[1] = 3
	shown := signed.Aligned()
	if len(shown.Tables()) != 2 {
		t.Error("tables that were never signed are shown")
	}
	table := reports.ReportTable(shown.Places, func(code string) string { return code })
	row := &table.Rows[0]
	if n := signed.Compare(&table, now); n != 1 || *row.Figures[1] != 3 || *row.Now[1] != 0 || row.Figures[known] != nil ||
		row.Now[known] != nil {
		t.Errorf("%d differ: %+v", n, row)
	}
}

package reports_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/feature/reports"
	"github.com/fengqiao/fengqiao/node/internal/lib/docx"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestFigures: paper rounds a figure, the workbook keeps it, and both show a
// change with its sign.
func TestFigures(t *testing.T) {
	t.Parallel()
	amount, rate, growth := api.ReportColumn{
		Unit: report.Fen,
	}, api.ReportColumn{
		Unit: report.Permil,
	}, api.ReportColumn{
		Unit:   report.Permil,
		Change: true,
	}
	for _, c := range []struct {
		column      api.ReportColumn
		n           int64
		text, value string
		style       sheet.Style
	}{
		{amount, 1_234_500, "1.23", "1.234500", sheet.Amount},
		{rate, 900, "90.0%", "0.900", sheet.Percent},
		{growth, -155, "-15.5%", "-0.155", sheet.Growth},
		{growth, 200, "+20.0%", "0.200", sheet.Growth},
		{api.ReportColumn{Unit: report.Count}, 10, "10", "10", sheet.Whole},
		{api.ReportColumn{Unit: report.Count, Change: true}, 3, "+3", "3", sheet.More},
	} {
		if got := reports.FigureText(c.column, &c.n); got != c.text {
			t.Errorf("%d is %s on paper, want %s", c.n, got, c.text)
		}
		if got, want := reports.FigureCell(c.column, &c.n), (sheet.Cell{Text: c.value, Kind: sheet.Number, Style: c.style}); got != want {
			t.Errorf("%d is %+v in the workbook, want %+v", c.n, got, want)
		}
	}
}

// TestPaperNamesWhatIsZero: rows and columns without anything are no part
// of the signed tables, and are named all the same.
func TestPaperNamesWhatIsZero(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	b.FailDispute(b.NewDispute("采光纠纷"))
	r, err := b.Report(duty, "2026-03")
	if err != nil {
		t.Fatal(err)
	}
	idle := slices.IndexFunc(r.Statistics.Rows, func(r api.ReportRow) bool { return r.Title == "医疗纠纷" })
	if idle < 0 || !reports.Empty(r.Statistics.Rows[idle]) || reports.Empty(r.Places.Rows[0]) {
		t.Fatalf("%+v", r.Statistics.Rows)
	}
	paper, err := b.Features.Reports.ReportPaper(duty, "2026-03")
	if err != nil {
		t.Fatal(err)
	}
	name := r.Statistics.Rows[idle].Title
	page := string(paper)
	if strings.Contains(page, "<td>"+name) || !strings.Contains(page, "本月为零的有") || !strings.Contains(page, name) {
		t.Errorf("%s stands in a row of zeros, or nowhere", name)
	}
	if strings.Contains(page, "<th>司法确认") || !strings.Contains(page, "未列入表中的项目") || !strings.Contains(page, "<th>未成功") {
		t.Error("a column of zeros stands in the tables, or one that says something does not")
	}
}

// TestFiguresStandOnOneLine: headings and names wrap, numbers never do, and a
// table is as wide as the page.
func TestFiguresStandOnOneLine(t *testing.T) {
	t.Parallel()
	head := []string{"", "上期结转", "本期受理", "主动调解", "申请调解", "委托移送", "调解成功", "成功率", "书面协议", "协议金额（万元）", "受理环比"}
	numbers := []string{"12", "1234", "567", "89", "1234", "999", "100.0%", "1020", "12345.67", "-15.5%"}
	for _, b := range []printing.Block{
		{Kind: "figures", Head: head, Rows: [][]string{append([]string{"枫桥镇枫源村（社区）"}, numbers...), append([]string{"合计"}, numbers...)}},
		{Kind: "grid", Head: []string{"姓名", "身份证号", "电话", "住址"},
			Rows: [][]string{{"甲某", "330681199001011234", "13800138000", "浙江省绍兴市诸暨市枫桥镇枫源村一百二十三号"}}},
	} {
		page, letters := docx.Width, 73
		if b.Kind == "figures" {
			page, letters = docx.Across, 145
		}
		table, all := b.GridTable(), 0
		for i, width := range table.Widths {
			all += width
			for _, row := range table.Rows {
				if need := page * (printing.LongestWord(row[i].Text) + 2) / letters; width < need {
					t.Errorf("%s: %q has %d of %d", b.Head[i], row[i].Text, width, need)
				}
			}
		}
		if all > page || all < page-len(table.Widths) {
			t.Errorf("the table is %d wide, the page %d", all, page)
		}
	}
	village := printing.Shares(head, [][]string{append([]string{"屠家坞村"}, numbers[:10]...)}, 88, true)[0]
	if village < printing.Breadth("屠家坞村") {
		t.Errorf("the name of a village has %d letters", village)
	}
	if n := printing.LongestWord("-15.5%"); n != 7 {
		t.Errorf("a sign is parted from its number: %d", n)
	}
}

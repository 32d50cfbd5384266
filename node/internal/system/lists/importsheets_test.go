package lists_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestMistakesComeBackMended: the workbook with marked cells holds all that gives
// the table its meaning, and is refused until every mark is mended.
func TestMistakesComeBackMended(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	leader := b.People["leader"]
	begin := func(name string, file []byte) api.Import {
		t.Helper()
		job, err := b.BeginImport(leader, "mediation", name, file)
		if err == nil {
			job, err = b.MapImport(leader, job.ID, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
		return job
	}
	write := func(book sheet.Book) []byte {
		t.Helper()
		var out bytes.Buffer
		if err := book.Write(&out); err != nil {
			t.Fatal(err)
		}
		return out.Bytes()
	}
	const committee = "枫桥镇人民调解委员会"
	same := sheet.Cell{Merged: true}
	register := sheet.Book{Sheet: "a", Above: []string{"纠纷登记表", "单位：万元"},
		Header: []string{"案件名称", "纠纷类别", "调解委员会", "申请人", "被申请人", "发生日期", "涉及金额", "发生地点"},
		Rows: rowsOf([][]sheet.Cell{
			{{Text: "塘埂渗水"}, {Text: "0201"}, {Text: committee}, {Text: "王某甲"}, {Text: "李某乙"}, {Text: "3月5日"}, {Text: "1.2"}, {Text: "村口"}},
			{same, same, same, same, {Text: "赵某丙"}, same, same, same},
			{
				{Text: "围墙"},
				{Text: "0201"},
				{Text: committee},
				{Text: "孙某"},
				{Text: "周某"},
				{Text: "4月6日"},
				{Text: "约1"},
				{Text: "3.30681E+11"},
			},
		})}
	job := begin("2025年登记表.xlsx", write(register))
	if job.ErrorCount != 2 {
		t.Fatalf("%+v", job.Errors)
	}
	var marked bytes.Buffer
	if err := b.System.Lists.ImportMistakes(&marked, leader, job.ID); err != nil {
		t.Fatal(err)
	}
	again := begin("待改正.xlsx", marked.Bytes())
	last := again.Columns[len(again.Columns)-1]
	if again.ErrorCount != 2 || last.Field+last.Proposed != "" || strings.Contains(fmt.Sprint(again.Notes), last.Header) {
		t.Fatalf("unmended: %+v %+v %+v", again.Errors, last, again.Notes)
	}
	var twice bytes.Buffer
	if err := b.System.Lists.ImportMistakes(&twice, leader, again.ID); err != nil {
		t.Fatal(err)
	}
	if third := begin("待改正.xlsx", twice.Bytes()); third.ErrorCount != 2 || len(third.Columns) != len(again.Columns) {
		t.Fatalf("marked twice: %+v %+v", third.Errors, third.Columns)
	}
	table, err := sheet.ReadFor(nil, bytes.NewReader(marked.Bytes()), int64(marked.Len()), sheet.Options{Header: 4})
	if err != nil {
		t.Fatal(err)
	}
	var mended [][]sheet.Cell
	for row, err := range table.Rows() {
		if err != nil {
			t.Fatal(err)
		}
		for i, c := range row.Cells {
			switch {
			case c.Text == "约1":
				row.Cells[i].Text = "1"
			case strings.HasSuffix(c.Text, "3.30681E+11"):
				row.Cells[i].Text = "3-2"
			}
		}
		mended = append(mended, row.Cells)
	}
	bring(b,
		leader,
		"mediation",
		"待改正.xlsx",
		string(write(sheet.Book{Sheet: "a", Above: table.Above, Header: table.Header, Rows: rowsOf(mended)})),
	)
	got := string(b.ExportCSV("mediation"))
	for _, want := range []string{"塘埂渗水", "12000.00", "2025-03-05,村口", "赵某丙", "围墙", "10000.00", "2025-04-06,3-2"} {
		if strings.Count(got, want) != 1 {
			t.Errorf("%s stands %d times in\n%s", want, strings.Count(got, want), got)
		}
	}
}

func rowsOf(rows [][]sheet.Cell) sheet.Output { return (&lists.Table{Rows: rows}).Output() }

// TestTemplatesFilledIn: every column of every list's template is known when the
// workbook comes back, in both languages, and what is marked * is enough.
func TestTemplatesFilledIn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.HirePetitionOfficer()
	for _, c := range []struct {
		who, list string
		values    []string // of the columns marked *
	}{
		{string(domain.RoleSystemAdmin), lists.ListStations, []string{"执法中队", "枫桥镇"}},
		{string(domain.RoleSystemAdmin), lists.ListCommittees, []string{"老杨调解室", "枫桥镇", "杨"}},
		{string(domain.RoleSecurityAdmin), lists.ListPeople, []string{"李二", "值班员", "枫桥镇"}},
		{"duty", lists.ListRosters, []string{"2026-03-05", "白班", "测试leader", "duty01"}},
		{"duty", "event", []string{"路灯不亮", "民生服务", "已办结"}},
		{"leader", "mediation", []string{"邻里纠纷", "枫桥镇人民调解委员会", "已办结"}},
		{"petition", "petition", []string{"要求修路", "申诉求决", "村道坏了三年", "已办结"}},
		{"leader", "hazard", []string{"楼道堆物", "消防", "一般隐患", "已办结"}},
		{"leader", "incident", []string{"山塘漫坝", "防汛防台预案", "四级"}},
	} {
		for _, lang := range []string{"zh", "en"} {
			who, known := b.People[c.who]
			if !known {
				who = b.Admin(c.who)
			}
			who.Lang = lang
			var file bytes.Buffer
			if err := b.System.Lists.ImportTemplate(&file, who, c.list); err != nil {
				t.Fatalf("%s: %v", c.list, err)
			}
			book := sheet.Book{Sheet: "a", Header: headerOf(t, file.Bytes())}
			row, filled := make([]sheet.Cell, len(book.Header)), 0
			for i, h := range book.Header {
				if strings.HasSuffix(h, "*") && filled < len(c.values) {
					row[i].Text = c.values[filled]
					filled++
				}
			}
			book.Rows = rowsOf([][]sheet.Cell{row})
			file.Reset()
			if err := book.Write(&file); err != nil {
				t.Fatal(err)
			}
			job, err := b.BeginImport(who, c.list, "a.xlsx", file.Bytes())
			if err != nil {
				t.Errorf("%s: %v %v", c.list, err, book.Header)
				continue
			}
			titles := map[string]string{}
			for _, f := range job.Fields {
				titles[f.Key] = f.Title
			}
			for _, col := range job.Columns {
				if col.Field == "" || titles[col.Field] != strings.TrimSuffix(col.Header, "*") {
					t.Errorf("%s %s: %s → %q %s", c.list, lang, col.Header, col.Field, titles[col.Field])
				}
			}
			if job, err = b.MapImport(who, job.ID, nil); err != nil || job.ErrorCount > 0 {
				t.Errorf("%s %s: %v %+v %v", c.list, lang, err, job.Errors, book.Header)
			}
		}
	}
}

func headerOf(t *testing.T, file []byte) []string {
	t.Helper()
	table, err := sheet.Read(bytes.NewReader(file), int64(len(file)), sheet.Options{Header: 1})
	if err != nil {
		t.Fatal(err)
	}
	return table.Header
}

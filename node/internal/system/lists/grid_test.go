package lists_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (c clerk) say(job api.Import, in api.MappingInput) api.Import {
	c.Helper()
	job, err := c.box.System.Lists.CheckImport(c.who, job.ID, in)
	fixture.Must(c.T, err)
	return job
}

// column returns one column of the grid in its order, as "row state value<shown".
func (c clerk) column(job api.Import, column int) string {
	c.Helper()
	page, err := c.box.System.Lists.ImportRows(c.who, job.ID, "", 0, 0)
	fixture.Must(c.T, err)
	var rows []string
	for _, r := range page.Items {
		cell := r.Cells[column]
		rows = append(rows, strings.TrimSuffix(fmt.Sprintf("%s%d %s %s<%s%s", r.Sheet, r.Row, r.State, cell.Value, cell.Struck, cell.Shown), "<"))
	}
	return strings.Join(rows, " | ")
}

func (c clerk) wantColumn(job api.Import, column int, want string) {
	c.Helper()
	if got := c.column(job, column); got != want {
		c.Errorf("the grid has\n%s, want\n%s; errors %+v", got, want, job.Errors)
	}
}

// withCommittee is a clerk whose box has the committee 老杨调解室.
func withCommittee(t *testing.T) clerk {
	c := newClerk(t)
	bring(c.box, c.box.Admin(domain.RoleSystemAdmin), lists.ListCommittees, "c.csv", "名称,简称\n老杨调解室,杨\n")
	return c
}

// caseRows has a row for each date and amount, below some lines of title.
func caseRows(title []string, amountHeading string, cells ...[2]any) (rows [][]any) {
	for _, line := range title {
		rows = append(rows, []any{line})
	}
	rows = append(rows, []any{"序号", "案件名称", "纠纷类别", "调解委员会", "受理日期", amountHeading})
	for i, c := range cells {
		rows = append(rows, []any{i + 1, fmt.Sprint("围墙纠纷", i+1), "邻里纠纷", "老杨调解室", c[0], c[1]})
	}
	return rows
}

const (
	dateColumn   = 4
	amountColumn = 5
)

func strike(from, to string) func(*excelize.File) error {
	return func(f *excelize.File) error {
		style, err := f.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
		return errors.Join(err, f.SetCellStyle("Sheet1", from, to, style))
	}
}

func TestTheGridShowsAmountsAsTheyWillBeStored(t *testing.T) {
	c := withCommittee(t)
	const day = "2024-03-05"
	for name, test := range map[string]struct {
		heading string
		amounts []any
		work    func(*excelize.File) error
		want    string
	}{
		"struck part": {"涉及金额", []any{nil}, func(f *excelize.File) error {
			return f.SetCellRichText("Sheet1", "F2", []excelize.RichTextRun{{Text: "3000", Font: &excelize.Font{Strike: true}}, {Text: "5000"}})
		}, "2 doubtful 5,000<3000"},
		"struck cell":  {"涉及金额", []any{3000}, strike("F2", "F2"), "2 doubtful <3000"},
		"struck row":   {"涉及金额", []any{100, 200}, strike("B2", "F2"), "2 left_out 100 | 3 right 200"},
		"scaled":       {"涉及金额（万元）", []any{35000}, shownAs("F2", `0\.0,`), "2 doubtful 35,000<3.5"},
		"scaled, bare": {"涉及金额", []any{35000}, shownAs("F2", `0\.0,`), "2 doubtful 35,000<3.5"},
		"merged": {"涉及金额", []any{30000, nil}, func(f *excelize.File) error { return f.MergeCell("Sheet1", "F2", "F3") },
			"3 doubtful <30000 | 2 right 30,000"},
		"extremes first": {"涉及金额", []any{500, 300, "2万", 400}, shownAs("F2", "0"), "3 right 300 | 4 right 20,000<2万 | 2 right 500 | 5 right 400"},
	} {
		var cells [][2]any
		for _, amount := range test.amounts {
			cells = append(cells, [2]any{day, amount})
		}
		if got := c.column(c.try("mediation", workbook(t, caseRows(nil, test.heading, cells...), test.work)), amountColumn); got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}

func TestTheGridShowsDatesAsTheyWillBeStored(t *testing.T) {
	c := withCommittee(t)
	typed := func(year, month, day int) time.Time {
		return time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	}
	for _, test := range []struct {
		title  []string
		date   any
		format string
		want   string
	}{
		{[]string{"调解台账", "填报日期：2025年1月6日"}, "12月20日", "@", "4 doubtful 2024-12-20<12月20日"},
		{[]string{"调解台账", "填报日期：2025年1月6日"}, "1月6日", "@", "4 right 2025-01-06<1月6日"},
		{[]string{"2024年调解台账", "填报日期：2025年1月6日"}, "1月3日", "@", "4 right 2024-01-03<1月3日"},
		{[]string{"2024年调解台账", "枫桥镇"}, typed(2025, 12, 28), `m"月"d"日"`, "4 doubtful 2024-12-28<12月28日"},
		{[]string{"2024年调解台账", "枫桥镇"}, "2014-03-05", "@", "4 doubtful 2014-03-05"},
		{[]string{"调解台账", "枫桥镇"}, typed(2024, 3, 1), `yyyy"年"m"月"`, "4 wrong <2024年3月"},
		{[]string{"调解台账", "枫桥镇"}, "1970-01-01 08:00:00", "@", "4 doubtful <1970-01-01 08:00:00"},
	} {
		c.wantColumn(c.try("mediation", workbook(t, caseRows(test.title, "涉及金额", [2]any{test.date}), shownAs("E4", test.format))),
			dateColumn, test.want)
	}
}

func TestWhatIsLeftOutIsNamed(t *testing.T) {
	c := withCommittee(t)
	rows := append(caseRows(nil, "涉及金额", [2]any{"2024-01-01", 1}, [2]any{"2024-03-05", 2}), []any{3})
	rows[1][0], rows[2] = "示例", append(rows[2], "多写的一格")
	job := c.try("mediation", workbook(t, rows, func(f *excelize.File) error {
		_, hidden := f.NewSheet("上半年")
		summary, err := f.NewSheet("汇总")
		return errors.Join(hidden, err, f.CopySheet(0, summary), f.SetSheetVisible("上半年", false))
	}))
	said := fmt.Sprint(job.Notes, job.Totals.Out)
	for _, want := range []string{"隐藏的工作表：上半年", "不导入：第7列", "{示例 2}", "{只有序号的空行 2}", "{重复的行 1}"} {
		if job.State != "checked" || job.Rows != 1 || !strings.Contains(said, want) {
			t.Errorf("%s with %d rows does not say %s: %s", job.State, job.Rows, want, said)
		}
	}
	if job = c.say(job, api.MappingInput{Edits: []api.ImportEdit{{Index: 0, Do: "take"}}}); job.Rows != 2 {
		t.Errorf("the example cannot be taken in: %d rows", job.Rows)
	}
}

func TestExactlyWhatWasShownIsStored(t *testing.T) {
	c := withCommittee(t)
	table := "案件名称,纠纷类别,调解委员会,受理日期,涉及金额（万元）,调解结果\n甲,邻里纠纷,老杨调解室,2024-03-01,约2,调解成功\n" +
		"乙,邻里纠纷,老杨调解室,2024-03-02,约2,调解中\n丙,邻里纠纷,老杨调解室,2024-03-03,1,调解成功\n丁,邻里纠纷,老杨调解室,昨天,3,调解成功\n"
	job := c.try("mediation", table)
	shown := job.Trial
	job = c.say(job, api.MappingInput{Edits: []api.ImportEdit{{Index: 0, Do: "correct_equal", Column: 5, Value: "20,000"},
		{Index: 2, Do: "skip"}}})
	c.wantColumn(job, 4, "5 wrong 30,000<3 | 2 right 20,000<约2 | 3 right 20,000<约2 | 4 left_out 1")
	if _, err := c.box.CommitImport(t.Context(), c.who, job.ID); !errors.Is(err, errs.ErrState) {
		t.Fatalf("a wrong row is skipped unasked: %v", err)
	}
	job = c.say(job, api.MappingInput{SkipWrong: new(true)})
	err := c.box.Call(t.Context(), c.who, "commitImport", map[string]string{"id": job.ID, "trial": fmt.Sprint(shown)}, nil, nil)
	if !errors.As(err, new(*errs.Changed)) {
		t.Fatalf("an earlier trial is committed: %v", err)
	}
	c.commit(job)
	c.holds("mediation", "案件名称 涉及金额 办理状态", "甲 20000.00 已办结 | 乙 20000.00 调解中")

	again := c.try("mediation", table)
	c.wantColumn(again, 0, "5 wrong 丁 | 4 right 丙 | 2 left_out 甲 | 3 left_out 乙")
	if !strings.Contains(again.Notes[0], "这个文件已由") {
		t.Errorf("%q", again.Notes)
	}
}

func TestSlipsOfUnitAndYearAreDoubted(t *testing.T) {
	c := withCommittee(t)
	job := c.try("mediation", workbook(t, caseRows(nil, "涉及金额（万元）", [2]any{"2025-01-01", 4.5}, [2]any{"2024-01-02", 1},
		[2]any{"2025-01-03", 18000}), shownAs("A1", "@")))
	var page api.ImportRows
	err := c.box.Call(t.Context(), c.who, "listImportRows", map[string]string{"id": job.ID, "state": "doubtful"}, nil, &page)
	if err != nil || page.Total != 2 || page.Items[0].Cells[dateColumn].State != "doubtful" ||
		page.Items[1].Cells[amountColumn].State != "doubtful" {
		t.Errorf("%+v, %v", page, err)
	}
}

func TestARosterOfTwoHalves(t *testing.T) {
	c := newClerk(t)
	job := c.try(lists.ListRosters, "2026年9月值班表\n日期,带班领导,白班,,日期,带班领导,白班\n9.4,leader01,duty01,,9月17日（中秋）,leader01,leader01\n")
	c.wantColumn(job, 0, "3 right 2026-09-04<9.4 | 3 right 2026-09-17<9月17日（中秋）")
	c.wantColumn(job, 3, "3 right 测试duty<duty01 | 3 right 测试leader<leader01")
}

func TestBothSidesInOneCell(t *testing.T) {
	c := withCommittee(t)
	c.bring("mediation", "当事人,纠纷类别,调解委员会\n冯某甲诉冯某乙,邻里纠纷,老杨调解室\n陈某丙 陈某丁,邻里纠纷,老杨调解室\n王与民,邻里纠纷,老杨调解室\n")
	table, err := c.box.Export(t.Context(), "mediation")
	fixture.Must(t, err)
	for _, title := range []string{"冯某甲与冯某乙邻里", "陈某丙与陈某丁邻里", "王与民邻里"} {
		if !strings.Contains(fmt.Sprint(table.Rows), title) {
			t.Errorf("no case is called %s", title)
		}
	}
}

const twoCalls = "事件名称,事件类型,发生时间\n枫源村路灯不亮,民生服务,2024-03-05\n井盖破损,民生服务,2024-03-06\n"

func TestAGrowingLedgerBringsOnlyItsNewRows(t *testing.T) {
	c := newClerk(t)
	first := c.bring("event", twoCalls)
	grown := strings.ReplaceAll(twoCalls, "2024-03-05", "2024年3月5日") + "树倒了,民生服务,2024-04-01\n树倒了,民生服务,2024-04-01\n"
	job := c.try("event", grown)
	c.wantColumn(job, 0, "5 doubtful 树倒了 | 4 right 树倒了 | 2 left_out 枫源村路灯不亮 | 3 left_out 井盖破损")
	c.commit(job)
	c.undo(first)
	if job = c.bring("event", twoCalls); job.Done != 2 || listed(c.box) != 4 {
		t.Errorf("after an undo %d rows came again, and the box has %d", job.Done, listed(c.box))
	}
}

// Earlier releases drew the ids of rows at random, as an import of dossiers does.
func TestAFileThatAnEarlierReleaseImportedIsRefusedUntilThatIsUndone(t *testing.T) {
	c := newClerk(t)
	old, err := c.box.System.Lists.Importer().Begin(c.who, "event")
	fixture.Must(t, errors.Join(err, old.Add("", map[string]any{"title": "井盖破损", "type": "01"}, nil)))
	wait, err := old.Start("list.csv", fmt.Sprintf("%x", sha256.Sum256([]byte(twoCalls))))
	if err != nil || wait() != "" {
		t.Fatal(err)
	}
	job := c.say(c.try("event", twoCalls), api.MappingInput{SkipWrong: new(true)})
	if job.State != "mapping" || job.Counts.LeftOut != 2 || !strings.Contains(job.Errors[0].Message, "这个文件已由测试duty于 2026-03-02 导入") {
		t.Fatalf("%s: %+v", job.State, job.Errors)
	}
	c.undo(api.Import{ID: old.ID()})
	c.bring("event", twoCalls)
}

func TestTwoImportsThatWereBothTriedDoubleNothing(t *testing.T) {
	c := newClerk(t)
	roster := "日期,班次,带班领导,值班人员\n2026-09-05,白班,leader01,duty01\n"
	numbered := "编号,事件名称,事件类型\n旧〔2018〕1号,旧事,民生服务\n"
	for _, test := range [][3]string{
		{"event", twoCalls, twoCalls}, {"event", numbered, strings.Replace(numbered, "旧事", "另一件", 1)}, {lists.ListRosters, roster, roster},
	} {
		first, second := c.try(test[0], test[1]), c.try(test[0], test[2])
		if first, second = c.commit(first), c.commit(second); first.State != "done" || second.State != "failed" || second.Errors[0].Row != 2 {
			t.Errorf("%s: %s and %s %+v", test[1], first.State, second.State, second.Errors)
		}
	}
	if listed(c.box) != 3 {
		t.Errorf("%d matters", listed(c.box))
	}
}

func TestASummarySheetIsNotMovedInAgain(t *testing.T) {
	c := newClerk(t)
	rows := [][]any{{"事件名称", "事件类型", "发生时间"}, {"路灯不亮", "民生服务", "2024-03-05"}}
	book := workbook(t, rows, func(f *excelize.File) error {
		summary, err := f.NewSheet("汇总")
		return errors.Join(err, f.CopySheet(0, summary))
	})
	_, err := c.box.System.Lists.AddToMove(c.who, "事件.xlsx", []byte(book))
	fixture.Must(t, err)
	_, err = c.box.System.Lists.AddToMove(c.who, "热线.csv", []byte("工单编号,诉求内容,来电人\nSX-1,井盖丢了,王某\n"))
	fixture.Must(t, err)
	_, err = c.box.System.Lists.CheckMove(c.who)
	fixture.Must(t, err)
	if m := brought(c.box, c.who); m.Problem != "" || listOfMove(c.box, m, "tickets").State != "done" || listed(c.box) != 2 {
		t.Errorf("%d matters after %+v", listed(c.box), m)
	}
	if _, err := c.box.Export(t.Context(), "tickets"); !errors.Is(err, errs.ErrUnknownKind) {
		t.Errorf("tickets are exported as a list: %v", err)
	}
}

func TestTheOfficesOwnSheetsAreEnough(t *testing.T) {
	c := newClerk(t)
	duty := c.who
	c.who = c.box.Admin(domain.RoleSystemAdmin)
	c.bring(lists.ListVillages, "序号,村名,书记,户数\n1,青溪,王某,420\n2,白 鹭 村（原鹭山村）,李某,310\n", "再按“人员”导入一次：书记")
	c.bring(lists.ListStations, "站所名称,办公电话\n水利站,0575-87010000\n青溪村第一网格,\n")
	c.refused(lists.ListVillages, "村名,户数\n青溪社区,420\n", "2 1", "本机已有“青溪村”")
	p := c.box.Ledger.Policy.Load()
	var got []string
	for _, name := range []string{"青溪村", "鹭山村", "水利站", "青溪村第一网格"} {
		o := p.ByCode[p.Places().Find(name)[0]]
		got = append(got, o.Level+" in "+p.Name(o.Parent))
	}
	if want := "[village in 枫桥镇 village in 枫桥镇 station in 枫桥镇 grid in 青溪村]"; fmt.Sprint(got) != want {
		t.Errorf("%v, want %s", got, want)
	}

	c.who = duty
	job, err := c.box.BeginImport(c.who, "event", "a.csv", []byte("事由,门类\n白鹭村路灯不亮,民生服务\n"))
	fixture.Must(t, err)
	c.commit(c.say(job, api.MappingInput{Columns: map[string]string{"事由": "title", "门类": "type"}}))
	c.bring("event", "事由,门类\n井盖破损,民生服务\n") // The columns are remembered.
	c.holds("event", "事件名称 发生村（社区）", "井盖破损 | 白鹭村路灯不亮 "+p.Places().Find("白鹭村")[0])
}

// A trial after edits reuses rows of the last one. It must give what a whole trial gives.
func TestEditsGiveWhatAWholeTrialGives(t *testing.T) {
	c := newClerk(t)
	cells := [][]string{{"", "", "旧1号", "旧2号"}, {"路灯", "井盖", ""}, {"民生服务", "民生服务", "怪词"}, {"2024-03-05", "2026-03-01", "昨天"}}
	rapid.Check(t, func(t *rapid.T) {
		table, rows := "编号,事件名称,事件类型,发生时间\n", rapid.IntRange(1, 6).Draw(t, "rows")
		for range rows {
			var row []string
			for _, some := range cells {
				row = append(row, rapid.SampledFrom(some).Draw(t, "cell"))
			}
			table += strings.Join(row, ",") + "\n"
		}
		job := c.try("event", table)
		describe := func() string {
			page, err := c.box.System.Lists.ImportRows(c.who, job.ID, "", 0, 0)
			return fmt.Sprint(page.Items, err, job.State, job.Rows, *job.Counts, *job.Totals, job.Notes, job.Errors, job.Questions, job.Columns)
		}
		for range rapid.IntRange(1, 4).Draw(t, "edits") {
			column := rapid.IntRange(1, len(cells)).Draw(t, "column")
			job = c.say(job, api.MappingInput{Edits: []api.ImportEdit{{Index: rapid.IntRange(0, rows-1).Draw(t, "row"), Column: column,
				Do:    rapid.SampledFrom([]string{"correct", "correct_equal", "restore", "skip", "take"}).Draw(t, "do"),
				Value: rapid.SampledFrom(cells[column-1]).Draw(t, "value")}}})
		}
		quick := describe()
		if job = c.say(job, api.MappingInput{}); describe() != quick {
			t.Fatalf("after the edits\n%s\nand after a whole trial\n%s", quick, describe())
		}
	})
}

func BenchmarkTrialOfFiftyThousandRows(b *testing.B) {
	box := apptest.New(b)
	who, all := box.People["duty"], box.System.Lists
	var table strings.Builder
	table.WriteString("事件名称,事件类型,村社,发生时间,事件简述\n")
	for i := range 50_000 {
		fmt.Fprintf(&table, "路灯不亮%d,民生服务,枫源村,2024-03-%02d 09:30,村口的路灯不亮，已联系维修\n", i, 1+i%28)
	}
	job, err := box.BeginImport(who, "event", "long.csv", []byte(table.String()))
	if err != nil {
		b.Fatal(err)
	}
	for _, part := range []struct {
		name string
		do   func(int) (any, error)
	}{
		{"trial", func(int) (any, error) { return all.MapImport(who, job.ID, nil) }},
		{"correction", func(i int) (any, error) {
			return all.CheckImport(who, job.ID, api.MappingInput{Edits: []api.ImportEdit{{Index: i, Do: "correct", Column: 1, Value: "改"}}})
		}},
		{"page", func(int) (any, error) { return all.ImportRows(who, job.ID, "", 49_000, 50) }},
	} {
		b.Run(part.name, func(b *testing.B) {
			for i := 0; b.Loop(); i++ {
				if _, err := part.do(i); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

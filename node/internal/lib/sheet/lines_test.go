package sheet

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// people are the fields of a small list.
var people = []Field{
	{Key: "name", Title: text("姓名", "Name"), Required: true, Type: TypeText},
	{Key: "phone", Title: text("手机", "Phone"), Synonyms: []string{"电话"}, Type: TypePhone},
	{Key: "village", Title: text("村", "Village"), Type: TypeText},
}

func readList(t *testing.T, data []byte, o Options) *Table {
	t.Helper()
	table, err := ReadFor(people, strings.NewReader(string(data)), int64(len(data)), o)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// Lists that offices keep by hand have more rows than people.
func TestRowsThatAreNoRecords(t *testing.T) {
	list := "枫桥镇干部名单,,\n单位：枫桥镇,填报人：王某,2024年3月5日\n姓名,手机,村\n一、枫源村,,\n张三,13800138000,枫源村\n-,,—\n李四,,同上\n姓名,手机,村\n二、机关,,\n王五,,〃\n合 计,3,\n" +
		"注：外聘人员未列入,,\n填表人：王某,,审核人：李某\n"
	table := readList(t, []byte(list), Options{})
	equal(t, texts(t, table), [][]string{{"姓名", "手机", "村"}, {"张三", "13800138000", "枫源村"}, {"李四", "", "枫源村"}, {"王五", "", "枫源村"}})
	asides, err := table.Asides()
	if err != nil || table.RowCount != 3 {
		t.Fatalf("%d rows, %v", table.RowCount, err)
	}
	var why []Aside
	for _, a := range asides {
		why = append(why, a.Why)
	}
	equal(t, why, []Aside{AsideGroup, AsideHeader, AsideGroup, AsideTotal, AsideNote, AsideNote})
	equal(t, table.Above, []string{"枫桥镇干部名单", "单位：枫桥镇 填报人：王某 2024年3月5日"})
}

// What is no list of known fields is read as it stands.
func TestPlainTablesKeepTheirTotals(t *testing.T) {
	table := mustRead(t, []byte("村,件数,金额\n枫源村,3,1\n合计,3,1\n"), Options{})
	equal(t, texts(t, table)[2], []string{"合计", "3", "1"})
}

func TestSeveralSheets(t *testing.T) {
	file := workbookOf(t, func(f *excelize.File, _ string) {
		set(t, f, "A1", "填表说明：请如实填写")
		for _, name := range []string{"枫源村", "洄村", "汇总"} {
			if _, err := f.NewSheet(name); err != nil {
				t.Fatal(err)
			}
			header := []any{"姓名", "手机", "村"}
			if name == "汇总" {
				header = []any{"村", "人数", "备注"}
			}
			for row, cells := range [][]any{header, {name + "某", "", name}} {
				if err := f.SetSheetRow(name, "A"+itoa(row+1), &cells); err != nil {
					t.Fatal(err)
				}
			}
		}
	})
	table := readList(t, file, Options{})
	equal(t, texts(t, table)[1:], [][]string{{"枫源村某", "", "枫源村"}, {"洄村某", "", "洄村"}})
	equal(t, table.Unread, []string{"汇总"})
	for r := range table.Rows() {
		if r.Sheet != r.Cells[2].Text || r.Number != 2 {
			t.Errorf("row %d of %s", r.Number, r.Sheet)
		}
	}
}

func TestHiddenRows(t *testing.T) {
	sheet := data(
		inline(1, "姓名", "手机", "村"),
		strings.Replace(inline(2, "张三", "", ""), "<row ", `<row hidden="1" `, 1),
		inline(3, "李四", "", ""),
	)
	table := readList(t, rawWorkbook(t, sheet, nil), Options{})
	if table.Hidden != 1 || table.RowCount != 2 {
		t.Errorf("%d of %d hidden", table.Hidden, table.RowCount)
	}
	left := readList(t, rawWorkbook(t, sheet, nil), Options{SkipHidden: true})
	equal(t, texts(t, left)[1:], [][]string{{"李四", "", ""}})
	if asides, err := left.Asides(); err != nil || len(asides) != 1 || asides[0].Why != AsideHidden {
		t.Errorf("%v %v", asides, err)
	}
}

// A cell shows what its format makes of a number, and that is what it says.
func TestWhatCellsShow(t *testing.T) {
	styles := `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="&quot;枫调字〔2024〕&quot;000&quot;号&quot;"/>` +
		`<numFmt numFmtId="165" formatCode="m&quot;月&quot;d&quot;日&quot;"/></numFmts>` +
		`<cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/><xf numFmtId="2"/></cellXfs></styleSheet>`
	sheet := data(inline(1, "姓名", "手机", "村"),
		`<row r="2"><c r="A2" s="1"><v>12</v></c><c r="C2" s="3"><v>2024.1</v></c></row>`,
		`<row r="3"><c r="A3" t="inlineStr"><v>张三</v><is><t>张三</t></is></c><c r="C3" s="2"><v>45353</v></c></row>`,
		`<row r="4"><c r="A4" t="str"><v>=DISPIMG("ID_1",1)</v></c><c r="C4" t="inlineStr"><is><t>洄村</t></is></c></row>`)
	table := readList(t, rawWorkbook(t, sheet, map[string]string{"xl/styles.xml": styles}), Options{})
	c, err := NewConverter(table, people, Guess(table.Header, people), nil, today)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for r, err := range c.Records() {
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range r.Errors {
			got = append(got, e.Cell()+" "+e.Code)
		}
		for _, key := range []string{"name", "village"} {
			if s, ok := r.Values[key].(string); ok {
				got = append(got, s)
			}
		}
	}
	equal(t, got, []string{"枫调字〔2024〕012号", "2024.10", "C3 became_date", "张三", "A4 required", "洄村"})
	if table.Pictures != 1 {
		t.Errorf("%d pictures", table.Pictures)
	}
}

// Names of extensions mean other things than the same names of the core.
func TestNamesOfExtensions(t *testing.T) {
	book := `<workbook xmlns:x15="x" xmlns:r="r"><workbookPr date1904="1"/><sheets><sheet name="表一" sheetId="1" r:id="r1"/></sheets>` +
		`<extLst><ext><x15:workbookPr chartTrackingRefBase="1"/></ext></extLst></workbook>`
	styles := `<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>`
	sheet := data(inline(1, "姓名", "日期"), `<row r="2"><c r="A2" t="inlineStr"><is><t>张三</t></is></c><c r="B2" s="1"><v>43901</v></c></row>`)
	table := mustRead(t, rawWorkbook(t, sheet, map[string]string{"xl/workbook.xml": book, "xl/styles.xml": styles}), Options{})
	equal(t, texts(t, table)[1], []string{"张三", "2024-03-12"})
}

func TestSeparatorsOfAnyKind(t *testing.T) {
	for _, file := range []string{"姓名，手机，村\n张三，，枫源村\n", "姓名|手机|村\n张三||枫源村\n", "姓名\t,手机\t,村\t\n张三\t,\t,枫源村\t\n"} {
		table := readList(t, []byte(file), Options{})
		c, err := NewConverter(table, people, Guess(table.Header, people), nil, today)
		if err != nil {
			t.Errorf("%q: %v", file, err)
			continue
		}
		for r := range c.Records() {
			if r.Values["name"] != "张三" || r.Values["village"] != "枫源村" || len(r.Errors) > 0 {
				t.Errorf("%q: %v %v", file, r.Values, r.Errors)
			}
		}
	}
}

// BM begins a picture, and the header of many an old system.
func TestColumnsCalledAsFormats(t *testing.T) {
	for _, first := range []string{"BM", "MZ", "GIF89a", "AC1015", "{编号}", "<b>", "见%PDF-"} {
		equal(t, texts(t, mustRead(t, []byte(first+",MC\n01,枫源村\n"), Options{})), [][]string{{first, "MC"}, {"01", "枫源村"}})
	}
}

func TestUnfold(t *testing.T) {
	table := mustRead(t, []byte("日期,白班,夜班\n2024-3-5,甲,乙\n2024-3-6,丙,—\n"), Options{}).Unfold([]int{1, 2}, "班次", "值班员")
	equal(t, texts(t, table), [][]string{{"日期", "班次", "值班员"}, {"2024-3-5", "白班", "甲"}, {"2024-3-5", "夜班", "乙"}, {"2024-3-6", "白班", "丙"}})
}

// TestLinksToFiles: a cell that leads to a scan means the scan, not 查看.
func TestLinksToFiles(t *testing.T) {
	book := workbookOf(t, func(f *excelize.File, sheet string) {
		for cell, v := range map[string]string{"A1": "案件名称", "B1": "附件", "A2": "甲", "B2": "查看", "A3": "乙", "B3": "查看", "A4": "丙",
			"B4": "3.pdf"} {
			set(t, f, cell, v)
		}
		if err := f.SetCellHyperLink(sheet, "B2", `file:///D:\档案\1.pdf`, "External"); err != nil {
			t.Fatal(err)
		}
		if err := f.SetCellHyperLink(sheet, "B3", "https://example.test/2.pdf", "External"); err != nil {
			t.Fatal(err)
		}
	})
	fields := []Field{{Key: "title", Title: text("案件名称", "Title"), Type: TypeText},
		{Key: "files", Title: text("附件", "Files"), Type: TypeText, Linked: true}}
	table, err := ReadFor(fields, bytes.NewReader(book), int64(len(book)), Options{})
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewConverter(table, fields, Guess(table.Header, fields), nil, today)
	if err != nil {
		t.Fatal(err)
	}
	var got []any
	for r, err := range c.Records() {
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, r.Values["files"])
	}
	equal(t, got, []any{"D:/档案/1.pdf", "查看", "3.pdf"})
	raw := rawWorkbook(t,
		data(inline(1, "案件名称", "附件"),
			`<row r="2"><c t="inlineStr"><is><t>甲</t></is></c><c t="str"><f>HYPERLINK("scans/1.pdf","查看")</f><v>查看</v></c></row>`), nil)
	for r, err := range mustRead(t, raw, Options{}).Rows() {
		if err != nil || r.Cells[1].Link != "scans/1.pdf" {
			t.Errorf("%+v %v", r, err)
		}
	}
}

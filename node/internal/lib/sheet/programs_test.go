package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"golang.org/x/text/encoding/simplifiedchinese"
	"pgregory.net/rapid"
)

// A register as people keep it, with a value of each type.
var register = []Field{
	{Key: "number", Title: text("编号", "Number"), Type: TypeText},
	{Key: "village", Title: text("村", "Village"), Type: TypeText},
	{Key: "name", Title: text("姓名", "Name"), Type: TypeText, Required: true},
	{Key: "phone", Title: text("电话", "Phone"), Type: TypePhone},
	{Key: "day", Title: text("日期", "Day"), Type: TypeDate},
	{Key: "at", Title: text("时间", "Time"), Type: TypeDateTime},
	{Key: "amount", Title: text("金额", "Amount"), Type: TypeMoney},
	{Key: "people", Title: text("人数", "People"), Type: TypeInt},
	{Key: "solved", Title: text("已办结", "Solved"), Type: TypeBool},
	{Key: "remark", Title: text("备注", "Remark"), Type: TypeText},
}

const villageColumn = 1 // merged over several rows where a program can

type program struct {
	name string
	save func(*rapid.T, [][]any) []byte
}

var programs = []program{
	{"Excel CSV", func(t *rapid.T, rows [][]any) []byte {
		return inGBK(t, textTable{comma: ",", end: "\r\n", title: true}.of(rows))
	}},
	{"Excel CSV UTF-8", func(_ *rapid.T, rows [][]any) []byte {
		return []byte("\ufeff" + textTable{comma: ",", end: "\r\n"}.of(rows))
	}},
	{"Excel Unicode text", func(_ *rapid.T, rows [][]any) []byte { return inUTF16(textTable{comma: "\t", end: "\r\n"}.of(rows)) }},
	{"LibreOffice CSV", func(t *rapid.T, rows [][]any) []byte {
		return []byte(textTable{comma: rapid.SampledFrom([]string{",", ";", "\t"}).Draw(t, "separator"), end: "\n", iso: true}.of(rows))
	}},
	{"old system", func(t *rapid.T, rows [][]any) []byte {
		return inGBK(t, textTable{comma: ",", end: "\r\n", behind: "\t", iso: true}.of(rows))
	}},
	{"Excel", func(t *rapid.T, rows [][]any) []byte { return (&bookMaker{t: t, shared: true}).of(rows) }},
	{"Excel, 1904", func(t *rapid.T, rows [][]any) []byte {
		return (&bookMaker{t: t, shared: true, date1904: true}).of(rows)
	}},
	{"WPS", func(t *rapid.T, rows [][]any) []byte {
		return (&bookMaker{t: t, shared: true, extensions: true}).of(rows)
	}},
	{"LibreOffice", func(t *rapid.T, rows [][]any) []byte { return (&bookMaker{t: t, shared: true, typed: true}).of(rows) }},
	{"exporter", func(t *rapid.T, rows [][]any) []byte {
		return (&bookMaker{t: t, prefix: "x:", placeless: true}).of(rows)
	}},
}

// TestTablesOfEveryProgram: a random register is read as it was typed, whatever
// program saved it. -rapid.checks=20000 tries as many.
func TestTablesOfEveryProgram(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rows := drawRegister(t)
		for _, p := range rapid.Permutation(programs).Draw(t, "programs")[:4] {
			got := convertAll(t, register, p.save(t, rows))
			if len(got) != len(rows) {
				t.Fatalf("%s: %d of %d rows", p.name, len(got), len(rows))
			}
			for i, r := range got {
				if want := valuesOf(rows[i]); len(r.Errors) > 0 || fmt.Sprint(r.Values) != fmt.Sprint(want) {
					t.Fatalf("%s, row %d:\nwant %v\ngot  %v %v", p.name, i, want, r.Values, r.Errors)
				}
			}
		}
	})
}

// drawRegister gives rows of string, int, yuan (float64), time.Time, bool or nil.
func drawRegister(t *rapid.T) [][]any {
	word := rapid.SampledFrom(
		[]string{
			"王某甲",
			"李某",
			"枫源村",
			"说\"好\"",
			"一,二",
			"a;b",
			"第一行\n第二行",
			"(空)",
			"<b>&amp;",
			"〔2024〕3号",
			"_x000D_",
			"12",
			"０５",
			" ",
			"、",
			"。",
			"x\ty",
		},
	)
	long := rapid.Map(rapid.SliceOfN(word, 1, 4), func(w []string) string { return "记" + strings.Join(w, "") + "。" })
	day := rapid.Map(rapid.IntRange(0, 20_000), func(n int) time.Time { return time.Date(1970, 1, 2+n, 0, 0, 0, 0, local) })
	columns := []*rapid.Generator[any]{
		rapid.Map(rapid.IntRange(1, 99999), func(n int) any { return fmt.Sprintf("枫调〔2024〕%05d号", n) }),
		rapid.SampledFrom([]any{"枫源村", "洄村", "天竺社区"}),
		rapid.SampledFrom([]any{"王某甲", "李某", "阿卜杜拉·某"}),
		rapid.SampledFrom([]any{"13800138000", "0575-87010000", 13900139000}),
		rapid.Map(day, func(d time.Time) any { return d }),
		rapid.Map(day, func(d time.Time) any { return d.Add(time.Duration(d.Unix()/86400*7%1440) * time.Minute) }),
		rapid.Map(rapid.IntRange(0, 1_000_000_000), func(fen int) any { return float64(fen) / 100 }),
		rapid.Map(rapid.IntRange(0, 100_000), func(n int) any { return n }),
		rapid.Map(rapid.Bool(), func(b bool) any { return b }),
		rapid.Map(long, func(s string) any { return s }),
	}
	rows := make([][]any, rapid.IntRange(1, 5).Draw(t, "rows"))
	for i := range rows {
		rows[i] = make([]any, len(columns))
		for j, c := range columns {
			if register[j].Required || j == villageColumn || rapid.IntRange(0, 3).Draw(t, "filled") > 0 {
				rows[i][j] = c.Draw(t, register[j].Key)
			}
		}
	}
	return rows
}

// valuesOf is what the import should make of a row.
func valuesOf(row []any) map[string]any {
	out := map[string]any{}
	for i, f := range register {
		switch v := row[i].(type) {
		case nil:
		case string:
			out[f.Key] = v
		case int:
			out[f.Key] = int64(v)
			if f.Type == TypePhone {
				out[f.Key] = strconv.Itoa(v)
			}
		case float64:
			out[f.Key] = int64(v*100 + 0.5)
		case bool:
			out[f.Key] = v
		case time.Time:
			out[f.Key] = v.Format(dayForm)
			if f.Type == TypeDateTime {
				out[f.Key] = v.UnixMilli()
			}
		}
	}
	return out
}

// textTable is a way of writing tables as text.
type textTable struct {
	comma, end string
	behind     string // each value, so that Excel leaves it alone
	iso        bool   // dates as 2024-03-05
	title      bool   // above the header
}

func (w textTable) of(rows [][]any) string {
	var b strings.Builder
	line := func(cells []string) {
		for i, s := range cells {
			if i > 0 {
				b.WriteString(w.comma)
			}
			if strings.ContainsAny(s, "\"\n,;\t") {
				s = `"` + strings.ReplaceAll(s, `"`, `""`) + `"`
			}
			b.WriteString(s + w.behind)
		}
		b.WriteString(w.end)
	}
	if w.title {
		line(append([]string{"枫桥镇登记表"}, make([]string, len(register)-1)...))
	}
	line(titlesOf(register))
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, v := range row {
			cells[i] = w.shown(register[i], v)
		}
		line(cells)
	}
	return b.String()
}

func (w textTable) shown(f Field, v any) string {
	day, moment := "2006/1/2", "2006/1/2 15:04"
	if w.iso {
		day, moment = dayForm, momentForm
	}
	switch v := v.(type) {
	case nil:
		return ""
	case float64:
		return strconv.FormatFloat(v, 'f', 2, 64)
	case bool:
		return strings.ToUpper(strconv.FormatBool(v))
	case time.Time:
		if f.Type == TypeDateTime {
			return v.Format(moment)
		}
		return v.Format(day)
	}
	return fmt.Sprint(v)
}

func inGBK(t *rapid.T, s string) []byte {
	out, err := simplifiedchinese.GBK.NewEncoder().Bytes([]byte(s))
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func inUTF16(s string) []byte {
	out := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(s)) {
		out = binary.LittleEndian.AppendUint16(out, unit)
	}
	return out
}

// bookMaker writes workbooks as a program does.
type bookMaker struct {
	t          *rapid.T
	prefix     string // of element names
	shared     bool   // strings in a part of their own, or in their cells
	date1904   bool
	extensions bool // that use names of the core for other things
	typed      bool // numbers say that they are numbers
	placeless  bool // rows and cells do not say where they stand
	strings    []string
	merges     []string
}

const bookStyles = `<styleSheet><numFmts count="2"><numFmt numFmtId="176" formatCode="yyyy\-mm\-dd\ hh:mm"/>` +
	`<numFmt numFmtId="177" formatCode="#,##0.00_);[Red]\(#,##0.00\)"/></numFmts>` +
	`<cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="176"/>` +
	`<xf numFmtId="177"/><xf numFmtId="49"/></cellXfs></styleSheet>`

func (m *bookMaker) of(rows [][]any) []byte {
	var b strings.Builder
	title := rapid.Bool().Draw(m.t, "title")
	at := 1
	if title {
		m.row(&b, at, []any{"枫桥镇登记表"})
		m.merges = append(m.merges, "A1:J1")
		at++
	}
	header := make([]any, len(register))
	for i, f := range register {
		header[i] = f.Title.ZH
	}
	m.row(&b, at, header)
	for i, row := range rows {
		at++
		if i > 0 && row[villageColumn] == rows[i-1][villageColumn] && !m.placeless {
			row = append([]any{}, row...)
			row[villageColumn] = nil
			m.merge(at)
		}
		m.row(&b, at, row)
	}
	return m.packed(b.String())
}

// merge reaches the village above down to a row.
func (m *bookMaker) merge(row int) {
	column := columnName(villageColumn + 1)
	if n := len(m.merges); n > 0 && strings.HasSuffix(m.merges[n-1], ":"+column+itoa(row-1)) {
		m.merges[n-1] = strings.TrimSuffix(m.merges[n-1], itoa(row-1)) + itoa(row)
		return
	}
	m.merges = append(m.merges, column+itoa(row-1)+":"+column+itoa(row))
}

func (m *bookMaker) row(b *strings.Builder, n int, cells []any) {
	place := func(s string) string {
		if m.placeless {
			return ""
		}
		return ` r="` + s + `"`
	}
	fmt.Fprintf(b, `<%srow%s spans="1:10">`, m.prefix, place(itoa(n)))
	for i, v := range cells {
		if v == nil && !m.placeless && i%2 == 0 {
			continue
		}
		kind, value := m.cell(register[i], v)
		fmt.Fprintf(b, `<%[1]sc%[2]s%[3]s>%[4]s</%[1]sc>`, m.prefix, place(columnName(i+1)+itoa(n)), kind, value)
	}
	fmt.Fprintf(b, `</%srow>`, m.prefix)
}

// cell gives the attributes and the content of a cell.
func (m *bookMaker) cell(f Field, v any) (attrs, content string) {
	number := func(style int, text string) (string, string) {
		attrs := ` s="` + itoa(style) + `"`
		if m.typed {
			attrs += ` t="n"`
		}
		return attrs, m.element("v", text)
	}
	switch v := v.(type) {
	case string:
		if !m.shared {
			return ` t="inlineStr"`, m.element("is", m.element("t", escape(escapeCodes(v))))
		}
		m.strings = append(m.strings, v)
		return ` s="4" t="s"`, m.element("v", itoa(len(m.strings)-1))
	case int:
		return number(0, strconv.Itoa(v))
	case float64:
		return number(3, strconv.FormatFloat(v, 'g', 17, 64))
	case bool:
		return ` t="b"`, m.element("v", map[bool]string{true: "1", false: "0"}[v])
	case time.Time:
		epoch := time.Date(1899, 12, 30, 0, 0, 0, 0, local)
		if m.date1904 {
			epoch = time.Date(1904, 1, 1, 0, 0, 0, 0, local)
		}
		style := 1
		if f.Type == TypeDateTime {
			style = 2
		}
		return number(style, strconv.FormatFloat(v.Sub(epoch).Hours()/24, 'g', 17, 64))
	}
	return ` s="4"`, ""
}

func (m *bookMaker) element(name, content string) string {
	return "<" + m.prefix + name + ">" + content + "</" + m.prefix + name + ">"
}

func (m *bookMaker) packed(rows string) []byte {
	const rel = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	core := `"http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	space := `xmlns=` + core
	if m.prefix != "" {
		space = `xmlns:` + strings.TrimSuffix(m.prefix, ":") + `=` + core
	}
	extension := ""
	if m.extensions {
		extension = `<extLst><ext uri="u" xmlns:x15="e"><x15:workbookPr chartTrackingRefBase="1" date1904="1"/><x15:row r="1"/></ext>` +
			`</extLst>`
	}
	merges := ""
	for _, ref := range m.merges {
		merges += `<` + m.prefix + `mergeCell ref="` + ref + `"/>`
	}
	strs := ""
	for _, s := range m.strings {
		half := len(s) / 2
		for half < len(s) && s[half]&0xc0 == 0x80 {
			half++
		}
		strs += `<si><r><t xml:space="preserve">` + escape(
			escapeCodes(s[:half]),
		) + `</t></r><r><rPr><b/></rPr><t xml:space="preserve">` + escape(escapeCodes(s[half:])) + `</t></r></si>`
	}
	parts := [][2]string{
		{"[Content_Types].xml", `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>`},
		{
			"_rels/.rels",
			`<Relationships><Relationship Id="r1" Type="` + rel + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		},
		{
			"xl/workbook.xml",
			`<` + m.prefix + `workbook ` + space + ` ` +
				`xmlns:r="` + rel + `">` + `<` + m.prefix + `workbookPr date1904="` + strconv.FormatBool(
				m.date1904,
			) + `"/><` +
				m.prefix + `sheets>` +
				`<` + m.prefix + `sheet name="Sheet1" sheetId="1" r:id="r1"/>` +
				`</` + m.prefix + `sheets>` + extension + `</` + m.prefix + `workbook>`,
		},
		{
			"xl/_rels/workbook.xml.rels",
			`<Relationships><Relationship Id="r1" Type="` + rel + `/worksheet" Target="worksheets/sheet1.xml"/>` +
				`<Relationship Id="r2" ` +
				`Type="` + rel + `/sharedStrings" Target="sharedStrings.xml"/>` +
				`<Relationship Id="r3" Type="` + rel + `/styles" Target="styles.xml"/></Relationships>`,
		},
		{"xl/styles.xml", bookStyles},
		{"xl/sharedStrings.xml", `<sst>` + strs + `</sst>`},
		{
			"xl/worksheets/sheet1.xml",
			`<` + m.prefix + `worksheet ` + space + `>` + m.element("sheetData", rows) + m.element(
				"mergeCells",
				merges,
			) + extension + `</` + m.prefix + `worksheet>`,
		},
	}
	return storedZip(m.t, parts)
}

// storedZip packs without compressing, which would take most of the time.
func storedZip(t *rapid.T, parts [][2]string) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, part := range parts {
		w, err := z.CreateHeader(&zip.FileHeader{Name: part[0], Method: zip.Store})
		if err == nil {
			_, err = w.Write([]byte(part[1]))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/xuri/excelize/v2"
)

func output(rows [][]Cell) Output {
	return func(yield func([]Cell, error) bool) {
		for _, r := range rows {
			if !yield(r, nil) {
				return
			}
		}
	}
}

type writer struct {
	name  string
	write func(w io.Writer, header []string, rows Output) error
}

var writers = []writer{
	{"csv", WriteCSV},
	{"xlsx", func(w io.Writer, header []string, rows Output) error { return WriteXLSX(w, "导出", header, rows) }},
}

// Whatever stands in a cell comes back exactly, and writing it again gives
// the same bytes.
func TestRoundTrip(t *testing.T) {
	piece := rapid.OneOf(
		rapid.SampledFrom(
			[]string{
				"'",
				"''",
				"=",
				"+",
				"-",
				"@",
				"\t",
				"\r",
				"\n",
				"\r\n",
				"＝",
				"_x000D_",
				"_x005F_",
				"_xD83D_",
				"_x",
				"\"",
				",",
				";",
				"\ufeff",
				" ",
				"\u3000",
				"枫桥",
				"𬱖",
				"<a>&amp;",
				"]]>",
				"1",
				"0",
				".5",
				"\u00a0",
				"\u200b",
			},
		),
		rapid.String().Filter(func(s string) bool { return !strings.ContainsFunc(s, unwritable) }),
	)
	value := rapid.Custom(func(t *rapid.T) string { return strings.Join(rapid.SliceOfN(piece, 0, 5).Draw(t, "pieces"), "") })
	cell := rapid.Custom(func(t *rapid.T) Cell {
		return Cell{Text: value.Draw(t, "text"), Kind: rapid.SampledFrom([]Kind{Text, Number}).Draw(t, "kind")}
	})
	for _, w := range writers {
		t.Run(w.name, func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				rows := rapid.SliceOfN(rapid.SliceOfN(cell, 3, 3), 1, 5).Draw(t, "rows")
				for _, r := range rows {
					r[0].Text = "编" + r[0].Text // a row without content has nothing to come back
					for i := range r {
						if slices.Contains(dittos, trim(r[i].Text)) {
							r[i].Text += "。" // alone it means the value above
						}
					}
				}
				header := []string{"=编号", "姓名;电话\t", "备注,\"其他\""}
				file := written(t, w, header, rows)
				table, err := readBytes(file, Options{Name: "a." + w.name})
				if err != nil {
					t.Fatal(err)
				}
				n := 0
				for r, err := range table.Rows() {
					if err != nil {
						t.Fatal(err)
					}
					for i, c := range r.Cells {
						want := rows[n][i].Text
						if table.Format == CSV {
							want = lineEnds.Replace(want)
						}
						if c.Text != want || c.Err != nil {
							t.Fatalf("row %d, column %d: got %q (%v), want %q", n, i, c.Text, c.Err, want)
						}
					}
					n++
				}
				if n != len(rows) {
					t.Fatalf("%d rows came back of %d", n, len(rows))
				}
				if !bytes.Equal(file, written(t, w, header, rows)) {
					t.Fatal("the same rows gave other bytes")
				}
			})
		})
	}
}

func written(t interface{ Fatal(...any) }, w writer, header []string, rows [][]Cell) []byte {
	var b bytes.Buffer
	if err := w.write(&b, header, output(rows)); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// An attacker's cell must stand in the file so that no program runs it.
func TestFormulaInjection(t *testing.T) {
	attacks := []string{`=cmd|' /C calc'!A0`, "+1+1", "-2+3", "@SUM(A1)", "\t=1+1", "\r=1", "\n=1", "＝1+1", `=HYPERLINK("http://x","点")`}
	for _, attack := range attacks {
		rows := [][]Cell{{{Text: attack}, {Text: attack, Kind: Number}}}
		file := string(written(t, writers[0], []string{"标题", "数"}, rows))
		if !strings.Contains(file, "'"+strings.ReplaceAll(attack, `"`, `""`)) {
			t.Errorf("%q is not protected in %q", attack, file)
		}
		book, err := excelize.OpenReader(bytes.NewReader(written(t, writers[1], []string{"标题", "数"}, rows)))
		if err != nil {
			t.Fatal(err)
		}
		formula, err := book.GetCellFormula("导出", "A2")
		value, err2 := book.GetCellValue("导出", "A2")
		if errors.Join(err, err2, book.Close()) != nil || formula != "" || !strings.HasPrefix(value, "'") {
			t.Errorf("%q stands as %q, formula %q", attack, value, formula)
		}
	}
}

func TestFiguresStayNumbers(t *testing.T) {
	rows := [][]Cell{{{Text: "-12.5", Kind: Number}, {Text: "330681199001011234", Kind: Number}, {Text: "007", Kind: Number}}}
	book, err := excelize.OpenReader(bytes.NewReader(written(t, writers[1], []string{"a", "b", "c"}, rows)))
	if err != nil {
		t.Fatal(err)
	}
	defer book.Close()
	for cell, want := range map[string]excelize.CellType{"A2": excelize.CellTypeUnset, "B2": excelize.CellTypeInlineString,
		"C2": excelize.CellTypeInlineString} {
		if got, err := book.GetCellType("导出", cell); err != nil || got != want {
			t.Errorf("%s has type %v, want %v (%v)", cell, got, want, err)
		}
	}
	if csv := string(written(t, writers[0], []string{"a", "b", "c"}, rows)); !strings.Contains(csv, "\n-12.5,330681199001011234,007\n") {
		t.Errorf("got %q", csv)
	}
}

// TestNumbersAddUp: a workbook holds numbers as numbers, shows them as people
// write them, and gives the import the value that it was given.
func TestNumbersAddUp(t *testing.T) {
	money, count, phone := Field{Type: TypeMoney}, Field{Type: TypeInt}, Field{Type: TypePhone}
	for _, c := range []struct {
		cell  Cell
		shown string
		field *Field
		value any
	}{
		{money.Writer()(int64(123_450)), "1,234.50", &money, int64(123_450)},
		{money.Writer()(int64(-5)), "-0.05", &money, int64(-5)},
		{money.Writer()(int64(100_000_000_000_000)), "1,000,000,000,000.00", &money, int64(100_000_000_000_000)},
		{count.Writer()(int64(1_500_000_000)), "1500000000", &count, int64(1_500_000_000)},
		{phone.Writer()("13800138000"), "13800138000", &phone, "13800138000"},
		{Cell{Text: "0.969", Kind: Number, Style: Percent}, "96.9%", nil, nil},
		{Cell{Text: "-0.155", Kind: Number, Style: Growth}, "-15.5%", nil, nil},
		{Cell{Text: "0.2", Kind: Number, Style: Growth}, "+20.0%", nil, nil},
		{Cell{Text: "3", Kind: Number, Style: More}, "+3", nil, nil},
		{Cell{Text: "1.234567", Kind: Number, Style: Amount}, "1.23", nil, nil},
	} {
		file := written(t, writers[1], []string{"a"}, [][]Cell{{c.cell}})
		book, err := excelize.OpenReader(bytes.NewReader(file))
		if err != nil {
			t.Fatal(err)
		}
		shown, err := book.GetCellValue("导出", "A2")
		kind, err2 := book.GetCellType("导出", "A2")
		if err := errors.Join(err, err2, book.Close()); err != nil || shown != c.shown ||
			(kind == excelize.CellTypeUnset) != (c.cell.Kind == Number) {
			t.Errorf("%+v is shown as %q, type %v (%v)", c.cell, shown, kind, err)
		}
		for row, err := range mustRead(t, file, Options{}).Rows() {
			if err != nil {
				t.Fatal(err)
			}
			if c.field == nil {
				continue
			}
			if got, code := convertOne(t, *c.field, row.Cells[0]); got != c.value {
				t.Errorf("%v came back as %v %s", c.value, got, code)
			}
		}
	}
}

// Merged cells and the lines above a table come back as what they are.
func TestBooks(t *testing.T) {
	same := Cell{Merged: true}
	var file bytes.Buffer
	err := Book{Sheet: "a", Above: []string{"登记表", "单位：万元"}, Header: []string{"村", "姓名", "金额"}, Rows: output([][]Cell{
		{
			{Text: "枫源村"},
			{Text: "张三"},
			{Text: "1"},
		}, {same, {Text: "李四"}, {Text: "2"}}, {same, {Text: "王五"}, same}, {{Text: "洄村"}, {Text: "赵六"}, {Text: "3"}},
		{same, {Text: "孙七"}, same},
	})}.Write(&file)
	if err != nil {
		t.Fatal(err)
	}
	table := mustRead(t, file.Bytes(), Options{Header: 3})
	equal(t, table.Above, []string{"登记表", "单位：万元"})
	equal(
		t,
		texts(t, table),
		[][]string{{"村", "姓名", "金额"}, {"枫源村", "张三", "1"}, {"枫源村", "李四", "2"}, {"枫源村", "王五", "2"}, {"洄村", "赵六", "3"}, {"洄村", "孙七", "3"}},
	)
	book, err := excelize.OpenReader(&file)
	if err != nil {
		t.Fatal(err)
	}
	merged, err := book.GetMergeCells("a")
	if err := errors.Join(err, book.Close()); err != nil || len(merged) != 4 {
		t.Errorf("%v %v", merged, err)
	}
}

func TestUnwritableCharactersAreReplaced(t *testing.T) {
	for _, bad := range []string{"\x00", "\x1b", "\xff", "\ufffd", "\ufffe", "\uffff"} {
		for _, w := range writers {
			var file bytes.Buffer
			if err := w.write(&file, []string{"a", "b"}, output([][]Cell{{{Text: "x"}, {Text: "王" + bad + "反映"}}})); err != nil {
				t.Fatalf("%s: %q gave %v", w.name, bad, err)
			}
			table, err := Read(bytes.NewReader(file.Bytes()), int64(file.Len()), Options{Header: 1})
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for row, err := range table.Rows() {
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, row.Cells[1].Text)
			}
			if !slices.Equal(got, []string{"王□反映"}) {
				t.Errorf("%s: %q was read as %q", w.name, bad, got)
			}
		}
	}
}

func TestOverlongCell(t *testing.T) {
	long := strings.Repeat("长", maxCellChars)
	for _, w := range writers {
		var wrong *CellError
		err := w.write(io.Discard, []string{"a", "b"}, output([][]Cell{{{Text: "x"}, {Text: long}}}))
		if !errors.As(err, &wrong) || wrong.Cell() != "B2" || strings.Contains(err.Error(), long) {
			t.Errorf("%s gave %.80v", w.name, err)
		}
	}
}

func TestSourceErrorStopsWriting(t *testing.T) {
	broken := errors.New("broken")
	for _, w := range writers {
		rows := func(yield func([]Cell, error) bool) { yield(nil, broken) }
		if err := w.write(io.Discard, []string{"a"}, rows); !errors.Is(err, broken) {
			t.Errorf("%s: got %v", w.name, err)
		}
	}
}

func BenchmarkReadXLSX(b *testing.B) {
	rows := make([][]Cell, 5000)
	for i := range rows {
		for j := range 20 {
			rows[i] = append(rows[i], Cell{Text: fmt.Sprintf("值%d-%d", i, j)})
		}
	}
	file := written(b, writers[1], make([]string, 20), rows)
	b.SetBytes(int64(len(file)))
	for b.Loop() {
		table, err := readBytes(file, Options{Header: 2})
		if err != nil {
			b.Fatal(err)
		}
		for _, err := range table.Rows() {
			if err != nil {
				b.Fatal(err)
			}
		}
	}
}

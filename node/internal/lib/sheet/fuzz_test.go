package sheet

import (
	"bytes"
	"errors"
	"slices"
	"testing"
)

// readWhole: any file is refused with a sentence, or read twice as the same
// records.
func readWhole(t *testing.T, file []byte) {
	table, err := ReadFor(register, bytes.NewReader(file), int64(len(file)), Options{Limits: Limits{Rows: 500}})
	var refused *FileError
	if errors.As(err, &refused) && refused.Message.ZH != "" && refused.Message.EN != "" {
		return
	}
	if err != nil {
		t.Fatalf("refused without a sentence: %v", err)
	}
	fields := slices.Clone(register)
	for i := range fields {
		fields[i].Required = false
	}
	c, err := NewConverter(table, fields, Guess(table.Header, fields), findOrg, today)
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		n := 0
		for r, err := range c.Records() {
			if n++; err != nil || len(r.Errors) > 0 && r.Errors[0].Message.ZH == "" {
				t.Fatalf("row %d: %v %v", r.Row, err, r.Errors)
			}
		}
		if n != table.RowCount {
			t.Fatalf("%d rows of %d", n, table.RowCount)
		}
	}
	if _, err := table.Asides(); err != nil {
		t.Fatal(err)
	}
}

func FuzzCSV(f *testing.F) {
	f.Add([]byte("编号,姓名,日期\n1,王某,2024/3/5\n合计,1,\n"))
	f.Add([]byte("\ufeff姓名;电话\r\n\"王\"\"某\";\"1\n2\"\r\n"))
	f.Add([]byte("\xd0\xd5\xc3\xfb\t\xb5\xe7\xbb\xb0\t\n\xcd\xf5\t1\t\n"))
	f.Fuzz(func(t *testing.T, data []byte) { readWhole(t, data) })
}

// FuzzSheet changes the parts of a workbook: a change of the whole file would
// hardly ever unpack.
func FuzzSheet(f *testing.F) {
	f.Add(
		data(
			inline(1, "姓名", "日期"),
			`<row r="2"><c r="A2" t="s"><v>0</v></c><c r="B2" s="1"><v>45292.5</v></c></row>`,
		)+`<mergeCells><mergeCell ref="A2:A3"/></mergeCells>`,
		`<si><t>张_x000D_三</t></si>`,
		`yyyy-m-d`,
	)
	f.Add(
		data(inline(1, "姓名", "人数"), `<row hidden="1"><c t="b"><v>1</v></c><c t="e"><v>#N/A</v></c><c><f>1</f></c></row>`),
		"",
		`"第"000"号"`,
	)
	f.Fuzz(func(t *testing.T, sheet, strings, format string) {
		readWhole(t, rawWorkbook(t, sheet, map[string]string{"xl/sharedStrings.xml": "<sst>" + strings + "</sst>",
			"xl/styles.xml": `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="` + escape(
				format,
			) + `"/></numFmts><cellXfs><xf/><xf numFmtId="164"/></cellXfs></styleSheet>`}))
	})
}

// FuzzXLSX changes the file itself, as a bad copy does.
func FuzzXLSX(f *testing.F) {
	var b bytes.Buffer
	if err := WriteXLSX(&b, "a", []string{"姓名", "电话"}, output([][]Cell{{{Text: "王某"}, {Text: "1"}}})); err != nil {
		f.Fatal(err)
	}
	f.Add(b.Bytes())
	f.Fuzz(func(t *testing.T, data []byte) { readWhole(t, data) })
}

// FuzzCell: a value of any type is read or refused with a sentence, and what is
// read is read again as it is written.
func FuzzCell(f *testing.F) {
	for _, s := range []string{"2024年3月5日下午3点", "1.2万元", "+86 138-0013-8000", "120.4,29.8", "3-2", "伍仟元整"} {
		f.Add(s, uint8(0))
	}
	f.Fuzz(func(t *testing.T, s string, column uint8) {
		field := exported[int(column)%len(exported)]
		field.Required = false
		c, err := NewConverter(&Table{Header: []string{"列"}}, []Field{field}, Mapping{field.Key}, findOrg, today)
		if err != nil {
			t.Fatal(err)
		}
		read := func(s string) (any, []*CellError) {
			r := c.Convert(Row{Number: 2, Cells: []Cell{{Text: s}}})
			return r.Values[field.Key], r.Errors
		}
		v, wrong := read(s)
		if v == nil || len(wrong) > 0 {
			return
		}
		written := field.Formatter()(v)
		if again, wrong := read(written); len(wrong) > 0 || field.Formatter()(again) != written {
			t.Fatalf("%q is %v, written as %q and read as %v %v", s, v, written, again, wrong)
		}
	})
}

package sheet

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// officeFields are those of a register with a little of everything.
func officeFields() []Field {
	point := Field{Key: "point", Title: text("位置", "Position"), Type: TypePoint, Synonyms: []string{"坐标", "经纬度"}}
	return append(PointColumns(point), point,
		Field{Key: "name", Title: text("名称", "Name"), Type: TypeText},
		Field{Key: "amount", Title: text("金额", "Amount"), Type: TypeMoney},
		Field{Key: "room", Title: text("人数", "People"), Type: TypeInt},
		Field{Key: "hours", Title: text("时长（小时）", "Hours"), Type: TypeInt},
		Field{Key: "day", Title: text("日期", "Day"), Type: TypeDate},
		Field{Key: "id", Title: text("身份证号", "ID card"), Type: TypeIDCard},
		Field{Key: "phone", Title: text("电话", "Telephone"), Type: TypePhone},
		Field{Key: "village", Title: text("村", "Village"), Type: TypeOrg},
		Field{Key: "done", Title: text("是否化解", "Settled"), Type: TypeBool},
		Field{Key: "type", Title: text("类别", "Type"), Type: TypeCode, Codes: kinds},
		Field{Key: "unit", Title: text("计量单位", "Unit"), Type: TypeText},
		Field{Key: "red", Title: text("预警值", "Threshold"), Type: TypeText, UnitIn: "unit"})
}

// readOffice returns the values of some fields in each row, or the code of the row's first error.
func readOffice(t *testing.T, file []byte, keys ...string) string {
	t.Helper()
	fields := officeFields()
	table, err := ReadFor(fields, bytes.NewReader(file), int64(len(file)), Options{})
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewConverter(table, fields, Guess(table.Header, fields), findOrg, today)
	if err != nil {
		return err.Error()
	}
	var out []string
	for r, err := range c.Records() {
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Errors) > 0 {
			out = append(out, r.Errors[0].Code)
			continue
		}
		for _, key := range keys {
			out = append(out, fmt.Sprint(r.Values[key]))
		}
	}
	return strings.Join(out, " ")
}

func TestUnitInTheNumberFormat(t *testing.T) {
	for _, c := range []struct {
		heading, format string
		value           float64
		key, want       string
	}{
		{"金额", `0.0"万"`, 2.8, "amount", "2800000"},
		{"金额", `0.00"万元"`, 2.8, "amount", "2800000"},
		{"金额", `0.0"万"`, 2.85, "amount", "2850000"},
		{"金额", `[$¥-804]#,##0.00\ "万元"_ ;[Red]\-#,##0.00`, 1200.5, "amount", "1200500000"},
		{"金额", `General"万元"`, 2.8, "amount", "2800000"},
		{"金额", `0.00\万\元`, 2.8, "amount", "2800000"},
		{"金额", `0.00"亿元"`, 0.01, "amount", "100000000"},
		{"金额（万元）", `0.00"万元"`, 2.8, "amount", "2800000"},
		{"金额（万元）", `0.00"元"`, 500, "amount", "50000"},
		{"金额（万元）", `0.00`, 2.8, "amount", "2800000"},
		{"金额", `0\.0,"万"`, 28000, "amount", "2800000"},
		{"金额（万元）", `0"."0000"万元"`, 28000, "amount", "2800000"},
		{"金额", `#,##0.0,"千元"`, 28000, "amount", "2800000"},
		{"金额", `[>=10000]0\.0,"万";0.00`, 500, "amount", "50000"},
		{"金额", `[<100]0.0"万";0"元"`, 500, "amount", "50000"},
		{"人数", `0.0"万人"`, 0.3, "room", "3000"},
		{"人数", `0"人"`, 30, "room", "30"},
		{"预警值", `0.0"cm"`, 380.25, "red", "380.25"},
		{"预警值", `0.0`, 12.25, "red", "12.25"},
	} {
		book := workbookOf(t, func(f *excelize.File, sheet string) {
			style, err := f.NewStyle(&excelize.Style{CustomNumFmt: &c.format})
			if err == nil {
				err = f.SetCellStyle(sheet, "B2", "B2", style)
			}
			if err != nil {
				t.Fatal(err)
			}
			for cell, v := range map[string]any{"A1": "名称", "B1": c.heading, "A2": "甲", "B2": c.value} {
				set(t, f, cell, v)
			}
		})
		if got := readOffice(t, book, c.key); got != c.want {
			t.Errorf("%v as %s under %s: got %s, want %s", c.value, c.format, c.heading, got, c.want)
		}
		// The table with its mistakes marked has no formats, and must mean the same.
		table := mustRead(t, book, Options{})
		for row := range table.Rows() {
			marked := table.Marked(&Field{Type: TypeMoney}, row.Cells[1])
			if got := readOffice(t, []byte("名称,"+c.heading+"\n甲,"+marked.Text), c.key); got != c.want {
				t.Errorf("%v as %s is marked as %s", c.value, c.format, marked.Text)
			}
		}
	}
}

func TestValuesAsOfficesWriteThem(t *testing.T) {
	const here, card = "{120410000 29780000}", "330681197507070016"
	gcj, baidu := fmt.Sprint(datumGCJ.toWGS84(Point{120410000, 29780000})), fmt.Sprint(datumBaidu.toWGS84(Point{120410000, 29780000}))
	if !strings.HasPrefix(gcj, "{120405") || !strings.HasPrefix(baidu, "{12039") {
		t.Fatalf("the point is not moved as far as the maps move it: %s %s", gcj, baidu)
	}
	for _, c := range []struct{ table, keys, want string }{
		{"名称,金额（百万元）\n甲,1.5", "amount", "150000000"},
		{"名称,金额【万元】*\n甲,1.5", "amount", "1500000"},
		{"名称,金额（单位：万元，保留两位）\n甲,1.5", "amount", "1500000"},
		{"名称,金额（万元/年）\n甲,1.5", "amount", "1500000"},
		{"名称,人数（万人）\n甲,0.3\n乙,3000人\n丙,1.2万\n丁,两万人", "room", "3000 3000 12000 20000"},
		{"名称,时长（分钟）\n甲,120\n乙,3小时\n丙,90", "hours", "2 3 not_int"},

		{"名称,预警值\n甲,≥50\n乙,80mm\n丙,\"1,200.5\"\n丁,30以上\n戊,—", "red unit", "50 <nil> 80 mm 1200.5 <nil> 30 <nil> <nil> <nil>"},
		{"名称,计量单位,预警值（cm）\n甲,米,380\n乙,,380\n丙,m,3.9米\n丁,℃,380", "red unit", "3.8 米 380 cm 3.9 m other_unit"},
		{"名称,计量单位,预警值\n,,厘米\n甲,米,380", "red", "3.8"},
		{"水位站 单位：厘米\n名称,计量单位,预警值\n甲,米,380", "red", "3.8"},
		{"名称,预警值\n甲,3-5\n乙,1.2万", "red", "3-5 other_unit"},

		{"名称,经度,纬度\n甲,120.41,29.78\n乙,E120.41,N29.78\n丙,120°24′36″E,29°46′48″N", "point", here + " " + here + " " + here},
		{"名称,纬度,经度,位置\n甲,29.78,120.41,村口\n乙,,,\n丙,0,0,", "point", here + " <nil> <nil>"},
		{"名称,经度,纬度\n甲,29.78,120.41\n乙,120.41,\n丙,N29.78,E20.41\n丁,120°61′,29°", "point", "bad_point bad_point bad_point bad_point"},
		{"名称,坐标,\n,经度,纬度\n甲,120.41,29.78", "point", here},
		{"名称,经度\n甲,120.41", "point", "sheet: Longitude and latitude each need a column. Choose the other one."},
		{"名称,位置\n甲,E120.41 N29.78\n乙,29.78°N 120.41°E\n丙,东经120度24分36秒，北纬29度46.8分", "point", here + " " + here + " " + here},
		{"名称,位置\n甲,POINT(120.41 29.78)\n乙,120°24′36″E29°46′48″N\n丙,经度：120.41；纬度：29.78", "point", here + " " + here + " " + here},
		{"名称,位置\n甲,E120.41 E29.78\n乙,120.41\n丙,29.78 120.41", "point", "bad_point bad_point bad_point"},
		{"名称,位置（高德）\n甲,120.41 29.78", "point", gcj},
		{"名称,坐标(GCJ-02)\n甲,120.41 29.78", "point", gcj},
		{"名称,百度坐标\n甲,120.41 29.78", "point", baidu},
		{"名称,高德经度,高德纬度\n甲,120.41,29.78", "point", gcj},
		{"名称,lng_bd09,lat_bd09\n甲,120.41,29.78", "point", baidu},
		{"名称,腾讯地图坐标,\n,经度,纬度\n甲,120.41,29.78", "point", gcj},
		{"名称,坐标（CGCS2000）\n甲,120.41 29.78", "point", here},
		{"名称,坐标（非高德）\n甲,120.41 29.78", "point", here},
		{"避灾点（经纬度取自百度地图）\n名称,经度,纬度\n甲,120.41,29.78", "point", baidu},
		{"高德村避灾点\n名称,经度,纬度\n甲,120.41,29.78", "point", here},
		{"名称,经度,纬度\n甲,120.41,29.78\n注：坐标为高德坐标,,", "point", gcj},
		{"名称,经度,纬度,坐标系\n甲,120.41,29.78,GCJ02\n乙,120.41,29.78,WGS84\n丙,120.41,29.78,地方", "point", gcj + " " + here + " bad_datum"},
		{"名称,高德经度,百度纬度\n甲,120.41,29.78", "point", "bad_datum"},
		{"名称,坐标（北京54）\n甲,120.41 29.78", "point", "bad_datum"},

		{"名称,身份证号\n甲,=\"" + card + "\"\n乙,'" + card + "\n丙,身份证：" + card + "\n丁,ID " + card, "id", strings.Repeat(card+" ", 3) + card},
		{"名称,身份证号\n甲,\"=\"\"" + card + "\"\"\"\n乙,其父" + card, "id", card + " bad_idcard"},
		{"名称,电话,村\n=\"007\",'13800000001,代码330681109290\n'好'字,`13800000001,'330681109290", "name phone village",
			"007 13800000001 330681109290 '好'字 13800000001 330681109290"},

		{"名称,是否化解\n甲,☑\n乙,☐\n丙,✔️\n丁,✘\n戊,☐是 ☑否\n己,☐是 ☐否", "done", "true false true false false not_bool"},
		{"名称,是否化解\n甲,○\n乙,●", "done", "false true"},
		{"名称,是否化解\n甲,○\n乙,×", "done", "true false"},
		{"名称,是否化解\n甲,☒\n乙,☐", "done", "true false"},
		{"名称,是否化解\n甲,○\n乙,○", "done", "not_bool not_bool"},
		{"名称,类别\n甲,☑邻里纠纷 □其他", "type", "01"},
	} {
		if got := readOffice(t, []byte(c.table), strings.Fields(c.keys)...); got != c.want {
			t.Errorf("%q:\n got %s\nwant %s", c.table, got, c.want)
		}
	}
}

func TestEachSheetHasItsOwnYearAndUnit(t *testing.T) {
	book := workbookOf(t, func(f *excelize.File, _ string) {
		for name, title := range map[string]string{"Sheet1": "2023年台账 单位：万元", "次年": "2024年台账 单位：元"} {
			if _, err := f.NewSheet(name); err != nil {
				t.Fatal(err)
			}
			for i, row := range [][]string{{title}, {"名称", "日期", "金额"}, {"甲", "3月5日", "2"}} {
				if err := f.SetSheetRow(name, fmt.Sprint("A", i+1), &row); err != nil {
					t.Fatal(err)
				}
			}
		}
	})
	equal(t, readOffice(t, book, "day", "amount"), "2023-03-05 2000000 2024-03-05 200")
}

func TestOtherNamesOfAPlace(t *testing.T) {
	const list = "代码,名称,上级代码,经度（高德）,纬度（高德）\n330681000000,诸暨市,,,\n330681109000,枫桥镇,330681000000,120°24′36″E,N29.78\n" +
		"330681109201,乐山村,330681109000,,\n330681109001,钟瑛社区,330681109000,,\n" +
		"330681109202,新山村,330681109000,,\n330681109002,新山社区,330681109,,\n"
	d, wrong, err := readDivisions(mustRead(t, []byte(list), Options{}))
	if err != nil || len(wrong) > 0 {
		t.Fatal(err, wrong)
	}
	if town, _ := d.Get("330681109"); (Point{town.Lng, town.Lat}) != datumGCJ.toWGS84(Point{120410000, 29780000}) {
		t.Errorf("the centre is not converted: %+v", town)
	}
	for want, names := range map[string]string{
		"330681109201":              "乐山行政村 乐山村委会 乐山自然村 乐山村村委会 乐山村民委员会 乐山村委 枫桥镇乐山行政村 乐山村王家自然村 乐山村（社区） 乐山村股份经济合作社",
		"330681109001":              "钟瑛行政村 钟瑛居委会 钟瑛社区居委会 钟瑛居民委员会 钟瑛村委会",
		"330681109":                 "330681109000 枫桥镇人民政府",
		"330681109002 330681109202": "新山",
		"":                          "行政村 乐水行政村 王家自然村 330681108000",
	} {
		for name := range strings.FieldsSeq(names) {
			if got := strings.Join(d.Find(name), " "); got != want {
				t.Errorf("%s is found as %q, want %q", name, got, want)
			}
		}
	}
}

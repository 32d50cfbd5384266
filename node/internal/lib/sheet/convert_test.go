package sheet

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/fengqiao/fengqiao/node/domain"
)

var kinds = []domain.Code{{Code: "01", ZH: "邻里纠纷", EN: "Neighbours"}, {Code: "02", ZH: "其他"}, {Code: "0201", ZH: "其他"},
	{Code: "03", ZH: "土地(山林)纠纷"}, {Code: "09", ZH: "旧类", Hidden: true}, {Code: "10", ZH: "邻里纠纷", Hidden: true}}

func findOrg(s string) []string {
	return map[string][]string{"枫源村": {"330681109290"}, "330681109290": {"330681109290"}, "新村": {"a", "b"}}[s]
}

// convertOne converts one cell of a field.
func convertOne(t *testing.T, f Field, c Cell) (any, string) {
	t.Helper()
	f.Key, f.Title = "k", text("字段", "Field")
	conv, err := NewConverter(&Table{Header: []string{"列"}}, []Field{f}, Mapping{"k"}, findOrg, today)
	if err != nil {
		t.Fatal(err)
	}
	r := conv.Convert(Row{Number: 7, Cells: []Cell{c}})
	if len(r.Errors) == 0 {
		return r.Values["k"], ""
	}
	e := r.Errors[0]
	if e.Cell() != "A7" || e.Header != "列" || e.Message.ZH == "" || e.Message.EN == "" || len(r.Values) > 0 {
		t.Fatalf("error without its place or sentence: %+v", e)
	}
	if len(c.Text) > 1 && strings.Contains(e.Error(), c.Text) {
		t.Fatalf("the value is in the text for logs: %s", e.Error())
	}
	return nil, e.Code
}

func TestConvert(t *testing.T) {
	ms := func(s string) int64 {
		at, err := time.ParseInLocation(momentForm, s, local)
		if err != nil {
			t.Fatal(err)
		}
		return at.UnixMilli()
	}
	date, moment, money, count := Field{Type: TypeDate}, Field{Type: TypeDateTime}, Field{Type: TypeMoney}, Field{Type: TypeInt}
	born := Field{Type: TypeDate, Old: true}
	code, org, phone, id, flag := Field{
		Type:  TypeCode,
		Codes: kinds,
	}, Field{
		Type: TypeOrg,
	}, Field{
		Type: TypePhone,
	}, Field{
		Type: TypeIDCard,
	}, Field{
		Type: TypeBool,
	}
	for _, c := range []struct {
		f    Field
		cell string
		want any
		code string
	}{
		{Field{Type: TypeText}, " \u3000枫桥１\ufeff", "枫桥１", ""},
		{Field{Type: TypeText, Fold: true}, "Ａ１", "A1", ""},
		{Field{Type: TypeText}, "-", "-", ""},
		{Field{Type: TypeText, Max: 2}, "三个字", nil, "too_long"},
		{Field{Type: TypeText}, "a\x07", nil, "bad_characters"},
		{Field{Type: TypeText, Required: true}, " ", nil, "required"},
		{Field{Type: TypeDate, Required: true}, "/", nil, "required"},

		{date, "2024-01-02", "2024-01-02", ""},
		{date, "2024/1/2", "2024-01-02", ""},
		{date, "2024.1.2", "2024-01-02", ""},
		{date, "2024年1月2日", "2024-01-02", ""},
		{date, "２０２４年１月２日", "2024-01-02", ""},
		{date, "20240102", "2024-01-02", ""},
		{date, "45293", "2024-01-02", ""},
		{date, "2024-01-02 00:00:00", "2024-01-02", ""},
		{date, "——", nil, ""},
		{date, "2024-01-02 09:30", "2024-01-02", ""},
		{date, "24.1.2", "2024-01-02", ""},
		{date, "98.1.2", "1998-01-02", ""},
		{date, "08.1.2", nil, "no_year"},
		{date, "1月2日", nil, "no_year"},
		{date, "05/03/2024", nil, "date_order"},
		{date, "5.3.2024 14:30", nil, "date_order"},
		{date, "2024年1月", nil, "no_day"},
		{date, "二〇二四年十二月二十一日", "2024-12-21", ""},
		{date, "2024年三月5日（星期二）", "2024-03-05", ""},
		{date, "20241", nil, "bad_date"},
		{date, "无", nil, ""},
		{date, "2023-02-29", nil, "bad_date"},
		{date, "2024-13-01", nil, "bad_date"},
		{date, "昨天", nil, "bad_date"},
		{date, "1900-01-00", nil, "bad_date"},
		{date, "1900-01-01", nil, "too_early"},
		{date, "1949-09-30", nil, "too_early"},
		{date, "1949-10-01", "1949-10-01", ""},
		{born, "1932-05-06", "1932-05-06", ""},
		{born, "1900-01-01", nil, "too_early"},
		{date, "2026-03-05", "2026-03-05", ""}, // clocks may differ by a day
		{date, "2026-03-06", nil, "in_future"},
		{Field{Type: TypeDate, Future: true}, "2030-01-01", "2030-01-01", ""},
		{moment, "2024-01-02 09:30", ms("2024-01-02 09:30:00"), ""},
		{moment, "2024年1月2日9时30分5秒", ms("2024-01-02 09:30:05"), ""},
		{moment, "2024年1月2日 9点", ms("2024-01-02 09:00:00"), ""},
		{moment, "2024-01-02T01:30:00Z", ms("2024-01-02 09:30:00"), ""},
		{moment, "2024-01-02T09:30:00+08:00", ms("2024-01-02 09:30:00"), ""},
		{moment, "45293.5", ms("2024-01-02 12:00:00"), ""},
		{moment, "2024-01-02 25:00", nil, "bad_date"},
		{moment, "16:45.2", nil, "hour_lost"},
		{date, "########", nil, "too_narrow"},
		{date, "Jan-24", nil, "no_day"},
		{moment, "2024年1月2日下午3点", ms("2024-01-02 15:00:00"), ""},
		{moment, "2024年1月2日 上午9时半", ms("2024-01-02 09:30:00"), ""},
		{moment, "2024/1/2 3:30 PM", ms("2024-01-02 15:30:00"), ""},
		{moment, "2024-01-02 中午12:05", ms("2024-01-02 12:05:00"), ""},
		{moment, "2024-01-02 24:00", ms("2024-01-03 00:00:00"), ""},

		{count, "12", int64(12), ""},
		{count, "１２", int64(12), ""},
		{count, "1,234", int64(1234), ""},
		{count, "12.0", int64(12), ""},
		{count, "3人", int64(3), ""},
		{count, "十五户", int64(15), ""},
		{count, "无", nil, ""},
		{count, "1,23", nil, "not_int"},
		{count, "约12", nil, "not_int"},
		{count, "99999999999999999999", nil, "not_int"},
		{Field{Type: TypeInt, Min: 1, Max: 5}, "6", nil, "out_of_range"},
		{Field{Type: TypeInt, Min: 1}, "0", nil, "out_of_range"},

		{money, "1234.5", int64(123450), ""},
		{money, "¥1,234.56元", int64(123456), ""},
		{money, "1.2万", int64(1200000), ""},
		{money, "1.23456万元", int64(1234560), ""},
		{money, "-3", int64(-300), ""},
		{money, "5000元整", int64(500000), ""},
		{money, "伍仟元整", int64(500000), ""},
		{money, "五千", int64(500000), ""},
		{money, "500块钱", int64(50000), ""},
		{money, "3千元", int64(300000), ""},
		{money, "人民币壹万贰仟叁佰元伍角整", int64(1230050), ""},
		{money, "12 000", int64(1200000), ""},
		{money, "1.2W", int64(1200000), ""},
		{money, "约5000", nil, "bad_money"},
		{money, "0.1", int64(10), ""},
		{money, "1.234", nil, "bad_money"},
		{money, "很多", nil, "bad_money"},

		{code, "01", "01", ""},
		{code, "1", "01", ""}, // as Excel leaves it
		{code, "邻里 纠纷", "01", ""},
		{code, "neighbours", "01", ""},
		{code, "土地（山林）纠纷", "03", ""},
		{code, "旧类", "09", ""},
		{code, "10", "10", ""},
		{code, "其他", nil, "ambiguous_code"},
		{code, "没有", nil, "unknown_code"},
		{Field{Type: TypeCodes, Codes: kinds}, "邻里纠纷、02;旧类", []string{"01", "02", "09"}, ""},
		{Field{Type: TypeCodes, Codes: kinds}, "邻里纠纷、没有", nil, "unknown_code"},
		{org, "枫源村", "330681109290", ""},
		{org, "新村", nil, "ambiguous_org"},
		{org, "无此村", nil, "unknown_org"},
		{Field{Type: TypeOrgs}, "枫源村，枫源村", []string{"330681109290", "330681109290"}, ""},

		{phone, "13800138000", "13800138000", ""},
		{phone, "+8613800138000", "13800138000", ""},
		{phone, "0575-87010000", "0575-87010000", ""},
		{phone, "１３８００１３８０００", "13800138000", ""},
		{phone, "0575—87010000", "0575-87010000", ""},
		{phone, "8613800138000", "13800138000", ""},
		{phone, "+86 138 0013 8000", "138 0013 8000", ""},
		{phone, "0575-87010000转8012", "0575-87010000-8012", ""},
		{phone, "400-812-3123", "400-812-3123", ""},
		{phone, "无", nil, ""},
		{phone, "1.38001E+10", nil, "digits_lost"},
		{phone, "1380013800", nil, "bad_phone"},
		{phone, "#N/A", nil, "excel_error"},
		{Field{Type: TypeText}, "#DIV/0!", nil, "excel_error"},
		{phone, "57587010000", nil, "zero_lost"},
		{phone, "13800138000/13900139000", nil, "bad_phone"},
		{phone, "13800138000/660000", "13800138000", ""},
		{phone, "１３８００１３８０００／６６００００", "13800138000", ""},
		{phone, "660000 / 13800138000", "13800138000", ""},
		{phone, "138 0013 8000 660000", "138 0013 8000", ""},
		{phone, "13800138000\n660000", "13800138000", ""},
		{phone, "13800138000（短号：660000）", "13800138000", ""},
		{phone, "手机13800138000虚拟网661", "13800138000", ""},
		{phone, "660000", "660000", ""},
		{phone, "13800138000/87010000", nil, "bad_phone"},
		{phone, "13800138000/12345", nil, "bad_phone"},
		{phone, "13800138000-6600", nil, "bad_phone"},
		{phone, "13800138000/400-812-3123", nil, "bad_phone"},
		{phone, "87010000-801/13800138000", nil, "bad_phone"},
		{phone, "1380013800/660000", nil, "bad_phone"},
		{id, "11010519491231002x", "11010519491231002X", ""},
		{id, "11010519491231002×", "11010519491231002X", ""},
		{id, "不详", nil, ""},
		{id, "110105491231002", nil, "bad_idcard"},
		{id, "110105194912310021", nil, "bad_idcard"},
		{id, "1.10105E+17", nil, "digits_lost"},
		{id, "110105194912310000", nil, "digits_lost"},

		{flag, "是", true, ""},
		{flag, "无", false, ""},
		{flag, "TRUE", true, ""},
		{flag, "x", false, ""},
		{flag, "未", false, ""},
		{flag, "也许", nil, "not_bool"},
		{Field{Type: TypeText}, "2.02403E+11", nil, "digits_lost"},
	} {
		got, code := convertOne(t, c.f, Cell{Text: c.cell})
		if fmt.Sprint(got) != fmt.Sprint(c.want) || code != c.code {
			t.Errorf("%s %q: got %v %q, want %v %q", c.f.Type, c.cell, got, code, c.want, c.code)
		}
	}
}

func TestCellErrorsOfTheFileAreKept(t *testing.T) {
	if _, code := convertOne(t, Field{Type: TypeText}, Cell{Text: "330681199001011000", Err: digitsLost(1, 1, "")}); code != "digits_lost" {
		t.Fatalf("got %q", code)
	}
}

// What an export writes, an import reads as the same value.
func TestFormatIsInverseOfConvert(t *testing.T) {
	any64 := rapid.Int64Range(-99999999999999, 99999999999999)
	day := rapid.Custom(func(t *rapid.T) time.Time {
		return time.UnixMilli(rapid.Int64Range(-638_000_000_000, today.UnixMilli()).Draw(t, "ms")).In(local)
	}).Filter(func(at time.Time) bool { return !epoch.MatchString(at.Format(momentForm)) }) // That is a database's empty date.
	codes := rapid.SampledFrom(kinds)
	rapid.Check(t, func(rt *rapid.T) {
		for _, c := range []struct {
			f Field
			v any
		}{
			{Field{Type: TypeInt}, rapid.Int64().Draw(rt, "int")},
			{Field{Type: TypeMoney}, any64.Draw(rt, "fen")},
			{Field{Type: TypeDate}, day.Draw(rt, "day").Format(dayForm)},
			{Field{Type: TypeDateTime}, day.Draw(rt, "time").UnixMilli()},
			{Field{Type: TypeBool}, rapid.Bool().Draw(rt, "bool")},
			{Field{Type: TypeCode, Codes: kinds}, codes.Draw(rt, "code").Code},
			{Field{Type: TypeCodes, Codes: kinds}, []string{codes.Draw(rt, "code").Code, codes.Draw(rt, "code").Code}},
		} {
			written := c.f.Formatter()(c.v)
			got, code := convertOne(t, c.f, Cell{Text: written})
			if fmt.Sprint(got) != fmt.Sprint(c.v) {
				rt.Fatalf("%s: %v was written as %q and read as %v %s", c.f.Type, c.v, written, got, code)
			}
		}
	})
}

// TestUnitsOfHeadings: what a heading says of its numbers is part of their value.
func TestUnitsOfHeadings(t *testing.T) {
	money, count := Field{
		Key:   "f",
		Title: text("金额", "Amount"),
		Type:  TypeMoney,
	}, Field{
		Key:   "f",
		Title: text("户数", "Households"),
		Type:  TypeInt,
	}
	for _, c := range []struct {
		field        Field
		header, cell string
		want         any
	}{
		{money, "涉案金额（万元）", "1.2", int64(1_200_000)}, {money, "金额(万元)", "12000元", int64(1_200_000)},
		{money, "金额（单位：万元）", "1.2万", int64(1_200_000)},
		{money, "涉及金额万元", "3.5", int64(3_500_000)}, {money, "金额（元）", "3.5", int64(350)}, {money, "金额（千元）", "3.5", int64(350_000)},
		{money, "金额(万)", "2", int64(2_000_000)}, {money, "金额", "5000元整", int64(500_000)},
		{count, "户数（百户）", "3", int64(300)}, {count, "人数（万人）", "1.25", int64(12_500)}, {count, "户数", "3", int64(3)},
		{count, "一户三百", "3", int64(3)},
	} {
		table := mustRead(t, []byte("编号,"+c.header+"\n1,"+c.cell+"\n"), Options{})
		converter, err := NewConverter(table, []Field{c.field}, Mapping{"", "f"}, nil, today)
		if err != nil {
			t.Fatal(err)
		}
		for r, err := range converter.Records() {
			if err != nil || r.Values["f"] != c.want {
				t.Errorf("%s %s: %v %v %v, want %v", c.header, c.cell, r.Values["f"], r.Errors, err, c.want)
			}
		}
	}
}

func TestGuess(t *testing.T) {
	fields := []Field{
		{Key: "title", Title: text("标题", "Title"), Type: TypeText},
		{Key: "name", Title: text("姓名", "Name"), Synonyms: []string{"当事人"}, Type: TypeText},
		{Key: "phone", Title: text("联系电话", "Phone"), Synonyms: []string{"电话", "手机号"}, Type: TypePhone},
		{Key: "village", Title: text("所属村社", "Village"), Synonyms: []string{"村社", "村(社区)"}, Type: TypeOrg},
		{Key: "date", Title: text("受理日期", "Accepted"), Type: TypeDate},
	}
	got := Guess([]string{"序号", "* 姓 名", "当事人/电话", "村（社区）", "案件受理日期(必填)", "姓名", "NAME", ""}, fields)
	equal(t, got, Mapping{"", "name", "phone", "village", "date", "", "", ""})
}

func TestMappingIsChecked(t *testing.T) {
	fields := []Field{{Key: "a", Title: text("甲", "A"), Required: true}, {Key: "b", Title: text("乙", "B")}}
	header := []string{"x", "y"}
	for code, m := range map[string]Mapping{"wrong_columns": {"a"}, "unknown_field": {"a", "c"}, "field_twice": {"a", "a"},
		"field_missing": {"", "b"}, "": {"a", ""}} {
		err := m.Check(header, fields)
		var wrong *MappingError
		if code == "" && err == nil || errors.As(err, &wrong) && wrong.Code == code && wrong.Message.ZH != "" {
			continue
		}
		t.Errorf("%v: got %v, want %q", m, err, code)
	}
}

func TestFieldOfKinds(t *testing.T) {
	f, ok := FieldOf(&domain.Field{Key: "id", Type: domain.TypeText, Mask: domain.MaskIDCard, Required: true}, nil)
	if !ok || f.Type != TypeIDCard || !f.Required {
		t.Fatalf("got %+v", f)
	}
	if _, ok := FieldOf(&domain.Field{Type: domain.TypeGroup}, nil); ok {
		t.Fatal("a group is no single cell")
	}
	p, ok := FieldOf(&domain.Field{Key: "point", Type: domain.TypePoint}, nil)
	for in, want := range map[string]any{"120.4397, 29.79": Point{120_439_700, 29_790_000}, "120.4397，-1": Point{120_439_700, -1_000_000},
		"29.7": nil, "29.79,120.43": nil} {
		c := Converter{columns: []*Field{&p}, table: &Table{Header: []string{"位置"}}}
		r := c.Convert(Row{Number: 2, Cells: []Cell{{Text: in}}})
		if !ok || r.Values["point"] != want || (want == nil) != (len(r.Errors) == 1) {
			t.Errorf("%s: %v %v", in, r.Values["point"], r.Errors)
		}
	}
	if s := p.Formatter()(Point{120_439_700, -1_000_000}); s != "120.4397,-1" {
		t.Error(s)
	}
}

func TestConvertRowsInOrder(t *testing.T) {
	table := mustRead(t, []byte("姓名,日期\n张三,2024-1-1\n\n李四,昨天\n"), Options{})
	c, err := NewConverter(
		table,
		[]Field{{Key: "n", Type: TypeText}, {Key: "d", Title: text("日期", "Date"), Type: TypeDate}},
		Mapping{"n", "d"},
		nil,
		today,
	)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for r, err := range c.Records() {
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, fmt.Sprintf("%d %v %d", r.Row, r.Values["n"], len(r.Errors)))
		for _, e := range r.Errors {
			got = append(got, e.Cell()+" "+e.Header+" "+e.Value)
		}
	}
	if want := []string{"2 张三 0", "4 李四 1", "B4 日期 昨天"}; !slices.Equal(got, want) {
		t.Fatalf("got %q", got)
	}
}

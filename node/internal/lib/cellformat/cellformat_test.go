package cellformat

import (
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func read(code string, x float64) Value {
	var f Formats
	f.Define(200, code)
	return f.Read(x, 200)
}

func TestNumbersAreShownAsExcelDoes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		code          string
		x             float64
		shown, figure string
	}{
		{"General", 330681109290, "330681109290", "330681109290"},
		{"@", 0.1 + 0.2, "0.3", "0.3"},
		{`0\.0,`, 35123, "3.5", "3.5123"},
		{`0!.0,"万"`, 35000, "3.5万", "3.5"},
		{`0"."0000万元`, 35000, "3.5000万元", "3.5"},
		{`0.0,,"百万"`, 2450000, "2.5百万", "2.45"},
		{`#,##0,.0`, 1234567, "1,234.6", "1234.567"},
		{`[>=10000]0\.0,"万";0`, 28000, "2.8万", "2.8"},
		{`[>=10000]0\.0,"万";0`, 800, "800", "800"},
		{`"枫调字〔2024〕"000"号"`, 12, "枫调字〔2024〕012号", "12"},
		{`G/通用格式"元"`, 12.5, "12.5元", "12.5"},
		{`#,##0.00_);[Red]\(#,##0.00\)`, -1234.5, "(1,234.50)", "-1234.5"},
		{`[$¥-804]#,##0`, -1234567, "-¥1,234,567", "-1234567"},
		{`000-0000-0000`, 13800000001, "138-0000-0001", "13800000001"},
		{`0.0%`, 0.125, "12.5%", "12.5"},
		{`0.0#`, 1.005, "1.01", "1.005"},
		{`0.00E+00`, 12345, "12345", "12345"},
		{`;;;`, 7, "7", "7"},
	} {
		if v := read(c.code, c.x); v.Shown != c.shown || v.Figure != c.figure || v.IsTime {
			t.Errorf("%v in %s: %+v", c.x, c.code, v)
		}
	}
}

func TestTimesAreShownAsExcelDoes(t *testing.T) {
	t.Parallel()
	for code, want := range map[string]string{
		`yyyy"年"m"月"d"日"\ h:mm`: "2024年3月5日 14:06", `m月d日 aaaa`: "3月5日 星期二", `yyyy\-mm`: "2024-03", `mm:ss`: "06:00",
		`[$-F800]dddd\,\ mmmm\ dd\,\ yyyy`: "2024年3月5日", `d-mmm-yy;@`: "5-Mar-24",
	} {
		if v := read(code, 45356.5875); v.Shown != want || v.At.Format("2006-01-02 15:04") != "2024-03-05 14:06" {
			t.Errorf("%s: %+v", code, v)
		}
	}
	if v := new(Formats).Read(45352, 57); v.Shown != "2024年3月" || !v.Year || v.Day {
		t.Errorf("the built-in month: %+v", v)
	}
}

func TestAnyFormatKeepsTheExactNumber(t *testing.T) {
	t.Parallel()
	parts := strings.Fields(`0 # ? , . % ; \ " ! _ * @ [ ] [>5] [$ [h] E+ / General yyyy m d h s AM/PM 万 -`)
	rapid.Check(t, func(t *rapid.T) {
		code := strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 12).Draw(t, "code"), "")
		x := rapid.Float64Range(-1e12, 1e12).Draw(t, "number")
		if got, err := strconv.ParseFloat(read(code, x).Exact, 64); err != nil || math.Abs(got-x) > math.Abs(x)*1e-14 {
			t.Fatalf("%v became %v, %v", x, got, err)
		}
	})
}

// Serial numbers against the calendar, day by day over a century.
func TestSerialDays(t *testing.T) {
	t.Parallel()
	day := time.Date(1900, 3, 1, 0, 0, 0, 0, time.UTC)
	for n := 61; n < 61+365*150; n++ {
		got, ok := FromSerial(float64(n), false)
		if !ok || !got.Equal(day) {
			t.Fatalf("serial %d is %v, want %v", n, got, day)
		}
		day = day.AddDate(0, 0, 1)
	}
	for _, bad := range []float64{-1, 0, 1, 60, 2958466, math.NaN()} {
		if got, ok := FromSerial(bad, false); ok {
			t.Errorf("serial %v is %v", bad, got)
		}
	}
}

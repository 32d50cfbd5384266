package numerals

import "testing"

func TestParse(t *testing.T) {
	for text, want := range map[string]int64{
		"零": 0, "两": 2, "零五": 5, "十": 10, "十五": 15, "二十一": 21, "贰佰": 200, "壹佰零": 100, "一百〇一": 101, "一百十": 110,
		"一千零四十二": 1042, "壹萬零伍": 10_005, "十二万": 120_000, "一亿二千万": 120_000_000,
	} {
		if got, ok := Parse(text); !ok || got != want {
			t.Errorf("%s gives %d, %v; want %d", text, got, ok, want)
		}
	}
	for _, text := range []string{"", "一万二", "五百一", "二四", "十十", "二十三十", "万", "1万", "十五个"} {
		if got, ok := Parse(text); ok {
			t.Errorf("%q gives %d", text, got)
		}
	}
}

func TestCut(t *testing.T) {
	for _, c := range []struct {
		text  string
		value float64
		rest  string
	}{
		{"12,000.50元", 12000.5, "元"},
		{"1.2万", 12000, ""},
		{"一万二", 12000, ""},
		{"三万一次付清", 30000, "一次付清"},
		{"万一", 0, "万一"},
	} {
		if value, rest := Cut(c.text); value != c.value || rest != c.rest {
			t.Errorf("%s gives %v and %q", c.text, value, rest)
		}
	}
}

func TestReplaceDigits(t *testing.T) {
	if got := ReplaceDigits("二〇二四年十月"); got != "2024年十月" {
		t.Error(got)
	}
}

package domain_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
)

func TestSplitNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"电话13800001234，请回":                "13800001234",
		"１３８００００１２３４":                     "13800001234",
		"138-0000-1234":                   "13800001234",
		"0575-87012345或057587012345":      "87012345,87012345",
		"回电138 0000 1234，谢谢":              "13800001234",
		"138.0000.1234":                   "13800001234",
		"+86 138 0000 1234":               "13800001234",
		"0575 8701 2345转8012":             "87012345",
		"0575-87012345-8012":              "87012345",
		"(010)87012345 转 12":              "87012345",
		"+86 575 87012345":                "87012345",
		"400-812-3123":                    "4008123123",
		"330681 19900101 123x":            "33068119900101123X",
		"2026 138 0000 1234":              "13800001234",
		"12 13 14 15 16 17 18":            "",
		"330681109290，330681109002":       "",
		"1.5万元，3.25%，2026.3.12":           "",
		"身份证330681199001011234":           "330681199001011234",
		"旧证330681800101123，":              "330681800101123",
		"330681801301123，330681800132123": "",
		"990681800101123":                 "",
		"33068119900101123x。":             "33068119900101123X",
		"13800001234-13900005678":         "13800001234,13900005678",
		"2026-03-12 14:00，欠款120000元，第12组": "",
		"〔2026〕枫人调0012号":                  "",
		"":                                "",
	} {
		rest, got := domain.SplitNumbers(text)
		if strings.Join(got, ",") != want {
			t.Errorf("%q has %v, want %s", text, got, want)
		}
		if len([]rune(rest)) != len([]rune(text)) || want == "" && rest != text {
			t.Errorf("%q became %q", text, rest)
		}
		for _, n := range got {
			if strings.Contains(domain.NormalNumber(rest), n) {
				t.Errorf("%s still stands in %q", n, rest)
			}
		}
	}
}

func TestResemblance(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want int64
	}{
		{"村口路灯不亮", "村口路灯不亮了", 80}, {"村口路灯不亮", "村口，路灯 不亮", 100}, {"村口路灯不亮", "河道垃圾", 0}, {"路灯", "路灯", 100}, {"路灯", "灯路", 0}, {"", "", 0},
		{"。", "路灯", 0}, {"abc", "ABC", 100},
	} {
		if got := domain.Resemblance(c.a, c.b); got != c.want {
			t.Errorf("%q and %q: %d, want %d", c.a, c.b, got, c.want)
		}
	}
	long := strings.Repeat("一二三四五六七八九十", 300)
	if domain.Resemblance(long, long) != 100 || !slices.Contains([]int64{0}, domain.Resemblance(long, "甲乙丙")) {
		t.Error("long texts")
	}
}

func TestPhonesAsTheyAreWritten(t *testing.T) {
	for in, want := range map[string]string{
		"13800138000": "13800138000", "+86 138 0013 8000": "138 0013 8000", "8613800138000": "13800138000", "+8613800001111": "13800001111",
		"0575—87010000": "0575-87010000",
		"０５７５－８７０１００００": "0575-87010000", "0575-87010000转8012": "0575-87010000-8012", "400-812-3123": "400-812-3123",
		"+86 575 87010000": "0575 87010000", "12345": "12345", "138.0013.8000": "138-0013-8000", "tel:13800138000": "13800138000",
		"电话13800138000": "13800138000", "联系电话：138 0013 8000": "138 0013 8000", "0575 8701 0000 转 8012": "0575 8701 0000-8012",
		"4008123123转2": "4008123123-2", "87010000转8012": "87010000-8012", "(0575)87010000-12": "(0575)87010000-12",
		"86-13800138000": "13800138000", "\u202d13800138000\u202c": "13800138000", "138\u00a00013\u00a08000": "138 0013 8000",
		"（0575）87010000": "(0575)87010000",
	} {
		if got := domain.NormalPhone(in); got != want || !domain.ValidPhone(got) {
			t.Errorf("%s: %q %v, want %q", in, got, domain.ValidPhone(got), want)
		}
	}
	for _, wrong := range []string{"", "1380013800", "57587010000", "138001380001", "0575-87010000-123456", "13800138000-1"} {
		if domain.ValidPhone(domain.NormalPhone(wrong)) {
			t.Errorf("%q is taken", wrong)
		}
	}
}

func TestCreditCodes(t *testing.T) {
	for code, want := range map[string]bool{"91330681MA2BE1234X": false, "91350100M000100Y43": true, "91350100M000100Y44": false,
		"91350100m000100y43": true, "9135": false, "11010519491231002X": false} {
		if domain.ValidCreditCode(code) != want {
			t.Errorf("%s: %v", code, !want)
		}
	}
}

func TestNumbersAreSoughtHoweverTheyAreWritten(t *testing.T) {
	for text, want := range map[string]string{
		"138 0000 1234": "13800001234", "138.0000.1234 路灯": "13800001234 路灯", "tel:13800001234": "13800001234",
		"电话：138-0000-1234": "13800001234",
		"手机13800001234":    "13800001234", "0575-87012345转8012": "87012345", "87012345": "87012345", "010 8701 2345": "87012345",
		"033002400917": "033002400917", "012345678901": "012345678901", "0575123456": "0575123456",
		"枫桥 12 号":                "枫桥 12 号",
		"身份证号330681199001011234": "330681199001011234", "路灯电话亭": "路灯电话亭", "〔2026〕00012号": "〔2026〕00012号",
		"20240305000001":       "20240305000001",
		"+86 138 0000 3452 路灯": "13800003452 路灯", "2024 3 5": "2024 3 5", "枫事 222": "枫事 222", "008613800003452": "13800003452",
		"0575 8701 0000":          "87010000",
		"\u202d13800003452\u202c": "13800003452", "138\u00a00000\u00a03452": "13800003452", "33068119861380013800": "33068119861380013800",
	} {
		if got := domain.JoinNumbers(text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

// TestFaultsOfNumbersAreNamed: who typed a number wrong reads what is wrong with it,
// not only that it is.
func TestFaultsOfNumbersAreNamed(t *testing.T) {
	for _, c := range []struct{ number, want string }{
		{"11010519491231002", "现在是 17 位"},
		{"110105491231002", "15 位的旧身份证号"},
		{"110105 19491231 0021", "身份证号的校验位"},
		{"11010519491231002X（妻子）", "说明请写到备注"},
		{"91330681MA2BDWXR5Q", "统一社会信用代码的校验位"},
		{"9133O681MA2BDWXR5Q", "没有字母 I、O"},
		{"无", "没有就留空"},
	} {
		if s := domain.NormalNumber(c.number); domain.ValidIDCard(s) || domain.ValidCreditCode(s) ||
			!strings.Contains(domain.IDCardFault(s).ZH, c.want) {
			t.Errorf("%s: %s, want %s", c.number, domain.IDCardFault(s).ZH, c.want)
		}
	}
	for _, c := range []struct{ number, want string }{
		{"13800003452（妻子）", "说明（如“妻子”）"},
		{"138000034521", "现在是 12 位"},
		{"1380000345", "现在是 10 位"},
		{"13800003452 13900003452", "一格只写一个号码"},
		{"13800003452/660001", "一格只写一个号码"},
		{"13800003452 660001", "一格只写一个号码"},
		{"12", "手机 11 位"},
		{"无", "没有就留空"},
	} {
		if s := domain.NormalPhone(c.number); domain.ValidPhone(s) || !strings.Contains(domain.PhoneFault(s).ZH, c.want) {
			t.Errorf("%s: %s, want %s", c.number, domain.PhoneFault(s).ZH, c.want)
		}
	}
}

package numbers

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"
)

func terms(text string) string {
	var out []string
	for n := range All(text) {
		out = append(out, n.Term)
	}
	return strings.Join(out, " ")
}

var spellings = map[string]string{
	"12000":      "12000 12,000.00元 1.2万 1.20万元 1万2 1万2千 1万2000元 一万二 一万两千块 壹万贰仟元整 1.2w 赔了一万二的",
	"10500":      "一万零五百 壹万零伍佰圆 1.05万",
	"126000":     "12.6万元 十二万六 拾贰万陆仟元 壹拾贰万陆仟元",
	"30000":      "三万一次性付清 三万五天内付清 张三三万元",
	"300.55":     "叁佰元伍角伍分 300.55元",
	"50元":        "50元 五十块 伍拾元整",
	"227号":       "00227号 第二百二十七号",
	"8条":         "第八条 8条",
	"1010条":      "第一千零一十条 第一千零十条",
	"2018年9月17日": "2018年9月17日 2018年09月17号 二〇一八年九月十七日 二o一八年九月十七日 2018-09-17 2018/9/17 2018.9.17 20180917",
	"2018年10月":   "2018年10月 2018-10 二零一八年十月一次付清",
	"9月17日":      "9月17日 九月十七号 9月17",
	"2018.9":     "2018.9元",
	"":           "万一 千万不要 一条狗 一块地 十分 张三 老百姓 a12 330681199001011237",
}

func TestSpellingsHaveOneTerm(t *testing.T) {
	for want, texts := range spellings {
		for text := range strings.FieldsSeq(texts) {
			if got := terms(text); got != want {
				t.Errorf("%s gives %q, want %q", text, got, want)
			}
		}
	}
}

// inCapitals writes a sum as an agreement does.
func inCapitals(n int) string {
	for i, unit := range []int{1e8, 1e4, 1000, 100, 10} {
		if n < unit {
			continue
		}
		out := inCapitals(n/unit) + string([]rune("亿万仟佰拾")[i])
		if n %= unit; n > 0 && n < unit/10 {
			out += "零"
		}
		return out + inCapitals(n)
	}
	return strings.Split(",壹,贰,叁,肆,伍,陆,柒,捌,玖", ",")[n]
}

func TestAnySumInCapitals(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 8))
	for range 5000 {
		n := 1 + r.IntN(9)
		for range 2 + r.IntN(8) {
			n = n*10 + r.IntN(10)*r.IntN(2)
		}
		for _, text := range []string{"人民币" + inCapitals(n) + "元整", fmt.Sprintf("%d.%04d万元", n/1e4, n%1e4)} {
			if got := terms(text); got != strconv.Itoa(n) {
				t.Fatalf("%s gives %q, want %d", text, got, n)
			}
		}
	}
}

func FuzzAll(f *testing.F) {
	for _, texts := range spellings {
		f.Add(texts)
	}
	f.Fuzz(func(t *testing.T, text string) {
		done := 0
		for n := range All(text) {
			if n.Start < done || n.End <= n.Start || n.Term == "" || !utf8.ValidString(text[n.Start:n.End]) {
				t.Fatalf("%+v follows byte %d", n, done)
			}
			done = n.End
		}
	})
}

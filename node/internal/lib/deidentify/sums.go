package deidentify

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/numerals"
)

const (
	digitWord = `[一二两三四五六七八九壹贰叁参肆伍陆柒捌玖]`
	unitWord  = `[十拾百佰千仟万亿]`
	figures   = `(?:\d{1,3}(?:[, ]\d{3})+\b|\d+)(?:\.\d+)?`
	factor    = `(?:` + figures + `|` + digitWord + `(?:点[零一二三四五六七八九]+)?)`
	units     = `(?: ?[余多]?` + unitWord + `)`
	// withUnits matches 1.2万, 十二万 and 壹万零伍佰. Its group is what follows the last unit, as in 一万二.
	withUnits = `(?:[十拾]` + units + `*|` + factor + units + `+)(?:[零〇]?` + factor + units + `+)*([零〇]?` + factor + `)?`
	currency  = ` ?[余多]?(?:[元圆]|块钱?)(?:零?(?:\d|` + digitWord + `)[角毛](?:(?:\d|` + digitWord + `)分)?)?整?`

	mostYuan = 1e15
)

var (
	// numberLike has the groups: sign of the currency, number, end of the number, currency.
	numberLike = regexp.MustCompile(`约?((?:人民币|rmb|[¥￥]) ?)*(` + withUnits + `|` + figures + `|[〇零一二三四五六七八九]{4,})(` + currency + `)?`)
	// plainNumber drops separators and the words for "more than", and mends 参 for 叁.
	plainNumber = strings.NewReplacer(",", "", " ", "", "余", "", "多", "", "参", "叁")
	// spokenDecimal matches 一点五.
	spokenDecimal = regexp.MustCompile(`.点[零一二三四五六七八九]+`)
	// longDecimal matches more decimals than the parser takes. Rounding drops them anyway.
	longDecimal = regexp.MustCompile(`(\.\d{4})\d+`)

	moneyBefore = regexp.MustCompile(`(?:[赔偿付欠借还退款费金资租价额计礼]|损失|利息)[了给为:#]*$`)
	rangeAfter  = regexp.MustCompile(`^[-—~至到]` + figures + `元`)
	opensRepeat = regexp.MustCompile(`^ ?\((?:[大小]写[: ]*)?$`)
	// counted matches what shows that the number before it is no money.
	counted = regexp.MustCompile(`^(?:[余多]?(?:[年月日号室天个次期笔人户斤克吨亩米株棵只头羽尾件箱袋度砖瓦幢栋弄组]|公[斤里顷]|[平立]方|单元|小时|[红青瓷地]砖)` +
		`|[-—/.: ]\d|[a-z%@])`)
	// roughly matches the start of 两三万 and 几十万, which say no more than a rounded sum does.
	roughly = regexp.MustCompile(`^(?:一两|[两二]三|三[四五]|四五|五六|六七|七八|八九|[几数]十)` + unitWord + `*$`)
)

// Rounded keeps two significant digits of a sum.
func Rounded(fen int64) int64 {
	step := int64(1)
	for fen/step >= 100 {
		step *= 10
	}
	return (fen + step/2) / step * step
}

// About writes a sum with two significant digits: 约1.2万元.
func About(fen int64) string {
	rounded, unit, name := float64(Rounded(fen)), 1e2, "元"
	switch {
	case rounded >= 1e10:
		unit, name = 1e10, "亿元"
	case rounded >= 1e6:
		unit, name = 1e6, "万元"
	}
	return "约" + strconv.FormatFloat(rounded/unit, 'f', -1, 64) + name
}

// fenOf reads a number of yuan that numberLike matched.
func fenOf(number string) int64 {
	number = spokenDecimal.ReplaceAllStringFunc(plainNumber.Replace(number), func(decimal string) string {
		return strings.Replace(numerals.ReplaceDigits(decimal), "点", ".", 1)
	})
	yuan, err := strconv.ParseFloat(numerals.ReplaceDigits(number), 64)
	if err != nil { // It has units.
		yuan, _ = numerals.Cut(longDecimal.ReplaceAllString(number, "$1"))
	}
	return int64(math.Round(100 * min(yuan, mostYuan)))
}

// repeats reports whether a sum only says the one before it again, in brackets: 壹万贰仟元整(12000元).
func repeats(text []rune, first, second found) bool {
	return first.instead == second.instead && first.to < second.from && second.to < len(text) && text[second.to] == ')' &&
		opensRepeat.MatchString(string(text[first.to:second.from]))
}

// Sums reads the sums of money that a text names, in figures or in Chinese numerals. They are in fen, without 角 and 分 in words.
func Sums(text string) (fen []int64) {
	runes := folded(text)
	for _, f := range sums(runes) {
		fen = append(fen, fenOf(numberLike.FindStringSubmatch(string(runes[f.from:f.to]))[2]))
	}
	return fen
}

// sums finds the sums of money in a folded text. One that names no currency is given none.
func sums(runes []rune) (out []found) {
	text := string(runes)
	bytes, at := 0, 0
	for _, m := range numberLike.FindAllStringSubmatchIndex(text, -1) {
		from := at + utf8.RuneCountInString(text[bytes:m[0]])
		bytes, at = m[0], from
		number, end, named := text[m[4]:m[5]], m[1], text[m[5]:m[1]]
		if named == "" && m[6] >= 0 && (counted.MatchString(text[end:]) || strings.Contains("两参陆", text[m[6]:m[7]])) {
			number, end = text[m[4]:m[6]], m[6] // 三万一次付清
		}
		fen, before, after := fenOf(number), string(runes[max(0, from-8):from]), text[end:]
		instead := About(fen)
		switch {
		case from > 0 && roughly.MatchString(string(runes[from-1])+number):
			continue
		case m[2] >= 0 || named != "" && !strings.HasSuffix(named, "块") || rangeAfter.MatchString(after):
		case fen < 100_00 || counted.MatchString(after):
			continue
		case named != "":
		case strings.ContainsAny(number, "万亿千仟") || fen < 1_000_000_00 && moneyBefore.MatchString(before):
			instead = strings.TrimSuffix(instead, "元")
		default:
			continue
		}
		sum := found{from, from + utf8.RuneCountInString(text[m[0]:end]), instead, true}
		if last := len(out) - 1; last >= 0 && repeats(runes, out[last], sum) {
			out[last].to = sum.to + len(")")
		} else {
			out = append(out, sum)
		}
	}
	return out
}

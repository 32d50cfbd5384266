package deidentify

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

const (
	numeral = `[〇零一二三四五六七八九十]`
	month   = `(\d{1,2}|` + numeral + `{1,2})月`
	day     = `(\d{1,2}|` + numeral + `{1,3})[日号]`
)

// forms are what can be told by its form alone. They read folded text, which has small letters and no full-width characters.
var forms = []struct {
	like    *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼][a-z][·• ]?[a-z0-9]{5,6}`), "某号牌"},
	{regexp.MustCompile(`[\w.+-]+@[\w-]+(\.[\w-]+)+`), "某邮箱"},
	{regexp.MustCompile(`(\d{2,4}|` + numeral + `{4}|今|去|前|当)年` + month + `(` + day + `)?`), "某年某月"},
	{regexp.MustCompile(`\d{4}[-/.]\d{1,2}[-/.]\d{1,2}`), "某年某月"},
	{regexp.MustCompile(month + day), "某月某日"},
	{regexp.MustCompile(`(\d{1,2}[:时点]\d{1,2}分?)`), "某时"},
	{regexp.MustCompile(`[(〔]?\d{4}[)〕][\p{Han}\d]{1,12}号`), "某号文书"},
	{regexp.MustCompile(`\d+[-—]\d+([-—]\d+)*(号|室)?`), "某号"},
	{regexp.MustCompile(`\d+(幢|栋|弄|组|单元|号楼|室|号)`), "某号"},
	{regexp.MustCompile(`\d[\d\s-]{5,}[\dx]`), "某号码"},
}

const (
	digitWords = `一二两三四五六七八九壹贰叁肆伍陆柒捌玖`
	currency   = `[余多]?(?:[元圆][整正]?|块钱)`
)

var (
	amountInFigures = regexp.MustCompile(`(\d+(?:,\d{3})*)(?:\.\d+)?([百千]?[万亿]?)` + currency)
	amountInWords   = regexp.MustCompile(`[` + digitWords + `十拾]([` + digitWords + `零]*[十拾百佰千仟万亿])+[` + digitWords + `零]*` + currency)
	unitZeros       = map[rune]int{'十': 1, '拾': 1, '百': 2, '佰': 2, '千': 3, '仟': 3, '万': 4, '亿': 8}
)

// zerosOf counts the zeros that the leading units of an amount stand for: 5 for 三十二万六千.
func zerosOf(amount string) (zeros int) {
	largest := 0
	for _, r := range amount {
		if n := unitZeros[r]; n > largest {
			zeros, largest = zeros+n, n
		}
	}
	return zeros
}

// about says an amount of so many digits so that nobody is known by it.
func about(digits int) string {
	words := []string{"若干元", "数元", "数十元", "数百元", "数千元", "数万元", "数十万元", "数百万元", "数千万元"}
	return words[min(digits, len(words)-1)]
}

// formed finds numbers, dates and amounts in a folded text.
func formed(runes []rune) (out []found) {
	text := string(runes)
	each := func(like *regexp.Regexp, instead func(match []int) string) {
		bytes, at := 0, 0
		for _, match := range like.FindAllStringSubmatchIndex(text, -1) {
			from := at + utf8.RuneCountInString(text[bytes:match[0]])
			bytes, at = match[1], from+utf8.RuneCountInString(text[match[0]:match[1]])
			out = append(out, found{from, at, instead(match), true})
		}
	}
	for _, f := range forms {
		each(f.like, func([]int) string { return f.instead })
	}
	each(amountInFigures, func(m []int) string {
		return about(len(strings.TrimLeft(strings.ReplaceAll(text[m[2]:m[3]], ",", ""), "0")) + zerosOf(text[m[4]:m[5]]))
	})
	each(amountInWords, func(m []int) string { return about(1 + zerosOf(text[m[0]:m[1]])) })
	return out
}

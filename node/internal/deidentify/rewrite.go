package deidentify

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// A text is rewritten in two ways. What the box knows of a case, names of its
// people and places, and what has a form, telephones, dates, amounts, is put in
// other words for certain. What may be a name or a place stands in other words
// too, and is marked, so that a person can bring back what is none.

// Piece is a stretch of the text.
type Piece struct {
	Text string `json:"text"`
	Was  string `json:"was,omitempty"`  // in the case, where Text stands for something else
	Sure bool   `json:"sure,omitempty"` // that it must go
}

// found is a place in a text that gets other words.
type found struct {
	from, to int // bytes
	instead  string
	sure     bool
}

// forms are what can be told by its form alone.
var forms = []struct {
	like    *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼][A-Z][·• ]?[A-Z0-9]{5,6}`), "某号牌"},
	{regexp.MustCompile(`[\w.+-]+@[\w-]+(\.[\w-]+)+`), "某邮箱"},
	{regexp.MustCompile(`(\d{2,4}|[〇零一二三四五六七八九]{4}|今|去|前|当)年(\d{1,2}|[一二三四五六七八九十]{1,2})月((\d{1,2}|[一二三四五六七八九十]{1,3})[日号])?`), "某年某月"},
	{regexp.MustCompile(`\d{4}[-/.]\d{1,2}[-/.]\d{1,2}`), "某年某月"},
	{regexp.MustCompile(`(\d{1,2}|[一二三四五六七八九十]{1,2})月(\d{1,2}|[一二三四五六七八九十]{1,3})[日号]`), "某月某日"},
	{regexp.MustCompile(`(\d{1,2}[:：时点]\d{1,2}分?)`), "某时"},
	{regexp.MustCompile(`[（(〔]?\d{4}[）)〕][\p{Han}\d]{1,12}号`), "某号文书"},
	{regexp.MustCompile(`\d+[-－—]\d+([-－—]\d+)*(号|室)?`), "某号"},
	{regexp.MustCompile(`\d+(幢|栋|弄|组|单元|号楼|室|号)`), "某号"},
	{regexp.MustCompile(`\d[\d\s-]{5,}[\dXx]`), "某号码"},
}

var amount = regexp.MustCompile(`(\d+(?:[,，]\d{3})*(?:\.\d+)?)(百|千|万|亿)?(余|多)?元`)

// about says an amount so that nobody is known by it.
func about(digits, unit string) string {
	whole, _, _ := strings.Cut(strings.NewReplacer(",", "", "，", "").Replace(digits), ".")
	size := len(strings.TrimLeft(whole, "0")) + map[string]int{"百": 2, "千": 3, "万": 4, "亿": 8}[unit]
	words := []string{"若干元", "数元", "数十元", "数百元", "数千元", "数万元", "数十万元", "数百万元", "数千万元"}
	return words[min(size, len(words)-1)]
}

// Rewrite puts a text in words that name nobody.
func Rewrite(text string, secrets []Secret) []Piece {
	all := slices.Concat(known(text, secrets), formed(text))
	rest := without(text, all)
	all = slices.Concat(all, rest.people(), rest.places())
	slices.SortStableFunc(all, func(x, y found) int {
		return cmp.Or(cmp.Compare(x.from, y.from), cmp.Compare(y.to, x.to))
	})
	out := []Piece{}
	at := 0
	for _, f := range joined(all) {
		if f.from > at {
			out = append(out, Piece{Text: text[at:f.from]})
		}
		out = append(out, Piece{Text: f.instead, Was: text[f.from:f.to], Sure: f.sure})
		at = f.to
	}
	if at < len(text) {
		out = append(out, Piece{Text: text[at:]})
	}
	return out
}

// joined makes one of those that overlap: nothing of either may stay. It reads as
// the first that is certain.
func joined(all []found) (out []found) {
	for _, f := range all {
		if last := len(out) - 1; last >= 0 && f.from < out[last].to {
			if f.sure && !out[last].sure {
				out[last].instead, out[last].sure = f.instead, true
			}
			out[last].to = max(out[last].to, f.to)
			continue
		}
		out = append(out, f)
	}
	return out
}

// known finds what the box knows, the longest words first.
func known(text string, secrets []Secret) (out []found) {
	taken := make([]bool, len(text))
	longest := slices.SortedStableFunc(slices.Values(secrets), func(x, y Secret) int { return cmp.Compare(len(y.Word), len(x.Word)) })
	for _, s := range longest {
		if utf8.RuneCountInString(s.Word) < 2 {
			continue
		}
		for from := 0; ; {
			at := strings.Index(text[from:], s.Word)
			if at < 0 {
				break
			}
			at += from
			from = at + len(s.Word)
			if taken[at] {
				continue
			}
			for i := at; i < from; i++ {
				taken[i] = true
			}
			out = append(out, found{at, from, s.Instead, true})
		}
	}
	return out
}

func formed(text string) (out []found) {
	for _, f := range forms {
		for _, at := range f.like.FindAllStringIndex(text, -1) {
			out = append(out, found{at[0], at[1], f.instead, true})
		}
	}
	for _, at := range amount.FindAllStringSubmatchIndex(text, -1) {
		unit := ""
		if at[4] >= 0 {
			unit = text[at[4]:at[5]]
		}
		out = append(out, found{at[0], at[1], about(text[at[2]:at[3]], unit), true})
	}
	return out
}

// Left finds the first secret that a text still has.
func Left(text string, secrets []Secret) (string, bool) {
	if all := known(text, secrets); len(all) > 0 {
		return text[all[0].from:all[0].to], true
	}
	return "", false
}

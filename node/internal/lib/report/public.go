package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// LeastPublic is the smallest figure that people outside read: behind a smaller one
// stand persons whom their neighbours know.
const LeastPublic = 5

// Counted is a group of cases with its name.
type Counted struct {
	Name  string
	Cases int64
}

// Publishable gives the groups that may be read outside, the largest first, and the sum
// of the others. None below LeastPublic can be read, nor found by subtraction; only
// where all of them together are fewer is the sum itself too small.
func Publishable(groups []Counted) (shown []Counted, rest int64) {
	shown = slices.Clone(groups)
	slices.SortStableFunc(shown, func(a, b Counted) int { return cmp.Compare(b.Cases, a.Cases) })
	for i := len(shown) - 1; i >= 0 && (shown[i].Cases < LeastPublic || rest > 0 && rest < LeastPublic); i-- {
		rest += shown[i].Cases
		shown = shown[:i]
	}
	return shown, rest
}

// ForPublic says a month in words that people outside may read.
func ForPublic(m Month, place string, accepted, agreed int64, types []Counted) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s，%s受理矛盾纠纷%s，调解成功%s。", m.Title(), place, casesOf(accepted), casesOf(agreed))
	shown, rest := Publishable(types)
	if len(shown) == 0 {
		return b.String()
	}
	b.WriteString("\n其中：")
	for i, g := range shown {
		if i > 0 {
			b.WriteString("，")
		}
		b.WriteString(g.Name + casesOf(g.Cases))
	}
	if rest > 0 {
		b.WriteString("，其他类型合计" + casesOf(rest))
	}
	return b.String() + "。"
}

func casesOf(n int64) string {
	if n > 0 && n < LeastPublic {
		return fmt.Sprintf("不足 %d 件", LeastPublic)
	}
	return fmt.Sprintf(" %d 件", n)
}

package catalog

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode/utf8"
)

// literals are texts of which every match of an expression contains one. Looking for them is far
// quicker than trying a long alternation at every character. Nil rules nothing out.
type literals []string

// prefilter holds literals by their first character, so that one pass over a text looks for all of them.
type prefilter map[rune]literals

func prefilterOf(expression *regexp.Regexp) (prefilter, error) {
	if expression == nil {
		return nil, nil
	}
	parsed, err := syntax.Parse(expression.String(), syntax.Perl)
	if err != nil {
		return nil, err
	}
	filter := prefilter{}
	for _, literal := range slices.Compact(slices.Sorted(slices.Values(required(parsed, "")))) {
		first, _ := utf8.DecodeRuneInString(literal)
		filter[first] = append(filter[first], literal)
	}
	return filter, nil
}

// required returns the literals of an expression. before is the literal that every match directly follows.
func required(re *syntax.Regexp, before string) (all literals) {
	switch re.Op {
	case syntax.OpLiteral:
		if re.Flags&syntax.FoldCase == 0 {
			return literals{before + string(re.Rune)}
		}
	case syntax.OpCharClass:
		const mostRunes = 32
		for i := 0; i < len(re.Rune); i += 2 {
			for r := re.Rune[i]; r <= re.Rune[i+1]; r++ {
				if all = append(all, before+string(r)); len(all) > mostRunes {
					return nil
				}
			}
		}
	case syntax.OpCapture:
		return required(re.Sub[0], before)
	case syntax.OpAlternate:
		for _, sub := range re.Sub {
			some := required(sub, before)
			if some == nil {
				return nil
			}
			all = append(all, some...)
		}
	case syntax.OpConcat:
		for _, sub := range re.Sub {
			some := required(sub, before)
			if some.shortest() > all.shortest() {
				all = some
			}
			if before = ""; sub.Op == syntax.OpLiteral && some != nil {
				before = some[0]
			}
		}
	}
	return all
}

func (l literals) shortest() int {
	if l == nil {
		return 0
	}
	return len(slices.MinFunc(l, func(a, b string) int { return len(a) - len(b) }))
}

// mayMatch is false only for a text in which the expression has no match.
func (f prefilter) mayMatch(text string) bool {
	for i, r := range text {
		for _, literal := range f[r] {
			if strings.HasPrefix(text[i:], literal) {
				return true
			}
		}
	}
	return len(f) == 0
}

package records

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// SeriesOf names what a sequence restarts for.
func SeriesOf(def *domain.Definition, org string, year int) string {
	series := []string{def.ID}
	for _, per := range def.Number.Per {
		if per == "year" {
			series = append(series, strconv.Itoa(year))
			continue
		}
		series = append(series, org)
	}
	return strings.Join(series, "|")
}

// FormatNumber fills {abbr}, {year}, {seq} and {seq:4}.
func FormatNumber(pattern, abbr string, year int, n int64) string {
	var out []byte
	for {
		before, rest, open := strings.Cut(pattern, "{")
		out = append(out, before...)
		if !open {
			return string(out)
		}
		part, after, _ := strings.Cut(rest, "}")
		switch name, width, _ := strings.Cut(part, ":"); name {
		case "abbr":
			out = append(out, abbr...)
		case "year":
			out = strconv.AppendInt(out, int64(year), 10)
		case "seq":
			least, _ := strconv.Atoi(width) // none is written as it is
			out = fmt.Appendf(out, "%0*d", least, n)
		}
		pattern = after
	}
}

// OtherNumbers returns the numbers that a matter has had beside its own. They include those that a late step gave it,
// whatever became of that step, because somebody may have been told them.
func OtherNumbers(r *domain.Record) []string {
	numbers := slices.Clip(r.Aliases)
	for _, l := range r.Late {
		if n := Text(l.Open[domain.InNumber]); n != "" && n != r.Number && !slices.Contains(numbers, n) {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// FoldNumber is the form in which case numbers are found: any bracket
// style, full or half width.
func FoldNumber(n string) string {
	out := make([]rune, 0, len(n))
	for _, r := range n {
		switch {
		case r >= '！' && r <= '～':
			r = r - '！' + '!'
		}
		switch r {
		case '〔', '〕', '[', ']', '(', ')', '【', '】', '［', '］', ' ', '　':
			continue
		}
		out = append(out, r)
	}
	return string(out)
}

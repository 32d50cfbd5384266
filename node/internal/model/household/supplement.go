package household

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// morePeople ends the name of a line for the people by whom a listed household has grown.
	morePeople = "(增加的人)"
	listSize   = 8000 // characters
)

// notOfName matches what may change in the cell of a name without making it another household: spaces and telephone numbers.
var notOfName = regexp.MustCompile(`\d[\d-]{6,}\d|\d{7}|\s`)

func identity(r Row) string {
	return notOfName.ReplaceAllString(strings.TrimSuffix(r.Name, morePeople), "")
}

// Supplement returns the text of a list with the people whom a zone's register has and its lists lack, or "" if there are none.
// What does not fit into one list is left for the next.
func Supplement(register string, lists []string) string {
	wanted := Format(Households(register))
	if slices.Contains(lists, wanted) {
		return ""
	}
	var listed []Row
	for _, text := range lists {
		if slices.ContainsFunc(Parse(text), func(r Row) bool { return r.Skipped }) { // A stored list may hold the headings too.
			text = Format(Households(text))
		}
		listed = append(listed, ParseList(text)...)
	}
	rows := missing(ParseList(wanted), listed)
	for len(rows) > 1 && utf8.RuneCountInString(Format(rows)) > listSize {
		rows = rows[:len(rows)/2]
	}
	text := Format(rows)
	if slices.Contains(lists, text) && Format(missing(ParseList(wanted), append(listed, ParseList(text)...))) == text {
		return "" // A line that reads back under another name is listed only once.
	}
	return text
}

// missing returns the wanted households that are not listed, and a line for each that has grown.
func missing(wanted, listed []Row) (rows []Row) {
	lines, added := map[string][]Row{}, map[string]int64{}
	for _, r := range listed {
		if who := identity(r); strings.HasSuffix(r.Name, morePeople) {
			added[who] += r.Listed
		} else {
			lines[who] = append(lines[who], r)
		}
	}
	for _, alike := range []func(a, b Row) bool{ // Households of one name are paired with the most alike first.
		func(a, b Row) bool { return a == b },
		func(a, b Row) bool { return a.Remark == b.Remark },
		func(a, b Row) bool { return a.Listed == b.Listed },
		func(Row, Row) bool { return true },
	} {
		var unpaired []Row
		for _, r := range wanted {
			who := identity(r)
			i := slices.IndexFunc(lines[who], func(line Row) bool { return alike(r, line) })
			if i < 0 {
				unpaired = append(unpaired, r)
				continue
			}
			grown := max(r.Listed-lines[who][i].Listed, 0)
			if more := grown - added[who]; more > 0 {
				rows = append(rows, Row{Name: r.Name + morePeople, Listed: more, Remark: join([]string{fmt.Sprintf("全户%d人", r.Listed), r.Remark})})
			}
			lines[who], added[who] = slices.Delete(lines[who], i, i+1), max(added[who]-grown, 0)
		}
		wanted = unpaired
	}
	return append(wanted, rows...)
}

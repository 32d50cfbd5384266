package holidays

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// Notice is what a pasted text says about a year.
type Notice struct {
	Year    int
	Paper   string   // its number, such as 国办发明电〔2025〕7号
	Days    []string // as the lines of a calendar record
	Skipped []Skipped
	Missing []string // the statutory holidays for which it gave no day off
}

// Skipped is a sentence of which no day was taken.
type Skipped struct {
	Sentence string
	Why      Reason
}

// Reason says why a sentence was skipped.
type Reason string

// The reasons.
const (
	Unclear      Reason = "unclear"
	NoSuchDay    Reason = "date"
	WrongWeekday Reason = "weekday"
	WrongCount   Reason = "count"
	Contradicts  Reason = "contradicts"
)

const (
	off, work      = "off", "work"
	longestHoliday = 20 // days

	namePattern = `(?:元旦|春节|清明|劳动|端午|中秋|国庆)节?`
	datePattern = `(?:(\d{4})年)?(?:(\d{1,2})月)?(\d{1,2})[日号](\([^()]*\))?`
)

var (
	names = []string{"元旦", "春节", "清明", "劳动", "端午", "中秋", "国庆"}

	titleYear = regexp.MustCompile(`(20\d\d)年(?:部分)?(?:节假日|放假|` + namePattern + `)`)
	paper     = regexp.MustCompile(`国办发(?:明电)?[〔\[【(]\d{4}[〕\]】)]\d{1,3}号`)
	// A heading ends in a colon, or stands directly before its first date.
	heading = regexp.MustCompile(`(?:[一二三四五六七八九十\d][、.]|\([一二三四五六七八九十\d]\))?(` +
		namePattern + `(?:[、和与]?` + namePattern + `)*)(?::|(\d+[年月]))`)
	signature  = regexp.MustCompile(`国务院办公厅\d{4}年\d+月\d+日.*`)
	shortRange = regexp.MustCompile(`(月\d{1,2})([至到~—–、-])`)
	token      = regexp.MustCompile(datePattern + `|共(\d+)天|[至到~—–-]|放假|补休|补假|上班|补班|周末连休`)
	weekday    = regexp.MustCompile(`(?:星期|周)([日一二三四五六])`)
	dated      = regexp.MustCompile(`\d|[一二三四五六七八九十]月`)
	arranges   = regexp.MustCompile(`\d[日号](?:\([^()]*\))?(?:放假|上班)`)
	qualified  = regexp.MustCompile(`不放假|不上班|不补|不再|调至|调到|半天|上午|下午|鼓励|取消`)
)

// ReadNotice reads the State Council's notice as people copy it from a page or a PDF file. The year applies if the text names none.
// A sentence counts whole or not at all, and only if its weekdays and its number of days fit its dates.
func ReadNotice(text string, year int) Notice {
	text = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.In(r, unicode.C) || r == '*' {
			return -1
		}
		return r
	}, norm.NFKC.String(text))
	if found := titleYear.FindStringSubmatch(text); found != nil {
		year = number(found[1])
	}
	r := reader{Notice: Notice{Year: year, Paper: paper.FindString(text)}, days: map[clock.Day]string{}}
	name, from := "", 0
	for _, at := range heading.FindAllStringSubmatchIndex(text, -1) {
		r.section(name, text[from:at[0]])
		if name, from = text[at[2]:at[3]], at[1]; at[4] >= 0 {
			from = at[4]
		}
	}
	r.section(name, text[from:])
	r.Days = linesOf(r.days)
	for _, name := range names {
		if !slices.ContainsFunc(r.Days, func(line string) bool { return strings.Contains(line, off) && strings.Contains(line, name) }) {
			r.Missing = append(r.Missing, name)
		}
	}
	return r.Notice
}

// Replaces reports whether a line of the calendar belongs to a holiday that the notice arranges.
func (n Notice) Replaces(line string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.Contains(line, name) && !slices.Contains(n.Missing, name) })
}

type reader struct {
	Notice
	days  map[clock.Day]string
	month int // of the last date, for a date that leaves it out
}

// section reads what stands under a holiday's name. The preamble has no name.
func (r *reader) section(name, text string) {
	r.month = 0
	for _, s := range strings.FieldsFunc(signature.ReplaceAllString(text, ""), func(c rune) bool { return c == '。' || c == ';' }) {
		var why Reason
		if name == "" && arranges.MatchString(s) {
			why = Unclear
		} else if name != "" && dated.MatchString(s) {
			why = r.sentence(name, shortRange.ReplaceAllString(s, "${1}日$2"))
		}
		if why != "" {
			r.Skipped = append(r.Skipped, Skipped{s, why})
		}
	}
}

// sentence takes the days of one sentence, or says why it cannot. Dates wait for the verb that follows them.
func (r *reader) sentence(name, s string) Reason {
	var waiting []clock.Day
	said := map[string][]clock.Day{}
	spans, count := false, 0
	for _, t := range token.FindAllStringSubmatch(s, -1) {
		switch {
		case t[3] != "":
			last, why := r.date(name, t)
			if why != "" {
				return why
			}
			first := last
			if spans {
				first, spans = waiting[len(waiting)-1]+1, false
			}
			if last < first || last-first > longestHoliday {
				return NoSuchDay
			}
			for d := first; d <= last; d++ {
				waiting = append(waiting, d)
			}
		case t[5] != "":
			count = number(t[5])
		case t[0] == "周末连休":
			said[off] = withWeekend(said[off])
		case strings.ContainsAny(t[0], "假休班") && spans:
			return Unclear
		case strings.ContainsAny(t[0], "假休"):
			said[off], waiting = append(said[off], waiting...), nil
		case strings.Contains(t[0], "班"):
			said[work], waiting = append(said[work], waiting...), nil
		default:
			spans = len(waiting) > 0
		}
	}
	switch {
	case len(waiting) > 0, len(said[off])+len(said[work]) == 0, qualified.MatchString(s):
		return Unclear
	case count != 0 && count != len(said[off]):
		return WrongCount
	}
	return r.take(name, said)
}

func (r *reader) take(name string, said map[string][]clock.Day) Reason {
	days := maps.Clone(r.days)
	for kind, list := range said {
		for _, d := range list {
			if days[d] != "" && !strings.HasPrefix(days[d], kind) {
				return Contradicts
			}
			days[d] = cmp.Or(days[d], kind+" "+name)
		}
	}
	r.days = days
	return ""
}

// date reads a match of datePattern. A December under New Year's Day is that of the year before.
func (r *reader) date(name string, t []string) (clock.Day, Reason) {
	year := r.Year
	if r.month = cmp.Or(number(t[2]), r.month); r.month == 12 && strings.Contains(name, "元旦") {
		year--
	}
	d := dayOf(year, r.month, number(t[3]))
	if _, month, _ := d.Date(); int(month) != r.month || t[1] != "" && number(t[1]) != year {
		return 0, NoSuchDay
	}
	named := weekday.FindStringSubmatch(strings.ReplaceAll(t[4], "天", "日"))
	if named != nil && named[1] != string([]rune("日一二三四五六")[weekdayOf(d)]) {
		return 0, WrongWeekday
	}
	return d, ""
}

// withWeekend adds the weekend that touches some days off.
func withWeekend(days []clock.Day) []clock.Day {
	for len(days) > 0 && isWeekend(days[0]-1) {
		days = slices.Insert(days, 0, days[0]-1)
	}
	for len(days) > 0 && isWeekend(days[len(days)-1]+1) {
		days = append(days, days[len(days)-1]+1)
	}
	return days
}

// number reads the digits that a pattern has matched. A part that was left out is 0.
func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

func linesOf(days map[clock.Day]string) []string {
	lines := []string{}
	for _, d := range slices.Sorted(maps.Keys(days)) {
		lines = append(lines, d.String()+" "+days[d])
	}
	return lines
}

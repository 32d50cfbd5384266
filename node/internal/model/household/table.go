package household

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Row is one line of a typed or pasted table of households.
type Row struct {
	Line         int // in the text, from 1
	Name, Remark string
	Listed       int64
	Skipped      bool   // it is a title, the headings or a total
	Doubt        string // why the number of people is not known
}

// The doubts about a row.
const (
	NoCount = "no_count"
	Unclear = "unclear_count"
)

// largest is the most people that a bare number is believed to mean. A higher one is more often an age.
const largest = 20

var (
	countCell    = regexp.MustCompile(`^(\d{1,3})(?:\.0+)? ?([人口])?(?: (.*))?$`)
	countInName  = regexp.MustCompile(`^(.+?) (\d{1,3} ?[人口](?: .*)?)$`)
	totalCell    = regexp.MustCompile(`(?i)^([合总小共] ?计|(sub)?total)([ :\d]|$)`)
	needlessCell = regexp.MustCompile(`(?i)^(序号|no\.?|#)$|身份证|证件号`) // These columns do not go to the phones.
	nameCell     = regexp.MustCompile(`(?i)姓名|户主|住户|门牌|住址|地址|name|house|address`)
	otherCell    = regexp.MustCompile(`(?i)电话|手机|年龄|性别|责任|联系|phone`)
	// building ends the name of a place where many people live, whose number is no age.
	building = regexp.MustCompile(`([院校厂场寺庙幢栋组村店馆棚]|[小中]学|幼儿园|工地|宿舍|公司|民宿|中心|小区|公寓|号楼)$`)
	// countHeadings has the most exact heading first.
	countHeadings = []*regexp.Regexp{
		regexp.MustCompile(`^[需应]?转移人[数口]数?(\(.*\))?$`),
		regexp.MustCompile(`^(常住|在家|实住|居住)人[数口]数?(\(.*\))?$`),
		regexp.MustCompile(`(?i)^((家庭|户籍|户内|总|受威胁)?人[数口]数?|people|persons|residents)(\(.*\))?$`),
	}
)

// Parse reads a table with or without headings. It returns a row for each line that is not blank, and never guesses a number.
func Parse(text string) (rows []Row) {
	var head headings
	for i, line := range linesOf(text) {
		cells, separator := split(line)
		whole := join(cells)
		if whole == "" {
			continue
		}
		var row Row
		if found, ok := headingsOf(cells, separator); ok {
			if head.cells == nil {
				skipTitles(rows)
			}
			head, row = found, Row{Name: whole, Skipped: true}
		} else if totalCell.MatchString(whole) {
			row = Row{Name: whole, Skipped: true}
		} else if head.cells != nil && separator == head.separator {
			row = head.read(cells)
		} else {
			row = readBare(cells)
		}
		row.Line = i + 1
		rows = append(rows, row)
	}
	return rows
}

// Households returns the rows of a table that are households.
func Households(text string) []Row {
	return slices.DeleteFunc(Parse(text), func(r Row) bool { return r.Skipped })
}

// Format writes the text of a list. It has one line for each household.
func Format(rows []Row) string {
	lines := make([]string, len(rows))
	plain := strings.NewReplacer(",", " ", "、", " ", `"`, "")
	for i, r := range rows {
		for _, unit := range []string{"", "人"} { // The shorter form keeps a full register within the size of a list.
			lines[i] = strings.TrimSuffix(fmt.Sprintf("%s,%d%s,%s", plain.Replace(r.Name), r.Listed, unit, plain.Replace(r.Remark)), ",")
			if ParseList(lines[i])[0].Doubt == "" {
				break
			}
		}
	}
	return strings.Join(lines, "\n")
}

// ParseList reads the text of a list. Observations name lines by their place, so it skips none but blank ones.
func ParseList(text string) (rows []Row) {
	for _, line := range linesOf(text) {
		if strings.TrimSpace(line) != "" {
			cells, _ := split(line)
			rows = append(rows, readBare(cells))
		}
	}
	return rows
}

func linesOf(text string) []string {
	return strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n", "\ufeff", "", "\u200b", "").Replace(norm.NFKC.String(text)), "\n")
}

// split returns the cells of a line and what separates them, which is 0 for a line of one cell.
func split(line string) (cells []string, separator rune) {
	cells = []string{line}
	for _, candidate := range "\t,;|、" {
		if !strings.ContainsRune(line, candidate) {
			continue
		}
		reader := csv.NewReader(strings.NewReader(line))
		reader.Comma, reader.LazyQuotes = candidate, true
		if read, err := reader.Read(); err == nil && len(read) > 1 {
			cells, separator = read, candidate
			break
		}
	}
	for i := range cells {
		cells[i] = join(cells[i : i+1])
	}
	return cells, separator
}

func join(cells []string) string { return strings.Join(strings.Fields(strings.Join(cells, " ")), " ") }

func skipTitles(rows []Row) {
	for i := range rows {
		if rows[i].Doubt == NoCount {
			rows[i].Doubt, rows[i].Skipped = "", true
		}
	}
}

// headings say which column has the number of people. That is -1 if none or two claim it.
type headings struct {
	cells     []string
	separator rune
	count     int
}

func headingsOf(cells []string, separator rune) (headings, bool) {
	if separator == 0 {
		cells = strings.Fields(cells[0])
	}
	if len(cells) < 2 || slices.ContainsFunc(cells, countCell.MatchString) {
		return headings{}, false
	}
	for _, heading := range countHeadings {
		if at := slices.IndexFunc(cells, heading.MatchString); at >= 0 {
			if slices.ContainsFunc(cells[at+1:], heading.MatchString) {
				at = -1
			}
			return headings{cells, separator, at}, true
		}
	}
	return headings{cells, separator, -1}, slices.ContainsFunc(cells, func(c string) bool { return c == "姓名" || c == "年龄" })
}

func (h headings) read(cells []string) Row {
	if h.separator == 0 {
		if len(strings.Fields(cells[0])) != len(h.cells) {
			return readBare(cells)
		}
		cells = strings.Fields(cells[0])
	}
	if h.count < 0 || len(cells) > len(h.cells) && (h.separator == '\t' || join(cells[len(h.cells):]) != "") {
		return Row{Name: join(cells), Doubt: Unclear}
	}
	if h.count >= len(cells) || !countCell.MatchString(cells[h.count]) {
		return Row{Name: join(cells), Doubt: NoCount}
	}
	var name, remark []string
	people, _, rest := countOf(cells[h.count])
	for i, cell := range cells[:min(len(cells), len(h.cells))] {
		switch heading := h.cells[i]; {
		case i == h.count:
			remark = append(remark, rest)
		case needlessCell.MatchString(heading):
		case nameCell.MatchString(heading) && !otherCell.MatchString(heading):
			name = append(name, cell)
		default:
			remark = append(remark, cell)
		}
	}
	if join(name) == "" {
		name, remark = remark, nil
	}
	return Row{Name: cmp.Or(join(name), join(cells)), Remark: join(remark), Listed: people}
}

func countOf(cell string) (people int64, hasUnit bool, rest string) {
	m := countCell.FindStringSubmatch(cell)
	people, _ = strconv.ParseInt(m[1], 10, 64) // These are digits.
	return people, m[2] != "", m[3]
}

// readBare reads a line without headings, such as "12号 楼某某,3,138…". The name is all that stands before the number of people.
func readBare(typed []string) Row {
	var cells []string
	for cell := range strings.FieldsFuncSeq(strings.Join(typed, ","), func(r rune) bool { return r == ',' || r == '、' }) {
		if cell = strings.TrimSpace(cell); cell != "" {
			cells = append(cells, cell)
		}
	}
	if len(cells) > 0 {
		if m := countInName.FindStringSubmatch(cells[0]); m != nil {
			cells = append(m[1:], cells[1:]...)
		}
	}
	at, doubt := findCount(cells)
	if doubt != "" {
		return Row{Name: join(cells), Doubt: doubt}
	}
	people, _, rest := countOf(cells[at])
	return Row{Name: join(cells[:at]), Remark: join(append([]string{rest}, cells[at+1:]...)), Listed: people}
}

// findCount returns the cell with the number of people, unless that could as well be an age or the number of a house.
func findCount(cells []string) (at int, doubt string) {
	numbers, likely := 0, false
	hasWords := func(cells []string) bool { return strings.ContainsFunc(join(cells), unicode.IsLetter) }
	for i := 1; i < len(cells); i++ {
		if !countCell.MatchString(cells[i]) {
			continue
		}
		people, hasUnit, rest := countOf(cells[i])
		if hasUnit && !likely {
			return i, ""
		}
		if likely && !hasUnit && people > largest && rest != "" { // It begins a telephone number with spaces.
			continue
		}
		at, numbers = i, numbers+1
		fits := people <= largest || building.MatchString(cells[i-1])
		likely = likely || fits && cells[i-1] != "男" && cells[i-1] != "女" && (hasWords(cells[:i]) || !hasWords(cells[i:]))
	}
	switch {
	case numbers == 0:
		return 0, NoCount
	case numbers > 1 || !likely:
		return 0, Unclear
	}
	return at, ""
}

package lists

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// An office's sheet often holds a second list: that of villages or stations names whom to call, and that of staff names
// the stations. Each is rearranged into a table of its own, and imported under the right that it needs.

var (
	// personHeading names a post whose holder the column has: 村书记, 负责人及电话, 联村领导/姓名.
	personHeading = regexp.MustCompile(`^(.*(?:书记|支书|主任|文书|负责人|联系人|所长|站长|[联驻包]村干部)|` + liaisonWords + `)(?:/?姓名)?(?:[及和、/].+)?$`)
	phoneHeading  = regexp.MustCompile(`电话|手机|联系方式|长号`)
	unitsOwnPhone = regexp.MustCompile(`办公|值班|村委|座机|固定|公开|短号`)
	withNumber    = regexp.MustCompile(`^(\D+?)[(:,\s]*(\d[\d\s-]{5,}\d)\)?$`)
	betweenPeople = regexp.MustCompile(`[、,;/]|\n`)
	inBrackets    = regexp.MustCompile(`\(.*?\)`)
	vacant        = regexp.MustCompile(`^(暂?[无缺]|空缺|待定|[-—/]*)$`)
	sideHeading   = regexp.MustCompile(`^(备注|说明|星期|性别|出生年月|政治面貌|学历|短号|片区|工作片|.*地[点址]|.*分工|.*职责|办公电话|)$`)
	stationName   = regexp.MustCompile(`(办|所|站|队|室|科|股|局|院|庭|中心|调委会|调解委员会)$`)
)

// officeHeadings help to find the header of such a sheet, whichever of its lists is read.
var officeHeadings = sheet.Field{Synonyms: slices.Concat(villageHeadings, stationHeadings,
	[]string{"姓名", "职务", "书记", "村书记", "支部书记", "党支部书记", "村主任", "联村领导", "负责人", "手机", "联系电话"})}

// personColumn is a column of names, with that of their telephones or -1.
type personColumn struct {
	post        string
	name, phone int
}

func plainHeading(heading string) string {
	return inBrackets.ReplaceAllString(strings.Join(strings.Fields(width.Fold.String(heading)), ""), "")
}

func isMobile(heading string) bool {
	return strings.Contains(heading, "手机") || strings.Contains(heading, "长号")
}

// personColumns finds the people in a sheet of units. A telephone is theirs if its heading says so, or if it follows their name.
// A mobile number is a person's also further on, and goes before any other.
func personColumns(header []string) (people []personColumn) {
	for i, heading := range header {
		heading = plainHeading(heading)
		m := personHeading.FindStringSubmatch(heading)
		if m != nil && !phoneHeading.MatchString(heading[strings.LastIndexByte(heading, '/')+1:]) ||
			m != nil && !slices.ContainsFunc(people, func(p personColumn) bool { return p.post == m[1] }) {
			people = append(people, personColumn{m[1], i, -1})
		}
	}
	for i, heading := range header {
		heading = plainHeading(heading)
		isName := slices.ContainsFunc(people, func(p personColumn) bool { return p.name == i })
		if isName || !phoneHeading.MatchString(heading) || unitsOwnPhone.MatchString(heading) {
			continue
		}
		whose := strings.Trim(heading[:phoneHeading.FindStringIndex(heading)[0]], "/联系的")
		for at := range people {
			p, mobile := &people[at], isMobile(heading)
			lastBefore := p.name < i && (at+1 == len(people) || people[at+1].name > i)
			follows := whose == "" && (p.name == i-1 || mobile && lastBefore)
			free := p.phone < 0 || mobile && !isMobile(header[p.phone])
			if free && (follows || whose != "" && strings.Contains(p.post, whose)) {
				p.phone = i
				break
			}
		}
	}
	return people
}

// namesContact reports whether a column of a list of units belongs to its contacts.
func (l *List) namesContact(header []string, column int) bool {
	return (l.id == ListVillages || l.id == ListStations) &&
		slices.ContainsFunc(personColumns(header), func(p personColumn) bool { return p.name == column || p.phone == column })
}

// contactRows turns a sheet of units into a table with a row for each person in it. Any other table stays, and gets no note.
func contactRows(t *sheet.Table, people *List) (*sheet.Table, []domain.Text, error) {
	columns, m := personColumns(t.Header), sheet.Guess(t.Header, people.Fields)
	name := slices.Index(m, "name")
	units := []sheet.Field{{Key: "unit", Synonyms: slices.Concat(villageHeadings, stationHeadings)}}
	unit := slices.Index(sheet.Guess(t.Header, units), "unit")
	if unit < 0 || columns == nil || name >= 0 && !slices.ContainsFunc(columns, func(p personColumn) bool { return p.name == name }) {
		return t, nil, nil
	}
	var rows []sheet.Row
	for r, err := range t.Rows() {
		if err != nil {
			return nil, nil, err
		}
		place := withoutSpacing(r.Cells[unit].Text)
		if named := otherName.FindStringSubmatch(place); named != nil {
			place = named[1]
		}
		for _, column := range columns {
			for _, p := range column.read(r) {
				rows = append(rows, sheet.Row{Number: r.Number, Sheet: r.Sheet, Hidden: r.Hidden,
					Cells: []sheet.Cell{{Text: p.name}, {Text: column.post}, {Text: place}, {Text: p.phone}}})
			}
		}
	}
	note := domain.Text{ZH: "从村或站所的表里读出了联系人，每人一行", EN: "These are the contacts in a sheet of villages or stations, one to a row."}
	return t.Rearranged([]string{"姓名", "职务", "单位", "手机"}, rows), []domain.Text{note}, nil
}

// read returns the people of a cell. A number behind a name, or on the next line, is theirs.
func (c personColumn) read(r sheet.Row) (people []person) {
	parts := func(column int) []string {
		text := width.Fold.String(strings.ReplaceAll(r.Cells[column].Text, "、", ","))
		return betweenPeople.Split(sheet.WithoutShortNumbers(text), -1)
	}
	for _, part := range parts(c.name) {
		part = strings.TrimSpace(part)
		if m := withNumber.FindStringSubmatch(part); m != nil {
			people = append(people, person{name: plainHeading(m[1]), phone: m[2]})
		} else if len(people) > 0 && domain.ValidPhone(part) {
			people[len(people)-1].phone = part
		} else if name := plainHeading(part); !vacant.MatchString(name) {
			people = append(people, person{name: name})
		}
	}
	if c.phone < 0 || len(people) == 0 {
		return people
	}
	phones := parts(c.phone)
	if len(phones) != len(people) { // The trial refuses a cell with several numbers, and says so.
		phones = []string{r.Cells[c.phone].Text}
	}
	for i, phone := range phones {
		people[i].phone = cmp.Or(people[i].phone, phone)
	}
	return people
}

// stationRows turns a sheet of staff with posts into a table of the stations that it names. Any other table stays, and gets no note.
func stationRows(t *sheet.Table, people *List) (*sheet.Table, []domain.Text, error) {
	m := sheet.Guess(t.Header, people.Fields)
	name, unit := slices.Index(m, "name"), slices.Index(m, columnUnit)
	if name < 0 || unit < 0 || !slices.Contains(m, fieldPost) || slices.Contains(m, columnRole) ||
		personHeading.MatchString(plainHeading(t.Header[name])) {
		return t, nil, nil
	}
	var rows []sheet.Row
	met := map[string]bool{}
	for r, err := range t.Rows() {
		if err != nil {
			return nil, nil, err
		}
		for _, office := range betweenPeople.Split(r.Cells[unit].Text, -1) {
			office = withoutSpacing(office)
			if !met[office] && stationName.MatchString(plainHeading(office)) && !townshipItself.MatchString(office) {
				met[office], rows = true, append(rows, sheet.Row{Number: r.Number, Sheet: r.Sheet, Cells: []sheet.Cell{{Text: office}}})
			}
		}
	}
	note := domain.Text{ZH: "从人员表里读出了站所，本机已有的不再添加",
		EN: "These are the stations that a sheet of staff names. Those that the box has are left out."}
	return t.Rearranged([]string{"名称"}, rows), []domain.Text{note}, nil
}

// secondList names the other list that a sheet may hold.
var secondList = map[string]string{ListVillages: ListPeople, ListStations: ListPeople, ListPeople: ListStations}

// isSecond reports whether a job reads such a list.
func (j *ImportJob) isSecond() bool { return j.layout != nil && secondList[j.list.id] != "" }

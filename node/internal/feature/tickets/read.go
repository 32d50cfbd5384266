package tickets

import (
	"cmp"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// ticket is one row of a source.
type ticket struct {
	row   int
	sheet string
	text  map[string]string // by the keys of fields
	// heading is the column that a key's text comes from.
	heading map[string]string
	at, due int64
	period  period // a deadline that counts from the ticket's beginning
	// level and state are what its words of urgency and state mean; "" where it has none that is understood.
	level, state    string
	unknownUrgency  string // the word, if it is not understood
	village, tenant string
	villageGuessed  bool               // from its words, since no column names one that is known
	more            []remark           // what no field has
	wrapped         string             // its number as the cell has it, such as ="123"
	aside           sheet.Aside        // why its row is no ticket
	wrong           *sheet.CellError   // it cannot be taken
	warnings        []*sheet.CellError // it is taken, but somebody should check it
	doubts          []TicketDoubt      // what was not understood
	// runningNumber: its number looks like that of a row, which another ticket has tomorrow.
	runningNumber bool
	// stateKept: its matter would have been ended or reopened, but the rules in force have no step for that.
	stateKept bool
}

// remark is a value that goes into a note.
type remark struct {
	heading, value string
	private        bool // it may say who the caller is
}

func (r remark) line() string { return r.heading + "：" + r.value }

func (t *ticket) keep(heading, value string) {
	t.more = append(t.more, remark{heading, value, personalHeading.MatchString(heading) || domain.MaskText(value) != value})
}

// reader turns the rows of one source into tickets, and collects what it does not understand.
type reader struct {
	system   *integration.System
	meanings map[string]string // of the source's own words, by wordKey
	now      time.Time
	calendar *clock.Calendar
	locate   func(t *ticket, code string) // finds its village; code is the one that somebody named for its word
	doubts   doubts
	skipped  []int // rows that are totals, remarks or titles
}

func meaningsOf(s *integration.System) map[string]string {
	meanings := map[string]string{}
	for _, own := range integration.ColumnsIn(s.WordsIn) {
		meanings[own.Heading] = own.Key
	}
	return meanings
}

// layout is a part with the key of each column.
type layout struct {
	part
	names, keys []string
	// checker knows what Excel and WPS do to values.
	checker *sheet.Converter
}

func (r *reader) layoutOf(p part, m sheet.Mapping) (l layout, err error) {
	l = layout{part: p, names: sheet.ColumnNames(p.table.Header), keys: slices.Clone(m)}
	var checked []sheet.Field
	columns := make(sheet.Mapping, len(l.keys))
	for i, key := range l.keys {
		if key == "" && slices.Contains(r.system.NotedIn, l.names[i]) {
			l.keys[i] = keyNote
		}
		if title := titleOf(key); title.ZH != "" && !isTime(key) {
			columns[i] = strconv.Itoa(i)
			checked = append(checked, sheet.Field{Key: columns[i], Title: title, Type: sheet.TypeText, Max: mostChars})
		}
	}
	l.checker, err = sheet.NewConverter(p.table, checked, columns, nil, r.now)
	return l, err
}

// layouts returns the parts that hold tickets, or why none does.
func (r *reader) layouts(src source) (usable []layout, problem *domain.Text, err error) {
	unread := slices.Clone(src.unread)
	for _, p := range src.parts {
		l, err := r.layoutOf(p, mappingOf(r.system, p.table.Header))
		if err != nil {
			return nil, nil, err
		}
		if key := missing(l.keys); key == "" {
			usable = append(usable, l)
		} else if title := titleOf(key); !r.leavesOut(p.sheet) {
			unread = append(unread, p.sheet)
			problem = cmp.Or(problem, new(text(
				"找不到“"+title.ZH+"”这一列，对方可能改了列名。请在“外部系统”页按“对应字段”或“导入工单”，指明是哪一列",
				"No column holds “"+title.EN+"”; its heading may have changed. Pick it under Other systems, with Map columns or Import tickets.")))
		}
	}
	if len(usable) == 0 {
		return nil, cmp.Or(src.problem, problem, new(text("每张工作表都已设为不导入", "Every sheet is set to be left out."))), nil
	}
	for _, name := range unread {
		if !r.leavesOut(name) {
			r.doubts.add(TicketDoubt{Kind: doubtSheet, Name: name})
		}
	}
	return usable, nil, nil
}

func (r *reader) leavesOut(sheet string) bool {
	return sheet != "" && r.meanings[wordKey(doubtSheet, sheet)] == meansNothing
}

// each visits the tickets of a part, one at a time. A hidden or struck one comes as wrong, so that the answer names it.
func (r *reader) each(l layout, visit func(*ticket) error) error {
	for row, err := range l.rows {
		if err != nil {
			return err
		}
		if row.Sheet = cmp.Or(row.Sheet, l.sheet); r.leavesOut(row.Sheet) || row.Aside == sheet.AsideHeader {
			continue
		}
		t := r.ticketOf(l, row)
		switch t.aside {
		case "":
		case sheet.AsideHidden:
			t.refuse(0, "这一行在表格中是隐藏的（筛选或手工），没有收下", "The row is hidden or filtered away, and was not taken.")
		case sheet.AsideStruck:
			t.refuse(0, "这一行带删除线，没有收下", "The row is struck through, and was not taken.")
		default:
			if t.aside == sheet.AsideNote && danger.In(t.story()...) {
				t.refuse(0, "这一行像是说明文字，没有收下", "The row looks like a remark, and was not taken.")
				break
			}
			if len(r.skipped) < mostSkipped {
				r.skipped = append(r.skipped, row.Number)
			}
			continue
		}
		if err := visit(t); err != nil {
			return err
		}
	}
	return nil
}

// note counts a ticket's doubts among those of its batch.
func (r *reader) note(t *ticket) {
	for _, d := range t.doubts {
		if t.aside == "" {
			r.doubts.add(d)
		}
	}
	t.unknownUrgency = r.unknownUrgency(t)
}

// refuse and warn take a column from 1, or 0 for the whole row.
func (t *ticket) refuse(column int, zh, en string) {
	t.wrong = &sheet.CellError{Column: column, Message: text(zh, en)}
}

func (t *ticket) warn(column int, why domain.Text) {
	t.warnings = append(t.warnings, &sheet.CellError{Column: column, Message: why})
}

var (
	shortNumber = regexp.MustCompile(`^\d{1,4}$`)
	// nothing is how people and databases write that a cell has no value.
	nothing = regexp.MustCompile(`(?i)^([-—–/]*|无|暂无|没有|null|none|n/a)$`)
	// anyNumber has a letter or a digit, unlike the rest of a text that a line break has cut off.
	anyNumber = regexp.MustCompile(`[\p{Latin}\p{Nd}]`)
)

// fit joins cells beyond the header to the content, if that is the last column. Any other row that does not fit is refused.
func (t *ticket) fit(l layout, row sheet.Row) {
	content := slices.Index(l.keys, keyContent)
	switch d := row.Doubt; {
	case d == nil || d.Code == sheet.LoneCell: // Such a row lacks its number or its content.
	case d.Code == sheet.JoinedLines:
		t.warn(0, d.Message)
	case d.Code == sheet.SurplusCells && content >= 0 && strings.Join(l.table.Header[content+1:], "") == "":
		for i := content + 1; i < len(row.Cells) && row.Cells[i].Text != ""; i++ {
			row.Cells[content].Text, row.Cells[i].Text = row.Cells[content].Text+","+row.Cells[i].Text, ""
		}
	default:
		t.refuse(0, d.Message.ZH, d.Message.EN)
	}
}

func (r *reader) ticketOf(l layout, row sheet.Row) *ticket {
	t := &ticket{row: row.Number, sheet: row.Sheet, aside: row.Aside, text: map[string]string{}, heading: map[string]string{}}
	row.Cells = slices.Clone(row.Cells)
	t.fit(l, row)
	for i, cell := range row.Cells {
		value := integration.Plain(withoutHTML(cell.Text), mostChars+1)
		if row.Cells[i].Text = sheet.Unwrapped(value); l.keys[i] == keyNumber && row.Cells[i].Text != value {
			t.wrapped = value
		}
		if struck := cell.StruckDoubt(); struck != nil && l.keys[i] != keyIgnore {
			t.warn(i+1, struck.Message)
		}
	}
	damaged := map[int]*sheet.CellError{}
	for _, e := range l.checker.Convert(row).Errors {
		// One damaged character must not keep a report from the desk. In a number, it could join two tickets.
		if e.Code != sheet.DamagedCharacter || l.keys[e.Column-1] == keyNumber {
			damaged[e.Column-1] = e
		}
	}
	for i, key := range l.keys {
		name, value := l.names[i], cmp.Or(row.Cells[i].Shown, row.Cells[i].Text)
		if key != keyIgnore && strings.ContainsRune(value, utf8.RuneError) {
			t.warn(i+1, text("“"+name+"”中有损坏的字（\ufffd），请向对方核实后重新输入",
				"“"+name+"” has a damaged character (\ufffd). Ask the sender, and type it again."))
		}
		switch e := damaged[i]; {
		case e != nil && isRequired(key):
			t.refuse(i+1, "“"+name+"”："+e.Message.ZH, name+": "+e.Message.EN)
		case e != nil:
			t.doubt(TicketDoubt{Kind: doubtValue, Field: key, Name: name})
			t.keep(name, value)
		case value == "" || key == keyIgnore || isTime(key):
		case nothing.MatchString(value) && slices.Contains([]string{keyUrgency, keyState, keyReason, keyVillage}, key):
		case key == "":
			t.doubt(TicketDoubt{Kind: doubtColumn, Name: name})
			t.keep(name, value)
		case key == keyContent && t.text[key] != "":
			t.text[key] += "\n" + value
		case key == keyNote || t.text[key] != "":
			t.keep(name, value)
		case key == "phone": // Some programs write it as a decimal number.
			t.text[key], t.heading[key] = strings.TrimSuffix(value, ".0"), name
		default:
			t.text[key], t.heading[key] = value, name
		}
	}
	r.readTimes(t, l, row)
	if t.due != 0 && t.due < t.at {
		t.warn(slices.Index(l.keys, keyDue)+1, text("办理期限早于受理时间，请核对", "The deadline lies before the time received. Check it."))
	}
	r.readWords(t)
	t.runningNumber = t.heading[keyNumber] == "编号" && shortNumber.MatchString(t.text[keyNumber])
	switch number := t.text[keyNumber]; {
	case t.wrong != nil:
	case number == "" || l.table.Format == sheet.CSV && !anyNumber.MatchString(number) || len([]rune(number)) > 60:
		t.refuse(slices.Index(l.keys, keyNumber)+1, "缺少工单编号（含字母或数字，最多 60 字）",
			"The number is missing. It has letters or digits, and at most 60 characters.")
	case t.text[keyContent] == "":
		t.refuse(slices.Index(l.keys, keyContent)+1, "缺少诉求内容", "The content is missing.")
	}
	return t
}

var (
	lineTags = regexp.MustCompile(`(?i)(\s*(<br\s*/?>|</(p|div|li|tr|h[1-6])>))+\s*`)
	// otherTags are those of web editors. Anything else in angle brackets is the caller's text.
	otherTags = regexp.MustCompile(`(?i)</?(p|div|span|font|a|b|i|u|s|strong|em|su[bp]|[uo]l|li|h[1-6r]|table|t[rdh]|tbody|blockquote|o:p)` +
		`(\s+[a-z-]+=[^<>]*)?\s*/?>`)
	pictureTags = regexp.MustCompile(`(?i)<img(\s[^<>]*)?>`)
	entities    = regexp.MustCompile(`&(#\d{2,6}|#x[0-9a-fA-F]{2,5}|[a-z]{2,6});`)
)

// withoutHTML removes the markup that web forms leave in a text.
func withoutHTML(value string) string {
	if !strings.ContainsAny(value, "<&") {
		return value
	}
	value = otherTags.ReplaceAllString(lineTags.ReplaceAllString(pictureTags.ReplaceAllString(value, "[图片]"), "\n"), "")
	return strings.ReplaceAll(entities.ReplaceAllStringFunc(value, html.UnescapeString), "\u00a0", " ")
}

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

// A roster may have a column for each day. Its rows are then people with 白 or 夜 in their cells, or shifts with names in theirs.

const (
	wholeDay  = "全天"
	everySlot = "" // of a leader who leads all shifts of a day
)

var (
	// slotMarks are the short forms of shifts. Any other word is asked about as a shift's name.
	slotMarks = map[string][]string{
		"白": {"白班"}, "日": {"白班"}, "早": {"白班"}, "白天": {"白班"}, "日班": {"白班"}, "早班": {"白班"},
		"夜": {"夜班"}, "晚": {"夜班"}, "晚上": {"夜班"}, "晚班": {"夜班"}, "白夜": {"白班", "夜班"}, "全": {wholeDay},
	}
	onDuty      = []string{"值", "值班", "班", "√", "✓", "✔", "●", "★", "☑", "1"}
	offDuty     = regexp.MustCompile(`^([调补轮公]?休息?|.?.?假|出差|无|[×✘☐x0])$`)
	leading     = regexp.MustCompile(`带班|领导|^带$`)
	nameHeading = regexp.MustCompile(`姓 ?名|人员|值班[员人]|班次`)
)

// plannedShift is what the cells of a grid say of one shift.
type plannedShift struct {
	row            sheet.Row // the first that speaks of it
	day, slot      string
	leaders, staff []string
}

type shiftGrid struct{ shifts []*plannedShift }

// rosterRows turns a roster of any layout into a table with a row for each shift. The note says how a grid was read.
func rosterRows(t *sheet.Table, l *List) (table *sheet.Table, notes []domain.Text, err error) {
	days := t.DayColumns()
	if days == nil || days[0] == 0 {
		if t, err = t.Stacked(); err != nil { // The second half of a month often stands beside the first.
			return nil, nil, err
		}
		return shiftRows(t, l), nil, nil
	}
	cells, err := t.DayCells(days)
	if err != nil {
		return nil, nil, err
	}
	name := slices.IndexFunc(t.Header[:days[0]], nameHeading.MatchString)
	if name < 0 {
		name = days[0] - 1
	}
	var grid shiftGrid
	for _, cell := range cells {
		grid.add(l, cell, name, days[0])
	}
	note := domain.Text{ZH: "按一天一列的排班表读取，已整理成每个班次一行；只打勾或写“值”的按全天。请核对日期",
		EN: "Read as a roster with a column for each day, and rearranged by shift. A tick means the whole day. Check the dates."}
	return grid.table(t, l), []domain.Text{note}, nil
}

func (g *shiftGrid) add(l *List, cell sheet.DayCell, nameColumn, firstDay int) {
	label := withoutSpacing(strings.TrimSpace(cell.Row.Cells[nameColumn].Text))
	words := strings.FieldsFunc(width.Fold.String(cell.Row.Cells[cell.Column].Text), func(r rune) bool {
		return strings.ContainsRune("、,;/+ \n", r)
	})
	words = slices.DeleteFunc(words, offDuty.MatchString)
	switch {
	case len(words) == 0:
	case l.means(l.field("slot"), label):
		g.put(cell, slotsOf(label), false, words...)
	case leading.MatchString(label):
		g.put(cell, []string{everySlot}, true, words...)
	default:
		leads := slices.ContainsFunc(words, leading.MatchString) ||
			slices.ContainsFunc(cell.Row.Cells[:firstDay], func(c sheet.Cell) bool { return leading.MatchString(c.Text) })
		var slots []string
		for _, word := range words {
			if !leading.MatchString(word) && !slices.Contains(onDuty, word) {
				slots = append(slots, slotsOf(word)...)
			}
		}
		if slots == nil {
			slots = []string{map[bool]string{true: everySlot, false: wholeDay}[leads]}
		}
		g.put(cell, slots, leads, cmp.Or(label, "?"))
	}
}

func slotsOf(word string) []string {
	if slots, known := slotMarks[word]; known {
		return slots
	}
	return []string{word}
}

func (g *shiftGrid) find(day, slot string) *plannedShift {
	if at := slices.IndexFunc(g.shifts, func(s *plannedShift) bool { return s.day == day && s.slot == slot }); at >= 0 {
		return g.shifts[at]
	}
	return nil
}

func (g *shiftGrid) put(cell sheet.DayCell, slots []string, leads bool, names ...string) {
	for _, slot := range slots {
		shift := g.find(cell.Day, slot)
		if shift == nil {
			shift = &plannedShift{row: cell.Row, day: cell.Day, slot: slot}
			g.shifts = append(g.shifts, shift)
		}
		if leads {
			shift.leaders = append(shift.leaders, names...)
		} else {
			shift.staff = append(shift.staff, names...)
		}
	}
}

// table has no column for the leader if the grid names none, so that one is asked for.
func (g *shiftGrid) table(t *sheet.Table, l *List) *sheet.Table {
	keys := []string{"date", "slot", domain.FieldAssigned}
	if slices.ContainsFunc(g.shifts, func(s *plannedShift) bool { return len(s.leaders) > 0 }) {
		keys = append(keys, "leader")
	}
	var header []string
	for _, key := range keys {
		header = append(header, l.field(key).Title.ZH)
	}
	slices.SortStableFunc(g.shifts, func(a, b *plannedShift) int { return cmp.Compare(a.day, b.day) })
	var rows []sheet.Row
	for _, s := range g.shifts {
		if (s.slot == everySlot || s.slot == wholeDay) && len(s.staff) == 0 &&
			slices.ContainsFunc(g.shifts, func(other *plannedShift) bool { return other.day == s.day && len(other.staff) > 0 }) {
			continue // It only names who leads the day's shifts.
		}
		leaders := s.leaders
		for _, slot := range []string{everySlot, wholeDay} {
			if day := g.find(s.day, slot); day != nil && len(leaders) == 0 {
				leaders = day.leaders
			}
		}
		row := sheet.Row{Number: s.row.Number, Sheet: s.row.Sheet}
		for _, text := range []string{s.day, cmp.Or(s.slot, wholeDay), strings.Join(s.staff, "、"), strings.Join(leaders, "、")}[:len(keys)] {
			row.Cells = append(row.Cells, sheet.Cell{Text: text})
		}
		rows = append(rows, row)
	}
	return t.Rearranged(header, rows)
}

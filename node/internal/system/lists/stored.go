package lists

import (
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// This file writes the values of a row as the grid shows them. A person can type each of them back as a correction.

// columnForm is how the stored value of a column is written.
type columnForm struct {
	key   string // of that value
	field *sheet.Field
	write func(any) string
}

func (t *trial) formOf(key string) columnForm {
	if form, known := t.forms[key]; known {
		return form
	}
	l := t.job.list
	form := columnForm{key: key, field: l.field(key)}
	if form.field != nil && form.field.Helper { // The day of a time is stored with it, and so is the part of a point.
		form.key = key[:strings.LastIndexByte(key, '/')]
		form.field = l.field(form.key)
	}
	switch f := form.field; {
	case f == nil:
	case f.Type == sheet.TypePoint && form.key != key:
		form.write = func(v any) string { return partOfPoint(key, v.(sheet.Point)) }
	case f.Type == sheet.TypeOrg || f.Type == sheet.TypeOrgs || key == fieldParent:
		form.write = eachOf(t.in.rules.Name)
	case slices.Contains(l.people, key):
		form.write = eachOf(t.personName)
	case f.Type == sheet.TypeCode: // by its name, also where several codes share it
		form.write = eachOf(func(code string) string { return l.codeName(key, code).ZH })
	default:
		form.write = f.Formatter()
	}
	t.forms[key] = form
	return form
}

// eachOf writes one text or several.
func eachOf(name func(string) string) func(any) string {
	return func(v any) string {
		list, several := v.([]string)
		if !several {
			return name(records.Text(v))
		}
		names := make([]string, len(list))
		for i, one := range list {
			names[i] = name(one)
		}
		return strings.Join(names, "、")
	}
}

func (t *trial) personName(account string) string {
	if id, err := envelope.ParseRecordID(account); err == nil {
		return t.box.Lookup.StaffName(id)
	}
	return account
}

// partOfPoint is what a column holds of a point as it will be stored.
func partOfPoint(key string, p sheet.Point) string {
	switch path.Base(key) {
	case "lng":
		return sheet.FormatDegrees(p.Lng)
	case "lat":
		return sheet.FormatDegrees(p.Lat)
	}
	return "WGS-84"
}

var withSeparators = message.NewPrinter(language.Chinese)

func (form columnForm) text(v any) string {
	switch {
	case v == nil:
		return ""
	case form.field.Type == sheet.TypeMoney && v.(int64) >= 0:
		_, fen, _ := strings.Cut(form.write(v), ".")
		return strings.TrimSuffix(withSeparators.Sprint(v.(int64)/100)+"."+fen, ".00")
	case form.field.Type == sheet.TypeDateTime:
		return shortTime(form.write(v))
	}
	return form.write(v)
}

// rankOf returns the place of a number or a time among those of its column.
func (form columnForm) rankOf(v any) (int64, bool) {
	if day, isText := v.(string); isText && form.field.Type == sheet.TypeDate {
		at, err := time.Parse(time.DateOnly, day)
		return at.UnixMilli(), err == nil
	}
	n, isNumber := v.(int64)
	return n, isNumber
}

const mostSamples = 3

// cellsOf writes the values that were read from a row. A column that is left out keeps what it displays.
func (t *trial) cellsOf(l *line) []string {
	cells := make([]string, len(l.row.Cells))
	for i, key := range t.job.mapping {
		if form := t.formOf(key); form.field == nil {
			cells[i] = l.row.Cells[i].Display()
		} else if v := l.record.Values[form.key]; v != nil {
			cells[i] = form.text(v)
			t.sample(i, form, v)
		}
	}
	return cells
}

func (t *trial) sample(column int, form columnForm, v any) {
	samples := &t.job.view.Samples[column]
	if len(*samples) == mostSamples {
		return
	}
	value := form.write(v)
	if slices.Contains(*samples, value) {
		return
	}
	if number := domain.NormalNumber(value); form.field.Type == sheet.TypePhone && len(number) == 11 && number[0] == '1' {
		value = number // It is masked however its digits are grouped.
	}
	if t.job.list.Def.ID != records.KindOrganisation && form.key == t.job.mapping[column] || form.field.Type == sheet.TypeDateTime {
		value = domain.MaskText(value) // Codes of units and positions only look like the numbers of persons.
	}
	if value = records.Clip(value); !slices.Contains(*samples, value) {
		*samples = append(*samples, value)
	}
}

// showInput updates a row's cells to what its list has made of them, and names the values that it has added.
func (t *trial) showInput(l *line, read map[string]any, input map[string]any) {
	var keys []string
	for i, key := range t.job.mapping {
		form := t.formOf(key)
		keys = append(keys, form.key)
		if v, has := input[key]; form.field != nil && (has && form.field.Type == sheet.TypeText || slices.Contains(t.job.list.people, key)) {
			l.cells[i] = form.text(v)
		}
	}
	for _, values := range []map[string]any{input, read} {
		for _, key := range slices.Sorted(maps.Keys(values)) {
			v := values[key]
			if _, isPoint := v.(map[string]any); isPoint || slices.Contains(keys, key) && read[key] != nil || v == CodeImported ||
				strings.HasSuffix(key, "/role") || key == "code" {
				continue
			}
			if form := t.formOf(key); form.field != nil && form.field.Type != sheet.TypePoint && form.text(v) != "" {
				l.shown.added = append(l.shown.added, form.field.Title.In(t.caller.Lang)+"："+form.text(v))
			} else if strings.HasSuffix(key, "/name") { // There are more people than columns.
				l.shown.added = append(l.shown.added, domain.Text{ZH: "当事人：", EN: "Party: "}.In(t.caller.Lang)+records.Text(v))
			}
			keys, read[key] = append(keys, key), v
		}
	}
}

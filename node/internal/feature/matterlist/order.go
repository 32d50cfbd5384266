package matterlist

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// listOrder sorts a list by one column. Chinese text goes by its pinyin, and empty cells come last in both directions.
type listOrder struct {
	*viewer
	by         string
	descending bool
	spelled    map[string]string
}

// sortKey is a cell of the sorted column. The zero number with the empty text is an empty cell.
type sortKey struct {
	id     envelope.RecordID
	number int64
	text   string
}

// urgencies are the codes from the most urgent to the least.
var urgencies = []string{"emergency", "urgent", "online", "normal", "low"}

// shownOfWithheld are the columns that a withheld row fills. Its place in any other order would tell what it hides.
var shownOfWithheld = []string{"number", "kind", "type", "town", "state", "due"}

func (o *listOrder) keyOf(f lookup.Found) (key sortKey, err error) {
	def, r := f.Def, f.Record
	key.id = r.ID
	if f.Withheld && !slices.Contains(shownOfWithheld, o.by) {
		return key, nil
	}
	switch o.by {
	case "number":
		key.text = padNumbers(r.Number)
	case "title":
		row, err := o.view.Row(f)
		key.text, _ = catalog.Spell(padNumbers(cmp.Or(row.Title, row.Heading)))
		return key, err
	case "kind":
		key.text = o.spell(def.Title.In(o.view.Lang))
	case "type":
		key.text = o.spell(o.view.FieldText(def, def.Search.Type, r.Text(def.Search.Type)))
	case "topic":
		code, err := o.view.Topic(f)
		key.text = o.spell(o.view.Label(topic.Table, code))
		return key, err
	case "source":
		key.text = o.spell(o.sourceText(def, r))
	case "urgency":
		key.number = int64(slices.Index(urgencies, r.Text("urgency")) + 1)
	case "town":
		key.text = o.spell(o.view.Policy.Name(r.Custodian))
	case "village":
		key.text = o.spell(o.view.Policy.Name(r.Text(domain.FieldVillage)))
	case "holder":
		name, err := o.view.UnitName(def, r)
		key.text = o.spell(name)
		return key, err
	case "state":
		if key.number, key.text = 1, o.spell(o.view.StateTitle(def, status.State(r))); !status.IsOpen(def, r) {
			key.number = 2
		}
	case "due":
		if key.number, err = o.dueOf(f); key.number == records.NoDue {
			key.number = 0
		}
	case "created":
		key.number = cameUp(r)
	case "changed":
		key.number = r.ChangedAt
	}
	return key, err
}

func (o *listOrder) compare(a, b sortKey) int {
	switch emptyA, emptyB := a.number == 0 && a.text == "", b.number == 0 && b.text == ""; {
	case emptyA && emptyB:
		return 0
	case emptyA:
		return 1
	case emptyB:
		return -1
	case o.descending:
		a, b = b, a
	}
	return cmp.Or(cmp.Compare(a.number, b.number), strings.Compare(a.text, b.text))
}

// spell remembers the pinyin of names that many rows share. The name follows it, to keep apart two that sound alike.
func (o *listOrder) spell(name string) string {
	text, known := o.spelled[name]
	if !known && name != "" {
		text, _ = catalog.Spell(name)
		text += "\x00" + name
		o.spelled[name] = text
	}
	return text
}

var digitRuns = regexp.MustCompile(`[0-9]+`)

// padNumbers gives every number in a text the same length, so that 9 sorts before 10.
func padNumbers(text string) string {
	const width = 12
	return digitRuns.ReplaceAllStringFunc(text, func(n string) string { return strings.Repeat("0", max(width-len(n), 0)) + n })
}

func (v *viewer) sourceText(def *domain.Definition, r *domain.Record) string {
	field := view.SourceField(def)
	if field == "" {
		return ""
	}
	return v.view.FieldText(def, field, r.Text(field))
}

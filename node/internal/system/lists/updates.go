package lists

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// A register can be imported again. A row that has the unique fields of an entry changes that entry, by the step and with
// the rights by which its importer would change it on its page. An empty cell changes nothing.

// update is the entry that a row stands for. The row's input holds only what differs.
type update struct {
	entry envelope.RecordID
	seen  envelope.OpID // the entry's last step when the row was tried
}

// register holds the entries that the rows of a table may stand for, and counts what the rows do to them.
type register struct {
	def    *domain.Definition
	open   map[string]*domain.Record // by unique key
	alike  map[string]string         // unique keys, by their half-width form
	closed map[string]bool
	titles map[string]bool // of the entries in use
	met    map[envelope.RecordID]bool

	added, changed, same int
	fields               map[string]int // changed entries by field
	namesakes, revived   []string       // numbers of rows
	unattached           int
}

// readRegister returns nil for a list whose rows are always new.
func (b *Lists) readRegister(p *policy.Policy, c policy.Caller, l *List) (*register, error) {
	if l.Def.Family != domain.FamilyRegister || len(l.Def.Unique) == 0 {
		return nil, nil
	}
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	reg := &register{def: l.Def, open: map[string]*domain.Record{}, alike: map[string]string{}, closed: map[string]bool{},
		titles: map[string]bool{}, met: map[envelope.RecordID]bool{}, fields: map[string]int{}}
	return reg, b.eachEntry(p.TenantOf(p.Creator(c, l.step).Organisation), l.Def.ID, func(r *domain.Record) error {
		def, known := p.Definition(r.Definition)
		if !known || r.Merged() {
			return nil
		}
		values, err := b.Lookup.PlainValues(r, append([]string{domain.FieldTitle}, l.Def.Unique...)...)
		switch key := records.UniqueKey(l.Def, values); {
		case err != nil || key == "":
		case !status.IsOpen(def, r):
			reg.closed[key] = true
		case reg.open[key] == nil || r.CreatedAt < reg.open[key].CreatedAt: // Of two that boxes entered apart, the older answers.
			reg.open[key], reg.alike[width.Fold.String(key)] = r, key
			reg.titles[records.Text(values[domain.FieldTitle])] = true
		}
		return err
	})
}

// eachEntry visits a tenant's records of a kind that count.
func (b *Lists) eachEntry(tenant, kind string, visit func(*domain.Record) error) error {
	for h, err := range b.Ledger.Store.Walk(records.KeyOf("c", tenant, kind), nil, false) {
		if err != nil {
			return err
		}
		r, err := b.Ledger.Record(h.ID)
		if err == nil && !r.Erased {
			err = visit(r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (reg *register) find(key string) *domain.Record {
	if r := reg.open[key]; r != nil {
		return r
	}
	return reg.open[reg.alike[width.Fold.String(key)]]
}

// valuesOf returns a draft's values by path, the open ones and those to be sealed.
func valuesOf(d *matter.Draft) map[string]any {
	values := maps.Clone(d.Values.Open)
	for _, text := range d.Values.Text {
		values[text.Path] = text.Value
	}
	return values
}

// tryEntry tries a row of a register as a new entry or as the change of one. d holds the row's values as they were read.
func (b *Lists) tryEntry(in *intake, d *matter.Draft, row *importRow) error {
	reg, values := in.register, valuesOf(d)
	key := records.UniqueKey(reg.def, values)
	var wrong errs.InputError
	if in.once(&wrong, reg.def.Unique[0], width.Fold.String(key)); len(wrong.Fields) > 0 {
		return &wrong
	}
	old := reg.find(key)
	if old == nil {
		if err := b.Matters.Validate(in.rules, d, nil); err != nil {
			return err
		}
		switch reg.added++; {
		case reg.closed[key]:
			reg.revived = append(reg.revived, fmt.Sprint(in.number))
		case reg.titles[records.Text(values[domain.FieldTitle])]:
			reg.namesakes = append(reg.namesakes, fmt.Sprint(in.number))
		}
		return nil
	}
	reg.met[old.ID] = true
	changes, err := b.changesOf(old, row.In.Fields, values)
	if err == nil && len(changes) > 0 {
		err = b.tryChange(in, d, old, changes)
	}
	if err != nil {
		return err
	}
	if len(changes) == 0 {
		reg.same++
	} else {
		reg.changed++
	}
	for field := range changes {
		reg.fields[field]++
	}
	reg.unattached += len(row.files)
	row.In, row.files, row.update = matter.Input{Fields: changes}, nil, &update{old.ID, old.LastA}
	return nil
}

// changesOf returns those fields of a row whose values, as they were read, differ from an entry's.
func (b *Lists) changesOf(old *domain.Record, fields, read map[string]any) (map[string]any, error) {
	stored, err := b.Lookup.PlainValues(old, slices.Collect(maps.Keys(read))...)
	changes := map[string]any{}
	for field, given := range fields {
		for _, path := range []string{field, field + "/exact"} {
			if v := read[path]; v != nil && !reflect.DeepEqual(v, stored[path]) {
				changes[field] = given
			}
		}
	}
	return changes, err
}

func (b *Lists) tryChange(in *intake, d *matter.Draft, old *domain.Record, changes map[string]any) error {
	if err := b.keepsItsUnit(d.Def, old, valuesOf(d), changes); err != nil {
		return err
	}
	step, _ := records.StepOf(d.Def, domain.Amend)
	_, _, err := b.Lookup.VisibleOrRefused(in.p, d.Caller.Subject, old.ID)
	if _, undoable := records.StepOf(d.Def, domain.Restate); err == nil && !undoable {
		err = errs.ErrState
	}
	if err == nil {
		err = b.Matters.TryAmend(in.p, d.Caller, old, step, matter.Input{Fields: changes, Note: updateNote})
	}
	switch first := d.Def.Unique[0]; {
	case errors.Is(err, errs.ErrState):
		return errs.Wrong(first, "twice", "这一条已在台账中，内容与表中不同，而且现在不能修改。请跳过这一行",
			"The register has this entry with other values, and it cannot be changed now. Skip the row.")
	case errors.Is(err, errs.ErrForbidden), errors.Is(err, errs.ErrNotFound):
		return errs.Wrong(first, "twice", "这一条已在台账中，内容与表中不同，而您无权修改。请跳过这一行，或请有权修改的人导入",
			"The register has this entry with other values, and you may not change it. Skip the row, or have somebody import who may.")
	}
	return err
}

const updateNote = "按导入的表格更新"

// draftUpdate prepares the change of an entry. It is refused if somebody has changed the entry since the trial.
func (b *Lists) draftUpdate(c policy.Caller, j *ImportJob, row importRow) (*matter.Draft, error) {
	step, _ := records.StepOf(j.list.Def, domain.Amend)
	d, err := b.Matters.DraftStep(c, row.update.entry, step, "", matter.Input{Fields: row.In.Fields, Note: updateNote})
	if err != nil {
		return nil, err
	}
	d.Open = map[string]any{domain.InImport: j.view.ID}
	d.Follows(row.update.seen)
	return d, nil
}

// notes say what the rows do to the register. They are silent about a register that was empty.
func (reg *register) notes(l *List) (notes []domain.Text) {
	if reg == nil || len(reg.open)+len(reg.closed) == 0 {
		return nil
	}
	say := func(when bool, zh, en string, values ...any) {
		if when {
			notes = append(notes, domain.Text{ZH: fmt.Sprintf(zh, values...), EN: fmt.Sprintf(en, values...)})
		}
	}
	say(reg.changed+reg.same > 0, "新增 %d 条，更新已有的 %d 条，%d 条没有变化。表中空着的格子不改动原有内容",
		"%d entries are added, %d are updated and %d are unchanged. An empty cell leaves the stored value.",
		reg.added, reg.changed, reg.same)
	var zh, en []string
	for _, f := range l.Fields {
		if n := reg.fields[f.Key]; n > 0 {
			zh, en = append(zh, fmt.Sprintf("%s（%d 条）", f.Title.ZH, n)), append(en, fmt.Sprintf("%s (%d)", f.Title.EN, n))
		}
	}
	if len(zh) > 0 {
		notes = append(notes, domain.Text{ZH: "更新的内容：" + strings.Join(zh, "、"), EN: "What is updated: " + strings.Join(en, ", ")})
	}
	say(len(reg.met) > 0 && len(reg.open) > len(reg.met), "台账中另有 %d 条不在这张表里，照旧保留；不再用的请到台账里停用",
		"%d entries of the register are not in this table and stay. Close those that are no longer in use.", len(reg.open)-len(reg.met))
	say(len(reg.namesakes) > 0, "第 %s 行与已有的条目同名，但电话、所在村等不同，按新增导入；如是同一条，请先在台账里改正",
		"Rows %s have the name of an entry but another telephone, village or the like, and are added. "+
			"If they are the same, change the entry first.",
		firstRows(reg.namesakes))
	say(len(reg.revived) > 0, "第 %s 行在台账中已停用，按新增导入", "Rows %s are closed in the register, and are added anew.", firstRows(reg.revived))
	say(reg.unattached > 0, "已有条目的 %d 个附件不导入，请到条目里添加", "%d attachments of existing entries are not imported. Add them on the entry's page.",
		reg.unattached)
	return notes
}

func firstRows(numbers []string) string {
	const most = 20
	if len(numbers) > most {
		numbers = append(slices.Clone(numbers[:most]), "…")
	}
	return strings.Join(numbers, ", ")
}

// storedUnit gives a converter the unit of the entry that a row stands for.
func (b *Lists) storedUnit(reg *register) func(map[string]any, string) string {
	return func(values map[string]any, key string) string {
		if reg == nil {
			return ""
		}
		old := reg.find(records.UniqueKey(reg.def, values))
		if old == nil {
			return ""
		}
		stored, _ := b.Lookup.PlainValues(old, key) // The row meets the same error when it is compared with the entry.
		return records.Text(stored[key])
	}
}

// A sensor's thresholds and plausible range are texts that hold numbers in the unit of their entry.
const (
	kindSensor = "sensor"
	fieldUnit  = "unit"
)

func isMeasured(def *domain.Definition, path string) bool {
	return def.ID == kindSensor &&
		slices.Contains([]string{"blue", "yellow", "orange", "red", "lowest", "highest"}, path[strings.LastIndexByte(path, '/')+1:])
}

// keepsItsUnit refuses a new unit for an entry whose stored numbers the row does not all replace.
func (b *Lists) keepsItsUnit(def *domain.Definition, old *domain.Record, given, changes map[string]any) error {
	stored, err := b.Lookup.PlainValues(old, fieldUnit)
	if err != nil || stored[fieldUnit] == nil || changes[fieldUnit] == nil ||
		sheet.SameUnit(records.Text(stored[fieldUnit]), records.Text(changes[fieldUnit])) {
		return err
	}
	if slices.ContainsFunc(old.Sealed, func(f envelope.SealedField) bool { return isMeasured(def, f.Path) && given[f.Path] == nil }) {
		return errs.Wrong(fieldUnit, "other_unit", "计量单位与台账中的不同，请把这台设备的各级预警值和读数范围都写上",
			"The unit differs from the entry's. Give all its thresholds and its plausible range in the new unit.")
	}
	return nil
}

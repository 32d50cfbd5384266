package lists

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// ListDivisions is the list that the tree begins with.
const ListDivisions = "divisions"

// Table is a list on its way out.
type Table struct {
	List   string
	Header []string
	Rows   [][]sheet.Cell
	// LeftOut counts the records that are missing because they belong to an accusation or repeat its words.
	LeftOut int
}

// Output gives the rows to a writer.
func (t *Table) Output() sheet.Output {
	return func(yield func([]sheet.Cell, error) bool) {
		for _, r := range t.Rows {
			if !yield(r, nil) {
				return
			}
		}
	}
}

// Exports lists what Export gives, in the order in which an empty box takes
// it: what others refer to stands first, and last the kinds that no import
// brings. A list's position is part of its file name, so a list that a new
// release ships must be appended after all of these.
func (b *Lists) Exports() []string {
	p := b.Ledger.Policy.Load()
	out, others := []string{ListDivisions}, []string{}
	for _, id := range slices.Concat(masterLists, p.TableKinds()) { // before the set-up most kinds are not in force
		if _, err := b.ListOf(p, id, nil); err == nil {
			if !slices.Contains(addedLists, id) {
				out = append(out, id)
			}
		} else if _, err := b.exportOf(p, id, nil); err == nil && !slices.Contains(addedLists, id) {
			others = append(others, id)
		}
	}
	for _, id := range addedLists {
		if _, err := b.exportOf(p, id, nil); err == nil {
			others = append(others, id)
		}
	}
	return append(out, others...)
}

// addedLists stand last, since the files of an export are numbered and keep their names.
var addedLists = []string{"service", "goods", "group", "danger_zone", "data_request"}

// exportOf is the list of a kind, with all its fields where no import says which
// it takes.
func (b *Lists) exportOf(p *policy.Policy, id string, header []string) (*List, error) {
	l, err := b.ListOf(p, id, header)
	if err == nil && l.offered != nil { // Its matters are exported with their kind.
		return nil, errs.ErrUnknownKind
	}
	def, _, known := p.Kind(id)
	if !errors.Is(err, errs.ErrUnknownKind) || !known || !policy.IsMatter(def) {
		return l, err
	}
	l = &List{id: id, Def: def, step: &domain.Step{Effect: domain.Create}}
	b.matterList(l, header)
	return l, nil
}

// Export writes a list as a table that an import reads again, see ExportFor.
func (b *Lists) Export(ctx context.Context, id string) (Table, error) {
	return b.ExportFor(ctx, id, "")
}

// ExportFor writes a list as a table that an import reads again, and keeps the
// reason in the audit. Values of persons are in full: only root at the
// terminal, who holds the keys anyway, may. The rows are in the order of their
// content, and organisations in their own, so that the same records give the
// same bytes whatever box holds them. Accusations are left out.
func (b *Lists) ExportFor(ctx context.Context, id, reason string) (Table, error) {
	return b.export(ctx, id, reason, false)
}

// ExportWithAccusations is ExportFor with every record, as a move to another box needs it.
func (b *Lists) ExportWithAccusations(ctx context.Context, id, reason string) (Table, error) {
	return b.export(ctx, id, reason, true)
}

// CountAccusations returns how many records of a list ExportFor leaves out.
func (b *Lists) CountAccusations(ctx context.Context, id string) (n int, err error) {
	def, _, known := b.Ledger.Policy.Load().Kind(id)
	if !known {
		return 0, nil
	}
	if err := b.Ledger.Refresh(); err != nil {
		return 0, err
	}
	err = b.eachOf(ctx, id, func(r *domain.Record) error {
		reveals, err := b.revealsAccusation(def, r)
		if reveals {
			n++
		}
		return err
	})
	return n, err
}

// revealsAccusation reports whether a record belongs to an accusation's complaint, or is a copy with text from one that does.
func (b *Lists) revealsAccusation(def *domain.Definition, r *domain.Record) (bool, error) {
	if domain.Accuses(def, r) {
		return true, nil
	}
	_, excerpts, err := b.Matters.ExcerptsOf(r)
	if err != nil {
		return false, err
	}
	for _, excerpt := range excerpts {
		origin, err := b.Ledger.Record(excerpt.From)
		if errors.Is(err, errs.ErrNotFound) {
			continue // The matter has not reached this box.
		}
		if err != nil {
			return false, err
		}
		if def, known := b.Ledger.Policy.Load().Definition(origin.Definition); !known || domain.Accuses(def, origin) {
			return true, nil
		}
	}
	return false, nil
}

func (b *Lists) export(ctx context.Context, id, reason string, withAccusations bool) (Table, error) {
	out, accusations := Table{List: id}, 0
	err := b.Ledger.Refresh()
	if err != nil {
		return out, err
	}
	if id == ListDivisions {
		b.exportDivisions(&out)
	} else {
		accusations, err = b.exportList(ctx, &out, withAccusations)
	}
	if err != nil {
		return out, err
	}
	details := map[string]string{"rows": strconv.Itoa(len(out.Rows))}
	if reason != "" {
		details["reason"] = reason
	}
	if accusations > 0 {
		details["accusations"] = strconv.Itoa(accusations)
	}
	return out, b.Ledger.AuditUser(envelope.RecordID{}, audit.Entry{Action: "export", ObjectKind: id, Result: "ok", Details: details})
}

func compareRows(a, b []sheet.Cell) int {
	return slices.CompareFunc(a, b, func(x, y sheet.Cell) int { return strings.Compare(x.Text, y.Text) })
}

// exportList fills a table, and returns how many accusations it holds.
func (b *Lists) exportList(ctx context.Context, out *Table, withAccusations bool) (accusations int, err error) {
	p := b.Ledger.Policy.Load()
	l, err := b.exportOf(p, out.List, nil)
	if err != nil {
		return 0, err
	}
	// A first walk finds how many entries the largest group has.
	var records []*domain.Record
	header := []string{}
	err = b.eachOf(ctx, l.Def.ID, func(r *domain.Record) error {
		switch reveals, err := b.revealsAccusation(l.Def, r); {
		case err != nil:
			return err
		case reveals && !withAccusations:
			out.LeftOut++
			return nil
		case reveals:
			accusations++
		}
		records = append(records, r)
		header = append(header, groupColumns(l.Def, r)...)
		return nil
	})
	if err == nil {
		l, err = b.exportOf(p, out.List, header)
	}
	if err != nil {
		return 0, err
	}
	l.Fields = slices.DeleteFunc(l.Fields, func(f sheet.Field) bool {
		return f.Key == filesColumn || f.Helper || isSettlement(f.Key) // Files travel in backups.
	})
	for i := range l.Fields {
		out.Header = append(out.Header, l.Fields[i].Title.ZH)
	}
	writers := make([]func(any) sheet.Cell, len(l.Fields))
	for i := range l.Fields {
		writers[i] = l.Fields[i].Writer()
	}
	units := out.List == ListStations || out.List == ListCommittees
	if units {
		slices.SortFunc(records, func(x, y *domain.Record) int { return p.Compare(x.Text("code"), y.Text("code")) })
	}
	for _, r := range records {
		v, err := l.values(r)
		if err != nil {
			return 0, err
		}
		if v == nil {
			continue
		}
		row := make([]sheet.Cell, len(l.Fields))
		for i := range l.Fields {
			row[i] = writers[i](v[l.Fields[i].Key])
		}
		out.Rows = append(out.Rows, row)
	}
	if !units {
		slices.SortFunc(out.Rows, compareRows)
	}
	return accusations, nil
}

// groupColumns names a column of each entry beyond those that every table
// has.
func groupColumns(def *domain.Definition, r *domain.Record) []string {
	var out []string
	for i := range def.Fields {
		f := &def.Fields[i]
		if f.Type != domain.TypeGroup {
			continue
		}
		if items := r.Items(f.Key); len(items) > 0 {
			for n := defaultItems; n <= items[len(items)-1]; n++ {
				out = append(out, f.Title.ZH+strconv.Itoa(n+1))
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// eachOf visits the counted records of a kind.
func (b *Lists) eachOf(ctx context.Context, kind string, visit func(*domain.Record) error) error {
	for h, err := range b.Ledger.Store.Walk(records.KeyOf("k", kind), nil, false) {
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		r, err := b.Ledger.Record(h.ID)
		if err != nil {
			return err
		}
		counts, err := b.Ledger.InEffect(r)
		if counts && !r.Erased && r.Custodian == b.Ledger.Organisation() { // nothing is left of what was erased
			err = errors.Join(err, visit(r))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// exportDivisions gives counties, townships and villages as
// ImportDivisionList reads them.
func (b *Lists) exportDivisions(out *Table) {
	out.Header = sheet.DivisionHeader()
	p := b.Ledger.Policy.Load()
	for _, code := range p.Ordered() {
		o := p.ByCode[code]
		if !slices.Contains([]string{domain.LevelCounty, domain.LevelTownship, domain.LevelVillage}, o.Level) {
			continue
		}
		d := sheet.Division{
			Code:     o.Code,
			Name:     o.Name,
			Level:    sheet.Level(o.Level),
			Parent:   o.Parent,
			Abbr:     o.Abbr,
			Lng:      o.Lng,
			Lat:      o.Lat,
			HasPoint: o.Lng != 0,
			Aliases:  o.Aliases,
		}
		if o.Level == domain.LevelVillage && o.Closed { // A merged one hangs below its successor, which a list cannot say.
			d.Parent = p.TenantOf(code)
		}
		if o.Level == domain.LevelCounty {
			d.Parent = o.Code[:4] + "00" // GB/T 2260: the box keeps nothing above its county
		}
		out.Rows = append(out.Rows, d.Cells())
	}
}

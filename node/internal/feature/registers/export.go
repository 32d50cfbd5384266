package registers

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// RegisterExportInput names the entries to export, in their order.
type RegisterExportInput struct {
	Register string   `json:"register" required:"true" maxLength:"80"`
	IDs      []string `json:"ids" required:"true" maxItems:"10000"`
}

// columnsOf returns the fields that a register lists, followed by its other simple fields that say nothing of a person.
func columnsOf(def *domain.Definition) (out []domain.Field) {
	for _, key := range def.Columns {
		if f, ok := def.FieldAt(key); ok {
			out = append(out, *f)
			out[len(out)-1].Key = key
		}
	}
	for _, f := range def.Fields {
		personal := f.Mask != "" || f.Sensitivity == domain.SenseIdentity || f.Sensitivity == domain.SenseSecret
		simple := f.Type != domain.TypeGroup && f.Type != domain.TypePoint && f.Type != domain.TypeRef
		if simple && !personal && !slices.Contains(def.Columns, f.Key) {
			out = append(out, f)
		}
	}
	return out
}

// export masks contacts and telephones, although the page shows them: a file travels.
func (b *Registers) export(c *route.Call, in RegisterExportInput) (route.File, error) {
	p := b.app.Node.Policy()
	custodian := p.HomeOf(c.Caller, b.app.Node.Organisation())
	def, _, known := p.Kind(in.Register)
	if !known || !policy.IsRegister(def) || !b.reads(c.Caller, def, custodian) {
		return route.File{}, errs.ErrNotFound
	}
	all, err := b.listed(c.Context, def, custodian, "", func(*entry) bool { return true })
	if err != nil {
		return route.File{}, err
	}
	byID := make(map[string]*entry, len(all))
	for _, e := range all {
		byID[e.id.String()] = e
	}
	view, fields := b.app.Views.For(c.Caller), columnsOf(def)
	var rows [][]sheet.Cell
	for _, id := range in.IDs {
		e := byID[id]
		if e == nil {
			continue
		}
		var cells []sheet.Cell
		for _, f := range fields {
			cells = append(cells, exportCell(f, view.FieldText(def, f.Key, e.values[f.Key])))
		}
		lookBy := ""
		if e.due != records.NoDue {
			lookBy = records.ClockTime(e.due)[:len("2006-01-02")]
		}
		cells = append(cells, sheet.Cell{Text: view.StateTitle(def, e.state)}, sheet.Cell{Text: lookBy})
		if spansCounty(p, def) {
			cells = append(cells, sheet.Cell{Text: p.Name(cmp.Or(e.from, custodian))})
		}
		rows = append(rows, cells)
	}
	var columns []domain.Text
	for _, f := range fields {
		columns = append(columns, f.Title)
	}
	columns = append(columns, domain.Text{ZH: "状态", EN: "State"}, domain.Text{ZH: "核对期限", EN: "Look by"})
	if spansCounty(p, def) {
		columns = append(columns, townshipTitle)
	}
	file, err := view.Workbook(p.Name(custodian)+view.Say("", " ")+def.Title.In(c.Caller.Lang), "", columns, rows)
	if err != nil {
		return route.File{}, err
	}
	details := map[string]string{"rows": strconv.Itoa(len(rows)), "masked": "true"}
	entry := audit.Entry{Action: "export", ObjectKind: def.ID, Result: "ok", Details: details}
	if c.Session != nil {
		entry.Address = c.Session.Address
	}
	return file, b.app.Audit.AuditCaller(c.Caller, entry)
}

func exportCell(f domain.Field, text string) sheet.Cell {
	switch {
	case f.Mask != "":
		return sheet.Cell{Text: domain.MaskValue(f.Mask, text)}
	case f.Type == domain.TypeInt && text != "":
		return sheet.Cell{Text: text, Kind: sheet.Number}
	}
	return sheet.Cell{Text: domain.MaskText(text)}
}

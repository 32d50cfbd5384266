package matterlist

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// exportColumns are in the order of exportRow's cells.
var exportColumns = []domain.Text{
	{ZH: "编号", EN: "Number"}, {ZH: "事项", EN: "Matter"}, {ZH: "种类", EN: "Kind"}, {ZH: "类别", EN: "Type"},
	{ZH: "状态", EN: "State"}, {ZH: "时限", EN: "Time left"}, {ZH: "截止时间", EN: "Due"}, {ZH: "乡镇（街道）", EN: "Township"},
	{ZH: "村（社区）", EN: "Village"}, {ZH: "承办单位", EN: "Handled by"}, {ZH: "来源", EN: "Source"}, {ZH: "紧急程度", EN: "Urgency"},
	{ZH: "当事人", EN: "People"}, {ZH: "电话", EN: "Telephones"}, {ZH: "登记时间", EN: "Registered"}, {ZH: "办结时间", EN: "Closed"},
}

// exportList writes a list as a workbook. It is given out only once the audit has its entry.
func (b *lists) exportList(c *route.Call, in ListExportInput) (route.File, error) {
	s, err := b.selection(c.Caller, in.Query.Filter)
	if err != nil {
		return route.File{}, err
	}
	ids, err := s.exported(c.Context, in)
	if err != nil {
		return route.File{}, err
	}
	rate, err := b.rateBehind(c, s.view, in.Figure)
	if err != nil {
		return route.File{}, err
	}
	rows := make([][]sheet.Cell, 0, len(ids))
	for _, id := range ids {
		f, ok, err := s.found(id)
		if err = cmp.Or(err, c.Context.Err()); err != nil {
			return route.File{}, err
		}
		if !ok {
			continue
		}
		texts, err := s.exportRow(f)
		if err != nil {
			return route.File{}, err
		}
		rows = append(rows, append(cellsOf(texts), rate.cells(s.view, f.Record.ID, len(texts) == cellsOfWithheld)...))
	}
	note := s.view.Say("不含详细描述和地址，登记的姓名和各类号码已脱敏",
		"It has no descriptions or addresses. The names that were entered, and personal numbers, are masked.")
	file, err := s.view.Workbook(in.Title, note, slices.Concat(exportColumns, workColumns, rate.columns), rows)
	if err != nil {
		return route.File{}, err
	}
	return file, b.app.Audit.AuditCaller(c.Caller, s.exportEntry(c, len(rows)))
}

// exported returns the ids of the workbook's rows. Given ids without a query are the list itself, however many other matters there are.
func (s *selection) exported(ctx context.Context, in ListExportInput) ([]string, error) {
	if len(in.IDs) > 0 && in.Query == (ListQuery{}) {
		return in.IDs, nil
	}
	ids, more, err := s.ordered(ctx, in.Query, fullEffort, func(lookup.Found) error { return nil })
	if err != nil {
		return nil, err
	}
	if len(in.IDs) == 0 {
		if more {
			return nil, tooLongToExport(s.search != nil)
		}
		return ids, nil
	}
	chosen := map[string]bool{}
	for _, id := range in.IDs {
		chosen[id] = true
	}
	return slices.DeleteFunc(ids, func(id string) bool { return !chosen[id] }), nil
}

func tooLongToExport(searched bool) error {
	wrong := &errs.InputError{}
	if searched {
		wrong.Add("filter", "too_many", "搜索结果一次最多导出 1,000 件，请加词或加筛选条件",
			"At most 1,000 search results can be exported at once. Add words or filters.")
	} else {
		wrong.Add("filter", "too_many", "清单太长：一次最多导出 10,000 件，请按日期、村或种类分批导出",
			"The list is too long: at most 10,000 matters can be exported at once. Narrow it by date, village or kind.")
	}
	return wrong
}

// exportEntry says how many rows left the box. The words of a search and the title may name a person, and stay out.
func (s *selection) exportEntry(c *route.Call, rows int) audit.Entry {
	e := audit.Entry{Action: "export", Result: "ok", Details: map[string]string{"rows": strconv.Itoa(rows), "masked": "true"}}
	if c.Session != nil {
		e.Address = c.Session.Address
	}
	if kinds := s.query.Kinds; len(kinds) == 1 && slices.Contains(s.view.Policy.MatterKinds(), kinds[0]) {
		e.ObjectKind = kinds[0]
	}
	return e
}

// exportText is all that the cells of an ordinary export accept.
type exportText = released.Text[released.Export]

// The places of the cells that differ in a full export, and how many cells a withheld matter fills.
const (
	cellTitle, cellNames, cellPhones, cellComplaint, cellResult = 1, 12, 13, 16, 17

	cellsOfWithheld = 8
)

func cellsOf(texts []exportText) []sheet.Cell {
	cells := make([]sheet.Cell, len(exportColumns)+len(workColumns))
	for i, text := range texts {
		cells[i].Text = text.String()
	}
	return cells
}

// exportRow fills exportColumns and workColumns. A file travels, so it has only released words.
// A withheld matter stands by number, type, state and clock.
func (v *viewer) exportRow(f lookup.Found) ([]exportText, error) {
	row, err := v.view.Row(f)
	if err != nil {
		return nil, err
	}
	texts := v.codedTexts(f, row)
	if row.Restricted {
		kind := cmp.Or(released.Field[released.Export](v.view, f.Def, f.Record, f.Def.Search.Type),
			released.Kind[released.Export](f.Def, v.view.Lang))
		texts[cellTitle] = released.Say[released.Export](v.view.Lang, "%s（限制知悉）", "%s (restricted)").Fill(kind)
		return texts[:cellsOfWithheld], nil
	}
	said, err := v.exportedWords(f)
	if err != nil {
		return nil, err
	}
	names, phones, err := v.maskedPeople(f)
	if err != nil {
		return nil, err
	}
	texts[cellTitle] = cmp.Or(said.Title, texts[cellTitle])
	texts[cellNames], texts[cellPhones] = released.Join("、", names...), released.Join("、", phones...)
	work, err := v.workTexts(f, said.Words)
	return append(texts, work...), err
}

// codedTexts fills exportColumns with what nobody typed. The heading stands for the title.
func (v *viewer) codedTexts(f lookup.Found, row api.RecordRow) (texts []exportText) {
	var left, due string
	if row.Clock != nil && !row.Closed {
		left, due = row.Clock.Text, timeText(row.Clock.DueAt)
	}
	created := timeText(row.CreatedAt)
	if f.Def.ID == records.KindDigest {
		created = facets.FiledUnder(f.Def, f.Record).Format("2006")
	}
	for _, coded := range []string{row.Number, row.Heading, row.KindTitle, row.TypeText, row.StateTitle, left, due, row.CustodianName,
		v.view.Policy.Name(row.Village), row.UnitName, row.SourceText, v.view.Label("urgency", row.Urgency),
		"", "", created, timeText(status.ClosedAt(f.Def, f.Record))} {
		texts = append(texts, released.Coded[released.Export](coded))
	}
	return texts
}

// maskedPeople returns the masked names and telephones of a matter, to those who work on it. A file travels, so it has no reporter.
func (v *viewer) maskedPeople(f lookup.Found) (names, phones []exportText, err error) {
	if f.Sight < domain.SightTeam {
		return nil, nil, nil
	}
	for _, s := range f.Record.Sealed {
		field, ok := f.Def.FieldAt(s.Path)
		if !ok || s.Part != seal.Full || field.Sensitivity == domain.SenseSecret ||
			field.Mask != domain.MaskName && field.Mask != domain.MaskPhone {
			continue
		}
		value, err := v.view.Open(f.Record, s)
		if ledger.Unreadable(err) || err == nil && value == "" {
			continue
		} else if err != nil {
			return nil, nil, err
		}
		list := &phones
		if field.Mask == domain.MaskName {
			list = &names
		}
		onPaper := strings.HasPrefix(s.Path, "documents/") // The papers also name staff and witnesses.
		reported := protection.IsReport(f.Record) || !strings.HasPrefix(s.Path, "people/")
		if !onPaper && !(reported && protection.Identifies(f.Record, s.Path)) {
			*list = append(*list, released.Masked[released.Export](field.Mask, value))
		}
	}
	return names, phones, nil
}

func timeText(ms int64) string {
	if ms == 0 {
		return ""
	}
	return records.ClockTime(ms)
}

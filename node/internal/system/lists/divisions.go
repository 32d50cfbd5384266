package lists

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Division is a row of a list of administrative divisions or stations.
type Division struct {
	Code, Name, Level, Parent, Abbr string
	Lng, Lat                        int64 // 1e-6 degree; 0 unknown
	Aliases                         []string
}

// ImportDivisions brings a list of organisations, parents before children.
// A code that exists is amended where the list differs. In a county, rows
// that other boxes maintain are sent to them or skipped.
func (b *Lists) ImportDivisions(ctx context.Context, rows []Division) (api.DivisionCounts, error) {
	return b.importDivisions(ctx, rows, "")
}

func (b *Lists) importDivisions(ctx context.Context, rows []Division, lang string) (api.DivisionCounts, error) {
	plan, err := b.planDivisions(rows)
	if err != nil {
		return api.DivisionCounts{}, err
	}
	const chunk = 200 // people write between the groups of a long import
	for drafts := range slices.Chunk(plan.drafts, chunk) {
		if _, err := b.Matters.Submit(ctx, drafts...); err != nil {
			return plan.counts, err
		}
	}
	if len(plan.sent) > 0 {
		err = b.listVillages(ctx, b.countyCode(b.Ledger.Policy.Load()), plan.sent)
	}
	return b.explainPlan(plan, lang), err
}

// draftDivision gives the step that brings a row in the name of the tenant that maintains it, nil when nothing differs.
func (b *Lists) draftDivision(d Division, keeper string) (_ *matter.Draft, changed bool, err error) {
	caller := policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleTechnician, Organisation: keeper}}}}
	fields := map[string]any{"code": d.Code, "name": d.Name, "level": d.Level}
	if d.Abbr != "" {
		fields["abbr"] = d.Abbr
	}
	open := map[string]any{}
	if d.Parent != "" && d.Level != domain.LevelCounty {
		open["parent"] = d.Parent // perhaps a row of the same list, so not looked up
	}
	if len(d.Aliases) > 0 {
		fields["aliases"] = d.Aliases
	}
	if d.Lng != 0 {
		fields["point"] = map[string]any{"lng": d.Lng, "lat": d.Lat}
	}
	p := b.Ledger.Policy.Load()
	old, ok := p.ByCode[d.Code]
	if !ok {
		id, err := b.Matters.OrganisationID(d.Code)
		if err != nil {
			return nil, false, err
		}
		draft, err := b.Matters.DraftCreate(caller, id, records.KindOrganisation, "", matter.Input{Fields: fields})
		if err == nil {
			draft.Open = open
		}
		return draft, false, err
	}
	if policy.Successor(p, d.Code) != "" || !differs(old, d, open["parent"]) { // An older list must not undo a merger.
		return nil, false, nil
	}
	draft, err := b.Matters.DraftStep(caller, old.Record, "amend", "", matter.Input{Fields: fields})
	if err == nil {
		draft.Open = open
	}
	return draft, true, err
}

// rootOf is the county that the list belongs to: its own tree comes from
// the county, whoever brings it.
func rootOf(d Division) string { return d.Code[:min(len(d.Code), 6)] }

func differs(old *policy.Organisation, d Division, parent any) bool {
	return old.Name != d.Name || parent != nil && old.Parent != parent || old.Level != d.Level ||
		d.Abbr != "" &&
			old.Abbr != d.Abbr || len(d.Aliases) > 0 && !slices.Equal(old.Aliases, d.Aliases) || d.Lng != 0 &&
		(old.Lng != d.Lng || old.Lat != d.Lat)
}

// ParseDivisions reads a list of divisions as a table (code, name, level,
// parent, lng, lat in degrees; abbr and aliases as they like) and, where it
// has no column of former names, adds those that the release knows. A list
// with a wrong row is refused whole.
func ParseDivisions(name string, data []byte) ([]Division, error) {
	l, err := openDivisions(name, data)
	if err == nil {
		err = l.read(nil)
	}
	if err == nil && len(l.wrong) > 0 {
		err = cellErrors(l.wrong)
	}
	return l.rows, err
}

// divisionList is a list as it was understood.
type divisionList struct {
	table   *sheet.Table
	mapping sheet.Mapping
	list    *sheet.Divisions
	rows    []Division // parents before children
	wrong   []*sheet.CellError
}

func openDivisions(name string, data []byte) (divisionList, error) {
	fields := sheet.DivisionFields()
	table, err := sheet.ReadFor(fields, bytes.NewReader(data), int64(len(data)), sheet.Options{Name: name})
	if err != nil {
		return divisionList{}, fileError(err)
	}
	return divisionList{table: table, mapping: sheet.Guess(table.Header, fields)}, nil
}

func (l *divisionList) read(words map[string]string) error {
	list, wrong, err := sheet.ReadDivisionsAs(l.table, l.mapping, words)
	if l.list, l.wrong = list, wrong; err != nil {
		return fileError(err)
	}
	if !list.Named && len(wrong) == 0 {
		err = list.AddShippedAliases()
	}
	l.rows = make([]Division, len(list.List))
	for i, d := range list.List {
		l.rows[i] = Division{
			Code:    d.Code,
			Name:    d.Name,
			Level:   string(d.Level),
			Parent:  d.Parent,
			Abbr:    d.Abbr,
			Lng:     d.Lng,
			Lat:     d.Lat,
			Aliases: d.Aliases,
		}
	}
	return err
}

// cellErrors says where a table is wrong, the first places at least.
func cellErrors(wrong []*sheet.CellError) error {
	var out errs.InputError
	for _, e := range wrong[:min(len(wrong), 20)] {
		out.Add(
			fmt.Sprintf("row/%d", e.Row),
			e.Code,
			fmt.Sprintf("第 %d 行：%s", e.Row, e.Message.ZH),
			fmt.Sprintf("Row %d: %s", e.Row, e.Message.EN),
		)
	}
	return &out
}

// DivisionReading is what somebody says of a list of divisions.
type DivisionReading struct {
	Dry     bool              // say what the list means, and change nothing
	Columns map[string]string // heading → field, where the names are not enough
	Words   map[string]string // word → meaning, as 街道办 → 乡镇
}

// ReadDivisionList reads and brings a list for somebody who may make
// organisations. The tree comes from the county whoever brings it, so the
// operations name its place and the audit names the person.
func (b *Lists) ReadDivisionList(
	ctx context.Context,
	c policy.Caller,
	name string,
	data []byte,
	how DivisionReading,
) (api.DivisionCounts, error) {
	def, _, _ := b.Ledger.Policy.Load().Kind(records.KindOrganisation)
	by := slices.IndexFunc(c.Grants, func(g domain.Grant) bool { return domain.MayCreate(def, g) })
	if by < 0 {
		return api.DivisionCounts{}, errs.ErrForbidden
	}
	c.Allowed = []string{c.Grants[by].Role}
	l, err := openDivisions(name, data)
	if err != nil {
		return api.DivisionCounts{}, err
	}
	nameColumns(l.mapping, l.table.Header, sheet.DivisionFields(), how.Columns)
	err = l.read(how.Words)
	if how.Dry {
		return b.previewDivisions(c, name, &l, err)
	}
	if err == nil && len(l.wrong) > 0 {
		err = cellErrors(l.wrong)
	}
	if err != nil {
		return api.DivisionCounts{}, err
	}
	counts, err := b.importDivisions(ctx, l.rows, c.Lang)
	result := "ok"
	if err != nil {
		result = "failed"
	}
	sum := sha256.Sum256(data)
	return counts, errors.Join(
		err,
		b.Ledger.AuditCaller(c, audit.Entry{Action: "import_divisions", ObjectKind: records.KindOrganisation, Result: result,
			Details: map[string]string{
				"sha256":  hex.EncodeToString(sum[:]),
				"new":     strconv.Itoa(counts.New),
				"changed": strconv.Itoa(counts.Changed),
			}}),
	)
}

// previewDivisions says what a list would do. A column that is missing is
// told with the columns that there are, so that somebody can name it.
func (b *Lists) previewDivisions(c policy.Caller, name string, l *divisionList, unread error) (api.DivisionCounts, error) {
	var input *errs.InputError
	if unread != nil && !errors.As(unread, &input) {
		return api.DivisionCounts{}, unread
	}
	view, err := l.view(c, name)
	if err != nil {
		return api.DivisionCounts{}, err
	}
	if input != nil {
		view.ErrorCount++
		view.Errors = append(view.Errors, api.ImportError{Row: 1, Message: input.Fields[0].Message.In(c.Lang)})
	}
	counts := api.DivisionCounts{Levels: map[string]int{}, Read: &view}
	if view.ErrorCount > 0 {
		return counts, nil
	}
	view.State = "checked"
	plan, err := b.planDivisions(l.rows)
	if err != nil {
		return counts, err
	}
	counts = b.explainPlan(plan, c.Lang)
	counts.Read = &view
	return counts, nil
}

// view shows the list like any other table on its way in.
func (l *divisionList) view(c policy.Caller, name string) (api.Import, error) {
	j := &ImportJob{list: &List{Fields: sheet.DivisionFields()}, table: l.table, mapping: l.mapping,
		view: api.Import{
			File:   files.CleanName(name),
			Kind:   records.KindOrganisation,
			State:  "mapping",
			Rows:   l.table.RowCount,
			Errors: []api.ImportError{},
		}}
	j.columns()
	for _, f := range j.list.Fields {
		j.view.Fields = append(j.view.Fields, api.ImportField{Key: f.Key, Title: f.Title.In(c.Lang), Required: f.Required})
	}
	j.view.Samples = l.samples(c.Lang)
	for _, e := range l.wrong {
		j.wrong(
			api.ImportError{Sheet: e.Sheet, Row: e.Row, Column: e.Column, Header: e.Header, Value: e.Value, Message: e.Message.In(c.Lang)},
		)
	}
	for _, s := range j.unread() {
		j.view.Notes = append(j.view.Notes, s.In(c.Lang))
	}
	asides, err := l.table.Asides()
	j.view.Asides = asidesView(c, asides)
	return j.view, fileError(err)
}

// levelNames are what people call the levels of a list.
var levelNames = map[sheet.Level]domain.Text{
	sheet.County: {ZH: "县（市、区）", EN: "County"}, sheet.Township: {ZH: "乡镇（街道）", EN: "Township"}, sheet.Village: {ZH: "村（社区）", EN: "Village"},
}

// samples are the first values of each column as they will be stored.
func (l *divisionList) samples(lang string) [][]string {
	out := make([][]string, len(l.mapping))
	for i, key := range l.mapping {
		out[i] = []string{}
		at := slices.Index(sheet.DivisionHeader(), key)
		if at < 0 || l.list == nil {
			continue
		}
		for _, d := range l.list.List {
			value := d.Cells()[at].Text
			if key == "level" {
				value = levelNames[d.Level].In(lang)
			}
			if value != "" && len(out[i]) < mostSamples && !slices.Contains(out[i], value) {
				out[i] = append(out[i], value)
			}
		}
	}
	return out
}

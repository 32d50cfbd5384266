package reports

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

const (
	inFigures   = "figures" // of the step that signs: hash of the attachment that freezes them
	StateDraft  = "draft"
	StateSigned = "signed"
)

// Frozen is what a signature fixes: the figures and the facts behind them.
type Frozen struct {
	Format       int           `json:"format"`
	Organisation string        `json:"organisation"`
	Month        string        `json:"month"`
	CountedAt    int64         `json:"counted_at"`
	Columns      []string      `json:"columns"`
	Places       report.Table  `json:"places"`
	Types        report.Table  `json:"types"`
	Cases        []report.Case `json:"cases"`

	// Nothing of these stands in reports that an earlier release signed.
	Cover      *api.Cover         `json:"cover,omitempty"` // of a county
	Events     []report.Event     `json:"events,omitempty"`
	Prevention *report.Prevention `json:"prevention,omitempty"`
	Statistics *report.Table      `json:"statistics,omitempty"`
	Sources    *report.Table      `json:"sources,omitempty"`
	Remarks    []string           `json:"remarks,omitempty"` // of a period longer than a month; see remarks
	Notes      []string           `json:"notes,omitempty"`   // what the columns could not place
}

// Tables are those that the report has, each with its name in ReportCases.
func (f *Frozen) Tables() map[string]*report.Table {
	out := map[string]*report.Table{"places": &f.Places, "types": &f.Types}
	if f.Statistics != nil && f.Sources != nil {
		out["statistics"], out["sources"] = f.Statistics, f.Sources
	}
	return out
}

// disputes lists mediation cases by when they were accepted.
func disputes(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if d.Apart() {
		return
	}
	for _, c := range agreements.Rounds(d.Def, d.R) {
		d.Key(records.KeyOf("ra"), c.Accepted)
	}
}

// monthly is a report on its way to a reader.
type monthly struct {
	org    string
	month  report.Period
	record *domain.Record // nil while the period runs
	def    *domain.Definition
	county bool // its places are townships
	now    Frozen
	signed *Frozen // what was fixed
	hash   string  // of its bytes
}

// group tells by what a table counts the cases; nil for one that is none of
// theirs.
func (m *monthly) group(table string) report.Group {
	switch table {
	case "places":
		if m.county {
			return report.ByTownship
		}
		return report.ByVillage
	case "types":
		return report.ByType
	case "statistics":
		return report.ByStatistics
	case "sources":
		return report.BySource
	}
	return nil
}

// over: the month has ended, so that its report can be written.
func (m *monthly) over(now int64) bool { return m.month.To() <= now }

// monthly counts a period, with its rows where these are wanted, and reads what was fixed of it.
func (v *viewer) monthly(month string, rows bool) (*monthly, error) {
	if !v.mayRead() {
		return nil, errs.ErrForbidden
	}
	m, ok := report.ParsePeriod(month)
	if !ok || m.From() < 0 && m.Months() > 1 || m.From() > v.view.Now {
		return nil, errs.ErrNotFound
	}
	if err := v.app.Records.Refresh(); err != nil {
		return nil, err
	}
	out := &monthly{org: v.app.Node.Organisation(), month: m}
	r, def, err := v.app.Records.Visible(v.view.Policy, v.subject(), ReportID(out.org, m))
	if err == nil {
		out.record, out.def = r, def
	} else if !errors.Is(err, errs.ErrNotFound) {
		return nil, err
	}
	o := v.view.Policy.ByCode[out.org]
	out.county = o != nil && o.Level == domain.LevelCounty
	level := domain.LevelVillage
	if out.county {
		level = domain.LevelTownship
	}
	if err := v.count(out, policy.UnitsSince(v.view.Policy, out.org, level, m.From()), rows); err != nil {
		return nil, err
	}
	if out.county {
		if err := v.leaveGaps(out); err != nil {
			return nil, err
		}
	}
	if r == nil || r.State != StateSigned {
		return out, nil
	}
	out.signed, out.hash, err = v.frozenFigures(r)
	return out, err
}

// statisticsCodes are the types of the ministry's tables.
func (v *viewer) statisticsCodes() (out []string) {
	if t, ok := v.app.Node.Catalog().Table(matter.TableMOJ); ok {
		for _, r := range t.Rows() {
			out = append(out, r.Code.Code)
		}
	}
	return out
}

// leaveGaps names the townships whose figures of the month the county lacks,
// or has only up to when their line was cut.
func (v *viewer) leaveGaps(m *monthly) error {
	tenants, err := v.view.TenantsOf(m.org)
	cover := v.view.Cover(tenants, min(v.view.Now, m.month.To()))
	m.now.Cover = &cover
	for _, h := range tenants {
		if !h.Known() {
			m.now.Places.Leave(h.Code)
		}
	}
	return err
}

// frozenFigures reads what the last signature fixed, and its hash.
func (v *viewer) frozenFigures(r *domain.Record) (*Frozen, string, error) {
	named := ""
	for _, e := range r.Steps {
		if e.To == StateSigned {
			named = records.Text(e.Inputs[inFigures])
		}
	}
	data, err := v.app.Files.ReadAttached(r, named)
	if err != nil {
		return nil, "", err
	}
	sum, f := sha256.Sum256(data), &Frozen{}
	return f, hex.EncodeToString(sum[:]), json.Unmarshal(data, f)
}

// Report gives a period as it was signed, or as a count of now makes it.
func (b *Reports) Report(c policy.Caller, month string) (api.Report, error) {
	v := b.viewer(c)
	m, err := v.monthly(month, false)
	if err != nil {
		return api.Report{}, err
	}
	return v.report(m)
}

func (v *viewer) report(m *monthly) (api.Report, error) {
	then := policy.At(v.view.Policy, m.month.To()-1)
	out := api.Report{ReportMonth: api.ReportMonth{Month: m.month.String(), State: "running"}, Title: m.month.Title() + "矛盾纠纷分析报告",
		Organisation: then.Name(m.org), Hash: m.hash}
	if m.over(v.view.Now) {
		out.State, out.MayBegin = StateDraft, m.record == nil && v.view.MayReport()
	}
	shown := &m.now
	if m.signed != nil {
		shown = m.signed.Aligned()
	}
	out.AsOf = shown.CountedAt
	for _, c := range report.Columns {
		out.Columns = append(
			out.Columns,
			api.ReportColumn{Key: c.Key, Title: c.Title.In(v.view.Lang), Unit: c.Unit, Cases: c.Counts(), Change: c.Change},
		)
	}
	place := func(code string) string {
		return v.rowName(code, then.Name(code), "未写明地点", "No place given")
	}
	kind := func(code string) string {
		return v.rowName(code, v.view.Label("dispute_type", code), "未分类", "No type given")
	}
	statistics := func(code string) string {
		return v.rowName(code, v.view.Label(matter.TableMOJ, code), "未分类", "No type given")
	}
	source := func(code string) string {
		return v.rowName(code, report.Title(code).In(v.view.Lang), "未注明来源", "No source given")
	}
	shownTables, now := shown.Tables(), m.now.Tables()
	show := func(table string, title domain.Text, name func(string) string) *api.ReportTable {
		if shownTables[table] == nil {
			return nil
		}
		t := ReportTable(*shownTables[table], name)
		t.Title = title.In(v.view.Lang)
		if m.signed != nil {
			out.Drift += m.signed.Compare(&t, *now[table])
		}
		return &t
	}
	out.Places = *show("places", domain.Text{ZH: "按地区", EN: "By place"}, place)
	slices.SortFunc(out.Places.Rows, func(a, b api.ReportRow) int { return v.view.Policy.Compare(a.Code, b.Code) })
	out.Types = *show("types", domain.Text{ZH: "按类别", EN: "By type"}, kind)
	out.Statistics = show("statistics", domain.Text{ZH: "按统计类别", EN: "By statistics type"}, statistics)
	out.Sources = show("sources", domain.Text{ZH: "按来源", EN: "By source"}, source)
	written := map[string]any{}
	if m.record != nil {
		forJustice := m.signed != nil && v.view.Policy.IsJusticeOfficer(v.view.Caller, m.org) // A draft stays with its authors.
		if forJustice || v.view.See(m.def, m.record).Sight >= domain.SightText {
			var err error
			if written, err = v.app.Records.Entry(m.record).Values("reasons", "shortcomings", "measures"); err != nil {
				return out, err
			}
		}
		out.ReportMonth, out.Record, out.Version = v.reportMonth(m.record), m.record.ID.String(), lookup.Version(m.record)
		for step, may := range map[string]*bool{"write": &out.MayWrite, "sign": &out.MaySign, "reopen": &out.MayReopen} {
			s, ok := m.def.Step(step)
			*may = ok && policy.MayTake(v.view.Policy, v.view.Caller, m.def, s, m.record) && domain.StepFits(m.def, s, m.record)
		}
	}
	reader := v.view.Caller
	reader.Lang = "zh" // papers are Chinese whatever the screen speaks
	chinese := v.feature.viewer(reader)
	places := report.Names{
		Counts: "个村（社区）",
		Of: func(code string) string {
			return chinese.rowName(code, then.Name(code), "未写明地点", "")
		},
	}
	if m.county {
		places.Counts, places.Own = "个乡镇（街道）", m.org
	}
	types := report.Names{Counts: "类", Of: func(code string) string {
		return chinese.rowName(code, chinese.view.Label("dispute_type", code), "未分类", "")
	}}
	sections := m.month.Analyse(shown.Places, shown.Types, places, types)
	sections[0].Lines = slices.Concat(sections[0].Lines, shown.Remarks, shown.Notes)
	out.Notes = shown.Notes
	if out.Cover = shown.Cover; out.Cover != nil {
		sections[0].Lines = append(sections[0].Lines, view.Gaps(out.Cover)...)
	}
	if p := shown.Prevention; p != nil {
		out.Prevention = v.prevention(p, then)
		sections = append(sections, report.Section{Title: "八、预防研判", Lines: p.SentencesFor(m.month, places)})
	}
	for _, s := range sections {
		out.Sections = append(
			out.Sections,
			api.ReportSection{Title: s.Title, Lines: append([]string{}, s.Lines...), Field: s.Field, Text: records.Text(written[s.Field])},
		)
	}
	return out, nil
}

func (v *viewer) prevention(p *report.Prevention, then *policy.Policy) *api.Prevention {
	out := &api.Prevention{Spots: []api.PreventionSpot{}, Uncompared: p.Uncompared, Note: report.UntimedNote(p.Untimed).In(v.view.Lang)}
	for band := range report.Bands {
		out.Bands = append(out.Bands, report.BandTitle(band).In(v.view.Lang))
	}
	for day, counts := range p.Hours {
		out.Days = append(out.Days, api.PreventionDay{Title: report.DayTitle(day).In(v.view.Lang), Counts: counts[:]})
	}
	for _, s := range p.Spots {
		out.Spots = append(
			out.Spots,
			api.PreventionSpot{Code: s.Code, Title: then.Name(s.Code), Now: s.Now, Before: s.Before,
				Rises: s.Rises() && !p.Uncompared},
		)
	}
	return out
}

func (v *viewer) rowName(code, name, zh, en string) string {
	if code == "" {
		return v.view.Say(zh, en)
	}
	return name
}

// Aligned puts figures into the columns of this release, which may have
// others than the one that froze them.
func (f *Frozen) Aligned() *Frozen {
	out := *f
	row := func(r report.Row) report.Row {
		figures := make([]report.Figure, len(report.Columns))
		for i, c := range report.Columns {
			figures[i] = report.None
			if at := slices.Index(f.Columns, c.Key); at >= 0 && at < len(r.Figures) {
				figures[i] = r.Figures[at]
			}
		}
		return report.Row{Code: r.Code, Figures: figures}
	}
	table := func(t report.Table) report.Table {
		rows := make([]report.Row, len(t.Rows))
		for i := range t.Rows {
			rows[i] = row(t.Rows[i])
		}
		return report.Table{Rows: rows, Total: row(t.Total)}
	}
	out.Places, out.Types = table(f.Places), table(f.Types)
	for _, t := range []**report.Table{&out.Statistics, &out.Sources} {
		if *t != nil {
			into := table(**t)
			*t = &into
		}
	}
	return &out
}

func ReportTable(t report.Table, name func(string) string) api.ReportTable {
	out := api.ReportTable{Rows: []api.ReportRow{}, Total: api.ReportRow{Figures: numbers(t.Total.Figures)}}
	for _, r := range t.Rows {
		out.Rows = append(out.Rows, api.ReportRow{Code: r.Code, Title: name(r.Code), Figures: numbers(r.Figures)})
	}
	return out
}

func numbers(figures []report.Figure) []*int64 {
	out := make([]*int64, len(figures))
	for i, f := range figures {
		if f != report.None {
			out[i] = (*int64)(&figures[i])
		}
	}
	return out
}

// Compare puts the figures of a count of today beside those that were signed,
// and tells how many differ. A column that the signed report lacks says nothing.
func (f *Frozen) Compare(signed *api.ReportTable, now report.Table) int {
	differ := 0
	compare := func(row *api.ReportRow, with []report.Figure) {
		was, is := row.Figures, numbers(with)
		changed := 0
		for i := range was {
			if !slices.Contains(f.Columns, report.Columns[i].Key) {
				is[i] = nil
				continue
			}
			// A signed report may have per cent of few cases too, and a zero for what nobody knows.
			column := &report.Columns[i]
			if is[i] == nil && (column.Change || column.Counts() && !something(was[i])) {
				is[i] = was[i]
			}
			if (was[i] == nil) != (is[i] == nil) || was[i] != nil && *was[i] != *is[i] {
				changed++
			}
		}
		if changed > 0 {
			row.Now, differ = is, differ+changed
		}
	}
	for i := range signed.Rows {
		at := slices.IndexFunc(now.Rows, func(r report.Row) bool { return r.Code == signed.Rows[i].Code })
		if at >= 0 {
			compare(&signed.Rows[i], now.Rows[at].Figures)
		}
	}
	compare(&signed.Total, now.Total.Figures)
	return differ
}

// ReportCases lists what a figure counts, as far as the caller may see it.
// table is places, types, statistics or sources, row a code or "total"; or hours, row a day of the
// week and column a part of the day; or spots, row a village.
func (b *Reports) ReportCases(c policy.Caller, month, table, row, column string) (api.RecordPage, error) {
	v := b.viewer(c)
	m, err := v.monthly(month, true)
	if err != nil {
		return api.RecordPage{}, err
	}
	out := api.RecordPage{Items: []api.RecordRow{}, AsOf: v.view.Now}
	for _, text := range m.behind(table, row, column) {
		id, err := envelope.ParseRecordID(text)
		if err != nil {
			return out, err
		}
		f, err := v.view.Read(id)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return out, err
		}
		line, err := v.view.Row(f)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, line)
	}
	return out, nil
}

// behind names the records that a figure counts.
func (m *monthly) behind(table, row, column string) (ids []string) {
	shown := cmp.Or(m.signed, &m.now)
	facts, events := report.Facts{Month: m.month, Cases: shown.Cases}, shown.Events
	if table == "hours" && shown.Prevention != nil && shown.Prevention.Untimed > 0 { // Earlier releases signed these as midnight.
		events = slices.DeleteFunc(slices.Clone(events), func(e report.Event) bool { return !e.HasTime() })
	}
	if group := m.group(table); group != nil {
		return facts.Behind(column, group, row, row == "total")
	}
	for i := range events {
		day, band := events[i].Slot()
		if table == "hours" && row == strconv.Itoa(day) && column == strconv.Itoa(band) || table == "spots" && row == events[i].Village {
			ids = append(ids, events[i].ID)
		}
	}
	return ids
}

// SignReport freezes the figures and signs. seen is the record as the signer
// saw it.
func (b *Reports) SignReport(ctx context.Context, c policy.Caller, month, seen string) (api.Report, error) {
	m, err := b.viewer(c).monthly(month, true)
	if err != nil {
		return api.Report{}, err
	}
	if m.record == nil || m.signed != nil {
		return api.Report{}, errs.ErrState
	}
	if step, ok := m.def.Step("sign"); !ok || !policy.MayTake(b.app.Node.Policy(), c, m.def, step, m.record) {
		return api.Report{}, errs.ErrForbidden
	}
	if !m.record.Has("measures") { // before anything is attached
		var wrong errs.InputError
		wrong.Add("measures", "required", "请写明下一步措施", "Say what is done next.")
		return api.Report{}, &wrong
	}
	figures, err := b.app.Files.AttachJSON(ctx, c, m.record.ID, "figures-"+month+".json", m.now)
	if err != nil {
		return api.Report{}, err
	}
	if _, err := b.app.Commands.Step(ctx, c, m.record.ID, "sign", seen, matter.Input{Inputs: map[string]any{inFigures: figures}}); err != nil {
		return api.Report{}, err
	}
	return b.Report(c, month)
}

package lists

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Before an import writes anything, the file is read, its columns find their
// fields, and every row is tried.

// BeginImport reads a file and says which column is which field, as far as
// the headings leave no doubt.
func (b *Lists) BeginImport(c policy.Caller, id, name string, data []byte) (api.Import, error) {
	if b.Ledger.SetupNeeded() {
		return api.Import{}, errs.ErrNotSetUp
	}
	p := b.Ledger.Policy.Load()
	l, err := b.ListOf(p, id, nil)
	if err != nil {
		return api.Import{}, err
	}
	if !l.may(c) {
		return api.Import{}, errs.ErrForbidden
	}
	j, err := b.newJob(c, id, app.FeedFile{Name: name, Data: data}, nil)
	if err != nil {
		return api.Import{}, err
	}
	view := j.view
	return view, b.addJob(c, j)
}

func (b *Lists) addJob(c policy.Caller, j *ImportJob) error {
	b.ImportJobs.mu.Lock()
	defer b.ImportJobs.mu.Unlock()
	b.ImportJobs.list = append(b.ImportJobs.list, j)
	b.ImportJobs.forget()
	return b.auditUpload(c, j)
}

func (b *Lists) auditUpload(c policy.Caller, j *ImportJob) error {
	return b.auditImport(c, j.list, "import_upload", j.view.ID, map[string]string{"sha256": j.hash})
}

// auditImport names the role that may bring the list, since the routes admit those of all lists.
func (b *Lists) auditImport(c policy.Caller, l *List, action, job string, details map[string]string) error {
	c.Allowed = l.step.Roles
	return b.Ledger.AuditCaller(c, audit.Entry{Action: action, ObjectKind: l.id, Object: job, Result: "ok", Details: details})
}

// newJob reads a table, or one sheet of a workbook, as a list. feed is nil unless a feature has chosen the source.
func (b *Lists) newJob(c policy.Caller, id string, file app.FeedFile, feed app.Feed) (*ImportJob, error) {
	p := b.Ledger.Policy.Load()
	l, err := b.ListOf(p, id, nil)
	if err == nil && feed == nil && l.offered != nil {
		feed, err = l.offered.Open(c)
	}
	if err != nil {
		return nil, err
	}
	now, _ := b.Ledger.Clock.Now()
	j := &ImportJob{uploader: uploader{c.User, c.Lang}, list: l, data: file.Data, company: company{sheet: file.Sheet},
		feeding: feeding{feed: feed, only: file.Only}, Record: matter.NewRecordID(),
		view: api.Import{
			File:       files.CleanName(file.Name),
			Kind:       id,
			Title:      l.title.In(c.Lang),
			State:      "mapping",
			CreatedAt:  now,
			By:         b.Lookup.StaffName(c.User),
			Columns:    []api.ImportColumn{},
			Errors:     []api.ImportError{},
			Live:       feed != nil,
			SkipHidden: feed != nil, // An export is filtered to what is meant for this office.
		}}
	j.view.ID, j.hash = j.Record.String(), hashOf(j.data, j.sheet)
	if id == kindLibrary {
		if err := b.readLaw(c, j); err != nil {
			return nil, err
		}
	}
	if err := b.recallWords(j); err != nil {
		return nil, err
	}
	return j, b.readTable(p, j)
}

func hashOf(data []byte, sheet string) string {
	sum := sha256.Sum256(slices.Concat(data, []byte(sheet)))
	return hex.EncodeToString(sum[:])
}

// readTable reads the file of a job. Its header sizes the list, whose groups
// have as many columns as the table asks for.
func (b *Lists) readTable(p *policy.Policy, j *ImportJob) error {
	how := sheet.Options{Name: j.view.File, Sheet: j.sheet, Like: j.chosen, SkipHidden: j.view.SkipHidden, Only: j.only,
		Limits: sheet.Limits{Rows: maxImportRows}}
	if j.law != nil {
		how.Name = "articles.csv"
	}
	names := j.list.Fields
	if secondList[j.list.id] != "" {
		names = append(slices.Clip(names), officeHeadings)
	}
	table, err := sheet.ReadFor(names, bytes.NewReader(j.data), int64(len(j.data)), how)
	if err == nil {
		table, j.layout, err = b.rearrange(p, table, j.list)
	}
	if err != nil {
		return fileError(err)
	}
	if j.feed == nil {
		if j.list, err = b.ListOf(p, j.list.id, table.Header); err != nil {
			return err
		}
	}
	if j.table == nil || j.table.Sheet != table.Sheet || !slices.Equal(j.table.Header, table.Header) {
		if err := j.guessColumns(table); err != nil {
			return err
		}
	}
	j.table, j.view.Rows, j.view.Hidden, j.view.Fields = table, table.RowCount, table.Hidden, nil
	j.edits, j.grid, j.view.Counts = newEdits(), grid{}, nil
	if j.view.Sheets = slices.Concat(table.Unread, table.Unseen); j.only != nil || j.sheet != "" {
		j.view.Sheets = nil
	} else if len(table.Sheets) > 0 && !slices.Contains(table.Sheets, table.Sheet) { // A hidden one was chosen.
		j.view.Sheets = slices.Concat(table.Sheets, table.Unseen)
	}
	for _, f := range j.list.Fields {
		j.view.Fields = append(j.view.Fields,
			api.ImportField{Key: f.Key, Title: f.Title.In(j.lang), Required: f.Required, ZH: f.Title.In("zh")})
	}
	j.columns()
	return nil
}

// rearrange gives a table a row for each record of the list, and says so if the file has another layout.
func (b *Lists) rearrange(p *policy.Policy, table *sheet.Table, l *List) (*sheet.Table, []domain.Text, error) {
	switch l.id {
	case ListRosters:
		return rosterRows(table, l)
	case ListPeople:
		return contactRows(table, l)
	case ListStations:
		people, err := b.ListOf(p, ListPeople, nil)
		if err != nil {
			return nil, nil, err
		}
		return stationRows(table, people)
	}
	return table, nil, nil
}

// guessColumns maps a table as the last one with the same header was mapped, or else by its headings.
func (j *ImportJob) guessColumns(table *sheet.Table) error {
	if kept, known := j.answers[columnWords][hashOf(nil, strings.Join(table.Header, "\n"))]; known {
		if j.mapping = strings.Split(kept, " "); j.mapping.Check(table.Header, optional(j.list.Fields)) == nil {
			return nil
		}
	}
	j.mapping = sheet.GuessRest(table.Header, j.list.Fields, j.named)
	return j.findStates(table)
}

func optional(fields []sheet.Field) []sheet.Field {
	fields = slices.Clone(fields)
	for i := range fields {
		fields[i].Required = false
	}
	return fields
}

func fileError(err error) error {
	var file *sheet.FileError
	if errors.As(err, &file) {
		return &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: file.Code, Message: file.Message}}}
	}
	var mapping *sheet.MappingError
	if errors.As(err, &mapping) {
		return &errs.InputError{Fields: []errs.FieldError{{Path: "columns", Code: "bad_mapping", Message: mapping.Message}}}
	}
	return err
}

// columns shows the mapping with a sample of each column.
func (j *ImportJob) columns() {
	sample := map[int]string{}
	for row, err := range j.table.Rows() {
		if err != nil {
			break
		}
		for i, cell := range row.Cells {
			if sample[i] == "" {
				sample[i] = domain.MaskText(cell.Text)
			}
		}
		if row.Number > 20 {
			break
		}
	}
	proposed := sheet.Propose(j.table.Header, j.list.Fields, j.mapping)
	j.view.Columns = make([]api.ImportColumn, len(j.table.Header))
	for i, h := range j.table.Header {
		if isMistakes(h) {
			proposed[i] = ""
		}
		j.view.Columns[i] = api.ImportColumn{Header: h, Sample: records.Clip(sample[i]), Field: j.mapping[i], Proposed: proposed[i]}
	}
}

// MapImport sets the columns and tries every row without writing.
func (b *Lists) MapImport(c policy.Caller, id string, columns map[string]string) (api.Import, error) {
	return b.CheckImport(c, id, api.MappingInput{Columns: columns})
}

// CheckImport takes what a person says of the columns and words of a table,
// and tries every row without writing.
func (b *Lists) CheckImport(c policy.Caller, id string, in api.MappingInput) (api.Import, error) {
	j, err := b.Job(c, id)
	if err != nil {
		return api.Import{}, err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.view.State != "mapping" && j.view.State != "checked" {
		return j.view, errs.ErrState
	}
	if in.SkipWrong != nil {
		j.view.SkipWrong = *in.SkipWrong
		if j.view.Trial > 0 && len(in.Columns)+len(in.Answers)+len(in.Edits) == 0 && in.SkipHidden == nil && in.Sheet == "" {
			j.decide() // The rows stay as they were shown.
			return j.view, nil
		}
	}
	if err := errors.Join(j.edit(in.Edits), b.readAgain(j, in)); err != nil {
		return j.view, err
	}
	j.setColumns(in.Columns)
	if err := b.learnWords(j, in.Answers); err != nil {
		return j.view, err
	}
	if j.feed == nil && !j.list.may(c) { // who brought the files of a move may look at all of them
		if c, err = b.moverFor(j.list, j.before); err != nil {
			return j.view, err
		}
	}
	onlyEdits := j.view.Counts != nil && len(in.Edits) > 0 && len(in.Columns)+len(in.Answers) == 0
	err = b.retry(c, j, onlyEdits)
	return j.view, err
}

// readAgain reads another sheet, or the same with or without its hidden rows. If that fails, the job stays as it was.
func (b *Lists) readAgain(j *ImportJob, in api.MappingInput) error {
	if in.Sheet != "" && in.Sheet != j.chosen && !slices.Contains(j.view.Sheets, in.Sheet) {
		return errs.Wrong("sheet", "no_such_sheet", "没有这个工作表可以改读", "There is no such sheet to read instead.")
	}
	wasSheet, wasSkipping, edited := j.chosen, j.view.SkipHidden, j.edits
	if j.chosen = cmp.Or(in.Sheet, j.chosen); in.SkipHidden != nil {
		j.view.SkipHidden = *in.SkipHidden
	}
	if j.chosen == wasSheet && j.view.SkipHidden == wasSkipping {
		return nil
	}
	if err := b.readTable(b.Ledger.Policy.Load(), j); err != nil {
		j.chosen, j.view.SkipHidden = wasSheet, wasSkipping
		return err
	}
	if j.chosen != wasSheet {
		j.hash = hashOf(j.data, j.table.Sheet)
	} else if !j.table.IsRearranged() {
		j.edits = edited // Hidden rows have their places either way.
	}
	return nil
}

// setColumns takes what a person says of columns. A field that moves to another column leaves its former one.
func (j *ImportJob) setColumns(columns map[string]string) {
	was := slices.Clone(j.mapping)
	nameColumns(j.mapping, j.table.Header, j.list.Fields, columns)
	for i, key := range slices.Clone(j.mapping) {
		if f := j.list.field(key); key != was[i] && f != nil && !f.Several {
			if former := slices.Index(was, key); former >= 0 && j.mapping[former] == key {
				j.mapping[former] = ""
			}
		}
	}
	for i, name := range sheet.ColumnNames(j.table.Header) {
		if j.mapping[i] != was[i] {
			j.said.Columns[name] = j.mapping[i]
		}
	}
}

// hasTitle knows a field's title in both languages, as it is stored and as it is shown.
func hasTitle(f sheet.Field, title string) bool {
	return slices.Contains([]string{f.Title.ZH, f.Title.EN, f.Title.In("zh"), f.Title.In("en")}, title)
}

// nameColumns maps columns as a person says: by heading or place, to a field
// by its key or title.
func nameColumns(m sheet.Mapping, header []string, fields []sheet.Field, columns map[string]string) {
	for i, h := range header {
		for _, name := range []string{h, "#" + strconv.Itoa(i+1)} {
			field, given := columns[name]
			if !given {
				continue
			}
			if at := slices.IndexFunc(fields, func(f sheet.Field) bool { return hasTitle(f, field) }); at >= 0 {
				field = fields[at].Key
			}
			m[i] = field
		}
	}
}

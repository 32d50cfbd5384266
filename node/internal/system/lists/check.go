package lists

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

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
	sum := sha256.Sum256(data)
	j, err := b.newJob(c, id, "", name, data, hex.EncodeToString(sum[:]))
	if err != nil {
		return api.Import{}, err
	}
	b.ImportJobs.mu.Lock()
	defer b.ImportJobs.mu.Unlock()
	b.ImportJobs.list = append(b.ImportJobs.list, j)
	b.ImportJobs.forget()
	err = b.Ledger.AuditUser(
		c.User,
		audit.Entry{Action: "import_upload", ObjectKind: id, Object: j.view.ID, Result: "ok", Details: map[string]string{"sha256": j.hash}},
	)
	return j.view, err
}

// newJob reads a table, or one sheet of a workbook, as a list.
func (b *Lists) newJob(c policy.Caller, id, part, name string, data []byte, hash string) (*ImportJob, error) {
	p := b.Ledger.Policy.Load()
	l, err := b.ListOf(p, id, nil)
	if err != nil {
		return nil, err
	}
	now, _ := b.Ledger.Clock.Now()
	j := &ImportJob{uploader: uploader{c.User, c.Lang}, hash: hash, list: l, data: data, company: company{sheet: part},
		Record: matter.NewRecordID(),
		view: api.Import{
			File:      files.CleanName(name),
			Kind:      id,
			Title:     l.title.In(c.Lang),
			State:     "mapping",
			CreatedAt: now,
			By:        b.Lookup.StaffName(c.User),
			Columns:   []api.ImportColumn{},
			Fields:    []api.ImportField{},
			Errors:    []api.ImportError{},
		}}
	if id == kindLibrary {
		if err := b.readLaw(c, j); err != nil {
			return nil, err
		}
	}
	if err := b.readTable(p, j); err != nil {
		return nil, err
	}
	if j.answers, err = b.recallWords(id); err != nil {
		return nil, err
	}
	j.view.ID = j.Record.String()
	for _, f := range j.list.Fields {
		j.view.Fields = append(j.view.Fields, api.ImportField{Key: f.Key, Title: f.Title.In(c.Lang), Required: f.Required})
	}
	j.columns()
	return j, nil
}

// readTable reads the file of a job. Its header sizes the list, whose groups
// have as many columns as the table asks for.
func (b *Lists) readTable(p *policy.Policy, j *ImportJob) error {
	name := j.view.File
	if j.law != nil {
		name = "articles.csv"
	}
	table, err := sheet.ReadFor(
		j.list.Fields,
		bytes.NewReader(j.data),
		int64(len(j.data)),
		sheet.Options{Name: name, Sheet: j.sheet, SkipHidden: j.view.SkipHidden, Limits: sheet.Limits{Rows: maxImportRows}},
	)
	if err != nil {
		return fileError(err)
	}
	if j.list.id == ListRosters {
		if table, j.layout, err = rosterRows(table, j.list); err != nil {
			return fileError(err)
		}
	}
	if j.list, err = b.ListOf(p, j.list.id, table.Header); err != nil {
		return err
	}
	if j.table == nil || !slices.Equal(j.table.Header, table.Header) {
		j.mapping = sheet.Guess(table.Header, j.list.Fields)
		if err := j.findStates(table); err != nil {
			return err
		}
	}
	j.table, j.view.Rows, j.view.Hidden = table, table.RowCount, table.Hidden
	return nil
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
	if in.SkipHidden != nil && *in.SkipHidden != j.view.SkipHidden {
		j.view.SkipHidden = *in.SkipHidden
		if err := b.readTable(b.Ledger.Policy.Load(), j); err != nil {
			return j.view, err
		}
	}
	nameColumns(j.mapping, j.table.Header, j.list.Fields, in.Columns)
	if err := b.learnWords(j, in.Answers); err != nil {
		return j.view, err
	}
	j.columns()
	if !j.list.may(c) { // who brought the files of a move may look at all of them
		if c, err = b.moverFor(j.list, j.before); err != nil {
			return j.view, err
		}
	}
	err = b.dryRun(c, j)
	return j.view, err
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
			if at := slices.IndexFunc(fields, func(f sheet.Field) bool { return f.Title.ZH == field || f.Title.EN == field }); at >= 0 {
				field = fields[at].Key
			}
			m[i] = field
		}
	}
}

// dryRun converts and checks every row exactly as the commit would.
func (b *Lists) dryRun(c policy.Caller, j *ImportJob) error {
	p, err := b.rulesFor(j.before)
	if err != nil {
		return err
	}
	j.forgetNames(b)
	now, _ := b.Ledger.Clock.Now()
	j.Rows, j.view.Errors, j.view.ErrorCount, j.view.State = nil, []api.ImportError{}, 0, "mapping"
	j.remarks, j.view.Notes, j.asked = remarks{}, nil, map[strangeWord]int{}
	j.totals, j.tried = totals{}, 0
	in := b.newIntake(p, j.mapping)
	in.bundle, in.answers = j.Bundle, j.answers
	fields, same := j.fixed()
	conv, err := sheet.NewConverter(j.table, fields, j.mapping, in.places.Find, time.UnixMilli(now))
	if err != nil {
		j.view.Questions = b.missing(c, p, j)
		return fileError(err)
	}
	if j.law == nil { // The articles that the library has are left out already.
		if in.register, err = b.readRegister(p, c, j.list); err != nil {
			return err
		}
	}
	conv.Answers, conv.StoredUnit = j.answers, b.storedUnit(in.register)
	if err := j.readPictures(); err != nil {
		return err
	}
	samples := j.newSamples(p)
	var matter *sheet.Record // until the next row shows that it is whole
	for row, err := range conv.Records() {
		if err != nil {
			return fileError(err)
		}
		maps.Copy(row.Values, same)
		samples.add(row)
		if row.Continues && matter != nil {
			continueRow(matter, row)
			j.drawn.hold(row)
			continue
		}
		b.checkRow(c, j, in, matter)
		j.stateOfRecent(row.Values, now)
		matter, j.drawn.held = &row, nil
		j.drawn.hold(row)
	}
	b.checkRow(c, j, in, matter)
	asides, err := j.table.Asides()
	if err != nil {
		return fileError(err)
	}
	j.view.Asides, j.view.Totals = asidesView(c, asides), j.totals.view(c, j, asides)
	j.view.Rows = len(j.Rows)
	if j.view.ErrorCount > 0 {
		j.view.Rows = j.table.RowCount
	}
	if len(j.Rows)+j.view.ErrorCount == 0 {
		j.wrong(
			api.ImportError{
				Row: 1,
				Message: domain.Text{
					ZH: "表头下面没有数据，请检查是否选错了文件或工作表",
					EN: "There is nothing below the header. Check that it is the right file and sheet.",
				}.In(c.Lang),
			},
		)
	}
	j.countFiles()
	j.remarks.crowds, j.remarks.renamed = in.crowds, in.renamed
	for _, s := range slices.Concat(j.law, j.layout, in.register.notes(j.list), conv.Notes(), j.unread(), j.drawnNotes(),
		j.standingNotes(in.former), j.remarks.say(j.list)) {
		j.view.Notes = append(j.view.Notes, s.In(c.Lang))
	}
	notes, err := b.ledgerNotes(c, j)
	if err != nil {
		return err
	}
	j.view.Notes = append(j.view.Notes, notes...)
	j.view.Questions = b.questions(c, p, j)
	j.askAboutRecent(c.Lang)
	if j.view.ErrorCount == 0 && len(j.Rows) > 0 {
		j.view.State = "checked"
	}
	return nil
}

// checkRow reports what a row's cells have wrong, or tries it.
func (b *Lists) checkRow(c policy.Caller, j *ImportJob, in *intake, row *sheet.Record) {
	if row == nil {
		return
	}
	j.tried++
	for _, e := range row.Errors {
		wrong := api.ImportError{
			Sheet:   e.Sheet,
			Row:     e.Row,
			Column:  e.Column,
			Header:  e.Header,
			Value:   e.Value,
			Message: e.Message.In(c.Lang),
		}
		wrong.Asked = j.ask(j.mapping[e.Column-1], e.Code, e.Value)
		j.wrong(wrong)
	}
	if len(row.Errors) == 0 {
		b.tryRow(c, j, in, *row)
	}
}

// tryRow keeps a right row, and tells what is wrong with another.
func (b *Lists) tryRow(c policy.Caller, j *ImportJob, in *intake, row sheet.Record) {
	var wrong errs.InputError
	in.number, in.files, in.unknown = row.Row, nil, nil
	r := importRow{number: records.Text(row.Values[numberColumn]), sheet: row.Sheet, line: row.Row}
	in.live = standing{}
	r.In = j.list.row(in, row.Values, &wrong)
	delete(r.In.Fields, numberColumn)
	r.files, r.live = slices.Concat(in.files, j.drawn.take(&wrong)), in.live
	tooManyFiles(r.files, &wrong)
	err := wrong.OrNil()
	var made *domain.Record
	if err == nil {
		made, err = b.rehearse(in, c, j.list, &r)
	}
	if err == nil && len(r.files) > 0 && !j.list.mayAttach(in.p, c, made) {
		r.files, err = j.drawn.leave(), forbidFiles(in.files)
	}
	if err == nil && j.list.Def.ID == records.KindOrganisation { // It may be the parent of a later row.
		err = in.rules.Apply(made)
	}
	var input *errs.InputError
	var refusal *errs.Refusal
	switch {
	case err == nil:
		j.Rows = append(j.Rows, r)
		made.Import = j.view.ID
		j.remember(b, r, made)
		j.remarks.note(row, made)
		j.totals.add(j.list.Def, made, b.lateOnArrival(in.p, j.list.Def, made))
	case errors.As(err, &input):
		for _, f := range input.Fields {
			j.wrongField(c, row, f.Path, f.Message.In(c.Lang), j.ask(f.Path, f.Code, in.unknown[f.Path]))
		}
	case errors.As(err, &refusal) && len(refusal.Failed) > 0:
		for _, f := range refusal.Failed {
			j.wrongField(c, row, f.Path, f.Condition.Message.In(c.Lang), false)
		}
	case errors.As(err, &refusal) && refusal.Verdict.Reason == domain.ReasonAuthority:
		nobody := domain.Text{ZH: "还没有人有权导入这种清单，请先导入人员", EN: "Nobody may bring this list yet. Bring the people first."}
		j.wrongField(c, row, "", nobody.In(c.Lang), false)
	default:
		j.wrongField(c, row, "", domain.Text{ZH: "这一行不能导入：", EN: "The row cannot be imported: "}.In(c.Lang)+err.Error(), false)
	}
}

func (j *ImportJob) wrong(e api.ImportError) {
	j.view.ErrorCount++
	if len(j.view.Errors) < maxImportErrs {
		e.Value = domain.MaskText(records.Clip(e.Value))
		j.view.Errors = append(j.view.Errors, e)
	}
}

func (j *ImportJob) wrongField(c policy.Caller, row sheet.Record, field, message string, asked bool) {
	e := api.ImportError{Sheet: row.Sheet, Row: row.Row, Message: message, Asked: asked}
	if f := j.list.field(field); f != nil {
		e.Header = f.Title.In(c.Lang)
	}
	if field != "" {
		e.Column = slices.IndexFunc(j.mapping, func(key string) bool { return key == field || key == field+"/lng" }) + 1
	}
	if e.Column > 0 {
		e.Header = j.table.Header[e.Column-1]
	}
	j.wrong(e)
}

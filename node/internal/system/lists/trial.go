package lists

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// trial is one pass over a table that writes nothing. It leaves the job with the grid and with the rows that a commit writes.
type trial struct {
	box    *Lists
	caller policy.Caller
	job    *ImportJob
	now    int64
	asides []sheet.AsideRow

	// These are nil for a feed, which reads its own rows.
	in    *intake
	conv  *sheet.Converter
	same  map[string]any // values of the whole table
	forms map[string]columnForm
	twins *twins
	group []*line // the rows of the record at hand
}

// line is a row of the file on its way through a trial.
type line struct {
	index        int
	written, row sheet.Row // before and after a person's edits
	corrected    bool
	record       sheet.Record
	cells        []string
	shown        *gridRow
}

// dryRun converts and checks every row exactly as the commit would. If a required column is missing, the grid shows the file as it is.
func (b *Lists) dryRun(c policy.Caller, j *ImportJob) error { return b.retry(c, j, false) }

// retry is dryRun. With onlyEdits, nothing else has changed since the last one.
func (b *Lists) retry(c policy.Caller, j *ImportJob, onlyEdits bool) error {
	p, err := b.rulesFor(j.before)
	if err != nil {
		return err
	}
	j.forgetNames(b)
	t, last := &trial{box: b, caller: c, job: j}, j.grid
	t.now, _ = b.Ledger.Clock.Now()
	j.beginTrial(onlyEdits)
	try, unfit := t.reader(p)
	if unfit != nil && !errors.As(unfit, new(*sheet.MappingError)) {
		return fileError(unfit)
	}
	take := func(row sheet.Row) error {
		l := &line{index: len(j.grid.rows), written: row}
		l.row, l.corrected = j.edits.apply(l.index, row)
		_, decided := j.edits.taken[l.index]
		if l.shown = j.grid.add(row, l.row, l.corrected || decided); unfit != nil {
			return nil
		}
		return try(l)
	}
	if last.order == nil {
		err = eachRow(j.table, take)
	} else {
		err = t.eachAgain(last.rows, onlyEdits, take)
	}
	if err != nil {
		return err
	}
	if unfit != nil {
		j.grid.finish(j.view.Columns)
		j.view.Questions = b.missing(c, p, j)
		return fileError(unfit)
	}
	if err := t.tryGroup(); err != nil {
		return err
	}
	return t.finish(p)
}

func eachRow(table *sheet.Table, take func(sheet.Row) error) error {
	for row, err := range table.AllRows() {
		if err == nil {
			err = take(row)
		}
		if err != nil {
			return fileError(err)
		}
	}
	return nil
}

// eachAgain takes the rows from the last grid, which is quicker than the file.
func (t *trial) eachAgain(last []*gridRow, onlyEdits bool, take func(sheet.Row) error) error {
	for index, r := range last {
		if onlyEdits && r.passed != nil {
			if err := t.tryGroup(); err != nil {
				return err
			}
			if t.reuse(index, last) {
				continue
			}
		}
		if err := take(r.written()); err != nil {
			return err
		}
	}
	return nil
}

func (j *ImportJob) beginTrial(onlyEdits bool) {
	j.columns()
	j.Rows, j.fed, j.unfed, j.asked = j.Rows[:0], nil, nil, map[strangeWord]int{}
	if !onlyEdits {
		j.answered, j.converted = map[strangeWord]string{}, nil
	}
	j.findings = findings{law: j.law, layout: j.layout, grid: newGrid(len(j.mapping))}
	v := &j.view
	v.Errors, v.ErrorCount, v.State, v.Notes, v.Doubts, v.Totals, v.Counts = []api.ImportError{}, 0, "mapping", nil, nil, nil, nil
	v.Trial, v.Samples = v.Trial+1, make([][]string, len(j.mapping))
	for i := range v.Samples {
		v.Samples[i] = []string{}
	}
}

// reader returns what tries each row.
func (t *trial) reader(p *policy.Policy) (_ func(*line) error, err error) {
	b, j := t.box, t.job
	if j.feed != nil {
		return t.feedReader()
	}
	t.in, t.forms = b.newIntake(p, j.mapping), map[string]columnForm{}
	t.in.bundle, t.in.answers = j.Bundle, j.answers
	fields, same := j.fixed()
	find := t.in.places.Find
	if t.in.loosely = j.isSecond(); j.list.id == ListPeople {
		if j.staff, err = b.readStaff(p, t.caller, j.before); err != nil {
			return nil, err
		}
		t.in.staff, find = j.staff, t.in.findUnit
	}
	if t.conv, err = sheet.NewConverter(j.table, fields, j.mapping, find, time.UnixMilli(t.now)); err != nil {
		return nil, err
	}
	if j.law == nil { // The articles that the library has are left out already.
		if t.in.register, err = b.readRegister(p, t.caller, j.list); err != nil {
			return nil, err
		}
	}
	t.same, t.conv.Answers, t.conv.StoredUnit = same, j.answers, b.storedUnit(t.in.register)
	if t.twins, err = t.newTwins(); err != nil {
		return nil, err
	}
	return t.addLine, j.readPictures()
}

// addLine holds a row until the next one shows that its record is whole.
func (t *trial) addLine(l *line) error {
	l.record = t.conv.Convert(l.row)
	if !l.record.Continues {
		if err := t.tryGroup(); err != nil {
			return err
		}
	}
	t.group = append(t.group, l)
	return nil
}

// tryGroup tries the record at hand: a row, and those below it that only add people.
func (t *trial) tryGroup() error {
	group, j := t.group, t.job
	if t.group = nil; len(group) == 0 {
		return nil
	}
	head, p := group[0], &passed{row: importRow{sheet: group[0].row.Sheet, line: group[0].row.Number}}
	aside, why := head.row.Aside, domain.Text{}
	if aside == "" && t.twins != nil {
		var err error
		if aside, why, err = t.twins.check(group, p); err != nil {
			return err
		}
	}
	group = slices.DeleteFunc(group, func(l *line) bool {
		if aside != "" || l.row.Aside != "" {
			t.leaveOut(l, cmp.Or(l.row.Aside, aside), why)
		}
		return l.shown.state == stateLeftOut
	})
	if aside != "" {
		return nil
	}
	j.tried, j.drawn.held = j.tried+1, nil
	for _, l := range group {
		maps.Copy(l.record.Values, t.same)
		l.cells = t.cellsOf(l)
		t.flag(l, l.record.Errors, l.record.Doubts)
		t.noteAnswers(l)
		if j.drawn.hold(l.record); l != head {
			continueRow(&head.record, l.record)
		}
	}
	if !slices.ContainsFunc(group, func(l *line) bool { return l.shown.state == stateWrong }) {
		if t.tryRecord(head, p); head.shown.state != stateWrong && t.mayReuse(group, p) {
			head.shown.passed = p
		}
	}
	for _, l := range group {
		if l.shown.store(l.cells); head.shown.state == stateWrong {
			l.shown.state = stateWrong
		} else if l.shown.state == stateWrong {
			head.shown.state = stateWrong
		}
	}
	return nil
}

func (t *trial) leaveOut(l *line, aside sheet.Aside, why domain.Text) {
	if why.ZH == "" {
		why = asideNames[aside]
	}
	l.shown.state, l.shown.aside, l.shown.why = stateLeftOut, aside, []string{why.In(t.caller.Lang)}
	t.asides = append(t.asides, l.row.AsAside(aside))
}

// flag marks what was found in a row's cells, and what the row itself gives reason to doubt.
func (t *trial) flag(l *line, wrong, doubts []*sheet.CellError) {
	j, lang := t.job, t.caller.Lang
	switch d := l.row.Doubt; {
	case d != nil && d.Code == sheet.OpenQuote:
		wrong = append(wrong, d)
	case d != nil:
		doubts = append(doubts, d)
	case l.row.Hidden:
		l.shown.flag(stateDoubtful, 0, domain.Text{ZH: "这一行在表格中是隐藏的", EN: "The row is hidden in the table."}.In(lang))
	}
	for _, d := range doubts {
		l.shown.flag(stateDoubtful, d.Column, d.Message.In(lang))
	}
	for _, e := range wrong {
		told := api.ImportError{Column: e.Column, Header: e.Header, Value: e.Value, Message: e.Message.In(lang)}
		told.Asked = e.Column > 0 && j.ask(j.mapping[e.Column-1], e.Code, e.Value)
		t.wrong(l, told)
	}
}

func (t *trial) wrong(l *line, e api.ImportError) {
	e.Sheet, e.Row = l.row.Sheet, l.row.Number
	l.shown.flag(stateWrong, e.Column, e.Message)
	t.job.wrong(e)
}

// tryRecord keeps a right record, and tells what is wrong with another.
func (t *trial) tryRecord(l *line, p *passed) {
	b, c, j, in, values, r := t.box, t.caller, t.job, t.in, l.record.Values, &p.row
	var wrong errs.InputError
	in.number, in.files, in.unknown, in.live = l.row.Number, nil, nil, standing{}
	in.crowds, in.former, in.renamed, in.doubts, in.cells = 0, 0, 0, nil, l.row.Cells
	isRecent := j.stateOfRecent(values, t.now)
	read := maps.Clone(values)
	if j.takesTitleFromContent() && values["content"] != nil {
		values[domain.FieldTitle] = wire.TitleOf(records.Text(values["content"]))
	}
	r.number = records.Text(values[numberColumn])
	r.In = j.list.row(in, values, &wrong)
	delete(r.In.Fields, numberColumn)
	r.files, r.live = slices.Concat(in.files, j.drawn.take(&wrong)), in.live
	tooManyFiles(r.files, &wrong)
	if (j.moves || j.isSecond()) && len(wrong.Fields) == 1 && wrong.Fields[0].Code == codeUnitKnown {
		j.tried--
		t.leaveOut(l, asideKnown, domain.Text{})
		return
	}
	err := wrong.OrNil()
	var made *domain.Record
	if err == nil {
		t.showInput(l, read, r.In.Fields)
		made, err = b.rehearse(in, c, j.list, r)
		for field, why := range in.doubts {
			l.shown.flag(stateDoubtful, slices.Index(j.mapping, field)+1, why.In(c.Lang))
		}
	}
	if err == nil && len(r.files) > 0 && !j.list.mayAttach(in.p, c, made) {
		r.files, err = j.drawn.leave(), forbidFiles(in.files)
	}
	if err == nil && j.list.Def.ID == records.KindOrganisation { // It may be the parent of a later row.
		err = in.rules.Apply(made)
	}
	if err != nil {
		t.refuse(l, err)
		return
	}
	made.Import = j.view.ID
	j.remember(b, *r, made)
	p.remark, p.figures = in.remarkOn(l.record, made), figuresOf(j.list.Def, made)
	if in.staff != nil && r.update != nil {
		p.figures.types = nil // Each person's roles count once.
	}
	p.figures.overdue, p.figures.recent = b.lateOnArrival(in.p, j.list.Def, made), isRecent
	for i, key := range j.mapping {
		if form := t.formOf(key); form.field != nil {
			if rank, has := form.rankOf(read[form.key]); has {
				p.ranks = append(p.ranks, extreme{rank, i, l.cells[i]})
			}
		}
	}
	t.count(l.index, p)
}

func (t *trial) refuse(l *line, err error) {
	j, lang := t.job, t.caller.Lang
	say := func(field string, why domain.Text, asked bool) {
		if field == domain.FieldGrants {
			field = columnUnit
		}
		e := api.ImportError{Message: why.In(lang), Asked: asked}
		if f := j.list.field(field); f != nil {
			e.Header = f.Title.In(lang)
		}
		if field != "" {
			e.Column = slices.IndexFunc(j.mapping, func(key string) bool { return key == field || key == field+"/lng" }) + 1
		}
		if e.Column > 0 {
			e.Header = j.table.Header[e.Column-1]
		}
		t.wrong(l, e)
	}
	var input *errs.InputError
	var refusal *errs.Refusal
	switch {
	case errors.As(err, &input):
		for _, f := range input.Fields {
			say(f.Path, f.Message, j.ask(f.Path, f.Code, t.in.unknown[f.Path]))
		}
	case errors.As(err, &refusal) && len(refusal.Failed) > 0:
		for _, f := range refusal.Failed {
			say(f.Path, f.Condition.Message, false)
		}
	case errors.As(err, &refusal) && refusal.Verdict.Reason == domain.ReasonAuthority:
		say("", domain.Text{ZH: "还没有人有权导入这种清单，请先导入人员", EN: "Nobody may bring this list yet. Bring the people first."}, false)
	default:
		say("", domain.Text{ZH: "这一行不能导入：" + err.Error(), EN: "The row cannot be imported: " + err.Error()}, false)
	}
}

func (j *ImportJob) wrong(e api.ImportError) {
	j.view.ErrorCount++
	if len(j.view.Errors) < maxImportErrs {
		e.Value = domain.MaskText(records.Clip(e.Value))
		j.view.Errors = append(j.view.Errors, e)
	}
}

// finish sums the trial up.
func (t *trial) finish(p *policy.Policy) (err error) {
	b, c, j := t.box, t.caller, t.job
	if j.table.IsRearranged() {
		before, err := j.table.Asides()
		if err != nil {
			return fileError(err)
		}
		t.asides = append(before, t.asides...)
	}
	var notes []domain.Text
	if j.feed != nil {
		notes, err = t.finishFeed()
	} else {
		notes, err = t.finishList()
	}
	if err != nil {
		return err
	}
	j.view.Asides, j.view.Totals, j.view.Counts = asidesView(c, t.asides), j.totals.view(c, j, t.asides), j.grid.finish(j.view.Columns)
	j.view.Doubts = said(c, j.grid.doubtNotes())
	j.view.Notes = append(said(c, notes), j.view.Doubts...)
	j.view.Questions, j.view.Answered = b.questions(c, p, j, j.asked), b.answeredQuestions(c, p, j)
	j.askAboutRecent(c.Lang)
	b.offerValues(c, p, j)
	j.decide()
	return nil
}

var strayDay = domain.Text{ZH: "与上下两行相差约一年或更久，请核对年份", EN: "It lies a year or more from the rows around it. Check the year."}

func (t *trial) finishList() ([]domain.Text, error) {
	j, in := t.job, t.in
	before := t.twins.conclude()
	if j.totals.rows+j.view.ErrorCount == 0 {
		j.nothingNew = len(t.asides) > 0 || j.isSecond()
		why := domain.Text{ZH: "表头下面没有数据，请检查是否选错了文件或工作表",
			EN: "There is nothing below the header. Check that it is the right file and sheet."}
		if j.nothingNew {
			why = domain.Text{ZH: "表中没有要导入的新内容", EN: "The table has nothing new to import."}
		}
		j.wrong(api.ImportError{Row: 1, Message: why.In(t.caller.Lang)})
	}
	for column, key := range j.mapping {
		if f := j.list.field(key); f != nil && !f.Future && (f.Type == sheet.TypeDate || f.Type == sheet.TypeDateTime) {
			j.grid.doubtStrayDays(column, strayDay.In(t.caller.Lang))
		}
	}
	j.countFiles()
	for _, note := range t.conv.Notes() {
		if !slices.Contains(j.converted, note) {
			j.converted = append(j.converted, note)
		}
	}
	ledger, err := t.box.ledgerNotes(t.caller, j)
	return slices.Concat(before, j.law, j.layout, in.register.notes(j.list), in.staff.notes(), j.converted, j.unread(), j.drawnNotes(),
		j.standingNotes(j.remarks.former), j.remarks.say(j.list), ledger), err
}

// decide says whether the job can be committed. Wrong rows stand in its way until a person leaves them out.
func (j *ImportJob) decide() {
	j.view.State, j.view.Rows = "mapping", j.tried
	if j.view.Counts != nil && (j.view.ErrorCount == 0 || j.view.SkipWrong && j.totals.rows > 0) {
		j.view.State, j.view.Rows = "checked", j.totals.rows
	}
}

func said(c policy.Caller, texts []domain.Text) (out []string) {
	for _, text := range texts {
		out = append(out, text.In(c.Lang))
	}
	return out
}

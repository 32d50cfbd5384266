package lists

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

const (
	stepImport    = "import"
	numberColumn  = "number"
	leftOut       = "-" // in the mapping that the journal keeps
	maxImportErrs = 500
	maxImportRows = 50_000 // the register of a township's ten years
	maxImportJobs = 20
	// commitWait is how long a commit is waited for before its caller is
	// told that it runs.
	commitWait = 2 * time.Second
)

// ImportJob is a file on its way in. What is not committed lives in memory
// only: after a restart the file is chosen again.
type ImportJob struct {
	mu      sync.Mutex
	view    api.Import
	hash    string
	list    *List
	table   *sheet.Table
	data    []byte // the file
	mapping sheet.Mapping
	Rows    []importRow
	Bundle  *Bundle // of attachments; nil for none
	Record  envelope.RecordID
	ended   chan struct{}
	edits   edits
	chosen  string // the sheet that a person had it read
	uploader
	feeding
	wording
	findings
	company
}

// uploader is who sent the file.
type uploader struct {
	owner envelope.RecordID
	lang  string
}

// wording is what people said of the words of a table, and what they are asked.
type wording struct {
	answers            map[string]map[string]string // what words mean, by field
	named              map[string]string            // fields by column, as a feed remembers them
	said               app.Said                     // for this table
	asked              map[strangeWord]int          // words that no field knows, and their rows
	answered, examples map[strangeWord]string
	converted          []domain.Text // which values were converted to another unit or system
}

// findings are what a trial of all rows has shown.
type findings struct {
	remarks    remarks
	drawn      drawn
	totals     totals
	law        []domain.Text // how the file was read, if it is a law; data then holds the table of its articles
	layout     []domain.Text // how the file was read, if its rows were rearranged
	tried      int           // records, right or wrong
	grid       grid
	met        map[envelope.RecordID]*place // where each record stands first
	nothingNew bool                         // all its rows are left out
}

// company is what a list has to do with others that move in with it.
type company struct {
	sheet  string           // of its workbook, where that has several lists
	before []*ImportJob     // lists that stand when this one comes
	made   []*domain.Record // people and organisations that it would bring
	staff  *staff           // all people once it stands, if it is a list of people
	moves  bool             // It is a list of a move.
}

// importRow is a checked row.
type importRow struct {
	In     matter.Input
	id     envelope.RecordID // zero for any
	number string
	files  []*Bundled
	live   standing
	update *update // nil for a new record
	sheet  string
	line   int
}

type ImportJobs struct {
	mu      sync.Mutex
	list    []*ImportJob
	Running sync.Mutex // one job writes at a time
}

// drop frees what a forgotten job holds, unless it is being written.
func (j *ImportJob) drop() {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.release()
}

// idle ends a job that nobody is at, and reports whether it did.
func (j *ImportJob) idle() bool {
	if !j.mu.TryLock() {
		return false
	}
	defer j.mu.Unlock()
	return j.release()
}

func (j *ImportJob) release() bool {
	if j.view.State == "running" {
		return false
	}
	_ = j.Bundle.Close() // only read, and gone with its last reader
	j.Bundle = nil
	return true
}

// forget ends the oldest job that nobody is at, where there are too many.
func (i *ImportJobs) forget() {
	if len(i.list) <= maxImportJobs {
		return
	}
	if at := slices.IndexFunc(i.list, (*ImportJob).idle); at >= 0 {
		i.list = slices.Delete(i.list, at, at+1)
	}
}

// CodeImported marks a matter whose source is not known any more; a table
// that has it need not be filled by an import.
const CodeImported = "import"

func importedSource(codes []domain.Code) bool {
	return slices.ContainsFunc(codes, func(c domain.Code) bool { return c.Code == CodeImported })
}

// fillSource gives rows without a source the one that says so, where the
// kind asks for one or the table has no such column.
func (in *intake) fillSource(l *List, values map[string]any) {
	for i := range l.Fields {
		key := l.Fields[i].Key
		if values[key] != nil || !importedSource(l.Fields[i].Codes) {
			continue
		}
		if f, ok := l.Def.FieldAt(key); ok && (f.Required || !slices.Contains(in.mapped, key)) {
			values[key] = CodeImported
		}
	}
}

// Job finds an import of this run that the caller began.
func (b *Lists) Job(c policy.Caller, id string) (*ImportJob, error) {
	b.ImportJobs.mu.Lock()
	defer b.ImportJobs.mu.Unlock()
	for _, j := range b.ImportJobs.list {
		if j.view.ID == id && j.owner == c.User {
			return j, nil
		}
	}
	if j := b.moving.job(c, id); j != nil {
		return j, nil
	}
	return nil, errs.ErrNotFound
}

// countFiles tells of files that no row names: perhaps a name is misspelt.
func (j *ImportJob) countFiles() {
	if j.Bundle == nil {
		return
	}
	used := map[*Bundled]bool{}
	for _, r := range j.Rows {
		for _, f := range r.files {
			used[f] = true
		}
	}
	out := &api.ImportFiles{Count: len(j.Bundle.Files), Unused: []string{}}
	for _, f := range j.Bundle.Files {
		if used[f] {
			out.Used++
		} else if len(out.Unused) < 20 {
			out.Unused = append(out.Unused, f.Path)
		}
	}
	j.view.Files = out
}

// rehearse reads and folds a row and holds it to the writer's guards, without
// sealing or writing it, and gives what it would be.
func (b *Lists) rehearse(in *intake, c policy.Caller, l *List, row *importRow) (*domain.Record, error) {
	p := in.p
	d := &matter.Draft{Caller: c, Def: l.Def, Step: l.step, Record: matter.NewRecordID()}
	_, d.Ref, _ = p.Kind(l.Def.ID)
	if err := b.Matters.ParseValues(p, d, row.In); err != nil {
		return nil, err
	}
	var actor envelope.Actor
	for _, g := range c.Grants {
		if slices.Contains(d.Step.Roles, g.Role) {
			actor = envelope.Actor{User: c.User, Organisation: g.Organisation, Role: g.Role}
		}
	}
	op := b.Matters.TrialOperation(p, d, actor)
	op.Open[domain.InImport] = leftOut // no job yet
	if row.live.since > 0 {
		op.Open[domain.InStart] = row.live.since
	}
	r, v := domain.Fold(nil, op, p)
	if v.Code != envelope.Applied {
		return nil, matter.Explain(&errs.Refusal{Verdict: v}, d, op)
	}
	if in.register != nil {
		return r, b.tryEntry(in, d, row)
	}
	if in.staff != nil {
		return r, b.tryPerson(in, d, row)
	}
	if err := b.Matters.Validate(in.rules, d, nil); err != nil || row.live.stage == nil {
		return r, err
	}
	if r, v = b.rehearseGoingOn(p, r, row.live, op.At); v.Code != envelope.Applied {
		return nil, &errs.Refusal{Verdict: v}
	}
	return r, nil
}

// mayAttach: whoever brings a list need not be one who adds files to its matters.
func (l *List) mayAttach(p *policy.Policy, c policy.Caller, r *domain.Record) bool {
	attach, ok := l.Def.Step(records.StepAttach)
	return ok && policy.MayTake(p, c, l.Def, attach, r)
}

// CommitImport writes a checked import in the background: all rows count,
// or none. It waits a moment, so that a short one is answered as done.
func (b *Lists) CommitImport(ctx context.Context, c policy.Caller, id string) (api.Import, error) {
	return b.commitTrial(ctx, c, id, 0)
}

// commitTrial is refused if another trial has run since the one that is named. 0 names any.
func (b *Lists) commitTrial(ctx context.Context, c policy.Caller, id string, trial int) (api.Import, error) {
	j, err := b.Job(c, id)
	if err != nil {
		return api.Import{}, err
	}
	if b.moving.has(j) {
		return api.Import{}, errs.ErrState // it comes with its move
	}
	if err := b.start(c, j, trial); err != nil {
		return api.Import{}, err
	}
	limit := time.NewTimer(commitWait)
	defer limit.Stop()
	select {
	case <-j.ended:
	case <-limit.C:
	case <-ctx.Done():
		return api.Import{}, ctx.Err()
	}
	return b.ImportJob(c, id)
}

func (b *Lists) start(c policy.Caller, j *ImportJob, trial int) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.ended != nil {
		return nil // sent again
	}
	if j.view.State != "checked" {
		return errs.ErrState
	}
	if trial != 0 && trial != j.view.Trial {
		return &errs.Changed{}
	}
	j.view.State, j.ended, j.grid = "running", make(chan struct{}), grid{} // The grid would hold on to every row that is written.
	c.Key = ""
	b.Ledger.Added.Jobs.Go("lists.import", func() {
		defer close(j.ended)
		if j.feed == nil { // Live rows do not wait for a long list.
			b.ImportJobs.Running.Lock()
			defer b.ImportJobs.Running.Unlock()
		}
		err := b.guarded(func() error { return b.runImport(context.Background(), c, j) })
		j.mu.Lock()
		defer j.mu.Unlock()
		j.dropFile()
		_ = j.Bundle.Close() // only read
		j.Bundle = nil
		if j.view.State = "done"; err != nil {
			j.view.State, j.view.Done, j.view.FirstPasswords = "failed", 0, nil
			j.view.Errors, j.view.ErrorCount = nil, 0 // Those of rows that were skipped are not the reason.
			wrong := api.ImportError{Message: failedSentence(err).In(c.Lang)}
			if j.view.Live {
				wrong.Message = feedStopped.In(c.Lang)
			}
			if row := (*rowError)(nil); errors.As(err, &row) {
				wrong.Sheet, wrong.Row = row.sheet, row.line
			}
			j.wrong(wrong)
			b.Ledger.Log.Error("import failed", "id", j.view.ID, "err", err)
		}
	})
	return nil
}

// guarded turns a panic in a part of an import into its error.
func (b *Lists) guarded(part func() error) error {
	return b.Ledger.Added.Jobs.Guard("lists.import", part)
}

// failedSentence says why a checked import ended without a row.
func failedSentence(err error) domain.Text {
	if errors.Is(err, errs.ErrFull) {
		return domain.Text{ZH: "磁盘已满，导入已撤销。请清理后重新导入", EN: "The disk is full; the import was undone. Free space and import again."}
	}
	if errors.As(err, new(*jobs.Panic)) {
		return domain.Text{ZH: "程序出错，导入中断。请技术员查看日志", EN: "A program error stopped the import. Have a technician read the log."}
	}
	var row *rowError
	if errors.As(err, &row) {
		return row.sentence()
	}
	if wrong, ok := errors.AsType[*errs.InputError](err); ok && len(wrong.Fields) > 0 { // The import's own record was refused.
		return wrong.Fields[0].Message
	}
	return domain.Text{
		ZH: "导入期间数据有变化或本机正在停止，已全部撤销。请重新上传并检查",
		EN: "Something changed meanwhile, or the box was stopping; everything was undone. Upload and check again.",
	}
}

// runImport writes the job. What fails on the way is undone, at once or at
// the next start.
func (b *Lists) runImport(ctx context.Context, c policy.Caller, j *ImportJob) error {
	if j.feed != nil {
		return b.runFeed(ctx, c, j)
	}
	if err := errors.Join(b.Ledger.Refresh(), b.keepWords(j, true)); err != nil {
		return err
	}
	mapping := make([]string, len(j.mapping))
	for i, field := range j.mapping {
		if mapping[i] = field; field == "" {
			mapping[i] = leftOut
		}
	}
	fields := map[string]any{"kind": j.view.Kind, "file": j.view.File, "hash": j.hash, "mapping": mapping, "rows": int64(len(j.Rows))}
	if j.Bundle != nil {
		fields["bundle"], fields["files"] = j.Bundle.hash, int64(j.view.Files.Used)
	}
	if _, err := b.Matters.CreateWith(ctx, b.jobAuthor(c), j.Record, records.KindImport, "", matter.Input{Fields: fields}, nil); err != nil {
		return err
	}
	if err := b.guarded(func() error { return b.WriteRows(ctx, c, j) }); err != nil {
		if _, undo := b.Matters.Step(ctx, b.Ledger.OwnCaller(), j.Record, "undo", "", matter.Input{}); undo != nil {
			return errors.Join(err, undo)
		}
		return errors.Join(err, b.settleImport(ctx, j.Record))
	}
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	if _, err := b.Matters.Step(ctx, b.Ledger.OwnCaller(), j.Record, "finish", "", matter.Input{}); err != nil {
		return err
	}
	return errors.Join(
		b.settleImport(ctx, j.Record),
		b.auditImport(c, j.list, "import", j.view.ID, map[string]string{"rows": fmt.Sprint(len(j.Rows)), "sha256": j.hash}),
	)
}

// jobAuthor returns who writes the record of an import. Its kind names no county officer, so the box writes theirs.
// The rows and the audit entry have the person all the same.
func (b *Lists) jobAuthor(c policy.Caller) policy.Caller {
	p := b.Ledger.Policy.Load()
	if def, _, known := p.Kind(records.KindImport); known && !slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return domain.MayCreate(def, g)
	}) {
		return b.Ledger.OwnCaller()
	}
	return c
}

func (b *Lists) WriteRows(ctx context.Context, c policy.Caller, j *ImportJob) error {
	slices.SortStableFunc(j.Rows, func(x, y importRow) int { // the box numbers the others behind them
		return cmp.Compare(min(len(y.number), 1), min(len(x.number), 1))
	})
	for part := range slices.Chunk(j.Rows, records.ImportGroup/2) { // a row may take two steps
		var drafts []*matter.Draft
		var heads []int
		if j.list.id == ListPeople {
			j.givePasswords(part)
		}
		var written []importRow
		for _, row := range part {
			if row.update != nil && len(row.In.Fields) == 0 {
				continue // The entry is as the row says.
			}
			steps, err := b.draftRow(c, j, row)
			if err != nil {
				return refusedRow(row, err)
			}
			heads, written = append(heads, len(drafts)), append(written, row)
			drafts = append(drafts, steps...)
		}
		if err := b.submitRows(ctx, c, j, written, heads, drafts); err != nil {
			return err
		}
		clear(part) // a long list takes much memory
		j.mu.Lock()
		j.view.Done += len(part)
		j.mu.Unlock()
	}
	return nil
}

// submitRows writes the drafts of some rows as one request, and then their attachments. heads holds each row's first draft.
func (b *Lists) submitRows(ctx context.Context, c policy.Caller, j *ImportJob, rows []importRow, heads []int, all []*matter.Draft) error {
	if len(all) == 0 {
		return nil
	}
	made, err := b.Matters.Submit(ctx, all...)
	if err != nil {
		for i, at := range slices.Backward(heads) {
			if all[at].WasReached() {
				return refusedRow(rows[i], err)
			}
		}
		return err
	}
	for i, at := range heads {
		if err := b.attachRow(ctx, c, j, made[at], rows[i].files); err != nil {
			return err
		}
	}
	return nil
}

// givePasswords gives logins their first passwords, which the caller is shown
// once. Hashing takes most of the time of such an import, so every processor
// helps.
func (j *ImportJob) givePasswords(part []importRow) {
	first := make([]api.FirstPassword, len(part))
	var workers sync.WaitGroup
	next := make(chan int)
	for range runtime.NumCPU() {
		workers.Go(func() {
			for i := range next {
				f := maps.Clone(part[i].In.Fields)
				first[i] = api.FirstPassword{
					Username: records.Text(f["username"]),
					Name:     records.Text(f["name"]),
					Password: passwords.DrawnPassword(11),
				}
				f[records.FieldPassword] = passwords.DrawnHashes.Hash(first[i].Password)
				part[i].In.Fields = f
			}
		})
	}
	for i, row := range part {
		if row.In.Fields[fieldMustChange] == true {
			next <- i
		}
	}
	close(next)
	workers.Wait()
	first = slices.DeleteFunc(first, func(p api.FirstPassword) bool { return p.Password == "" })
	j.mu.Lock()
	defer j.mu.Unlock()
	j.view.FirstPasswords = append(j.view.FirstPasswords, first...)
}

// draftRow prepares the steps of a row.
func (b *Lists) draftRow(c policy.Caller, j *ImportJob, row importRow) ([]*matter.Draft, error) {
	if row.update != nil && j.list.id == ListPeople {
		return b.draftAdditions(c, j, row)
	}
	if row.update != nil {
		d, err := b.draftUpdate(c, j, row)
		return []*matter.Draft{d}, err
	}
	if err := b.stillUnique(j.list, row); err != nil {
		return nil, err
	}
	id := cmp.Or(row.id, matter.NewRecordID())
	if j.list.Def.ID == records.KindOrganisation {
		var err error
		if id, err = b.Matters.OrganisationID(records.Text(row.In.Fields["code"])); err != nil {
			return nil, err
		}
	}
	d, err := b.Matters.DraftCreate(c, id, j.list.Def.ID, j.list.step.ID, row.In)
	if err != nil {
		return nil, err
	}
	d.Open = map[string]any{domain.InImport: j.view.ID}
	if row.number != "" {
		d.Open[domain.InNumber] = row.number
	}
	if row.live.holder != "" { // It names the unit of a matter whose work was already done.
		d.Open[domain.InTo] = row.live.holder
	}
	if row.live.since > 0 {
		d.Open[domain.InStart] = row.live.since
	}
	if row.live.stage != nil {
		return []*matter.Draft{d, b.draftGoingOn(d, row.live)}, nil
	}
	return []*matter.Draft{d}, nil
}

// ImportJob describes a job: one of this run to whoever began it, an older
// one from its record. First passwords are given once, with the first
// answer that says done.
func (b *Lists) ImportJob(c policy.Caller, id string) (api.Import, error) {
	j, err := b.Job(c, id)
	if err != nil {
		return b.recordedJob(c, id)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	out := j.view
	if out.State == "done" {
		j.view.FirstPasswords = nil
	} else {
		out.FirstPasswords = nil
	}
	return out, nil
}

func (b *Lists) recordedJob(c policy.Caller, id string) (api.Import, error) {
	rid, err := envelope.ParseRecordID(id)
	if err != nil {
		return api.Import{}, errs.ErrNotFound
	}
	r, err := b.Ledger.Record(rid)
	if err != nil || r.Definition.ID != records.KindImport {
		return api.Import{}, errs.ErrNotFound
	}
	return b.pastImport(c, r)
}

// tenantsOf returns the tenants in which the caller has a role.
func tenantsOf(p *policy.Policy, c policy.Caller) (tenants []string) {
	for _, g := range c.Grants {
		tenants = append(tenants, p.TenantOf(g.Organisation))
	}
	return tenants
}

// recentImports returns the imports of the caller's tenants and of this box, the newest first.
func (b *Lists) recentImports(c policy.Caller) (recent []*domain.Record, err error) {
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	tenants := append(tenantsOf(b.Ledger.Policy.Load(), c), b.Ledger.Organisation())
	slices.Sort(tenants)
	for _, tenant := range slices.Compact(tenants) {
		hits, err := b.Ledger.Store.Index(records.KeyOf("c", tenant, records.KindImport))
		if err != nil {
			return nil, err
		}
		for _, h := range hits {
			r, err := b.Ledger.Record(h.ID)
			if err != nil {
				return nil, err
			}
			recent = append(recent, r)
		}
	}
	slices.SortFunc(recent, func(x, y *domain.Record) int {
		return cmp.Or(cmp.Compare(y.CreatedAt, x.CreatedAt), slices.Compare(y.ID[:], x.ID[:]))
	})
	return recent, nil
}

// pastImport describes a job from its record.
func (b *Lists) pastImport(c policy.Caller, r *domain.Record) (api.Import, error) {
	p := b.Ledger.Policy.Load()
	l, err := b.ListOf(p, r.Text("kind"), nil)
	own := !c.User.IsZero() && r.CreatedBy == c.User // At a box that stands in, an import belongs to that box's tenant.
	if err != nil || !l.may(c) || !own && !slices.Contains(tenantsOf(p, c), r.Custodian) {
		return api.Import{}, errs.ErrNotFound
	}
	out := api.Import{
		ID:        r.ID.String(),
		Kind:      l.id,
		Title:     l.title.In(c.Lang),
		State:     r.State,
		Rows:      int(r.Int("rows")),
		Done:      int(r.Int("rows")),
		CreatedAt: r.CreatedAt,
		By:        b.Lookup.StaffName(r.CreatedBy),
		Columns:   []api.ImportColumn{},
		Fields:    []api.ImportField{},
		Errors:    []api.ImportError{},
	}
	v, err := b.Lookup.PlainValues(r, "file")
	out.File = records.Text(v["file"])
	return out, err
}

// UndoImport takes an import back. Rows that somebody worked on since stay
// and are listed.
func (b *Lists) UndoImport(ctx context.Context, c policy.Caller, id string) (api.Import, error) {
	out, err := b.recordedJob(c, id)
	if err != nil {
		return out, err
	}
	if out.State != records.ImportDone {
		return out, errs.ErrState
	}
	b.ImportJobs.Running.Lock()
	defer b.ImportJobs.Running.Unlock()
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	rid, err := envelope.ParseRecordID(id)
	if err != nil {
		return out, err
	}
	in := matter.Input{Fields: map[string]any{"settled": false}}
	if !c.User.IsZero() {
		in.Inputs = map[string]any{"by": c.User.String()}
	}
	job, err := b.Matters.Step(ctx, b.Ledger.OwnCaller(), rid, "undo", "", in)
	if err != nil {
		return out, err
	}
	out.State = records.ImportUndone
	overtaken, err := b.revertUpdates(ctx, job)
	if err != nil {
		return out, err
	}
	if err := b.settleImport(ctx, rid); err != nil {
		return out, err
	}
	if j, err := b.Job(c, id); err == nil {
		j.mu.Lock()
		j.view.State, j.view.FirstPasswords = records.ImportUndone, nil
		j.mu.Unlock()
	}
	touched, err := b.Lookup.ImportRows(id, records.Touched)
	if err != nil {
		return out, err
	}
	touched = append(touched, overtaken...)
	v := b.viewer(c)
	for i, f := range touched {
		touched[i] = v.See(f.Def, f.Record)
	}
	kept := len(touched)
	touched = slices.DeleteFunc(touched, func(f lookup.Found) bool { return f.Sight == domain.SightNone })
	if out.Touched, err = v.Rows(touched); err != nil {
		return out, err
	}
	l, err := b.ListOf(v.Policy, out.Kind, nil)
	if err != nil {
		return out, err
	}
	return out, b.auditImport(c, l, "import_undo", id, map[string]string{"kept": fmt.Sprint(kept)})
}

// settleImport derives the rows of a job again, now that they count or no
// longer do, takes back the updates of an undone one, and says so in the job.
func (b *Lists) settleImport(ctx context.Context, id envelope.RecordID) error {
	if err := b.Lookup.RefreshRows(id); err != nil {
		return err
	}
	job, err := b.Ledger.Record(id)
	if err != nil {
		return err
	}
	if _, err := b.revertUpdates(ctx, job); err != nil {
		return err
	}
	_, err = b.Matters.Step(ctx, b.Ledger.OwnCaller(), id, "settle", "", matter.Input{Fields: map[string]any{"settled": true}})
	return err
}

// SettleImports ends what a crash left half way: a job that was running is
// undone, and rows whose figures do not follow yet are derived again.
func (b *Lists) SettleImports(ctx context.Context) error {
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	hits, err := b.Ledger.Store.Index(records.KeyOf("w", records.KindImport))
	if err != nil {
		return err
	}
	for _, h := range hits {
		id := h.ID
		job, err := b.Ledger.Record(id)
		if err != nil {
			return err
		}
		own := b.Ledger.HoldsSeat(job.Custodian)
		if own && job.State == "running" {
			if _, err := b.Matters.Step(ctx, b.Ledger.OwnCaller(), id, "undo", "", matter.Input{}); err != nil {
				return err
			}
		}
		if records.Settled(job) || !own {
			err = b.Lookup.RefreshRows(id)
		} else {
			err = b.settleImport(ctx, id)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Imports lists what the caller may bring and the jobs of it, newest first:
// those of this run that are not written yet, then the recorded ones.
func (b *Lists) Imports(c policy.Caller) (api.ImportList, error) {
	out := api.ImportList{Items: []api.Import{}, Kinds: []api.ImportKind{}}
	for _, l := range b.lists(c) {
		out.Kinds = append(out.Kinds, api.ImportKind{ID: l.id, Title: l.title.In(c.Lang)})
	}
	b.ImportJobs.mu.Lock()
	jobs := slices.Clone(b.ImportJobs.list)
	b.ImportJobs.mu.Unlock()
	for _, j := range slices.Backward(jobs) {
		j.mu.Lock()
		view := j.view
		j.mu.Unlock()
		view.FirstPasswords = nil
		if j.owner == c.User && view.State != records.ImportDone && view.State != records.ImportUndone {
			out.Items = append(out.Items, view)
		}
	}
	recent, err := b.recentImports(c)
	if err != nil {
		return out, err
	}
	for _, r := range recent {
		if r.State == "running" {
			continue
		}
		item, err := b.pastImport(c, r)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

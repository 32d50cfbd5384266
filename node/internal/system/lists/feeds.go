package lists

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// A feed's rows pass the same trial as those of any list. They become live matters one by one, so its import has no record and no undo.

// feeding is what a job has of its feed.
type feeding struct {
	feed       app.Feed
	only       func(sheet string, row int) bool
	fed, unfed []any // the rows that a commit enters, and the others
}

func (i importer) Offer(kind app.FeedKind) { i.box.feeds = append(i.box.feeds, kind) }

func (i importer) Try(c policy.Caller, kind string, feed app.Feed, file app.FeedFile) (api.Import, error) {
	j, err := i.box.newJob(c, kind, file, feed)
	if err == nil {
		err = i.box.addJob(c, j)
	}
	if err != nil {
		return api.Import{}, err
	}
	view, err := i.box.CheckImport(c, j.view.ID, api.MappingInput{})
	if errors.As(err, new(*errs.InputError)) {
		return view, nil // A column is missing, and the page asks for it.
	}
	return view, err
}

// feedList returns the list that a feature offers under an id, or nil.
func (b *Lists) feedList(p *policy.Policy, id string) *List {
	at := slices.IndexFunc(b.feeds, func(kind app.FeedKind) bool { return kind.ID == id })
	def, _, known := p.Kind(records.KindEvent)
	if _, _, isKind := p.Kind(id); at < 0 || !known || isKind {
		return nil
	}
	kind := &b.feeds[at]
	return &List{id: id, title: kind.Title, Def: def, step: &domain.Step{Roles: kind.Roles}, Fields: kind.Fields, offered: kind}
}

func (b *Lists) feedIDs() (ids []string) {
	for _, kind := range b.feeds {
		ids = append(ids, kind.ID)
	}
	return ids
}

func (t *trial) feedReader() (func(*line) error, error) {
	j := t.job
	if err := j.mapping.Check(j.table.Header, j.list.Fields); err != nil {
		return nil, err
	}
	read, err := j.feed.Reader(j.table, j.mapping, j.said)
	return func(l *line) error {
		row, err := read(l.row)
		if err != nil {
			return err
		}
		if l.row.Aside != "" {
			t.leaveOut(l, l.row.Aside, domain.Text{})
		} else {
			t.showFed(l, row)
		}
		if l.shown.state == stateLeftOut || l.shown.state == stateWrong {
			j.unfed = append(j.unfed, row.Value)
		} else {
			j.fed, j.totals.rows = append(j.fed, row.Value), j.totals.rows+1
		}
		return nil
	}, err
}

func (t *trial) showFed(l *line, row app.FeedRow) {
	j := t.job
	j.tried++
	l.shown.store(row.Cells)
	l.shown.added, l.shown.urgent = row.Added, row.Urgent
	l.row.Doubt = nil // The feed has judged it.
	t.flag(l, row.Errors, row.Doubts)
	j.noteWords(row.Words)
	for column, at := range row.Times {
		if at != 0 {
			j.grid.rank(l.index, column, at, row.Cells[column])
		}
	}
	if row.Known && l.shown.state != stateWrong {
		j.totals.known++
		l.shown.added = append(l.shown.added, domain.Text{ZH: "已有这一件，只补充新内容", EN: "Known; only what is new is added."}.In(t.caller.Lang))
	}
}

func (j *ImportJob) noteWords(words []app.FeedWord) {
	for _, w := range words {
		word := strangeWord{w.Field, w.Word}
		if j.examples[word] = w.Example; w.Meaning == "" {
			j.asked[word]++
		} else {
			j.answered[word] = w.Meaning
		}
	}
}

func (t *trial) finishFeed() (notes []domain.Text, err error) {
	j := t.job
	earlier, err := j.feed.Earlier(j.said)
	j.noteWords(slices.DeleteFunc(earlier, func(w app.FeedWord) bool { return j.asked[strangeWord{w.Field, w.Word}] > 0 }))
	if n := j.totals.known; n > 0 {
		notes = append(notes, domain.Text{ZH: fmt.Sprintf("其中 %d 件本机已有，不会重复登记，只补充新内容", n),
			EN: fmt.Sprintf("%d of them are known. They are not entered again, and only what is new is added.", n)})
	}
	return append(notes, j.unread()...), err
}

// runFeed enters the rows. A column that nobody has named counts as seen, unless a field is proposed for it.
func (b *Lists) runFeed(ctx context.Context, c policy.Caller, j *ImportJob) error {
	told := app.Said{Columns: maps.Clone(j.said.Columns), Answers: j.said.Answers}
	for i, name := range sheet.ColumnNames(j.table.Header) {
		if j.mapping[i] == "" && j.view.Columns[i].Proposed == "" {
			told.Columns[name] = ""
		}
	}
	result, err := j.feed.Enter(ctx, c, j.view.File, told, j.fed, j.unfed)
	if err != nil {
		return err
	}
	j.mu.Lock()
	j.view.Done, j.view.Notes = len(j.fed), said(c, result)
	j.mu.Unlock()
	return b.auditImport(c, j.list, "import", j.view.ID, map[string]string{"rows": fmt.Sprint(len(j.fed)), "sha256": j.hash})
}

var feedStopped = domain.Text{ZH: "导入中断，可能只收下了一部分。请重新导入这个文件，已收下的不会重复",
	EN: "The import stopped, perhaps half way. Import the file again; nothing will be doubled."}

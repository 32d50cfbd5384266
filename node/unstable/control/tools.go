package control

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/certs"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
)

// tools are the technician's use cases.
type tools struct{ o Options }

// Import names a table to bring. Without a user it is the technician's own
// right, which covers people, stations and committees; matters and rosters
// are brought under the rights of somebody of the centre.
type Import struct {
	List, Name, User string
	Dry              bool
	SkipWrong        bool              `json:",omitempty"`
	Table            int64             // bytes of the table, where an archive of attachments follows it; 0: the table alone
	Columns          map[string]string // header → field, where the guess is wrong
	Words            map[string]string // word → meaning, where a field does not know it
}

// Divisions names a list of divisions, and how it is read.
type Divisions struct {
	Name    string
	Dry     bool              `json:",omitempty"`
	Columns map[string]string `json:",omitempty"` // as in Import
	Words   map[string]string `json:",omitempty"`
}

// Undo names an import to take back.
type Undo struct{ ID, User string }

// Check says how far a check goes.
type Check struct{ Deep bool }

// Name is the argument of tools that want one name.
type Name struct{ Name string }

// Search is what a person looks for, with that person's rights.
type Search struct{ User, Text string }

// Export names a list and its format, csv or xlsx. The reason stands in the
// audit.
type Export struct {
	List, Format string
	Reason       string `json:",omitempty"`
	// WithoutAccusations leaves them out. The command sets it unless they are asked for.
	WithoutAccusations bool `json:",omitempty"`
}

func (t tools) caller(c *call, user string) (caller policy.Caller, err error) {
	if user == "" {
		caller = t.o.Box.Matters.Technician()
	} else {
		caller, err = t.o.Box.System.People.ActAs(user)
	}
	caller.Lang = cmp.Or(c.lang, "zh")
	return caller, err
}

func (t tools) search(c *call) (any, error) {
	var in Search
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	caller, err := t.caller(c, in.User)
	if err != nil {
		return nil, err
	}
	return t.o.Box.System.Search.Search(c.ctx, caller, search.SearchQuery{Text: in.Text})
}

func (t tools) indexStatus(*call) (any, error) { return t.o.Box.System.Search.IndexStatus() }

func (t tools) indexCheck(c *call) (any, error) {
	return struct{}{}, t.o.Box.System.Search.CheckIndex(c.ctx)
}

func (t tools) indexRebuild(*call) (any, error) {
	return struct{}{}, t.o.Box.System.Search.RebuildIndex(t.o.Box.Matters.Technician())
}

func (t tools) divisions(c *call) (any, error) {
	var in Divisions
	data, err := c.read(&in)
	if err != nil {
		return nil, err
	}
	caller, err := t.caller(c, "")
	if err != nil {
		return nil, err
	}
	return t.o.Box.System.Lists.ReadDivisionList(
		c.ctx,
		caller,
		in.Name,
		data,
		lists.DivisionReading{Dry: in.Dry, Columns: in.Columns, Words: in.Words},
	)
}

func (t tools) baseMap(c *call) (any, error) {
	return t.o.Box.Features.Wall.SetBaseMap(t.o.Box.Matters.Technician(), c.body)
}

func (c *call) read(in any) ([]byte, error) {
	if err := json.Unmarshal(c.args, in); err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(c.body, maxBody))
}

func (t tools) importList(c *call) (any, error) {
	var in Import
	if err := json.Unmarshal(c.args, &in); err != nil {
		return nil, err
	}
	table := c.body
	if in.Table > 0 {
		table = io.LimitReader(c.body, in.Table)
	}
	data, err := io.ReadAll(io.LimitReader(table, maxBody))
	if err != nil {
		return nil, err
	}
	if in.User == "" && !slices.Contains(ownLists, in.List) {
		return nil, &Problem{
			Text: domain.Text{
				ZH: "请用 --user 指明以谁的名义导入（值班员、分管领导等有权的账号）",
				EN: "name with --user who imports it: a duty officer, a leader or another account with the right",
			},
		}
	}
	caller, err := t.caller(c, in.User)
	if err != nil {
		return nil, err
	}
	job, err := t.o.Box.System.Lists.BeginImport(caller, in.List, in.Name, data)
	if err == nil && in.Table > 0 {
		job, err = t.o.Box.System.Lists.PutBundle(caller, job.ID, c.body)
	}
	if err == nil {
		job, err = t.mapColumns(caller, job, in.Columns, in.Words)
	}
	if err == nil && in.SkipWrong {
		job, err = t.o.Box.System.Lists.CheckImport(caller, job.ID, api.MappingInput{SkipWrong: &in.SkipWrong})
	}
	if err != nil || job.State != "checked" || in.Dry {
		return job, err
	}
	return t.commit(c, caller, job.ID)
}

// mapColumns says how to name a field where the guess is not enough.
func (t tools) mapColumns(caller policy.Caller, job api.Import, columns, words map[string]string) (api.Import, error) {
	checked, err := t.o.Box.System.Lists.MapImport(caller, job.ID, columns)
	if err == nil && len(words) > 0 {
		checked, err = t.o.Box.System.Lists.CheckImport(caller, job.ID,
			api.MappingInput{Columns: columns, Answers: answers(slices.Concat(checked.Questions, checked.Answered), words)})
	}
	var wrong *errs.InputError
	if !errors.As(err, &wrong) || wrong.Fields[0].Code != "bad_mapping" {
		return checked, err
	}
	var free []string
	for _, c := range job.Columns {
		if c.Field != "" || columns[c.Header] != "" {
			continue
		}
		name := c.Header
		if i := slices.IndexFunc(job.Fields, func(f api.ImportField) bool { return f.Key == c.Proposed }); i >= 0 {
			name += errs.Say("（也许是%s）", " (perhaps %s)", job.Fields[i].Title).In(caller.Lang)
		}
		free = append(free, name)
	}
	text := wrong.Fields[0].Message
	text.ZH += "：加上 --column 列名=字段；表中没有这一列的，请先补上。"
	text.EN += " Add --column header=field, or the column to the table."
	if names := strings.Join(free, errs.Say("、", ", ").In(caller.Lang)); names != "" {
		text.ZH += "还没有对应的列：" + names
		text.EN += " Columns without a field: " + names
	}
	return checked, &Problem{Text: text}
}

// answers gives each question the meaning that was named for its word, by
// code or name.
func answers(questions []api.ImportQuestion, words map[string]string) map[string]map[string]string {
	out := map[string]map[string]string{}
	for _, q := range questions {
		meaning, given := words[q.Value]
		at := slices.IndexFunc(q.Choices, func(c api.ImportChoice) bool { return slices.Contains([]string{c.Title, c.ZH, c.Value}, meaning) })
		if !given || meaning == "" || at < 0 {
			continue
		}
		if out[q.Field] == nil {
			out[q.Field] = map[string]string{}
		}
		out[q.Field][q.Value] = q.Choices[at].Value
	}
	return out
}

// ownLists are what a technician brings by their own right.
var ownLists = []string{"villages", "stations", "committees", "people"}

// commit follows the job to its end; a client that goes away leaves it
// running.
func (t tools) commit(c *call, caller policy.Caller, id string) (api.Import, error) {
	c.progress("import", 0, 0)
	job, err := t.o.Box.System.Lists.CommitImport(c.ctx, caller, id)
	for err == nil && job.State == "running" {
		c.progress("import", int64(job.Done), int64(job.Rows))
		select {
		case <-time.After(200 * time.Millisecond):
		case <-c.ctx.Done():
			return job, c.ctx.Err()
		}
		job, err = t.o.Box.System.Lists.ImportJob(caller, id)
	}
	return job, err
}

func (t tools) undoImport(c *call) (any, error) {
	var in Undo
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	caller, err := t.caller(c, in.User)
	if err != nil {
		return nil, err
	}
	return t.o.Box.System.Lists.UndoImport(c.ctx, caller, in.ID)
}

func (t tools) exports(*call) (any, error) { return t.o.Box.System.Lists.Exports(), nil }

func (t tools) countAccusations(c *call) (any, error) {
	var in Name
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	return t.o.Box.System.Lists.CountAccusations(c.ctx, in.Name)
}

func (t tools) export(c *call, w io.Writer) error {
	var in Export
	if err := json.Unmarshal(c.args, &in); err != nil {
		return err
	}
	export := t.o.Box.System.Lists.ExportWithAccusations
	if in.WithoutAccusations {
		export = t.o.Box.System.Lists.ExportFor
	}
	table, err := export(c.ctx, in.List, in.Reason)
	if err != nil {
		return err
	}
	switch in.Format {
	case "csv":
		return sheet.WriteCSV(w, table.Header, table.Output())
	case "xlsx":
		return sheet.WriteXLSX(w, sheet.Name(table.List), table.Header, table.Output())
	}
	return &Problem{Text: domain.Text{ZH: "文件名应以 .csv 或 .xlsx 结尾", EN: "the file must end in .csv or .xlsx"}}
}

func (t tools) resetPassword(c *call) (any, error) {
	var in Name
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	id, ok := t.o.Box.System.People.AccountByName(in.Name)
	if !ok {
		return nil, noSuchAccount(in.Name)
	}
	return t.o.Box.System.People.ResetPassword(c.ctx, t.o.Box.Matters.Technician(), id)
}

func (t tools) resetSecondFactor(c *call) (any, error) {
	var in Name
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	id, ok := t.o.Box.System.People.AccountByName(in.Name)
	if !ok {
		return nil, noSuchAccount(in.Name)
	}
	return struct{}{}, t.o.Box.System.People.ResetSecondFactor(c.ctx, t.o.Box.Matters.Technician(), id)
}

func (t tools) unlock(c *call) (any, error) {
	var in Name
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	id, ok := t.o.Box.System.People.AccountByName(in.Name)
	if !ok {
		return nil, noSuchAccount(in.Name)
	}
	return struct{}{}, t.o.Box.System.People.Unlock(t.o.Box.Matters.Technician(), id)
}

func noSuchAccount(name string) error {
	return &Problem{Text: domain.Text{ZH: "没有账号 " + name, EN: "there is no account " + name}}
}

func (t tools) setupCode(*call) (any, error) {
	if !t.o.Box.Ledger.SetupNeeded() {
		return nil, &Problem{Text: domain.Text{ZH: "首次设置已经完成", EN: "the first set-up is done already"}}
	}
	return t.o.Box.SetupCode(), nil
}

func (t tools) newSheet(c *call) (any, error) { return t.o.Box.NewSheet(c.ctx) }

func (t tools) confirmClock(c *call) (any, error) {
	err := t.o.Box.ConfirmClock()
	return t.o.Box.SetupState(c.lang), err
}

func (t tools) clock(c *call) (any, error) { return t.o.Box.System.Upkeep.ClockState(c.lang), nil }

func (t tools) setClock(c *call) (any, error) {
	var in api.ClockInput
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	caller, err := t.caller(c, "")
	if err != nil {
		return nil, err
	}
	t.o.Box.System.Upkeep.ClockSetting.Writing.Lock()
	defer t.o.Box.System.Upkeep.ClockSetting.Writing.Unlock()
	return t.o.Box.System.Upkeep.SetClock(c.ctx, caller, in)
}

// Certificate is the root that people install, and how it stands.
type Certificate struct {
	Fingerprint string
	Text        domain.Text
}

func (t tools) certificate(*call) (any, error) {
	text, err := t.o.Box.System.Upkeep.CertificateText()
	if err != nil {
		return nil, err
	}
	return Certificate{Fingerprint: certs.Fingerprint(t.o.Box.System.Upkeep.RootCertificate()), Text: text}, nil
}

func (t tools) renewCertificate(c *call) (any, error) {
	if err := t.o.Box.System.Upkeep.PrepareRoot(); err != nil {
		return nil, err
	}
	return t.certificate(c)
}

func (t tools) switchCertificate(c *call) (any, error) {
	if err := t.o.Box.System.Upkeep.SwitchRoot(); errors.Is(err, errs.ErrState) {
		return nil, &Problem{
			Text: domain.Text{
				ZH: "还没有备好新的根证书：请先执行 fengqiao certificate renew",
				EN: "no other root is prepared: type fengqiao certificate renew first",
			},
		}
	} else if err != nil {
		return nil, err
	}
	return t.certificate(c)
}

func (t tools) check(c *call) (any, error) {
	var in Check
	if err := json.Unmarshal(c.args, &in); err != nil {
		return nil, err
	}
	return t.o.Box.Check(c.ctx, assembly.CheckOptions{Deep: in.Deep, Progress: c.progress, Lang: c.lang})
}

func (t tools) backupPlan(*call) (any, error) { return t.o.Plan() }

// Archives are a box's name in its archives and those that are not known to
// be destroyed.
type Archives struct {
	Box   string
	Known []custody.Archive
}

// Gone names archives that were destroyed.
type Gone struct{ Names []string }

func (t tools) archives(*call) (any, error) {
	known, err := t.o.Box.Custody.Archives()
	return Archives{Box: t.o.Box.Ledger.Origin(), Known: known}, err
}

func (t tools) archivesGone(c *call) (any, error) {
	var in Gone
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	return struct{}{}, t.o.Box.Custody.RecordArchivesDestroyed(in.Names)
}

func (t tools) nightly(c *call) (any, error) { return t.o.Box.System.Upkeep.Nightly(c.lang), nil }

func (t tools) setNightly(c *call) (any, error) {
	var in api.NightlyInput
	if _, err := c.read(&in); err != nil {
		return nil, err
	}
	caller, err := t.caller(c, "")
	if err != nil {
		return nil, err
	}
	t.o.Box.System.Upkeep.NightlySetting.Writing.Lock()
	defer t.o.Box.System.Upkeep.NightlySetting.Writing.Unlock()
	return t.o.Box.System.Upkeep.SetNightly(caller, in)
}

func (t tools) backup(c *call, w io.Writer) error {
	if err := t.o.Archive(c.ctx, w); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return nil
}

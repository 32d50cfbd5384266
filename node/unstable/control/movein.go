package control

import (
	"encoding/json"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
)

// MoveFile is a table, a workbook or an archive of them that moves in with others.
type MoveFile struct {
	Name, User string
	First      bool // forgets what was prepared before
}

// MoveFiles are the scans that a list of the move names.
type MoveFiles struct {
	List, User string
}

// MoveIn tries all lists of a move, or brings them.
type MoveIn struct {
	User  string
	Bring bool
	Lists map[string]string // file → list, where its headings say too little
	Words map[string]string // word → meaning, where a field does not know it
	// Columns are heading → field, for every list that has both.
	Columns map[string]string `json:",omitempty"`
}

// Moved is how a move stands, with the mistakes of each list.
type Moved struct {
	api.MoveIn
	Jobs map[string]api.Import // by list
}

func (t tools) addToMove(c *call) (any, error) {
	var in MoveFile
	if err := json.Unmarshal(c.args, &in); err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(c.body, lists.MaxMoveIn+1))
	if err != nil {
		return nil, err
	}
	caller, err := t.caller(c, in.User)
	if err != nil {
		return nil, err
	}
	if in.First {
		if err := t.o.Box.System.Lists.ForgetMove(); err != nil {
			return nil, err
		}
	}
	return t.o.Box.System.Lists.AddToMove(caller, in.Name, data)
}

func (t tools) addMoveFiles(c *call) (any, error) {
	var in MoveFiles
	if err := json.Unmarshal(c.args, &in); err != nil {
		return nil, err
	}
	caller, err := t.caller(c, in.User)
	if err != nil {
		return nil, err
	}
	return t.o.Box.System.Lists.PutBundle(caller, in.List, c.body)
}

func (t tools) moveIn(c *call) (any, error) {
	var in MoveIn
	if err := json.Unmarshal(c.args, &in); err != nil {
		return nil, err
	}
	caller, err := t.caller(c, in.User)
	if err != nil {
		return nil, err
	}
	if err := t.chooseLists(caller, in.Lists); err != nil {
		return nil, err
	}
	if err := t.nameColumns(caller, in.Columns); err != nil {
		return nil, err
	}
	c.progress("move-in", 0, 0)
	m, err := t.o.Box.System.Lists.CheckMove(caller)
	if err == nil && len(in.Words) > 0 {
		m, err = t.answerMove(caller, m, in.Words)
	}
	if err != nil || !in.Bring {
		return t.moved(caller, m), err
	}
	if in.User != "" {
		return t.bringMove(c, caller, t.o.Box.Matters.Technician())
	}
	out, err := t.bringMove(c, caller)
	left := func(l api.MoveInList) bool { return !slices.Contains(ownLists, l.Kind) && l.State != "done" }
	if err == nil && out.Problem == "" && slices.ContainsFunc(out.Lists, left) {
		out.Problem = errs.Say("事项和排班还没有导入：请用 --user 写明以谁的名义导入（值班员等有权的账号），再执行一次",
			"matters and rosters are left: run it again with --user and a duty officer or another account with the right").In(c.lang)
	}
	return out, err
}

func (t tools) chooseLists(caller policy.Caller, lists map[string]string) error {
	for _, l := range t.o.Box.System.Lists.MoveIn(caller).Lists {
		if kind, given := lists[l.File]; given && l.State != "done" && !l.Second {
			if _, err := t.o.Box.System.Lists.ChooseList(caller, l.ID, kind); err != nil {
				return err
			}
		}
	}
	return nil
}

// nameColumns maps headings in the lists of the move. What a list still lacks is
// told when all are tried.
func (t tools) nameColumns(caller policy.Caller, columns map[string]string) error {
	if len(columns) == 0 {
		return nil
	}
	for _, l := range t.o.Box.System.Lists.MoveIn(caller).Lists {
		job, err := t.o.Box.System.Lists.ImportJob(caller, l.ID)
		if err != nil || l.State == "done" {
			continue // others map theirs on the page
		}
		own := map[string]string{}
		for heading, field := range columns {
			if slices.ContainsFunc(job.Columns, func(c api.ImportColumn) bool { return c.Header == heading }) &&
				slices.ContainsFunc(job.Fields, func(f api.ImportField) bool { return slices.Contains([]string{f.Key, f.Title, f.ZH}, field) }) {
				own[heading] = field
			}
		}
		if len(own) == 0 {
			continue
		}
		var wrong *errs.InputError
		if _, err := t.o.Box.System.Lists.MapImport(caller, l.ID, own); err != nil && !errors.As(err, &wrong) {
			return err
		}
	}
	return nil
}

// answerMove says what words mean, and tries everything again.
func (t tools) answerMove(caller policy.Caller, m api.MoveIn, words map[string]string) (api.MoveIn, error) {
	for _, l := range m.Lists {
		if l.Questions == 0 {
			continue
		}
		job, err := t.o.Box.System.Lists.ImportJob(caller, l.ID)
		if err == nil {
			_, err = t.o.Box.System.Lists.CheckImport(caller, l.ID, api.MappingInput{Answers: answers(job.Questions, words)})
		}
		if err != nil {
			return m, err
		}
	}
	return t.o.Box.System.Lists.CheckMove(caller)
}

func (t tools) bringMove(c *call, callers ...policy.Caller) (Moved, error) {
	m, err := t.o.Box.System.Lists.BringMove(callers...)
	for err == nil && m.Running {
		done, all := 0, 0
		for _, l := range m.Lists {
			done, all = done+l.Done, all+l.Rows
		}
		c.progress("move-in", int64(done), int64(all))
		select {
		case <-time.After(200 * time.Millisecond):
		case <-c.ctx.Done():
			return Moved{}, c.ctx.Err()
		}
		m = t.o.Box.System.Lists.MoveIn(callers[0])
	}
	return t.moved(callers[len(callers)-1], m), err
}

// moved adds the mistakes of each list, and the first passwords of people.
func (t tools) moved(caller policy.Caller, m api.MoveIn) Moved {
	out := Moved{MoveIn: m, Jobs: map[string]api.Import{}}
	for _, l := range m.Lists {
		if job, err := t.o.Box.System.Lists.ImportJob(caller, l.ID); err == nil { // others read theirs on the page
			out.Jobs[l.ID] = job
		}
	}
	return out
}

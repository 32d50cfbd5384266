package tasks

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// Chasing lists the units that have open matters, the one with the most overdue first.
type Chasing struct {
	Units []ChasedUnit `json:"units"`
}

// ChasedUnit is one of them.
type ChasedUnit struct {
	Code        string `json:"code"`
	Name        string `json:"name"`
	Open        int    `json:"open"`
	Overdue     int    `json:"overdue"`
	Silent      int    `json:"silent"`                 // matters on which it has said nothing since their dispatch or redo
	SilentSince int64  `json:"silent_since,omitempty"` // of the oldest
	ChasedAt    int64  `json:"chased_at,omitempty"`    // when a message with one of these matters was last copied
	Message     string `json:"message"`
	// Matters are those that the message lists. It counts the rest.
	Matters []ChasedMatter `json:"matters"`
}

// ChasedMatter is one line of a message.
type ChasedMatter struct {
	ID          string `json:"id"`
	Number      string `json:"number"`
	Overdue     bool   `json:"overdue"`
	SilentSince int64  `json:"silent_since,omitempty"`
}

// ChasingCopied names the matters that a copied message listed.
type ChasingCopied struct {
	Matters []string `json:"matters" maxItems:"15"`
}

// mostListed keeps a message with its links short enough to read in a chat.
const mostListed = 15

type openTask struct {
	task.Task
	due, silentSince int64
}

func (b *tasks) chasing(c *route.Call, _ route.None) (Chasing, error) {
	v, out := b.app.Views.For(c.Caller), Chasing{Units: []ChasedUnit{}}
	byUnit, err := b.openTasks(v)
	if err != nil {
		return out, err
	}
	for _, code := range slices.Sorted(maps.Keys(byUnit)) {
		unit, err := b.chase(v, code, byUnit[code])
		if err != nil {
			return out, err
		}
		out.Units = append(out.Units, unit)
	}
	slices.SortStableFunc(out.Units, func(a, b ChasedUnit) int {
		return cmp.Or(b.Overdue-a.Overdue, cmp.Compare(orNever(a.SilentSince), orNever(b.SilentSince)))
	})
	return out, nil
}

func orNever(at int64) int64 { return cmp.Or(at, math.MaxInt64) }

// openTasks returns the tasks that the viewer sees, by unit.
func (b *tasks) openTasks(v *view.Viewer) (map[string][]openTask, error) {
	byUnit := map[string][]openTask{}
	for _, kind := range v.Policy.Casework() {
		hits, err := b.app.Records.Index(records.KeyOf("o", v.Policy.TenantOfCaller(v.Caller), kind))
		if err != nil {
			return nil, err
		}
		for _, hit := range hits {
			f, err := v.Found(hit.ID)
			if err != nil {
				return nil, err
			}
			t, runs := task.Of(f.Def, f.Record)
			if !runs || f.Sight == domain.SightNone || !b.tells(v, f.Record) {
				continue
			}
			open := openTask{Task: t}
			if open.due, err = task.Due(b.app, t); err != nil {
				return nil, err
			}
			if len(t.Answers(v.Policy)) == 0 {
				open.silentSince = t.Work.At
			}
			byUnit[t.Unit] = append(byUnit[t.Unit], open)
		}
	}
	return byUnit, nil
}

func (b *tasks) chase(v *view.Viewer, code string, open []openTask) (ChasedUnit, error) {
	slices.SortStableFunc(open, func(a, b openTask) int { return cmp.Compare(orNever(a.due), orNever(b.due)) })
	out := ChasedUnit{Code: code, Name: v.Policy.Name(code), Open: len(open), Matters: []ChasedMatter{}}
	var lines []task.Text
	for _, t := range open {
		overdue := orNever(t.due) < v.Now
		if overdue {
			out.Overdue++
		}
		if t.silentSince != 0 {
			out.Silent, out.SilentSince = out.Silent+1, min(orNever(out.SilentSince), t.silentSince)
		}
		if len(lines) == mostListed || t.Private() || v.See(t.Def, t.Record).Sight < domain.SightText {
			continue
		}
		line, err := b.lineOf(len(lines)+1, t, overdue)
		copies, unread := b.copiesOf(t.Record, []task.Task{t.Task})
		if err = errors.Join(err, unread); err != nil {
			return out, err
		}
		for _, note := range copies {
			if note.Chasing && note.Unit == code {
				out.ChasedAt = max(out.ChasedAt, note.At)
			}
		}
		lines, out.Matters = append(lines, line), append(out.Matters, ChasedMatter{t.Record.ID.String(), t.Record.Number, overdue, t.silentSince})
	}
	out.Message = chasingMessage(v, out, lines).String()
	return out, nil
}

func chasingMessage(v *view.Viewer, unit ChasedUnit, lines []task.Text) task.Text {
	count, name := released.Number[released.Message, int], released.Organisation[released.Message]
	head := released.Format("【%s】%s还有 %s 件未办完", name(v.Policy, v.Policy.TenantOf(unit.Code)), name(v.Policy, unit.Code), count(unit.Open))
	if unit.Overdue > 0 {
		head = released.Format("%s，其中 %s 件已超期", head, count(unit.Overdue))
	}
	if rest := unit.Open - len(lines); rest > 0 {
		lines = append(lines, released.Format("有 %s 件未列出，请致电值班室", count(rest)))
	}
	return released.Join("\n", head, released.Join("\n", lines...))
}

func (b *tasks) lineOf(n int, t openTask, overdue bool) (task.Text, error) {
	const longestSubject = 24
	brief, err := task.BriefOf(b.app, t.Task)
	if err != nil {
		return task.Text{}, err
	}
	var due, silent task.Text
	if overdue {
		due = released.Format("已超期（期限 %s）", task.Deadline(t.due))
	} else if t.due != 0 {
		due = released.Format("期限 %s", task.Deadline(t.due))
	}
	if t.silentSince != 0 {
		silent = released.Constant[released.Message]("还没回复")
	}
	link, err := task.Links.Of(b.app)(t.Task)
	about := released.Join(" ", brief.Number, brief.What.FirstLine().Cut(longestSubject))
	line := released.Format("%s. %s", released.Number[released.Message](n), released.Join("，", about, due, silent))
	return released.Join("\n", line, link.Address), err
}

// chasingCopied passes over the matters that have left the unit since the list was read.
func (b *tasks) chasingCopied(c *route.Call, in ChasingCopied) (route.None, error) {
	v := b.app.Views.For(c.Caller)
	var listed []task.Task
	for _, text := range in.Matters {
		id, err := envelope.ParseRecordID(text)
		if err != nil {
			return route.None{}, errs.ErrNotFound
		}
		switch t, err := b.deskTask(v, id); {
		case errors.As(err, new(*errs.InputError)):
		case err != nil:
			return route.None{}, err
		case t.Unit == c.Param("unit"):
			listed = append(listed, t)
		}
	}
	return route.None{}, b.noteCopies(c.Context, v, true, listed...)
}

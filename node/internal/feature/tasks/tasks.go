// Package tasks gives the desk a message to paste for each matter that it has sent to a unit, and one for all of a unit's matters.
package tasks

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

type tasks struct {
	app    *app.App
	copied *facts.Set // by matter and minute
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &tasks{app: a, copied: reg.Facts("task_copies", nil)}
	task.Chats.Provide(reg, reg.Copies(matter.Copy{Outside: b.wasPassedOn}))
	task.Standing.Provide(reg, b.standing)
	reg.RecordSection(b.addTask)
	reg.StepHook(app.StepHook{Companions: b.takeBackWith})
	reg.Consumer(jobs.Consumer{Name: "tasks.returned", InTrial: true, Kinds: []string{records.KindEvent},
		Scope: a.Intake.SeatScope, Rescan: b.eachAccepted, Handle: b.takeBack})
	reg.AlarmRule(task.ReasonUnapplied, matter.AlarmRule{Cause: matter.UntilHeard})
	desk := route.Right{Permission: route.Desk.Permission, Who: route.Reports.Who} // The county's desk dispatches too.
	reg.Routes(
		route.New(route.Route{Right: desk, Method: route.Post, Path: "/records/:id/task/copied", ID: "noteTaskCopied", Repeat: route.Harmless,
			Summary: "Note in a matter's history that its message for the unit was copied"}, route.About(b.taskCopied)),
		route.New(route.Route{Right: desk, Method: route.Get, Path: "/chasing", ID: "listChasing",
			Summary: "The open matters of each unit, with a message that chases them"}, b.chasing),
		route.New(route.Route{Right: desk, Method: route.Post, Path: "/chasing/:unit/copied", ID: "noteChasingCopied", Repeat: route.Harmless,
			Summary: "Note in the matters' histories that a unit's chasing message was copied"}, b.chasingCopied),
	)
}

// copyNote says that somebody copied a message. The box cannot know whether it was pasted or read.
type copyNote struct {
	At      int64             `json:"at"`
	By      envelope.RecordID `json:"by"`
	Unit    string            `json:"unit"`
	Chasing bool              `json:"chasing,omitempty"`
}

// noteCopies keeps one note a minute for each matter, so that a second press adds no line.
func (b *tasks) noteCopies(ctx context.Context, v *view.Viewer, chasing bool, about ...task.Task) error {
	var entries []facts.Entry
	for _, t := range about {
		key := fmt.Sprintf("%s/%d/%t/%d", t.Record.ID, v.Now/60_000, chasing, t.Work.At)
		entries = append(entries, facts.Entry{Key: key, Value: copyNote{v.Now, v.Caller.User, t.Unit, chasing}})
	}
	return b.copied.PutAll(ctx, v.Policy.TenantOfCaller(v.Caller), entries)
}

// copiesOf returns the notes of all desks that have had a matter.
func (b *tasks) copiesOf(r *domain.Record, history []task.Task) (all []copyNote, err error) {
	var tenants []string
	for _, t := range history {
		tenants = append(tenants, b.app.Node.Policy().TenantOf(t.Unit))
	}
	slices.Sort(tenants)
	for _, tenant := range slices.Compact(tenants) {
		rows, err := b.copied.Scan(tenant, r.ID.String()+"/")
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			var note copyNote
			if err := json.Unmarshal(row.Value, &note); err != nil {
				return nil, err
			}
			all = append(all, note)
		}
	}
	return all, nil
}

// deskTask returns the task of a matter, if the viewer runs the desk that answers for it.
func (b *tasks) deskTask(v *view.Viewer, id envelope.RecordID) (task.Task, error) {
	f, err := v.Found(id)
	if err != nil {
		return task.Task{}, err
	}
	if f.Sight == domain.SightNone {
		return task.Task{}, errs.ErrNotFound
	}
	t, runs := task.Of(f.Def, f.Record)
	if !runs || !b.tells(v, f.Record) {
		return t, errs.Wrong("", "no_task", "这件事现在不在本级的承办单位手上", "None of your units has this matter now.")
	}
	return t, nil
}

func (b *tasks) tells(v *view.Viewer, r *domain.Record) bool {
	a := v.Access(r) // With the link, somebody mentioned could answer for the unit.
	return v.Policy.Runs(v.Caller, r.Custodian) && b.app.Node.HoldsSeat(r.Custodian) && (a.Author || !a.Mentioned)
}

func (b *tasks) taskCopied(c *route.Call, id envelope.RecordID, _ route.None) (api.Record, error) {
	v := b.app.Views.For(c.Caller)
	t, err := b.deskTask(v, id)
	if err == nil {
		err = b.noteCopies(c.Context, v, false, t)
	}
	if err != nil {
		return api.Record{}, err
	}
	return b.app.Views.Page(c.Caller, id)
}

// wasPassedOn says that messages about a matter left before it was restricted or erased.
func (b *tasks) wasPassedOn(r *domain.Record) ([]domain.Text, error) {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known {
		return nil, nil
	}
	lines, err := b.historyOf(def, r)
	if len(lines) == 0 {
		return nil, err
	}
	return []domain.Text{{ZH: "交办消息曾被复制或用短信发出，聊天记录和手机里的收不回",
		EN: "A message for its unit was copied or texted. What stands in chats and on telephones cannot be called back."}}, err
}

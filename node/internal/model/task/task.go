// Package task is a matter as the unit sees it to which the desk has sent it: the message that tells the unit, and the answers
// of people who have no account. Nothing of a task is stored. It follows from the matter's history.
package task

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Task lasts from a dispatch to a unit until the matter is returned, taken back, moved or closed.
type Task struct {
	Def    *domain.Definition
	Record *domain.Record
	Unit   string
	Given  domain.Entry // gave the matter to the unit
	Work   domain.Entry // last asked the unit for work: Given, or a redo. Its time is the task's round.

	Rounds []domain.Entry // each Work that it has had

	Reported bool // The unit's result waits for the desk, which may ask for a redo.
	Ended    bool
	Ending   string // Done if its result was accepted, Cannot if the unit returned it, and else empty
}

// Texted is one text message about a task.
type Texted struct {
	At    int64
	State domain.Text
}

// Link is the address of a task's page at the portal. Without one, Why says what is missing, if the office has a portal.
type Link struct {
	Address released.Text[released.Message]
	Why     domain.Text
}

var (
	// Texts returns what became of the text messages about a task's latest work.
	Texts = app.Slot[func(Task) ([]Texted, error)]{Name: "texts about a task"}
	// Chats is the destination of the words in a task's messages.
	Chats = app.Slot[app.Destination]{Name: "the destination of a task's words"}
	// Standing says in a few words what a unit last answered, or else that its message was copied. It may be empty.
	Standing = app.Slot[func(*view.Viewer, lookup.Found) (string, error)]{Name: "how a task stands"}
	// Links returns the link of a task.
	Links = app.Slot[func(Task) (Link, error)]{Name: "the link of a task"}
)

// gives reports whether a step hands work to a unit.
func gives(r *domain.Record, e domain.Entry) bool {
	return e.Effect == domain.Move && e.Target != "" && e.Target != r.Custodian && e.Target != e.Actor.Organisation &&
		(e.To == stateDispatched || e.To == stateInProgress)
}

const (
	stateDispatched = "dispatched"
	stateInProgress = "in_progress"
	stateResolved   = "resolved"
)

// WasGiven reports whether a matter ever was a task.
func WasGiven(r *domain.Record) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return gives(r, e) })
}

// History returns all tasks that a matter has been, also those whose dispatch was undone. Only the last may not have ended.
func History(def *domain.Definition, r *domain.Record) (all []Task) {
	if !WasGiven(r) {
		return nil
	}
	standing := records.StandingSteps(r)
	for _, e := range r.Steps {
		if gives(r, e) && !slices.ContainsFunc(standing, func(s domain.Entry) bool { return s.Op == e.Op }) {
			all = append(all, Task{Def: def, Record: r, Unit: e.Target, Given: e, Work: e, Rounds: []domain.Entry{e}, Ended: true})
		}
	}
	for _, e := range standing {
		if n := len(all); n > 0 && !all[n-1].Ended && all[n-1].follow(e) {
			continue
		}
		if gives(r, e) {
			all = append(all, Task{Def: def, Record: r, Unit: e.Target, Given: e, Work: e, Rounds: []domain.Entry{e}})
		}
	}
	return all
}

// follow applies a step to a running task, and reports whether the task goes on.
func (t *Task) follow(e domain.Entry) bool {
	switch {
	case status.PhaseOf(t.Def, e.To).Final():
		if t.Ended = true; t.Reported {
			t.Ending = Done
		}
	case e.Step == steps[Cannot]:
		t.Ended, t.Ending = true, Cannot
	case e.Target == "" || e.Effect == domain.AskAssist || e.Effect == domain.OfferTo: // The holder stays.
	case e.To == stateResolved:
		t.Reported = true
	case t.Reported && e.Target == t.Unit:
		t.Reported, t.Work, t.Rounds = false, e, append(t.Rounds, e)
	default:
		t.Ended = true
	}
	return !t.Ended
}

// Of returns the task of a matter that a unit has now. An accusation is never one.
func Of(def *domain.Definition, r *domain.Record) (Task, bool) {
	all := History(def, r)
	if len(all) == 0 {
		return Task{}, false
	}
	t := all[len(all)-1]
	return t, t.Runs() && !domain.Accuses(def, r)
}

// Runs reports whether the unit has to work on the matter now.
func (t Task) Runs() bool {
	r := t.Record
	return !t.Ended && !t.Reported && r.Holder == t.Unit && !r.Suspended && !r.Erased && !r.Refused && status.IsOpen(t.Def, r)
}

// Replacements returns the steps by which the desk has replaced a link since a task was given. Undoing one revives no link.
func Replacements(t Task) []domain.Entry {
	return slices.DeleteFunc(slices.Clone(t.Record.Steps[t.Place():]), func(e domain.Entry) bool { return e.Step != policy.StepReplaceLink })
}

// Place returns the position of Given among the matter's steps.
func (t Task) Place() int {
	return slices.IndexFunc(t.Record.Steps, func(e domain.Entry) bool { return e.Op == t.Given.Op })
}

// Private reports whether nothing of a matter may reach a chat group: it is restricted, or was held because its reporter fears somebody.
func (t Task) Private() bool { return released.Withheld(t.Def, t.Record) || intake.WasLifted(t.Record) }

// Redo reports whether the unit is asked to do again what it had reported as done.
func (t Task) Redo() bool { return t.Work.Step == "reopen" || t.Work.Step == "call_back" }

// Answerable reports whether somebody without an account can answer a task. No link or reply code is given out
// while the answer would be refused.
func Answerable(p *policy.Policy, t Task) bool {
	return t.Def.ID == records.KindEvent && !t.Private() && p.HasLevel(domain.LevelUnitAnswers)
}

// Answers returns what the unit has done or said since it was last asked for work, also through the desk, the oldest first.
func (t Task) Answers(p *policy.Policy) (all []domain.Entry) {
	steps := records.StandingSteps(t.Record)
	steps = steps[slices.IndexFunc(steps, func(e domain.Entry) bool { return e.Op == t.Work.Op })+1:]
	for _, e := range slices.Concat(steps, t.Record.Appended) {
		own := domain.Within(p, e.Actor.Organisation, t.Unit) && (e.Effect == domain.Move || e.Effect == domain.Note)
		if domain.IsUnitAnswer(e.Actor) && e.Effect == domain.Note && e.Inputs["round"] != t.Work.At { // It came by an old link or code.
			continue
		}
		if e.At >= t.Work.At && (own || records.ActedFor(t.Def, t.Record, e) == t.Unit) {
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b domain.Entry) int { return int(a.At - b.At) })
	return all
}

// Due returns when the work must be done, or 0 if there is no such deadline. The short ones for a first reaction do not count.
func Due(a *app.App, t Task) (due int64, err error) {
	deadlines, err := a.Records.Deadlines(a.Node.Policy(), t.Def, t.Record)
	for _, d := range deadlines {
		if d.IsRunning() && d.Clock != records.StepSign && d.Clock != stepFeedback && (due == 0 || d.Due < due) {
			due = d.Due
		}
	}
	return due, err
}

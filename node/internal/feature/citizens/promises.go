package citizens

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/domain/clock"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// A receipt carries two promises. Both follow from how the matter began, so no later step moves them: neither a change of
// urgency, nor an extension, nor a pause. An office that keeps its own deadlines without those keeps the promises too.

// doneClocks names the clock of each kind within which the work is done. The kind's first clock is the time to take it up.
var doneClocks = map[string]string{
	records.KindEvent: "handle", records.KindPetition: "handle", records.KindMediation: "mediate",
	wire.WishLegalAid: "decide", wire.WishErrand: "finish",
}

// promises returns the promises of a matter, and when each was met.
func (b *Citizens) promises(def *domain.Definition, r *domain.Record) ([]wire.Promise, error) {
	answerBy, doneBy, err := b.promisedTimes(def, r)
	if err != nil || doneBy == 0 {
		return nil, err
	}
	answer := wire.Promise{What: wire.PromiseAnswer, By: answerBy}
	done := wire.Promise{What: wire.PromiseDone, By: doneBy, Met: doneAt(def, r)}
	if entries := answersOf(def, r); len(entries) > 0 {
		answer.Met = entries[0].At
	}
	lead, leadDef, err := b.leadOf(r)
	if err != nil {
		return nil, err
	}
	if lead != nil {
		if done.Met = doneAt(leadDef, lead); !r.Merged() {
			_, done.By, err = b.promisedTimes(leadDef, lead)
			done.By, done.Renewed = max(done.By, doneBy), done.By > doneBy
			done.Met = cmp.Or(doneAt(def, r), done.Met)
		}
		if r.Merged() { // Its reporter reads only the states of the other matter, so its end is their answer.
			answer.Met = cmp.Or(answer.Met, done.Met)
		}
	}
	return []wire.Promise{answer, done}, err
}

// leadOf returns the matter in which the work on a merged or converted one is done, or nil.
func (b *Citizens) leadOf(r *domain.Record) (*domain.Record, *domain.Definition, error) {
	id, converted := records.Successor(r)
	if r.Merged() {
		id = r.Parent
	} else if !converted {
		return nil, nil, nil
	}
	lead, err := b.app.Records.Get(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	if def, known := b.app.Node.Policy().Definition(lead.Definition); known {
		return lead, def, nil
	}
	return nil, nil, nil
}

// promisedTimes returns zeros for a matter that began without a deadline, such as an imported one.
func (b *Citizens) promisedTimes(def *domain.Definition, r *domain.Record) (answerBy, doneBy int64, err error) {
	work, known := def.Clock(doneClocks[def.ID])
	if !known || len(r.Clocks) == 0 || r.Import != "" {
		return 0, 0, nil
	}
	profiles, err := b.app.Node.Catalog().ProfilesOf(def)
	if err != nil {
		return 0, 0, err
	}
	due := func(c *domain.Clock, from int64, row string) int64 {
		start := []clock.Event{{Kind: clock.Start, At: from, Profile: c.Profile, Urgency: row}}
		deadline, _ := clock.Due(start, b.app.Node.Policy().Calendar, profiles) // Without a rule it has no due time.
		return deadline.Due
	}
	first, takeUp := r.Clocks[0], &def.Clocks[0]
	began := cmp.Or(first.Since, first.At)
	answerBy = due(takeUp, began, first.Urgency)
	if first.Clock == takeUp.ID {
		began = answerBy
	}
	doneBy = due(work, began, first.Urgency)
	if given := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Step == stepGive }); given >= 0 && !records.FromOutside(r) {
		answerBy = min(due(takeUp, r.Steps[given].At, unhurried), doneBy)
	}
	return answerBy, doneBy, nil
}

// unhurried is the row of the first deadline for somebody who has just spoken with the staff.
const unhurried = "low"

// answersOf returns the steps that told the citizen something: an answer, a result, a rejection, or who handles it from now on.
// Accepting and dispatching are none.
func answersOf(def *domain.Definition, r *domain.Record) (answers []domain.Entry) {
	step, hasStep := records.AnswerStep(def)
	for _, e := range records.StandingSteps(r) {
		moved := e.To != "" && e.To != e.From && e.Effect != domain.Create && e.Effect != domain.MergeInto
		ends := moved && def.Level > domain.LevelWords && (e.To == domain.StateConverted || isOver(def, e.To) && !isOver(def, e.From))
		if hasStep && e.Step == step.ID || ends {
			answers = append(answers, e)
		}
	}
	return answers
}

// isOver reports whether the work is done in a state, as the citizen sees it.
func isOver(def *domain.Definition, state string) bool {
	step, rated := def.Step(stepRate)
	return intake.Over(def, state) || rated && slices.Contains(step.From, state)
}

// doneAt returns since when the work on a matter is done, or 0 while it goes on.
func doneAt(def *domain.Definition, r *domain.Record) (at int64) {
	if r.Merged() {
		return 0
	}
	for _, e := range records.StandingSteps(r) {
		switch {
		case slices.Contains(records.ReworkSteps, e.Step), e.To == domain.StateConverted:
			at = 0
		case at == 0 && e.To != "" && e.Effect != domain.MergeInto && isOver(def, e.To):
			at = e.At
		}
	}
	return at
}

// addCitizen shows the promises on a matter's page, and asks for a reason where a step would close over a bad rating.
func (b *Citizens) addCitizen(v *view.Viewer, f lookup.Found, out *api.Record) error {
	for i, action := range out.Actions {
		if closesOverRating(f.Def, action.Step, f.Record) {
			out.Actions[i].Note = "required"
			out.Actions[i].NoteTitle = v.Say("群众不满意，不再重办的理由", "Why it is not done again, although the citizen is dissatisfied")
		}
	}
	if _, takes := doneClocks[f.Def.ID]; !takes || f.Sight < domain.SightText || f.Record.Erased {
		return nil
	}
	phone, err := b.texts.mobileOf(f.Record)
	if err != nil {
		return err
	}
	texted, err := b.texts.state(f.Def, f.Record)
	if err != nil {
		return err
	}
	out.Citizen = &api.Citizen{Promises: []api.Promise{}, MayText: phone != "", Texted: texted.In(v.Lang),
		Reads: f.Record.Has(fieldReceipt) && f.Def.Level > domain.LevelWords}
	if !f.Record.Has(fieldReceipt) {
		return nil
	}
	promises, err := b.promises(f.Def, f.Record)
	for _, p := range promises {
		out.Citizen.Promises = append(out.Citizen.Promises, api.Promise{What: p.What, By: p.By, Met: p.Met})
	}
	return err
}

// inboxRows returns the matters that were taken up and whose citizen has had no answer, and those that a citizen rated badly.
func (b *Citizens) inboxRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	since := v.Now - owedFor.Milliseconds()
	err = b.app.Records.Each(records.KeyOf("fw", v.Policy.TenantOfCaller(v.Caller)), since, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || r.Erased || r.Merged() || !r.Has(fieldReceipt) || stateOf(def, r) == wire.StateOffice {
			return nil
		}
		f := lookup.Found{Record: r, Def: def, Sight: domain.SightOf(v.Policy, v.Caller.Subject, def, r)}
		row, owed, err := b.owedRow(v, f)
		if owed && f.Sight >= domain.SightText {
			rows = append(rows, row)
		}
		return err
	})
	return rows, err
}

// owedFor is how long after its last change a matter is looked at for the inbox.
const owedFor = 30 * 24 * time.Hour

func (b *Citizens) owedRow(v *view.Viewer, f lookup.Found) (row view.InboxRow, owed bool, err error) {
	def, r := f.Def, f.Record
	row = view.InboxRow{Key: r.ID.String(), Group: view.GroupVerify, Matter: &f}
	if records.Dissatisfied(r) {
		next := v.Next(def, r)
		if next == nil || !slices.Contains(records.ReworkSteps, next.ID) {
			return row, false, nil
		}
		row.Progress, row.Action = v.Say("群众不满意", "Dissatisfied"), view.InboxAction{Title: v.Say("重办", "Do it again"), Step: next.ID}
		return row, true, nil
	}
	step, answers := records.AnswerStep(def)
	if !answers || len(answersOf(def, r)) > 0 || !records.IsOpen(def, r) || !v.Offers(def, step, r) {
		return row, false, nil
	}
	row.Key, row.Progress = "answer/"+row.Key, v.Say("还没答复群众", "No answer yet")
	row.Action = view.InboxAction{Title: step.Title.In(v.Lang), Step: step.ID}
	row.DueAt, _, err = b.promisedTimes(def, r)
	return row, true, err
}

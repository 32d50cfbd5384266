package citizens

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// A receipt carries two promises. Both follow from how the matter began, so no later step moves them: neither a change of
// urgency, nor an extension, nor a pause. An office that keeps its own deadlines without those keeps the promises too.
// The acceptance of a petition alone brings the second one forward, to the day that its notice promises. A remand renews it.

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
	told, err := b.reader().Read(def, r)
	if err != nil {
		return nil, err
	}
	answer := wire.Promise{What: wire.PromiseAnswer, By: answerBy}
	done := wire.Promise{What: wire.PromiseDone, By: doneBy, Met: doneAt(told)}
	if len(told.Texts) > 0 {
		answer.Met = told.Texts[0].Entry.At
	}
	if id, converted := records.Successor(r); converted {
		successor, kind, err := b.reader().Find(id)
		if successor != nil {
			_, done.By, err = b.promisedTimes(kind, successor)
			done.By, done.Renewed = max(done.By, doneBy), done.By > doneBy
		}
		if err != nil {
			return nil, err
		}
	}
	deadlines, err := b.app.Records.Deadlines(b.app.Node.Policy(), def, r)
	for _, d := range deadlines {
		if d.Clock == records.ClockRehandle && d.Due != 0 {
			done.By, done.Renewed = d.Due, true
		}
	}
	return []wire.Promise{answer, done}, err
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
	first, takeUp := policy.WithSourceClocks(def, r).Clocks[0], &def.Clocks[0]
	began := cmp.Or(first.Since, first.At)
	answerBy = due(takeUp, began, first.Urgency)
	if first.Clock == takeUp.ID {
		began = answerBy
	}
	doneBy = due(work, began, first.Urgency)
	if accepted, has := acceptedAt(r); has {
		doneBy = min(doneBy, due(work, accepted, first.Urgency))
	}
	given := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return slices.Contains(e.Changed, fieldReceipt) })
	_, isPart := records.PartOf(r) // It stands on the receipt of its call.
	if !records.FromOutside(r) && (isPart || given > 0 || given == 0 && automaticReceipt(r)) {
		answerBy = min(due(takeUp, r.Steps[max(given, 0)].At, unhurried), doneBy)
	}
	return answerBy, doneBy, nil
}

// acceptedAt returns the day of a petition's first notice of acceptance.
func acceptedAt(r *domain.Record) (int64, bool) {
	at := slices.IndexFunc(records.StandingSteps(r), func(e domain.Entry) bool { return e.Step == "accept" })
	if r.Definition.ID != records.KindPetition || at < 0 {
		return 0, false
	}
	day, _ := records.CorrectedAfter(r, records.StandingSteps(r), at, "accepted_on")
	start, _ := domain.Instant(day)
	return start, start != 0
}

// unhurried is the row of the first deadline for somebody who has just spoken with the staff.
const unhurried = "low"

// doneAt returns when the citizen was told that the work is done, or 0. A later correction of that answer does not move it.
func doneAt(told outward.Told) int64 {
	if !told.Done() || len(told.Texts) == 0 {
		return 0
	}
	if told.Final == nil && marks.AnswerOf(*told.Ending).State == "" { // Under an earlier release, a reply was the only way to say so.
		return told.Ending.At
	}
	for _, text := range told.Texts {
		if told.Final != nil && text.Occasion == outward.End && text.Entry.At >= min(told.Ending.At, told.Final.Entry.At) {
			return text.Entry.At
		}
	}
	return 0
}

// addCitizen shows the promises on a matter's page, and asks for a reason where a step would close over a bad rating.
func (b *Citizens) addCitizen(v *view.Viewer, f lookup.Found, out *api.Record) error {
	for i, action := range out.Actions {
		closes, err := closesOverRating(f.Def, action.Step, f.Record, b.app.Records.Record)
		if err != nil {
			return err
		}
		if closes {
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
		Unasked: automaticReceipt(f.Record), Reads: f.Record.Has(fieldReceipt) && f.Def.Level > domain.LevelWords}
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
		if !known || r.Erased || !r.Has(fieldReceipt) || status.PhaseOf(def, r.State) == domain.PhaseNew {
			return nil
		}
		lead, _, dissatisfied, err := b.dissatisfaction(r)
		if dissatisfied {
			rows = addReworkRow(rows, v, lead)
		}
		if dissatisfied || r.Merged() {
			return err
		}
		f := v.See(def, r)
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

// addReworkRow lists a matter once, however many of its reporters are dissatisfied, if the viewer can have it done again.
func addReworkRow(rows []view.InboxRow, v *view.Viewer, r *domain.Record) []view.InboxRow {
	def, known := v.Policy.Definition(r.Definition)
	if !known || slices.ContainsFunc(rows, func(row view.InboxRow) bool { return row.Key == r.ID.String() }) {
		return rows
	}
	f, rework := v.See(def, r), v.Rework(def, r)
	if rework == nil || f.Sight < domain.SightText {
		return rows
	}
	return append(rows, view.InboxRow{Key: r.ID.String(), Group: view.GroupVerify, Matter: &f, Progress: v.Say("群众不满意", "Dissatisfied"),
		Action: view.InboxAction{Title: v.Say("重办", "Do it again"), Step: rework.ID}})
}

func (b *Citizens) owedRow(v *view.Viewer, f lookup.Found) (row view.InboxRow, owed bool, err error) {
	def, r := f.Def, f.Record
	row = view.InboxRow{Key: r.ID.String(), Group: view.GroupVerify, Matter: &f}
	step, answers := records.AnswerStep(def)
	if !answers || automaticReceipt(r) || !status.IsOpen(def, r) || !v.Offers(def, step, r) {
		return row, false, nil
	}
	if told, err := b.reader().Read(def, r); err != nil || len(told.Texts)+len(told.Waiting) > 0 || told.Ending != nil {
		return row, false, err
	}
	row.Key, row.Progress = "answer/"+row.Key, v.Say("还没答复群众", "No answer yet")
	row.Action = view.InboxAction{Title: step.Title.In(v.Lang), Step: step.ID}
	row.DueAt, _, err = b.promisedTimes(def, r)
	return row, true, err
}

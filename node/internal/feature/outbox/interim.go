package outbox

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A hotline wants its answer within days, and a mediation or a petition takes weeks. A converted ticket therefore gets an interim
// answer: from the box once the successor is accepted, or earlier from the desk. It is a fixed sentence.

const (
	actionInterim = "answer_interim"
	// keyInterim is a value that no column has. It tells two interim answers with the same words apart.
	keyInterim = "_interim"
)

func (b *Outbox) registerInterim(reg *app.Registry) {
	reg.StepHook(app.StepHook{Take: matter.Planned(b.planInterim)})
	reg.RecordSection(b.offerInterim)
	reg.Consumer(jobs.Consumer{Name: "outbox.interim", Scope: b.app.Intake.SeatScope, Rescan: b.rescanConverted, Handle: b.followSuccessor,
		Kinds: []string{records.KindEvent, records.KindMediation, records.KindPetition, records.KindLegalAid, "errand"}})
	reg.Inbox(view.InboxSource{ID: "interim_answers", Title: domain.Text{ZH: "已转办的工单", EN: "Converted tickets"},
		Who: []string{domain.RoleDutyOfficer, domain.RoleCountyOfficer}, Read: b.interimRows, Annotate: b.showSourceDeadline})
}

// isConverted is true for an event that waits for a successor.
func isConverted(r *domain.Record) bool {
	return r.Definition.ID == records.KindEvent && r.State == domain.StateConverted && !r.Erased && !r.Refused
}

// owesInterim also covers a matter that the desk typed in with another office's deadline.
func owesInterim(r *domain.Record) bool {
	return isConverted(r) && records.Interim(r) == nil &&
		(records.IsTicket(r) || r.Has(records.FieldSourceDue) || r.ClockRunning(records.ClockSource))
}

// delivery reports whether this box sends the answers to a matter or its duplicates, and whether one of them has not left.
func (b *Outbox) delivery(r *domain.Record) (connected, unsent bool, err error) {
	systems, err := b.integrations.Working(answers)
	for _, id := range append(records.Duplicates(r), r.ID) {
		ticket, failed := b.integrations.Find(id)
		if err = errors.Join(err, failed); ticket == nil {
			continue
		}
		for _, s := range systems {
			_, found, failed := b.ticketNumber(s, ticket)
			why, unread := b.whyUnsent(s, id)
			connected, unsent, err = connected || found, unsent || why.ZH != "", errors.Join(err, failed, unread)
		}
	}
	return connected, unsent, err
}

// interimWords returns the sentence for a converted matter, and whether its successor was accepted and is being worked on.
func (b *Outbox) interimWords(r *domain.Record) (words string, accepted bool, err error) {
	const rest = "办结后另行答复。"
	id, _ := records.Successor(r)
	successor, def, err := b.reader().Find(id)
	if err == nil && successor != nil && successor.Merged() {
		successor, def, err = b.reader().Find(successor.Parent)
	}
	if successor == nil || successor.Erased {
		return "正在办理，" + rest, false, err
	}
	accepted = status.Accepted(def, successor) && !status.IsOver(def, successor)
	switch {
	case released.Withheld(def, successor):
		return "正在办理，" + rest, accepted, nil
	case accepted:
		return "已作为" + def.Title.ZH + "受理，正在办理，" + rest, true, nil
	}
	return "已转为" + def.Title.ZH + "，" + rest, false, nil
}

func (b *Outbox) draftInterim(c policy.Caller, r *domain.Record, step, words string) (*matter.Draft, error) {
	d, err := b.app.Commands.DraftStep(c, r.ID, step, "", matter.Input{Note: words})
	if err != nil {
		return nil, err
	}
	successor, _ := records.Successor(r)
	d.Open = marks.Tie(marks.Interim, successor)
	d.Open[domain.InRound] = r.Int(records.FieldSourceDue)
	return d, nil
}

func (b *Outbox) rescanConverted(_ context.Context, visit func(envelope.RecordID) error) error {
	err := b.app.Records.Refresh()
	each := func(r *domain.Record) error { return visit(r.ID) }
	for _, tenant := range b.app.Intake.Seats() {
		err = errors.Join(err, b.app.Records.Each(records.ConvertedKey(tenant), 0, math.MaxInt64, each))
	}
	return err
}

// eachSource visits the matters that wait for a successor, or for one that was merged into it.
func (b *Outbox) eachSource(successor *domain.Record, visit func(*domain.Record) error) (err error) {
	if successor.Definition.ID == records.KindEvent {
		return nil
	}
	for _, id := range append(slices.Clone(successor.Children), successor.ID) {
		err = errors.Join(err, b.app.Records.Each(records.SourcesKey(id), 0, math.MaxInt64, visit))
	}
	return err
}

func (b *Outbox) followSuccessor(ctx context.Context, r *domain.Record) error {
	follow := func(source *domain.Record) error {
		if !isConverted(source) || !b.app.Node.HoldsSeat(source.Custodian) || records.Interim(source) != nil {
			return nil
		}
		return b.answerAcceptance(ctx, source)
	}
	return errors.Join(follow(r), b.eachSource(r, follow))
}

// answerAcceptance writes nothing where no system would carry it. The desk then answers by hand.
func (b *Outbox) answerAcceptance(ctx context.Context, r *domain.Record) error {
	words, accepted, err := b.interimWords(r)
	if err != nil || !accepted {
		return err
	}
	if connected, _, err := b.delivery(r); err != nil || !connected {
		return err
	}
	if hold, err := b.integrations.SendHold(r.Custodian); err != nil || hold.Active() {
		return cmp.Or(err, jobs.ErrNotYet) // A restored box may have forgotten the final answer.
	}
	d, err := b.draftInterim(b.app.Commands.SystemCaller(r.Custodian), r, records.StepSignal, words)
	if err == nil {
		_, err = b.app.Commands.Submit(ctx, d)
	}
	return err
}

func answersSource(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	return p.Runs(c, r.Custodian) && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam
}

func (b *Outbox) planInterim(c policy.Caller, id envelope.RecordID, step string, _ matter.Input) ([]*matter.Draft, error) {
	if step != actionInterim {
		return nil, nil
	}
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Subject, id)
	switch {
	case err != nil || def.ID != records.KindEvent:
		return nil, err
	case !answersSource(p, c, def, r):
		return nil, errs.ErrForbidden
	case !owesInterim(r):
		return nil, errs.ErrState
	}
	words, _, err := b.interimWords(r)
	if err != nil {
		return nil, err
	}
	d, err := b.draftInterim(c, r, records.StepNote, words)
	return []*matter.Draft{d}, err
}

func (b *Outbox) offerInterim(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !owesInterim(f.Record) || !answersSource(v.Policy, v.Caller, f.Def, f.Record) {
		return nil
	}
	words, _, err := b.interimWords(f.Record)
	connected, _, failed := b.delivery(f.Record)
	title := v.Say("登记已答复", "Record the answer")
	text := v.Say("来源单位还没有得到答复，本机不能代发。请在对方系统里或打电话答复“"+words+"”，再登记。",
		"The source has no answer yet, and this box cannot send one. Tell them “"+words+"”, and then record that.")
	if connected {
		if released.Withheld(f.Def, f.Record) {
			words = withheldAnswer
		}
		title = v.Say("先行答复", "Answer for now")
		text = v.Say("工单还没有答复，转办件受理后自动答复。期限快到的，可以先答复“"+words+"”",
			"The ticket is answered once the new matter is accepted. If its deadline is near, answer “"+words+"” now.")
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: actionInterim, Text: text, Button: &api.NextStep{Step: actionInterim, Title: title}})
	out.Actions = append(out.Actions, api.Action{Step: actionInterim, Effect: actionInterim, Title: title, Hint: text, Allowed: true})
	return errors.Join(err, failed)
}

// interimRows keeps a converted ticket before the desk until its interim answer has left.
func (b *Outbox) interimRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	err = b.app.Records.Each(records.ConvertedKey(v.Policy.TenantOfCaller(v.Caller)), 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || !isConverted(r) || status.Runs(def, r) || !answersSource(v.Policy, v.Caller, def, r) {
			return nil // An emergency has a row already.
		}
		row := view.InboxRow{Key: r.ID.String(), Group: view.GroupVerify,
			Matter:   new(v.See(def, r)),
			Progress: v.Say("已转办，工单还没答复", "Converted, and not answered yet")}
		if records.Interim(r) != nil {
			if _, unsent, err := b.delivery(r); err != nil || !unsent {
				return err
			}
			row.Progress = v.Say("阶段性答复还没送出", "The interim answer has not left")
		} else if !owesInterim(r) {
			return nil
		}
		if !r.ClockRunning(records.ClockSource) {
			row.DueAt = r.Int(records.FieldSourceDue)
		}
		rows = append(rows, row)
		return nil
	})
	return rows, err
}

// showSourceDeadline gives the row of a successor the deadline of an unanswered ticket, if that comes first.
func (b *Outbox) showSourceDeadline(v *view.Viewer, row *view.InboxRow) error {
	return b.eachSource(row.Matter.Record, func(source *domain.Record) error {
		def, known := v.Policy.Definition(source.Definition)
		if !known || !owesInterim(source) {
			return nil
		}
		clocks, err := v.Clocks(def, source)
		due, own := source.Int(records.FieldSourceDue), row.DueAt // Before level 5, a typed ticket has a date and no clock.
		clock := view.Nearest(clocks)
		if clock != nil {
			due = clock.DueAt
		}
		if row.Record.Clock != nil {
			own = cmp.Or(own, row.Record.Clock.DueAt)
		}
		if due == 0 || own != 0 && own <= due {
			return err
		}
		if row.DueAt = due; clock != nil {
			row.DueAt, row.Record.Clock = 0, clock
		}
		row.Progress = cmp.Or(row.Progress, v.Say("来源工单等答复", "A ticket awaits its answer"))
		return err
	})
}

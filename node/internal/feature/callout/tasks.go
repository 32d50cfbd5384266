package callout

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// The contact of a unit in which nobody signs in gets each task by text.

const (
	// An ordinary task is texted between these times of day.
	morning = 7 * time.Hour
	evening = 21 * time.Hour
	// taskFresh is how much of those hours may pass before it is too late. An upgrade or a new gateway sends nothing for older ones.
	taskFresh = 2 * time.Hour
)

func timeOfDay(ms int64) time.Duration {
	return time.Duration(ms-clock.DayOf(ms).Start()) * time.Millisecond
}

// daytimeBetween returns the time between two instants, without the nights.
func daytimeBetween(from, to int64) time.Duration {
	sinceMorning := func(ms int64) time.Duration { return min(max(timeOfDay(ms), morning), evening) - morning }
	return time.Duration(clock.DayOf(to)-clock.DayOf(from))*(evening-morning) + sinceMorning(to) - sinceMorning(from)
}

// unitContact returns who gets a unit's texts: its own telephone if that is a mobile, or else the first of its people who has one.
func (b *Callouts) unitContact(unit string) (name, phone string) {
	p := b.app.Node.Policy()
	if own := dialled(b.app.Directory.UnitPhone(p, unit)); isMobile(own) {
		phone = own
	}
	works := func(g domain.Grant) bool { return g.Organisation == unit && !domain.IsAdmin(g.Role) && !p.Liaises(g) }
	for _, person := range p.PeopleAt(unit) {
		mobile := dialled(b.app.Directory.OfficePhone(person.ID))
		if isMobile(mobile) && cmp.Or(phone, mobile) == mobile && slices.ContainsFunc(person.Grants, works) {
			return b.app.Directory.StaffName(person.ID), mobile
		}
	}
	return p.Name(unit), phone
}

// taskPhone returns the telephone that gets a matter's task, or "" if it has none or somebody in its unit signs in.
func (b *Callouts) taskPhone(f lookup.Found) (t task.Task, phone string) {
	p := b.app.Node.Policy()
	t, runs := task.Of(f.Def, f.Record)
	if runs && p.TenantOf(t.Unit) == f.Record.Custodian && p.Attendance().ByTelephone(p, t.Unit) {
		_, phone = b.unitContact(t.Unit)
	}
	return t, phone
}

// freshTasks is the rule for a dispatch or a redo that is no emergency, until the unit answers.
func (b *Callouts) freshTasks(g Gateway, f lookup.Found) (causes []envelope.OpID, phones map[string]string) {
	t, runs := task.Of(f.Def, f.Record)
	if !runs || !g.sendsWholeText() || records.IsEmergency(f.Record) ||
		daytimeBetween(t.Work.At, b.integrations.Now().UnixMilli()) > taskFresh || len(t.Answers(b.app.Node.Policy())) > 0 {
		return nil, nil
	}
	if _, phone := b.taskPhone(f); phone != "" {
		return []envelope.OpID{t.Work.Op}, map[string]string{phone: t.Unit}
	}
	return nil, nil
}

// textTasks sends the oldest first, once its dispatch can no longer be undone.
func (b *Callouts) textTasks(ctx context.Context) error {
	now := b.integrations.Now().UnixMilli()
	if timeOfDay(now) < morning || timeOfDay(now) >= evening {
		return nil
	}
	return b.eachOwed(b.freshTasks, func(tenant string, g Gateway, owed []handlerText) (failed error) {
		slices.SortStableFunc(owed, func(x, y handlerText) int { return cmp.Or(x.last.N-y.last.N, x.cause.Compare(y.cause)) })
		for _, text := range owed {
			if t, _ := task.Of(text.about.Def, text.about.Record); now-t.Work.At > matter.UndoWithin.Milliseconds() {
				failed = errors.Join(failed, b.textTask(ctx, tenant, g, text))
			}
		}
		return failed
	})
}

func (b *Callouts) textTask(ctx context.Context, tenant string, g Gateway, text handlerText) error {
	if spent, err := b.reserved(rankRoutine, shareTasks, text.phone); err != nil {
		return err
	} else if spent {
		return b.keepBack(ctx, tenant, text.key, text.last)
	}
	_, err := b.textHandler(ctx, tenant, g, text, rankRoutine, func() (Message, error) {
		// The matter is read again, since it may have been taken back or restricted while other texts left.
		r, err := b.integrations.Find(text.about.Record.ID)
		if r == nil {
			return Message{}, err
		}
		t, runs := task.Of(text.about.Def, r)
		if !runs || t.Work.Op != text.cause {
			return Message{}, nil
		}
		m := b.messageFrom(tenant)
		m.Text, err = b.taskText(g, t, text)
		m.Share = shareTasks
		return m, err
	})
	return err
}

// taskText returns a task's message, and says how to reply where that works. After an error it may be empty.
func (b *Callouts) taskText(g Gateway, t task.Task, to handlerText) (messageText, error) {
	text, err := task.Message(b.app, t)
	if err != nil {
		return messageText{}, err
	}
	if !g.takesCodes() || !task.Answerable(b.app.Node.Policy(), t) {
		return text, nil
	}
	code, err := b.giveCode(t.Record.Custodian, to.phone, replyCode{Key: to.key, Record: t.Record.ID, Unit: t.Unit, Round: t.Work.At})
	if code.IsEmpty() {
		return text, err
	}
	return released.Format("%s\n回短信先写 %s，再写“收到”、“已办好”和结果，或“办不了”和原因", text, code), nil
}

// textsAbout implements task.Texts. A matter that became an emergency during that work has one more text.
func (b *Callouts) textsAbout(t task.Task) (all []task.Texted, err error) {
	r := t.Record
	g, err := b.gateway(r.Custodian)
	if err != nil {
		return nil, err
	}
	isOwed := func(cause envelope.OpID) bool {
		return g.provider(muster.SMS) != nil && slices.ContainsFunc([]textRule{b.freshTasks, b.unansweredDispatch}, func(rule textRule) bool {
			causes, phones := rule(g, lookup.WithoutSight(t.Def, r))
			return slices.Contains(causes, cause) && slices.Contains(slices.Collect(maps.Values(phones)), t.Unit)
		})
	}
	work := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == t.Work.Op })
	for i, e := range r.Steps {
		if i > work && e.Effect == domain.Move && e.Target != "" {
			break
		}
		if i < work || i > work && !raisesUrgency(e) {
			continue
		}
		switch d, err := b.delivery(r.Custodian, handlerKey(e.Op, t.Unit)); {
		case err != nil:
			return nil, err
		case d.N > 0:
			all = append(all, task.Texted{At: d.At, State: d.words()})
		case isOwed(e.Op):
			all = append(all, task.Texted{At: e.At, State: muster.StateNames[muster.Waiting]})
		}
	}
	return all, nil
}

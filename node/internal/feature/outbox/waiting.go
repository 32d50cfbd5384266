package outbox

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file tells people what has left the box and what has not.

// waitsQuietly is how long an answer may wait in any case, so that the box, the system or a person has time to send it.
const waitsQuietly = 10 * time.Minute

// waitsByHand is how long an answer that a person has to hand in waits before it rings, unless its deadline is nearer than that.
const waitsByHand = 4 * time.Hour

func answers(s *integration.System) bool { return s.Sends == integration.SendsAnswers }

// annotate says on a finished ticket that its answer has not left. The source's deadline is not met until it has.
func (b *Outbox) annotate(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if !records.FromOutside(r) || !v.Policy.Runs(v.Caller, r.Reporter) {
		return nil
	}
	systems, err := b.integrations.Working(answers)
	for _, s := range systems {
		why, failed := b.whyUnsent(s, r.ID)
		if err = errors.Join(err, failed); why.ZH == "" {
			continue
		}
		text := v.Say("给“"+s.Name+"”的答复", "The answer to “"+s.Name+"” ") + why.In(v.Lang)
		if due := r.Int("external_due"); due > 0 {
			text += v.Say("对方期限 ", " Its deadline is ") + records.ClockTime(due)
		}
		out.Notes = append(out.Notes, api.RecordNote{ID: "answer_waits", Text: text, Urgent: true})
		out.Clocks = slices.DeleteFunc(out.Clocks, func(c api.Clock) bool { return c.ID == records.ClockSource && c.State == "stopped" })
	}
	return err
}

// whyUnsent returns the end of a sentence on why a system lacks a matter's answer, or no text.
func (b *Outbox) whyUnsent(s *integration.System, id envelope.RecordID) (why domain.Text, err error) {
	it, err := b.itemOf(s, id)
	if it == nil || err != nil {
		return why, err
	}
	sent, _, err := b.outcome(s, settled, id)
	turnedDown, _, failed := b.outcome(s, refused, id)
	switch {
	case sent.Digest == it.digest && sent.GivenUp:
		why = domain.Text{ZH: "被对方拒收，已放弃送出。", EN: "was refused, and sending it was given up."}
	case sent.Digest == it.digest:
	case turnedDown.Digest == it.digest:
		why = domain.Text{ZH: "被对方拒收，请到“外部系统”处理。", EN: "was refused. See Other systems."}
	case len(it.twins.Undecided) > 0:
		why = domain.Text{ZH: "还没有送出：同一单号收到两次，要先定下由谁答复。", EN: "has not left: the ticket came twice, and nobody has said who answers."}
	case !s.Approved:
		why = domain.Text{ZH: "还没有送出：领导还没有同意向它送出数据。", EN: "has not left: no leader has agreed to that yet."}
	default:
		why = domain.Text{ZH: "还没有送出，请到“外部系统”查看。", EN: "has not left. See Other systems."}
	}
	return why, errors.Join(err, failed)
}

// ringWaiting rings once for each system whose answers wait for a person, and ends the alarm when none does.
func (b *Outbox) ringWaiting(ctx context.Context, tenant string, now int64) error {
	systems, err := b.integrations.Working(func(s *integration.System) bool { return answers(s) && s.Approved && s.Tenant == tenant })
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, s := range systems {
		err = errors.Join(err, b.ringFor(ctx, s, now))
	}
	return err
}

// ringFor raises or ends the alarm of one system. The caller holds the lock.
func (b *Outbox) ringFor(ctx context.Context, s *integration.System, now int64) error {
	_, stuck, err := b.stuck(s, now)
	var alarmID envelope.RecordID
	rings, failed := b.integrations.Kept(bucket, keyOf(s, ringing), &alarmID)
	if err = errors.Join(err, failed); err != nil || stuck == rings {
		return err
	}
	if stuck {
		alarm := matter.Alarm{Reason: "answer_waits", Level: 3, Record: s.ID, Round: now, For: s.Tenant}
		if err := b.app.Commands.RaiseAlarm(ctx, alarm); err != nil {
			return err
		}
		return b.integrations.Keep(bucket, keyOf(s, ringing), alarm.ID(), time.Time{})
	}
	if err := b.app.Commands.EndAlarm(ctx, alarmID, matter.CauseHandled, ""); err != nil {
		return err
	}
	return b.app.KV.Delete(bucket, keyOf(s, ringing))
}

// stuck reports whether answers need a person, and whether that is pressing. One that is to be handed in is not at first.
func (b *Outbox) stuck(s *integration.System, now int64) (needed, pressing bool, err error) {
	turnedDown, err := b.refusals(s)
	waits, failed := b.waitingRows(s, mostFetched)
	if err = errors.Join(err, failed); err != nil || len(turnedDown) > 0 || len(waits) == 0 {
		return len(turnedDown) > 0, len(turnedDown) > 0, err
	}
	used, err := b.integrations.Uses(s)
	fetches := slices.ContainsFunc(used, func(u integration.SystemUse) bool { return u.Use == integration.Outbox })
	if s.Address != "" || s.Folder != "" || fetches {
		late := slices.ContainsFunc(waits, func(r row) bool { return now-r.At > waitsQuietly.Milliseconds() })
		return late, late, err
	}
	for _, r := range waits {
		ticket, failed := b.integrations.Find(r.Matter)
		err = errors.Join(err, failed)
		near := ticket != nil && ticket.Has(records.FieldSourceDue) && ticket.Int(records.FieldSourceDue)-now < waitsByHand.Milliseconds()
		pressing = pressing || near && now-r.At > waitsQuietly.Milliseconds() || now-r.At > waitsByHand.Milliseconds()
	}
	return true, pressing, err
}

// countHeld counts the rows that the send gate holds back from a system.
func (b *Outbox) countHeld(s *integration.System, h integration.SendHold) (int, error) {
	if !h.Active() {
		return 0, nil
	}
	rows, err := b.waitingRows(s, math.MaxInt)
	return len(slices.DeleteFunc(rows, func(r row) bool { return !r.heldBy(h) })), err
}

// held implements integration.Sender.
func (b *Outbox) held(tenant string, h integration.SendHold) (out []domain.Text, err error) {
	systems, err := b.integrations.Working(func(s *integration.System) bool { return sends(s) && s.Tenant == tenant })
	for _, s := range systems {
		n, failed := b.countHeld(s, h)
		if err = errors.Join(err, failed); n > 0 {
			out = append(out, health.Say("送往“%s”的 %d 件", "matters for “%s”: %d", s.Name, n))
		}
	}
	return out, err
}

// sentTo names the systems that got a matter's texts, which nothing calls back.
func (b *Outbox) sentTo(r *domain.Record) (out []domain.Text, err error) {
	systems, err := b.integrations.Systems()
	for _, s := range systems {
		sent, there, failed := b.outcome(s, settled, r.ID)
		if err = errors.Join(err, failed); !there || sent.GivenUp || isUnworded(sent.Digest) || s.Sends == integration.SendsChanges {
			continue
		}
		if !answers(s) || r.Erased { // the source knows its own ticket
			out = append(out, health.Say("此件已于 %s 送到“%s”，本机收不回，请联系对方处理。",
				"This matter went out on %s to “%s”. The box cannot call it back; ask there.", records.ClockTime(sent.At), s.Name))
		}
	}
	return out, err
}

package callout

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

const (
	atOnce = 8 // messages of one way that are on their way
	// stale is how long after the last try a message still helps: a box that was off wakes nobody for last night.
	stale = time.Hour
)

// queued is a text message or a call that is due.
type queued struct {
	of       *standing
	who, key string
}

// sending returns the call-outs for which messages may leave, without the people whom the send gate holds.
func (b *Callouts) sending(way string) (all []*standing, failed error) {
	for _, tenant := range b.seats() {
		hold, unread := b.integrations.SendHold(tenant) // If the gate opens during this run, what was read before must still be held.
		running, err := incident.Of(b.app).CallOuts(tenant)
		if err = errors.Join(err, unread); err != nil || len(running) == 0 {
			failed = errors.Join(failed, err)
			continue
		}
		if g, err := b.gateway(tenant); err != nil || g.provider(way) == nil {
			failed = errors.Join(failed, err)
			continue
		}
		for _, r := range running {
			s, err := b.standingOf(r)
			if failed = errors.Join(failed, err); err == nil && !b.over(r, s.about) {
				s.Muster = unheld(s.Muster, hold)
				all = append(all, s)
			}
		}
	}
	slices.SortStableFunc(all, func(x, y *standing) int { return cmp.Compare(x.rank, y.rank) })
	return all, failed
}

func isStale(p *muster.Person, now int64) bool {
	return !slices.ContainsFunc(p.Tries, func(t muster.Try) bool { return now-t.At <= stale.Milliseconds() })
}

// queue returns what is due by one way. A number that the provider keeps refusing does not take the turn of those who had none.
func (b *Callouts) queue(way string) (due []queued, err error) {
	all, err := b.sending(way)
	now := b.integrations.Now().UnixMilli()
	for _, s := range all {
		for _, p := range s.People {
			if key := s.key(p.ID, way); p.Due(way, now) && !isStale(p, now) &&
				s.last[key].due(now, b.routeOf(s.gateway.provider(way), s.gateway.Root, s.contacts[p.ID].Phone)) {
				due = append(due, queued{s, p.ID, key})
			}
		}
	}
	slices.SortStableFunc(due, func(x, y queued) int { return x.of.last[x.key].N - y.of.last[y.key].N })
	return due, err
}

// sendQueue sends what is due by one way. It reads the queue again after every few messages, so that a new emergency
// goes first, and nothing leaves for somebody who has answered or for an alarm that has ended.
func (b *Callouts) sendQueue(ctx context.Context, way string) (failed error) {
	tried := map[string]bool{}
	for ctx.Err() == nil {
		due, unread := b.queue(way)
		if way == muster.SMS {
			b.textsQueued.Store(len(due) > 0)
		}
		var all sync.WaitGroup
		var results [atOnce]error
		var numbers []string // One number gets one message at a time, so that its allowance is counted rightly.
		for _, q := range due {
			n, phone := len(numbers), dialled(q.of.contacts[q.who].Phone)
			if n == atOnce || tried[q.key] || slices.Contains(numbers, phone) {
				continue
			}
			kept, err := b.reserved(q.of.rank, way, phone)
			if failed = errors.Join(failed, err); kept {
				tried[q.key], failed = true, errors.Join(failed, b.keepBack(ctx, q.of.record.Custodian, q.key, q.of.last[q.key]))
			} else if through, ready := b.pacer.take(q.of.gateway, way, b.integrations.Now()); ready {
				tried[q.key], numbers = true, append(numbers, phone)
				all.Go(func() { results[n] = jobs.Safely(func() error { return b.sendQueued(ctx, q, way, through) }) })
			}
		}
		if all.Wait(); len(numbers) == 0 {
			return errors.Join(failed, unread)
		}
		failed = errors.Join(failed, errors.Join(results[:]...))
	}
	return failed
}

// keepBack refuses a message for the sake of the reserve.
func (b *Callouts) keepBack(ctx context.Context, tenant, key string, last delivery) error {
	d := delivery{N: last.N + 1, At: b.integrations.Now().UnixMilli(), State: muster.Refused, Why: whyForReserve}
	err := b.deliveries.Put(ctx, tenant, key, d)
	if err == nil {
		b.announce(key)
	}
	return err
}

// sendQueued also notes the try in the record. The history shows it, and it reaches other boxes at every rules level.
func (b *Callouts) sendQueued(ctx context.Context, q queued, way string, through carrier) error {
	r, phone := q.of.record, q.of.contacts[q.who].Phone
	var code messageText
	var uncoded error // The message must go without it.
	if way == muster.SMS && q.of.gateway.takesCodes() {
		code, uncoded = b.giveCode(r.Custodian, phone, replyCode{Key: q.key, Record: r.ID})
	}
	m, unread := b.message(q.of, b.hasLogin(q.who), q.of.gateway.Replies, code)
	m.ID, m.Way, m.To = messageID(q.key), way, phone
	out, err := b.deliver(ctx, r.Custodian, q.key, q.of.last[q.key], through, m)
	if out.N == 0 {
		return err
	}
	_, unnoted := b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, muster.StepCall, "",
		call(q.who, way, out.State == muster.Refused))
	return errors.Join(uncoded, unread, err, unnoted)
}

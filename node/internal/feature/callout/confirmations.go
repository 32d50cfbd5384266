package callout

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// confirmation tells the sender of a reply what the box made of it. It has one try, and does not outlast a restart.
type confirmation struct {
	tenant, key string
	Message
}

type confirmations struct {
	mu      sync.Mutex
	waiting []confirmation
	wake    chan struct{}
}

const mostWaiting = 20 // confirmations for one number

// notUnderstood holds neither a code nor an answer, so a machine that echoes it changes nothing.
var notUnderstood = fixed("您的短信未能自动识别，已转值班员查看。回复时请先写短信里的五位数字。")

// confirm answers a reply, if the box has itself written to that telephone.
func (b *Callouts) confirm(in incoming, words messageText) error {
	if wrote, err := b.wroteTo(in.tenant, in.codes); !wrote || words.IsEmpty() {
		return err
	}
	m, key := b.messageFrom(in.tenant), "confirmation/"+matter.NewRecordID().String()
	m.ID, m.Way, m.To, m.At = messageID(key), muster.SMS, dialled(in.phone), b.integrations.Now()
	if m.Text, m.Share = m.signed(words), shareConfirmations; words == notUnderstood {
		m.Text, m.Share = m.withDutyPhone(m.Text), shareNotUnderstood
	}
	q := &b.confirmations
	q.mu.Lock()
	defer q.mu.Unlock()
	if same := slices.DeleteFunc(slices.Clone(q.waiting), func(c confirmation) bool { return c.To != m.To }); len(same) < mostWaiting {
		q.waiting = append(q.waiting, confirmation{in.tenant, key, m})
		ledger.Signal(q.wake)
	}
	return nil
}

// sendConfirmations keeps their order, so that the last one that somebody reads is the one that holds.
func (b *Callouts) sendConfirmations(ctx context.Context) (failed error) {
	q := &b.confirmations
	q.mu.Lock()
	due := slices.Clone(q.waiting)
	q.mu.Unlock()
	for _, c := range due {
		waits, err := b.sendConfirmation(ctx, c)
		if failed = errors.Join(failed, err); waits {
			break
		}
		q.mu.Lock()
		q.waiting = slices.Delete(q.waiting, 0, 1)
		q.mu.Unlock()
	}
	return failed
}

func (b *Callouts) sendConfirmation(ctx context.Context, c confirmation) (waits bool, err error) {
	g, err := b.gateway(c.tenant)
	if err != nil || !g.takesCodes() || !b.app.Node.HoldsSeat(c.tenant) || b.integrations.Now().Sub(c.At) > stale {
		return false, err
	}
	if spent, err := b.reserved(rankRoutine, c.Share, c.To); spent || err != nil {
		return false, err
	}
	through, ready := b.carrierFor(g, rankRoutine)
	if ready {
		_, err = b.deliver(ctx, c.tenant, c.key, delivery{}, through, c.Message)
	}
	return !ready, err
}

package callout

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

const longestHoliday = 14 // days

func (b *Callouts) inOfficeHours() bool {
	now := b.integrations.Now().UnixMilli()
	today := clock.DayOf(now)
	minute := (now - today.Start()) / time.Minute.Milliseconds()
	return b.app.Node.Policy().Calendar.Works(today) &&
		slices.ContainsFunc(clock.OfficeHours, func(hours clock.Interval) bool { return hours.From <= minute && minute < hours.To })
}

// freshRedCards returns the red cards against a matter's holder that were issued since the previous working day began.
// An upgrade or a new gateway therefore sends nothing for older ones.
func (b *Callouts) freshRedCards(g Gateway, f lookup.Found) (fresh []envelope.OpID, phones map[string]string) {
	r := f.Record
	if r.HighestCard() != records.Red || !g.provider(muster.SMS).reminds() {
		return nil, nil
	}
	today := clock.DayOf(b.integrations.Now().UnixMilli())
	first := today - 1
	for today-first < longestHoliday && !b.app.Node.Policy().Calendar.Works(first) {
		first--
	}
	cards := r.CardsInForce()
	for _, e := range r.Appended {
		if e.At >= first.Start() && slices.ContainsFunc(cards, func(c domain.Card) bool {
			return c.Issued == e.Op && c.Colour == records.Red && !c.Lifted && c.Against == status.Turn(r) &&
				(r.ClockRunning(c.Clock) || !e.Actor.User.IsZero())
		}) {
			fresh = append(fresh, e.Op)
		}
	}
	if len(fresh) == 0 {
		return nil, nil
	}
	return fresh, b.handlerPhones(f)
}

// textCards sends each telephone one text for all its new red cards.
func (b *Callouts) textCards(ctx context.Context) error {
	if !b.inOfficeHours() || b.textsQueued.Load() {
		return nil
	}
	return b.eachOwed(b.freshRedCards, func(tenant string, g Gateway, owed []handlerText) (failed error) {
		byPhone := map[string][]handlerText{}
		for _, t := range owed {
			byPhone[t.phone] = append(byPhone[t.phone], t)
		}
		for _, cards := range byPhone {
			failed = errors.Join(failed, b.textCardsOf(ctx, tenant, g, cards))
		}
		return failed
	})
}

func (b *Callouts) textCardsOf(ctx context.Context, tenant string, g Gateway, cards []handlerText) error {
	if kept, err := b.reserved(rankCard, muster.SMS, cards[0].phone); kept || err != nil {
		return err
	}
	matters, number := map[envelope.RecordID]bool{}, messageText{}
	for _, t := range cards {
		if matters[t.about.Record.ID] = true; number.IsEmpty() && !b.keepsWords(t.about.Record) {
			number = released.Serial[released.Message](t.about.Record)
		}
	}
	if !number.IsEmpty() && len(matters) > 1 {
		number = released.Format("（%s等）", number)
	} else if !number.IsEmpty() {
		number = released.Format("（%s）", number)
	}
	m := b.messageFrom(tenant)
	m.Reason, m.IsReminder = released.Format("%s件事项被亮红牌", released.Number[released.Message](len(matters))), true
	m.Text = m.signed(m.withDutyPhone(released.Format("你单位承办的%s%s，请尽快办理。", m.Reason, number)))
	d, err := b.textHandler(ctx, tenant, g, cards[0], rankCard, func() (Message, error) { return m, nil })
	if d.N == 0 || d.retried() {
		return err
	}
	for _, t := range cards[1:] {
		err = errors.Join(err, b.deliveries.Put(ctx, tenant, t.key, d))
	}
	return err
}

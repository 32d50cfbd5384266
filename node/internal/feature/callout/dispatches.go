package callout

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

func raisesUrgency(e domain.Entry) bool {
	return slices.Contains(e.Changed, records.FieldUrgency) && e.Was[records.FieldUrgency] != records.UrgencyEmergency
}

// unansweredDispatch returns the step that sent a unit to an emergency, or made its matter one, until the unit answers.
func (b *Callouts) unansweredDispatch(_ Gateway, f lookup.Found) (causes []envelope.OpID, phones map[string]string) {
	r := f.Record
	if !records.IsEmergency(r) || r.Holder == r.Custodian || view.SentOut(f.Def, r) == nil {
		return nil, nil
	}
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		switch {
		case b.integrations.Now().UnixMilli()-e.At > stale.Milliseconds(),
			e.Actor.Organisation == r.Holder, e.Step == records.StepSign, e.Step == records.StepArrive:
			return nil, nil
		case e.Target == r.Holder, raisesUrgency(e):
			phones = b.handlerPhones(f)
			if t, phone := b.taskPhone(f); phone != "" { // It has the key of the task's text, so the contact gets no second one.
				phones[phone] = t.Unit
			}
			return []envelope.OpID{e.Op}, phones
		}
	}
	return nil, nil
}

// textDispatches tells the units that must go, at any hour.
func (b *Callouts) textDispatches(ctx context.Context) error {
	var waiting atomic.Bool
	defer func() { b.dispatchesQueued.Store(waiting.Load()) }()
	return b.eachOwed(b.unansweredDispatch, func(tenant string, g Gateway, owed []handlerText) (failed error) {
		for batch := range slices.Chunk(owed, atOnce) {
			var all sync.WaitGroup
			var results [atOnce]error
			for i, t := range batch {
				all.Go(func() {
					results[i] = jobs.Safely(func() error {
						d, err := b.textHandler(ctx, tenant, g, t, rankNewAlarm, func() (Message, error) { return b.dispatchMessage(g, t) })
						waiting.CompareAndSwap(false, d.State == muster.Waiting)
						return err
					})
				})
			}
			all.Wait()
			failed = errors.Join(failed, errors.Join(results[:]...))
		}
		return failed
	})
}

// dispatchMessage gives the unit's contact the task's own message, where that can leave. After an error it is still worth sending.
func (b *Callouts) dispatchMessage(g Gateway, to handlerText) (_ Message, err error) {
	p, r := b.app.Node.Policy(), to.about.Record
	m, number := b.messageFrom(r.Custodian), messageText{}
	if m.Reason = fixed("特急事项"); !b.keepsWords(r) {
		m.Village, number = released.Organisation[released.Message](p, r.Text(domain.FieldVillage)), released.Serial[released.Message](r)
	}
	if t, phone := b.taskPhone(to.about); phone == to.phone && g.sendsWholeText() && !b.keepsWords(r) {
		m.Text, err = b.taskText(g, t, to)
	}
	if m.Text.IsEmpty() {
		m.Text = m.signed(m.withDutyPhone(released.Format("%s有特急事项%s交你单位处置，请立即签收或回电值班室。", m.Village, number)))
	}
	return m, err
}

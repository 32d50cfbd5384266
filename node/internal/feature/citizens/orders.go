package citizens

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// A firm reads the rectification orders that name its register entry, and answers them.

const (
	kindHazard     = "hazard"
	fieldInspected = "unit" + domain.RefID
	stepFirmDone   = "firm_done"
	mostOrders     = 10
)

// eachOrdered visits the hazards that a firm was ordered to put right. One that has ended stays for as long as a receipt does.
func (b *Citizens) eachOrdered(site *domain.Record, visit func(*domain.Definition, *domain.Record) error) error {
	ended := b.now().Add(-keptFor).UnixMilli()
	return b.app.Records.Each(records.KeyOf("use", site.ID.String()), 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := b.app.Node.Policy().Definition(r.Definition)
		if !known || def.ID != kindHazard || r.Erased || r.Refused || r.Text(fieldInspected) != site.ID.String() ||
			!r.Has("measures") || !outward.IsOrdered(r) || !status.IsOpen(def, r) && r.ChangedAt < ended {
			return nil
		}
		return visit(def, r)
	})
}

// orders returns a firm's newest orders.
func (b *Citizens) orders(site *domain.Record) (out []wire.Order, err error) {
	err = b.eachOrdered(site, func(def *domain.Definition, r *domain.Record) error {
		if orderState(r) == "" {
			return nil
		}
		order, err := b.orderOf(def, r)
		out = append(out, order)
		return err
	})
	slices.Reverse(out)
	over := func(o wire.Order) int {
		return max(0, slices.Index([]string{"", wire.OrderReferred, wire.OrderPassed}, o.State))
	}
	slices.SortStableFunc(out, func(x, y wire.Order) int { return over(x) - over(y) })
	if firstOver := slices.IndexFunc(out, func(o wire.Order) bool { return over(o) > 0 }); firstOver >= 0 {
		out = out[:max(firstOver, min(len(out), mostOrders))]
	}
	return out, err
}

// orderState returns "" for a hazard whose order is not in force.
func orderState(r *domain.Record) string {
	if r.State == "rectifying" && r.Text("recheck") == "failed" {
		return wire.OrderFailed
	}
	return map[string]string{
		"rectifying": wire.OrderOpen, "rectified": wire.OrderReported, "closed": wire.OrderPassed, "referred": wire.OrderReferred,
	}[r.State]
}

// orderOf has the texts that were written for the firm. The hazard's own title and description may name an informant.
func (b *Citizens) orderOf(def *domain.Definition, r *domain.Record) (order wire.Order, err error) {
	_, answers := def.Step(stepFirmDone)
	order = wire.Order{Matter: r.ID.String(), Number: r.Number, State: orderState(r), By: r.Text("rectify_by"),
		Title: b.app.Views.For(policy.Caller{Lang: "zh"}).FieldText(def, "type", r.Open["type"]), Answers: answers && r.State == "rectifying"}
	told := outward.Own(def, r)
	var why portalText
	measures, err := b.toldWords(told.Last(outward.Order))
	if err == nil && order.State == wire.OrderFailed {
		why, err = b.toldWords(told.Last(outward.FailedCheck))
	}
	order.Measures, order.Why = measures.String(), why.String()
	return order, err
}

// firmAnswer is a firm's page, with what it was told when one of its orders was paused, moved or ended.
func (b *Citizens) firmAnswer(site *domain.Record) (wire.Answer, error) {
	a, err := b.siteAnswer(site)
	values, failed := b.publicWords(site, domain.FieldTitle)
	a.Title = values[domain.FieldTitle].String()
	err = errors.Join(err, failed, b.eachOrdered(site, func(def *domain.Definition, r *domain.Record) error {
		for _, text := range outward.Own(def, r).Texts {
			if text.State == "" || text.Occasion == outward.Order || text.Occasion == outward.FailedCheck {
				continue
			}
			said, err := b.toldWords(&text)
			if err != nil {
				return err
			}
			what := domain.Text{ZH: "关于 " + r.Number, EN: "About " + r.Number}
			a.Lines = append(a.Lines, lineOf(text.Entry.At, what, b.officeOf(text.Entry), said))
		}
		return nil
	}))
	slices.SortStableFunc(a.Lines, func(x, y wire.Line) int { return cmp.Compare(x.At, y.At) })
	return a, err
}

// fixed enters a firm's answer to an order, and returns the hazard. If that has moved on meanwhile, the answer is a note.
// It returns nil for a hazard that no box could have shown to this firm.
func (b *Citizens) fixed(ctx context.Context, box policy.Caller, site *domain.Record, a *arrival) (*domain.Record, error) {
	id, err := envelope.ParseRecordID(a.Notice)
	if err != nil {
		return nil, nil
	}
	hazard, err := b.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, errNotYet
	}
	if err != nil || hazard.Erased || hazard.Text(fieldInspected) != site.ID.String() {
		return nil, err
	}
	box.Key = a.key("fixed")
	if entered, err := b.hasKey(box.Key); entered || err != nil {
		return hazard, err
	}
	said := integration.Plain(cmp.Or(a.Text, "已整改"), longestResult)
	step, in := stepFirmDone, matter.Input{Fields: map[string]any{fieldResult: said}}
	if hazard.State != "rectifying" || !b.app.Node.HoldsSeat(hazard.Custodian) {
		step, in = stepMore, matter.Input{Note: "企业报告已整改。" + said}
	}
	in.Relay = matter.RelayedAfterAlarm
	if _, err = b.app.Commands.Step(ctx, box, id, step, "", in); err != nil {
		return nil, refusedAsNotYet(err)
	}
	return hazard, nil
}

const longestResult = 2000 // characters

package citizens

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// A firm reads the rectification orders that name its register entry, and answers them.

const (
	kindHazard     = "hazard"
	fieldInspected = "unit" + domain.RefID
	stepFirmDone   = "firm_done"
	mostOrders     = 10
)

// orders returns a firm's newest orders. One that has ended stays for as long as a receipt does.
func (b *Citizens) orders(site *domain.Record) (out []wire.Order, err error) {
	ended := b.now().Add(-keptFor).UnixMilli()
	err = b.app.Records.Each(records.KeyOf("use", site.ID.String()), 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := b.app.Node.Policy().Definition(r.Definition)
		if !known || def.ID != kindHazard || r.Erased || r.Refused || r.Text(fieldInspected) != site.ID.String() ||
			!r.Has("measures") || orderState(r) == "" || !records.IsOpen(def, r) && r.ChangedAt < ended {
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

// orderState returns "" for a hazard of which the firm has no order.
func orderState(r *domain.Record) string {
	ordered := slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool { return e.To == "rectifying" })
	switch {
	case !ordered:
		return ""
	case r.State == "rectifying" && r.Text("recheck") == "failed":
		return wire.OrderFailed
	}
	return map[string]string{
		"rectifying": wire.OrderOpen, "rectified": wire.OrderReported, "closed": wire.OrderPassed, "referred": wire.OrderReferred,
	}[r.State]
}

// orderOf has what the printed order has. Only the newer forms tell the inspector that the firm reads why a check failed.
func (b *Citizens) orderOf(def *domain.Definition, r *domain.Record) (wire.Order, error) {
	values, err := b.app.Records.Carry(r, b.portal).Values(domain.FieldTitle, fieldContent, "measures")
	order := wire.Order{Matter: r.ID.String(), Number: r.Number, Title: records.Text(values[domain.FieldTitle]), State: orderState(r),
		Found: records.Text(values[fieldContent]), Measures: records.Text(values["measures"]), By: r.Text("rectify_by")}
	if _, answers := def.Step(stepFirmDone); err != nil || !answers {
		return order, err
	}
	if order.Answers = r.State == "rectifying"; order.State == wire.OrderFailed {
		failed := records.LastStep(r, "fail")
		order.Why, err = b.noteOf(r, &failed)
	}
	return order, err
}

// fixed enters a firm's answer to an order, and returns the hazard. If that has moved on meanwhile, the answer is a note.
// It returns nil for a hazard that no box could have shown to this firm.
func (b *Citizens) fixed(ctx context.Context, box policy.Caller, site *domain.Record, a *arrival) (*domain.Record, error) {
	id, err := envelope.ParseRecordID(a.Notice)
	if err != nil {
		return nil, nil
	}
	hazard, err := b.app.Records.Get(id)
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
	if _, err = b.app.Commands.Step(ctx, box, id, step, "", in); err != nil {
		return nil, refusedAsNotYet(err)
	}
	return hazard, nil
}

const longestResult = 2000 // characters

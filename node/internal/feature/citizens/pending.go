package citizens

import (
	"context"
	"encoding/json"
	"errors"
	"math"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// A message that cannot be applied yet becomes a matter of its own. The desk reads it at once, because it may be
// urgent, and it is as durable as any matter. A job applies it when its subject has arrived.

// pendingMessage is what a retry needs beside the text and the files. It is stored as JSON in the
// sealed field of the receipt. It has no spaces, so no release takes it for a receipt.
type pendingMessage struct {
	Act    string `json:"act"`
	Number string `json:"number"`
	At     int64  `json:"at"`
	Rating string `json:"rating,omitempty"`
	Notice string `json:"notice,omitempty"`
}

var pendingTitles = map[string]string{
	wire.ActRate: "评价（原件不在本机）", wire.ActOpinion: "群众意见（暂时不能记入公告）",
	wire.ActCheck: "企业自查（暂时不能记入计划）", wire.ActRead: "企业阅知（暂时不能记入通知）",
	wire.ActFixed: "企业报告已整改（暂时不能记入隐患）", wire.ActAdvise: "乡贤意见（暂时不能记入事项）",
	wire.ActTask: "承办单位的回复（暂时不能记入事项）",
}

// keepPending enters a message that cannot be applied to its subject.
func (b *Citizens) keepPending(ctx context.Context, caller policy.Caller, subject envelope.RecordID, a *arrival) error {
	stored, err := json.Marshal(pendingMessage{a.Act, a.Number, a.at, a.Rating, a.Notice})
	if err != nil {
		return err
	}
	addition := b.additionOf(a)
	addition.Fields = map[string]any{fieldReceipt: string(stored), "source": "public"}
	if title, ok := pendingTitles[a.Act]; ok {
		addition.Fields[domain.FieldTitle] = title
	}
	r, err := b.app.Intake.AddToUnknown(ctx, caller, subject, addition)
	if err != nil {
		return err
	}
	return b.attach(ctx, r.ID, a)
}

func mayBePending(r *domain.Record) bool {
	_, relation := records.Origin(r)
	return relation == records.RelationAddition
}

func pendingKey(tenant string) []byte { return records.KeyOf("portal_pending", tenant) }

func indexPending(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if mayBePending(d.R) && d.R.Has(fieldReceipt) && !d.R.Erased && !intake.Joined(d.R) {
		d.Key(pendingKey(d.R.Custodian), d.R.CreatedAt)
	}
}

// retryPending applies the pending messages whose subjects have arrived. It tries for as long as a receipt can be read.
func (b *Citizens) retryPending(ctx context.Context) error {
	failed, since := b.app.Records.Refresh(), b.now().Add(-keptFor).UnixMilli()
	for _, tenant := range b.app.Intake.Seats() {
		err := b.app.Records.Each(pendingKey(tenant), since, math.MaxInt64, func(apart *domain.Record) error {
			if err := refusedAsNotYet(b.retry(ctx, apart)); !errors.Is(err, errNotYet) && !errors.Is(err, errReplaced) {
				failed = errors.Join(failed, err)
			}
			return ctx.Err()
		})
		failed = errors.Join(failed, err)
	}
	return failed
}

func (b *Citizens) retry(ctx context.Context, apart *domain.Record) error {
	values, err := b.app.Records.Inspect(apart).Values(fieldReceipt, fieldContent)
	if err != nil {
		return err
	}
	var m pendingMessage
	if json.Unmarshal([]byte(records.Text(values[fieldReceipt])), &m) != nil {
		return nil // The desk gave it a receipt of its own, and so made it an ordinary matter.
	}
	a := &arrival{tenant: apart.Custodian, window: "pending", name: apart.ID.String(), at: m.At,
		Message: &wire.Message{Act: m.Act, Number: m.Number, Rating: m.Rating, Notice: m.Notice}}
	id, _ := records.Origin(apart)
	r, err := b.subject(id, a)
	if r == nil {
		return err
	}
	def, known := b.app.Node.Policy().Definition(apart.Definition)
	held := !known || domain.Restricted(def, apart)
	if !held {
		a.Text = afterLead(records.Text(values[fieldContent]))
	}
	in, caller, complete := b.app.Intake, b.app.Commands.SystemCaller(a.tenant), false
	switch a.Act {
	case wire.ActRate:
		complete, err = b.rate(ctx, caller, r, a)
	case wire.ActFixed:
		if held {
			return nil
		}
		if r, err = b.fixed(ctx, caller, r, a); r == nil {
			return err
		}
		complete = len(apart.Files) == 0
	case wire.ActCheck, wire.ActRead, wire.ActAdvise:
		if complete = true; !held {
			err = b.apply(ctx, caller, r, a)
		}
	}
	if err != nil || held { // A held text waits for the desk's decision.
		return err
	}
	if !complete || a.Act == wire.ActRate && len(apart.Files) > 0 {
		if passed, err := in.PassOn(ctx, apart, r); err != nil || !passed {
			return err
		}
	}
	return in.MarkJoined(ctx, apart, r)
}

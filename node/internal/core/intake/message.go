package intake

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// repeatWithin is how long the same words from one number count as a gateway's repeat. A text message carries no ID.
const repeatWithin = int64(10 * time.Minute / time.Millisecond)

// TakeInMessage makes an event of a text message, unless it is a repeat.
func (in Intake) TakeInMessage(ctx context.Context, tenant, phone, text string, confidential bool) error {
	m := in.matters
	now, _ := m.Ledger.Clock.Now()
	var id envelope.RecordID
	for _, period := range []int64{now/repeatWithin - 1, now / repeatWithin} {
		// The ID is keyed, so that nobody can find the number by guessing.
		copy(id[:], seal.MAC(m.Ledger.Keys.Requests, fmt.Appendf(nil, "message %q %q %q %d", tenant, phone, text, period)))
		if r, err := m.Ledger.Record(id); unlessMissing(err) != nil || err == nil && now-r.CreatedAt < repeatWithin {
			return err
		}
	}
	_, err := in.TakeIn(ctx, m.Ledger.SystemCaller(tenant), Report{ID: id, Kind: records.KindEvent, Step: "report", Confidential: confidential,
		Fields: map[string]any{domain.FieldTitle: wire.TitleOf(text), fieldContent: text, "reporter_phone": phone,
			"type": "01", "line": "appeal", "scale": "01", "source": "public"}, Notes: []string{"这是一条短信，请回电核实。"}})
	if refusal, is := errors.AsType[*errs.Refusal](err); is && refusal.Verdict.Reason == domain.ReasonExists {
		return nil
	}
	return err
}

package callout

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// delivery is the fact that says how the last try of one message stands. A name here stays.
type delivery struct {
	N         int    `json:"n"` // counts the tries
	First     int64  `json:"first"`
	At        int64  `json:"at"`
	State     string `json:"state"`
	Why       string `json:"why,omitempty"`       // a key of failureKinds
	Code      string `json:"code,omitempty"`      // of a receipt that reports a failure
	Route     string `json:"route,omitempty"`     // a keyed hash of the number and the provider's settings
	Reference string `json:"reference,omitempty"` // the provider's name for the try
	People    []int  `json:"people,omitempty"`    // of a post, as in groupPost
}

// asOf returns a delivery as it stands now. If no outcome was stored in time, the box stopped while it was sending.
func (d delivery) asOf(now int64) delivery {
	if d.State == muster.Waiting && d.N > 0 && now-d.At > 3*patience.Milliseconds() {
		d.State, d.Why = muster.Unknown, whyNoAnswer
	}
	return d
}

// retried reports whether another try follows by itself.
func (d delivery) retried() bool { return d.State == muster.Refused && failureKinds[d.Why].pause > 0 }

// due reports whether a message is to be sent now. The pause grows with a quarter of the time since the first try.
// What the provider refused goes at once when the number or the settings were corrected.
func (d delivery) due(now int64, route string) bool {
	if d.N == 0 || (d.retried() || d.Why == whyNumber) && d.Route != "" && d.Route != route {
		return true
	}
	return d.retried() && now-d.At >= min(max((d.At-d.First)/4, failureKinds[d.Why].pause.Milliseconds()), longestRetry.Milliseconds())
}

// words say the state with its cause.
func (d delivery) words() domain.Text {
	state, why := muster.StateNames[d.State], failureKinds[d.Why].words
	if why.ZH == "" {
		return state
	}
	return domain.Text{ZH: state.ZH + "（" + strings.TrimSpace(why.ZH+" "+d.Code) + "）",
		EN: state.EN + " (" + strings.TrimSpace(why.EN+" "+d.Code) + ")"}
}

func (b *Callouts) delivery(tenant, key string) (d delivery, err error) {
	_, err = b.deliveries.Get(tenant, key, &d)
	return d.asOf(b.integrations.Now().UnixMilli()), err
}

func (b *Callouts) routeOf(p *GatewayProvider, root, phone string) string {
	settings, _ := json.Marshal(p) // Strings always encode.
	return hex.EncodeToString(b.app.Node.Pseudonym(string(settings) + root + dialled(phone))[:8])
}

// messageID is the name under which a gateway gets the message of a delivery.
func messageID(key string) string { return strings.ReplaceAll(key, "/", ".") }

// outcome is what came of one try.
type outcome struct {
	delivery
	answer string // of a provider that took the message
	lost   *notSent
}

// deliver makes the try that follows last. It stores the try before it sends, so that a crash repeats nothing.
func (b *Callouts) deliver(ctx context.Context, tenant, key string, last delivery, through carrier, m Message) (out outcome, err error) {
	m.To, m.At = dialled(m.To), b.integrations.Now()
	now := m.At.UnixMilli()
	d := delivery{N: last.N + 1, First: cmp.Or(last.First, now), At: now, State: muster.Waiting, People: last.People,
		Route: b.routeOf(&through.GatewayProvider, through.root, m.To)}
	if err := b.deliveries.Put(ctx, tenant, key, d); err != nil {
		return out, err
	}
	awaited := awaitedReceipt{Tenant: tenant, Key: key, N: d.N, Way: m.Way, To: m.To, OutID: outID(m), At: now}
	err = b.awaitReceipt(through, awaited) // A failure of this bookkeeping must not keep the message back.
	took, lost := through.send(ctx, m)
	switch {
	case lost == nil:
		d.State, d.Reference = muster.HandedOver, took.reference
		b.troubles.Delete(m.Way)
	case lost.why() == whyNoAnswer:
		d.State = muster.Unknown
	default:
		d.State = muster.Refused
	}
	if lost != nil {
		d.Why = lost.why()
		b.troubles.Store(m.Way, lost.text())
	}
	if d.State != muster.Refused {
		err = errors.Join(err, b.spend(cmp.Or(m.Share, m.Way), m.To))
	}
	return outcome{d, took.answer, lost}, errors.Join(err, b.deliveries.Put(ctx, tenant, key, d))
}

var wayNames = map[string]domain.Text{
	muster.SMS: {ZH: "短信", EN: "text message"}, muster.Voice: {ZH: "语音电话", EN: "voice call"}, wayGroup: {ZH: "群消息", EN: "group post"},
}

// check names each way whose last message failed. One way that works does not hide another that does not.
func (b *Callouts) check() []health.Check {
	var zh, en []string
	for _, way := range []string{muster.SMS, muster.Voice, wayGroup} {
		for _, key := range []string{way, way + receiptTrouble, way + deliveryTrouble} {
			if why, failed := b.troubles.Load(key); failed {
				zh = append(zh, wayNames[way].ZH+"，"+why.(domain.Text).ZH)
				en = append(en, wayNames[way].EN+", "+why.(domain.Text).EN)
			}
		}
	}
	if len(zh) == 0 {
		return nil
	}
	return []health.Check{{Name: "gateway", Text: domain.Text{ZH: "上一条没有发出或结果不明：" + strings.Join(zh, "；"),
		EN: "the last message failed, or its outcome is unknown: " + strings.Join(en, "; ")}}}
}

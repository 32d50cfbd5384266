package callout

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// pace is how many messages a provider takes in a time.
type pace struct {
	most   int
	within time.Duration
}

// pacer remembers what was sent lately by each SIM card and robot. Providers count in a sliding window, which a token
// bucket of the same size would exceed.
type pacer struct {
	dialer dial.Dialer // for the carriers
	mu     sync.Mutex
	sent   map[string][]time.Time
}

// take returns a carrier for one message, or false if the provider takes none yet.
func (p *pacer) take(g Gateway, way string, now time.Time) (carrier, bool) {
	c := carrier{GatewayProvider: *g.provider(way), dialer: p.dialer, root: g.Root}
	for _, c.slot = range c.slots() {
		if p.count(now, map[string]pace{c.line(): presets[c.Preset].pace}) {
			return c, true
		}
	}
	return c, false
}

// Routine texts trickle, so that none pile up in a gateway's own queue ahead of an alarm.
var (
	routineBySIM = pace{1, 15 * time.Second}
	routinePace  = pace{10, time.Minute}
)

// carrierFor is take for a text. A routine one gets no carrier while an urgent one is due, and only the last of several SIM cards.
func (b *Callouts) carrierFor(g Gateway, r rank) (carrier, bool) {
	if r != rankRoutine {
		return b.pacer.take(g, muster.SMS, b.integrations.Now())
	}
	c := carrier{GatewayProvider: *g.provider(muster.SMS), dialer: b.pacer.dialer, root: g.Root}
	c.slot = c.slots()[len(c.slots())-1]
	limits := map[string]pace{c.line(): presets[c.Preset].pace, "routine " + c.line(): cmp.Or(presets[c.Preset].routine, routinePace)}
	return c, !b.textsQueued.Load() && !b.dispatchesQueued.Load() && b.pacer.count(b.integrations.Now(), limits)
}

// line names a SIM card, a robot or another provider.
func (c carrier) line() string { return c.server() + " " + c.Token + " " + c.slot }

// count counts a message against each of some limits, if all of them have room.
func (p *pacer) count(now time.Time, limits map[string]pace) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.sent == nil {
		p.sent = map[string][]time.Time{}
	}
	for key, limit := range limits {
		p.sent[key] = slices.DeleteFunc(p.sent[key], func(at time.Time) bool { return now.Sub(at).Abs() >= limit.within })
		if limit.most > 0 && len(p.sent[key]) >= limit.most {
			return false
		}
	}
	for key := range limits {
		p.sent[key] = append(p.sent[key], now)
	}
	return true
}

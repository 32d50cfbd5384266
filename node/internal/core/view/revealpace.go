package view

import (
	"fmt"
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/ratelimit"
)

// A person may reveal values of revealsAtOnce matters in a row, and then of one more each revealEvery. Calling people one by
// one never reaches that. Further values of the same matter are free for a while, and so is an emergency that is theirs.
const (
	revealsAtOnce = 30
	revealEvery   = time.Minute
	sameReveal    = 10 * time.Minute // It is also the least time between two reports about one person.
)

type revealPace struct {
	mu         sync.Mutex
	people     map[envelope.RecordID]*revealer
	allowances ratelimit.Keyed[envelope.RecordID]
}

type revealer struct {
	reported int64
	matters  map[envelope.RecordID]int64 // when each was counted
}

// take counts a matter, or returns how long the person must wait.
func (p *revealPace) take(user, matter envelope.RecordID, now int64) (wait time.Duration) {
	r := p.people[user]
	maps.DeleteFunc(r.matters, func(_ envelope.RecordID, at int64) bool { return max(now-at, at-now) >= sameReveal.Milliseconds() })
	if _, counted := r.matters[matter]; counted {
		return 0
	}
	wait = p.allowances.Take(user, ratelimit.Limit{Burst: revealsAtOnce, Refill: revealsAtOnce * revealEvery}, time.UnixMilli(now))
	if wait == 0 {
		r.matters[matter] = now
	}
	return wait
}

// paceReveal refuses a reveal that comes too soon, and reports that to the auditor.
func (v *Viewer) paceReveal(f lookup.Found, address string) error {
	if v.theirs(f) {
		return nil
	}
	pace := &v.Box.revealed
	pace.mu.Lock()
	defer pace.mu.Unlock()
	if pace.people == nil {
		pace.people = map[envelope.RecordID]*revealer{}
	}
	person := pace.people[v.Caller.User]
	if person == nil {
		person = &revealer{matters: map[envelope.RecordID]int64{}}
		pace.people[v.Caller.User] = person
	}
	wait := pace.take(v.Caller.User, f.Record.ID, v.Now)
	if wait == 0 {
		return nil
	}
	if max(v.Now-person.reported, person.reported-v.Now) >= sameReveal.Milliseconds() {
		if err := v.Box.Ledger.AuditCaller(v.Caller, audit.Entry{Action: "reveal_slowed", Result: "refused", Address: address}); err != nil {
			return err
		}
		person.reported = v.Now
	}
	seconds := int((wait + time.Second - 1) / time.Second)
	return &route.TurnedAway{Status: http.StatusTooManyRequests, Code: "too_many_reveals", Retry: seconds,
		ZH: fmt.Sprintf("您已连续查看较多事项的个人信息，请 %d 秒后再看下一件。此情况已记入审计日志", seconds),
		EN: fmt.Sprintf("You have read personal data of many matters in a row. Wait %d s for the next one. The audit log has this.", seconds)}
}

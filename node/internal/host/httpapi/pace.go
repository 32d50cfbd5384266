package httpapi

import (
	"net/http"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/ratelimit"
)

// Limits of one session's or display's writes. A person at work sends a few
// a second, drafts and uploads included; a page or script that runs wild is
// held to a twentieth of what a box takes, so that others do not wait for it.
const (
	writesPerSecond = 200
	writesAtOnce    = 1000
)

var errPace = problem{status: http.StatusTooManyRequests, code: "too_many_writes", retry: 1,
	zh: "提交过于频繁，请过几秒再试；已填写的内容不会丢失", en: "Too many submissions in a short time. Try again in a few seconds; nothing typed is lost."}

// pace limits the writes of each session.
type pace struct{ sessions ratelimit.Keyed[string] }

// take counts a write; false when there were too many, which counts none.
func (p *pace) take(who string, now time.Time) bool {
	return p.sessions.Take(who, ratelimit.Limit{Burst: writesAtOnce, Refill: writesAtOnce * time.Second / writesPerSecond}, now) == 0
}

package lookup

import (
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// keptAtLeast is the retention, in years, of what has none of its own.
const keptAtLeast = 10

// RetentionOf returns the year in which a matter was closed, and for how many years after that one it is kept.
func RetentionOf(def *domain.Definition, r *domain.Record) (closedIn, years int) {
	years, err := strconv.Atoi(strings.TrimPrefix(r.Text("retention"), "y"))
	if err != nil {
		years = keptAtLeast
	}
	closed := max(status.ClosedAt(def, r), ledger.CameUp(r))
	if closed == 0 {
		closed = r.CreatedAt
	}
	return time.UnixMilli(closed).In(records.Local).Year(), years
}

// RetentionEnds returns the year on whose first day the retention of a closed matter is over. Limited is false if it is kept for good.
func RetentionEnds(def *domain.Definition, r *domain.Record) (year int, limited bool) {
	closedIn, years := RetentionOf(def, r)
	return closedIn + 1 + years, r.Text("retention") != "permanent"
}

// ConsentOn reads who wants a record erased. Who may not erase it any more
// does not count, so somebody else has to agree.
func ConsentOn(p *policy.Policy, def *domain.Definition, r *domain.Record) (c records.Consent) {
	said := status.Wishes(def, r)
	if len(said) == 0 {
		return c
	}
	id, _ := records.StepOf(def, domain.Erase)
	step, ok := def.Step(id)
	for i := range said {
		e := &said[i]
		by, aside := p.Behind(e)
		if aside {
			e.Actor = by
		}
		if !ok || !p.Granted(e.Actor) || !aside && !p.MayStep(e.Actor, def, step, r) {
			continue
		}
		switch what := marks.SaysOfErasing(e); {
		case c.Asked == nil && what == marks.ErasingAsked:
			c.Asked = e
		case c.Asked != nil && c.Agreed == nil && what == marks.ErasingAgreed && c.AgreedBy(e):
			c.Agreed = e
		}
	}
	return c
}

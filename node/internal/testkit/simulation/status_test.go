package simulation

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/feature/programs"
)

// follower is a program at township A that keeps a copy of whatever its feed lists.
type follower struct {
	key    *person
	cursor string
	copies map[string]programs.Matter
}

// followFeed connects the follower at the first move, and brings its copies up to date.
func (w *world) followFeed() {
	if w.follower == nil {
		w.follower = &follower{copies: map[string]programs.Matter{}, key: w.box("A").issueKey("follower", object{"name": "跟踪程序",
			"may": []string{"read_matters", "calendars"}, "kinds": []string{records.KindEvent, records.KindPetition, records.KindMediation}})}
	}
	for f, more := w.follower, true; more; {
		var page programs.MatterChanges
		if !f.key.call("GET", "/matters?limit=2&after="+f.cursor, nil, &page).ok() {
			return // The leader who approved it has left.
		}
		for _, m := range page.Items {
			f.copies[m.ID] = m
		}
		f.cursor, more = page.Cursor, page.More
	}
}

// outletsAgree is the part of rule 18 about a matter's status: its page, its row, a key, that key's feed and the calendar.
func (w *world) outletsAgree() {
	w.followFeed()
	f, leader := w.follower, w.box("A").person("leader")
	calendar := f.key.call("GET", "/door/calendars/mediations.ics", nil, nil).Body.String()
	rows := map[string][]api.RecordRow{}
	for _, m := range w.current() {
		var read programs.Matter
		if !f.key.call("GET", "/matters/"+m.id, nil, &read).ok() {
			continue
		}
		if kept := f.copies[m.id]; !reflect.DeepEqual(kept, read) {
			w.fail("18 a key's feed misses a change", "%s is %+v, and was last listed as %+v", m.name, read, kept)
		}
		page, phase := leader.open(m), status.PhaseOf(m.kind, read.State)
		if page.ID == "" || read.Erased {
			continue
		}
		if page.State != read.State || page.Closed != phase.Final() || read.Done && !phase.Over() && phase != domain.PhaseMerged {
			w.fail("18 a key and the page differ", "%s: %s, closed %t, and %+v", m.name, page.State, page.Closed, read)
		}
		if rows[m.kind.ID] == nil {
			var list struct{ Items []api.RecordRow }
			leader.must("GET", "/records?limit=200&kind="+m.kind.ID, nil, &list)
			rows[m.kind.ID] = list.Items
		}
		if slices.ContainsFunc(rows[m.kind.ID], func(row api.RecordRow) bool {
			return row.ID == m.id && (row.State != page.State || row.Closed != page.Closed || row.Unit != page.Unit)
		}) {
			w.fail("18 the list and the page differ", "%s", m.name)
		}
		if phase.Over() && lastArranged(m.record()) > w.now().UnixMilli() && strings.Contains(calendar, m.id) {
			w.fail("18 the calendar announces a session of a case that is "+read.State, "%s", m.name)
		}
	}
}

func lastArranged(r *domain.Record) (at int64) {
	for _, e := range records.StandingSteps(r) {
		if meet, is := e.Inputs["meet_at"].(int64); is {
			at = meet
		}
	}
	return at
}

func TestAStaleCopyBreaksTheRuleOfOutlets(t *testing.T) {
	t.Parallel()
	run(t, "stale", everydayRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1; a.duty event.register m2; a.duty merge_into m2")
		merged := w.matters[1].id
		before := w.follower.copies[merged]
		w.playAll(t, "a.duty resolve m1; a.duty verify m1")
		if w.outletsAgree(); len(w.failures) > 0 || !w.follower.copies[merged].Done {
			t.Fatalf("the copy is %+v: %v", w.follower.copies[merged], w.failures)
		}
		now := w.follower.copies[merged]
		w.follower.copies[merged] = before
		if w.outletsAgree(); len(w.failures) != 1 {
			t.Errorf("a stale copy gives %v", w.failures)
		}
		w.follower.copies[merged], w.failures = now, nil
	})
}

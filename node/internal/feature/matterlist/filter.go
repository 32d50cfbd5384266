package matterlist

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// effort bounds the work for one list, whatever the size of the store.
type effort struct {
	listed int // matters in the result
	read   int // records read from the store's indexes
	hits   int // hits of a search, each of which is decrypted and checked
}

// mostListed is the length of the longest list and of the longest export.
const mostListed = 10_000

var (
	quickEffort = effort{listed: 200, read: 2_000, hits: 200}
	countEffort = effort{listed: 999, read: 2_000, hits: 200}
	fullEffort  = effort{listed: mostListed, read: 3 * mostListed, hits: 1_000}
)

// selection is a filter as it applies to one person.
type selection struct {
	*viewer
	filter ListFilter
	query  view.Query                 // the conditions that the store's indexes know
	search app.WordSearch             // nil without words
	queued map[envelope.RecordID]bool // of a search within a queue
}

func (b *lists) selection(c policy.Caller, f ListFilter) (s *selection, err error) {
	s = &selection{viewer: b.viewer(c), filter: f}
	q := view.Query{Queue: f.Queue, Town: f.Town, Village: f.Village,
		Open: f.Open == "true" || f.Clock != "", From: f.From, To: f.To, Closed: f.Closed, Kinds: parts(f.Kind), Type: f.Type}
	if at := strings.LastIndex(f.Type, "/"); at >= 0 {
		q.Kinds, q.Type = []string{f.Type[:at]}, f.Type[at+1:]
	}
	if len(q.Kinds) == 0 && f.Family != "" {
		q.Kinds = slices.DeleteFunc(s.view.Policy.MatterKinds(), func(id string) bool {
			def, _, _ := s.view.Policy.Kind(id)
			return string(def.Family) != f.Family
		})
	}
	// A notice is no case, and no figure counts it. It is listed for whoever asks for its kind, a queue or words.
	if len(q.Kinds) == 0 && f.Family == "" && (f.Queue == "" || f.Queue == "all") && strings.TrimSpace(f.Q) == "" {
		q.Kinds = s.view.Policy.Casework()
	}
	if !strings.Contains(f.State, ",") {
		q.State = f.State
	}
	if year, err := time.ParseInLocation("2006", f.Year, records.Local); err == nil {
		q.From = max(q.From, year.UnixMilli())
		if end := year.AddDate(1, 0, 0).UnixMilli(); q.To == 0 || end < q.To {
			q.To = end
		}
	}
	switch f.Clock {
	case "overdue":
		q.Due = s.view.Now + 1
	case "soon":
		q.Due = s.view.Now + records.Day.Milliseconds()
	case "urged":
		q.Urged = true
	default:
		q.Card = f.Clock
	}
	s.query = q
	if strings.TrimSpace(f.Q) != "" {
		s.search, err = b.app.Search.Words(c, f.Q)
	}
	return s, err
}

func parts(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}

// each visits the selected matters, and reports whether there may be more than the effort allowed.
func (s *selection) each(ctx context.Context, most effort, visit func(lookup.Found) error) (more bool, err error) {
	listed := 0
	take := func(f lookup.Found) (bool, error) {
		if ok, err := s.takes(f); err != nil || !ok {
			return true, err
		}
		if listed++; listed > most.listed {
			return false, nil
		}
		return true, visit(f)
	}
	if s.search != nil {
		return s.eachHit(ctx, most, take)
	}
	complete, err := s.app.Search.Each(ctx, s.view.Caller, s.query, most.read, take)
	return !complete, err
}

// eachHit visits what holds the words, the best first. Every hit is checked on its record, so that none is counted that the caller
// may not find.
func (s *selection) eachHit(ctx context.Context, most effort, take func(lookup.Found) (bool, error)) (more bool, err error) {
	hits, more, err := s.search.Find(ctx, s.indexed(most.hits))
	if err != nil {
		return false, err
	}
	s.queued = map[envelope.RecordID]bool{}
	if s.query.Queue != "" {
		complete, err := s.app.Search.Each(ctx, s.view.Caller, s.query, most.read, func(f lookup.Found) (bool, error) {
			s.queued[f.Record.ID] = true
			return true, nil
		})
		if more = more || !complete; err != nil {
			return false, err
		}
	}
	for f, err := range hits {
		if err != nil || ctx.Err() != nil {
			return false, cmp.Or(err, ctx.Err())
		}
		if goOn, err := take(f); err != nil || !goOn {
			return true, err
		}
	}
	return more, nil
}

// explain says how the words of a list with these records were found.
func (s *selection) explain(ctx context.Context, listed []string) (*ListSearch, error) {
	r, err := s.search.Explain(ctx, listed, s.takes)
	return &ListSearch{Alike: r.Alike, Instead: r.Instead, Partial: r.Partial, Behind: r.IndexedTo < r.Head, Rebuilding: r.Rebuilding,
		Percent: r.Percent, Also: r.Also, Near: r.Near, FilesWaiting: r.FilesWaiting, FilesUnread: r.FilesUnread}, err
}

// indexed returns the conditions that the index knows.
func (s *selection) indexed(limit int) api.SearchInput {
	q, f := s.query, s.filter
	// The index knows when a record was entered. An imported matter came up earlier, so only the start of a period narrows it.
	in := api.SearchInput{Village: q.Village, State: q.State, Outcome: f.Outcome, Mediator: f.Mediator, Typical: f.Typical,
		From: q.From, Limit: int64(limit)}
	if q.Town != view.AllTowns {
		in.Town = q.Town
	}
	if len(q.Kinds) == 1 {
		if in.Kind = q.Kinds[0]; q.Type != "" {
			in.Type = q.Kinds[0] + "/" + q.Type
		}
	}
	return in
}

// takes applies the conditions that view.Query does not know, and to the hit of a search all of them.
func (s *selection) takes(f lookup.Found) (bool, error) {
	def, r, want := f.Def, f.Record, s.filter
	if s.search != nil && (!s.app.Search.Matches(s.query, f) || s.query.Queue != "" && !s.queued[r.ID]) {
		return false, nil
	}
	// A withheld row shows little, so conditions on anything else must not select it.
	if f.Withheld && want.Holder+want.Topic+want.Source+want.Outcome+want.Mediator+want.Typical != "" {
		return false, nil
	}
	if want.EventTopic != "" {
		if code, err := s.view.Topic(f); err != nil || code != want.EventTopic {
			return false, err
		}
	}
	var values facets.Values
	if want.Outcome+want.Mediator+want.Typical != "" {
		values = facets.Of(def, r)
	}
	lacks := func(wanted string, values ...string) bool { return wanted != "" && !slices.Contains(values, wanted) }
	switch {
	case lacks(want.Family, string(def.Family)),
		want.Source != "" && want.Source != r.Text(view.SourceField(def)),
		lacks(want.Urgency, r.Text("urgency")),
		lacks(want.Outcome, values[facets.Outcome]...),
		lacks(want.Mediator, values[facets.Mediator]...),
		lacks(want.Typical, values[facets.Typical]...),
		want.Holder != "" && !slices.Contains(s.unitsOf(status.Unit(def, r), status.Turn(r)), want.Holder),
		want.Kind != "" && !slices.Contains(parts(want.Kind), def.ID),
		want.State != "" && !slices.Contains(parts(want.State), status.State(r)),
		want.Open == "false" && status.IsOpen(def, r),
		want.Topic == "disputes" && !isDispute(def, r),
		want.Topic == "responsible" && !slices.Contains(r.List("responsible"), s.view.Caller.User.String()):
		return false, nil
	case s.query.Due > 0:
		due, err := s.dueOf(f)
		return due < s.query.Due, err
	}
	return true, nil
}

// unitsOf returns the units under which a matter is filtered and counted. As in an assessment, the work of a grid is also
// that of its village. A list of deadlines goes by who answers for them, as the figure of overdue matters does.
func (s *selection) unitsOf(unit, turn string) []string {
	if s.filter.Clock != "" {
		unit = turn
	}
	p := s.view.Policy
	units, tenant := []string{unit}, p.TenantOf(unit)
	for o := p.ByCode[unit]; o != nil && tenant != "" && o.Code != tenant && o.Parent != tenant; o = p.ByCode[o.Parent] {
		units = append(units, o.Parent)
	}
	return units
}

// typeDispute is the type of an event about a quarrel.
const typeDispute = "02"

func isDispute(def *domain.Definition, r *domain.Record) bool {
	return def.Family == domain.FamilyMediation || def.ID == records.KindEvent && (r.Text("type") == typeDispute || r.Has("dispute_type"))
}

// dueOf is when the first running clock of an open matter ends, or records.NoDue.
func (v *viewer) dueOf(f lookup.Found) (int64, error) {
	due := int64(records.NoDue)
	if !status.IsOpen(f.Def, f.Record) {
		return due, nil
	}
	deadlines, err := v.app.Records.Deadlines(v.view.Policy, f.Def, f.Record)
	for _, d := range deadlines {
		if d.IsRunning() {
			due = min(due, d.Due)
		}
	}
	return due, err
}

// cameUp is the time that a row shows as its beginning.
func cameUp(r *domain.Record) int64 { return cmp.Or(ledger.CameUp(r), r.CreatedAt) }

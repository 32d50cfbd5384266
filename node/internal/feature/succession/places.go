package succession

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

const (
	kindGridTeam = "grid_team"
	fieldProxy   = "proxy"
	fieldLeader  = "leader"
	fieldPhone   = "phone"
)

// A place is one mention of a person in a field of a record. Its holder stands in the field, and differs from its owner during an absence.
type place struct{ path, owner, holder string }

func (p place) lent() bool { return p.owner != p.holder }

// work is an open record that names people.
type work struct {
	*domain.Record
	def    *domain.Definition
	places []place
}

func (w work) isShift() bool { return w.def.ID == records.KindShift }
func (w work) isGrid() bool  { return w.def.ID == kindGridTeam }

func namesPeople(f domain.Field) bool { return f.Type == domain.TypeAccount || f.Table == "accounts" }

// peoplePaths lists the fields of a record that name people. A task that is done keeps its person.
func peoplePaths(def *domain.Definition, r *domain.Record) (paths []string) {
	for _, f := range def.Fields {
		if namesPeople(f) {
			paths = append(paths, f.Key)
		}
		for _, inner := range f.Fields {
			if !namesPeople(inner) {
				continue
			}
			for _, path := range domain.Expand(r, f.Key+"/*/"+inner.Key) {
				if !r.Has(strings.TrimSuffix(path, inner.Key) + "done_on") {
					paths = append(paths, path)
				}
			}
		}
	}
	return paths
}

func peopleIn(value any) []string {
	if one := records.Text(value); one != "" {
		return []string{one}
	}
	list, _ := value.([]string)
	return list
}

// loansOf reads the lent places from the history. A loan ends when the record does, or when another step takes its holder off.
// The place of an accusation's reader outlasts the record's end, since its owner could otherwise never open it again.
func loansOf(def *domain.Definition, r *domain.Record) (loans []place) {
	closed := func(id string) bool { return status.PhaseOf(def, id).Final() }
	for _, e := range records.StandingSteps(r) {
		if said, is := marks.SuccessionOf(e); is && isAccountID(said.From) {
			loans = nil
			for _, loan := range said.Loans {
				loans = append(loans, place{loan.Path, loan.Owner, loan.Holder})
			}
			continue
		}
		loans = slices.DeleteFunc(loans, func(p place) bool {
			ends := closed(e.To) && !closed(e.From) && (p.path != domain.FieldAssigned || !domain.Accuses(def, r.Bare()))
			return ends || slices.Contains(e.Changed, p.path) && !slices.Contains(peopleIn(e.Was[p.path]), p.holder)
		})
	}
	return loans
}

func isAccountID(text string) bool {
	_, err := envelope.ParseRecordID(text)
	return err == nil
}

func workOf(def *domain.Definition, r *domain.Record) work {
	w := work{Record: r, def: def}
	for _, path := range peoplePaths(def, r) {
		for _, person := range peopleIn(r.Open[path]) {
			w.places = append(w.places, place{path, person, person})
		}
	}
	if len(w.places) == 0 {
		return w
	}
	for _, loan := range loansOf(def, r) {
		if at := slices.Index(w.places, place{loan.path, loan.holder, loan.holder}); at >= 0 {
			w.places[at] = loan
		}
	}
	return w
}

// names reports whether a person stands in a field.
func (w work) names(path, person string) bool {
	return slices.ContainsFunc(w.places, func(p place) bool { return p.path == path && p.holder == person })
}

// with returns the work after one place has changed. Somebody who would stand twice in a field keeps the place that is their own.
func (w work) with(old, next place) work {
	places := slices.Clone(w.places)
	at := slices.Index(places, old)
	if at < 0 {
		return w
	}
	twin := slices.IndexFunc(places, func(p place) bool { return p != old && p.path == next.path && p.holder == next.holder })
	if places[at] = next; twin >= 0 {
		if next.lent() {
			places[at].holder = next.owner
			return w.with(old, places[at])
		}
		places = slices.Delete(places, twin, twin+1)
	}
	var people []string
	for _, p := range places {
		if p.path == next.path {
			people = append(people, p.holder)
		}
	}
	w.Record, w.places = w.Clone(), places
	if _, isList := w.Open[next.path].([]string); isList {
		w.Open[next.path] = people
	} else {
		w.Open[next.path] = people[0]
	}
	return w
}

// changeTo returns what must be written to make next of w.
func (w work) changeTo(next work, said marks.Succession) change {
	c := change{Succession: said, open: map[string]any{}}
	for _, p := range next.places {
		if !slices.Equal(peopleIn(w.Open[p.path]), peopleIn(next.Open[p.path])) {
			c.open[p.path] = next.Open[p.path]
		}
		if p.lent() {
			c.Loans = append(c.Loans, marks.Loan{Path: p.path, Owner: p.owner, Holder: p.holder})
		}
	}
	return c
}

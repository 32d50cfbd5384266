package muster

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Roll has the call-outs of emergencies, ended or not, and gives each person one state. It stores nothing.
//
// An answer also answers the earlier calls to the same place. A later call waits for its own, since nobody may miss a new order,
// but whoever is at that place or on the way stays so meanwhile. A call to another place takes nothing from other answers.
type Roll struct {
	CallOuts []*domain.Record

	people []string
	calls  map[string][]*Call // by person, in the order in which they were listed
}

// Place is where somebody is called to.
type Place struct {
	Emergency envelope.RecordID
	Village   string // "" if the call names none
}

// Call is one person on one call-out, with only what they said to that one.
type Call struct {
	*Person
	Place
	CallOut *domain.Record
}

func olderFirst(x, y *Call) int {
	return cmp.Or(cmp.Compare(x.listed, y.listed), bytes.Compare(x.CallOut.ID[:], y.CallOut.ID[:]))
}

// Runs reports whether the call-out has not ended.
func (c *Call) Runs() bool { return c.CallOut.State == "active" }

// Add enters a call-out of an emergency. A team is called to the village of its unit, and without one to that of the call-out.
func (l *Roll) Add(emergency envelope.RecordID, r *domain.Record, villageOf func(unit string) string) {
	if l.calls == nil {
		l.calls = map[string][]*Call{}
	}
	l.CallOuts = append(l.CallOuts, r)
	for _, p := range Of(r).People {
		if l.calls[p.ID] == nil {
			l.people = append(l.people, p.ID)
		}
		place := Place{emergency, cmp.Or(villageOf(p.unit), villageOf(r.Text(domain.FieldVillage)))}
		l.calls[p.ID] = append(l.calls[p.ID], &Call{p, place, r})
		slices.SortFunc(l.calls[p.ID], olderFirst)
	}
}

// Has reports whether a call-out is on the roll.
func (l *Roll) Has(id envelope.RecordID) bool {
	return slices.ContainsFunc(l.CallOuts, func(r *domain.Record) bool { return r.ID == id })
}

// Calls returns the calls of a person, the oldest first. The turn of some may not have come. Do not change the result.
func (l *Roll) Calls(person string) []*Call { return l.calls[person] }

// CallOf returns a person's call on one call-out, or nil.
func (l *Roll) CallOf(person string, callOut envelope.RecordID) *Call {
	for _, c := range l.calls[person] {
		if c.CallOut.ID == callOut {
			return c
		}
	}
	return nil
}

// Covers reports whether an answer to this call answers another call of the same person, or is that call.
func (c *Call) Covers(other *Call) bool { return c.Place == other.Place && olderFirst(other, c) <= 0 }

// State is how it stands with one person. Times are Unix ms.
type State struct {
	*Call           // that they answered last, or that awaits them
	Answer   string // "" while they are silent
	At       int64  // of that answer
	Arrived  int64  // since when they are there
	Awaiting *Call  // the newest running call that they have yet to answer, or nil
}

// answers returns what a person said to some of their calls, the oldest first.
func (l *Roll) answers(person string, counts func(to *Call, at int64) bool) (all []State) {
	for _, c := range l.calls[person] {
		for _, s := range c.said {
			if counts(c, s.at) {
				all = append(all, State{Call: c, Answer: s.answer, At: s.at})
			}
		}
	}
	slices.SortStableFunc(all, func(x, y State) int { return cmp.Compare(x.At, y.At) })
	return all
}

// latest returns the answer that holds. Who has arrived is not on the way to a call that was made before they arrived there,
// and who cannot go elsewhere stays where they are or are going.
func latest(answers []State) (held State) {
	for _, next := range answers {
		isThere := held.Answer == There && held.Place == next.Place
		if isThere && next.Answer == Coming && next.Call != held.Call && next.listed <= held.Arrived {
			continue
		}
		if next.Answer == Cannot && (held.Answer == There || held.Answer == Coming) && held.Place != next.Place {
			continue
		}
		if next.Answer == There {
			next.Arrived = next.At
			if isThere {
				next.Arrived = held.Arrived
			}
		}
		held = next
	}
	return held
}

// Answered returns a call's person with the answer that holds for it. What they said elsewhere after its end changes nothing.
func (l *Roll) Answered(c *Call) *Person {
	end := int64(math.MaxInt64)
	if !c.Runs() {
		end = records.LastStep(c.CallOut, "end").At
	}
	p := *c.Person
	all := l.answers(p.ID, func(to *Call, at int64) bool { return to == c || to.Place == c.Place && at <= end })
	first := slices.IndexFunc(all, func(s State) bool { return s.Call == c || s.Covers(c) && s.At >= c.listed })
	if first >= 0 {
		held := latest(all)
		p.Answer, p.Answered, p.Arrived = held.Answer, all[first].At, cmp.Or(p.Arrived, held.Arrived)
	}
	return &p
}

// Attendance reads a call-out as Of does, with the answers that hold for it.
func (l *Roll) Attendance(r *domain.Record) *Muster {
	m := Of(r)
	for _, p := range m.People {
		if c := l.CallOf(p.ID, r.ID); c != nil {
			held := l.Answered(c)
			p.Answer, p.Answered, p.Arrived = held.Answer, held.Answered, held.Arrived
		}
	}
	return m
}

// State returns the one state of a person, and false for somebody who was neither called nor has answered.
func (l *Roll) State(person string) (State, bool) {
	said := latest(l.answers(person, func(*Call, int64) bool { return true }))
	state := said
	for _, c := range l.calls[person] {
		if !l.Answered(c).Awaited() {
			continue
		}
		if c.Runs() {
			state.Awaiting = c
		}
		if said.Answer == "" || c.Runs() && c.Called > said.At && (c.Place != said.Place || said.Answer == Cannot) {
			state = State{Call: cmp.Or(state.Awaiting, c), Awaiting: state.Awaiting}
		}
	}
	return state, state.Call != nil
}

// Foremost returns one running call of a person to each place: the newest that awaits them, or else the newest.
func (l *Roll) Foremost(person string) (calls []*Call) {
	for _, c := range l.calls[person] {
		switch at := slices.IndexFunc(calls, func(other *Call) bool { return other.Place == c.Place }); {
		case !c.Runs() || c.Called == 0 && c.Answer == "":
		case at < 0:
			calls = append(calls, c)
		case l.Answered(c).Awaited() || !l.Answered(calls[at]).Awaited():
			calls[at] = c
		}
	}
	return calls
}

// States returns everybody who was called or has answered, once.
func (l *Roll) States() (all []State) {
	for _, person := range l.people {
		if s, called := l.State(person); called {
			all = append(all, s)
		}
	}
	return all
}

// Turnout counts the states.
func (l *Roll) Turnout() (t Turnout) {
	for _, s := range l.States() {
		t.add(s.Answer)
	}
	return t
}

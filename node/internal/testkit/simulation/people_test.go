package simulation

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
)

// peopleAgree is the part of rule 16 about each person who was called out: the desk lists them once, with the state
// that their phone has and that the wall counts.
func (w *world) peopleAgree(desk *person, wall api.Turnout) {
	var list callout.CalloutList
	if desk.call("GET", "/callouts", nil, &list).Code != 200 {
		return
	}
	var listed api.Turnout
	counts := map[string]*int64{"there": &listed.There, "coming": &listed.Coming, "cannot": &listed.Cannot, "": &listed.Silent}
	states := map[string]callout.PersonState{}
	for _, p := range list.People {
		if _, twice := states[p.ID]; twice {
			w.fail("16 the desk lists somebody twice", "%s: %s", desk.name, p.Name)
		}
		states[p.ID] = p
		*counts[p.Answer]++
	}
	if desk.box.name != "C" && listed != wall { // The county's wall also counts the people of its townships.
		w.fail("16 the wall counts other people than the desk lists", "%s: %+v, not %+v", desk.name, wall, listed)
	}
	for _, p := range w.staff(desk.box) {
		var phone callout.OwnCallouts
		state, called := states[p.id]
		if !called || p.call("GET", "/callouts/mine", nil, &phone).Code != 200 {
			continue
		}
		rings := slices.ContainsFunc(phone.Items, func(c callout.OwnCallout) bool { return c.Answer == "" && !c.Drill })
		same := slices.ContainsFunc(phone.States, func(c callout.OwnCallout) bool { return c.Answer == state.Answer })
		if rings != state.Awaited || len(phone.States) > 0 && !same {
			w.fail("16 a phone and the desk differ", "%s has %+v, and %s %+v", p.name, phone, desk.name, state)
		}
	}
}

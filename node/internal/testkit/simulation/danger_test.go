package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
)

// cries are the cries for help of one history.
type cries struct {
	sent  []*form
	heard map[string]bool // the alarms that earlier moves raised
}

// mayCry now and then makes a cry for help of an outsider's text.
func (f *form) mayCry(text string) string {
	if danger.In(text) { // The rules would not know that it is a cry.
		f.w.check(fmt.Errorf("the made-up text %q sounds like danger", text))
	}
	// It draws nothing from the mix, so a seed makes the same moves with and without cries.
	if mix := f.w.mix; f.wanted["cry"] == "" && (mix == nil || (mix.seed+uint64(len(f.w.history)))%4 != 0) {
		return text
	}
	f.choices["cry"] = "yes"
	return text + "。救命，有人被困"
}

// criesAt returns the alarms of danger that ring at a box. Nobody in the simulation acknowledges one.
func (w *world) criesAt(b *box) []api.Alarm {
	var list api.AlarmList
	b.person(domain.RoleLeader).must("GET", "/alarms", nil, &list)
	return filter(list.Items, func(a api.Alarm) bool { return a.Reason == records.ReasonDanger && a.Level == 1 && a.State == "raised" })
}

// becameEvent notes that a cry on a matter which the desk does not read got an event of its own. That event stays with the desk.
func (f *form) becameEvent(event *domain.Record) {
	origin, relation := records.Origin(event) // A cry on a matter that was converted goes to its successor.
	if relation != records.RelationAddition || !slices.ContainsFunc(f.m.complaint(), func(m *matter) bool { return m.id == origin.String() }) {
		return
	}
	if restricted(f.m.kind, f.m.record()) && !event.Has(records.FieldRestricted) {
		f.w.fail("2 the event for a cry on a restricted matter is not restricted", "%s", f.matter)
	}
	at := f.w.box(event.Custodian)
	desk := cmp.Or(at.person("duty"), at.person("officer"))
	page := desk.call("GET", (&matter{id: event.ID.String()}).path(), nil, nil).Body.String()
	if restricted(f.m.kind, f.m.record()) && (!strings.Contains(page, "有人被困") || strings.Contains(page, "转入原件")) {
		f.w.fail("10 the desk cannot read a cry, or is asked to put it out of its sight", "%s", f.matter)
	}
	if restricted(f.m.kind, f.m.record()) && strings.Contains(page, "有人被困") && !strings.Contains(page, "随原件限制知悉") {
		f.w.fail("10 the desk is not told why a cry is restricted", "%s", f.matter)
	}
	for _, k := range f.markers {
		k.event = event
	}
}

// keepsCriesApart reports whether a cry that is added to a matter may become an event of its own. That is so where the desk
// does not read the matter, and after it has dismissed a late receipt.
func (m *matter) keepsCriesApart() bool {
	r := m.record()
	return m.kind.ID != records.KindEvent || r.State == domain.StateConverted || m.receiptDismissed
}

// criesRing is rule 10: each cry raises an alarm of its own at once, even over a cut line, the alarm
// rings until the desk calls it off, and the desk which has the matter hears it too.
func (w *world) criesRing(f *form) {
	cried := f.choices["cry"] != ""
	if cried {
		w.cries.sent = append(w.cries.sent, f)
	}
	if len(w.cries.sent) == 0 {
		return
	}
	calledOff := strings.Contains(f.verb, "false_alarm") || strings.Contains(f.verb, "danger_over")
	if calledOff { // That may also end the cries of merged matters, so only later ones are followed to their desk.
		w.cries = cries{}
	}
	ringing, desks := map[string]bool{}, []string{}
	for _, b := range w.boxes {
		for _, a := range w.criesAt(b) {
			ringing[a.ID], desks = true, append(desks, b.code)
			if !cried || w.cries.heard[a.ID] || !f.m.keepsCriesApart() {
				continue
			}
			// The leader's list does not name a confidential event, so the stored alarm says which one rings.
			if about := (&matter{w: w, id: a.ID}).at(b).Text("source"); about != "" {
				f.becameEvent((&matter{w: w, id: about}).record())
			}
		}
	}
	for id := range w.cries.heard {
		if !ringing[id] {
			w.fail("10 a cry falls silent by "+f.verb, "%s", f.matter)
		}
	}
	if cried && len(ringing) <= len(w.cries.heard) {
		w.fail("10 a cry does not ring", "%s", f.matter)
	}
	w.cries.heard = ringing
	for _, cry := range w.cries.sent {
		r := cry.m.record()
		if k := first(cry.markers, func(k *marker) bool { return k.event != nil }); k != nil {
			r = k.event
		}
		if w.whole() && len(cry.m.complaint()) == 1 && r.Offer == nil && !r.Erased && !slices.Contains(desks, r.Custodian) {
			w.fail("10 a cry does not reach the desk that has its matter", "%s", cry.matter)
		}
	}
}

package simulation

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// screensAgree is rule 16: all screens and papers give the same counts of what runs, and those counts are right.
func (w *world) screensAgree() {
	w.replicate()
	var sum, county api.SituationSummary
	for _, b := range w.boxes {
		wall, err := b.Features.Wall.Wall("zh", "")
		w.check(err)
		for _, p := range w.staff(b) {
			if !p.inUnit() && !policy.IsClosed(b.Ledger.Policy.Load(), b.code) && oneOf(p.role, domain.RoleDutyOfficer, domain.RoleLeader) {
				w.deskAgrees(p, *wall.Situation)
				w.peopleAgree(p, wall.Situation.Turnout)
			}
		}
		if b.name == "C" {
			county = *wall.Situation
		}
		stored := b.storedSituation()
		if b.name != "C" && !fits(*wall.Situation, stored) {
			w.fail("16 the counts are not those of the records", "at %s: %+v, not %+v", b.name, *wall.Situation, stored)
		}
		sum.Responses, sum.Emergencies = sum.Responses+stored.Responses, sum.Emergencies+stored.Emergencies
		sum.Tasks.All, sum.Tasks.Done = sum.Tasks.All+stored.Tasks.All, sum.Tasks.Done+stored.Tasks.Done
		sum.Turnout.Silent += stored.Turnout.Silent
	}
	if w.whole() && !fits(county, sum) {
		w.fail("16 the county's counts are not the sum of its parts", "%+v, not %+v", county, sum)
	}
}

// fits reports whether shown counts are those of the stored records. A cry may be on a matter that is no emergency,
// and people stay after their call-out has ended.
func fits(shown, stored api.SituationSummary) bool {
	people := shown.Turnout.There + shown.Turnout.Coming + shown.Turnout.Cannot + shown.Turnout.Silent
	return shown.Responses == stored.Responses && shown.Tasks.All == stored.Tasks.All && shown.Tasks.Done == stored.Tasks.Done &&
		people >= stored.Turnout.Silent && shown.Emergencies >= stored.Emergencies && shown.Emergencies-shown.Cries <= stored.Emergencies
}

func (w *world) deskAgrees(p *person, wall api.SituationSummary) {
	var desk api.Situation
	if p.call("GET", "/duty/now", nil, &desk).Code != 200 { // Somebody who has left has no screen.
		return
	}
	s := desk.Summary
	if listed := int64(len(desk.Running)); listed != s.Responses+s.Emergencies+s.Restricted {
		w.fail("16 the desk's list and its counts differ", "%s: %d rows, %v", p.name, listed, s.Lines)
	}
	if desk.Duty.Shift != nil {
		var handover api.Handover
		if p.must("GET", "/duty/shifts/"+desk.Duty.Shift.ID+"/handover", nil, &handover); !reflect.DeepEqual(handover.Summary, s) {
			w.fail("16 the handover and the desk differ", "%s: %v and %v", p.name, handover.Summary.Lines, s.Lines)
		}
	}
	sheet := p.must("GET", "/duty/outage", nil, nil).Body.String()
	if len(s.Lines) > 0 && !strings.Contains(sheet, strings.Join(s.Lines, "；")) {
		w.fail("16 the sheet and the desk differ", "%s: %v", p.name, s.Lines)
	}
	s.Lines = slices.DeleteFunc(s.Lines, func(line string) bool { return line == fmt.Sprintf("另有限制知悉的 %d 件", s.Restricted) })
	if s.Alarms > wall.Alarms && slices.ContainsFunc(w.markers, func(k *marker) bool { return k.mentions }) {
		isCount := func(line string) bool { return strings.HasPrefix(line, "告警 ") } // The wall has no alarm about such a report.
		s.Alarms, s.Lines, wall.Lines = wall.Alarms, slices.DeleteFunc(s.Lines, isCount), slices.DeleteFunc(slices.Clone(wall.Lines), isCount)
	}
	if s.Restricted = 0; !reflect.DeepEqual(s, wall) {
		w.fail("16 the wall and the desk differ", "%s: %v and %v", p.name, wall.Lines, s.Lines)
	}
}

// storedSituation counts what runs at a box's own tenant, from all its records. It counts each called person as silent.
func (b *box) storedSituation() (s api.SituationSummary) {
	rules, called := b.Ledger.Policy.Load(), map[string]bool{}
	for _, kind := range append(rules.MatterKinds(), muster.Kind) {
		b.w.check(b.Ledger.EachBetween(records.KeyOf("k", kind), 0, math.MaxInt64, func(r *domain.Record) error {
			def, _ := rules.Definition(r.Definition)
			switch {
			case r.Custodian != b.code || !status.IsOpen(def, r) || r.Erased || r.Refused || domain.Restricted(def, r):
			case kind == muster.Kind:
				for _, p := range muster.Of(r).People {
					if r.Open["drill"] != true && (p.Called > 0 || p.Answer != "") {
						called[p.ID] = true
					}
				}
			case kind == records.KindIncident:
				s.Responses++
				for _, t := range domain.ResponseTasks(r) {
					s.Tasks.All, s.Tasks.Done = s.Tasks.All+1, s.Tasks.Done+min(t.Done, 1)
				}
			case records.IsEmergency(r) && rules.IsCasework(kind):
				s.Emergencies++
			}
			return nil
		}))
	}
	s.Turnout.Silent = int64(len(called))
	return s
}

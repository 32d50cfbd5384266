package inbox

import (
	"maps"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// A matter is normally a row for whoever has its next step (turn.go). A stray is one for which that rule finds nobody:
// no step leads ahead, nobody at its unit attends, or its handler has left or is away. It goes to the nearest people who can act on it.

// mostJudged bounds the memory of strays.
const mostJudged = 50_000

// strays finds who looks after stray matters under one policy. All readers share its results.
type strays struct {
	policy *policy.Policy
	staff  policy.Attendance
	// standIns are those of the people who are away.
	standIns map[string]string

	mu     sync.Mutex
	judged map[envelope.RecordID]judgement
}

// judgement holds until the matter's history changes.
type judgement struct {
	last     envelope.OpID
	appended int
	keepers  []envelope.RecordID
}

func (b *service) straysUnder(p *policy.Policy, standIns map[string]string) *strays {
	s := b.strays.Load()
	if s == nil || s.policy != p || !maps.Equal(s.standIns, standIns) || s.attendanceChanged() {
		s = &strays{policy: p, staff: p.Attendance(), standIns: standIns, judged: map[envelope.RecordID]judgement{}}
		b.strays.Store(s)
	}
	return s
}

func (s *strays) attendanceChanged() bool {
	for id, a := range s.policy.Accounts {
		if domain.DoesCasework(a.Grants) && s.policy.Attends(id) != (len(s.staff[id.String()]) > 0) {
			return true
		}
	}
	return false
}

// deskIsEmpty reports whether every duty officer of a tenant has left or is away. The emergency account is not staff.
func (s *strays) deskIsEmpty(tenant string) bool {
	atDesk := func(g domain.Grant) bool {
		return (g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleCountyOfficer) && s.policy.TenantOf(g.Organisation) == tenant
	}
	for id, a := range s.policy.Accounts {
		if slices.ContainsFunc(a.Grants, atDesk) && len(s.staff[id.String()]) > 0 && s.standIns[id.String()] == "" {
			return false
		}
	}
	return true
}

func (s *strays) liesAtEmptyDesk(r *domain.Record) bool {
	return r.Holder == r.Custodian && s.deskIsEmpty(r.Custodian)
}

// keepsStray reports whether an open matter is a stray that falls to the reader.
func (m *reader) keepsStray(r *domain.Record) bool {
	def, known := m.view.Policy.Definition(r.Definition)
	if !known || !isOfficeWork(def, r) {
		return false
	}
	if domain.Restricted(def, r) { // Its readers may change with another record.
		return slices.Contains(m.keepers(def, r), m.view.Caller.User)
	}
	s := m.strays
	s.mu.Lock()
	defer s.mu.Unlock()
	j, found := s.judged[r.ID]
	if !found || j.last != r.LastA || j.appended != len(r.Appended) {
		if len(s.judged) >= mostJudged {
			clear(s.judged)
		}
		j = judgement{r.LastA, len(r.Appended), m.keepers(def, r)}
		s.judged[r.ID] = j
	}
	return slices.Contains(j.keepers, m.view.Caller.User)
}

// isOfficeWork is false for a matter whose deadlines are paused, that another matter answers, or that has no single holder.
// An open offer keeps a converted matter from ending, so somebody has to answer or withdraw it.
func isOfficeWork(def *domain.Definition, r *domain.Record) bool {
	rests := r.State == "suspended" && len(records.RunThrough(def, r, string(domain.Suspend))) == 0
	return policy.IsMatter(def) && def.Family != domain.FamilyNotice && !domain.IsResponse(def) && !r.Erased &&
		!rests && (r.State != domain.StateConverted || r.Offer != nil)
}

// keepers returns those to whom a matter falls, or nobody if it is somebody's turn.
func (m *reader) keepers(def *domain.Definition, r *domain.Record) []envelope.RecordID {
	f, p := lookup.WithoutSight(def, r), m.view.Policy
	places := slices.Concat(r.List(domain.FieldAssigned), []string{r.Holder, r.Custodian, r.Text(domain.FieldCommittee), r.Reporter})
	if r.Offer != nil {
		places = append(places, r.Offer.To)
	}
	var people, absent []*reader
	var standIns []envelope.RecordID
	for _, place := range places {
		if place != p.TenantOf(place) && policy.IsClosed(p, place) { // Nobody relies on the people of a closed unit.
			place = policy.Successor(p, place)
		}
		for _, person := range m.strays.staff[place] {
			if slices.ContainsFunc(people, func(o *reader) bool { return o.view.Caller.User == person.User }) {
				continue
			}
			v := m.app.Views.For(policy.Caller{Subject: person})
			other := &reader{view: v, tenant: p.TenantOfCaller(v.Caller)}
			if p.Apart(other.tenant, r.Custodian) && (r.Offer == nil || r.Offer.To != other.tenant) {
				continue // They had it before it was handed over, and their box cannot move it.
			}
			other.desk = other.has(domain.RoleDutyOfficer) || other.has(domain.RoleCountyOfficer)
			if standIn, away := m.strays.standIns[person.User.String()]; away {
				for _, next := range m.strays.staff[standIn] {
					if other.ownTurn(f).Group != "" && p.MovesOn(next, def, r) {
						standIns = append(standIns, next.User)
					}
				}
				absent = append(absent, other)
				continue
			}
			if other.ownTurn(f).Group != "" && lookup.See(p, person, def, r).Sight > domain.SightNone {
				return nil
			}
			people = append(people, other)
		}
	}
	if len(standIns) > 0 {
		return standIns
	}
	tests := nearness(f, m.strays.liesAtEmptyDesk(r))
	if keepers := nearest(people, tests); len(keepers) > 0 {
		return keepers
	}
	return nearest(absent, tests) // Only they may read a restricted matter.
}

// nearest returns the people who pass the first test that any of them passes.
func nearest(people []*reader, tests []func(*reader) bool) []envelope.RecordID {
	for _, isNear := range tests {
		var keepers []envelope.RecordID
		for _, other := range people {
			if isNear(other) {
				keepers = append(keepers, other.view.Caller.User)
			}
		}
		if len(keepers) > 0 {
			return keepers
		}
	}
	return nil
}

// nearness lists the tests for a stray's keepers, the best first.
func nearness(f lookup.Found, atEmptyDesk bool) []func(*reader) bool {
	moves := func(m *reader) bool {
		return m.can(f, func(s *domain.Step) bool {
			changes := s.To != "" || s.Holder == domain.HolderTo || len(s.Start) > 0
			return s.Effect == domain.Resume || s.Effect == domain.Move && changes && s.To != domain.StateConverted
		})
	}
	has := func(effects ...domain.Effect) func(*reader) bool {
		return func(m *reader) bool {
			return m.can(f, func(s *domain.Step) bool { return slices.Contains(effects, s.Effect) })
		}
	}
	if f.Record.Offer != nil {
		return []func(*reader) bool{has(domain.TakeOver), has(domain.WithdrawOffer)}
	}
	return []func(*reader) bool{
		func(m *reader) bool { return m.holds(f) && moves(m) },
		func(m *reader) bool { return (m.desk || slices.Contains(m.specialties(), f.Def.ID)) && moves(m) },
		func(m *reader) bool { return m.has(domain.RoleLeader) && moves(m) },
		// Leaders cannot accept a report, but they can get the desk staffed. Its reporter could only withdraw it.
		func(m *reader) bool { return atEmptyDesk && m.has(domain.RoleLeader) && has(domain.Move)(m) },
		moves,
		has(domain.OfferTo, domain.Recall),
		has(domain.Move, domain.Amend),
	}
}

// can reports whether the reader's roles have a step of some sort on a matter.
func (m *reader) can(f lookup.Found, fits func(*domain.Step) bool) bool {
	for i := range f.Def.Steps {
		if step := &f.Def.Steps[i]; fits(step) && matter.Offers(m.view.Policy, m.view.Caller, f.Def, step, f.Record) {
			return true
		}
	}
	return false
}

// stray returns the row of a stray that falls to the reader. There is none while a clock runs that will move the matter by itself.
func (m *reader) stray(f lookup.Found) (row view.InboxRow, err error) {
	r := f.Record
	if !m.keepsStray(r) {
		return row, nil
	}
	if r.Offer != nil && r.Offer.To == m.tenant {
		return view.InboxRow{Group: view.GroupSign, Action: m.byEffect(f, domain.TakeOver)}, nil
	}
	clocks, err := m.view.Clocks(f.Def, r)
	if slices.ContainsFunc(clocks, func(c api.Clock) bool {
		rule, _ := f.Def.Clock(c.ID)
		return rule.Then != "" && c.State != "stopped" && c.DueAt > m.view.Now
	}) {
		return row, nil
	}
	row = view.InboxRow{Group: view.GroupHandle, Action: m.open("继续办理", "Continue"), Fill: m.fillTurn}
	switch {
	case r.Offer != nil:
		row.Progress = m.view.Say("对方无人能接收", "Nobody there can take it over")
	case policy.IsClosed(m.view.Policy, r.Holder):
		row.Progress = m.view.Say("单位已撤销", "Its unit is closed")
	case m.has(domain.RoleLeader) && m.strays.liesAtEmptyDesk(r):
		row.Progress = m.view.Say("值班室无人，请安排值班员", "The desk is empty. Find a duty officer.")
	case !m.holds(f) && slices.ContainsFunc(m.strays.staff[r.Holder], m.standsInFor):
		row.Progress = m.view.Say("替同事办理", "For a colleague")
	case !m.holds(f):
		row.Progress = m.view.Say("无人接手", "Nobody has it")
	}
	return row, err
}

func (m *reader) standsInFor(person domain.Subject) bool {
	return m.strays.standIns[person.User.String()] == m.view.Caller.User.String()
}

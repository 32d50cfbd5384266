package protection

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Access is what somebody may learn of a report, as far as they see the matter at all.
type Access struct {
	Reporter bool // all that is recorded of who reported it
	Contact  bool // the reporter's name and number
	Number   bool // the number alone
	RingBack bool // They may fetch the number, which is logged.
	Words    bool // what the reporter told, in place of the desk's wording
	// Author is set for whoever typed the report. They read its fields, and what others added only as Words allows.
	Author    bool
	Emergency bool // They attend an emergency, and get its place and the danger.
	Mentioned bool
}

var everything = Access{Reporter: true, Contact: true, Number: true, Words: true}

// AccessOf decides what a caller may learn of a matter. The box itself learns everything, and so does anybody of what nobody reported.
func (b *Rules) AccessOf(c policy.Caller, r *domain.Record) Access {
	if c.User.IsZero() || !IsReport(r) {
		return everything
	}
	return b.accessTo(c, r)
}

func (b *Rules) accessTo(c policy.Caller, r *domain.Record) (a Access) {
	p := b.ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if !known {
		return a
	}
	author := c.User == firstReport(r).CreatedBy
	// The readers of an accusation were chosen one by one, by somebody who knew whom it accuses.
	a.Mentioned = !policy.Knows(def, r, c.User) && b.howMentioned(r, c.User) != nobody
	switch {
	case a.Mentioned:
	case c.AnswersDataRequest || b.isCentreOf(p, c, r) || hasLegalDuty(p, c, def, r) || b.keptFromUpgrade(p, c, def, r):
		return everything
	default:
		c := c
		if c.OnShift() && b.mentionsUnitOf(r, c.User) {
			c = c.OffShift()
		}
		a.Words = slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return isDesk(g.Role, r) || sawItself(p, g, r) })
		a.Contact = slices.ContainsFunc(contactsGiven(p, c, r), func(*domain.Entry) bool { return status.IsOpen(def, r) })
		a.RingBack = c.OnShift()
	}
	emergency := b.emergencyOf(p, c, r, a.Mentioned)
	a.Emergency = emergency != nil
	a.Number = a.Contact || a.Emergency && !a.Mentioned && (c.OnShift() || c.Responds || worksOn(p, c, emergency))
	if author {
		a.Author, a.Reporter, a.Contact, a.Number = true, true, true, true
	}
	return a
}

// ReadsWords reports whether the access gives the words that the report began with.
func (a Access) ReadsWords() bool { return a.Words || a.Author }

// ReadsAll reports whether nothing of a report's texts and people is withheld.
func (a Access) ReadsAll(r *domain.Record) bool { return a.Reporter || a.Words && isObservation(r) }

// Reads reports whether the access gives anything of a field of a report. The wording stands in for the title and the story.
func (a Access) Reads(r *domain.Record, path string) bool {
	switch {
	case a.Reporter || path == domain.FieldTitle || records.IsStory(path):
		return true
	case Identifies(r, path):
		own := !strings.HasPrefix(path, "people/")
		return own && (a.Contact && strings.HasSuffix(path, "name") || a.Number && strings.HasSuffix(path, "phone"))
	}
	return a.Words || !HoldsWords(r, path) || a.Emergency && (path == FieldPlace || path == fieldPoint)
}

// RingsBack reports whether a field is a reporter's number that the caller may fetch.
func (a Access) RingsBack(path string) bool {
	return a.RingBack && (path == FieldPhone || strings.HasPrefix(path, "petitioners/") && strings.HasSuffix(path, "/phone"))
}

// isDesk reports whether a role takes in reports of a matter's kind, and words them for others.
func isDesk(role string, r *domain.Record) bool {
	kind := r.Definition.ID
	return role == domain.RoleDutyOfficer || role == domain.RoleLeader || role == domain.RoleCountyOfficer ||
		role == domain.RolePetitionOfficer && kind == records.KindPetition ||
		role == domain.RoleJusticeOfficer && (kind == records.KindMediation || kind == records.KindLegalAid)
}

// ByDesk reports whether a step on a matter was taken in a role of its desk, or by the unit that registered it for itself.
func ByDesk(by envelope.Actor, r *domain.Record) bool {
	return isDesk(by.Role, r) || !by.User.IsZero() && by == r.Author() && r.Steps[0].Step == "register"
}

// AsDesk returns the caller with only those roles. A wording and a release count by the role in which they were written.
func AsDesk(c policy.Caller, r *domain.Record) policy.Caller {
	c.Grants = slices.DeleteFunc(slices.Clone(c.Grants), func(g domain.Grant) bool { return !ByDesk(c.Actor(g), r) })
	return c
}

// isCentre reports whether somebody is a regular duty officer of a tenant, its county officer, or its centre's director.
func isCentre(p *policy.Policy, user envelope.RecordID, tenant string) bool {
	account := p.Accounts[user]
	return account != nil && (p.Directs(user) == tenant || slices.ContainsFunc(account.Grants, func(g domain.Grant) bool {
		return (g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleCountyOfficer) && p.TenantOf(g.Organisation) == tenant
	}))
}

// isCentreOf reports whether the caller belongs to a centre that has or had a matter. If nobody of the custodian's centre
// may read it, a leader takes their place.
func (b *Rules) isCentreOf(p *policy.Policy, c policy.Caller, r *domain.Record) bool {
	account := p.Accounts[c.User]
	if account == nil {
		return false
	}
	if isCentre(p, c.User, account.Tenant) {
		return involves(p, r, account.Tenant)
	}
	if !policy.HasRole(c.Grants, domain.RoleLeader) || !p.WorksAt(c.User.String(), r.Custodian) {
		return false
	}
	t, err := b.reportText(r)
	return err == nil && !t.leavesDesk(false)
}

// hasLegalDuty reports whether the caller cannot do their part in a matter without knowing the person.
func hasLegalDuty(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	c, user := c.OffShift(), c.User.String()
	units := []string{r.Holder}
	if def.ID == records.KindPetition {
		for _, e := range records.StandingSteps(r) { // The unit that wrote the opinion still has to print and serve it.
			if slices.Contains(e.Changed, "reply") {
				units = []string{r.Holder, e.Actor.Organisation}
			}
		}
	}
	handles := slices.Contains(r.List(domain.FieldAssigned), user) || slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return g.Organisation != r.Custodian && !p.Liaises(g) && slices.Contains(units, g.Organisation)
	})
	switch {
	case def.Family == domain.FamilyMediation: // Its parties are not reporters.
		return true
	case def.ID == records.KindPetition:
		reviews := strings.Contains(r.State, "review") && r.Custodian != p.TenantOf(r.Reporter) && p.Runs(c, r.Custodian)
		return handles || reviews || policy.HasRole(c.Grants, domain.RolePetitionOfficer) || r.Text("proxy") == user ||
			slices.Contains(r.List(domain.FieldResponsible), user)
	case def.ID == records.KindLegalAid:
		return handles || policy.HasRole(c.Grants, domain.RoleJusticeOfficer) || policy.HasRole(c.Grants, domain.RoleCountyOfficer)
	}
	return false
}

// sawItself reports whether a grant is for the unit whose staff reported what they saw, or for one above or below it.
func sawItself(p *policy.Policy, g domain.Grant, r *domain.Record) bool {
	return isObservation(r) && (domain.Within(p, r.Reporter, g.Organisation) ||
		r.Reporter != p.TenantOf(r.Reporter) && domain.Within(p, g.Organisation, r.Reporter))
}

// Working returns the offices and accounts that work on a matter, without its custodian.
func Working(r *domain.Record) []string {
	all := append([]string{r.Holder}, r.List(domain.FieldAssigned)...)
	for _, help := range r.Assists {
		if !help.Done {
			all = append(all, help.Organisation)
		}
	}
	return slices.DeleteFunc(all, func(target string) bool { return target == r.Custodian })
}

// workingAs returns those of Working to which the caller belongs by their own roles.
func workingAs(p *policy.Policy, c policy.Caller, r *domain.Record) []string {
	return slices.DeleteFunc(Working(r), func(target string) bool {
		return !slices.ContainsFunc(c.OffShift().Actors(), func(a envelope.Actor) bool { return isAddressed(p, r, a, target) })
	})
}

func worksOn(p *policy.Policy, c policy.Caller, r *domain.Record) bool {
	return len(workingAs(p, c, r)) > 0
}

// contactsGiven returns the releases of the reporter to a unit for which the caller works on a matter now. Nobody's own one counts.
func contactsGiven(p *policy.Policy, c policy.Caller, r *domain.Record) (given []*domain.Entry) {
	entries := r.Appended
	if source := sourceOf(r); source != nil {
		entries = slices.Concat(source.Appended, entries)
	}
	for i := range entries {
		e := &entries[i]
		if marks.Of(*e) != marks.Released || !ByDesk(e.Actor, r) || e.Actor.User == c.User {
			continue
		}
		for _, mine := range workingAs(p, c, r) {
			if slices.ContainsFunc(records.SentTo(e), func(to string) bool { return mine == to || domain.Within(p, mine, to) }) {
				given = append(given, e)
			}
		}
	}
	return given
}

// keptFromUpgrade reports whether the caller's unit still works on a matter whose reporter and words it got from an earlier release.
// That release gave them with every call, and with a report from outside when the desk released them.
func (b *Rules) keptFromUpgrade(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	if r.CreatedAt >= b.upgradedAt || !status.IsOpen(def, r) {
		return false
	}
	if records.FromOutside(firstReport(r)) {
		return slices.ContainsFunc(contactsGiven(p, c, r), func(e *domain.Entry) bool { return e.At < b.upgradedAt })
	}
	return slices.ContainsFunc(workingAs(p, c, r), func(target string) bool {
		for _, e := range slices.Backward(records.AllEntries(r)) {
			if e.Target == target || slices.Contains(records.SentTo(&e), target) {
				return e.At < b.upgradedAt
			}
		}
		return sourceOf(r) != nil // It has had the successor from the start.
	})
}

// emergencyOf returns the open emergency that a report is or was merged into, if the caller is on its team. Otherwise it is nil.
// For the desk a cry that still rings is one already. Neither a unit nor somebody mentioned opens a report by making it one.
func (b *Rules) emergencyOf(p *policy.Policy, c policy.Caller, r *domain.Record, mentioned bool) *domain.Record {
	if c.Responds {
		return r
	}
	r, err := status.Lead(r, b.ledger.Record)
	if err != nil {
		return nil
	}
	def, known := p.Definition(r.Definition)
	if !known || !status.IsOpen(def, r) {
		return nil
	}
	urgent := false
	for _, e := range records.StandingSteps(r) {
		if slices.Contains(e.Changed, records.FieldUrgency) {
			urgent = records.IsEmergency(r) && !(mentioned && e.Actor.User == c.User) &&
				(e.Effect == domain.Create || e.Actor.Role == domain.RoleBox || isDesk(e.Actor.Role, r))
		}
	}
	if (urgent || p.Runs(c, r.Custodian) && b.cries(r)) && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam {
		return r
	}
	return nil
}

// AccessAt is AccessOf for an account, or for somebody at a unit whom the report does not mention.
func (b *Rules) AccessAt(target string, r *domain.Record) Access {
	p := b.ledger.Policy.Load()
	if id, err := envelope.ParseRecordID(target); err == nil && p.Accounts[id] != nil {
		return b.AccessOf(policy.Caller{Subject: domain.Subject{User: id, Grants: p.Accounts[id].Grants}}, r)
	}
	g := domain.Grant{Role: domain.RoleStationOfficer, Organisation: target}
	if p.TenantOf(target) == target {
		if g.Role = domain.RoleDutyOfficer; involves(p, r, target) { // The matter is with its centre.
			return everything
		}
	}
	anybody := domain.Subject{User: envelope.RecordID{1}, Grants: []domain.Grant{g}}
	return b.AccessOf(policy.Caller{Subject: anybody}, r)
}

// KnowsReporter reports whether somebody would know who reported an accusation if they were named as its reader.
func (b *Rules) KnowsReporter(s domain.Subject, def *domain.Definition, r *domain.Record) bool {
	p := b.ledger.Policy.Load()
	return policy.HasRole(s.Grants, domain.RoleLeader) || isCentre(p, s.User, p.Accounts[s.User].Tenant) ||
		hasLegalDuty(p, policy.Caller{Subject: s}, def, r)
}

// HidesAuthor reports whether the caller may not learn which colleague reported a matter. The desk only takes reports down.
func (b *Rules) HidesAuthor(c policy.Caller, r *domain.Record) bool {
	if !IsReport(r) || r.CreatedBy.IsZero() || r.CreatedBy == c.User || isDesk(r.Author().Role, r) {
		return false
	}
	return b.AccessOf(c, r).Mentioned
}

package complaint

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// readersOf returns the accounts that may read one record of a complaint that accuses somebody.
func (c *Complaint) readersOf(m *member) []string {
	accused := c.accusedFor(m)
	if m.accuses() {
		return slices.DeleteFunc(slices.Clone(m.named), accused)
	}
	barred := func(account string) bool { return accused(account) || !c.readsBare(m, account) }
	readers := slices.DeleteFunc(slices.Clone(c.named), barred)
	late := domain.Accuses(m.def, m.asMeant)
	if late {
		readers = slices.DeleteFunc(append(readers, domain.Named(m.def, m.asMeant)...), accused)
	}
	switch {
	case c.unasked || c.unreadable: // While this box does not know who is accused, it could be any handler.
	case m.record.Merged():
		readers = append(readers, c.readersOfDuplicate(m, readers, barred)...)
	default:
		if !late {
			readers = append(readers, slices.DeleteFunc(c.handlers(m.record), barred)...)
		}
		readers = append(readers, c.standIns(m, readers, barred)...)
	}
	slices.Sort(readers)
	return slices.Compact(readers)
}

// accusedFor returns the test of whether an account counts as accused for one record.
func (c *Complaint) accusedFor(m *member) func(account string) bool {
	dated := m.record.Protected(&domain.Protection{Began: c.began(m)})
	return func(account string) bool { return c.accused.Involves(c.policy, dated, account) }
}

// began returns domain.Protection.Began for one record.
func (c *Complaint) began(m *member) int64 {
	if m.accuses() {
		return 0
	}
	for range c.members {
		source, _ := records.Origin(m.record)
		if c.byID[source] == nil {
			break
		}
		m = c.byID[source]
	}
	return m.record.CreatedAt
}

// readersOfDuplicate returns who reads a merged record that has no reader at its custodian: the readers of the one that it was
// merged into. When that has ended and the duplicate's reporter still waits for an answer, somebody must be able to give one.
func (c *Complaint) readersOfDuplicate(m *member, readers []string, barred func(string) bool) []string {
	if slices.ContainsFunc(readers, func(account string) bool { return c.policy.WorksAt(account, m.record.Custodian) }) {
		return nil
	}
	leads := c.leadsOf(m)
	lead := leads[len(leads)-1]
	if lead.record.Merged() {
		return nil
	}
	added := slices.DeleteFunc(c.readersOf(lead), barred)
	if !status.IsOpen(lead.def, lead.record) && awaitsAnswer(m.record, lead.def, lead.record) {
		added = append(added, c.firstAble(m, domain.Note, slices.Concat(readers, added), barred, m.record.Custodian)...)
	}
	return added
}

// awaitsAnswer reports whether an outsider follows a duplicate, and has neither shared the result of its lead nor got an own one.
func awaitsAnswer(duplicate *domain.Record, def *domain.Definition, lead *domain.Record) bool {
	followed := duplicate.Open["followed"] == true || records.FromOutside(duplicate) && duplicate.Has("external_number")
	decided := func(e domain.Entry) bool {
		state := marks.AnswerOf(e).State
		return (state == marks.AnswerSent || state == marks.AnswerDeclined) &&
			!slices.ContainsFunc(lead.Steps, func(s domain.Entry) bool { return s.Step == "reopen" && s.At > e.At })
	}
	shared := func(e domain.Entry) bool {
		return status.PhaseOf(def, e.To).Over() && marks.AnswerOf(e).Shared && decided(e)
	}
	return followed && !duplicate.Erased && !lead.Erased &&
		!slices.ContainsFunc(duplicate.Appended, decided) && !slices.ContainsFunc(lead.Steps, shared)
}

// namedFor returns the named readers of an accusation. Nobody can be named on a duplicate any more, so those of the accusation
// that it was merged into read it too. If it does not say whom it accuses, the rule for naming a next reader applies:
// they read it only when none of its own readers is left, and only if it does not mention them.
func (c *Complaint) namedFor(box Box, m *member) (named []string, err error) {
	named = slices.Clone(domain.Named(m.def, m.record))
	reads := func(account string) bool {
		return c.policy.Works(account) && !c.accused.Involves(c.policy, m.record, account)
	}
	unasked := !m.record.Has(domain.FieldAccused)
	if c.unreadable || !m.record.Merged() || unasked && slices.ContainsFunc(named, reads) {
		return named, nil
	}
	mentions := func(string) bool { return false }
	if unasked {
		if mentions, err = box.ReportMayAccuse(m.record); err != nil {
			return nil, err
		}
	}
	for _, m := range c.leadsOf(m)[1:] {
		if !m.accuses() {
			break
		}
		for _, account := range domain.Named(m.def, m.record) {
			if !slices.Contains(named, account) && !mentions(account) {
				named = append(named, account)
			}
		}
	}
	return named, nil
}

// readsBare reports whether an account reads all of a record by the record's own rules. Inheriting gives nobody more than that.
func (c *Complaint) readsBare(m *member, account string) bool {
	id, err := envelope.ParseRecordID(account)
	a := c.policy.Accounts[id]
	return err == nil && a != nil &&
		domain.SightOf(c.policy, domain.Subject{User: id, Grants: a.Grants}, m.def, m.record) == domain.SightTeam
}

// handlers returns those to whom a record is assigned, and those who have worked on it for the office that has it now.
func (c *Complaint) handlers(r *domain.Record) []string {
	var out []string
	if _, converted := records.Successor(r); !converted {
		out = slices.Clone(r.List(domain.FieldAssigned))
	}
	for i := range r.Steps {
		if e := &r.Steps[i]; e.Effect == domain.Move && !e.Actor.User.IsZero() && c.policy.WorksAt(e.Actor.User.String(), r.Holder) {
			out = append(out, e.Actor.User.String())
		}
	}
	return out
}

// standInRoles are asked in this order, so that a matter goes to as few and as specialised people as possible.
var standInRoles = []string{domain.RolePetitionOfficer, domain.RoleJusticeOfficer, domain.RoleMediator, domain.RoleDutyOfficer,
	domain.RoleStationOfficer, domain.RoleVillageCadre, domain.RoleCountyOfficer, domain.RoleLeader}

// standIns returns who else must read a record that waits for work, where it lies or else at its custodian.
// An open offer keeps a record from ending, so one that has no reader at its addressee also needs somebody to withdraw it.
// So does an open request for help, more time or a pause, which needs somebody to answer it.
func (c *Complaint) standIns(m *member, readers []string, barred func(string) bool) []string {
	r := m.record
	switch {
	case len(m.undecided) > 0:
		return c.firstAble(m, domain.Adopt, readers, barred, r.Custodian)
	case r.Erased || !status.IsOpen(m.def, r):
		return nil
	}
	added := c.firstAble(m, domain.Move, readers, barred, r.Holder, r.Custodian)
	if c.unhandled(m) { // Only a leader can find somebody else.
		added = append(added, slices.DeleteFunc(c.leadersAt(r.Custodian), barred)...)
	}
	if r.Offer != nil && !c.policy.OfferReaches(r, readers) {
		added = append(added, c.firstAble(m, domain.WithdrawOffer, slices.Concat(readers, added), barred, r.Custodian)...)
	}
	if len(r.Asked) > 0 {
		added = append(added, c.firstAble(m, domain.Refuse, slices.Concat(readers, added), barred, r.Custodian)...)
	}
	for _, help := range r.Assists {
		if !help.Done {
			added = append(added, c.firstAble(m, domain.AssistDone, slices.Concat(readers, added), barred, help.Organisation)...)
		}
	}
	return added
}

// unhandled reports whether an open record of an accusing complaint has people who could move it on, and all are accused or away.
func (c *Complaint) unhandled(m *member) bool {
	r := m.record
	if m.accuses() || r.Erased || r.Merged() || !status.IsOpen(m.def, r) {
		return false
	}
	anybody, accused := false, c.accusedFor(m)
	for _, office := range slices.Compact([]string{r.Holder, r.Custodian}) {
		for _, accounts := range c.ableAt(m, office, domain.Move) {
			if anybody = true; slices.ContainsFunc(accounts, func(account string) bool { return !accused(account) && c.away[account] == "" }) {
				return false
			}
		}
	}
	return anybody
}

func (c *Complaint) leadersAt(tenant string) (leaders []string) {
	for id, account := range c.policy.Accounts {
		if policy.HasRole(account.Grants, domain.RoleLeader) && account.Username != records.BreakGlassUser &&
			c.policy.WorksAt(id.String(), tenant) {
			leaders = append(leaders, id.String())
		}
	}
	return leaders
}

// firstAble returns the holders of the first role that can take a step with an effect, at the first place that has any.
// There are none if one of them reads the record already. People who are away count only if nobody else is able.
func (c *Complaint) firstAble(m *member, effect domain.Effect, readers []string, barred func(string) bool, places ...string) []string {
	// Moving a matter on needs those whose job it is. Any reader who is able can do the rest, such as deciding on a late step.
	anyRole := effect != domain.Move || m.record.State == domain.StateConverted
	places = slices.Compact(places)
	for _, presentOnly := range slices.Compact([]bool{len(c.away) > 0, false}) {
		for _, place := range places {
			able := c.ableAt(m, place, effect)
			for role, accounts := range able {
				able[role] = slices.DeleteFunc(accounts, func(account string) bool { return presentOnly && c.away[account] != "" })
			}
			if added, served := c.firstRole(able, anyRole, readers, barred); served {
				return added
			}
		}
	}
	return nil
}

// firstRole picks among the able people of one place, and reports whether the place has anybody for the work.
// The stand-in of a reader comes before the other holders of a role.
func (c *Complaint) firstRole(able map[string][]string, anyRole bool, readers []string, barred func(string) bool) ([]string, bool) {
	reads := func(account string) bool { return slices.Contains(readers, account) }
	for _, role := range standInRoles {
		if anyRole && slices.ContainsFunc(able[role], reads) {
			return nil, true
		}
	}
	for _, role := range standInRoles {
		if slices.ContainsFunc(able[role], reads) {
			return nil, true
		}
		accounts := slices.DeleteFunc(able[role], barred)
		for _, reader := range readers {
			if standIn := c.away[reader]; slices.Contains(accounts, standIn) {
				return []string{standIn}, true
			}
		}
		if len(accounts) > 0 {
			return accounts, true
		}
	}
	return nil, false
}

// ableAt returns, by role, the active accounts of an office that may take a step with an effect on a record.
func (c *Complaint) ableAt(m *member, office string, effect domain.Effect) map[string][]string {
	var steps []*domain.Step
	for i := range m.def.Steps {
		step := &m.def.Steps[i]
		if step.Effect == effect && (m.record.Suspended || domain.StepFits(m.def, step, m.record)) && (effect != domain.Move || step.To != "") {
			steps = append(steps, step)
		}
	}
	able := map[string][]string{}
	for id, account := range c.policy.Accounts {
		for _, g := range account.Grants {
			actor := envelope.Actor{User: id, Organisation: g.Organisation, Role: g.Role}
			may := func(step *domain.Step) bool { return c.policy.MayStep(actor, m.def, step, m.record) }
			if account.Active() && account.Username != records.BreakGlassUser && domain.IsOffice(c.policy, actor, office) &&
				slices.ContainsFunc(steps, may) {
				able[g.Role] = append(able[g.Role], id.String())
			}
		}
	}
	return able
}

// leadsOf returns a member and those into which it was merged, as far as this box has them.
func (c *Complaint) leadsOf(m *member) (leads []*member) {
	chain, _ := status.Follow(m.record, status.MergedInto, func(id envelope.RecordID) (*domain.Record, error) { // It cannot fail.
		if next := c.byID[id]; next != nil {
			return next.record, nil
		}
		return nil, nil
	})
	for _, r := range chain {
		leads = append(leads, c.byID[r.ID])
	}
	return leads
}

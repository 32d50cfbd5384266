package protection

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Bars reports whether a grant gives its holder nothing of a report that mentions them, or of an alarm about it. That holds until
// the desk sends it to them. In an emergency only a name or a title keeps the desk out: 老王落水了 must not stop a clerk called 王.
// An accusation has its named readers instead.
func (b *Rules) Bars(user envelope.RecordID, g domain.Grant, def *domain.Definition, r *domain.Record) bool {
	if def.ID == records.KindAlarm {
		return b.isAbout(r, func(def *domain.Definition, r *domain.Record) bool {
			return b.Bars(user, g, def, r) || b.isAccused(user, def, r)
		})
	}
	p := b.ledger.Policy.Load()
	if !IsReport(r) || p.Accounts[user] == nil || user == firstReport(r).CreatedBy || domain.Accuses(def, r) ||
		!involves(p, r, p.Accounts[user].Tenant) {
		return false
	}
	how := b.howMentioned(r, user)
	if how == nobody && g.Shift != "" && b.mentionsUnitOf(r, user) {
		how = barePost
	}
	if how == nobody || wasSent(p, r, envelope.Actor{User: user, Organisation: g.Organisation, Role: g.Role}) {
		return false
	}
	return how >= address || !isDesk(g.Role, r) || !status.Runs(def, r) && !b.cries(r)
}

// IsDiscreet reports whether a report stays off the screens that anybody may see, because it mentions somebody. No emergency does.
// In doubt it stays off.
func (b *Rules) IsDiscreet(def *domain.Definition, r *domain.Record) bool {
	if !IsReport(r) || status.Runs(def, r) {
		return false
	}
	t, err := b.reportText(r)
	isMeant := func(h holder) bool { return t.speaksOf(h.account) != nobody }
	return (err != nil || slices.ContainsFunc(t.mentions, func(m mention) bool { return slices.ContainsFunc(m.holders, isMeant) })) &&
		!b.cries(r)
}

// RingsOpenly reports whether such a screen may show an alarm.
func (b *Rules) RingsOpenly(alarm *domain.Record) bool { return !b.isAbout(alarm, b.IsDiscreet) }

// isAbout reports whether an alarm is about a matter that passes a test, or that cannot be read.
func (b *Rules) isAbout(alarm *domain.Record, test func(*domain.Definition, *domain.Record) bool) bool {
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	if err != nil {
		return false // It is about no matter.
	}
	r, err := b.ledger.Record(id)
	if err != nil {
		return !errors.Is(err, errs.ErrNotFound)
	}
	def, known := b.ledger.Policy.Load().Definition(r.Definition)
	return known && def.ID != records.KindAlarm && test(def, r)
}

// isAccused reports whether an accusation is about somebody, or may be while nobody has said whom it accuses. In doubt it is.
func (b *Rules) isAccused(user envelope.RecordID, def *domain.Definition, r *domain.Record) bool {
	if !domain.Accuses(def, r) || policy.Knows(def, r, user) {
		return false
	}
	accused, err := b.lookup.AccusedOf(r)
	if err != nil || len(accused) > 0 {
		return err != nil || accused.Involves(b.ledger.Policy.Load(), r, user.String())
	}
	mayAccuse, err := b.ReportMayAccuse(r)
	return err != nil || mayAccuse(user.String())
}

// involves reports whether a tenant has a matter, had it, is offered it, or works on it.
func involves(p *policy.Policy, r *domain.Record, tenant string) bool {
	return tenant == r.Custodian || tenant == p.TenantOf(r.Holder) || slices.Contains(r.Houses(p), tenant)
}

// recipients returns the offices and accounts that were given a matter or told of it.
func recipients(r *domain.Record) []string {
	all := slices.Concat([]string{r.Holder}, r.List(domain.FieldAssigned), r.List(domain.FieldResponsible))
	for _, e := range records.StandingSteps(r) {
		all = append(all, e.Target)
	}
	for _, help := range r.Assists {
		all = append(all, help.Organisation)
	}
	for _, told := range r.Copies {
		all = append(all, told.Target)
	}
	return slices.DeleteFunc(all, func(target string) bool { return target == "" || target == r.Custodian })
}

func wasSent(p *policy.Policy, r *domain.Record, a envelope.Actor) bool {
	return slices.ContainsFunc(recipients(r), func(target string) bool { return isAddressed(p, r, a, target) })
}

// isAddressed reports whether what goes to an office or an account is for an actor. The custodian's own office is no addressee.
func isAddressed(p *policy.Policy, r *domain.Record, a envelope.Actor, target string) bool {
	return target == a.User.String() || domain.IsOffice(p, a, target) ||
		domain.Within(p, target, a.Organisation) && !domain.Within(p, r.Custodian, a.Organisation)
}

// cries reports whether an alarm of danger stands over a matter or one of its duplicates. One that cannot be read opens nothing.
func (b *Rules) cries(r *domain.Record) bool {
	about := append(records.Duplicates(r), r.ID)
	for alarm, err := range b.lookup.Alarms([]string{r.Custodian}, "", records.RankCry) {
		if err == nil && slices.ContainsFunc(about, func(id envelope.RecordID) bool { return id.String() == alarm.Text("source") }) {
			return true
		}
	}
	return false
}

// helpingSteps send help, or tell what somebody knows.
var helpingSteps = []string{"accept", "dispatch", "assist", "told", records.StepNote, records.StepAttach}

// BarsStep is Bars for one step. Whoever sees a report that mentions them, in a role of its desk, can send help and add to it.
// They decide nothing else about it, unless it was given to their own office.
func (b *Rules) BarsStep(user envelope.RecordID, g domain.Grant, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	if b.Bars(user, g, def, r) {
		return true
	}
	p := b.ledger.Policy.Load()
	if !IsReport(r) || !isDesk(g.Role, r) || p.Accounts[user] == nil || user == firstReport(r).CreatedBy || domain.Accuses(def, r) ||
		step.Effect == domain.Receipt || records.WithUnit(r) && p.TenantOf(r.Holder) == r.Holder {
		return false
	}
	sendsHelp := slices.Contains(helpingSteps, step.ID) && (step.Holder != domain.HolderTo || !records.WithUnit(r))
	return !sendsHelp && b.howMentioned(r, user) != nobody
}

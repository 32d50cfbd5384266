package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// The name, telephone and words of an outside reporter stay with the desk. No list of words can tell
// whether a complaint is about the village that handles it, so a person releases them.

// keepsReporters reports whether a role reads the reporters of a kind without a release.
func keepsReporters(role, kind string) bool {
	return role == domain.RoleDutyOfficer || role == domain.RoleLeader || role == domain.RoleCountyOfficer ||
		role == domain.RolePetitionOfficer && kind == records.KindPetition ||
		role == domain.RoleJusticeOfficer && (kind == records.KindMediation || kind == "legal_aid")
}

// KeepsReporter reports whether the caller belongs to the desk that may release a matter's reporter. A shift does not make them.
func KeepsReporter(c Caller, r *domain.Record) bool {
	return slices.ContainsFunc(c.OffShift().Grants, func(g domain.Grant) bool { return keepsReporters(g.Role, r.Definition.ID) })
}

// ActsAsKeeper reports whether a step on a matter was taken in a role of that desk.
func ActsAsKeeper(a envelope.Actor, r *domain.Record) bool {
	return keepsReporters(a.Role, r.Definition.ID)
}

// AsKeeper returns the caller with only the roles of that desk. A release and a wording count by the role in which they were written.
func AsKeeper(c Caller, r *domain.Record) Caller {
	c = c.OffShift()
	c.Grants = slices.DeleteFunc(slices.Clone(c.Grants), func(g domain.Grant) bool { return !keepsReporters(g.Role, r.Definition.ID) })
	return c
}

// ReleasedTo returns the offices and accounts to which the desk released a matter's reporter, here or on its source.
func ReleasedTo(r *domain.Record) (targets []string) {
	if source := domain.ProtectionOf(r).Source; source != nil {
		targets = ReleasedTo(source)
	}
	for i := range r.Appended {
		if e := &r.Appended[i]; marks.Of(*e) == marks.Released && keepsReporters(e.Actor.Role, r.Definition.ID) {
			targets = append(targets, records.SentTo(e)...)
		}
	}
	return targets
}

// WithholdsReporter reports whether the caller may not learn who reported a matter.
func (p *Policy) WithholdsReporter(c Caller, r *domain.Record) bool {
	if c.User.IsZero() || !records.HasOutsideReporter(r) || KeepsReporter(c, r) {
		return false
	}
	def, known := p.Definition(r.Definition)
	if known && records.Mediates(def, r) && domain.SightOf(p, c.Subject, def, r) == domain.SightTeam {
		return false
	}
	return !p.IsAmong(c.OffShift(), ReleasedTo(r))
}

// IsAmong reports whether the caller is one of some accounts, or works within one of some offices.
func (p *Policy) IsAmong(c Caller, targets []string) bool {
	return slices.ContainsFunc(targets, func(target string) bool {
		return target == c.User.String() ||
			slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return domain.Within(p, g.Organisation, target) })
	})
}

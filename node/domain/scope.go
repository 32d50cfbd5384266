package domain

import (
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Tree is the rules with every organisation listed, which a filter needs to
// name all that lie below one. Organisations is ranged over.
type Tree interface {
	Rules
	Organisations(yield func(code string) bool)
}

// Scope is SightOf as a filter over an index: it takes a record that has,
// for one of its clauses, one term of every set. An empty scope takes none.
type Scope [][][]string

// Holds applies the filter to the terms of one record.
func (s Scope) Holds(terms []string) bool {
	has := func(t string) bool { return slices.Contains(terms, t) }
	return slices.ContainsFunc(s, func(clause [][]string) bool {
		return !slices.ContainsFunc(clause, func(set []string) bool { return !slices.ContainsFunc(set, has) })
	})
}

// The first letter of a term says which part of a record it names.
const (
	termCustodian  = "c"
	termHolder     = "h"
	termPast       = "p" // organisation that it was sent to before
	termCreator    = "u"
	termReporter   = "r"
	termAssist     = "s"
	termCopy       = "k"
	termAssigned   = "a"
	termCommittee  = "m"
	termAwaited    = "q" // committee that has yet to name a mediator
	termOffered    = "o"
	termFamily     = "f"
	termUnlimited  = "x0"
	termRestricted = "x1"
	termAccuses    = "x2"
	termNamed      = "n" // of whom it is seen, where it accuses somebody
	termSent       = "d" // desk that passed it on
	termReader     = "v" // role that reads a register's entry,
	termKeeper     = "w" // and one that changes it
	termShared     = "y" // role that reads it in the whole county
)

// ScopeTerms are all that SightOf reads of a record. They name the
// organisations as they stand in the record: where these lie in the tree is
// a matter of the asker's filter, so that moving an organisation changes no
// record.
func ScopeTerms(def *Definition, r *Record) []string {
	r = r.withoutUndone().withPresentTeam()
	out := []string{termFamily + string(def.Family), termUnlimited, termCustodian + r.Custodian, termHolder + r.Holder,
		termCreator + r.CreatedBy.String(), termReporter + r.Reporter}
	switch {
	case Accuses(def, r):
		out[1] = termAccuses
		for _, a := range Named(def, r) {
			out = append(out, termNamed+a)
		}
	case Restricted(def, r):
		out[1] = termRestricted
	}
	for _, e := range r.Steps {
		if e.Target != "" {
			out = append(out, termPast+e.Target)
		}
		if e.passedOn() {
			out = append(out, termSent+e.Actor.Role+"@"+e.Actor.Organisation)
		}
	}
	for _, org := range helpers(r) {
		out = append(out, termAssist+org)
	}
	for _, c := range r.Copies {
		out = append(out, termCopy+c.Target)
	}
	for _, a := range r.List(FieldAssigned) {
		out = append(out, termAssigned+a)
	}
	if m := r.Text(FieldCommittee); m != "" {
		out = append(out, termCommittee+m)
		if awaitsMediator(r) {
			out = append(out, termAwaited+m)
		}
	}
	if r.Offer != nil {
		out = append(out, termOffered+r.Offer.To)
	}
	out = append(out, responseTerms(def)...)
	out = append(out, aidTerms(def, r)...)
	out = append(out, entryTerms(def, r)...)
	slices.Sort(out)
	return slices.Compact(out)
}

// ScopeOf gives the filter of the records of which the subject has at least
// that sight. For every record, ScopeOf(t, s, at).Holds(ScopeTerms(def, r))
// is SightOf(t, s, def, r) >= at. But the filter also holds the matters that mention
// the subject, so check each hit with SightOf.
func ScopeOf(t Tree, s Subject, at Sight) Scope {
	var out Scope
	for i, g := range asDirector(t, s) {
		if g.Role == RoleBox || g.Role == RoleTechnician {
			continue
		}
		first := len(out)
		if !s.User.IsZero() && !slices.Contains(adminRoles, g.Role) {
			out = append(out, [][]string{{termAccuses}, {termNamed + s.User.String()}})
		}
		out = append(out, entryClauses(t, g, at)...)
		a := newAsker(t, s.User, g)
		out = append(out, aidClauses(t, a)...)
		for _, family := range slices.Sorted(maps.Keys(sightRules)) {
			for _, rule := range sightRules[family][g.Role] {
				if rule.sight >= at {
					out = append(out, a.clauses(family, rule, at)...)
				}
			}
		}
		out[first:].bar(t, s.User, g)
		if i == len(s.Grants) {
			var families []string
			for _, family := range directed {
				families = append(families, termFamily+string(family))
			}
			out[first:].narrow(families)
		}
	}
	return out
}

// asker is an actor with the organisations that its bonds reach.
type asker struct {
	envelope.Actor
	office string   // see worksFor
	below  []string // itself and all below it
	upward []string // itself and all above it
}

func newAsker(t Tree, user envelope.RecordID, g Grant) *asker {
	a := &asker{Actor: envelope.Actor{User: user, Organisation: g.Organisation, Role: g.Role}}
	a.office = worksFor(t, a.Actor)
	if g.Organisation == "" {
		return a
	}
	a.below = []string{g.Organisation}
	for org := range t.Organisations {
		if org != g.Organisation && Within(t, org, g.Organisation) {
			a.below = append(a.below, org)
		}
	}
	slices.Sort(a.below)
	a.upward = upward(t, g.Organisation)
	return a
}

// offices are those that the asker works for.
func (a *asker) offices() (out []string) {
	for _, org := range []string{a.Organisation, a.office} {
		if org != "" {
			out = append(out, org)
		}
	}
	return out
}

// clauses of a rule: for matters open to all who have its bonds, and for
// restricted ones, where the team alone has, and followers their summary.
func (a *asker) clauses(family Family, rule sightRule, at Sight) Scope {
	team := teamBonds(a.Role, family)
	if at <= SightSummary {
		team = append(team, followers...)
	}
	base := [][]string{{termFamily + string(family)}}
	if !slices.Contains(rule.bonds, anybody) {
		base = append(base, a.terms(rule.bonds))
	}
	var out Scope
	for _, clause := range [][][]string{
		append(slices.Clone(base), []string{termUnlimited}),
		append(slices.Clone(base), []string{termRestricted}, a.terms(team)),
	} {
		if !slices.ContainsFunc(clause, func(set []string) bool { return len(set) == 0 }) {
			out = append(out, clause)
		}
	}
	return out
}

// terms are those of which a record must have one for one of the bonds.
func (a *asker) terms(bonds []bond) []string {
	var out []string
	add := func(prefix string, values ...string) {
		for _, v := range values {
			out = append(out, prefix+v)
		}
	}
	for _, b := range bonds {
		switch b {
		case inside:
			add(termCustodian, a.office)
		case above:
			add(termCustodian, slices.DeleteFunc(slices.Clone(a.below), func(o string) bool { return o == a.Organisation })...)
		case desk:
			add(termHolder, a.Organisation)
		case own:
			if !a.User.IsZero() {
				add(termCreator, a.User.String())
			}
		case reporter:
			add(termReporter, a.below...)
		case turn:
			add(termHolder, a.below...)
		case holder:
			add(termHolder, a.below...)
			add(termPast, a.below...)
		case assist:
			add(termAssist, a.offices()...)
		case copied:
			add(termCopy, append(a.offices(), a.User.String())...)
		case reached:
			add(termCopy, append(a.offices(), a.User.String())...)
			add(termCopy, a.upward...)
		case assigned:
			add(termAssigned, a.User.String())
		case register:
			add(termCommittee, a.below...)
		case awaited:
			add(termAwaited, a.below...)
		case offered:
			add(termOffered, a.office)
		case post:
			if a.office != a.Organisation {
				add(termHolder, a.Organisation)
			}
		case sent:
			for _, role := range deskmates(a.Role) {
				add(termSent, role+"@"+a.Organisation)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

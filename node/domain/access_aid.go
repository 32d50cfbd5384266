package domain

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Legal aid is of the family of events, but it is the justice office's work. That office reads every application of its tenant.
// The county's legal aid centre reads those that were passed to it, restricted ones included.

const (
	kindAid = "legal_aid"
	// levelAid is the level of the kind from which this sight is also enough to take a step. Earlier releases fold the older versions.
	levelAid = 4

	termAid       = "l0"
	termAidPassed = "l1"
)

func aidPassed(r *Record) bool { return r.State == "passed" || r.State == "granted" }

func decidesAid(role string) bool { return role == RoleJusticeOfficer || role == RoleCountyOfficer }

// sightOfAid is what a grant sees of an application beyond what events allow.
func sightOfAid(rules Rules, g Grant, def *Definition, r *Record) Sight {
	if def.ID != kindAid || !decidesAid(g.Role) || Accuses(def, r) {
		return SightNone
	}
	switch office := worksFor(rules, envelope.Actor{Organisation: g.Organisation, Role: g.Role}); {
	case office == "":
	case office == r.Custodian && g.Role == RoleJusticeOfficer, office != r.Custodian && aidPassed(r) && Within(rules, r.Custodian, office):
		return SightTeam
	}
	return SightNone
}

// aidTerms and aidClauses are sightOfAid as a filter.
func aidTerms(def *Definition, r *Record) []string {
	switch {
	case def.ID != kindAid || Accuses(def, r):
		return nil
	case aidPassed(r):
		return []string{termAid, termAidPassed}
	}
	return []string{termAid}
}

func aidClauses(t Tree, a *asker) (out Scope) {
	if a.office == "" || !decidesAid(a.Role) {
		return nil
	}
	if a.Role == RoleJusticeOfficer {
		out = append(out, [][]string{{termAid}, {termCustodian + a.office}})
	}
	if below := newAsker(t, a.User, Grant{Role: a.Role, Organisation: a.office}).terms([]bond{above}); len(below) > 0 {
		out = append(out, [][]string{{termAidPassed}, below})
	}
	return out
}

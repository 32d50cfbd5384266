package status

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Filed reports whether a case is one for the archive.
func Filed(def *domain.Definition, r *domain.Record) bool {
	return PhaseOf(def, r.State).Final() && def.Family == domain.FamilyMediation && !r.Merged() && !r.Erased && (def.Level < 4 || !Void(r)) &&
		!domain.Restricted(def, r)
}

// InArchive reports whether a tenant was given the content of a filed case.
func InArchive(def *domain.Definition, r *domain.Record, tenant string) bool {
	return r.Custodian != tenant && Filed(def, r) && slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Effect == domain.GrantContent && e.Target == tenant
	})
}

// ArchiveTerms are those by which the archive of a tenant finds a case.
func ArchiveTerms(def *domain.Definition, r *domain.Record, tenant string) []string {
	if !InArchive(def, r, tenant) {
		return nil
	}
	return []string{archiveTerm(r.Custodian)}
}

// ArchiveScope is the filter of the cases that tenants gave to the archive.
func ArchiveScope(custodians []string) domain.Scope {
	terms := make([]string, len(custodians))
	for i, c := range custodians {
		terms[i] = archiveTerm(c)
	}
	return domain.Scope{{terms}}
}

// archiveTerm is none that domain.ScopeTerms gives.
func archiveTerm(custodian string) string { return "archive:" + custodian }

package view

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// ReadsArchive reports whether the caller may search the county's archive.
func (v *Viewer) ReadsArchive() (bool, error) { return v.Box.ViewHooks.ReadsArchive(v) }

// Lends reports whether a case is in the archive, of a township that is still in
// the county.
func (v *Viewer) Lends(def *domain.Definition, r *domain.Record) bool {
	m := v.Policy.Members
	return m != nil && records.InArchive(def, r, m.County) && slices.Contains(v.Policy.MemberTenants(), r.Custodian)
}

package policy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// NextVersion returns a version of a kind that is above all that were ever adopted.
func (p *Policy) NextVersion(kind string) (next uint32) {
	for ref := range p.Definitions {
		if ref.ID == kind {
			next = max(next, ref.Version)
		}
	}
	return next + 1
}

// electKind decides which version of a kind new records follow: the highest. A township that changed a shipped kind while it
// was alone keeps that version for its old matters, but does not bring it upon the county that it joins.
func (p *Policy) electKind(kind string) {
	var refs []envelope.DefinitionRef
	for ref := range p.Definitions {
		if ref.ID == kind {
			refs = append(refs, ref)
		}
	}
	counts := func(ref envelope.DefinitionRef) int {
		if p.Members == nil || p.adoptedBy[ref] == p.Members.County || strings.Contains(kind, "/") {
			return 1
		}
		if _, shipped := p.Box.Embedded.ByRef(ref); shipped {
			return 1
		}
		return 0
	}
	p.Current[kind] = slices.MaxFunc(refs, func(a, b envelope.DefinitionRef) int {
		return cmp.Or(cmp.Compare(counts(a), counts(b)), cmp.Compare(a.Version, b.Version), slices.Compare(a.Hash[:], b.Hash[:]))
	})
}

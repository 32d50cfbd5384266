package policy

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// compareSiblings puts organisations in the order in which their records were created, which for an import is that of its rows.
// It looks at the records alone, so the order is the same on every box.
func compareSiblings(a, b *Organisation) int {
	return cmp.Or(cmp.Compare(a.createdAt, b.createdAt), a.createdBy.Compare(b.createdBy), cmp.Compare(a.Code, b.Code))
}

// Compare orders organisations for people: each stands before what lies below it, and siblings stand as they were created.
// Codes that name no organisation come first, in their own order. What is stored or hashed is ordered by code instead.
func (p *Policy) Compare(a, b string) int {
	return cmp.Or(slices.CompareFunc(p.pathTo(a), p.pathTo(b), compareSiblings), cmp.Compare(a, b))
}

// Ordered lists the codes of all organisations in the order of Compare.
func (p *Policy) Ordered() []string { return slices.SortedFunc(maps.Keys(p.ByCode), p.Compare) }

// pathTo lists the organisations from the top of the tree down to one.
func (p *Policy) pathTo(code string) []*Organisation {
	path := make([]*Organisation, 0, MaxTree)
	for o := p.ByCode[code]; o != nil && len(path) < MaxTree; o = p.ByCode[o.listedUnder()] {
		path = append(path, o)
	}
	slices.Reverse(path)
	return path
}

// listedUnder is an organisation's parent. A merged one hangs below its successor, but keeps the place in lists that it had.
func (o *Organisation) listedUnder() string {
	parent := o.Parent
	for _, e := range slices.Backward(o.renamings) { // It has moved on if its successor was merged too.
		if former := records.Text(e.Was["parent"]); former != "" && parent == o.closure.successor {
			return former
		} else if former != "" {
			parent = former
		}
	}
	return o.Parent
}

// childrenByCode is for choices that take the first that fits, which every release must make alike.
func (p *Policy) childrenByCode(parent string) []string {
	return slices.Sorted(slices.Values(p.children[parent]))
}

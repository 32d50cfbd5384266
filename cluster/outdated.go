package cluster

import (
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// outdated reports whether a box is older than the previous release. Such a member keeps its line, its seat and its USB files,
// because its work and its own upgrade travel that way. It gets no further seat, and no such box comes in.
func outdated(box envelope.Member) bool { return box.MaxLevel < envelope.BaselineLevel }

// OutdatedError names a box that must be upgraded first.
type OutdatedError struct{ Organisation string }

func (e *OutdatedError) Error() string {
	return fmt.Sprintf("cluster: the box of %s must be upgraded first", e.Organisation)
}

// Outdated returns the other members whose release is older than the baseline, as far as this box has heard.
func (m *Member) Outdated() (boxes []envelope.Member) {
	for _, member := range m.order.Members() {
		if member.Standing == order.Active && member.Box.Origin() != m.Self() && outdated(member.Box) {
			boxes = append(boxes, member.Box)
		}
	}
	return boxes
}

func (m *Member) refuseOutdated(origin envelope.Hash) error {
	for _, box := range m.Outdated() {
		if box.Origin() == origin {
			return &OutdatedError{Organisation: box.Organisation}
		}
	}
	return nil
}

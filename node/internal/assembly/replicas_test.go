package assembly

import (
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// TestBuddy: what the county's box alone would have is spread over the other
// members, and stays where it is when one of them goes.
func TestBuddy(t *testing.T) {
	t.Parallel()
	m := &policy.Membership{}
	for _, name := range []string{"county", "a", "b", "c"} {
		m.Boxes = append(m.Boxes, policy.MemberBox{Origin: envelope.Sum([]byte(name))})
	}
	county, gone := m.Boxes[0].Origin, m.Boxes[3].Origin
	less := &policy.Membership{Boxes: append([]policy.MemberBox{}, m.Boxes...)}
	less.Boxes[3].Removed = true
	others := func(box envelope.Hash) bool { return box != county }
	share := map[envelope.Hash]int{}
	for i := range byte(120) {
		file := envelope.Sum([]byte{i})
		first, then := m.Buddy(file, others), less.Buddy(file, others)
		share[first]++
		if first != gone && then != first || then == gone || then.IsZero() {
			t.Errorf("file %d moves from %s to %s", i, first, then)
		}
	}
	for _, b := range m.Boxes[1:] {
		if share[b.Origin] < 20 || share[county] > 0 {
			t.Errorf("shares: %v", share)
		}
	}
	if alone := (&policy.Membership{Boxes: m.Boxes[:1]}).Buddy(gone, others); !alone.IsZero() {
		t.Errorf("a county of one box has a buddy: %s", alone)
	}
}

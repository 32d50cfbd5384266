//go:build linux

package lossyfs

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope/frame"
)

// The logs tell a write that a power cut ended from damage by its missing sectors.
func TestACutLeavesAGroupWholeOrProvablyUnfinished(t *testing.T) {
	for _, short := range []bool{false, true} {
		const cuts = 5000
		r, torn, writes := rand.New(rand.NewPCG(1, 0)), 0, 0
		for range cuts {
			d := newDisk()
			n := d.make(false)
			n.resize(2 * page)
			d.sync(n)
			d.faults.short = short
			at, group := r.IntN(page), append(bytes.Repeat([]byte{1}, 200+r.IntN(3000)), frame.EndMark[:]...)
			for done := 0; done < len(group); writes++ {
				size, errno := d.write(n, int64(at+done), group[done:])
				if done += size; errno != 0 {
					t.Fatal(errno)
				}
			}
			n.cutData(r, 0.7)
			if left := n.data[at : at+len(group)]; !bytes.Equal(left, group) && !frame.Unfinished(left, int64(at), false) {
				torn++
			}
		}
		if torn > 0 || short != (writes > cuts) {
			t.Errorf("short writes %t: %d of %d groups look damaged, after %d writes", short, torn, cuts, writes)
		}
	}
}

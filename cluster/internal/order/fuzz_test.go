package order

import (
	"maps"
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// FuzzStep: whatever bytes reach the log, a box neither stops nor changes
// for what nobody signed.
func FuzzStep(f *testing.F) {
	at := envelope.Index{Cluster: cluster, Generation: 1}
	for _, c := range []*envelope.Command{
		town.span(town.ops(1, 1, 3, envelope.Hash{}, "a")), town.decision(at, "key", "body"), seat.standby(at, countyCode, town.origin),
		seat.remove(at, town.origin, true, envelope.Continuation{Incarnation: 1}), authority.recovery(at, town.origin, 3),
		{Kind: envelope.CommandCheckpoint, Checkpoint: &envelope.Checkpoint{Index: 1, Digest: []byte{1}}}, {Kind: envelope.CommandEmpty},
	} {
		b, err := envelope.EncodeCommand(c)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
	}
	rows := sync.OnceValue(func() map[string][]byte { return peopled(&testing.T{}).mem.rows })
	f.Fuzz(func(t *testing.T, b []byte) {
		c := &county{t: t, mem: newMemory(), index: 20}
		c.mem.rows = maps.Clone(rows())
		c.open()
		out, err := c.try(b)
		if err != nil || out.Answer.Kind == 0 {
			t.Fatalf("%x: %+v %v", b, out.Answer, err)
		}
	})
}

package cluster

import (
	"bytes"
	"context"
	"io"
	"net"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
	"github.com/fengqiao/fengqiao/cluster/internal/relay"
)

// message is a message as it is on the line.
func message(t testing.TB, v any) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := pki.Send(&b, v); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// told has a member hear something on a stream, to the end.
func told(said []byte, hear func(net.Conn)) {
	near, far := net.Pipe()
	go io.Copy(io.Discard, near)
	go func() {
		near.Write(said)
		near.Close()
	}()
	hear(far)
	far.Close()
}

// FuzzFollow: whatever a box gives as pieces of the county's history, nothing
// has an effect but what the county agreed on, and the next one brings the rest.
func FuzzFollow(f *testing.F) {
	s := newScript(f)
	s.write(30)
	leader := s.node()
	leader.apply(s.log)
	to := leader.history.At()
	p, behind, err := leader.piece(&wish{}, history.Position{})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(message(f, p))
	few := p.Records[:3]
	f.Add(message(f, piece{Records: few, Behind: leader.history.Next(nil)}))
	f.Add(message(f, piece{Records: p.Records[1:], Behind: behind}))
	f.Add(message(f, piece{Elsewhere: true}))
	f.Fuzz(func(t *testing.T, said []byte) {
		again := newScript(t)
		n := again.node()
		told(said, func(conn net.Conn) { _ = n.follow(context.Background(), conn, to) })
		near, far := net.Pipe()
		go leader.tell(envelope.Hash{}, far)
		if err := n.follow(context.Background(), near, to); err != nil {
			t.Fatal(err)
		}
		near.Close()
		n.equal(leader)
	})
}

// FuzzRelay: whatever a neighbour tells, what is kept was said by the box that
// it names, and comes in when another tells it.
func FuzzRelay(f *testing.F) {
	s := newScript(f)
	r := s.say(3, "邻镇的事")
	life := relay.Life{Origin: r.Origin, Incarnation: 1}
	tell := func(r *envelope.Range) []byte {
		command, err := envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandRange, Range: r})
		if err != nil {
			f.Fatal(err)
		}
		return message(f, relayed{Lives: []relay.Life{life}, Command: command})
	}
	whole := tell(r)
	f.Add(whole)
	f.Add(tell(&envelope.Range{Origin: r.Origin, Incarnation: 1, First: 1, Ops: r.Ops[:2], Signature: r.Signature}))
	f.Add(message(f, relayed{Lives: make([]relay.Life, 3)}))
	f.Fuzz(func(t *testing.T, said []byte) {
		n := newScript(t).node()
		n.apply(s.log)
		n.o.Self.Member.PublicKey = append([]byte{envelope.Ed25519}, make([]byte, 32)...) // a neighbour
		var err error
		if n.courier, err = newCourier(n.Member, t.TempDir()); err != nil {
			t.Fatal(err)
		}
		for _, b := range [][]byte{said, whole} {
			told(b, func(conn net.Conn) { n.courier.serve(r.Origin, conn) })
		}
		if head := n.courier.knows(life); head != (relay.Head{Seq: 3, Hash: r.Head().Hash}) {
			t.Fatalf("it keeps %+v", head)
		}
	})
}

package engine

import (
	"bytes"
	"context"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/internal/raftstore"
)

// The defects of hashicorp/raft v1.8.0, each with a test that fails without
// its remedy. The group is a, which is real, and b and c, which the test
// plays. Issue 661 is in raftstore.

// actor is a peer that a test plays: raft's transport and a script.
type actor struct {
	*raft.NetworkTransport
	name string
	stop chan struct{}

	mu     sync.Mutex
	script script
	got    []any
}

type script func(command any) (response any, err error)

func (g *group) actor(name string, s script) *actor {
	a := &actor{name: name, stop: make(chan struct{}), script: s}
	a.NetworkTransport = raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: g.net.listen(name), MaxPool: 3, Timeout: rpcTimeout, Logger: logger(g.member("a").log()),
	})
	go func() {
		for {
			select {
			case rpc := <-a.Consumer():
				if rpc.Reader != nil {
					io.Copy(io.Discard, rpc.Reader)
				}
				rpc.Respond(a.answer(rpc.Command))
			case <-a.stop:
				return
			}
		}
	}()
	return a
}

func (a *actor) answer(command any) (any, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.got = append(a.got, command)
	response, err := a.script(command)
	switch r := response.(type) { // a vote counts under its giver's name
	case *raft.RequestVoteResponse:
		r.RPCHeader = a.header()
	case *raft.RequestPreVoteResponse:
		r.RPCHeader = a.header()
	}
	return response, err
}

func (a *actor) play(s script) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.script = s
}

// received gives the requests that match.
func received[R any](a *actor, match func(R) bool) (out []R) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, c := range a.got {
		if r, ok := c.(R); ok && match(r) {
			out = append(out, r)
		}
	}
	return out
}

func (a *actor) close() {
	close(a.stop)
	a.NetworkTransport.Close()
	a.CloseStreams()
}

func (a *actor) header() raft.RPCHeader {
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(a.name + "/0"), Addr: []byte(a.name)}
}

// append sends entries to a as the leader of a term.
func (a *actor) append(t *testing.T, term uint64, prev Position, commit uint64, entries ...*raft.Log) raft.AppendEntriesResponse {
	t.Helper()
	var resp raft.AppendEntriesResponse
	err := a.AppendEntries("a/0", "a", &raft.AppendEntriesRequest{
		//lint:ignore SA1019 members of the release in the field read it
		RPCHeader: a.header(), Term: term, Leader: []byte(a.name),
		PrevLogEntry: prev.Index, PrevLogTerm: prev.Term, Entries: entries, LeaderCommitIndex: commit,
	}, &resp)
	if err != nil {
		t.Fatal(err)
	}
	return resp
}

// install offers a the state of m as the leader of a term.
func (a *actor) install(t *testing.T, term uint64, m *manifest) (raft.InstallSnapshotResponse, error) {
	t.Helper()
	var resp raft.InstallSnapshotResponse
	b := m.encode()
	err := a.InstallSnapshot("a/0", "a", &raft.InstallSnapshotRequest{
		RPCHeader: a.header(), SnapshotVersion: raft.SnapshotVersionMax, Term: term, Leader: []byte(a.name),
		LastLogIndex: m.Index, LastLogTerm: m.Term, Configuration: m.Configuration.Data, ConfigurationIndex: m.Configuration.Index,
		Size: int64(len(b)),
	}, &resp, bytes.NewReader(b))
	return resp, err
}

// obedient grants everything in terms up to last, and takes data or not.
func obedient(last uint64, data bool) script {
	return func(command any) (any, error) {
		switch req := command.(type) {
		case *raft.AppendEntriesRequest:
			if !data && len(req.Entries) > 0 {
				return nil, errors.New("cut")
			}
			return &raft.AppendEntriesResponse{Term: req.Term, Success: req.Term <= last}, nil
		case *raft.RequestVoteRequest:
			return &raft.RequestVoteResponse{Term: req.Term, Granted: req.Term <= last}, nil
		case *raft.RequestPreVoteRequest:
			return &raft.RequestPreVoteResponse{Term: req.Term, Granted: req.Term <= last}, nil
		}
		return nil, errors.New("not in the script")
	}
}

// stage opens a as the leader of term 2 with one command agreed at base.
func stage(t *testing.T, g *group) (a *member, b, c *actor, base Position) {
	t.Helper()
	a = g.member("a")
	b, c = g.actor("b", obedient(2, true)), g.actor("c", obedient(2, true))
	o := a.options()
	s, err := raftstore.Open(filepath.Join(o.Dir, fileName), raftstore.Options{ServerID: string(o.ServerID), New: true})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.Seed(1, 1, three()), s.Close()); err != nil {
		t.Fatal(err)
	}
	a.open()
	g.leader()
	index := g.propose("base")
	return a, b, c, Position{Index: index, Term: 2}
}

func three() []byte {
	var c raft.Configuration
	for _, name := range []string{"a", "b", "c"} {
		c.Servers = append(c.Servers, raft.Server{ID: ServerID(name + "/0"), Address: Address(name)})
	}
	return raft.EncodeConfiguration(c)
}

func (m *member) entry(t *testing.T, index uint64) *raft.Log {
	t.Helper()
	l := new(raft.Log)
	if err := m.e.log.read(index, l); err != nil {
		t.Fatal(err)
	}
	return l
}

// TestHeartbeatHasNoFastPath (issue 695): b leads term 3 and its first
// heartbeat reaches a while that waits for something to do. With the fast
// path a takes the next command as the leader it is no more, in b's term.
func TestHeartbeatHasNoFastPath(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		a, b, c, base := stage(t, g)
		defer b.close()
		defer c.close()
		b.append(t, 3, Position{}, 0)
		future := a.e.raft.Load().Apply([]byte("of a"), time.Second)
		time.Sleep(50 * time.Millisecond)
		resp := b.append(t, 3, base, base.Index+1, &raft.Log{Index: base.Index + 1, Term: 3, Type: raft.LogCommand, Data: []byte("of b")})
		time.Sleep(time.Second)
		if got := a.entry(t, base.Index+1); !resp.Success || string(got.Data) != "of b" {
			t.Errorf("b had %q agreed at %d (%v), a keeps %q", "of b", got.Index, resp.Success, got.Data)
		}
		if err := future.Error(); !errors.Is(err, raft.ErrNotLeader) {
			t.Errorf("a's own: %v", err)
		}
		g.close()
	})
}

// leaderState is the state of a leader at index, as a manifest whose chunks
// a can fetch.
func leaderState(t *testing.T, g *group, at Position) *manifest {
	t.Helper()
	sm := newTestMachine(t, "b")
	sm.state.Meta = Meta{Position: at, Configuration: Configuration{Index: 1, Data: three()}}
	sm.state.Commands[2] = "of the snapshot"
	snap, err := sm.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	m, err := newManifest(snap, "b/0")
	if err != nil {
		t.Fatal(err)
	}
	chunk := make([]byte, snap.Size)
	if _, err := snap.Data.ReadAt(chunk, 0); err != nil || len(m.chunks) != 1 {
		t.Fatal(err)
	}
	a := g.member("a")
	a.mu.Lock()
	defer a.mu.Unlock()
	a.served[m.chunks[0]] = chunk
	return m
}

// accept offers a snapshot until a takes it.
func (a *actor) accept(t *testing.T, term uint64, m *manifest) {
	t.Helper()
	for range 20 {
		if resp, err := a.install(t, term, m); err == nil && resp.Success {
			return
		}
		time.Sleep(time.Second)
	}
	t.Fatal("the snapshot was never taken")
}

// TestSnapshotOverADivergentTail (issue 697): a has entries that were never
// agreed, and b sends a snapshot that ends among them, or behind them. Then
// a must go on from it, without another start of the process.
func TestSnapshotOverADivergentTail(t *testing.T) {
	for _, ahead := range []uint64{1, 3, 10} {
		virtual(t, func(t *testing.T, g *group) {
			a, b, c, base := stage(t, g)
			defer b.close()
			defer c.close()
			b.play(obedient(2, false))
			c.play(obedient(2, false))
			for range 3 {
				ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
				a.e.Propose(ctx, []byte("never agreed"))
				cancel()
			}
			k := Position{Index: base.Index + ahead, Term: 3}
			b.accept(t, 3, leaderState(t, g, k))
			resp := b.append(t, 3, k, k.Index+1, &raft.Log{Index: k.Index + 1, Term: 3, Type: raft.LogCommand, Data: []byte("next")})
			if !resp.Success {
				t.Errorf("ahead by %d: a does not go on from the snapshot, it says its log ends at %d", ahead, resp.LastLog)
			}
			time.Sleep(time.Second)
			if got := a.sm.commands(); len(got) != 2 || got[0] != "of the snapshot" || got[1] != "next" {
				t.Errorf("ahead by %d: a keeps %q", ahead, got)
			}
			if s := a.e.Stats(); s.FirstLog != k.Index+1 {
				t.Errorf("ahead by %d: a's log begins at %d", ahead, s.FirstLog)
			}
			g.close()
		})
	}
}

// TestStaleEntriesAreNeverSentAsAgreed (issue 697): with a log that keeps
// the never agreed entries beside the snapshot, a sends them to c, who is
// behind, as soon as it leads again.
func TestStaleEntriesAreNeverSentAsAgreed(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		a, b, c, base := stage(t, g)
		defer b.close()
		defer c.close()
		b.play(obedient(2, false))
		c.play(obedient(2, false))
		for range 100 {
			ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
			a.e.Propose(ctx, []byte("never agreed"))
			cancel()
		}
		k := Position{Index: base.Index + 1000, Term: 3}
		b.accept(t, 3, leaderState(t, g, k))
		if !b.append(t, 3, k, k.Index+1, &raft.Log{Index: k.Index + 1, Term: 3, Type: raft.LogCommand, Data: []byte("next")}).Success {
			t.Error("a does not go on")
		}
		b.play(obedient(99, true))
		c.play(func(command any) (any, error) {
			if req, ok := command.(*raft.AppendEntriesRequest); ok && (req.PrevLogEntry > base.Index || len(req.Entries) > 0) {
				return &raft.AppendEntriesResponse{
					Term:           req.Term,
					LastLog:        base.Index,
					Success:        req.PrevLogEntry <= base.Index,
					NoRetryBackoff: true,
				}, nil
			}
			return obedient(99, true)(command)
		})
		time.Sleep(3 * time.Minute) // b says nothing more, a leads
		if !a.e.Leads() {
			t.Fatal("a does not lead")
		}
		stale := received(c, func(r *raft.AppendEntriesRequest) bool {
			return r.Term > 3 && len(r.Entries) > 0 && r.Entries[0].Index <= k.Index
		})
		for _, r := range stale {
			t.Errorf("%d entries from %d: %q, agreed to %d", len(r.Entries), r.Entries[0].Index, r.Entries[0].Data, r.LeaderCommitIndex)
		}
		if n := len(received(c, func(*raft.InstallSnapshotRequest) bool { return true })); n == 0 {
			t.Error("c got no snapshot")
		}
		g.close()
	})
}

// TestLateRepetitionOfASnapshot: it was under way for long, and a has
// acknowledged more since. Raft would go back to it and drop what may count
// as agreed.
func TestLateRepetitionOfASnapshot(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		a, b, c, base := stage(t, g)
		defer b.close()
		defer c.close()
		k := Position{Index: base.Index + 5, Term: 3}
		m := leaderState(t, g, k)
		b.accept(t, 3, m)
		acknowledged := &raft.Log{Index: k.Index + 1, Term: 3, Type: raft.LogCommand, Data: []byte("acknowledged")}
		if !b.append(t, 3, k, k.Index, acknowledged).Success {
			t.Fatal("not acknowledged")
		}
		b.accept(t, 3, m)
		b.accept(t, 3, leaderState(t, g, Position{Index: k.Index - 1, Term: 3}))
		if got := a.entry(t, k.Index+1); string(got.Data) != "acknowledged" {
			t.Errorf("a keeps %q", got.Data)
		}
		if resp := b.append(t, 3, Position{Index: k.Index + 1, Term: 3}, k.Index+1); !resp.Success || resp.LastLog != k.Index+1 {
			t.Errorf("%+v", resp)
		}
		if a.sm.restores.Load() != 1 {
			t.Errorf("restored %d times", a.sm.restores.Load())
		}
		g.close()
	})
}

// TestFirstAnswerIsLost: a's log begins behind a snapshot, and the leader says
// the first entries there again, or goes back to the beginning of its own log.
// Raft finds nothing that old at a, and would refuse both for ever.
func TestFirstAnswerIsLost(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		a, b, c, base := stage(t, g)
		defer b.close()
		defer c.close()
		k := Position{Index: base.Index + 5, Term: 3}
		b.accept(t, 3, leaderState(t, g, k))
		entry := func(index, term uint64) *raft.Log {
			return &raft.Log{Index: index, Term: term, Type: raft.LogCommand, Data: []byte(strconv.FormatUint(index, 10))}
		}
		next, later := entry(k.Index+1, 3), entry(k.Index+2, 3)
		var old []*raft.Log
		for i := uint64(1); i < k.Index; i++ {
			old = append(old, entry(i, 1))
		}
		for i, req := range [][]*raft.Log{
			{next},
			{next, later},
			old,
			append(slices.Clone(old), entry(k.Index, 3), next, later),
		} {
			after := Position{Index: req[0].Index - 1, Term: 3}
			if resp := b.append(t, 3, after, k.Index, req...); !resp.Success {
				t.Errorf("request %d is refused, the log ends at %d", i, resp.LastLog)
			}
		}
		if resp := b.append(t, 3, Position{Index: k.Index, Term: 2}, k.Index, next); resp.Success {
			t.Error("another history is taken")
		}
		if !b.append(t, 3, Position{Index: later.Index, Term: 3}, later.Index).Success {
			t.Error("the log does not go on")
		}
		time.Sleep(time.Second)
		if got := a.sm.commands(); !slices.Equal(got, []string{"of the snapshot", string(next.Data), string(later.Data)}) {
			t.Errorf("a keeps %q", got)
		}
		g.close()
	})
}

// TestSnapshotsWithoutEnd: a member that catches up with a busy leader takes any number of newer
// snapshots. When the same one keeps coming, it gives up and asks to join again.
func TestSnapshotsWithoutEnd(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		a, b, c, base := stage(t, g)
		defer b.close()
		defer c.close()
		var m *manifest
		for n := range uint64(maxRepeats + 1) {
			m = leaderState(t, g, Position{Index: base.Index + 1 + n, Term: 3})
			b.accept(t, 3, m)
			b.install(t, 3, m) // as if the answer was lost
		}
		select {
		case err := <-a.ended:
			t.Fatalf("gave up too early: %v", err)
		default:
		}
		for range maxRepeats - 1 {
			b.install(t, 3, m)
			time.Sleep(time.Second)
		}
		if err := a.must(t); !errors.Is(err, ErrRejoin) {
			t.Error(err)
		}
		g.close()
	})
}

// must gives why the engine ended.
func (m *member) must(t *testing.T) error {
	t.Helper()
	select {
	case err := <-m.ended:
		return err
	case <-time.After(10 * time.Minute):
		t.Fatal("the process goes on")
		return nil
	}
}

// hangingStore is a disk that hangs.
type hangingStore struct {
	store
	hang chan chan struct{}
}

func (h *hangingStore) StoreLogs(logs []*raft.Log) error {
	select {
	case release := <-h.hang:
		<-release
	default:
	}
	return h.store.StoreLogs(logs)
}

// TestHangingDiskEndsTheLeader (issue 503): it would send heartbeats for
// ever, and nobody else would lead.
func TestHangingDiskEndsTheLeader(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		hang := make(chan chan struct{}, 1)
		g.options = func(o *Options) {
			if o.ServerID == "a/0" {
				o.fault = func(s store) store { return &hangingStore{store: s, hang: hang} }
			}
		}
		g.found("a", "b", "c")
		release := make(chan struct{})
		time.Sleep(time.Minute)
		hang <- release
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, _, err := g.members["a"].e.Propose(ctx, []byte("x")); !errors.Is(err, ErrUnknown) {
			t.Error(err)
		}
		g.members["a"].must(t)
		if d := time.Since(began); d < maxWriting || d > maxWriting+2*time.Second {
			t.Errorf("ended after %v", d)
		}
		g.net.sever("a") // the process is gone
		a := g.members["a"].e
		g.members["a"].e = nil
		// A follower looks for silence at random intervals of up to two timeouts, so it notices within three.
		ended := time.Now()
		if g.leader(); time.Since(ended) > 3*heartbeatTimeout+time.Second {
			t.Errorf("a new leader after %v", time.Since(ended))
		}
		close(release)
		time.Sleep(time.Minute) // a process would not live to answer what waits
		if err := a.Close(); err != nil {
			t.Error(err)
		}
		g.net.sever()
		g.members["a"].open()
		g.end()
	})
}

// A member whose log is empty behind its state is sent the leader's first entries. Kept,
// they would leave a gap before those that follow its state.
func TestOldEntriesDoNotBeginAnEmptyLog(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		a, b, c, base := stage(t, g)
		defer b.close()
		defer c.close()
		k := Position{Index: base.Index + 5, Term: 3}
		b.accept(t, 3, leaderState(t, g, k))
		b.append(t, 3, Position{}, k.Index, &raft.Log{Index: 1, Term: 1, Type: raft.LogNoop})
		next := &raft.Log{Index: k.Index + 1, Term: 3, Type: raft.LogCommand, Data: []byte("next")}
		if !b.append(t, 3, k, k.Index, next).Success || string(a.entry(t, k.Index+1).Data) != "next" {
			t.Error("it does not go on")
		}
		g.close()
	})
}

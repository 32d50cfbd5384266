package engine

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/internal/raftstore"
)

// The rules of durable state machines, R1 to R13.

func command(index uint64, data string) *raft.Log {
	return &raft.Log{Index: index, Term: 9, Type: raft.LogCommand, Data: []byte(data)}
}

// TestR2AppliedEntriesAreSkipped: raft may hand over again what was applied;
// what goes backwards ends the process.
func TestR2AppliedEntriesAreSkipped(t *testing.T) {
	for _, backwards := range [][]uint64{{5, 4}, {5, 5}, {5, 0}} {
		virtual(t, func(t *testing.T, g *group) {
			g.found("a")
			a := g.members["a"]
			at := g.propose("x")
			results := a.e.machine.ApplyBatch(
				[]*raft.Log{command(at-1, "old"), command(at, "old"), command(at+1, "new"), command(at+3, "newer")},
			)
			if len(results) != 4 || results[0] != nil || results[1] != nil || results[2] != "did new" || results[3] != "did newer" {
				t.Errorf("%v", results)
			}
			done := make(chan struct{})
			go func() {
				defer close(done)
				a.e.machine.ApplyBatch([]*raft.Log{command(at+backwards[0], "a"), command(at+backwards[1], "b")})
				t.Error("went backwards")
			}()
			<-done
			a.must(t)
			if got := a.sm.commands(); !slices.Equal(got, []string{"x", "new", "newer"}) {
				t.Errorf("%q", got)
			}
			g.close()
		})
	}
}

// TestR1PlaceMovesWithState: a state machine that keeps its place apart is
// found out.
func TestR1PlaceMovesWithState(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		c := g.members["c"]
		c.close()
		c.wrap = func(sm StateMachine) StateMachine { return forgetful{sm} }
		c.open()
		for range MaxUnkept + 1 {
			g.propose("x")
		}
		if err := c.must(t); !strings.Contains(err.Error(), "stands at") {
			t.Error(err)
		}
		c.close()
		c.wrap = nil
		c.open()
		g.end()
	})
}

// TestEntriesThatWereNotKeptComeAgain: a state machine may answer before it
// keeps; what a crash takes from it the log still has, however short that is.
func TestEntriesThatWereNotKeptComeAgain(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.options = func(o *Options) { o.TrailingLogs = 3 }
		g.found("a", "b", "c")
		for _, m := range g.members {
			m.close()
			m.wrap = func(sm StateMachine) StateMachine { return &late{StateMachine: sm} }
			m.open()
		}
		for i := range 60 {
			g.propose(fmt.Sprint("x", i))
			if i%20 == 19 {
				g.leader().close()
			}
			for _, m := range g.members {
				if m.e == nil {
					m.open()
				}
			}
		}
		for _, m := range g.members {
			m.close()
			m.wrap = nil
			m.open()
		}
		g.end()
	})
}

// late keeps what it was given before the last few.
type late struct {
	StateMachine
	taken []Entry
}

func (l *late) Apply(batch []Entry) ([]any, error) {
	results := make([]any, len(batch))
	for i, e := range batch {
		results[i] = "did " + string(e.Command)
	}
	l.taken = append(l.taken, batch...)
	n := len(l.taken) - 8
	if n <= 0 {
		return results, nil
	}
	_, err := l.StateMachine.Apply(l.taken[:n])
	l.taken = l.taken[n:]
	return results, err
}

type forgetful struct{ StateMachine }

func (forgetful) Apply(batch []Entry) ([]any, error) { return make([]any, len(batch)), nil }

// TestR11FailedApplyEndsTheProcess, and after its next start the member is
// where the others are.
func TestR11FailedApplyEndsTheProcess(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		c := g.members["c"]
		broken := errors.New("disk")
		c.sm.set(func() { c.sm.fail = broken })
		at := g.propose("x")
		if err := c.must(t); !errors.Is(err, broken) {
			t.Error(err)
		}
		if err := c.e.Wait(t.Context(), at); !errors.Is(err, broken) || !errors.Is(err, ErrClosed) {
			t.Error(err)
		}
		c.close()
		c.sm.set(func() { c.sm.fail = nil })
		c.open()
		g.end()
	})
}

func (m *testMachine) set(f func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f()
}

func TestSlowApplyEndsTheProcess(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		c := g.members["c"]
		stall := make(chan struct{})
		c.sm.set(func() { c.sm.stall = stall })
		began := time.Now()
		g.propose("x")
		c.must(t)
		if d := time.Since(began); d < maxApplying || d > maxApplying+3*time.Second {
			t.Errorf("ended after %v", d)
		}
		c.sm.set(func() { c.sm.stall = nil })
		close(stall)
		c.close()
		c.open()
		g.end()
	})
}

// TestStandstillEndsTheProcess: entries are agreed, and whoever should apply
// them does something else.
func TestStandstillEndsTheProcess(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		c := g.members["c"]
		stall := make(chan struct{})
		absence := &absent{StateMachine: c.sm, stall: stall}
		c.close()
		c.wrap = func(StateMachine) StateMachine { return absence }
		c.open()
		absence.away.Store(true)
		began := time.Now()
		g.propose("x")
		c.must(t)
		if d := time.Since(began); d < maxStuck || d > maxStuck+2*commitTimeout+time.Second {
			t.Errorf("ended after %v", d)
		}
		close(stall)
		c.close()
		c.open()
		g.end()
	})
}

type absent struct {
	StateMachine
	away  atomic.Bool
	stall chan struct{}
}

func (a *absent) Applied() (Meta, error) {
	if a.away.Load() {
		<-a.stall
	}
	return a.StateMachine.Applied()
}

// behind makes c need a snapshot from a and b, of megabytes.
func (g *group) behind(megabytes int, names ...string) {
	g.t.Helper()
	g.options = func(o *Options) { o.TrailingLogs = 5 }
	g.found("a", "b")
	for _, name := range names {
		g.add(name, false)
	}
	g.settle(g.propose("seen by all"))
	g.net.sever(names...)
	for i := range 40 {
		g.propose(fmt.Sprint("missed ", i))
	}
	for _, name := range []string{"a", "b"} { // the log is cut when it is opened
		m := g.members[name]
		m.sm.set(func() { m.sm.padding = megabytes << 20 })
		m.close()
		m.open()
	}
	g.leader()
}

// TestR9SnapshotIsFetchedInPieces: over a line that breaks and through a
// kill no chunk is fetched twice, and the member works on meanwhile.
func TestR9SnapshotIsFetchedInPieces(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.behind(3, "c")
		c := g.members["c"]
		n := 0
		c.fetch = func([32]byte) error {
			if n++; n == 4 || n%3 == 0 {
				return errors.New("the line broke")
			}
			return nil
		}
		g.net.sever()
		g.until("three chunks are fetched", func() bool { return c.e.Stats().Incoming.Have >= 3 })
		if s := c.e.Stats(); s.Incoming.Total < 4 || s.Applied.Index > 20 {
			t.Errorf("%+v", s)
		}
		c.close()
		c.open()
		g.settle(g.propose("after"))
		if c.sm.restores.Load() != 1 {
			t.Errorf("restored %d times", c.sm.restores.Load())
		}
		for chunk, times := range c.loaded {
			if times != 1 {
				t.Errorf("chunk %x was fetched %d times", chunk[:4], times)
			}
		}
		if len(c.loaded) < 4 {
			t.Errorf("%d chunks were fetched", len(c.loaded))
		}
		if s := c.e.Stats(); s.Incoming != (Progress{}) {
			t.Errorf("%+v", s.Incoming)
		}
		if _, err := os.Stat(filepath.Join(g.dir, "c", chunksDir)); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("chunks are left: %v", err)
		}
		g.end()
	})
}

// TestR3R4OneSpoolServesAll: with the place of its own data, though more was
// applied since; testMachine compares. It is dropped when nobody comes.
func TestR3R4OneSpoolServesAll(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.behind(1, "c", "d")
		l := g.leader()
		g.net.sever("d")
		g.until("c has restored", func() bool { return g.members["c"].sm.restores.Load() > 0 })
		g.propose("since")
		g.propose("then")
		g.net.sever()
		g.settle(g.propose("after"))
		if d := g.members["d"].sm; d.restores.Load() != 1 || l.sm.spools.Load() != 1 {
			t.Errorf("%d spools, restored %d times", l.sm.spools.Load(), d.restores.Load())
		}
		var chunk [32]byte
		for chunk = range g.members["c"].loaded {
		}
		if b, err := l.e.Chunk(chunk); err != nil || len(b) == 0 {
			t.Error(err)
		}
		l.e.snapshots.mu.Lock()
		l.e.snapshots.spool.used = time.Now().Add(-spoolLife)
		l.e.snapshots.mu.Unlock()
		time.Sleep(2 * time.Second)
		if _, err := l.e.Chunk(chunk); !errors.Is(err, ErrNoChunk) {
			t.Error(err)
		}
		g.end()
	})
}

// TestSpoolIsMadeAgainWhenTheLogHasLeftIt: who restored it could not go on.
func TestSpoolIsMadeAgainWhenTheLogHasLeftIt(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.options = func(o *Options) { o.TrailingLogs = 5 }
		g.found("a")
		g.propose("first") // a leader may have applied nothing yet, and no log goes on from that
		a := g.members["a"]
		old, err := a.e.snapshots.spooled()
		if err != nil {
			t.Fatal(err)
		}
		at := g.propose("x")
		if same, err := a.e.snapshots.spooled(); err != nil || same != old {
			t.Error("made again without need")
		}
		if err := a.e.log.DeleteRange(1, at-1); err != nil {
			t.Fatal(err)
		}
		if fresh, err := a.e.snapshots.spooled(); err != nil || fresh.Index != at {
			t.Errorf("%+v, %v", fresh, err)
		}
		g.end()
	})
}

// TestOwnSnapshotCutsTheLog: it is metadata alone, and raft then cuts.
func TestOwnSnapshotCutsTheLog(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.options = func(o *Options) { o.TrailingLogs = 5 }
		g.found("a", "b")
		for i := range 30 {
			g.settle(g.propose(fmt.Sprint(i)))
		}
		a := g.members["a"]
		if err := a.e.raft.Load().Snapshot().Error(); err != nil {
			t.Fatal(err)
		}
		if s := a.e.Stats(); s.FirstLog != s.LastLog-4 || a.sm.spools.Load() != 0 {
			t.Errorf("%+v", s)
		}
		a.close()
		a.open()
		g.end()
	})
}

// TestFullDiskRefuses: nothing is proposed, nobody ends, and it goes on when
// there is room again.
func TestFullDiskRefuses(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		var full atomic.Bool
		g.options = func(o *Options) { o.fault = func(s store) store { return fullStore{s, &full} } }
		g.found("a")
		g.propose("before")
		full.Store(true)
		if _, _, err := g.members["a"].e.Propose(t.Context(), []byte("x")); !errors.Is(err, ErrFull) {
			t.Error(err)
		}
		time.Sleep(time.Minute)
		full.Store(false)
		g.propose("after")
		if got := g.members["a"].sm.commands(); !slices.Equal(got, []string{"before", "after"}) {
			t.Errorf("%q", got)
		}
		g.end()
	})
}

type fullStore struct {
	store
	full *atomic.Bool
}

func (f fullStore) StoreLogs(logs []*raft.Log) error {
	if f.full.Load() {
		return raftstore.ErrFull
	}
	return f.store.StoreLogs(logs)
}

func (f fullStore) SetUint64(key []byte, v uint64) error {
	if kept, err := f.store.GetUint64(key); f.full.Load() && (err != nil || kept != v) {
		return raftstore.ErrFull
	}
	return f.store.SetUint64(key, v)
}

// TestFullDiskMissesATerm: a member that cannot keep the term of a new leader
// is silent until it can, and nothing ends.
func TestFullDiskMissesATerm(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		var full atomic.Bool
		g.options = func(o *Options) {
			if o.ServerID == "a/0" {
				o.fault = func(s store) store { return fullStore{s, &full} }
			}
		}
		g.found("a", "b", "c")
		g.settle(g.propose("before"))
		full.Store(true)
		g.net.sever("a")
		time.Sleep(time.Minute)
		g.net.sever()
		time.Sleep(time.Minute)
		after := g.propose("after")
		if a := g.members["a"]; slices.Contains(a.sm.commands(), "after") {
			t.Error("it had room")
		}
		full.Store(false)
		g.settle(after)
		g.end()
	})
}

// TestFullDiskStops: who stops a member that waits for room is not kept
// waiting.
func TestFullDiskStops(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		var full atomic.Bool
		g.options = func(o *Options) {
			if o.ServerID == "a/0" {
				o.fault = func(s store) store { return fullStore{s, &full} }
			}
		}
		g.found("a", "b", "c")
		full.Store(true)
		g.net.sever("a")
		time.Sleep(time.Minute)
		g.net.sever()
		time.Sleep(time.Minute)
		a := g.members["a"]
		start := time.Now()
		a.close()
		if took := time.Since(start); took > time.Minute {
			t.Errorf("after %s", took)
		}
		full.Store(false)
		a.open()
		g.end()
	})
}

// TestDeadEngineNeitherLeadsNorVotes: its state machine has stopped.
func TestDeadEngineNeitherLeadsNorVotes(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		a := g.leader()
		g.settle(g.propose("x"))
		time.Sleep(time.Minute)
		a.sm.set(func() { a.sm.fail = errors.New("an entry of a newer release") })
		for _, name := range []string{"b", "c"} { // what is agreed reaches a as a follower
			if err := a.e.Transfer(t.Context(), ServerID(name+"/0"), Address(name)); err == nil {
				break
			}
		}
		g.propose("y")
		a.must(t)
		time.Sleep(time.Minute)
		if s := a.e.Stats(); s.State != "Shutdown" {
			t.Errorf("it is a %s", s.State)
		}
		if _, _, err := a.e.Propose(t.Context(), []byte("z")); !errors.As(err, new(*NotLeaderError)) {
			t.Error(err)
		}
		dead := a.e
		a.e = nil
		g.propose("z")
		if err := dead.Close(); err != nil {
			t.Error(err)
		}
		a.sm.set(func() { a.sm.fail = nil })
		a.open()
		g.end()
	})
}

// TestR10FailedRestoreEndsTheProcess: raft would carry on.
func TestR10FailedRestoreEndsTheProcess(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.behind(1, "c")
		c := g.members["c"]
		broken := errors.New("disk")
		c.sm.set(func() { c.sm.fail = broken })
		g.net.sever()
		if err := c.must(t); !errors.Is(err, broken) {
			t.Error(err)
		}
		c.close()
		c.sm.set(func() { c.sm.fail = nil })
		c.open()
		g.end()
		if c.sm.restores.Load() != 1 {
			t.Errorf("restored %d times", c.sm.restores.Load())
		}
	})
}

// TestSpoiledChunkIsNotRestored: what a power cut left of it is found by its
// hash, and fetched again by the next start.
func TestSpoiledChunkIsNotRestored(t *testing.T) {
	dir := scratch(t)
	p := newPuller(t.Context(), dir, nil, (&member{}).log())
	whole := bytes.Repeat([]byte("x"), chunkSize+10)
	m, err := newManifest(&Snapshot{Size: int64(len(whole)), Data: spooledBytes{bytes.NewReader(whole)}}, "a/0")
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	p.fetch = func(_ context.Context, _ ServerID, chunk [32]byte) ([]byte, error) {
		n++
		i := slices.Index(m.chunks, chunk)
		return whole[i*chunkSize:][:m.length(i)], nil
	}
	fetched := func() {
		t.Helper()
		for !p.have(m) {
			time.Sleep(time.Millisecond)
		}
	}
	fetched()
	if err := os.WriteFile(p.name(m.chunks[1]), []byte("yyyyyyyyyy"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := new(bytes.Buffer).ReadFrom(p.read(m)); !errors.Is(err, errChunk) {
		t.Errorf("read a spoiled chunk: %v", err)
	}
	p = newPuller(t.Context(), dir, p.fetch, p.log)
	fetched()
	var got bytes.Buffer
	if _, err := got.ReadFrom(p.read(m)); err != nil || !bytes.Equal(got.Bytes(), whole) || n != 3 {
		t.Errorf("%d bytes, %d fetched, %v", got.Len(), n, err)
	}
	p.fetch = func(context.Context, ServerID, [32]byte) ([]byte, error) { return []byte("of somebody else"), nil }
	if err := errors.Join(os.Remove(p.name(m.chunks[1])), p.get(t.Context(), m, 1)); err == nil {
		t.Error("took a chunk that is none")
	}
}

// TestLostPromises: each asks for another name.
func TestLostPromises(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		g.settle(g.propose("x"))
		c := g.members["c"]
		c.close()
		path := filepath.Join(g.dir, "c", fileName)
		whole, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		refused := func(what string, o Options) {
			t.Helper()
			if _, err := Open(o); !errors.Is(err, ErrRejoin) {
				t.Errorf("%s: %v", what, err)
			}
		}
		o := c.options()
		o.ServerID = "c/7"
		refused("another name", o)
		o = c.options()
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
		refused("no file", o)
		if err := os.WriteFile(path, whole, 0o600); err != nil {
			t.Fatal(err)
		}
		c.sm.set(func() { c.sm.state.Meta.Position = Position{Index: 1, Term: 1} }) // the store fell back
		s, err := raftstore.Open(path, raftstore.Options{ServerID: "c/0"})
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(s.DeleteRange(1, 99), s.StoreLog(&raft.Log{Index: 9, Term: 2}), s.Close()); err != nil {
			t.Fatal(err)
		}
		refused("a hole", c.options())

		// and then it comes in again
		if err := g.leader().e.Remove(t.Context(), "c/0"); err != nil {
			t.Fatal(err)
		}
		if err := Wipe(filepath.Join(g.dir, "c")); err != nil {
			t.Fatal(err)
		}
		c.life++
		c.sm.set(func() { c.sm.state = state{Commands: map[uint64]string{}} })
		g.add("c", true)
		g.end()
	})
}

// TestDamagedEntryEndsTheProcess: raft would panic, or send it on.
func TestDamagedEntryEndsTheProcess(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		var damaged atomic.Bool
		g.options = func(o *Options) {
			if o.ServerID == "a/0" {
				o.fault = func(s store) store { return damagedStore{s, &damaged} }
			}
		}
		g.found("a", "b")
		g.propose("x")
		a := g.members["a"]
		a.e.log.forget()
		damaged.Store(true)
		done := make(chan struct{})
		go func() { defer close(done); a.e.log.GetLog(2, new(raft.Log)); t.Error("read") }()
		<-done
		if err := a.must(t); !errors.Is(err, ErrRejoin) {
			t.Error(err)
		}
		g.close()
	})
}

type damagedStore struct {
	store
	damaged *atomic.Bool
}

func (d damagedStore) GetLog(index uint64, l *raft.Log) error {
	if !d.damaged.Load() {
		return d.store.GetLog(index, l)
	}
	return &raftstore.CorruptError{Index: index, Reason: "checksum"}
}

// TestR13Recovery: two of three are lost for good; the one that is left,
// which never voted, goes on alone with all it has, and the others come in
// again.
func TestR13Recovery(t *testing.T) {
	for _, voter := range []bool{true, false} {
		virtual(t, func(t *testing.T, g *group) {
			g.found("a", "b", "c")
			g.add("d", false)
			g.settle(g.propose("agreed"))
			left := g.members["c"]
			if !voter {
				left = g.members["d"]
			}
			for _, m := range g.members {
				if m != left {
					m.close()
				}
			}
			time.Sleep(time.Minute)
			last := left.e.raft.Load().LastIndex()
			left.close()
			// an entry that only the lost ones had agreed to
			s, err := openStore(left.options())
			if err != nil {
				t.Fatal(err)
			}
			tail := &raft.Log{Index: last + 1, Term: 1, Type: raft.LogCommand, Data: []byte("in the log alone")}
			if err := errors.Join(s.StoreLogs([]*raft.Log{tail}), s.Close()); err != nil {
				t.Fatal(err)
			}
			at, err := Recover(left.options())
			if err != nil || at.Index != last+2 || at.Term < 3 {
				t.Fatalf("%+v, %v", at, err)
			}
			left.open()
			g.settle(g.propose("alone"))
			if got := left.sm.commands(); !slices.Contains(got, "in the log alone") {
				t.Errorf("%q", got)
			}
			for name, m := range g.members {
				if m == left {
					continue
				}
				if err := Wipe(filepath.Join(g.dir, name)); err != nil {
					t.Fatal(err)
				}
				m.life++
				m.sm.set(func() { m.sm.state = state{Commands: map[uint64]string{}} })
				g.add(name, name != "d")
			}
			g.end()
		})
	}
}

func TestFoundAndRecoverRefuse(t *testing.T) {
	g := newGroup(t)
	a := g.member("a")
	o := a.options()
	s, err := openStore(o)
	if err != nil {
		t.Fatal(err)
	}
	s.Close()
	if err := Found(o); err == nil {
		t.Error("founded over a store")
	}
	if _, err := Recover(o); err == nil {
		t.Error("recovered from nothing")
	}
	if _, err := Recover(g.member("b").options()); !errors.Is(err, ErrRejoin) {
		t.Errorf("recovered without a store: %v", err)
	}
	c := g.member("c")
	c.sm.state.Meta.Index = 7
	if err := Found(c.options()); err == nil {
		t.Error("founded on a state")
	}
}

// TestRestartsApplyNothingTwice: the state machine is durable, raft begins
// behind it; testMachine complains of repetitions.
func TestRestartsApplyNothingTwice(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		for i := range 6 {
			g.settle(g.propose(fmt.Sprint(i)))
			for _, name := range []string{"c", "b", "a"} {
				g.members[name].close()
				g.members[name].open()
			}
		}
		g.end()
	})
}

// TestRequestsArePieces: raft gives a pipeline more than a line carries.
func TestRequestsArePieces(t *testing.T) {
	var logs []*raft.Log
	for i := range uint64(10) {
		logs = append(logs, &raft.Log{Index: 8 + i, Term: 2 + i/5, Data: make([]byte, 200<<10)})
	}
	logs = append(logs, &raft.Log{Index: 18, Term: 4, Data: make([]byte, 2<<20)}, &raft.Log{Index: 19, Term: 4, Data: []byte("x")})
	record := &recorder{}
	req := &raft.AppendEntriesRequest{Term: 4, PrevLogEntry: 7, PrevLogTerm: 1, Entries: logs, LeaderCommitIndex: 12}
	if _, err := (pipeline{AppendPipeline: record}).AppendEntries(req, new(raft.AppendEntriesResponse)); err != nil {
		t.Fatal(err)
	}
	at, term := uint64(7), uint64(1)
	for _, r := range record.sent {
		size := 0
		if r.PrevLogEntry != at || r.PrevLogTerm != term || r.Term != 4 || r.LeaderCommitIndex != 12 {
			t.Errorf("after %d: %d of %d", at, r.PrevLogEntry, r.PrevLogTerm)
		}
		for _, l := range r.Entries {
			if l.Index != at+1 {
				t.Errorf("%d follows %d", l.Index, at)
			}
			at, term, size = l.Index, l.Term, size+len(l.Data)
		}
		if size > appendBytes && len(r.Entries) > 1 {
			t.Errorf("%d bytes in one request", size)
		}
	}
	if at != 19 || len(req.Entries) != len(logs) {
		t.Errorf("sent up to %d", at)
	}
}

type recorder struct {
	raft.AppendPipeline
	sent []*raft.AppendEntriesRequest
}

func (r *recorder) AppendEntries(req *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	r.sent = append(r.sent, req)
	return nil, nil
}

func TestMalformedRequestsAreRefused(t *testing.T) {
	good := func() *raft.AppendEntriesRequest {
		return &raft.AppendEntriesRequest{
			PrevLogEntry: 3,
			Entries:      []*raft.Log{{Index: 4}, {Index: 5, Type: raft.LogConfiguration, Data: three()}},
		}
	}
	if err := checkRequest(good()); err != nil {
		t.Fatal(err)
	}
	for name, spoil := range map[string]func(*raft.AppendEntriesRequest){
		"nothing":       func(r *raft.AppendEntriesRequest) { r.Entries[0] = nil },
		"gap":           func(r *raft.AppendEntriesRequest) { r.Entries[1].Index = 6 },
		"kind":          func(r *raft.AppendEntriesRequest) { r.Entries[0].Type = 77 },
		"configuration": func(r *raft.AppendEntriesRequest) { r.Entries[1].Data = []byte{0xc1} },
	} {
		r := good()
		if spoil(r); checkRequest(r) == nil {
			t.Errorf("%s: taken", name)
		}
	}
	for _, r := range []*raft.InstallSnapshotRequest{
		{SnapshotVersion: 1, Size: maxManifest + 1, Configuration: three()},
		{SnapshotVersion: 0, Configuration: three()},
		{SnapshotVersion: 1, Configuration: []byte{0xc1}},
		{SnapshotVersion: 1, Size: -1, Configuration: three()},
	} {
		if checkRequest(r) == nil {
			t.Errorf("%+v: taken", r)
		}
	}
}

func FuzzManifest(f *testing.F) {
	whole := make([]byte, chunkSize+1)
	m, err := newManifest(
		&Snapshot{
			Meta: Meta{Position: Position{3, 2}, Configuration: Configuration{1, []byte("c")}},
			Size: int64(len(whole)),
			Data: spooledBytes{bytes.NewReader(whole)},
		},
		"a/0",
	)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(m.encode())
	f.Add([]byte(manifestMagic))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, b []byte) {
		if m, err := decodeManifest(b); err == nil && !bytes.Equal(m.encode(), b) {
			t.Errorf("%x is read as %+v", b, m)
		}
	})
}

func FuzzRequest(f *testing.F) {
	f.Add(uint64(3), uint64(4), byte(raft.LogConfiguration), three())
	f.Fuzz(func(t *testing.T, prev, index uint64, kind byte, data []byte) {
		checkRequest(
			&raft.AppendEntriesRequest{PrevLogEntry: prev, Entries: []*raft.Log{{Index: index, Type: raft.LogType(kind), Data: data}}},
		)
		checkRequest(&raft.InstallSnapshotRequest{SnapshotVersion: 1, Size: int64(index), Configuration: data})
	})
}

// TestAgreedEntriesAreReadInPortions: a member that starts with much in its log
// that it has not applied would hold all of it in memory.
func TestAgreedEntriesAreReadInPortions(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		c := g.members["c"]
		g.settle(g.propose("seen by all"))
		stall := make(chan struct{})
		c.sm.set(func() { c.sm.stall = stall })
		var last uint64
		for i := range 10 * readAhead {
			last = g.propose(fmt.Sprint("x", i))
		}
		g.until("all is in the log", func() bool { return c.e.Stats().LastLog >= last })
		time.Sleep(2 * commitTimeout)
		if read, applied := c.e.raft.Load().AppliedIndex(), c.e.Stats().Applied.Index; read > applied+readAhead {
			t.Errorf("%d are read, %d applied", read, applied)
		}
		c.sm.set(func() { c.sm.stall = nil })
		close(stall)
		g.settle(last)
		g.end()
	})
}

// TestNewLeaderHoldsNoCommands: who is elected with much in its log that it has
// not applied has raft read all of that at once.
func TestNewLeaderHoldsNoCommands(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		g.found("a", "b", "c")
		c := g.members["c"]
		stall := make(chan struct{})
		c.sm.set(func() { c.sm.stall = stall })
		const entries, size = 3 * readAhead, cachedSize + 1
		var last uint64
		for range entries {
			last = g.propose(strings.Repeat("x", size))
		}
		g.until("all is in the log", func() bool { return c.e.Stats().LastLog >= last })
		before := held()
		if err := g.leader().e.Transfer(t.Context(), "c/0", "c"); err != nil {
			t.Fatal(err)
		}
		g.until("all is read", func() bool { return c.e.raft.Load().AppliedIndex() >= last })
		if more := held() - before; more > entries*size/4 {
			t.Errorf("%d bytes more are held, of %d", more, entries*size)
		}
		c.sm.set(func() { c.sm.stall = nil })
		close(stall)
		g.settle(last)
		g.end()
	})
}

// held is what lies in memory and is in use.
func held() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// TestEntriesWaitForAWay: raft pauses after each failure, longer and longer; a
// server whose line is back should not wait for that.
func TestEntriesWaitForAWay(t *testing.T) {
	virtual(t, func(t *testing.T, g *group) {
		var awaited atomic.Int64
		g.options = func(o *Options) {
			o.Await = func(error) bool {
				awaited.Add(1)
				time.Sleep(time.Second)
				return true
			}
		}
		g.found("a", "b", "c")
		g.settle(g.propose("one"))
		a := g.leader()
		g.net.sever("c")
		time.AfterFunc(time.Minute, func() { g.net.sever() })
		beat := &raft.AppendEntriesRequest{
			RPCHeader: raft.RPCHeader{ProtocolVersion: a.e.config.ProtocolVersion, ID: []byte(a.id()), Addr: []byte(a.name)},
			Term:      a.e.Stats().Term,
		}
		if err := a.e.transport.AppendEntries("c/0", "c", beat, new(raft.AppendEntriesResponse)); err != nil || awaited.Load() == 0 {
			t.Errorf("awaited %d times: %v", awaited.Load(), err)
		}
		g.end()
	})
}

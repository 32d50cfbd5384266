package cluster

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// rowMachine keeps the order's rows and knows no operations.
type rowMachine struct {
	unseen
	mu    sync.Mutex
	rows  map[string][]byte
	place envelope.Place
}

func (s *rowMachine) Rows(visit func(envelope.Row) error) (envelope.Place, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, key := range slices.Sorted(maps.Keys(s.rows)) {
		if err := visit(envelope.Row{Key: []byte(key), Value: s.rows[key]}); err != nil {
			return s.place, err
		}
	}
	return s.place, nil
}

func (s *rowMachine) Row(key []byte) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.rows[string(key)], nil
}

func (*rowMachine) OperationHash(envelope.OpID) (envelope.Hash, bool, error) {
	return envelope.Hash{}, false, nil
}

func (s *rowMachine) Apply(_ context.Context, batches []envelope.Batch) (verdicts [][]envelope.Verdict, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, b := range batches {
		for _, r := range b.Rows {
			if s.rows[string(r.Key)] = r.Value; r.Value == nil {
				delete(s.rows, string(r.Key))
			}
		}
		s.place = b.Place
		verdicts = append(verdicts, make([]envelope.Verdict, len(b.Entries)))
	}
	return verdicts, nil
}

func (s *rowMachine) Digest() (envelope.Place, []byte, error) {
	h := sha256.New()
	place, err := s.Rows(func(r envelope.Row) error {
		_, err := fmt.Fprintf(h, "%x=%x\n", r.Key, r.Value)
		return err
	})
	return place, h.Sum(nil), err
}

// mute is the journal of a box that says nothing.
type mute struct{}

func (mute) Lives() ([]Life, error)         { return nil, nil }
func (mute) Follow(uint32, uint64) Follower { return nil }
func (mute) Written() <-chan struct{}       { return nil }
func (mute) Forks() ([]Fork, error)         { return nil, nil }

func (mute) Hash(uint32, uint64) (envelope.Hash, error) { return envelope.Hash{}, nil }

// none are the attachments of a box that has none.
type none struct{}

func (none) Holds(envelope.Attachment) (int64, error)                  { return 0, nil }
func (none) Lend(envelope.Hash, envelope.Attachment) (*os.File, error) { return nil, fs.ErrNotExist }
func (none) Met()                                                      {}

// voters is a county of three members that vote.
func voters(t *testing.T) (members []*Member) {
	t.Helper()
	ctx, lines := t.Context(), &pipes{}
	t.Cleanup(func() { time.Sleep(time.Hour) }) // what is left of timers
	for i := range 3 {
		address := fmt.Sprint("box", i, ":1")
		_, key, err := ed25519.GenerateKey(nil)
		if err != nil {
			t.Fatal(err)
		}
		c := Config{
			Dir:          t.TempDir(),
			History:      t.TempDir(),
			Signer:       key,
			Organisation: fmt.Sprint(330681, 100*min(i, 1)+i),
			Machine:      &rowMachine{rows: map[string][]byte{}},
			Journal:      mute{},
			Attachments:  none{},
			Dial:         lines.dial,
			Listen:       lines.listen,
			Fatal:        func(err error) { t.Error(err) },
			Federate:     func(context.Context, [16]byte, uint32) (*envelope.Continuation, uint32, error) { return nil, 1, nil },
		}
		var m *Member
		if i == 0 {
			m, err = Found(ctx, c, address, []string{address})
		} else {
			token, terr := members[0].Invite(c.Organisation, time.Hour)
			if terr != nil {
				t.Fatal(terr)
			}
			m, err = Join(ctx, c, token, address, []string{address})
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := m.Close(); err != nil {
				t.Error(err)
			}
		})
		members = append(members, m)
	}
	for _, m := range members[1:] {
		if err := members[0].Vote(ctx, m.o.Self.Member.Origin(), true); err != nil {
			t.Fatal(err)
		}
	}
	return members
}

// seating is a seat as a register: whoever moves it names the term that
// follows the one they know.
type seating struct {
	term   uint64
	holder int
}

type outcome int

const (
	moved outcome = iota
	refusedTerm
	refusedHolder
	unknownOutcome
)

// seatModel is what one box alone would do.
var seatModel = porcupine.Model{
	Init: func() any { return seating{holder: -1} },
	Step: func(state, input, output any) (bool, any) {
		now, to, out := state.(seating), input.(seating), output.(outcome)
		want, next := moved, to
		switch {
		case to.term != now.term+1:
			want, next = refusedTerm, now
		case to.holder == now.holder:
			want, next = refusedHolder, now
		}
		return out == want || out == unknownOutcome, next
	},
	DescribeOperation: func(input, output any) string { return fmt.Sprintf("%+v: %d", input, output) },
}

// move tries to give the seat to a member, through any of them; ok is false
// when nothing of it was kept.
func move(t *testing.T, governor, through *Member, members []*Member, to seating) (out outcome, ok bool) {
	command, err := governor.Control(envelope.Control{Kind: envelope.ControlSeat, At: 1,
		Seat: &envelope.Seating{Custodian: "330681199", Origin: members[to.holder].o.Self.Member.Origin(), Term: to.term}})
	if err != nil {
		t.Error(err)
		return 0, false
	}
	_, err = through.Agree(t.Context(), command)
	var none *NoQuorumError
	switch {
	case err == nil:
		return moved, true
	case errors.Is(err, order.ReasonTerm):
		return refusedTerm, true
	case errors.Is(err, order.ReasonNoChange):
		return refusedHolder, true
	case errors.As(err, &none):
		return 0, false
	case !errors.Is(err, ErrUnknown):
		t.Error(err)
	}
	return unknownOutcome, true
}

// TestCountyAgreedOperationsAreLinearizable: several clients at all members
// move one seat while the lead changes hands and lines break. Whatever they
// were answered fits one order in which each took effect at once, and what
// was refused for want of a majority had none.
func TestCountyAgreedOperationsAreLinearizable(t *testing.T) {
	t.Parallel()
	synctest.Test(t, moveOneSeat)
}

func moveOneSeat(t *testing.T) {
	members, rounds := voters(t), scale.Pick(3, 12)
	const outage = 20 * time.Second // long enough for elections
	// The checker's memory grows with the square of the history. So the clients run freely only around each disturbance,
	// and in between they all start on the same tick.
	const edge, tick = 150 * time.Millisecond, 2 * time.Second
	var calm atomic.Bool
	wait := func() {
		time.Sleep(edge)
		calm.Store(true)
		time.Sleep(outage - 2*edge)
		calm.Store(false)
		time.Sleep(edge)
	}
	var mu sync.Mutex
	var history []porcupine.Operation
	var term, agreed atomic.Uint64
	begun := time.Now()
	ctx, stop := context.WithCancel(t.Context())
	var work sync.WaitGroup
	for client := range 6 {
		work.Go(func() {
			for n := client; ctx.Err() == nil; n++ {
				time.Sleep(lineDelay) // Some refusals take no time.
				if calm.Load() {
					time.Sleep(tick - time.Since(begun)%tick)
				}
				to := seating{term: term.Load() + 1, holder: n % len(members)}
				op := porcupine.Operation{ClientId: client, Input: to, Call: int64(time.Since(begun))}
				out, kept := move(t, members[0], members[client%len(members)], members, to)
				if op.Output, op.Return = out, int64(time.Since(begun)); out == unknownOutcome {
					op.Return = math.MaxInt64 // it may yet come
				}
				if out == moved && kept {
					agreed.Add(1)
					term.Store(max(to.term, term.Load()))
				}
				if kept {
					mu.Lock()
					history = append(history, op)
					mu.Unlock()
				}
				if out == refusedTerm { // somebody was quicker, or a move whose end nobody saw stands
					term.Store(max(term.Load(), members[client%len(members)].order.Seat("330681199").Term))
				}
			}
		})
	}
	disturb(t, members, rounds, wait)
	stop()
	work.Wait()
	slices.SortFunc(history, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	done := agreed.Load()
	if done < 10 {
		t.Fatalf("only %d of %d moves were agreed on", done, len(history))
	}
	if !porcupine.CheckOperations(seatModel, history) {
		t.Fatalf("no order explains the answers to %d moves", len(history))
	}
	t.Logf("%d moves, %d agreed on", len(history), done)
}

// disturb hands the lead round and takes one after another off its lines.
func disturb(t *testing.T, members []*Member, rounds int, wait func()) {
	for i := range rounds {
		wait()
		leader := slices.IndexFunc(members, func(m *Member) bool { return m.sequencer.Leads() })
		if leader >= 0 {
			next := members[(leader+1)%len(members)].o.Self.Member.Origin()
			if err := members[leader].Transfer(t.Context(), next); err != nil {
				t.Log("the lead stays:", err) // as it may during an election
			}
		}
		hit := members[i%len(members)]
		hit.link.Hold(true)
		wait()
		hit.link.Hold(false)
	}
	wait()
}

// TestSeatModelSeesAWrongAnswer: a checker that cannot fail proves nothing.
func TestSeatModelSeesAWrongAnswer(t *testing.T) {
	twice := []porcupine.Operation{
		{ClientId: 0, Input: seating{1, 0}, Output: moved, Call: 1, Return: 2},
		{ClientId: 1, Input: seating{1, 1}, Output: moved, Call: 3, Return: 4}}
	if porcupine.CheckOperations(seatModel, twice) {
		t.Error("one term was given twice, and the checker agrees")
	}
}

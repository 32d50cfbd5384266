// Package engine runs one member of the county's Raft group: hashicorp/raft v1.8.0, with workarounds for its defects.
// Its user proposes commands and implements a StateMachine. ../DESIGN.md lists the main workarounds and the rules R1 to
// R13.
//
// After ErrUnknown a command may still reach the log, so the state machine must recognise a retry. A member that has
// lost its state takes a new ServerID, because a voter that forgets a vote could vote twice. Raft's LogCache is not
// used, since it hides error types and is bounded by entries instead of bytes. Everything blocks on channels, so tests
// run whole clusters in virtual time.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package engine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/internal/raftstore"
)

// Names of raft that appear in the surface.
type (
	ServerID    = raft.ServerID
	Address     = raft.ServerAddress
	StreamLayer = raft.StreamLayer
)

// Position is a place of the log.
type Position struct{ Index, Term uint64 }

// Configuration says who belongs to the group; the bytes are the engine's.
type Configuration struct {
	Index uint64
	Data  []byte
}

// Meta is how far a state reaches.
type Meta struct {
	Position
	Configuration Configuration
}

// Entry is one place of the log: a command, or a configuration to keep.
type Entry struct {
	Position
	Command       []byte
	Configuration []byte
}

// Snapshot is the state at Meta, which was read in the same transaction,
// spooled: it may be read for hours and holds no transaction open. Close
// removes it.
type Snapshot struct {
	Meta
	Size int64
	Data interface {
		io.ReaderAt
		io.Closer
	}
}

// StateMachine is what the engine drives. Everything it keeps changes in
// the same transaction as what Applied gives. Apply and Restore are called
// one at a time; the others at any time.
type StateMachine interface {
	// Applied gives the last entry that was kept, and the last
	// configuration; zero before the first.
	Applied() (Meta, error)
	// Apply takes entries that follow those before, in order, and gives a
	// result for each. It may keep them later, at most MaxUnkept behind: the
	// log has them, and gives them again after a crash. After an error the
	// process ends: nodes must never differ on whether an entry was applied.
	Apply(batch []Entry) ([]any, error)
	// Snapshot spools the state.
	Snapshot() (*Snapshot, error)
	// Restore replaces the state, wholly or not at all. After an error the
	// process ends.
	Restore(meta Meta, r io.Reader) error
}

// MaxUnkept is how many entries a state machine may have taken and not kept.
const MaxUnkept = 2 * maxAppendEntries

// Options of a member.
type Options struct {
	Dir      string   // for the log, raft.promises and chunks of a snapshot that comes in
	ServerID ServerID // new after every loss of these
	New      bool     // there are none yet under this ServerID
	Promised Position // what others know that it promised; see Heard
	Machine  StateMachine
	Stream   StreamLayer // its Addr is the member's address; closed with the member
	// Fetch gets a chunk of a snapshot by its SHA-256 from the member that
	// made it, or from any other that has it.
	Fetch func(ctx context.Context, from ServerID, chunk [32]byte) ([]byte, error)
	// Await is told why entries could not be sent, and may wait until they
	// can, instead of raft, which pauses; never when nil.
	Await func(error) (again bool)
	// Fatal ends the process; when it returns, the engine has ended and waits
	// for Close. ErrRejoin in the error asks for Wipe and a new ServerID.
	Fatal  func(error)
	Full   func() bool // the disk has room for no more entries; never when nil
	Empty  []byte      // command without effect, which carries a lone commit to the others
	Logger *slog.Logger

	MaxLogBytes  int64  // see raftstore.Options
	TrailingLogs uint64 // see raftstore.Options

	fault func(store) store // tests put faults between raft and its store
}

// ErrRejoin: what the member promised is lost or contradicts what it
// applied. It must come in again under a new name, after Wipe.
var ErrRejoin = errors.New("engine: the member has to join again under a new name")

// ErrClosed is given after Close.
var ErrClosed = errors.New("engine: closed")

const (
	fileName  = "raft.promises"
	chunksDir = "snapshot"
)

// Engine is a running member. All methods may be called concurrently.
type Engine struct {
	o         Options
	log       *watchedLog
	transport *transport
	machine   *machine
	snapshots *snapshots
	config    *raft.Config
	began     Position // what it had promised when it started

	raft   atomic.Pointer[instance]
	asking gate          // held open while raft answers
	turn   chan struct{} // whoever takes raft down or up
	closed atomic.Bool

	ctx     context.Context
	cancel  context.CancelFunc
	tasks   sync.WaitGroup
	dead    chan struct{} // closed by the first failure
	deadly  atomic.Pointer[error]
	leaders broadcast
}

// instance is raft between two snapshots that were installed.
type instance struct {
	*raft.Raft
	end func() raft.Future // shuts it down, and is the same whoever calls it
}

// Open starts the member. ErrRejoin when its promises are lost or do not fit
// what was applied.
func Open(o Options) (*Engine, error) {
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	e := &Engine{o: o, config: profile(o), dead: make(chan struct{}), turn: make(chan struct{}, 1)}
	s, err := openStore(o)
	if err != nil {
		return nil, err
	}
	e.machine, e.log = newMachine(e, o.Machine), newWatchedLog(e, s)
	if err := e.take(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	e.ctx, e.cancel = context.WithCancel(context.Background())
	e.snapshots, e.transport = newSnapshots(e), newTransport(e)
	if err := e.start(); err != nil {
		e.cancel()
		return nil, errors.Join(err, e.transport.shut(), s.Close())
	}
	for _, task := range []func(){e.transport.pass, e.watch, e.carry, e.remind, e.standAlone} {
		e.tasks.Go(task)
	}
	return e, nil
}

func openStore(o Options) (store, error) {
	s, err := raftstore.Open(filepath.Join(o.Dir, fileName), raftstore.Options{
		ServerID: string(o.ServerID), New: o.New, MaxBytes: o.MaxLogBytes, Trailing: o.TrailingLogs,
	})
	if err != nil {
		return nil, rejoin(err)
	}
	if o.fault != nil {
		return o.fault(s), nil
	}
	return s, nil
}

// take takes over what the disk has, unless others know of more.
func (e *Engine) take() error {
	err := e.reconcile()
	if err != nil {
		return err
	}
	if e.began, err = e.promise(); err == nil && e.Forgot(e.o.Promised) {
		err = fmt.Errorf("%w: it promised %v, and its disk knows %v", ErrRejoin, e.o.Promised, e.began)
	}
	return err
}

// reconcile makes the log fit what was applied, and reads what was not,
// as raft will: it panics where it cannot.
func (e *Engine) reconcile() error {
	meta, err := e.machine.load()
	if err != nil {
		return err
	}
	if err := e.log.Reconcile(meta.Index, meta.Term); err != nil {
		return rejoin(err)
	}
	e.log.forget()
	last, err := e.log.LastIndex()
	for i := meta.Index + 1; err == nil && i <= last; i++ {
		err = e.log.store.GetLog(i, new(raft.Log))
	}
	return rejoin(err)
}

// start runs raft on what was reconciled.
func (e *Engine) start() error {
	r, err := raft.NewRaft(e.config, e.machine, e.log, e.log, e.snapshots, e.transport)
	if err != nil {
		return err
	}
	r.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		switch o.Data.(type) {
		case raft.LeaderObservation, raft.RaftState:
			e.leaders.send()
		}
		return false
	}))
	e.raft.Store(&instance{Raft: r, end: sync.OnceValue(r.Shutdown)})
	return nil
}

// restart takes raft down and up again after a snapshot was installed: what
// it remembers of its log is stale then (issue 697). Questions are refused
// meanwhile; a follower would refuse them too.
func (e *Engine) restart() error {
	select {
	case e.turn <- struct{}{}:
	case <-e.ctx.Done(): // Close has it, and waits for us
		return ErrClosed
	}
	defer func() { <-e.turn }()
	if e.closed.Load() {
		return ErrClosed
	}
	e.asking.close(e.dead)
	if err := e.raft.Load().end().Error(); err != nil {
		return err
	}
	if err := e.reconcile(); err != nil {
		return err
	}
	if err := e.start(); err != nil {
		return err
	}
	e.asking.open()
	return nil
}

// Close stops the member. Proposals under way are answered first.
func (e *Engine) Close() error {
	e.turn <- struct{}{}
	defer func() { <-e.turn }()
	if e.closed.Swap(true) {
		return nil
	}
	e.asking.close(e.dead) // a dead raft answers nobody
	err := e.raft.Load().end().Error()
	e.cancel()
	err = errors.Join(err, e.transport.shut())
	e.tasks.Wait()
	e.snapshots.close()
	return errors.Join(err, e.log.Close())
}

// fatal ends the process. When Fatal returns, it ends raft, which must not
// lead or vote on as if nothing had happened, and the calling goroutine.
func (e *Engine) fatal(err error) {
	if e.die(err) {
		e.o.Logger.Error("County engine stopped", slog.Any("error", err))
		e.o.Fatal(err)
		if r := e.raft.Load(); r != nil {
			r.end()
		}
	}
	runtime.Goexit()
}

// die lets nobody wait for raft any more. It reports whether it was the first
// to do so.
func (e *Engine) die(err error) bool {
	first := e.deadly.CompareAndSwap(nil, &err)
	if first {
		close(e.dead)
	}
	return first
}

// rejoin marks the errors after which a member has nothing to stand on.
func rejoin(err error) error {
	var server *raftstore.ServerError
	var corrupt *raftstore.CorruptError
	var missing *raftstore.MissingError
	if errors.As(err, &server) || errors.As(err, &corrupt) || errors.As(err, &missing) || errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %w", ErrRejoin, err)
	}
	return err
}

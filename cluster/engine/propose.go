package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/internal/raftstore"
)

// MaxCommand bounds a command, in bytes.
const MaxCommand = 4 << 20

var (
	// ErrUnknown: whether it was agreed is not known and may never be told;
	// the same command may come again and must then be known for the same.
	ErrUnknown = errors.New("engine: outcome unknown")
	// ErrFull: the disk or the bound of the log leaves no room; nothing was
	// proposed.
	ErrFull = errors.New("engine: no room for the county log")
	// ErrTooLarge: the command is empty or exceeds MaxCommand.
	ErrTooLarge = errors.New("engine: no command of this size")
)

// NotLeaderError: nothing was proposed. Leader is who may be asked, empty
// when nobody leads or leadership is just being handed over.
type NotLeaderError struct {
	Leader  ServerID
	Address Address
}

func (e *NotLeaderError) Error() string {
	if e.Leader == "" {
		return "engine: nobody leads"
	}
	return fmt.Sprintf("engine: %s leads", e.Leader)
}

// Propose has a command agreed and applied here, and gives its index and
// the state machine's result. Only the leader can. When the error is
// ErrUnknown it may have been proposed; after all others it was not.
func (e *Engine) Propose(ctx context.Context, command []byte) (index uint64, result any, err error) {
	if len(command) == 0 || len(command) > MaxCommand {
		return 0, nil, ErrTooLarge
	}
	var f raft.ApplyFuture
	err = e.ask(ctx, func(r *raft.Raft, patience time.Duration) raft.Future {
		f = r.Apply(command, patience)
		return f
	})
	if err != nil {
		return 0, nil, err
	}
	return f.Index(), f.Response(), nil
}

// AddVoter lets a server vote; it should have caught up before.
func (e *Engine) AddVoter(ctx context.Context, id ServerID, address Address) error {
	return e.ask(ctx, func(r *raft.Raft, patience time.Duration) raft.Future { return r.AddVoter(id, address, 0, patience) })
}

// AddNonvoter brings a server in that gets everything and does not vote.
func (e *Engine) AddNonvoter(ctx context.Context, id ServerID, address Address) error {
	return e.ask(ctx, func(r *raft.Raft, patience time.Duration) raft.Future { return r.AddNonvoter(id, address, 0, patience) })
}

// Demote takes a server's vote.
func (e *Engine) Demote(ctx context.Context, id ServerID) error {
	return e.ask(ctx, func(r *raft.Raft, patience time.Duration) raft.Future { return r.DemoteVoter(id, 0, patience) })
}

// Remove takes a server out.
func (e *Engine) Remove(ctx context.Context, id ServerID) error {
	return e.ask(ctx, func(r *raft.Raft, patience time.Duration) raft.Future { return r.RemoveServer(id, 0, patience) })
}

// Transfer hands leadership to a voter. It may fail while much is proposed.
func (e *Engine) Transfer(ctx context.Context, id ServerID, address Address) error {
	return e.ask(ctx, func(r *raft.Raft, _ time.Duration) raft.Future { return r.LeadershipTransferToServer(id, address) })
}

const maxPatience = 10 * time.Second // for a place in raft's queue

// ask waits for what raft is asked, at most as long as ctx lasts. Raft
// stays up until it has answered, whoever still listens.
func (e *Engine) ask(ctx context.Context, question func(*raft.Raft, time.Duration) raft.Future) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if !e.asking.enter() {
		if e.closed.Load() {
			return ErrClosed
		}
		return &NotLeaderError{}
	}
	r := e.raft.Load()
	if e.deadly.Load() != nil || r.State() != raft.Leader {
		e.asking.leave()
		return e.notLeader(r)
	}
	patience := maxPatience
	if at, ok := ctx.Deadline(); ok {
		patience = max(min(patience, time.Until(at)), time.Millisecond)
	}
	f := question(r.Raft, patience)
	answer := make(chan error, 1)
	go func() {
		defer e.asking.leave()
		answer <- f.Error()
	}()
	select {
	case err := <-answer:
		return e.translate(r, err)
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrUnknown, ctx.Err())
	case <-e.dead:
		return fmt.Errorf("%w: %w", ErrUnknown, *e.deadly.Load())
	}
}

func (e *Engine) translate(r *instance, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, raft.ErrNotLeader):
		return e.notLeader(r)
	case errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return &NotLeaderError{}
	case errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("%w: the queue did not move", context.DeadlineExceeded)
	case errors.Is(err, raftstore.ErrFull):
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return fmt.Errorf("%w: %w", ErrUnknown, err)
}

func (e *Engine) notLeader(r *instance) error {
	address, id := r.LeaderWithID()
	if id == e.o.ServerID {
		return &NotLeaderError{}
	}
	return &NotLeaderError{Leader: id, Address: address}
}

// Leader gives who leads, empty when nobody is known to.
func (e *Engine) Leader() (ServerID, Address) {
	address, id := e.raft.Load().LeaderWithID()
	return id, address
}

// Leads says whether this member leads.
func (e *Engine) Leads() bool { return e.raft.Load().State() == raft.Leader }

// LeaderChange is closed when Leader or Leads may give something else.
func (e *Engine) LeaderChange() <-chan struct{} { return e.leaders.next() }

const quiet = 100 * time.Millisecond

// carry follows a commit after which nothing comes with an empty command:
// the others learn of a commit only with the next request, which may be six
// seconds away.
func (e *Engine) carry() {
	for {
		select {
		case <-e.machine.commits:
		case <-e.ctx.Done():
			return
		}
		for waiting := true; waiting; {
			select {
			case <-e.machine.commits:
			case <-time.After(quiet):
				waiting = false
			case <-e.ctx.Done():
				return
			}
		}
		e.carryLast()
	}
}

func (e *Engine) carryLast() {
	e.machine.mu.Lock()
	lone := e.machine.lone
	e.machine.mu.Unlock()
	if r := e.raft.Load(); r.LastIndex() != lone || len(e.servers(r)) < 2 {
		return
	}
	ctx, cancel := context.WithTimeout(e.ctx, commitTimeout) // by then raft itself has told them
	defer cancel()
	e.ask(ctx, func(r *raft.Raft, patience time.Duration) raft.Future { return r.Apply(e.o.Empty, patience) })
}

// servers reads the latest configuration.
func (e *Engine) servers(r *instance) []raft.Server {
	return r.GetConfiguration().Configuration().Servers
}

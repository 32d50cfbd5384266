package engine

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"github.com/fengqiao/fengqiao/cluster/internal/raftstore"
)

// Found makes the state of a group whose one member is this server, before
// its first Open (which then is not New).
func Found(o Options) error {
	o.New = true
	_, err := seed(o)
	return err
}

// Recover makes this server the one voter of its group, after the majority
// was lost for good, before the next Open. Entries of its log that nobody
// ever agreed to are agreed to by that; who comes back from the old group
// must be wiped and join again. It gives the place from which the group
// goes on.
//
// It does what raft.RecoverCluster does, as one entry of the log: that would
// apply, write a snapshot, and empty the log, one after the other (R13).
func Recover(o Options) (Position, error) {
	o.New = false
	return seed(o)
}

func seed(o Options) (Position, error) {
	s, err := openStore(o)
	if err != nil {
		return Position{}, err
	}
	at, err := seedStore(s, o)
	return at, errors.Join(err, s.Close())
}

func seedStore(s store, o Options) (Position, error) {
	meta, err := o.Machine.Applied()
	if err != nil {
		return Position{}, err
	}
	if o.New && meta.Index != 0 {
		return Position{}, fmt.Errorf("engine: the state machine stands at %d, a group begins at 0", meta.Index)
	}
	if err := s.Reconcile(meta.Index, meta.Term); err != nil {
		return Position{}, rejoin(err)
	}
	last, err := s.LastIndex()
	if err != nil {
		return Position{}, err
	}
	term, err := s.GetUint64([]byte("CurrentTerm"))
	if err != nil {
		return Position{}, rejoin(err)
	}
	if !o.New && last == 0 && meta.Index == 0 {
		return Position{}, errors.New("engine: there is nothing to recover")
	}
	at := Position{Index: max(last, meta.Index) + 1, Term: max(term, meta.Term) + 1}
	alone := raft.Configuration{Servers: []raft.Server{{ID: o.ServerID, Address: Address(o.Stream.Addr().String())}}}
	return at, s.Seed(at.Index, at.Term, raft.EncodeConfiguration(alone))
}

// Wipe removes what the engine keeps in dir; the next Open is New, under a
// new ServerID. The state machine keeps what it has.
func Wipe(dir string) error {
	return errors.Join(os.RemoveAll(filepath.Join(dir, chunksDir)), raftstore.Remove(filepath.Join(dir, fileName)))
}

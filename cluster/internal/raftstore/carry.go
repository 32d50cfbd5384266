package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

// Before there were segments, log and promises lay in one bbolt file. It is
// carried over at the first start: a lone voter that gave it up would leave
// its county without a leader.
const olderFile = "raft.db"

// carry makes the store at path of such a file beside it, if there is one.
// Until all is there the new promises name no server, so that a crash has it
// done again.
func carry(path string) error {
	older := filepath.Join(filepath.Dir(path), olderFile)
	if _, err := os.Stat(older); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if p, err := readPromises(path); err != nil || p.server == "" {
		if err := copyOlder(older, path); err != nil {
			return err
		}
	}
	return errors.Join(os.Remove(older), disk.SyncDir(filepath.Dir(older)))
}

func copyOlder(older, path string) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() { // what bbolt does on damaged pages
		if r := recover(); r != nil {
			err = &CorruptError{Reason: fmt.Sprint(r)}
		}
	}()
	db, err := bbolt.Open(older, 0o600, nil)
	if err != nil {
		return &CorruptError{Reason: err.Error()}
	}
	defer db.Close()
	if err := errors.Join(os.RemoveAll(path), create(path, "")); err != nil {
		return err
	}
	s := newStore(path, Options{})
	if err := s.openLog(); err != nil {
		return err
	}
	return errors.Join(db.View(s.copy), s.Close())
}

func (s *Store) copy(tx *bbolt.Tx) error {
	log, stable := tx.Bucket([]byte("log")), tx.Bucket([]byte("stable"))
	if log == nil || stable == nil {
		return &CorruptError{Reason: "a bucket is missing"}
	}
	var values [3][]byte
	for i, key := range []string{"server", "CurrentTerm", "vote"} { // each behind its checksum
		v := stable.Get([]byte(key))
		if i > 0 && len(v) < sumSize+8 || len(v) < sumSize || binary.BigEndian.Uint32(v) != sum([]byte(key), v[sumSize:]) {
			return &CorruptError{Reason: key}
		}
		values[i] = v[sumSize:]
	}
	var logs []*raft.Log
	err := log.ForEach(func(k, v []byte) error {
		l := new(raft.Log)
		logs = append(logs, l)
		return decode(binary.BigEndian.Uint64(k), bytes.Clone(v), l)
	})
	if err != nil {
		return err
	}
	for some := range slices.Chunk(logs, 1024) {
		if err := s.append(some); err != nil {
			return err
		}
	}
	return s.promise(func(p *promises) {
		p.server, p.term = string(values[0]), binary.BigEndian.Uint64(values[1])
		p.voteTerm, p.candidate = binary.BigEndian.Uint64(values[2]), string(values[2][8:])
	})
}

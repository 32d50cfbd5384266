package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/envelope/frame"
)

// promises are what a member has said beside its log. The file is replaced as
// a whole:
//
//	"FQRVOTE1" | CRC32C of the rest (4) | term (8) | term of the vote (8) | number of the newest segment (8) |
//	length of the server's name (2) | name | candidate
//
// big-endian.
type promises struct {
	term, voteTerm uint64 // no vote was given when voteTerm is zero
	segment        uint64 // so that the newest cannot vanish unseen
	server         string // whose promises these are
	candidate      string
}

const (
	promisesMagic = "FQRVOTE1"
	promisesHead  = len(promisesMagic) + sumSize
)

func (p promises) encode() []byte {
	b := append(make([]byte, 0, 128), promisesMagic...)
	b = append(b, make([]byte, sumSize)...)
	for _, n := range []uint64{p.term, p.voteTerm, p.segment} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	b = binary.BigEndian.AppendUint16(b, uint16(len(p.server)))
	b = append(append(b, p.server...), p.candidate...)
	binary.BigEndian.PutUint32(b[len(promisesMagic):], frame.Sum(b[promisesHead:]))
	return b
}

func (p *promises) decode(b []byte) error {
	const numbers = 3 * 8
	if len(b) < promisesHead+numbers+2 || string(b[:len(promisesMagic)]) != promisesMagic ||
		binary.BigEndian.Uint32(b[len(promisesMagic):]) != frame.Sum(b[promisesHead:]) {
		return &CorruptError{Reason: "term and vote"}
	}
	b = b[promisesHead:]
	p.term, p.voteTerm, p.segment = binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), binary.BigEndian.Uint64(b[16:])
	n, rest := int(binary.BigEndian.Uint16(b[numbers:])), b[numbers+2:]
	if n > len(rest) {
		return &CorruptError{Reason: "the name of its server"}
	}
	p.server, p.candidate = string(rest[:n]), string(rest[n:])
	return nil
}

func readPromises(path string) (p promises, err error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return p, fmt.Errorf("raftstore: %w", err)
	}
	return p, p.decode(b)
}

// promise changes what is promised, wholly or not at all.
func (s *Store) promise(change func(*promises)) error {
	next := s.promises
	change(&next)
	if next == s.promises {
		return nil // raft sets its term at every start; a full disk should not stop it there
	}
	if err := disk.WriteFile(s.path, next.encode()); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.promises = next
	return nil
}

// create makes the file of a store that is not there yet.
func create(path, server string) error {
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(fmt.Errorf("raftstore: %s is there already", path), err)
	}
	if err := os.RemoveAll(logDir(path)); err != nil { // of promises that were removed
		return err
	}
	return disk.WriteFile(path, promises{server: server}.encode())
}

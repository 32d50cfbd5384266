package store

import (
	"encoding/binary"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// Commits rewrite random records, many more than stay in memory. After each one, Record must agree with the file.
func TestRecentRecordsAreThoseOfTheFile(t *testing.T) {
	t.Parallel()
	random, s := scale.Rand(t), open(t, filepath.Join(t.TempDir(), "store.db"))
	defer s.Close()
	const records = 3 * halfRecent
	for round, size := range []int{1, halfRecent, 10, 2*halfRecent + 1, halfRecent / 2, 100, halfRecent} {
		var b Batch
		for _, n := range random.Perm(records)[:size] {
			r := &domain.Record{Open: map[string]any{"round": int64(round)}}
			binary.BigEndian.PutUint32(r.ID[:], uint32(n+1))
			b.Rows = append(b.Rows, Row{Record: r})
		}
		if err := commit(s, b); err != nil {
			t.Fatal(err)
		}
		for _, row := range b.Rows[:min(size, 100)] {
			if r, _, err := s.Record(row.Record.ID); size <= halfRecent && r != row.Record {
				t.Fatalf("round %d: a record that was just written is decoded again (%v)", round, err)
			}
		}
		s.recent.mu.RLock()
		kept := len(s.recent.young) + len(s.recent.old)
		s.recent.mu.RUnlock()
		if kept > 2*halfRecent {
			t.Fatalf("round %d: %d records stay in memory", round, kept)
		}
		var stored []*domain.Record
		if _, _, err := s.EachRecord(envelope.RecordID{}, records, func(r *domain.Record) error {
			stored = append(stored, r)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		for _, want := range stored {
			if got, _, err := s.Record(want.ID); err != nil || !reflect.DeepEqual(got, want) {
				t.Fatalf("round %d: %v instead of %v (%v)", round, got, want, err)
			}
		}
	}
}

func TestRecentRecordsAreLimitedInBytes(t *testing.T) {
	t.Parallel()
	var c recentRecords
	defer c.forget()
	for n := range 5 {
		c.add([]written{{&domain.Record{ID: recordID(n)}, halfRecentBytes / 2}})
	}
	for n, want := range []bool{false, false, true, true, true} {
		if _, kept := c.get(recordID(n)); kept != want {
			t.Errorf("record %d is kept: %v", n, kept)
		}
	}
}

func TestADecodedRecordDoesNotOutliveACommit(t *testing.T) {
	t.Parallel()
	s := open(t, filepath.Join(t.TempDir(), "store.db"))
	defer s.Close()
	stale := &domain.Record{ID: recordID(1), State: "stale"}
	for _, state := range []string{"first", "second"} {
		before := s.decoded.commits.Load()
		if err := commit(s, Batch{Rows: []Row{{Record: &domain.Record{ID: stale.ID, State: state}}}}); err != nil {
			t.Fatal(err)
		}
		s.decoded.add(stale, 1, before) // A reader that began before the commit ends after it.
		s.recent.forget()
		if r, _, err := s.Record(stale.ID); err != nil || r.State != state {
			t.Fatalf("the record is %+v after the commit of %q (%v)", r, state, err)
		}
	}
}

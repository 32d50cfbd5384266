package scans

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

func openQueue(t *testing.T) (*store.Local, func() *scanQueue) {
	local, err := store.OpenLocal(filepath.Join(t.TempDir(), "local.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { local.Close() })
	return local, func() *scanQueue {
		return &scanQueue{local: new(localdb.New(local)), isRead: func(h envelope.Hash) bool { return h[0] != 0xff }}
	}
}

func TestNewScansGoBeforeTheBacklog(t *testing.T) {
	_, open := openQueue(t)
	q, now := open(), time.Unix(0, 0)
	rows := []scanRow{
		{Record: "just attached", Attached: 5},
		{Record: "attached before", Attached: 4},
		{Record: "long and under way", Attached: 6, Pages: 8},
		{Record: "backlog under way", Attached: 1, Pages: 8, Backlog: true},
		{Record: "imported a moment ago", Attached: 9, Backlog: true},
		{Record: "a scan behind text", Attached: 10, Effort: needsOCR, Backlog: true},
		{Record: "done", Attached: 9, Done: true, Version: scan.Version},
		{Record: "another box's", Attached: 9, Foreign: true},
	}
	for i, row := range rows {
		if _, err := q.change(envelope.Hash{byte(i)}, func(to *scanRow) { *to = row }); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(q *scanQueue, at time.Time, n int, want []scanRow) {
		t.Helper()
		got, err := q.next(false, at, n)
		if err != nil || !slices.EqualFunc(got, want, func(a, b scanRow) bool { return a.Record == b.Record }) {
			t.Errorf("%+v, %v", got, err)
		}
	}
	expect(q, now, 10, rows[:6])
	expect(open(), now, 2, rows[:2]) // after a start
	if err := q.putOff(envelope.Hash{0}, now); err != nil {
		t.Fatal(err)
	}
	expect(q, now, 10, rows[1:6])
	expect(q, now.Add(time.Minute), 2, []scanRow{rows[1], rows[0]})
}

func TestStoredSampleOfScans(t *testing.T) {
	local, open := openQueue(t)
	const stored = `{"record":"r","attached":7,"backlog":true,"foreign":true,"pages":3,"done":true,"trouble":true,"version":%d}`
	here, old, lost := envelope.Hash{1}, envelope.Hash{2}, envelope.Hash{0xff}
	for file, version := range map[envelope.Hash]int{here: scan.Version, old: 1, lost: scan.Version} {
		if err := local.Put("readings", file[:], fmt.Appendf(nil, stored, version), time.Time{}); err != nil {
			t.Fatal(err)
		}
	}
	q := open()
	if err := q.load(); err != nil {
		t.Fatal(err)
	}
	waits := scanRow{Record: "r", Attached: 7, Backlog: true, Foreign: true, Version: scan.Version, file: lost}
	done := scanRow{Record: "r", Attached: 7, Backlog: true, Foreign: true, Pages: 3, Done: true, Trouble: true,
		Version: scan.Version, file: here}
	outdated := scanRow{Record: "r", Attached: 7, Backlog: true, Foreign: true, Version: 1, file: old}
	if q.rows[here] != done || q.rows[lost] != waits || q.rows[old] != outdated {
		t.Errorf("%+v", q.rows)
	}
}

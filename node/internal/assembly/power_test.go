//go:build linux

package assembly

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/packaging/lossyfs"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

func init() { servers = append(servers, lossyfs.Serve) }

// lossy mounts a file system that loses what was not synced. The long
// profile insists on it.
func lossy(t *testing.T) *lossyfs.FS {
	t.Helper()
	if lossyfs.Available() {
		return lossyfs.Start(t)
	}
	const why = "NOT TESTED: loss of unsynced writes needs /dev/fuse and root"
	if fullFaults() {
		t.Fatal(why)
	}
	t.Skip(why)
	return nil
}

// TestFaultPowerCut: whatever part of the unsynced writes a power cut
// leaves, every acknowledged operation, attachment, draft and audit entry
// is there, nothing is half applied, and counters equal a recount. A third
// of the cuts fall inside an open group, a third into the start.
//
//test:system
func TestFaultPowerCut(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	random := scale.Rand(t)
	disk := lossy(t)
	cuts := 6
	if fullFaults() {
		cuts = 60
	}
	b := newTestBoxIn(t, filepath.Join(disk.Dir, "box"))
	b.close()
	all := newAcks()
	seed := random.Int64N(1 << 40)
	disk.Cut(seed)
	b.verify(all) // founded for good
	for n := range cuts {
		seed++
		disk.ShortWrites(n%5 == 4)
		o := order{Dir: b.dir, Small: true}
		if n%3 == 1 {
			o.Gate, o.After = gates[n/3%len(gates)], 1+random.IntN(40)
		}
		c := startChild(t, o, all)
		switch n % 3 {
		case 0:
			if !c.heard("ready") {
				t.Fatalf("the child did not start: %s", c.stderr.String())
			}
			c.listen()
			time.Sleep(time.Duration(random.IntN(400)) * time.Millisecond)
		case 1:
			if !c.heard("inside") {
				t.Fatalf("the child ended by itself: %s", c.stderr.String())
			}
		case 2:
			time.Sleep(time.Duration(random.IntN(300)) * time.Millisecond)
		}
		disk.Cut(seed)
		c.kill()
		t.Logf("cut %d, seed %d", n, seed)
		b.verify(all)
	}
	t.Logf("%d cuts, %d acknowledged records, %d audit entries", cuts, len(all.records), all.audit)
	if len(all.records) == 0 {
		t.Fatal("nothing was acknowledged")
	}
}

// TestFaultSyncFails: a failed sync of the journal, the store, the audit log or local.db ends the process.
// What it lost was never acknowledged.
//
//test:system
func TestFaultSyncFails(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	random := scale.Rand(t)
	disk := lossy(t)
	b := newTestBoxIn(t, filepath.Join(disk.Dir, "box"))
	b.close()
	all := newAcks()
	for _, suffix := range []string{".seg", "store.db", ".log", "local.db", ".seg"} {
		c := startChild(t, order{Dir: b.dir, Small: true}, all)
		if !c.heard("ready") {
			t.Fatalf("the child did not start: %s", c.stderr.String())
		}
		disk.FailSync(suffix, 3+random.IntN(10))
		late := time.AfterFunc(20*time.Second, func() { c.cmd.Process.Kill() })
		c.heard("")
		if c.cmd.Wait(); !late.Stop() {
			t.Fatalf("%s: the child went on after a failed sync", suffix)
		}
		disk.Cut(random.Int64())
		b.verify(all)
	}
	if len(all.records) == 0 {
		t.Fatal("nothing was acknowledged")
	}
}

// TestFaultHangingWrite: a disk that does not answer ends the process at
// the ceiling, not when the disk comes back.
//
//test:system
func TestFaultHangingWrite(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	random := scale.Rand(t)
	disk := lossy(t)
	b := newTestBoxIn(t, filepath.Join(disk.Dir, "box"))
	b.close()
	all := newAcks()
	const ceiling, hang = time.Second, time.Minute
	c := startChild(t, order{Dir: b.dir, Small: true, Stall: ceiling}, all)
	if !c.heard("ready") {
		t.Fatalf("the child did not start: %s", c.stderr.String())
	}
	time.Sleep(100 * time.Millisecond)
	late := time.AfterFunc(hang/2, func() { c.cmd.Process.Kill() })
	var ended atomic.Bool
	go func() {
		defer ended.Store(true)
		c.heard("")
		c.cmd.Wait()
	}()
	for ; !ended.Load(); time.Sleep(ceiling / 4) { // The first write to hang may be an attachment's, which holds up nobody else.
		disk.Hang(hang)
	}
	if disk.Hang(0); !late.Stop() {
		t.Fatal("the child waited for the disk")
	}
	disk.Cut(random.Int64())
	b.verify(all)
}

// TestFaultFullDisk: a disk that fills up refuses writes with a sentence,
// goes on reading, also after a restart, and takes writes again by itself.
//
//test:system
func TestFaultFullDisk(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	disk := lossy(t)
	b := newTestBoxIn(t, filepath.Join(disk.Dir, "box"))
	first := b.report("duty", "满盘之前")
	b.check()
	if err := b.Ledger.Storage.Space.Tend(); err != nil {
		t.Fatal(err)
	}
	ballast := filepath.Join(b.dir, "ballast")
	if info, err := os.Stat(ballast); err != nil || info.Size() != smallMarks.Ballast {
		t.Fatalf("no ballast: %v", err)
	}
	free, err := b.Ledger.Storage.Space.Free()
	if err != nil {
		t.Fatal(err)
	}
	used := (int64(1)<<40 - free)
	refused := func(when string) {
		t.Helper()
		_, err := b.Matters.Create(
			context.Background(),
			b.people["duty"],
			"event",
			"",
			matter.Input{Fields: map[string]any{"title": "满盘时", "type": "01", "village": village}},
		)
		if !errors.Is(err, errs.ErrFull) {
			t.Fatalf("%s: %v", when, err)
		}
		if view, err := b.Views.Page(b.people["duty"], first.ID); err != nil || view.Title != "满盘之前" {
			t.Fatalf("%s: reading: %q %v", when, view.Title, err)
		}
		page, err := b.Views.Query(context.Background(), b.people["duty"], view.Query{Limit: 50})
		if err != nil || len(page.Items) == 0 {
			t.Fatalf("%s: listing: %v", when, err)
		}
		if err := b.Ledger.AuditUser(b.people["duty"].User, audit.Entry{Action: "reveal", Result: "ok"}); err != nil {
			t.Fatalf("%s: a reading could not be noted: %v", when, err)
		}
	}
	disk.Capacity(used + smallMarks.Refuse - 1<<20)
	refused("below the watermark")
	disk.Capacity(used + smallMarks.Refuse + 1<<20)
	refused("between the watermarks")
	disk.Capacity(used + smallMarks.Spend/2) // others fill it further
	if err := b.Ledger.Storage.Space.Tend(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(ballast); err == nil {
		t.Fatal("the ballast was not given up")
	}
	refused("without ballast")
	b.close()
	b.open()
	refused("after a restart")
	disk.Capacity(1 << 40)
	again := b.report("duty", "有空间之后")
	if again.Number == "" {
		t.Fatal("no number")
	}
	if err := b.Ledger.Storage.Space.Tend(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(ballast); err != nil {
		t.Fatal("no ballast is laid in again")
	}
	b.check()
}

// TestFaultStoreWaitsForRoom: where others take all room between look and
// write, the journal refuses, the store waits with what was answered, and
// the process lives.
//
//test:system
func TestFaultStoreWaitsForRoom(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	disk := lossy(t)
	b := newTestBoxIn(t, filepath.Join(disk.Dir, "box"))
	for range 3 {
		b.report("duty", "先有几件")
	}
	b.check()
	free, err := b.Ledger.Storage.Space.Free()
	if err != nil {
		t.Fatal(err)
	}
	b.Ledger.Storage.Space.Marks = diskspace.Marks{} // as if others took all room between look and write
	disk.Capacity(int64(1)<<40 - free)
	var kept []envelope.RecordID
	for range 200 {
		r, err := b.Matters.Create(
			context.Background(),
			b.people["duty"],
			"event",
			"",
			matter.Input{Fields: map[string]any{"title": "盘已满", "type": "01", "village": village, "people/0/name": "张建国"}},
		)
		if errors.Is(err, errs.ErrFull) {
			break
		}
		if err != nil && !errors.Is(err, errs.ErrBehind) {
			t.Fatal(err)
		}
		if err == nil {
			kept = append(kept, r.ID)
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), fixture.Patience)
	defer cancel()
	err = b.Ledger.Sync(ctx)
	behind := errors.Is(err, errs.ErrBehind)
	if err != nil && !behind {
		t.Fatalf("whoever waits for the store is not told that it has no room: %v", err)
	}
	if len(kept) > 0 && !behind {
		t.Log("the store found room for everything in its own free pages")
	}
	disk.Capacity(1 << 40)
	b.check()
	for _, id := range kept {
		if r, err := b.Ledger.Record(id); err != nil || r.Number == "" {
			t.Fatalf("%s is gone: %v", id, err)
		}
	}
	b.report("duty", "又有空间")
	t.Logf("%d taken on the full disk, the store waited: %v", len(kept), behind)
}

// A box whose audit log or local.db takes no more writes refuses every sign-in, so it must end and be started again.
//
//test:system
func TestFaultSyncEndsTheBox(t *testing.T) {
	t.Parallel()
	syncEndsTheBox(t, ".log", func(b *Box) error { return b.Ledger.AuditSystem(audit.Entry{Action: "sign_in", Result: "failed"}) })
	syncEndsTheBox(t, "local.db", func(b *Box) error { return b.Ledger.Local.Put("drafts", []byte("key"), nil, time.Time{}) })
}

func syncEndsTheBox(t *testing.T, file string, write func(*Box) error) {
	disk := lossy(t)
	b := newTestBoxIn(t, filepath.Join(disk.Dir, "box"))
	b.close()
	ended := make(chan error, 1)
	box, err := start(newBox(ledger.Options{Dir: b.dir, Clock: b.clock, Journals: testJournals{}, Marks: &smallMarks, ManualJobs: true,
		Fatal: func(err error) { ended <- err }}))
	if err != nil {
		t.Fatal(err)
	}
	disk.FailSync(file, 0)
	if err := write(box); err == nil {
		t.Errorf("%s: what was not synced counts as written", file)
	}
	select {
	case err := <-ended:
		if !errors.Is(err, syscall.EIO) {
			t.Errorf("the box ends with %v", err)
		}
	case <-time.After(time.Minute):
		t.Errorf("the box goes on without its %s", file)
	}
	if err := box.Ledger.Close(); err != nil {
		t.Log(err) // The disk has failed.
	}
	b.open()
	if err := write(b.Box); err != nil {
		t.Errorf("after a start: %v", err)
	}
}

// bbolt goes on from a commit whose last sync failed, and so writes over the pages of the last state that the disk has.
//
//test:system
func TestFaultWriteAfterAFailedSync(t *testing.T) {
	t.Parallel()
	disk := lossy(t)
	// A commit syncs its data and then its meta page. The first commit after a start has one more sync.
	for n := range 2 * 3 * 2 {
		first, second, restart := n%2, n/2%3, n >= 6
		path := filepath.Join(disk.Dir, fmt.Sprint(n, "-local.db"))
		open := func() *store.Local {
			local, err := store.OpenLocal(path)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = local.Close() }) // The disk may be gone.
			return local
		}
		put := func(local *store.Local, key string) error { // Each key has its own bucket, and so its own page.
			return local.Put(key, []byte(key), bytes.Repeat([]byte(key), 2000), time.Time{})
		}
		local := open()
		if err := errors.Join(put(local, "a"), put(local, "b"), put(local, "a"), put(local, "b")); err != nil {
			t.Fatal(err)
		}
		disk.FailSync("local.db", first)
		if put(local, "a") == nil {
			t.Fatal("a write that was not synced counts as written")
		}
		if restart {
			if err := local.Close(); err != nil {
				t.Fatal(err)
			}
			local = open()
		}
		disk.FailSync("local.db", second)
		acknowledged := []string{"a", "b"}
		if put(local, "c") == nil {
			acknowledged = append(acknowledged, "c")
		}
		if err := local.Close(); err != nil {
			t.Fatal(err)
		}
		disk.Cut(int64(n))
		local = open()
		for _, key := range acknowledged {
			if _, found, err := local.Get(key, []byte(key)); !found {
				t.Errorf("syncs %d and %d failed (restart between them: %t), and %s is lost: %v", first, second, restart, key, err)
			}
		}
	}
}

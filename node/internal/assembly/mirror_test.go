package assembly

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// openWith opens the box under a choice of the second disk.
func (b *testBox) openWith(mirror string) error {
	b.t.Helper()
	b.close()
	box, err := Open(
		ledger.Options{
			Dir:        b.dir,
			Journals:   testJournals{},
			Clock:      b.clock,
			Fatal:      func(err error) { b.t.Error(err) },
			Marks:      &smallMarks,
			Mirror:     mirror,
			ManualJobs: true,
		},
	)
	if err == nil {
		b.Box = box
	}
	return err
}

// newMirroredBox writes its journal to two directories.
func newMirroredBox(t *testing.T) (*testBox, string) {
	t.Helper()
	b, mirror := newTestBox(t), t.TempDir()
	if err := b.openWith(mirror); err != nil {
		t.Fatal(err)
	}
	return b, mirror
}

// segmentsOf lists the journal's files below a directory, oldest first.
func segmentsOf(t *testing.T, root string) []string {
	t.Helper()
	var out []string
	for _, dir := range []string{"history", "journal"} {
		found, err := filepath.Glob(filepath.Join(root, dir, "*", "*.seg"))
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, found...)
	}
	if len(out) == 0 {
		t.Fatal("no journal in " + root)
	}
	slices.SortFunc(out, func(a, b string) int { return strings.Compare(filepath.Base(a), filepath.Base(b)) })
	return out
}

// flipIn changes a byte of what is written in a file.
func flipIn(t *testing.T, random *rand.Rand, path string) {
	t.Helper()
	body, err := os.ReadFile(path)
	if err == nil {
		used := len(bytes.TrimRight(body, "\x00"))
		body[random.IntN(used)] ^= 0x10
		err = os.WriteFile(path, body, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func (b *testBox) mustCheck(whole bool) CheckReport {
	b.t.Helper()
	r, err := Check(context.Background(), b.dir, CheckOptions{Journals: testJournals{}})
	if err != nil || whole != (len(r.Problems) == 0) {
		b.t.Fatalf("check: %v %v", r.Problems, err)
	}
	return r
}

// TestSecondDisk: remembered, healed from and into, refused where it is not
// mounted, and left by a person's decision alone.
func TestSecondDisk(t *testing.T) {
	t.Parallel()
	random := scale.Rand(t)
	b, mirror := newMirroredBox(t)
	titles := map[envelope.RecordID]string{}
	report := func(title string) { titles[b.report("duty", title).ID] = title }
	holds := func() {
		t.Helper()
		for id, title := range titles {
			if v, err := b.Views.Page(b.people["duty"], id); err != nil || v.Title != title {
				t.Fatalf("%q %v", v.Title, err)
			}
		}
		b.verifyJournal()
	}
	for _, side := range []string{b.dir, mirror} { // the newest segment, on either disk
		report("写在两块盘上")
		if r, err := b.Box.Check(context.Background(), CheckOptions{Progress: func(string, int64, int64) {}}); err != nil ||
			len(r.Problems) > 0 ||
			r.Mirror != mirror {
			t.Fatalf("check of the running box: %+v %v", r.Problems, err)
		}
		b.close()
		segments := segmentsOf(t, side)
		flipIn(t, random, segments[len(segments)-1])
		b.mustCheck(false)
		b.open()
		holds()
		b.close()
		b.mustCheck(true)
		b.open()
	}
	b.close()
	flipIn(t, random, segmentsOf(t, mirror)[0]) // an old one is found by check, and healed when a person asks
	if r := b.mustCheck(false); !strings.Contains(strings.Join(r.Problems, "\n"), "--journal-mirror "+mirror) {
		t.Errorf("check does not say what to do: %v", r.Problems)
	}
	if err := b.openWith(mirror); err != nil {
		t.Fatal(err)
	}
	holds()
	b.close()
	b.mustCheck(true)

	away := mirror + ".unmounted"
	if err := errors.Join(os.Rename(mirror, away), os.Mkdir(mirror, 0o700)); err != nil {
		t.Fatal(err)
	}
	_, err := Open(ledger.Options{Dir: b.dir, Journals: testJournals{}, Clock: b.clock})
	if !errors.Is(err, envelope.ErrMirrorMissing) || !strings.Contains(err.Error(), "--journal-mirror off") ||
		!strings.Contains(err.Error(), mirror) {
		t.Fatalf("started without its second disk: %v", err)
	}
	if err := b.openWith(ledger.MirrorOff); err != nil {
		t.Fatal(err)
	}
	report("只有一块盘")
	b.close()
	b.open() // the decision is remembered
	report("还是一块盘")
	b.close()
	if err := errors.Join(os.Remove(mirror), os.Rename(away, mirror), b.openWith(mirror)); err != nil {
		t.Fatal(err)
	}
	holds()
	b.close()
	b.mustCheck(true)
	b.open()
	other := newBoxOf(t, other, domain.LevelTownship)
	if err := other.openWith(mirror); !errors.Is(err, envelope.ErrMirrorForeign) {
		t.Fatalf("another box took the disk: %v", err)
	}
}

// TestErasingReachesTheSecondDisk.
func TestErasingReachesTheSecondDisk(t *testing.T) {
	t.Parallel()
	b, mirror := newMirroredBox(t)
	r := b.report("duty", "要销毁的内容")

	each := func(root string) int {
		n := 0
		if err := b.Ledger.Opts.Journals.Range(ledger.JournalFilesOf(root, "", b.Ledger.ID.Origin()), func(g envelope.Replayed) error {
			for _, raw := range g.KeyFrames {
				if f, err := envelope.DecodeKeyFrame(raw); err == nil && f.Record == r.ID {
					n++
				}
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		return n
	}
	if each(mirror) == 0 {
		t.Fatal("no keys on the second disk")
	}
	if err := b.Ledger.Sync(context.Background()); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Ledger.Opts.Journals.Zero(b.Ledger.JournalFiles(), envelope.Position{}, func(raw []byte) bool {
		f, err := envelope.DecodeKeyFrame(raw)
		return err == nil && f.Record == r.ID
	}); err != nil {
		t.Fatal(err)
	}
	if each(b.dir) != 0 || each(mirror) != 0 {
		t.Errorf("keys left: %d on the first disk, %d on the second", each(b.dir), each(mirror))
	}
}

// TestFaultKillWithTwoDisks: what was acknowledged survives kills inside an
// open group, and after each the newest segment lost or changed on one of
// the disks.
//
//test:long
func TestFaultKillWithTwoDisks(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes minutes with the race detector")
	}
	random := scale.Rand(t)
	rounds := 6
	if fullFaults() {
		rounds = 60
	}
	b := newTestBoxIn(t, memoryDir(t))
	mirror := memoryDir(t)
	if err := b.openWith(mirror); err != nil {
		t.Fatal(err)
	}
	b.close()
	all := newAcks()
	for round := range rounds {
		c := startChild(t, order{Dir: b.dir, Small: true, Gate: gates[round%len(gates)], After: 1 + random.IntN(60)}, all)
		if !c.heard("inside") {
			t.Fatalf("the child ended by itself: %s", c.stderr.String())
		}
		c.kill()
		b.verify(all)
		side := []string{b.dir, mirror}[round%2]
		segments := segmentsOf(t, side)
		newest := segments[len(segments)-1]
		if round%4 < 2 {
			flipIn(t, random, newest)
		} else if err := os.Remove(newest); err != nil {
			t.Fatal(err)
		}
		b.verify(all)
	}
	if len(all.records) == 0 {
		t.Fatal("nothing was acknowledged")
	}
}

// TestServiceMayNotWriteThere: a unit keeps the service from most places, and
// the sentence says which lines open one.
func TestServiceMayNotWriteThere(t *testing.T) {
	t.Parallel()
	err := &os.PathError{Op: "open", Path: "/data2/mirror/fengqiao-journal-mirror", Err: syscall.EROFS}
	if got := ledger.MirrorSentence(err, "/data2/mirror").Error(); !strings.Contains(got, "ReadWritePaths=/data2/mirror\n") {
		t.Error(got)
	}
	if got := ledger.MirrorSentence(err, "/srv/mirror"); !errors.Is(got, err) || got.Error() != err.Error() {
		t.Errorf("another disk is read-only: %v", got)
	}
}

package rollout

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// These tests run real agents and real installers on the clock of synctest. The boxes, their lines and systemd are stand-ins.

const old, next = "2026.1.1.9+gaaaa", "2028.1.2.10+gbbbb"

type world struct {
	*testing.T
	key   ed25519.PrivateKey
	boxes []*box // in a county the first governs
	work  sync.WaitGroup
}

type box struct {
	w              *world
	name           string
	data, programs string
	packaged       string // the version of the package
	agent          atomic.Pointer[Agent]
	stop           func()

	cut, released, rejects, full, noSheet, driveOut, noInstaller, besideOutdated atomic.Bool

	backup, starts, carried, cutAfter, level atomic.Int64
}

func (w *world) check(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func inWorld(t *testing.T, names []string, test func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(55 * time.Minute) // five to nine in Beijing
		w := &world{T: t}
		private, public, err := upgrade.NewKey()
		w.check(err)
		w.key, err = upgrade.PrivateKey(private)
		for _, name := range names {
			b := &box{w: w, name: name, packaged: old, data: t.TempDir(), programs: filepath.Join(t.TempDir(), "programs")}
			w.check(errors.Join(err, upgrade.Pin(b.programs, public)))
			w.boxes = append(w.boxes, b)
		}
		for _, b := range w.boxes {
			w.check(b.systemctl(t.Context(), "restart"))
			w.work.Go(b.watchRequests)
		}
		t.Cleanup(w.work.Wait)
		test(w)
	})
}

func (b *box) installer() *upgrade.Installer {
	return &upgrade.Installer{Dir: b.programs, Data: b.data, Packaged: b.packaged, Systemctl: b.systemctl, Log: io.Discard}
}

func (b *box) watchRequests() {
	for ; b.w.Context().Err() == nil; time.Sleep(time.Second) {
		if _, err := os.Stat(filepath.Join(b.data, upgrade.StageDir, upgrade.RequestFile)); err == nil && !b.noInstaller.Load() {
			if err := b.installer().Run(b.w.Context()); err != nil {
				b.w.Error(err)
			}
		}
	}
}

func (b *box) systemctl(_ context.Context, args ...string) error {
	if args[0] != "restart" {
		return nil
	}
	if b.agent.Swap(nil) != nil {
		b.stop()
	}
	version := b.packaged
	if path, err := upgrade.Successor(b.programs, b.packaged); err != nil || path != "" && b.rejects.Load() {
		return errors.Join(err, errors.New("the job failed"))
	} else if path != "" {
		version = next
	}
	a := New(Options{Box: b, Data: b.data, Programs: b.programs, Version: version, Log: slog.New(slog.DiscardHandler),
		Jobs: new(jobs.Scheduler)})
	ctx, cancel := context.WithCancel(b.w.Context())
	ended := make(chan struct{})
	b.stop = func() { cancel(); <-ended }
	b.w.work.Go(func() { defer close(ended); a.Run(ctx) })
	b.starts.Add(1)
	b.agent.Store(a)
	return nil
}

func (b *box) origin() (h envelope.Hash) { copy(h[:], b.name); return h }

func (b *box) Level() uint16                { return uint16(max(b.level.Load(), 2)) }
func (b *box) Ready() bool                  { return true }
func (b *box) LastBackup() (int64, error)   { return b.backup.Load(), nil }
func (b *box) Ordered(string) error         { return nil }
func (b *box) Linked() bool                 { return len(b.w.boxes) > 1 && !b.cut.Load() }
func (b *box) MayGovern() bool              { return len(b.w.boxes) > 1 && b == b.w.boxes[0] }
func (b *box) Governs(h envelope.Hash) bool { return h == b.w.boxes[0].origin() }

func (b *box) Obstacle() domain.Text {
	if b.besideOutdated.Load() {
		return domain.Text{ZH: "请先升级店口镇", EN: "upgrade Diankou first"}
	}
	return domain.Text{}
}

func (b *box) Room(int64) error {
	if b.full.Load() {
		return errs.ErrFull
	}
	return nil
}

func (b *box) HurryNightly() error {
	if b.noSheet.Load() {
		return errs.ErrState
	}
	if !b.driveOut.Load() {
		b.backup.Store(time.Now().UnixMilli())
	}
	return nil
}

func (b *box) Nightly(string) api.Nightly {
	if b.noSheet.Load() {
		return api.Nightly{Text: "the box has no emergency sheet"}
	}
	return api.Nightly{Dir: "/media/backup", Text: "the drive is not in"}
}

func (b *box) Members() (out []Member) {
	for _, m := range b.w.boxes {
		if b.MayGovern() {
			out = append(out, Member{Origin: m.origin(), Name: m.name, Build: old, Self: m == b})
		}
	}
	return out
}

func (b *box) Call(ctx context.Context, to envelope.Hash, talk func(net.Conn) error) error {
	for _, other := range b.w.boxes {
		if a := other.agent.Load(); other.origin() == to && a != nil && !other.cut.Load() {
			near, far := net.Pipe()
			go func() {
				defer far.Close()
				if !other.released.Load() {
					a.Serve(ctx, b.origin(), far)
				}
			}()
			return errors.Join(talk(line{near, other}), near.Close())
		}
	}
	return errors.New("no route")
}

type line struct {
	net.Conn
	to *box
}

func (l line) Write(p []byte) (int, error) {
	if limit := l.to.cutAfter.Load(); l.to.carried.Add(int64(len(p))) > limit && limit > 0 {
		l.to.cutAfter.Store(0)
		l.to.cut.Store(true)
		_, err := l.Conn.Write(p[:len(p)/2])
		return 0, errors.Join(err, l.Close(), io.ErrClosedPipe)
	}
	return l.Conn.Write(p)
}

func (l line) Read(p []byte) (int, error) {
	if l.to.released.Load() {
		return 0, errors.ErrUnsupported
	}
	return l.Conn.Read(p)
}

// file is an upgrade whose program takes four pieces.
func (w *world) file(key ed25519.PrivateKey, version, architecture string) []byte {
	noise := make([]byte, 3*pieceSize)
	rand.Read(noise)
	program := "#!/bin/sh\necho fengqiao version " + version + "\nexit\n" + hex.EncodeToString(noise)
	var file bytes.Buffer
	_, err := upgrade.Pack(&file, key, version, map[string][]byte{architecture: []byte(program), "abacus": []byte("another")})
	w.check(err)
	return file.Bytes()
}

func (b *box) stage(file []byte) error {
	_, err := b.agent.Load().Stage(bytes.NewReader(file))
	return err
}

func (b *box) status() api.Upgrade {
	synctest.Wait()
	s, err := b.agent.Load().Status("en")
	b.w.check(err)
	return s
}

func (w *world) plan(first *box, hour *int) {
	_, err := w.boxes[0].agent.Load().Plan(api.UpgradePlan{First: Member{Origin: first.origin()}.id(), Hour: hour})
	w.check(err)
}

// after lets time pass, and requires the stages that the county shows and that they are true.
func (w *world) after(d time.Duration, stages, progress string) api.Upgrade {
	w.Helper()
	time.Sleep(d)
	s := w.boxes[0].status()
	var got []string
	for i, shown := range s.Boxes {
		got = append(got, shown.Stage)
		if runs := w.boxes[i].status().Running; (shown.Stage == done) != (runs == next) && shown.Stage != away {
			w.Errorf("%s is shown as %s and runs %s", shown.Name, shown.Stage, runs)
		}
	}
	if strings.Join(got, " ") != stages || !strings.Contains(s.Progress, progress) {
		w.Fatalf("want %s and %q, got %+v", stages, progress, s)
	}
	return s
}

func TestOneTownshipFirstAndTheRestAtTheHour(t *testing.T) {
	inWorld(t, []string{"county", "first", "cut", "released"}, func(w *world) {
		county, first, cut, released := w.boxes[0], w.boxes[1], w.boxes[2], w.boxes[3]
		released.released.Store(true)
		cut.cutAfter.Store(2*pieceSize + pieceSize/2)
		file := w.file(w.key, next, runtime.GOARCH)
		w.check(county.stage(file))
		w.after(5*time.Second, "unknown unknown unknown unknown", "")
		if first.carried.Load() != 0 {
			w.Fatal("something was sent without a plan")
		}
		nine := 9
		w.plan(first, &nine)
		w.after(4*time.Minute, "ready done away by_hand", "follow at 9:00")
		w.after(3*time.Minute, "done done away by_hand", "Boxes left: 2") // the county's box has restarted, and keeps its plan
		cut.cut.Store(false)
		w.after(2*time.Minute, "done done done by_hand", "Boxes left: 1")
		if n := cut.carried.Load(); n > int64(len(file))+pieceSize+pieceSize/4 {
			w.Errorf("%d bytes were sent for a file of %d: the transfer began again", n, len(file))
		}
		kept, _ := filepath.Glob(filepath.Join(cut.data, upgrade.StageDir, "*.gz*"))
		if cut.backup.Load() == 0 || cut.starts.Load() != 2 || released.starts.Load() != 1 || len(kept) > 0 {
			w.Error(cut.backup.Load(), cut.starts.Load(), released.starts.Load(), kept)
		}
	})
}

func TestNoFurtherIfTheFirstWentBack(t *testing.T) {
	inWorld(t, []string{"county", "first", "other"}, func(w *world) {
		first := w.boxes[1]
		first.rejects.Store(true)
		w.check(w.boxes[0].stage(w.file(w.key, next, runtime.GOARCH)))
		w.plan(first, nil)
		s := w.after(150*time.Second, "ready stopped ready", "no other box is upgraded")
		if !s.Halted || !strings.Contains(s.Boxes[1].Message, "went back to "+old) || first.starts.Load() != 2 {
			w.Fatal(s, first.starts.Load())
		}

		// Under a new plan it works, but a technician takes it back before the hour.
		first.rejects.Store(false)
		nine := 9
		w.plan(first, &nine)
		w.after(140*time.Second, "ready done ready", "follow at 9:00")
		w.check(first.installer().Back(w.Context()))
		w.after(time.Minute, "ready stopped ready", "no other box is upgraded")
	})
}

func TestOthersWaitWhileTheFirstIsSilent(t *testing.T) {
	inWorld(t, []string{"county", "first", "full"}, func(w *world) {
		w.boxes[2].full.Store(true)
		w.check(w.boxes[0].stage(w.file(w.key, next, runtime.GOARCH)))
		nine := 9
		w.plan(w.boxes[1], &nine)
		if s := w.after(290*time.Second, "ready done stopped", "at 9:00"); !strings.Contains(s.Boxes[2].Message, "too full") {
			w.Fatal(s)
		}
		w.boxes[1].cut.Store(true)
		w.after(time.Minute, "ready away stopped", "goes first")
		w.check(w.boxes[0].agent.Load().EndPlan())
		w.boxes[1].cut.Store(false)
		time.Sleep(30 * time.Second)
		if n := w.boxes[0].starts.Load(); n != 1 {
			w.Fatal("the county's box started", n, "times")
		}
	})
}

func TestDamagedProgramIsNotSentForEver(t *testing.T) {
	inWorld(t, []string{"county", "first"}, func(w *world) {
		county := w.boxes[0].agent.Load()
		w.check(w.boxes[0].stage(w.file(w.key, next, runtime.GOARCH)))
		m, _, err := county.staged()
		w.check(err)
		p, err := m.For(runtime.GOARCH, old)
		w.check(errors.Join(err, os.WriteFile(county.path(p), make([]byte, p.Size), 0o600)))
		w.plan(w.boxes[1], nil)
		if s := w.after(2*time.Minute, "ready stopped", "no other box"); !strings.Contains(s.Boxes[1].Message, "damaged twice") {
			w.Fatal(s)
		}
	})
}

func TestOnlyTheCountyMakesOffers(t *testing.T) {
	inWorld(t, []string{"county", "one", "two"}, func(w *world) {
		one, to := w.boxes[1].agent.Load(), Member{Origin: w.boxes[2].origin()}
		if r := one.ask(w.Context(), to, offer{}, nil); r.Stage != away {
			w.Fatal("a township was answered:", r)
		}
		w.check(w.boxes[1].stage(w.file(w.key, next, runtime.GOARCH)))
		if _, err := one.Plan(api.UpgradePlan{First: to.id()}); !strings.Contains(fmt.Sprint(err), "Only the county's box") {
			w.Fatalf("a township made a plan: %v", err)
		}
	})
}

func TestLoneBox(t *testing.T) {
	inWorld(t, []string{"alone"}, func(w *world) {
		b, good := w.boxes[0], w.file(w.key, next, runtime.GOARCH)
		refused := func(words string, err error) {
			w.Helper()
			if _, ok := errors.AsType[*upgrade.Refusal](err); !ok || !strings.Contains(err.Error(), words) {
				w.Errorf("want %q, got %v", words, err)
			}
		}
		install := func() error { _, err := b.agent.Load().Install(); return err }
		shows := func(words string, trouble bool) {
			w.Helper()
			time.Sleep(100 * time.Second)
			if s := b.status(); s.Busy || s.Trouble != trouble || !strings.Contains(s.Message, words) {
				w.Fatalf("want %q, got %+v", words, s)
			}
		}
		refused("no complete upgrade file", install())
		w.check(b.stage(good))
		flipped := bytes.Clone(good)
		flipped[len(good)/2] ^= 1
		for _, broken := range [][]byte{nil, []byte("a letter"), good[:600], good[:len(good)/2], flipped} {
			refused("damaged", b.stage(broken))
		}
		refused("signature is wrong", b.stage(w.file(ed25519.NewKeyFromSeed(make([]byte, 32)), next, runtime.GOARCH)))
		refused("architecture", b.stage(w.file(w.key, next, "sparc")))
		refused("not newer", b.stage(w.file(w.key, old, runtime.GOARCH)))
		b.full.Store(true)
		refused("too full", b.stage(good))
		b.full.Store(false)
		if s := b.status(); s.Staged != next || !s.Install {
			w.Fatal("a refused file displaced the good one:", s)
		}

		b.noSheet.Store(true)
		refused("no emergency sheet", install())
		b.noSheet.Store(false)
		b.driveOut.Store(true)
		w.check(install())
		refused("under way", b.stage(good))
		shows("the drive is not in", true)
		b.driveOut.Store(false)
		b.noInstaller.Store(true)
		w.check(install())
		shows("does not answer", true)
		b.noInstaller.Store(false)
		shows("does not answer", true) // the request was withdrawn
		w.check(install())
		shows("Version "+next+" is installed", false)
		if s := b.status(); s.Running != next || s.Staged != "" || b.starts.Load() != 2 {
			w.Fatal(s, b.starts.Load())
		}
	})
}

func TestWayBackEndsAtALevelThatThePreviousReleaseDoesNotRead(t *testing.T) {
	for _, c := range []struct {
		packaged string
		raised   int64
		refusal  string
	}{
		{baselineVersion, envelope.BaselineLevel, ""},
		{baselineVersion, envelope.Level, "cannot be taken back"},
		{"2027.01.04.2011+gc2a23a44", envelope.BaselineLevel, "cannot be taken back"},
		{"2026.12.29.1333+g35a668dc", 0, "cannot be taken back"},
	} {
		packaged, refusal := c.packaged, c.refusal
		inWorld(t, []string{"alone"}, func(w *world) {
			b := w.boxes[0]
			b.packaged = packaged
			w.check(b.systemctl(w.Context(), "restart"))
			w.check(b.stage(w.file(w.key, next, runtime.GOARCH)))
			_, err := b.agent.Load().Install()
			w.check(err)
			time.Sleep(3 * time.Minute)
			b.level.Store(c.raised)
			time.Sleep(time.Minute)
			w.check(b.systemctl(w.Context(), "restart")) // A later start no longer sees which release came before.
			time.Sleep(time.Minute)
			err, want := b.installer().Back(w.Context()), packaged
			if refusal != "" {
				want = next
			}
			running := b.status().Running
			if running != want || (err == nil) != (refusal == "") || !strings.Contains(fmt.Sprint(err), refusal) {
				w.Errorf("going back to %s: %v, and %s runs", packaged, err, running)
			}
		})
	}
}

func TestUpgradeBesideAnOutdatedBoxIsTakenBackOrRefused(t *testing.T) {
	inWorld(t, []string{"alone"}, func(w *world) {
		b := w.boxes[0]
		w.check(b.stage(w.file(w.key, next, runtime.GOARCH)))
		_, err := b.agent.Load().Install()
		w.check(err)
		for b.starts.Load() < 2 {
			time.Sleep(100 * time.Millisecond)
		}
		b.besideOutdated.Store(true) // Only the new program objects.
		if s := b.status(); !s.Busy || !strings.Contains(s.Message, "upgrade Diankou first") {
			w.Errorf("during the trial: %+v", s)
		}
		time.Sleep(time.Minute)
		if s := b.status(); s.Running != old || !s.Trouble {
			w.Errorf("afterwards: %+v", s)
		}
		if _, err := b.agent.Load().Install(); !strings.Contains(fmt.Sprint(err), "upgrade Diankou first") {
			w.Errorf("a box that knows the obstacle: %v", err)
		}
	})
}

func TestStoredSample(t *testing.T) {
	data := t.TempDir()
	dir := filepath.Join(data, upgrade.StageDir)
	sample := []byte(`{"id":"A","first":"0f","hour":0}`)
	if err := errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(filepath.Join(dir, planFile), sample, 0o600)); err != nil {
		t.Fatal(err)
	}
	if p := New(Options{Data: data}).plan; p.ID != "A" || p.First != "0f" || p.Hour == nil || *p.Hour != 0 {
		t.Fatal(p)
	}
}

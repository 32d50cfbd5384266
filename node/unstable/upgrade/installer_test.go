package upgrade

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"
)

const packaged, second, third = "2026.1.1.9+gaaaa", "2026.1.1.10+gbbbb", "2026.2.1.11+gcccc"

// machine is a box's two directories with a service manager that only exists here. Its clock is that of synctest.
type machine struct {
	*testing.T
	dir, data string
	key       ed25519.PrivateKey
	requests  int

	mu     sync.Mutex
	faults map[string]string // by version
	says   Running
	since  time.Time
	starts []time.Time
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func onMachine(t *testing.T, test func(*machine)) {
	synctest.Test(t, func(t *testing.T) {
		m := &machine{T: t, dir: filepath.Join(t.TempDir(), "programs"), data: t.TempDir(), faults: map[string]string{}}
		private, public, err := NewKey()
		check(t, errors.Join(err, Pin(m.dir, public), os.Mkdir(m.staged(""), 0o700)))
		m.key, err = PrivateKey(private)
		check(t, err)
		m.says = Running{Level: 2, Backup: time.Now().UnixMilli()}
		check(t, m.systemctl(t.Context(), "restart", service))
		go func() {
			for ; t.Context().Err() == nil; time.Sleep(time.Second) {
				m.change(func(*Running) {})
			}
		}()
		defer t.Cleanup(func() { time.Sleep(2 * time.Second) })
		test(m)
	})
}

func (m *machine) staged(name string) string { return filepath.Join(m.data, StageDir, name) }

func (m *machine) put(name string, v any) {
	text, err := json.Marshal(v)
	if err = errors.Join(err, os.WriteFile(m.staged("new"), text, 0o600), os.Rename(m.staged("new"), m.staged(name))); err != nil {
		m.Error(err)
	}
}

// change lets the service say how it is, with the fault that its version has.
func (m *machine) change(f func(*Running)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	fault, late := m.faults[m.says.Version], time.Since(m.since) > 30*time.Second
	if fault == "hangs later" && late {
		return
	}
	if fault == "crashes later" && late {
		m.says.Instance += "again"
	}
	m.says.Ready, m.says.Linked = fault != "is not ready", fault != "has no line"
	m.says.Beat++
	f(&m.says)
	m.put(RunningFile, m.says)
}

func (m *machine) systemctl(ctx context.Context, args ...string) error {
	if args[0] != "restart" {
		return nil
	}
	name, err := current(m.dir)
	version := newerOf(name, packaged)
	if name != "" && err == nil {
		_, err = os.Stat(filepath.Join(m.dir, name))
	}
	switch m.faults[version] {
	case "exits":
		return errors.New("the job failed")
	case "hangs":
		<-ctx.Done()
		return ctx.Err()
	}
	m.mu.Lock()
	m.since, m.starts = time.Now(), append(m.starts, time.Now())
	m.says.Version, m.says.Instance = version, fmt.Sprint(len(m.starts))
	m.mu.Unlock()
	m.change(func(*Running) {})
	return err
}

func script(version string) []byte {
	return []byte("#!/bin/sh\necho fengqiao version " + version + "\n")
}

func (m *machine) stage(version string) Program {
	return m.stageWith(m.key, version, map[string][]byte{runtime.GOARCH: script(version)})
}

func (m *machine) stageWith(key ed25519.PrivateKey, version string, programs map[string][]byte) Program {
	var file bytes.Buffer
	manifest, err := Pack(&file, key, version, programs)
	check(m.T, err)
	for archive := tar.NewReader(&file); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		check(m.T, err)
		body, err := io.ReadAll(archive)
		check(m.T, errors.Join(err, os.WriteFile(m.staged(h.Name), body, 0o600)))
	}
	m.requests++
	m.mu.Lock()
	defer m.mu.Unlock()
	m.put(RequestFile, Request{fmt.Sprint(m.requests)})
	return manifest.Programs[0]
}

func (m *machine) installer() *Installer {
	return &Installer{Dir: m.dir, Data: m.data, Packaged: packaged, Systemctl: m.systemctl, Log: io.Discard,
		free: func() (int64, error) { return 1 << 30, nil }}
}

func (m *machine) run() { m.Helper(); check(m.T, m.installer().Run(m.Context())) }

// ends requires the outcome, and that the version runs now and would after another start.
func (m *machine) ends(step, version, words string) {
	m.Helper()
	s, err := ReadState(m.dir)
	name, lerr := current(m.dir)
	check(m.T, errors.Join(err, lerr))
	m.mu.Lock()
	defer m.mu.Unlock()
	if s.Step != step || !strings.Contains(s.Message.EN, words) || s.Message.ZH == "" || strings.Contains(s.Message.ZH+s.Message.EN, "%!") {
		m.Fatalf("want %s with %q, got %+v", step, words, s)
	}
	if m.says.Version != version || newerOf(name, packaged) != version {
		m.Fatalf("want %s, but %s runs and %q is current", version, m.says.Version, name)
	}
	if left, _ := filepath.Glob(filepath.Join(m.dir, "*"+tempSuffix)); len(left) > 0 {
		m.Fatal("left behind:", left)
	}
}

func TestUpgradeAndBack(t *testing.T) {
	onMachine(t, func(m *machine) {
		m.stage(second)
		m.run()
		m.ends(Done, second, "away for 1 s")
		m.stage(third)
		m.run()
		m.run() // a request is handled once
		m.ends(Done, third, third)
		if path, err := Successor(m.dir, packaged); err != nil || filepath.Base(path) != programPrefix+third || len(m.starts) != 3 {
			m.Fatal(path, err, m.starts)
		}
		if path, err := Successor(m.dir, "2027.1.1.99+gdddd"); err != nil || path != "" {
			m.Fatal("a newer package does not run:", path, err)
		}
		m.stage(second)
		m.run()
		m.ends(Refused, third, "not newer")
		check(m.T, m.installer().Back(m.Context()))
		m.run()
		m.ends(WentBack, second, "A technician took")
		if err := m.installer().Back(m.Context()); err == nil || !strings.Contains(err.Error(), "no upgrade to take back") {
			m.Fatal(err)
		}
	})
}

func TestNoWayBackAfterTheLevelWasRaised(t *testing.T) {
	onMachine(t, func(m *machine) {
		m.stage(second)
		m.run()
		m.change(func(r *Running) { r.Level = 3 })
		if err := m.installer().Back(m.Context()); err == nil || !strings.Contains(err.Error(), "Rules level 3") {
			m.Fatal(err)
		}
		m.ends(Done, second, "")
		m.faults[third] = "crashes later"
		m.stage(third)
		time.AfterFunc(5*time.Second, func() { m.change(func(r *Running) { r.Level = 4 }) })
		m.run()
		m.ends(Failed, third, "Rules level 4")
	})
}

func TestRefusalsLeaveTheBoxAlone(t *testing.T) {
	own := map[string][]byte{runtime.GOARCH: script(second)}
	replaced := func(with func(m *machine, path string) error) func(*machine, *Installer) {
		return func(m *machine, _ *Installer) {
			path := m.staged(m.stage(second).Name())
			check(m.T, errors.Join(os.Rename(path, m.staged("moved")), with(m, path)))
		}
	}
	for _, c := range []struct {
		words   string
		prepare func(*machine, *Installer)
	}{
		{"signature is wrong", func(m *machine, _ *Installer) { m.stageWith(ed25519.NewKeyFromSeed(make([]byte, 32)), second, own) }},
		{"signature is wrong", func(m *machine, _ *Installer) {
			m.stage(second)
			signed, err := os.ReadFile(m.staged(ManifestFile))
			changed := bytes.Replace(signed, []byte(".10+"), []byte(".19+"), 1)
			check(m.T, errors.Join(err, os.WriteFile(m.staged(ManifestFile), changed, 0o600)))
		}},
		{"architecture", func(m *machine, _ *Installer) { m.stageWith(m.key, second, map[string][]byte{"sparc": script(second)}) }},
		{"not newer", func(m *machine, _ *Installer) { m.stage("2026.1.1.8+gffff") }},
		{"not newer", func(m *machine, _ *Installer) { m.stage(packaged) }},
		{"is not version", func(m *machine, _ *Installer) { m.stageWith(m.key, third, own) }},
		{"execution control", func(m *machine, _ *Installer) { // The kernel denies permission to run this interpreter.
			m.stageWith(m.key, second, map[string][]byte{runtime.GOARCH: []byte("#!/dev/null\n")})
		}},
		{"does not run", func(m *machine, _ *Installer) { m.stageWith(m.key, second, map[string][]byte{runtime.GOARCH: {0}}) }},
		{"too full", func(m *machine, in *Installer) {
			m.stage(second)
			in.free = func() (int64, error) { return leaveFree, nil }
		}},
		{"No backup", func(m *machine, _ *Installer) {
			m.stage(second)
			m.change(func(r *Running) { r.Backup -= 2 * time.Hour.Milliseconds() })
		}},
		{"not well even now", func(m *machine, _ *Installer) {
			m.stage(second)
			m.change(func(r *Running) { r.Ready, m.faults[packaged] = false, "is not ready" })
		}},
		{"damaged", replaced(func(_ *machine, path string) error { return os.WriteFile(path, script(second), 0o600) })},
		{"symbolic links", replaced(func(m *machine, path string) error { return os.Symlink(m.staged("moved"), path) })},
		{"not a plain file", replaced(func(_ *machine, path string) error { return unix.Mkfifo(path, 0o600) })},
	} {
		t.Run(c.words, func(t *testing.T) {
			onMachine(t, func(m *machine) {
				synctest.Wait()
				in := m.installer()
				c.prepare(m, in)
				check(m.T, in.Run(m.Context()))
				m.ends(Refused, packaged, c.words)
				if programs, _ := filepath.Glob(filepath.Join(m.dir, programPrefix+"*")); len(m.starts) != 1 || len(programs) > 0 {
					m.Fatal(m.starts, programs)
				}
			})
		})
	}
}

func TestUnhealthyProgramIsTakenBack(t *testing.T) {
	for fault, words := range map[string]string{
		"exits": "did not start", "hangs": "did not start", "is not ready": "did not start",
		"crashes later": "stopped by itself", "hangs later": "did not stay healthy", "has no line": "did not reach",
	} {
		t.Run(fault, func(t *testing.T) {
			onMachine(t, func(m *machine) {
				m.change(func(*Running) { m.faults[second] = fault })
				m.stage(second)
				began := time.Now()
				m.run()
				m.ends(WentBack, packaged, words)
				if took := time.Since(began); words == "did not start" && took > 21*time.Second {
					m.Fatal("the desk was away for", took)
				}
			})
		})
	}
}

// The installer cleans up nothing in deferred calls, so a panic leaves on the disk what a kill would.
func TestKillAtEachStep(t *testing.T) {
	for _, course := range []string{"upgrade", "exits", "back"} {
		for step, killed := 1, true; killed; step++ {
			onMachine(t, func(m *machine) {
				m.change(func(*Running) { m.faults[second] = course })
				m.stage(second)
				in, passed := m.installer(), 0
				do := in.Run
				if course == "back" {
					m.run()
					do = in.Back
				}
				in.passing = func() {
					if passed++; passed == step {
						panic("killed")
					}
				}
				func() {
					defer func() { killed = recover() == "killed" }()
					check(m.T, do(m.Context()))
				}()
				if !killed && step < 6 {
					m.Fatalf("%s has only %d steps", course, passed)
				}
				if path, err := Successor(m.dir, packaged); path != "" || err != nil {
					if program, rerr := os.ReadFile(path); !bytes.Equal(program, script(second)) {
						m.Fatalf("%s, step %d: no whole program to start: %v %v", course, step, err, rerr)
					}
				}
				m.run() // as systemd does
				s, err := ReadState(m.dir)
				check(m.T, err)
				switch {
				case s.Step == Done && course != "exits":
					m.ends(Done, second, second)
				case course == "upgrade":
					m.ends(s.Step, packaged, "interrupted")
				default:
					m.ends(s.Step, packaged, "")
				}
				if !slices.Contains([]string{Done, Refused, WentBack}, s.Step) {
					m.Fatalf("%s, step %d: %+v", course, step, s)
				}
			})
		}
	}
}

func TestStoppedInstallerGoesBack(t *testing.T) {
	onMachine(t, func(m *machine) {
		m.stage(second)
		ctx, stop := context.WithTimeout(m.Context(), 10*time.Second)
		defer stop()
		check(m.T, m.installer().Run(ctx))
		m.ends(WentBack, packaged, "interrupted")
	})
}

func TestDirectoryThatOthersMayWrite(t *testing.T) {
	onMachine(t, func(m *machine) {
		m.stage(second)
		check(m.T, os.Chmod(m.dir, 0o775))
		if err := m.installer().Run(m.Context()); err == nil || !strings.Contains(err.Error(), "nobody else may write") {
			m.Fatal(err)
		}
	})
}

// An installer in the field is never replaced by an upgrade file, so these forms must stay readable in both directions.
func TestStoredSample(t *testing.T) {
	read := func(name string) []byte {
		text, err := os.ReadFile(filepath.Join("testdata", name))
		check(t, err)
		return text
	}
	key, err := PublicKey(read("sample.pub"))
	check(t, err)
	archive := tar.NewReader(bytes.NewReader(read("sample.upgrade")))
	_, err = archive.Next()
	check(t, err)
	signed, err := io.ReadAll(archive)
	check(t, err)
	m, err := Verify(key, signed)
	check(t, err)
	p, err := m.For("amd64", packaged)
	check(t, err)
	if h, err := archive.Next(); err != nil || h.Name != p.Name() || p.Copy(io.Discard, archive) != nil || m.Version != second {
		t.Fatal(h, m, err)
	}
	for text, v := range map[string]any{
		`{"id":"A"}`: &Request{},
		`{"version":"1.2","instance":"B","beat":3,"ready":true,"linked":true,"level":2,"backup":5}`: &Running{},
		`{"request":"A","step":"trying","version":"1.2","at":5,"message":{"zh":"中","en":"e"},"by_hand":true,` +
			`"undo":{"program":"fengqiao-1.1","level":2},"back":{"program":"","level":1}}`: &record{},
	} {
		check(t, json.Unmarshal([]byte(text), v))
		if again, err := json.Marshal(v); err != nil || string(again) != text {
			t.Errorf("%s became %s: %v", text, again, err)
		}
	}
}

package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// withSheet runs a command and types a sheet's key when it asks.
func withSheet(secret []string, args ...string) (string, error) {
	cmd := program(args...)
	cmd.Stdin = strings.NewReader(strings.Join(secret, " ") + "\n")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (s *server) readyz() string {
	s.t.Helper()
	res, err := s.client.Get(s.url + "/readyz")
	must(s.t, err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	must(s.t, err)
	return string(text)
}

// contents reads every plain file below dir.
func contents(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() && name != "ballast" {
			files[name], err = os.ReadFile(filepath.Join(dir, name))
		}
		return err
	}))
	return files
}

func says(t *testing.T, out string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(out, w) {
			t.Fatalf("%q is missing in:\n%s", w, out)
		}
	}
}

// TestKeyOnAnotherDrive moves the key of a running box, loses it twice, and restores the box on another machine.
func TestKeyOnAnotherDrive(t *testing.T) {
	t.Parallel()
	dir, stick, archives := filepath.Join(t.TempDir(), "box"), t.TempDir(), t.TempDir()
	mustTool(t, "init", "--data", dir, "--key-place", placeInside)
	s := serve(t, dir, "--tls")
	mustTool(t, "import", "divisions", "--data", dir, file(t, "d.csv", divisionsCSV))
	sheet := s.found(s.code)
	says(t, s.readyz(), "[+]storage_key in the data directory", "[+]disk_encryption ")
	for place, why := range map[string]string{filepath.Join(dir, "identity"): "lies in the data directory", stick + "/none": "that exists"} {
		out, _ := tool(t, "key", "move", "--data", dir, place)
		says(t, out, why)
	}
	aside := filepath.Join(dir, "box.json.bak")
	must(t, os.WriteFile(aside, contents(t, identityDir(dir))["box.json"], 0o600))
	says(t, mustTool(t, "key", "move", "--data", dir, stick), "still holds a plain key, so take it away: "+aside)
	must(t, os.Remove(aside))
	mustTool(t, "certificate", "renew", "--data", dir)
	if out := mustTool(t, "key", "show", "--data", dir); strings.Contains(out, "plain key") || !strings.Contains(out, stick) {
		t.Error(out)
	}
	root := mustTool(t, "certificate", "show", "--data", dir)

	// The drive dies under the running box, which still makes backups and takes another key without the sheet.
	must(t, os.RemoveAll(stick))
	says(t, s.readyz(), "[-]storage_key", "fengqiao key move")
	mustTool(t, "backup", "create", "--data", dir, "--to", archives)
	stick = t.TempDir()
	mustTool(t, "key", "move", "--data", dir, stick)
	says(t, s.readyz(), "[+]storage_key outside")
	s.stop(syscall.SIGKILL)
	mustTool(t, "check", "--data", dir, "--deep")

	// The drive of the stopped box is lost.
	must(t, os.RemoveAll(stick))
	before := contents(t, dir)
	for _, command := range [][]string{{"serve", "--tls"}, {"init"}, {"check"}, {"index", "rebuild"}, {"key", "move", "inside"}} {
		out, code := tool(t, append(command, "--data", dir)...)
		if says(t, out, "is missing. Plug in", "fengqiao key recover"); code != exitFailed {
			t.Errorf("%v: exit %d", command, code)
		}
	}
	stick = t.TempDir()
	out, _ := withSheet(sheet.Secret[1:], "key", "recover", "--data", dir, stick)
	says(t, out, "the key does not fit")
	for name, now := range contents(t, dir) {
		if !bytes.Equal(now, before[name]) {
			t.Errorf("%s changed while the key was lost", name)
		}
	}
	out, err := withSheet(sheet.Secret, "key", "recover", "--data", dir, stick)
	if err != nil {
		t.Fatal(out)
	}
	s = serve(t, dir, "--tls")
	says(t, mustTool(t, "certificate", "show", "--data", dir), root)
	s.stop(syscall.SIGTERM)
	if !bytes.Contains(bytes.Join(values(contents(t, filepath.Join(dir, "audit"))), nil), []byte("recover_key")) {
		t.Error("the audit does not know that the sheet was used")
	}

	// Another machine has only the archive and the sheet, and keeps the key that it was made with.
	must(t, os.RemoveAll(stick))
	other, otherStick := filepath.Join(t.TempDir(), "box"), t.TempDir()
	mustTool(t, "init", "--data", other, "--key-place", otherStick)
	archive, err := filepath.Glob(filepath.Join(archives, "*.fqb"))
	must(t, err)
	if out, err := withSheet(sheet.Secret, "backup", "restore", "--data", other, archive[0]); err != nil {
		t.Fatal(out)
	}
	if out := mustTool(t, "key", "show", "--data", other); strings.Contains(out, "plain key") || !strings.Contains(out, otherStick) {
		t.Error(out)
	}
	serve(t, other, "--tls")
	says(t, mustTool(t, "certificate", "show", "--data", other), root)
}

func TestStartWaitsForALateDrive(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	key, err := newKey(t.Context(), dir, t.TempDir(), io.Discard)
	must(t, err)
	_, err = identity.CreateWithKey(identityDir(dir), key)
	must(t, err, os.Rename(key.Path, key.Path+".away"))
	ctx, giveUp := context.WithCancel(t.Context())
	giveUp()
	awaitKey(ctx, dir, time.Hour)
	plugged := make(chan error, 1)
	time.AfterFunc(50*time.Millisecond, func() { plugged <- os.Rename(key.Path+".away", key.Path) })
	awaitKey(t.Context(), dir, keyPatience)
	_, err = identity.Load(identityDir(dir))
	must(t, err, <-plugged)
}

func ownMachine(t *testing.T) (machine, keeper) {
	top := t.TempDir()
	return machine{filepath.Join(top, "etc"), filepath.Join(top, "run"), file(t, "unit", ""), "systemd-creds"},
		keeper{os.Geteuid(), os.Getegid()}
}

const sampleKeyName = "fengqiao-sample234567.key"

func TestOldSystemdGetsAPlainKeyFile(t *testing.T) {
	t.Parallel()
	m, k := ownMachine(t)
	m.creds = filepath.Join(m.keys, "not-installed")
	var notes strings.Builder
	p, err := m.store(t.Context(), sampleKeyName, identity.NewStorageKey(), k, &notes)
	must(t, err)
	says(t, notes.String(), "systemd 250")
	if info, err := os.Stat(p.Path); err != nil || info.Mode().Perm() != 0o600 || p.Kind != identity.InFile || filepath.Dir(p.Path) != m.keys {
		t.Errorf("%+v: %v", p, err)
	}
}

// softwareTPM switches on an swtpm that keeps its state in a directory, and has systemd-creds use it.
func softwareTPM(t *testing.T, state string) (switchOff func()) {
	sockets, err := os.MkdirTemp("", "tpm") // The address of a socket is short.
	must(t, err)
	socket := filepath.Join(sockets, "socket")
	cmd := exec.Command("swtpm", "socket", "--tpm2", "--tpmstate", "dir="+state, "--flags", "not-need-init,startup-clear",
		"--server", "type=unixio,path="+socket, "--ctrl", "type=unixio,path="+socket+".ctrl")
	must(t, cmd.Start())
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	switchOff = sync.OnceFunc(func() {
		if cmd.Process.Kill() == nil {
			<-ended
		}
		must(t, os.RemoveAll(sockets))
	})
	t.Cleanup(switchOff)
	for _, name := range []string{socket, socket + ".ctrl"} {
		for _, err := os.Stat(name); err != nil; _, err = os.Stat(name) {
			select {
			case err := <-ended:
				t.Fatal("swtpm has ended:", err)
			case <-time.After(10 * time.Millisecond):
			}
		}
	}
	t.Setenv("SYSTEMD_TPM2_DEVICE", "swtpm:path="+socket)
	return switchOff
}

// TestCredentialOfSystemd uses the real systemd-creds, with a host key and a TPM of the test's own.
//
//test:system
func TestCredentialOfSystemd(t *testing.T) {
	for kind, needs := range map[string][]string{identity.InHost: {"systemd-creds"}, identity.InTPM: {"systemd-creds", "swtpm"}} {
		t.Run(kind, func(t *testing.T) {
			for _, name := range needs {
				if _, err := exec.LookPath(name); err != nil || os.Geteuid() != 0 {
					t.Skip("needs root and", name)
				}
			}
			newHost := func() { t.Setenv("SYSTEMD_CREDENTIAL_SECRET", filepath.Join(t.TempDir(), "host")) }
			newHost()
			reboot, replace := func() {}, newHost
			t.Setenv("SYSTEMD_TPM2_DEVICE", "swtpm:path="+filepath.Join(t.TempDir(), "none"))
			if kind == identity.InTPM {
				chip := t.TempDir()
				switchOff := softwareTPM(t, chip)
				reboot = func() { switchOff(); softwareTPM(t, chip) }
				replace = func() { softwareTPM(t, t.TempDir()) } // The same disk in another machine.
			}
			m, k := ownMachine(t)
			key := identity.NewStorageKey()
			var notes strings.Builder
			p, err := m.store(t.Context(), sampleKeyName, key, k, &notes)
			if err != nil || p.Kind != kind {
				t.Fatalf("%+v: %v\n%s", p, err, &notes)
			}
			dir := t.TempDir()
			_, err = identity.CreateWithKey(dir, p)
			must(t, err, os.RemoveAll(m.memory))
			reboot()
			if stored := contents(t, m.keys); len(stored) != 1 || bytes.Contains(values(stored)[0], key[:32]) {
				t.Errorf("on the disk: %q", stored)
			}
			_, err = identity.Load(dir)
			says(t, sentence(err), "fengqiao key load", "no emergency sheet yet")
			must(t, m.load(t.Context(), p, k))
			_, err = identity.Load(dir)
			must(t, err)
			replace()
			if err := m.load(t.Context(), p, k); err == nil || !strings.Contains(err.Error(), "fengqiao key recover") {
				t.Errorf("on another machine: %v", err)
			}
		})
	}
}

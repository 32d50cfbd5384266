package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// atHome runs a command of a user with that home directory, and types a sheet's key if it asks.
func atHome(home string, secret []string, args ...string) (string, error) {
	cmd := program(args...)
	cmd.Env = append(cmd.Env, "HOME="+home, "XDG_CONFIG_HOME=")
	cmd.Stdin = strings.NewReader(strings.Join(secret, " ") + "\n")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// keyBelow checks that a box's key lies below home and nowhere in its own directory, and returns the file.
func keyBelow(t *testing.T, home, dir string) string {
	t.Helper()
	place, err := identity.PlaceOf(identityDir(dir))
	must(t, err)
	if !place.Outside() || !isBelow(place.Path, home) {
		t.Fatalf("the key of %s lies at %+v", dir, place)
	}
	for name, content := range contents(t, dir) {
		if bytes.Contains(content, []byte(`"box_key"`)) || bytes.Contains(content, []byte("PRIVATE KEY")) {
			t.Errorf("%s holds a plain key", name)
		}
	}
	return place.Path
}

func TestEveryNewBoxKeepsItsKeyOutside(t *testing.T) {
	t.Parallel()
	home, top, drive := t.TempDir(), t.TempDir(), t.TempDir()
	first, blank := filepath.Join(top, "first"), filepath.Join(top, "blank")
	made := func(dir string, secret []string, args ...string) string {
		t.Helper()
		out, err := atHome(home, secret, append(args, "--data", dir)...)
		if err != nil {
			t.Fatal(out)
		}
		key := keyBelow(t, home, dir)
		says(t, out, key)
		return key
	}
	firstKey, blankKey := made(first, nil, "init"), made(blank, nil, "init")
	s := serve(t, first, "--tls")
	mustTool(t, "import", "divisions", "--data", first, file(t, "d.csv", divisionsCSV))
	secret := s.found(s.code).Secret
	mustTool(t, "backup", "create", "--data", first, "--to", drive)
	s.stop(syscall.SIGTERM)
	archives, err := filepath.Glob(filepath.Join(drive, "*.fqb"))
	must(t, err)

	restore := []string{"backup", "restore", archives[0], "--data"}
	if _, err := atHome(home, secret[1:], append(restore, filepath.Join(top, "failed"))...); err == nil || len(contents(t, home)) != 2 {
		t.Errorf("after a wrong sheet there are %d keys: %v", len(contents(t, home)), err)
	}
	made(filepath.Join(top, "restored"), secret, "backup", "restore", archives[0])
	made(filepath.Join(top, "trial"), secret, "backup", "restore", archives[0], "--trial")
	if out, err := atHome(home, secret, append(restore, blank)...); err != nil || keyBelow(t, home, blank) != blankKey {
		t.Errorf("the blank box did not hand its key on: %s", out)
	}
	inside := filepath.Join(top, "inside")
	out, _ := atHome(home, secret, append(restore, inside, "--key-place", placeInside)...)
	says(t, out, "the keys lie in the data directory")
	made(inside, nil, "key", "move")

	// The directory is moved on its machine, and then to one that lacks the key.
	moved := filepath.Join(top, "moved")
	must(t, os.Rename(first, moved))
	mustTool(t, "check", "--data", moved)
	must(t, os.Remove(firstKey))
	out, _ = tool(t, "check", "--data", moved)
	says(t, out, firstKey, "came from another machine", commandLine(moved, "key recover"))
	made(moved, secret, "key", "recover")
	mustTool(t, "check", "--data", moved)
}

func TestAHomeInTheDataDirectoryGetsNoKey(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	out, err := atHome(dir, nil, "init", "--data", dir)
	says(t, out, "lies in the data directory", "--key-place")
	if left, _ := os.ReadDir(dir); err == nil || len(left) > 0 {
		t.Errorf("init went on, and left %v", left)
	}
}

func TestKeyDirectoryWithoutAHome(t *testing.T) {
	t.Setenv("HOME", "")
	t.Setenv("XDG_CONFIG_HOME", "")
	m, k := ownMachine(t)
	place, err := m.directoryFor(t.TempDir(), k)
	if root := os.Geteuid() == 0; root && (err != nil || place != m.keys) || !root && err == nil {
		t.Errorf("the key goes to %q: %v", place, err)
	}
}

//test:system
func TestRootKeepsAnotherUsersKeyWhereTheyCanReadIt(t *testing.T) {
	t.Parallel()
	if os.Geteuid() != 0 {
		t.Skip("only root can give files away")
	}
	m, _ := ownMachine(t)
	if place, err := m.directoryFor(t.TempDir(), keeper{65534, 65534}); err != nil || place != m.keys {
		t.Errorf("the key goes to %q: %v", place, err)
	}
}

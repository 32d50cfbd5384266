package main

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/test/ports"
)

var (
	codeSheet  = regexp.MustCompile(`(?m)^    ([0-9A-Z-]{30,})$`)
	tokenSheet = regexp.MustCompile(`(?m)^([0-9A-Z-]{60,})$`)
)

// typed runs a command with what a person types.
func typed(t *testing.T, input string, args ...string) (string, error) {
	t.Helper()
	cmd := program(args...)
	cmd.Stdin = strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	var ended *exec.ExitError
	if err != nil && !errors.As(err, &ended) {
		t.Fatal(err)
	}
	return string(out), err
}

// TestStandInFromTheTerminal: the county's box takes a dead township's seat. The
// command says that it is done, shows no secret, and the box, which begins anew
// for it, is there again without a service manager.
//
//test:long
func TestStandInFromTheTerminal(t *testing.T) {
	const town = "330681109"
	divisions := file(t, "d.csv", divisionsCSV)
	townDir, townBox, _ := newBox(t, divisions)
	if out, code := tool(t, "county", "create", "--data", townDir, "--listen", "127.0.0.1:0"); code != 1 ||
		!strings.Contains(out, "made on the county's own box") {
		t.Fatalf("a township makes a county: %d %s", code, out)
	}

	dir := filepath.Join(t.TempDir(), "county")
	mustTool(t, "init", "--data", dir)
	county := serve(t, dir)
	mustTool(t, "import", "divisions", "--data", dir, divisions)
	county.foundAs(county.code, "330681", "诸暨市")
	address, err := ports.Free()
	if err != nil {
		t.Fatal(err)
	}
	sheets := codeSheet.FindAllStringSubmatch(mustTool(t, "county", "create", "--data", dir, "--listen", address), -1)
	if len(sheets) != 3 {
		t.Fatalf("%d sheets", len(sheets))
	}
	invited := mustTool(t, "county", "token", "--data", dir, "--for", town)
	mustTool(t, "join", "--data", townDir, tokenSheet.FindStringSubmatch(invited)[1])

	take := func() (string, error) {
		return typed(t, sheets[0][1]+"\n"+sheets[2][1]+"\n", "county", "seat", "take", town, "--data", dir)
	}
	for end := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		if out, _ := take(); strings.Contains(out, "box is connected") {
			break // it has the keys, and the box lives
		} else if time.Now().After(end) {
			t.Fatal(out)
		}
	}
	townBox.stop(syscall.SIGKILL)
	out, err := take()
	if err != nil || !strings.Contains(out, "taken; ") || strings.Contains(out, sheets[0][1]) || strings.Contains(out, "in=") {
		t.Fatalf("%v %s", err, out)
	}
	var session any
	guest := map[string]string{"username": "system_admin@" + town, "password": "correct-horse-9"}
	if status := county.post("/session", guest, &session); status/100 != 2 {
		t.Fatalf("the township's people are not served at once: %d %v", status, session)
	}
	if out := mustTool(t, "county", "status", "--data", dir); !strings.Contains(out, town) ||
		!strings.Contains(out, "rules level") || regexp.MustCompile("vote|leads|raise").MatchString(out) {
		t.Errorf("the status of a new county: %s", out)
	}
}

// TestRootHandsOver: what root makes belongs to whoever owns the place.
//
//test:system
func TestRootHandsOver(t *testing.T) {
	const nobody = 65534
	place := t.TempDir()
	if os.Geteuid() != 0 || os.Chown(place, nobody, nobody) != nil {
		t.Skip("only root can give files away")
	}
	dir := filepath.Join(place, "box")
	if out := mustTool(t, "init", "--data", dir, "--key-place", placeInside); !strings.Contains(out, "runuser -u ") {
		t.Errorf("the next step is not for that user: %s", out)
	}
	err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		info, serr := os.Lstat(path)
		if serr == nil && info.Sys().(*syscall.Stat_t).Uid != nobody {
			t.Errorf("%s is root's", path)
		}
		return errors.Join(err, serr)
	})
	if err != nil {
		t.Error(err)
	}
	if out, code := tool(t, "check", "--data", dir); code != 1 || !strings.Contains(out, "runuser -u ") {
		t.Errorf("root opens a box of another user: %d %s", code, out)
	}
}

// Package testclock runs Go programs at another date without setting the machine's clock.
//
// It patches the standard library through the go command's -overlay flag. A program that is built so adds the
// seconds in FENGQIAO_TEST_CLOCK_SHIFT to time.Now and to the times of files. Timers and deadlines use the
// monotonic clock and are unaffected. Child processes inherit the variable, so they all agree, also after a restart.
//
// The product has no code for this, so no flag or variable can shift the clock of a real box.
package testclock

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

// Variable names the environment variable that holds the shift, in whole seconds.
const Variable = "FENGQIAO_TEST_CLOCK_SHIFT"

// readShift is added to a file of the package time that imports syscall. That package cannot import strconv.
const readShift = `
var TestShift = func() Duration {
	text, _ := syscall.Getenv("` + Variable + `")
	if text == "" {
		return 0
	}
	seconds, err := atoi(text)
	if err != nil {
		panic("` + Variable + ` is not a number of seconds")
	}
	return Duration(seconds) * Second
}()
`

// patches are the changes to the standard library. Each old text must occur exactly once in its file.
var patches = []struct{ file, old, patched string }{
	{"time/sys_unix.go", "\nfunc open(", readShift + "\nfunc open("},
	{"time/time.go", "sec += unixToInternal - minWall", "sec += unixToInternal - minWall + int64(TestShift/Second)"},
	{"os/stat_" + runtime.GOOS + ".go", ".Unix())\n\tfs.mode", ".Unix()).Add(time.TestShift)\n\tfs.mode"},
	{"os/file_posix.go", "NsecToTimespec(t.UnixNano())", "NsecToTimespec(t.Add(-time.TestShift).UnixNano())"},
}

// Overlay writes the patched files into dir and returns the path to pass as -overlay.
// Go's build cache goes by their content, so dir may be another one each time.
func Overlay(dir string) (string, error) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return "", fmt.Errorf("go env GOROOT: %w", err)
	}
	replace := map[string]string{}
	for _, p := range patches {
		original := filepath.Join(strings.TrimSpace(string(root)), "src", p.file)
		source, err := os.ReadFile(original)
		if err != nil {
			return "", err
		}
		if n := strings.Count(string(source), p.old); n != 1 {
			return "", fmt.Errorf("testclock does not fit this version of Go: %s has %q %d times", p.file, p.old, n)
		}
		replace[original] = filepath.Join(dir, filepath.Base(p.file)+".patched")
		if err := os.WriteFile(replace[original], []byte(strings.Replace(string(source), p.old, p.patched, 1)), 0o600); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "overlay.json")
	return path, os.WriteFile(path, list, 0o600)
}

// Shift returns the entry of an environment that moves the clock by d.
func Shift(d time.Duration) string { return fmt.Sprintf("%s=%d", Variable, d/time.Second) }

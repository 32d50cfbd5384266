package released_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

var (
	usageLine   = regexp.MustCompile(`(?m)^  fengqiao.*\[flags\]$`)
	commandLine = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*) `)
	// The groups are the short name, the long name with its type, and the default.
	flagLine = regexp.MustCompile(`(?m)^ +(-\w, )?(--[a-z-]+(?: \w+)?)  .*?( \(default .*\))?$`)
)

// commandLines reads a binary's help, and returns one entry for each command with its
// arguments, and one for each flag with its type and default.
func commandLines(t *testing.T, program string, command ...string) (entries []string) {
	t.Helper()
	out, err := exec.Command(program, append(slices.Clone(command), "--help")...).Output()
	if err != nil {
		t.Fatalf("%s %v --help: %v", program, command, err)
	}
	_, help, _ := strings.Cut(string(out), "Usage:")
	if usage := usageLine.FindString(help); usage != "" {
		entries = append(entries, strings.TrimSpace(usage))
	}
	for _, flag := range flagLine.FindAllStringSubmatch(help, -1) {
		entries = append(entries, strings.Join(command, " ")+" "+flag[1]+flag[2]+flag[3])
	}
	for _, below := range commandLine.FindAllStringSubmatch(help, -1) {
		if below[1] != "fengqiao" && below[1] != "help" {
			entries = append(entries, commandLines(t, program, append(slices.Clone(command), below[1])...)...)
		}
	}
	return entries
}

// TestReleasedCommandsRemain checks that a script written for a release finds its commands and flags.
func TestReleasedCommandsRemain(t *testing.T) {
	now := commandLines(t, today(t))
	eachRelease(t, func(t *testing.T, release released.Release) {
		before := commandLines(t, release.Program(t))
		if !slices.Contains(before, "county token --for string") {
			t.Fatalf("the help of the release was not understood: %q", before)
		}
		for _, entry := range before {
			if !slices.Contains(now, entry) {
				t.Errorf("gone or changed: %s", entry)
			}
		}
	})
}

func fileNames(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) == 0 {
		t.Fatalf("%s has %d files: %v", dir, len(entries), err)
	}
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

// keepsExportNames checks that a box exports every file of a stored export under the same name.
func keepsExportNames(t *testing.T, box *released.Box, stored string) {
	t.Helper()
	to := filepath.Join(t.TempDir(), "export")
	box.Tool("export", "--to", to)
	now := fileNames(t, to)
	for _, name := range fileNames(t, stored) {
		if !slices.Contains(now, name) {
			t.Errorf("the export has no %s; a new list must go at the end. The files are %v", name, now)
		}
	}
}

// TestExportKeepsItsFileNames covers a new box and a box that was upgraded from each release.
// de1ca4a5 renumbered the files of 1f844c2, as the upgrade notes say; its names are the ones that stay.
func TestExportKeepsItsFileNames(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		dir := unpack(t, samplesOf(release.Commit))
		box, stored := filepath.Join(dir, "lone"), filepath.Join(dir, "lone-lists")
		if release.Commit == "1f844c2" {
			stored = filepath.Join(dir, "renumbered")
			released.New(t, released.Release{Commit: "de1ca4a5"}.Program(t), box).Tool("export", "--to", stored)
		} else {
			fresh, _ := foundBy(t, today(t), filepath.Join(t.TempDir(), "new"), townCode, false)
			keepsExportNames(t, fresh, stored)
		}
		keepsExportNames(t, released.New(t, today(t), box), stored)
	})
}

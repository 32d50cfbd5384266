package baseline_test

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

var (
	usageLine   = regexp.MustCompile(`(?m)^  fengqiao.*\[flags\]$`)
	commandLine = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*) `)
	// The groups are the short name, the long name with its type, and the default.
	flagLine = regexp.MustCompile(`(?m)^ +(-\w, )?(--[a-z-]+(?: \w+)?)(?:\[=true\|false\])?  .*?( \(default .*\))?$`)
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

// TestReleasedCommandsRemain checks that a script written for the baseline finds its commands and flags.
func TestReleasedCommandsRemain(t *testing.T) {
	t.Parallel()
	now, before := commandLines(t, boxtest.Today(t)), commandLines(t, boxtest.Baseline(t))
	if !slices.Contains(before, "county token --for string") {
		t.Fatalf("the help of the baseline was not understood: %q", before)
	}
	for _, entry := range before {
		if !slices.Contains(now, entry) {
			t.Errorf("gone or changed: %s", entry)
		}
	}
}

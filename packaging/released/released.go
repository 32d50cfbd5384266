// Package released knows the releases that are in the field, and builds them from the git history.
// Its tests open the stored samples of each release with today's code, and need no history.
package released

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Baseline is the newest release. Programs, mixed counties and taking an upgrade back are held to it alone.
const Baseline = "60224317"

// Outdated is the release before the baseline. Only its stored data is supported.
const Outdated = "c2a23a44"

// Release is a version whose stored data must open.
type Release struct {
	Commit string
	Level  uint16 // the newest rules level that it knows
}

// Releases returns every release, the oldest first.
func Releases() []Release {
	return []Release{
		{Commit: "1f844c2", Level: 1},
		{Commit: "de1ca4a5", Level: 2},
		{Commit: "35a668dc", Level: 3},
		{Commit: "c2a23a44", Level: 4},
		{Commit: "60224317", Level: 5},
	}
}

// Version returns the version that a commit's packages carry.
func Version(commit string) (string, error) {
	top, err := repository(commit)
	if err != nil {
		return "", err
	}
	return output(filepath.Join(top, "packaging", "version.sh"), commit)
}

// repository returns the top of the checkout, whose history must have the commit.
func repository(commit string) (top string, err error) {
	if top, err = output("git", "rev-parse", "--show-toplevel"); err != nil {
		return "", fmt.Errorf("released: no git history here, so release %s cannot be built: %w", commit, err)
	}
	if _, err := output("git", "cat-file", "-e", commit); err != nil {
		return "", fmt.Errorf("released: the git history here lacks %s; a clone of full depth has it (git fetch --unshallow): %w", commit, err)
	}
	return top, nil
}

// Sources writes the files of a commit into an empty directory.
func Sources(commit, dir string) error {
	top, err := repository(commit)
	if err != nil {
		return err
	}
	packed := filepath.Join(dir, ".sources.tar")
	if _, err := output("git", "-C", top, "archive", "--output", packed, commit); err != nil {
		return err
	}
	if _, err := output("tar", "-xf", packed, "-C", dir); err != nil {
		return err
	}
	return os.Remove(packed)
}

// output runs a program and gives what it printed, or what it complained of.
func output(name string, args ...string) (string, error) {
	var complaint strings.Builder
	cmd := exec.Command(name, args...)
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w: %s", name, args[0], err, strings.TrimSpace(complaint.String()))
	}
	return strings.TrimSpace(string(out)), nil
}

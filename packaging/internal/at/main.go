// Command at runs a command as if it were another date. Every Go program that the command builds gets the
// clock of the package testclock, which starts at that date and runs on.
//
//	go run ./packaging/internal/at 2026-12-31T23:55:00+08:00 go test ./node/service
//	go run ./packaging/internal/at +400d go test ./...
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/packaging/internal/testclock"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "at:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) < 2 {
		return errors.New("usage: at 2026-12-31T23:55:00+08:00|+400d COMMAND [ARGUMENTS]")
	}
	if os.Getenv(testclock.Variable) != "" {
		return errors.New("the clock is shifted already")
	}
	shift, err := shiftTo(args[0])
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "fengqiao-clock-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	overlay, err := testclock.Overlay(dir)
	if err != nil {
		return err
	}
	flags, err := exec.Command("go", "env", "GOFLAGS").Output()
	if err != nil {
		return fmt.Errorf("go env GOFLAGS: %w", err)
	}
	cmd := exec.Command(args[1], args[2:]...)
	cmd.Env = append(os.Environ(), "GOFLAGS="+strings.TrimSpace(string(flags))+" -overlay="+overlay)
	if shift != 0 { // With +0d, the command may shift the clock itself.
		cmd.Env = append(cmd.Env, testclock.Shift(shift))
	}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}

// shiftTo reads an instant in RFC 3339 form or a number of days, and returns its distance from now.
func shiftTo(when string) (time.Duration, error) {
	if number, isDays := strings.CutSuffix(when, "d"); isDays {
		days, err := strconv.Atoi(number)
		return time.Duration(days) * 24 * time.Hour, err
	}
	instant, err := time.Parse(time.RFC3339, when)
	return time.Until(instant), err
}

package main

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// throughDoor uses the running box in dir; when none runs it is opened for
// the call, so that there is one way for both.
func throughDoor(c *cobra.Command, dir string, f func(*control.Client) error) (err error) {
	door, err := dial(dir)
	if errors.Is(err, control.ErrClosed) {
		if err := ownDirectory(dir); err != nil {
			return err
		}
		closeDoor, oerr := node.Door(dir, version, logger("warn"))
		if oerr != nil {
			return oursToOpen(dir, oerr)
		}
		defer func() { err = errors.Join(err, closeDoor()) }()
		door, err = dial(dir)
	}
	if err != nil {
		return err
	}
	door.Progress = func(p control.Progress) {
		line := ""
		if p.Stage != "" {
			line = fmt.Sprintf("%s %d", stageName(p.Stage), p.Done)
		}
		if p.Total > 0 {
			line += fmt.Sprintf("/%d", p.Total)
		}
		statusLine(line)
	}
	return f(door)
}

// statusLine keeps one line of the terminal; "" gives it back. Files and
// pipes get none.
func statusLine(s string) {
	if info, err := os.Stderr.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		fmt.Fprintf(os.Stderr, "\r\x1b[K%s", s)
	}
}

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// awaitServing waits until a seat's new box serves the organisation, and then prints done. Where waiting cannot help, it prints why.
// It fails when nothing has changed for followLimit. It never opens the data directory, which the restarting service needs.
func awaitServing(c *cobra.Command, dir string, seat control.Standing, done string) error {
	notYet := pick("席位已移交，但还不能确认可以使用：\n  ", "the seat has moved, but is not known to be served:\n  ")
	last, changed := "", time.Now()
	for {
		var s struct {
			Why  string
			Soon bool
		}
		door, err := dial(dir)
		if err == nil {
			err = door.Call(c.Context(), "county-serves", seat, nil, &s)
			s.Why = half(s.Why, language)
		}
		if err != nil {
			s.Why, s.Soon = pick("服务还没有应答，可能仍在启动", "the service does not answer yet, and may still be starting"), true
		}
		if s.Why != last {
			last, changed = s.Why, time.Now()
		}
		statusLine("")
		switch {
		case s.Why == "":
			fmt.Fprintln(c.OutOrStdout(), done)
			return nil
		case !s.Soon:
			fmt.Fprintln(c.OutOrStdout(), alarming(c.OutOrStdout(), notYet+s.Why))
			return nil
		case time.Since(changed) > followLimit:
			return errors.Join(errorf("%s%s\n不必重做，进度见：%s", "%s%s\ndo not repeat it; see: %s",
				notYet, s.Why, commandLine(dir, "county status")), err)
		}
		statusLine(s.Why)
		select {
		case <-time.After(time.Second / 2):
		case <-c.Context().Done():
			return c.Context().Err()
		}
	}
}

//go:build linux

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/packaging/lossyfs"
)

// box is one box of the county under test.
type box struct {
	organisation string
	dir          string
	log          string
	binary       string
	root         string // holds its /usr/bin and /opt; "" unless it is installed as a package
	port         *port
	writers      *writers    // of its county
	disk         *lossyfs.FS // nil: the machine's own
	skew         *skew       // nil: the machine's own clock
	mirror       string      // second directory of the journal; "" for none

	mu        sync.Mutex
	cmd       *exec.Cmd
	wall      io.Writer // of a running box with a clock of its own
	ended     chan error
	disturbed int // times that it went away or came back
	away      bool
	asked     bool // to end
	fell      int  // times that it ended itself
}

func (b *box) url() string { return "http://" + b.port.address.String() + ":8080" }

// disturb counts what excuses a write that fails.
func (b *box) disturb(away bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.disturbed++
	b.away = away
}

// ask notes whether the process is to end.
func (b *box) ask(end bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.asked = end
}

// end notes that the process is gone.
func (b *box) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.disturbed++
	b.away = true
	if !b.asked {
		b.fell++
	}
}

func (b *box) disturbance() (n int, away bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.disturbed, b.away
}

// startLimit is how long a box may take until it answers.
const startLimit = 2 * time.Minute

// command is the released program, or where the clock is wrong this one,
// which serves the same box with another clock.
func (b *box) command() (*exec.Cmd, error) {
	listen := b.port.address.String() + ":8080"
	within := []string{"netns", "exec", b.port.ns}
	if b.skew == nil {
		serve := append(within, b.program("serve", "--data", b.dir, "--listen", listen, "--log", "info")...)
		if b.mirror != "" {
			serve = append(serve, "--journal-mirror", b.mirror)
		}
		return exec.Command("ip", serve...), nil
	}
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command("ip", append(within, self, "-serve", b.dir, "-listen", listen)...)
	b.wall, err = cmd.StdinPipe()
	return cmd, err
}

// start serves and waits until the box answers.
func (b *box) start() error {
	b.writers.starting.Add(1)
	defer b.writers.starting.Add(-1)
	f, err := os.OpenFile(b.log, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer f.Close()
	cmd, err := b.command()
	if err != nil {
		return err
	}
	cmd.Stdout, cmd.Stderr = f, f
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		return err
	}
	b.cmd, b.ended = cmd, make(chan error, 1)
	b.ask(false)
	go func() {
		err := cmd.Wait()
		b.end()
		b.ended <- err
	}()
	if b.skew != nil {
		if err := b.setClock(*b.skew); err != nil {
			return err
		}
	}
	client := http.Client{Timeout: 2 * time.Second}
	for end := time.Now().Add(startLimit); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		select {
		case err := <-b.ended:
			b.cmd = nil
			return fmt.Errorf("%s ended at its start: %v; see its log", b.organisation, err)
		default:
		}
		res, err := client.Get(b.url() + "/readyz")
		if err != nil {
			continue
		}
		_ = res.Body.Close() // only the status counts
		if res.StatusCode == http.StatusOK {
			b.disturb(false)
			return nil
		}
	}
	return fmt.Errorf("%s does not come up", b.organisation)
}

// kill is kill -9. A box that has ended itself meanwhile is as dead.
func (b *box) kill() error {
	b.disturb(true)
	b.ask(true)
	err := b.cmd.Process.Kill()
	<-b.ended
	b.cmd = nil
	if errors.Is(err, os.ErrProcessDone) {
		return nil
	}
	return err
}

// revive starts a box again that ended itself, as the service manager does.
func (b *box) revive() (revived bool, err error) {
	if b.cmd == nil {
		return false, nil
	}
	select {
	case <-b.ended:
		b.cmd = nil
		return true, b.start()
	default:
		return false, nil
	}
}

func (b *box) restart() error { return errors.Join(b.kill(), b.start()) }

// pause stops the process for a while, as a busy host does.
func (b *box) pause(d time.Duration) error {
	b.disturb(true)
	err := b.cmd.Process.Signal(syscall.SIGSTOP)
	time.Sleep(d)
	err = errors.Join(err, b.cmd.Process.Signal(syscall.SIGCONT))
	b.disturb(false)
	return err
}

// stop ends the box as an administrator does; it must end well.
func (b *box) stop() error {
	if b.cmd == nil {
		return nil
	}
	b.disturb(true)
	b.ask(true)
	err := b.cmd.Process.Signal(syscall.SIGTERM)
	if errors.Is(err, os.ErrProcessDone) {
		err = errors.Join(err, <-b.ended)
		b.cmd = nil
	}
	if err != nil {
		return fmt.Errorf("%s is gone: %w", b.organisation, err)
	}
	select {
	case err := <-b.ended:
		b.cmd = nil
		if err != nil {
			return fmt.Errorf("%s ended with %w", b.organisation, err)
		}
		return nil
	case <-time.After(time.Minute):
		return errors.Join(fmt.Errorf("%s does not stop", b.organisation), b.kill())
	}
}

// tool uses the command line of the box.
func (b *box) tool(args ...string) ([]byte, error) { return b.toolWith("", args...) }

// toolWith types something too.
func (b *box) toolWith(typed string, args ...string) ([]byte, error) {
	out, err := execute(typed, b.program(append(args, "--data", b.dir)...))
	if err != nil {
		return out, fmt.Errorf("%s: %s: %w", b.organisation, strings.Join(args[:min(2, len(args))], " "), err)
	}
	return out, nil
}

// execute runs a command line and returns what it prints.
func execute(typed string, line []string) ([]byte, error) {
	cmd := exec.Command(line[0], line[1:]...)
	cmd.Stdin, cmd.Env = strings.NewReader(typed), append(os.Environ(), "LC_ALL=C")
	var complaint bytes.Buffer
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	if err != nil {
		return out, fmt.Errorf("%w: %s%s", err, out, complaint.Bytes())
	}
	return out, nil
}

// status asks through the door of a running box.
func (b *box) status() (s api.County, err error) {
	door, err := control.Dial(b.dir)
	if err == nil {
		err = door.Call(context.Background(), "county-status", struct{}{}, nil, &s)
	}
	if err != nil {
		return s, fmt.Errorf("%s: %w", b.organisation, err)
	}
	return s, nil
}

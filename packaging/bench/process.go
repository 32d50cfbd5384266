package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// installedMemory is what packaging/systemd/fengqiao.service gives a box.
const installedMemory = "GOMEMLIMIT=1500MiB"

// process is a server under measurement.
type process struct {
	cmd  *exec.Cmd
	url  string
	data string // the data directory of a box
}

// start runs a server and waits until path answers. Its port must be free, or another server would be measured.
func start(ctx context.Context, log, url, path string, name string, args ...string) (*process, error) {
	probe, err := net.Listen("tcp", strings.TrimPrefix(url, "http://"))
	if err != nil {
		return nil, fmt.Errorf("choose another -port: %w", err)
	}
	if err := probe.Close(); err != nil {
		return nil, err
	}
	p := &process{cmd: exec.Command(name, args...), url: url}
	p.cmd.Env = append([]string{installedMemory}, os.Environ()...) // The caller's own setting wins.
	out, err := os.Create(log)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	p.cmd.Stdout, p.cmd.Stderr = out, out
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	c := client(1)
	for limit := time.Now().Add(2 * time.Minute); time.Now().Before(limit) && ctx.Err() == nil; time.Sleep(2 * time.Millisecond) {
		res, err := c.Get(url + path)
		if err == nil {
			res.Body.Close()
			if res.StatusCode < 500 {
				return p, nil
			}
		}
	}
	return nil, errors.Join(fmt.Errorf("%s does not answer, see %s", name, log), p.kill())
}

func (p *process) signal(s syscall.Signal) error { return p.cmd.Process.Signal(s) }

// freeze keeps a server from working while the other one is measured.
func (p *process) freeze() error { return p.signal(syscall.SIGSTOP) }
func (p *process) thaw() error   { return p.signal(syscall.SIGCONT) }

// kill is kill -9.
func (p *process) kill() error {
	err := p.cmd.Process.Kill()
	p.cmd.Wait() // reports the kill itself
	return err
}

// stop ends it as an administrator would.
func (p *process) stop() error {
	if err := errors.Join(p.thaw(), p.signal(syscall.SIGTERM)); err != nil {
		return err
	}
	return p.cmd.Wait()
}

// busy is the processor time that it took since it began.
func (p *process) busy() (time.Duration, error) {
	var t unix.Timespec
	err := unix.ClockGettime(int32(^p.cmd.Process.Pid<<3|2), &t) // the clock that clock_getcpuclockid(3) names
	return time.Duration(t.Nano()), err
}

// anonymous is the process's anonymous memory in MiB; pages of mapped files
// belong to the page cache.
func (p *process) anonymous() (float64, error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.cmd.Process.Pid))
	if err != nil {
		return 0, err
	}
	for line := range strings.Lines(string(b)) {
		var kib float64
		if _, err := fmt.Sscanf(line, "RssAnon: %f kB", &kib); err == nil {
			return kib / 1024, nil
		}
	}
	return 0, errors.New("no RssAnon in /proc")
}

//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	upgrades "github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// An upgrade file works only where the package is installed. Such a box has its own /usr/bin and /opt in a mount namespace,
// so the programs run unchanged. This program plays systemd for it.

// orderFile is a link in the box's /opt whose target is the arguments of systemctl. It is removed when they are carried out.
const orderFile = "systemctl"

// install gives the box its program as the package does, and this program as systemctl.
func (b *box) install(program string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	if strings.HasPrefix(self, "/opt/") || strings.HasPrefix(b.dir, "/opt/") {
		return errors.New("the boxes get their own /opt, so neither this program nor its scratch directory may be there")
	}
	b.root = b.dir + ".root"
	bin := filepath.Join(b.root, "bin")
	return errors.Join(os.MkdirAll(bin, 0o755), os.Mkdir(filepath.Join(b.root, "opt"), 0o755),
		copyDir(program, filepath.Join(bin, "fengqiao")), os.Symlink(self, filepath.Join(bin, "systemctl")))
}

// program returns the command line that runs the box's program.
func (b *box) program(args ...string) []string {
	if b.root == "" {
		return append([]string{b.binary}, args...)
	}
	const script = `mount -n --bind "$0/opt" /opt && mount -n --bind "$0/bin" /usr/bin && PATH=/usr/bin exec /usr/bin/fengqiao "$@"`
	return append([]string{"unshare", "--mount", "--propagation", "private", "sh", "-c", script, b.root}, args...)
}

// systemctl is what the installer runs. It waits until runInstaller has carried the order out.
func systemctl(args []string) error {
	order := filepath.Join("/opt", orderFile)
	if err := os.Symlink(strings.Join(args, " "), order); err != nil {
		return err
	}
	for end := time.Now().Add(2 * startLimit); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if _, err := os.Lstat(order); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
	}
	return errors.New("nobody carries the order out")
}

// runInstaller waits until the box asks for an upgrade, as fengqiao-upgrade.path does, and then serves the installer until it ends.
func (b *box) runInstaller(ctx context.Context) error {
	tick := time.Tick(50 * time.Millisecond)
	for ctx.Err() == nil {
		if _, err := os.Stat(filepath.Join(b.dir, upgrades.StageDir, upgrades.RequestFile)); err == nil {
			break
		}
		<-tick
	}
	return b.serveInstaller(ctx, "run")
}

// serveInstaller runs one of the installer's commands, and carries out what that asks of systemd.
func (b *box) serveInstaller(ctx context.Context, command string) error {
	line, tick := b.program("upgrade", command, "--data", b.dir), time.Tick(50*time.Millisecond)
	cmd := exec.CommandContext(ctx, line[0], line[1:]...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	ended := make(chan error, 1)
	go func() {
		said, err := cmd.CombinedOutput()
		if err != nil {
			err = fmt.Errorf("the installer of %s: %w: %s", b.organisation, err, said)
		}
		ended <- err
	}()
	var failed error
	for path := filepath.Join(b.root, "opt", orderFile); ; {
		select {
		case err := <-ended:
			return errors.Join(failed, err)
		case <-tick:
			if order, err := os.Readlink(path); err == nil {
				failed = errors.Join(failed, b.obey(order), os.Remove(path))
			}
		}
	}
}

func (b *box) obey(order string) error {
	switch order {
	case "restart fengqiao.service":
		return errors.Join(b.stop(), b.start())
	case "try-restart --no-block fengqiao-window.service", "reset-failed fengqiao.service": // There is no portal, and no failure.
		return nil
	}
	return fmt.Errorf("%s: an upgrade that goes well does not run systemctl %s", b.organisation, order)
}

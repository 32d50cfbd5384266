package rollout

import (
	"archive/tar"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// A program has its own name only once it is whole and checked. Before that it has one of these endings.
const (
	uploading = ".upload"
	arriving  = ".part"
)

var (
	errNoFile = upgrade.Refuse("本机还没有完整的升级文件。", "There is no complete upgrade file on this box yet.")
	errFull   = upgrade.Refuse("磁盘空间不足，放不下升级文件。请先清理。", "The disk is too full for the upgrade file. Free some space first.")
)

// Stage takes an upgrade file in place of the one before, and returns its version. It checks what the installer will check again,
// so that people hear of a wrong file at once.
func (a *Agent) Stage(file io.Reader) (version string, err error) {
	key, err := upgrade.Pinned(a.o.Programs)
	if err != nil {
		return "", err
	}
	if !a.staging.TryLock() {
		return "", upgrade.Refuse("另一个升级文件正在上传。", "Another upgrade file is being uploaded.")
	}
	defer a.staging.Unlock()
	archive := tar.NewReader(file)
	if h, err := archive.Next(); err != nil || h.Name != upgrade.ManifestFile {
		return "", upgrade.ErrDamaged
	}
	signed, err := io.ReadAll(io.LimitReader(archive, upgrade.MaxManifest+1))
	if err != nil {
		return "", upgrade.ErrDamaged
	}
	m, err := upgrade.Verify(key, signed)
	if err != nil {
		return "", err
	}
	wanted, err := a.wanted(m)
	if err != nil {
		return m.Version, err
	}
	defer func() {
		err = worded(errors.Join(err, a.sweep(func(name string) bool { return strings.HasSuffix(name, uploading) })))
	}()
	for _, p := range wanted {
		if err := a.extract(archive, p); err != nil {
			return m.Version, err
		}
	}
	if _, err := io.Copy(io.Discard, file); err != nil { // a browser shows no answer before it has sent everything
		return m.Version, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.idle(); err != nil {
		return m.Version, err
	}
	for _, p := range wanted {
		if err := os.Rename(a.path(p)+uploading, a.path(p)); err != nil {
			return m.Version, err
		}
	}
	return m.Version, a.adopt(m, signed)
}

// wanted lists the programs that this box keeps. The county's box keeps all, even of the release that it runs already.
func (a *Agent) wanted(m upgrade.Manifest) ([]upgrade.Program, error) {
	if len(a.o.Box.Members()) > 0 && upgrade.Compare(m.Version, a.o.Version) >= 0 {
		return m.Programs, nil
	}
	p, err := m.For(runtime.GOARCH, a.o.Version)
	return []upgrade.Program{p}, err
}

func (a *Agent) extract(archive *tar.Reader, p upgrade.Program) error {
	for name := ""; name != p.Name(); {
		h, err := archive.Next()
		if err != nil {
			return upgrade.ErrDamaged
		}
		name = h.Name
	}
	if err := errors.Join(a.o.Box.Room(p.Size), disk.MkdirAll(a.dir)); err != nil {
		return err
	}
	f, err := os.OpenFile(a.path(p)+uploading, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(p.Copy(f, archive), f.Sync(), f.Close())
}

// adopt makes a manifest the staged one. The programs of the one before go, and so does the plan that was made for it.
func (a *Agent) adopt(m upgrade.Manifest, signed []byte) error {
	if err := errors.Join(disk.MkdirAll(a.dir), a.setPlan(plan{})); err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(a.dir, upgrade.ManifestFile), signed); err != nil {
		return err
	}
	if a.try.step == upgrade.Refused {
		a.try = attempt{}
	}
	return a.sweep(func(name string) bool {
		name = strings.TrimSuffix(name, arriving)
		return strings.HasSuffix(name, ".gz") && !slices.ContainsFunc(m.Programs, func(p upgrade.Program) bool { return p.Name() == name })
	})
}

// dropInstalled frees the disk of a release that runs by now. The county's box keeps it for the others.
func (a *Agent) dropInstalled() error {
	m, _, err := a.staged()
	if err != nil || upgrade.Compare(m.Version, a.o.Version) > 0 || a.plan.ID != "" || a.o.Box.MayGovern() {
		return nil
	}
	return a.sweep(func(name string) bool {
		return name == upgrade.ManifestFile || strings.HasSuffix(strings.TrimSuffix(name, arriving), ".gz")
	})
}

func (a *Agent) sweep(goes func(name string) bool) error {
	entries, err := os.ReadDir(a.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if goes(e.Name()) {
			err = errors.Join(err, os.Remove(filepath.Join(a.dir, e.Name())))
		}
	}
	return err
}

func (a *Agent) staged() (m upgrade.Manifest, signed []byte, err error) {
	signed, err = os.ReadFile(filepath.Join(a.dir, upgrade.ManifestFile))
	if errors.Is(err, fs.ErrNotExist) {
		err = errNoFile
	}
	if err != nil {
		return m, nil, err
	}
	key, err := upgrade.Pinned(a.o.Programs)
	if err == nil {
		m, err = upgrade.Verify(key, signed)
	}
	return m, signed, err
}

func (a *Agent) path(p upgrade.Program) string { return filepath.Join(a.dir, p.Name()) }

func (a *Agent) has(p upgrade.Program) bool {
	_, err := os.Stat(a.path(p))
	return err == nil
}

// worded replaces the errors that people can do something about with refusals.
func worded(err error) error {
	switch {
	case errors.Is(diskspace.AsFull(err), errs.ErrFull):
		return errFull
	case errors.Is(err, io.ErrUnexpectedEOF):
		return upgrade.ErrDamaged
	}
	return err
}

func explain(err error) domain.Text {
	if refusal, ok := errors.AsType[*upgrade.Refusal](worded(err)); ok {
		return refusal.Text
	}
	return health.Say("升级文件读写失败（%v）。", "The upgrade's files could not be read or written (%v).", err)
}

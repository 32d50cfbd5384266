package upgrade

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Root's directory holds these files, which everybody may read and root alone may write.
const (
	stateFile     = "state.json"
	currentLink   = "current"
	programPrefix = "fengqiao-" // and the version
	reserveFile   = "reserve"   // gives way to the state on a full disk
	lockFile      = "lock"
	tempSuffix    = ".tmp"
)

// The steps of the installer. It is at work during the first three.
const (
	checking  = "checking"
	trying    = "trying"
	returning = "returning"
	Done      = "done"
	Refused   = "refused"   // nothing was switched
	WentBack  = "went_back" // the earlier program runs again
	Failed    = "failed"    // a technician is needed
)

// State is how the newest request went.
type State struct {
	Request string      `json:"request"`
	Step    string      `json:"step"`
	Version string      `json:"version,omitempty"` // that was to be installed
	At      int64       `json:"at"`                // Unix milliseconds
	Message domain.Text `json:"message"`
	ByHand  bool        `json:"by_hand,omitempty"` // root took the upgrade back
}

// Busy reports whether the installer has begun something that it has not finished.
func (s State) Busy() bool { return s.Step == checking || s.Step == trying || s.Step == returning }

// record is the state with what the installer needs to undo a switch.
type record struct {
	State
	Undo *wayBack `json:"undo,omitempty"` // of the switch under way
	Back *wayBack `json:"back,omitempty"` // of the last switch that went well
}

// wayBack is how the box stood before a switch.
type wayBack struct {
	Program string `json:"program"` // "" for the package's
	Level   uint16 `json:"level"`
}

// ReadState returns the state of the installer in dir, which is empty if it never ran.
func ReadState(dir string) (State, error) {
	r, err := readRecord(dir)
	return r.State, err
}

func readRecord(dir string) (r record, err error) {
	text, err := os.ReadFile(filepath.Join(dir, stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	return r, err
}

func writeRecord(dir string, r record) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	err = publish(dir, stateFile, text)
	if errors.Is(err, unix.ENOSPC) && os.Remove(filepath.Join(dir, reserveFile)) == nil {
		err = publish(dir, stateFile, text)
	}
	return err
}

func layReserve(dir string) error {
	return os.WriteFile(filepath.Join(dir, reserveFile), make([]byte, 256<<10), 0o600)
}

// publish replaces a file that the service reads, so that a crash leaves the old or the new one.
func publish(dir, name string, text []byte) error {
	path := filepath.Join(dir, name)
	f, err := os.OpenFile(path+tempSuffix, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err = errors.Join(err, f.Chmod(0o644), f.Sync(), f.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(path+tempSuffix, path), disk.SyncDir(dir))
}

// ownedAlone refuses a directory in which somebody else could replace the key or a program.
func ownedAlone(dir string) error {
	var s unix.Stat_t
	if err := unix.Stat(dir, &s); err != nil {
		return &os.PathError{Op: "stat", Path: dir, Err: err}
	}
	if int(s.Uid) != os.Geteuid() || s.Mode&0o022 != 0 {
		return Refuse("请以 root 执行；%s 必须属于 root，且其他用户不可写。",
			"Run this as root; %s must belong to root, and nobody else may write to it.", dir)
	}
	return nil
}

// current is the name of the program that the installer switched to, or "".
func current(dir string) (string, error) {
	name, err := os.Readlink(filepath.Join(dir, currentLink))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return name, err
}

// switchTo makes a program the current one in one atomic step; "" leaves the package's.
func switchTo(dir, name string) error {
	link := filepath.Join(dir, currentLink)
	if name == "" {
		return errors.Join(os.RemoveAll(link), disk.SyncDir(dir))
	}
	if err := errors.Join(os.RemoveAll(link+tempSuffix), os.Symlink(name, link+tempSuffix)); err != nil {
		return err
	}
	return errors.Join(os.Rename(link+tempSuffix, link), disk.SyncDir(dir))
}

// newerOf is the version that runs while the named program is the current one.
func newerOf(name, packaged string) string {
	if version := strings.TrimPrefix(name, programPrefix); Compare(version, packaged) > 0 {
		return version
	}
	return packaged
}

// Successor returns the path of the installed program if it is newer than the package's, and otherwise "".
func Successor(dir, packaged string) (string, error) {
	name, err := current(dir)
	if err != nil || newerOf(name, packaged) == packaged {
		return "", err
	}
	return filepath.Join(dir, name), nil
}

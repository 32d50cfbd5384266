package upgrade

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// The service writes these files. Installers in the field read them from every later release, so fields may only be added.
const (
	StageDir     = "upgrade" // in the data directory
	ManifestFile = "manifest"
	RequestFile  = "request.json"
	RunningFile  = "running.json"
)

// Request asks the installer to install what is staged. It handles each ID once.
type Request struct {
	ID string `json:"id"`
}

// Running is what the service says of itself. During an upgrade it is written again every second or so.
type Running struct {
	Version  string `json:"version"`
	Instance string `json:"instance"` // differs with every start
	Beat     uint64 `json:"beat"`     // differs with every write
	Ready    bool   `json:"ready"`    // /readyz answers 200
	Linked   bool   `json:"linked"`   // another box of the county is in reach
	Level    uint16 `json:"level"`    // the highest rules level that was in force, unless that is within ReadBefore
	Backup   int64  `json:"backup"`   // the newest one, in Unix milliseconds
	// ReadBefore is a rules level that the previous program is known to read. Only the service uses it.
	ReadBefore uint16 `json:"read_before,omitempty"`
}

var errNotPlain = errors.New("not a plain file of the service")

// openStaged opens a file that the service's user controls. It follows no link, waits for no pipe, and takes no file of another user.
func openStaged(data, name string) (*os.File, error) {
	path := filepath.Join(data, StageDir)
	dir, err := os.OpenFile(path, os.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW, 0)
	if err != nil {
		return nil, err
	}
	defer dir.Close()
	path = filepath.Join(path, name)
	fd, err := unix.Openat(int(dir.Fd()), name, unix.O_RDONLY|unix.O_NOFOLLOW|unix.O_NONBLOCK|unix.O_NOCTTY|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, &os.PathError{Op: "open", Path: path, Err: err}
	}
	f := os.NewFile(uintptr(fd), path)
	var file, home unix.Stat_t
	err = errors.Join(unix.Fstat(fd, &file), unix.Stat(data, &home))
	if err == nil && (file.Mode&unix.S_IFMT != unix.S_IFREG || file.Uid != home.Uid) {
		err = &os.PathError{Op: "open", Path: path, Err: errNotPlain}
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// readStaged copies a small staged file into memory, where the service cannot change it any more.
func readStaged(data, name string) ([]byte, error) {
	f, err := openStaged(data, name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, MaxManifest+1))
}

func decodeStaged[T any](data, name string) (v T, err error) {
	text, err := readStaged(data, name)
	if err == nil {
		err = json.Unmarshal(text, &v)
	}
	return v, err
}

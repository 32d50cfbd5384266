package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// The places that a command takes for the storage key, besides a directory.
const (
	placeMachine = "machine"
	placeInside  = "inside"
)

// keyPlaceFlag is for the commands that make a box.
func keyPlaceFlag(c *cobra.Command, place *string) {
	c.Flags().StringVar(place, "key-place", "", "存储密钥放在哪里：machine（本机的数据目录之外，缺省）、一个目录，或 inside（数据目录里） / "+
		"place of the storage key: machine (the default, outside the data directory), a directory, or inside")
}

// machine is where the package keeps storage keys. The service cannot reach the TPM and reads
// only a file, which root's unit decrypts into memory. So can a command of the service's user.
type machine struct {
	keys   string // credentials, or plain key files where systemd has none
	memory string // decrypted credentials
	unit   string // runs "fengqiao key load"
	creds  string // the program systemd-creds
}

var thisMachine = machine{"/etc/fengqiao", "/run/fengqiao-key", "/usr/lib/systemd/system/fengqiao-key.service", "systemd-creds"}

var keyName = regexp.MustCompile(`^fengqiao-[a-z2-7]{12}\.key$`)

// newKey draws a storage key for the box in dir and stores it durably. Each key gets a name
// of its own, so none is ever overwritten, and the old one serves until box.json names the new one.
func newKey(ctx context.Context, dir, place string, notes io.Writer) (identity.Place, error) {
	if place == placeInside {
		return identity.Place{}, nil
	}
	k, err := keeperOf(dir)
	if err != nil {
		return identity.Place{}, err
	}
	name, key := "fengqiao-"+strings.ToLower(rand.Text()[:12])+".key", identity.NewStorageKey()
	if place == placeMachine && meansPackageDir(dir) && (os.Geteuid() == 0 || k.name() == packageUser) {
		p, err := thisMachine.store(ctx, name, key, k, notes)
		return p, asRoot(err)
	}
	if place == placeMachine {
		place, err = thisMachine.directoryFor(dir, k)
	} else {
		place, err = keyDirectory(dir, place)
	}
	if err != nil {
		return identity.Place{}, err
	}
	p := identity.Place{Kind: identity.InFile, Path: filepath.Join(place, name)}
	return p, asRoot(writeKey(p.Path, key, k))
}

// directoryFor makes the directory for the key of a box that the package does not run: that of the user's configuration.
// Root takes the package's if it has no home, or acts for another user, who could not read there.
func (m machine) directoryFor(dir string, k keeper) (string, error) {
	config, err := os.UserConfigDir()
	if os.Geteuid() == 0 && (k.uid != 0 || err != nil) {
		return m.keys, openDirectory(m.keys)
	}
	place := filepath.Join(config, "fengqiao")
	if err == nil && isBelow(place, dir) {
		err = errKeyInData
	}
	if err == nil {
		err = disk.MkdirAll(place)
	}
	if err != nil {
		return "", errorf("这个用户没有可以存放存储密钥的主目录。请指定数据目录之外的一个目录，或者 inside（init 和 backup restore 用 --key-place）：%w",
			"this user has no home directory that can hold the storage key: name a directory outside the data directory, "+
				"or \"inside\" (for init and backup restore with --key-place): %w", err)
	}
	return place, nil
}

// discardKey removes a key that no box came to use.
func discardKey(p identity.Place) (err error) {
	for _, path := range []string{p.Path, p.Credential} {
		if path != "" {
			err = errors.Join(err, os.Remove(path))
		}
	}
	return err
}

// meansPackageDir also knows the package's directory before it exists.
func meansPackageDir(dir string) bool { return filepath.Clean(dir) == packageDir || isPackageDir(dir) }

// unfitForUnit are hidden from the package's service, or emptied by a reboot.
var unfitForUnit = []string{"/home", "/root", "/tmp", "/var/tmp", "/run", "/dev"}

var errKeyInData = errorf("这个目录就在数据目录里，请换一个", "this directory lies in the data directory: name another")

// keyDirectory returns the real path of a directory that may hold the key of the box in dir.
func keyDirectory(dir, place string) (string, error) {
	place, err := realPath(place)
	if err != nil {
		return "", errorf("存放密钥的位置只能是 machine、inside 或一个已有的目录：%w",
			"the key's place is \"machine\", \"inside\" or a directory that exists: %w", err)
	}
	if isBelow(place, dir) {
		return "", errKeyInData
	}
	if meansPackageDir(dir) && slices.ContainsFunc(unfitForUnit, func(top string) bool { return isBelow(place, top) }) {
		return "", errorf("服务读不到 %s，或者它重启后就清空；请用 /media、/mnt 或 /srv 下的目录",
			"the service cannot see %s, or a reboot empties it: name a directory below /media, /mnt or /srv", place)
	}
	return place, nil
}

// isBelow reports whether path is top or lies in it. Neither has to exist yet.
func isBelow(path, top string) bool {
	rest, err := filepath.Rel(futurePath(top), futurePath(path))
	return err == nil && filepath.IsLocal(rest)
}

// futurePath is realPath for a path whose last parts may be missing.
func futurePath(path string) string {
	if found, err := realPath(path); err == nil {
		return found
	}
	if parent := filepath.Dir(filepath.Clean(path)); parent != path {
		return filepath.Join(futurePath(parent), filepath.Base(path))
	}
	return path
}

func realPath(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// writeKey makes a file that only its keeper reads, and gives it its name when it is whole.
func writeKey(path string, key []byte, k keeper) error {
	f, err := os.CreateTemp(filepath.Dir(path), "fengqiao-*.tmp")
	if err != nil {
		return err
	}
	// FAT has no owners and refuses. There the mount decides, and the box proves that it can read the file.
	if err = f.Chown(k.uid, k.gid); errors.Is(err, fs.ErrPermission) || errors.Is(err, errors.ErrUnsupported) {
		err = nil
	}
	if err == nil {
		_, err = f.Write(key)
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return disk.SyncDir(filepath.Dir(path))
}

// openDirectory makes a directory that the service may enter, whatever root's umask is.
func openDirectory(path string) error {
	if err := disk.MkdirAll(path); err != nil {
		return err
	}
	return os.Chmod(path, 0o755)
}

// credentialWays are kinds of place with their options, the best first. The state of firmware and boot loader is
// not bound, because an update would then stop an unattended start. systemd 252 cannot decrypt
// what is bound to no PCR at all, so the key is bound to number 23, which is for applications and which a boot leaves at zero.
var credentialWays = [][]string{
	{identity.InTPM, "--with-key=host+tpm2", "--tpm2-pcrs=23"},
	{identity.InHost, "--with-key=host"},
}

// store uses the best protection that gives the key back: the TPM, systemd's host key, or a plain file.
func (m machine) store(ctx context.Context, name string, key []byte, k keeper, notes io.Writer) (identity.Place, error) {
	if err := openDirectory(m.keys); err != nil {
		return identity.Place{}, err
	}
	plain := identity.Place{Kind: identity.InFile, Path: filepath.Join(m.keys, name)}
	_, noUnit := os.Stat(m.unit)
	if _, old := exec.LookPath(m.creds); old != nil || noUnit != nil {
		tell(notes, "本机不支持 systemd 凭据（需要 systemd 250 和本版安装包），改用普通文件",
			"systemd credentials need systemd 250 and this release's package, so a plain file is used")
		return plain, writeKey(plain.Path, key, k)
	}
	for _, way := range credentialWays {
		credential, err := m.run(ctx, key, slices.Concat([]string{"encrypt", "--name=" + name}, way[1:], []string{"-", "-"})...)
		var back []byte
		if err == nil {
			back, err = m.run(ctx, credential, "decrypt", "--name="+name, "-", "-")
		}
		if err == nil && !bytes.Equal(back, key) {
			err = identity.ErrOtherKey
		}
		if ctx.Err() != nil {
			return identity.Place{}, ctx.Err()
		}
		if err != nil {
			tell(notes, "不能使用：%s（%v）", "cannot be used: %s (%v)", way[0], err)
			continue
		}
		p := identity.Place{Kind: way[0], Path: filepath.Join(m.memory, name), Credential: m.credential(name)}
		if err := disk.WriteFile(p.Credential, credential); err != nil {
			return p, err
		}
		return p, m.load(ctx, p, k)
	}
	return plain, writeKey(plain.Path, key, k)
}

func (m machine) credential(name string) string { return filepath.Join(m.keys, name+".cred") }

// load decrypts a credential for the box. The place comes from a file that the
// service can write, so root takes only a name of the known form from it.
func (m machine) load(ctx context.Context, p identity.Place, k keeper) error {
	name := filepath.Base(p.Path)
	if !keyName.MatchString(name) {
		return identity.ErrDamaged
	}
	key, err := m.run(ctx, nil, "decrypt", "--name="+name, m.credential(name), "-")
	if err != nil {
		return errorf("systemd 解不开存储密钥：凭据文件丢失，或者换过主板、清除过 TPM、重装过系统。请以 root 执行 fengqiao key recover（%w）",
			"systemd cannot decrypt the storage key: the credential is gone, or the board, the TPM or the system was replaced. "+
				"As root run fengqiao key recover (%w)", err)
	}
	if err := openDirectory(m.memory); err != nil {
		return err
	}
	return writeKey(filepath.Join(m.memory, name), key, k)
}

// run passes keys through pipes, so that they reach neither a disk nor the list of processes.
func (m machine) run(ctx context.Context, in []byte, args ...string) ([]byte, error) {
	var said strings.Builder
	cmd := exec.CommandContext(ctx, m.creds, args...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(in), &said
	out, err := cmd.Output()
	if err != nil {
		lines := strings.Split(strings.TrimSpace(said.String()), "\n")
		return nil, fmt.Errorf("%s: %w: %s", m.creds, err, lines[len(lines)-1])
	}
	return out, nil
}

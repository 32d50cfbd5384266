package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"
)

// A service runs as a user of its own. What root leaves in that one's data
// directory locks the service out of its box, so root's tools hand over what
// they made, and never open a stopped box of another user.

// The package's box and who runs it.
const (
	packageDir  = "/var/lib/fengqiao"
	packageUser = "fengqiao"
)

// keeper is who owns a data directory.
type keeper struct{ uid, gid int }

// keeperOf is whose a directory is or, before it is made, will be: for the
// package's the package's user, else whoever owns the place where it will lie.
func keeperOf(dir string) (keeper, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return keeper{}, err
	}
	for at := dir; ; at = filepath.Dir(at) {
		info, err := os.Stat(at)
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
			if u, err := user.Lookup(packageUser); at == packageDir && err == nil {
				return keeperNamed(u)
			}
			continue
		}
		if err != nil {
			return keeper{}, err
		}
		k := keeper{os.Geteuid(), os.Getegid()}
		if stat, ok := info.Sys().(*syscall.Stat_t); ok {
			k = keeper{int(stat.Uid), int(stat.Gid)}
		}
		return k, nil
	}
}

func keeperNamed(u *user.User) (keeper, error) {
	uid, err := strconv.Atoi(u.Uid)
	gid, gerr := strconv.Atoi(u.Gid)
	return keeper{uid, gid}, errors.Join(err, gerr)
}

// name is the user's, or its number where nobody has it any more.
func (k keeper) name() string {
	if u, err := user.LookupId(strconv.Itoa(k.uid)); err == nil {
		return u.Username
	}
	return strconv.Itoa(k.uid)
}

// handOver has fill make dir, gives what it made to the directory's keeper, and
// says how the box is started.
func handOver(dir string, fill func() error) (next string, err error) {
	k, err := keeperOf(dir)
	if err != nil {
		return "", err
	}
	if err := fill(); err != nil {
		return "", err
	}
	if os.Geteuid() != 0 || k.uid == 0 {
		return serveLine(dir), nil
	}
	whole, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return "", err
	}
	err = filepath.WalkDir(whole, func(path string, _ fs.DirEntry, err error) error {
		return errors.Join(err, os.Lchown(path, k.uid, k.gid))
	})
	if whole == packageDir {
		return "systemctl start fengqiao", err
	}
	return fmt.Sprintf("runuser -u %s -- %s", k.name(), serveLine(dir)), err
}

// ownDirectory refuses to open a stopped box of another user.
func ownDirectory(dir string) error {
	if _, err := os.Stat(dir); err != nil {
		return errorf("没有这个数据目录：%w", "no such data directory: %w", err)
	}
	k, err := keeperOf(dir)
	if err != nil || k.uid == os.Geteuid() {
		return err
	}
	name := k.name()
	if os.Geteuid() != 0 {
		return errNotOurs(dir, name)
	}
	return errorf("本机没有在运行，而数据目录属于 %s：请先启动服务（systemctl start fengqiao），或在这条命令前加上 runuser -u %[1]s --",
		"the box is not running and its directory belongs to %s: start the service (systemctl start fengqiao), "+
			"or put runuser -u %[1]s -- before this command", name)
}

// errNotOurs is for a service whose files belong to somebody else, most often to
// root, who made or restored them.
func errNotOurs(dir, owner string) error {
	own := keeper{uid: os.Geteuid()}.name()
	return errorf("%s 中有属于 %s 的文件，用户 %s 打不开。请以 root 执行下面一行，然后再启动：\n  chown -R %[3]s: %[1]s",
		"%s has files of %s, which user %s cannot open. As root type this line, then start again:\n  chown -R %[3]s: %[1]s", dir, owner, own)
}

// oursToOpen says what to do where a box could not be opened since its files
// belong to another user.
func oursToOpen(dir string, err error) error {
	var path *fs.PathError
	if !errors.Is(err, fs.ErrPermission) || !errors.As(err, &path) {
		return err
	}
	k, kerr := keeperOf(path.Path)
	if kerr != nil || k.uid == os.Geteuid() {
		return err
	}
	return errNotOurs(dir, k.name())
}

// becomeKeeper gives up root for the rest of the process, which may then open the stopped box in dir.
func becomeKeeper(dir string) error {
	k, err := keeperOf(dir)
	if err != nil || os.Geteuid() != 0 || k.uid == 0 {
		return err
	}
	if err := errors.Join(syscall.Setgroups(nil), syscall.Setgid(k.gid)); err != nil {
		return err
	}
	return syscall.Setuid(k.uid)
}

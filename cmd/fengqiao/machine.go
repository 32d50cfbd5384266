package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

const (
	leastMemory = 1500 << 20 // A machine of 2 GB reports less than that size, since the kernel keeps a part.
	leastFree   = 2 << 30    // Box health warns below this too.
)

// diskKind sorts file systems by what they mean for a box's data.
type diskKind int

const (
	localDisk diskKind = iota
	memoryDisk
	networkDisk
	foreignDisk
	overlayDisk
)

// computer is what init has found out about the machine.
type computer struct {
	kernel      string
	memory      uint64
	free        uint64
	disk        diskKind
	now         time.Time
	execControl bool

	// These are looked at only for the package's box.
	noSystemd, noExec, noExFAT, portTaken bool
}

// checkMachine refuses a directory in which no box can run, and warns of everything else.
func checkMachine(ctx context.Context, dir string, out io.Writer) error {
	place := nearestExisting(dir)
	if err := probeDirectory(place); err != nil {
		return errorf("不能在 %s 运行，没有新建。请选本地硬盘（ext4 或 XFS）上有空间、当前用户可写的目录：%w",
			"a box cannot run in %s, so none was made. Choose a directory that you may write to, "+
				"on a local ext4 or XFS disk with free space: %w", dir, err)
	}
	m, err := inspectMachine(ctx, place, meansPackageDir(dir))
	if err != nil {
		tell(out, "本机检查没有做完：%v", "the machine could not be checked: %v", err)
		return nil
	}
	warnings := m.warnings(version)
	tell(out, "本机检查：%d 项提醒，北京时间 %s", "machine checked, warnings: %d, Beijing time %s",
		len(warnings), m.now.Format("2006-01-02 15:04"))
	for _, w := range warnings {
		fmt.Fprintln(out, "  !", w.In(language))
	}
	return nil
}

// nearestExisting returns path, or the directory in which it would be created.
func nearestExisting(path string) string {
	for {
		if _, err := os.Stat(path); err == nil || path == filepath.Dir(path) {
			return path
		}
		path = filepath.Dir(path)
	}
}

// probeDirectory does what every start of a box does: it writes, syncs, locks and maps a file, and opens the admin socket.
func probeDirectory(parent string) (err error) {
	dir, err := os.MkdirTemp(parent, ".fengqiao-probe-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	f, err := os.Create(filepath.Join(dir, "file"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	size, err := f.WriteString("probe")
	if err := errors.Join(err, f.Sync(), disk.SyncDir(dir)); err != nil {
		return err
	}
	if err := unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil {
		return os.NewSyscallError("flock", err)
	}
	mapped, err := unix.Mmap(int(f.Fd()), 0, size, unix.PROT_READ, unix.MAP_SHARED)
	if err == nil {
		err = unix.Munmap(mapped)
	}
	if err != nil {
		return os.NewSyscallError("mmap", err)
	}
	socket, err := control.Listen(dir)
	if err != nil {
		return err
	}
	return socket.Close()
}

// warnings says what is wrong with the machine for a release, and what to do about it.
func (m computer) warnings(release string) (all []domain.Text) {
	warn := func(applies bool, zh, en string, args ...any) {
		if applies {
			all = append(all, domain.Text{ZH: fmt.Sprintf(zh, args...), EN: fmt.Sprintf(en, args...)})
		}
	}
	const moveZH, moveEN = "正式使用请在本地硬盘（ext4 或 XFS）上重新 init。", " For real work, run init again on a local ext4 or XFS disk."
	warn(m.disk == memoryDisk, "数据目录在内存里（tmpfs），关机后全部丢失。"+moveZH,
		"The data directory is in memory (tmpfs), so a restart loses everything."+moveEN)
	warn(m.disk == networkDisk, "数据目录在网络盘或共享文件夹上，连接中断可能损坏数据。"+moveZH,
		"The data directory is on a network drive or shared folder, where a broken connection can damage it."+moveEN)
	warn(m.disk == foreignDisk, "数据目录在 FAT、exFAT、NTFS 或 FUSE 盘上，断电可能损坏数据。"+moveZH,
		"The data directory is on FAT, exFAT, NTFS or FUSE, where a power cut can damage it."+moveEN)
	warn(m.disk == overlayDisk, "数据目录在容器或试用系统的临时层（overlay）里，可能随它一起消失。"+moveZH,
		"The data directory is on an overlay, as in a container or live system, and may vanish with it."+moveEN)
	warn(m.free < leastFree, "磁盘只剩 %d MB，不足 256 MB 时不再收新内容。请清理或换盘，建议空余 50 GB。",
		"Only %d MB are free, and below 256 MB the box takes nothing new. Make room; 50 GB are recommended.", m.free>>20)
	warn(m.memory < leastMemory, "内存只有 %d MB，导入和识别扫描件时可能不够。请加到 4 GB。",
		"%d MB of memory may be too little for imports and scans. Give the machine 4 GB.", m.memory>>20)
	warn(oldKernel(m.kernel), "内核 %s 早于 4.19，不在支持范围内。请安装较新的操作系统。",
		"Kernel %s is older than 4.19 and not supported. Install a newer system.", m.kernel)
	warn(m.now.Before(earliestDay(release)), "本机时钟早于这个版本的发布日期。首次设置前请用 timedatectl 校时，并检查主板电池。",
		"The clock is earlier than this release. Set it with timedatectl before the first set-up, and check its battery.")
	warn(m.execControl, "麒麟的执行控制已开启，可能拦下服务和升级文件里的程序。请在安全中心放行 fengqiao，以后用安装包升级。",
		"Kylin's execution control is on and may block the service and upgrade files. "+
			"Allow fengqiao in the Security Centre, and upgrade with packages.")
	warn(m.noExec, "%s 所在的盘不允许运行程序（noexec），升级文件装不上。请去掉这个挂载选项，或用安装包升级。",
		"%s is mounted noexec, so upgrade files cannot be installed. Remove that option, or upgrade with packages.", programsDir)
	warn(m.noSystemd, "systemd 没有运行，systemctl 用不了。请用这条命令启动：%s",
		"systemd is not running, so systemctl will not work. Start the box with: %s",
		"runuser -u "+packageUser+" -- "+serveLine(packageDir))
	warn(m.portTaken, "%s 端口已被别的程序占用。请停掉它，或在 /etc/default/fengqiao 里写 OPTIONS=--listen :9443。",
		"Another program uses port %s. Stop it, or write OPTIONS=--listen :9443 in /etc/default/fengqiao.", pagesPort)
	warn(m.noExFAT, "内核没有 exFAT 驱动。备份盘请用 FAT32；备份超过 4 GB 时见手册“备份与清除”。",
		"The kernel has no exFAT driver. Format the backup drive as FAT32; for archives above 4 GB see \"Backup and erasing\".")
	return all
}

func oldKernel(release string) bool {
	var major, minor int
	_, err := fmt.Sscanf(release, "%d.%d", &major, &minor)
	return err == nil && (major < 4 || major == 4 && minor < 19)
}

// earliestDay is a time that a right clock has passed. A release's version begins with its date, in some time zone.
func earliestDay(release string) time.Time {
	parts := strings.Split(release, ".")
	day, err := time.Parse("2006.1.2", strings.Join(parts[:min(3, len(parts))], "."))
	if err != nil {
		return time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	}
	return day.AddDate(0, 0, -1)
}

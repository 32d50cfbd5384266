package upgrade

import (
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
)

// Installer verifies and installs what the service has staged. It runs as root, and never writes to the data directory.
type Installer struct {
	Dir      string // root's directory
	Data     string // the service's data directory
	Packaged string // the version of the package's program
	// Systemctl runs systemctl with these arguments.
	Systemctl func(ctx context.Context, args ...string) error
	Log       io.Writer // gets every message
	Lang      string    // of the steps in Log; "" for both

	record record
	// Tests set these.
	free    func() (int64, error)
	passing func() // called between any two changes on the disk
}

const (
	service = "fengqiao.service"
	window  = "fengqiao-window.service"
	// leaveFree is the room below which a box on the same disk would refuse new work.
	leaveFree = 320 << 20
	backupAge = time.Hour
	maxID     = 64
)

// Run finishes what an earlier run left unfinished, and then handles new requests. Their outcome is in the state, and is no error.
func (in *Installer) Run(ctx context.Context) error {
	unlock, err := in.open(unix.LOCK_EX)
	if err != nil {
		return err
	}
	defer unlock()
	if err := in.resume(ctx); err != nil {
		return err
	}
	for ctx.Err() == nil {
		request, err := decodeStaged[Request](in.Data, RequestFile)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			fmt.Fprintln(in.Log, "the request cannot be read:", err) // another run would fare no better
		}
		if err != nil || request.ID == "" || len(request.ID) > maxID || request.ID == in.record.Request {
			break
		}
		if err := in.install(ctx, request); err != nil {
			return err
		}
	}
	return in.tidy()
}

// Back returns to the program that ran before the last upgrade. The data stays as it is.
func (in *Installer) Back(ctx context.Context) error {
	unlock, err := in.open(unix.LOCK_EX | unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) {
		return Refuse("正在升级，请等它结束后再试。", "An upgrade is under way. Try again when it has ended.")
	}
	if err != nil {
		return err
	}
	defer unlock()
	if !in.record.Busy() {
		if err := in.beginBack(); err != nil {
			return err
		}
	}
	if err := in.resume(ctx); err != nil {
		return err
	}
	if in.record.Step != WentBack {
		return &Refusal{in.record.Message}
	}
	return in.tidy()
}

func (in *Installer) beginBack() error {
	name, err := current(in.Dir)
	if err != nil {
		return err
	}
	r, running := &in.record, newerOf(name, in.Packaged)
	if r.Back == nil || running == in.Packaged {
		return Refuse("没有可以退回的升级：正在运行的是 %s。", "There is no upgrade to take back: %s is running.", running)
	}
	if err := in.mayGoBack(*r.Back); err != nil {
		return err
	}
	r.Undo, r.Back, r.Version, r.ByHand = r.Back, nil, running, true
	return in.note(returning, say("技术员撤回了版本 %s。", "A technician took version %s back.", running))
}

func (in *Installer) open(how int) (unlock func() error, err error) {
	if _, err := Pinned(in.Dir); err != nil {
		return nil, err
	}
	if err := ownedAlone(in.Dir); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(filepath.Join(in.Dir, lockFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err = unix.Flock(int(f.Fd()), how); err == nil {
		in.record, err = readRecord(in.Dir)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f.Close, nil
}

// resume never goes on with a program whose trial nobody watched to its end.
func (in *Installer) resume(ctx context.Context) error {
	switch in.record.Step {
	case checking:
		return in.note(Refused, errInterrupted.Text)
	case trying:
		return in.goBack(ctx, errInterrupted.Text)
	case returning:
		return in.goBack(ctx, in.record.Message)
	}
	return nil
}

var errInterrupted = Refuse("升级被中断（断电或进程被终止），可以重新升级。",
	"The upgrade was interrupted by a power cut or a stopped process, and can be started again.")

func (in *Installer) install(ctx context.Context, request Request) error {
	in.record.State = State{Request: request.ID}
	if err := in.note(checking, say("正在核对签名。", "The signature is being checked.")); err != nil {
		return err
	}
	name, err := current(in.Dir)
	if err != nil {
		return err
	}
	before, err := in.prepare(ctx, newerOf(name, in.Packaged))
	if err != nil {
		why := explain(err)
		return errors.Join(in.tidy(), in.note(Refused, say("%[1]s本机没有任何改动。", "%[2]s Nothing on the box was changed.", why.ZH, why.EN)))
	}
	version := in.record.Version
	in.record.Undo = &wayBack{Program: name, Level: before.Level}
	if err := in.note(trying, say("正在切换到 %s 并观察运行情况。", "Version %s is being started and watched.", version)); err != nil {
		return err
	}
	if err := switchTo(in.Dir, programPrefix+version); err != nil {
		return in.goBack(ctx, explain(err))
	}
	in.pass()
	away, err := in.try(ctx, version, before)
	if err != nil {
		return in.goBack(ctx, explain(err))
	}
	in.record.Undo, in.record.Back = nil, in.record.Undo
	in.restartWindow(ctx)
	return in.note(Done, say("已升级到 %s，服务中断了 %d 秒。", "Version %s is installed. The desk was away for %d s.",
		version, int(away.Seconds())+1))
}

// prepare checks everything that can be checked while the box works on, and puts the new program beside the current one.
func (in *Installer) prepare(ctx context.Context, running string) (before Running, err error) {
	key, err := Pinned(in.Dir)
	if err != nil {
		return before, err
	}
	signed, err := readStaged(in.Data, ManifestFile)
	if err != nil {
		return before, err
	}
	m, err := Verify(key, signed)
	if err != nil {
		return before, err
	}
	in.record.Version = m.Version
	p, err := m.For(runtime.GOARCH, running)
	if err != nil {
		return before, err
	}
	if err := errors.Join(in.tidy(), in.room(p.Size+p.Unpacked)); err != nil {
		return before, err
	}
	if err := in.unpack(ctx, p, m.Version); err != nil {
		return before, err
	}
	switch before, err = decodeStaged[Running](in.Data, RunningFile); {
	case err != nil:
		return before, err
	case !before.Ready:
		return before, Refuse("本机现在就不正常，无法判断新版本的好坏。请先处理“运行状态”中的问题。",
			"The box is not well even now, so a new version could not be judged. First mend what the page Health names.")
	case time.Since(time.UnixMilli(before.Backup)).Abs() > backupAge:
		return before, Refuse("最近一小时内没有备份。", "No backup was made in the last hour.")
	}
	return before, nil
}

func (in *Installer) room(need int64) error {
	measure := in.free
	if measure == nil {
		measure = func() (int64, error) {
			var s unix.Statfs_t
			err := unix.Statfs(in.Dir, &s)
			return int64(s.Bavail) * int64(s.Bsize), err
		}
	}
	free, err := measure()
	if err != nil {
		return err
	}
	if need += leaveFree; free < need {
		return Refuse("%s 所在的磁盘空间不足：需要 %d MiB，剩余 %d MiB。", "The disk of %s is too full: %d MiB are needed, and %d are free.",
			in.Dir, need>>20, free>>20)
	}
	return layReserve(in.Dir)
}

// unpack copies the staged program before it believes or decompresses a byte of it.
func (in *Installer) unpack(ctx context.Context, p Program, version string) error {
	staged, err := openStaged(in.Data, p.Name())
	if err != nil {
		return err
	}
	defer staged.Close()
	packed, err := os.CreateTemp(in.Dir, "*"+tempSuffix)
	if err != nil {
		return err
	}
	defer packed.Close()
	if err := p.Copy(packed, staged); err != nil {
		return err
	}
	in.pass()
	z, err := gzip.NewReader(io.NewSectionReader(packed, 0, p.Size))
	if err != nil {
		return err
	}
	program, err := os.CreateTemp(in.Dir, "*"+tempSuffix)
	if err != nil {
		return err
	}
	_, err = io.Copy(program, io.LimitReader(z, p.Unpacked))
	if err = errors.Join(err, program.Chmod(0o755), program.Sync(), program.Close(), os.Remove(packed.Name())); err != nil {
		return err
	}
	in.pass()
	limited, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	said, err := exec.CommandContext(limited, program.Name(), "--version").Output()
	if ctx.Err() != nil {
		return errInterrupted
	}
	if errors.Is(err, fs.ErrPermission) {
		fmt.Fprintln(in.Log, "the system refused to start the new program:", err)
		return Refuse("操作系统不允许运行 %s 里的新程序，常见原因是麒麟的执行控制或 noexec 挂载。请改用安装包升级，见手册“机器与系统”。",
			"The operating system forbids the new program in %s, as Kylin's execution control or a noexec mount does. "+
				"Upgrade with the package; see \"The machine\" in the manual.", in.Dir)
	}
	if err != nil || !slices.Contains(strings.Fields(string(said)), version) {
		fmt.Fprintf(in.Log, "the new program answered --version with %.200q: %v\n", said, err)
		return Refuse("文件中的程序在这台机器上不能运行，或者不是版本 %s。请告知发布者。",
			"The program in the file does not run on this computer, or is not version %s. Tell the publisher.", version)
	}
	return errors.Join(os.Rename(program.Name(), filepath.Join(in.Dir, programPrefix+version)), disk.SyncDir(in.Dir))
}

// mayGoBack uses the service's last word on the level, since a broken program answers no question.
func (in *Installer) mayGoBack(to wayBack) error {
	now, err := decodeStaged[Running](in.Data, RunningFile)
	if err != nil {
		fmt.Fprintln(in.Log, "the service has named no rules level:", err)
	}
	if now.Level > to.Level {
		return Refuse("升级之后已启用第 %d 级规则，不能再退回。请安装更新的版本。",
			"Rules level %d was brought into force after the upgrade, so it cannot be taken back. Install a newer release.", now.Level)
	}
	return nil
}

// goBack can be repeated from its beginning, whenever it was cut off.
func (in *Installer) goBack(ctx context.Context, why domain.Text) error {
	end := func(step string, text domain.Text) error {
		in.record.Undo = nil
		return in.note(step, domain.Text{ZH: why.ZH + text.ZH, EN: why.EN + " " + text.EN})
	}
	to := *in.record.Undo
	if err := in.mayGoBack(to); err != nil {
		return end(Failed, explain(err))
	}
	if err := in.note(returning, why); err != nil {
		fmt.Fprintln(in.Log, "the state cannot be written:", err) // the desk comes first
	}
	if err := switchTo(in.Dir, to.Program); err != nil {
		return err
	}
	in.pass()
	version := newerOf(to.Program, in.Packaged)
	err := in.restartEarlier(context.WithoutCancel(ctx))
	if err != nil && ctx.Err() != nil {
		return err // the machine is shutting down, and the next run finishes this
	}
	in.restartWindow(ctx)
	if err != nil {
		fmt.Fprintln(in.Log, err)
		return end(Failed, say("已换回 %s，但它也没有启动。请技术员查看 journalctl -u fengqiao。",
			"Version %s is back in place but did not start either. See journalctl -u fengqiao.", version))
	}
	return end(WentBack, say("已退回 %s，数据保持原样。", "The box went back to %s, and its data is as it was left.", version))
}

func (in *Installer) note(step string, message domain.Text) error {
	in.pass()
	in.record.Step, in.record.Message, in.record.At = step, message, time.Now().UnixMilli()
	if in.Lang == "" {
		fmt.Fprintln(in.Log, message.ZH, "/", message.EN)
	} else {
		fmt.Fprintln(in.Log, message.In(in.Lang))
	}
	err := writeRecord(in.Dir, in.record)
	in.pass()
	return err
}

func (in *Installer) pass() {
	if in.passing != nil {
		in.passing()
	}
}

// tidy removes temporary files, and every program but the current one and the one before.
func (in *Installer) tidy() error {
	running, err := current(in.Dir)
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(in.Dir)
	for _, e := range entries {
		name := e.Name()
		kept := name == running || in.record.Back != nil && name == in.record.Back.Program
		if strings.HasSuffix(name, tempSuffix) || strings.HasPrefix(name, programPrefix) && !kept {
			err = errors.Join(err, os.Remove(filepath.Join(in.Dir, name)))
		}
	}
	return err
}

func explain(err error) domain.Text {
	if refusal, ok := errors.AsType[*Refusal](err); ok {
		return refusal.Text
	}
	if errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT) {
		return say("磁盘已满，请先清理。", "The disk is full. Free some space first.")
	}
	return say("升级文件读写失败（%v）。", "The upgrade's files could not be read or written (%v).", err)
}

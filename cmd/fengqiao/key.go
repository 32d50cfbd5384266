package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

func keyCommand() *cobra.Command {
	c := &cobra.Command{Use: "key", Short: "存储密钥放在哪里 / where the storage key lies"}
	for _, tool := range []struct {
		use, short string
		places     int
		run        func(c *cobra.Command, dir, place string) error
	}{
		{"show", "显示位置 / show where the storage key is kept", 0, showKey},
		{"move [PLACE]", "换一把新密钥，放到 machine（缺省）或一个目录；inside 表示放回数据目录 / " +
			"replace the storage key; PLACE is machine (the default), a directory, or inside (the data directory)", 1, moveKey},
		{"recover [PLACE]", "密钥丢失时，凭密钥封存单换一把新的 / replace a lost storage key, with the emergency sheet", 1, recoverKey},
		{"load", "开机后解开 systemd 凭据；由 systemd 执行 / decrypt the systemd credential after a boot; systemd runs this", 0, loadKey},
	} {
		var dir string
		sub := &cobra.Command{Use: tool.use, Short: tool.short, Args: cobra.MaximumNArgs(tool.places),
			RunE: func(c *cobra.Command, args []string) error { return tool.run(c, dir, append(args, placeMachine)[0]) }}
		dataFlag(sub, &dir)
		c.AddCommand(sub)
	}
	return c
}

func identityDir(dir string) string { return filepath.Join(dir, "identity") }

func showKey(c *cobra.Command, dir, _ string) error {
	place, err := identity.PlaceOf(identityDir(dir))
	if err != nil {
		return asRoot(err)
	}
	printPlace(c.OutOrStdout(), place)
	id, err := identity.Load(identityDir(dir))
	if err != nil {
		return err
	}
	if err := id.CheckKey(); err != nil {
		return errorf("重启后将找不到密钥，请现在执行 fengqiao key move：%w", "a reboot would lose the key, so run fengqiao key move now: %w", err)
	}
	return printStrayKeys(c.OutOrStdout(), dir, place)
}

func printPlace(out io.Writer, p identity.Place) {
	switch p.Kind {
	case "":
		tell(out, "密钥在数据目录里，复制了目录就能读出全部内容", "the keys lie in the data directory, so a copy of it reveals everything")
	case identity.InTPM:
		tell(out, "存储密钥：systemd 凭据，由本机的 TPM 保护：%s", "storage key: a systemd credential, bound to this machine's TPM: %s", p.Credential)
	case identity.InHost:
		tell(out, "存储密钥：systemd 凭据，没有用 TPM，复制整块系统盘就能得到：%s",
			"storage key: a systemd credential without a TPM, which a copy of the whole system disk reveals: %s", p.Credential)
	default:
		tell(out, "存储密钥：文件，复制它所在的盘就能得到：%s", "storage key: a file, which a copy of its drive reveals: %s", p.Path)
		tell(out, "没有这个文件，数据目录只能凭密钥封存单打开", "without this file, only the emergency sheet opens the data directory")
	}
}

func moveKey(c *cobra.Command, dir, place string) error {
	from, err := identity.PlaceOf(identityDir(dir))
	if err != nil {
		return asRoot(err)
	}
	if _, err := dial(dir); errors.Is(err, control.ErrClosed) { // A running box has its key in memory.
		if _, err := identity.Load(identityDir(dir)); err != nil {
			return err
		}
	}
	to, err := newKey(c.Context(), dir, place, c.ErrOrStderr())
	if err != nil {
		return err
	}
	if err := becomeKeeper(dir); err != nil {
		return err
	}
	if err := node.FinishRestore(dir); err != nil {
		return err
	}
	if err := callMove(c, dir, control.KeyMove{To: to}); err != nil {
		return err
	}
	out := c.OutOrStdout()
	printPlace(out, to)
	if from.Outside() {
		old := from.Credential
		if old == "" {
			old = from.Path
		}
		tell(out, "旧密钥只能打开以前复制的目录，可以删除：%s", "the old key opens only earlier copies of the directory, and may be deleted: %s", old)
	}
	if to.Outside() {
		tell(out, "它丢失后只能靠密钥封存单，请核对封存单：%s", "if it is lost, only the emergency sheet helps; prove the sheet: %s",
			"fengqiao backup verify FILE")
	}
	return printStrayKeys(out, dir, to)
}

func callMove(c *cobra.Command, dir string, move control.KeyMove) error {
	return throughDoor(c, dir, func(door *control.Client) error { return door.Call(c.Context(), "move-key", move, nil, new(struct{})) })
}

func recoverKey(c *cobra.Command, dir, place string) error {
	if _, err := dial(dir); err == nil {
		return errorf("本机正在运行，不需要密钥封存单：请执行 fengqiao key move", "the box is running and needs no sheet: run fengqiao key move")
	}
	if _, err := identity.Load(identityDir(dir)); err == nil {
		return errorf("密钥没有丢失；要换位置请执行 fengqiao key move", "the key is not lost: fengqiao key move gives it another place")
	} else if lost, ok := errors.AsType[*identity.KeyError](err); !ok || !lost.HasSheet {
		return asRoot(err)
	}
	secret, err := askSecret(c)
	if err != nil {
		return err
	}
	id, err := identity.LoadWithSheet(identityDir(dir), backup.Normalise(secret))
	if errors.Is(err, identity.ErrOtherSheet) {
		return errorf("密钥不对：请逐组核对，并确认是本机最新的一张密钥封存单", "the key does not fit: compare each group, and use this box's newest sheet")
	}
	if err != nil {
		return err
	}
	to, err := newKey(c.Context(), dir, place, c.ErrOrStderr())
	if err != nil {
		return err
	}
	if err := becomeKeeper(dir); err != nil {
		return err
	}
	if err := id.MoveKey(to); err != nil {
		return err
	}
	printPlace(c.OutOrStdout(), to)
	// The same move once more writes the audit entry. A service that waited for the key may be opening the box just now.
	for tries := 1; ; tries++ {
		err = callMove(c, dir, control.KeyMove{To: to, WithSheet: true})
		if !errors.Is(err, service.ErrInUse) || tries == 60 {
			break
		}
		time.Sleep(time.Second)
	}
	if err != nil {
		return errorf("密钥已换好，但没能记入审计：%s", "the key is replaced, but the audit has no entry: %s", sentence(err))
	}
	start := serveLine(dir)
	if isPackageDir(dir) {
		start = "systemctl start fengqiao"
	}
	tell(c.OutOrStdout(), "本机可以启动了：%s\n封存单已经拆开，请随后换一张：%s",
		"the box can start again: %s\nthe sheet was unsealed, so then replace it: %s", start, commandLine(dir, "new-sheet"))
	return nil
}

func loadKey(c *cobra.Command, dir, _ string) error {
	place, err := identity.PlaceOf(identityDir(dir))
	if errors.Is(err, identity.ErrNone) || err == nil && place.Credential == "" {
		return nil
	}
	if err != nil {
		return asRoot(err)
	}
	if _, err := identity.Load(identityDir(dir)); err == nil {
		return nil // A TPM may take seconds, which the restart during an upgrade does not have.
	}
	if os.Geteuid() != 0 {
		return asRoot(os.ErrPermission)
	}
	k, err := keeperOf(dir)
	if err != nil {
		return err
	}
	return thisMachine.load(c.Context(), place, k)
}

// bulkFolders hold many files, and no key.
var bulkFolders = []string{"blobs", "texts", "index", "journal", "history", "audit"}

// printStrayKeys names copies of plain keys that people made in the data directory. They are not the box's to delete.
func printStrayKeys(out io.Writer, dir string, p identity.Place) error {
	if !p.Outside() {
		return nil
	}
	data := os.DirFS(dir)
	return fs.WalkDir(data, ".", func(name string, e fs.DirEntry, err error) error {
		var text []byte
		if err == nil && e.IsDir() && slices.Contains(bulkFolders, e.Name()) {
			return fs.SkipDir
		}
		if err == nil && e.Type().IsRegular() && (strings.Contains(e.Name(), "box.json") || strings.Contains(e.Name(), ".pem")) {
			text, err = fs.ReadFile(data, name)
		}
		switch path := filepath.Join(dir, name); {
		case err != nil && !errors.Is(err, fs.ErrNotExist):
			tell(out, "注意：无法查看其中有没有密钥：%s", "note: this could not be searched for keys: %s", path)
		case bytes.Contains(text, []byte(`"box_key"`)) || bytes.Contains(text, []byte("PRIVATE KEY-----")):
			tell(out, "注意：这个文件里还有未加密的密钥，请移走：%s", "note: this file still holds a plain key, so take it away: %s", path)
		}
		return nil
	})
}

// keyPatience is how long a start under systemd waits for a drive or the TPM. The unit then starts it again.
const keyPatience = 10 * time.Second

// awaitKey also keeps the unit's restarts so far apart that systemd never gives up on them.
func awaitKey(ctx context.Context, dir string, patience time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		_, err := identity.Load(identityDir(dir))
		lost, ok := errors.AsType[*identity.KeyError](err)
		if !ok {
			return
		}
		notify("STATUS=" + keySentence(lost))
		select {
		case <-ctx.Done():
			return
		case <-time.After(patience / 20):
		}
	}
}

// keySentence names the cause and the way back.
func keySentence(e *identity.KeyError) string {
	cause := say("读不了（%v）。请检查那块盘，以及服务用户能否读这个文件。",
		"cannot be read (%v). Check its drive, and that the service's user may read it.", e.Err)
	switch missing := errors.Is(e.Err, fs.ErrNotExist); {
	case missing && e.Place.Credential != "":
		cause = pick("开机后还没有解开，或者数据目录是从别的机器搬来的。请以 root 执行 fengqiao key load，它会说明原因。",
			"has not been decrypted since the boot, or the data came from another machine. As root run fengqiao key load, which says why.")
	case missing:
		cause = pick("不存在。请插好并挂载存放它的盘；数据目录是从别的机器搬来的，请把这个文件也复制到同一路径。",
			"is missing. Plug in and mount its drive. If the data directory came from another machine, copy that file to the same path here.")
	case errors.Is(e.Err, identity.ErrOtherKey):
		cause = pick("已损坏，或者不是本机的。请放回原来的文件。", "is damaged or belongs to another box. Put the right file back.")
	}
	back := say("密钥确实丢了，就取出密钥封存单，执行（安装包的机器以 root 执行）：%s",
		"If the key is lost, fetch the emergency sheet and run this, for the package's box as root: %s",
		commandLine(filepath.Dir(e.Dir), "key recover"))
	if !e.HasSheet {
		back = pick("本机还没有密钥封存单；密钥确实丢了，只能移走数据目录，按手册的“机器损坏”一页当作新机处理。",
			"This box has no emergency sheet yet. If the key is lost, move the data directory aside and see \"When machines are lost\".")
	}
	return say("存储密钥 %s %s数据没有改动。%s", "The storage key %s %s The data is untouched. %s", e.Place.Path, cause, back)
}

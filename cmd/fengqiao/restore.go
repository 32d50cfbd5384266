package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

func backupRestore() *cobra.Command {
	var dir, place string
	var trial bool
	c := &cobra.Command{
		Use:   "restore FILE",
		Short: "恢复到空目录或还没有设置的新机 / restore into an empty directory, or a box that was never set up",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if _, err := backup.ReadHeader(args[0]); err != nil { // before somebody types the key
				return err
			}
			secret, err := askSecret(c)
			if err != nil {
				return err
			}
			// A blank box hands its own key on, unless another place is named. A place that is unfit fails before the long work.
			_, noBox := identity.PlaceOf(identityDir(dir))
			needsKey := errors.Is(noBox, identity.ErrNone) || place != ""
			var key identity.Place
			if needsKey {
				if key, err = newKey(c.Context(), dir, cmp.Or(place, placeMachine), c.ErrOrStderr()); err != nil {
					return err
				}
			}
			restore := node.Restore
			if trial {
				restore = node.RestoreTrial
			}
			var r backup.Report
			var unmoved error
			_, err = handOver(dir, func() (err error) {
				r, err = restore(c.Context(), args[0], secret, dir, percent(pick("恢复", "restore")))
				statusLine("")
				if err != nil {
					return errors.Join(err, discardKey(key))
				}
				if needsKey {
					unmoved = placeRestoredKey(c, dir, key)
				}
				return nil
			})
			if err != nil {
				return err
			}
			return errors.Join(printRestored(c.OutOrStdout(), r, dir, trial), unmoved)
		},
	}
	dataFlag(c, &dir)
	keyPlaceFlag(c, &place)
	c.Flags().BoolVar(&trial, "trial", false, "演练副本：不与外界联系，也不制作备份 / make a training copy that contacts nobody and makes no backups")
	return c
}

// placeRestoredKey gives a restored box the protection of a new one.
func placeRestoredKey(c *cobra.Command, dir string, to identity.Place) error {
	id, err := identity.Load(identityDir(dir))
	if err == nil {
		err = id.MoveKey(to)
	}
	if err != nil {
		return errorf("已恢复，但密钥没能移出数据目录，请执行 fengqiao key move：%w", "restored, but the keys were not moved out; run fengqiao key move: %w", err)
	}
	printPlace(c.ErrOrStderr(), to)
	return nil
}

func printRestored(out io.Writer, r backup.Report, dir string, trial bool) error {
	start, port, err := startRestored(dir, trial)
	if err != nil {
		return err
	}
	made := r.Header.Created.Local().Format("2006-01-02 15:04")
	tell(out, "已恢复：%s，%s，%d 个文件", "restored: %s, %s, %d files", r.Header.Organisation, made, r.Files)
	if trial {
		tell(out, "这是演练副本，不与外界联系。其中是真实的个人信息，用完请删除这个目录。",
			"This is a trial copy and contacts nobody. It holds real personal data, so delete the directory after use.")
	} else {
		tell(out, "%s 以后办理的内容不在这份备份里。", "Work done after %s is not in this backup.", made)
	}
	tell(out, "下一步：\n  1. %s", "next:\n  1. %s", start)
	tell(out, "  2. 用浏览器打开，用原来的账号登录：https://%s/app", "  2. open it and sign in as before: https://%s/app", reachable(":"+port))
	if !trial {
		tell(out, "  3. 系统管理员在“运行状态”页逐项核对", "  3. as system administrator, go through the list on the page Health")
	}
	return nil
}

// startRestored returns the command that serves a restored directory to the LAN, and the port on which it then answers.
func startRestored(dir string, trial bool) (command, port string, err error) {
	if isPackageDir(dir) {
		return "systemctl start fengqiao", pagesPort, nil
	}
	if port = pagesPort; trial {
		port = "8444" // The real box may run on this machine.
	}
	command = commandLine(dir, "serve", "--listen", ":"+port, "--tls")
	k, err := keeperOf(dir)
	if err == nil && os.Geteuid() == 0 && k.uid != 0 {
		command = "runuser -u " + k.name() + " -- " + command
	}
	return command, port, err
}

func isPackageDir(dir string) bool {
	given, err := os.Stat(dir)
	packaged, missing := os.Stat(packageDir)
	return err == nil && missing == nil && os.SameFile(given, packaged)
}

// acrossRestore runs serve again after a restore on the first-run page, because the restored box has other certificates.
// Under systemd the process ends instead, and the unit starts it again.
func acrossRestore(dir *string, serve func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(c *cobra.Command, args []string) error {
		for whole := c.Context(); ; {
			if err := ownDirectory(*dir); err != nil {
				return err
			}
			if managed() {
				awaitKey(whole, *dir, keyPatience)
			}
			if err := node.FinishRestore(*dir); err != nil {
				return oursToOpen(*dir, err)
			}
			life, end := context.WithCancel(whole)
			c.SetContext(life)
			err := serve(c, args)
			end()
			if !errors.Is(err, node.ErrRestored) || managed() {
				return err
			}
		}
	}
}

// restoreSteps stand on an emergency sheet that the terminal prints.
var restoreSteps = say("机器坏了：在新机器上装好安装包，插上备份盘，以 root 执行\n  %s\n再打开 https://新机器的地址:8443/setup，选“从备份恢复”",
	"to restore: install the package, plug in the backup drive, and run as root\n  %s\n"+
		`then open https://ADDRESS:8443/setup and choose "Restore a backup"`, "fengqiao init; systemctl start fengqiao; fengqiao setup-code")

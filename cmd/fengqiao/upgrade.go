package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// Where the package puts its program, and where the installer puts those from upgrade files. Tests name other places.
var (
	packageProgram = "/usr/bin/fengqiao"
	programsDir    = "/opt/fengqiao"
)

// runSuccessor replaces the package's program with a newer one from an upgrade file. The installer itself
// stays the package's, so that a bad release cannot break the way back.
func runSuccessor() error {
	if self, err := os.Executable(); err != nil || self != packageProgram {
		return nil
	}
	if args := os.Args[1:]; len(args) > 1 && args[0] == "upgrade" && slices.Contains([]string{"run", "back", "trust"}, args[1]) {
		return nil
	}
	path, err := upgrade.Successor(programsDir, version)
	if path == "" {
		return err
	}
	err = syscall.Exec(path, os.Args, os.Environ())
	return errorf("%s 不能运行（%v）。请安装更新的安装包，或以 root 执行：fengqiao upgrade back",
		"%s cannot be run (%v). Install a newer package, or run as root: fengqiao upgrade back", path, err)
}

func upgradeCommand() *cobra.Command {
	c := &cobra.Command{Use: "upgrade", Short: "用签名的文件升级 / upgrade with a signed file"}
	c.AddCommand(upgradeTrust(), upgradeInstall(), upgradeStatus(), upgradeBack(), upgradeRun(), upgradeKeygen(), upgradeSign())
	return c
}

func upgradeTrust() *cobra.Command {
	return &cobra.Command{
		Use:   "trust FILE",
		Short: "登记发布者的公钥，须以 root 执行 / pin the publisher's public key, as root",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			public, err := os.ReadFile(args[0])
			if err == nil {
				err = upgrade.Pin(programsDir, public)
			}
			if err != nil {
				return asRoot(err)
			}
			key, err := upgrade.Pinned(programsDir)
			if err == nil {
				tell(c.OutOrStdout(), "已登记。请与发布者公布的指纹核对：\n%s", "pinned; compare this with the fingerprint that the publisher gave:\n%s",
					upgrade.Fingerprint(key))
			}
			return err
		},
	}
}

func asRoot(err error) error {
	if errors.Is(err, os.ErrPermission) && os.Geteuid() != 0 {
		return errorf("请以 root 执行：%w", "run this as root: %w", err)
	}
	return err
}

func upgradeInstall() *cobra.Command {
	var dir string
	var stageOnly bool
	c := &cobra.Command{
		Use:   "install FILE",
		Short: "用升级文件升级本机，例如 U 盘上的文件 / upgrade this box with a signed file, such as one on a USB drive",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			file, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer file.Close()
			var now api.Upgrade
			err = throughDoor(c, dir, func(door *control.Client) error {
				if err := door.Call(c.Context(), "upgrade-file", nil, file, &now); err != nil || stageOnly {
					return err
				}
				return door.Call(c.Context(), "upgrade-install", nil, nil, &now)
			})
			if err != nil {
				return err
			}
			if stageOnly {
				tell(c.OutOrStdout(), "版本 %s 已就绪，请在“县级联网”页面上继续", "version %s is staged; go on at the page County", now.Staged)
				return nil
			}
			return followUpgrade(c, dir, now)
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&stageOnly, "stage-only", false, "只放入文件，之后在页面上安排升级 / only stage the file, and plan the upgrade on the page")
	return c
}

// followUpgrade prints each message until the upgrade has ended. It never opens the box itself, which is about to start again.
func followUpgrade(c *cobra.Command, dir string, now api.Upgrade) error {
	said := ""
	for heard := time.Now(); now.Busy; {
		if now.Message != said {
			said = now.Message
			fmt.Fprintln(c.OutOrStdout(), said)
		}
		select {
		case <-c.Context().Done():
			return errorf("升级仍在继续，查看结果：fengqiao upgrade status", "the upgrade goes on; to see how it ends: fengqiao upgrade status")
		case <-time.After(time.Second):
		}
		var next api.Upgrade
		door, err := dial(dir)
		if err == nil {
			err = door.Call(c.Context(), "upgrade", nil, nil, &next)
		}
		if err == nil {
			now, heard = next, time.Now()
		} else if time.Since(heard) > 3*time.Minute {
			return errorf("本机没有恢复运行，请查看 %s：%w", "the box has not come back, see: %s: %w", "journalctl -u fengqiao-upgrade -u fengqiao", err)
		}
	}
	if now.Trouble {
		return errors.New(now.Message)
	}
	fmt.Fprintln(c.OutOrStdout(), now.Message)
	return nil
}

func upgradeStatus() *cobra.Command {
	return &cobra.Command{
		Use:   "status",
		Short: "显示版本、公钥指纹和上次升级的结果 / show the version, the key's fingerprint and how the last upgrade went",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			out := c.OutOrStdout()
			tell(out, "版本：%s", "version: %s", version)
			key, err := upgrade.Pinned(programsDir)
			if err != nil {
				return err
			}
			tell(out, "公钥指纹：%s", "key: %s", upgrade.Fingerprint(key))
			s, err := upgrade.ReadState(programsDir)
			if s.Step != "" {
				fmt.Fprintln(out, time.UnixMilli(s.At).Format(time.DateTime), s.Message.In(language))
			}
			return err
		},
	}
}

func upgradeBack() *cobra.Command {
	return installerCommand("back", "退回上次升级前的程序，数据不变；须以 root 执行 / go back to the program before the last upgrade, as root; the data stays",
		(*upgrade.Installer).Back)
}

func upgradeRun() *cobra.Command {
	return installerCommand("run", "核对并安装已放入的文件；由 systemd 执行 / verify and install the staged file; systemd runs this",
		(*upgrade.Installer).Run)
}

func installerCommand(use, short string, do func(*upgrade.Installer, context.Context) error) *cobra.Command {
	var dir string
	c := &cobra.Command{Use: use, Short: short, Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error {
		in := &upgrade.Installer{Dir: programsDir, Data: dir, Packaged: version, Systemctl: systemctl, Log: c.OutOrStdout()}
		if use != "run" { // That one writes to the journal.
			in.Lang = language
		}
		return asRoot(do(in, c.Context()))
	}}
	dataFlag(c, &dir)
	return c
}

func systemctl(ctx context.Context, args ...string) error {
	if said, err := exec.CommandContext(ctx, "systemctl", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("systemctl %s: %w: %s", strings.Join(args, " "), err, strings.TrimSpace(string(said)))
	}
	return nil
}

func upgradeKeygen() *cobra.Command {
	return &cobra.Command{
		Use:   "keygen NAME",
		Short: "发布者用：生成密钥 NAME.key 和公钥 NAME.pub / for the publisher: create the key pair NAME.key and NAME.pub",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			private, public, err := upgrade.NewKey()
			if err != nil {
				return err
			}
			f, err := os.OpenFile(args[0]+".key", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600) // never over a key that boxes trust
			if err != nil {
				return err
			}
			_, err = f.Write(private)
			if err = errors.Join(err, f.Sync(), f.Close(), os.WriteFile(args[0]+".pub", public, 0o644)); err != nil {
				return err
			}
			key, err := upgrade.PublicKey(public)
			if err == nil {
				tell(c.OutOrStdout(), "请离线保管 %s.key，公布 %[1]s.pub 和它的指纹：\n%s",
					"keep %s.key offline; publish %[1]s.pub and its fingerprint:\n%s",
					args[0], upgrade.Fingerprint(key))
			}
			return err
		},
	}
}

func upgradeSign() *cobra.Command {
	var keyPath, release, to string
	c := &cobra.Command{
		Use:   "sign PROGRAM...",
		Short: "发布者用：把各架构的程序签成一个升级文件 / for the publisher: sign one program for each architecture into an upgrade file",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, programs []string) error {
			text, err := os.ReadFile(keyPath)
			if err != nil {
				return err
			}
			key, err := upgrade.PrivateKey(text)
			if err != nil {
				return err
			}
			release = cmp.Or(release, version)
			to = cmp.Or(to, "fengqiao_"+release+".upgrade")
			var m upgrade.Manifest
			err = backup.Save(to, func(w io.Writer) (err error) {
				m, err = upgrade.Sign(w, key, release, programs)
				return err
			})
			if err != nil {
				return err
			}
			for _, p := range m.Programs {
				fmt.Fprintf(c.OutOrStdout(), "%s  %s  %d MiB\n", m.Version, p.Architecture, p.Size>>20)
			}
			tell(c.OutOrStdout(), "已签名：%s", "signed: %s", to)
			return nil
		},
	}
	c.Flags().StringVar(&keyPath, "key", "publisher.key", "发布者的私钥 / the publisher's private key")
	c.Flags().StringVar(&release, "release", "", "这些程序的版本号，缺省为本程序的 / version of the programs; by default this program's")
	c.Flags().StringVar(&to, "to", "", "写到哪个文件，缺省为 fengqiao_版本.upgrade / file to write; by default fengqiao_VERSION.upgrade")
	return c
}

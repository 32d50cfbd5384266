package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

func backupCommand() *cobra.Command {
	c := &cobra.Command{Use: "backup", Short: "备份 / archives"}
	c.AddCommand(backupCreate(), backupVerify(), backupRestore(), backupConfirm(),
		backupSchedule(), backupList(), backupExpire(), backupGone())
	return c
}

func backupCreate() *cobra.Command {
	var dir, to string
	c := &cobra.Command{
		Use:   "create",
		Short: "制作备份，运行中也可以 / make a backup, also while the box runs",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var plan control.ArchivePlan
				if err := door.Call(c.Context(), "backup-plan", nil, nil, &plan); err != nil {
					return err
				}
				if err := backup.Room(to, plan.Bytes); err != nil {
					return err
				}
				path := filepath.Join(to, plan.Name)
				err := backup.Save(path, func(w io.Writer) error {
					return door.Fetch(c.Context(), "backup", nil, &meter{w: w, show: percent(pick("备份", "archive")), total: plan.Bytes})
				})
				statusLine("")
				if err == nil {
					path, err = backup.NameByHeader(path)
				}
				if err != nil {
					return err
				}
				tell(c.OutOrStdout(), "备份完成：%s", "archive: %s", path)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&to, "to", "", "写到哪个目录或 U 盘 / directory or USB drive to write to")
	require(c, "to")
	return c
}

// backupSchedule changes the settings of the nightly backup, or says how it goes.
func backupSchedule() *cobra.Command {
	var dir string
	var auto bool
	var in api.NightlyInput
	c := &cobra.Command{
		Use:   "schedule",
		Short: "每夜备份的现状；用 --to 或 --auto 更改设置 / show the nightly backup's status, or change it with --to or --auto",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if in.Dir != "" {
				if in.Dir, err = filepath.Abs(in.Dir); err != nil {
					return err
				}
			}
			return throughDoor(c, dir, func(door *control.Client) (err error) {
				var n api.Nightly
				if in.Dir != "" || auto {
					err = door.Call(c.Context(), "set-nightly", in, nil, &n)
				} else {
					err = door.Call(c.Context(), "nightly", nil, nil, &n)
				}
				if err != nil {
					return err
				}
				fmt.Fprintln(c.OutOrStdout(), n.Text)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&in.Dir, "to", "", "写到哪个目录或 U 盘 / directory or USB drive to write to")
	c.Flags().IntVar(&in.Hour, "hour", 2, "几点开始，北京时间 / starting hour, Beijing time")
	c.Flags().IntVar(&in.Keep, "keep", 14, "保留几份 / number of backups to keep")
	c.Flags().BoolVar(&in.OwnDisk, "own-disk", false, "明知与数据在同一块盘上，仍然写入 / allow backups on the same disk as the data")
	c.Flags().BoolVar(&auto, "auto", false, "由本机选择写到哪里，这是默认的做法 / let the box choose where to write, which is the default")
	c.MarkFlagsMutuallyExclusive("to", "auto")
	return c
}

func backupVerify() *cobra.Command {
	return &cobra.Command{
		Use:   "verify FILE",
		Short: "验证备份 / verify a backup",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			secret, err := askSecret(c)
			if err != nil {
				return err
			}
			r, err := backup.Verify(c.Context(), args[0], secret, percent(pick("验证", "verify")))
			statusLine("")
			if err != nil {
				return err
			}
			tell(c.OutOrStdout(), "[+] 备份完好：%s，%s，%d 个文件，%d 字节", "[+] the archive is whole: %s, %s, %d files, %d bytes",
				r.Header.Organisation, r.Header.Created.Local().Format("2006-01-02 15:04"), r.Files, r.Bytes)
			return nil
		},
	}
}

func backupList() *cobra.Command {
	return &cobra.Command{
		Use:   "list DIR",
		Short: "列出目录中的备份 / list the backups in a directory",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			archives, err := backup.List(args[0])
			for _, a := range archives {
				printArchive(c, "", a)
			}
			return err
		},
	}
}

func printArchive(c *cobra.Command, word string, a backup.Found) {
	fmt.Fprintf(
		c.OutOrStdout(),
		"%s%s  %s  %s  %d MiB\n",
		word,
		a.Header.Created.Local().Format("2006-01-02 15:04"),
		a.Header.Organisation,
		filepath.Base(a.Path),
		a.Size>>20,
	)
}

// backupExpire removes what is too old, so that what was erased is not kept
// for ever, and tells the box.
func backupExpire() *cobra.Command {
	var dir string
	var days int
	var dry bool
	c := &cobra.Command{
		Use:   "expire DIR",
		Short: "清除到期的备份（最新一份保留） / remove expired backups; the newest stays",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			archives, err := backup.List(args[0])
			if err != nil {
				return err
			}
			return throughDoor(c, dir, func(door *control.Client) error {
				var box control.Archives
				if err := door.Call(c.Context(), "archives", nil, nil, &box); err != nil {
					return err
				}
				old := backup.Expired(archives, box.Box, time.Now().AddDate(0, 0, -days))
				for _, a := range old {
					printArchive(c, pick("清除 ", "remove "), a)
				}
				if dry || len(old) == 0 {
					return nil
				}
				if err := backup.Remove(old); err != nil {
					return err
				}
				return noteGone(c, door, box, old)
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().IntVar(&days, "days", int(control.ArchiveLife/(24*time.Hour)), "多少天以前的备份要清除 / age in days at which backups expire")
	c.Flags().BoolVar(&dry, "dry-run", false, "只列出，不清除 / list them without removing them")
	return c
}

// noteGone tells the box of those that it knows.
func noteGone(c *cobra.Command, door *control.Client, box control.Archives, old []backup.Found) error {
	var gone control.Gone
	for _, a := range old {
		if slices.ContainsFunc(box.Known, func(k control.Archive) bool { return k.Name == filepath.Base(a.Path) }) {
			gone.Names = append(gone.Names, filepath.Base(a.Path))
		}
	}
	return door.Call(c.Context(), "archives-gone", gone, nil, &struct{}{})
}

// backupGone is for archives that were destroyed with their stick.
func backupGone() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "gone [NAME...]",
		Short: "登记已销毁的备份；不带名称时列出未登记的 / record backups as destroyed; without a name, list the others",
		Args:  cobra.ArbitraryArgs,
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if len(args) > 0 {
					return door.Call(c.Context(), "archives-gone", control.Gone{Names: args}, nil, &struct{}{})
				}
				var box control.Archives
				err := door.Call(c.Context(), "archives", nil, nil, &box)
				for _, a := range box.Known {
					fmt.Fprintf(c.OutOrStdout(), "%s  %s\n", time.UnixMilli(a.At).Format("2006-01-02 15:04"), a.Name)
				}
				return err
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

// askSecret reads the key of the emergency sheet, never from the command
// line, where others would see it.
func askSecret(c *cobra.Command) (string, error) {
	if s := os.Getenv("FENGQIAO_SHEET_KEY"); s != "" {
		return s, nil
	}
	fmt.Fprint(c.ErrOrStderr(), pick("密钥封存单上的密钥：", "key of the emergency sheet: "))
	line, err := bufio.NewReader(c.InOrStdin()).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return "", err
	}
	if strings.TrimSpace(line) == "" {
		return "", errorf("没有输入密钥", "no key was given")
	}
	return line, nil
}

// meter counts what is written.
type meter struct {
	w     io.Writer
	done  int64
	total int64
	show  func(done, total int64)
}

func (m *meter) Write(p []byte) (int, error) {
	n, err := m.w.Write(p)
	m.done += int64(n)
	m.show(m.done, m.total)
	return n, err
}

// percent shows progress on one line of the terminal.
func percent(what string) func(done, total int64) {
	last := int64(-1)
	return func(done, total int64) {
		if p := min(done*100/max(total, 1), 100); p != last {
			statusLine(fmt.Sprintf("%s %d%%", what, p))
			last = p
		}
	}
}

package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// importLists are the commands below import and the lists that they bring.
var importLists = []struct{ use, list, short string }{
	{"villages", "villages", "村（社区），不需要区划代码 / import villages, with or without official codes"},
	{"stations", "stations", "站所和网格 / import stations and grids"},
	{"committees", "committees", "调解委员会 / import mediation committees"},
	{"people", "people", "人员账号 / import accounts"},
	{"rosters", "rosters", "排班表 / import duty rosters"},
	{"cases", "mediation", "历史事项 / import old matters"},
}

func importCommand() *cobra.Command {
	c := &cobra.Command{Use: "import", Short: "导入（CSV、XLSX） / import lists"}
	c.AddCommand(importDivisions(), importMap(), importUndo(), moveInCommand())
	for _, l := range importLists {
		c.AddCommand(importList(l.use, l.list, l.short))
	}
	return c
}

func importMap() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "map FILE",
		Short: "大屏离线底图（PMTiles 图片瓦片） / import a base map for walls (PMTiles of images)",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			f, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			return throughDoor(c, dir, func(door *control.Client) error {
				var m api.BaseMap
				if err := door.Call(c.Context(), "map", nil, f, &m); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "底图已启用：%d MiB", "base map in force: %d MiB", m.Size>>20)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

func importDivisions() *cobra.Command {
	var dir string
	var in control.Divisions
	c := &cobra.Command{
		Use:   "divisions FILE",
		Short: "区划表 / import administrative divisions",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			data, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			in.Name = filepath.Base(args[0])
			return throughDoor(c, dir, func(door *control.Client) error {
				var n api.DivisionCounts
				if err := door.Call(c.Context(), "divisions", in, bytes.NewReader(data), &n); err != nil {
					return err
				}
				if n.Read != nil {
					if err := report(c.OutOrStdout(), dir, *n.Read, true); err != nil {
						return err
					}
				}
				tell(c.OutOrStdout(), "区划：县 %d，乡镇 %d，村（社区）%d；新增 %d，变更 %d，未变 %d",
					"divisions: counties %d, townships %d, villages %d; new %d, changed %d, unchanged %d",
					n.Levels[domain.LevelCounty], n.Levels[domain.LevelTownship], n.Levels[domain.LevelVillage], n.New, n.Changed, n.Same)
				printNotes(c.OutOrStdout(), n.Notes)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	readingFlags(c, &in.Dry, &in.Columns, &in.Words)
	return c
}

// readingFlags say how a table is read.
func readingFlags(c *cobra.Command, dry *bool, columns, words *map[string]string) {
	c.Flags().BoolVar(dry, "dry-run", false, "只检查，不写入 / check without writing")
	c.Flags().StringToStringVar(columns, "column", nil, "表头=字段，对应不对时写明 / header=field, to correct the guess")
	c.Flags().StringToStringVar(words, "word", nil, "写法=含义，说明表中不认识的写法 / word=meaning, to explain an unknown word")
}

func importList(use, list, short string) *cobra.Command {
	var dir, user, files string
	var dry, skipWrong bool
	columns, words := map[string]string{}, map[string]string{}
	c := &cobra.Command{Use: use + " FILE", Short: short, Args: cobra.ExactArgs(1), RunE: func(c *cobra.Command, args []string) error {
		data, err := os.ReadFile(args[0])
		if err != nil {
			return err
		}
		in := control.Import{List: list, Name: filepath.Base(args[0]), User: user, Dry: dry, SkipWrong: skipWrong,
			Columns: columns, Words: words}
		return throughDoor(c, dir, func(door *control.Client) error {
			var body io.Reader = bytes.NewReader(data)
			if files != "" {
				bundle, err := openBundle(files)
				if err != nil {
					return err
				}
				defer bundle.Close()
				in.Table, body = int64(len(data)), io.MultiReader(body, bundle)
			}
			var job api.Import
			if err := door.Call(c.Context(), "import", in, body, &job); err != nil {
				return err
			}
			return report(c.OutOrStdout(), dir, job, dry)
		})
	}}
	dataFlag(c, &dir)
	c.Flags().StringVar(&user, "user", "", "以谁的权限办理（用户名） / account whose rights apply")
	readingFlags(c, &dry, &columns, &words)
	c.Flags().BoolVar(&skipWrong, "skip-wrong", false, "有错误的行不导入，其余照常导入 / skip rows with errors and import the rest")
	if use == "cases" {
		c.Flags().StringVar(&list, "kind", list, "事项种类：mediation、event、petition 等 / kind of matter: mediation, event, petition, …")
		c.Flags().StringVar(&files, "files", "", "“附件”列所写扫描件的 ZIP 或文件夹 / ZIP or folder with the scans that the table names")
	}
	return c
}

// openBundle reads a ZIP, or packs a folder on the way.
func openBundle(path string) (io.ReadCloser, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.IsDir() {
		return os.Open(path)
	}
	r, w := io.Pipe()
	go func() {
		archive := zip.NewWriter(w)
		err := archive.AddFS(os.DirFS(path))
		w.CloseWithError(errors.Join(err, archive.Close()))
	}()
	return r, nil
}

// report says what an import did or what is wrong, by row and column.
func report(out io.Writer, dir string, job api.Import, dry bool) error {
	for i, col := range job.Columns {
		samples := ""
		if i < len(job.Samples) {
			samples = strings.Join(job.Samples[i], " | ")
		}
		fmt.Fprintf(out, "  %-24s → %-20s %s\n", col.Header, col.Field, samples)
	}
	for _, a := range job.Asides {
		tell(out, "  第 %d 行不导入（%s）：%s", "  row %d is left out (%s): %s", a.Row, a.Why, a.Text)
	}
	for _, e := range job.Errors {
		printMistake(out, e)
	}
	reportQuestions(out, job)
	printNotes(out, job.Notes)
	if f := job.Files; f != nil {
		tell(out, "附件：%d 个，其中 %d 个有行引用", "attachments: %d, %d of them named by rows", f.Count, f.Used)
		for _, name := range f.Unused {
			tell(out, "  没有行引用：%s", "  named by no row: %s", name)
		}
	}
	switch {
	case job.ErrorCount > 0 && job.State != "checked" && job.State != "done":
		return errorf("%d 处错误，没有导入任何一行", "%d errors, nothing was imported", job.ErrorCount)
	case dry:
		tell(out, "试导通过：%d 行", "dry run: %d rows are right", job.Rows)
		return nil
	}
	if job.Live { // Its notes say what came of the rows, and it has no undo.
		return nil
	}
	printPasswords(out, job)
	tell(out, "已导入 %d 行，撤销用：%s", "%d rows imported, take back with: %s", job.Done, commandLine(dir, "import undo", "--", job.ID))
	return nil
}

func printNotes(out io.Writer, notes []string) {
	for _, note := range notes {
		tell(out, "  注意：%s", "  note: %s", note)
	}
}

func printMistake(out io.Writer, e api.ImportError) {
	if e.Column > 0 {
		tell(out, "  第 %d 行 第 %d 列（%s）：%s", "  row %d, column %d (%s): %s", e.Row, e.Column, e.Header, e.Message)
	} else {
		tell(out, "  第 %d 行：%s", "  row %d: %s", e.Row, e.Message)
	}
}

func printPasswords(out io.Writer, job api.Import) {
	for _, p := range job.FirstPasswords {
		tell(out, "  %s  %s  初始密码：%s", "  %s  %s  first password: %s", p.Username, p.Name, p.Password)
	}
	if len(job.FirstPasswords) > 0 {
		tell(out, "初始密码只显示这一次，请当面交给本人，首次登录须修改", "first passwords are shown once; hand them over in person")
	}
}

func importUndo() *cobra.Command {
	var dir, user string
	c := &cobra.Command{
		Use:   "undo ID",
		Short: "撤销一次导入，有人办理过的行保留 / undo an import, except rows changed since",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var job api.Import
				if err := door.Call(c.Context(), "undo-import", control.Undo{ID: args[0], User: user}, nil, &job); err != nil {
					return err
				}
				for _, r := range job.Touched {
					tell(c.OutOrStdout(), "  保留：%s %s", "  kept: %s %s", r.Number, r.ID)
				}
				tell(c.OutOrStdout(), "已撤销", "undone")
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&user, "user", "", "以谁的权限办理（用户名） / account whose rights apply")
	return c
}

func exportCommand() *cobra.Command {
	var dir, kind, to, reason string
	var book, withAccusations bool
	c := &cobra.Command{
		Use:   "export",
		Short: "导出全部清单，可再导入 / export all lists unmasked, in a form that can be imported",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if reason == "" { // scripts go on as they are; the auditor sees the gap
				tell(c.ErrOrStderr(), "没有写明原因，审计中将留空；请用 --reason 写明", "no reason given, the audit will lack it: use --reason")
			}
			return throughDoor(c, dir, func(door *control.Client) error {
				what := control.Export{List: kind, Reason: reason, WithoutAccusations: !withAccusations}
				if kind != "" {
					return exportOne(c, door, what, to)
				}
				return exportAll(c, door, what, to, book)
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&kind, "kind", "", "只导一种清单：divisions、stations、committees、people、rosters、event、mediation 等 / "+
		"one list: divisions, stations, committees, people, rosters, event, mediation, …")
	c.Flags().StringVar(&reason, "reason", "", "导出原因，记入审计 / reason for the audit log")
	c.Flags().BoolVar(&withAccusations, "with-accusations", false, "同时导出检举控告，其中有检举人的姓名和电话 / "+
		"include accusations, with their informers' names and telephones")
	c.Flags().Bool("without-accusations", false, "不导出检举控告；不写也是这样 / leave accusations out, which is the default")
	c.MarkFlagsMutuallyExclusive("with-accusations", "without-accusations")
	c.Flags().StringVar(&to, "to", "", "全部导出时写新目录；与 --kind 合用时写文件：.csv 供程序用，.xlsx 供人用 / "+
		"new directory for everything; with --kind a file, .csv for programs or .xlsx for people")
	c.Flags().BoolVar(&book, "xlsx", false, "目录里写工作簿，可用 Excel、WPS 修改；它们会改坏 CSV 中的长数字 / "+
		"write workbooks, because Excel and WPS damage long numbers in CSV files")
	require(c, "to")
	return c
}

// exportAll writes every list into a new directory, numbered in the order
// in which an empty box takes them.
func exportAll(c *cobra.Command, door *control.Client, what control.Export, to string, book bool) error {
	var lists []string
	if err := door.Call(c.Context(), "exports", nil, nil, &lists); err != nil {
		return err
	}
	if err := os.Mkdir(to, 0o700); err != nil {
		return err
	}
	format := "csv"
	if book {
		format = "xlsx"
	}
	for i, list := range lists {
		what.List = list
		if err := exportOne(c, door, what, filepath.Join(to, exportName(i, list, format))); err != nil {
			return err
		}
	}
	return nil
}

// exportName is the file of a list. A place's own kind has the code of the place
// before its name.
func exportName(i int, list, format string) string {
	return fmt.Sprintf("%02d-%s.%s", i+1, strings.ReplaceAll(list, "/", "-"), format)
}

func exportOne(c *cobra.Command, door *control.Client, what control.Export, to string) error {
	if _, err := os.Lstat(to); err == nil {
		return errorf("%s 已经存在，不覆盖", "%s exists and is not overwritten", to)
	}
	what.Format = strings.TrimPrefix(filepath.Ext(to), ".")
	var accusations int
	if err := door.Call(c.Context(), "count-accusations", control.Name{Name: what.List}, nil, &accusations); err != nil {
		return err
	}
	err := backup.Save(to, func(w io.Writer) error { return door.Fetch(c.Context(), "export", what, w) })
	if err != nil {
		return err
	}
	tell(c.OutOrStdout(), "已导出：%s", "exported: %s", to)
	switch {
	case accusations > 0 && what.WithoutAccusations:
		tell(c.ErrOrStderr(), "%s：另有 %d 件检举控告及相关记录没有导出，迁往新机器时请加 --with-accusations",
			"%s: accusations left out: %d, related records counted; a move to a new box needs --with-accusations", what.List, accusations)
	case accusations > 0:
		tell(c.ErrOrStderr(), "%s：其中有 %d 件检举控告及相关记录，请勿交给他人",
			"%s: accusations included: %d, related records counted; give this file to nobody else", what.List, accusations)
	}
	return nil
}

func userCommand() *cobra.Command {
	c := &cobra.Command{Use: "user", Short: "账号 / accounts"}
	var dir string
	reset := &cobra.Command{
		Use:   "reset-password NAME",
		Short: "重置密码 / issue a new first password",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var password string
				if err := door.Call(c.Context(), "reset-password", control.Name{Name: args[0]}, nil, &password); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "%s 的新初始密码：%s （登录后须修改）", "%s has a new first password: %s (must be changed)", args[0], password)
				return nil
			})
		},
	}
	dataFlag(reset, &dir)
	unlock := &cobra.Command{
		Use:   "unlock NAME",
		Short: "解除登录锁定 / unlock an account after failed sign-ins",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if err := door.Call(c.Context(), "unlock", control.Name{Name: args[0]}, nil, &struct{}{}); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "%s 已解锁", "%s unlocked", args[0])
				return nil
			})
		},
	}
	dataFlag(unlock, &dir)
	factor := &cobra.Command{
		Use:   "reset-second-factor NAME",
		Short: "重置两步验证，手机和备用码都丢失时用 / remove a second factor whose phone and recovery codes are lost",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if err := door.Call(c.Context(), "reset-second-factor", control.Name{Name: args[0]}, nil, &struct{}{}); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "%s 的两步验证已重置，请用密码登录后重新设置", "%s: second factor removed; sign in and set it up again", args[0])
				return nil
			})
		},
	}
	dataFlag(factor, &dir)
	c.AddCommand(reset, unlock, factor)
	return c
}

// setupCodeCommand shows a new code when the first output of the service
// has gone by or the code has run out.
func setupCodeCommand() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "setup-code",
		Short: "重新取得首次设置码 / print a new code for the first set-up",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			door, err := dial(dir)
			if errors.Is(err, control.ErrClosed) {
				return errorf("本机没有在运行，请先启动服务", "the box is not running, start the service first")
			}
			if err != nil {
				return err
			}
			var code string
			if err := door.Call(c.Context(), "setup-code", nil, nil, &code); err != nil {
				return err
			}
			fmt.Fprintln(c.OutOrStdout(), setupCodeLine(code))
			return nil
		},
	}
	dataFlag(c, &dir)
	return c
}

// sheetCommand prints a new emergency sheet.
func sheetCommand() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "new-sheet",
		Short: "重新制作密钥封存单，旧应急码作废 / make a new emergency sheet and revoke the old codes",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var s api.Sheet
				if err := door.Call(c.Context(), "new-sheet", nil, nil, &s); err != nil {
					return err
				}
				out := c.OutOrStdout()
				tell(out, "密钥封存单  %s %s\n备份密钥：\n  %s\n应急码，每个用一次：",
					"emergency sheet  %s %s\nkey of the backups:\n  %s\nbreak-glass codes, each works once:",
					s.Name, s.Organisation, strings.Join(s.Secret, " "))
				for _, code := range s.Codes {
					fmt.Fprintf(out, "  %s\n", code)
				}
				fmt.Fprintln(out, restoreSteps)
				tell(out, "只显示这一次。请抄录或打印后封存；此前的备份仍须用旧密钥封存单打开，请立即重新备份。",
					"Shown once. Copy and seal it; earlier archives still need the old sheet, make a new one now.")
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

// clockShow says what the clock is held against and how it stands.
func clockShow() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "show",
		Short: "时间源和测量结果 / show the time source and the clock's status",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var s api.ClockState
				if err := door.Call(c.Context(), "clock", nil, nil, &s); err != nil {
					return err
				}
				printClock(c, s)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

// clockSource chooses what the clock is held against, as the wizard and the
// page of administration do.
func clockSource() *cobra.Command {
	var dir string
	var compared bool
	c := &cobra.Command{
		Use:   "source SERVER|own",
		Short: "选择时间源：时间服务器，或本机时钟（own） / choose a time server, or the box's own clock",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			in := api.ClockInput{Source: "ntp", Server: args[0], Compared: compared}
			if args[0] == "own" {
				in.Source, in.Server = "own", ""
			}
			return throughDoor(c, dir, func(door *control.Client) error {
				var s api.ClockState
				if err := door.Call(c.Context(), "set-clock", in, nil, &s); err != nil {
					return err
				}
				printClock(c, s)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&compared, "compared", false, "刚刚已人工核对过时钟 / confirm that you have just checked the clock")
	return c
}

func printClock(c *cobra.Command, s api.ClockState) {
	source := pick("本机时钟", "own clock")
	if s.Source == "ntp" {
		source = s.Server
	}
	tell(c.OutOrStdout(), "%s  时间源：%s\n%s", "%s  source: %s\n%s", time.UnixMilli(s.ServerTime).Format(time.DateTime), source, s.Text)
	if s.Problem != "" {
		fmt.Fprintln(c.OutOrStdout(), s.Problem)
	}
}

// clockCommand says that a person compared the clock of the running box.
func clockCommand() *cobra.Command {
	var dir string
	confirm := &cobra.Command{
		Use:   "confirm",
		Short: "确认已人工核对本机时间 / confirm that you have checked the clock",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var s api.SetupState
				if err := door.Call(c.Context(), "confirm-clock", nil, nil, &s); err != nil {
					return err
				}
				fmt.Fprintf(c.OutOrStdout(), "%s  %s\n", time.UnixMilli(s.ServerTime).Format(time.DateTime), s.ClockText)
				return nil
			})
		},
	}
	dataFlag(confirm, &dir)
	c := &cobra.Command{Use: "clock", Short: "时钟 / the clock"}
	c.AddCommand(confirm, clockShow(), clockSource())
	return c
}

func checkCommand() *cobra.Command {
	var dir string
	var deep bool
	c := &cobra.Command{
		Use:   "check",
		Short: "核查数据 / verify the journal, store, counters, attachments and audit log",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			r, err := check(c, dir, deep)
			if err != nil {
				return err
			}
			out := c.OutOrStdout()
			tell(out, "\n日志：%d 项操作，%d 组\n数据库：%d 条记录，%d 个索引项，%d 个计数\n附件：%d\n审计：%d\n摘要：%s",
				"\njournal: %d operations, %d groups\nstore: %d records, %d index keys, %d counters\nattachments: %d\naudit: %d\ndigest: %s",
				r.Operations, r.Groups, r.Store.Records, r.Store.Keys, r.Store.Counters, r.Blobs, r.Audit, r.Store.Digest)
			if deep {
				tell(out, "密封内容：%d 项可读，%d 项已销毁", "sealed: %d readable, %d erased", r.Opened, r.Erased)
			}
			if r.Awaited > 0 {
				tell(out, "%d 份附件还在从其他设备取回", "%d attachments are still to come from other boxes", r.Awaited)
			}
			for _, p := range r.Problems {
				fmt.Fprintln(out, "[-]", p)
			}
			if len(r.Problems) > 0 {
				printRepair(out, dir)
				return errDamage
			}
			tell(out, "[+] 全部完好", "[+] everything is whole")
			return nil
		},
	}
	dataFlag(c, &dir)
	c.Flags().BoolVar(&deep, "deep", false, "另打开每个密封字段和附件 / also decrypt every encrypted value and attachment")
	return c
}

// check asks the running box; one that does not run is not opened before
// its files are proved.
func check(c *cobra.Command, dir string, deep bool) (r service.CheckReport, err error) {
	if _, derr := dial(dir); errors.Is(derr, control.ErrClosed) {
		if err := ownDirectory(dir); err != nil {
			return r, err
		}
		progress := func(stage string, done, _ int64) { fmt.Fprintf(c.ErrOrStderr(), "\r%s %d", stageName(stage), done) }
		return node.Check(c.Context(), dir, service.CheckOptions{Deep: deep, Progress: progress, Lang: language})
	}
	err = throughDoor(c, dir, func(door *control.Client) error {
		return door.Call(c.Context(), "check", control.Check{Deep: deep}, nil, &r)
	})
	return r, err
}

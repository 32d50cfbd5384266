package main

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// moveInCommand tries, and then brings, everything that another system exported.
func moveInCommand() *cobra.Command {
	var dir, files string
	in := control.MoveIn{}
	c := &cobra.Command{
		Use:   "all FILE...",
		Short: "多表导入：一次试导全部清单并给出总数，--bring 才写入 / check all lists of another system and show totals; --bring imports them",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				for i, path := range args {
					if err := addToMove(c, door, control.MoveFile{Name: filepath.Base(path), User: in.User, First: i == 0},
						path); err != nil {
						return err
					}
				}
				if files != "" {
					if err := addScans(c, door, in, files); err != nil {
						return err
					}
					in.Lists = nil // chosen once: a list that is chosen again begins without its scans
				}
				var m control.Moved
				if err := door.Call(c.Context(), "move-in", in, nil, &m); err != nil {
					return err
				}
				return reportMove(c.OutOrStdout(), dir, m, in.Bring)
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&in.User, "user", "", "以谁的权限导入事项和排班（用户名） / account whose rights apply to matters and rosters")
	c.Flags().StringVar(&files, "files", "", "“附件”列所写扫描件的 ZIP 或文件夹 / ZIP or folder with the scans that the table names")
	c.Flags().BoolVar(&in.Bring, "bring", false, "总数核对一致后写入 / import the lists, once you have compared the totals")
	c.Flags().StringToStringVar(&in.Lists, "list", nil,
		"文件=清单，表头认不出时写明：people、event、mediation 等；文件= 表示不导入 / file=list, if the headers do not identify the list; file= skips the file")
	c.Flags().StringToStringVar(&in.Words, "word", nil,
		"写法=含义，说明表中不认识的写法，下次沿用 / word=meaning, to explain an unknown word; remembered for later files")
	c.Flags().StringToStringVar(&in.Columns, "column", nil, "表头=字段，对应不对时写明 / header=field, to correct the guess")
	return c
}

func addToMove(c *cobra.Command, door *control.Client, file control.MoveFile, path string) error {
	body, err := openBundle(path)
	if err != nil {
		return err
	}
	defer body.Close()
	return door.Call(c.Context(), "move-add", file, body, &api.MoveIn{})
}

// addScans gives the scans to each list that names some.
func addScans(c *cobra.Command, door *control.Client, in control.MoveIn, files string) error {
	in.Bring = false
	var m control.Moved
	if err := door.Call(c.Context(), "move-in", in, nil, &m); err != nil {
		return err
	}
	named := false
	for _, l := range m.Lists {
		if l.State == "done" { // with its scans, by an earlier call
			named = true
			continue
		}
		if !slices.ContainsFunc(m.Jobs[l.ID].Columns, func(col api.ImportColumn) bool { return col.Field == "files" }) {
			continue
		}
		named = true
		body, err := openBundle(files)
		if err != nil {
			return err
		}
		err = door.Call(c.Context(), "move-files", control.MoveFiles{List: l.ID, User: in.User}, body, &api.Import{})
		if err := errors.Join(err, body.Close()); err != nil {
			return err
		}
	}
	if !named {
		return errorf("没有哪张清单有“附件”列，扫描件不知道归哪一行", "no list has an attachments column that says where the scans belong")
	}
	return nil
}

// reportMove prints what people hold against the system that they leave.
func reportMove(out io.Writer, dir string, m control.Moved, bring bool) error {
	wrong := 0
	for _, l := range m.Lists {
		fmt.Fprintf(out, "\n%s → %s  [%s]\n", strings.TrimSpace(l.File+" "+l.Sheet), l.Title, stageName(l.State))
		if !l.Sure && l.State != "done" {
			tell(out, "  请确认是这种清单：--list %s=%s", "  is it this list? --list %s=%s", l.File, l.Kind)
		}
		if l.Totals != nil {
			reportTotals(out, l.Totals)
		}
		job := m.Jobs[l.ID]
		reportMistakes(out, job)
		printNotes(out, l.Notes)
		if l.Problem != "" {
			fmt.Fprintf(out, "  %s\n", l.Problem)
		}
		printPasswords(out, job)
		switch l.State {
		case "done":
			tell(out, "  已导入 %d 行，撤销用：%s", "  %d rows brought, take back with: %s", l.Done, commandLine(dir, "import undo", "--", l.ID))
		case "checked":
		default:
			wrong++
		}
	}
	for _, f := range m.Strange {
		tell(out, "\n%s：%s", "\n%s: %s", f.File, f.Why)
	}
	switch {
	case m.Problem != "":
		return errors.New(m.Problem)
	case wrong > 0:
		return errorf("%d 个清单还有问题", "%d lists are not right yet", wrong)
	case !bring:
		tell(out, "\n没有写入任何数据。总数与原系统核对一致后，加上 --bring 再执行一次",
			"\nnothing was written; compare the totals, then run it again with --bring")
	}
	return nil
}

func reportTotals(out io.Writer, t *api.ImportTotals) {
	line := say("  %d 行", "  %d rows", t.Rows)
	if t.Open+t.Ended > 0 {
		line += say("：在办 %d（超期 %d），已办结 %d", ": open %d (overdue %d), ended %d", t.Open, t.Overdue, t.Ended)
	}
	if t.First != "" {
		line += say("；%s – %s", "; %s – %s", t.First, t.Last)
	}
	fmt.Fprintln(out, line)
	for _, part := range []struct {
		name   string
		counts []api.ImportCount
	}{{pick("类别", "types"), t.Types}, {pick("年度", "years"), t.Years}, {pick("不导入", "left out"), t.Out}} {
		var words []string
		for _, n := range part.counts {
			words = append(words, fmt.Sprintf("%s %d", n.Title, n.Count))
		}
		if len(words) > 0 {
			tell(out, "  %s：%s", "  %s: %s", part.name, strings.Join(words, pick("，", ", ")))
		}
	}
	for _, s := range t.Sums {
		tell(out, "  %s 合计：%s 元", "  %s, sum: %s yuan", s.Title, control.Yuan(s.Sum))
	}
}

const shownMistakes = 20

func reportMistakes(out io.Writer, job api.Import) {
	for i, e := range job.Errors {
		if i == shownMistakes {
			tell(out, "  …… 共 %d 处", "  … %d in all", job.ErrorCount)
			break
		}
		printMistake(out, e)
	}
	reportQuestions(out, job)
}

// reportQuestions asks for meanings and proposes none: a line that is copied as it
// stands must not say what nobody meant.
func reportQuestions(out io.Writer, job api.Import) {
	for _, q := range job.Questions {
		var titles []string
		for _, c := range q.Choices[:min(len(q.Choices), shownMistakes)] {
			titles = append(titles, c.Title)
		}
		tell(out, "  “%s”（%s，%d 行）是指什么？请加上 --word %[1]s=…\n    %[4]s",
			"  \"%s\" (%s, %d rows): what does it mean? add: --word %[1]s=…\n    %[4]s",
			q.Value, q.Header, q.Rows, strings.Join(titles, pick("、", ", ")))
	}
}

package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

const (
	reportFresh = 10 * time.Second
	reportWait  = 3 * time.Second
)

// freshStatus waits a moment for the boxes in reach to report, since they are asked only when somebody looks.
// A program that polls does not wait: every figure has its time.
func freshStatus(ctx context.Context, door *control.Client, wait bool) (api.County, error) {
	for end := time.Now().Add(reportWait); ; time.Sleep(100 * time.Millisecond) {
		var s api.County
		err := door.Call(ctx, "county-status", struct{}{}, nil, &s)
		stale := slices.ContainsFunc(s.Boxes, func(b api.CountyBox) bool {
			return b.Route == "direct" && (b.Vitals == nil || s.AsOf-b.Vitals.At > reportFresh.Milliseconds())
		})
		if err != nil || !wait || !stale || time.Now().After(end) {
			return s, err
		}
	}
}

// printLevel names the rules in force. Of newer ones it says when they come, what they wait for, and how to change the time.
func printLevel(out io.Writer, s api.County, dir string) {
	if s.Level == 0 { // A newcomer has not read the level yet.
		return
	}
	tell(out, "现用第 %d 级规则", "rules level %d is in force", s.Level)
	if plan := s.LevelPlan; plan != nil {
		fmt.Fprintln(out, plan.Text)
		for _, wait := range plan.Waits {
			fmt.Fprintln(out, "  "+wait.Text)
		}
		if plan.MayPostpone {
			tell(out, "推迟一周：%s", "to put it off by a week: %s", commandLine(dir, "county level postpone"))
		}
	}
	if s.NextLevel != 0 {
		tell(out, "现在启用，此后不能退回旧版本：%s", "to raise it now, after which no upgrade can be taken back: %s",
			commandLine(dir, "county level", fmt.Sprint(s.NextLevel)))
	}
}

// printBoxes shows the table of the page County, and then what is wrong with each box.
func printBoxes(out io.Writer, s api.County) error {
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	part := func(cell string) string {
		if votesMatter(s) {
			return cell + "\t"
		}
		return ""
	}
	tell(w, "单位\t箱号\t%s线路\t最近听到\t往返\t时差\t证书至\t版本\t磁盘可用\t上次备份\t待送/待收\t截至",
		"organisation\tbox\t%sline\theard\ttrip\tclock\tcertificate\trelease\tdisk free\tlast backup\tout/in\tas of", part(pick("身份", "part")))
	for _, b := range s.Boxes {
		disk, backedUp, waits, asOf := "—", "—", "—", "—"
		if v := b.Vitals; v != nil {
			backedUp, waits, asOf = clockOf(v.LastBackup), fmt.Sprintf("%d/%d", v.WaitsOut, v.WaitsIn), clockOf(v.At)
			if v.DiskTotal > 0 {
				disk = fmt.Sprintf("%d%%", v.DiskFree*100/v.DiskTotal)
			}
		}
		fmt.Fprintf(w, "%s\t%.8s\t%s%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n", b.Organisation, b.Origin,
			part(roleOf(b)), lineOf(b), clockOf(b.Heard),
			time.Duration(b.RTT)*time.Microsecond, time.Duration(b.ClockOffset)*time.Millisecond, dayOf(b.Certificate), b.Build,
			disk, backedUp, waits, asOf)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, b := range s.Boxes {
		if len(b.Troubles) > 0 {
			fmt.Fprintf(out, "\n%s %s\n", b.Organisation, b.OrganisationName)
		}
		for _, t := range b.Troubles {
			line := strings.TrimSuffix(t.Title+": "+t.Text, ": ")
			if t.Grave {
				fmt.Fprintln(out, alarming(out, "  !! "+line))
			} else {
				fmt.Fprintln(out, "  !  "+line)
			}
			fmt.Fprintln(out, "     → "+t.Advice)
		}
	}
	return nil
}

func supportCommand() *cobra.Command {
	var dir, to string
	c := &cobra.Command{
		Use: "support-bundle [BOX]",
		Short: "导出给技术员的诊断包，不含个人信息和密钥；在县中心可以写 BOX 取回别的机器的 / " +
			"write a support bundle without personal data or secrets; at the county's box, BOX names another box",
		Args: cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if info, err := os.Stat(to); err == nil && info.IsDir() {
					to = filepath.Join(to, "fengqiao-support-"+time.Now().Format("20060102-150405")+".zip")
				}
				of := control.Standing{Box: strings.Join(args, "")}
				if err := backup.Save(to, func(w io.Writer) error { return door.Fetch(c.Context(), "support-bundle", of, w) }); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "已写好，请交给技术员：%s", "written, give it to your technician: %s", to)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&to, "to", ".", "写到哪个目录或文件 / directory or file to write")
	return c
}

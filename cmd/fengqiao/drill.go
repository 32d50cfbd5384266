package main

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"io"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

//go:embed drill.html
var drillPage string

var drillTemplate = template.Must(
	template.New("drill").Funcs(template.FuncMap{"clock": reportTime, "lasts": reportLength, "rows": drillRows}).Parse(drillPage),
)

func drillCommand() *cobra.Command {
	var dir, report string
	var in control.Drill
	c := &cobra.Command{Use: "drill BOX", Short: "断网演练：让一个乡镇按计划断开，到时自动恢复，并出报告 / take one township offline for a set time, and report",
		Long: "在持有县席位的一台上执行。该乡镇的机器在演练期间不接县中心，其他一切照常；到时自动恢复，重启或在该机上执行 drill end 也会立即恢复。 / " +
			"Use it on the box that holds the county's seat. The township's box keeps off the county's lines and works on; " +
			"it comes back by itself, at once after a restart or after 'drill end' there.",
		Args: cobra.ExactArgs(1), RunE: func(c *cobra.Command, args []string) error {
			in.Box = args[0]
			var d api.CountyDrill
			err := throughDoor(c, dir, func(door *control.Client) error {
				door.Progress = func(p control.Progress) { showDrill(c.ErrOrStderr(), p) }
				return door.Call(c.Context(), "county-drill", in, nil, &d)
			})
			if err != nil {
				return err
			}
			if err := errors.Join(printDrill(c.OutOrStdout(), d), fileDrill(report, d)); err != nil {
				return err
			}
			if !d.Passed() {
				return errorf("演练没有达到预期，见报告", "the drill did not show what it should, see the report")
			}
			return nil
		}}
	dataFlag(c, &dir)
	c.Flags().DurationVar(&in.Length, "for", 30*time.Minute, "断网多久 / how long the line is down")
	c.Flags().StringVar(&report, "report", "",
		"报告写入哪个文件：.html 供打印签字，.json 供程序读取 / file for the report: .html to print and sign, .json for programs")
	c.AddCommand(drillEnd())
	return c
}

func drillEnd() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:   "end",
		Short: "在演练的这台上提前恢复线路 / end the drill early on this box",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return callCounty(c, dir, "county-drill-end", struct{}{}, pick("线路已恢复", "the line is back"))
		},
	}
	dataFlag(c, &dir)
	return c
}

func showDrill(out io.Writer, p control.Progress) {
	if p == (control.Progress{}) { // it has ended
		fmt.Fprintln(out)
		return
	}
	passed := time.Duration(p.Done) * time.Second
	if p.Stage == control.DrillBack {
		fmt.Fprint(out, say("\r线路已恢复，正在核对两边 %s   ", "\rthe line is back, both sides are compared %s   ", passed))
		return
	}
	fmt.Fprint(out, say("\r已断网 %s，共 %s   ", "\rthe line is down for %s of %s   ", passed, time.Duration(p.Total)*time.Second))
}

// fileDrill writes the report that is filed, by the ending of its name.
func fileDrill(path string, d api.CountyDrill) (err error) {
	if path == "" {
		return nil
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if strings.EqualFold(filepath.Ext(path), ".json") {
		e := json.NewEncoder(f)
		e.SetIndent("", "  ")
		return e.Encode(d)
	}
	return drillTemplate.Execute(f, d)
}

func printDrill(out io.Writer, d api.CountyDrill) error {
	verdict := pick("通过", "passed")
	if !d.Passed() {
		verdict = pick("未通过", "not passed")
	}
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	tell(w, "断网演练\t%s %s → %s %s", "drill\t%s %s → %s %s", d.County, reportTime(d.Begun), d.OrganisationName, verdict)
	tell(w, "计划\t%s\n实际断网\t%s", "planned\t%s\naway\t%s", reportLength(d.Planned), reportLength(d.Away))
	if d.Restarted {
		tell(w, "说明\t该机在演练中重启，线路随之恢复，没有它的数字", "note\tthe box was restarted meanwhile, which ended the drill; it has no figures")
	}
	if d.ByHand {
		tell(w, "说明\t在该机上提前结束", "note\tended at the box before its time")
	}
	tell(w, "乡镇照常写入\t%d", "written there meanwhile\t%d", d.Said)
	for _, r := range drillRows(d) {
		tell(w, "  %s\t%d 项待送，县里新增 %d 项", "  %s\t%d wait, %d agreed", r.At, r.Waited, r.Agreed)
	}
	if d.Place > 0 {
		tell(w, "恢复后两边一致\t%s，第 %d 位，%.16s", "equal after\t%s, at %d, %.16s", reportLength(d.Equal), d.Place, d.Base)
	}
	if d.Problem != "" {
		tell(w, "问题\t%s", "problem\t%s", half(d.Problem, language))
	}
	return w.Flush()
}

// drillRow is how both sides stood at one moment of the outage.
type drillRow struct {
	At             string
	Waited, Agreed uint64
}

func drillRows(d api.CountyDrill) (rows []drillRow) {
	for i, waited := range d.Waited[:min(len(d.Waited), len(d.Agreed))] {
		at := d.Planned / 12 * int64(i+1)
		rows = append(rows, drillRow{reportLength(at), waited, d.Agreed[i]})
	}
	return rows
}

func reportTime(ms int64) string { return time.UnixMilli(ms).Format("2006-01-02 15:04:05") }

func reportLength(ms int64) string {
	return (time.Duration(ms) * time.Millisecond).Round(100 * time.Millisecond).String()
}

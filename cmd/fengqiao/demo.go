package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// trickleEvery is how often something new happens in the demo township.
const trickleEvery = 40 * time.Second

func demoCommand() *cobra.Command {
	var dir, listen, ready string
	var every time.Duration
	c := &cobra.Command{
		Use:   "demo",
		Short: "演示乡镇 / run a demo township with synthetic data",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			tuneRuntime(leastThreads, memoryLimit)
			progress := func(stage string) { fmt.Fprintln(c.OutOrStdout(), "  …", half(stage, language)) }
			logins, err := seeded(c.Context(), dir, demoTownship, every > 0, progress)
			if err != nil {
				return err
			}
			box := filepath.Join(dir, "box")
			n, err := open(node.Options{Dir: box, Log: logger("warn"), Demo: true})
			if err != nil {
				return err
			}
			l, err := net.Listen("tcp", listen)
			if err != nil {
				return errors.Join(err, n.Close())
			}
			url := "http://" + l.Addr().String()
			public := demoWindow(c.Context(), dir, listen, n)
			wall, err := demo.Wall(n.Box)
			if err == nil && every > 0 {
				err = makeDemoSheet(c.Context(), n.Box, dir)
			}
			if err != nil {
				return errors.Join(err, l.Close(), n.Close())
			}
			welcome(c.OutOrStdout(), url, wall, box, public, logins)
			if ready != "" {
				if err := writeJSON(ready, map[string]any{"url": url, "logins": logins, "window": public, "wall": url + wall}); err != nil {
					return errors.Join(err, n.Close())
				}
			}
			if every > 0 {
				go lookAfter(c.Context(), n.Box, dir, true)
				go demo.Trickle(c.Context(), n.Box, every, demoFailed)
			}
			return run(c.Context(), n, l)
		},
	}
	dataFlag(c, &dir)
	require(c, "data")
	c.Flags().StringVar(&listen, "listen", "127.0.0.1:8080", "网页的监听地址和端口 / address and port of the pages")
	c.Flags().StringVar(&ready, "once-ready-file", "", "就绪后把地址和账号写入这个 JSON 文件 / JSON file to write the address and logins to when ready")
	everyFlag(c, &every)
	return c
}

// everyFlag lets tests have a township in which only they report.
func everyFlag(c *cobra.Command, every *time.Duration) {
	c.Flags().DurationVar(every, "every", trickleEvery, "每隔多久自动报入一件事；0 供测试用：不报事、不备份，只生成少量历史 / "+
		"time between automatic reports; 0, for tests, means none, a short history and no backups")
}

// demoTownship is the box of "demo", and the first township of "demo-county".
var demoTownship = demo.Place{Code: demo.Township, Name: "枫桥镇"}

// seeded makes the box of a place once, with a full year or with the small seed.
func seeded(ctx context.Context, dir string, p demo.Place, full bool, progress func(string)) ([]demo.Login, error) {
	return seededBy(dir, func(box string) ([]demo.Login, error) {
		switch {
		case full:
			return demo.SeedYear(ctx, box, p, progress)
		case p == demoTownship:
			return demo.Seed(ctx, box, progress)
		}
		return demo.SeedPlace(ctx, box, p)
	})
}

func writeJSON(path string, v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	if err := os.WriteFile(path+".tmp", b, 0o600); err != nil {
		return err
	}
	return os.Rename(path+".tmp", path)
}

func welcome(out io.Writer, url, wall, box, public string, logins []demo.Login) {
	tell(out, "\n枫桥 %s — 演示数据，全部虚构\n", "\nFengqiao %s — demonstration, all data synthetic\n", version)
	tell(out, "  工作台  %s/app\n  大屏    %[1]s%s\n  手机    %[1]s/m\n  命令行  fengqiao … --data %[3]s\n",
		"  console   %s/app\n  wall      %[1]s%s\n  phone     %[1]s/m\n  terminal  fengqiao … --data %[3]s\n", url, wall, box)
	if public != "" {
		tell(out, "  群众窗口  %s\n", "  portal    %s\n", public)
	}
	for _, l := range logins {
		device := ""
		if l.Page == "/m" {
			device = pick("（手机）", " (phone)")
		}
		fmt.Fprintf(out, "  %-10s %-14s %s%s\n", l.Username, l.Password, l.Title, device)
	}
	fmt.Fprintln(out)
}

// What an office would print or keep on a drive lies in the demo's directory, beside the box.
const (
	demoSheet        = "emergency-sheet.json"
	demoRecoveryCode = "recovery-code.json"
	demoBackups      = "backups"
)

func makeDemoSheet(ctx context.Context, box *service.Box, dir string) error {
	return demo.NewSheet(ctx, box, func(sheet api.Sheet) error { return writeJSON(filepath.Join(dir, demoSheet), sheet) })
}

// lookAfter makes a demo box's backups until ctx ends. With calendar it also enters the holidays.
func lookAfter(ctx context.Context, box *service.Box, dir string, calendar bool) {
	demo.Caretaker{Box: box, Backups: filepath.Join(dir, demoBackups), Version: version, Calendar: calendar}.Run(ctx, demoFailed)
}

// demoFailed reports an error of what a demo does by itself.
func demoFailed(err error) { fmt.Fprintln(os.Stderr, "fengqiao: demo:", sentence(err)) }

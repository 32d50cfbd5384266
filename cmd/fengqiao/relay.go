package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

func relayCommand() *cobra.Command {
	c := &cobra.Command{Use: "relay", Short: "线路长期不通时，用 U 盘送达 / carry a township's work on a USB drive"}
	c.AddCommand(relayExport(), relayImport())
	return c
}

func relayExport() *cobra.Command {
	var dir, to string
	var what control.Carrying
	c := &cobra.Command{
		Use: "export",
		Short: "把县里还没有的操作写成一个文件；--agreed 反过来，把县里已商定的带给断网的乡镇 / " +
			"write this box's unsent changes into a transfer file",
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var s api.County
				if err := door.Call(c.Context(), "county-status", struct{}{}, nil, &s); err != nil {
					return err
				}
				if info, err := os.Stat(to); err == nil && info.IsDir() {
					to = filepath.Join(to, "fengqiao-"+time.Now().Format("20060102-150405")+".relay")
				}
				err := backup.Save(to, func(w io.Writer) error { return door.Fetch(c.Context(), "relay-export", what, w) })
				if err != nil {
					return err
				}
				bringIn := commandLine("DIR", "relay import", "FILE")
				if what.Agreed {
					tell(c.OutOrStdout(), "已写好县里商定的内容，到第 %d 条：%s\n带到断网乡镇的机器上：%s",
						"written, all that the county agreed on up to entry %d: %s\non the box without a line: %s", s.Applied, to, bringIn)
					return nil
				}
				tell(c.OutOrStdout(), "已写好，本机待送 %d 项：%s\n带到本县任何一台有线路的机器上：%s",
					"written, %d operations of this box wait: %s\non any box of the county that has a line: %s", s.WaitsOut, to, bringIn)
				tell(c.OutOrStdout(), "文件已加密，可重复导出、重复读入\n要把县里的新内容带回来，请在县中心执行：%s",
					"it is sealed, and both may be repeated\nto bring back what is new in the county, there: %s",
					commandLine("DIR", "relay export", "--agreed", "--from", fmt.Sprint(s.Applied), "--to", "DIR"))
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&to, "to", "", "写到哪个目录（U 盘）或文件 / directory or file to write")
	c.Flags().BoolVar(&what.Agreed, "agreed", false,
		"在县中心使用：把县里商定的内容带给断网的乡镇 / at the county's box: write the county's changes instead, for a township that is offline")
	c.Flags().Uint64Var(&what.From, "from", 0,
		"与 --agreed 合用：该乡镇已有到第几条；不写则全部导出 / with --agreed: the last entry that the township has; by default all are written")
	require(c, "to")
	return c
}

func relayImport() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use: "import FILE",
		Short: "读入 U 盘带来的文件：别的乡镇的代为上报，县里商定的补到本机 / " +
			"import a transfer file: forward a township's changes to the county, or apply the county's here",
		Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			f, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			return throughDoor(c, dir, func(door *control.Client) error {
				var got api.Carried
				if err := door.Call(c.Context(), "relay-import", struct{}{}, f, &got); err != nil {
					return err
				}
				if got.Operations == 0 {
					tell(c.OutOrStdout(), "县里商定的内容已补上 %d 条", "%d entries that the county agreed on are new here", got.Agreed)
					return nil
				}
				tell(c.OutOrStdout(), "读入 %d 项，其中 %d 项是新的，来自：%s；会自动上报县里",
					"%d operations, %d of them new, from %s; they go to the county by themselves",
					got.Operations, got.New, strings.Join(got.From, pick("、", ", ")))
				if got.Refused > 0 {
					tell(c.OutOrStdout(), "%d 项没有收下，原因见本机日志", "%d were not taken, the log says why", got.Refused)
				}
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	return c
}

package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

func indexCommand() *cobra.Command {
	c := &cobra.Command{Use: "index", Short: "检索索引 / search index"}
	var dir string
	status := &cobra.Command{
		Use:   "status",
		Short: "索引是否最新 / show whether the search index is up to date",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var s control.IndexStatus
				if err := door.Call(c.Context(), "index-status", struct{}{}, nil, &s); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "可检索：%d\n已更新到操作：%d", "documents: %d\nup to operation: %d", s.Documents, s.IndexedTo)
				if s.Rebuilding || s.Renewing {
					tell(c.OutOrStdout(), "重建中：%d %%", "rebuilding: %d %%", s.Percent)
				}
				if s.LastError != "" {
					fmt.Fprintf(c.OutOrStdout(), "[-] %s\n", s.LastError)
				}
				return nil
			})
		},
	}
	check := &cobra.Command{
		Use:   "check",
		Short: "逐字节核对索引，损坏则自动重建 / verify the search index and rebuild it if damaged",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				if err := door.Call(c.Context(), "index-check", struct{}{}, nil, &struct{}{}); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "[+] 索引完好", "[+] the index is whole")
				return nil
			})
		},
	}
	rebuild := &cobra.Command{
		Use:   "rebuild",
		Short: "重建；运行中也可以，期间照常检索 / rebuild the search index, also while the box runs",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			door, err := dial(dir)
			if err == nil {
				if err := door.Call(c.Context(), "index-rebuild", struct{}{}, nil, &struct{}{}); err != nil {
					return err
				}
				tell(c.OutOrStdout(), "[+] 已开始重建，进度见：%s", "[+] begun, see: %s", commandLine(dir, "index status"))
				return nil
			}
			if !errors.Is(err, control.ErrClosed) {
				return err
			}
			err = node.Reindex(c.Context(), dir, func(percent int) {
				fmt.Fprint(c.ErrOrStderr(), say("\r索引重建中 %d %%", "\rrebuilding %d %%", percent))
			})
			if err != nil {
				return err
			}
			tell(c.OutOrStdout(), "\n[+] 索引已重建", "\n[+] the index is built again")
			return nil
		},
	}
	for _, sub := range []*cobra.Command{status, check, rebuild} {
		dataFlag(sub, &dir)
		c.AddCommand(sub)
	}
	return c
}

func searchCommand() *cobra.Command {
	var dir, user string
	c := &cobra.Command{
		Use:   "search WORDS",
		Short: "以某人的权限检索 / search with a person's rights",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return throughDoor(c, dir, func(door *control.Client) error {
				var found api.SearchResult
				if err := door.Call(c.Context(), "search", control.Search{User: user, Text: strings.Join(args, " ")},
					nil, &found); err != nil {
					return err
				}
				out := c.OutOrStdout()
				for _, h := range found.Items {
					fmt.Fprintf(out, "%s  %s  %s\n", h.Row.Number, h.Row.StateTitle, h.Row.Heading)
					for _, s := range h.Snippets {
						if s.Scan != nil {
							s.Field += say("（第 %d 页，机器识别）", " (page %d, machine-read)", s.Scan.Page)
						}
						tell(out, "    %s：%s", "    %s: %s", s.Field, strings.Join(strings.Fields(s.Text), " "))
					}
				}
				alike := ""
				if found.Alike {
					alike = pick("（相近）", " (alike)")
				}
				tell(out, "共 %d%s，%d ms", "total %d%s, %d ms", found.Total, alike, found.TookMS)
				return nil
			})
		},
	}
	dataFlag(c, &dir)
	c.Flags().StringVar(&user, "user", "", "以谁的权限检索（账号） / account whose rights apply")
	require(c, "user")
	return c
}

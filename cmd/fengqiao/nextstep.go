package main

import (
	"fmt"
	"io"
	"net"
	"strings"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// Commands end with the next step, written so that it works when it is pasted into the same shell.

// pagesPort is where the package's unit serves the pages.
const pagesPort = "8443"

// quoted writes a word for a POSIX shell.
func quoted(word string) string {
	if word != "" && !strings.ContainsAny(word, " \t\n'\"\\$`&|;<>()[]{}*?!#~") {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// commandLine is a command of this program for the box in dir.
func commandLine(dir, command string, more ...string) string {
	return strings.Join(append([]string{"fengqiao", command, "--data", quoted(dir)}, more...), " ")
}

// serveLine starts the box so that other computers can reach it.
func serveLine(dir string) string {
	return commandLine(dir, "serve", "--listen", ":"+pagesPort, "--tls")
}

// reachable replaces "all addresses" in host:port by the machine's first own address, which other computers can dial.
func reachable(listen string) string {
	host, port, err := net.SplitHostPort(listen)
	if err != nil || host != "" && !net.ParseIP(host).IsUnspecified() {
		return listen
	}
	if own := ownAddresses(":" + port); len(own) > 0 {
		return own[0]
	}
	return net.JoinHostPort("127.0.0.1", port)
}

// printInviting proposes a token for the first township, or says how to add one.
func printInviting(c *cobra.Command, door *control.Client, dir string) error {
	var townships []api.Organisation
	if err := door.Call(c.Context(), "townships", nil, nil, &townships); err != nil {
		return err
	}
	if len(townships) == 0 {
		tell(c.OutOrStdout(), "下一步：在“县级联网”页添加乡镇\n或导入全县的区划表（FILE 换成文件名）：%s",
			"next, add the townships on the page County\nor, with the county's list of divisions as FILE: %s",
			commandLine(dir, "import divisions", "FILE"))
		return nil
	}
	first := townships[0]
	tell(c.OutOrStdout(), "给每个乡镇开入网码，例如%s\n下一步：%s", "each township needs a token, such as %s\nnext: %s",
		first.Name, commandLine(dir, "county token", "--for", first.Code))
	return nil
}

// printCountySteps says what can be done about being in no county.
func printCountySteps(out io.Writer, dir string, s api.County) {
	if !s.Joined {
		tell(out, "县中心的机器：%s", "on the county's box: %s", commandLine(dir, "county create"))
	}
	if !s.Joined || s.Removed {
		tell(out, "乡镇的机器（TOKEN 换成县里给的入网码）：%s", "on a township's box, with the county's token as TOKEN: %s", commandLine(dir, "join", "TOKEN"))
	}
}

// printRepair says what to do about damage that check has found.
func printRepair(out io.Writer, dir string) {
	tell(out, "不要删除或改动 %s，也不要销毁旧备份：此后做的备份可能带着同样的损坏。",
		"Do not delete or change %s, and keep the older archives: new ones may hold the same damage.", dir)
	tell(out, "下一步：检查硬盘，核验最近一份备份（FILE 换成它的文件名），再按手册的“机器损坏”一页恢复：",
		`next: test the disk, verify the newest archive as FILE, then restore as in the manual's "When machines are lost":`)
	fmt.Fprintln(out, "  fengqiao backup verify FILE")
}

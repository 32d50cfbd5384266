package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var update = flag.Bool("update", false, "write the manual's page of commands")

// speech is how the page of commands is written in a language.
type speech struct{ lang, dir, intro, flag, required, byDefault, sameFlags string }

// The introductions have ' for the backticks of Markdown.
var speeches = []speech{
	{"zh", "zh-CN", `# 命令

命令在本机的终端上执行，只有 root 和本机自己的用户能用，所做的事以技术员名义记入审计。多数命令在本机运行时也能用；没有运行时，命令自己打开数据目录。

凡是操作本机数据的命令都接受 '--data 目录'；装了安装包的机器可以不写。'fengqiao 命令 --help' 显示同样的说明。安装包带有 bash、zsh 和 fish 的命令补全，'fengqiao completion bash' 也能输出它。

语言由 'LC_ALL'、'LC_MESSAGES'、'LANG' 中第一个有值的决定：以 'zh' 开头的用中文，其他情况（包括 'C' 和没有设置）用英文。` +
		`控制台显示不了汉字时，以及在读取输出的脚本里，请设置 'LC_ALL=C'。'--json'、'--version' 和日志不随语言变化。

| 写作 | 换成 |
|---|---|
| ORGANISATION | 单位代码，如 330681109 |
| BOX | 单位代码，或箱号的前几位 |
| TOKEN | 入网码 |

返回码：0 成功，1 没有办成，3 发现数据损坏，4 目录里没有本机数据（仅在 systemd 下）。
`, "- `--%s`：%s", "（必填）", "（缺省 `%s`）", "\n选项与 `%s` 相同。\n"},
	{"en", "en", `# Commands

Root and the user that runs the box may type these commands at its terminal. What they do is audited as done by the technician. ` +
		`Most work while the box runs; when it is stopped, the command opens the data directory itself.

Every command that works on a box takes '--data DIR', which may be left out where the package is installed. ` +
		`'fengqiao COMMAND --help' says the same as this page. ` +
		`The packages install completions for bash, zsh and fish, and 'fengqiao completion bash' prints one.

The first of 'LC_ALL', 'LC_MESSAGES' and 'LANG' that is set chooses the language: Chinese if it begins with 'zh', ` +
		`and otherwise English, also for 'C' or no locale. ` +
		`Set 'LC_ALL=C' on a console that cannot draw Chinese, and in scripts that read the output. ` +
		`'--json', '--version' and logs are the same under every locale.

| placeholder | value |
|---|---|
| ORGANISATION | the code of an organisation, such as 330681109 |
| BOX | the code of an organisation, or the first characters of a box number |
| TOKEN | a token for joining the county |

Exit codes: 0 done, 1 failed, 3 damaged data, 4 no box in this directory (only under systemd).
`, "- `--%s`: %s", " (required)", " (default `%s`)", "\nIt takes the same flags as `%s`.\n"},
}

// TestCommandsInTheManual: the page of commands is written from the commands
// themselves, so that none lacks there.
func TestCommandsInTheManual(t *testing.T) {
	for _, s := range speeches {
		file := "../../ui/manual/" + s.dir + "/commands.md"
		want := s.page(root(s.lang))
		if *update {
			if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if has, err := os.ReadFile(file); err != nil || string(has) != want {
			t.Errorf(
				"%s differs from the commands (%v); write it with: go test ./cmd/fengqiao -run TestCommandsInTheManual -update",
				file,
				err,
			)
		}
	}
}

func (s speech) page(root *cobra.Command) string {
	out := &strings.Builder{}
	out.WriteString(strings.ReplaceAll(s.intro, "'", "`"))
	firstWith := map[string]string{} // the command under which a list of flags stands
	describe := func(c *cobra.Command) {
		if !c.Runnable() || c.Annotations[onlyGroups] != "" {
			return
		}
		fmt.Fprintf(out, "\n### %s\n\n%s\n", strings.TrimSuffix(strings.TrimPrefix(c.UseLine(), "fengqiao "), " [flags]"), c.Short)
		switch flags := s.flagsOf(c); {
		case len(flags) > 1 && firstWith[strings.Join(flags, "")] != "":
			fmt.Fprintf(out, s.sameFlags, firstWith[strings.Join(flags, "")])
		case len(flags) > 0:
			firstWith[strings.Join(flags, "")] = strings.TrimPrefix(c.CommandPath(), "fengqiao ")
			fmt.Fprintf(out, "\n%s\n", strings.Join(flags, "\n"))
		}
	}
	for _, group := range root.Groups() {
		fmt.Fprintf(out, "\n## %s\n", group.Title)
		for _, c := range root.Commands() {
			if c.GroupID == group.ID {
				walk(c, describe)
			}
		}
	}
	return out.String()
}

func (s speech) flagsOf(c *cobra.Command) (lines []string) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Name == "data" || f.Name == "help" || f.Hidden { // the page begins with the first two
			return
		}
		line := fmt.Sprintf(s.flag, f.Name, f.Usage)
		if isRequired(f) {
			line += s.required
		}
		if !slices.Contains([]string{"", "[]", "false", "0"}, f.DefValue) {
			line += fmt.Sprintf(s.byDefault, f.DefValue)
		}
		lines = append(lines, line)
	})
	return lines
}

var told = regexp.MustCompile("(?m)^(?:sudo )?fengqiao (.*)$|`fengqiao ([^`\n]+)`")

// TestManualNamesCommandsThatThereAre: what people are told to type is taken by
// the program, with its flags. In a bad hour nobody guesses.
func TestManualNamesCommandsThatThereAre(t *testing.T) {
	pages, err := filepath.Glob("../../ui/manual/*/*.md")
	if err != nil || len(pages) < 10 {
		t.Fatal(pages, err)
	}
	for _, page := range append(pages, "../../README.md", "../../README.zh-CN.md") {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range told.FindAllStringSubmatch(string(text), -1) {
			line, _, _ := strings.Cut(m[1]+m[2], " #")
			if strings.HasSuffix(line, " --help") { // any command
				continue
			}
			c, args, err := root("en").Find(strings.Fields(line))
			if err == nil {
				err = c.ParseFlags(args)
			}
			if err == nil && (!c.Runnable() || c.Annotations[onlyGroups] != "") && len(c.Flags().Args()) > 0 {
				err = errors.New("no such command")
			}
			if err != nil {
				t.Errorf("%s: fengqiao %s: %v", filepath.Base(page), line, err)
			}
		}
	}
}

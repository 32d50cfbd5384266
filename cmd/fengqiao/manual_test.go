package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var update = flag.Bool("update", false, "write the manual's page of commands")

// speech is how the page of commands is written in a language.
type speech struct {
	dir, intro, flags string
	said              func(both string) string
}

var speeches = []speech{
	{"zh-CN", `# 命令

在本机的终端上使用，多数命令在本机运行时也能用：只有 root 和本机自己的用户能执行，所做的事以技术员名义记入审计。没有运行时，命令自己打开数据目录。

每条命令都可以写 ` + "`--data 目录`" + `，指明本机的数据目录；装了安装包的机器可以不写。` + "`fengqiao 命令 --help`" + ` 显示同样的说明。

| 写作 | 换成 |
|---|---|
| FILE、DIR | 文件、目录 |
| ORGANISATION | 单位代码，如 330681109 |
| BOX | 单位代码，或箱号的前几位 |
| TOKEN | 入网码 |

返回码：0 成功，1 没有办成，3 发现数据损坏，4 目录里没有本机数据。
`, "| 参数 | 作用 | 缺省 |\n|---|---|---|\n", chineseOf},
	{"en", `# Commands

They are typed at the terminal of the box, and most work while it runs: ` +
		`root and the box's own user may use them, and what is done is audited as the technician's. ` +
		`When no box runs, the command opens the data directory itself.

Each takes ` + "`--data DIR`" + `, the data directory of the box; where the package is installed it may be left out. ` +
		"`fengqiao COMMAND --help`" + ` says the same as this page.

| written | put in its place |
|---|---|
| FILE, DIR | a file, a directory |
| ORGANISATION | an organisation's code, like 330681109 |
| BOX | an organisation's code, or the beginning of a box's number |
| TOKEN | the county's token |

Exit codes: 0 done, 1 not done, 3 damaged data, 4 no box in this directory.
`, "| flag | what it does | default |\n|---|---|---|\n", englishOf},
}

func chineseOf(both string) string {
	chinese, _, _ := strings.Cut(both, "/ ")
	return strings.TrimSpace(chinese)
}

func englishOf(both string) string {
	_, english, _ := strings.Cut(both, "/ ")
	return strings.TrimSpace(english)
}

// TestCommandsInTheManual: the page of commands is written from the commands
// themselves, so that none lacks there and each is explained in both languages.
func TestCommandsInTheManual(t *testing.T) {
	for _, s := range speeches {
		file := "../../ui/manual/" + s.dir + "/commands.md"
		want := s.page(t, root())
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

func (s speech) page(t *testing.T, root *cobra.Command) string {
	out := &strings.Builder{}
	out.WriteString(s.intro)
	for _, group := range root.Groups() {
		fmt.Fprintf(out, "\n## %s\n", s.say(t, group.Title))
		for _, c := range root.Commands() {
			if c.GroupID == group.ID {
				s.command(t, out, c)
			}
		}
	}
	return out.String()
}

// command writes a command that does something, and those below it.
func (s speech) command(t *testing.T, out *strings.Builder, c *cobra.Command) {
	if c.Runnable() {
		use := strings.TrimSuffix(strings.TrimPrefix(c.UseLine(), "fengqiao "), " [flags]")
		fmt.Fprintf(out, "\n### %s\n\n%s\n", use, s.say(t, c.Short))
		s.flagsOf(t, out, c)
	}
	for _, below := range c.Commands() {
		s.command(t, out, below)
	}
}

func (s speech) flagsOf(t *testing.T, out *strings.Builder, c *cobra.Command) {
	head := "\n" + s.flags
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Name == "data" || f.Name == "help" || f.Hidden { // the page begins with the first two
			return
		}
		left := strings.Trim(f.DefValue, "[]")
		if left == "false" || left == "0" {
			left = ""
		}
		if left != "" {
			left = "`" + left + "`"
		}
		fmt.Fprintf(out, "%s| `--%s` | %s | %s |\n", head, f.Name, s.say(t, f.Usage), left)
		head = ""
	})
}

func (s speech) say(t *testing.T, both string) string {
	said := s.said(both)
	if said == "" {
		t.Errorf("%q is not said in %s", both, s.dir)
	}
	return strings.ReplaceAll(said, "|", `\|`)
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
			c, args, err := root().Find(strings.Fields(line))
			if err == nil {
				err = c.ParseFlags(args)
			}
			if err == nil && !c.Runnable() && len(c.Flags().Args()) > 0 {
				err = errors.New("no such command")
			}
			if err != nil {
				t.Errorf("%s: fengqiao %s: %v", filepath.Base(page), line, err)
			}
		}
	}
}

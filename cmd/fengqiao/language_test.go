package main

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

const chinese = "zh_CN.UTF-8"

func TestTheLocaleChoosesTheLanguage(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ all, messages, lang, want string }{
		{"", "", "", "en"},
		{"", "", "C.UTF-8", "en"},
		{"", "", "de_DE.UTF-8", "en"},
		{"", "", "zh_TW", "zh"},
		{"", chinese, "en_US.UTF-8", "zh"},
		{"", "en_US.UTF-8", chinese, "en"},
		{"POSIX", chinese, chinese, "en"},
		{chinese, "C", "C", "zh"},
	} {
		env := map[string]string{"LC_ALL": c.all, "LC_MESSAGES": c.messages, "LANG": c.lang}
		if got := languageOf(func(name string) string { return env[name] }); got != c.want {
			t.Errorf("%v gives %s, want %s", env, got, c.want)
		}
	}
}

func TestAllHelpIsInOneLanguage(t *testing.T) {
	t.Parallel()
	english := regexp.MustCompile(`(?i)(^|[ \n(\[])(the|of|for|usage|flags|commands?|default)[ :\]]`)
	for _, lang := range []string{"zh", "en"} {
		walk(root(lang), func(c *cobra.Command) {
			help := c.Short + "\n" + c.Long + "\n" + c.UsageString()
			wrong := strings.ContainsFunc(help, isChinese)
			if lang == "zh" {
				wrong = !strings.ContainsFunc(c.Short, isChinese) || english.MatchString(help)
			}
			if wrong || strings.Contains(help, " / ") {
				t.Errorf("the help of %s is not all in %s:\n%s", c.CommandPath(), lang, help)
			}
		})
	}
}

// anything fits every verb.
type anything struct{ error }

func (anything) Format(fmt.State, rune) {}

// TestTextsFitTheirValues does for say, tell and errorf what vet does for fmt, and keeps their languages apart.
func TestTextsFitTheirValues(t *testing.T) {
	t.Parallel()
	names, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	files, texts := token.NewFileSet(), 0
	for _, name := range names {
		file, err := parser.ParseFile(files, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			call, ok := node.(*ast.CallExpr)
			if !ok || call.Ellipsis.IsValid() {
				continue
			}
			first, ok := map[string]int{"say": 0, "errorf": 0, "tell": 1}[types.ExprString(call.Fun)]
			if !ok {
				continue
			}
			texts++
			for i, arg := range call.Args[first : first+2] {
				value, err := types.Eval(files, nil, token.NoPos, types.ExprString(arg))
				if err != nil {
					t.Fatalf("%s: the format is no literal: %v", files.Position(arg.Pos()), err)
				}
				text := fmt.Errorf(constant.StringVal(value.Value), slices.Repeat([]any{anything{}}, len(call.Args)-first-2)...).Error()
				if strings.Contains(text, "%!") || i == 1 && strings.ContainsFunc(text, isChinese) {
					t.Errorf("%s gives %q", files.Position(arg.Pos()), text)
				}
			}
		}
	}
	if texts < 100 {
		t.Errorf("only %d texts were found", texts)
	}
}

func TestErrorsFromBelowAreInOneLanguage(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "box")
	mustTool(t, "init", "--data", dir)
	for _, c := range []struct {
		args   []string
		zh, en string
	}{
		{[]string{"serve", "--tls", "--host", "甲 / a"}, "“甲 / a”不是主机名或地址，应如 box.zz.gov.cn 或 59.202.10.5",
			`"甲 / a" is neither a name nor an address of a host, such as box.zz.gov.cn or 59.202.10.5`},
		{[]string{"import", "people", "甲 / a.csv"}, "open 甲 / a.csv: 没有这个文件或目录", "open 甲 / a.csv: no such file or directory"},
		{[]string{"search", "--user", "甲 / a", "井"}, "没有启用的账号 甲 / a", "There is no active account 甲 / a"},
	} {
		for locale, want := range map[string]string{chinese: c.zh, "C": c.en} {
			if out, code := toolIn(t, locale, append(c.args, "--data", dir)...); code != exitFailed || out != "fengqiao: "+want+"\n" {
				t.Errorf("%v under %s: exit %d, %q, want %q", c.args, locale, code, out, want)
			}
		}
	}
}

func TestResultsAreInOneLanguage(t *testing.T) {
	t.Parallel()
	dir, _, _ := newBox(t, file(t, "d.csv", divisionsCSV))
	run := func(locale string, args ...string) string {
		t.Helper()
		out, code := toolIn(t, locale, append(args, "--data", dir)...)
		if code != 0 {
			t.Fatalf("%v under %s: exit %d, %s", args, locale, code, out)
		}
		return out
	}
	words := regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+| / `)
	for command := range strings.SplitSeq("check,clock show,clock confirm,backup schedule,backup confirm,index status,county status", ",") {
		if out := run("C", strings.Fields(command)...); strings.ContainsFunc(out, isChinese) {
			t.Errorf("%s is not all English: %s", command, out)
		}
		out := regexp.MustCompile(`fengqiao .*`).ReplaceAllString(run(chinese, strings.Fields(command)...), "")
		if !strings.ContainsFunc(out, isChinese) || words.MatchString(out) {
			t.Errorf("%s is not all Chinese: %s", command, out)
		}
	}
	for _, locale := range []string{chinese, "C"} {
		says(t, run(locale, "county", "status", "--json"), `"state": "未加入县级联网 / not in a county"`)
	}

	// A script names columns and meanings in Chinese under any locale, and a title stays whole.
	run("C", "import", "people", file(t, "p.csv", "登录名,姓名,角色,单位\nduty01,赵值班,值班员,枫桥镇\n"))
	const title = "老井塌陷 / old well"
	table := file(t, "e.csv", "编号,甲,事件大类\n旧1,"+title+",杂七杂八\n")
	flags := []string{table, "--user", "duty01", "--column", "甲=事件名称", "--word", "杂七杂八=民生服务"}
	says(t, run("C", append([]string{"import", "all", "--list", "e.csv=event"}, flags...)...), "[checked]")
	says(t, run(chinese, append([]string{"import", "cases", "--kind", "event", "--dry-run"}, flags...)...), title, "试导通过：1 行")
	says(t, run("C", append([]string{"import", "cases", "--kind", "event", "--dry-run"}, flags...)...), title, "dry run: 1 rows")
}

func TestWhatProgramsReadIgnoresTheLocale(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"--version", "completion bash", "completion zsh", "completion fish"} {
		if zh, code := toolIn(t, chinese, strings.Fields(command)...); code != 0 || zh != mustTool(t, strings.Fields(command)...) {
			t.Errorf("%s differs in Chinese: exit %d, %s", command, code, zh)
		}
	}
	dir := filepath.Join(t.TempDir(), "box")
	mustTool(t, "init", "--data", dir)
	serve(t, dir)
	if out, code := toolIn(t, chinese, "setup-code", "--data", dir); code != 0 || !codeLine.MatchString(out) {
		t.Errorf("scripts do not find the code: exit %d, %s", code, out)
	}
}

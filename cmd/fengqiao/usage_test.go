package main

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var errRan = errors.New("the command ran")

// complaint returns what the program says of a command line. No command does its work.
func complaint(args ...string) string {
	program := root("en")
	walk(program, func(c *cobra.Command) {
		if c.Runnable() {
			c.RunE = func(*cobra.Command, []string) error { return errRan }
		}
	})
	program.SetArgs(args)
	program.SetOut(io.Discard)
	if err := program.Execute(); err != nil {
		return sentence(err)
	}
	return ""
}

func TestEveryCommandNamesWhatIsMissing(t *testing.T) {
	missing := regexp.MustCompile(`(?m)^missing (?:argument|flag) ([^:\n]+)`)
	walk(root("en"), func(c *cobra.Command) {
		if !c.Runnable() {
			return
		}
		var names, args []string // Each name has its word in args.
		for _, name := range strings.Fields(c.Use)[1:] {
			if !strings.HasPrefix(name, "[") {
				names, args = append(names, strings.TrimSuffix(name, "...")), append(args, "1")
			}
		}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if isRequired(f) {
				names, args = append(names, "--"+f.Name), append(args, "--"+f.Name+"=1")
			}
		})
		for given := range len(args) + 1 {
			line := append(strings.Fields(c.CommandPath())[1:], args[:given]...)
			said := complaint(line...)
			var named []string
			for _, m := range missing.FindAllStringSubmatch(said, -1) {
				named = append(named, m[1])
			}
			if !slices.Equal(named, names[given:]) || (said == errRan.Error()) != (given == len(args)) {
				t.Errorf("%v says %q, want it to miss %v", line, said, names[given:])
			}
		}
	})
}

func TestWrongCommandLinesAreExplained(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ line, en, zh string }{
		{"search --data d well", "missing flag --user: account whose rights apply\nUsage: fengqiao search WORDS [flags]\n",
			"缺少选项 --user：以谁的权限检索（账号）\n用法：fengqiao search WORDS [选项]\n"},
		{"backup restore --data d", "missing argument FILE\n", "缺少参数 FILE\n"},
		{"backup nwo", `unexpected argument "nwo"`, `多余的参数 "nwo"`},
		{"backup verify a b", `unexpected argument "b"`, `多余的参数 "b"`},
		{"county level --data d x", `N must be the number of a rules level, not "x"`, `N 应是规则级别的数字，而不是 "x"`},
		{"chek", "unknown command \"chek\"\n\nDid you mean:\n\tcheck\n", "没有命令 \"chek\"\n\n是不是：\n\tcheck\n"},
		{"check --dep", "unknown flag --dep\n", "没有选项 --dep\n"},
		{"check -x", "unknown flag -x\n", "没有选项 -x\n"},
		{"check ---", "malformed flag ---\n", "选项 --- 的写法不对\n"},
		{"check --data", "missing value for --data: ", "--data 缺少值："},
		{"serve --data d --cert c", "missing flag --key: --cert and --key go together\n", "缺少选项 --key：--cert 和 --key 要一起写\n"},
		{"backup schedule --data d --auto --to d", "--auto and --to cannot be used together\n", "--auto 和 --to 不能一起写\n"},
		{"serve --data d --metrics-from 192.0.2.0/33", `invalid value "192.0.2.0/33" for --metrics-from`, `--metrics-from 的值 "192.0.2.0/33" 不对`},
	} {
		for locale, want := range map[string]string{"C": c.en, chinese: c.zh} {
			if out, code := toolIn(t, locale, strings.Fields(c.line)...); code != exitFailed || !strings.HasPrefix(out, "fengqiao: "+want) {
				t.Errorf("%s under %s: exit %d, %q, want %q", c.line, locale, code, out, want)
			}
		}
	}
}

func TestNetworksTakePrefixesAndAddresses(t *testing.T) {
	t.Parallel()
	var n networks
	err := errors.Join(n.Set("192.0.2.0/28, 192.0.2.77"), n.Set("2001:db8::7,::ffff:192.0.2.9"))
	if want := "192.0.2.0/28 192.0.2.77/32 2001:db8::7/128 192.0.2.9/32"; err != nil || n.String() != want {
		t.Errorf("got %s and %v, want %s", &n, err, want)
	}
	for _, bad := range []string{"", "monitor", "192.0.2.7:9090", "192.0.2.7,", "192.0.2.0/33", "fe80::1%eth0"} {
		said := complaint("serve", "--data", "d", "--metrics-from", bad)
		if !strings.HasPrefix(said, `invalid value "`+bad+`" for --metrics-from`) {
			t.Errorf("%q gives %q", bad, said)
		}
	}
}

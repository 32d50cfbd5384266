package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// chineseUsage translates cobra's template of the help.
var chineseUsage = strings.NewReplacer("Usage:", "用法：", "Available Commands:", "命令：", "Additional Commands:", "其他命令：",
	"\nFlags:", "\n选项：", "[command]", "[命令]", "{{.UseLine}}", "{{chinese .UseLine}}", "FlagUsages |", "FlagUsages | chinese |",
	`Use "{{.CommandPath}} [command] --help" for more information about a command.`, "各条命令的说明见 {{.CommandPath}} [命令] --help")

// chineseFlags translates what cobra and pflag add to a line of the help.
var chineseFlags = strings.NewReplacer("[flags]", "[选项]", "[command]", "[命令]", " (default ", " (缺省 ")

func init() { cobra.AddTemplateFunc("chinese", chineseFlags.Replace) }

// onlyGroups is the annotation of a command that has subcommands and no work of its own.
const onlyGroups = "only_groups"

// localize leaves the help of all commands in one language, and has their errors say what is wrong with a command line.
func localize(root *cobra.Command, lang string) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.InitDefaultVersionFlag()
	root.Flag("version").Usage = "显示版本 / show the version"
	root.SetFlagErrorFunc(flagError)
	if lang == "zh" {
		root.SetUsageTemplate(chineseUsage.Replace(root.UsageTemplate()))
	}
	for _, group := range root.Groups() {
		group.Title = half(group.Title, lang)
	}
	walk(root, func(c *cobra.Command) {
		if c.Name() == "help" {
			c.Short, c.Long, c.RunE = "显示命令的说明 / show the help of a command", "", showHelp
		}
		if lang == "zh" && strings.HasPrefix(c.CommandPath(), "fengqiao completion") {
			c.Short, c.Long = "输出命令补全脚本", "输出命令补全脚本。安装包已带有它；另行启用的例子：source <(fengqiao completion bash)"
			c.Flags().VisitAll(func(f *pflag.Flag) { f.Usage = "补全时不显示说明" })
		}
		c.Short, c.Long = half(c.Short, lang), half(c.Long, lang)
		c.InitDefaultHelpFlag()
		c.Flag("help").Usage = "显示本说明 / show this help"
		c.Flags().VisitAll(func(f *pflag.Flag) { f.Usage = half(f.Usage, lang) })
		if c.HasParent() && !c.Runnable() { // Cobra would answer a misspelt subcommand with the help, and exit with 0.
			c.Args, c.RunE = cobra.NoArgs, func(c *cobra.Command, _ []string) error { return c.Help() }
			c.Annotations = map[string]string{onlyGroups: "true"}
		}
		if c.Args != nil {
			c.Args = naming(c.Args)
		}
	})
}

func walk(c *cobra.Command, visit func(*cobra.Command)) {
	visit(c)
	for _, below := range c.Commands() {
		walk(below, visit)
	}
}

func showHelp(c *cobra.Command, args []string) error {
	asked, _, err := c.Root().Find(args)
	if err != nil {
		c.PrintErrln(sentence(err))
	}
	return asked.Help()
}

// naming checks the arguments by count, and reports at once every argument and flag that is missing, by its name.
func naming(count cobra.PositionalArgs) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		var wrong []error
		if names := strings.Fields(c.Use)[1:]; count(c, args) != nil {
			for _, name := range names[min(len(args), len(names)):] {
				if !strings.HasPrefix(name, "[") {
					wrong = append(wrong, errorf("缺少参数 %s", "missing argument %s", strings.TrimSuffix(name, "...")))
				}
			}
			for _, extra := range args[min(len(args), len(names)):] {
				wrong = append(wrong, errorf("多余的参数 %q", "unexpected argument %q", extra))
			}
		}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if isRequired(f) && !f.Changed {
				wrong = append(wrong, errorf("缺少选项 --%s：%s", "missing flag --%s: %s", f.Name, f.Usage))
			}
		})
		return withUsage(c, errors.Join(wrong...))
	}
}

func isRequired(f *pflag.Flag) bool { return f.Annotations[cobra.BashCompOneRequiredFlag] != nil }

func flagError(c *cobra.Command, err error) error {
	if e, ok := errors.AsType[*pflag.NotExistError](err); ok {
		dashes := "--"
		if e.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		err = errorf("没有选项 %s", "unknown flag %s", dashes+e.GetSpecifiedName())
	} else if e, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		err = errorf("--%s 缺少值：%s", "missing value for --%s: %s", e.GetFlag().Name, e.GetFlag().Usage)
	} else if e, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		f := e.GetFlag()
		err = errorf("--%s 的值 %q 不对，应为 %s：%s", "invalid value %[2]q for --%[1]s %[3]s: %[4]s", f.Name, e.GetValue(), f.Value.Type(), f.Usage)
	} else if e, ok := errors.AsType[*pflag.InvalidSyntaxError](err); ok {
		err = errorf("选项 %s 的写法不对", "malformed flag %s", e.GetSpecifiedFlag())
	}
	return withUsage(c, err)
}

func withUsage(c *cobra.Command, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w\n%s", err, pick("用法："+chineseFlags.Replace(c.UseLine()), "Usage: "+c.UseLine()))
}

// These errors of cobra have no type.
var (
	unknownCommand = regexp.MustCompile(`(?s)^unknown command (".*") for "fengqiao"(.*)`)
	flagsTogether  = regexp.MustCompile(`^if any flags in the group \[(.*)\] are set they must all be set; missing \[(.*)\]$`)
	flagsApart     = regexp.MustCompile(`^if any flags in the group \[.*\] are set none of the others can be; \[(.*)\] were all set$`)
)

// rewordCobra returns other errors as they are.
func rewordCobra(err error) error {
	flags := func(names string) string { return "--" + strings.ReplaceAll(names, " ", pick(" 和 --", " and --")) }
	if m := unknownCommand.FindStringSubmatch(err.Error()); m != nil {
		return errorf("没有命令 %s%s", "unknown command %s%s", m[1], strings.Replace(m[2], "Did you mean this?", pick("是不是：", "Did you mean:"), 1))
	}
	if m := flagsTogether.FindStringSubmatch(err.Error()); m != nil {
		return errorf("缺少选项 %s：%s 要一起写", "missing flag %s: %s go together", flags(m[2]), flags(m[1]))
	}
	if m := flagsApart.FindStringSubmatch(err.Error()); m != nil {
		return errorf("%s 不能一起写", "%s cannot be used together", flags(m[1]))
	}
	return err
}

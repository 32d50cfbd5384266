package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/unstable/control"
)

// Everything that a person reads at the terminal passes through this file. The language is chosen before any value is
// filled in, so that a title or a path is never cut. The box learns it from dial.

// language is "zh" or "en".
var language = languageOf(os.Getenv)

// languageOf reads the locale. Without one, or with C or POSIX, it is English: that is how cron, scripts and the bare
// Linux console run, and the console cannot draw Chinese.
func languageOf(getenv func(string) string) string {
	if strings.HasPrefix(cmp.Or(getenv("LC_ALL"), getenv("LC_MESSAGES"), getenv("LANG")), "zh") {
		return "zh"
	}
	return "en"
}

// pick returns the text in the user's language.
func pick(zh, en string) string { return domain.Text{ZH: zh, EN: en}.In(language) }

// say formats a text. Both formats get the same values.
func say(zh, en string, values ...any) string { return fmt.Sprintf(pick(zh, en), values...) }

// tell prints a text as a line.
func tell(out io.Writer, zh, en string, values ...any) { fmt.Fprintln(out, say(zh, en, values...)) }

// errorf is fmt.Errorf in the user's language.
func errorf(zh, en string, values ...any) error { return fmt.Errorf(pick(zh, en), values...) }

// half returns one language of "中文 / English". It is only for fixed texts such as help, which hold nothing that a user wrote.
func half(both, lang string) string {
	zh, en, found := strings.Cut(both, " / ")
	if !found || !strings.ContainsFunc(zh, isChinese) {
		return both
	}
	return domain.Text{ZH: zh, EN: en}.In(lang)
}

func isChinese(r rune) bool { return unicode.Is(unicode.Han, r) }

// dial finds the running box in dir, and has it answer in the user's language.
func dial(dir string) (*control.Client, error) {
	door, err := control.Dial(dir)
	if err == nil {
		door.Lang = language
	}
	return door, err
}

// stages has the Chinese for the steps of work that the box names in English.
var stages = map[string]string{"journal": "日志", "store": "数据库", "blobs": "附件", "sealed": "密封内容", "import": "导入", "move-in": "导入",
	"mapping": "待对应", "checked": "试导通过", "running": "正在导入", "done": "已导入", "failed": "有错误"}

func stageName(stage string) string { return pick(cmp.Or(stages[stage], stage), stage) }

package errs

import (
	"fmt"
	"strings"
	"syscall"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Sentence is an error that is worded in both languages. Logs get both, and In picks one.
type Sentence domain.Text

// Say fills the same values into a sentence in both languages.
func Say(zh, en string, values ...any) Sentence {
	return Sentence{ZH: fmt.Sprintf(zh, values...), EN: fmt.Sprintf(en, values...)}
}

func (s Sentence) Error() string { return s.ZH + " / " + s.EN }

// In returns the sentence in a language.
func (s Sentence) In(lang string) string { return domain.Text(s).In(lang) }

// systemErrors has the Chinese for the errors of the system that a wrong path or address causes.
var systemErrors = map[syscall.Errno]string{
	syscall.ENOENT: "没有这个文件或目录", syscall.EEXIST: "已经存在", syscall.EACCES: "没有权限", syscall.EPERM: "不允许这样做",
	syscall.EISDIR: "这是一个目录", syscall.ENOTDIR: "这不是目录", syscall.ENOSPC: "磁盘已满", syscall.EROFS: "这块盘是只读的",
	syscall.EADDRINUSE: "端口已被占用", syscall.EADDRNOTAVAIL: "这不是本机的地址", syscall.ECONNREFUSED: "连接被拒绝",
}

// In words an error in "zh" or "en"; for "" it is left as it is. Every wrapped error that has a method In is replaced by
// that wording. The message is never cut at a separator, because a path or a title in it may hold one.
func In(err error, lang string) string {
	text := err.Error()
	if lang == "" {
		return text
	}
	var causes []error
	switch e := any(err).(type) { // Unlike errors.As, this looks at one error of the tree at a time.
	case interface{ In(lang string) string }:
		return e.In(lang)
	case syscall.Errno:
		if zh, known := systemErrors[e]; known && lang == "zh" {
			return zh
		}
	case interface{ Unwrap() error }:
		causes = []error{e.Unwrap()}
	case interface{ Unwrap() []error }:
		causes = e.Unwrap()
	}
	for _, cause := range causes {
		if cause == nil {
			continue
		}
		if before, after, found := strings.CutLast(text, cause.Error()); found {
			text = before + In(cause, lang) + after
		}
	}
	return text
}

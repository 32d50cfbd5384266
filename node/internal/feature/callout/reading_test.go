package callout

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/model/task"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

var calloutReplies = map[string][]string{
	acknowledged: {"收到", " 收到！", "好的，收到。", "已收到，谢谢", "ＯＫ", "收到👌"},
	"coming":     {"1", "１。", "1#", "收到，马上到", "1 马上到", "我马上就到"},
	"there":      {"2", "已到", "收到 已到现场", "到了"},
	"cannot":     {"3", "收到，去不了", "收到但是我来不了", "到不了"},
	"":           {"", "啥", "没收到", "收到？", "还没到", "12", "马上到不了", "收到，在外地", "谢谢", "不好", "到了吗"},
}

// taskReplies has the words that go with each reply.
var taskReplies = map[string]map[string]string{
	task.Received: {"收到": "", "好的，收到。": "", "已收到，谢谢": "", "OK": ""},
	task.Done: {"已办好": "", "已办好，灯换了": "灯换了", "已办好灯换了": "灯换了", "收到，办好了：赔了12000元": "赔了12000元",
		"已办好 我去看过了": "我去看过了"},
	task.Cannot:   {"办不了，这是供电所的线": "这是供电所的线", "抱歉 办不了不归我们管": "不归我们管"},
	task.Progress: {"已联系电工，明天来": "已联系电工，明天来", "收到，明天去看": "收到，明天去看", "好几户都看过": "好几户都看过"},
	task.Unclear: {"": "", "1": "", "啥": "", "谢谢": "", "没收到": "", "没有收到材料": "", "还没办好": "", "明天可以办好": "", "办好了吗": "",
		"已办好一半": "", "已办好，但还差一盏": "", "办好了再告诉你": "", "办不了的话找谁": "", "是哪一家？": "", "灯修好了": "", "好了": "",
		"这事不归我们管": "", "不是办不了": ""},
}

func TestReplies(t *testing.T) {
	t.Parallel()
	for want, texts := range calloutReplies {
		for _, text := range texts {
			if got := readReply(text); got != want {
				t.Errorf("%q is read as %q, not %q", text, got, want)
			}
		}
	}
	for want, texts := range taskReplies {
		for text, words := range texts {
			if act, got := readTaskReply(text); act != want || got != words {
				t.Errorf("%q is read as %q with %q, not %q", text, act, got, want)
			}
		}
	}
}

// However a code is typed, the reply names it and means what it would without it. An unknown or a second code names nothing.
func TestCodesAreReadAsPeopleTypeThem(t *testing.T) {
	t.Parallel()
	random := scale.Rand(t)
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	typed := func(code int) string {
		return strings.Map(func(r rune) rune { return r + rune(random.IntN(2))*('０'-'0') }, fmt.Sprint(code))
	}
	for range scale.Pick(20, 500) {
		at := random.Int64N(1e12) + 1e12
		taken, codes := map[int]bool{}, make([]replyCode, 3)
		for i := range codes {
			codes[i].Code = freeCode(0, at, taken)
			taken[codes[i].Code] = true
		}
		known, meant, unknown := codes[:2], codes[random.IntN(2)].Code, codes[2].Code
		before := func(code int, text string) string {
			return pick("", " ", "#", "【") + typed(code) + pick("", " ", "　", "，", ":", "+", "\n", "】") + text
		}
		for want, texts := range calloutReplies {
			for _, text := range texts {
				reply := pick(before(meant, text), text+pick("", " ", "，")+typed(meant))
				if named, rest := cutCode(reply, known); readReply(rest) != want || want != "" && named.Code != meant {
					t.Fatalf("%q names %d and means %q", reply, named.Code, readReply(rest))
				}
				for _, reply := range []string{before(unknown, text), before(known[0].Code, " "+before(known[1].Code, " "+text))} {
					if named, rest := cutCode(reply, known); named.Code != 0 || readReply(rest) != "" {
						t.Fatalf("%q names %d and means %q", reply, named.Code, readReply(rest))
					}
				}
			}
		}
		for want, texts := range taskReplies {
			for text, words := range texts {
				reply := before(meant, text)
				named, rest := cutCode(reply, known)
				if act, got := readTaskReply(rest); named.Code != meant || act != want || got != words {
					t.Fatalf("%q names %d and means %q with %q", reply, named.Code, act, got)
				}
			}
		}
	}
}

// A box that is restored again and again, and forgets all codes each time, repeats none in 40 days.
func TestForgottenCodesAreNotGivenAgain(t *testing.T) {
	t.Parallel()
	random := scale.Rand(t)
	now := random.Int64N(1e12) + 1e12
	since, end, remembered, given := int64(0), now+40*day.Milliseconds(), map[int]bool{}, map[int]bool{}
	for ; now < end; now += random.Int64N(time.Second.Milliseconds() << random.IntN(14)) {
		if random.IntN(20) == 0 {
			since, remembered = now, map[int]bool{}
		}
		if code := freeCode(max(since, now-day.Milliseconds()), now, remembered); given[code] || code != 0 && code/10000 < 4 || code > 99999 {
			t.Fatalf("%d is given", code)
		} else if code != 0 {
			remembered[code], given[code] = true, true
		}
	}
	if len(given) < 1000 {
		t.Errorf("only %d codes were given", len(given))
	}
}

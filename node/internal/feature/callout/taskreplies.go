package callout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// taskPhrases begin an answer to a task.
var taskPhrases = map[string][]string{
	task.Received: append([]string{"OK", "Ok"}, acknowledgements...),
	task.Done:     {"已办好", "已办好了", "办好了", "已经办好", "已经办好了", "已办完", "已办完了", "办完了", "已办结", "已完成", "已处理好", "处理好了", "已解决"},
	task.Cannot:   {"办不了", "办不了了", "无法办理", "处理不了"},
	"":            courtesies,
}

var (
	// outcomeWords may say that the work has ended or is refused, in a way that only a person can judge.
	outcomeWords = regexp.MustCompile(`办[好完结不]|[好完不]了|完成|完毕|解决|搞定|已处理|处理好|无法|不归|退回|收到`)
	// partly takes back some of the outcome that it follows.
	partly = regexp.MustCompile(`^(?:的|后|以后|之后|再|就|没|不了|大?部分|一部分|[一大]半|\d+[%％成])|但|还[没有差剩未]|办不了|已办好`)
	asks   = regexp.MustCompile(`[?？]|[吗么呢](?:$|\PL)`)
)

const shortestProgress = 4 // letters

// readTaskReply returns what a reply to a task means, and the words that go with that. Where there is doubt it is task.Unclear.
func readTaskReply(text string) (act, words string) {
	if asks.MatchString(text) {
		return task.Unclear, ""
	}
	trim := func(s string) string { return strings.TrimLeftFunc(s, isSeparator) }
	text = strings.TrimSpace(trim(text))
	for words = text; ; {
		means, rest, found := cutPhrase(words, taskPhrases)
		if !found {
			break
		}
		if act, words = cmp.Or(means, act), trim(rest); act == task.Done && partly.MatchString(words) ||
			act == task.Cannot && (strings.HasPrefix(words, "的") || strings.Contains(words, "已办好")) {
			return task.Unclear, ""
		}
		if act == task.Done || act == task.Cannot {
			return act, words
		}
	}
	letters := strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) }), "")
	switch {
	case words == "":
		return cmp.Or(act, task.Unclear), ""
	case outcomeWords.MatchString(words) || utf8.RuneCountInString(letters) < shortestProgress:
		return task.Unclear, ""
	}
	return task.Progress, text
}

var actWords = map[string]messageText{
	task.Received: fixed("已记下：收到。"), task.Progress: fixed("已记为办理进展，还没有报结果。"),
	task.Done: fixed("已记下：已办好，等值班室核实。"), task.Cannot: fixed("已记下：办不了，已退回值班室。"),
}

// replyToTask enters a reply whose code names a task. The screening of the matter rings for a cry.
func (b *Callouts) replyToTask(ctx context.Context, in incoming, named replyCode) (understood, error) {
	r, err := b.integrations.Find(named.Record)
	if r == nil || r.Erased {
		return b.replyToCallouts(ctx, in, nil, false, err)
	}
	now := b.integrations.Now().UnixMilli()
	answer := task.Answer{Role: domain.RoleByText, Unit: named.Unit, Round: named.Round, At: now,
		Key: fmt.Sprintf("text/%x", b.app.Node.Pseudonym(fmt.Sprint(named.Key, in.text, clock.DayOf(now)))[:16])}
	answer.Act, answer.Text = readTaskReply(in.words)
	name, phone := b.unitContact(named.Unit)
	if answer.Name = name; !samePhone(phone, in.phone) { // They no longer speak for the unit.
		answer.Name, answer.Act = "原联系人", task.Unclear
	}
	if answer.Act == task.Unclear {
		answer.Text = in.text
	}
	outcome, err := task.Enter(ctx, b.app, r, answer)
	if err != nil { // The desk must read it all the same.
		if err = errors.Join(err, b.keepStray(ctx, in.tenant, in.phone, in.text)); danger.In(in.text) {
			err = errors.Join(err, b.ringForCry(ctx, in, b.keepsWords(r)))
		}
		return understood{}, err
	}
	code := released.Number[released.Message](named.Code)
	switch {
	case answer.Act == task.Unclear:
		return understood{confirmation: notUnderstood}, nil
	case outcome == task.ForDesk:
		return understood{confirmation: released.Format("%s 的回复已转值班员处理，事项状态暂未改变。", code)}, nil
	}
	return understood{1, released.Format("%s %s", code, actWords[answer.Act])}, nil
}

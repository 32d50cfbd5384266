package callout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

var words = map[string]string{
	muster.Page: "页面响铃", muster.SMS: "短信", muster.Voice: "语音电话", wayGroup: "群消息",
	muster.Coming: "马上到", muster.There: "已到", muster.Cannot: "去不了",
}

// paper is the report of a call-out or a drill. It is written from what happened; nobody types it.
func (b *Callouts) paper(c *route.Call, id envelope.RecordID, _ route.None) (f route.File, err error) {
	c.Caller.Lang = "zh"
	r, err := b.visible(c.Caller, id)
	if err != nil {
		return f, err
	}
	out, err := b.show(c.Caller, r)
	if err != nil {
		return f, err
	}
	title := map[bool]string{false: "紧急召集记录", true: "召集演练报告"}[out.Drill]
	blocks := []printing.Block{
		{Kind: "text", Text: fmt.Sprintf("%s 发起召集。事由：%s%s，%s。", records.ClockTime(out.At), out.Village, out.Reason, out.Title)},
		{Kind: "text", Text: summary(out)},
	}
	blocks = append(blocks, view.OrNone(table(out))...)
	blocks = append(blocks, printing.Block{Kind: "text", Text: "“已提交”只表示服务商已收下，有回执才算送达。用时从第一条消息发出时算起。"})
	for _, p := range out.People {
		for _, reply := range p.Replies {
			blocks = append(blocks, printing.Block{Kind: "text", Text: records.ShortClock(reply.At) + " " + p.Name + "回复：" + reply.Text})
		}
	}
	blocks = append(blocks, printing.Block{Kind: "heading", Text: "需要改进"})
	for _, line := range shortcomings(out) {
		blocks = append(blocks, printing.Block{Kind: "text", Text: line})
	}
	sheet := printing.Printout{Title: title, By: b.app.Directory.StaffName(c.Caller.User),
		At:     records.ClockTime(b.integrations.Now().UnixMilli()),
		State:  map[bool]string{false: "已结束", true: "召集中"}[out.Running],
		Sheets: []printing.Form{{Title: title, Organisation: b.app.Node.Policy().Name(r.Custodian), Draft: out.Running, Blocks: blocks}}}
	if err := b.app.Audit.AuditCaller(c.Caller,
		audit.Entry{Action: "print", ObjectKind: muster.Kind, Object: out.ID, Result: "ok"}); err != nil {
		return f, err
	}
	f.Body, err = sheet.Page()
	return f, err
}

func span(from, to int64) string {
	if from == 0 || to == 0 {
		return "—"
	}
	seconds := max(0, to-from) / 1000
	if seconds < 60 {
		return fmt.Sprintf("%d秒", seconds)
	}
	return fmt.Sprintf("%d分%02d秒", seconds/60, seconds%60)
}

func summary(c Callout) string {
	var waits []int64
	var first int64
	counts := map[string]int{}
	for _, p := range c.People {
		if p.CalledAt > 0 {
			counts[answerOf(p)]++
		}
		if p.CalledAt > 0 && p.AnsweredAt > 0 {
			waits = append(waits, max(0, p.AnsweredAt-timedFrom(p)))
		}
		if p.ArrivedAt > 0 {
			first = min(cmp.Or(first, p.ArrivedAt), p.ArrivedAt)
		}
	}
	t := c.Turnout
	text := fmt.Sprintf("已到 %d 人，在路上 %d 人，去不了 %d 人，没有应答 %d 人。", t.There, t.Coming, t.Cannot, counts[silent])
	for _, other := range []string{unreached, replied} {
		if counts[other] > 0 {
			text += fmt.Sprintf("%s %d 人。", other, counts[other])
		}
	}
	if slices.Sort(waits); len(waits) > 0 {
		text += "应答的人中，半数在 " + span(c.At, c.At+waits[(len(waits)-1)/2]) + "内应答。"
	}
	if first > 0 {
		text += "发起后 " + span(c.At, first) + "第一人到场。"
	}
	return text
}

func table(c Callout) printing.Block {
	grid := printing.Block{Kind: "grid", Head: []string{"人员", "单位", "呼叫", "发送情况", "应答", "应答用时", "到场用时"}}
	for _, p := range c.People {
		if p.CalledAt > 0 || p.Answer != "" {
			grid.Rows = append(grid.Rows, []string{p.Name, p.Office, records.ShortClock(p.CalledAt), cmp.Or(strings.Join(through(p), "、"), "—"),
				answerOf(p), span(timedFrom(p), p.AnsweredAt), span(timedFrom(p), p.ArrivedAt)})
		}
	}
	return grid
}

// What the report says of somebody who gave none of the three answers.
const (
	silent    = "没有应答"
	unreached = "未叫到"
	replied   = "另有回复"
)

func answerOf(p Called) string {
	switch {
	case p.Unreached:
		return unreached
	case p.Answer == "" && len(p.Replies) > 0:
		return replied
	}
	return cmp.Or(words[p.Answer], silent)
}

func timedFrom(p Called) int64 { return cmp.Or(p.LeftAt, p.CalledAt) }

func pageRang(p Called) bool {
	return slices.ContainsFunc(p.Tries, func(t CalledTry) bool { return t.Way == muster.Page && !t.Failed })
}

func hasMessage(p Called, state string) bool {
	return slices.ContainsFunc(p.Messages, func(m MessageState) bool { return m.State == state })
}

// through says what became of each way to somebody.
func through(p Called) (out []string) {
	if pageRang(p) {
		out = append(out, words[muster.Page])
	}
	for _, m := range p.Messages {
		out = append(out, words[m.Way]+m.Words)
	}
	return out
}

func shortcomings(c Callout) (lines []string) {
	who := func(lead string, is func(Called) bool) {
		var names []string
		for _, p := range c.People {
			if p.CalledAt > 0 && is(p) {
				names = append(names, p.Name)
			}
		}
		if len(names) > 0 {
			lines = append(lines, lead+"："+strings.Join(names, "、")+"。")
		}
	}
	who("账号没有手机号", func(p Called) bool { return p.Phone == "" })
	who("哪种方式都没有叫到", func(p Called) bool { return p.Unreached })
	who("发送失败", func(p Called) bool { return hasMessage(p, muster.Refused) })
	who("发送结果不明", func(p Called) bool { return hasMessage(p, muster.Unknown) })
	who("没有回执也没有应答，不能确定是否收到", func(p Called) bool { return answerOf(p) == silent && !hasMessage(p, muster.Delivered) })
	who("送达后没有应答", func(p Called) bool { return answerOf(p) == silent && hasMessage(p, muster.Delivered) })
	for _, unit := range c.Lacking {
		lines = append(lines, unit+"名单叫完，人数仍然不够。")
	}
	if len(lines) == 0 {
		return []string{"无。"}
	}
	return lines
}

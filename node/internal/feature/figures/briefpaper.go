package figures

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
)

// leastPrinted is how many matters each list of a week's sheet names, even if long remarks then need a second sheet.
const leastPrinted = 2

// briefPaper sets a brief as a bulletin. That of a week names as many matters as fit one sheet.
func (b *Figures) briefPaper(c *route.Call) (printing.Printout, error) {
	brief, err := b.brief(c, route.None{})
	if err != nil {
		return printing.Printout{}, err
	}
	p := b.printout(c, brief.Scope, "综治工作简报 "+brief.Period.Title)
	form := printing.Form{Title: "综治工作简报", Number: brief.Period.Title, Organisation: brief.Scope.Name + "综治中心",
		Issued: timeOf(clock.DayOf(brief.Scope.AsOf)).Format("2006年1月2日")}
	set := func(most int) {
		form.Blocks = brief.blocks(most)
		p.Sheets = []printing.Form{form}
	}
	set(math.MaxInt)
	for most := mostNamed; brief.Period.Span == spanWeek && most >= leastPrinted && !p.FitsOneSheet(); most-- {
		set(most)
	}
	return p, nil
}

func paragraphs(texts ...string) (out []printing.Block) {
	for _, text := range texts {
		if text != "" {
			out = append(out, printing.Block{Kind: "text", Text: text})
		}
	}
	return out
}

// blocks numbers the parts that have anything to say. Each list names at most so many matters.
func (b *Brief) blocks(most int) (out []printing.Block) {
	numerals := []rune("一二三四五六七八")
	add := func(title string, blocks []printing.Block) {
		if len(blocks) > 0 {
			out = append(append(out, printing.Block{Kind: "heading", Text: string(numerals[0]) + "、" + title}), blocks...)
			numerals = numerals[1:]
		}
	}
	add("总体情况", paragraphs(strings.Join(append(slices.Clone(b.Summary), view.Gaps(&b.Scope.Cover)...), "")))
	add("分类情况", append(b.partsTable(most), paragraphs(b.ratesText())...))
	if b.Period.Span != spanWeek {
		add("各地情况", b.placesTable())
	}
	add(listTitle("超期事项", b.Overdue, most), table(b.Overdue, most, "超期"))
	add("重点关注", paragraphs(b.difficultText(max(most/3, leastPrinted)), b.recurringText()))
	add(listTitle("督办落实", b.Supervised, most), table(b.Supervised, most, "进展"))
	remarks := b.Remarks
	if b.EarlierRemarks != "" {
		remarks += "\n上一期的点评：" + b.EarlierRemarks
	}
	add("点评和下一步工作", paragraphs(strings.Split(remarks, "\n")...))
	if notes := b.notes(); notes != "" {
		out = append(out, printing.Block{Kind: "small", Text: "注：" + notes})
	}
	return out
}

// partsTable sets channels and topics side by side. It gives way to the lists of matters, and then sums up the last channels.
func (b *Brief) partsTable(most int) []printing.Block {
	if len(b.Channels) == 0 {
		return nil
	}
	rows := min(max(len(b.Channels), len(b.Topics)), most/3+leastPrinted+2)
	table := printing.Block{Kind: "grid", Rows: make([][]string, rows)}
	add := func(title string, figures []BriefFigure) {
		head := []string{title, "本期", b.Period.Before}
		if b.Totals[0].Before == nil {
			head = head[:2]
		}
		table.Head = append(table.Head, head...)
		for i := range rows {
			cells := make([]string, 3)
			if i < len(figures) {
				cells = []string{figures[i].Now.Title, figures[i].Now.Text, cmp.Or(figures[i].Before, &FigureValue{}).Text}
			}
			table.Rows[i] = append(table.Rows[i], cells[:len(head)]...)
		}
	}
	add("来源", withRest(b.Channels, rows))
	if len(b.Topics) > 0 {
		add("主要问题", b.Topics)
	}
	return []printing.Block{table}
}

// withRest keeps so many counts, of which the last is the sum of all that follow.
func withRest(counts []BriefFigure, n int) []BriefFigure {
	if len(counts) <= n {
		return counts
	}
	var now, move int64
	for _, f := range counts[n-1:] {
		now, move = now+f.Now.N, move+f.move()
	}
	return append(slices.Clone(counts[:n-1]), BriefFigure{
		FigureValue{Title: "其余", Text: strconv.FormatInt(now, 10)}, &FigureValue{Text: strconv.FormatInt(now-move, 10)}})
}

func (b *Brief) ratesText() string {
	var parts []string
	for _, f := range b.Rates {
		text := f.Now.Title + " " + f.Now.Text
		if f.Before != nil && *f.Before.Of > 0 {
			text += "（" + b.Period.Before + " " + f.Before.Text + "）"
		}
		parts = append(parts, text)
	}
	return sentence("办理质效", parts, "，")
}

func sentence(title string, parts []string, separator string) string {
	if len(parts) == 0 {
		return ""
	}
	return title + "：" + strings.Join(parts, separator) + "。"
}

func (b *Brief) placesTable() []printing.Block {
	table := printing.Block{Kind: "grid", Head: []string{"地方"}}
	for _, f := range b.Totals {
		table.Head = append(table.Head, map[string]string{"open": "目前", "overdue": "目前"}[f.Now.Code]+f.Now.Title)
	}
	for _, place := range b.Places {
		row := append([]string{place.Name}, slices.Repeat([]string{"—"}, len(b.Totals))...)
		for i, f := range place.Figures {
			row[i+1] = f.Text
		}
		table.Rows = append(table.Rows, row)
	}
	if table.Rows == nil {
		return nil
	}
	return []printing.Block{table}
}

func first(list meeting.BriefList, most int) []meeting.BriefMatter {
	return list.Items[:min(most, len(list.Items))]
}

func listTitle(title string, list meeting.BriefList, most int) string {
	if named := len(first(list, most)); int64(named) < list.Total {
		return fmt.Sprintf("%s（共%d件，列出%d件）", title, list.Total, named)
	}
	return fmt.Sprintf("%s（%d件）", title, list.Total)
}

// subject says what a matter is. Without its title, the number tells it from others.
func subject(m meeting.BriefMatter) string {
	if m.Title == "" {
		return strings.TrimSpace(m.Place + cmp.Or(m.Topic, m.Type) + " " + m.Number)
	}
	return m.Title
}

func table(list meeting.BriefList, most int, state string) []printing.Block {
	if len(list.Items) == 0 {
		return nil
	}
	out := printing.Block{Kind: "grid", Head: []string{"事项", "承办单位", "责任领导", state}}
	for _, m := range first(list, most) {
		what := subject(m)
		if strings.HasPrefix(m.Demand, strings.TrimSuffix(m.Title, "…")) && m.Title != "" {
			what = m.Demand
		} else if m.Demand != "" {
			what += "：" + m.Demand
		}
		if m.Answer != "" {
			m.State += "：" + m.Answer
		}
		out.Rows = append(out.Rows, []string{shortened(what, most), m.Unit, cmp.Or(m.Leader, "—"), shortened(m.State, most)})
	}
	return []printing.Block{out}
}

// shortened keeps a cell to a few lines on a sheet that cannot name every matter.
func shortened(text string, most int) string {
	const longest = 36
	if runes := []rune(text); most <= mostNamed && len(runes) > longest {
		return string(runes[:longest-1]) + "…"
	}
	return text
}

func (b *Brief) difficultText(most int) string {
	var parts []string
	for _, m := range first(b.Difficult, most) {
		parts = append(parts, subject(m)+"（"+strings.Join(strings.Fields(m.Unit+" "+m.Leader+" "+m.State), "，")+"）")
	}
	return sentence(listTitle("疑难纠纷", b.Difficult, most), parts, "；")
}

func (b *Brief) recurringText() string {
	var parts []string
	for _, v := range b.Recurring {
		parts = append(parts, v.Title+" "+v.Text+"件")
	}
	if parts == nil {
		return ""
	}
	return sentence(b.Recurring[0].Says+"反复出现", parts, "；")
}

// notes say what the figures could not place.
func (b *Brief) notes() string {
	var notes []string
	if b.Scope.Behind {
		notes = append(notes, "最近的变动还在统计中。")
	}
	for _, f := range slices.Concat(b.Totals, b.Rates) {
		if f.Now.Note != "" {
			notes = append(notes, f.Now.Title+"："+f.Now.Note)
		}
	}
	return strings.Join(notes, "")
}

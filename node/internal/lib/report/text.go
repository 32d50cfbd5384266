package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Section is a part of the analysis. Lines are computed; Field names what a
// person writes there, for no figure knows a cause.
type Section struct {
	Title string
	Lines []string
	Field string
}

// Names says how rows are called on paper.
type Names struct {
	Of     func(code string) string
	Counts string // what one counts them by, such as 类
	Own    string // the row of the reporting organisation itself, which is none of its places
}

// Analyse writes the routine analysis in the official order, in Chinese as
// all papers are. Every sentence follows from the tables.
func (p Period) Analyse(places, types Table, place, kind Names) []Section {
	return []Section{
		{Title: "一、总体情况", Lines: overview(places.Total, p.This().ZH)},
		{Title: "二、分类情况", Lines: append(ranking(types, kind), sources(places.Total)...)},
		{Title: "三、区域分布", Lines: append(ranking(places, place), quiet(places, place)...)},
		{Title: "四、处置情况", Lines: handling(places.Total)},
		{Title: "五、特点与原因", Field: "reasons", Lines: rises(types, kind, p)},
		{Title: "六、存在的短板", Field: "shortcomings", Lines: late(places, place)},
		{Title: "七、下一步措施", Field: "measures"},
	}
}

// Of gives a figure of a row by its column.
func (r Row) Of(column string) Figure {
	return r.Figures[slices.IndexFunc(Columns, func(c Column) bool { return c.Key == column })]
}

func overview(r Row, this string) []string {
	if r.Of("new") == 0 && r.Of("carried") == 0 {
		return []string{this + "没有受理和在调的矛盾纠纷（零报告）。"}
	}
	s := fmt.Sprintf("%s受理矛盾纠纷 %d 件%s%s，上期结转 %d 件。",
		this, r.Of("new"), against("环比", r, "month"), against("同比", r, "year"), r.Of("carried"))
	done := r.Of("success") + r.Of("failed")
	if done == 0 {
		return []string{s + this + fmt.Sprintf("没有调解结束的案件，期末在调 %d 件。", r.Of("open"))}
	}
	return []string{
		s + fmt.Sprintf("调解结束 %d 件，其中成功 %d 件，成功率 %s；期末在调 %d 件。", done, r.Of("success"), Percent(r.Of("success_rate")), r.Of("open")),
	}
}

// few cases make no per cent: what changed against less than ten is said in
// cases alone.
const few = 10

// against compares a row with the period or the year before.
func against(what string, r Row, with string) string {
	rate, more := r.Of(with+"_change"), r.Of(with+"_more")
	if rate == None && more == None {
		return ""
	}
	rises, grows := "上升", "增加"
	if rate < 0 && rate != None || more < 0 && more != None {
		rises, grows = "下降", "减少"
	}
	cases := fmt.Sprintf("%s %d 件", grows, max(more, -more))
	switch {
	case more == 0 || more == None && rate == 0:
		return "，" + what + "持平"
	case more == None: // signed by an earlier release
		return "，" + what + rises + " " + Percent(max(rate, -rate))
	case r.Of("new")-more < few:
		return "，" + what + cases
	}
	return "，" + what + rises + " " + Percent(max(rate, -rate)) + "（" + cases + "）"
}

// Percent writes tenths of a percent.
func Percent(f Figure) string {
	if f == None {
		return "—"
	}
	sign := ""
	if f < 0 {
		sign, f = "-", -f
	}
	return fmt.Sprintf("%s%d.%d%%", sign, f/10, f%10)
}

// Wan writes fen as 10,000 yuan.
func Wan(f Figure) string { return fmt.Sprintf("%.2f", float64(f)/1_000_000) }

// ranking names the three rows with most new cases, and their share. What has no
// place stands apart, and so does the county's own work.
func ranking(t Table, names Names) (lines []string) {
	rows := slices.DeleteFunc(slices.Clone(t.Rows), func(r Row) bool { return r.Of("new") <= 0 })
	if at := slices.IndexFunc(rows, func(r Row) bool { return r.Code == "" }); at >= 0 {
		lines = []string{fmt.Sprintf("%s %d 件。", names.Of(""), rows[at].Of("new"))}
		rows = slices.Delete(rows, at, at+1)
	}
	if at := slices.IndexFunc(rows, func(r Row) bool { return r.Code == names.Own }); at >= 0 {
		lines = append(lines, fmt.Sprintf("%s本级办理 %d 件。", names.Of(names.Own), rows[at].Of("new")))
		rows = slices.Delete(rows, at, at+1)
	}
	if len(rows) == 0 {
		return lines
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(b.Of("new"), a.Of("new")) })
	var parts []string
	for _, r := range rows[:min(len(rows), 3)] {
		parts = append(
			parts,
			fmt.Sprintf("%s %d 件（占 %s）", names.Of(r.Code), r.Of("new"), Percent(permil(int64(r.Of("new")), int64(t.Total.Of("new"))))),
		)
	}
	return append([]string{fmt.Sprintf("受理的纠纷分布在 %d %s，较多的是：%s。", len(rows), names.Counts, strings.Join(parts, "、"))}, lines...)
}

// sources tells how what came in reached the mediators.
func sources(r Row) []string {
	var parts []string
	for _, key := range Sources {
		if n := r.Of(key); n > 0 {
			parts = append(parts, fmt.Sprintf("%s %d 件（占 %s）", Title(key).ZH, n, Percent(permil(int64(n), int64(r.Of("new"))))))
		}
	}
	if len(parts) == 0 {
		return nil
	}
	return []string{"按来源分：" + strings.Join(parts, "、") + "。"}
}

// Title names a column; cases without a source have none.
func Title(column string) domain.Text {
	if at := slices.IndexFunc(Columns, func(c Column) bool { return c.Key == column }); at >= 0 {
		return Columns[at].Title
	}
	return domain.Text{}
}

func quiet(places Table, names Names) []string {
	n := 0
	for _, r := range places.Rows {
		if r.Code != "" && r.Code != names.Own && r.Of("new") == 0 {
			n++
		}
	}
	if n == 0 {
		return nil
	}
	return []string{fmt.Sprintf("%d %s没有新受理的纠纷。", n, names.Counts)}
}

func handling(r Row) []string {
	var parts []string
	add := func(column, format string) {
		if n := r.Of(column); n > 0 {
			parts = append(parts, fmt.Sprintf(format, n))
		}
	}
	add("written", "达成书面协议 %d 件")
	add("oral", "达成口头协议 %d 件")
	if n := r.Of("amount"); n > 0 {
		parts = append(parts, "协议金额 "+Wan(n)+" 万元")
	}
	add("performed", "已履行 %d 件")
	add("confirmed", "经司法确认 %d 件")
	add("failed", "未成功 %d 件")
	add("overdue", "超过调解期限 %d 件")
	add("group", "涉及群体性纠纷 %d 件")
	add("prevented", "防止矛盾激化 %d 件")
	add("crime", "其中防止民转刑 %d 件")
	add("crime_people", "涉及 %d 人")
	add("petition", "防止群体性上访 %d 件")
	add("petition_people", "涉及 %d 人")
	if len(parts) == 0 {
		return nil
	}
	return []string{strings.Join(parts, "，") + "。"}
}

// rises names types that clearly grew: facts on which the analyst may found
// a cause.
func rises(types Table, names Names, p Period) []string {
	what, with := "环比", "month"
	if p.IsYear() {
		what, with = "同比", "year"
	}
	var out []string
	for _, r := range types.Rows {
		now, more := r.Of("new"), r.Of(with+"_more")
		if now >= 3 && (r.Of(with+"_change") >= 200 || more > 0 && more < now && 5*more >= now-more) {
			out = append(out, fmt.Sprintf("%s受理 %d 件%s。", names.Of(r.Code), r.Of("new"), against(what, r, with)))
		}
	}
	return out
}

func late(places Table, names Names) []string {
	var out []string
	for _, r := range places.Rows {
		if n := r.Of("overdue"); n > 0 {
			out = append(out, fmt.Sprintf("%s有 %d 件超过调解期限。", names.Of(r.Code), n))
		}
	}
	return out
}

package figures

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/chart"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// paperRoute offers what a route answers as a file, whose name gets an ending unless it is a page to print.
func (b *Figures) paperRoute(paper string, r route.Route, as, media, ending string,
	write func(*route.Call) (title string, body []byte, err error),
) route.Route {
	r.Method, r.Answers = route.Get, media
	r.Path, r.ID, r.Summary = r.Path+"/"+strings.ToLower(as), r.ID+as, r.Summary+", as "+strings.ToLower(as)
	return b.app.Audit.Audited(paper, route.New(r, func(c *route.Call, _ route.None) (f route.File, err error) {
		c.Caller.Lang = "zh" // papers are Chinese whatever the screen speaks
		if f.Name, f.Body, err = write(c); ending == "" {
			f.Name = ""
		}
		f.Name += ending
		return f, err
	}))
}

// papers offers what a route answers to print, and for Word.
func (b *Figures) papers(paper string, data route.Route, set func(*route.Call) (printing.Printout, error)) []route.Route {
	as := func(write func(printing.Printout) ([]byte, error)) func(*route.Call) (string, []byte, error) {
		return func(c *route.Call) (string, []byte, error) {
			p, err := set(c)
			if err != nil {
				return "", nil, err
			}
			body, err := write(p)
			return p.Title, body, err
		}
	}
	return []route.Route{
		b.paperRoute(paper, data, "Paper", "text/html", "", as(printing.Printout.Page)),
		b.paperRoute(paper, data, "Docx", route.MediaWord, ".docx", as(printing.Printout.Word)),
	}
}

func (b *Figures) printout(c *route.Call, scope FigureScope, title string) printing.Printout {
	now, _ := b.app.Node.Now()
	return printing.Printout{Title: scope.Name + title, By: b.app.Directory.StaffName(c.Caller.User), At: records.ClockTime(now),
		State: "统计时间 " + records.ClockTime(scope.AsOf)}
}

// printed offers an analysis as data, to print, and as the files of an office.
func (b *Figures) printed(paper string, data route.Route, analyse func(*route.Call) (Analysis, error)) []route.Route {
	data.Method = route.Get
	set := func(c *route.Call) (p printing.Printout, err error) {
		a, err := analyse(c)
		if err == nil {
			p = b.printout(c, a.Scope, a.Title)
			p.Sheets = []printing.Form{{Title: p.Title, Blocks: a.blocks()}}
		}
		return p, err
	}
	workbook := func(c *route.Call) (string, []byte, error) {
		a, err := analyse(c)
		if err != nil {
			return "", nil, err
		}
		p := b.printout(c, a.Scope, a.Title)
		body, err := a.workbook(p)
		return p.Title, body, err
	}
	return append(b.papers(paper, data, set), b.paperRoute(paper, data, "Sheet", route.MediaExcel, ".xlsx", workbook),
		route.New(data, func(c *route.Call, _ route.None) (Analysis, error) { return analyse(c) }))
}

// notes say what the figures could not place.
func (a *Analysis) notes() (lines []string) {
	for _, v := range a.Totals {
		if v.Note != "" {
			lines = append(lines, v.Title+"："+v.Note)
		}
	}
	for _, s := range a.Sections {
		if s.Hours != nil && s.Hours.Note != "" {
			lines = append(lines, s.Title+"："+s.Hours.Note)
		}
	}
	return lines
}

func (a *Analysis) blocks() []printing.Block {
	var totals []string
	for _, v := range a.Totals {
		totals = append(totals, v.Title+" "+v.Text)
	}
	out := []printing.Block{{Kind: "text", Text: strings.Join(totals, "，") + "。"}}
	for _, line := range append(view.Gaps(&a.Scope.Cover), a.notes()...) {
		out = append(out, printing.Block{Kind: "small", Text: line})
	}
	for _, s := range a.Sections {
		out = append(out, printing.Block{Kind: "heading", Text: s.Title})
		if len(s.Lines) > 0 {
			out = append(out, printing.Block{Kind: "text", Text: strings.Join(s.Lines, "")})
		}
		if len(s.Bars) > 0 {
			out = append(out, printing.Block{Kind: "chart", Chart: s.chart()})
		}
	}
	var found []string
	for _, f := range a.Findings {
		found = append(found, f.Text)
	}
	if found != nil {
		out = append(out, printing.Block{Kind: "value", Text: "需要提前布置", Lines: []string{strings.Join(found, "；") + "。"}})
	}
	return out
}

func (s *AnalysisSection) chart() chart.Bars {
	out := chart.Bars{Title: s.Title}
	for _, v := range s.Bars {
		out.Add(v.Title, v.N)
	}
	return out
}

func (a *Analysis) workbook(p printing.Printout) ([]byte, error) {
	book := sheet.Book{Sheet: "分析", Above: append([]string{p.Title, p.State}, view.Gaps(&a.Scope.Cover)...),
		Header: []string{"部分", "项目", "本期", "上期"}}
	var rows [][]sheet.Cell
	for _, s := range append([]AnalysisSection{{Title: "总体", Bars: a.Totals}}, a.Sections...) {
		for _, v := range s.Bars {
			rows = append(rows, append([]sheet.Cell{{Text: s.Title}, {Text: v.Title}}, v.cells()...))
		}
	}
	for _, line := range a.notes() {
		rows = append(rows, []sheet.Cell{{Text: "说明"}, {Text: line}})
	}
	for _, s := range a.Sections {
		book.Charts = append(book.Charts, s.chart())
	}
	return book.Bytes(rows)
}

func (v FigureValue) cells() []sheet.Cell {
	switch {
	case v.Before != nil:
		return []sheet.Cell{sheet.Figure(v.N, 0, sheet.Whole), sheet.Figure(*v.Before, 0, sheet.Whole)}
	case v.Of == nil:
		return []sheet.Cell{sheet.Figure(v.N, 0, sheet.Whole)}
	case strings.HasSuffix(v.Text, "%"):
		return []sheet.Cell{sheet.Figure(1_000_000*v.N / *v.Of, 6, sheet.Percent)}
	}
	return []sheet.Cell{{Text: v.Text}}
}

package papers

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

const (
	firstReport = "突发事件信息初报"
	nextReport  = "突发事件信息续报"
	finalReport = "突发事件信息终报"
)

// reportTitle says which report a paper of a response is: the one that is asked
// for by name, or else the one that comes next.
func reportTitle(f lookup.Found, paper string) (string, bool) {
	if !domain.IsResponse(f.Def) {
		return "", false
	}
	switch paper {
	case records.PaperFirstReport:
		return firstReport, true
	case records.PaperNextReport:
		return nextReport, true
	case records.PaperFinalReport:
		return finalReport, true
	case records.PaperReport:
	default:
		return "", false
	}
	if !status.IsOpen(f.Def, f.Record) {
		return finalReport, true
	}
	reached := func(e domain.Entry) bool { return e.Step == domain.StepReceived || e.Step == domain.StepPhoned }
	if slices.ContainsFunc(f.Record.Steps, reached) {
		return nextReport, true
	}
	return firstReport, true
}

// reportSheet fills the page from what the response has; what nobody knows yet
// says so.
func (v *viewer) reportSheet(f lookup.Found, title string) (printing.Form, error) {
	about, err := incident.For(v.app, v.view).Response(f)
	if err != nil || about == nil {
		return printing.Form{}, cmp.Or(err, errs.ErrNotFound)
	}
	r := f.Record
	out := printing.Form{Title: title, Organisation: v.view.Policy.Name(r.Custodian), Number: r.Number}
	out.Blocks = []printing.Block{{Kind: "pairs", Pairs: [][]printing.Pair{
		{
			{Title: "报送单位", Value: cmp.Or(about.Report.To, printing.Unfilled)},
			{Title: "对方电话", Value: cmp.Or(about.Report.Phone, printing.Unfilled)},
		},
		{{Title: "报告单位", Value: v.view.Policy.Name(r.Custodian)}, {Title: "报告时间", Value: records.ClockTime(v.view.Now)}},
	}}}
	people := printing.Block{Kind: "grid", Text: "人员情况"}
	counts := []string{}
	for _, p := range about.People {
		n := "待核实"
		if p.N != nil {
			n = records.Itoa(*p.N)
		}
		people.Head, counts = append(people.Head, p.Title), append(counts, n)
	}
	people.Rows = [][]string{counts}
	for _, line := range about.Report.Lines[1:] {
		heading, text, _ := strings.Cut(line, "：")
		out.Blocks = append(out.Blocks, printing.Block{Kind: "value", Text: heading, Lines: []string{text}})
		if heading == "基本过程" {
			out.Blocks = append(out.Blocks, people)
		}
	}
	if title == finalReport {
		result, err := v.view.Plain(f.Def, r, "result")
		if err != nil {
			return out, err
		}
		if f.Sight < domain.SightTeam {
			result = domain.MaskText(result)
		}
		out.Blocks = append(out.Blocks, printing.Block{Kind: "value", Text: "处置结果", Lines: []string{cmp.Or(result, "响应还没有终止")}})
	}
	out.Blocks = append(out.Blocks, printing.Block{Kind: "sign", Lines: []string{"签发人", "报告人", "联系电话", "对方接收人", "接收时间"}})
	return out, nil
}

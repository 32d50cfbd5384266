package mediation

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

const (
	pathTerms  = "documents/agreement/0/terms"
	pathManner = "documents/agreement/0/manner"
	pathFacts  = "documents/agreement/0/facts"
)

// blank is a place in a model clause that is still to be filled in.
var blank = regexp.MustCompile(`【[^】]*】`)

// agreement drafts or revises the agreement of a meeting that has been recorded.
func (p *plan) agreement() {
	p.parties("draft_agreement")
	p.authorities(day(p.view.Now))
	p.powers(day(p.view.Now))
	p.noticeAndIdentity(day(p.view.Now), p.inputs["oral"] != true)
	p.agreementOn(day(p.view.Now))
}

// agreementOn files a written agreement, which the parties have yet to sign, or records an oral one, which holds at once.
// The form has the terms of both at the paths of the written one.
func (p *plan) agreementOn(on string) {
	p.require(pathTerms)
	all := agreements.Of(p.def, p.record)
	if _, given := p.given[pathTerms]; !given && all.Last().Typed && !all.Drafted && status.AwaitsOutcome(p.record.State) {
		p.wrong.Add(pathTerms, "required", "请填写新协议的内容", "Fill in the terms of the new agreement.")
	}
	p.require("performance_kind")
	p.checkShares()
	p.checkTerms(on)
	total := p.checkSum()
	facts := cmp.Or(p.text(pathFacts), p.text("facts"))
	if open := blank.FindString(p.text(pathTerms)); open != "" {
		p.wrong.Add(pathTerms, "blank", "协议内容里的"+open+"还没有填写", "The blank "+open+" in the terms is not filled in.")
	}
	if !p.confirmed("oral") {
		manner := p.manner() + total
		step := p.stepOr("draft_agreement")
		if !p.fits(step) && all.Last().Typed { // It is the draft of a correction.
			step = "file"
			if p.text("performance_kind") == "instalments" { // The payments say which is due next.
				delete(p.left, "perform_by")
			}
		}
		p.supplement(step, "performance_kind", "perform_by", "instalments", "agreed_amount")
		p.file(step, "agreement", 0, values{"facts": facts, "terms": p.text(pathTerms), "manner": manner,
			"copies": int64(len(p.items("parties")) + 1), "signed_on": on})
		return
	}
	p.claim(func(path string) bool { return path == pathTerms || path == pathFacts })
	p.file("file", "oral_agreement_form", 0, values{"facts": facts, "terms": p.text(pathTerms), "reached_on": on})
	p.take("agree_oral", nil).Fields["agreed_on"] = on
}

// manner words the manner and time of performance. It checks now what the step that records the signatures will demand,
// because by then the parties have signed.
func (p *plan) manner() string {
	kind := p.text("performance_kind")
	if kind != "instalments" {
		p.dropInstalments()
	}
	switch kind {
	case "dated":
		p.require("perform_by")
		return "限期履行，于" + chineseDay(p.text("perform_by")) + "前履行完毕。"
	case "instalments":
		return fmt.Sprintf("分期履行，共%d期，各期的日期和金额见下表。", p.checkInstalments())
	}
	if p.record.Has("perform_by") {
		p.left["perform_by"] = nil
	}
	return "即时履行，于本协议签订时当场履行完毕。"
}

// dropInstalments clears the plan of an earlier draft, which would otherwise be printed.
func (p *plan) dropInstalments() {
	for path := range p.record.Open {
		if head(path) == "instalments" {
			p.left[path] = nil
		}
	}
	for _, field := range p.record.Sealed {
		if head(field.Path) == "instalments" {
			p.left[field.Path] = nil
		}
	}
}

// checkInstalments returns their number, and makes the first one the deadline of performance.
func (p *plan) checkInstalments() int {
	var days []string
	var sum int64
	for _, item := range p.items("instalments") {
		if p.value(item+"due_on") == nil && p.value(item+"amount") == nil && p.value(item+"remark") == nil { // The form removes it.
			continue
		}
		p.require(item + "due_on")
		days, sum = append(days, p.text(item+"due_on")), sum+p.number(item+"amount")
	}
	if len(days) < 2 {
		p.wrong.Add("instalments", "required", "分期履行的请列出各期", "List the instalments.")
		return len(days)
	}
	if total := p.number("agreed_amount"); total != 0 && sum != total {
		p.wrong.Add("instalments", "sum", fmt.Sprintf("各期合计 %s 元，与协议金额 %s 元不符", yuan(sum), yuan(total)),
			fmt.Sprintf("The instalments add up to %s yuan, but the agreed amount is %s.", yuan(sum), yuan(total)))
	}
	p.left["perform_by"] = slices.Min(days)
	return len(days)
}

func yuan(fen int64) string {
	return strings.TrimSuffix(fmt.Sprintf("%d.%02d", fen/100, fen%100), ".00")
}

// chineseDay leaves a date that cannot be read as it is. The step that takes it refuses it by name.
func chineseDay(date string) string {
	t, err := time.ParseInLocation(time.DateOnly, date, records.Local)
	if err != nil {
		return date
	}
	return records.ChineseDate(t.UnixMilli())
}

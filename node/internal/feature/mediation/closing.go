package mediation

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// closing records what is left after the outcome: performance, return visit, closing and archiving, as far as the form goes.
func (p *plan) closing() {
	if p.left[fieldPerformed] != nil {
		p.perform()
	}
	p.visit()
	archives := p.confirmed("archive")
	if closes := p.confirmed("close"); (closes || archives) && p.record.State != "closed" {
		retention, chosen := p.left["retention"]
		p.take("close", nil)
		if chosen && archives {
			p.left["retention"] = retention
		}
	}
	if !archives {
		return
	}
	if p.record.Filed("back_cover") == 0 && p.needsBackCover() {
		p.file("file", "back_cover", 0, values{"compiled_by": p.me(), "compiled_on": day(p.view.Now)})
	}
	p.take(records.StepArchive, nil)
}

// visit files the record of a return visit if the form tells of one, and takes its satisfaction for that of the case.
func (p *plan) visit() {
	item := p.nextItem("follow_up")
	at := agreements.DocumentPath("follow_up", item)
	if !slices.ContainsFunc(matter.SortedKeys(p.left), func(path string) bool { return strings.HasPrefix(path, at) }) {
		return
	}
	performed := p.given[fieldPerformed] != nil
	if !performed && !p.record.Has(fieldPerformed) && p.text(at+"result") == "performed" {
		if b := agreements.BalanceOf(p.def, p.record); b.Owed() > 0 {
			askRest(&b, &p.wrong)
		}
	}
	if performed && p.text(at+"result") != "performed" {
		p.wrong.Add(at+"result", "contradicts", "填了履行完毕日期，履行情况应为已履行", "A date of performance is given, so it must be performed.")
	}
	p.file("follow_up", "follow_up", item, values{"visited_on": day(p.view.Now), "visitor": p.me()})
	if rate, ok := p.def.Step("rate"); ok && p.text(at+"rating") != "" && (performed || domain.StepFits(p.def, rate, p.record)) {
		p.take(rate.ID, nil).Fields["rating"] = p.text(at + "rating")
	}
}

// needsBackCover is false where an older version of the kind would demand the number of pages for a cover that it does not require.
func (p *plan) needsBackCover() bool {
	path := agreements.DocumentPath("back_cover", 0) + "pages"
	pages, ok := p.def.FieldAt(path)
	return ok && (!pages.Required || p.left[path] != nil || p.record.Text("outcome") == "written")
}

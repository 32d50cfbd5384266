package view

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/printing"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

func OrNone(grid printing.Block) []printing.Block {
	if len(grid.Rows) == 0 {
		return []printing.Block{{Kind: "heading", Text: grid.Text}, {Kind: "text", Text: "没有。"}}
	}
	return []printing.Block{grid}
}

// Forwarded: the matter lies with discipline inspection.
func Forwarded(def *domain.Definition, r *domain.Record) bool {
	step, ok := def.Step(records.StepForward)
	return ok && domain.Accuses(def, r) && r.State == step.To
}

// ownPapers are those that no kind names.
func (v *Viewer) ownPapers(def *domain.Definition, r *domain.Record) []api.PaperRef {
	switch {
	case domain.IsResponse(def):
		return []api.PaperRef{
			{ID: records.PaperFirstReport, Title: v.Say("突发事件信息初报", "First report")},
			{ID: records.PaperNextReport, Title: v.Say("突发事件信息续报", "Continued report")},
			{ID: records.PaperFinalReport, Title: v.Say("突发事件信息终报", "Final report")},
		}
	case Forwarded(def, r):
		return []api.PaperRef{{ID: records.PaperForwarded, Title: v.Say("检举控告转送函", "Letter to discipline inspection")}}
	}
	return nil
}

package records

import (
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// The justice office's check of a dossier is a marked note, which every release folds. It names the number of changes that the
// dossier had, so any other change ends it, also one that arrives from behind a cut line. Returning a dossier is the kind's own step.
const StepReturnDossier = "retrieve"

// How the check of a dossier stands.
const (
	DossierUnfiled  = "unfiled"
	DossierWaits    = "waits"
	DossierChanged  = "changed" // It passed, and was changed afterwards.
	DossierReturned = "returned"
	DossierPassed   = "passed"
)

// DossierPass returns the inputs of the note that passes a dossier as it is now.
func DossierPass(r *domain.Record) map[string]any { return marks.DossierPass(dossierEdition(r)) }

func dossierEdition(r *domain.Record) string {
	papers, changes := []domain.Effect{domain.Attach, domain.FileDocument, domain.VoidDocument}, 0
	isContent := func(path string) bool { return path != "followed" && path != "receipt" }
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		if e.To != "" && e.To != e.From || slices.Contains(papers, e.Effect) || slices.ContainsFunc(e.Changed, isContent) {
			changes++
		}
	}
	return "changes_" + strconv.Itoa(changes)
}

// DossierCheck returns how the check of a case stands, with the entry that passed or returned it.
func DossierCheck(r *domain.Record) (state string, by domain.Entry) {
	if r.State != "archived" {
		for _, e := range slices.Backward(StandingSteps(r)) {
			if e.Step == StepReturnDossier {
				return DossierReturned, e
			}
		}
		return DossierUnfiled, by
	}
	state = DossierWaits
	for _, e := range AppendedInOrder(r) {
		if edition, passes := marks.PassedEdition(e); passes {
			if state, by = DossierChanged, e; edition == dossierEdition(r) {
				return DossierPassed, e
			}
		}
	}
	return state, by
}

// DossierStates has the titles of what DossierCheck returns.
var DossierStates = map[string]domain.Text{
	DossierUnfiled:  {ZH: "未归档", EN: "Not filed"},
	DossierWaits:    {ZH: "待评查", EN: "To be checked"},
	DossierChanged:  {ZH: "评查后有改动", EN: "Changed since its check"},
	DossierReturned: {ZH: "退回补卷", EN: "Returned for completion"},
	DossierPassed:   {ZH: "评查合格", EN: "Checked and passed"},
}

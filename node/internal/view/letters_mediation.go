package view

import "github.com/fengqiao/fengqiao/node/domain"

// mediationLetters are the letters of a case that a step issues without filing a document.
var mediationLetters = []LetterType{
	{Paper: "reject_notice", Template: "mediation_rejection", step: "reject",
		Title: domain.Text{ZH: "不予受理通知书", EN: "Notice of non-acceptance"}},
}

// ofMediation returns the letters of a mediation case.
func (h history) ofMediation() (out []Letter) {
	for i, e := range h.steps {
		for _, t := range mediationLetters {
			if e.Step == t.step {
				out = append(out, h.letter(t, e, i))
			}
		}
	}
	numberLetters(out)
	return out
}

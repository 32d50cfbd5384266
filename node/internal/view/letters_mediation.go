package view

// mediationLetters are the letters of a case that a step issues without filing a document.
var mediationLetters = []LetterType{}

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

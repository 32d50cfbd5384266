package letters

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// A document of a dossier becomes a letter when it is filed, unless it waits to be signed with others: at the first meeting, or
// together with the agreement. Filing it again after that makes another edition, and both stay.

// Edition is one wording of a document.
type Edition struct {
	Item int64
	// Unsigned is true while it follows the case.
	Unsigned bool
	// Agreement is its place from 1 among the case's agreements, and 0 for other documents.
	Agreement int
	// Follows is the number of the agreement that it says it replaces.
	Follows  string
	Corrects bool
}

// Path is where the values of the letter's document live. It is empty for a letter that has none.
func (l Letter) Path() string {
	if l.Edition == nil {
		return ""
	}
	return agreements.DocumentPath(l.Paper, l.Edition.Item)
}

// IsDraftCorrection reports whether it would correct a signed agreement. It is no part of the dossier until it is signed too.
func (l Letter) IsDraftCorrection() bool {
	return l.Edition != nil && l.Edition.Unsigned && l.Edition.Corrects && l.Edition.Agreement > 0
}

// editions collects those of one case, step by step.
type editions struct {
	history
	agreements agreements.Agreements
	letters    []Letter
	text       int64 // the item that holds the text of the agreement
	signed     int   // how many agreements were concluded so far
	together   bool  // what is filed now is signed later
}

func (h history) documents() []Letter {
	d := editions{history: h, agreements: agreements.Of(h.def, h.record), together: true}
	for i, e := range h.steps {
		d.follow(i, e)
		d.conclude(i)
		d.freeze(i, e)
	}
	if d.agreements.Drafted {
		corrects := d.signed > 0 && !status.AwaitsOutcome(h.record.State)
		d.addAgreement(agreements.Agreement{Number: d.agreements.NextNumber(h.record), Corrects: corrects})
	}
	d.address()
	return d.letters
}

// follow notes what a step files, changes or voids.
func (d *editions) follow(i int, e domain.Entry) {
	document, item := agreements.DocumentOf(d.def, e)
	switch {
	case e.Effect == domain.VoidDocument:
		d.letters = slices.DeleteFunc(d.letters, func(l Letter) bool {
			return l.Paper == document && l.Edition.Item == item && l.Edition.Agreement == 0
		})
	case document == agreements.DocAgreement:
		d.text = item
	case document != "":
		d.file(document, item)
	default:
		for _, l := range d.letters {
			if l.Paper != agreements.DocAgreement && agreements.ChangesUnder(e, l.Path()) {
				d.file(l.Paper, l.Edition.Item)
			}
		}
	}
	if slices.Contains(d.agreements.Transcripts, i) {
		d.file(agreements.DocAgreement, d.text)
	}
}

// file returns the unsigned edition of a document, which it begins if there is none. It is nil for a document without a paper.
func (d *editions) file(document string, item int64) *Letter {
	doc, known := d.def.Document(document)
	if !known || doc.Paper == "" {
		return nil
	}
	edition := &Edition{Item: item, Unsigned: true}
	for i, l := range d.letters {
		if l.Paper != document || l.Edition.Item != item {
			continue
		}
		if l.Edition.Unsigned {
			return &d.letters[i]
		}
		edition.Corrects = true
	}
	today := *d.record
	t := LetterType{Paper: document, Template: doc.Paper, Title: doc.Title}
	d.letters = append(d.letters, Letter{LetterType: t, Edition: edition, Record: &today})
	return &d.letters[len(d.letters)-1]
}

// conclude adds the paper of the agreement that a step concluded, if any.
func (d *editions) conclude(i int) {
	if d.signed == len(d.agreements.Signed) || d.agreements.Signed[d.signed].Step != i {
		return
	}
	if a := d.agreements.Signed[d.signed]; a.Typed || a.Oral {
		d.addAgreement(a)
	}
	d.signed++
}

func (d *editions) addAgreement(a agreements.Agreement) {
	var l *Letter
	if !a.Oral {
		l = d.file(agreements.DocAgreement, d.text)
	} else if at := slices.IndexFunc(d.letters, func(l Letter) bool { return l.Paper == docOral && l.Edition.Unsigned }); at >= 0 {
		l = &d.letters[at]
	}
	if l == nil {
		return
	}
	l.Edition.Agreement, l.Edition.Corrects = d.signed+1, a.Corrects
	if a.Number != "" && d.signed > 0 {
		before := d.agreements.Signed[d.signed-1]
		l.Record.Number, l.Edition.Follows = a.Number, cmp.Or(before.Number, d.numberAfter(before.Step))
	}
}

const docOral = "oral_agreement_form"

// waits reports whether a document that stands unsigned in a state is signed later.
func (d *editions) waits(document, state string) bool {
	switch document {
	case "back_cover": // Like the front cover, it describes the dossier as it is archived.
		return true
	case "investigation_record", "authority":
		return false
	}
	return status.AwaitsOutcome(state) && (d.together || document == docOral)
}

// freeze fixes the unsigned documents that wait no longer after a step.
func (d *editions) freeze(i int, e domain.Entry) {
	for _, path := range e.Changed {
		if e.Step == "session" && strings.HasSuffix(path, "/result") {
			d.together = records.OpenAfter(d.record, d.steps, i, path) == "agreed"
		}
	}
	var stood Letter
	for n := range d.letters {
		l := &d.letters[n]
		if !l.Edition.Unsigned || d.waits(l.Paper, e.To) {
			continue
		}
		if stood.Record == nil {
			stood = d.caseLetter(LetterType{}, i)
		}
		then := *stood.Record
		l.Edition.Unsigned, l.Entry, l.Record, l.Day = false, e, &then, stood.Day
		if d.signed > 0 && slices.Contains([]string{agreements.DocAgreement, docOral, "judicial_confirmation", "performance_proof"}, l.Paper) {
			d.cite(&then, d.agreements.Signed[d.signed-1])
		}
	}
}

// cite gives a paper the number and the day of the agreement that it is about.
func (d *editions) cite(then *domain.Record, a agreements.Agreement) {
	then.Number = cmp.Or(a.Number, then.Number)
	if a.Corrects {
		then.Open = maps.Clone(then.Open)
		then.Open["agreed_on"] = records.OpenAfter(d.record, d.steps, a.Step, "documents/agreement/"+records.Itoa(d.text)+"/signed_on")
	}
}

// address gives the newest edition of a document the document's own id, such as agreement.0, and the others ids like agreement.0.1.
func (d *editions) address() {
	count, newest := map[string]int{}, map[string]int{}
	for i, l := range d.letters {
		count[l.Path()]++
		if d.letters[i].N = count[l.Path()]; !l.IsDraftCorrection() {
			newest[l.Path()] = i
		}
	}
	for i := range d.letters {
		l := &d.letters[i]
		l.ID = l.Paper + "." + records.Itoa(l.Edition.Item)
		if l.Newest = newest[l.Path()] == i; !l.Newest {
			l.ID += "." + records.Itoa(int64(l.N))
		}
		l.Standing = d.standing(*l)
	}
}

func (d *editions) standing(l Letter) domain.Text {
	switch n := l.Edition.Agreement; {
	case n > len(d.agreements.Signed):
		return domain.Text{ZH: "未签字", EN: "not signed"}
	case !l.Newest && (n == 0 || l.Paper == docOral):
		return domain.Text{ZH: "已有新的一份", EN: "a newer one exists"}
	case n > 0:
		return agreements.StandingOf(d.agreements, n-1)
	}
	return domain.Text{}
}

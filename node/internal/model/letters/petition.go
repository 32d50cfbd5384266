package letters

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

var petitionLetters = []LetterType{
	{Paper: "mandate", Template: "petition_mandate", Title: domain.Text{ZH: "信访代理委托书", EN: "Mandate of the proxy"}, dated: "mandate_on"},
	{Paper: paperTransfer, Template: "petition_transfer", Title: domain.Text{ZH: "转送告知书", EN: "Notice of transfer"},
		Served: true, step: "transfer"},
	{Paper: "acceptance", Template: "petition_acceptance", Title: domain.Text{ZH: "受理告知书", EN: "Notice of acceptance"},
		Served: true, step: "accept", dated: "accepted_on", imported: "accepted_on"},
	{Paper: "rejection", Template: "petition_rejection", Title: domain.Text{ZH: "不予受理告知书", EN: "Notice of non-acceptance"},
		Served: true, step: "not_accept"},
	{Paper: "extension", Template: "petition_extension", Title: domain.Text{ZH: "延期办理告知书", EN: "Notice of extension"},
		Served: true, step: "extend"},
	{Paper: "hearing", Template: "petition_hearing", Title: domain.Text{ZH: "听证会通知书", EN: "Notice of the hearing"},
		Served: true, step: "hear"},
	{Paper: "minutes", Template: "hearing_minutes", Title: domain.Text{ZH: "听证笔录", EN: "Minutes of the hearing"}, step: "heard"},
	{Paper: "heard", Template: "hearing_opinion", Title: domain.Text{ZH: "听证意见书", EN: "Opinion of the panel"}, step: "heard"},
	{Paper: "opinion", Template: "petition_opinion", Title: domain.Text{ZH: "处理意见书", EN: "Opinion"},
		Served: true, step: "reply", dated: "replied_on", imported: "reply"},
	// Only the reviewing organ issues these two. A decision that the township records has no letter here.
	{Paper: "review", Template: "petition_review", Title: domain.Text{ZH: "复查意见书", EN: "Review opinion"},
		Served: true, step: "decide_review"},
	{Paper: "rereview", Template: "petition_rereview", Title: domain.Text{ZH: "复核意见书", EN: "Re-review opinion"},
		Served: true, step: "decide_rereview"},
	{Paper: "withdrawal", Template: "petition_withdrawal", Title: domain.Text{ZH: "撤回确认书", EN: "Confirmation of withdrawal"},
		step: "withdraw"},
	{Paper: PaperProof},
	{Paper: records.PaperForwarded, Template: records.PaperForwarded,
		Title: domain.Text{ZH: "检举控告转送函", EN: "Letter to discipline inspection"}, step: records.StepForward},
}

// PaperProof, followed by a dot and the id of a letter, is the address of its proof of service. No step issues it.
const PaperProof = "proof"

const (
	paperTransfer = "transfer"
	levelTransfer = 5 // of the kind, from which "serve_letter" lists that notice
)

// Numbered names the letters that get a number of their own, by the step that issues them.
var Numbered = map[string]string{"transfer": paperTransfer, "accept": "acceptance", "reply": "opinion"}

// Awaits reports whether the service of the letter has yet to be entered.
func (l Letter) Awaits() bool {
	return l.Served && !l.unlisted && (l.Newest || l.IsDecision()) && l.ServedOn == "" && l.Entry.Effect != domain.Create
}

// IsDecision reports whether a reviewing organ issued the letter. A later one does not replace it, since it judges another opinion.
func (l Letter) IsDecision() bool { return l.Entry.Effect == domain.AssistDone }

// Round counts the remands before the letter.
func (l Letter) Round() int64 { return Remands(l.Record.Steps) }

// OwnNumber returns the number that the issuing step gave the letter, or "".
func (l Letter) OwnNumber() string {
	if !l.IsDecision() && Numbered[l.Entry.Step] == "" {
		return ""
	}
	return records.Text(l.Entry.Inputs["alias"])
}

// ofPetition returns the letters of a petition.
func (h history) ofPetition() (out []Letter) {
	issue := func(e domain.Entry, stood int) {
		for _, t := range petitionLetters {
			if !t.mayFollow(e) {
				continue
			}
			if t.Paper == "acceptance" && slices.ContainsFunc(out, func(l Letter) bool { return l.Paper == t.Paper }) {
				t.dated = "" // A further notice may repeat the first day of acceptance.
			}
			if l := h.letter(t, e, stood); t.hasFacts(e, l.Record) {
				l.unlisted = t.Paper == paperTransfer && h.def.Level < levelTransfer
				out = append(out, h.withCorrectedDates(l, stood))
			}
		}
	}
	for i, e := range h.steps {
		issue(e, i)
	}
	// A higher organ decides on the petition as it stood when the review was requested.
	for _, e := range append(quotedDecisions(h.steps), h.record.Appended...) {
		if strings.HasPrefix(e.Step, "decide_") {
			issue(e, requestFor(h.steps, e))
		}
	}
	slices.SortStableFunc(out, func(a, b Letter) int { return cmp.Compare(len(a.Record.Steps), len(b.Record.Steps)) })
	numberLetters(out)
	noteService(out, h.record, h.steps)
	round := Remands(h.steps)
	for i, l := range slices.Backward(out) {
		if l.Paper == "opinion" && l.Round() < round {
			out[i].Revoked, round = true, l.Round()
		}
	}
	return out
}

// withCorrectedDates gives a letter of the office the dates that were corrected since. A mandate stays as the petitioner signed it.
func (h history) withCorrectedDates(l Letter, stood int) Letter {
	for _, f := range h.def.Fields {
		if f.Type != domain.TypeDate || l.Paper == "mandate" || !l.Record.Has(f.Key) {
			continue
		}
		if day, at := records.CorrectedAfter(h.record, h.steps, stood, f.Key); at != 0 && day != nil {
			if l.Record.Open[f.Key] = day; f.Key == l.dated {
				l.Day, l.Corrected = records.Text(day), at
			}
		}
	}
	l.Record.Clocks, _ = records.CorrectedClocks(h.def, h.record)
	return l
}

// quotedDecisions returns the county's decisions that the township's box entered in its place, after the order had refused them.
func quotedDecisions(steps []domain.Entry) (out []domain.Entry) {
	for _, e := range steps {
		if marks.Of(e) == marks.Overruled && e.Inputs["quote"] != nil {
			at, _ := e.Inputs["start"].(int64)
			out = append(out, domain.Entry{Op: e.Op, Step: records.Text(e.Inputs["document"]), Effect: domain.AssistDone, At: at, Sealed: e.Sealed,
				Actor:  envelope.Actor{Organisation: records.Text(e.Inputs["to"])},
				Inputs: map[string]any{"decision": e.Inputs["reason"], "round": e.Inputs["round"], "alias": e.Inputs["alias"]}})
		}
	}
	return out
}

// mayFollow reports whether an entry is of the sort that issues the letter.
func (t LetterType) mayFollow(e domain.Entry) bool {
	switch {
	case t.Paper == "mandate":
		return slices.Contains(e.Changed, "mandate_on") || slices.Contains(e.Changed, "proxy")
	case e.Step == "import":
		return t.imported != "" && slices.Contains(e.Changed, t.imported)
	case t.Paper == "hearing" && e.Effect == domain.Amend: // A hearing that is moved needs a new notice.
		return e.From == "hearing" && (slices.Contains(e.Changed, "hearing_at") || slices.Contains(e.Changed, "hearing_place"))
	}
	return e.Step == t.step
}

func (t LetterType) hasFacts(e domain.Entry, then *domain.Record) bool {
	switch t.Paper {
	case "mandate":
		return then.Has("mandate_on")
	case paperTransfer: // Earlier releases issued none, and gave the step no number.
		return e.Inputs["alias"] != nil
	case "extension":
		return e.Inputs["clock"] == records.ClockHandle
	}
	return e.Step != "import" || then.Has(t.imported) && then.Has(t.dated)
}

// noteService gives each service to the newest letter of its type that had been issued by then.
// "serve_letter" takes the decisions of reviewing organs in their order.
func noteService(letters []Letter, r *domain.Record, steps []domain.Entry) {
	serve := func(paper, day string, e domain.Entry, issued func(Letter) bool) {
		for i, l := range slices.Backward(letters) {
			if l.Paper == paper && issued(l) {
				letters[i].ServedOn, letters[i].ServedHow = day, records.Text(e.Inputs["how"])
				return
			}
		}
	}
	for i, e := range steps {
		if e.Step != policy.StepServe && e.Step != "import" {
			continue
		}
		// The day may have been corrected until the next answer was served, or the petition was sent back.
		replaces := func(s domain.Entry) bool { return s.Step == policy.StepServe || s.Step == records.StepRemanded }
		last := len(steps) - 1
		if next := slices.IndexFunc(steps[i+1:], replaces); next >= 0 {
			last = i + next
		}
		day := recordAfter(r, steps, last).Text(policy.FieldServed)
		serve(ServedIn(e.From), day, e, func(l Letter) bool {
			return len(l.Record.Steps) <= i+1 && l.Round() == Remands(steps[:i])
		})
	}
	for _, e := range records.AllEntries(r) {
		if e.Step == StepServeLetter {
			// The first of a type needs no comparison of times, which may come from the clocks of two boxes.
			issued := func(l Letter) bool { return l.N <= 1 || l.Entry.At <= e.At }
			paper := records.Text(e.Inputs["letter"])
			waits := func(l Letter) bool { return l.Paper == paper && l.IsDecision() && l.Awaits() && issued(l) }
			if at := slices.IndexFunc(letters, waits); at >= 0 {
				issued = func(l Letter) bool { return l.ID == letters[at].ID }
			}
			serve(paper, records.Text(e.Inputs["day"]), e, issued)
		}
	}
}

// StepServeLetter enters the service of a letter from which no period counts.
const StepServeLetter = "serve_letter"

// ServedIn names the letter that the step "serve" is about in a state.
func ServedIn(state string) string {
	if state == "reviewed" {
		return "review"
	}
	return "opinion"
}

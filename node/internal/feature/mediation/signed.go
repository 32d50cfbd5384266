package mediation

import (
	"context"
	"errors"
	"maps"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// No step can change a signed agreement, because it is printed from the history. This file makes the paper that follows one.

// whyFinal says why the signed agreement of a case cannot be corrected. It is empty if it can.
func whyFinal(def *domain.Definition, r *domain.Record, last agreements.Agreement) domain.Text {
	switch {
	case last.BeforeCourt():
		return domain.Text{ZH: "这份协议已交法院确认，不能再更正", EN: "This agreement went to the court, and cannot be corrected."}
	case !status.IsOpen(def, r):
		return domain.Text{ZH: "已签字的协议不能直接改。请先退回补卷，再更正协议并重新签字",
			EN: "A signed agreement cannot be edited. Return the dossier for completion, then have a correction signed."}
	case r.Text("outcome") != "written":
		return domain.Text{ZH: "调解已经结束，原协议不能再更正", EN: "The mediation has ended, and its agreement cannot be corrected."}
	}
	return domain.Text{}
}

// correction records that the draft of a correction was signed, or drops it.
func (p *plan) correction() {
	b := agreements.BalanceOf(p.def, p.record)
	signs, drops := p.confirmed("signed"), p.confirmed("drop")
	fields, mark := values{"mediator_signed": true, "stamped": true}, marks.CorrectionSigned
	switch {
	case signs == drops:
		p.wrong.Add("signed", "required", "请确认已签字盖章，或者放弃更正稿", "Confirm the signatures and the seal, or drop the draft.")
		return
	case signs:
		for _, party := range p.items("parties") {
			if p.record.Open[party+"represented"] == true {
				fields["authority_signed"] = true
			} else {
				fields[party+"signed"] = true
			}
		}
		b.ReadPlan(p.record)
	default:
		fields, mark = p.signedTerms(), marks.CorrectionDropped
		maps.Copy(fields, p.partiesBeforeDraft())
		b.Record = p.record.Clone()
		maps.Copy(b.Record.Open, fields)
	}
	maps.Copy(fields, b.Updates())
	in := amendment(mark, fields)
	in.Note = p.note
	p.steps = append(p.steps, matter.PlannedStep{Step: "amend", Input: in})
}

// signedTerms returns the values that undo what was changed in the terms since they were signed.
func (p *plan) signedTerms() values {
	signed, paths := agreements.InForce(p.def, p.record), agreements.DraftPaths(p.def, p.record)
	stored, err := p.app.Records.Show(p.view, signed).Values(paths...)
	p.failed = errors.Join(p.failed, err, p.app.Records.RequireKeys(signed, signed.Sealed...))
	out := values{}
	for _, path := range paths {
		out[path] = stored[path]
	}
	return out
}

// partiesBeforeDraft returns the values that undo what the forms of a correction changed in who the parties are.
// A party who was added stays, and so does what another step has changed since.
func (p *plan) partiesBeforeDraft() values {
	out, kept := values{}, map[string]bool{}
	for i, e := range slices.Backward(records.StandingSteps(p.record)) {
		mark := marks.OfAny(e)
		if mark == marks.CorrectionSigned || mark == marks.CorrectionDropped || status.AwaitsOutcome(e.From) {
			break
		}
		for _, at := range e.Changed {
			kept[at] = kept[at] || mark != marks.SignAgain
			if kept[at] || head(at) != "parties" || !slices.Contains([]string{"name", "role", "idcard", "signed"}, path.Base(at)) {
				continue
			}
			if before := letters.RecordAt(p.record, i-1); before.Has(path.Dir(at) + "/role") {
				stored, err := p.app.Records.Show(p.view, before).Values(at)
				out[at], p.failed = stored[at], errors.Join(p.failed, err, p.app.Records.RequireKeys(before, before.Sealed...))
			}
		}
	}
	return out
}

// isAltered reports whether the case names other parties or sums than an agreement did when it was signed.
func (s *service) isAltered(r *domain.Record, a agreements.Agreement) (bool, error) {
	var paths []string
	for _, e := range records.StandingSteps(r)[a.Step+1:] {
		for _, path := range e.Changed {
			if e.Step != "pay" && isOnPaper(path) {
				paths = append(paths, path)
			}
		}
	}
	if len(paths) == 0 {
		return false, nil
	}
	signed, failed := s.app.Records.Inspect(letters.RecordAt(r, a.Step)).Values(paths...)
	now, err := s.app.Records.Inspect(r).Values(paths...)
	return !maps.Equal(signed, now), errors.Join(failed, err)
}

// entryOf returns as much of the entry that a draft will leave as the readers of a history look at.
func entryOf(d *matter.Draft, r *domain.Record) domain.Entry {
	e := domain.Entry{Step: d.Step.ID, Effect: d.Step.Effect, From: r.State, To: r.State, Inputs: values{}, Was: r.Open}
	for path, value := range d.Values.Open {
		if name, isInput := strings.CutPrefix(path, "_"); isInput {
			e.Inputs[name] = value
		} else {
			e.Changed = append(e.Changed, path)
		}
	}
	for _, text := range d.Values.Text {
		e.Changed = append(e.Changed, text.Path)
	}
	slices.Sort(e.Changed)
	return e
}

// keepsSigned reports whether voiding the agreement's document would hit a text that was signed.
func keepsSigned(r *domain.Record, all agreements.Agreements) bool {
	return all.Last().Typed && !(all.Drafted && status.AwaitsOutcome(r.State))
}

// guardSigned refuses what would make the case say something else than its signed agreement, with no way to a new signature.
func guardSigned(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Def.ID != records.KindMediation || r == nil {
		return
	}
	e := entryOf(d, r)
	document, _ := agreements.DocumentOf(d.Def, e)
	signs, drops := marks.OfAny(e) == marks.CorrectionSigned, marks.OfAny(e) == marks.CorrectionDropped
	writes := document == agreements.DocAgreement || agreements.ChangesUnder(e, "documents/agreement/")
	if !signs && !drops && !writes && e.Step != "agree_written" {
		return
	}
	all := agreements.Of(d.Def, r)
	last := all.Last()
	stands := last.Typed && !status.AwaitsOutcome(r.State)
	switch why := whyFinal(d.Def, r, last); {
	case (signs || drops) && !(stands && all.Drafted && e.Effect == domain.Amend):
		wrong.Add("step", "no_draft", "没有待签字的更正稿", "No correction awaits signatures.")
	case e.Step == "agree_written":
		if len(all.Signed) > 0 && !all.Drafted && status.AwaitsOutcome(r.State) &&
			!agreements.ScannedAgreement(r, records.StandingSteps(r)[last.Step].At, math.MaxInt64) {
			wrong.Add("step", "no_draft", "请先拟写或上传新的协议书", "Draft or upload the new agreement first.")
		}
	case e.Effect == domain.VoidDocument && keepsSigned(r, all):
		wrong.Add("document", "signed", "已签字的协议不能作废。写错了请“更正协议”，另订协议请“重新调解”",
			"A signed agreement cannot be voided. Correct it, or mediate again.")
	case stands && !drops && why.ZH != "":
		wrong.Add("step", "signed", why.ZH, why.EN)
	}
}

// numberAndSigners gives a further agreement its number, and takes the mark "signed" from a party who gets another name.
func (s *service) numberAndSigners(_ context.Context, d *matter.Draft, r *domain.Record) (out values, err error) {
	if d.Def.ID != records.KindMediation || r == nil {
		return nil, nil
	}
	if d.Step.ID == "agree_written" || d.Step.ID == "agree_oral" || marks.In(d.Values.Open) == marks.CorrectionSigned {
		if number := agreements.Of(d.Def, r).NextNumber(r); number != "" {
			out = values{domain.InAlias: number}
		}
		return out, nil
	}
	for _, text := range d.Values.Text {
		party, names := strings.CutSuffix(text.Path, "/name")
		if !names || r.Open[party+"/signed"] != true {
			continue
		}
		was, err := s.app.Records.Inspect(r).Values(text.Path)
		if err != nil {
			return nil, err
		}
		if was[text.Path] != text.Value {
			if out == nil {
				out = values{}
			}
			out[party+"/signed"] = false
		}
	}
	return out, nil
}

// followDocument adds the amendment that belongs to a step on a document.
func (s *service) followDocument(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if d.Def.ID != records.KindMediation || r == nil {
		return nil, nil
	}
	in := amendment(marks.Balance, afterProof(d, r))
	if document, _ := agreements.DocumentOf(d.Def, entryOf(d, r)); document == agreements.DocAgreement && status.AwaitsOutcome(r.State) {
		in = amendment(marks.SignAgain, leftOver(d.Def, r))
	}
	if len(in.Fields) == 0 {
		return nil, nil
	}
	amend, err := s.app.Commands.DraftStep(c, r.ID, "amend", "", in)
	return []*matter.Draft{amend}, err
}

// leftOver returns the values that keep a new draft from inheriting the signatures and payments of the agreement before it.
func leftOver(def *domain.Definition, r *domain.Record) values {
	out := values{}
	if all := agreements.Of(def, r); len(all.Signed) == 0 || all.Drafted {
		return out
	}
	for _, path := range append(domain.Expand(r, "parties/*/signed"), "mediator_signed", "stamped", "authority_signed") {
		if r.Open[path] == true {
			out[path] = false
		}
	}
	for _, path := range domain.Expand(r, "instalments/*/paid_on") {
		if r.Has(path) {
			out[path] = nil
		}
	}
	return out
}

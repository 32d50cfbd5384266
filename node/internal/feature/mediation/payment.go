package mediation

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// payment files the proof of a payment, and brings the instalments and the deadline up to date.
func (p *plan) payment() {
	item := p.nextItem(agreements.DocProof)
	at, b := agreements.DocumentPath(agreements.DocProof, item), agreements.BalanceOf(p.def, p.record)
	on, amount := cmp.Or(p.text(at+"performed_on"), day(p.view.Now)), p.number(at+"amount")
	switch {
	case !p.fits(stepPerform) && p.record.State != "confirmation_pending" && !isOwing(&b):
		p.wrong.Add("step", "nothing_owed", "现在没有待履行的协议", "No agreement awaits performance.")
	case amount <= 0:
		p.wrong.Add(at+"amount", "required", "请填写这次付了多少", "Say how much was paid.")
	case b.Total > 0 && amount > b.Owed():
		refuseExcess(&b, at+"amount", &p.wrong)
	}
	proof := values{"kind": cmp.Or(p.text(at+"kind"), "收条"), "performed_on": on}
	delete(p.left, at+"kind")
	p.nameInProof(proof, at, "payer", "付")
	p.nameInProof(proof, at, "payee", "收")
	b.Add(agreements.Payment{Round: b.Round, Path: at, Day: on, Amount: amount, Single: true})
	due, open := b.Next()
	staysBroken := p.record.State == "breached" && open > 0 && due < day(p.view.Now)
	switch updates := b.Updates(); {
	case len(updates) == 0 && p.record.State == "performing":
	case !staysBroken && len(p.record.Items("instalments")) > 0 && p.fits("pay"):
		p.steps = append(p.steps, matter.PlannedStep{Step: "pay", Input: matter.Input{Fields: updates, Inputs: marks.Balance.Inputs()}})
	case len(updates) > 0:
		p.update(updates)
	case !staysBroken && p.fits("perform_part"):
		p.take("perform_part", nil)
	}
	p.fileProof(item, proof) // It comes last, so that nobody can take back half of the form.
}

func (p *plan) fileProof(item int64, proof values) {
	p.file("file", agreements.DocProof, item, proof)
	maps.Copy(p.steps[len(p.steps)-1].Input.Inputs, marks.Payment.Inputs())
}

// isOwing reports whether money is owed under an agreement that no later mediation has followed.
func isOwing(b *agreements.Balance) bool {
	outcome := b.Record.Text("outcome")
	return b.Owed() > 0 && !status.AwaitsOutcome(b.Record.State) && (outcome == "written" || outcome == "oral")
}

func refuseExcess(b *agreements.Balance, path string, wrong *errs.InputError) {
	owed := yuan(b.Owed())
	wrong.Add(path, "more_than_owed", "尚欠 "+owed+" 元，请核对金额", "Only "+owed+" yuan are owed. Check the amount.")
}

// update plans the amendment that makes the instalments and the deadline follow the money.
func (p *plan) update(fields values) {
	p.steps = append(p.steps, matter.PlannedStep{Step: "amend", Input: amendment(marks.Balance, fields)})
}

// nameInProof enters the party whose item an input gives. Versions of the kind without a field for it get a masked name in the
// title of the proof, which people outside the case team read too.
func (p *plan) nameInProof(proof values, at, key, verb string) {
	chosen := p.input(key)
	if chosen == nil || chosen == "" {
		return
	}
	name := p.text(fmt.Sprintf("parties/%v/name", chosen))
	if _, hasField := p.def.FieldAt(at + key); name == "" {
		p.wrong.Add(key, "unknown_party", "本案没有这位当事人", "The case has no such party.")
	} else if hasField {
		proof[key] = name
	} else {
		proof["kind"] = fmt.Sprintf("%s，%s%s", proof["kind"], domain.MaskValue(domain.MaskName, name), verb)
	}
}

func amendment(mark marks.Mark, fields values) matter.Input {
	inputs := mark.Inputs()
	inputs["reason"] = "supplement"
	return matter.Input{Fields: fields, Inputs: inputs}
}

// afterProof returns the updates that follow when a proof is filed, corrected or voided in the dossier.
func afterProof(d *matter.Draft, r *domain.Record) values {
	e := entryOf(d, r)
	document, _ := agreements.DocumentOf(d.Def, e)
	if marks.OfAny(e) != "" || status.AwaitsOutcome(r.State) || !status.IsOpen(d.Def, r) ||
		document != agreements.DocProof && !agreements.ChangesUnder(e, "documents/"+agreements.DocProof+"/") {
		return nil
	}
	was, now := agreements.BalanceOf(d.Def, r), agreements.BalanceOf(d.Def, afterStep(d, r))
	if slices.EqualFunc(was.Payments, now.Payments, func(x, y agreements.Payment) bool { return x.Day == y.Day && x.Amount == y.Amount }) {
		return nil
	}
	return now.Updates()
}

// afterStep returns as much of the case that a draft will leave as agreements.BalanceOf looks at.
func afterStep(d *matter.Draft, r *domain.Record) *domain.Record {
	e, after := entryOf(d, r), r.Clone()
	maps.Copy(after.Open, d.Values.Open)
	after.Steps = append(after.Steps, e)
	document, item := agreements.DocumentOf(d.Def, e)
	at := slices.IndexFunc(r.Documents, func(d domain.Document) bool { return d.Type == document && d.N == item && !d.Void })
	if at >= 0 {
		after.Documents[at].Void = e.Effect == domain.VoidDocument
	} else if e.Effect == domain.FileDocument {
		after.Documents = append(after.Documents, domain.Document{Type: document, N: item})
	}
	return after
}

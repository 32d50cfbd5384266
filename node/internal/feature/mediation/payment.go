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
)

// payment files the proof of a payment, and brings the instalments and the deadline up to date.
func (p *plan) payment() {
	item := p.nextItem(agreements.DocProof)
	at, b := agreements.DocumentPath(agreements.DocProof, item), agreements.BalanceOf(p.def, p.record)
	on, amount, owed := cmp.Or(p.text(at+"performed_on"), day(p.view.Now)), p.number(at+"amount"), b.Total-b.Paid()
	switch {
	case !p.fits("perform") && p.record.State != "confirmation_pending":
		p.wrong.Add("step", "nothing_owed", "现在没有待履行的协议", "No agreement awaits performance.")
	case amount <= 0:
		p.wrong.Add(at+"amount", "required", "请填写这次付了多少", "Say how much was paid.")
	case b.Total > 0 && amount > owed:
		rest := yuan(max(0, owed))
		p.wrong.Add(at+"amount", "more_than_owed", "尚欠 "+rest+" 元，请核对金额", "Only "+rest+" yuan are owed. Check the amount.")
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
		p.steps = append(p.steps, matter.PlannedStep{Step: "amend", Input: amendment(marks.Balance, updates)})
	case !staysBroken && p.fits("perform_part"):
		p.take("perform_part", nil)
	}
	p.file("file", agreements.DocProof, item, proof) // It comes last, so that nobody can take back half of the form.
	maps.Copy(p.steps[len(p.steps)-1].Input.Inputs, marks.Payment.Inputs())
}

// payRest gives the open instalments the day on which the whole agreement was performed.
func (p *plan) payRest() {
	rest := values{}
	for _, path := range domain.Expand(p.record, "instalments/*/paid_on") {
		if !p.record.Has(path) {
			rest[path] = p.left["performed_on"]
		}
	}
	if len(rest) > 0 {
		p.steps = append(p.steps, matter.PlannedStep{Step: "pay", Input: matter.Input{Fields: rest}})
	}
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
	e, after := entryOf(d, r), r.Clone()
	document, item := agreements.DocumentOf(d.Def, e)
	if marks.OfAny(e) != "" || status.AwaitsOutcome(r.State) || !status.IsOpen(d.Def, r) || r.Has("performed_on") ||
		document != agreements.DocProof && !agreements.ChangesUnder(e, "documents/"+agreements.DocProof+"/") {
		return nil
	}
	maps.Copy(after.Open, d.Values.Open)
	after.Steps = append(after.Steps, e)
	at := slices.IndexFunc(r.Documents, func(d domain.Document) bool { return d.Type == agreements.DocProof && d.N == item && !d.Void })
	if at >= 0 {
		after.Documents[at].Void = e.Effect == domain.VoidDocument
	} else if e.Effect == domain.FileDocument {
		after.Documents = append(after.Documents, domain.Document{Type: agreements.DocProof, N: item})
	}
	was, now := agreements.BalanceOf(d.Def, r), agreements.BalanceOf(d.Def, after)
	if slices.EqualFunc(was.Payments, now.Payments, func(x, y agreements.Payment) bool { return x.Day == y.Day && x.Amount == y.Amount }) {
		return nil
	}
	return now.Updates()
}

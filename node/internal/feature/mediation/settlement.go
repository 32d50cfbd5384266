package mediation

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// showSettlement adds the agreements and the payments to the page of a case, and withdraws the actions that they rule out.
func (s *service) showSettlement(v *view.Viewer, f lookup.Found, out *api.Record) (err error) {
	r := f.Record
	if f.Def.ID != records.KindMediation || f.Sight < domain.SightText || r.Erased || !r.Has("outcome") {
		return nil
	}
	all, b, shown := agreements.Of(f.Def, r), agreements.BalanceOf(f.Def, r), &api.Settlement{}
	if len(all.Signed)+len(b.Payments) == 0 && (b.Total == 0 || !status.IsOpen(f.Def, r)) {
		return nil
	}
	stands := all.Last().Typed && !status.AwaitsOutcome(r.State)
	shown.Correctable = stands && whyFinal(f.Def, r, all.Last()).ZH == ""
	if stands {
		if shown.Altered, err = s.isAltered(r, all.Last()); err != nil {
			return err
		}
	}
	if shown.Performed = r.Has(fieldPerformed); b.Total > 0 {
		shown.Total, shown.Paid, shown.Waived, shown.Owed, shown.Overpaid = b.Total, b.Paid(), b.Waived(), b.Owed(), b.Overpaid()
	}
	if !shown.Performed {
		shown.NextDue, shown.NextAmount = b.Next()
	}
	if stands && all.Drafted {
		shown.DraftWarning = draftWarning(v, b)
	}
	if shown.Waivers, err = s.showWaivers(v, &b); err != nil {
		return err
	}
	offerMoney(v, f.Def, &b, out)
	for i := range out.Actions {
		switch a := &out.Actions[i]; {
		case a.Step == "void" && keepsSigned(r, all), a.Step == "file" && stands && !shown.Correctable:
			withoutAgreement(v, a)
		case a.Step == "pay" && len(agreements.InForce(f.Def, r).Items("instalments")) == 0 && shown.Owed == 0:
			a.Allowed, a.Why = false, v.Say("没有待付的款项", "Nothing remains to be paid.")
		}
	}
	out.Settlement = shown
	listAgreements(v, f, all, shown)
	for _, p := range b.Payments {
		paid, err := showPayment(v, f, p, out.Fields)
		if err != nil {
			return err
		}
		paid.Earlier = p.Round != b.Round
		shown.Payments = append(shown.Payments, paid)
	}
	return nil
}

// draftWarning says if a correction is below what was paid, or would reopen a performed case.
func draftWarning(v *view.Viewer, b agreements.Balance) string {
	owedNow := b.Owed()
	b.ReadPlan(b.Record)
	paid, over, owed := yuan(b.Paid()), yuan(b.Overpaid()), yuan(b.Owed())
	switch {
	case b.Overpaid() > 0:
		return v.Say("已经付了 "+paid+" 元，比更正稿的金额多 "+over+" 元。请核对金额。",
			paid+" yuan were paid, which is "+over+" more than the correction names. Check its sum.")
	case b.Total > 0 && b.Paid()+b.Waived() > b.Total:
		return v.Say("已付和放弃的合计超过更正稿的金额。请核对放弃的 "+yuan(b.Waived())+" 元是否还算数。",
			"Payments and waivers come to more than the correction names. Check whether the "+yuan(b.Waived())+" yuan are still waived.")
	case b.Owed() > owedNow && b.Record.Has(fieldPerformed):
		return v.Say("按更正稿和付款记录还欠 "+owed+" 元，签字后案件回到履行中。",
			"By the correction and the recorded payments "+owed+" yuan are owed. Once it is signed, the case is being performed again.")
	}
	return ""
}

func listAgreements(v *view.Viewer, f lookup.Found, all agreements.Agreements, s *api.Settlement) {
	steps := records.StandingSteps(f.Record)
	for n, a := range all.Signed {
		s.Agreements = append(s.Agreements, api.Agreement{Number: cmp.Or(a.Number, f.Record.Number),
			Day:      records.Text(records.OpenAfter(f.Record, steps, a.Step, "agreed_on")),
			Standing: agreements.StandingOf(all, n).In(v.Lang), InForce: n == len(all.Signed)-1 && !a.Void})
	}
	for _, l := range letters.Of(v.Policy, f.Def, f.Record) {
		if l.IsDraftCorrection() {
			s.Draft = l.ID
		} else if l.Edition != nil && l.Edition.Agreement > 0 && !l.Edition.Unsigned {
			a := &s.Agreements[l.Edition.Agreement-1]
			a.Paper, a.Number, a.Day = l.ID, l.Record.Number, l.Record.Text("agreed_on")
		}
	}
}

// showInForce keeps the values of an unsigned draft out of a case's fields. While mediation goes on they stay and are labelled, since
// the step that records the signatures shows them for checking.
func showInForce(v *view.Viewer, f lookup.Found, out *api.Record) error {
	paths := agreements.DraftPaths(f.Def, f.Record)
	if len(paths) == 0 || status.AwaitsOutcome(f.Record.State) {
		for _, path := range []string{"agreed_amount", "performance_kind", "perform_by"} {
			if value, has := out.Fields[path]; has && slices.Contains(paths, path) {
				value.Text += v.Say("（未签字）", " (not signed)")
				out.Fields[path] = value
			}
		}
		return nil
	}
	f.Record = agreements.InForce(f.Def, f.Record)
	signed, err := v.Fields(f)
	out.DraftFields = map[string]api.Value{}
	for _, path := range paths {
		out.DraftFields[path] = out.Fields[path]
		delete(out.Fields, path)
		if value, has := signed[path]; has {
			out.Fields[path] = value
		}
	}
	return err
}

// isOnPaper reports whether a path says who is bound by an agreement, or to what.
func isOnPaper(path string) bool {
	key := path[strings.LastIndex(path, "/")+1:]
	return agreements.IsTerm(path) || head(path) == "parties" && slices.Contains([]string{"name", "role", "idcard"}, key)
}

// withoutAgreement takes the agreement from the documents that an action offers.
func withoutAgreement(v *view.Viewer, a *api.Action) {
	at := slices.IndexFunc(a.Asks, func(k api.Ask) bool { return k.Key == "document" })
	if at < 0 {
		return
	}
	ask := a.Asks[at]
	a.Asks = a.Asks[:at]
	choices := slices.DeleteFunc(ask.Choices, func(c api.AskChoice) bool { return c.Value == agreements.DocAgreement })
	view.Choose(a, ask, choices, v.Say("已签字的协议不能作废", "A signed agreement cannot be voided."))
}

// showPayment takes the words of a proof from the page's fields, which are masked as the viewer may see them.
func showPayment(v *view.Viewer, f lookup.Found, p agreements.Payment, fields map[string]api.Value) (api.Payment, error) {
	out := api.Payment{Day: p.Day, Amount: p.Amount}
	if p.IsProof() {
		text := func(key string) string { return cmp.Or(fields[p.Path+key].Full, records.Text(fields[p.Path+key].V)) }
		out.Payer, out.Payee, out.Remark = text("payer"), text("payee"), strings.TrimSpace(text("kind")+" "+text("remark"))
		return out, nil
	}
	then := letters.RecordAt(f.Record, p.Step)
	remark, written := then.SealedAt(p.Path+"remark", seal.Full)
	field, known := f.Def.FieldAt(remark.Path)
	if !written || !known {
		return out, nil
	}
	value, err := v.Sealed(f, field, remark, then)
	if value != nil {
		out.Remark = records.Text(value.V)
	}
	return out, err
}

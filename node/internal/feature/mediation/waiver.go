package mediation

import (
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// waiverEntry is read by agreements.BalanceOf.
type waiverEntry struct {
	Amount    int64  `json:"amount"`
	Day       string `json:"day"`
	Reason    string `json:"reason"`
	Number    int64  `json:"number"`
	Agreement int    `json:"agreement"` // how many the case had
}

type waiverVoid struct {
	Number int64  `json:"number"`
	Amount int64  `json:"amount"`
	Reason string `json:"reason"`
}

var waiverTitle = domain.Text{ZH: "登记放弃余款", EN: "Record a waiver"}

func (s *service) declareWaivers(reg *app.Registry) {
	const most = 100000000000000 // as for the sums of the kind
	amount := domain.Field{Key: "amount", Title: domain.Text{ZH: "放弃的金额", EN: "Sum waived"}, Type: domain.TypeMoney, Max: most}
	reason := domain.Field{Key: "reason", Title: domain.Text{ZH: "说明", EN: "Explanation"}, Type: domain.TypeText, Max: 4000}
	number := domain.Field{Key: "number", Title: domain.Text{ZH: "第几笔", EN: "Waiver no."}, Type: domain.TypeInt, Max: 9999}
	s.waivers = app.DeclareEntry[waiverEntry](reg, agreements.EntryWaiver, waiverTitle,
		amount, domain.Field{Key: "day", Title: domain.Text{ZH: "日期", EN: "Date"}, Type: domain.TypeDate}, reason, number,
		domain.Field{Key: "agreement", Title: domain.Text{ZH: "第几份协议", EN: "Agreement no."}, Type: domain.TypeInt, Max: 9999})
	s.voidedWaivers = app.DeclareEntry[waiverVoid](reg, agreements.EntryWaiverVoid,
		domain.Text{ZH: "作废放弃记录", EN: "Waiver voided"}, number, amount, reason)
}

// waiver records that some of the debt was given up, or voids such a record.
func (p *plan) waiver() {
	if !mayRecordMoney(p.view, p.def, p.record) {
		p.failed = errs.ErrForbidden
		return
	}
	b := agreements.BalanceOf(p.def, p.record)
	if number := whole(p.input("void")); number > 0 {
		p.voidWaiver(&b, number)
	} else {
		p.waive(&b, whole(p.input("amount")), day(p.view.Now))
	}
	if updates := b.Updates(); len(updates) > 0 && p.fits("amend") {
		p.update(updates)
	}
}

func (p *plan) waive(b *agreements.Balance, amount int64, on string) {
	if !isOwing(b) {
		p.wrong.Add("step", "nothing_owed", "没有待付的款项", "Nothing remains to be paid.")
		return
	}
	if amount <= 0 {
		p.wrong.Add("amount", "required", "请填写放弃了多少", "Say how much was waived.")
		return
	}
	w := agreements.Waiver{Number: b.LastWaiver + 1, Round: b.Round, Day: on, Amount: amount}
	b.Waivers = append(b.Waivers, w)
	p.add(p.waivers.Draft(p.view.Caller, p.record.ID, waiverEntry{Amount: amount, Day: on, Number: w.Number,
		Reason:    p.reason("请写明是谁、怎样表示放弃的", "Say who waived it, and how they said so."),
		Agreement: len(agreements.Of(p.def, p.record).Signed)}))
}

func (p *plan) voidWaiver(b *agreements.Balance, number int64) {
	at := slices.IndexFunc(b.Waivers, func(w agreements.Waiver) bool { return w.Number == number })
	if at < 0 {
		p.wrong.Add("void", "unknown_waiver", "本案没有这笔放弃记录", "The case has no such waiver.")
		return
	}
	if !p.fits("void") {
		p.wrong.Add("step", "archived", "已归档，请先退回补卷", "Have the dossier returned for completion first.")
		return
	}
	void := waiverVoid{Number: number, Amount: b.Waivers[at].Amount, Reason: p.reason("请写明作废的原因", "Say why it is void.")}
	p.add(p.voidedWaivers.Draft(p.view.Caller, p.record.ID, void))
	owed := b.Owed()
	if b.Waivers = slices.Delete(b.Waivers, at, at+1); b.Owed() > owed && p.record.Has(fieldPerformed) {
		p.add(p.datePerformance(p.view.Caller, p.record, nil))
	}
}

// reason takes the form's note, and refuses the form with these words if it has none.
func (p *plan) reason(zh, en string) (note string) {
	if note, p.note = strings.TrimSpace(p.note), ""; note == "" {
		p.wrong.Add("note", "required", zh, en)
	}
	return note
}

// add plans a draft that is ready.
func (p *plan) add(d *matter.Draft, err error) {
	p.steps, p.failed = append(p.steps, matter.PlannedStep{Draft: d}), errors.Join(p.failed, err)
}

// guardWaiver runs in the writer because an entry does not change the version of its case, so two forms can be planned on one.
func guardWaiver(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Open[domain.InCustomName] != agreements.EntryWaiver {
		return
	}
	switch b := agreements.BalanceOf(d.Def, r); {
	case whole(d.Values.Open[domain.CustomPath("amount")]) > b.Owed():
		refuseExcess(&b, "amount", wrong)
	case whole(d.Values.Open[domain.CustomPath("number")]) <= b.LastWaiver:
		wrong.Add("step", "waived_meanwhile", "刚有人登记了一笔放弃，请核对后再试", "Another waiver was just recorded. Check, and try again.")
	}
}

func (s *service) showWaivers(v *view.Viewer, b *agreements.Balance) (out []api.Waiver, err error) {
	if len(b.Waivers) == 0 {
		return nil, nil
	}
	written, err := s.waivers.Read(s.app.Records.Show(v, b.Record))
	reasons := map[int64]string{}
	for _, w := range written {
		reasons[w.Value.Number] = w.Value.Reason
	}
	for _, w := range b.Waivers {
		out = append(out, api.Waiver{Number: w.Number, Day: w.Day, Amount: w.Amount, Reason: reasons[w.Number], Earlier: w.Round != b.Round})
	}
	return out, err
}

package mediation_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

const today = "2026-03-02"

func damages(yuan int) values {
	return values{terms: fmt.Sprintf("赔偿%d元。", yuan), "performance_kind": "dated", "perform_by": "2026-03-20", "agreed_amount": 100 * yuan}
}

// signs returns a new case with a signed agreement.
func signs(b *apptest.Box, agreement values) *dispute {
	d := register(b).accept()
	return d.send("recordMediationSession", with(d.meeting("0", "agreed"), agreement), confirmed).take("agree_written", signed)
}

func (d *dispute) corrects(agreement values) *dispute {
	d.T.Helper()
	return d.send("draftMediationAgreement", agreement, nil).send("decideMediationCorrection", nil, values{"signed": true})
}

func performing(rest string) matter.Input {
	in := matter.Input{Fields: values{"performed_on": today}}
	if rest != "" {
		in.Inputs, in.Note = values{"rest": rest}, "申请人来电话说的"
	}
	return in
}

func voidProof(item int) matter.Input {
	return matter.Input{Inputs: values{"document": "performance_proof", "item": item}, Note: "记错了"}
}

func (d *dispute) waives(who string, inputs values) error {
	var page api.Record
	err := d.Try(who, "recordMediationWaiver", "id="+d.id.String(), api.StepInput{Inputs: inputs, Note: "申请人当面说的"}, &page)
	if err == nil {
		d.page = page
	}
	return err
}

func (d *dispute) reload() *dispute {
	d.T.Helper()
	page, err := d.View(d.People["mediator"], d.id)
	fixture.Must(d.T, err)
	d.page = page
	return d
}

// sums are those of a page, in yuan.
type sums struct {
	total, paid, waived, owed, overpaid int64
	performed                           bool
}

func (d *dispute) shows(want sums) *dispute {
	d.T.Helper()
	s := d.page.Settlement
	if got := (sums{s.Total / 100, s.Paid / 100, s.Waived / 100, s.Owed / 100, s.Overpaid / 100, s.Performed}); got != want {
		d.T.Fatalf("the page shows %+v, want %+v", got, want)
	}
	if title := d.page.StateTitle; d.MustRecord(d.id).State == "performed" && (title == "已履行") != want.performed {
		d.T.Fatalf("the case reads %s with %+v", title, want)
	}
	return d
}

func (d *dispute) action(step string) api.Action {
	if at := slices.IndexFunc(d.page.Actions, func(a api.Action) bool { return a.Step == step }); at >= 0 {
		return d.page.Actions[at]
	}
	return api.Action{}
}

// shortfall returns what somebody's inbox says of the case's money.
func (d *dispute) shortfall(who string) string {
	for _, group := range apptest.Call[inbox.Inbox](d.Box, who, "getInbox", "", nil).Groups {
		for _, row := range group.Rows {
			if row.Key == "shortfall/"+d.id.String() {
				return row.Progress
			}
		}
	}
	return ""
}

func TestPerformanceAsksAboutTheRest(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for name, agreement := range map[string]values{"one deadline": damages(800), "instalments": repayment(800)} {
		d := signs(b, agreement).pays(0, 300)
		asks := func(k api.Ask) bool {
			return k.Key == "rest" && k.Required && k.Value == nil && strings.Contains(k.Title.ZH, "500")
		}
		if a := d.action("perform"); !a.Allowed || !slices.ContainsFunc(a.Asks, asks) {
			t.Errorf("%s: the action is %+v", name, a)
		}
		d.refusesStep("rest: rest_open", "perform", performing(""))
		d.refusesStep("rest: rest_open", "perform", performing("forgotten"))
		d.refusesStep("note: required", "perform", matter.Input{Fields: values{"performed_on": today}, Inputs: values{"rest": "waived"}})
		d.refuses("rest", "closeMediation", visit, values{"archive": true})
		d.refuses("rest", "closeMediation", values{"documents/follow_up/0/result": "performed", "documents/follow_up/0/content": "好。"}, nil)
		d.take("perform", performing("waived")).shows(sums{total: 800, paid: 300, waived: 500, performed: true})
		if w := d.page.Settlement.Waivers; len(w) != 1 || w[0].Reason != "申请人来电话说的" || w[0].Day != today {
			t.Errorf("%s: the waivers are %+v", name, w)
		}
		if d.send("draftMediationAgreement", damages(600), nil); !strings.Contains(d.page.Settlement.DraftWarning, "放弃的 500 元") {
			t.Errorf("%s: a correction below what is paid and waived warns: %q", name, d.page.Settlement.DraftWarning)
		}

		d = signs(b, agreement).pays(0, 300).send("closeMediation", visit, values{"archive": true, "rest": "paid"})
		d.shows(sums{total: 800, paid: 800, performed: true}).prints("performance_proof.1", "500.00")
	}
	b.Hire("justice", domain.RoleJusticeOfficer, fixture.Fengqiao)
	_, err := b.Step(t.Context(), b.People["justice"], signs(b, damages(800)).id, "amend", "", typo(values{"performed_on": today}))
	if !fixture.RefusedAs(err, "performed_on: rest_open") {
		t.Errorf("an amendment marks an unpaid case as performed: %v", err)
	}
	b.Verify()
}

func TestACorrectionReopensTheDebt(t *testing.T) {
	withLoan(t, func(t *testing.T, loan *dispute) {
		d := signs(loan.Box, damages(1900)).pays(0, 1900).take("perform", performing(""))
		d.corrects(with(damages(1900), values{terms: "赔偿1900元，并道歉。"})).shows(sums{total: 1900, paid: 1900, performed: true})
		d.send("draftMediationAgreement", damages(3800), nil).shows(sums{total: 1900, paid: 1900, performed: true})
		if warning := d.page.Settlement.DraftWarning; !strings.Contains(warning, "还欠 1900 元") {
			t.Errorf("the warning is %q", warning)
		}
		d.send("decideMediationCorrection", nil, values{"signed": true}).shows(sums{total: 3800, paid: 1900, owed: 1900})
		d.expect("performing", "pay")
		d.counts(march, columns{"performed": 0, "amount": 33800})
		if row := d.shortfall("mediator"); !strings.Contains(row, "尚欠 1900 元") || !strings.Contains(d.exported(), "履行中") {
			t.Errorf("the inbox says %q, and the ledger %s", row, d.exported())
		}
		v := d.Views.For(d.People["mediator"])
		f, err := v.Read(d.id)
		fixture.Must(t, err)
		if row, err := v.Row(f); err != nil || row.Next.Step != "pay" {
			t.Errorf("the list proposes %+v: %v", row.Next, err)
		}
		d.refusesStep("step: reopened", "close", matter.Input{})
		d.refusesStep("rest: rest_open", "perform", performing(""))
		d.pays(1, 1900).expect("performing", "perform")
		d.refusesStep("performed_on: in_future", "perform", matter.Input{Fields: values{"performed_on": "2027-01-01"}})
		d.take("perform", performing("")).shows(sums{total: 3800, paid: 3800, performed: true}).counts(march, columns{"performed": 1})

		d.take("void", voidProof(1)).shows(sums{total: 3800, paid: 1900, owed: 1900})
		broken := values{"documents/follow_up/0/result": "breached", "documents/follow_up/0/content": "不肯再付。", "retention": "y10"}
		d.send("closeMediation", broken, values{"archive": true}).counts(march, columns{"performed": 0})
		if row := d.shortfall("mediator"); row != "" {
			t.Errorf("a broken agreement in the archive is listed: %s", row)
		}
	})
}

func TestACorrectionShowsTheOverpayment(t *testing.T) {
	t.Parallel()
	d := signs(apptest.New(t), damages(12000)).pays(0, 6000).send("draftMediationAgreement", damages(1200), nil)
	if warning := d.page.Settlement.DraftWarning; !strings.Contains(warning, "多 4800 元") {
		t.Errorf("the warning is %q", warning)
	}
	d.send("decideMediationCorrection", nil, values{"signed": true}).shows(sums{total: 1200, paid: 6000, overpaid: 4800})
}

func TestCasesThatWereMarkedPerformedStaySo(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("justice", domain.RoleJusticeOfficer, fixture.Fengqiao)
	half, unrecorded := signs(b, damages(800)).pays(0, 400), signs(b, damages(500))
	for _, d := range []*dispute{half, unrecorded} {
		d.unguarded("perform", performing(""))
		if d.reload().shortfall("mediator") == "" || d.shortfall("justice") != "" {
			t.Error("an open case that falls short is not listed for its mediator alone")
		}
		d.send("closeMediation", values{"retention": "y10"}, values{"archive": true})
	}
	b.UpgradeWithout("shortfalls")
	half.shows(sums{total: 800, paid: 400, owed: 400, performed: true}).counts(march, columns{"performed": 2})
	unrecorded.shows(sums{total: 500, owed: 500, performed: true})
	if row := half.shortfall("mediator"); !strings.Contains(row, "还差 400 元") || unrecorded.shortfall("mediator") != "" {
		t.Errorf("the inbox says %q and %q", row, unrecorded.shortfall("mediator"))
	}
	fixture.Must(t, half.waives("mediator", values{"amount": 100_00}))
	b.Take("justice", b.MustRecord(half.id), "retrieve", matter.Input{Note: "补收条"})
	half.reload().pays(1, 300).shows(sums{total: 800, paid: 700, waived: 100, performed: true})
	if row := half.shortfall("mediator"); row != "" {
		t.Errorf("a settled case is listed: %s", row)
	}
}

func TestAWaiverBelongsToItsAgreement(t *testing.T) {
	t.Parallel()
	d := signs(apptest.New(t), repayment(30000))
	if err := d.waives("leader", values{"amount": 1}); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a leader waives: %v", err)
	}
	for code, inputs := range map[string]values{
		"amount: more_than_owed": {"amount": 30000_01}, "amount: required": {"amount": -1}, "void: unknown_waiver": {"void": 1},
	} {
		if err := d.waives("mediator", inputs); !fixture.RefusedAs(err, code) {
			t.Errorf("%v: %v, want %s", inputs, err, code)
		}
	}
	fixture.Must(t, d.waives("mediator", values{"amount": 5000_00}))
	d.owes(25000, 15000, "2026-04-01", 0)
	d.pays(0, 15000).owes(10000, 10000, "2026-05-01", 1)
	d.mediatesAgain().send("recordMediationSession", with(d.meeting("1", "agreed"), repayment(10000)), nil).take("agree_written", signed)
	if d.shows(sums{total: 10000, owed: 10000}); !d.page.Settlement.Waivers[0].Earlier {
		t.Error("the waiver is not shown as one of the earlier agreement")
	}
}

func TestASignedReportKeepsAReopenedCase(t *testing.T) {
	t.Parallel()
	d := signs(apptest.New(t), damages(1900)).take("perform", performing("paid"))
	d.Advance(35 * 24 * time.Hour)
	id, err := envelope.ParseRecordID(apptest.Call[api.Report](d.Box, "duty", "beginReport", "month="+march, nil).Record)
	fixture.Must(t, err)
	written := d.Take("duty", d.MustRecord(id), "write", matter.Input{Fields: values{"measures": "加强排查"}})
	apptest.Call[api.Report](d.Box, "leader", "signReport", "month="+march, api.ReportSign{Version: lookup.Version(written)})
	d.reload().corrects(damages(3800)).counts(march, columns{"performed": 1, "amount": 1900})
}

// books is the money of a case as a person would keep it, in yuan.
type books struct {
	total           int64
	proofs, waivers []int64 // 0 once void
	performed       bool
}

func (b *books) sums() (s sums) {
	for _, yuan := range b.proofs {
		s.paid += yuan
	}
	for _, yuan := range b.waivers {
		s.waived += yuan
	}
	s.total, s.performed = b.total, b.performed
	s.owed, s.overpaid = max(0, b.total-s.paid-s.waived), max(0, s.paid-b.total)
	return s
}

func TestMoneyAddsUpInAnyOrder(t *testing.T) {
	t.Parallel()
	for name, agreement := range map[string]func(int) values{"one deadline": damages, "instalments": repayment} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dice, box := scale.Rand(t), apptest.New(t)
			others := columns{} // what the earlier cases add to the report
			for range scale.Pick(4, 40) {
				d, b := signs(box, agreement(800)), &books{total: 800}
				for range 25 {
					t.Log(b.play(d, agreement, dice.IntN))
					want := b.sums()
					b.performed = b.performed && want.owed == 0
					want.performed = b.performed
					if listed := d.shows(want).shortfall("mediator") != ""; listed != (d.MustRecord(d.id).State == "performed" && !b.performed) {
						t.Fatalf("listed is %v with %+v", listed, want)
					}
					if s := d.page.Settlement; (s.NextAmount > 0) != (s.Owed > 0) || s.NextAmount > s.Owed {
						t.Fatalf("%d are due next, of %d", s.NextAmount, s.Owed)
					}
					d.counts(march, b.addedTo(others))
				}
				others = b.addedTo(others)
			}
			box.Verify()
		})
	}
}

func (b *books) addedTo(others columns) columns {
	all := columns{"amount": others["amount"] + b.total, "performed": others["performed"]}
	if b.performed {
		all["performed"]++
	}
	return all
}

// play makes one random move on the case and in the books, and says which. One that the books forbid must be refused.
func (b *books) play(d *dispute, agreement func(int) values, dice func(int) int) string {
	owed, yuan := b.sums().owed, int64(100*(1+dice(5)))
	judge := func(err error, allowed bool) bool {
		if _, refused := errors.AsType[*errs.InputError](err); allowed && err != nil || !allowed && !refused {
			d.T.Fatalf("%v, with %d yuan and %+v", err, yuan, b)
		}
		return allowed
	}
	switch move, item := dice(7), dice(len(b.proofs)+len(b.waivers)+1); {
	case move == 0 && item < len(b.proofs) && b.proofs[item] > 0:
		d.take("void", voidProof(item))
		b.proofs[item] = 0
		return fmt.Sprint("void proof ", item)
	case move == 1 && item < len(b.waivers):
		judge(d.waives("mediator", values{"void": item + 1}), b.waivers[item] > 0)
		b.waivers[item] = 0
		return fmt.Sprint("void waiver ", item+1)
	case move == 2:
		if judge(d.waives("mediator", values{"amount": 100 * yuan}), yuan <= owed) {
			b.waivers = append(b.waivers, yuan)
		}
		return fmt.Sprint("waive ", yuan)
	case move == 3:
		total, signs := 200*(1+dice(8)), dice(4) > 0
		d.send("draftMediationAgreement", agreement(total), nil).shows(b.sums())
		if d.send("decideMediationCorrection", nil, values{"signed": signs, "drop": !signs}); signs {
			b.total = int64(total)
		}
		return fmt.Sprint("correct to ", total, ", signed ", signs)
	case move == 4 && !b.performed:
		rest := []string{"", "paid", "waived"}[dice(3)]
		_, err := d.Step(d.T.Context(), d.People["mediator"], d.id, "perform", "", performing(rest))
		if b.performed = judge(err, owed == 0 || rest != ""); owed > 0 && rest == "paid" {
			b.proofs = append(b.proofs, owed)
		} else if owed > 0 && rest == "waived" {
			b.waivers = append(b.waivers, owed)
		}
		d.reload()
		return "perform " + rest
	}
	amount := fmt.Sprintf("documents/performance_proof/%d/amount", len(b.proofs))
	if judge(d.try("recordMediationPayment", values{amount: 100 * yuan}, nil), yuan <= owed) {
		b.proofs = append(b.proofs, yuan)
	}
	return fmt.Sprint("pay ", yuan)
}

package mediation_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const march, april = "2026-03", "2026-04"

type columns = map[string]int64

// counts checks the totals of a monthly report. The amount is in yuan.
func (d *dispute) counts(month string, want columns) {
	d.T.Helper()
	var got api.Report
	if err := d.Try("leader", "getReport", "month="+month, nil, &got); err != nil {
		d.T.Fatal(err)
	}
	for key, n := range want {
		if key == "amount" {
			n *= 100
		}
		at := slices.IndexFunc(got.Columns, func(c api.ReportColumn) bool { return c.Key == key })
		if has := *got.Places.Total.Figures[at]; has != n {
			d.T.Errorf("%s of %s is %d, want %d", key, month, has, n)
		}
	}
}

// exported returns the case's row in the list's workbook.
func (d *dispute) exported() (text string) {
	d.T.Helper()
	file := apptest.Call[route.File](d.Box, "leader", "exportList", "", values{"title": "台账", "ids": []string{d.page.ID}})
	table, err := sheet.Read(bytes.NewReader(file.Body), int64(len(file.Body)), sheet.Options{})
	fixture.Must(d.T, err)
	for row, err := range table.Rows() {
		fixture.Must(d.T, err)
		text += fmt.Sprint(row.Cells)
	}
	return text
}

func (d *dispute) after(days time.Duration) *dispute {
	d.Time.Add(days * 24 * time.Hour)
	return d
}

func (d *dispute) mediatesAgain() *dispute {
	d.T.Helper()
	return d.take("breach", matter.Input{Note: "未付"}).take("mediate_again", matter.Input{Note: "愿意再谈"})
}

// laterRepayment is one that can be signed in April.
func laterRepayment(yuan int) values {
	return with(repayment(yuan), values{"instalments/0/due_on": "2026-04-20"})
}

func signedOn(day string) matter.Input {
	return matter.Input{Fields: with(signed.Fields, values{"agreed_on": day})}
}

func (d *dispute) performanceDue() int64 {
	return d.page.Clocks[slices.IndexFunc(d.page.Clocks, func(c api.Clock) bool { return c.ID == "perform" })].DueAt
}

func TestADraftCountsOnceItIsSigned(t *testing.T) {
	withLoan(t, func(t *testing.T, d *dispute) {
		due := d.performanceDue()
		d.after(35).send("draftMediationAgreement",
			values{terms: "归还99000元。", "agreed_amount": 9900000, "performance_kind": "dated", "perform_by": "2026-12-01"}, nil)
		d.counts(march, columns{"amount": 30000})
		if f := d.page.Fields; d.performanceDue() != due || f["agreed_amount"].Text != "30000.00" || f["perform_by"].V != "2026-04-01" ||
			f["instalments/1/due_on"].V != "2026-05-01" || d.page.DraftFields["agreed_amount"].Text != "99000.00" {
			t.Errorf("the draft is in the case: %v, %+v", f, d.page.Clocks)
		}
		if ledger := d.exported(); !strings.Contains(ledger, "达成书面协议") || strings.Contains(ledger, "99000") {
			t.Errorf("the ledger has %s", ledger)
		}
		d.send("decideMediationCorrection", nil, values{"signed": true}).owes(99000, 99000, "2026-12-01", 0)
		d.counts(march, columns{"success": 1, "amount": 99000})
		d.counts(april, columns{"success": 0, "amount": 0})
		if d.performanceDue() <= due || d.page.DraftFields != nil {
			t.Errorf("the signed correction is not in force: %+v", d.page.Clocks)
		}
	})
}

func TestAnAmendedSumIsNotTheSumOnThePaper(t *testing.T) {
	withLoan(t, func(t *testing.T, d *dispute) {
		d.take("amend", typo(values{"agreed_amount": 900000})).counts(march, columns{"amount": 30000})
		if !d.page.Settlement.Altered || d.take("amend", typo(values{"agreed_amount": 3000000})).page.Settlement.Altered {
			t.Error("the page must say that the sum differs, and only while it does")
		}
	})
}

func TestAnOralSumCanBeCorrectedInTheArchive(t *testing.T) {
	withLoan(t, func(_ *testing.T, loan *dispute) {
		d := register(loan.Box).accept()
		said := values{terms: "赔偿500元。", "performance_kind": "immediate", "agreed_amount": 50000}
		d.send("recordMediationSession", with(d.meeting("0", "agreed"), said), values{"oral": true})
		d.send("closeMediation", visit, values{"archive": true, "rest": "paid"}).counts(march, columns{"amount": 30500})
		d.Hire("justice", domain.RoleJusticeOfficer, fixture.Fengqiao)
		d.Take("justice", d.MustRecord(d.id), matter.StepCorrect, typo(values{"agreed_amount": 60000}))
		d.counts(march, columns{"amount": 30600})
	})
}

func TestASecondAgreementAddsOnlyWhatIsNew(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ second, adds int }{
		"the rest": {15000, 0}, "less": {10000, 0}, "the whole again": {30000, 0}, "interest": {16000, 1000},
	} {
		t.Run(name, func(t *testing.T) {
			withLoan(t, func(t *testing.T, d *dispute) {
				d.goesToCourt().take("pay", matter.Input{Fields: values{"instalments/0/paid_on": "2026-03-02"}}).after(35).mediatesAgain()
				d.send("recordMediationSession", with(d.meeting("1", "agreed"), laterRepayment(c.second)), nil)
				if due := d.page.Fields["perform_by"].Text; due != "2026-04-20（未签字）" {
					t.Errorf("the draft's deadline reads %q", due)
				}
				d.counts(april, columns{"new": 1, "open": 1, "amount": 0})
				d.take("agree_written", signedOn("2026-04-06")).pays(0, 1000)
				d.counts(march, columns{"new": 1, "success": 1, "amount": 30000, "confirmed": 1, "open": 0})
				d.counts(april, columns{"carried": 0, "new": 1, "success": 1, "amount": int64(c.adds), "confirmed": 0, "open": 0})
			})
		})
	}
}

func TestALaterFailureLeavesTheAgreementInItsMonth(t *testing.T) {
	withLoan(t, func(t *testing.T, d *dispute) {
		d.after(35).mediatesAgain().send("recordMediationSession", with(d.meeting("1", "agreed"), laterRepayment(50000)), nil)
		d.take("fail", matter.Input{Fields: values{"end_reason": "unsigned", "remedies": []string{d.FirstCode("remedy")}}})
		d.counts(march, columns{"success": 1, "amount": 30000, "failed": 0, "diverted": 0, "open": 0})
		d.counts(april, columns{"new": 1, "success": 0, "amount": 0, "failed": 1, "diverted": 1})
		if sum := d.page.Fields["agreed_amount"].Text; sum != "30000.00" {
			t.Errorf("the page has the sum %s, which nobody signed", sum)
		}
	})
}

func TestAnAgreementCountsOnTheDayOfItsSignatures(t *testing.T) {
	withLoan(t, func(_ *testing.T, loan *dispute) {
		d := register(loan.after(20).Box).accept()
		d.send("recordMediationSession", with(d.meeting("0", "agreed"), repayment(2000)), confirmed)
		d.after(11).take("agree_written", signedOn("2026-03-31"))
		d.counts(march, columns{"success": 2, "amount": 32000, "open": 0})
		d.counts(april, columns{"carried": 0, "success": 0})
	})
}

func TestLaterWorkLeavesEarlierMonths(t *testing.T) {
	withLoan(t, func(_ *testing.T, loan *dispute) {
		d := register(loan.Box).accept().after(62)
		loan.pays(0, 30000).send("closeMediation", with(visit, values{"performed_on": "2026-05-03", "prevented_crime": true}),
			values{"close": true})
		d.take("parties", matter.Input{Fields: values{"parties/2/name": "孙后来", "parties/2/role": "respondent"}})
		d.Hire("justice", domain.RoleJusticeOfficer, fixture.Fengqiao)
		more := values{"clock": "mediate", "limit": "90d"}
		d.take("ask_extension", matter.Input{Inputs: with(more, values{"reason": d.FirstCode("extend_reason"), "both_agree": true})})
		d.Take("justice", d.MustRecord(d.id), "extend", matter.Input{Inputs: more})
		d.counts(march, columns{"parties": 4, "crime": 0, "prevented": 0})
		d.counts(april, columns{"overdue": 1})
		d.counts("2026-05", columns{"overdue": 0, "crime": 1, "prevented": 1})
	})
}

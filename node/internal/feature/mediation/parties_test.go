package mediation_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const creditCode = "91350100M000100Y43"

// workers makes party 1 a firm with an agent, and gives it n applicants, of whom parties 0, 2 and 3 are elected.
func (d *dispute) workers(n int, sums bool) values {
	v := with(d.acceptance(), values{"parties/1/name": "示例纺织有限公司", "parties/1/idcard": creditCode, "parties/1/agent": "孙代理"})
	for i := range n + 1 {
		if at := fmt.Sprintf("parties/%d/", i); i != 1 {
			v = with(v, values{at + "name": "周小" + string('一'+rune(i)), at + "role": "applicant", at + "consent": "given", at + "sex": "1",
				at + "idcard": "11010519491231002X", at + "phone": "13800000001", at + "address": "示例村1号", at + "representative": i < 4})
			if sums {
				v[at+"amount"] = 800000
			}
		}
	}
	return v
}

var signedByElected = with(signed.Fields, values{"parties/2/signed": true, "parties/3/signed": true, "authority_signed": true})

func (d *dispute) cannotSign(why, refusal string, fields values) {
	d.T.Helper()
	_, err := d.Step(d.T.Context(), d.People["mediator"], d.id, "agree_written", "", matter.Input{Fields: fields})
	if !fixture.RefusedAs(err, refusal) {
		d.T.Fatalf("the agreement stands although %s: %v", why, err)
	}
}

func TestRepresentativesSignForTheirGroup(t *testing.T) {
	t.Parallel()
	for _, n := range []int{20, 49} {
		d := register(apptest.New(t))
		d.send("acceptMediation", with(d.workers(n, true), values{"parties/1/legal_rep": "吴厂长"}), nil)
		d.refuses("agreed_amount", "recordMediationSession", with(d.agreement(), values{"agreed_amount": 800000}), confirmed)
		d.send("recordMediationSession", with(d.agreement(), values{"agreed_amount": n * 800000}), confirmed)
		all := d.prints("all", "<h1>授权委托书", "委托孙代理", "<h1>代表人推选书")
		if papers, electors := strings.Count(all, "<h1>"), strings.Count(all, "<span>推选人 "); papers != 7 || electors != n-3 {
			t.Errorf("%d workers sign %d papers, and %d of them elect", n, papers, electors)
		}
		d.cannotSign("the authority is unsigned", "authority_signed: condition_not_met",
			with(signedByElected, values{"authority_signed": false}))
		d.cannotSign("a representative has not signed", "parties/3/signed: condition_not_met",
			with(signedByElected, values{"parties/3/signed": false}))
		d.take("agree_written", matter.Input{Fields: signedByElected})
		paper := d.prints("agreement.0", "统一社会信用代码"+creditCode, "法定代表人（负责人）吴厂长", "申请人代表 周小一")
		if places, sums := strings.Count(paper, "<i></i>"), strings.Count(paper, "000.00 元</td>"); places != 5 || sums != n+1 {
			t.Errorf("the agreement of %d workers has %d places to sign and %d sums", n, places, sums)
		}
		d.send("recordMediationPayment", values{"documents/performance_proof/0/amount": 100000}, nil)
		d.prints("performance_proof.0", "本人签名或按指印", "周小一")
		d.Verify()
	}
}

func TestAnAuthorityCoversOnlyThoseWhomItNames(t *testing.T) {
	t.Parallel()
	d := register(apptest.New(t))
	d.send("acceptMediation", d.workers(6, false), nil).send("recordMediationSession", d.agreement(), confirmed)
	d.take("parties", matter.Input{Fields: values{"parties/5/name": "郑后来"}})
	d.cannotSign("a member was replaced", "authority_signed: outdated", signedByElected)
	d.send("draftMediationAgreement", values{"parties/6/represented": false}, nil)
	d.prints("authority", "推选人 郑后来", "以下共5人")
	if r := d.MustRecord(d.id); r.Filed("authority") != 1 || r.Filed("power_of_attorney") != 1 {
		t.Errorf("after the revision: %+v", r.Documents)
	}
	d.cannotSign("one who gave no authority has not signed", "parties/6/signed: condition_not_met", signedByElected)
	d.take("agree_written", matter.Input{Fields: with(signedByElected, values{"parties/6/signed": true})})
}

func TestACorrectionChangesSharesDuringPerformance(t *testing.T) {
	t.Parallel()
	d := register(apptest.New(t))
	d.send("acceptMediation", d.workers(6, true), nil)
	d.send("recordMediationSession", with(d.agreement(), values{"agreed_amount": 4800000}), confirmed)
	d.take("agree_written", matter.Input{Fields: signedByElected}).take("perform_part", matter.Input{})
	d.send("draftMediationAgreement", values{"parties/4/amount": 700000, "parties/5/amount": 900000}, nil)
	d.prints("agreement.0.2", "<td>7000.00 元")
	if strings.Contains(d.prints("agreement.0"), "7000.00") {
		t.Error("the signed agreement has the sums of the draft")
	}
}

func TestAtLevel3AGroupIsCountedAndEverybodySigns(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 3
	b := apptest.NewFrom(t, time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC), spec)
	for n, scale := range map[int]string{4: "", 5: "02", 20: "02"} {
		d := register(b)
		d.send("acceptMediation", d.workers(n, false), nil).send("recordMediationSession", d.agreement(), confirmed)
		paper := d.prints("agreement.0", "统一社会信用代码"+creditCode, "住所＿＿")
		if strings.Contains(paper, "推选书") || strings.Count(paper, "<i></i>") != n+2 {
			t.Errorf("somebody signs for others among %d workers", n)
		}
		if c, _ := report.CaseOf(d.MustRecord(d.id), 0); c.Scale != scale {
			t.Errorf("%d workers count as scale %q", n, c.Scale)
		}
	}
}

func TestTheExportKeepsItsColumnsInPlace(t *testing.T) {
	t.Parallel()
	head := func(level uint16) string {
		spec := fixture.Township()
		spec.Level = level
		table, err := apptest.NewFrom(t, time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC), spec).Export(t.Context(), "mediation")
		if err != nil {
			t.Fatal(err)
		}
		return strings.Trim(fmt.Sprint(table.Header), "[]")
	}
	before, now := head(3), head(4)
	if added, kept := strings.CutPrefix(now, before); !kept || !strings.Contains(added, "各人金额") {
		t.Errorf("the columns were\n%s\nand are\n%s", before, now)
	}
}

func TestAnAdviserReadsTheTermsWithoutNames(t *testing.T) {
	t.Parallel()
	d := register(apptest.New(t)).accept()
	d.send("recordMediationSession", with(d.agreement(), values{terms: "被申请人钱阿木向申请人赵水根付清。",
		"parties/1/kind": "company", "parties/1/legal_rep": "吴厂长"}), confirmed)
	d.take("consult", matter.Input{Inputs: values{"targets": []string{d.UserID("station")}}, Note: "请看条款"})
	paper, err := d.Paper(d.People["station"], d.id, "agreement.0")
	if err != nil || !strings.Contains(string(paper), "被申请人钱**向申请人赵**付清") || strings.Contains(string(paper), "吴厂长") {
		t.Errorf("%v %s", err, paper)
	}
}

package mediation_test

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

func TestTermsAgreeWithTheSumAndTheDayOfSigning(t *testing.T) {
	t.Parallel()
	const form = "recordMediationSession"
	d := register(apptest.New(t)).accept()
	pay := func(text string) values { return with(d.agreement(), values{terms: text, "agreed_amount": 800_00}) }
	d.refuses("agreed_sum", form, pay("补偿八千元。"), confirmed)
	d.refuses(terms, form, pay("乙于2025年3月20日前向甲支付800元。"), confirmed)
	d.refuses(terms, form, pay("乙于二〇二六年三月一日之前付清。"), confirmed)
	d.refuses("perform_by", form, with(pay("补偿800元。"), values{"perform_by": "2026-03-01"}), confirmed)
	d.send(form, pay("乙未按约于2025年5月1日前还款。2025年12月31日前的利息不再支付，乙于2026年3月2日前归还捌佰元。"), confirmed)
	d.take("amend", typo(values{"agreed_amount": 900_00})).refusesStep("agreed_amount: other_sum", "agree_written", signed)
	d.take("amend", typo(values{"agreed_amount": 800_00})).take("agree_written", signed)
	d.prints("agreement", "协议金额：800.00 元")

	d.refuses("agreed_sum", "draftMediationAgreement", values{"agreed_amount": 50000_00}, nil)
	const proof = "documents/performance_proof/0/"
	d.refuses(proof+"performed_on", "recordMediationPayment", values{proof + "amount": 800_00, proof + "performed_on": "2026-03-01"}, nil)
	d.Time.Add(5 * 24 * time.Hour)
	d.send("draftMediationAgreement", values{terms: "乙于2026年3月2日前归还900元。", "agreed_amount": 900_00}, nil)
}

func TestTheMediatorSaysWhichSumIsAgreed(t *testing.T) {
	t.Parallel()
	const form = "draftMediationAgreement"
	d := signs(apptest.New(t), damages(800))
	reduced := with(damages(15000), values{terms: "被申请人原欠15000元，申请人自愿放弃3000元，被申请人实际支付12000元。"})
	d.refuses("agreed_sum", form, reduced, nil)
	d.refuses("agreed_amount", form, reduced, values{"agreed_sum": 12000_00})
	d.send(form, with(reduced, values{"agreed_amount": 12000_00}), values{"agreed_sum": 12000_00})

	monthly := with(damages(12000), values{terms: "分六个月付清，每月支付2000元；逾期支付违约金500元。"})
	d.refuses("agreed_sum", form, monthly, nil)
	d.send(form, monthly, values{"agreed_sum": 12000_00}).send("decideMediationCorrection", nil, values{"signed": true})
	d.shows(sums{total: 12000, owed: 12000}).prints("agreement", "应付总额为12000元", "协议金额：12000.00 元")
}

func TestTermsFollowACorrectedName(t *testing.T) {
	t.Parallel()
	const form, name = "draftMediationAgreement", "parties/1/name"
	d := signs(apptest.New(t), with(damages(800), values{terms: "被申请人钱阿木赔偿800元。"})).pays(0, 100)
	d.take("amend", typo(values{"parties/0/name": "赵水耕"}))
	d.refuses(terms, form, values{name: "钱阿牧"}, nil)
	d.refuses(terms, form, values{name: "钱阿", terms: "被申请人钱阿赔偿800元。钱阿木道歉。"}, nil)
	const facts = "documents/agreement/0/facts"
	d.refuses(facts, form, values{name: "钱阿牧", terms: "被申请人钱阿牧赔偿800元。", facts: "钱阿木家的牛吃了菜。"}, nil)
	d.send(form, values{name: "钱阿木根", terms: "被申请人钱阿木根（曾用名钱阿木）赔偿800元。"}, nil)
	d.send(form, values{name: "钱阿牧", terms: "被申请人钱阿牧赔偿800元。"}, nil).send("decideMediationCorrection", nil, values{"drop": true})
	stillSigned := d.page.Fields["parties/1/signed"].V == true
	d.send(form, values{terms: "被申请人钱阿木赔偿800元并道歉。"}, nil)
	if next := d.prints(d.page.Settlement.Draft, "赵水耕"); !stillSigned || strings.Contains(next, "钱阿木根") || strings.Contains(next, "钱阿牧") {
		t.Error("dropping the draft does not restore the party")
	}

	d.take("amend", typo(values{name: "钱阿牧"}))
	d.refuses(terms, "decideMediationCorrection", nil, values{"signed": true})
}

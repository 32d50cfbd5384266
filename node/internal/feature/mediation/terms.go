package mediation

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/dossier"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
	"github.com/fengqiao/fengqiao/search/fold"
)

const inputAgreedSum = "agreed_sum"

var (
	// dueInTerms matches a clause that sets a day for a payment. Its groups are the words before the day, and the day.
	dueInTerms = regexp.MustCompile(`([^,。;\n]*?)([\d〇○零一二三四五六七八九]{4}[年./-][\d一二三四五六七八九十]{1,2}[月./-][\d一二三四五六七八九十]{1,3}[日号]?)` +
		`[之以]?前[^,。;\n的所欠]*?(?:[付还偿交]|履行|结清)`)
	// ofThePast matches the words by which a clause tells what was due or done before the agreement.
	ofThePast = regexp.MustCompile(`[已曾]|未[按能在于]|[原本][应定约]`)
)

// checkTerms refuses terms that keep a party's former name, or set a day of payment before the agreement is signed.
func (p *plan) checkTerms(on string) {
	terms := p.text(pathTerms)
	names := values{}
	for _, party := range p.items("parties") {
		names[party+"name"] = p.text(party + "name")
	}
	former, err := p.namesInDraft(p.record)
	p.failed = errors.Join(p.failed, err)
	checkNames(pathTerms, terms, former, names, &p.wrong)
	checkNames(pathFacts, cmp.Or(p.text(pathFacts), p.text("facts")), former, names, &p.wrong)
	signing := cmp.Or(records.Text(p.given["documents/agreement/0/signed_on"]), on)
	if !status.AwaitsOutcome(p.record.State) { // A correction repeats the days that have passed since the agreement.
		signing = cmp.Or(p.record.Text("agreed_on"), signing)
	}
	for _, m := range dueInTerms.FindAllStringSubmatch(strings.Map(fold.Rune, terms), -1) {
		if due := dossier.Day(m[2], signing); due != "" && due < signing && !ofThePast.MatchString(m[1]) {
			p.wrong.Add(pathTerms, "too_early", "协议内容里的履行期限 "+due+" 早于签订日期 "+signing+"，请核对年份",
				"The terms set "+due+" for a payment, which is before the day of signing ("+signing+"). Check the year.")
			return
		}
	}
}

// checkSum has the mediator say which sum is to be paid, if the terms name any besides the agreed amount.
// Where they do not name that one, it returns a sentence for the paper that does.
func (p *plan) checkSum() (sentence string) {
	total, said := p.number("agreed_amount"), whole(p.input(inputAgreedSum))
	others, namesTotal := letters.OtherSums(p.text(pathTerms), total)
	switch sum, named := yuan(total), listSums(others); {
	case total == 0 || len(others) == 0:
	case said == 0:
		p.wrong.Add(inputAgreedSum, "which_sum", "协议金额是 "+sum+" 元，协议内容里另有 "+named+" 元。实际要付的一共是多少？",
			"The agreed amount is "+sum+" yuan, but the terms have other sums: "+named+". How much is to be paid in all?")
	case said != total:
		p.wrong.Add("agreed_amount", "other_sum", "实际要付 "+yuan(said)+" 元，协议金额请填这个数",
			yuan(said)+" yuan are to be paid, so enter that as the agreed amount.")
	case !namesTotal:
		return "应付总额为" + sum + "元。"
	}
	return ""
}

func listSums(fen []int64) string {
	var named []string
	for _, sum := range fen {
		named = append(named, yuan(sum))
	}
	return strings.Join(named, "、")
}

// namesInDraft returns the names that the parties had when the text of the agreement was last filed.
func (s *service) namesInDraft(r *domain.Record) (values, error) {
	for i, e := range slices.Backward(records.StandingSteps(r)) {
		if slices.Contains(e.Changed, pathTerms) {
			then := letters.RecordAt(r, i)
			return s.app.Records.Inspect(then).Values(domain.Expand(then, "parties/*/name")...)
		}
	}
	return nil, nil
}

// checkNames refuses a text of the agreement with a sentence that calls a party only by a former name.
func checkNames(at, text string, former, present values, wrong *errs.InputError) {
	for _, path := range matter.SortedKeys(former) {
		was, now := records.Text(former[path]), records.Text(present[path])
		if was == "" || now == "" || was == now {
			continue
		}
		for _, sentence := range strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune("。；;\n", c) }) {
			if hasName(sentence, was, present) && !hasName(sentence, now, former) {
				wrong.Add(at, "former_name", "当事人的姓名改过了，协议里还写着原来的，请一并改正",
					"A party's name was changed, but the agreement still has the former one. Correct it too.")
				return
			}
		}
	}
}

// hasName reports whether a sentence has a name other than within one of some others.
func hasName(sentence, name string, others values) bool {
	for _, other := range others {
		if other := records.Text(other); strings.Contains(other, name) {
			sentence = strings.ReplaceAll(sentence, other, "")
		}
	}
	return strings.Contains(sentence, name)
}

// checkSignedTerms checks sum and names again when the signatures are recorded, since they can be amended after the form.
// It computes nothing.
func (s *service) checkSignedTerms(_ context.Context, d *matter.Draft, r *domain.Record) (values, error) {
	signs := d.Step.ID == "agree_written" || marks.In(d.Values.Open) == marks.CorrectionSigned
	if d.Def.ID != records.KindMediation || r == nil || !signs || !agreements.Of(d.Def, r).Drafted {
		return nil, nil
	}
	texts, err := s.app.Records.Inspect(r).Values(pathTerms, pathManner)
	names, unread := s.app.Records.Inspect(r).Values(domain.Expand(r, "parties/*/name")...)
	former, unreadBefore := s.namesInDraft(r)
	if err := errors.Join(err, unread, unreadBefore); err != nil {
		return nil, err
	}
	var wrong errs.InputError
	terms, total := records.Text(texts[pathTerms]), matter.WithValues(r, d).Int("agreed_amount")
	checkNames(pathTerms, terms, former, names, &wrong)
	others, namesTotal := letters.OtherSums(terms+"\n"+records.Text(texts[pathManner]), total)
	if total > 0 && len(others) > 0 && !namesTotal {
		wrong.Add("agreed_amount", "other_sum",
			"协议金额是 "+yuan(total)+" 元，协议书写的是 "+listSums(others)+" 元。请修改协议书",
			"The agreed amount is "+yuan(total)+" yuan, but the agreement names "+listSums(others)+". Revise it.")
	}
	return nil, wrong.OrNil()
}

package mediation

import (
	"cmp"
	"context"
	"regexp"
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

var (
	// dueInTerms matches a clause that sets a day for a payment. Its groups are the words before the day, and the day.
	dueInTerms = regexp.MustCompile(`([^,。;\n]*?)([\d〇○零一二三四五六七八九]{4}[年./-][\d一二三四五六七八九十]{1,2}[月./-][\d一二三四五六七八九十]{1,3}[日号]?)` +
		`[之以]?前[^,。;\n的所欠]*?(?:[付还偿交]|履行|结清)`)
	// ofThePast matches the words by which a clause tells what was due or done before the agreement.
	ofThePast = regexp.MustCompile(`[已曾]|未[按能在于]|[原本][应定约]`)
)

// checkTerms refuses terms that name another sum than the agreed one, or a day of payment before the agreement is signed.
func (p *plan) checkTerms(on string) {
	terms := p.text(pathTerms)
	checkSum(terms, p.number("agreed_amount"), &p.wrong)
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

func checkSum(terms string, total int64, wrong *errs.InputError) {
	var named []string
	for _, fen := range letters.OtherSums(terms, total) {
		named = append(named, yuan(fen))
	}
	if len(named) > 0 {
		wrong.Add("agreed_amount", "other_sum",
			"协议金额是 "+yuan(total)+" 元，协议内容写的是 "+strings.Join(named, "、")+" 元。请改成一致，或者在协议内容里写明总额",
			"The agreed amount is "+yuan(total)+" yuan, but the terms name "+strings.Join(named, ", ")+
				". Correct one, or state the total in the terms.")
	}
}

// checkSignedSum checks the sum again when the signatures are recorded, since it can be amended after the form. It computes nothing.
func (s *service) checkSignedSum(_ context.Context, d *matter.Draft, r *domain.Record) (values, error) {
	signs := d.Step.ID == "agree_written" || marks.In(d.Values.Open) == marks.CorrectionSigned
	if d.Def.ID != records.KindMediation || r == nil || !signs || !agreements.Of(d.Def, r).Drafted {
		return nil, nil
	}
	stored, err := s.app.Records.Inspect(r).Values(pathTerms)
	var wrong errs.InputError
	checkSum(records.Text(stored[pathTerms]), matter.WithValues(r, d).Int("agreed_amount"), &wrong)
	return nil, cmp.Or(err, wrong.OrNil())
}

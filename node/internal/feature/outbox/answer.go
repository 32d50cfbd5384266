package outbox

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

const withheldAnswer = "此件限制知悉，办理结果请电话联系承办单位"

func (b *Outbox) reader() outward.Reader {
	return outward.NewReader(b.app, b.integrations.OtherSystems)
}

// answerTexts returns what a ticket's source is to be told now: the interim answer while the work goes on, and then the final one.
func (b *Outbox) answerTexts(ticket *domain.Record) ([]*outward.Text, error) {
	lead, err := b.integrations.Leading(ticket)
	if err != nil {
		return nil, err
	}
	if b.integrations.Done(lead) {
		return b.finalTexts(ticket)
	}
	if interim := outward.Interim(lead); interim != nil {
		return []*outward.Text{interim}, nil
	}
	return nil, nil
}

// finalTexts returns the answer to a ticket and to each demand that was split from it, or none while one of them is missing.
func (b *Outbox) finalTexts(ticket *domain.Record) (texts []*outward.Text, err error) {
	ids := append([]envelope.RecordID{ticket.ID}, records.Parts(ticket)...)
	for _, id := range ids {
		r, def, err := b.reader().Find(id)
		if r == nil {
			return nil, err
		}
		if r.Erased || r.Refused || r.Merged() && slices.Contains(ids, r.Parent) {
			continue
		}
		told, err := b.reader().Read(def, r)
		if err == nil && told.Final == nil && told.Done() && id == ticket.ID {
			told.Final, err = b.unmarkedResult(r)
		}
		if err != nil || told.Final == nil {
			return nil, err
		}
		texts = append(texts, told.Final)
	}
	return texts, nil
}

func (b *Outbox) unmarkedResult(r *domain.Record) (*outward.Text, error) {
	if r.Merged() && marks.AnswerOf(records.LastStep(r, string(domain.MergeInto))).State != "" {
		return nil, nil // The other matter may have ended before anybody followed it.
	}
	lead, err := b.integrations.Leading(r)
	if err != nil {
		return nil, err
	}
	def, known := b.app.Node.Policy().Definition(lead.Definition)
	if !known {
		return nil, errs.ErrUnknownKind
	}
	return outward.UnmarkedResult(def, lead), nil
}

// wordsOf joins the texts of an answer. One whose matter was restricted after it was written stays in the office.
// ready is false while the key of one has not reached this box.
func (b *Outbox) wordsOf(texts []*outward.Text, withheld bool) (answer integration.Text, ready bool, err error) {
	var all []integration.Text
	for _, text := range texts {
		words, err := outward.Release[released.System](b.reader(), text)
		def, _ := b.app.Node.Policy().Definition(text.Of.Definition) // The reader has found it.
		if text.Of.Erased || !text.Restricted && (withheld || released.Withheld(def, text.Of)) {
			words = released.Constant[released.System](withheldAnswer)
		}
		if err != nil || words.IsEmpty() && text.State != "" {
			return answer, false, err
		}
		all = append(all, words)
	}
	return released.Join("\n", slices.Compact(all)...), len(all) > 0, nil
}

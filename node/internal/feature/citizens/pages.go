package citizens

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// portalPage is what one number opens at the portal.
type portalPage struct {
	link   wire.Link
	answer wire.Answer
	until  int64 // Unix ms; 0 while the matter runs
}

func (p portalPage) seal(of *domain.Record) (wire.Sealed, error) {
	sealed, err := p.answer.Seal(p.link.Key, p.link.Number)
	return wire.Sealed{Number: p.link.Number, Answer: sealed, Until: p.until, Matter: of.ID.String()}, err
}

// sealedPages returns all that the portal shows of a record, each page under its own key.
func (b *Citizens) sealedPages(r *domain.Record) (out []wire.Sealed, err error) {
	if r.Erased {
		return nil, nil
	}
	for _, pagesOf := range []func(*domain.Record) ([]portalPage, error){b.receiptPage, b.replacedPages, b.questionPages} {
		pages, err := pagesOf(r)
		if err != nil {
			return nil, err
		}
		for _, page := range pages {
			sealed, err := page.seal(r)
			if err != nil {
				return nil, err
			}
			out = append(out, sealed)
		}
	}
	return out, nil
}

// receiptPage returns the progress of a matter and of those that were split from it, if it has a receipt.
func (b *Citizens) receiptPage(r *domain.Record) ([]portalPage, error) {
	secret, err := b.secretIn(r)
	number, key, ok := readSecret(secret)
	if err != nil || !ok {
		return nil, err
	}
	page := portalPage{link: wire.Link{Number: number, Key: key}}
	if page.answer, err = b.progressOf(r); err != nil {
		return nil, err
	}
	parts, err := b.splitOff(r)
	if err != nil {
		return nil, err
	}
	done, changed := page.answer.State == wire.StateDone, r.ChangedAt
	for _, part := range parts {
		answer, err := b.progressOf(part)
		if err != nil {
			return nil, err
		}
		page.answer.Parts = append(page.answer.Parts, answer)
		done, changed = done && answer.State == wire.StateDone, max(changed, part.ChangedAt)
	}
	if done {
		page.until = changed + keptFor.Milliseconds()
	}
	page.answer.NeedsWords, err = b.needsWords(r)
	return []portalPage{page}, err
}

func (b *Citizens) progressOf(r *domain.Record) (wire.Answer, error) {
	answer, err := b.answerOf(r)
	answer.Files = sentFiles(r)
	return answer, err
}

// sentFiles counts the pictures that a matter got through the portal. It is 0 where the box attaches others too, or elsewhere.
func sentFiles(r *domain.Record) (n int) {
	if r.Merged() || len(r.Children) > 0 || r.Has("external_number") || r.Text("source") == records.SourceSensor {
		return 0
	}
	for _, file := range r.StoredFiles() {
		if slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Op == file.Op && e.Actor.Role == domain.RoleBox }) {
			n++
		}
	}
	return n
}

// replacedReceipt is a receipt that a matter had until a time.
type replacedReceipt struct {
	wire.Link
	at int64
}

// replacedReceipts reads the earlier receipts of a matter from its history.
func (b *Citizens) replacedReceipts(r *domain.Record) (all []replacedReceipt, err error) {
	for _, e := range r.Steps {
		for _, was := range e.WasSealed {
			if !givesReceipt(e) || was.Path != fieldReceipt || was.Part != seal.Full {
				continue
			}
			secret, err := b.app.Records.Carry(r, b.portal).Field(was)
			if err != nil && !ledger.Unreadable(err) {
				return nil, err
			}
			if number, key, ok := readSecret(secret); ok {
				all = append(all, replacedReceipt{wire.Link{Number: number, Key: key}, e.At})
			}
		}
	}
	return all, nil
}

// replacedPages overwrite what the earlier receipts showed.
func (b *Citizens) replacedPages(r *domain.Record) (pages []portalPage, err error) {
	replaced, err := b.replacedReceipts(r)
	for _, old := range replaced {
		answer := wire.Answer{Matter: r.ID.String(), State: wire.StateReplaced}
		pages = append(pages, portalPage{old.Link, answer, old.at + keptFor.Milliseconds()})
	}
	return pages, err
}

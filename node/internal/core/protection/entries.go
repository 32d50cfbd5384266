package protection

import (
	"cmp"
	"iter"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// What staff write stays whole. If it reads as an accusation, it is hidden whole from those whom it mentions.

// staffTexts yields the notes and the result of a matter, each with the entry that wrote it.
func staffTexts(r *domain.Record) iter.Seq2[envelope.SealedField, *domain.Entry] {
	return func(yield func(envelope.SealedField, *domain.Entry) bool) {
		for e := range r.Entries {
			if note := records.FullValue(e.Sealed, domain.InNote); note != nil && !IsReportedEntry(e) && !IsWording(r, e) && !yield(*note, e) {
				return
			}
		}
		if result, has := r.SealedAt("result", seal.Full); has {
			yield(result, cmp.Or(EntryWith(r, result), &r.Steps[0]))
		}
	}
}

// accusationIn returns the mentions in the words of an entry, or none if those do not read as an accusation.
func (b *Rules) accusationIn(r *domain.Record, e *domain.Entry, words string) (text, error) {
	t, err := b.textIn(r, words, e.At)
	if t.mentions = slices.DeleteFunc(t.mentions, func(m mention) bool { return m.form == unitName }); len(t.mentions) == 0 {
		return t, err
	}
	cues, err := b.lookup.CuesIn(r.Custodian, words)
	if !cues.AccuseSomebody() {
		t.mentions = nil
	}
	return t, err
}

// Accuses reports whether words that staff made of a matter read as an accusation of somebody.
func (b *Rules) Accuses(r *domain.Record, words string, account envelope.RecordID) (bool, error) {
	return b.accusationOf(r, &domain.Entry{At: r.CreatedAt}, words, account)
}

// accusationOf reports whether the words of an entry accuse somebody.
func (b *Rules) accusationOf(r *domain.Record, e *domain.Entry, words string, account envelope.RecordID) (bool, error) {
	if b.ledger.Kinds.Embedded.Unscreened(r.Definition.ID) != "" {
		return false, nil
	}
	if t, err := b.textIn(r, words, e.At); err != nil || t.speaksOf(account) == nobody { // That is far quicker to find than a cue.
		return false, err
	}
	t, err := b.accusationIn(r, e, words)
	return len(t.mentions) > 0, err
}

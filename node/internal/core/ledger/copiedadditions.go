package ledger

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// What the reporter of a duplicate adds is copied to the matter that people work on, and sealed under that matter's key.
// Erasing the duplicate cannot destroy that key, so the box no longer gives out the copy.

const erasedAddition = "（已随该件清除）"

// withoutErasedAddition returns a note of a record, without its words if they were copied from a duplicate that is erased.
func (b *Ledger) withoutErasedAddition(r *domain.Record, note string) (string, error) {
	number, words, isCopy := marks.CutCopiedAddition(note)
	if !isCopy {
		return note, nil
	}
	hits, err := b.Store.Index(records.KeyOf("n", records.FoldNumber(number)))
	if err != nil {
		return "", err
	}
	for _, hit := range hits {
		from, err := b.bareRecord(hit.ID)
		if err != nil {
			return "", err
		}
		if takesCopiesAlong(from, r) {
			return note[:len(note)-len(words)] + erasedAddition, nil
		}
	}
	return note, nil
}

// takesCopiesAlong is false for the matter that from was converted into: the copies belong to that file, which is kept or erased whole.
func takesCopiesAlong(from, holder *domain.Record) bool {
	successor, _ := records.AnySuccessor(from)
	return from.Erased && successor != holder.ID
}

// HidesAdditions reports whether a record has copies of what was added to an erased one.
func (b *Ledger) HidesAdditions(holder, erased *domain.Record) (bool, error) {
	var notes []string
	for _, e := range holder.Appended {
		if sealed := records.FullValue(e.Sealed, domain.InNote); sealed != nil && records.MayCopyAddition(e) {
			note, err := b.Open(holder, *sealed)
			if err != nil && !Unreadable(err) {
				return false, err
			}
			notes = append(notes, note)
		}
	}
	isCopy := func(note string) bool { return records.IsCopiedAddition(note, erased) }
	return takesCopiesAlong(erased, holder) && slices.ContainsFunc(notes, isCopy), nil
}

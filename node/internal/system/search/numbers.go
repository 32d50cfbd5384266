package search

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/search/fold"
)

// Every number that the box prints finds its record.

const (
	fieldReceipt = "receipt"
	kindHandoff  = "handoff"
)

// printedNumbers returns a record's number, its former ones and those of its papers.
func printedNumbers(r *domain.Record) []string {
	all := slices.Concat([]string{r.Number}, records.OtherNumbers(r), paperNumbers(r))
	return slices.DeleteFunc(all, func(n string) bool { return n == "" })
}

// paperNumbers returns the numbers of agreements, letters and the dossier. A step that numbers a paper has it in its input "alias".
func paperNumbers(r *domain.Record) (out []string) {
	known := append(records.OtherNumbers(r), r.Number, "")
	add := func(number string) {
		if !slices.Contains(known, number) && !slices.Contains(out, number) {
			out = append(out, number)
		}
	}
	for _, e := range records.AllEntries(r) {
		number, _ := e.Inputs["alias"].(string)
		add(number)
	}
	add(records.ShelfMark(r))
	return out
}

// receiptNumbers returns the numbers of a matter's receipt and of those that it replaced. The index holds only their keyed hashes.
func (v *viewer) receiptNumbers(r *domain.Record) (out []string, err error) {
	sealed := slices.Clone(r.Sealed)
	for _, e := range r.Steps {
		sealed = append(sealed, e.WasSealed...)
	}
	for _, s := range sealed {
		if s.Path != fieldReceipt || s.Part != seal.Full {
			continue
		}
		secret, err := v.Open(r, s)
		if err != nil && !ledger.Unreadable(err) {
			return nil, err
		}
		if at := slices.IndexFunc(strings.Fields(secret), wire.IsReceiptNumber); at >= 0 {
			out = append(out, domain.SoughtNumber(strings.Fields(secret)[at]))
		}
	}
	return out, nil
}

// numberForID returns the number of the matter that a hand-off's sheet names by the hand-off's id. Any other query stays as it is.
func (v *viewer) numberForID(query string) (string, error) {
	id, err := envelope.ParseRecordID(strings.TrimSpace(query))
	if err != nil {
		return query, nil
	}
	r, err := v.Box.Ledger.StoredRecord(id)
	if err == nil && r.Definition.ID == kindHandoff && len(r.Links) > 0 {
		f, failed := v.Read(r.Links[0].Record)
		if err = failed; err == nil && f.Sight >= domain.SightTeam {
			return cmp.Or(f.Record.Number, query), nil
		}
	}
	if errors.Is(err, errs.ErrNotFound) {
		err = nil
	}
	return query, err
}

// splitNumbers takes the ID cards and telephones out of a text, and also gives its other codes without their separators.
// A code that turns out to be a personal number is taken out too.
func splitNumbers(text string) (rest, codes string, personal []string) {
	rest, personal = domain.SplitNumbers(text)
	codes, divided := domain.SplitNumbers(strings.Join(fold.Codes(rest), betweenPassages))
	return rest, codes, append(personal, divided...)
}

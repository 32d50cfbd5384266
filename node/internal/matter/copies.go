package matter

import (
	"errors"
	"math"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Copy is one sort of thing that a matter gives rise to. Every feature that repeats a matter's
// content declares it in its Ability, and restricting and erasing walk the whole list. A copy
// that is composed from the matter whenever it is read needs only its name.
type Copy struct {
	Name string
	// Is picks the copies among the records made from a matter. Their text is hidden from whoever
	// may not read the restricted matter, and they are erased with it.
	Is func(*domain.Record) bool
	// Reads reports whether somebody needs the text of such a record even so.
	Reads func(policy.Caller, *domain.Record) bool
	// Outside says what of a restricted or erased matter lies beyond the box's reach.
	Outside func(*domain.Record) ([]domain.Text, error)
}

// Copies returns the list of everything that matters give rise to.
func Copies(b *Matters) (all []Copy) {
	for _, a := range b.Abilities {
		all = append(all, a.Copies...)
	}
	return all
}

// CopyOf returns the sort of copy that a record is and its matter, or nil if it is no copy.
func CopyOf(b *Matters, r *domain.Record) (*Copy, envelope.RecordID) {
	origin, relation := records.Origin(r)
	if relation == "" {
		return nil, origin
	}
	for _, c := range Copies(b) {
		if c.Is != nil && c.Is(r) {
			return &c, origin
		}
	}
	return nil, origin
}

// originIndex finds the records that were made from another.
var originIndex = ledger.Lists{Part: "origins", Version: 2, Feeds: func(r *domain.Record) bool { return len(r.Links) > 0 },
	Of: func(d *ledger.Deriver, _ *policy.Policy, _ string) {
		if origin, relation := records.Origin(d.R); relation != "" {
			d.Key(MadeFromKey(origin), d.R.CreatedAt)
		}
	}}

// MadeFromKey is the index prefix of the records made from one, the oldest first.
func MadeFromKey(origin envelope.RecordID) []byte { return records.KeyOf("from", origin.String()) }

// EachMadeFrom visits the records that were made from one, the oldest first.
func EachMadeFrom(b *Matters, origin envelope.RecordID, visit func(*domain.Record) error) error {
	if err := b.Listed(); err != nil {
		return err
	}
	return b.EachBetween(MadeFromKey(origin), 0, math.MaxInt64, visit)
}

// eraseCopies drafts the erasure of the copies of a matter that this box may write.
func (b *Matters) eraseCopies(c policy.Caller, id envelope.RecordID, in Input) (drafts []*Draft, err error) {
	err = EachMadeFrom(b, id, func(r *domain.Record) error {
		if sort, _ := CopyOf(b, r); sort == nil || r.Erased || r.Merged() || !b.Sits(r.Custodian) {
			return nil
		}
		d, err := b.DraftStep(c, r.ID, string(domain.Erase), "", in)
		if errors.Is(err, errs.ErrForbidden) || errors.Is(err, errs.ErrNotFound) {
			return nil // CopiesOutside names it
		}
		if err == nil {
			d.isCopy, drafts = true, append(drafts, d)
		}
		return err
	})
	return drafts, err
}

// CopiesOutside says what of a restricted or erased matter the box could not take back.
func CopiesOutside(b *Matters, r *domain.Record) (all []domain.Text, err error) {
	for _, c := range Copies(b) {
		if c.Outside == nil {
			continue
		}
		some, err := c.Outside(r)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	if !r.Erased {
		return all, nil
	}
	p := b.Policy.Load()
	err = EachMadeFrom(b, r.ID, func(made *domain.Record) error {
		def, known := p.Definition(made.Definition)
		if sort, _ := CopyOf(b, made); known && sort != nil && !made.Erased {
			where := p.Name(made.Custodian)
			all = append(all, domain.Text{ZH: where + "的一份“" + def.Title.ZH + "”已不再显示，但还没有清除，请该单位另行清除",
				EN: "A copy (" + def.Title.EN + ") at " + where + " is hidden but not erased. Ask that office to erase it."})
		}
		return nil
	})
	return all, err
}

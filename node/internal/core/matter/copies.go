package matter

import (
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Copy declares a place to which a feature carries the text of matters. A copy inherits one way: its text is hidden from whoever
// may not read the restricted matter, and erasing the matter erases the copy or names it.
type Copy struct {
	// Kinds are those of the records that hold the text. Such a record names its matter when it is created, and is a copy as a whole.
	Kinds []string
	// Excerpts is set instead if such a record has a life of its own, and only some of its fields came from matters.
	// Holders then finds the records that have excerpts of a matter.
	Excerpts func(*domain.Record) ([]Excerpt, error)
	Holders  func(*domain.Record) ([]*domain.Record, error)
	// Outlasts is set if the excerpts stay readable when their matter is erased.
	Outlasts bool
	// Reads reports whether somebody needs a field of such a record even so. It is not asked for the accused.
	Reads func(c policy.Caller, r *domain.Record, path string) bool
	// Outside says what of a restricted or erased matter lies beyond the box's reach.
	Outside func(*domain.Record) ([]domain.Text, error)
}

// DeclareCopy adds a declaration. It is called before the box opens.
func (b *Matters) DeclareCopy(c Copy) { b.declaredCopies = append(b.declaredCopies, c) }

// Excerpt links fields of a record to the matter that they came from. Without paths it stands for all of the record's text.
type Excerpt struct {
	From  envelope.RecordID
	Paths []string
}

// heldAddition describes an addition that is kept apart from its matter. It has readers of its own, and hides only from the accused.
var heldAddition = Copy{Outlasts: true, Reads: func(policy.Caller, *domain.Record, string) bool { return true }}

// ExcerptsOf returns what a record has copied from matters, and the declaration for its kind.
func (b *Matters) ExcerptsOf(r *domain.Record) (Copy, []Excerpt, error) {
	origin, relation := records.Origin(r)
	if records.PassedOn(r) {
		return Copy{}, []Excerpt{{From: origin}}, nil
	}
	if relation == records.RelationAddition {
		return heldAddition, []Excerpt{{From: origin, Paths: []string{"reporter_name", "reporter_phone", "title", "content"}}}, nil
	}
	for i := range b.declaredCopies {
		switch c := &b.declaredCopies[i]; {
		case !slices.Contains(c.Kinds, r.Definition.ID):
		case c.Excerpts == nil && relation != "":
			return *c, []Excerpt{{From: origin}}, nil
		case c.Excerpts != nil:
			if excerpts, err := c.Excerpts(r); err != nil || len(excerpts) > 0 {
				return *c, excerpts, err
			}
		}
	}
	return Copy{}, nil, nil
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

// EachCopy visits the records that were made from one, the oldest first.
func (b *Matters) EachCopy(origin envelope.RecordID, visit func(*domain.Record) error) error {
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	return b.Ledger.EachBetween(MadeFromKey(origin), 0, math.MaxInt64, visit)
}

// madeCopies returns the copies that name a matter as their origin and are not erased. With whole, it leaves out mere excerpts.
func (b *Matters) madeCopies(id envelope.RecordID, whole bool) (copies []*domain.Record, err error) {
	err = b.EachCopy(id, func(r *domain.Record) error {
		_, excerpts, err := b.ExcerptsOf(r)
		if !r.Erased && slices.ContainsFunc(excerpts, func(e Excerpt) bool { return e.From == id && (!whole || e.Paths == nil) }) {
			copies = append(copies, r)
		}
		return err
	})
	return copies, err
}

// copiesOf returns all records that hold text of a matter and are not erased.
func (b *Matters) copiesOf(r *domain.Record) ([]*domain.Record, error) {
	copies, err := b.madeCopies(r.ID, false)
	for _, c := range b.declaredCopies {
		if c.Holders != nil && err == nil {
			var holders []*domain.Record
			holders, err = c.Holders(r)
			copies = append(copies, holders...)
		}
	}
	return slices.DeleteFunc(copies, func(held *domain.Record) bool { return held.Erased }), err
}

// eraseCopies drafts the erasure of the copies of a matter that this box may write. CopiesOutside names the others.
func (b *Matters) eraseCopies(c policy.Caller, id envelope.RecordID, in Input) (drafts []*Draft, err error) {
	copies, err := b.madeCopies(id, true)
	if err != nil {
		return nil, err
	}
	for _, r := range copies {
		if r.Merged() || !b.Ledger.HoldsSeat(r.Custodian) {
			continue
		}
		d, err := b.DraftStep(c, r.ID, string(domain.Erase), "", in)
		if errors.Is(err, errs.ErrForbidden) || errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		d.isCopy, drafts = true, append(drafts, d)
	}
	return drafts, nil
}

// CopiesOutside says what of a restricted or erased matter the box could not take back.
func (b *Matters) CopiesOutside(r *domain.Record) (all []domain.Text, err error) {
	relatives, err := b.Ledger.Relatives(r)
	if err != nil {
		return nil, err
	}
	concerned := []*domain.Record{r}
	if !r.Erased { // The restriction holds for the whole complaint.
		concerned = append(concerned, relatives...)
	}
	for _, c := range b.declaredCopies {
		for _, one := range concerned {
			if c.Outside == nil || one.Erased != r.Erased {
				continue
			}
			some, err := c.Outside(one)
			if err != nil {
				return nil, err
			}
			all = append(all, some...)
		}
	}
	if !r.Erased {
		return slices.Compact(all), nil
	}
	left, err := b.leftAfterErasure(r, relatives)
	return append(all, left...), err
}

// leftAfterErasure names the records that still hold words of an erased matter. Each has a retention period of its own.
func (b *Matters) leftAfterErasure(r *domain.Record, relatives []*domain.Record) (all []domain.Text, err error) {
	p := b.Ledger.Policy.Load()
	name := func(other *domain.Record, zh, en string) {
		if def, known := p.Definition(other.Definition); known && !other.Erased {
			where := p.Name(other.Custodian)
			all = append(all, domain.Text{ZH: where + "的“" + strings.TrimSpace(def.Title.ZH+" "+other.Number) + "”" + zh,
				EN: strings.TrimSpace(def.Title.EN+" "+other.Number) + " at " + where + " " + en})
		}
	}
	for _, other := range relatives {
		hides, err := b.Ledger.HidesAdditions(other, r)
		if err != nil {
			return nil, err
		}
		if hides {
			name(other, "是同一件事，没有跟着清除。其中取自本件的补充文字已不再显示，随附的照片仍在，要到清除那一件时才销毁",
				"is the same complaint and was not erased. It no longer shows the additions that were copied from this matter, "+
					"but still has their pictures. Both are destroyed only when it is erased.")
		} else {
			name(other, "是同一件事，没有跟着清除；需要的请另行清除", "is the same complaint and was not erased. Erase it there if needed.")
		}
	}
	copies, err := b.copiesOf(r)
	for _, other := range copies {
		declared, _, failed := b.ExcerptsOf(other)
		if err = errors.Join(err, failed); declared.Outlasts {
			name(other, "与本件有关，没有跟着清除，请该单位再看一遍", "is about this matter and was not erased. Ask that office to read it again.")
		} else {
			name(other, "里取自本件的内容已不再显示，但还没有清除，请该单位另行清除",
				"holds text of this matter, which is hidden but not erased. Ask that office to erase it.")
		}
	}
	return all, err
}

package matter

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// A conversion copies files and additions to the successor, and an addition to a duplicate is copied to its lead. A copy does not
// name its original, so the two are matched by their content.

// carried is a file or a note that may be a copy, or have one.
type carried struct {
	*domain.Entry
	on    *domain.Record
	text  string // the note, or the name of the file
	words string // the same without what a copy says of its origin
}

func (c carried) byBox() bool { return c.Actor.Role == domain.RoleBox }

func (c carried) saysTheSame(o carried) bool {
	return c.Effect == o.Effect && c.words == o.words && c.Inputs["size"] == o.Inputs["size"]
}

// follows reports whether an entry is the copy or the original of one on another record.
func (c carried) follows(o carried) bool {
	isCopied := c.Effect == domain.Attach || c.on.Definition.ID != o.on.Definition.ID ||
		records.IsCopiedAddition(c.text, o.on) || records.IsCopiedAddition(o.text, c.on)
	return c.on.ID != o.on.ID && c.saysTheSame(o) && isCopied && (c.byBox() || o.byBox() && c.At <= o.At)
}

// withdrawCopies has the box withdraw the copies and the original of what was withdrawn anywhere in a record's complaint.
// It is a job, because a box that was cut off may make a copy after the withdrawal.
func (b *Matters) withdrawCopies(ctx context.Context, r *domain.Record) error {
	if !slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Effect == domain.WithdrawEntry || e.Actor.Role == domain.RoleBox && e.Withdrawable()
	}) {
		return nil
	}
	relatives, err := b.Ledger.Relatives(r)
	if err != nil || len(relatives) == 0 {
		return err
	}
	withdrawn, standing, err := b.carriedIn(append(relatives, r))
	if err != nil {
		return err
	}
	withdrawn = slices.DeleteFunc(withdrawn, func(w carried) bool { // What somebody has added again is meant to stand.
		return slices.ContainsFunc(standing, func(s carried) bool { return s.on == w.on && s.saysTheSame(w) && s.At > w.At })
	})
	for _, c := range standing {
		box := b.Ledger.OwnCaller()
		if b.Ledger.HoldsSeat(c.on.Custodian) {
			box = b.Ledger.SystemCaller(c.on.Custodian)
		} else if c.Op.Origin != b.Ledger.ID.Origin() { // The box that wrote it acts too, since the custodian may lack the other's keys.
			continue
		}
		if !slices.ContainsFunc(withdrawn, c.follows) {
			continue
		}
		in := Input{Inputs: map[string]any{"entries": []string{domain.OpText(c.Op)}}, Note: "同一件事的另一件里撤回了同样的内容"}
		if _, err := b.StepWith(ctx, box, c.on.ID, domain.StepWithdrawEntry, "", in, nil); err != nil {
			return err
		}
	}
	return nil
}

// carriedIn lists the files of some records and the notes that boxes added, as far as this box reads them.
// It decrypts nothing unless one of the records has a withdrawal.
func (b *Matters) carriedIn(all []*domain.Record) (withdrawn, standing []carried, err error) {
	if !slices.ContainsFunc(all, func(r *domain.Record) bool {
		return slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Effect == domain.WithdrawEntry })
	}) {
		return nil, nil, nil
	}
	for _, r := range all {
		for e := range r.Entries {
			c, path := carried{Entry: e, on: r}, domain.InNote
			if e.Effect == domain.Attach {
				path = domain.InName
			} else if !c.byBox() {
				continue
			}
			if c.text, err = b.textOrNone(r, records.FullValue(e.Written(), path)); err != nil {
				return nil, nil, err
			}
			c.words = c.text
			if _, words, isCopy := marks.CutCopiedAddition(c.text); isCopy {
				c.words = words
			}
			switch {
			case c.text == "" || r.Refused:
			case e.Withdrawn:
				withdrawn = append(withdrawn, c)
			case e.Withdrawable():
				standing = append(standing, c)
			}
		}
	}
	return withdrawn, standing, nil
}

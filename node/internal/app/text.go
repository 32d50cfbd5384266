package app

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Text reads the sealed values of one record. A feature gets it by saying what the values are for: Show, Carry, Inspect or Entry.
type Text struct {
	record *domain.Record
	open   func(*domain.Record, envelope.SealedField) (string, error)
	err    error
}

// Show is for text that a person is going to read. It checks their right, leaves an audit entry, and withholds what a page withholds.
func (r Records) Show(v *view.Viewer, record *domain.Record) Text {
	return Text{record, v.Open, v.NoteRead(record)}
}

// Destination is a place to which text may be carried. A feature gets one by declaring it, so that erasing knows every place.
type Destination struct{ declared bool }

// SameComplaint is the destination of text that stays within its complaint, all of whose records are protected together.
var SameComplaint = Destination{declared: true}

// Display is the destination of text on the large screen, which keeps nothing and leaves out what is restricted.
var Display = Destination{declared: true}

// Copies declares a place to which the feature carries text of matters, and how a copy there is linked to its matter.
func (r *Registry) Copies(c matter.Copy) Destination {
	r.core.Matters.DeclareCopy(c)
	return Destination{declared: len(c.Kinds) > 0 || c.Outside != nil}
}

var (
	errUndeclared = errors.New("app: text is carried to a place that was not declared")
	errCasework   = errors.New("app: a matter's text is read with Show or Carry")
)

// Carry is for text that goes into another record, or out of the box.
func (r Records) Carry(from *domain.Record, to Destination) Text {
	if !to.declared {
		return Text{err: errUndeclared}
	}
	return r.asBox(from)
}

// Inspect is for values that the box only compares or computes with. TestInspectingIsListed names every file that may call it.
func (r Records) Inspect(record *domain.Record) Text { return r.asBox(record) }

// Entry is for records that hold no complaint, such as settings, registers and notices. It refuses casework.
func (r Records) Entry(record *domain.Record) Text {
	if r.core.Ledger.Policy.Load().IsCasework(record.Definition.ID) {
		return Text{err: errCasework}
	}
	return r.asBox(record)
}

func (r Records) asBox(record *domain.Record) Text {
	return Text{record: record, open: r.core.For(r.core.Ledger.SystemCaller(record.Custodian)).Open}
}

// RetellsWithheld reports whether a record repeats text of a matter that is restricted or erased by now.
func (r Records) RetellsWithheld(record *domain.Record) (bool, error) {
	_, excerpts, err := r.core.Matters.ExcerptsOf(record)
	for _, excerpt := range excerpts {
		origin, err := r.Record(excerpt.From)
		if errors.Is(err, errs.ErrNotFound) {
			continue // The matter has not reached this box.
		}
		if err != nil {
			return false, err
		}
		if def, _ := r.core.Ledger.Policy.Load().Definition(origin.Definition); released.Withheld(def, origin) {
			return true, nil
		}
	}
	return false, err
}

// Watch is for a feature that keeps a record's text in memory. The function that it returns reports whether that text is outdated,
// because a matter from which it was taken has been restricted, opened again or erased. Call Watch before reading the text.
func (r Records) Watch(record *domain.Record) (outdated func() bool, err error) {
	_, excerpts, err := r.core.Matters.ExcerptsOf(record)
	if err != nil {
		return nil, err
	}
	type state struct{ found, restricted, erased bool }
	states := func() (all []state) {
		for _, excerpt := range excerpts {
			var s state
			if origin, err := r.Record(excerpt.From); err == nil { // Reading the text again reports a failure.
				def, known := r.core.Ledger.Policy.Load().Definition(origin.Definition)
				s = state{true, known && domain.Restricted(def, origin), origin.Erased}
			}
			all = append(all, s)
		}
		return all
	}
	before := states()
	return func() bool { return !slices.Equal(states(), before) }, nil
}

// Field returns the plain text of one sealed value.
func (t Text) Field(f envelope.SealedField) (string, error) {
	if t.err != nil {
		return "", t.err
	}
	return t.open(t.record, f)
}

// Values returns the named fields, open or sealed. It leaves out those that are empty, erased or not granted to this box.
func (t Text) Values(paths ...string) (map[string]any, error) {
	if t.err != nil {
		return nil, t.err
	}
	values := map[string]any{}
	for _, path := range paths {
		if value := t.record.Open[path]; value != nil {
			values[path] = value
		} else if f, sealed := t.record.SealedAt(path, seal.Full); sealed {
			text, err := t.Field(f)
			if err == nil {
				values[path] = text
			} else if !ledger.Unreadable(err) {
				return nil, err
			}
		}
	}
	return values, nil
}

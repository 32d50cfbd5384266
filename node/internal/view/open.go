package view

import (
	"errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
)

// Open decrypts a value for the viewer. Pages, papers and search all read through it, so that
// a withheld reporter and the copies of a restricted matter are hidden in each of them.
func (v *Viewer) Open(r *domain.Record, f envelope.SealedField) (string, error) {
	if instead, err := v.insteadOfCopy(r); instead != "" || err != nil {
		return instead, err
	}
	text, err := v.Box.Open(r, f)
	if err != nil || !v.Policy.WithholdsReporter(v.Caller, r) {
		return text, err
	}
	def, known := v.Policy.Definition(r.Definition)
	if !known {
		return "", errs.ErrUnknownKind
	}
	return lookup.WithoutReporter(v.Box.Lookup, def, r, f, text)
}

// withholds reports whether a field names a reporter whom the viewer may not learn.
func (v *Viewer) withholds(def *domain.Definition, r *domain.Record, path string) bool {
	return v.Policy.WithholdsReporter(v.Caller, r) && lookup.IdentifiesReporter(def, r, path)
}

// insteadOfCopy returns what stands for the text of a copy that the viewer may not read, else "".
func (v *Viewer) insteadOfCopy(r *domain.Record) (string, error) {
	sort, id := matter.CopyOf(v.Box.Matters, r)
	if sort == nil || v.Caller.User.IsZero() {
		return "", nil
	}
	origin, err := v.Box.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return "", nil // the matter has not reached this box
	}
	if err != nil {
		return "", err
	}
	if origin.Erased {
		return "", errs.ErrErased
	}
	def, known := v.Policy.Definition(origin.Definition)
	if !known || !domain.Restricted(def, origin) || domain.SightOf(v.Policy, v.Caller.Subject, def, origin) >= domain.SightText ||
		sort.Reads != nil && sort.Reads(v.Caller, r) {
		return "", nil
	}
	return v.Say("（限制知悉）", "(restricted)"), nil
}

// sawBefore reports whether the viewer could see a record until its last step restricted it.
// Their open pages then have to learn that it is gone.
func (v *Viewer) sawBefore(def *domain.Definition, r *domain.Record) bool {
	if len(r.Steps) < 2 || !domain.Restricted(def, r) {
		return false
	}
	before := r.Clone()
	for _, path := range r.Steps[len(r.Steps)-1].Changed {
		before.Open[path] = r.Steps[len(r.Steps)-1].Was[path]
	}
	return domain.SightOf(v.Policy, v.Caller.Subject, def, before) > domain.SightNone
}

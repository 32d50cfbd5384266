package view

import (
	"errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// WorkedOn returns the matter on which the work for r is done: r itself, or the one that took its place.
// It stops before a matter that is restricted or has not reached this box, so that r tells nothing of it.
func (v *Viewer) WorkedOn(def *domain.Definition, r *domain.Record) (*domain.Definition, *domain.Record, error) {
	r, err := status.WorkedOn(r, func(id envelope.RecordID) (*domain.Record, error) {
		next, err := v.Box.Ledger.Record(id)
		if errors.Is(err, errs.ErrNotFound) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		kind, known := v.Policy.Definition(next.Definition)
		if !known || domain.Restricted(kind, next) {
			return nil, nil
		}
		def = kind
		return next, nil
	})
	return def, r, err
}

// HolderName names the unit that has a matter.
func (v *Viewer) HolderName(def *domain.Definition, r *domain.Record) string {
	return v.Policy.Name(policy.Holder(v.Policy, def, r))
}

// UnitName names the unit that does or did the work for a matter, also where another matter took its place.
func (v *Viewer) UnitName(def *domain.Definition, r *domain.Record) (string, error) {
	def, r, err := v.WorkedOn(def, r)
	if err != nil {
		return "", err
	}
	if unit := status.Unit(def, r); unit == r.Holder && unit != "" {
		return v.HolderName(def, r), nil
	} else if unit != "" {
		return v.Policy.Name(unit), nil
	}
	return v.Policy.Name(r.Custodian), nil
}

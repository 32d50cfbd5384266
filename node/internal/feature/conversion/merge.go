package conversion

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// tellUnitOfMerge mentions the unit whose work a merge ends, which puts a row into its inbox. A unit that was sent to an
// emergency is not called off at all.
func (s *service) tellUnitOfMerge(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if r == nil || d.Step.Effect != domain.MergeInto || c.User.IsZero() {
		return nil, nil
	}
	parent, err := s.named(records.Text(d.Values.Open[domain.InRecord]))
	if err != nil || !records.CallsOff(r, parent) {
		return nil, err
	}
	unit := s.app.Node.Policy().Name(r.Holder)
	if records.IsEmergency(r) {
		return nil, errs.Wrong("record", "unit_under_way", unit+"正在处置这件特急，归并会把他们撤下。请把另一件并入本件，或先在另一件上请他们协办",
			unit+" is handling this emergency, and the merge would call them off. Merge the other way, or first ask them to help there.")
	}
	note, err := s.app.Commands.DraftStep(c, r.ID, records.StepNote, "", matter.Input{Note: "本件已并入另一件，" + unit + "不必再办。"})
	if err != nil {
		return nil, err
	}
	note.Open = map[string]any{domain.InTargets: []string{r.Holder}}
	return []*matter.Draft{note}, nil
}

package conversion

import (
	"errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/search/fold"
)

// The same complaint may come through two channels and become matters of two kinds. Merging one into the other
// makes the other its successor, as if it had been converted.

// chooseJoin takes the joining step in place of a merge into a matter of a kind that this one can be converted to.
func (s *service) chooseJoin(id envelope.RecordID, step string, in matter.Input) string {
	if step != string(domain.MergeInto) {
		return step
	}
	r, err := s.app.Records.Record(id)
	if err != nil {
		return step // The merge reports the error.
	}
	other, err := s.named(records.Text(in.Inputs["record"]))
	def, known := s.app.Node.Policy().Definition(r.Definition)
	if err != nil || !known || openingTo(def, other.Definition.ID) == nil {
		return step
	}
	return stepJoin
}

// named finds a record by its id or its whole number.
func (s *service) named(text string) (*domain.Record, error) {
	if id, err := envelope.ParseRecordID(text); err == nil {
		return s.app.Records.Record(id)
	}
	for _, number := range fold.NumberSpellings(text) {
		hits, err := s.app.Records.Index(records.KeyOf("n", records.FoldNumber(number)))
		if err != nil {
			return nil, err
		}
		if len(hits) > 0 {
			return s.app.Records.Record(hits[0].ID)
		}
	}
	return nil, errs.ErrNotFound
}

func (s *service) join(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	other, err := s.named(records.Text(d.Values.Open[domain.InRecord]))
	var def *domain.Definition
	if err == nil {
		other, def, err = s.app.Records.Visible(s.app.Node.Policy(), c.Subject, other.ID)
	}
	switch {
	case errors.Is(err, errs.ErrNotFound) || err == nil && openingTo(d.Def, def.ID) == nil:
		return nil, errs.Wrong("record", "unknown_record", "没有找到这一件，请填写另一件的编号", "There is no such matter. Give the number of another one.")
	case err != nil:
		return nil, err
	case !status.IsOpen(def, other) || other.Erased || domain.Accuses(def, other):
		return nil, errs.Wrong("record", "not_open", "那一件已经结束，或不能和其他事项一并办理",
			"That matter has ended, or cannot be handled together with another.")
	}
	switch live, err := s.liveAlongside(d.Def, r); {
	case err != nil:
		return nil, err
	case live != nil && (live.ID != other.ID || staysAtWork(r)):
		return nil, convertedAlready()
	}
	d.Values.Open[domain.InRecord] = other.ID.String()
	return s.tell(r, other, d.Def.Title.ZH+" "+r.Number+" 反映的是同一件事，本件的结果将一并答复给它")
}

// tell drafts a note on a successor, unless that cannot take one.
func (s *service) tell(source, successor *domain.Record, text string) ([]*matter.Draft, error) {
	if successor.Erased {
		return nil, nil
	}
	box := s.app.Commands.SystemCaller(source.Custodian)
	note, err := s.app.Commands.DraftStep(box, successor.ID, intake.StepSignal, "", matter.Input{Note: text})
	if err != nil {
		return nil, ignoreMissing(err) // An earlier version of its kind may lack the step.
	}
	return []*matter.Draft{note}, nil
}

func ignoreMissing(err error) error {
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	return err
}

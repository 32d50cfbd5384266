package conversion

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The step of a conversion takes a matter from its holder and stops its clocks. Where that would call somebody off, a note
// is written in its place, and the successor runs alongside the source.

const reasonTurnedAway = "conversion_refused"

// staysAtWork reports whether a conversion has to leave a matter as it is.
func staysAtWork(r *domain.Record) bool {
	return records.WithUnit(r) || records.IsEmergency(r) || slices.ContainsFunc(r.Assists, func(a domain.Assist) bool { return !a.Done })
}

// stays is staysAtWork, and also true for a report of danger that nobody has judged yet.
func (s *service) stays(c policy.Caller, r *domain.Record) (bool, error) {
	if staysAtWork(r) {
		return true, nil
	}
	return s.app.Intake.BecomesEmergency(c, r)
}

// handsOver reports whether a step gives a matter a successor.
func handsOver(step *domain.Step) bool { return step.Converts() || step.ID == stepJoin }

// plan drafts the actions that are written as ties.
func (s *service) plan(c policy.Caller, id envelope.RecordID, stepID string, in matter.Input) ([]*matter.Draft, error) {
	if c.User.IsZero() {
		return nil, nil
	}
	p := s.app.Node.Policy()
	r, def, err := s.app.Records.Visible(p, c.Subject, id)
	if err != nil {
		return nil, ignoreMissing(err) // The step reports it.
	}
	switch step, known := def.Step(stepID); {
	case !known && stepID == actionSplit:
		return s.split(c, def, r, in)
	case known && stepID == stepComeBack && r.State != domain.StateConverted:
		return s.takeBackAlongside(c, r, in)
	case known && handsOver(step) && matter.Offers(p, c, def, step, r):
		if stays, err := s.stays(c, r); err != nil || !stays {
			return nil, err
		}
		return s.convertAlongside(c, r, stepID, in)
	}
	return nil, nil
}

func (s *service) convertAlongside(c policy.Caller, r *domain.Record, stepID string, in matter.Input) ([]*matter.Draft, error) {
	d, err := s.app.Commands.DraftStep(c, r.ID, stepID, "", in)
	if err != nil {
		return nil, err
	}
	if !s.app.Node.HoldsSeat(r.Custodian) {
		return nil, errs.ErrForbidden
	}
	others, err := s.companions(c, d, r)
	if err != nil {
		return nil, err
	}
	successor, err := envelope.ParseRecordID(records.Text(d.Values.Open[domain.InRecord]))
	if err != nil {
		return nil, err
	}
	if stepID == stepJoin && len(others) > 0 {
		others[0].Open = marks.Tie(marks.SameAs, r.ID)
	}
	in.Note = "已" + d.Step.Title.ZH + "，本件照常办理。" + in.Note
	tie, err := s.tie(c, r, stepID, in, marks.Tie(marks.Alongside, successor))
	if err != nil {
		return nil, err
	}
	tie.Open[domain.InStep] = stepID
	tie.Open[domain.InRound] = int64(len(records.Ties(r, marks.Alongside))) // See guardDispatch.
	return append([]*matter.Draft{tie}, others...), nil
}

// tie drafts a step, which checks the caller's right and input, and makes a tie of it. Its note and its text for outsiders stay.
func (s *service) tie(c policy.Caller, r *domain.Record, stepID string, in matter.Input, tie map[string]any) (*matter.Draft, error) {
	d, err := s.app.Commands.DraftStep(c, r.ID, stepID, "", in)
	if err != nil {
		return nil, err
	}
	note, known := d.Def.Step(records.StepNote)
	if !known {
		return nil, errs.ErrState
	}
	marks.KeepAnswer(tie, d.Values.Open)
	d.Step, d.Open = note, tie
	return d, nil
}

// liveAlongside returns the successor that runs alongside a matter. It is nil if there is none, or if that turned the matter away.
func (s *service) liveAlongside(def *domain.Definition, r *domain.Record) (*domain.Record, error) {
	if _, found := records.Alongside(r); !found {
		return nil, nil
	}
	successor, kind, err := s.successorOf(r)
	if err != nil || successor.Erased {
		return nil, ignoreMissing(err)
	}
	if opening := openingTo(def, kind.ID); opening == nil || turnsAway(outcomeOf(opening, kind, successor)) {
		return nil, nil
	}
	return successor, nil
}

func turnsAway(outcome *domain.Outcome) bool { return outcome != nil && outcome.Step == stepComeBack }

// noteOutcome tells a source that stayed at work each new outcome of its successor. The successor's own words stay where they are,
// because a unit reads the source. Only the reason for giving it back is written for them.
func (s *service) noteOutcome(ctx context.Context, source, successor *domain.Record, kind *domain.Definition, o *domain.Outcome) error {
	id, _ := records.Alongside(source)
	const none = "none"
	told, now, text := none, none, kind.Title.ZH+"的结果已撤销，仍在办理。"
	for _, e := range records.Ties(source, marks.HasOutcome) {
		if _, other := marks.TieOf(e); other == id {
			told = records.Text(e.Inputs["quote"])
		}
	}
	if o != nil {
		now = o.States[0]
	}
	if now == told {
		return nil
	}
	var err error
	if o != nil {
		if text, err = s.wordsOf(o, kind, successor, true); err != nil {
			return err
		}
	}
	if turnsAway(o) { // The unit may have finished, trusting that the successor would do the rest.
		why, err := s.whyReturned(source, successor, kind)
		if err != nil {
			return err
		}
		text += why
		alarm := matter.Alarm{Reason: reasonTurnedAway, Level: 3, Record: source.ID, Target: source.Custodian, For: source.Custodian,
			Round: int64(len(records.Ties(source, marks.HasOutcome)))}
		if err := s.app.Intake.RaiseOnce(ctx, alarm); err != nil {
			return err
		}
	}
	tie := marks.Tie(marks.HasOutcome, id)
	tie[domain.InQuote] = now
	box := s.app.Commands.SystemCaller(source.Custodian)
	_, err = s.app.Commands.StepWith(ctx, box, source.ID, intake.StepSignal, "", matter.Input{Note: text}, tie)
	return err
}

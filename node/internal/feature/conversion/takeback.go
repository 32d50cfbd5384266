package conversion

import (
	"context"
	"errors"
	"slices"
	"sort"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// takeBack completes the step by which a person takes back a matter that waits for its successor.
func (s *service) takeBack(d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if len(d.Step.Start) > 0 {
		start, err := s.formerStart(d.Def, r, d.Step.Start[0])
		if err != nil {
			return nil, err
		}
		d.Values.Open[domain.InStart] = start
	}
	return s.release(d, r)
}

// takeBackAlongside ends a conversion that left its source at work. If there is none, the usual step refuses the request.
func (s *service) takeBackAlongside(c policy.Caller, r *domain.Record, in matter.Input) ([]*matter.Draft, error) {
	successor, found := records.Alongside(r)
	if !found || !s.app.Node.HoldsSeat(r.Custodian) {
		return nil, nil
	}
	tie, err := s.tie(c, r, stepComeBack, in, marks.Tie(marks.TakenBack, successor))
	if err != nil {
		return nil, err
	}
	others, err := s.release(tie, r)
	return append([]*matter.Draft{tie}, others...), err
}

// release drafts the notes that tell a successor that its source was taken back, and the matter that it was merged into.
func (s *service) release(d *matter.Draft, source *domain.Record) (drafts []*matter.Draft, err error) {
	id, _ := records.AnySuccessor(source)
	first, err := s.app.Records.Record(id)
	if err != nil {
		return nil, ignoreMissing(err)
	}
	successors, err := status.Follow(first, status.MergedInto, s.app.Records.Record)
	if ignoreMissing(err) != nil {
		return nil, err
	}
	for _, successor := range successors {
		text := "原件 " + source.Number + " 已由值班室收回自办，本件的结果不再答复给它。" + whyTakenBack(d, source, successor)
		notes, err := s.tell(source, successor, text)
		if err != nil {
			return nil, err
		}
		for _, note := range notes {
			note.Open = marks.Tie(marks.TakenBack, source.ID)
		}
		drafts = append(drafts, notes...)
	}
	return drafts, nil
}

// formerStart returns from when a clock has to count to end as it did before the conversion. A new round forgets extensions and
// pauses, so it starts that much later. A clock that was not running counts from the conversion.
func (s *service) formerStart(def *domain.Definition, r *domain.Record, clock string) (int64, error) {
	var converted int64
	for _, e := range records.StandingSteps(r) {
		if step, known := def.Step(e.Step); known && handsOver(step) {
			converted = e.At
		}
	}
	events := slices.DeleteFunc(slices.Clone(r.Clocks), func(e domain.ClockEvent) bool { return e.Clock != clock })
	if len(events) < 2 || events[len(events)-1].At != converted {
		return converted, nil
	}
	var failed error
	dueOf := func(events ...domain.ClockEvent) int64 {
		trial := *r
		trial.Clocks = events
		deadlines, err := s.app.Records.Deadlines(s.app.Node.Policy(), def, &trial)
		failed = errors.Join(failed, err)
		if at := slices.IndexFunc(deadlines, func(d policy.Deadline) bool { return d.Clock == clock }); at >= 0 {
			return deadlines[at].Due
		}
		return 0
	}
	rule, _ := def.Clock(clock)
	due, earliest := dueOf(events[:len(events)-1]...), converted
	for _, e := range events {
		if earliest = min(earliest, e.At); e.Since > 0 {
			earliest = min(earliest, e.Since)
		}
	}
	now, _ := s.app.Node.Now()
	later := sort.Search(int(now-earliest), func(ms int) bool {
		return dueOf(domain.ClockEvent{Clock: clock, Kind: domain.ClockStart, At: earliest + int64(ms),
			Profile: rule.Profile, Urgency: r.Text(rule.Urgency)}) >= due
	})
	return earliest + int64(later), failed
}

// untouched reports whether nobody has worked on a matter that a conversion opened, and nothing has been added to it from outside.
func untouched(r *domain.Record) bool {
	_, relation := records.Origin(r)
	moved := func(e domain.Entry) bool { return e.Effect != domain.Restate && e.Effect != domain.Renumber }
	added := func(e domain.Entry) bool {
		return !e.Actor.User.IsZero() && e.Effect != domain.Urge ||
			e.Effect == domain.Note && marks.Of(e) != marks.TakenBack && !cameWith(r, e)
	}
	return relation == records.RelationConvertedFrom && !r.Erased && !r.Refused &&
		!slices.ContainsFunc(r.Steps[1:], moved) && !slices.ContainsFunc(r.Appended, added)
}

// cameWith reports whether an entry was written together with its record: the operations since the creation are all on that record.
func cameWith(r *domain.Record, e domain.Entry) bool {
	first := r.Steps[0].Op
	before := slices.DeleteFunc(slices.Clone(r.Appended), func(o domain.Entry) bool {
		return o.Op.Compare(first) < 0 || o.Op.Compare(e.Op) > 0
	})
	return e.Op.Origin == first.Origin && e.Op.Seq == first.Seq+uint64(len(before))
}

// canTakeIn reports whether the box can merge a successor into its source. An accusation takes in nothing.
func (s *service) canTakeIn(source, successor *domain.Record) bool {
	def, known := s.app.Node.Policy().Definition(source.Definition)
	return known && status.IsOpen(def, source) && !source.Suspended && source.Custodian == successor.Custodian &&
		!domain.Accuses(def, source)
}

// retire ends a successor whose source was taken back, unless somebody has worked on it.
func (s *service) retire(ctx context.Context, r *domain.Record) error {
	source, _ := records.Origin(r)
	released := slices.ContainsFunc(records.Ties(r, marks.TakenBack), func(e *domain.Entry) bool {
		_, other := marks.TieOf(e)
		return other == source
	})
	if !released || !untouched(r) || !s.app.Node.HoldsSeat(r.Custodian) {
		return nil
	}
	needed := false // The step that took the source back may have lost a conflict.
	if err := s.eachSource(r, func(*domain.Record) error { needed = true; return nil }); err != nil || needed {
		return err
	}
	into, err := s.app.Records.Record(source)
	if err != nil || !s.canTakeIn(into, r) {
		return ignoreMissing(err) // Its handlers have the note, and end it themselves.
	}
	return s.app.Commands.Transact(ctx, func(t *matter.Turn) error { return t.Retire(r.ID, source) })
}

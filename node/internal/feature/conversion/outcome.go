package conversion

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const fieldResult = "result"

// follow gives a source the outcome of its successor, and the successor the files of its source.
func (s *service) follow(ctx context.Context, source *domain.Record) error {
	def, known := s.app.Node.Policy().Definition(source.Definition)
	if !known || source.Erased || source.Refused {
		return nil
	}
	successor, kind, err := s.successorOf(source)
	if err != nil || successor.Erased {
		return ignoreMissing(err) // It is handled again when the successor arrives.
	}
	opening := openingTo(def, kind.ID)
	if opening == nil {
		return nil
	}
	outcome, edition := outcomeOf(opening, kind, successor), editionOf(opening, successor)
	if !s.app.Node.HoldsSeat(source.Custodian) {
		if source.State != domain.StateConverted || len(answerOf(outcome, def, source, kind, successor)) == 0 {
			return nil
		}
		return s.grant(ctx, successor, source.Custodian, successor.LastA) // That tenant waits for the answer to close the source.
	}
	box := s.app.Commands.SystemCaller(source.Custodian)
	_, alongside := records.Alongside(source)
	switch {
	case alongside:
		err = s.noteOutcome(ctx, source, successor, kind, outcome)
	case outcome != nil && source.State == domain.StateConverted:
		var in matter.Input
		if in, err = s.inputOf(outcome, def, source, kind, successor); err == nil {
			_, err = s.app.Commands.StepWith(ctx, box, source.ID, outcome.Step, "", in, editionInput(edition))
		}
	case source.State == "closed" && (outcome == nil || max(edition, 0) != records.RoundOf(records.LastStep(source, outcome.Step))):
		step := stepUnsettle
		if _, has := def.Step(stepOverturned); has && edition >= 0 { // The source has had an answer that was true at the time.
			step = stepOverturned
		}
		_, err = s.app.Commands.Step(ctx, box, source.ID, step, "", matter.Input{})
	}
	if errors.As(err, new(*errs.Refusal)) && source.Offer != nil {
		err = nil // It is handled again when the offer has been answered.
	}
	if err != nil {
		return err
	}
	return s.copyFiles(ctx, def, source, successor)
}

// outcomeOf returns the present outcome of a successor. It is nil if there is none yet, or if the successor is at work again.
func outcomeOf(opening *domain.Opening, kind *domain.Definition, successor *domain.Record) *domain.Outcome {
	if back := handedBack(opening, successor); back != nil {
		return back
	}
	if successor.Definition.ID == records.KindPetition {
		return outcomeOfPetition(opening, successor)
	}
	for _, e := range slices.Backward(records.StandingSteps(successor)) {
		if outcome := outcomeIn(opening, e.To); outcome != nil || leadsToOutcome(opening, kind, e.To) {
			return outcome
		}
	}
	return nil
}

// outcomeIn returns a copy of the outcome that a state of the successor stands for, or nil.
func outcomeIn(opening *domain.Opening, state string) *domain.Outcome {
	if at := slices.IndexFunc(opening.Outcomes, func(o domain.Outcome) bool { return slices.Contains(o.States, state) }); at >= 0 {
		return new(opening.Outcomes[at])
	}
	return nil
}

// leadsToOutcome reports whether people can take a successor from a state straight to an outcome, so that it awaits one there.
func leadsToOutcome(opening *domain.Opening, kind *domain.Definition, state string) bool {
	return slices.ContainsFunc(kind.Steps, func(step domain.Step) bool {
		return slices.Contains(step.From, state) && outcomeIn(opening, step.To) != nil && !slices.Contains(step.Roles, domain.RoleBox)
	})
}

// editionOf returns a number that changes whenever a successor gives another answer. It is 0 for the first, and -1 before that.
func editionOf(opening *domain.Opening, successor *domain.Record) int64 {
	if successor.Definition.ID == records.KindPetition {
		if _, edition, found := answerInForce(successor); found {
			return edition
		}
		return int64(min(opinions(successor), 1) - 1)
	}
	edition := int64(-1)
	for _, e := range records.StandingSteps(successor) {
		if e.Effect == domain.Move && e.From != e.To && outcomeIn(opening, e.To) != nil {
			edition++
		}
	}
	return edition
}

// editionInput returns the input by which the step that closes a source remembers which answer it gave.
func editionInput(edition int64) map[string]any {
	if edition > 0 {
		return map[string]any{domain.InRound: edition}
	}
	return nil
}

var placeholder = regexp.MustCompile(`\{(\w+)\}`)

// withholds reports whether the texts of a successor stay out of its source, which more people may read.
func withholds(def *domain.Definition, source *domain.Record, kind *domain.Definition, successor *domain.Record) bool {
	return domain.Accuses(kind, successor) || domain.Restricted(kind, successor) && !domain.Restricted(def, source.Bare())
}

// answerOf returns the sealed values that an outcome takes from a successor to its source. The outcome may be nil.
func answerOf(
	outcome *domain.Outcome, def *domain.Definition, source *domain.Record, kind *domain.Definition, successor *domain.Record,
) (values []envelope.SealedField) {
	if outcome == nil || withholds(def, source, kind, successor) {
		return nil
	}
	for _, word := range placeholder.FindAllStringSubmatch(outcome.Text, -1) {
		if value, has := successor.SealedAt(word[1], seal.Full); has {
			values = append(values, value)
		}
	}
	return values
}

// inputOf fills in an outcome. It returns jobs.ErrNotYet until the key of the answer has reached this box.
func (s *service) inputOf(
	outcome *domain.Outcome, def *domain.Definition, source *domain.Record, kind *domain.Definition, successor *domain.Record,
) (in matter.Input, failed error) {
	if err := s.app.Records.RequireKeys(successor, answerOf(outcome, def, source, kind, successor)...); err != nil {
		if errors.As(err, new(*errs.InputError)) {
			return in, jobs.ErrNotYet
		}
		return in, err
	}
	text, failed := s.wordsOf(outcome, kind, successor, withholds(def, source, kind, successor))
	step, _ := def.Step(outcome.Step)
	if !step.Takes(fieldResult) {
		why, err := s.whyReturned(source, successor, kind)
		return matter.Input{Note: shorten(text+why, matter.MaxNote)}, errors.Join(failed, err)
	}
	result, _ := def.FieldAt(fieldResult)
	in.Fields = map[string]any{fieldResult: shorten(text, int(result.Max))}
	for _, field := range step.Fields { // Nothing of an earlier outcome stays.
		if field.Key != fieldResult && slices.Contains(records.LastStep(source, step.ID).Changed, field.Key) {
			in.Fields[field.Key] = nil
		}
	}
	for key, value := range outcome.Values {
		if in.Fields[key] = value; value == "true" || value == "false" {
			in.Fields[key] = value == "true"
		}
	}
	return in, failed
}

// wordsOf fills in the text of an outcome.
func (s *service) wordsOf(
	outcome *domain.Outcome, kind *domain.Definition, successor *domain.Record, withheld bool,
) (text string, failed error) {
	viewer := s.app.Views.For(policy.Caller{Lang: "zh"})
	text = placeholder.ReplaceAllStringFunc(outcome.Text, func(word string) string {
		key := strings.Trim(word, "{}")
		if field, has := kind.FieldAt(key); has && !field.Sealed() {
			return viewer.FieldText(kind, key, successor.Open[key])
		}
		values, err := s.app.Records.Carry(successor, app.SameComplaint).Values(key)
		if failed = errors.Join(failed, err); withheld || values[key] == nil {
			return "详情请联系承办单位。"
		}
		return records.Text(values[key])
	})
	return text, failed
}

// shorten cuts a text to a length, and says so.
func shorten(text string, most int) string {
	const mark = "……（未完，全文见书面答复）"
	runes := []rune(text)
	if len(runes) <= most {
		return text
	}
	return string(runes[:most-len([]rune(mark))]) + mark
}

// copyFiles attaches the files of a source to the matter that was opened for it, each once. That includes those
// which come later, such as a photo from a phone that had no signal.
func (s *service) copyFiles(ctx context.Context, def *domain.Definition, source, successor *domain.Record) error {
	id, _ := records.AnySuccessor(source)
	opened, err := s.app.Records.Record(id)
	if err != nil {
		return err
	}
	if origin, _ := records.Origin(opened); origin != source.ID || !status.IsOpen(def, source) {
		return nil
	}
	type copied struct {
		name string
		size int64
	}
	there, withdrawn := map[copied]int{}, map[copied]int{}
	for _, r := range slices.CompactFunc([]*domain.Record{opened, successor}, func(a, b *domain.Record) bool { return a.ID == b.ID }) {
		kind, _ := s.app.Node.Policy().Definition(r.Definition)
		for _, file := range r.Files {
			there[copied{s.app.Files.Name(kind, r, file), file.Size}]++
		}
		for _, file := range r.WithdrawnFiles {
			withdrawn[copied{s.app.Files.Name(kind, r, file), file.Size}]++
		}
	}
	for _, file := range source.WithdrawnFiles {
		withdrawn[copied{s.app.Files.Name(def, source, file), file.Size}]--
	}
	for key, n := range withdrawn { // A copy that was withdrawn before its original is not made again.
		there[key] += max(n, 0)
	}
	box := s.app.Commands.SystemCaller(source.Custodian)
	var waits error
	for _, file := range source.Files {
		name := s.app.Files.Name(def, source, file)
		if key := (copied{name, file.Size}); there[key] > 0 {
			there[key]--
			continue
		}
		if !s.app.Files.Has(file) {
			waits = jobs.ErrNotYet
			continue
		}
		body, err := s.app.Files.Open(s.app.Node.Policy(), source, file)
		if err != nil {
			return err
		}
		_, err = s.app.Files.Attach(ctx, box, successor.ID, files.Upload{Name: name, Media: file.Media, Body: body})
		if err = errors.Join(err, body.Close()); err != nil {
			return err
		}
	}
	return waits
}

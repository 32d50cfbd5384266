package matter

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// AnswerHook decides what a step tells outsiders. It leaves that text in the input, and returns a zero mark if there is nothing to record.
type AnswerHook func(p *policy.Policy, d *Draft, r *domain.Record, in *Input) (marks.AnswerMark, error)

// readWithAnswer reads the input of a step together with its text for outsiders. r is nil for a new record.
func (b *Matters) readWithAnswer(p *policy.Policy, d *Draft, r *domain.Record, in Input) error {
	if r == nil || b.StepHooks.Answer == nil {
		return b.ParseValues(p, d, in)
	}
	var rd Reader
	clean := func(text string) string {
		text, _ = rd.clean("answer", domain.Text{ZH: "答复", EN: "The answer"}, text, maxAnswer)
		return text
	}
	if in.Answer != nil {
		in.Answer = new(clean(*in.Answer))
	}
	if err := rd.wrong.OrNil(); err != nil {
		return err
	}
	mark, refused := b.StepHooks.Answer(p, d, r, &in)
	if err := cmp.Or(b.ParseValues(p, d, in), refused); err != nil || mark.State == "" {
		return err
	}
	mark.Set(d.Values.Open)
	if in.Answer != nil && *in.Answer != "" {
		d.Values.Text = append(d.Values.Text, TextValue{Path: marks.InAnswer, Value: *in.Answer})
	}
	return nil
}

// maxAnswer leaves room for a template around the longest field that a text is proposed from.
const maxAnswer = 2 * MaxNote

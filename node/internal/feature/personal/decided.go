package personal

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// decided is the stored form of a review: a JSON text that is spread over the inputs of the step.
type decided struct {
	DataDecisions
	More bool `json:"more,omitempty"`
}

var decidedInputs = []string{"decided", "decided_2", "decided_3", "decided_4", "decided_5"}

// longestInput is the limit of any text field.
const longestInput = 10_000

// input cuts the text between two decisions, where trimming a part changes nothing.
func (d decided) input() (matter.Input, error) {
	in := matter.Input{Inputs: map[string]any{}}
	rest, err := json.Marshal(d)
	if err != nil {
		return in, err
	}
	for _, key := range decidedInputs {
		if len(rest) <= longestInput {
			in.Inputs[key] = string(rest)
			return in, nil
		}
		cut := max(0, bytes.LastIndex(rest[:longestInput], []byte(`{"id"`)))
		in.Inputs[key], rest = string(rest[:cut]), rest[cut:]
	}
	return in, refusal("too_long", "理由合计太长，请写得简短些", "The reasons are too long together. Shorten them.")
}

// decisions returns the review that stands, and its step. Both are empty before the first review.
func (s *service) decisions(r *domain.Record) (out decided, step domain.Entry, err error) {
	for _, step := range slices.Backward(records.StandingSteps(r)) {
		var text []byte
		for _, key := range decidedInputs {
			at := slices.IndexFunc(step.Sealed, func(f envelope.SealedField) bool { return f.Path == "_"+key && f.Part == seal.Full })
			if at < 0 {
				break
			}
			part, err := s.app.Records.Inspect(r).Field(step.Sealed[at])
			if err != nil {
				return out, step, err
			}
			text = append(text, part...)
		}
		if text != nil {
			err = json.Unmarshal(text, &out)
			return out, step, err
		}
	}
	return out, step, nil
}

package matter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/catalog"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

const fieldContent = "content"

// TakeIn begins a matter that comes from outside. Nobody is at a form who could correct a
// value or restrict it: so what does not fit its field stands in the text, and the box
// restricts what the words ask for, which a person may lift.
func (b *Matters) TakeIn(
	ctx context.Context, c policy.Caller, id envelope.RecordID, kind, step string, fields, open map[string]any,
) (*domain.Record, error) {
	maps.DeleteFunc(fields, func(_ string, v any) bool { return v == "" })
	if err := protect(kind, fields); err != nil {
		return nil, err
	}
	r, err := b.CreateWith(ctx, c, id, kind, step, Input{Fields: fields}, open)
	var wrong *errs.InputError
	if errors.As(err, &wrong) {
		return b.CreateWith(ctx, c, id, kind, step, Input{Fields: setAside(fields, wrong)}, open)
	}
	return r, err
}

func protect(kind string, fields map[string]any) error {
	cues, err := catalog.Cues()
	for i := range cues {
		switch {
		case cues[i].Told(records.Text(fields[fieldContent])) == "":
			continue
		case kind == records.KindPetition && cues[i].Reason == "informer":
			fields["class"] = "accusation"
		default:
			fields[records.FieldRestricted] = cues[i].Reason
		}
		return nil
	}
	return err
}

// setAside takes the fields that were refused into the text, so that nothing is lost.
func setAside(fields map[string]any, wrong *errs.InputError) map[string]any {
	out := maps.Clone(fields)
	for _, w := range wrong.Fields {
		path := w.Path
		if _, given := out[path]; !given {
			path, _, _ = strings.Cut(path, "/")
		}
		if slices.Contains([]string{fieldContent, domain.FieldTitle}, path) {
			continue
		}
		if said, is := out[path].(string); is {
			out[fieldContent] = fmt.Sprintf("%s\n%s", out[fieldContent], said)
		}
		if path != "type" {
			delete(out, path)
		}
	}
	return out
}

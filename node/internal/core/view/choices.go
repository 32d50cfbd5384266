package view

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Choices returns the valid values of an input that is declared with api.Ask.Lookup.
func (v *Viewer) Choices(ctx context.Context, id envelope.RecordID, stepID, key string) (api.AskChoices, error) {
	out := api.AskChoices{Choices: []api.AskChoice{}}
	r, def, err := v.Box.Lookup.Visible(v.Policy, v.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	if stepID == records.ActionSplit { // The part is dispatched from the centre.
		part := *r
		part.Holder, part.State, part.Suspended, part.Offer = r.Custodian, "accepted", false, nil
		r, stepID = &part, "dispatch"
	}
	def, _, step, known := v.Policy.StepOn(def, r, stepID)
	switch {
	case !known:
		return out, errs.ErrNotFound
	case !policy.MayTake(v.Policy, v.Caller, def, step, r):
		return out, errs.ErrForbidden
	case !slices.ContainsFunc(fixedAsks(step), func(a api.Ask) bool { return a.Key == key && a.Lookup }):
		return out, errs.Wrong("input", "unknown_field", "这一步没有这样的选项", "The step has no such list of choices.")
	case key == "record":
		return v.otherRecords(ctx, def, step, r)
	}
	targets, err := v.Box.Matters.Destinations(v.Policy, v.Caller, def, step, r)
	for _, target := range slices.SortedFunc(slices.Values(targets), v.Policy.Compare) {
		out.Choices = append(out.Choices, api.AskChoice{Value: target, Title: v.TargetName(target)})
	}
	return out, err
}

// otherRecords lists open matters to link to or merge into. It names them by number and codes, which need no audit entry.
func (v *Viewer) otherRecords(ctx context.Context, def *domain.Definition, step *domain.Step, r *domain.Record) (api.AskChoices, error) {
	q := Query{Open: true}
	if step.Effect == domain.MergeInto {
		q.Kinds = []string{def.ID}
	}
	out := api.AskChoices{Choices: []api.AskChoice{}}
	open, err := v.Box.QueryAll(ctx, v.Caller, q, func(f lookup.Found) bool { return f.Record.ID != r.ID })
	if err != nil {
		return out, err
	}
	for _, f := range open {
		if out.More = len(out.Choices) == ledger.MaxPage; out.More {
			break
		}
		fits := true
		if step.Effect == domain.MergeInto {
			if fits, err = v.Box.Matters.CanMerge(v.Policy, v.Caller, r, f); err != nil {
				return out, err
			}
		}
		if fits {
			title := strings.TrimSpace(f.Record.Number + " " + v.Heading(f.Def, f.Record))
			out.Choices = append(out.Choices, api.AskChoice{Value: f.Record.ID.String(), Title: title})
		}
	}
	return out, nil
}

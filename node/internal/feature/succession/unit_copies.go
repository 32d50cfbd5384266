package succession

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// A notice or any other copy reaches people by their place in the tree, so they would lose it when they move to the successor.
// The box therefore copies it to the successor. Where it cannot, the people keep their place.

func hasCopy(r *domain.Record, unit string) bool {
	return slices.ContainsFunc(r.Copies, func(c domain.Copy) bool { return c.Target == unit })
}

// lacksCopy reports whether a closed unit has a copy of an open matter, and its successor has none.
// A restricted matter is left out, because a merger opens it to nobody.
func lacksCopy(p *policy.Policy, from string, f lookup.Found) bool {
	r := f.Record
	return hasCopy(r, from) && !hasCopy(r, policy.Successor(p, from)) && policy.IsMatter(f.Def) && status.IsOpen(f.Def, r) &&
		!domain.Restricted(f.Def, r)
}

// copying returns the box's copy to the successor, or nil if it cannot send one. The copy of a response would be a new report.
func (s *service) copying(p *policy.Policy, from string, f lookup.Found) mover {
	step, copies := f.Def.Step("copy")
	if !copies || domain.IsResponse(f.Def) || f.Record.Custodian != p.TenantOf(from) {
		return nil
	}
	return func(ctx context.Context, _ policy.Caller) error {
		in := matter.Input{Inputs: map[string]any{"targets": []string{policy.Successor(p, from)}},
			Note: policy.ClosedText(s.app.Node.Policy(), from).ZH}
		_, err := s.app.Commands.Step(ctx, s.app.Commands.SystemCaller(f.Record.Custodian), f.Record.ID, step.ID, "", in)
		return err
	}
}

// keepsPlaces reports whether a closed unit's people and grids must stay with it, because something reaches them only there:
// the tasks of a response that runs, or a copy that the box cannot pass on.
func (s *service) keepsPlaces(p *policy.Policy, from string) (bool, error) {
	responses, err := s.openRecords(p, p.TenantOf(from), domain.IsResponse)
	if err != nil {
		return false, err
	}
	keeps := slices.ContainsFunc(responses, func(f lookup.Found) bool {
		return slices.ContainsFunc(f.Record.Assists, func(a domain.Assist) bool { return a.Organisation == from })
	})
	err = s.eachFound(p, records.KeyOf("t", from), func(f lookup.Found) {
		keeps = keeps || lacksCopy(p, from, f) && s.copying(p, from, f) == nil
	})
	return keeps, err
}

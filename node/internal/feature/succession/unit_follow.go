package succession

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// followMergers registers what follows from a closed organisation. The consumer finishes a handover that a crash interrupted,
// and passes on whatever reaches a closed unit later.
func (s *service) followMergers(reg *app.Registry) {
	reg.Consumer(jobs.Consumer{Name: "succession.mergers", InTrial: true, Handle: s.followMerger, Scope: s.mergerScope, Rescan: s.eachMerger,
		Unchecked: true}) // Each move names the version that it read.
	reg.StepHook(app.StepHook{Companions: s.leaveSuccessor})
	reg.Inbox(s.closureInbox())
	reg.Health(s.closedTownship)
}

func closedUnits(p *policy.Policy) (codes []string) {
	for code, o := range p.ByCode {
		if o.Closed {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// mergers lists the closed organisations that have a successor and concern this box.
func (s *service) mergers(p *policy.Policy) []string {
	return slices.DeleteFunc(closedUnits(p), func(code string) bool {
		to := policy.Successor(p, code)
		return to == "" || !s.app.Node.HoldsSeat(p.TenantOf(code)) && !s.app.Node.HoldsSeat(p.TenantOf(to))
	})
}

func (s *service) mergerScope() (string, bool, error) {
	p := s.app.Node.Policy()
	all := s.mergers(p)
	waiting := slices.DeleteFunc(slices.Clone(all), func(code string) bool { return !policy.AwaitsRoles(p, code) })
	return fmt.Sprint(all, waiting, p.Box.Guests), len(all) > 0, nil
}

func (s *service) eachMerger(_ context.Context, visit func(envelope.RecordID) error) (err error) {
	p := s.app.Node.Policy()
	for _, code := range s.mergers(p) {
		err = errors.Join(err, visit(p.ByCode[code].Record))
	}
	return err
}

func (s *service) followMerger(ctx context.Context, changed *domain.Record) (failed error) {
	s.merging.Lock()
	defer s.merging.Unlock()
	p := s.app.Node.Policy()
	def, known := p.Definition(changed.Definition)
	if !known || !policy.IsMatter(def) && !isInventory(def) && def.ID != records.KindOrganisation {
		return nil
	}
	for _, from := range s.mergers(p) {
		switch {
		case def.ID == records.KindOrganisation && domain.Within(p, changed.Text("code"), from),
			domain.IsResponse(def) && !status.IsOpen(def, changed),
			hasCopy(changed, from) && hasOpenUnits(p, from):
			failed = errors.Join(failed, s.finishMerger(ctx, from))
		default:
			failed = errors.Join(failed, s.followRecord(ctx, p, from, changed.ID))
		}
	}
	return failed
}

// hasOpenUnits reports whether grids still wait below a closed village or station.
func hasOpenUnits(p *policy.Policy, from string) bool {
	return p.TenantOf(from) != from && slices.ContainsFunc(p.Within(from), func(code string) bool { return !policy.IsClosed(p, code) })
}

func (s *service) finishMerger(ctx context.Context, from string) (failed error) {
	p := s.app.Node.Policy()
	if p.TenantOf(from) != from {
		all, err := s.parcels(p, from)
		return errors.Join(err, moveByBox(ctx, all))
	}
	to := policy.Successor(p, from)
	open, failed := s.openRecords(p, to, isCasework)
	if s.app.Node.HoldsSeat(to) {
		failed = errors.Join(failed, s.continueVillages(ctx, from, to))
	}
	for _, f := range open {
		failed = errors.Join(failed, s.followRecord(ctx, p, from, f.Record.ID))
	}
	return failed
}

func (s *service) followRecord(ctx context.Context, p *policy.Policy, from string, id envelope.RecordID) error {
	r, err := s.app.Records.Record(id)
	if err != nil {
		return err
	}
	def, known := p.Definition(r.Definition)
	if !known || !status.IsOpen(def, r) || r.Erased || r.Merged() || r.Custodian != p.TenantOf(policy.Successor(p, from)) {
		return nil
	}
	if counts, err := s.app.Records.InEffect(r); err != nil || !counts {
		return err
	}
	switch f := lookup.WithoutSight(def, r); {
	case p.TenantOf(from) != from:
		return moveByBox(ctx, s.parcelsIn(p, from, f))
	case s.app.Node.HoldsSeat(r.Custodian):
		return s.settleIn(ctx, p, from, f)
	}
	return s.grantAsStandIn(ctx, p, from, r)
}

func moveByBox(ctx context.Context, all []parcel) (failed error) {
	for _, x := range all {
		if x.needs == nil && x.move != nil {
			failed = errors.Join(failed, x.move(ctx, policy.Caller{}))
		}
	}
	return failed
}

// leaveSuccessor puts a unit that is opened again back where it was in the tree.
func (s *service) leaveSuccessor(_ policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if d.Def.ID != records.KindOrganisation || d.Step.ID != "restore" {
		return nil, nil
	}
	parent := ""
	for _, e := range slices.Backward(r.Steps) {
		if e.Step == "retire" {
			break
		}
		if e.Inputs["to"] != nil {
			parent = records.Text(e.Was["parent"])
		}
	}
	if parent == "" {
		return nil, nil
	}
	back, err := s.app.Commands.DraftStep(s.app.Commands.SystemCaller(r.Custodian), r.ID, records.StepRestate, "", matter.Input{})
	if err != nil {
		return nil, err
	}
	back.Open = map[string]any{"parent": parent}
	return []*matter.Draft{back}, nil
}

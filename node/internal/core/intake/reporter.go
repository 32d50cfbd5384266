package intake

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// unreleased returns the offices and people who work on a matter and cannot see its reporter.
func unreleased(p *policy.Policy, r *domain.Record) []string { return withheldFrom(p, r, working(r)) }

// working returns the offices and people who work on a matter.
func working(r *domain.Record) []string {
	all := append([]string{r.Holder}, r.List(domain.FieldAssigned)...)
	for _, a := range r.Assists {
		all = append(all, a.Organisation)
	}
	return all
}

// withheldFrom returns those of some offices and people who cannot see a matter's reporter.
func withheldFrom(p *policy.Policy, r *domain.Record, candidates []string) (targets []string) {
	if def, known := p.Definition(r.Definition); known && records.Mediates(def, r) {
		return nil
	}
	released := policy.ReleasedTo(r)
	for _, target := range candidates {
		knows := p.TenantOf(target) == target
		if id, err := envelope.ParseRecordID(target); err == nil && p.Accounts[id] != nil {
			knows = !p.WithholdsReporter(policy.Caller{Subject: domain.Subject{User: id, Grants: p.Accounts[id].Grants}}, r)
		}
		if !knows && !slices.ContainsFunc(append(released, targets...), func(to string) bool { return domain.Within(p, target, to) }) {
			targets = append(targets, target)
		}
	}
	return targets
}

// stepReleaseAlongside releases a reporter to the handlers of a successor, and not to the unit that still has its source.
const stepReleaseAlongside = "release_to_successor"

// successorFinder names one sort of successor of a matter.
type successorFinder func(*domain.Record) (envelope.RecordID, bool)

func (in Intake) releaseTo(find successorFinder) func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
	return func(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
		return in.release(ctx, c, id, find)
	}
}

// release gives the reporter's name, telephone and words to those who work on the matter now.
func (in Intake) release(ctx context.Context, c policy.Caller, id envelope.RecordID, find successorFinder) (*domain.Record, error) {
	m := in.matters
	p := m.Ledger.Policy.Load()
	r, def, err := m.Lookup.Visible(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	if !policy.KeepsReporter(c, r) || lookup.See(p, c.Subject, def, r).Sight < domain.SightTeam || r.Erased || !records.HasOutsideReporter(r) {
		return nil, errs.ErrForbidden
	}
	worked, err := in.workedOn(r, find)
	if err != nil {
		return nil, err
	}
	targets := unreleased(p, worked)
	if len(targets) == 0 {
		return r, nil
	}
	c = policy.AsKeeper(c, r)
	c.Key = ""
	return m.StepWith(ctx, c, id, records.StepNote, "", matter.Input{Note: "反映人的姓名、电话和来件原文已提供给" + in.names(targets)},
		marks.Released.With(map[string]any{domain.InTargets: targets}))
}

func (in Intake) names(targets []string) string {
	names := make([]string, len(targets))
	for i, target := range targets {
		names[i] = in.matters.Lookup.TargetName(in.matters.Ledger.Policy.Load(), target)
	}
	return strings.Join(names, "、")
}

func (in Intake) reporterNotes(v *view.Viewer, def *domain.Definition, r *domain.Record) ([]api.RecordNote, error) {
	if r.Erased || !records.HasOutsideReporter(r) {
		return nil, nil
	}
	if v.Policy.WithholdsReporter(v.Caller, r) {
		text := strings.TrimSpace(v.Say("反映人的姓名、电话和来件原文由值班室保管，需要时请向值班室要 ",
			"The desk keeps the reporter's name, telephone and own words. Ask there if you need them. ") + v.Policy.Phone(r.Custodian))
		if domain.Accuses(def, r.Bare()) {
			text += v.Say("。值班室没有人知悉本件的，请先用“回避和知悉人员”加上一位。", " If nobody there may know of this matter, name somebody first.")
		}
		return []api.RecordNote{{ID: "reporter", Text: text}}, nil
	}
	worked, err := in.workedOn(r, records.Successor)
	if err != nil {
		return nil, err
	}
	notes := in.askToRelease(v, r, worked, "reporter", stepRelease)
	alongside, err := in.workedOn(r, records.Alongside)
	if err != nil || alongside == r {
		return notes, err
	}
	return append(notes, in.askToRelease(v, r, alongside, "successor_reporter", stepReleaseAlongside)...), nil
}

// askToRelease tells the desk who works on a matter without knowing its reporter.
func (in Intake) askToRelease(v *view.Viewer, r, worked *domain.Record, id, step string) []api.RecordNote {
	targets := unreleased(v.Policy, worked)
	if len(targets) == 0 || !policy.KeepsReporter(v.Caller, r) {
		return nil
	}
	names := in.names(targets)
	return []api.RecordNote{{ID: id, Urgent: records.IsEmergency(r) || worked != r,
		Text: v.Say(names+"看不到反映人的姓名、电话和来件原文。反映的不是他们，才可以提供；提供后原文也一并可见。",
			names+" cannot see the reporter's name, telephone or own words. Release them only if the matter is not about these people. "+
				"They then read the original text too."),
		Button: &api.NextStep{Step: step, Title: v.Say("提供姓名和电话", "Release name and telephone")}}}
}

// awaitedReporters asks the desk about the converted matters whose new handlers have not begun and cannot reach the reporter.
func (in Intake) awaitedReporters(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	m := in.matters
	err = in.eachConverted(v.Policy, v.Policy.HomeOf(v.Caller, m.Ledger.Organisation()), func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || !records.FromOutside(r) || v.See(def, r).Sight < domain.SightTeam {
			return nil
		}
		successor, err := in.workedOn(r, records.AnySuccessor)
		if err != nil || successor == r || successor.State != successor.Steps[0].To {
			return err
		}
		if !r.Erased && len(unreleased(v.Policy, successor)) > 0 {
			rows = append(rows, view.InboxRow{Key: "reporter/" + r.ID.String(), Group: view.GroupApprove,
				Matter:   new(v.See(def, r)),
				Progress: v.Say("承办方还没有反映人的姓名和电话", "Its handlers lack the reporter's name and telephone"),
				Action:   view.InboxAction{Title: v.Say("去决定", "Decide")}})
		}
		return nil
	})
	return rows, err
}

// eachConverted visits a tenant's matters that wait for a successor, and those from outside beside which a successor has not begun.
func (in Intake) eachConverted(p *policy.Policy, tenant string, visit func(*domain.Record) error) error {
	failed := in.matters.Ledger.EachBetween(records.ConvertedKey(tenant), 0, math.MaxInt64, visit)
	visitSource := func(successor *domain.Record) error {
		source := domain.ProtectionOf(successor).Source
		if source == nil {
			return nil
		}
		if id, _ := records.Alongside(source); id != successor.ID {
			return nil
		}
		source, err := in.matters.Ledger.Record(source.ID) // This one has its protection.
		if err != nil {
			return err
		}
		return visit(source)
	}
	for _, kind := range p.MatterKinds() {
		def, _, _ := p.Kind(kind)
		if first, converts := def.Step("take_from"); converts {
			failed = errors.Join(failed, in.matters.Ledger.EachBetween(records.KeyOf("s", tenant, kind, first.To), 0, math.MaxInt64, visitSource))
		}
	}
	return failed
}

// workedOn returns the matter that was opened in place of one from outside, or else that matter itself.
func (in Intake) workedOn(r *domain.Record, find successorFinder) (*domain.Record, error) {
	id, converted := find(r)
	if !converted {
		return r, nil
	}
	successor, err := in.matters.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return r, nil
	}
	if err != nil {
		return nil, err
	}
	if origin, _ := records.Origin(successor); origin != r.ID {
		return r, nil
	}
	return successor, nil
}

// blockAccepting shows the steps that would accept a case as not possible yet.
func blockAccepting(v *view.Viewer, f lookup.Found, out *api.Record) {
	for i := range out.Actions {
		a := &out.Actions[i]
		if step, known := f.Def.Step(a.Step); known && records.TakesUp(f.Def, f.Record, step.Effect, step.To) {
			if a.Allowed, a.Why = false, matter.AskForReporter.In(v.Lang); out.Next != nil && out.Next.Step == a.Step {
				out.Next = nil
			}
		}
	}
}

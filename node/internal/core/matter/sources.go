package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// A call that was converted while a unit had it stays with that unit, which reads it as its team even if the case is restricted.

// SourcesAtWork returns the open matters that run alongside a case as its sources.
func (b *Matters) SourcesAtWork(r *domain.Record) ([]*domain.Record, error) {
	p := b.Ledger.Policy.Load()
	relatives, err := b.Ledger.Relatives(r)
	return slices.DeleteFunc(relatives, func(source *domain.Record) bool {
		def, known := p.Definition(source.Definition)
		successor, _ := records.Alongside(source)
		return !known || successor != r.ID || source.Erased || !status.IsOpen(def, source)
	}), err
}

// TakesBack reports whether restricting a case takes its source back from the unit that has it.
// An emergency stays, and so does a source that lies with the unit which handles the case too.
func (b *Matters) TakesBack(p *policy.Policy, r, source *domain.Record) bool {
	def, known := p.Definition(source.Definition)
	if !known || !records.WithUnit(source) || source.Holder == r.Holder || records.IsEmergency(source) ||
		!b.Ledger.HoldsSeat(source.Custodian) {
		return false
	}
	step, has := p.StepNamed(def, records.StepTakeBack)
	return has && slices.Contains(step.Roles, domain.RoleBox) && domain.StepFits(def, step, source)
}

// takingBack drafts the steps that take back the sources of the cases which a request restricts.
// An accusation needs none, since its readers are named one by one.
func (b *Matters) takingBack(w *write) (drafts []*Draft, err error) {
	if w.Input.KeepDispatch || w.byCounty {
		return nil, nil
	}
	var restricted []envelope.RecordID
	for _, d := range w.drafts {
		if d.before == nil || d.Def.Restricted == nil || domain.Restricted(d.Def, d.before) || slices.Contains(restricted, d.Record) {
			continue
		}
		if after := WithValues(d.before, d); domain.Restricted(d.Def, after) && !domain.Accuses(d.Def, after) {
			more, err := b.takeBackSources(d.before)
			if err != nil {
				return nil, err
			}
			drafts, restricted = append(drafts, more...), append(restricted, d.Record)
		}
	}
	return drafts, nil
}

func (b *Matters) takeBackSources(r *domain.Record) (drafts []*Draft, err error) {
	p := b.Ledger.Policy.Load()
	sources, err := b.SourcesAtWork(r)
	if err != nil {
		return nil, err
	}
	for _, source := range sources {
		if !b.TakesBack(p, r, source) {
			continue
		}
		in := Input{Note: "转办件已限制知悉，交办随之撤回。" + p.Name(source.Holder) + "已看不到本件，请电话告知他们不用再办。"}
		if source.Has(domain.FieldAssigned) {
			in.Fields = map[string]any{domain.FieldAssigned: nil}
		}
		d, err := b.DraftStep(b.Ledger.SystemCaller(source.Custodian), source.ID, records.StepTakeBack, "", in)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, d)
	}
	return drafts, nil
}

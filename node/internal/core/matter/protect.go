package matter

import (
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// samePeople are the relations of matters that concern the same people.
var samePeople = []string{"same", "repeat", "follows", "causes", "review", "rereview"}

// RestrictedFor is the reason for which a matter is restricted, "" where it is
// not. Some kinds are restricted by a field of their own; what that means
// elsewhere is a mapping of the catalogue.
func (b *Matters) RestrictedFor(def *domain.Definition, r *domain.Record) string {
	if !domain.Restricted(def, r) {
		return ""
	}
	if cause := domain.ProtectionOf(r).Cause; cause != nil && !domain.Restricted(def, r.Bare()) {
		r = cause
		def, _ = b.Ledger.Policy.Load().Definition(r.Definition)
	}
	if reason := r.Text(records.FieldRestricted); reason != "" {
		return reason
	}
	for i := range def.Fields {
		f := &def.Fields[i]
		if m, ok := b.Ledger.Kinds.Embedded.Mapping(f.Table + "_to_" + records.TableRestrictedReason); ok && m.Map(r.Text(f.Key)) != "" {
			return m.Map(r.Text(f.Key))
		}
	}
	return ""
}

// WithValues is a record as it will be with the values of a draft.
func WithValues(r *domain.Record, d *Draft) *domain.Record {
	after := *r
	if after.Open = maps.Clone(r.Open); after.Open == nil {
		after.Open = map[string]any{}
	}
	maps.Copy(after.Open, d.Values.Open)
	return &after
}

// joins gives the other matter when a step says that both concern the same
// people.
func joins(d *Draft) (other envelope.RecordID, ok bool) {
	relation := records.Text(d.Values.Open[domain.InRelation])
	if d.Step.Effect != domain.MergeInto && (d.Step.Effect != domain.LinkTo || !slices.Contains(samePeople, relation)) {
		return other, false
	}
	other, err := envelope.ParseRecordID(records.Text(d.Values.Open[domain.InRecord]))
	return other, err == nil
}

// Informed is the reason of what an informer brought: who may know of that is
// named one by one, so it travels only to what the matter itself opens.
const Informed = lookup.Informed

// protecting drafts the steps that restrict either of two matters as the other
// is. What another box writes is left to that.
func (b *Matters) protecting(d *Draft, r *domain.Record, other envelope.RecordID) (own, others *Draft, err error) {
	o, def, err := b.Lookup.Visible(b.Ledger.Policy.Load(), d.Caller.Subject, other)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	if own, err = b.restrict(d.Def, r, b.RestrictedFor(def, o)); err != nil {
		return nil, nil, err
	}
	others, err = b.restrict(def, o, b.RestrictedFor(d.Def, WithValues(r, d)))
	return own, others, err
}

// shutsOut reports whether the restriction that precedes a merge, if any, would end the caller's right to merge the matter.
func shutsOut(p *policy.Policy, c policy.Caller, restriction *Draft, r *domain.Record) bool {
	if restriction == nil {
		return false
	}
	def := restriction.Def
	id, _ := records.StepOf(def, domain.MergeInto)
	step, known := def.Step(id)
	return known && policy.MayTake(p, c, def, step, r) && !policy.MayTake(p, c, def, step, WithValues(r, restriction))
}

// restrict drafts the box's step that marks a record, nil where there is
// nothing to do. It is a restatement under the rules that the record follows:
// the one step that the box may take on every matter, in every state.
func (b *Matters) restrict(def *domain.Definition, r *domain.Record, reason string) (*Draft, error) {
	step, ok := records.StepOf(def, domain.Restate)
	if reason == "" || reason == Informed || !ok || !records.MayRestrict(def, reason) || domain.Restricted(def, r) || r.Merged() || r.Erased ||
		!b.Ledger.HoldsSeat(r.Custodian) {
		return nil, nil
	}
	return b.DraftStep(b.Ledger.SystemCaller(r.Custodian), r.ID, step, "", Input{Fields: map[string]any{records.FieldRestricted: reason}})
}

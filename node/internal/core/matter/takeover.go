package matter

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A takeover puts a matter into a fixed state, even if it has not taken the step that leads there.

// acceptingStep returns the step that numbers a matter, if it has a gate and a takeover leads to the same state.
func acceptingStep(def *domain.Definition) (*domain.Step, bool) {
	if def.Number == nil {
		return nil, false
	}
	accept, known := def.Step(def.Number.Step)
	return accept, known && accept.Gate != "" &&
		slices.ContainsFunc(def.Steps, func(s domain.Step) bool { return s.Effect == domain.TakeOver && s.To == accept.To })
}

// SkipsAcceptance says why a matter cannot change hands yet, or returns the zero text. A takeover must not skip the gate of the
// step that numbers it, which for a case holds the check for domestic violence and the parties' consent. A recall keeps the state.
func SkipsAcceptance(def *domain.Definition, step *domain.Step, r *domain.Record) domain.Text {
	if step.Effect != domain.OfferTo && step.Effect != domain.TakeOver {
		return domain.Text{}
	}
	accept, has := acceptingStep(def)
	if !has || !awaitsAcceptance(accept, r) {
		return domain.Text{}
	}
	switch {
	case step.Effect == domain.OfferTo && !slices.Contains(accept.From, r.State):
		return domain.Text{ZH: "案件没有受理就已结束，不能移交，请结案；需要调解的，请对方另行登记",
			EN: "The case ended without being accepted, so it cannot change hands. Close it. The other office can register a new one."}
	case step.Effect == domain.OfferTo:
		return domain.Text{ZH: "案件还没有受理，请先受理再移交，或请县级收回后转交",
			EN: "The case is not accepted yet. Accept it first, or ask the county to recall it."}
	}
	return domain.Text{ZH: "对方还没有受理这个案件，请退回，或请县级收回后转交",
		EN: "The sender has not accepted this case. Return it, or ask the county to recall it."}
}

// acceptanceOf reads a matter's history up to the first step that put it where accept leads. It returns that step's effect,
// which is empty if there is none, and whether the matter waited for accept before. It may have been rejected or withdrawn since.
func acceptanceOf(accept *domain.Step, r *domain.Record) (waited bool, by domain.Effect) {
	for _, e := range records.StandingSteps(r) {
		if e.To == accept.To {
			return waited, e.Effect
		}
		waited = waited || slices.Contains(accept.From, e.To)
	}
	return waited, ""
}

func awaitsAcceptance(accept *domain.Step, r *domain.Record) bool {
	waited, by := acceptanceOf(accept, r)
	return slices.Contains(accept.From, r.State) || waited && by == ""
}

// SkippedConditions returns the conditions of an acceptance that a matter still fails, if a takeover carried it past that step.
// Earlier releases allowed that.
func SkippedConditions(def *domain.Definition, r *domain.Record) []domain.Failed {
	accept, has := acceptingStep(def)
	if !has {
		return nil
	}
	gate, known := def.Gate(accept.Gate)
	if waited, by := acceptanceOf(accept, r); !known || !waited || by != domain.TakeOver {
		return nil
	}
	return domain.CheckAll(gate.Rules, r)
}

func guardAcceptance(d *Draft, r *domain.Record) error {
	if r == nil {
		return nil
	}
	if why := SkipsAcceptance(d.Def, d.Step, r); why.ZH != "" {
		return errs.Wrong("step", "not_accepted", why.ZH, why.EN)
	}
	return nil
}

const reasonMoved = "moved" // a code of the table renumber_reason

// lacksNumber reports whether a takeover has carried a matter past the step that numbers it. One that has gone on since is left
// alone, because its letters would print differently. One on offer waits, because a step would void the answer to the offer.
func lacksNumber(r *domain.Record) bool {
	return r.Number == "" && r.Offer == nil && !r.Erased && !r.Refused &&
		slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Effect == domain.TakeOver && e.To == r.State })
}

// numberTakenOver gives such a matter the next number of the tenant that has it.
func (b *Matters) numberTakenOver(ctx context.Context, changed *domain.Record) error {
	if !lacksNumber(changed) || !b.Ledger.HoldsSeat(changed.Custodian) || !b.Ledger.Policy.Load().IsCasework(changed.Definition.ID) {
		return nil
	}
	return b.Transact(ctx, func(t *Turn) error {
		r, err := t.Record(changed.ID)
		if err != nil || !lacksNumber(r) || r.Custodian != changed.Custodian {
			return err
		}
		now, _ := b.Ledger.Clock.Now()
		return t.Renumber(r, "", now, map[string]any{domain.InReason: reasonMoved})
	})
}

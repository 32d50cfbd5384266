package conflicts

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Decisions lists what the caller may decide: what others did on matters that
// this box has, and what its own people did, where the county did not apply it.
func (b *Conflicts) Decisions(c policy.Caller) (api.DecisionList, error) {
	v := &viewer{b.app, b.app.Views.For(c)}
	out := api.DecisionList{Items: []api.Decision{}, County: []api.LostDecision{}, AsOf: v.view.Now}
	err := b.app.Records.EachConflict(v.view, func(f lookup.Found, theirs, ours []ledger.Unapplied) (bool, error) {
		err := errors.Join(v.card(f, "late", theirs, v.lateChoices, &out), v.card(f, "refused", ours, v.ownChoices, &out))
		return len(out.Items) <= view.MaxDecisions, err
	})
	if err != nil {
		return out, err
	}
	if out.More = len(out.Items) > view.MaxDecisions; out.More {
		out.Items = out.Items[:view.MaxDecisions]
	}
	return out, nil
}

// card shows what stands and what has no effect, to those who may read what was
// said. Who sees nothing of the matter any more sees its codes.
func (v *viewer) card(
	f lookup.Found,
	cause string,
	said []ledger.Unapplied,
	choices func(lookup.Found, ledger.Unapplied) []api.Choice,
	out *api.DecisionList,
) error {
	said = slices.DeleteFunc(said, func(u ledger.Unapplied) bool {
		return v.view.Reads(f, u) < domain.SightText || cause == "refused" && !v.view.AnswersFor(f, u)
	})
	if len(said) == 0 {
		return nil
	}
	unseen := unseenBy(said, f.Record)
	if f.Sight == domain.SightNone && domain.Accuses(f.Def, f.Record) {
		unseen = nil
	}
	f = f.AtLeast(domain.SightSummary)
	row, err := v.view.Row(f)
	if err != nil {
		return err
	}
	d := api.Decision{Record: row, Version: lookup.Version(f.Record), Cause: cause, Steps: []api.DecidedStep{}}
	if d.Theirs, err = v.view.Timeline(f, unseen); err != nil {
		return err
	}
	for _, u := range said {
		own := f.AtLeast(v.view.Reads(f, u))
		step, err := v.view.DecidedStep(own, f, u, d.Theirs)
		if err != nil {
			return err
		}
		if err := v.unmaskOwn(f, u, step.Differs); err != nil {
			return err
		}
		step.Choices = choices(f, u)
		v.warnOfLifting(f, u, step.Choices)
		d.Steps = append(d.Steps, step)
	}
	out.Items = append(out.Items, d)
	return nil
}

// unmaskOwn shows authors the names and numbers that they typed into a step which lost a conflict. Nobody can adopt such a step,
// so they need them to take it again.
func (v *viewer) unmaskOwn(f lookup.Found, u ledger.Unapplied, differs []api.Difference) error {
	if u.Code == envelope.Late || u.Actor.User != v.view.Caller.User || v.view.Caller.Away {
		return nil
	}
	for _, s := range u.Sealed {
		at := slices.IndexFunc(differs, func(d api.Difference) bool { return d.Path == s.Path && d.Said != nil && d.Said.Masked })
		if at < 0 || s.Part != seal.Full {
			continue
		}
		text, err := v.view.OpenOrErased(f.Record, s)
		if err != nil {
			return err
		}
		differs[at].Said = &api.Value{V: text}
	}
	return nil
}

// warnOfLifting tells whoever may leave a step that the matter's restriction rests on it.
func (v *viewer) warnOfLifting(f lookup.Found, u ledger.Unapplied, choices []api.Choice) {
	if !domain.ProtectionOf(f.Record).Late || !domain.Restricted(f.Def, &domain.Record{Open: u.Open}) {
		return
	}
	for i, c := range choices {
		if taken, known := f.Def.Step(c.Step); known && !c.Form && (taken.Effect != domain.Adopt || c.Inputs["step"] == "") {
			choices[i].Help = v.view.Say("注意：限制知悉随之解除，应当回避的人又能看到这件事。",
				"Careful: this lifts the restriction, and those who were kept out read the matter again. ") + c.Help
		}
	}
}

// lateChoices are those of whoever has the matter: a late step is adopted where
// its kind and the level in force have a step for that; all else is entered.
func (v *viewer) lateChoices(f lookup.Found, u ledger.Unapplied) []api.Choice {
	choices := []api.Choice{}
	quote := domain.OpText(u.Op)
	step, _ := domain.AdoptStepAt(f.Def, envelope.Level)
	_, adoptable := v.view.Policy.StepNamed(f.Def, step.ID)
	if u.Code == envelope.Late && f.Record.KeepsLate(u.Op) && adoptable && !f.Record.Merged() { // A merged matter takes only notes.
		if !policy.MayTake(v.view.Policy, v.view.Caller, f.Def, step, f.Record) {
			return choices
		}
		if takes := domain.TakesLate(f.Def, u.LateStep); takes && v.isOvertaken(f, u) {
			choices = append(choices, v.entering(f, u)...)
		} else if takes {
			choices = append(choices, api.Choice{Step: step.ID, Title: v.view.Say("采纳", "Adopt"),
				Help: v.view.Say("照原样办理这一步，仍记在原经办人名下，并注明由您采纳；条件不满足时会说明",
					"The step is taken as it was written. It keeps its author and says that you adopted it. You are told if it cannot be taken."),
				Inputs: map[string]string{"quote": quote, "step": u.Step}})
		}
		leave := api.Choice{Step: step.ID, Title: v.view.Say("不采纳", "Do not apply"),
			Help: v.view.Say("这一步不生效，留在记录里备查", "The step has no effect and stays on the record."), Inputs: map[string]string{"quote": quote}}
		if u.Entry(f.Def).Effect == domain.Erase {
			leave.Title, leave.Help = v.view.Say("知道了", "Dismiss"), v.view.Say("对方已销毁的内容无法恢复，这里的内容没有清除；仍需清除的，请在办结后重新提请",
				"What they destroyed does not return, and nothing was erased here. If that is still wanted, ask again once the matter is closed.")
		}
		return append(choices, leave)
	}
	if f.Record.Refused && !f.Record.KeepsLate(u.Op) {
		return append(
			choices,
			api.Choice{Step: view.StepPutAside, Title: v.view.Say("知道了", "Dismiss"), Inputs: map[string]string{"quote": quote},
				Help: v.view.Say("这一件没有登记成功，需要时请照此重新登记", "The matter was not taken in; report it anew from here where it is needed.")},
		)
	}
	note, ok := v.view.NoteStep(f)
	if !ok {
		return choices
	}
	choices = append(choices, v.entering(f, u)...)
	help := v.view.Say("写明原因，这些内容不写入事项", "Say why; the words do not enter the matter.")
	if f.Record.Refused {
		help = v.view.Say("需要时请先照此重新登记，再写明登记到哪里", "Report it anew from here where it is needed, then say where.")
	}
	return append(
		choices,
		api.Choice{Step: note, Title: v.view.Say("不采纳", "Do not apply"), Note: true, Help: help, Inputs: map[string]string{"quote": quote}},
	)
}

// isOvertaken reports whether a late step no longer fits its matter. That is known only once the steps before it are decided
// and its keys are here.
func (v *viewer) isOvertaken(f lookup.Found, u ledger.Unapplied) bool {
	waiting := f.Record.Undecided()
	return len(waiting) > 0 && waiting[0].Op == u.Op && v.app.Records.RequireKeys(f.Record, u.Sealed...) == nil &&
		!v.app.Commands.CanAdopt(v.view, f, u.LateStep)
}

// entering returns the choice that keeps the words of a step without taking it, if the viewer has it.
func (v *viewer) entering(f lookup.Found, u ledger.Unapplied) []api.Choice {
	id, ok := v.view.EnteringStep(f, u)
	if !ok || f.Record.Refused {
		return nil
	}
	return []api.Choice{{Step: id, Title: v.view.Say("写入事项", "Enter it into the matter"),
		Help:   v.view.Say("内容由您记入这一件，并注明原由谁、何时所写", "You enter the words into the matter, with who wrote them and when."),
		Inputs: map[string]string{"quote": domain.OpText(u.Op), "step": u.Step}}}
}

// ownChoices are those of the tenant whose step has no effect. Where the matter
// lies elsewhere the other tenant decides, and this one has seen it.
func (v *viewer) ownChoices(f lookup.Found, u ledger.Unapplied) []api.Choice {
	choices := []api.Choice{}
	quote := map[string]string{"quote": domain.OpText(u.Op)}
	if u.Code != envelope.Late {
		if step, ok := f.Def.Step(u.Step); ok && step.Effect != domain.Create && v.writes(step, f.Record) &&
			domain.StepFits(f.Def, step, f.Record) && policy.MayTake(v.view.Policy, v.view.Caller, f.Def, step, f.Record) {
			choices = append(choices, api.Choice{Step: u.Step, Title: v.view.Say("重新办理", "Take it again"), Form: true,
				Help: v.view.Say("看过现在的情况后再办一次", "The step is taken anew, on what stands now."), Inputs: quote})
		}
		if id, ok := v.view.NoteStep(f); ok && !f.Record.Refused && v.app.Node.HoldsSeat(f.Record.Custodian) {
			return append(choices, api.Choice{Step: id, Title: v.view.Say("不再办理", "Drop the step"), Note: true,
				Help: v.view.Say("写明原因，这一步不生效，留在记录里备查", "Say why; the step has no effect and stays on the record."), Inputs: quote})
		}
	}
	by := v.decider(f.Record.Custodian)
	help := v.view.Say("由"+by+"决定；这里不再提醒", by+" decides; you are not asked again.")
	return append(choices, api.Choice{Step: view.StepPutAside, Title: v.view.Say("知道了", "Dismiss"), Help: help, Inputs: quote})
}

// decider names a tenant and the box that stands in for it, if one does.
func (v *viewer) decider(tenant string) string {
	holder, _ := v.view.Policy.Members.Box(v.view.Policy.Seat(tenant).Origin)
	if holder.Organisation == "" || holder.Organisation == tenant {
		return v.view.Policy.Name(tenant)
	}
	return v.view.Policy.Name(tenant) + v.view.Say(
		"（由"+v.view.Policy.Name(holder.Organisation)+"的机器代办）",
		" (at the box of "+v.view.Policy.Name(holder.Organisation)+")",
	)
}

// unseenBy are the steps that stand and that the authors did not know: those
// behind the last one that they saw, all while that is not among them; for
// words, which name none, all since the matter went on.
func unseenBy(said []ledger.Unapplied, r *domain.Record) []domain.Entry {
	for _, u := range said {
		if u.Seen != nil {
			at := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == *u.Seen })
			return r.Steps[at+1:]
		}
	}
	epoch := uint64(1)
	for i, e := range r.Steps {
		if e.Effect != domain.TakeOver && e.Effect != domain.Recall {
			continue
		}
		if epoch == said[0].Epoch {
			return r.Steps[i:]
		}
		epoch++
	}
	return nil
}

// writes reports whether a step may be taken at this box: what the county
// decides, anywhere.
func (v *viewer) writes(step *domain.Step, r *domain.Record) bool {
	class, _ := domain.ClassOf(step.Effect)
	return class == envelope.ClassC || v.app.Node.HoldsSeat(writerOf(step, r))
}

// writerOf is the custodian whose seat writes a step: whoever it is offered
// to answers.
func writerOf(step *domain.Step, r *domain.Record) string {
	if r.Offer != nil && (step.Effect == domain.TakeOver || step.Effect == domain.ReturnOffer) {
		return r.Offer.To
	}
	return r.Custodian
}

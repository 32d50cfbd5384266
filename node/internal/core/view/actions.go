package view

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// actions lists the steps that the viewer's roles have on the record. A
// step that the state or a condition forbids is shown with the reason.
func (v *Viewer) actions(def *domain.Definition, r *domain.Record) ([]api.Action, error) {
	out := make([]api.Action, 0, len(def.Steps)/2)
	if r.Erased { // every step would be refused
		return out, nil
	}
	var failed error
	objects := v.Box.Matters.DryRun(v.Policy, v.Caller, r)
	offer := func(def *domain.Definition, step *domain.Step) {
		a, err := v.action(def, step, r, objects)
		out, failed = append(out, a), errors.Join(failed, err)
	}
	_, takesNotes := records.StepOf(def, domain.Note)                       // A request to erase is stored as a note.
	mayAsk := takesNotes && lookup.ConsentOn(v.Policy, def, r).Asked == nil // See Erasing for what may be done after a request.
	for i := range def.Steps {
		step := &def.Steps[i]
		if step.Effect == domain.Create || step.Effect == domain.Erase && !mayAsk || hiddenEffect(step.Effect) || !v.Offers(def, step, r) {
			continue
		}
		offer(def, step)
	}
	now, _, newer := v.Policy.NewerSteps(def, r)
	for _, step := range newer {
		if v.Offers(now, step, r) {
			offer(now, step)
		}
	}
	if amend := v.Box.Matters.Correction(v.Policy, v.Caller, def, r); amend != nil {
		a := api.Action{
			Step:     matter.StepCorrect,
			Title:    v.Say("更正", "Correct"),
			Initials: "gz",
			Effect:   string(domain.Amend),
			Allowed:  true,
			Note:     amend.Note,
			Locked:   matter.LockedFields(v.Policy, v.Caller, def, r),
		}
		for i := range amend.Inputs {
			a.Inputs = append(a.Inputs, amend.Inputs[i])
		}
		out = append(out, a)
	}
	return out, failed
}

func (v *Viewer) action(def *domain.Definition, step *domain.Step, r *domain.Record, objects matter.Objector) (api.Action, error) {
	a := api.Action{Step: step.ID, Title: step.Title.In(v.Lang), Effect: string(step.Effect), Allowed: true,
		Note: step.Note, Document: step.Document, Holder: string(step.Holder)}
	a.Initials = initialsOf(step.Title.In("zh"))
	if matter.OnBehalf(v.Policy, v.Caller, def, step, r) {
		a.Title, a.For = v.actionTitle(def, step, r), v.HolderName(def, r)
	}
	if step.Effect == domain.Amend {
		a.Locked = matter.LockedFields(v.Policy, v.Caller, def, r)
	}
	for _, f := range step.Fields {
		a.Fields = append(a.Fields, api.ActionField{Key: f.Key, Required: f.Required, Value: f.Value})
	}
	for j := range step.Inputs {
		a.Inputs = append(a.Inputs, step.Inputs[j])
	}
	if v.blocked(def, step, r, &a); !a.Allowed {
		return a, nil
	}
	switch objection, err := objects(def, step); {
	case err != nil:
		return a, err
	case objection == nil:
	case objection.Code == "own_page":
		a.OwnForm = true
	default:
		a.Allowed, a.Why = false, objection.Message.In(v.Lang)
		return a, nil
	}
	err := v.declare(def, step, r, &a)
	return a, err
}

// actionTitle returns what the viewer's button for a step says.
func (v *Viewer) actionTitle(def *domain.Definition, step *domain.Step, r *domain.Record) string {
	if title, _ := records.TitleOnBehalf(def, step.ID); matter.OnBehalf(v.Policy, v.Caller, def, step, r) {
		return title.In(v.Lang)
	}
	return step.Title.In(v.Lang)
}

// spelled holds the pinyin initials of the titles of steps. Spelling them anew would take a third of a page's time.
var spelled sync.Map

func initialsOf(title string) string {
	if known, ok := spelled.Load(title); ok {
		return known.(string)
	}
	_, initials := catalog.Spell(title)
	spelled.Store(title, initials)
	return initials
}

// Offers reports whether the viewer's roles have the step on the record. One that
// needs something without a sentence that says so is not for such matters at all.
func (v *Viewer) Offers(def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	return matter.Offers(v.Policy, v.Caller, def, step, r) && v.writes(def, step, r)
}

// writes reports whether this box may write the step. What changes a matter comes
// from whoever has it: a neighbour that helps or once reported it adds words alone.
func (v *Viewer) writes(def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	class, _ := domain.ClassOf(step.Effect)
	takes := step.Effect == domain.TakeOver || step.Effect == domain.ReturnOffer
	return class != envelope.ClassA || takes || v.Box.Ledger.HoldsSeat(r.Custodian) ||
		v.Policy.Members != nil && domain.HoldsForCounty(def, step, v.Policy.Members.County, r, nil)
}

// hiddenEffect: what has its own place in the UI or needs a county.
func hiddenEffect(e domain.Effect) bool {
	switch e {
	case domain.Attach, domain.MergeFrom, domain.UnmergeChild, domain.Restate, domain.Renumber, domain.Receipt:
		return true
	}
	return false
}

// blocked fills in what still stands in the way. Values that the step
// itself asks for are not missing yet.
func (v *Viewer) blocked(def *domain.Definition, step *domain.Step, r *domain.Record, a *api.Action) {
	if reason := v.structural(def, step, r); reason != "" {
		a.Allowed, a.Why = false, reason
		return
	}
	for _, failed := range domain.Missing(def, step, r, nil) {
		if v.asksFor(step, failed.Path) {
			continue
		}
		msg := failed.Condition.Message.In(v.Lang)
		if msg == "" {
			continue
		}
		a.Missing = append(a.Missing, api.Missing{Path: failed.Path, Message: msg})
	}
	if len(a.Missing) > 0 {
		a.Allowed, a.Why = false, a.Missing[0].Message
	}
}

func (v *Viewer) asksFor(step *domain.Step, path string) bool {
	head, _, _ := strings.Cut(path, "/")
	return slices.ContainsFunc(step.Fields, func(s domain.StepField) bool { return s.Key == head && s.Value == "" })
}

var ownRequest = domain.Text{ZH: "自己的申请须由别人审批", EN: "Somebody else decides on your own request."}

// asked reports whether a request is the viewer's own.
func (v *Viewer) asked(r *domain.Record, request domain.Asked) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Op == request.Op && e.Actor.User == v.Caller.User })
}

// excludedByOffer reports whether the fold refuses a step while the matter is offered to another tenant.
func excludedByOffer(def *domain.Definition, step *domain.Step) bool {
	closes := step.Effect == domain.Move && status.PhaseOf(def, step.To).Final()
	return closes || step.Effect == domain.OfferTo || step.Effect == domain.MergeInto
}

// keepsMerged says why a merge cannot be undone, or returns "". Undoing it also takes a step on the other matter.
func (v *Viewer) keepsMerged(r *domain.Record) string {
	if parent, err := v.Box.Ledger.Record(r.Parent); err == nil && parent.Erased {
		return "" // An erased matter releases its duplicates without a step.
	}
	parent, def, err := v.Box.Lookup.Visible(v.Policy, v.Caller.Subject, r.Parent)
	if err != nil {
		return v.Say("打不开它并入的那一件，不能取消归并", "The matter that it was merged into cannot be opened.")
	}
	releases := func(s domain.Step) bool {
		return s.Effect == domain.UnmergeChild && policy.MayTake(v.Policy, v.Caller, def, &s, parent) && v.writes(def, &s, parent)
	}
	if parent.Merged() || !slices.ContainsFunc(def.Steps, releases) {
		return v.Say("它并入的那一件不归您办理，不能取消归并", "The matter that it was merged into is not yours to change.")
	}
	return ""
}

// structural says why the step's effect is impossible on the record, or returns "".
func (v *Viewer) structural(def *domain.Definition, step *domain.Step, r *domain.Record) string {
	class, _ := domain.ClassOf(step.Effect)
	if r.Merged() && class != envelope.ClassB && step.Effect != domain.UnmergeFrom && step.Effect != domain.Erase {
		return v.Say("已归并到另一件，请先取消归并", "It was merged into another matter. Undo the merge first.")
	}
	if r.Offer != nil && excludedByOffer(def, step) {
		return v.Say("移交尚未答复，请先撤回移交", "An offer is open. Withdraw it first.")
	}
	if why := matter.PauseMeetsOffer(def, step, r); why.ZH != "" {
		return why.In(v.Lang)
	}
	if why := matter.SkipsAcceptance(def, step, r); why.ZH != "" {
		return why.In(v.Lang)
	}
	pause := slices.IndexFunc(r.Asked, func(a domain.Asked) bool { return a.Kind == domain.AskSuspension })
	switch step.Effect {
	case domain.UnmergeFrom:
		return v.keepsMerged(r)
	case domain.MergeInto:
		return matter.CannotMerge(r).In(v.Lang)
	case domain.AskSuspension:
		if pause >= 0 {
			return v.Say("已有中止申请，等待审批", "A request for a pause awaits its decision.")
		}
	case domain.Extend:
		if !slices.ContainsFunc(r.Asked, func(a domain.Asked) bool { return a.Kind == domain.AskExtension }) {
			return v.Say("没有待批的延期申请", "No extension was asked for.")
		}
	case domain.Refuse:
		if len(r.Asked) == 0 {
			return v.Say("没有待批的申请", "Nothing was asked for.")
		}
	case domain.Suspend:
		if r.Suspended {
			return v.Say("已在中止", "It is suspended already.")
		}
		if pause >= 0 && v.asked(r, r.Asked[pause]) {
			return ownRequest.In(v.Lang)
		}
	case domain.Resume:
		if !r.Suspended {
			return v.Say("没有中止", "It is not suspended.")
		}
	case domain.TakeOver, domain.ReturnOffer, domain.WithdrawOffer:
		if r.Offer == nil {
			return v.Say("没有移交", "Nothing is offered.")
		}
	case domain.Adopt:
		if len(r.OpenLate()) == 0 {
			return v.Say("没有迟到的步骤", "There is no late step.")
		}
	case domain.Erase:
		return v.keepsFromErasing(def, r)
	case domain.LiftCard:
		if r.HighestCard() == "" {
			return v.Say("没有督办牌", "There is no warning card.")
		}
	}
	return ""
}

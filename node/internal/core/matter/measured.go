package matter

import (
	"reflect"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A unit cannot change what it is measured by. Kinds give no rights by field, so the writer guards this, at every rules level.

// assessedFields decide whether a matter counts in a unit's rates, and what the citizen thought of its work.
var assessedFields = []string{domain.FieldRating, "rating_text", "source", "channel", "informed", "solved", "implemented", "decision",
	"followed", "receipt", "important", domain.FieldResponsible}

// IsMeasured reports whether the caller works on matters of a kind without supervising them.
func IsMeasured(p *policy.Policy, c policy.Caller, def *domain.Definition) bool {
	return !c.User.IsZero() && p.IsCasework(def.ID) &&
		!slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return !policy.IsUnitRole(g.Role) })
}

// OnOwnWork returns the caller without the role that a shift lends them, if their own unit has or had the matter.
func OnOwnWork(p *policy.Policy, c policy.Caller, r *domain.Record) policy.Caller {
	if r == nil || !c.OnShift() {
		return c
	}
	own := c.OffShift()
	if slices.ContainsFunc(own.Grants, func(g domain.Grant) bool {
		return g.Organisation != r.Custodian && slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
			return domain.Within(p, e.Target, g.Organisation) || domain.Within(p, e.Actor.Organisation, g.Organisation)
		})
	}) {
		return own
	}
	return c
}

// LockedFields returns the fields that the caller may not correct. The urgency is not among them, because a unit may raise it.
func LockedFields(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) (keys []string) {
	if c = OnOwnWork(p, c, r); !IsMeasured(p, c, def) {
		return nil
	}
	if def.Family != domain.FamilyMediation { // A mediator records source and satisfaction in the papers of the dossier.
		keys = slices.Clone(assessedFields)
	}
	for i := range def.Clocks {
		if clock := &def.Clocks[i]; clock.Cards {
			keys = append(keys, clock.Urgency, clock.ProfileField, clock.Since, clock.Until)
			if clock.When != nil {
				keys = append(keys, clock.When.Field)
			}
		}
	}
	inVillage := func(g domain.Grant) bool { return domain.Within(p, g.Organisation, r.Text(domain.FieldVillage)) }
	if sentByDesk(r) && r.Has(domain.FieldVillage) && slices.ContainsFunc(c.Grants, inVillage) {
		keys = append(keys, domain.FieldVillage)
	}
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool {
		_, exists := def.FieldAt(key)
		return !exists || key == records.FieldUrgency
	})
}

// sentByDesk reports whether the desk or a leader has given a matter to a unit.
func sentByDesk(r *domain.Record) bool {
	return slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool { return e.Step == "dispatch" })
}

// judgesOwnWork reports whether a step would let a unit check or rate a result that it has reported, in a matter of any kind,
// or drop an event that the desk gave it.
func judgesOwnWork(p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	if c = OnOwnWork(p, c, r); !IsMeasured(p, c, def) {
		return false
	}
	if def.ID == records.KindEvent && (step.ID == "reject" || step.ID == "file_only" || step.ID == "withdraw") {
		return sentByDesk(r)
	}
	decides := status.OutcomeOf(def, step.To) == domain.Positive || status.PhaseOf(def, step.To) == domain.PhaseWorking
	if step.Effect != domain.Rate && (step.Effect != domain.Move || !decides || !status.IsOpen(def, r)) {
		return false
	}
	result, stands := status.ResultOf(def, r)
	if !stands || !status.AwaitsCheck(def, result.Step.To) {
		return false
	}
	unit := records.ActedFor(def, r, result.Step)
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return g.Organisation == unit || domain.Within(p, result.Step.Actor.Organisation, g.Organisation)
	})
}

// guardMeasured refuses a step by which a unit would move its own deadline or improve its own figures. r is nil for a new matter.
func guardMeasured(p *policy.Policy, d *Draft, r *domain.Record) error {
	if !IsMeasured(p, OnOwnWork(p, d.Caller, r), d.Def) {
		return nil
	}
	const code = "measured_by"
	if r == nil && d.Def.ID == records.KindEvent && d.Values.Open[domain.FieldRating] != nil ||
		r != nil && judgesOwnWork(p, d.Caller, d.Def, d.Step, r) {
		return errs.Wrong("step", code, "本单位承办的事项，不能自己核实、复查、评价或撤销，请留言告诉值班室",
			"A unit cannot check, rate or drop its own work. Write to the desk.")
	}
	if r == nil {
		return nil
	}
	if ordersAnothersWork(d.Step, r) {
		return errs.ErrForbidden
	}
	var wrong errs.InputError
	corrects := d.Step.Effect == domain.Amend
	if d.changes(r, records.FieldUrgency) &&
		!records.Graver(records.Text(d.Values.Open[records.FieldUrgency]), r.Text(records.FieldUrgency)) {
		wrong.Add(records.FieldUrgency, code, "紧急程度只能调高；时间不够请申请延期，定得不对请留言告诉值班室",
			"A unit can only raise the urgency. Ask for more time, or write to the desk if it is wrong.")
	}
	for _, key := range LockedFields(p, d.Caller, d.Def, r) {
		if field, _ := d.Def.FieldAt(key); corrects && d.changes(r, key) && !slices.Contains(d.Unlocks, key) {
			wrong.Add(key, code, "“"+field.Title.ZH+"”关系到时限或考核，承办单位不能自己改，请留言请主管部门更正",
				field.Title.EN+" sets a deadline or counts in the assessment. Ask the supervising office to correct it.")
		}
	}
	return wrong.OrNil()
}

// changes reports whether a draft gives a field another value than it has. A sealed text counts as changed whenever it is given.
func (d *Draft) changes(r *domain.Record, key string) bool {
	if value, given := d.Values.Open[key]; given {
		return !reflect.DeepEqual(value, r.Open[key]) || value == nil && r.Has(key)
	}
	return slices.ContainsFunc(d.Values.Text, func(text TextValue) bool { return text.Path == key })
}

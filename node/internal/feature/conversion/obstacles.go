package conversion

import (
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// guardConversion refuses a conversion that no input could make possible. It reads no sealed text, because pages ask it too.
func (s *service) guardConversion(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil {
		return
	}
	if guardDispatch(d, r, wrong); !d.Step.Converts() {
		return
	}
	var found *errs.InputError
	if def, _, known := t.Policy().Kind(d.Step.Opens.Kind); known && errors.As(s.obstacle(t.Policy(), d, r, def), &found) {
		wrong.Fields = append(wrong.Fields, found.Fields...)
	}
}

// guardDispatch refuses what was drafted before somebody else dispatched or converted the matter, and a late conversion
// that would call off the unit which has the matter by now.
func guardDispatch(d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	late, known := d.Def.Step(records.Text(d.Values.Open[domain.InStep]))
	if staysAtWork(r) && (handsOver(d.Step) && !d.Trial || d.Step.Effect == domain.Adopt && known && handsOver(late)) {
		wrong.Add("step", "at_work", "这一件已有单位在办，或是特急，请在事项页面上重新转办",
			"A unit has this matter by now, or it is an emergency. Convert it again on its page.")
	}
	if marks.In(d.Open) == marks.Alongside &&
		(r.State == domain.StateConverted || d.Open[domain.InRound] != int64(len(records.Ties(r, marks.Alongside)))) {
		wrong.Add("step", "converted", convertedText.ZH, convertedText.EN)
	}
}

// guardMerge keeps a unit on an emergency. Of any other merge that ends its work, a unit learns in its inbox.
func guardMerge(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || d.Step.Effect != domain.MergeInto || !records.IsEmergency(r) {
		return
	}
	id, err := envelope.ParseRecordID(records.Text(d.Values.Open[domain.InRecord]))
	if err != nil {
		return // The fold refuses it.
	}
	if parent, err := t.Record(id); err == nil && records.CallsOff(r, parent) { // The other half of the merge reports an error.
		unit := t.Policy().Name(r.Holder)
		wrong.Add("record", "unit_under_way", unit+"正在处置这件特急，归并会把他们撤下。请把另一件并入本件，或先在另一件上请他们协办",
			unit+" is handling this emergency, and the merge would call them off. Merge the other way, or first ask them to help there.")
	}
}

var convertedText = domain.Text{ZH: "已经转办过，要改请先撤回转办", EN: "It has been converted already. Take that conversion back first."}

func convertedAlready() error { return errs.Wrong("", "converted", convertedText.ZH, convertedText.EN) }

// obstacle says why a matter cannot become one of the target kind, or returns nil.
func (s *service) obstacle(p *policy.Policy, d *matter.Draft, r *domain.Record, target *domain.Definition) error {
	live, err := s.liveAlongside(d.Def, r)
	if err != nil {
		return err
	}
	if live != nil {
		if origin, _ := records.Origin(live); staysAtWork(r) || origin != r.ID || live.Definition.ID != target.ID {
			return convertedAlready()
		}
		return nil
	}
	if err := s.refuseAccusation(p, r); err != nil {
		return err
	}
	if !s.app.Records.Protection.AccessOf(d.Caller, r).Contact {
		return errs.Wrong("", "reporter_withheld", "反映人的姓名和电话由值班室保管，请值班室转办，或先提供给您",
			"The desk keeps the reporter's name and telephone. Ask the desk to convert the matter, or to release them first.")
	}
	if _, has := target.FieldAt(domain.FieldCommittee); has && committeeFor(p, d.Caller, r) == "" {
		return errs.Wrong("", "no_committee", "还没有设立调解委员会，请管理员先在“机构”里添加",
			"There is no mediation committee yet. Ask the administrator to add one to the organisations.")
	}
	if err := s.app.Records.RequireKeys(r, r.Sealed...); err != nil { // The new matter would lack the text for good.
		return err
	}
	return lacking(target, func(key string) bool {
		sources, carried := d.Step.Opens.Carry[key]
		return carried && d.Step.Opens.Values[key] == "" && !slices.ContainsFunc(strings.Split(sources, "|"), r.Has)
	})
}

// refuseAccusation refuses a matter whose words have become an accusation by an earlier conversion. Another conversion would
// bring them to further readers. The parts of a call have words of their own, and may still be converted.
func (s *service) refuseAccusation(p *policy.Policy, r *domain.Record) error {
	if !domain.ProtectionOf(r).Accuses {
		return nil
	}
	relatives, err := s.app.Records.Relatives(r)
	for _, other := range relatives {
		origin, relation := records.Origin(other)
		def, known := p.Definition(other.Definition)
		if known && origin == r.ID && relation == records.RelationConvertedFrom && domain.Accuses(def, other.Bare()) {
			return errs.Wrong("", "accused", "同一件事已登记为检举控告，本件不能再转办，请在那一件上办理",
				"The same complaint is an accusation, so this matter is not converted again. Work on the accusation.")
		}
	}
	return err
}

// findsNobody reports whether a step converts a matter to a kind on which nobody at its tenant works.
func findsNobody(p *policy.Policy, f lookup.Found, stepID string) bool {
	step, known := f.Def.Step(stepID)
	if !known || !step.Converts() {
		return false
	}
	target, _, known := p.Kind(step.Opens.Kind)
	return known && !p.Handles(target, f.Record.Custodian)
}

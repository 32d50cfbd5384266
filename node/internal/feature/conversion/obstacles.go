package conversion

import (
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
)

// guardConversion refuses a conversion that no input could make possible. It reads no sealed text, because pages ask it too.
func (s *service) guardConversion(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || !d.Step.Converts() {
		return
	}
	var found *errs.InputError
	if def, _, known := t.Policy().Kind(d.Step.Opens.Kind); known && errors.As(s.obstacle(t.Policy(), d, r, def), &found) {
		wrong.Fields = append(wrong.Fields, found.Fields...)
	}
}

// obstacle says why a matter cannot become one of the target kind, or returns nil.
func (s *service) obstacle(p *policy.Policy, d *matter.Draft, r *domain.Record, target *domain.Definition) error {
	if p.WithholdsReporter(d.Caller, r) {
		return errs.Wrong("", "reporter_withheld", "反映人的姓名和电话由指挥室保管，请指挥室转办，或先提供给您",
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

// findsNobody reports whether a step converts a matter to a kind on which nobody at its tenant works.
func findsNobody(p *policy.Policy, f lookup.Found, stepID string) bool {
	step, known := f.Def.Step(stepID)
	if !known || !step.Converts() {
		return false
	}
	target, _, known := p.Kind(step.Opens.Kind)
	return known && !p.Handles(target, f.Record.Custodian)
}

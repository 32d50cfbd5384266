package policy

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// This is the gate for whatever waits for a rules level. Such work is refused, and has no lesser form at a lower level.
// Nothing that protects people or rings for help may stand behind it.

// NewerRules is what the gate says.
var NewerRules = domain.Text{
	ZH: "这项功能要等新一级规则启用，启用时间见“县级联网”页",
	EN: "This needs the newer rules. The page County says when they come into force.",
}

// NeedLevel refuses with newer_rules unless a rules level is in force.
func (p *Policy) NeedLevel(level uint16) error { return gate(p.Box.Newest() >= level) }

// NeedKind refuses with newer_rules until the level of a kind, or of its version with these fields, has brought it.
func (p *Policy) NeedKind(id string, fields ...string) error {
	def, _, open := p.Kind(id)
	for _, path := range fields {
		if open {
			_, open = def.FieldAt(path)
		}
	}
	return gate(open)
}

func gate(open bool) error {
	if open {
		return nil
	}
	return errs.Wrong("", "newer_rules", NewerRules.ZH, NewerRules.EN)
}

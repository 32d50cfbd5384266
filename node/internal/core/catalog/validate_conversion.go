package catalog

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// conversion checks this kind's side of an opening that has outcomes.
func (v *validator) conversion(path string, s *domain.Step) {
	o := s.Opens
	if !s.Converts() {
		if o.Holder != "" || o.Likely != nil || o.People != nil || len(o.Codes)+len(o.Carry) > 0 {
			v.bad(path+".outcomes", "转办步骤需要写明 outcomes", "A conversion needs its outcomes.")
		}
		return
	}
	if s.To != domain.StateConverted {
		v.bad(path, "转办步骤应进入状态 "+domain.StateConverted, "A conversion leads to the state "+domain.StateConverted+".")
	}
	for target, sources := range o.Carry {
		for source := range strings.SplitSeq(sources, "|") {
			if f := v.topField(source); f == nil || f.Type == domain.TypeGroup || f.Sensitivity == domain.SenseSecret {
				v.bad(path+".carry."+target, "不能带过去的字段 "+source, "The field "+source+" cannot be carried over.")
			}
		}
	}
	for i, outcome := range o.Outcomes {
		step, known := v.def.Step(outcome.Step)
		if !known || !slices.Contains(step.Roles, domain.RoleBox) || !slices.Contains(step.From, s.To) ||
			len(outcome.States) == 0 || outcome.Text == "" {
			v.bad(fmt.Sprintf("%s.outcomes[%d]", path, i), "需要写明 states、text，以及转办后本机可以办的步骤 step",
				"Give states, a text, and a step that the box may take after the conversion.")
		}
	}
}

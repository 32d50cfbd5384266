package catalog

import (
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
)

const lastInMenu = 9

// register checks what registers alone have: who reads an entry, its name, and
// what no two entries share.
func (v *validator) register() {
	d := v.def
	if d.Family != domain.FamilyRegister {
		if len(d.Readers)+len(d.Unique)+len(d.Beside)+len(d.Proposes)+len(d.Shared) > 0 || d.Menu != 0 {
			v.bad("readers", "readers、unique、beside、menu、proposes 和 shared 只用于台账（family: register）",
				"Only a register has readers, unique, beside, menu, proposes and shared.")
		}
		return
	}
	for i, role := range d.Readers {
		if !slices.Contains(domain.Roles(), role) || slices.Contains(domain.AdminRoles(), role) {
			v.bad(fmt.Sprintf("readers[%d]", i), "没有业务角色 "+role, "There is no role "+role+" that does casework.")
		}
	}
	if name, ok := d.FieldAt(domain.FieldTitle); !ok || name.Type != domain.TypeText || !name.Required {
		v.bad("fields", "台账须有必填的文字字段 title，作为条目名称", "A register needs a required text field title that names an entry.")
	}
	for i, key := range d.Unique {
		if f, ok := d.FieldAt(key); !ok || f.Type == domain.TypeGroup {
			v.bad(fmt.Sprintf("unique[%d]", i), "没有字段 "+key, "There is no field "+key+".")
		}
	}
	for target, key := range d.Proposes {
		if _, ok := d.FieldAt(key); !ok {
			v.bad("proposes."+target, "没有字段 "+key, "There is no field "+key+".")
		}
	}
	for i, state := range d.Shared {
		if _, ok := d.State(state); !ok {
			v.bad(fmt.Sprintf("shared[%d]", i), "没有状态 "+state, "There is no state "+state+".")
		}
	}
	if d.Menu < 0 || d.Menu > lastInMenu {
		v.bad("menu", "menu 是菜单里的位置，1 至 9", "menu is a place in the menu, from 1 to 9.")
	}
	if d.Restricted != nil {
		v.bad("restricted", "台账由 readers 决定谁能看，不设 restricted", "Who reads a register is said by readers, not by restricted.")
	}
}

// ref checks from where a field chooses. A register may be added later than the
// kinds that choose from it.
func (v *validator) ref(path string, f *domain.Field) {
	switch {
	case f.Type != domain.TypeRef:
		if len(f.From)+len(f.Fills) > 0 {
			v.bad(path, "from 和 fills 只用于 ref 字段", "Only a ref has from and fills.")
		}
		return
	case len(f.From) == 0:
		v.bad(path+".from", "ref 字段须写明从哪些台账选择", "A ref names the registers that it chooses from.")
	case len(f.From) > maxRegisters:
		v.bad(path+".from", fmt.Sprintf("最多 %d 个台账", maxRegisters), fmt.Sprintf("At most %d registers.", maxRegisters))
	}
	seen := map[string]bool{}
	for i, id := range f.From {
		v.unique(fmt.Sprintf("%s.from[%d]", path, i), id, seen)
	}
}

const maxRegisters = 8 // that one field chooses from

package lists

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// organisationRow turns a row of stations, grids or committees into the input that creates the unit.
func organisationRow(in *intake, v map[string]any, level string, wrong *errs.InputError) matter.Input {
	code, name := records.Text(v["code"]), records.Text(v["name"])
	parent := in.parentOfUnit(records.Text(v["parent"]), level, wrong)
	if code == "" {
		code = in.makeUnitCode(parent, name, wrong)
	} else {
		code = in.takeUnitCode(code, level, wrong)
	}
	v["code"], v["parent"] = code, parent
	in.units[name] = append(in.units[name], code)
	if _, given := v["level"]; !given {
		v["level"] = level
	}
	if p, ok := v["point"].(sheet.Point); ok {
		v["point"] = map[string]any{"lng": p.Lng, "lat": p.Lat}
	}
	return matter.Input{Fields: v}
}

// parentOfUnit finds a parent by its name or code, among the box's units and then among the earlier rows.
func (in *intake) parentOfUnit(given, level string, wrong *errs.InputError) string {
	known := in.places.Find(given)
	switch {
	case len(known) == 1 && !domain.Within(in.p, known[0], in.box.Ledger.Organisation()):
		wrong.Add("parent", "foreign_org", "上级机构不在本机所属的范围内", "The parent does not belong to this box.")
	case len(known) == 1:
		return known[0]
	case in.seen["code\x00"+given] != 0:
		return policy.NewCode(in.p, in.box.Ledger.Organisation(), level, given)
	case len(known) == 0 && len(in.units[given]) == 1:
		return in.units[given][0]
	default:
		wrong.Add("parent", "unknown_org", "没有找到上级机构，请写全称或代码；同一文件中的上级应排在前面",
			"There is no such parent. Write its full name or code; a parent in the same file stands before.")
	}
	return given
}

// takeUnitCode checks the code that a row gives, and returns it as it is stored.
func (in *intake) takeUnitCode(given, level string, wrong *errs.InputError) string {
	stored := policy.NewCode(in.p, in.box.Ledger.Organisation(), level, given)
	switch {
	case in.p.CodeTaken(stored):
		wrong.Add("code", "taken", "代码已经使用，请删去这一行或换一个代码", "The code is in use. Remove the row or choose another code.")
	case strings.ContainsAny(given, "@|/ ") || len(given) < 3:
		wrong.Add("code", "bad_code", "代码至少 3 位，用字母、数字和横线，如 330681109-S01；也可以不填",
			"A code has at least 3 letters, digits or dashes, such as 330681109-S01. It may also be left empty.")
	}
	in.once(wrong, "code", given)
	return stored
}

// makeUnitCode derives a code from the parent and the name. Such a row is recognised by those two, so a repeated import doubles nothing.
func (in *intake) makeUnitCode(parent, name string, wrong *errs.InputError) string {
	code := policy.MakeCode(in.box.Ledger.Organisation(), parent+"\x00"+name)
	exists := in.p.CodeTaken(code)
	for _, other := range in.places.Find(name) {
		unit := in.p.ByCode[other]
		exists = exists || unit != nil && unit.Parent == parent && unit.Name == name
	}
	if exists {
		wrong.Add("name", "taken", "这个上级下已有同名机构，请删去这一行；确是另一个机构的，请填写代码",
			"The parent has a unit of this name. Remove the row, or give a code if it is another unit.")
	}
	in.once(wrong, "name", code)
	return code
}

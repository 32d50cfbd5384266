package lists

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

const (
	fieldParent = "parent"
	// codeUnitKnown marks a row whose unit the box has. A move leaves it out without asking.
	codeUnitKnown = "unit_known"
)

var (
	villageHeadings = []string{"村名", "村社名称", "村名称", "行政村名称", "村社", "村社区", "行政村", "村居", "村居名称", "村", "社区", "社区名称"}
	stationHeadings = []string{"机构名称", "单位名称", "站所名称", "网格名称", "部门名称", "科室名称", "站办所名称", "站办所", "站所", "部门", "科室", "单位"}
)

// organisationList: villages, stations and grids under the township, or mediation committees.
// Who mediates for a committee stands in the list of people, as a role held at it.
func (b *Lists) organisationList(l *List) {
	levels := []string{domain.LevelStation, domain.LevelGrid}
	called := stationHeadings
	l.title = domain.Text{ZH: "站所和网格", EN: "Stations and grids"}
	switch l.id {
	case ListCommittees:
		levels, called = []string{domain.LevelCommittee}, []string{"机构名称", "单位名称", "调委会名称", "委员会名称"}
		l.title = domain.Text{ZH: "调解委员会", EN: "Mediation committees"}
	case ListVillages:
		levels, called = []string{domain.LevelVillage}, villageHeadings
		l.title = domain.Text{ZH: "村（社区）", EN: "Villages"}
	}
	keys := []string{"code", "name"}
	l.pick(b, "code", "代码", "编码", "区划代码").Required = false
	l.pick(b, "name", called...)
	if l.id == ListStations {
		f := l.pick(b, "level", "类别", "类型", "级别")
		f.Required = false
		f.Words = []sheet.Word{{Text: "站办所", Code: domain.LevelStation}}
		f.Codes = slices.DeleteFunc(slices.Clone(f.Codes), func(c domain.Code) bool { return !slices.Contains(levels, c.Code) })
		l.pick(b, "grid_kind")
		keys = append(keys, "level", "grid_kind")
	}
	if l.id != ListCommittees {
		l.pick(b, "households", "总户数")
		l.pick(b, "population", "人口", "总人口", "人口数")
		keys = append(keys, "households", "population")
	}
	l.pick(b, fieldParent, "上级", "所属乡镇", "所属单位", "所属村社")
	abbr := l.pick(b, "abbr", "调委会简称", "案号简称")
	abbr.Required = l.id == ListCommittees
	if l.id == ListCommittees {
		l.pick(b, "specialities")
		keys = append(keys, "specialities")
	}
	l.pick(b, "phone", "办公电话", "值班电话", "村委电话", "村委会电话", "座机", "电话", "联系电话").Type = sheet.TypePhone
	l.pick(b, "point")
	l.pick(b, "aliases", "旧名称", "原名称")
	keys = append(keys, fieldParent, "abbr", "phone", "aliases")
	l.row = func(in *intake, v map[string]any, wrong *errs.InputError) matter.Input {
		return organisationRow(in, v, levels[0], wrong)
	}
	l.values = func(r *domain.Record) (map[string]any, error) {
		if r.State != "active" || !slices.Contains(levels, r.Text("level")) {
			return nil, nil
		}
		v, err := b.Lookup.PlainValues(r, keys...)
		if r.Has("point/lng") {
			v["point"] = sheet.Point{Lng: r.Int("point/lng"), Lat: r.Int("point/lat")}
		}
		return v, err
	}
}

var (
	// otherName is a former name, or that of a second office, in brackets: 白鹭村（原鹭山村）.
	otherName     = regexp.MustCompile(`^(\p{Han}+)[(（](?:原名?)?(\p{Han}+(?:村|社区|办|所|站|中心))[)）]$`)
	committeeName = regexp.MustCompile(`(调委会|调解委员会)$`)
	villageKind   = regexp.MustCompile(`([村区居场队会]|[^\p{Han}])$`)
)

// organisationRow turns a row into the input that creates the unit.
func organisationRow(in *intake, v map[string]any, level string, wrong *errs.InputError) matter.Input {
	code, name := records.Text(v["code"]), withoutSpacing(records.Text(v["name"]))
	if m := otherName.FindStringSubmatch(name); m != nil && code == "" && v["aliases"] == nil {
		name, v["aliases"] = m[1], []string{m[2]}
	}
	if level == domain.LevelVillage && !villageKind.MatchString(name) {
		name += "村"
	}
	if level == domain.LevelStation && v["level"] == nil && committeeName.MatchString(name) { // Offices list it among their stations.
		level, v["abbr"] = domain.LevelCommittee, cmp.Or(records.Text(v["abbr"]), in.freeAbbr(name))
	}
	if v["name"] = name; v["level"] == nil && level == domain.LevelStation && strings.HasSuffix(name, "网格") {
		v["level"] = domain.LevelGrid
	}
	parent := in.parentOfUnit(cmp.Or(records.Text(v[fieldParent]), in.usualParent(name, level, v["level"])), level, wrong)
	if level == domain.LevelVillage {
		in.checkVillage(name, parent, wrong)
	}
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

// freeAbbr returns the shortest beginning of a committee's name, from two characters, that no other unit's numbers carry.
func (in *intake) freeAbbr(name string) string {
	taken := map[string]bool{}
	for _, o := range in.rules.ByCode {
		taken[o.Abbr] = true
	}
	runes, n := []rune(name), 2
	for n < len(runes) && taken[string(runes[:n])] {
		n++
	}
	return string(runes[:n])
}

// withoutSpacing removes the blanks by which a Chinese name is set to the width of its column: 司　法　所.
func withoutSpacing(name string) string {
	if strings.IndexFunc(name, func(r rune) bool { return r < 128 && r > ' ' }) < 0 {
		return strings.Join(strings.Fields(name), "")
	}
	return name
}

// usualParent is the village that a grid's or committee's name has, and otherwise the box's own township.
func (in *intake) usualParent(name, level string, given any) string {
	if village := in.villages.In(name); village != "" && (level == domain.LevelCommittee || given == domain.LevelGrid) {
		return village
	}
	return in.box.Ledger.Organisation()
}

// checkVillage refuses a village that its township has under any spelling, and one that would lie in no township.
func (in *intake) checkVillage(name, parent string, wrong *errs.InputError) {
	if o := in.p.ByCode[parent]; o != nil && o.Level != domain.LevelTownship {
		wrong.Add(fieldParent, "no_township", "村（社区）的上级应是乡镇，请加一列“所属乡镇”", "A village lies in a township. Add a column that names it.")
	}
	for _, code := range in.places.Find(name) {
		if o := in.p.ByCode[code]; o != nil && o.Name != name && (o.Parent == parent || code == parent) {
			wrong.Add("name", codeUnitKnown, "本机已有“"+o.Name+"”，请跳过这一行", "The box has "+o.Name+" already. Skip the row.")
		}
	}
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
		wrong.Add("code", "taken", "代码已经使用，请跳过这一行或换一个代码", "The code is in use. Skip the row or choose another code.")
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
	if exists || in.loosely && len(in.findUnit(name)) > 0 {
		wrong.Add("name", codeUnitKnown, "这个上级下已有同名机构，请跳过这一行", "The parent has a unit of this name. Skip the row.")
	}
	in.once(wrong, "name", code)
	return code
}

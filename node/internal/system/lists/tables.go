package lists

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// List is a table that the box takes and gives: old matters of a kind,
// people, stations, committees, rosters. Taking a row and giving a record
// are inverse, so that an export can be imported again.
type List struct {
	id      string // of the interface
	title   domain.Text
	Def     *domain.Definition
	step    *domain.Step   // that creates a row's record
	Stages  []*domain.Step // that take up what was open elsewhere
	Fields  []sheet.Field
	people  []string      // keys of the fields that name accounts
	offered *app.FeedKind // nil unless a feature enters the rows
	// row turns converted values into input. What is wrong is told by
	// field.
	row func(in *intake, values map[string]any, wrong *errs.InputError) matter.Input
	// values are what row reads, nil for a record that is not of the list.
	values func(r *domain.Record) (map[string]any, error)
}

// Lists besides the kinds of matters.
const (
	ListPeople     = "people"
	ListVillages   = "villages" // An export has them among the divisions.
	ListStations   = "stations"
	ListCommittees = "committees"
	ListRosters    = "rosters"
)

var masterLists = []string{ListStations, ListCommittees, ListPeople, ListRosters}

// officeLists are all that hold no matters, in the order in which they need one another.
var officeLists = append([]string{ListVillages}, masterLists...)

// intake is the state of one walk over a table: what it has met so far.
type intake struct {
	box      *Lists
	p        *policy.Policy
	seen     map[string]int // key → row
	number   int            // of the row at hand
	places   *sheet.Divisions
	villages policy.VillageNames
	mapped   sheet.Mapping
	people   map[string][]string
	bundle   *Bundle    // of attachments; nil for none
	files    []*Bundled // of the row at hand
	// answers are what was said of words, by field; unknown are names of the
	// row at hand that are nobody's.
	answers map[string]map[string]string
	unknown map[string]string
	doubts  map[string]domain.Text // about the row at hand, by field
	crowds  int                    // names such as 李某等5人
	former  int                    // names of those who handled what is over, and have no account
	live    standing               // of the row at hand

	rules    *policy.Policy      // p with the organisations of the rows so far
	units    map[string][]string // the codes of those organisations, by name
	register *register           // nil where every row is a new record
	staff    *staff              // nil unless the rows are people
	cells    []sheet.Cell        // of the row at hand
	renamed  int                 // user names that were replaced
	loosely  bool                // a station counts as known under any of its spellings
}

func (b *Lists) newIntake(p *policy.Policy, mapped sheet.Mapping) *intake {
	return &intake{box: b, p: p, seen: map[string]int{}, places: p.Places(), mapped: mapped, rules: p.Clone(),
		units: map[string][]string{}, villages: p.VillageNames(b.Ledger.Organisation())}
}

// once refuses a value that an earlier row has.
func (in *intake) once(wrong *errs.InputError, field, value string) {
	if first, twice := in.seen[field+"\x00"+value]; twice && value != "" {
		wrong.Add(field, "twice", fmt.Sprintf("与第 %d 行重复", first), fmt.Sprintf("Stands in row %d already.", first))
		return
	}
	in.seen[field+"\x00"+value] = in.number
}

// phoneNames are headings of telephones.
var phoneNames = []string{"电话", "联系电话", "电话号码", "手机", "手机号", "手机号码", "联系方式"}

// ListOf finds a list by its id. header sizes the columns of repeated
// groups.
func (b *Lists) ListOf(p *policy.Policy, id string, header []string) (*List, error) {
	if l := b.feedList(p, id); l != nil {
		return l, nil
	}
	kind, step := id, stepImport
	switch id {
	case ListPeople:
		kind, step = records.KindAccount, "create"
	case ListVillages, ListStations, ListCommittees:
		kind, step = records.KindOrganisation, "create"
	case ListRosters:
		kind, step = records.KindShift, "plan"
	}
	def, _, ok := p.Kind(kind)
	if !ok {
		return nil, errs.ErrUnknownKind
	}
	create, ok := matter.CreateStep(def, step)
	if !ok {
		return nil, errs.ErrUnknownKind
	}
	l := &List{id: id, Def: def, step: create}
	switch id {
	case ListPeople:
		b.peopleList(l)
	case ListVillages, ListStations, ListCommittees:
		b.organisationList(l)
	case ListRosters:
		b.rosterList(l)
	default:
		b.matterList(l, header)
	}
	l.addMeasures()
	return l, nil
}

// addMeasures lets the list's point come in two columns, and its measured numbers in any unit.
func (l *List) addMeasures() {
	for i := range l.Fields {
		if isMeasured(l.Def, l.Fields[i].Key) {
			l.Fields[i].UnitIn, l.Fields[i].Max = fieldUnit, 0 // Its length counts without the unit.
		}
	}
	if at := slices.IndexFunc(l.Fields, func(f sheet.Field) bool { return f.Type == sheet.TypePoint }); at >= 0 {
		l.Fields[at].Synonyms = append(slices.Clone(l.Fields[at].Synonyms), "坐标", "经纬度", "经纬度坐标", "位置坐标", "地理坐标")
		l.Fields = append(l.Fields, sheet.PointColumns(l.Fields[at])...)
	}
}

// may reports whether a caller may bring the list.
func (l *List) may(c policy.Caller) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(l.step.Roles, g.Role) })
}

// lists are those that a caller may bring.
func (b *Lists) lists(c policy.Caller) []*List {
	p := b.Ledger.Policy.Load()
	var out []*List
	for _, id := range slices.Concat(p.TableKinds(), b.feedIDs(), officeLists) {
		if l, err := b.ListOf(p, id, nil); err == nil && l.may(c) {
			out = append(out, l)
		}
	}
	return out
}

// fieldOf describes a field of the list's kind as a column.
func (b *Lists) fieldOf(def *domain.Definition, f *domain.Field, synonyms ...string) (sheet.Field, bool) {
	var codes []domain.Code
	if t, ok := b.Ledger.Kinds.Embedded.TableOf(def, f.Table); ok {
		for _, r := range t.Rows() {
			codes = append(codes, r.Code)
		}
	}
	out, ok := sheet.FieldOf(f, codes)
	out.Synonyms, out.Words = synonyms, b.registerWords(def, f)
	switch {
	case f.Type == domain.TypeAccount:
		out.Type, ok = sheet.TypeText, true
	case f.Table == "accounts":
		out.Type, out.People, ok = sheet.TypeWords, true, true
	}
	return out, ok
}

func (l *List) pick(b *Lists, key string, synonyms ...string) *sheet.Field {
	f, ok := l.Def.FieldAt(key)
	if !ok {
		panic("service: kind " + l.Def.ID + " has no field " + key) // an embedded kind, tested
	}
	out, _ := b.fieldOf(l.Def, f, synonyms...)
	l.Fields = append(l.Fields, out)
	return &l.Fields[len(l.Fields)-1]
}

func words(v any) []string {
	s, _ := v.([]string)
	return s
}

// slotHours are the hours of the shifts as the table of slots names them;
// reinforced duty has none of its own.
var slotHours = map[string]struct{ start, length time.Duration }{
	"day":   {8 * time.Hour, 9 * time.Hour},
	"night": {17 * time.Hour, 15 * time.Hour},
	"full":  {8*time.Hour + 30*time.Minute, 24 * time.Hour},
}

// rosterList: shifts that are planned.
func (b *Lists) rosterList(l *List) {
	l.title = domain.Text{ZH: "排班表", EN: "Roster"}
	l.pick(b, "date", "值班日期")
	slot := l.pick(b, "slot", "班别", "值班时段", "时段")
	slot.Words = []sheet.Word{
		{Text: "白天", Code: "day"},
		{Text: "日班", Code: "day"},
		{Text: "早班", Code: "day"},
		{Text: "晚上", Code: "night"},
		{Text: "晚班", Code: "night"},
		{Text: "全日", Code: "full"},
		{Text: "24小时", Code: "full"},
	}
	slot.Codes = append(
		[]domain.Code{
			{Code: "day", ZH: "白班", EN: "Day"},
			{Code: "night", ZH: "夜班", EN: "Night"},
			{Code: "full", ZH: "全天", EN: "Whole day"},
		},
		slot.Codes...)
	for _, key := range []string{"start", "end"} {
		f := l.pick(b, key, map[string]string{"start": "开始时间", "end": "结束时间"}[key])
		f.Required, f.Day = false, "date" // 8:00 is that of the day
		if key == "end" {
			f.After = "start"
		}
	}
	l.pick(b, "leader", "带班人", "值班领导", "带班领导")
	l.pick(b, "assigned", "值班员", "值班人", "值班人员")
	l.pick(b, "phone", "电话", "联系电话", "值班员电话", "值班人电话")
	l.row, l.people = rosterRow, []string{"leader", "assigned"}
	l.values = func(r *domain.Record) (map[string]any, error) {
		if r.State != "planned" {
			return nil, nil
		}
		v, err := b.Lookup.PlainValues(r, "date", "slot", "start", "end", "phone")
		v["leader"] = b.usernameOf(r.Text("leader"))
		v["assigned"] = b.usernamesOf(r.List("assigned"))
		return v, err
	}
}

// shiftRows turns the usual plan of a month, which has a column for each shift,
// into one with a row for each.
func shiftRows(t *sheet.Table, l *List) *sheet.Table {
	slot := l.field("slot")
	var shifts []int
	for i, h := range t.Header {
		if l.means(slot, h) {
			shifts = append(shifts, i)
		}
	}
	if len(shifts) == 0 || slices.Contains(sheet.Guess(t.Header, l.Fields), "slot") {
		return t
	}
	return t.Unfold(shifts, slot.Title.ZH, l.field("assigned").Title.ZH)
}

// means reports a heading that is one of a field's codes.
func (l *List) means(f *sheet.Field, heading string) bool {
	return slices.ContainsFunc(f.Codes, func(c domain.Code) bool { return c.ZH == heading || c.EN == heading }) ||
		slices.ContainsFunc(f.Words, func(w sheet.Word) bool { return w.Text == heading })
}

func rosterRow(in *intake, v map[string]any, wrong *errs.InputError) matter.Input {
	date, slot := records.Text(v["date"]), records.Text(v["slot"])
	in.once(wrong, "slot", date+" "+slot)
	in.box.checkShift(date, slot, wrong)
	day, err := time.ParseInLocation(time.DateOnly, date, records.Local)
	hours, known := slotHours[slot]
	switch {
	case err != nil: // told by its column
	case v["start"] == nil && v["end"] == nil && known:
		start := day.Add(hours.start)
		v["start"], v["end"] = start.UnixMilli(), start.Add(hours.length).UnixMilli()
	case v["start"] == nil || v["end"] == nil:
		wrong.Add("start", "required", "请填写开始和结束时间", "Give the start and the end.")
	case v["end"].(int64) <= v["start"].(int64) || v["end"].(int64)-v["start"].(int64) > 48*time.Hour.Milliseconds():
		wrong.Add("end", "bad_period", "结束时间应在开始之后 48 小时内", "The end must be within 48 hours after the start.")
	}
	in.accounts(v, wrong, "leader", "assigned")
	return matter.Input{Fields: v}
}

// checkShift refuses a shift that stands in the plan.
func (b *Lists) checkShift(date, slot string, wrong *errs.InputError) {
	day, err := time.ParseInLocation(time.DateOnly, date, records.Local)
	if err != nil {
		return // told by its column
	}
	shifts, err := roster.Of(app.New(b.Views)).Shifts(day.UnixMilli(), day.AddDate(0, 0, 2).UnixMilli())
	if err != nil {
		wrong.Add("slot", "unread", "读不了已有的排班，请重试", "The roster cannot be read. Try again.")
	} else if slices.ContainsFunc(shifts, func(r *domain.Record) bool { return r.Text("date") == date && r.Text("slot") == slot }) {
		wrong.Add("slot", "taken", "这一天的这个班次已经排过，请跳过这一行", "This shift is planned already. Skip the row.")
	}
}

// accounts replaces login names, or names that one person alone has, by
// accounts.
func (in *intake) accounts(v map[string]any, wrong *errs.InputError, keys ...string) {
	for _, key := range keys {
		switch names := v[key].(type) {
		case string:
			v[key] = in.account(wrong, key, names)
		case []string:
			var ids, left []string
			for _, n := range names {
				if n = withoutNumber(n); in.answers[key][n] == KeptName {
					left = append(left, n)
					continue
				}
				ids = append(ids, in.account(wrong, key, n))
			}
			v[key] = ids
			if len(left) > 0 {
				v[FieldFormer] = strings.Join(left, "、")
			}
		}
	}
}

// keptName answers the question who somebody is: a name that stays one, of a
// mediator who left before there were accounts.
const (
	KeptName    = "="
	FieldFormer = "former_mediators"
)

// calledName is a person with the phone number behind, as rosters have it.
var calledName = regexp.MustCompile(`^(\p{Han}[^\d(（]*?)\s*[(（]?\s*[\d -]{5,}[)）]?$`)

func withoutNumber(name string) string {
	if m := calledName.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	return name
}

// called are the accounts of a login name, or of a person's name.
func (in *intake) called(name string) []string {
	if id, ok := in.p.Usernames[strings.ToLower(name)]; ok && in.p.Accounts[id] != nil {
		return []string{id.String()}
	}
	if in.people == nil {
		in.people = map[string][]string{}
		for id, acc := range in.p.Accounts {
			if doesCasework(acc) {
				full := withoutSpacing(in.box.Lookup.StaffName(id))
				in.people[full] = append(in.people[full], id.String())
			}
		}
	}
	return in.people[withoutSpacing(name)]
}

func (in *intake) account(wrong *errs.InputError, key, name string) string {
	name = withoutNumber(name)
	name = cmp.Or(in.answers[key][name], name)
	found := in.called(name)
	if len(found) != 1 {
		if in.unknown == nil {
			in.unknown = map[string]string{}
		}
		in.unknown[key] = name
	}
	switch len(found) {
	case 1:
		return found[0]
	case 0:
		wrong.Add(
			key,
			"unknown_person",
			"没有账号“"+records.Clip(name)+"”，请写登录名，或先导入人员",
			"There is no such account. Write the user name, or import people first.",
		)
	default:
		wrong.Add(key, "ambiguous_person", "有几个人都叫“"+records.Clip(name)+"”，请写登录名", "Several people have this name. Write the user name.")
	}
	return ""
}

func (b *Lists) usernameOf(id string) string {
	rid, err := envelope.ParseRecordID(id)
	if acc := b.Ledger.Policy.Load().Accounts[rid]; err == nil && acc != nil {
		return acc.Username
	}
	return id
}

func (b *Lists) usernamesOf(ids []string) []string {
	out := make([]string, len(ids))
	for i, id := range ids {
		out[i] = b.usernameOf(id)
	}
	return out
}

// matterList: old matters of a kind that has a step import, by the fields
// that the step names, or all.
func (b *Lists) matterList(l *List, header []string) {
	l.title = l.Def.Title
	if l.Def.Family != domain.FamilyRegister { // an entry has no number
		l.Fields = append(l.Fields, sheet.Field{
			Key:      numberColumn,
			Title:    domain.Text{ZH: "编号", EN: "Number"},
			Synonyms: []string{"案号", "案件编号", "事件编号"},
			Type:     sheet.TypeText,
			Max:      60,
		})
	}
	var people []string
	var added []sheet.Field // that the first release did not have: programs know columns by their place
	for i := range l.Def.Fields {
		f := &l.Def.Fields[i]
		if !l.step.Takes(f.Key) {
			continue
		}
		if f.Type == domain.TypeGroup {
			for n := range groupItems(f, header) {
				l.item(b, f, n)
			}
			continue
		}
		column, ok := b.fieldOf(l.Def, f, registerNames[f.Key]...)
		if !ok {
			continue
		}
		column.Required = column.Required && !importedSource(column.Codes)
		if f.Key == "escalated" && l.Def.ID == records.KindMediation { // Its stored title says that the police know.
			column.Title, column.Synonyms = domain.Text{ZH: f.Title.In("zh"), EN: f.Title.In("en")}, []string{f.Title.ZH, f.Title.EN}
		}
		if f.Type == domain.TypeTime {
			column.Day = f.Key + dayKey
			l.Fields = append(l.Fields, column, dayColumn(column))
			continue
		}
		if f.Type == domain.TypeAccount || f.Table == "accounts" {
			people = append(people, f.Key)
		}
		if f.Key == domain.FieldAssigned && l.Def.ID == records.KindEvent {
			added = append(added, column)
			continue
		}
		l.Fields = append(l.Fields, column)
	}
	if _, ok := l.Def.Step(records.StepAttach); ok {
		l.Fields = append(
			l.Fields,
			sheet.Field{Key: filesColumn, Title: domain.Text{ZH: "附件", EN: "Attachments"}, Type: sheet.TypeText,
				Max: matter.MaxNote, Linked: true,
				Synonyms: []string{"附件文件", "附件名称", "附件文件名", "扫描件", "扫描文件", "电子档案", "卷宗文件"}},
		)
	}
	l.standingColumns()
	l.Fields = append(l.Fields, added...)
	if l.id == records.KindMediation {
		l.ledgerColumns()
	}
	l.people = people
	l.row = func(in *intake, v map[string]any, wrong *errs.InputError) matter.Input {
		return matterRow(in, l, v, people, wrong)
	}
	l.values = func(r *domain.Record) (map[string]any, error) { return b.matterValues(l, r, people) }
}

const dayKey = "/day"

// dayColumn is one for the day of a time, where a register has the two apart
// or the day alone.
func dayColumn(f sheet.Field) sheet.Field {
	days := []string{"日期"}
	for _, name := range slices.Concat(f.Synonyms, []string{f.Title.ZH}) {
		days = append(days, strings.Replace(name, "时间", "日期", 1))
	}
	return sheet.Field{
		Key:      f.Day,
		Title:    domain.Text{ZH: f.Title.ZH + "（日期）", EN: f.Title.EN + " (day)"},
		Type:     sheet.TypeDateTime,
		Future:   f.Future,
		Helper:   true,
		Synonyms: slices.DeleteFunc(days, func(day string) bool { return slices.Contains(f.Synonyms, day) }),
	}
}

// registerNames are headings of registers that townships kept by hand, by
// the fields that hold the same.
var registerNames = map[string][]string{
	"title":     {"标题", "名称", "案由", "案名", "纠纷名称", "事项名称", "事件名称"},
	"type":      {"类型", "类别", "纠纷类型", "事件类型", "隐患类型", "隐患种类"},
	"village":   {"村", "村名", "属地", "村社", "村社区", "村居", "所在村", "所属村社"},
	"facts":     {"简况", "案情", "主要内容", "事由", "案情简介", "简要案情", "基本案情", "纠纷简况", "纠纷简要情况", "基本情况"},
	"content":   {"内容", "简况", "事件描述", "基本情况", "隐患描述", "隐患内容", "存在问题", "存在的问题", "处置经过"},
	"place":     {"地点"},
	"outcome":   {"结果", "处理结果", "办理结果"},
	"amount":    {"金额", "涉案金额"},
	"agreed_on": {"达成协议日期", "签订日期"},
	"committee": {"调委会", "调解组织", "受理单位", "调委会名称"},
	"assigned":  {"调解员姓名", "经办人", "经办", "承办人", "调解人"},
	"source":    {"受理方式", "纠纷来源", "来源"},

	"contact":       {"联系人", "企业负责人", "现场负责人"},
	"contact_phone": phoneNames,
	"unit":          {"单位名称", "企业名称", "受检单位", "检查单位", "检查对象"},
	"inspected_at":  {"排查时间", "发现时间"},
	"rectify_by":    {"整改时限", "完成时限", "整改完成时限", "整改完成日期"},
	"grade":         {"等级", "级别", "隐患等级"},
	"measures":      {"整改措施", "整改意见", "处置措施", "采取措施"},
	"result":        {"整改结果", "整改落实情况", "处理情况"},

	"plan":    {"突发事件类型", "事件类型", "灾种", "灾害类型"},
	"level":   {"响应等级", "事件等级"},
	"moved":   {"转移人数", "已转移人数"},
	"injured": {"受伤人数", "伤"},
	"missing": {"失踪人数"},
	"dead":    {"死亡人数", "亡"},

	"occurred_at":       {"时间"},
	"accepted_on":       {"受理日期", "受理时间", "受案日期", "受案时间"},
	"performed_on":      {"履行日期", "履行时间"},
	"court_accepted_on": {"法院受理时间"},
}

// defaultItems is how many entries of a group get columns of their own when
// a table does not ask for more.
const defaultItems = 2

// groupItems counts the numbered columns of a group in a header.
func groupItems(f *domain.Field, header []string) int {
	n := defaultItems
	if called := itemNames["name"]; slices.ContainsFunc(f.Fields, func(f domain.Field) bool { return f.Key == "name" }) {
		people := 0
		for _, h := range header {
			if slices.Contains(called, h[strings.LastIndexByte(h, '/')+1:]) {
				people++
			}
		}
		n = max(n, people)
	}
	for slices.ContainsFunc(header, func(h string) bool { return strings.Contains(h, f.Title.ZH+strconv.Itoa(n+1)) }) {
		n++
	}
	return n
}

// item gives columns to the n-th entry of a group: 当事人1姓名 and so on.
func (l *List) item(b *Lists, group *domain.Field, n int) {
	people := slices.ContainsFunc(group.Fields, func(f domain.Field) bool { return f.Key == "name" })
	var owner *sheet.Owner
	if people {
		owner = &sheet.Owner{Names: []string{group.Title.ZH + strconv.Itoa(n+1)}}
		if parts := partyNames[group.Key]; n < len(parts) {
			owner.Names = append(owner.Names, parts[n].title)
		}
		if n == 0 {
			owner.Names = append(owner.Names, group.Title.ZH)
		}
	}
	for i := range group.Fields {
		f, ok := b.fieldOf(l.Def, &group.Fields[i])
		if !ok {
			continue
		}
		f.Key = fmt.Sprintf("%s/%d/%s", group.Key, n, f.Key)
		f.Title = domain.Text{
			ZH: group.Title.ZH + strconv.Itoa(n+1) + f.Title.ZH,
			EN: fmt.Sprintf("%s %d %s", group.Title.EN, n+1, f.Title.EN),
		}
		f.Required, f.Whole = false, !people // 备注 is no remark on an instalment
		f.Owner, f.Names = owner, append(itemNames[group.Fields[i].Key], group.Fields[i].Title.ZH)
		if owner != nil && group.Fields[i].Key == "name" {
			f.Synonyms = owner.Names
		}
		l.Fields = append(l.Fields, f)
	}
}

// itemNames are headings of a person's own columns.
var itemNames = map[string][]string{
	"name":    {"姓名", "名称"},
	"phone":   phoneNames,
	"idcard":  {"身份证", "身份证号码", "证件号码", "公民身份号码"},
	"address": {"地址", "住所", "家庭住址", "现住址"},
}

// partyNames: registers of mediation cases name the two sides instead of
// numbering them.
var partyNames = map[string][]struct{ title, role string }{"parties": {{"申请人", "applicant"}, {"被申请人", "respondent"}}}

// dateAgreement: the day of the mediation is that of the agreement, where there
// is one and no other day is given for it.
func dateAgreement(v map[string]any) {
	day, given := v["mediated_on"]
	if outcome := records.Text(v["outcome"]); given && v["agreed_on"] == nil && (outcome == "written" || outcome == "oral") {
		v["agreed_on"] = day
		delete(v, "mediated_on")
	}
}

func matterRow(in *intake, l *List, v map[string]any, people []string, wrong *errs.InputError) matter.Input {
	number := records.Text(v[numberColumn])
	in.once(wrong, numberColumn, records.FoldNumber(number))
	in.box.checkNumber(number, wrong)
	in.files = in.attachments(v, wrong)
	in.fillSource(l, v)
	in.splitParties(v)
	in.fillVillage(l, v)
	fillRoles(v)
	dateAgreement(v)
	if l.id == records.KindMediation && in.mapped != nil { // A scanned dossier has no columns.
		l.completeCase(v, wrong)
	}
	if in.live = in.stood(l, v, wrong); in.live.stage == nil {
		in.leaveFormer(l, v, people)
	}
	in.accounts(v, wrong, people...)
	for key, value := range v {
		if p, ok := value.(sheet.Point); ok {
			v[key] = map[string]any{"lng": p.Lng, "lat": p.Lat}
		}
	}
	return matter.Input{Fields: v}
}

// fillVillage takes the village from a matter's words if the table has no column for it.
func (in *intake) fillVillage(l *List, v map[string]any) {
	if in.mapped == nil || len(l.Stages) == 0 || slices.Contains(in.mapped, domain.FieldVillage) || l.field(domain.FieldVillage) == nil {
		return
	}
	place := records.Text(v["place"])
	village := in.villages.In(place, records.Text(v[domain.FieldTitle]))
	if found := in.places.Find(place); village == "" && len(found) == 1 && in.p.ByCode[found[0]].Level == domain.LevelVillage {
		village = found[0]
	}
	if village != "" {
		v[domain.FieldVillage] = village
	} else if place != "" {
		in.doubts = map[string]domain.Text{"place": policy.NoVillage}
	}
}

// fillRoles gives the two sides of a dispute their roles, whatever else is
// known of them.
func fillRoles(v map[string]any) {
	for group, parts := range partyNames {
		for n, part := range parts {
			path := entryPath(group, n)
			for key := range v {
				if strings.HasPrefix(key, path) && v[path+"role"] == nil {
					v[path+"role"] = part.role
					break
				}
			}
		}
	}
}

func (b *Lists) checkNumber(number string, wrong *errs.InputError) {
	if number != "" && b.numberTaken(number) {
		wrong.Add(numberColumn, "taken", "编号在本机已经存在，是否重复导入？请改正编号或跳过这一行",
			"The number stands in the box already. Was the file imported before? Correct it or skip the row.")
	}
}

func (b *Lists) numberTaken(number string) bool {
	hits, err := b.Ledger.Store.Scan(records.KeyOf("n", records.FoldNumber(number)), nil, false, 1)
	return err == nil && len(hits) > 0
}

func (b *Lists) matterValues(l *List, r *domain.Record, people []string) (map[string]any, error) {
	keys := make([]string, 0, len(l.Fields))
	for i := range l.Fields {
		if k := l.Fields[i].Key; k != numberColumn && k != filesColumn && !slices.Contains(standingKeys, k) &&
			l.Fields[i].Type != sheet.TypePoint && !l.Fields[i].Helper {
			keys = append(keys, k)
		}
	}
	v, err := b.Lookup.PlainValues(r, keys...)
	if err != nil {
		return nil, err
	}
	if r.Number != "" {
		v[numberColumn] = r.Number
	}
	if n := records.Listed(l.Def, r); n > 0 {
		v[records.FieldPeople] = n
	}
	l.tellStanding(r, v)
	for _, key := range people {
		switch ids := v[key].(type) {
		case string:
			v[key] = b.usernameOf(ids)
		case []string:
			v[key] = b.usernamesOf(ids)
		}
	}
	for i := range l.Fields {
		if f := &l.Fields[i]; f.Type == sheet.TypePoint {
			if err := b.exactPoint(r, f.Key, v); err != nil {
				return nil, err
			}
		}
	}
	return v, nil
}

// exactPoint reads where a matter is; the open form is snapped to 100 m.
func (b *Lists) exactPoint(r *domain.Record, key string, v map[string]any) error {
	got, err := b.Lookup.PlainValues(r, key+"/exact")
	var p sheet.Point
	if n, _ := fmt.Sscanf(records.Text(got[key+"/exact"]), "%d,%d", &p.Lng, &p.Lat); n == 2 {
		v[key] = p
	}
	return err
}

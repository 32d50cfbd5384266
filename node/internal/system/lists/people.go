package lists

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

const (
	columnRole  = "role"
	columnUnit  = "organisation"
	columnLogin = "login"
	fieldPost   = "post"
	// fieldMustChange marks the rows that get a first password.
	fieldMustChange = "must_change"
)

// roleWords are posts as township lists name them.
var roleWords = slices.Concat(
	wordsFor(domain.RoleVillageCadre, "村书记", "村主任", "村党支部书记", "村委会主任", "村文书", "村两委", "社区干部"),
	wordsFor(domain.RoleGridMember, "专职网格员", "兼职网格员", "网格长"),
	wordsFor(domain.RoleMediator, "人民调解员", "专职调解员"),
	wordsFor(domain.RoleDutyOfficer, "Duty", "指挥室坐席"),
	wordsFor(domain.RoleStationOfficer, "站办所人员"),
	wordsFor(domain.RoleLeader, "带班领导", "Duty leader"),
)

func wordsFor(code string, texts ...string) (words []sheet.Word) {
	for _, text := range texts {
		words = append(words, sheet.Word{Text: text, Code: code})
	}
	return words
}

// peopleList: contacts and logins with a business role. The three administrators are
// named at the founding and by one another, never by a list, and no list
// holds a password.
func (b *Lists) peopleList(l *List) {
	l.title = domain.Text{ZH: "人员", EN: "People"}
	l.pick(b, "username", "用户名", "账号").Required = false
	l.pick(b, "name", "人员姓名", "干部姓名", "名字")
	l.pick(b, "phone", slices.Concat([]string{"手机号码", "手机号", "移动电话", "手机长号", "长号"}, phoneNames)...)
	l.pick(b, fieldPost, "岗位", "现任职务", "职位", "职务岗位", "岗位职务")
	role := sheet.Field{Key: columnRole, Words: roleWords, Title: domain.Text{ZH: "角色", EN: "Role"}, Required: true, Type: sheet.TypeCodes}
	if t, ok := b.Ledger.Kinds.Embedded.Table("role"); ok {
		for _, r := range t.Rows() {
			if !r.Hidden && !domain.IsAdmin(r.Code.Code) {
				role.Codes = append(role.Codes, r.Code)
			}
		}
	}
	l.Fields = append(l.Fields, role,
		sheet.Field{Key: columnUnit, Title: domain.Text{ZH: "单位", EN: "Organisation"}, Required: true, Type: sheet.TypeOrgs,
			Synonyms: slices.Concat([]string{"工作单位", "村社", "机构", "单位部门", "部门单位", "科室站所"}, stationHeadings)},
		sheet.Field{Key: columnLogin, Title: domain.Text{ZH: "开通账号", EN: "Gets a login"}, Type: sheet.TypeBool,
			Synonyms: []string{"是否开通账号", "需要账号", "是否需要账号", "是否登录"}})
	l.row = personRow
	l.values = b.personValues
}

// needs reports whether a table with these columns lacks a field. A post stands in for the role and the unit.
func (l *List) needs(f *sheet.Field, m sheet.Mapping) bool {
	return f.Required && !(l.id == ListPeople && f.Key != "name" && slices.Contains(m, fieldPost))
}

func personRow(in *intake, v map[string]any, wrong *errs.InputError) matter.Input {
	row := &person{name: withoutSpacing(records.Text(v["name"])), phone: records.Text(v["phone"]), post: records.Text(v[fieldPost]),
		grants: in.grantsOfRow(v, wrong)}
	if len(wrong.Fields) > 0 {
		return matter.Input{}
	}
	if liaisonPost.FindString(row.post) == row.post {
		row.post = "" // The grant says it, and the staff list has their real post.
	}
	in.p.CheckGrants(wrong, row.grants)
	given := strings.ToLower(strings.TrimSpace(width.Fold.String(records.Text(v["username"]))))
	row.username = usableUsername(given)
	// Without a column that asks, everybody in a table with user names gets a login.
	if row.login = slices.Contains(in.mapped, "username"); slices.Contains(in.mapped, columnLogin) {
		row.login = v[columnLogin] == true || v[columnLogin] == nil && row.username != ""
	}
	if in.staff.meet(in, row, wrong); in.staff.known == nil {
		row.username = cmp.Or(row.username, in.proposeUsername(row))
		in.renamed = one(given != "" && row.username != given && row.login)
		policy.CheckUsername(wrong, "username", row.username)
		if _, taken := in.p.Usernames[row.username]; taken {
			wrong.Add("username", "taken", "用户名已有人使用，请换一个", "The user name is taken. Choose another.")
		}
		in.once(wrong, "username", row.username)
	}
	fields := map[string]any{"username": row.username, "name": row.name, domain.FieldGrants: policy.GrantTexts(row.grants)}
	for key, value := range map[string]string{"phone": row.phone, fieldPost: row.post} {
		if value != "" {
			fields[key] = value
		}
	}
	if row.login {
		fields[fieldMustChange] = true
	}
	return matter.Input{Fields: fields}
}

// grantsOfRow reads a row's roles, or derives them from its post and units.
func (in *intake) grantsOfRow(v map[string]any, wrong *errs.InputError) (grants []domain.Grant) {
	roles, units, post := words(v[columnRole]), words(v[columnUnit]), records.Text(v[fieldPost])
	if len(units) == 0 {
		units = []string{in.unitInPost(post)}
	}
	if len(roles) > 0 && len(units) != 1 && len(units) != len(roles) {
		wrong.Add(columnUnit, "one_each", "单位应写一个，或与角色一一对应", "Give one organisation, or one for each role in the same order.")
		return nil
	}
	for i, role := range roles {
		grants = union(grants, in.grantAt(role, units[min(i, len(units)-1)]))
	}
	if len(roles) > 0 {
		return grants
	}
	for _, unit := range units {
		grants = union(grants, in.grantsOfPost(post, unit, in.written(columnUnit))...)
	}
	if grants[0] == (domain.Grant{Role: domain.RoleStationOfficer, Organisation: in.box.Ledger.Organisation()}) {
		in.doubts = map[string]domain.Text{fieldPost: {ZH: "从职务和单位看不出角色，按站所人员登记；开通账号前请核对",
			EN: "Post and unit suggest no role, so it is station officer. Check that before giving a login."}}
	}
	return grants
}

func union(grants []domain.Grant, more ...domain.Grant) []domain.Grant {
	grants = slices.Clone(grants)
	for _, g := range more {
		if !slices.Contains(grants, g) {
			grants = append(grants, g)
		}
	}
	return grants
}

// written returns a field's cell in the row at hand.
func (in *intake) written(key string) string {
	if at := slices.Index(in.mapped, key); at >= 0 {
		return withoutSpacing(in.cells[at].Text)
	}
	return ""
}

// usableUsername returns "" for what cannot be typed at the sign-in. Staff lists have a telephone number with spaces in
// that column, or the person's name.
func usableUsername(given string) string {
	if mobile := mobileOf(given); mobile != "" && !strings.ContainsFunc(given, unicode.IsLetter) {
		return mobile
	}
	if strings.Trim(given, "-—/") == "" || strings.ContainsFunc(given, func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
		return ""
	}
	return given
}

// mobileOf returns the digits of a mobile number, and "" for anything else.
func mobileOf(phone string) string {
	if digits := domain.NormalNumber(domain.NormalPhone(phone)); len(digits) == 11 && digits[0] == '1' {
		return digits
	}
	return ""
}

// proposeUsername gives a login its mobile number, which people know by heart, and anybody else their name in letters.
func (in *intake) proposeUsername(row *person) string {
	free := func(s string) bool { return in.p.Usernames[s].IsZero() && in.seen["username\x00"+s] == 0 }
	if mobile := mobileOf(row.phone); row.login && mobile != "" && free(mobile) {
		return mobile
	}
	return cmp.Or(policy.ProposeUsername(row.name, free), policy.ProposeUsername("contact", free))
}

func (b *Lists) personValues(r *domain.Record) (map[string]any, error) {
	if r.State != policy.AccountActive || r.Text("username") == records.BreakGlassUser {
		return nil, nil
	}
	var roles, orgs []string
	for _, g := range policy.GrantsOf(r.List(domain.FieldGrants)) {
		if !domain.IsAdmin(g.Role) {
			roles, orgs = append(roles, g.Role), append(orgs, g.Organisation)
		}
	}
	if len(roles) == 0 {
		return nil, nil
	}
	if !slices.ContainsFunc(orgs, func(o string) bool { return o != orgs[0] }) {
		orgs = orgs[:1]
	}
	v, err := b.Lookup.PlainValues(r, "username", "name", "phone", fieldPost)
	v[columnRole], v[columnUnit], v[columnLogin] = roles, orgs, r.Has(records.FieldPassword)
	return v, err
}

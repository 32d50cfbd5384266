package upkeep

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// An entry of the audit is told in a sentence that names matters by number, and fields by title. It never has their content.

// sentences tell the actions that have an object. Any other action is told by its title in the table audit_action.
var sentences = map[string]domain.Text{
	"reveal":          {ZH: "查看了{object}的{field}", EN: "Read {field} of {object}"},
	"open_matter":     {ZH: "打开了{object}", EN: "Opened {object}"},
	"open_file":       {ZH: "打开了{object}的附件", EN: "Opened an attachment of {object}"},
	"print":           {ZH: "打印了{object}的{paper}", EN: "Printed {paper} of {object}"},
	"take_along":      {ZH: "把{object}存到了手机", EN: "Kept {object} on a phone"},
	"correct":         {ZH: "更正了已办结的{object}", EN: "Corrected the closed {object}"},
	"deny_danger":     {ZH: "填写{object}时确认无人遇险", EN: "Said that nobody is in danger when writing on {object}"},
	"deny_accusation": {ZH: "填写{object}时确认不是举报", EN: "Said that it is no accusation when writing on {object}"},
	"data_review":     {ZH: "为个人信息申请审核了{object}", EN: "Reviewed {object} for a personal data request"},
	"data_answer":     {ZH: "打印了{object}的答复书", EN: "Printed the answer to {object}"},
	"add_contact":     {ZH: "把{object}加进了通讯录", EN: "Added {object} as a contact"},
	"create_account":  {ZH: "新建了{object}的账号", EN: "Made the account of {object}"},
	"amend_account":   {ZH: "修改了{object}的{field}", EN: "Changed {field} of {object}"},
	"disable_account": {ZH: "停用了{object}的账号", EN: "Disabled the account of {object}"},
	"enable_account":  {ZH: "启用了{object}的账号", EN: "Enabled the account of {object}"},
	"unlock":          {ZH: "解锁了{object}的账号", EN: "Unlocked the account of {object}"},
	"grant":           {ZH: "调整了{object}的角色", EN: "Changed the roles of {object}"},
	"name_director":   {ZH: "指定{object}为综治中心主任", EN: "Named {object} the centre's director"},
	"hand_over_work":  {ZH: "移交了{object}的工作", EN: "Handed over the work of {object}"},
	"reset_password":  {ZH: "重置了{object}的密码", EN: "Reset the password of {object}"},
	"act_as":          {ZH: "以{object}的身份执行了命令", EN: "Ran a command as {object}"},

	"end_sessions":        {ZH: "让{object}在所有设备上退出", EN: "Signed {object} out on every device"},
	"reset_second_factor": {ZH: "重置了{object}的两步验证", EN: "Reset the two-step verification of {object}"},
}

// detailWords tell the details of an entry. The key is a detail's name, or name=value where the value is a code.
// A detail with empty words, such as a checksum, means nothing to a reader and is only in the API.
var detailWords = map[string]domain.Text{
	"field":            {ZH: "含{}", EN: "with {}"},
	"paper":            {ZH: "{}", EN: "{}"},
	"record":           {ZH: "为了{}", EN: "for {}"},
	"reason":           {ZH: "原因：{}", EN: "reason: {}"},
	"rows":             {ZH: "共 {} 行", EN: "{} rows"},
	"kept":             {ZH: "保留 {} 条", EN: "{} kept"},
	"new":              {ZH: "新增 {} 个", EN: "{} new"},
	"changed":          {ZH: "修改 {} 个", EN: "{} changed"},
	"version":          {ZH: "第 {} 版", EN: "version {}"},
	"bytes":            {ZH: "{} 字节", EN: "{} bytes"},
	"set":              {ZH: "数据集 {}", EN: "data set {}"},
	"topic":            {ZH: "小类 {}", EN: "topic {}"},
	"what":             {ZH: "件数或编号：{}", EN: "count or number: {}"},
	"display":          {ZH: "大屏“{}”", EN: "display “{}”"},
	"directory":        {ZH: "目录 {}", EN: "directory {}"},
	"issuer":           {ZH: "认证服务 {}", EN: "provider {}"},
	"server":           {ZH: "服务器 {}", EN: "server {}"},
	"browser":          {ZH: "与操作者的电脑相差 {}", EN: "{} from the person's PC"},
	"username":         {ZH: "用户名 {}", EN: "user name {}"},
	"name":             {ZH: "使用人 {}", EN: "used by {}"},
	"masked=true":      {ZH: "个人信息已遮盖", EN: "personal data masked"},
	"masked=false":     {ZH: "个人信息未遮盖", EN: "personal data not masked"},
	"by=ldap":          {ZH: "经目录服务", EN: "through the directory"},
	"by=oidc":          {ZH: "经统一登录", EN: "through the provider"},
	"source=ntp":       {ZH: "用时间服务器", EN: "a time server"},
	"source=own":       {ZH: "用本机时钟", EN: "the box's own clock"},
	"accusations":      {ZH: "含检举控告 {} 件", EN: "with {} accusations"},
	"encrypted=true":   {ZH: "已加密码", EN: "with a password"},
	"encrypted=false":  {ZH: "未加密码", EN: "without a password"},
	"outcome=received": {ZH: "对方已接收", EN: "received"},
	"outcome=returned": {ZH: "对方退回", EN: "returned"},
	"outcome=void":     {ZH: "已作废", EN: "void"},
	"sha256":           {},
	"digest":           {},
	"newest":           {},

	"by=pin":            {ZH: "用值班 PIN", EN: "by PIN"},
	"by=password":       {ZH: "用密码", EN: "by password"},
	"factor=app":        {ZH: "用动态码", EN: "with a code of the app"},
	"factor=recovery":   {ZH: "用备用码", EN: "with a recovery code"},
	"factor_roles":      {ZH: "须两步验证：{}", EN: "two-step verification for {}"},
	"factor_roles=none": {ZH: "不要求两步验证", EN: "two-step verification for no role"},
	"password_days":     {ZH: "密码有效 {} 天", EN: "passwords last {} days"},
	"password_days=0":   {ZH: "密码不限期", EN: "passwords do not age"},

	audit.DetailTerms: {},
	"week":            {ZH: "{} 起的一周", EN: "the week of {}"},
	"entry":           {ZH: "第 {} 条之后的记录已另起，原有记录仍在县里", EN: "it goes on after entry {}, and the county keeps what it had"},
	"request":         {ZH: "请求 {}", EN: "request {}"},
	"guard":           {ZH: "原因代码 {}", EN: "code {}"},
	"guard=rights":    {ZH: "没有权限", EN: "not permitted"},
	"guard=hidden":    {ZH: "无权查看或不存在", EN: "hidden from the person, or not there"},
	"guard=forged":    {ZH: "来自其他网站或过期的页面", EN: "from another site or an expired page"},
	"guard=pace":      {ZH: "过于频繁", EN: "too fast"},
	"guard=secret":    {ZH: "PIN、口令或密钥不正确", EN: "wrong PIN, code or key"},
}

// ownPapers are printed by code, so the catalogue has no form for them.
var ownPapers = map[string]domain.Text{
	"dossier":  {ZH: "卷宗", EN: "Dossier"},
	"outage":   {ZH: "应急通讯单", EN: "Outage sheet"},
	"timeline": {ZH: "值班纪事", EN: "Timeline"},

	"appraisal":  {ZH: "到期档案鉴定清册", EN: "Appraisal list"},
	"processing": {ZH: "个人信息处理活动记录", EN: "Register of processing"},

	"analysis":        {ZH: "分析研判", EN: "Analysis"},
	"assessment":      {ZH: "考核表", EN: "Assessment"},
	"audit":           {ZH: "审计日志", EN: "Audit log"},
	"brief":           {ZH: "简报", EN: "Brief"},
	"digest":          {ZH: "周报", EN: "Weekly digest"},
	"import_mistakes": {ZH: "待改正的导入表", EN: "Import with its mistakes marked"},
	"monthly_report":  {ZH: "月报年报", EN: "Report of a period"},
	"rewards":         {ZH: "奖励发放表", EN: "List of rewards"},
	"window_stick":    {ZH: "带到群众窗口的文件", EN: "File for the portal"},
}

var (
	placeholder = regexp.MustCompile(`\{\w+\}`)
	rawID       = regexp.MustCompile(`^([0-9A-Za-z_-]{12,}|[A-Z2-7]{10})$`)
)

// reasonsOf is the table that the reasons of an audited action belong to.
func reasonsOf(action string) string {
	if strings.HasPrefix(action, "erase_") {
		return "erase_reason"
	}
	return "reveal_reason"
}

func auditSentence(v *view.Viewer, e audit.Entry) (string, error) {
	values, err := auditValues(v, e)
	if err != nil {
		return "", err
	}
	sentence := sentences[e.Action].In(v.Lang)
	needed := placeholder.FindAllString(sentence, -1)
	if sentence != "" && e.Object != "" && !slices.ContainsFunc(needed, func(p string) bool { return values[strings.Trim(p, "{}")] == "" }) {
		sentence = placeholder.ReplaceAllStringFunc(sentence, func(p string) string {
			defer delete(values, strings.Trim(p, "{}"))
			return values[strings.Trim(p, "{}")]
		})
	} else {
		if sentence = v.Label("audit_action", e.Action); sentence == e.Action { // A later release wrote the entry.
			sentence = v.Say("其他操作（"+e.Action+"）", "Another action ("+e.Action+")")
		}
		what := values["object"]
		if e.Object == "" && values["paper"] != "" {
			what, values["paper"] = values["paper"], ""
		}
		if what != "" {
			sentence += v.Say("：", ": ") + what
		}
	}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		words := cmp.Or(detailWords[key+"="+values[key]], detailWords[key]).In(v.Lang)
		if words != "" && values[key] != "" {
			sentence += v.Say("，", ", ") + strings.Replace(words, "{}", values[key], 1)
		}
	}
	return sentence, nil
}

// auditValues returns the object and the details of an entry, with ids and keys replaced by names.
func auditValues(v *view.Viewer, e audit.Entry) (map[string]string, error) {
	values := map[string]string{}
	maps.Copy(values, e.Details)
	object, def, err := auditObject(v, e.Object)
	if err != nil {
		return nil, err
	}
	if kind, _, known := v.Policy.Kind(e.ObjectKind); known && object == "" {
		object = kind.Title.In(v.Lang)
	}
	values["object"] = cmp.Or(object, listTitles[e.ObjectKind].In(v.Lang))
	if paths := values["field"]; paths != "" {
		values["field"] = fieldTitles(v, def, paths)
	}
	if paper := values["paper"]; paper != "" {
		title := paperTitle(v, def, paper)
		values["paper"] = v.Say("《"+title+"》", "“"+title+"”")
	}
	values["record"], _, err = auditObject(v, values["record"])
	return values, err
}

// listTitles name the lists for import and export that are no kinds.
var listTitles = map[string]domain.Text{
	"people": {ZH: "人员", EN: "People"}, "stations": {ZH: "站所和网格", EN: "Stations and grids"},
	"committees": {ZH: "调解委员会", EN: "Mediation committees"}, "rosters": {ZH: "排班", EN: "Rosters"},
	"divisions": {ZH: "区划", EN: "Divisions"},
}

// auditObject names a record by its kind and number, and an account by its person. It also returns the record's definition.
func auditObject(v *view.Viewer, object string) (string, *domain.Definition, error) {
	id, err := envelope.ParseRecordID(object)
	if err != nil {
		return otherObject(v, object), nil, nil
	}
	r, err := v.Box.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return "", nil, nil
	} else if err != nil {
		return "", nil, err
	}
	def, _ := v.Policy.Definition(r.Definition)
	if r.Definition.ID == records.KindAccount {
		return v.Box.Lookup.StaffName(id) + v.Say("（"+r.Text("username")+"）", " ("+r.Text("username")+")"), def, nil
	}
	if r.Definition.ID == integration.KindSystem {
		return r.Text("name"), def, nil
	}
	name, err := v.ObjectName(object)
	return kindAndName(v, v.KindTitle(r.Definition.ID), name), def, err
}

func kindAndName(v *view.Viewer, kind, name string) string {
	if name == "" || name == kind {
		return kind
	}
	return kind + v.Say("“"+name+"”", " “"+name+"”")
}

// otherObject names organisations, boxes and kinds, keeps file names and numbers, and drops ids that name nothing here.
func otherObject(v *view.Viewer, object string) string {
	var names []string
	for _, word := range strings.Fields(object) {
		if _, _, known := v.Policy.Kind(word); known {
			names = append(names, v.KindTitle(word))
		} else if tenant := tenantOfBox(v, word); tenant != "" {
			names = append(names, v.Say(v.Policy.Name(tenant)+"的机器", "the box of "+v.Policy.Name(tenant)))
		} else if name := v.Policy.Name(word); name != word || !rawID.MatchString(word) {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

func tenantOfBox(v *view.Viewer, origin string) string {
	const shortestOrigin = 8
	if v.Policy.Members == nil || len(origin) < shortestOrigin {
		return ""
	}
	for _, box := range v.Policy.Members.Boxes {
		if strings.HasPrefix(box.Origin.String(), origin) {
			return box.Organisation
		}
	}
	return ""
}

// fieldTitles names a list of paths such as "place, parties/0/name".
func fieldTitles(v *view.Viewer, def *domain.Definition, paths string) string {
	var titles []string
	for path := range strings.SplitSeq(paths, ", ") {
		title := v.Say("个人信息", "personal data")
		if path == "phone" {
			title = v.Say("电话", "telephone")
		}
		if def != nil {
			if f, ok := def.FieldAt(path); ok {
				title = f.Title.In(v.Lang)
			}
			key, _, nested := strings.Cut(path, "/")
			if i := slices.IndexFunc(def.Fields, func(f domain.Field) bool { return f.Key == key }); nested && i >= 0 {
				title = def.Fields[i].Title.In(v.Lang) + v.Say("", ": ") + title
			}
		}
		titles = append(titles, title)
	}
	return strings.Join(slices.Compact(titles), v.Say("、", ", "))
}

// paperTitle names a form, or a filed document such as "mediation_record.0".
func paperTitle(v *view.Viewer, def *domain.Definition, paper string) string {
	id, _, _ := strings.Cut(paper, ".")
	if def != nil {
		if document, ok := def.Document(id); ok {
			return document.Title.In(v.Lang)
		}
	}
	for _, form := range v.Box.Ledger.Kinds.Embedded.Papers() {
		if form.ID == id {
			return form.Title.In(v.Lang)
		}
	}
	return cmp.Or(ownPapers[id].In(v.Lang), v.Say("文书", "Paper"))
}

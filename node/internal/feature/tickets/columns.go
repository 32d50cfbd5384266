package tickets

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file says which column of a source holds what.

const (
	keyNumber  = "number"
	keyContent = "content"
	keyAt      = "at"
	keyDue     = "due"
	keyUrgency = "urgency"
	keyVillage = "village"
	keyState   = "state"
	keyReason  = "return_reason"
	keyIgnore  = "ignore" // the column is not stored
	keyNote    = integration.KeyNote
	mostChars  = 32_000
)

// field is something that a column can hold.
type field struct {
	key   string
	title domain.Text
	// headings are what hotlines, police and petition offices call such a column, the most exact first.
	headings string
	// hints are what programmers call it, in lower case and without separators. They are only proposed.
	hints string
}

func text(zh, en string) domain.Text { return domain.Text{ZH: zh, EN: en} }

var fields = []field{
	{keyNumber, text("工单编号", "Ticket number"),
		"工单编号 工单号 受理编号 诉求编号 接警单编号 接警单号 警情编号 信访编号 信访件编号 事项编号 留言编号 流水号 编号 单号",
		"gdbh gdh slbh jjdbh xfbh orderno orderid ordercode workorderno ticketno ticketid caseno casecode serialno id"},
	{"title", text("标题", "Subject"), "标题 工单标题 诉求标题 留言主题 主题 事项名称 概况", "bt gdbt sqbt subject casetitle ordertitle"},
	{keyContent, text("诉求内容", "What the caller said"),
		"诉求内容 工单内容 反映内容 来电内容 问题描述 报警内容 简要警情 信访内容 主要诉求 市民诉求 留言详情 留言内容 内容",
		"sqnr gdnr fynr bjnr nr description desc detail casecontent ordercontent text"},
	{"name", text("来电人", "Caller"),
		"来电人 反映人 诉求人 报警人 信访人 来电人姓名 诉求人姓名 反映人姓名 报警人姓名 信访人姓名 市民姓名 姓名 联系人",
		"xm ldr sqr sqrxm bjr callername caller username contact"},
	{"phone", text("联系电话", "Telephone"),
		"联系电话 来电号码 报警电话 诉求人手机号 诉求人电话 来电人电话 反映人电话 报警人电话 手机号 手机号码 电话号码 电话 联系方式",
		"lxdh ldhm sjh bjdh mobile tel telephone callerphone"},
	{"idcard", text("身份证号", "ID card"), "身份证号 证件号码", "sfzh zjhm idno"},
	{"place", text("事发地址", "Place"), "事发地址 事发地点 发生地点 警情地址 详细地址 地址", "sfdz dz address addr location"},
	{keyVillage, text("村社", "Village"), "村社 村（社区） 所属村社 所属社区 行政村", "sssq community"},
	{"township", text("乡镇", "Township"), "乡镇 所属镇街 镇街 乡镇（街道） 承办单位", "sszj town street"},
	{"type", text("诉求类型", "Type of request"), "诉求类型 工单类型 问题类别 警情类别 信访目的 类别 类型", "sqlx gdlx category ordertype"},
	{keyUrgency, text("紧急程度", "Urgency"), "紧急程度 工单级别 优先级 是否紧急", "jjcd priority level"},
	{keyAt, text("受理时间", "Received at"),
		"受理时间 来电时间 派单时间 报警时间 登记时间 留言时间 信访日期 受理日期 来电日期 派单日期 报警日期 登记日期",
		"slsj ldsj pdsj bjsj createtime createdat accepttime"},
	{keyDue, text("办理期限", "Deadline"),
		"办理期限 截止时间 要求完成时间 办结时限 办理时限 限办时间 到期时间 限办日期 截止日期 到期日期 要求完成日期",
		"blqx jzsj blsx deadline duetime duedate limittime"},
	{keyState, text("工单状态", "State at the source"), "工单状态 办理状态 处理状态 当前状态 状态", "gdzt blzt zt status orderstatus"},
	{keyReason, text("退回原因", "Why it was sent back"), "退回原因 重办原因 退回意见 重办意见 退回理由 驳回原因", "thyy cbyy backreason rejectreason"},
	{"confidential", text("是否保密", "Asks for confidentiality"), "是否保密 是否要求保密 要求保密 保密 保密标识", "sfbm secret issecret"},
	{"respondent", text("被反映单位", "Office complained of"), "被反映单位 被反映对象 被投诉单位 被投诉对象 涉事单位", "bfydw"},
	{"people", text("信访人数", "Number of petitioners"), "信访人数 来访人数 联名人数", "xfrs"},
}

// petitionKeys are the columns for which only a petition has a field.
var petitionKeys = []string{"respondent", "people"}

func fieldsOf(s *integration.System) []field {
	return slices.DeleteFunc(slices.Clone(fields), func(f field) bool {
		return slices.Contains(petitionKeys, f.key) && s.Source != integration.SourcePetition
	})
}

func titleOf(key string) domain.Text {
	if at := slices.IndexFunc(fields, func(f field) bool { return f.key == key }); at >= 0 {
		return fields[at].title
	}
	return domain.Text{}
}

func isRequired(key string) bool { return key == keyNumber || key == keyContent }

func isTime(key string) bool { return key == keyAt || key == keyDue }

// sheetFields are the fields as the importer knows them, also by the system's own headings.
func sheetFields(s *integration.System) (out []sheet.Field) {
	for _, f := range fieldsOf(s) {
		names := strings.Fields(f.headings)
		for _, own := range s.In() {
			if own.Key == f.key {
				names = append(names, own.Heading)
			}
		}
		out = append(out, sheet.Field{Key: f.key, Title: f.title, Synonyms: names, Hints: strings.Fields(f.key + " " + f.hints),
			Required: isRequired(f.key), Several: true, Type: sheet.TypeText, Max: mostChars, Whole: true})
	}
	return append(out, sheet.Field{Key: keyIgnore, Title: text("不保存", "Do not store"), Several: true, Whole: true, Helper: true})
}

// namedColumns returns the fields that people have given to a system's columns. One without a field goes into the note.
func namedColumns(s *integration.System) map[string]string {
	named := map[string]string{"序号": keyIgnore}
	for _, own := range s.In() {
		if named[own.Heading] = own.Key; own.Key == keyNote {
			named[own.Heading] = ""
		}
	}
	return named
}

func mappingOf(s *integration.System, header []string) sheet.Mapping {
	return sheet.GuessRest(header, sheetFields(s), namedColumns(s))
}

// missing returns the first required field that no column holds, or "".
func missing(keys []string) string {
	for _, key := range []string{keyNumber, keyContent} {
		if !slices.Contains(keys, key) {
			return key
		}
	}
	return ""
}

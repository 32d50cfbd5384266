package tickets

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file reads the words by which sources say urgency, state, village and confidentiality.

// What a word can mean. The settings store these.
const (
	meansNormal     = "normal"
	meansUrgent     = "urgent"
	meansOpen       = "open"
	meansFinished   = "finished"
	meansReturned   = "returned"
	meansDayFirst   = "day_first"
	meansMonthFirst = "month_first"
	meansNothing    = "none" // it is kept as text, and nobody is asked again
)

// usualWords are tried in their order.
var usualWords = map[string][]struct {
	meaning string
	form    *regexp.Regexp
}{
	keyUrgency: {
		{meansNormal, regexp.MustCompile(`^(一般|普通|常规|正常|平急|平件|较?低|否|不是?$|normal|low)`)},
		{records.UrgencyEmergency, regexp.MustCompile(`特急|特提|危急|(非常|特别|十分|极其|极度|异常|万分|最)紧?急|emergency|critical`)},
		{meansUrgent, regexp.MustCompile(`急|重要|重大|高|是|urgent|high`)},
	},
	keyState: {
		{meansFinished, regexp.MustCompile(`^(重办|超期|逾期|按期|按时)?(已经?)?(办结|结案|归档|完结|完成|关闭|结束|[办处]理完[毕成]|撤销|撤单|作废)$|` +
			`^(closed|finished|done|completed)$`)},
		{meansReturned, regexp.MustCompile(`^(已|被|待)?(退回|发回|驳回)?(重办|重新办理|再办|返工|二次办理)中?$|^(已|被|审核|回访|不满意)?(退回|发回)$|` +
			`^审核(不|未)通过$|^(returned|reopened)$`)},
		{meansOpen, regexp.MustCompile(`^(待|未|已|正在)?(受理|签收|接收|接单|派单|派发|分派|交办|转办)中?$|^(待|未|正在)(办理?|处理|处置|办结|完成)$|` +
			`^(办理|处理|处置|进行)中([(（]已?[超延逾]期[)）])?$|^(在办|新建|新工单|已?超期|已?逾期|已?延期|已?催办|open|new|pending|processing)$`)},
	},
}

var (
	// deniedUrgency is an urgency that a word says the ticket does not have, as in 非特急.
	deniedUrgency = regexp.MustCompile(`([不非无未]|没有)(是|算|属于?|需要?|用)?(太|很|非常|特别|十分)?([紧特加危]?急|特提|重要|重大|高)|` +
		`\b(not|non|no)[-_ ]?(an |very )?(urgent|critical|emergency|high)`)

	// The whole value must be one of these. 不公开 and 未经同意不得透露 begin like a no, and ask for confidentiality.
	plainNo  = regexp.MustCompile(`^(否|不|不是|无|不需要?|不用|不要求|无需|0|false|no?)$`)
	plainYes = regexp.MustCompile(`^(是|同意|可以|1|true|y|yes)$`)
	noSecret = regexp.MustCompile(`^(否[,(]?)?((不|非|无|未|不需要?|不用|不必|无需|无须|[不未]要求)保密|非密|(可以?|同意|允许)?公开)\)?$`)
	noAnswer = regexp.MustCompile(`^(null|[-/—]*)$`)

	accusingTypes = regexp.MustCompile(`检举|控告|揭发|纪检`)
	// personalHeading names a column that may say who the caller is.
	personalHeading = regexp.MustCompile(`(?i)姓名|名字|电话|手机|号码|联系|身份证|证件|住址|邮箱|微信|(来电|反映|诉求|报警|信访|投诉|举报)人|phone|mobile|name|mail`)
)

// wordKey names a word of a field in the settings.
func wordKey(key, word string) string { return key + ":" + word }

// shortWord is a word as it is asked about and answered.
func shortWord(value string) string {
	return integration.Plain(domain.MaskText(strings.Join(strings.Fields(norm.NFKC.String(value)), "")), 16)
}

func shortExample(value string) string { return integration.Plain(domain.MaskText(value), 24) }

func usualMeaning(key, word string) string {
	word, otherwise := strings.ToLower(word), ""
	if key == keyUrgency && deniedUrgency.MatchString(word) {
		word, otherwise = deniedUrgency.ReplaceAllString(word, ""), meansNormal
	}
	for _, usual := range usualWords[key] {
		if usual.form.MatchString(word) {
			return usual.meaning
		}
	}
	return otherwise
}

// choice is one meaning that a word can be given.
type choice struct {
	meaning string
	title   domain.Text
}

// choicesFor returns what a word of a field can mean. Villages come from the box's list.
func choicesFor(key, word string) []choice {
	noTime := choice{meansNothing, text("不是时间，只记入备注", "No time; keep it in the note")}
	switch {
	case key == keyUrgency:
		return []choice{{meansNormal, text("一般", "Normal")}, {meansUrgent, text("紧急", "Urgent")},
			{records.UrgencyEmergency, text("特急", "Emergency")}}
	case key == keyState:
		return []choice{{meansOpen, text("还要办理", "Still to be handled")}, {meansFinished, text("已办结", "Finished")},
			{meansReturned, text("退回重办", "Sent back")}}
	case key == keyVillage:
		return []choice{{meansNothing, text("不是这里的村社，只记入备注", "No village here; keep it in the note")}}
	case key == doubtSheet:
		return []choice{{meansNothing, text("不是工单，不导入", "No tickets; leave it out")}}
	case word == shapeYearLast:
		return []choice{{meansDayFirst, text("日/月/年", "Day/month/year")}, {meansMonthFirst, text("月/日/年", "Month/day/year")}, noTime}
	case key == keyDue && word == shapeNumber:
		return []choice{{"小时", text("小时数", "Hours")}, {"天", text("天数", "Days")}, {"工作日", text("工作日数", "Working days")}, noTime}
	case key == keyDue && !strings.Contains(word, "#"):
		return []choice{{"2小时", text("2 小时内", "Within 2 hours")}, {"24小时", text("24 小时内", "Within 24 hours")},
			{"48小时", text("48 小时内", "Within 48 hours")}, {"3工作日", text("3 个工作日内", "Within 3 working days")},
			{"5工作日", text("5 个工作日内", "Within 5 working days")}, {"15天", text("15 天内", "Within 15 days")}, noTime}
	}
	return []choice{noTime}
}

// meaning returns what the administrator said of a word, if that is something it can mean.
func (r *reader) meaning(key, word string) string {
	said := r.meanings[wordKey(key, word)]
	if said == "" || key == keyVillage || slices.ContainsFunc(choicesFor(key, word), func(c choice) bool { return c.meaning == said }) {
		return said
	}
	return ""
}

func (r *reader) readWords(t *ticket) {
	ask := func(key string) {
		t.doubt(TicketDoubt{Kind: doubtWord, Field: key, Name: t.heading[key], Word: shortWord(t.text[key])})
	}
	read := func(key string) string {
		if t.text[key] == "" {
			return ""
		}
		meaning := cmp.Or(r.meaning(key, shortWord(t.text[key])), usualMeaning(key, t.text[key]))
		if meaning == "" {
			ask(key)
		}
		return meaning
	}
	t.level, t.state = read(keyUrgency), read(keyState)
	if t.text[keyReason] != "" && (t.text[keyState] == "" || t.state == meansOpen) {
		t.state = meansReturned
	}
	named := r.meaning(keyVillage, shortWord(t.text[keyVillage]))
	if r.locate(t, named); t.village == "" && t.text[keyVillage] != "" && named == "" {
		ask(keyVillage)
	}
}

// urgency is "" where the ticket does not say it, or says that it is usual.
func (t *ticket) urgency() string {
	if t.level == meansNormal {
		return ""
	}
	return t.level
}

// confidential reports whether a ticket asks to be held. Hotlines file ordinary complaints
// under the type 举报 too, so that type counts unless the caller declined confidentiality. Only a clear no declines it.
func (t *ticket) confidential() bool {
	answer := strings.TrimRight(strings.ToLower(strings.Join(strings.Fields(norm.NFKC.String(t.text["confidential"])), "")), "。.")
	declines := plainNo
	if heading := t.heading["confidential"]; strings.Contains(heading, "公开") && !strings.Contains(heading, "不公开") {
		declines = plainYes // The column asks the opposite question.
	}
	if accusingTypes.MatchString(t.text["type"]) {
		return true
	}
	if declines.MatchString(answer) || noSecret.MatchString(answer) {
		return false
	}
	return !noAnswer.MatchString(answer) || strings.Contains(t.text["type"], "举报")
}

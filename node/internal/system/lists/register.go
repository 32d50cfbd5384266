package lists

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// The registers of people's mediation use the words of the ministry's tables,
// which are coarser than the catalogue. The import takes them, and says how.

// registerCodes are words of the ministry's tables and of common registers, by
// the table and the code that they are read as.
var registerCodes = map[string]map[string][]string{
	"mediation_source": {
		"initiative":  {"主动调解", "主动", "调委会主动", "主动排查"},
		"application": {"申请调解", "申请", "依申请", "依申请调解"},
		"government":  {"委托移送", "委托移送调解", "接受委托移送", "接受委托移送调解", "移送调解", "移送"},
		"court":       {"委托调解", "法院委托", "法院委派"},
	},
	"mediation_outcome": {
		"written": {"调解成功", "达成协议", "书面协议"}, // 成功 alone is asked about
		"oral":    {"口头协议"},
		"failed":  {"调解不成功", "调解不成", "调解失败", "不成功", "未成功", "失败", "未达成协议"},
	},
	"event_source":      {"phone": {"来电"}, "window": {"来访"}, "grid": {"网格", "网格上报", "网格员上报"}, "police": {"110", "110联动"}},
	matter.TableDispute: {"0804": {"民间借贷", "民间借贷纠纷", "借贷纠纷", "借款纠纷"}},
}

// registerWords lists what may stand for the codes of a field.
func (b *Lists) registerWords(def *domain.Definition, f *domain.Field) (out []sheet.Word) {
	for code, words := range registerCodes[f.Table] {
		for _, w := range words {
			out = append(out, sheet.Word{Text: w, Code: code})
		}
	}
	if f.Table != matter.TableDispute && f.Table != matter.TableMOJ {
		return out
	}
	statistics, known := b.Ledger.Kinds.Embedded.Table(matter.TableMOJ)
	back, mapped := b.Ledger.Kinds.Embedded.Mapping("moj_to_gbt")
	if !known || !mapped {
		return out
	}
	_, both := def.FieldAt(matter.FieldMOJ)
	for _, r := range statistics.Rows() {
		word := sheet.Word{Code: r.Code.Code}
		if f.Table == matter.TableDispute {
			word.Code = back.Map(r.Code.Code)
			if both {
				word.Also = map[string]any{matter.FieldMOJ: r.Code.Code}
			}
		}
		short := strings.TrimSuffix(r.ZH, "纠纷")
		for _, word.Text = range []string{r.ZH, short, strings.Replace(r.ZH, "其他", "其它", 1), strings.Replace(short, "其他", "其它", 1)} {
			out = append(out, word)
		}
	}
	return out
}

// remarks gathers what people should know of a list whose rows are all right.
type remarks struct {
	words     map[sheet.Reading]int // rows by what was read
	undated   int                   // cases that no monthly report can count
	undecided int
	crowds    int // parties of whom the register names one alone
	renamed   int // people whose user name was replaced
	former    int // handlers of ended matters who have no account
}

// remark is what one record adds to them.
type remark struct {
	words                   []sheet.Reading
	undated, undecided      bool
	crowds, renamed, former int
}

// remarkOn describes a row that was read, and the record that it will be.
func (in *intake) remarkOn(row sheet.Record, r *domain.Record) remark {
	out := remark{words: row.Words, crowds: in.crowds, renamed: in.renamed, former: in.former}
	if r.Definition.ID != records.KindMediation {
		return out
	}
	if c, counts := report.CaseOf(r, 0); !counts {
		out.undated, out.undecided = c.Accepted == 0, c.Accepted != 0 && c.Outcome == ""
	}
	return out
}

func (m *remarks) add(r remark) {
	if m.words == nil {
		m.words = map[sheet.Reading]int{}
	}
	for _, w := range r.words {
		m.words[w]++
	}
	m.undated += one(r.undated)
	m.undecided += one(r.undecided)
	m.crowds += r.crowds
	m.renamed += r.renamed
	m.former += r.former
}

// say puts the remarks into sentences.
func (m *remarks) say(l *List) []domain.Text {
	var out []domain.Text
	if m.undated > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 行既没有受理日期，也没有发生日期和协议日期，月度报告无法统计", m.undated),
			EN: fmt.Sprintf("Rows with no date of acceptance, occurrence or agreement: %d. No monthly report can count them.", m.undated)})
	}
	if m.undecided > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 行没有调解结果，月度报告不统计", m.undecided),
			EN: fmt.Sprintf("Rows without an outcome: %d. Monthly reports leave them out.", m.undecided)})
	}
	if m.crowds > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 处写着“等…人”，按一位当事人登记；要逐人登记的，请写出每个人的姓名", m.crowds),
			EN: fmt.Sprintf(
				"%d cells name one person and others; each is entered as one party. Write every name where they count.",
				m.crowds,
			)})
	}
	if m.renamed > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 个登录名不能照原样使用，已改用手机号或姓名拼音，导入后与初始密码一起列出", m.renamed),
			EN: fmt.Sprintf("%d user names cannot be used as written. They become the mobile number or the name in pinyin, "+
				"and are listed with the first passwords.", m.renamed)})
	}
	var zh, en []string
	for w, n := range m.words {
		name := l.codeName(w.Field, w.Code)
		if strings.Contains(name.ZH, w.Text) || w.Code == "" { // the name in short, or a state
			continue
		}
		zh = append(zh, fmt.Sprintf("“%s”按“%s”（%d 行）", records.Clip(w.Text), name.ZH, n))
		en = append(en, fmt.Sprintf(`"%s" as "%s" (rows: %d)`, records.Clip(w.Text), name.EN, n))
	}
	if len(zh) == 0 {
		return out
	}
	slices.Sort(zh)
	slices.Sort(en)
	stays := domain.Text{}
	if l.field(matter.FieldMOJ) != nil {
		stays = domain.Text{ZH: "；统计类别不变", EN: "; the statistics type stays"}
	}
	return append(out, domain.Text{ZH: "表中的这些写法是这样登记的：" + strings.Join(zh, "，") + stays.ZH + "。不对的，请点那一格改正",
		EN: "These words are entered as follows: " + strings.Join(
			en,
			", ",
		) + stays.EN + ". Where that is wrong, correct the cell."})
}

// codeName gives the name of a code of the list's field.
func (l *List) codeName(field, code string) domain.Text {
	for i := range l.Fields {
		if l.Fields[i].Key != field {
			continue
		}
		for _, c := range l.Fields[i].Codes {
			if c.Code == code {
				return domain.Text{ZH: c.ZH, EN: c.EN}
			}
		}
	}
	return domain.Text{ZH: code, EN: code}
}

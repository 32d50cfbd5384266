package lists

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// These columns of a mediation ledger have no field. They are stored, and exported, as part of the facts.
const (
	columnTerms  = "ledger_terms"
	columnClosed = "ledger_closed"
)

// stillMediating is a state that ledgers write in the column of the outcome.
const stillMediating = "调解中"

func isSettlement(key string) bool { return key == columnTerms || key == columnClosed }

var laterColumn = regexp.MustCompile(`^(parties/\d+/(legal_rep|amount|represented)|authority_signed)$`)

// ledgerColumns adapts the list of mediation cases to the ledgers that committees keep.
func (l *List) ledgerColumns() {
	l.field(domain.FieldTitle).Required = false
	if accepted := l.field("accepted_on"); accepted != nil { // The first versions of the kind lack it.
		accepted.Hints = []string{"时间", "日期"}
	}
	if outcome := l.field("outcome"); outcome != nil && len(l.Stages) > 0 {
		for _, word := range slices.Concat(stageWords["mediating"], []string{"待调解", "继续调解", "仍在调解"}) {
			if word != "否" {
				outcome.Words = append(outcome.Words, sheet.Word{Text: word, Also: map[string]any{columnState: "mediating"}})
			}
		}
	}
	l.Fields = append(l.Fields,
		sheet.Field{Key: columnTerms, Title: domain.Text{ZH: "协议内容", EN: "Terms"}, Type: sheet.TypeText, Whole: true,
			Synonyms: []string{"调解协议内容", "协议主要内容", "调解协议主要内容", "主要协议内容", "达成协议内容", "协议内容摘要", "协议条款",
				"协议要点", "协议事项", "协议内容及履行情况"}},
		sheet.Field{Key: columnClosed, Title: domain.Text{ZH: "结案日期", EN: "Closed on"}, Type: sheet.TypeText, Whole: true, Dated: true,
			Synonyms: []string{"结案时间", "办结日期", "办结时间", "调结日期", "调结时间", "调解结束日期", "调解结束时间"}})
	// Programs know columns by their place, so those that came with version 8 of the kind stand last.
	var earlier, later []sheet.Field
	for _, f := range l.Fields {
		if laterColumn.MatchString(f.Key) {
			later = append(later, f)
		} else {
			earlier = append(earlier, f)
		}
	}
	l.Fields = append(earlier, later...)
}

// completeCase gives a ledger's row a title if it has none, and moves its terms and closing date into the facts.
func (l *List) completeCase(v map[string]any, wrong *errs.InputError) {
	if records.Text(v[domain.FieldTitle]) == "" {
		v[domain.FieldTitle] = l.caseTitle(v)
	}
	closed, terms := records.Text(v[columnClosed]), records.Text(v[columnTerms])
	delete(v, columnClosed)
	delete(v, columnTerms)
	if closed == "" && terms == "" {
		return
	}
	facts := view.JoinSettlement(records.Text(v["facts"]), closed, terms)
	if most := l.field("facts").Max; int64(utf8.RuneCountInString(facts)) > most {
		wrong.Add(columnTerms, "too_long", fmt.Sprintf("纠纷事实、结案日期和协议内容合计不能超过 %d 字，请缩写，全文可作附件", most),
			fmt.Sprintf("Facts, closing date and terms may have %d characters together. Shorten them and attach the full text.", most))
	}
	v["facts"] = facts
}

// caseTitle names a case by its two sides and its type. Names that do not fit are left out, since a digest would not mask a cut one.
func (l *List) caseTitle(v map[string]any) string {
	name := func(field string) string { return l.codeName(field, records.Text(v[field])).ZH }
	dispute := cmp.Or(name(matter.FieldMOJ), name("type"))
	if !strings.Contains(dispute, "纠纷") && !strings.HasSuffix(dispute, "争议") {
		dispute += "纠纷"
	}
	var sides []string
	for n := range partyNames["parties"] {
		if side := records.Text(v[entryPath("parties", n)+"name"]); side != "" {
			sides = append(sides, side)
		}
	}
	if title := strings.Join(sides, "与") + dispute; int64(utf8.RuneCountInString(title)) <= l.field(domain.FieldTitle).Max {
		return title
	}
	return dispute
}

// ledgerNotes says before an import how the cases will be stored, and who will get their digests.
func (b *Lists) ledgerNotes(c policy.Caller, j *ImportJob) (notes []domain.Text, err error) {
	if j.list.id != records.KindMediation {
		return nil, nil
	}
	if !slices.Contains(j.mapping, domain.FieldTitle) {
		notes = append(notes, domain.Text{ZH: "表中没有案件名称，按当事人和纠纷类别起名",
			EN: "The table has no titles. Cases are named by their parties and type."})
	}
	if slices.ContainsFunc(j.mapping, isSettlement) {
		notes = append(notes, domain.Text{ZH: "协议内容、结案日期照原文记在纠纷事实后面，不生成协议书",
			EN: "Terms and closing dates are kept as written, after the facts. No agreement document is made."})
	}
	sharing, err := view.SharingNotice(b.Views.For(c))
	if sharing != "" {
		notes = append(notes, domain.Text{ZH: sharing, EN: sharing})
	}
	return notes, err
}

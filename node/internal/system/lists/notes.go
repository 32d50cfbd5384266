package lists

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// What a person should see of a table before it counts: how its cells will be
// stored, and what of it stays behind.

// Reasons of the trial's own for leaving a row out.
const (
	asideSkipped  sheet.Aside = "skipped"
	asideRepeated sheet.Aside = "repeated"
	asideImported sheet.Aside = "imported"
	asideKnown    sheet.Aside = "known"
)

// asideNames say why a row is no record.
var asideNames = map[sheet.Aside]domain.Text{
	sheet.AsideTotal:  {ZH: "合计", EN: "Total"},
	sheet.AsideNote:   {ZH: "表注", EN: "Note"},
	sheet.AsideHeader: {ZH: "重复的表头", EN: "Repeated header"},
	sheet.AsideGroup:  {ZH: "分组标题", EN: "Group title"},
	sheet.AsideHidden: {ZH: "表格中隐藏的行", EN: "Hidden in the table"},

	sheet.AsideStruck:  {ZH: "带删除线的行", EN: "Struck through"},
	sheet.AsideExample: {ZH: "示例", EN: "Example"},
	sheet.AsideEmpty:   {ZH: "只有序号的空行", EN: "Empty but for its number"},
	asideSkipped:       {ZH: "手工跳过", EN: "Skipped by hand"},
	asideRepeated:      {ZH: "重复的行", EN: "Repeated row"},
	asideImported:      {ZH: "已导入过", EN: "Imported before"},
	asideKnown:         {ZH: "本机已有", EN: "The box has it"},
}

const maxAsides = 100

func asidesView(c policy.Caller, rows []sheet.AsideRow) []api.ImportAside {
	out := []api.ImportAside{}
	for _, r := range rows[:min(len(rows), maxAsides)] {
		out = append(out, api.ImportAside{Sheet: r.Sheet, Row: r.Number, Why: asideNames[r.Why].In(c.Lang), Text: domain.MaskText(r.Text)})
	}
	return out
}

// unread names what the file holds and the import leaves behind.
func (j *ImportJob) unread() []domain.Text {
	var out []domain.Text
	say := func(zh, en string) { out = append(out, domain.Text{ZH: zh, EN: en}) }
	if names := j.table.Unread; len(names) > 0 {
		say("没有读取这些工作表："+strings.Join(names, "、"), "These sheets were not read: "+strings.Join(names, ", "))
	}
	if names := j.table.Unseen; len(names) > 0 {
		say("没有读取这些隐藏的工作表："+strings.Join(names, "、"), "These hidden sheets were not read: "+strings.Join(names, ", "))
	}
	var left, contacts []string
	for i, name := range sheet.ColumnNames(j.table.Header) {
		c := j.view.Columns[i]
		if j.mapping[i] == "" && j.list.namesContact(j.table.Header, i) {
			contacts = append(contacts, name)
		} else if j.mapping[i] == "" && !isCounter(c.Header) && !isMistakes(c.Header) && j.feed == nil && (c.Sample != "" || j.grid.holds(i)) {
			left = append(left, name)
		}
	}
	if names := strings.Join(contacts, "、"); names != "" && !j.moves {
		say("这些列是联系人，请把同一个文件再按“人员”导入一次："+names, "These columns name contacts. Import the same file as People too: "+names)
	}
	if len(left) > 0 {
		say("这些列有内容但不导入："+strings.Join(left, "、"), "These columns hold something and are left out: "+strings.Join(left, ", "))
	}
	if n := j.table.Hidden; n > 0 && !j.view.SkipHidden {
		say(fmt.Sprintf("表格中有 %d 行是隐藏的（筛选或手工），也会导入", n), fmt.Sprintf("Hidden rows that will be imported too: %d.", n))
	}
	return out
}

// isCounter: running numbers are of the sheet of paper, and nobody misses them.
func isCounter(header string) bool {
	return slices.Contains([]string{"序号", "序", "编号序", "No.", "no"}, header)
}

// standingNotes say how the matters of a list stand, and who of theirs is unknown.
func (j *ImportJob) standingNotes(former int) []domain.Text {
	var out []domain.Text
	if n := j.totals.open; n > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("%d 件按在办导入，期限从原受理日期起算；%d 件作为历史存档", n, j.totals.rows-n),
			EN: fmt.Sprintf(
				"%d matters go on here, their time counts from the day of the list; %d are filed as history.",
				n,
				j.totals.rows-n,
			)})
	}
	if j.totals.overdue > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 件在办事项已经超期，导入后会标出，但不逐件报警", j.totals.overdue),
			EN: fmt.Sprintf("Overdue open matters: %d. They will be marked, and no alarm rings for each.", j.totals.overdue)})
	}
	if j.totals.unsince > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 件在办事项没有受理或登记日期，期限从导入时起算", j.totals.unsince),
			EN: fmt.Sprintf("Open matters without a date of acceptance: %d. Their time counts from the import.", j.totals.unsince)})
	}
	if former > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("已办结事项中有 %d 处承办人没有账号，不登记承办人", former),
			EN: fmt.Sprintf("Handlers of ended matters who have no account and are left out: %d.", former)})
	}
	return out
}

package retention

import (
	"fmt"
	"strconv"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

var verdicts = map[string]string{
	stateUndecided: "待鉴定", stateAsked: "提请清除", stateAgreed: "同意清除", stateKept: "继续保存", stateErased: "已清除",
}

// paper prints the appraisal list. It outlives the matters, so it has no titles, which may name people.
// Accusations are left out, since it is signed by people who may not know of them.
func (f *service) paper(c *route.Call, _ route.None) (file route.File, err error) {
	c.Caller.Lang = "zh"
	v := f.app.Views.For(c.Caller)
	all, err := f.proposal(c.Context, v)
	if err != nil {
		return file, err
	}
	grid := printing.Block{Kind: "grid", Head: []string{"序号", "编号", "种类", "起算年度", "保管期限", "鉴定意见", "鉴定人", "同意人", "清除日期"}}
	count := map[string]int{}
	for _, id := range all {
		e, err := f.read(v, id)
		if err != nil {
			return file, err
		}
		if e == nil || domain.Accuses(e.def, e.record) {
			continue
		}
		item, day := describe(v, e), ""
		if count[e.state]++; e.state == stateErased {
			day = records.DayOf(e.erasedAt)
		}
		number := item.Number
		if number == item.ID {
			number = "无编号（内部标识 " + item.ID + "）"
		}
		grid.Rows = append(grid.Rows, []string{strconv.Itoa(len(grid.Rows) + 1), number, item.Kind, strconv.Itoa(item.Closed + 1),
			fmt.Sprint(item.Period, " 年"), verdicts[e.state], item.By, item.AgreedBy, day})
	}
	summary := fmt.Sprintf("保管期满的事项共 %d 件", len(grid.Rows))
	for _, state := range states {
		if count[state] > 0 {
			summary += fmt.Sprintf("，%s %d 件", verdicts[state], count[state])
		}
	}
	pair := func(title string) printing.Pair { return printing.Pair{Title: title, Value: "\n"} }
	blocks := append(append([]printing.Block{{Kind: "text", Text: summary + "。"}}, view.OrNone(grid)...),
		printing.Block{Kind: "small", Text: "本清册只列打印人有权鉴定的事项。清除销毁的是本机中的个人信息，纸质档案另按档案管理规定办理。"},
		printing.Block{Kind: "pairs", Pairs: [][]printing.Pair{{pair("鉴定人签名"), pair("批准人签名")}, {pair("监销人签名"), pair("日期")}}})
	title := fmt.Sprintf("%d 年度到期档案鉴定清册", yearOf(v.Now))
	sheet := printing.Printout{Title: title, By: f.app.Directory.StaffName(c.Caller.User), At: records.ClockTime(v.Now), State: "现状以此时为准",
		Sheets: []printing.Form{{Title: title, Organisation: v.Policy.Name(v.Policy.TenantOfCaller(c.Caller)), Across: true, Blocks: blocks}}}
	entry := audit.Entry{Action: "print", Result: "ok", Address: c.Address(), Details: map[string]string{"paper": "appraisal"}}
	if err := f.app.Audit.AuditCaller(c.Caller, entry); err != nil {
		return file, err
	}
	file.Body, err = sheet.Page()
	return file, err
}

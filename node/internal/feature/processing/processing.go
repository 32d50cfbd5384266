// Package processing prints the register of processing activities (个人信息处理活动记录). It is made anew for each
// print from the kinds in force and from what the box is connected to, so it cannot fall behind them.
package processing

import (
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

const title = "个人信息处理活动记录"

var answerable = route.Right{Permission: "processing",
	Who: []string{domain.RoleLeader, domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin}}

type service struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	f := service{a}
	reg.Routes(route.New(route.Route{Right: answerable, Method: route.Get, Path: "/processing/paper", ID: "printProcessingRegister",
		Answers: "text/html", Summary: "The register of processing: personal data by kind, with purpose, readers, retention and receivers"},
		f.paper))
}

func (f service) paper(c *route.Call, _ route.None) (file route.File, err error) {
	c.Caller.Lang = "zh"
	v := f.app.Views.For(c.Caller)
	tenant := v.Policy.HomeOf(c.Caller, f.app.Node.Organisation())
	receivers, err := f.receivers(v, tenant)
	if err != nil {
		return file, err
	}
	blank := func(title string) printing.Pair { return printing.Pair{Title: title, Value: "\n"} }
	blocks := []printing.Block{
		{Kind: "pairs", Pairs: [][]printing.Pair{
			{{Title: "处理者", Value: v.Policy.Name(tenant)}, {Title: "联系电话", Value: f.app.Directory.UnitPhone(v.Policy, tenant)}},
			{blank("保护负责人"), blank("核对日期")},
		}},
		{Kind: "small", Text: "本记录按打印时启用的事项种类和连接的系统生成。处理目的和依据是通用表述，请本单位核对，空白处请手写。" +
			"各角色只能查阅职责范围内的事项；限制知悉的事项只有承办人员和领导可以查阅，检举控告只有指定的人可以查阅。"},
		{Kind: "heading", Text: "一、处理活动"},
	}
	n := 0
	for _, def := range kindsOf(v, tenant) {
		if rows := activity(v, def); rows != nil {
			n++
			blocks = append(blocks, printing.Block{Kind: "heading", Text: fmt.Sprintf("%d. %s", n, def.Title.ZH)},
				printing.Block{Kind: "pairs", Pairs: rows})
		}
	}
	blocks = append(blocks, printing.Block{Kind: "heading", Text: "二、接收方"}, receivers)
	sheet := printing.Printout{Title: title, By: f.app.Directory.StaffName(c.Caller.User), At: records.ClockTime(v.Now), State: "现状以此时为准",
		Sheets: []printing.Form{{Title: title, Organisation: v.Policy.Name(tenant), Blocks: blocks}}}
	entry := audit.Entry{Action: "print", Result: "ok", Address: c.Address(), Details: map[string]string{"paper": "processing"}}
	if err := f.app.Audit.AuditCaller(c.Caller, entry); err != nil {
		return file, err
	}
	file.Body, err = sheet.Page()
	return file, err
}

// receivers lists those that features declare, between the county and the ways out that every box has.
func (f service) receivers(v *view.Viewer, tenant string) (printing.Block, error) {
	var all []view.Receiver
	if f.app.Node.InCounty() {
		all = append(all, view.Receiver{Name: "本县的其他主机", How: "主机之间的加密线路或 U 盘",
			What: "全部记录的副本。姓名、电话和正文是密文，只有获得密钥的主机能打开：事项转去的单位，以及代管本单位的主机"})
	}
	declared, err := f.app.Views.Receivers(tenant)
	all = slices.Concat(all, declared, []view.Receiver{
		{Name: "申请导出的工作人员", What: "清单中事项的姓名、电话、身份证号和地址", How: "写明用途，另一人同意，记入审计"},
		{Name: "本机的技术人员", What: "全部清单的完整内容，可以不含检举控告", How: "在本机上执行导出命令，记入审计"},
		{Name: "备份介质的保管人", What: "全部记录和附件，整体加密", How: "每夜备份或手工备份，最多保留 180 天"},
	})
	grid := printing.Block{Kind: "grid", Head: []string{"接收方", "内容", "方式和条件"}}
	for _, r := range all {
		grid.Rows = append(grid.Rows, []string{r.Name, r.What, r.How})
	}
	return grid, err
}

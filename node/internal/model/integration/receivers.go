package integration

import (
	"net/url"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

var sendsInWords = map[string]string{
	SendsAnswers: "工单的答复", SendsReported: "新登记的事项", SendsClosed: "办结的事项", SendsChanges: "事项的变动",
}

// receivers lists the tenant's systems that are in use, also those that only send in.
func (b *Service) receivers(tenant string) (all []view.Receiver, err error) {
	systems, err := b.Working(func(s *System) bool { return s.Tenant == tenant })
	for _, s := range systems {
		how := "凭密钥访问本机"
		if at, err := url.Parse(s.Address); err == nil && at.Host != "" { // Its path and query may hold a secret.
			how = "发送到 " + at.Scheme + "://" + at.Host
		}
		switch {
		case s.Reads() && s.Approved:
			how += "；领导已同意"
		case s.Reads():
			how += "；领导尚未同意，暂不提供"
		}
		all = append(all, view.Receiver{Name: "外部系统“" + s.Name + "”", What: s.gets(), How: how + "；有效至 " + s.Until})
	}
	return all, err
}

// gets says what goes to a system.
func (s *System) gets() string {
	var parts []string
	if s.Sends != "" {
		var columns []string
		for _, c := range s.Out() {
			if _, fixed := c.Fixed(); !fixed {
				columns = append(columns, c.Shown("zh"))
			}
		}
		parts = append(parts, sendsInWords[s.Sends]+"（"+strings.Join(columns, "、")+"）")
	}
	for _, use := range []struct{ id, words string }{
		{DataSets, "获准的数据集"}, {Calendars, "值班和调解日历"}, {Open311, "经 Open311 查询的诉求及其进度"},
		{ReadMatters, "获准种类的事项（编号、进度、类别、受理后的标题和内容、核实后的结果；姓名和电话已遮蔽）"},
	} {
		if s.Can(use.id) {
			parts = append(parts, use.words)
		}
	}
	if len(parts) == 0 {
		return "只向本机送入数据"
	}
	return strings.Join(parts, "；")
}

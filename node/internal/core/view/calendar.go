package view

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// calendarCheck says in the box's state what is missing, and what it means.
func (b *Views) calendarCheck() []health.Check {
	now, _ := b.Ledger.Clock.Now()
	missing := b.Ledger.Policy.Load().MissingYears(now)
	if b.Ledger.Organisation() == "" || len(missing) == 0 {
		return nil
	}
	return []health.Check{{Name: policy.ReasonCalendar, OK: false, Text: health.Say(
		"还没有 %s 年的节假日安排，跨入该年的时限按法定节假日估算；系统管理员在“工作日历”录入后自动重算",
		"the holidays of %s are missing, so deadlines that run into it are estimates; "+
			"they are counted again once the system administrator enters them",
		strings.Join(missing, "、"),
	)}}
}

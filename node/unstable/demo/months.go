package demo

import (
	"fmt"
	"maps"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
)

// closeMonths has the township of the full year sign each month's report and pay its rewards. The last month is left to the visitor.
func (s *seeder) closeMonths() {
	if !s.full {
		return
	}
	founded := time.UnixMilli(s.end - int64(s.days)*day).In(zone)
	first := time.Date(founded.Year(), founded.Month(), 1, 0, 0, 0, 0, zone)
	for month := first; month.AddDate(0, 2, 0).UnixMilli() <= s.end; month = month.AddDate(0, 1, 0) {
		name, at := month.Format("2006-01"), month.AddDate(0, 1, 8).UnixMilli()+s.span(9*hour, 11*hour)
		text := libraryTexts["report"][month.Month()-1]
		s.at(at, func() {
			if s.signReport(name, text); month.Month() == time.December {
				s.signReport(month.Format("2006"), text)
			}
		})
		if month.After(first) {
			s.at(at+hour, func() { s.reward("duty", name, "draw") })
			s.at(at+5*hour, func() { s.reward("leader", name, "publish") })
			s.at(at+7*day, func() { s.reward("duty", name, "pay") })
		}
	}
}

func (s *seeder) signReport(period string, text object) {
	params := map[string]string{"month": period}
	id, err := envelope.ParseRecordID(fmt.Sprint(s.call("duty", "beginReport", params, nil)["record"]))
	if err == nil {
		_, err = s.box.Step(s.ctx, s.people["duty"], id, "write", "", values(maps.Clone(text)))
	}
	if err == nil {
		_, err = assembly.Of(s.box).Features.Reports.SignReport(s.ctx, s.people["leader"], period, "")
	}
	if err != nil {
		s.keep(fmt.Errorf("demo: report of %s: %w", period, err))
	}
}

func (s *seeder) reward(who, month, step string) {
	params := map[string]string{"month": month}
	in := object{"step": step, "version": s.call(who, "getRewards", params, nil)["version"]}
	if step == "pay" {
		in["words"] = "奖补 " + month
	}
	s.call(who, "stepRewards", params, in)
}

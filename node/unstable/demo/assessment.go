package demo

import (
	"fmt"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

type object = map[string]any

func (s *seeder) call(who, operation string, params map[string]string, in any) (out object) {
	if s.err != nil {
		return nil
	}
	if err := s.box.Call(s.ctx, s.people[who], operation, params, in, &out); err != nil {
		s.keep(fmt.Errorf("demo: %s: %w", operation, err))
	}
	return out
}

// assess issues the model scheme for a level, and gives what names it.
func (s *seeder) assess(level, title string) map[string]string {
	scheme, ok := s.call("leader", "listAssessments", nil, nil)["model"].(object)
	if !ok {
		return nil
	}
	issue := func(year int) object {
		scheme["level"], scheme["year"], scheme["title"] = level, year, fmt.Sprintf("%d年度%s考核", year, title)
		return s.call("leader", "issueAssessment", nil, object{"scheme": scheme})
	}
	today := time.UnixMilli(s.end).In(zone)
	if s.full && today.Month() <= time.June { // Most of the work lies in last year.
		issue(today.Year() - 1)
	}
	return map[string]string{"id": fmt.Sprint(issue(today.Year())["id"])}
}

// assessments leave an objection and last month's rewards for a visitor to decide.
func (s *seeder) assessments() {
	const onTime, byHand = 1, 8 // rules of the model
	s.assess(domain.LevelVillage, "村（社区）")
	stations := s.assess(domain.LevelStation, "站所")
	say := func(who, what string, rule, amount int, words string) {
		s.call(who, "enterInAssessment", stations, object{"what": what, "unit": enforcement, "rule": rule, "amount": amount, "words": words})
	}
	say("station", "pledge", onTime, 980, "件件按期，当天签收。")
	say("leader", "points", byHand, -200, "抽查时值班电话无人接听。")
	say("station", "objection", byHand, 0, "当时全员在塌方现场，有值班记录。")
	today := time.UnixMilli(s.end).In(zone)
	s.call("duty", "stepRewards", map[string]string{"month": today.AddDate(0, 0, -today.Day()).Format("2006-01")}, object{"step": "draw"})
}

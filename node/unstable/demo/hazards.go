package demo

import _ "embed"

// finding is a hazard from the inspection to its repair.
type finding struct{ kind, grade, place, site, title, found, measures, result string }

//go:embed data/hazards.csv
var hazardsFile string

var findings = csvRows(hazardsFile, func(c []string) finding { return finding{c[0], c[1], c[2], c[3], c[4], c[5], c[6], c[7]} })

// hazards tells inspections whose findings are put right, or not yet.
func (s *seeder) hazards() {
	late := func(due int64) int { return int(s.lateInTests(due, 5)) }
	// These are the first rows of the file.
	open := []struct {
		age, steps, due int
		then            []move
	}{
		{0, 0, 0, nil}, {int(s.lateInTests(1, 0)), 1, 0, nil},
		{11, 3, 3, []move{{after: day, who: "duty", step: "fail", in: noted(object{"rectify_by": s.date(4)}, "支撑仍不牢固。")}}},
		{4, 2, 6, nil}, {6, 2, 1, nil},
		{15, 2, -8, []move{{after: 8 * day, who: "safety", step: "refer", in: reason("refuse", "逾期拒不整改。")}}},
		{9, 2, late(-2), nil}, {5, 3, 3, nil}, {int(s.lateInTests(7, 4)), 3, 3, nil}, {14, 2, late(-6), nil},
	}
	for i, h := range open {
		s.hazard(findings[i], h.age, h.steps, h.due, h.then...)
	}
	repaired := findings[len(open):]
	if !s.full {
		repaired = repaired[:22]
	}
	for i, f := range repaired {
		age := s.days - 3 - i*(s.days-27)/len(repaired)
		s.hazard(f, age, 4, 10-age)
	}
}

// hazard is found age days before the end, is to be repaired due days after the end, and takes so many steps.
func (s *seeder) hazard(f finding, age, steps, due int, then ...move) {
	at, v := s.morning(age), pick(s, s.villages)
	fields := object{"title": f.title, "type": f.kind, "grade": f.grade, "village": v.Code, "content": f.found, "unit": f.site,
		"place_type": f.place, "inspected_at": at - 10*minute, "contact": s.person(), "contact_phone": s.phone(), "point": s.pointIn(v)}
	s.life(at, "safety", "hazard", "found", fields, append([]move{
		{after: 20 * minute, who: "duty", step: "dispatch", in: to(emergency, "请下达整改通知。")},
		{after: 2 * hour, who: "safety", step: "order", in: values(object{"measures": f.measures, "rectify_by": s.date(due)})},
		{after: 3 * day, who: "safety", step: "rectify", in: values(object{"result": f.result})},
		{after: day, who: "duty", step: "pass"},
	}[:steps], then...))
}

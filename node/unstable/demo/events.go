package demo

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/service"
)

// So many events are in the past of the small seed, and in the year of a neighbour.
const (
	pastEvents      = 190
	neighbourEvents = 70
)

// events tells the past of the home township and the matters of today.
func (s *seeder) events() {
	if s.full {
		s.yearOfEvents(withoutReserve(tales))
		s.hotline()
	} else {
		// They are the same on every date, and every unit has its share.
		all := slices.DeleteFunc(slices.Clone(tales), func(t tale) bool { return t.from != 0 })
		for i, n := range s.dice.Perm(pastEvents) {
			s.pastEvent(s.morning(s.days-1-i*(s.days-2)/pastEvents), all[n*len(all)/pastEvents])
		}
	}
	s.today()
}

// withoutReserve leaves a quarter of the everyday events to the trickle, which is enough for more than an hour.
func withoutReserve(all []tale) (past []tale) {
	everyday := 0
	for _, t := range all {
		if t.everyday() {
			if everyday++; everyday%4 == 0 {
				continue
			}
		}
		past = append(past, t)
	}
	return past
}

// neighbourEvents tells the events of another township. None is pressing, because nobody attends to alarms in its past.
func (s *seeder) neighbourEvents() {
	if s.full {
		s.responsibilities()
		s.yearOfEvents(s.shuffled(s.localTales(), func(t tale) bool { return !t.pressing() })[:neighbourEvents])
		return
	}
	for i, t := range s.shuffled(tales, tale.everyday)[:12] {
		s.life(s.end-int64(12-i)*5*hour, "grid", "event", "report", s.tell(t, pick(s, s.villages), "grid"),
			[]move{{after: 10 * minute, who: "duty", step: "accept"}}[:i%2])
	}
}

// yearOfEvents puts each event into its season. The others become more frequent as the centre becomes known, and the last are still open.
func (s *seeder) yearOfEvents(all []tale) {
	const settledAfter = 3 // days
	anyTime := s.shuffled(all, func(t tale) bool { return t.from == 0 })
	for i, t := range anyTime {
		x := float64(i) / float64(len(anyTime))
		age := int(float64(s.days-1) * (x + x*x) / 2)
		if t.pressing() {
			age = max(age, settledAfter)
		}
		s.pastEvent(s.morning(age), t)
	}
	for _, t := range s.shuffled(all, func(t tale) bool { return t.from != 0 }) {
		for _, age := range s.dice.Perm(s.days - settledAfter) {
			if at := s.morning(settledAfter + age); t.inSeason(at) {
				s.pastEvent(at, t)
				break
			}
		}
	}
}

// pastEvent tells an event from its report to its end.
func (s *seeder) pastEvent(at int64, t tale) {
	v, source := pick(s, s.villages), "phone"
	_, hasCadre := s.people["village"]
	switch {
	case !t.dispatched():
		end := move{after: s.span(2*minute, 40*minute), who: "duty", step: "reject", in: reason(t.unit, t.result)}
		if t.unit == "filed" {
			end.step, end.in = "file_only", said(t.result)
		}
		who, step := "duty", "register"
		if hasCadre { // A phone opens the form of the kind that its user files most, which for a cadre should be the event.
			who, step, v = "village", "report", s.villages[0]
		}
		s.life(at, who, "event", step, s.tell(t, v, "other"), []move{end})
		return
	case t.pressing():
	case t.unit == byVillage && t.line != "appeal" && hasCadre && (!s.full || s.dice.IntN(3) == 0):
		s.villageEvent(at, t)
		return
	default:
		source = pick(s, []string{"grid", "grid", "phone", "phone", "window", "hotline", "public", "web"})
	}
	if source == "public" || source == "web" {
		t.urgency = "online"
	}
	moves := s.wholeWay(t, v)
	if at < s.end-40*day {
		moves = append(moves, move{after: 7 * day, who: "duty", step: "archive", in: values(object{"retention": "y5"})})
	}
	fields := s.tell(t, v, source)
	if source == "hotline" && s.full {
		fields["external_due"] = at + 9*day
	}
	s.life(at, "duty", "event", "register", fields, moves)
}

// handling takes an event from the desk to its unit's result. The desk writes for a unit that has no account and works by telephone.
func (s *seeder) handling(t tale, v service.Division) []move {
	who, unit := handlers[t.unit].officer, s.unitCode(t.unit)
	if t.unit == byVillage {
		unit = v.Code
	}
	if _, known := s.people[who]; !known {
		who = "duty"
	}
	pace, work := 10*minute, s.span(3*hour, 60*hour)
	switch t.urgency {
	case "emergency":
		pace, work = minute, s.span(20*minute, 45*minute)
	case "urgent":
		pace, work = 2*minute, s.span(30*minute, 2*hour)
	case "online":
		work = s.span(2*hour, 22*hour)
	}
	if t.line == "livelihood" && s.dice.IntN(8) == 0 {
		work *= 4 // Some repairs are late.
	}
	order := to(unit, t.order())
	if s.full {
		order.Fields = object{"responsible": []any{s.people["leader"].User.String()}}
	}
	moves := []move{
		{after: s.span(pace/2, pace), who: "duty", step: "dispatch", in: order},
		{after: s.span(pace, 2*pace), who: who, step: "sign"},
	}
	if t.pressing() || t.line == "enforcement" {
		moves = append(moves, move{after: s.span(4*pace, 8*pace), who: who, step: "arrive"})
	}
	switch {
	case t.question != "" && who == "duty":
		moves = append(moves, move{after: 4 * pace, who: who, step: "note", in: said("电话联系承办人：“" + t.question + "”对方答：“" + t.answer + "”")})
	case t.question != "":
		moves = append(moves, move{after: s.span(pace, 3*pace), who: "duty", step: "note", in: said(t.question)},
			move{after: s.span(pace, 2*pace), who: who, step: "feedback", in: said(t.answer)})
	}
	if t.urgency == "emergency" {
		moves = append(moves, move{after: pace, who: "leader", step: "instruct", in: said("先保证人员安全，人手不够马上报告。")})
	}
	return append(moves, move{after: work, who: who, step: "resolve", in: t.outcome()})
}

// wholeWay takes an event from the desk to its closing.
func (s *seeder) wholeWay(t tale, v service.Division) []move {
	moves := append(s.handling(t, v), move{after: s.span(20*minute, 3*hour), who: "duty", step: "verify"})
	rating, closing := "satisfied", values(object{"retention": "y5"})
	switch n := s.dice.IntN(20); {
	case t.pressing():
	case n < 2 && t.line == "enforcement":
		rating, closing.Note = "dissatisfied", "反映人认为处理太轻。经复核符合规定，已向本人说明依据。"
	case n < 4:
		rating = "fair"
	}
	return append(moves, move{after: s.span(5*minute, hour), who: "duty", step: "rate", in: values(object{"rating": rating})},
		move{after: s.span(minute, 10*minute), who: "duty", step: "close", in: closing})
}

// villageEvent stays in its village: registered there, handled by the grid, verified by the centre.
func (s *seeder) villageEvent(at int64, t tale) {
	s.life(at, "village", "event", "register", s.tell(t, s.villages[0], "grid"), []move{
		{after: s.span(5*minute, 40*minute) + s.span(minute, 10*minute), who: "village", step: "dispatch_down",
			in: to(s.villages[0].Code+"001", "请上门了解。")},
		{after: s.span(5*minute, 30*minute), who: "grid", step: "sign"},
		{after: s.span(hour, 30*hour), who: "grid", step: "resolve", in: t.outcome()},
		{after: s.span(hour, 10*hour), who: "duty", step: "verify"},
		{after: hour, who: "duty", step: "close", in: values(object{"retention": "y5"})},
	})
}

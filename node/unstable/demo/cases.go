package demo

import (
	"fmt"
	"strings"
	"time"
)

// cases tells mediation cases at every stage, and imports the older ones.
func (s *seeder) cases() {
	cases, err := readLivingCases()
	s.keep(err)
	for _, c := range cases {
		s.mediate(c)
	}
	s.importLedger(s.olderDisputes(), s.end-(seedDays-4)*day)
}

// todaysCases says how long ago the cases of the last hours were registered, by their stage.
var todaysCases = map[string]int64{"registered": 30 * minute, "arranged": 3 * hour, "spoken": 9 * hour}

func (s *seeder) mediate(told livingCase) {
	begin, d, registrar := s.end-todaysCases[told.Stage], told.Dispute, "mediator"
	if told.DaysAgo > 0 {
		begin = s.morning(told.DaysAgo)
	}
	fields, named := s.caseFields(d)
	if d.Claimed > 0 {
		fields["amount"] = 100 * d.Claimed
	}
	if told.Stage == "sent_back" {
		registrar = "justice"
		for _, field := range []string{"village", "parties/0/address", "parties/1/address"} {
			delete(fields, field)
		}
	} else {
		fields["assigned"] = []string{s.people["mediator"].User.String()}
	}
	c := &course{livingCase: told, s: s, named: named, now: begin}
	c.reach()
	s.life(begin, registrar, "mediation", "register", fields, c.moves)
}

// course plans the moves of a case. It keeps their time, so that each paper bears the day on which it is made.
type course struct {
	livingCase
	s     *seeder
	named func(string) string
	now   int64 // when the last move happens
	moves []move
}

const mediationRoom = "镇调解室"

// reach plans all moves up to the case's stage.
func (c *course) reach() {
	switch c.Stage {
	case "registered":
	case "withdrawn":
		c.add(move{after: hour, step: "withdraw", in: reason("settled", c.Note)})
	case "rejected":
		c.add(move{after: hour, step: "reject", in: reason("lawsuit", c.Note)})
	case "cancelled":
		c.add(move{after: 10 * minute, step: "cancel", in: said(c.Note)})
	case "sent_back":
		c.add(move{after: hour, step: "send_back", in: said(c.Note)})
	case "arranged":
		c.add(move{after: hour, step: "accept"})
		c.arrange(c.s.end + 2*hour)
	case "advised":
		c.open()
		c.ask("judge", c.Question)
		c.add(move{after: hour, who: "judge", step: "advise", in: said(c.Advice)})
	case "spoken", "oral":
		c.agreeOrally()
	case "failed", "unsettled":
		c.fail()
	case "mediating", "asking", "adjourned", "suspended", "escalated", "terminated":
		c.meet("continue")
		c.afterSessions()
	case "agreed":
		c.agree()
	case "applied", "confirmed", "unconfirmed":
		c.agree()
		c.goToCourt()
	case "performing", "breached", "performed", "closed", "archived":
		c.agree()
		c.perform()
	default:
		c.s.keep(fmt.Errorf("demo: %s has the unknown stage %q", c.Dispute.Title, c.Stage))
	}
}

// add plans a move, which is the mediator's unless it names somebody.
func (c *course) add(m move) {
	if m.who == "" {
		m.who = "mediator"
	}
	c.now += m.after
	c.moves = append(c.moves, m)
}

// date is the day so many days after the last move.
func (c *course) date(days int) string {
	return time.UnixMilli(c.now).In(zone).AddDate(0, 0, days).Format(time.DateOnly)
}

// documentFields puts values under the paths of a document of the dossier.
func documentFields(document string, fields object) object {
	in := object{}
	for key, v := range fields {
		in["documents/"+document+"/0/"+key] = v
	}
	return in
}

func (c *course) file(document string, fields object) {
	c.add(move{after: 5 * minute, step: "file", in: with(documentFields(document, fields), object{"document": document})})
}

func (c *course) ask(who, question string) {
	c.add(move{after: 10 * minute, step: "consult", in: inputs(object{"targets": []string{c.s.people[who].User.String()}}, question)})
}

// arrange sets the next meeting at the full or half hour before a time.
func (c *course) arrange(at int64) {
	c.add(move{after: 10 * minute, step: "arrange", in: with(object{"meet_place": mediationRoom}, object{"meet_at": at - at%(30*minute)})})
}

func (c *course) open() {
	c.add(move{after: 20 * minute, step: "accept"})
	assigned := []string{c.s.people["mediator"].User.String()}
	c.add(move{after: 10 * minute, who: "justice", step: "assign", in: values(object{"assigned": assigned})})
}

// meet opens the case, files its first papers and holds its sessions, of which the last has the given result.
func (c *course) meet(result string) {
	c.open()
	both := c.named("甲、乙")
	c.file("application", object{"facts": c.named(c.Dispute.Facts), "claims": c.Dispute.Claim, "voluntary": true, "applied_on": c.date(0)})
	c.file("rights_notice", object{"signed_by": both, "given_on": c.date(0)})
	c.file("identity_proof", object{"of": both, "checked_on": c.date(0)})
	for i, content := range c.Sessions {
		// An older case may have waited longer for its session and still reaches its stage.
		d := time.UnixMilli(c.now).In(zone).AddDate(0, 0, 1+c.s.dice.IntN(1+c.DaysAgo/8))
		held := time.Date(d.Year(), d.Month(), d.Day(), pick(c.s, []int{9, 14}), 0, 0, 0, zone).UnixMilli()
		record := object{"held_at": held, "place": mediationRoom, "participants": both, "content": c.named(content), "result": "continue"}
		if i == len(c.Sessions)-1 {
			record["result"] = result
		}
		session := object{}
		for key, v := range record {
			session[fmt.Sprintf("sessions/%d/%s", i, key)] = v
		}
		c.add(move{after: held + c.s.span(50*minute, 100*minute) - c.now, step: "session", in: values(session)})
		if record["result"] != "continue" {
			record["recorder"] = c.s.name("justice")
			c.file("mediation_record", record)
		}
	}
}

func (c *course) afterSessions() {
	switch c.Stage {
	case "asking":
		c.ask("justice", c.Question)
	case "adjourned":
		c.arrange(c.s.morning(1) + 3*day)
	case "suspended":
		c.add(move{after: 20 * minute, step: "ask_suspension", in: reason("expertise", c.Note)})
		c.add(move{after: hour, who: "justice", step: "suspend", in: reason("expertise", "同意中止。")})
	case "escalated":
		c.add(move{after: 10 * minute, step: "escalate", in: said(c.Note)})
	case "terminated":
		c.add(move{after: hour, step: "terminate", in: noted(object{"end_reason": "refuse", "remedies": c.Dispute.remedies()}, c.Note)})
	}
}

// agree holds the sessions and has the written agreement signed.
func (c *course) agree() {
	c.meet("agreed")
	sum, due := 100*c.Dispute.Agreed, c.date(15)
	switch c.Stage {
	case "agreed", "applied", "confirmed", "unconfirmed":
		due = c.s.date(20)
	case "performing", "breached":
		due = c.date(3)
	}
	signed := object{"mediator_signed": true, "stamped": true, "parties/0/signed": true, "parties/1/signed": true,
		"performance_kind": "dated", "perform_by": due, "agreed_amount": sum, "agreed_on": c.date(0)}
	by, err := time.Parse(time.DateOnly, due)
	c.s.keep(err)
	manner := "乙于" + by.Format("2006年1月2日") + "前履行完毕，款项转入甲的银行账户。"
	if c.Stage == "performing" {
		signed["performance_kind"], manner = "instalments", "乙按下表分两期转入甲的银行账户。"
		signed["instalments/0/due_on"], signed["instalments/0/amount"] = due, sum/2
		signed["instalments/1/due_on"], signed["instalments/1/amount"] = c.s.date(65), sum/2
	}
	clauses := strings.Split(c.Dispute.Terms+"；本协议履行完毕后，双方就此事再无争议", "；")
	for i, clause := range clauses {
		clauses[i] = fmt.Sprintf("%c、%s。", []rune("一二三四五六七八九")[i], c.named(clause))
	}
	c.file("agreement", object{"facts": c.named(c.Dispute.Facts + "甲" + c.Dispute.Claim), "terms": strings.Join(clauses, "\n"),
		"manner": c.named(manner), "copies": 3, "signed_on": c.date(0)})
	c.add(move{after: 15 * minute, step: "agree_written", in: values(signed)})
}

func (c *course) goToCourt() {
	c.file("judicial_confirmation", object{"court": "诸暨市人民法院枫桥人民法庭", "applied_on": c.date(0),
		"request": c.named("请求依法确认甲与乙达成的调解协议有效。")})
	c.add(move{after: 10 * minute, step: "apply_confirmation", date: "confirmation_applied_on",
		in: with(object{"confirmation_scope": true}, object{"scope_checked": true, "joint": true})})
	c.ask("judge", "双方已共同申请司法确认，请法庭查阅本案材料。")
	c.add(move{after: 2 * day, step: "court_accepted", date: "court_accepted_on"})
	switch c.Stage {
	case "confirmed":
		c.add(move{after: 5 * day, step: "confirm", date: "confirmed_on"})
	case "unconfirmed":
		c.add(move{after: 6 * day, who: "justice", step: "confirm_refused",
			in: values(object{"confirmation_result": "rejected", "confirmation_refusal": "unclear"})})
	}
}

func (c *course) perform() {
	switch c.Stage {
	case "performing":
		c.add(move{after: 2 * day, step: "pay", in: values(object{"perform_by": c.s.date(65)}), date: "instalments/0/paid_on"})
	case "breached":
		c.add(move{after: 4 * day, step: "breach", in: noted(object{"remedies": c.Dispute.remedies()}, c.Note)})
	default:
		proof := object{"kind": "收条", "amount": 100 * c.Dispute.Agreed, "payer": c.named("乙"), "payee": c.named("甲")}
		c.add(move{after: 3 * day, step: "file", date: "documents/performance_proof/0/performed_on",
			in: with(documentFields("performance_proof", proof), object{"document": "performance_proof"})})
		c.add(move{after: 5 * minute, step: "perform", date: "performed_on"})
		if c.Stage != "performed" {
			c.end("y30")
		}
	}
}

// end visits the parties and closes the case, and archives it unless it is to wait for that.
func (c *course) end(retention string) {
	mediator, kept := c.s.name("mediator"), values(object{"retention": retention})
	visit := object{"visited_on": c.date(4), "visitor": mediator, "result": "performed", "content": c.named(c.Visit)}
	c.add(move{after: 4 * day, step: "follow_up", in: values(documentFields("follow_up", visit))})
	c.add(move{after: 5 * minute, step: "rate", in: values(object{"rating": "satisfied"})})
	c.add(move{after: 5 * minute, step: "close", in: kept})
	if c.Stage != "closed" {
		c.file("back_cover", object{"compiled_by": mediator, "compiled_on": c.date(0)})
		c.add(move{after: 2 * day, who: "justice", step: "archive", in: kept})
	}
}

func (c *course) agreeOrally() {
	c.open()
	facts, agreed := c.named(c.Dispute.Facts), object{"performance_kind": "immediate"}
	if c.Dispute.Agreed > 0 {
		agreed["agreed_amount"] = 100 * c.Dispute.Agreed
	}
	c.file("acceptance_form", object{"facts": facts, "registrar": c.s.name("mediator"), "registered_on": c.date(0)})
	agreed["agreed_on"] = c.date(0)
	c.file("oral_agreement_form", object{"facts": facts, "terms": c.named(c.Dispute.Terms) + "。", "reached_on": c.date(0)})
	c.add(move{after: 10 * minute, step: "agree_oral", in: values(agreed)})
	if c.Stage == "oral" {
		c.add(move{after: 20 * minute, step: "perform", in: with(object{}, object{"rest": "paid"}), date: "performed_on"})
		c.end("y10")
	}
}

func (c *course) fail() {
	c.meet("none")
	remedies, kept := c.Dispute.remedies(), values(object{"retention": "y10"})
	c.add(move{after: 3 * day, step: "fail", in: values(object{"end_reason": "difference", "remedies": remedies})})
	if c.Stage == "unsettled" {
		c.file("end_notice", object{"reason": "difference", "remedies": remedies, "given_on": c.date(0)})
		c.add(move{after: day, step: "close", in: kept})
		c.add(move{after: 2 * day, who: "justice", step: "archive", in: kept})
	}
}

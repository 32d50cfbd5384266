package demo

import (
	_ "embed"
	"fmt"
	"time"
)

// grievance is a petition with the answer that it gets.
type grievance struct{ unit, kind, decision, title, words, claim, reply string }

//go:embed data/petitions.csv
var petitionsFile string

var grievances = csvRows(petitionsFile, func(c []string) grievance { return grievance{c[0], c[1], c[2], c[3], c[4], c[5], c[6]} })

// way takes a petition through all three levels.
func (g grievance) way() []move {
	who, unit := handlers[g.unit].officer, Township+handlers[g.unit].suffix
	return []move{
		{after: 2 * hour, who: "petition", step: "register", in: values(object{"first": true, "legal_route": "petition"})},
		{after: hour, who: "petition", step: "transfer", in: to(unit, "请依法受理并按期答复。")},
		{after: 3 * day, who: who, step: "accept", in: values(object{"legal_route": "petition"}), date: "accepted_on"},
		{after: day, who: who, step: "contact", date: "contacted_on"},
		{after: 6 * day, who: who, step: "reply", date: "replied_on",
			in: values(object{"decision": g.decision, "reply": g.reply, "basis": "《信访工作条例》第三十二条。", "public_reply": true})},
		{after: day, who: "petition", step: "serve", in: inputs(object{"how": "in_person"}, ""), date: "served_on"},
		{after: 3 * day, who: "petition", step: "request_review", in: said("信访人不服处理意见，仍要求" + g.claim)},
		{after: 8 * day, who: "petition", step: "review",
			in: values(object{"review_organ": "诸暨市人民政府", "review_decision": "partly", "review_text": "维持原处理意见：" + g.reply})},
		{after: day, who: "petition", step: "serve", date: "served_on"},
		{after: 3 * day, who: "petition", step: "request_rereview", in: said("信访人申请复核。")},
		{after: 8 * day, who: "petition", step: "rereview",
			in: values(object{"rereview_organ": "绍兴市人民政府", "rereview_decision": "partly", "rereview_text": "事实清楚，维持复查意见。"})},
		{after: day, who: "petition", step: "close", in: values(object{"close_reason": "final", "retention": "y30"})},
		{after: 2 * day, who: "petition", step: "archive", in: values(object{"retention": "y30"})},
	}
}

// petitions tells petitions on each of their three levels. They take the rows of the file in order.
func (s *seeder) petitions() {
	left := grievances
	next := func(age, steps int, then ...move) {
		s.petition(age, "claim", left[0], append(left[0].way()[:steps], then...)...)
		left = left[1:]
	}
	for _, p := range [][2]int{{58, 13}, {55, 13}, {0, 0}, {1, 1}, {2, 2}, {6, 3}, {12, 4}, {50, 4}, {14, 6}, {20, 7}, {26, 9}, {32, 10},
		{40, 11}} {
		next(p[0], p[1])
	}
	next(16, 4,
		move{after: day, who: "station", step: "ask_extension",
			in: inputs(object{"clock": "handle", "limit": "30d", "reason": "complex"}, "涉及多个部门。")},
		move{after: hour, who: "leader", step: "extend", in: inputs(object{"clock": "handle", "limit": "30d"}, "同意延长三十日，告知信访人。")})
	next(7, 3, s.hearing(left[0], 2))
	next(30, 3, s.hearing(left[0], -23), move{after: 5 * day, who: "station", step: "heard",
		in: values(object{"hearing_panel/0/vote": "partly", "hearing_panel/1/vote": "partly", "hearing_panel/2/vote": "support",
			"hearing_minutes": "信访人陈述了经过，承办单位出示了核查记录，双方对记录无异议。", "hearing_result": "partly", "hearing_text": left[0].reply})})
	answered := func(age int) {
		rating := "fair"
		if left[0].decision == "support" {
			rating = "satisfied"
		}
		next(age, 6, move{after: 12 * hour, who: "petition", step: "implement", in: said("处理意见已落实。")},
			move{after: hour, who: "petition", step: "rate", in: values(object{"rating": rating})},
			move{after: day, who: "petition", step: "close", in: values(object{"close_reason": "performed", "retention": "y30"})})
	}
	for i := range 4 {
		answered(48 - 5*i)
	}
	for all := len(left); s.full && len(left) > 0; {
		answered(50 + len(left)*(s.days-55)/all)
	}
	s.unusualPetitions()
	s.sharedComplaint()
}

// neighbourPetitions have just reached another township.
func (s *seeder) neighbourPetitions() {
	for age, i := range s.dice.Perm(len(grievances))[:2] {
		s.petition(age, "claim", grievances[i])
	}
}

// unusualPetitions never reach a station.
func (s *seeder) unusualPetitions() {
	register := move{after: hour, who: "petition", step: "register"}
	s.petition(9, "suggestion", grievance{kind: "1305", title: "建议高速公路增开出口", words: "货车上高速要多绕十几公里。", claim: "增设一个出口。"},
		register, move{after: hour, who: "petition", step: "not_accept", in: reason("incompetent", "镇里无权决定，请向交通运输主管部门提出。")})
	tender := grievance{kind: "1502", title: "反映村里的工程没有招标", words: "修渠的活直接给了熟人，没见公示。", claim: "核查发包经过。"}
	s.petition(3, "accusation", tender, tender.way()[0])
	s.petition(17, "claim", grievance{kind: "0403", title: "询问房产证在哪里补办", words: "搬家时把证弄丢了。", claim: "补办证书。"},
		move{after: hour, who: "petition", step: "cancel", in: reason("mistake", "只是来问办事地点。")})
	s.petition(18, "claim", grievance{kind: "1102", title: "青苗补偿款没有到账", words: "同组的人都收到了，只差我家。", claim: "查明并发放。"},
		move{after: 3 * hour, who: "petition", step: "withdraw", in: inputs(object{"consent": "written"}, "款项已经到账，本人书面撤回。")})
}

// sharedComplaint tells of one employer who is complained of through three channels, once by a proxy.
func (s *seeder) sharedComplaint() {
	for i, c := range []struct{ channel, title, words string }{
		{"web", "反映纺织厂拖欠工资", "已有两个月没有发工资。"},
		{"letter", "夫妻两人在纺织厂的工资未结", "厂里说货款没收回，一拖再拖。"},
		{"proxy", "三名挡车工托村里讨要欠薪", "每人被欠一万多元，要上班，没空自己来。"},
	} {
		who, at := "petition", s.morning(i)
		fields := object{"title": c.title, "channel": c.channel, "class": "claim", "village": s.villages[0].Code,
			"content": c.words, "claims": "要求补发工资。", "respondent": "岚溪纺织厂",
			"people_count": int64(i + 1), "petitioners/0/name": s.person(), "petitioners/0/phone": s.phone()}
		if c.channel == "proxy" {
			who, fields["mandate_on"] = "village", time.UnixMilli(at).In(zone).Format(time.DateOnly)
		}
		s.life(at, who, "petition", "receive", fields, nil)
	}
}

// hearing invites a panel, so many days after the end.
func (s *seeder) hearing(g grievance, days int) move {
	d := time.UnixMilli(s.end).In(zone)
	fields := object{"hearing_at": time.Date(d.Year(), d.Month(), d.Day()+days, 9, 0, 0, 0, zone).UnixMilli(),
		"hearing_place": "镇人民来访接待室", "hearing_consent": true, "hearing_issue": "是否应当" + g.claim}
	for i, role := range []string{"chair", "member", "member"} {
		fields[fmt.Sprintf("hearing_panel/%d/member", i)] = []string{"赵立群", "钱素芬", "孙伯康"}[i]
		fields[fmt.Sprintf("hearing_panel/%d/role", i)] = role
	}
	return move{after: day, who: "station", step: "hear", in: values(fields)}
}

func (s *seeder) petition(age int, class string, g grievance, moves ...move) {
	fields := object{"title": g.title, "channel": pick(s, []string{"visit", "web", "letter", "hotline", "national"}), "class": class,
		"village": pick(s, s.villages).Code, "type": g.kind, "content": g.words, "claims": g.claim, "people_count": int64(1),
		"petitioners/0/name": s.person(), "petitioners/0/phone": s.phone()}
	s.life(s.morning(age), "petition", "petition", "receive", fields, moves)
}

package demo

import (
	_ "embed"
	"fmt"
	"maps"

	"github.com/fengqiao/fengqiao/node/domain"
)

//go:embed data/registers.json
var registersFile []byte

// registerTexts holds the entries of each register.
var registerTexts = embedded[map[string][]struct{ Title, Type, Content string }](registersFile)

// registers fill what matters choose from: who gives advice, who helps, where
// people sleep when they are evacuated. Most entries are recent, because old ones ask the desk to verify them.
func (s *seeder) registers() {
	entry := func(kind, title, class string, more map[string]any) {
		fields := map[string]any{
			"title":   title,
			"type":    class,
			"phone":   s.phone(),
			"village": pick(s, s.villages).Code,
		}
		maps.Copy(fields, more)
		age := 1 + s.dice.IntN(seedDays-2)
		if class == "store" {
			age = seedDays - 15 // its goods are to be counted again
		}
		s.life(s.morning(age), "duty", kind, "add", fields, nil)
	}
	for i, e := range registerTexts["experts"] {
		entry("expert", s.person()+"·"+e.Title, e.Type,
			map[string]any{"skills": e.Content, "ground": "consent", "agreed_on": s.date(-200), "until": s.date(300*i - 3),
				"disputes": [][]any{{"06"}, {"01", "06", "07"}, {"0503"}, {"01"}, {"02", "0902"}, {"0502"}}[i]})
	}
	for _, a := range registerTexts["associations"] {
		members := int64(15 + s.dice.IntN(80))
		entry("association", a.Title, a.Type,
			map[string]any{"can": a.Content, "contact": s.person(), "members": members, "ready": members / 3})
	}
	for _, f := range registerTexts["forces"] {
		people := int64(5 + s.dice.IntN(25))
		entry("force", f.Title, f.Type, map[string]any{"has": f.Content, "contact": s.person(), "people": people, "key": "值班室"})
	}
	for i, v := range s.villages[:min(8, len(s.villages))] {
		title, kind := v.Name+"文化礼堂", "hall"
		if i%3 == 2 {
			title, kind = v.Name+"村委办公楼", "office"
		}
		entry("shelter", title, kind, map[string]any{
			"village": v.Code, "contact": s.person(), "room": int64(60 + 20*s.dice.IntN(10)), "has": "饮水、供电，折叠床 30 张",
			"point": map[string]any{"lng": v.Lng, "lat": v.Lat},
		})
	}
	for i, c := range registerTexts["sites"] {
		kind, workers := []string{"enterprise", "enterprise", "public"}[i], int64(20+s.dice.IntN(100))
		entry("site", c.Title, kind, map[string]any{"risk": c.Type, "contact": s.person(), "workers": workers})
	}
	s.answering()
	s.helpers()
	s.admissions()
	s.errands()
	s.plans()
}

// helpers are the team of a grid, and volunteers with what they did.
func (s *seeder) helpers() {
	v := s.villages[0]
	s.life(s.morning(40), "village", "grid_team", "add", object{"title": v.Name + "第一网格", "grid": v.Code + "001", "village": v.Code,
		"account": s.people["grid"].User.String(), "phone": s.phone(), "words": "老街、桥上", "ground": "office",
		"team/0/name": s.person(), "team/0/post": "网格长", "team/1/name": s.person(), "team/1/post": "社区民警"}, nil)
	club := object{"title": "护河队", "type": "charity", "phone": s.phone()}
	s.life(s.morning(s.days-30), "duty", "association", "add", club, nil, func(club *domain.Record) {
		member := object{"title": s.person(), "association/id": club.ID.String(), "phone": s.phone(), "agreed_on": s.date(30 - s.days)}
		s.life(s.morning(s.days-40), "duty", "volunteer", "add", member, nil, func(member *domain.Record) {
			for i, deed := range registerTexts["volunteering"] {
				if age := 5 + 42*i; age < s.days-40 {
					s.life(s.morning(age), "duty", "volunteering", "add", object{"title": deed.Title, "association/id": club.ID.String(),
						"held_on": s.date(-age - 1), "hours": int64(3 + i%2), "people": int64(12 - i), "helpers/0/name/id": member.ID.String()}, nil)
				}
			}
		})
	})
}

// admissions are what units want grid members to do, and committees who mediates what.
func (s *seeder) admissions() {
	for i, a := range registerTexts["admissions"] {
		moves := []move{{after: day, who: "leader", step: a.Type}}
		switch a.Type {
		case "":
			moves = nil
		case "limit":
			moves[0].in = values(map[string]any{"limits": "每户只上门一次，不收钱。"})
		}
		s.life(s.morning(12-4*i), "station", "grid_work", "ask", map[string]any{"title": a.Title, "unit": enforcement,
			"reason": a.Content + "。", "times": int64(1 + i), "minutes": int64(20 + 20*i), "until": s.date(60 + 30*i)}, moves)
	}
	for i, c := range registerTexts["committees"] {
		s.life(s.morning(30+i), "justice", "committee", "add", map[string]any{"title": c.Title, "type": c.Type, "office": committee,
			"disputes": []any{c.Content}, "contact": s.person(), "phone": s.phone()}, nil)
	}
}

// plans are a project and a check of the centre, each with what is next.
func (s *seeder) plans() {
	steps := func(names []string, days ...int) map[string]any {
		who := []string{"station", "duty"}
		out := map[string]any{"next_on": s.date(days[0]), "assigned": []any{s.people[who[0]].User.String()}}
		for i, name := range names {
			at := fmt.Sprintf("milestones/%d/", i)
			out[at+"name"], out[at+"due_on"], out[at+"who"] = name, s.date(days[i]), s.people[who[i%2]].User.String()
		}
		return out
	}
	s.life(s.morning(20), "leader", "project", "plan", map[string]any{
		"title": "村级视频会议全覆盖", "type": "centre", "content": "每个村能和镇综治中心视频会商。",
		"budget": int64(18_600_000), "funds": "镇财政", "staff": "综合执法队、各村联络员",
	}, []move{{after: 2 * day, who: "leader", step: "begin", in: with(steps([]string{"设备采购", "各村安装", "联调验收"}, 5, 40, 60),
		map[string]any{"to": enforcement})}})
	checked := map[string]any{"title": "综治中心季度自查"}
	for _, key := range []string{"room", "desks", "screen", "staff", "nights", "rules"} {
		checked[key] = "yes"
	}
	checked["power"], checked["drill"] = "partly", "no"
	s.life(s.morning(6), "duty", "self_check", "check", checked, []move{
		{after: 3 * hour, who: "leader", step: "assign", in: values(steps([]string{"换备用电池", "演练防汛预案"}, 3, 20))}})
}

// errands are what a village carries to the windows for its people.
func (s *seeder) errands() {
	for i, e := range registerTexts["errands"] {
		done, age := 3-i, 10-3*i // The first four stand at each step of the way, and the others fill the year.
		if done < 0 {
			done, age = 3, 25*i-35
		}
		if age >= s.days {
			return
		}
		steps := []move{
			{after: 5 * hour, who: "village", step: "carry", in: values(object{"window": "镇便民服务中心", "promised": s.date(10 - age)})},
			{after: 2 * day, who: "village", step: "finish", in: values(object{"result": e.Content})},
			{after: 2 * hour, who: "village", step: "hand_back", in: values(object{"papers/0/back": true, "rating": "satisfied"})},
		}
		s.life(s.morning(age), "village", "errand", "receive", map[string]any{
			"title": e.Title, "type": e.Type, "reporter_name": s.person(), "reporter_phone": s.phone(),
			"village": s.villages[0].Code, "papers/0/name": "身份证"}, steps[:done])
	}
}

// answering is who has which matters: mediators by what they know, units by item.
func (s *seeder) answering() {
	add := func(kind string, fields map[string]any) {
		s.life(s.morning(1+s.dice.IntN(seedDays-2)), "duty", kind, "add", fields, nil)
	}
	for i, m := range registerTexts["mediators"] {
		fields := map[string]any{"title": m.Title, "committee": committee, "disputes": []any{m.Type}, "skills": m.Content,
			"phone": s.phone(), "village": s.villages[i].Code, "ground": "appointed", "until": s.date(400)}
		if i == 0 {
			fields["title"], fields["account"] = s.name("mediator"), s.people["mediator"].User.String()
		}
		add("mediator", fields)
	}
	for i, v := range s.villages[:min(6, len(s.villages))] {
		point := map[string]any{"title": v.Name + "便民代办点", "village": v.Code, "contact": s.person(), "phone": s.phone(),
			"services": []any{"petition", "social", "civil"}, "hours": "周一至周五 8:30—17:00"}
		if i == 0 {
			point["account"] = s.people["village"].User.String()
		}
		add("proxy_point", point)
	}
	for i, c := range registerTexts["cameras"] {
		v := s.villages[i]
		add("camera", map[string]any{"title": c.Title, "type": c.Type, "village": v.Code, "unit": "镇综治中心", "phone": s.phone(),
			"point": map[string]any{"lng": v.Lng + 1500, "lat": v.Lat + 900}})
	}
	s.responsibilities()
}

package demo

import (
	"fmt"
	"maps"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// services fills the portal's directory, and gives the office a draft covenant, a group, a training and key goods.
func (s *seeder) services() {
	v := s.villages[0]
	add := func(kind string, fields object, moves ...move) {
		s.life(s.morning(4), "duty", kind, "add", fields, moves)
	}
	for i, e := range libraryTexts["service"] {
		fields := maps.Clone(e)
		fields["phone"] = fmt.Sprintf("0575-8703%04d", i)
		add("service", fields)
	}
	add("covenant", object{"title": s.villages[1].Name + "村规民约修订草案", "village": s.villages[1].Code, "edition": int64(2),
		"content": "一、邻里有事先商量，商量不成找调解员。\n二、养犬要拴绳。\n三、电动车不进楼道充电。"},
		move{after: hour, who: "justice", step: "ask_opinions", in: values(object{"opinions_until": s.date(10)})})
	add("goods", object{"title": "15 公斤瓶装液化气", "type": "gas", "seller": "镇燃气供应站", "village": v.Code, "stock": int64(120),
		"unit": "瓶", "inspected_on": s.date(-20), "next_on": s.date(70)})
	add("group", object{"title": v.Name + "党员", "people": []any{s.people["village"].User.String(), s.people["grid"].User.String()},
		"others": s.person() + "\n" + s.person()})
	add("work_plan", object{"title": "消防安全培训", "type": "training", "rhythm": "once", "units": []any{emergency},
		"starts_at": s.end + 5*day, "place": "镇政府三楼会议室", "material": "灭火器的用法和疏散路线。"})
	s.life(s.morning(5), "justice", "reference", "add", object{"title": "被拖欠工资怎么办？", "class": "answer",
		"content": wagesAnswer}, nil, func(r *domain.Record) {
		made := s.call("justice", "announceRecord", map[string]string{"id": r.ID.String()},
			object{"title": "被拖欠工资怎么办？", "text": wagesAnswer})
		if id, err := envelope.ParseRecordID(fmt.Sprint(made["record"])); err == nil {
			s.goOn(s.now(), id, "notice", []move{{after: hour, who: "leader", step: "publish"}})
		}
	})
}

const wagesAnswer = "先留好工资条、考勤和聊天记录，再向镇里申请调解，或向劳动监察部门投诉。"

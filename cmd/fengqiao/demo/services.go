package demo

import (
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// services fills the portal's directory, and gives the office a draft covenant, a group, a training and key goods.
func (s *seeder) services() {
	v := s.villages[0]
	add := func(kind string, fields object, moves ...move) {
		fields["title"] = fmt.Sprint(fields["title"], "（演示）")
		s.life(s.morning(4), "duty", kind, "add", fields, moves)
	}
	const hall, office = "镇便民服务中心一楼", "工作日 8:30–11:30，14:00–17:00"
	for i, e := range [][6]string{
		{"高龄津贴申请", "service", hall, office, "身份证\n户口簿\n社会保障卡", "errand"},
		{"残疾人证换领", "service", hall, office, "身份证\n原残疾人证\n两寸照片 2 张", "errand"},
		{"法律援助申请", "service", "枫桥司法所", office, "身份证\n欠条、合同等证据", "legal_aid"},
		{"镇中心卫生院", "clinic", "卫生院路 1 号", "门诊 8:00–17:00，急诊昼夜", "", ""},
		{"镇中心小学", "school", "学前路 2 号", "每年六月报名", "", ""},
		{"到市区的班车", "bus", "镇客运站", "6:00–18:00，每 15 分钟一班", "", ""},
		{"居家养老服务中心", "care", "文化礼堂旁", "午餐 10:30 起，可送餐上门", "", ""},
	} {
		add("service", object{"title": e[0], "type": e[1], "place": e[2], "hours": e[3], "papers": e[4], "application": e[5],
			"phone": fmt.Sprintf("0575-8703%04d", i), "content": "本条为演示数据。"})
	}
	add("covenant", object{"title": s.villages[1].Name + "村规民约修订草案", "village": s.villages[1].Code, "edition": int64(2),
		"content": "一、邻里有事先商量，商量不成找调解员。\n二、养犬要拴绳。\n三、电动车不进楼道充电。\n本条为演示数据。"},
		move{after: hour, who: "justice", step: "ask_opinions", in: values(object{"opinions_until": s.date(10)})})
	add("goods", object{"title": "15 公斤瓶装液化气", "type": "gas", "seller": "镇燃气供应站（演示）", "village": v.Code, "stock": int64(120),
		"unit": "瓶", "inspected_on": s.date(-20), "next_on": s.date(70)})
	add("group", object{"title": v.Name + "党员", "people": []any{s.people["village"].User.String(), s.people["grid"].User.String()},
		"others": s.person() + "\n" + s.person()})
	add("work_plan", object{"title": "消防安全培训", "type": "training", "rhythm": "once", "units": []any{emergency},
		"starts_at": s.end + 5*day, "place": "镇政府三楼会议室", "material": "灭火器的用法和疏散路线。本条为演示数据。"})
	s.life(s.morning(5), "justice", "reference", "add", object{"title": "被拖欠工资怎么办？（演示）", "class": "answer",
		"content": wagesAnswer}, nil, func(r *domain.Record) {
		made := s.call("justice", "announceRecord", map[string]string{"id": r.ID.String()},
			object{"title": "被拖欠工资怎么办？（演示）", "text": wagesAnswer})
		if id, err := envelope.ParseRecordID(fmt.Sprint(made["record"])); err == nil {
			s.goOn(s.now(), id, "notice", []move{{after: hour, who: "leader", step: "publish"}})
		}
	})
}

const wagesAnswer = "先留好工资条、考勤和聊天记录，再向镇里申请调解，或向劳动监察部门投诉。本条为演示数据。"

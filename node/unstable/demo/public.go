package demo

import (
	"fmt"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

// public is what the township shows at its window: notices in their three stages, one
// that asks for opinions, and what villages agreed on.
func (s *seeder) public() {
	tell := func(age int64, stage, class, title, content string, more ...move) {
		fields := map[string]any{"title": title, "class": class, "content": content, "stage": stage}
		s.life(s.end-age, "duty", "notice", "announce", fields, append([]move{{after: hour, who: "leader", step: "publish"}}, more...))
	}
	tomorrow := time.UnixMilli(s.end).In(zone).AddDate(0, 0, 1)
	name := s.villages[0].Name
	tell(9*hour, "plan", "information", name+"明天上午停水检修",
		fmt.Sprintf("%d月%d日 8:30 到 11:30，%s自来水主管检修，请提前储水。", tomorrow.Month(), tomorrow.Day(), name))
	tell(30*hour, "warning", "warning", "当心冒充医保部门的短信", "近日有村民收到“医保卡已停用”的短信。请不要点链接，不要把验证码告诉别人。")
	tell(6*day, "progress", "information", "老桥栏杆已修好", "上周群众反映老桥栏杆松动，已更换 12 米并加装反光条。谢谢提醒。")
	ask := map[string]any{"title": "文化礼堂晚上开放到几点？", "class": "information", "stage": "plan", "opinions_until": s.date(14),
		"content": "有人希望晚上能跳舞、看书，也有邻居担心吵。开放到 20:30 还是 21:30？请说说您的想法。"}
	s.life(s.end-2*day, "duty", "notice", "announce", ask, []move{{after: 2 * hour, who: "leader", step: "publish"}})
	for i, v := range s.villages[:min(3, len(s.villages))] {
		fields := map[string]any{"title": v.Name + "村规民约", "village": v.Code, "edition": int64(1),
			"content": "一、邻里有事先商量，商量不成找调解员。\n二、红白事从简，晚十点后不放音响。\n三、垃圾分类投放，门前自己扫。"}
		passed := values(map[string]any{"present": int64(86 + i), "agreed": int64(80), "adults": int64(150)})
		s.life(s.morning(40+i), "duty", "covenant", "add", fields, []move{
			{after: day, who: "village", step: "pass", in: passed, date: "passed_on"},
			{after: 2 * day, who: "justice", step: "file", date: "filed_on"},
		})
	}
}

// numberOf is the telephone of a centre, an office or a village, as invented as all.
func numberOf(o, level string, i int) string {
	switch {
	case o == Township:
		return "0575-87010000"
	case o == county:
		return "0575-87019999"
	case level == domain.LevelStation, level == domain.LevelCommittee, level == domain.LevelVillage:
		return fmt.Sprintf("0575-8702%04d", i)
	}
	return ""
}

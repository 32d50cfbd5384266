package demo

import (
	"github.com/fengqiao/fengqiao/node/domain"
)

// fieldwork gives the first village places to go to, and plans that lead there.
func (s *seeder) fieldwork() {
	v := s.villages[0]
	near := func(east, north int64) object { return object{"lng": v.Lng + east, "lat": v.Lat + north} }
	plan := func(fields object) {
		s.life(s.morning(2), "duty", "work_plan", "add", fields, nil)
	}
	shop := object{"title": "老街五金厂", "type": "enterprise", "risk": "machine", "contact": s.person(), "phone": s.phone(),
		"village": v.Code, "place": "老街 18 号", "point": near(2000, 1000)}
	s.life(s.morning(3), "duty", "site", "add", shop, nil, func(shop *domain.Record) {
		plan(object{"title": "每日巡查", "type": "patrol", "rhythm": "daily", "units": []any{v.Code + "001"},
			"stops/0/name": "村口桥头", "stops/0/at": "9:00", "stops/1/name/id": shop.ID.String(), "stops/1/at": "10:00",
			"stops/2/name": "小学门口", "stops/2/at": "15:30"})
	})
	plan(object{"title": "企业安全月查", "type": "inspection", "rhythm": "monthly", "sites": "all", "self": true})
	plan(object{"title": "矛盾纠纷半月排查", "type": "campaign", "rhythm": "once", "until": s.date(10),
		"content": "重点看欠薪、邻里和家庭纠纷；没有发现的请零报告。"})
}

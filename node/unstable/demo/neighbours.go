package demo

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// specialists are the mediators and the expert of each neighbour, so that each township knows something that the others do not.
var specialists = map[string][3]struct{ kind, content string }{
	"330681104": {{kind: "07", content: "欠薪、工伤，熟悉五金行业"}, {kind: "06", content: "货款和加工合同"}, {kind: "0702", content: "社会保险核算"}},
	"330681110": {{kind: "09", content: "山林界址、香榧树权属"}, {kind: "01", content: "赡养、分家"}, {kind: "0903", content: "林地测绘"}},
	"330681115": {{kind: "05", content: "交通事故赔偿"}, {kind: "02", content: "邻里排水、通行"}, {kind: "0502", content: "医疗损害鉴定"}},
}

func committeeOf(p Place) string { return p.Code + "-C01" }
func justiceOf(p Place) string   { return p.Code + "-S03" }

// mediationOffices are the justice office and the mediation committee of a township.
func mediationOffices(p Place) []service.Division {
	return []service.Division{
		{Code: justiceOf(p), Name: strings.TrimSuffix(p.Name, "镇") + "司法所", Level: domain.LevelStation, Parent: p.Code},
		{Code: committeeOf(p), Name: p.Name + "人民调解委员会", Level: domain.LevelCommittee, Parent: p.Code, Abbr: string([]rune(p.Name)[:1])},
	}
}

// neighbourDisputes gives a township its directory, an open case and its ledger.
// recent.csv has the same number of rows for each neighbour, of which the first is the open case.
func (s *seeder) neighbourDisputes(p Place) {
	s.directory(p)
	recent, err := readDisputes("recent.csv")
	if s.keep(err); err != nil {
		return
	}
	each := len(recent) / len(Neighbours)
	own := recent[each*slices.Index(Neighbours, p):][:each]
	s.mediate(livingCase{Dispute: own[0], Stage: "registered"})
	s.importLedger(append(s.olderDisputes(), own[1:]...), s.end-3*day)
}

func (s *seeder) directory(p Place) {
	add := func(kind string, fields object) {
		fields["phone"] = s.phone()
		s.life(s.end-2*day, "justice", kind, "add", fields, nil)
	}
	known := specialists[p.Code]
	add("committee", object{"title": p.Name + "人民调解委员会", "type": "town", "office": committeeOf(p), "contact": s.person(),
		"disputes": []any{known[0].kind, known[1].kind}})
	for i, m := range known[:2] {
		fields := object{"title": s.person(), "committee": committeeOf(p), "disputes": []any{m.kind}, "skills": m.content,
			"ground": "appointed"}
		if i == 0 {
			fields["title"], fields["account"] = s.name("mediator"), s.people["mediator"].User.String()
		}
		add("mediator", fields)
	}
	add("expert", object{"title": s.person(), "type": "expert", "disputes": []any{known[2].kind}, "skills": known[2].content,
		"ground": "consent"})
}

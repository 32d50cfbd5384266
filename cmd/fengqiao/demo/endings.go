package demo

// earlyEndings tells cases and petitions that end before any work on them.
func (s *seeder) earlyEndings() {
	s.mediate(s.morning(13), disputes[3], []move{{after: 10 * minute, who: "mediator", step: "cancel", in: said("同一件事登记了两次（演示）。")}})
	referred := map[string]any{"title": "邻县工地欠薪纠纷（演示）", "type": "0701", "source": "application", "committee": committee}
	s.life(s.morning(15), "justice", "mediation", "register", referred,
		[]move{{after: hour, who: "mediator", step: "send_back", in: said("工地和双方都不在本镇（演示）。")}})
	s.petition(s.morning(17), "claim", []move{{after: hour, who: "petition", step: "cancel", in: reason("mistake", "只是来问办事地点（演示）。")}})
	s.petition(s.morning(18), "claim", []move{{after: 3 * hour, who: "petition", step: "withdraw",
		in: inputs(map[string]any{"consent": "written"}, "款项已经到账，本人书面撤回（演示）。")}})
}

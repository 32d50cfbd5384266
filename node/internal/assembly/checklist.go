package assembly

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// Checklist says what the box needs before its first day, in the order in which it is best done.
// Nobody ticks a line: each follows from what the box holds.
func (b *Box) Checklist(county api.County, lang string) (api.Checklist, error) {
	p, own := b.Ledger.Policy.Load(), b.Ledger.Organisation()
	lastShift, err := roster.Of(b.app).Last(own)
	if err != nil {
		return api.Checklist{}, err
	}
	now, _ := b.Ledger.Clock.Now()
	year := time.UnixMilli(now).In(records.Local).Year()
	_, holidays := p.Years[year]
	displays, _ := b.Features.Wall.DisplaysHeard()
	units := unitsByLevel(p, own)

	var list api.Checklist
	add := func(id string, done bool, role, page string, title, text domain.Text) {
		list.Items = append(list.Items, api.ChecklistItem{
			ID: id, Done: done, Title: title.In(lang), Text: text.In(lang), Role: role, Who: b.Lookup.RoleName(role, lang), Page: page,
		})
	}
	const system, start, organisations = domain.RoleSystemAdmin, "start", "admin/organisations"
	say := health.Say
	if b.Lookup.IsCounty(own) {
		add("divisions", len(units[domain.LevelTownship]) > 0, system, "admin/county", say("乡镇", "Townships"),
			say("建立县级联网，填写乡镇的名称和代码，给它开入网码。",
				"Make the county, then enter a township's name and code to give it a token."))
	} else {
		add("divisions", len(units[domain.LevelVillage]) > 0, system, start, say("村（社区）", "Villages"),
			say("传上现成的表格，或在“组织机构”里逐个添加。", "Upload the office's sheet, or add them under Organisations."))
		add("stations", len(units[domain.LevelStation]) > 0, system, start, say("站所", "Stations"),
			say("建立派出所、司法所等，事件才能派给它们。", "Add the police station, the justice office and others, so that events can be sent to them."))
		add("committee", len(units[domain.LevelCommittee]) > 0, system, organisations, say("调解委员会", "Mediation committee"),
			say("没有调委会就不能登记调解案件。", "Add one, since no mediation case can be entered without it."))
	}
	phones, whose := phonesMissing(p, own, units[domain.LevelStation])
	add("telephones", phones == 0, system, organisations, say("公开电话", "Public telephones"), whose)
	add("people", staffed(p, own, domain.RoleDutyOfficer) && staffed(p, own, domain.RoleLeader), domain.RoleSecurityAdmin, "admin/accounts",
		say("人员", "People"), say("至少给一名值班员和一名领导开通账号，审批要两个人。",
			"Give a duty officer and a leader a login, since approvals take two people."))
	add("roster", lastShift != nil && lastShift.Int("end") > now, domain.RoleDutyOfficer, "duty/roster", say("排班", "Roster"),
		say("排好今后几天的班，告警才知道找谁。", "Plan the coming shifts, so that the box knows who is on duty."))
	add("holidays", holidays, system, "admin/calendar", say("%d 年节假日", "Holidays of %d", year),
		say("没有放假安排，时限只能估算。联网的乡镇用县里的日历。", "Without them, deadlines are estimates. In a county, the county's calendar counts."))
	add("backup", b.System.Upkeep.NightlyWorks(), system, "admin/health", say("每夜备份", "Nightly backup"),
		say("插上卷标为 FENGQIAO 的备份盘，本机随即做第一份。", "Plug in a drive with the label FENGQIAO, and the box makes the first archive."))
	if county.Joined || b.Lookup.IsCounty(own) { // A township that works alone has no recovery code.
		add("recovery", county.CodeVersion > 0, system, "admin/county", say("恢复码", "Recovery code"),
			say("在县中心的机器上建立县级联网并打印恢复码。", "On the county's box, make the county and print its recovery code."))
	}
	add("wall", displays > 0, system, "admin/displays", say("大屏", "Wall"), say("接入综治中心的大屏。", "Connect the display of the command centre."))
	return list, nil
}

// phonesMissing counts the offices that lack a public telephone, and says who enters them.
// In a county, a township's own number is on a record that the county maintains.
func phonesMissing(p *policy.Policy, own string, stations []*policy.Organisation) (int, domain.Text) {
	offices := append([]*policy.Organisation{p.ByCode[own]}, stations...)
	text := domain.Text{ZH: "本单位和各站所都要填，断网时靠它联系。", EN: "This office and each station need one for when a line is cut. "}
	switch {
	case p.Members == nil:
	case p.Members.County == own:
		for _, township := range p.MemberTenants() {
			if township != own {
				offices = append(offices, p.ByCode[township])
			}
		}
		text = domain.Text{ZH: "本单位、各站所和已加入的乡镇都要填。", EN: "This office, each station and each township that has joined need one. "}
	default:
		text = domain.Text{ZH: "各站所的在本机填写，本乡镇的请县中心填写。", EN: "Enter each station's here, and ask the county to enter this township's. "}
	}
	missing := len(slices.DeleteFunc(offices, func(o *policy.Organisation) bool { return o == nil || o.Phone != "" }))
	return missing, health.Say(text.ZH+"还缺 %d 个。", text.EN+"Still missing: %d.", missing)
}

// unitsByLevel returns the open organisations that a tenant has directly or further below it. A county's townships are
// among them, but not what lies below those.
func unitsByLevel(p *policy.Policy, tenant string) map[string][]*policy.Organisation {
	units := map[string][]*policy.Organisation{}
	for _, code := range p.Within(tenant)[1:] {
		if o := p.ByCode[code]; !o.Closed && p.TenantOf(o.Parent) == tenant {
			units[o.Level] = append(units[o.Level], o)
		}
	}
	return units
}

// staffed reports whether somebody of a tenant holds a role. The emergency account is nobody.
func staffed(p *policy.Policy, tenant, role string) bool {
	for _, account := range p.Accounts {
		if account.Active() && account.Username != records.BreakGlassUser && policy.HasRole(account.Grants, role) &&
			p.TenantOf(account.Home) == tenant {
			return true
		}
	}
	return false
}

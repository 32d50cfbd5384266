package roster

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// handoverTime is how long before and after its hours a shift may last for the sake of its handover.
const handoverTime = 30 * time.Minute

// deskGrant returns the duty officer's role for somebody who is on a shift now and lacks it.
func (b Model) deskGrant(acc *policy.Account) (g domain.Grant, onShift bool, err error) {
	p := b.app.Node.Policy()
	tenant := p.TenantOf(acc.Home)
	if !borrowsDesk(p, acc, tenant) {
		return g, false, nil
	}
	now, _ := b.app.Node.Now()
	shifts, err := b.Shifts(now-longestShift.Milliseconds(), now+handoverTime.Milliseconds())
	if err != nil {
		return g, false, err
	}
	shifts = slices.DeleteFunc(shifts, func(s *domain.Record) bool { return s.Custodian != tenant || s.State == "cancelled" })
	for i, s := range shifts {
		if putOnByAnother(s, acc) && lasts(s, shifts[:i], now) && For(b.app, b.app.Views.For(policy.Caller{})).Serves(s, acc.ID) {
			return domain.Grant{Role: domain.RoleDutyOfficer, Organisation: tenant, Shift: s.ID.String()}, true, nil
		}
	}
	return g, false, nil
}

func borrowsDesk(p *policy.Policy, acc *policy.Account, tenant string) bool {
	return p.MayBorrowDesk(acc, tenant) && !policy.HasRole(acc.Grants, domain.RoleDutyOfficer) &&
		!policy.HasRole(acc.Grants, domain.RoleCountyOfficer)
}

// lasts reports whether a shift is being worked: in its hours, or around them while it is taken or handed over.
func lasts(s *domain.Record, earlier []*domain.Record, now int64) bool {
	switch {
	case s.State == "handed_over":
		return false
	case now >= s.Int("end"):
		return s.State == "on" && now < s.Int("end")+handoverTime.Milliseconds()
	case now >= s.Int("start"):
		return true
	}
	return s.State != "planned" || len(earlier) > 0 && earlier[len(earlier)-1].State == "handing_over"
}

// putOnByAnother reports whether somebody is on a shift's staff, and did not enter themselves.
func putOnByAnother(s *domain.Record, acc *policy.Account) bool {
	me := acc.ID.String()
	if !slices.Contains(s.List(domain.FieldAssigned), me) {
		return false
	}
	for _, e := range slices.Backward(s.Steps) {
		before, _ := e.Was[domain.FieldAssigned].([]string)
		if e.Effect == domain.Create || slices.Contains(e.Changed, domain.FieldAssigned) && !slices.Contains(before, me) {
			return e.Actor.User != acc.ID
		}
	}
	return false
}

// deskNote says on the roster what somebody on a shift's staff can do at the desk, where that is not plain from their role.
func (v *Viewer) deskNote(shift *domain.Record, acc *policy.Account) string {
	switch p := v.view.Policy; {
	case acc == nil || shift.Int("end") <= v.view.Now:
		return ""
	case !acc.HasLogin():
		return v.view.Say("没有账号，只能电话联系", "no login; telephone them")
	case !borrowsDesk(p, acc, shift.Custodian) || !putOnByAnother(shift, acc):
		return ""
	case !p.HasLevel(domain.LevelShiftDesk):
		return v.view.Say("当班时能看、能收告警；启用新规则后才能办理", "reads and hears alarms on this shift; can act once the newer rules are in force")
	}
	return v.view.Say("当班时有值班员权限", "has the duty officer's rights on this shift")
}

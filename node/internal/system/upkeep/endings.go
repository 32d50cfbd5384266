package upkeep

import (
	"context"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// ConnectLineCertificate tells the box how to learn when its certificate in the county ends. The time is zero without one.
func (b *Upkeep) ConnectLineCertificate(ends func() time.Time) { b.lineEnds.Store(&ends) }

// endings lists what runs out on the box itself. People of a township for which it stands in can renew none of it.
func (b *Upkeep) endings(_ context.Context, v *view.Viewer) (all []view.Ending, err error) {
	if v.Policy.HomeOf(v.Caller, b.Ledger.Organisation()) != b.Ledger.Organisation() {
		return nil, nil
	}
	add := func(key string, at time.Time, page, what, advice string) {
		if !at.IsZero() {
			all = append(all, view.Ending{Key: key, At: at.UnixMilli(), Page: page, What: what, Advice: advice, ByAdmin: true})
		}
	}
	if own := b.certificate.own; own != nil {
		add("root", own.State().Ends, "admin/health", v.Say("根证书", "The root certificate"),
			v.Say("更换根证书，并在各台电脑上安装", "Renew it, and install the new one on every computer"))
	}
	if given := b.certificate.given; given != nil {
		ends, _ := given.State() // Health reports a newer file that cannot be used.
		add("certificate", ends, "admin/health", v.Say("本机证书", "The box's certificate"), v.Say("更换证书文件", "Replace its files"))
	}
	if ends := b.lineEnds.Load(); ends != nil {
		add("line", (*ends)(), "admin/county", v.Say("联网证书", "The certificate of the line"),
			v.Say("接通到县中心的线路后自动续期", "Restore the line to the county, and it renews itself"))
	}
	// A calendar that was never begun is part of setting up, which concerns no leader.
	if b.Custody.AdoptsKinds() && (len(v.Policy.Years) > 0 || policy.HasRole(v.Caller.Grants, domain.RoleSystemAdmin)) {
		year := time.UnixMilli(v.Now).In(records.Local).Year()
		for v.Policy.Years[year].Number() != 0 {
			year++
		}
		name := records.Itoa(int64(year))
		add("calendar", time.Date(year, 1, 1, 0, 0, 0, 0, records.Local), "admin/calendar?year="+name, v.Say("工作日历", "The work calendar"),
			v.Say("录入 "+name+" 年的放假安排", "Enter the holidays of "+name))
	}
	return all, nil
}

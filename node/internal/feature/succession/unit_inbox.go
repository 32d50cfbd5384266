package succession

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// welcomeFor is how long a township is reminded of the people of one that was merged into it.
const welcomeFor = 30 * 24 * time.Hour

func (s *service) closureInbox() view.InboxSource {
	return view.InboxSource{ID: "closures", Title: domain.Text{ZH: "单位撤并", EN: "Closed units"}, Who: right.Who, Read: s.closureRows}
}

func (s *service) closureRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, failed error) {
	p := v.Policy
	for _, from := range closedUnits(p) {
		row := view.InboxRow{Key: "closed/" + from, Group: view.GroupOther, Title: policy.ClosedText(p, from).In(v.Lang),
			Tag: v.Say("单位撤并", "Closed unit")}
		to := policy.Successor(p, from)
		n, err := s.awaitsCaller(p, v.Caller, from)
		switch {
		case n > 0:
			row.Stamp, row.Progress = strconv.Itoa(n), health.Say("%d 项待移交", "%d to hand over", n).In(v.Lang)
			row.Key, row.Group, row.Choice = "succession/"+from, view.GroupApprove, from
			row.Action.Title = v.Say("移交给…", "Hand over to…")
			rows = append(rows, row)
		case p.TenantOf(from) != from:
		case p.TenantOfCaller(v.Caller) == from:
			var own []view.InboxRow
			own, err = s.restrictedLeft(v, from, to)
			rows = append(rows, own...)
		case holdsOver(p, v.Caller, to, domain.RoleSecurityAdmin) && v.Now < policy.ClosedAt(p, from)+welcomeFor.Milliseconds():
			if n = len(townshipStaff(p, from)); n > 0 {
				row.Progress = health.Say("原有 %d 个账号", "Accounts: %d", n).In(v.Lang)
				row.Page, row.Action.Title = "admin/accounts", v.Say("新建账号", "Make accounts")
				rows = append(rows, row)
			}
		}
		failed = errors.Join(failed, err)
	}
	return rows, failed
}

// awaitsCaller counts what of a closed organisation moves only when the caller hands it over.
func (s *service) awaitsCaller(p *policy.Policy, c policy.Caller, from string) (n int, err error) {
	named, above := policy.Successor(p, from) != "", superior(p, from)
	if !named && (!closes(p, c, from) || len(p.UnitsAt(above, p.ByCode[from].Level)) == 0) {
		return 0, nil
	}
	var all []parcel
	switch {
	case p.TenantOf(from) == from:
		if !named || holdsOver(p, c, above, domain.RoleCountyOfficer) {
			all, err = s.townshipMatters(p, from)
		}
	case !named:
		all, err = s.parcels(p, from)
	case holdsOver(p, c, above, domain.RoleSecurityAdmin):
		all, err = s.unitAccounts(p, from)
	case holdsOver(p, c, above, domain.RoleLeader):
		index := records.KeyOf("h", from)
		if p.ByCode[from].Level == domain.LevelCommittee {
			index = records.KeyOf("o", above, records.KindMediation)
		}
		err = s.eachFound(p, index, func(f lookup.Found) { all = append(all, s.parcelsIn(p, from, f)...) })
	}
	return len(slices.DeleteFunc(all, func(x parcel) bool { return named && (x.needs == nil || !x.needs(c)) })), err
}

// restrictedLeft asks the readers of a closed township's restricted matters to offer them, since the county cannot see them.
func (s *service) restrictedLeft(v *view.Viewer, from, to string) (rows []view.InboxRow, err error) {
	if to == "" {
		return nil, nil
	}
	open, err := s.openRecords(v.Policy, from, isCasework)
	for _, f := range open {
		r := f.Record
		offer, offers := f.Def.Step(string(domain.OfferTo))
		protected := domain.Restricted(f.Def, r)
		if offers && protected && r.Offer == nil && !status.Runs(f.Def, r) && v.Offers(f.Def, offer, r) {
			rows = append(rows, view.InboxRow{Key: r.ID.String(), Group: view.GroupHandle, Matter: new(v.See(f.Def, r)),
				Progress: v.Say("本乡镇已撤并", "This township is closed"), Action: view.InboxAction{Title: offer.Title.In(v.Lang), Step: offer.ID}})
		}
	}
	return rows, err
}

// closedTownship makes the box of a closed township say so.
func (s *service) closedTownship() []health.Check {
	p, own := s.app.Node.Policy(), s.app.Node.Organisation()
	if !policy.IsClosed(p, own) {
		return nil
	}
	check := health.Check{Name: "closed", Title: domain.Text{ZH: "本单位已撤销", EN: "This township is closed"}, Text: policy.ClosedText(p, own)}
	check.Add(domain.Text{ZH: "。新事项请到接收的乡镇登记；事项、附件和台账都移交完之前，请不要关机",
		EN: ". Register new matters at its successor. Keep this box running until its matters, attachments and registers are handed over"})
	return []health.Check{check}
}

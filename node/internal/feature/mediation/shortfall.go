package mediation

import (
	"context"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// No deadline runs for money that is missing after performance, so the inbox lists such cases for their mediators.

func (s *service) registerShortfalls(reg *app.Registry) {
	reg.Index(ledger.Lists{Part: "shortfalls", Version: 1, Of: indexShortfall,
		Feeds: func(r *domain.Record) bool { return r.Definition.ID == records.KindMediation }})
	reg.Inbox(view.InboxSource{ID: "shortfalls", Title: domain.Text{ZH: "待核对的付款", EN: "Payments to check"},
		Who: []string{domain.RoleMediator, domain.RoleJusticeOfficer}, Read: s.shortfallRows})
}

func shortfallKey(tenant string) []byte { return records.KeyOf("shortfall", tenant) }

func indexShortfall(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if fallsShort(d.Def, d.R) {
		d.Key(shortfallKey(d.R.Custodian), d.R.CreatedAt)
	}
}

// fallsShort reports whether a case was reopened, or is marked performed although money is owed.
// It leaves out the archived cases for which no payment was ever recorded, since their records contradict nothing.
func fallsShort(def *domain.Definition, r *domain.Record) bool {
	archived := r.State == "archived"
	if r.Erased || !r.Has(fieldPerformed) {
		return !r.Erased && !archived && agreements.Reopened(r)
	}
	b := agreements.BalanceOf(def, r)
	voided := slices.ContainsFunc(r.Documents, func(d domain.Document) bool { return d.Type == agreements.DocProof && d.Void })
	return b.Owed() > 0 && (!archived || b.Paid() > 0 || voided)
}

// shortfallRows gives the justice office the cases that have no mediator at work.
func (s *service) shortfallRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	tenant := v.Policy.TenantOfCaller(v.Caller)
	err = s.app.Records.Each(shortfallKey(tenant), 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || !fallsShort(def, r) || !mayRecordMoney(v, def, r) {
			return nil
		}
		f, mediators := v.See(def, r), r.List(domain.FieldAssigned)
		if f.Sight < domain.SightTeam || !slices.Contains(mediators, v.Caller.User.String()) && slices.ContainsFunc(mediators, v.Policy.Works) {
			return nil
		}
		b := agreements.BalanceOf(def, r)
		owed := yuan(b.Owed())
		row := view.InboxRow{Key: "shortfall/" + r.ID.String(), Group: view.GroupOther, Stamp: owed, Matter: &f,
			Progress: v.Say("回到履行中，尚欠 "+owed+" 元", "Reopened, "+owed+" yuan owed"),
			Action:   view.InboxAction{Title: v.Say("核对付款", "Check the payments")}}
		if r.Has(fieldPerformed) {
			row.Progress = v.Say("已履行，付款记录还差 "+owed+" 元", "Performed, but "+owed+" yuan are not recorded")
		} else if b.Owed() == 0 {
			row.Progress = v.Say("款项已结清，待登记履行完毕", "Settled, to be marked performed")
		}
		rows = append(rows, row)
		return nil
	})
	return rows, err
}

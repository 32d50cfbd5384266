package reports

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

// ReportID makes the report of a period one record, however often it is begun.
func ReportID(org string, m report.Period) envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/report/1\x00" + org + "\x00" + m.String()))
	return envelope.RecordID(sum[:16])
}

func periodOf(r *domain.Record) report.Period {
	first, _ := report.ParseMonth(r.Text("month")[:len("2006-01")])
	for _, period := range report.PeriodsOf(first.From()) {
		if int64(period.Months()) == r.Int("months") {
			return period
		}
	}
	return first
}

// BeginMonthly begins the report of the month that is over, and in January that of the year.
// Not every office reports by quarters or half-years, so people begin those.
func (b *Reports) BeginMonthly(ctx context.Context, custodian string, now int64) error {
	p := b.app.Node.Policy()
	last := report.MonthOf(now).Add(-1)
	org, ok := p.ByCode[custodian]
	if !ok {
		return nil
	}
	founded, err := b.app.Records.Record(org.Record)
	if err != nil || founded.CreatedAt >= last.To() {
		return err
	}
	for _, period := range report.PeriodsOf(last.From()) {
		if period == last || period.IsYear() && period.To() == last.To() {
			err = errors.Join(err, b.draftReport(ctx, custodian, period))
		}
	}
	return err
}

// draftReport begins the report of a period once.
func (b *Reports) draftReport(ctx context.Context, custodian string, period report.Period) error {
	id := ReportID(custodian, period)
	if _, err := b.app.Records.Record(id); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	in := matter.Input{Fields: map[string]any{"month": period.Date()}}
	if period.Months() > 1 {
		in.Fields["months"] = int64(period.Months())
	}
	_, err := b.app.Commands.CreateWith(ctx, b.app.Commands.SystemCaller(custodian), id, records.KindReport, "", in, nil)
	return err
}

// Reports lists the periods that run, and those that are over and have a report or cases.
func (b *Reports) Reports(ctx context.Context, c policy.Caller) (api.ReportList, error) {
	v := b.viewer(c)
	if !v.mayRead() {
		return api.ReportList{}, errs.ErrForbidden
	}
	running := report.MonthOf(v.view.Now)
	months, err := b.countedMonths(v.view.Policy, running.From())
	if err != nil {
		return api.ReportList{}, err
	}
	listed := map[string]api.ReportMonth{}
	own := records.KeyOf("c", b.app.Node.Organisation(), records.KindReport)
	err = b.app.Records.Each(own, 0, math.MaxInt64, func(r *domain.Record) error {
		period := periodOf(r)
		if listed[period.String()] = v.reportMonth(r); period.Months() == 1 {
			months = append(months, period)
		}
		return ctx.Err()
	})
	for _, m := range append(months, running) {
		for _, period := range report.PeriodsOf(m.From()) {
			item := api.ReportMonth{Month: period.String(), State: StateDraft}
			if period.To() > v.view.Now {
				item.State = "running"
			}
			listed[item.Month] = cmp.Or(listed[item.Month], item)
		}
	}
	var out api.ReportList
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(listed))) {
		if _, isMonth := report.ParseMonth(name); isMonth {
			out.Items = append(out.Items, listed[name])
		} else {
			out.Longer = append(out.Longer, listed[name])
		}
	}
	return out, err
}

// countedMonths are those before a time in which the organisation, or one below
// it, accepted a case.
func (b *Reports) countedMonths(p *policy.Policy, before int64) (out []report.Month, err error) {
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	for rows := b.app.Records.MergeIndexes(false, records.KeyOf("ra")); ; {
		hit, more, err := rows.Next()
		if err != nil || !more || ledger.DueOfKey(hit.Key) >= before {
			return out, err
		}
		r, err := b.app.Records.Record(hit.ID)
		if err != nil {
			return nil, err
		}
		if domain.Within(p, r.Custodian, b.app.Node.Organisation()) {
			m := report.MonthOf(ledger.DueOfKey(hit.Key))
			out, rows = append(out, m), b.app.Records.MergeIndexes(false, records.KeyOf("ra"))
			rows.Seek(records.At(nil, m.To(), envelope.RecordID{})) // on to the next
		}
	}
}

// BeginReport begins the report of a period that is over and has none, such as a quarter or
// a month whose cases were imported, for people to write and sign.
func (b *Reports) BeginReport(ctx context.Context, c policy.Caller, month string) (api.Report, error) {
	v := b.viewer(c)
	m, err := v.monthly(month, false)
	if err != nil {
		return api.Report{}, err
	}
	if !v.view.MayReport() {
		return api.Report{}, errs.ErrForbidden
	}
	if !m.over(v.view.Now) {
		return api.Report{}, errs.ErrState
	}
	if err := b.draftReport(ctx, m.org, m.month); err != nil {
		return api.Report{}, err
	}
	return b.Report(c, month)
}

func (v *viewer) reportMonth(r *domain.Record) api.ReportMonth {
	out := api.ReportMonth{Month: periodOf(r).String(), State: r.State}
	if r.State != StateSigned {
		return out
	}
	for _, e := range r.Steps {
		if e.To == StateSigned {
			out.SignedAt, out.SignedBy = e.At, v.app.Directory.StaffName(e.Actor.User)
		}
	}
	return out
}

package duty

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// List gives a page of rows.
func (b *Duty) List(ctx context.Context, c policy.Caller, q view.Query) (api.RecordPage, error) {
	page, err := b.app.Records.Query(ctx, c, q)
	if err != nil {
		return api.RecordPage{}, err
	}
	rows, err := b.viewer(c).view.Rows(page.Items)
	return api.RecordPage{Items: rows, Next: page.Next, AsOf: page.AsOf}, err
}

const WorkbenchRows = 20

type queue struct{ id, zh, en string }

// queuesOf are the lists of a person's workbench. Whoever answers for petitions has
// the first ones apart: what is settled now does not come again.
func queuesOf(c policy.Caller) []queue {
	out := []queue{{"mine", "待办", "My turn"}}
	if slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return g.Role == domain.RolePetitionOfficer || g.Role == domain.RoleLeader
	}) {
		out = append(out, queue{"first", "初信初访", "First petitions"})
	}
	return append(out, queue{"unread", "待我阅知", "To read"}, queue{"reported", "我上报的", "Reported by me"})
}

// Workbench is what the caller must do now: their queue by clock, what
// just came in, what they must read, who is on duty, what rings.
func (b *Duty) Workbench(ctx context.Context, c policy.Caller) (api.Workbench, error) {
	v := b.viewer(c)
	out, err := b.deskState(c)
	if err != nil {
		return out, err
	}
	now, err := incident.For(v.app, v.view).Situation()
	if err != nil {
		return out, err
	}
	cries := slices.DeleteFunc(slices.Clone(now.Running), func(f lookup.Found) bool {
		return !now.Cried(f.Record.ID) || !now.Own(f.Record) || !v.view.Policy.Runs(c, f.Record.Custodian)
	})
	for _, q := range queuesOf(c) {
		page, err := b.app.Records.Query(ctx, c, view.Query{Queue: q.id, Limit: WorkbenchRows, Open: q.id != "unread"})
		if err != nil {
			return out, err
		}
		cut := false
		if q.id == "mine" {
			if page.Items, cut, err = v.runningFirst(ctx, now, page.Items); err != nil {
				return out, err
			}
			page.Items = lookup.Distinct(cries, page.Items)
		}
		if q.id == "mine" && page.Next != "" {
			more, err := b.app.Views.Recent(c, page.Items)
			if err != nil {
				return out, err
			}
			page.Items = append(page.Items, more...)
		}
		rows, err := v.view.Rows(page.Items)
		if err != nil {
			return out, err
		}
		for i, f := range page.Items {
			if err := b.app.Views.MarkDelivered(c, f.Def, f.Record, false); err != nil {
				return out, err
			}
			if q.id == "mine" && f.Record.Holder != f.Record.Custodian {
				if rows[i].Scene, err = v.view.Scene(f); err != nil {
					return out, err
				}
			}
			if q.id == "mine" && domain.IsResponse(f.Def) {
				if rows[i].Scene, err = incident.For(v.app, v.view).TaskScene(f); err != nil {
					return out, err
				}
			}
		}
		if q.id == "first" && len(rows) == 0 {
			continue
		}
		queue := api.Queue{ID: q.id, Title: v.view.Say(q.zh, q.en), Count: int64(len(rows)), Items: rows, More: cut || page.Next != ""}
		for _, r := range rows {
			if r.Clock != nil && r.Clock.DueAt > 0 && r.Clock.DueAt <= v.view.Now && r.Clock.State != "stopped" {
				queue.Overdue++
			}
		}
		out.Queues = append(out.Queues, queue)
	}
	talkFirst(out.Queues, len(cries))
	incoming, err := b.app.Records.Query(ctx, c, view.Query{Queue: "incoming", Limit: 10, Open: true})
	if err != nil {
		return out, err
	}
	out.Incoming, err = v.view.Rows(incoming.Items)
	return out, err
}

// runningFirst puts the viewer's part of the situation before all else that waits, however many old deadlines stand before it.
// It reports whether some of that part had no room.
func (v *viewer) runningFirst(ctx context.Context, now incident.Situation, page []lookup.Found) (_ []lookup.Found, cut bool, err error) {
	// A unit may also have a task in a neighbour's response.
	responses, err := v.app.Records.QueryAll(ctx, v.view.Caller,
		view.Query{Queue: "incoming", Kinds: []string{records.KindIncident}, Open: true}, func(lookup.Found) bool { return true })
	mine := slices.DeleteFunc(slices.Concat(now.Running, responses), func(f lookup.Found) bool { return !v.view.Mine(f.Record) })
	first := slices.DeleteFunc(lookup.Distinct(mine, page), func(f lookup.Found) bool { return !status.Runs(f.Def, f.Record) })
	now.Rank(first)
	return lookup.Distinct(first[:min(len(first), WorkbenchRows)], page), len(first) > WorkbenchRows, err
}

// deskState is the workbench without its matters, which a console takes from the inbox.
func (b *Duty) deskState(c policy.Caller) (out api.Workbench, err error) {
	out = api.Workbench{AsOf: b.app.Views.For(c).Now, Queues: []api.Queue{}, Incoming: []api.RecordRow{}}
	if out.Duty, err = b.Duty(c); err != nil {
		return out, err
	}
	if out.Warnings, err = incident.Warnings.Of(b.app)(b.app.Node.Policy().TenantOfCaller(c)); err != nil {
		return out, err
	}
	if out.HeldSends, err = integration.HeldBanner.Of(b.app)(c); err != nil {
		return out, err
	}
	alarms, err := b.app.Views.Alarms(c)
	out.Alarms, out.MoreAlarms = alarms.Items, alarms.More
	return out, err
}

// talkFirst puts what a colleague asked or answered on top of what is the reader's
// turn, behind cries for help and emergencies that run.
func talkFirst(queues []api.Queue, cries int) {
	mine := &queues[0]
	unread := &queues[slices.IndexFunc(queues, func(q api.Queue) bool { return q.ID == "unread" })]
	talk := func(r api.RecordRow) bool { return r.Word != nil }
	for _, r := range unread.Items {
		if talk(r) && !slices.ContainsFunc(mine.Items, func(m api.RecordRow) bool { return m.ID == r.ID }) {
			mine.Items = append(mine.Items, r)
			mine.Count++
		}
	}
	unread.Items = slices.DeleteFunc(unread.Items, talk)
	unread.Count = int64(len(unread.Items))
	rank := func(r api.RecordRow) int {
		switch {
		case r.Scene != nil || r.Counts != nil:
			return 0
		case talk(r):
			return 1
		}
		return 2
	}
	if slices.ContainsFunc(mine.Items, talk) {
		slices.SortStableFunc(mine.Items[cries:], func(a, b api.RecordRow) int { return rank(a) - rank(b) })
	}
}

// Roster lists the shifts of a period that the caller may see or stands in;
// without a period, this and the next week.
func (b *Duty) Roster(c policy.Caller, from, to int64) (api.Roster, error) {
	v := b.viewer(c)
	if to <= from {
		from, to = v.view.Now-7*24*time.Hour.Milliseconds(), v.view.Now+14*24*time.Hour.Milliseconds()
	}
	out := api.Roster{Items: []api.Shift{}}
	shifts, err := roster.Of(b.app).Shifts(from, to)
	for _, r := range shifts {
		if roster.For(v.app, v.view).SeesShift(r) {
			out.Items = append(out.Items, roster.For(v.app, v.view).Shift(r))
		}
	}
	if err != nil || !v.view.SeesKind(records.KindDutyLog) {
		return out, err
	}
	out.Loads, err = v.loads(to)
	return out, err
}

// loadsSince is how far back shifts are compared.
const loadsSince = 90 * 24 * time.Hour

func (v *viewer) loads(to int64) ([]api.DutyLoad, error) {
	shifts, err := roster.Of(v.app).Shifts(v.view.Now-loadsSince.Milliseconds(), to)
	worked := func(date string) bool {
		day, err := clock.ParseDay(date)
		return err != nil || v.view.Policy.Calendar.Works(day)
	}
	var out []api.DutyLoad
	for _, l := range domain.DutyLoads(shifts, worked) {
		out = append(out, api.DutyLoad{Name: v.view.AccountName(l.User), Shifts: l.Shifts, Nights: l.Nights, OffDays: l.OffDays})
	}
	return out, err
}

// ChangesSince tells what happened to a record after a version.
func (b *Duty) ChangesSince(c policy.Caller, id envelope.RecordID, since string) (api.Changes, error) {
	v := b.viewer(c)
	f, err := v.view.Read(id)
	if err != nil {
		return api.Changes{}, err
	}
	seen, err := b.app.Records.ParseVersion(since)
	if err != nil {
		return api.Changes{}, err
	}
	r, entries := f.Record, f.Record.Steps
	if i := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == *seen }); i >= 0 {
		entries = r.Steps[i+1:]
	}
	timeline, err := v.view.Timeline(f, entries)
	return api.Changes{Changes: timeline, Version: lookup.Version(r)}, err
}

// ViewAfter shows a record after one's own step. Who loses sight by the
// step (dispatching it away, acknowledging) still learns its new state.
func (b *Duty) ViewAfter(c policy.Caller, id envelope.RecordID) (api.Record, error) {
	out, err := b.app.Views.Page(c, id)
	if !errors.Is(err, errs.ErrNotFound) {
		return out, err
	}
	v := b.viewer(c)
	f, err := v.view.Found(id)
	if err != nil {
		return out, err
	}
	out.RecordRow, err = v.view.Row(lookup.WithoutSight(f.Def, f.Record))
	out.Version = lookup.Version(f.Record)
	return out, err
}

// Registered shows a record to who just made it.
func (b *Duty) Registered(c policy.Caller, r *domain.Record) (out api.Registered, err error) {
	v := b.viewer(c)
	def, _ := v.view.Policy.Definition(r.Definition)
	out.RecordRow, err = v.view.Row(v.view.See(def, r))
	out.Version = lookup.Version(r)
	return out, err
}

package callout

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/incident"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/muster"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/roster"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// An urgent alarm that nobody acknowledges becomes a call-out, which goes from one telephone to the next.
// When its list is through, it begins again.

const (
	reasonAlarm = "alarm"
	// alarmMinutes is how long the desk has to acknowledge, and then each person who is called.
	alarmMinutes = 3
	alarmWait    = alarmMinutes * time.Minute
)

// heard reports whether a record is an alarm that somebody has acknowledged.
func heard(r *domain.Record) bool { return r.Definition.ID == records.KindAlarm && r.State != "raised" }

// followAlarms keeps one call-out running for as long as an urgent alarm of a tenant waits. Without a gateway it
// calls nobody, since open pages ring for the alarm already.
func (b *Callouts) followAlarms(ctx context.Context, tenant string) error {
	g, err := b.gateway(tenant)
	if err != nil || len(g.allWays()) == 0 {
		return err
	}
	alarm, err := b.unheardAlarm(tenant)
	if alarm == nil {
		return err
	}
	people, err := b.deskPeople(tenant)
	if err != nil || len(people) == 0 {
		return err
	}
	if busy, err := b.callsForAlarm(ctx, tenant); err != nil || busy {
		return err
	}
	reason := reasonAlarm
	if def, _, _ := b.app.Node.Policy().Kind(muster.Kind); def.Level <= domain.LevelWords {
		reason = "other"
	}
	fields := map[string]any{"title": "特急告警没有人确认，请打开值班台确认", "type": reason, "minutes": alarmMinutes,
		"teams/0/people": people, "teams/0/needed": 1}
	_, err = b.app.Commands.CreateWith(ctx, b.app.Commands.SystemCaller(tenant), matter.NewRecordID(), muster.Kind, "",
		matter.Input{Fields: fields}, follows(alarm.ID))
	return err
}

// unheardAlarm returns the urgent alarm that has rung longest, if that is too long. While somebody is acknowledging
// alarms, the desk is manned, and it returns none.
func (b *Callouts) unheardAlarm(tenant string) (oldest *domain.Record, err error) {
	hold, err := b.integrations.SendHold(tenant)
	if err != nil {
		return nil, err
	}
	now, manned := b.integrations.Now().UnixMilli(), false
	for _, state := range []string{"raised", "acknowledged"} {
		hits, err := b.app.Records.Scan(ledger.AlarmsOf(tenant, state, 1), nil, false, ledger.MostAlarms)
		if err != nil {
			return nil, err
		}
		for _, hit := range hits {
			r, err := b.app.Records.Get(hit.ID)
			if err != nil {
				return nil, err
			}
			rung := now - matter.LastRaised(r)
			switch {
			case heard(r):
				manned = manned || now-r.ChangedAt < alarmWait.Milliseconds()
			case rung < alarmWait.Milliseconds() || hold.Holds(r.LastA):
			case oldest == nil || matter.LastRaised(r) < matter.LastRaised(oldest):
				oldest = r
			}
		}
		if oldest == nil || manned {
			return nil, nil
		}
	}
	return oldest, nil
}

// callsForAlarm reports whether a call-out for an alarm runs. It ends one whose people have all had their time.
// Somebody who answered that they are coming has a quarter of an hour to acknowledge.
func (b *Callouts) callsForAlarm(ctx context.Context, tenant string) (bool, error) {
	running, err := incident.Of(b.app).CallOuts(tenant)
	if err != nil {
		return false, err
	}
	now := b.integrations.Now().UnixMilli()
	for _, r := range running {
		about, err := b.integrations.Find(muster.About(r))
		if err != nil {
			return false, err
		}
		if about == nil || about.Definition.ID != records.KindAlarm {
			continue
		}
		m := muster.Of(r)
		late := slices.ContainsFunc(m.People, func(p *muster.Person) bool {
			return p.Answer != "" && p.Answer != muster.Cannot && now-p.Answered > 5*alarmWait.Milliseconds()
		})
		if !late && (len(m.Spent(now)) == 0 || now-r.CreatedAt < alarmWait.Milliseconds()) {
			return true, nil
		}
		box := b.app.Commands.SystemCaller(tenant)
		if _, err := b.app.Commands.StepWith(ctx, box, r.ID, "end", "", matter.Input{}, matter.Vouched()); err != nil {
			return false, err
		}
	}
	return false, nil
}

// deskPeople returns those who can acknowledge an alarm and have a telephone: the shift, its leader, the other leaders,
// and then the other duty officers.
func (b *Callouts) deskPeople(tenant string) ([]string, error) {
	p := b.app.Node.Policy()
	shift, err := roster.Of(b.app).Current(tenant)
	if err != nil {
		return nil, err
	}
	var order []string
	if shift != nil {
		order = append(slices.Clone(shift.List(domain.FieldAssigned)), shift.Text("leader"))
	}
	staff := staffOf(p, tenant)
	has := func(id string, roles ...string) bool {
		return staff[id] != nil && slices.ContainsFunc(staff[id].Grants, func(g domain.Grant) bool { return slices.Contains(roles, g.Role) })
	}
	for _, role := range []string{domain.RoleLeader, domain.RoleDutyOfficer} {
		order = append(order, slices.DeleteFunc(slices.Sorted(maps.Keys(staff)), func(id string) bool { return !has(id, role) })...)
	}
	var people []string
	for _, id := range order {
		user, _ := envelope.ParseRecordID(id) // These are accounts.
		if has(id, route.Desk.Who...) && !slices.Contains(people, id) && b.app.Directory.OfficePhone(user) != "" {
			people = append(people, id)
		}
	}
	return people[:min(len(people), mostTeams)], nil
}

package callout

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// An urgent alarm that nobody acknowledges becomes a call-out, which goes from one telephone to the next.
// When its list is through, another round follows after a pause. Cries for help, new emergencies, reminders and
// unverified reports have their rounds apart, so that none hides another.

const (
	reasonAlarm = "alarm"
	// alarmMinutes is how long the desk has to acknowledge, and then each person who is called.
	alarmMinutes = 3
	alarmWait    = alarmMinutes * time.Minute
	// The pause between two rounds doubles within these bounds.
	shortestRest = 5 * time.Minute
	longestRest  = time.Hour
)

// heard reports whether a record is an alarm that somebody has acknowledged.
func heard(r *domain.Record) bool { return r.Definition.ID == records.KindAlarm && r.State != "raised" }

// roundID names the nth call-out since an alarm was last raised.
func roundID(alarm *domain.Record, n int) envelope.RecordID {
	return integration.ID("alarm round", alarm.ID.String(), fmt.Sprint(records.LastRaised(alarm)), fmt.Sprint(n))
}

// rankOf returns the rank of a call-out. about may be nil.
func (b *Callouts) rankOf(r, about *domain.Record) (rank, error) {
	switch {
	case muster.IsDrill(r):
		return rankDrill, nil
	case !isRound(r, about):
		return rankPeople, nil
	}
	switch first, err := b.alarmRank(about); {
	case err != nil || r.ID == roundID(about, 0):
		return first, err
	case first == rankUnverified, first == rankCry:
		return rankUnverifiedAgain, nil
	}
	return rankReminder, nil
}

func isRound(r, about *domain.Record) bool {
	return about != nil && about.Definition.ID == records.KindAlarm && r.Author().Role == domain.RoleBox
}

// alarmRank returns the rank of an alarm's first round. A report from outside is unverified until a person has taken a step on it,
// unless a hotline's own operator made it an emergency.
func (b *Callouts) alarmRank(alarm *domain.Record) (rank, error) {
	reason := marks.AlarmReason(alarm)
	id, _ := envelope.ParseRecordID(alarm.Text("source")) // What is no ID finds no matter.
	r, err := b.integrations.Find(id)
	untouched := r != nil && records.FromOutside(r) && alarm.Author().Role == domain.RoleBox && !records.Responded(r) &&
		!slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return !e.Actor.User.IsZero() })
	switch {
	case reason == records.ReasonDanger:
		return rankCry, err
	case untouched && (reason != "emergency" || r.Text("source") == "public"):
		return rankUnverified, err
	case reason == "red_card", reason == records.ReasonUnsigned:
		return rankReminder, err
	}
	return rankNewAlarm, err
}

// followAlarms calls for as long as an urgent alarm of a tenant waits. Without a gateway it calls nobody, since open pages
// ring for the alarm already.
func (b *Callouts) followAlarms(ctx context.Context, tenant string) error {
	g, err := b.gateway(tenant)
	if err != nil || len(g.allWays()) == 0 {
		return err
	}
	unheard, err := b.unheardAlarms(tenant)
	if err != nil || len(unheard) == 0 {
		return err
	}
	anyRuns, firstRounds, err := b.endSpentRounds(ctx, tenant)
	if err != nil {
		return err
	}
	for _, rank := range slices.Sorted(maps.Keys(unheard)) {
		alarm, n, err := b.nextRound(unheard[rank])
		if err != nil {
			return err
		}
		// A new emergency waits for nothing, and a cry only for another cry. Other first rounds wait for any that is ringing
		// the same telephones.
		goesAhead := rank == rankNewAlarm || rank == rankCry && !slices.Contains(firstRounds, rankCry) || len(firstRounds) == 0
		if alarm != nil && (!anyRuns || n == 0 && goesAhead) {
			return b.beginRound(ctx, alarm, n)
		}
	}
	return nil
}

// nextRound returns the round that is due for some alarms of one rank, the newest of which comes first.
// An alarm's rounds also serve the others that were ringing when its first round began.
func (b *Callouts) nextRound(alarms []*domain.Record) (_ *domain.Record, n int, err error) {
	for _, alarm := range alarms {
		last, err := b.integrations.Find(roundID(alarm, 0))
		if err != nil {
			return nil, 0, err
		}
		if last == nil || alarm != alarms[0] && last.CreatedAt < records.LastRaised(alarms[0]) {
			continue
		}
		return b.laterRound(alarm, last)
	}
	return alarms[0], 0, nil
}

// laterRound returns the round that follows an alarm's first, once the pause is over. After a round whose messages were all refused,
// the pause is the shortest, so that a line that comes back is soon used.
func (b *Callouts) laterRound(alarm, last *domain.Record) (_ *domain.Record, n int, err error) {
	rest := shortestRest
	for n = 1; ; n++ {
		next, err := b.integrations.Find(roundID(alarm, n))
		if err != nil {
			return nil, 0, err
		}
		if next == nil {
			break
		}
		last, rest = next, min(2*rest, longestRest)
	}
	var tries []muster.Try
	for _, p := range muster.Of(last).People {
		tries = slices.Concat(tries, p.By(muster.SMS), p.By(muster.Voice))
	}
	if len(tries) > 0 && !slices.ContainsFunc(tries, muster.Try.Left) {
		rest = shortestRest
	}
	if last.State == "active" || b.integrations.Now().UnixMilli()-last.Steps[len(last.Steps)-1].At < rest.Milliseconds() {
		return nil, 0, nil
	}
	return alarm, n, nil
}

func (b *Callouts) beginRound(ctx context.Context, alarm *domain.Record, n int) error {
	people, err := b.deskPeople(alarm.Custodian)
	if err != nil || len(people) == 0 {
		return err
	}
	reason := reasonAlarm
	if def, _, _ := b.app.Node.Policy().Kind(muster.Kind); def.Level <= domain.LevelWords {
		reason = "other"
	}
	fields := map[string]any{"title": "特急告警没有人确认，请打开工作台确认", "type": reason, "minutes": alarmMinutes,
		"teams/0/people": people, "teams/0/needed": 1}
	_, err = b.app.Commands.CreateWith(ctx, b.app.Commands.SystemCaller(alarm.Custodian), roundID(alarm, n), muster.Kind, "",
		matter.Input{Fields: fields}, follows(alarm.ID))
	return err
}

// unheardAlarms returns by rank the urgent alarms that have rung too long, the newest first. It leaves out a rank while
// somebody is acknowledging alarms of that rank, since the desk is then working through them. Acknowledging an old
// emergency does not put off a new one.
func (b *Callouts) unheardAlarms(tenant string) (map[rank][]*domain.Record, error) {
	hold, err := b.integrations.SendHold(tenant)
	if err != nil {
		return nil, err
	}
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	since, unheard := b.integrations.Now().Add(-alarmWait).UnixMilli(), map[rank][]*domain.Record{}
	for r, err := range b.app.Records.Alarms([]string{tenant}, "", records.RankCry, records.RankLifeAtRisk, 1) {
		if err != nil {
			return nil, err
		}
		if heard(r) && len(unheard) == 0 { // Only acknowledged ones follow.
			break
		}
		waits := !heard(r) && records.LastRaised(r) <= since && !hold.Holds(r.LastA)
		if justHeard := heard(r) && r.ChangedAt > since; !waits && !justHeard {
			continue
		}
		switch rank, err := b.alarmRank(r); {
		case err != nil:
			return nil, err
		case waits:
			unheard[rank] = append(unheard[rank], r)
		default:
			unheard[rank] = slices.DeleteFunc(unheard[rank], func(other *domain.Record) bool {
				return rank != rankNewAlarm || other.CreatedAt < r.CreatedAt+alarmWait.Milliseconds()
			})
		}
	}
	maps.DeleteFunc(unheard, func(_ rank, alarms []*domain.Record) bool { return len(alarms) == 0 })
	return unheard, nil
}

// endSpentRounds ends the rounds whose people have all had their time, and says what still runs.
// Somebody who answered that they are coming has a quarter of an hour to acknowledge.
func (b *Callouts) endSpentRounds(ctx context.Context, tenant string) (anyRuns bool, firstRounds []rank, err error) {
	hold, unread := b.integrations.SendHold(tenant)
	running, err := incident.Of(b.app).CallOuts(tenant)
	if err = errors.Join(err, unread); err != nil {
		return false, nil, err
	}
	now := b.integrations.Now().UnixMilli()
	for _, r := range running {
		about, err := b.integrations.Find(muster.About(r))
		if err != nil {
			return false, nil, err
		}
		if !isRound(r, about) || heard(about) || hold.Holds(r.Steps[0].Op) {
			continue
		}
		s, err := b.standingOf(r)
		if err != nil {
			return false, nil, err
		}
		late := slices.ContainsFunc(s.People, func(p *muster.Person) bool {
			return p.Answer != "" && p.Answer != muster.Cannot && now-p.Answered > 5*alarmWait.Milliseconds()
		})
		if !late && len(s.Spent(now)) == 0 {
			if anyRuns = true; r.ID == roundID(about, 0) {
				firstRounds = append(firstRounds, s.rank)
			}
			continue
		}
		box := b.app.Commands.SystemCaller(tenant)
		if _, err := b.app.Commands.StepWith(ctx, box, r.ID, "end", "", matter.Input{}, matter.Vouched()); err != nil {
			return false, nil, err
		}
	}
	return anyRuns, firstRounds, nil
}

// deskPeople returns those who answer for an alarm and have a telephone: the shift, its leader, the other leaders,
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
	now, _ := b.app.Node.Now()
	standIns, err := roster.StandIns.Of(b.app)(tenant, now)
	if err != nil { // The alarm must go out all the same.
		b.app.Log.Error("the absences cannot be read for an alarm", "error", err)
	}
	present := slices.DeleteFunc(slices.Clone(order), func(id string) bool { return standIns[id] != "" || !b.hasLogin(id) })
	var people []string
	for _, id := range append(present, order...) { // Whoever is away, or has no login to acknowledge with, is called last.
		user, _ := envelope.ParseRecordID(id) // These are accounts.
		if has(id, route.Desk.Who...) && !slices.Contains(people, id) && b.app.Directory.OfficePhone(user) != "" {
			people = append(people, id)
		}
	}
	return people[:min(len(people), mostTeams)], nil
}

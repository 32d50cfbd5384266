package callout

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

const (
	taskMinutes = 2 // that somebody has to answer for a unit's task
	// longest is how long a call-out without a matter runs where nobody ends it, and how
	// old a task may be that still calls people out of their beds.
	longest   = 12 * time.Hour
	mostTeams = 200
)

// seats are the tenants for which the box calls; none before the kind is in force.
func (b *Callouts) seats() []string {
	p := b.app.Node.Policy()
	if _, _, known := p.Kind(muster.Kind); !known {
		return nil
	}
	return slices.DeleteFunc(p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation()),
		func(tenant string) bool { return !b.app.Node.HoldsSeat(tenant) })
}

// advance does what has become due. What fails keeps nothing else from it.
func (b *Callouts) advance(ctx context.Context) (failed error) {
	b.deciding.Lock()
	defer b.deciding.Unlock()
	for _, tenant := range b.seats() {
		_, err := b.seatedSince(tenant) // It is noted at once, so that codes are free when they are needed.
		failed = errors.Join(failed, err, b.followResponses(ctx, tenant), b.followAlarms(ctx, tenant))
		running, err := incident.Of(b.app).CallOuts(tenant)
		failed = errors.Join(failed, err)
		for _, r := range running {
			failed = errors.Join(failed, b.advanceOne(ctx, r))
		}
	}
	return failed
}

// answerFor enters an answer that a person has given in another place.
func (b *Callouts) answerFor(ctx context.Context, r *domain.Record, p *muster.Person, answer string, at int64) (*domain.Record, error) {
	in := matter.Input{Inputs: map[string]any{"who": p.ID, "answer": answer, "start": min(at, b.integrations.Now().UnixMilli())}}
	return b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, muster.StepAnswer, "", in, matter.Vouched())
}

func (b *Callouts) advanceOne(ctx context.Context, r *domain.Record) error {
	hold, err := b.integrations.SendHold(r.Custodian)
	if err != nil || hold.Active() && len(unheld(muster.Of(r), hold).Teams) == 0 {
		return err
	}
	about, err := b.integrations.Find(muster.About(r))
	if err != nil {
		return err
	}
	box, now := b.app.Commands.SystemCaller(r.Custodian), b.integrations.Now().UnixMilli()
	if b.over(r, about) {
		_, err := b.app.Commands.StepWith(ctx, box, r.ID, "end", "", matter.Input{}, matter.Vouched())
		return err
	}
	if about != nil && about.Definition.ID != records.KindIncident { // See followResponse for the tasks of a response.
		if r, err = b.takeSignatures(ctx, r, about); err != nil {
			return err
		}
	}
	s, err := b.standingOf(r)
	if err != nil {
		return err
	}
	s.Muster = unheld(s.Muster, hold)
	var drafts []*matter.Draft
	for _, p := range s.Next(now) {
		user, _ := envelope.ParseRecordID(p.ID) // An entry of a register is never online.
		d, err := b.app.Commands.DraftStep(box, r.ID, muster.StepCall, "", call(p.ID, muster.Page, !b.app.Sessions.Online(user)))
		if err != nil {
			return err
		}
		drafts = append(drafts, d)
	}
	if len(drafts) > 0 {
		_, err = b.app.Commands.Submit(ctx, drafts...)
	}
	return errors.Join(err, b.askToTelephone(ctx, s, now))
}

// reasonTelephone is stored under a code that ends with its call-out.
const reasonTelephone = "callout_telephone"

// askToTelephone rings at the desk, which trusts the gateway and may not have the list open. Those who were called within one
// minute share an alarm.
func (b *Callouts) askToTelephone(ctx context.Context, s *standing, now int64) (failed error) {
	if s.rank != rankPeople {
		return nil
	}
	for _, team := range s.Teams {
		count := muster.Count(team.People)
		for _, p := range team.People {
			if int(count.Coming+count.There) >= team.Needed || len(p.Ways) == 0 || !p.NeedsTelephone(now) {
				continue
			}
			alarm := matter.Alarm{Reason: reasonTelephone, Level: 2, Record: s.record.ID, For: s.record.Custodian,
				Round: (p.Called - s.record.CreatedAt) / time.Minute.Milliseconds()}
			ring, err := b.integrations.Find(alarm.ID())
			if ring == nil && err == nil {
				err = b.app.Commands.RaiseAlarm(ctx, alarm)
			}
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// unheld removes the teams that the send gate holds, and their people.
func unheld(m *muster.Muster, hold integration.SendHold) *muster.Muster {
	if !hold.Active() {
		return m
	}
	m.Teams = slices.DeleteFunc(m.Teams, func(t muster.Team) bool { return hold.Holds(t.Added) })
	m.People = slices.DeleteFunc(m.People, func(p *muster.Person) bool {
		return !slices.ContainsFunc(m.Teams, func(t muster.Team) bool { return slices.Contains(t.People, p) })
	})
	return m
}

// held implements integration.Sender. It counts running call-outs, and responses whose call-out has yet to begin.
func (b *Callouts) held(tenant string, hold integration.SendHold) ([]domain.Text, error) {
	running, err := incident.Of(b.app).CallOuts(tenant)
	if err != nil || !slices.Contains(b.seats(), tenant) {
		return nil, err
	}
	held := map[envelope.RecordID]bool{}
	for _, r := range running {
		if slices.ContainsFunc(muster.Of(r).Teams, func(t muster.Team) bool { return hold.Holds(t.Added) }) {
			held[r.ID] = true
		}
	}
	err = b.eachResponse(func(response *domain.Record) error {
		id, r, err := b.taskCallout(response, tenant)
		if err == nil && len(b.furtherTeams(response, tenant, r, integration.SendHold{})) > len(b.furtherTeams(response, tenant, r, hold)) {
			held[id] = true
		}
		return err
	})
	if len(held) == 0 {
		return nil, err
	}
	return []domain.Text{health.Say("%d 次紧急召集", "call-outs: %d", len(held))}, err
}

func call(who, way string, failed bool) matter.Input {
	return matter.Input{Inputs: map[string]any{"who": who, "way": way, "failed": failed}}
}

// answers are the steps on a matter that say as much as an answer.
var answers = map[string]string{domain.StepSignTask: muster.Coming, domain.StepDepart: muster.Coming, domain.StepOnSite: muster.There}

// takeSignatures counts who signed for a task or arrived, so that nobody says a thing twice.
func (b *Callouts) takeSignatures(ctx context.Context, r, about *domain.Record) (_ *domain.Record, err error) {
	m := muster.Of(r)
	for _, e := range records.AllEntries(about) {
		if !forTasks(r) && records.Happened(e) < r.CreatedAt { // What was said earlier answers no new call.
			continue
		}
		answer, p := answers[e.Step], m.Person(e.Actor.User.String())
		if answer == "" || p == nil || p.Arrived > 0 || p.Answer != "" && answer != muster.There {
			continue
		}
		if r, err = b.answerFor(ctx, r, p, answer, records.Happened(e)); err != nil {
			return nil, err
		}
		m = muster.Of(r)
	}
	return r, nil
}

// eachResponse visits the running responses of the whole county. What fails keeps no other from its turn.
func (b *Callouts) eachResponse(visit func(*domain.Record) error) (failed error) {
	hits, err := b.app.Records.Index(records.KeyOf("ko", records.KindIncident))
	for _, h := range hits {
		r, err := b.app.Records.Record(h.ID)
		if err == nil && r.State == "active" && r.Import == "" && !r.Erased && !r.Refused {
			err = visit(r)
		}
		failed = errors.Join(failed, err)
	}
	return errors.Join(failed, err)
}

// followResponses calls one person of each of the tenant's units that has a task, whichever tenant leads the response.
// Each tenant calls its own people, since only its box has their numbers and its gateway.
func (b *Callouts) followResponses(ctx context.Context, tenant string) error {
	hold, err := b.integrations.SendHold(tenant)
	if err != nil {
		return err
	}
	return b.eachResponse(func(r *domain.Record) error { return b.followResponse(ctx, r, tenant, hold) })
}

// tasksID names the call-out of the tenant that led a response when its first unit was called.
func tasksID(response envelope.RecordID) envelope.RecordID {
	return integration.ID("callout", response.String())
}

// helpersID names the call-out of any other tenant with tasks in the response.
func helpersID(response envelope.RecordID, tenant string) envelope.RecordID {
	return integration.ID("callout", response.String(), tenant)
}

// sharedBytes is the part of an id that a call-out shares with those that follow it. The rest counts up.
const sharedBytes = 12

func nextID(id envelope.RecordID) envelope.RecordID {
	binary.BigEndian.PutUint32(id[sharedBytes:], binary.BigEndian.Uint32(id[sharedBytes:])+1)
	return id
}

// forTasks reports whether a call-out was begun for the tasks of a response.
func forTasks(r *domain.Record) bool {
	startsAs := func(first envelope.RecordID) bool { return bytes.HasPrefix(r.ID[:], first[:sharedBytes]) }
	return startsAs(tasksID(muster.About(r))) || startsAs(helpersID(muster.About(r), r.Custodian))
}

// taskCallout finds a tenant's call-out for the tasks of a running response. If there is none yet, it returns the id to use.
// The box ends a call-out with its response. If that end was undone, another call-out follows.
func (b *Callouts) taskCallout(response *domain.Record, tenant string) (envelope.RecordID, *domain.Record, error) {
	id, r, err := b.firstTaskCallout(response, tenant)
	for err == nil && r != nil && r.State != "active" && records.LastStep(r, "end").Actor.Role == domain.RoleBox {
		id = nextID(id)
		r, err = b.integrations.Find(id)
	}
	return id, r, err
}

func (b *Callouts) firstTaskCallout(response *domain.Record, tenant string) (envelope.RecordID, *domain.Record, error) {
	first, err := b.integrations.Find(tasksID(response.ID))
	if err != nil || first != nil && first.Custodian == tenant {
		return tasksID(response.ID), first, err
	}
	own, err := b.integrations.Find(helpersID(response.ID, tenant))
	if own == nil && first == nil && response.Custodian == tenant {
		return tasksID(response.ID), nil, err
	}
	return helpersID(response.ID, tenant), own, err
}

func (b *Callouts) followResponse(ctx context.Context, response *domain.Record, tenant string, hold integration.SendHold) error {
	id, r, err := b.taskCallout(response, tenant)
	if err != nil {
		return err
	}
	if r != nil { // A signature answers no call to another place, and counts after the call-out's end too.
		if r, err = b.takeSignatures(ctx, r, response); err != nil {
			return err
		}
	}
	fields, box := b.furtherTeams(response, tenant, r, hold), b.app.Commands.SystemCaller(tenant)
	if len(fields) == 0 {
		return nil
	}
	if r != nil {
		_, err = b.app.Commands.StepWith(ctx, box, r.ID, "widen", "", matter.Input{Fields: fields}, matter.Vouched())
		return err
	}
	// Every colleague reads a call-out; the words of the response stay with its units.
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	fields["title"] = integration.Plain(v.Policy.Name(response.Text(domain.FieldVillage))+" "+
		v.Label(incident.TablePlans, response.Text("plan")), 200)
	fields["type"], fields["village"], fields["minutes"] = "task", response.Text(domain.FieldVillage), taskMinutes
	_, err = b.app.Commands.CreateWith(ctx, box, id, muster.Kind, "", matter.Input{Fields: fields}, follows(response.ID))
	return err
}

func follows(id envelope.RecordID) map[string]any {
	return map[string]any{domain.InRecord: id.String(), domain.InRelation: "follows"}
}

// askedBy returns the operation that last gave a task to its units.
func askedBy(response *domain.Record, t domain.ResponseTask) (op envelope.OpID) {
	units, done := fmt.Sprintf("tasks/%d/units", t.N), fmt.Sprintf("tasks/%d/done_at", t.N)
	for _, e := range response.Steps {
		if slices.Contains(e.Changed, units) || slices.Contains(e.Changed, done) {
			op = e.Op
		}
	}
	return op
}

// furtherTeams are the fields for the tenant's units that have an open task, and no team in its call-out r yet. r may be nil.
func (b *Callouts) furtherTeams(response *domain.Record, tenant string, r *domain.Record, hold integration.SendHold) map[string]any {
	var teams []muster.Team
	if r != nil && r.State != "active" {
		return nil
	}
	if r != nil {
		teams = muster.Of(r).Teams
	}
	p, fields := b.app.Node.Policy(), map[string]any{}
	for _, t := range domain.ResponseTasks(response) {
		if t.Done > 0 || b.integrations.Now().UnixMilli()-domain.AskedSince(response, t) > longest.Milliseconds() ||
			hold.Holds(askedBy(response, t)) {
			continue
		}
		for _, unit := range t.Units {
			if unit == tenant || p.TenantOf(unit) != tenant || len(teams) == mostTeams ||
				slices.ContainsFunc(teams, func(known muster.Team) bool { return known.Unit == unit }) {
				continue
			}
			if people := peopleOf(p, tenant, unit); len(people) > 0 {
				at := fmt.Sprintf("teams/%d/", len(teams))
				fields[at+"unit"], fields[at+"people"], fields[at+"needed"] = unit, people, 1
				teams = append(teams, muster.Team{Unit: unit})
			}
		}
	}
	return fields
}

// peopleOf has those of the unit itself before those of its grids.
func peopleOf(p *policy.Policy, tenant, unit string) []string {
	var own, below []string
	for _, id := range p.People(tenant) {
		acc := p.Accounts[id]
		switch {
		case !acc.InService() || !actsFor(p, acc, unit):
		case acc.Home == unit:
			own = append(own, id.String())
		default:
			below = append(below, id.String())
		}
	}
	all := append(own, below...)
	return all[:min(len(all), mostTeams)]
}

func actsFor(p *policy.Policy, acc *policy.Account, unit string) bool {
	return slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool { return domain.ActsFor(p, policy.Caller{}.Actor(g), unit) })
}

package callout

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// OwnCallouts are those to which somebody is called.
type OwnCallouts struct {
	// Items has one running call to each place: the newest that waits for them, or else the newest.
	Items []OwnCallout `json:"items"`
	// States has their one state in each emergency, also when its call-outs have ended.
	States []OwnCallout `json:"states"`
	Ways   []string     `json:"ways"` // by which they are reached while no page is open
}

// OwnCallout is one with their answer.
type OwnCallout struct {
	CalloutHead
	Answer string `json:"answer,omitempty" enum:"coming,there,cannot"`
	Phone  string `json:"phone,omitempty"` // of the desk
	Ended  bool   `json:"ended,omitempty"`
	Task   bool   `json:"task,omitempty"` // of a response, on whose page the rest is said
	// Tasks are those for which their answer signs.
	Tasks []string `json:"tasks,omitempty"`
	// Earlier has the titles of the unanswered calls to the same place, which their answer answers too.
	Earlier []string `json:"earlier,omitempty"`
}

func (b *Callouts) mine(c *route.Call, _ route.None) (OwnCallouts, error) {
	p, me := b.app.Node.Policy(), c.Caller.User.String()
	tenant := p.TenantOfCaller(c.Caller)
	g, err := b.gateway(tenant)
	out := OwnCallouts{Items: []OwnCallout{}, States: []OwnCallout{},
		Ways: slices.DeleteFunc(b.describe(g, me).Ways, func(w string) bool { return w == muster.Page })}
	if err = cmp.Or(err, b.app.Records.Refresh()); err != nil {
		return out, err
	}
	rolls, err := b.ownRolls(tenant, me)
	add := func(to *[]OwnCallout, roll *muster.Roll, call *muster.Call, answer string) {
		card, failed := b.card(c.Caller, roll, call)
		card.Answer = answer
		*to, err = append(*to, card), cmp.Or(err, failed)
	}
	for _, roll := range rolls {
		for _, call := range roll.Foremost(me) {
			add(&out.Items, roll, call, roll.Answered(call).Answer)
		}
		if state, called := roll.State(me); called {
			add(&out.States, roll, state.Call, state.Answer)
		}
	}
	slices.SortStableFunc(out.Items, func(x, y OwnCallout) int { return cmp.Compare(y.At, x.At) })
	return out, err
}

// ownRolls returns the rolls of the running responses, and of the running call-outs that list a person.
func (b *Callouts) ownRolls(tenant, person string) (rolls []*muster.Roll, failed error) {
	add := func(r *domain.Record) error {
		if slices.ContainsFunc(rolls, func(roll *muster.Roll) bool { return roll.Has(r.ID) }) {
			return nil
		}
		roll, err := incident.Of(b.app).Roll([]string{tenant}, r)
		if err == nil {
			rolls = append(rolls, roll)
		}
		return err
	}
	running, failed := incident.Of(b.app).CallOuts(tenant)
	failed = errors.Join(failed, b.eachResponse(add))
	for _, r := range running {
		if muster.Of(r).Person(person) != nil {
			failed = errors.Join(failed, add(r))
		}
	}
	return rolls, failed
}

// card is what the page of somebody who is called shows. It has all that an answer to the call answers.
func (b *Callouts) card(c policy.Caller, roll *muster.Roll, call *muster.Call) (out OwnCallout, err error) {
	p := b.app.Node.Policy()
	out = OwnCallout{Phone: p.Phone(call.CallOut.Custodian), Ended: !call.Runs(), Task: forTasks(call.CallOut)}
	if out.CalloutHead, err = b.head(c, call.CallOut); err != nil {
		return out, err
	}
	out.Village = p.Name(call.Village)
	for _, earlier := range roll.Calls(call.ID) {
		if earlier == call || !call.Covers(earlier) || !earlier.Runs() || !roll.Answered(earlier).Awaited() {
			continue
		}
		head, err := b.head(c, earlier.CallOut)
		if err != nil {
			return out, err
		}
		if head.Title != out.Title && !slices.Contains(out.Earlier, head.Title) {
			out.Earlier = append(out.Earlier, head.Title)
		}
	}
	response, tasks, err := b.tasksCalledTo(c, roll, call)
	if err != nil {
		return out, err
	}
	out.Tasks, err = incident.For(b.app, b.app.Views.For(c)).TaskTexts(response, tasks)
	return out, err
}

// tasksCalledTo returns the response of a call, and the open tasks that the caller's card shows and their answer signs for.
// Those are the tasks that their team's unit had when they were called. The desk is no team, and people chosen by hand have no unit.
func (b *Callouts) tasksCalledTo(c policy.Caller, roll *muster.Roll, call *muster.Call) (lookup.Found, []domain.ResponseTask, error) {
	var own *muster.Call
	for _, earlier := range roll.Calls(call.ID) {
		if call.Covers(earlier) && forTasks(earlier.CallOut) {
			own = earlier
		}
	}
	if own == nil || c.Away {
		return lookup.Found{}, nil, nil
	}
	f, err := b.app.Views.For(c).Read(muster.About(own.CallOut))
	if errors.Is(err, errs.ErrNotFound) {
		return f, nil, nil
	}
	if err != nil || f.Sight < domain.SightText || b.integrations.Done(f.Record) {
		return f, nil, err
	}
	m, calledAt := muster.Of(own.CallOut), cmp.Or(own.Called, call.Called)
	return f, slices.DeleteFunc(domain.ResponseTasks(f.Record), func(t domain.ResponseTask) bool {
		calledFor := func(team muster.Team) bool {
			return slices.Contains(t.Units, team.Unit) && slices.Contains(team.People, m.Person(own.ID))
		}
		return t.Done > 0 || domain.AskedSince(f.Record, t) > calledAt || !slices.ContainsFunc(m.Teams, calledFor) ||
			!t.For(b.app.Node.Policy(), c.Actors()...)
	}), nil
}

// sign says of the tasks to which the caller was called what they answered to a call-out.
func (b *Callouts) sign(ctx context.Context, c policy.Caller, r *domain.Record, answer string, at int64) error {
	roll, err := incident.Of(b.app).RollOf(r)
	if err != nil || answer == muster.Cannot {
		return err
	}
	call := roll.CallOf(c.User.String(), r.ID)
	if call == nil {
		return errs.ErrNotFound
	}
	response, tasks, err := b.tasksCalledTo(c, roll, call)
	if err != nil {
		return err
	}
	return incident.Of(b.app).Sign(ctx, c, response.Record, tasks, answer == muster.There, cmp.Or(at, b.integrations.Now().UnixMilli()))
}

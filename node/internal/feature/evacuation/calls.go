package evacuation

import (
	"context"
	"errors"
	"regexp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

const (
	answerMinutes = 3
	mostCalled    = 200 // as many as a team of a call-out holds

	orderBegin      = "立即组织危险区人员转移，逐户核对名单"
	orderSupplement = "危险区有新增人员，立即按补充名单转移"
)

// VillageCall says whether the latest order to evacuate has reached a village.
type VillageCall struct {
	Village  string          `json:"village"` // by name
	State    string          `json:"state" enum:"answered,calling,unanswered,no_accounts,not_called"`
	Answers  []VillageAnswer `json:"answers"`
	Contacts []api.Contact   `json:"contacts,omitempty"`
}

// VillageAnswer is the answer of one person.
type VillageAnswer struct {
	By     string `json:"by"`
	At     int64  `json:"at"`
	Cannot bool   `json:"cannot,omitempty"`
}

// callID names the call-out of one order to one village after the first of its lists.
func callID(list envelope.RecordID) envelope.RecordID {
	return integration.ID("evacuation call", list.String())
}

// callFields calls all of a village's people at once. A call-out outlives the lists, so it has none of their words.
func callFields(order, village string, people []string) map[string]any {
	return map[string]any{"title": order, "type": "task", "village": village, "minutes": answerMinutes,
		"teams/0/unit": village, "teams/0/people": people, "teams/0/needed": len(people)}
}

// peopleOf returns the accounts that get a village's lists.
func (f evacuations) peopleOf(tenant, village string) (people []string) {
	p := f.app.Node.Policy()
	for _, id := range p.People(tenant) {
		if account := p.Accounts[id]; account.Active() && f.worksIn(account.Grants, village) && len(people) < mostCalled {
			people = append(people, id.String())
		}
	}
	return people
}

// callOf returns the call-out that was written with a list, or nil. Some lists of one order have none of their own.
func (f evacuations) callOf(list incident.List) (*domain.Record, error) {
	call, err := f.app.Records.Record(callID(list.ID))
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	return call, err
}

// callsOf returns the latest call-out of each village that has a list. It is nil for a village that was not called.
func (f evacuations) callsOf(lists []incident.List) (map[string]*domain.Record, error) {
	calls := map[string]*domain.Record{}
	for _, list := range lists {
		call, err := f.callOf(list)
		if err != nil {
			return nil, err
		}
		if village := list.Text(domain.FieldVillage); calls[village] == nil || call != nil && call.CreatedAt > calls[village].CreatedAt {
			calls[village] = call
		}
	}
	return calls, nil
}

func (f evacuations) callState(roll *muster.Roll, call *domain.Record) string {
	people := roll.Attendance(call).People
	switch turnout := muster.Count(people); {
	case turnout.Coming+turnout.There > 0:
		return "answered"
	case call.State == "active" && int(turnout.Cannot) < len(people) && f.now()-call.CreatedAt < answerMinutes*60_000:
		return "calling"
	}
	return "unanswered" // The desk must telephone, also if no message could leave.
}

func (f evacuations) showCall(c policy.Caller, roll *muster.Roll, tenant, village string, call *domain.Record) VillageCall {
	v := f.app.Views.For(c)
	out := VillageCall{Village: v.Policy.Name(village), State: "not_called", Answers: []VillageAnswer{}, Contacts: v.Contacts(village)}
	if call == nil {
		if len(f.peopleOf(tenant, village)) == 0 {
			out.State = "no_accounts"
		}
		return out
	}
	out.State = f.callState(roll, call)
	for _, p := range roll.Attendance(call).People {
		if p.Answer != "" {
			out.Answers = append(out.Answers, VillageAnswer{v.AccountName(p.ID), p.Answered, p.Answer == muster.Cannot})
		}
	}
	return out
}

// answerByTicks enters as there whoever ticks off a list, unless they have said something else since. It answers the order
// of that list, and no later one, of which its author may not know.
func (f evacuations) answerByTicks(ctx context.Context, response *domain.Record, lists []incident.List) (failed error) {
	if response.State != "active" {
		return nil
	}
	roll, err := incident.Of(f.app).RollOf(response)
	if err != nil {
		return err
	}
	for _, list := range lists {
		call, err := f.callOf(list)
		if failed = errors.Join(failed, err); call == nil {
			continue
		}
		for who, at := range lastTicks(lists, call) {
			own := roll.CallOf(who, call.ID)
			if own == nil || !tickIsNews(roll, own, at) {
				continue
			}
			_, err := f.app.Commands.StepWith(ctx, f.app.Commands.SystemCaller(call.Custodian), call.ID, muster.StepAnswer, "",
				matter.Input{Inputs: map[string]any{"who": who, "answer": muster.There, "start": at}}, matter.Vouched())
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// tickIsNews reports whether a tick is a person's first arrival, or is later than all that puts them elsewhere.
func tickIsNews(roll *muster.Roll, own *muster.Call, at int64) bool {
	s, _ := roll.State(own.ID)
	switch {
	case own.Arrived == 0:
		return true
	case s.Answer == "":
		return at > s.Called
	}
	return at > s.At && (s.Answer != muster.There || s.Place != own.Place)
}

// lastTicks returns when each person last ticked off a list of one order.
func lastTicks(lists []incident.List, call *domain.Record) map[string]int64 {
	last := map[string]int64{}
	for _, list := range lists {
		if !sameOrder(list.Record, call) {
			continue
		}
		for _, observations := range list.Observed {
			for _, o := range observations {
				last[o.Who] = max(last[o.Who], o.At)
			}
		}
	}
	return last
}

// sameOrder reports whether a list and a call-out were written together, which takes less than a second.
func sameOrder(list, call *domain.Record) bool {
	apart := call.CreatedAt - list.CreatedAt
	return list.Text(domain.FieldVillage) == call.Text(domain.FieldVillage) && -1000 < apart && apart < 1000
}

// evacuationTask matches the wording of a task to evacuate people. Tasks have no code.
var evacuationTask = regexp.MustCompile(`转移[^，。；]*(人员|群众|住户|村民)|(人员|群众|住户|村民)转移|(?i:evacuat)`)

// signByTick signs for the village's task to evacuate in the name of somebody who ticks off its list.
func (f evacuations) signByTick(c *route.Call, list, response *domain.Record, at int64) error {
	v, village := f.app.Views.For(c.Caller), list.Text(domain.FieldVillage)
	tasks := slices.DeleteFunc(domain.ResponseTasks(response), func(t domain.ResponseTask) bool {
		return t.Done > 0 || !slices.Contains(t.Units, village) || domain.AskedSince(response, t) > at
	})
	actsForVillage := domain.ResponseTask{Units: []string{village}}.For(v.Policy, c.Caller.Actors()...)
	if len(tasks) == 0 || !actsForVillage || response.State != "active" {
		return nil
	}
	found, err := v.Read(response.ID)
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	texts, err := incident.For(f.app, v).TaskTexts(found, tasks)
	var meant []domain.ResponseTask
	for i, text := range texts {
		if evacuationTask.MatchString(text) {
			meant = append(meant, tasks[i])
		}
	}
	return errors.Join(err, incident.Of(f.app).Sign(c.Context, c.Caller, found.Record, meant, true, at))
}

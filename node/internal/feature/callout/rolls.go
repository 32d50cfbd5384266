package callout

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// CalloutList has the newest first.
type CalloutList struct {
	Items []Callout `json:"items"`
	// Rolls has the same by emergency, with all its call-outs and each person once.
	Rolls []CalloutRoll `json:"rolls"`
	// People has everybody once who was called to the matter, or without one to anything that runs. Drills are left out.
	People []PersonState `json:"people"`
	Waits  bool          `json:"waits,omitempty"` // for the newer rules: until they are in force nobody is called
	// Strays are the replies of the last seven days that belong to no call-out.
	Strays []ReplyText `json:"strays,omitempty"`
}

// CalloutRoll is who was called to one emergency.
type CalloutRoll struct {
	Callouts []CalloutProgress `json:"callouts"` // the newest first
	Turnout  api.Turnout       `json:"turnout"`
	People   []PersonState     `json:"people"`
}

// PersonState is somebody's latest state across call-outs, ended or not.
type PersonState struct {
	Called
	Callout string `json:"callout"`           // to which their next answer belongs
	Village string `json:"village,omitempty"` // by name, of their state
	// Awaited says that a running call waits for their answer. With an answer, that is a further call.
	Awaited bool `json:"awaited,omitempty"`
}

// desk shows each call-out to one reader once.
type desk struct {
	*Callouts
	caller policy.Caller
	shown  map[envelope.RecordID]Callout
}

func (b *Callouts) list(c *route.Call, _ route.None) (out CalloutList, err error) {
	p, d := b.app.Node.Policy(), desk{b, c.Caller, map[envelope.RecordID]Callout{}}
	_, _, known := p.Kind(muster.Kind)
	tenant, about := p.TenantOfCaller(c.Caller), c.Query("record")
	out = CalloutList{Items: []Callout{}, Rolls: []CalloutRoll{}, Waits: !known}
	whole, err := d.wholeRoll(tenant, about)
	if err != nil {
		return out, err
	}
	if out.People, err = d.people(whole); err != nil {
		return out, err
	}
	listed, err := b.latest(c.Context, tenant, about)
	if err != nil {
		return out, err
	}
	rest := slices.Clone(listed)
	if about != "" { // A response also has the call-outs of the event that led to it.
		rest = append(rest, whole.CallOuts...)
	}
	for slices.SortStableFunc(rest, runningFirst); len(rest) > 0; {
		first := rest[0]
		roll, err := incident.Of(b.app).RollOf(first)
		if err != nil {
			return out, err
		}
		shown, err := d.showRoll(roll)
		if err != nil {
			return out, err
		}
		out.Rolls = append(out.Rolls, shown)
		rest = slices.DeleteFunc(rest, func(r *domain.Record) bool { return r == first || roll.Has(r.ID) })
	}
	for _, r := range listed {
		out.Items = append(out.Items, d.shown[r.ID])
	}
	slices.SortFunc(out.Items, func(x, y Callout) int { return cmp.Compare(y.At, x.At) })
	if about == "" {
		out.Strays, err = b.strays(c.Caller, tenant)
	}
	return out, err
}

func runningFirst(x, y *domain.Record) int {
	return cmp.Or(cmp.Compare(x.State, y.State), cmp.Compare(y.CreatedAt, x.CreatedAt)) // "active" precedes "ended".
}

// wholeRoll returns the roll of a matter, or without one that of the situation.
func (d desk) wholeRoll(tenant, about string) (*muster.Roll, error) {
	if about == "" {
		return d.situationRoll(d.caller, tenant)
	}
	id, _ := envelope.ParseRecordID(about) // What is none finds none.
	r, err := d.integrations.Find(id)
	if r == nil || muster.IsDrill(r) {
		return &muster.Roll{}, err
	}
	return incident.Of(d.app).Roll([]string{tenant}, r)
}

// situationRoll returns the roll from which the summary of the situation counts a tenant's people.
func (b *Callouts) situationRoll(c policy.Caller, tenant string) (*muster.Roll, error) {
	v := incident.For(b.app, b.app.Views.For(c))
	now, err := v.Situation()
	if err != nil {
		return nil, err
	}
	return v.Roll(now, tenant)
}

func (d desk) showRoll(roll *muster.Roll) (out CalloutRoll, err error) {
	if out.People, err = d.people(roll); err != nil {
		return out, err
	}
	out.Turnout = api.Turnout(roll.Turnout())
	for _, r := range slices.SortedStableFunc(slices.Values(roll.CallOuts), runningFirst) {
		out.Callouts = append(out.Callouts, d.shown[r.ID].CalloutProgress)
	}
	return out, nil
}

// people returns the states of a roll. Each has the tries of the call that waits, and the replies to all calls.
func (d desk) people(roll *muster.Roll) (out []PersonState, err error) {
	for _, r := range roll.CallOuts {
		if _, has := d.shown[r.ID]; !has {
			if d.shown[r.ID], err = d.showIn(d.caller, roll, r); err != nil {
				return nil, err
			}
		}
	}
	out = []PersonState{}
	for _, s := range roll.States() {
		next := cmp.Or(s.Awaiting, s.Call)
		row := PersonState{Called: d.row(next), Callout: next.CallOut.ID.String(), Village: d.app.Node.Policy().Name(s.Village),
			Awaited: s.Awaiting != nil}
		row.Answer, row.AnsweredAt, row.ArrivedAt, row.Replies = s.Answer, s.At, s.Arrived, nil
		for _, c := range roll.Calls(s.ID) {
			own := d.row(c)
			row.Replies, row.Telephone = append(row.Replies, own.Replies...), row.Telephone || own.Telephone
		}
		row.Unreached = row.Unreached && s.Answer == ""
		out = append(out, row)
	}
	return out, nil
}

// row returns a call as its call-out shows it. That may have been shown just before the person was added.
func (d desk) row(c *muster.Call) Called {
	for _, p := range d.shown[c.CallOut.ID].People {
		if p.ID == c.ID {
			return p
		}
	}
	return Called{Callable: d.describe(Gateway{}, c.ID), Tries: []CalledTry{}}
}

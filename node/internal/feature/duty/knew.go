package duty

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

// Knew answers what an inquiry asks: who knew what at a moment. It tells of every
// emergency and response that ran then how it stood, who had it before them or
// worked on it, and who had been told and had not looked.
func (b *Duty) Knew(ctx context.Context, c policy.Caller, at int64) (api.Knew, error) {
	v := b.viewer(c)
	if at <= 0 || at > v.view.Now {
		at = v.view.Now
	}
	out := api.Knew{At: at, Matters: []api.KnownMatter{}}
	opened, err := b.app.Audit.Openings(ctx, at-longestNight.Milliseconds(), at+1)
	if err != nil {
		return out, err
	}
	var ran []lookup.Found
	began := at
	err = v.eachListed(ctx, graveIndex, v.view.Policy.MatterKinds(), at, math.MaxInt64, func(f lookup.Found) error {
		if ranAt(f, at) {
			ran, began = append(ran, f), min(began, f.Record.CreatedAt)
		}
		return nil
	})
	if err != nil {
		return out, err
	}
	rings := map[string][]*domain.Record{}
	err = v.eachListed(ctx, activeIndex, []string{records.KindAlarm}, began, endOfDay(at), func(f lookup.Found) error {
		source := f.Record.Text("source")
		rings[source] = append(rings[source], f.Record)
		return nil
	})
	if err != nil {
		return out, err
	}
	incident.Situation{}.Rank(ran)
	for _, f := range ran {
		m, err := v.knownMatter(f, at, opened[f.Record.ID.String()], rings[f.Record.ID.String()])
		if err != nil {
			return out, err
		}
		out.Matters = append(out.Matters, m)
	}
	return out, nil
}

// ranAt reports whether an emergency or a response was open at a time.
func ranAt(f lookup.Found, at int64) bool {
	r := f.Record
	return r.Import == "" && isGrave(r) && r.CreatedAt <= at && at < endOf(f.Def, r)
}

func (v *viewer) knownMatter(f lookup.Found, at int64, opened []view.Opening, rings []*domain.Record) (api.KnownMatter, error) {
	m := api.KnownMatter{Record: f.Record.ID.String(), Number: f.Record.Number, Who: []api.Knower{}}
	var err error
	if m.Matter, err = v.view.CalledMatter(f); err != nil {
		return m, err
	}
	if !domain.Restricted(f.Def, f.Record) {
		m.PlaceName = v.view.Policy.Name(f.Record.Text(domain.FieldVillage))
	}
	if domain.IsResponse(f.Def) {
		m.People = incident.For(v.app, v.view).People(f.Def, records.AsOf(f.Record, at))
	}
	told := told{v: v, by: map[envelope.RecordID]int{}}
	for _, e := range records.AllEntries(f.Record) {
		if e.At > at {
			break
		}
		if e.To != "" {
			m.State = v.view.StateTitle(f.Def, e.To)
		}
		m.NewestAt = e.At
		told.entry(e)
	}
	for _, ring := range rings {
		for _, e := range records.AllEntries(ring) {
			if e.At <= at {
				told.person(e.Actor, "alarm", e.At, 0)
			}
		}
	}
	for _, o := range opened {
		told.person(envelope.Actor{User: o.User, Organisation: v.homeOf(o.User)}, "opened", o.At, o.Newest)
	}
	m.Who = told.list()
	return m, nil
}

func (v *viewer) homeOf(user envelope.RecordID) string {
	if acc := v.view.Policy.Accounts[user]; acc != nil {
		return acc.Home
	}
	return ""
}

// told gathers who knew of one matter.
type told struct {
	v     *viewer
	who   []api.Knower
	as    []envelope.Actor          // the same people
	by    map[envelope.RecordID]int // place of a person in who
	units []toldUnit
}

type toldUnit struct {
	code string
	at   int64
}

// entry: whoever worked on it knew of it, and units that were sent or asked were
// told.
func (t *told) entry(e domain.Entry) {
	t.person(e.Actor, "worked", e.At, e.At)
	targets, _ := e.Inputs["targets"].([]string)
	if e.Target != "" && !slices.Contains(targets, e.Target) {
		targets = append(slices.Clone(targets), e.Target)
	}
	for _, code := range targets {
		_, unit := t.v.view.Policy.ByCode[code]
		if unit && !slices.ContainsFunc(t.units, func(u toldUnit) bool { return u.code == code }) {
			t.units = append(t.units, toldUnit{code, e.At})
		}
	}
}

func (t *told) person(a envelope.Actor, how string, at, newest int64) {
	if a.User.IsZero() || a.Role == domain.RoleBox {
		return
	}
	if i, known := t.by[a.User]; known {
		k := &t.who[i]
		if k.NewestAt = max(k.NewestAt, newest); at < k.At {
			k.At, k.How = at, how
		}
		return
	}
	t.by[a.User], t.as = len(t.who), append(t.as, a)
	t.who = append(t.who, api.Knower{
		Name:     t.v.view.ActorName(a),
		Office:   t.v.view.Policy.Name(a.Organisation),
		Unit:     a.Organisation,
		How:      how,
		At:       at,
		NewestAt: newest,
	})
}

// list has people by the time from which they knew, and behind them the units in
// which nobody had looked.
func (t *told) list() []api.Knower {
	slices.SortStableFunc(t.who, func(a, b api.Knower) int { return cmp.Compare(a.At, b.At) })
	out := append([]api.Knower{}, t.who...)
	for _, u := range t.units {
		looked := func(a envelope.Actor) bool { return domain.ActsFor(t.v.view.Policy, a, u.code) }
		if !slices.ContainsFunc(t.as, looked) {
			out = append(out, api.Knower{Office: t.v.view.Policy.Name(u.code), Unit: u.code, How: "told", At: u.at})
		}
	}
	return out
}

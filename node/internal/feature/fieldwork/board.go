package fieldwork

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
)

// RoundBoard has every plan that runs on a day.
type RoundBoard struct {
	Day   string  `json:"day"`
	Items []Round `json:"items"`
}

// Round is a plan with its units in their usual order. Nothing ranks them.
type Round struct {
	RoundHead
	Units []RoundUnit `json:"units"`
}

// RoundUnit says what one has done and what is left.
type RoundUnit struct {
	Code  string    `json:"code"`
	Name  string    `json:"name"`
	Phone string    `json:"phone,omitempty"`
	Left  []string  `json:"left"` // stops by name; one without a name for a plan without stops
	Done  []CheckIn `json:"done"`
}

// CheckIn is one as it was reported.
type CheckIn struct {
	ID    string    `json:"id"`
	Stop  string    `json:"stop,omitempty"`
	At    int64     `json:"at"`
	By    string    `json:"by,omitempty"` // none: the enterprise itself
	Near  *bool     `json:"near,omitempty"`
	Note  string    `json:"note,omitempty"`
	Zero  bool      `json:"zero"`            // nothing was found
	Unmet int       `json:"unmet,omitempty"` // questions that an enterprise answered with no in its self-check
	Found []Finding `json:"found"`
}

// Finding is a matter that came of a visit, and how it stands now.
type Finding struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	State string `json:"state"`
	Open  bool   `json:"open"`
}

func (b Fieldwork) board(c *route.Call, _ route.None) (RoundBoard, error) {
	at, _ := b.app.Node.Now()
	if c.Query("day") != "" {
		day, err := time.ParseInLocation(time.DateOnly, c.Query("day"), records.Local)
		if err != nil {
			return RoundBoard{}, errs.Wrong("day", "bad_date", "日期应写成 2026-01-31 的形式", "The day is written as 2026-01-31.")
		}
		at = day.UnixMilli()
	}
	out := RoundBoard{Day: rounds.Day(at), Items: []Round{}}
	plans, err := b.rounds.Plans(b.app.Node.Policy().TenantOfCaller(c.Caller))
	if err != nil {
		return out, err
	}
	for _, plan := range plans {
		if period, runs := plan.At(at); runs {
			units, err := b.units(c.Caller, plan, period)
			if err != nil {
				return out, err
			}
			out.Items = append(out.Items, Round{headOf(plan, period), units})
		}
	}
	return out, nil
}

// units are all for those who work for the township, and their own for a village.
func (b Fieldwork) units(c policy.Caller, plan *rounds.Plan, period rounds.Period) ([]RoundUnit, error) {
	stops, err := b.rounds.Stops(plan)
	if err != nil {
		return nil, err
	}
	done, err := b.rounds.DoneIn(plan, period)
	if err != nil {
		return nil, err
	}
	p, out := b.app.Node.Policy(), []RoundUnit{}
	tasks := slices.DeleteFunc(b.rounds.Tasks(plan, stops), func(t rounds.Task) bool { return !answersFor(p, c, t.Unit) })
	slices.SortStableFunc(tasks, func(x, y rounds.Task) int { return p.Compare(x.Unit, y.Unit) })
	for _, t := range tasks {
		if len(out) == 0 || out[len(out)-1].Code != t.Unit {
			out = append(out, RoundUnit{t.Unit, p.Name(t.Unit), b.app.Directory.UnitPhone(p, t.Unit), []string{}, []CheckIn{}})
		}
		u, own := &out[len(out)-1], done.By(t)
		if len(own) == 0 {
			u.Left = append(u.Left, t.Stop.Name)
		}
		for _, r := range slices.Concat(done.By(rounds.Task{Stop: t.Stop}), own) {
			in, err := b.checkIn(c, t, r)
			if err != nil {
				return nil, err
			}
			u.Done = append(u.Done, in)
		}
	}
	return out, nil
}

func answersFor(p *policy.Policy, c policy.Caller, unit string) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		own := rounds.VillageOf(p, g.Organisation)
		return own == "" || own == rounds.VillageOf(p, unit)
	})
}

func (b Fieldwork) checkIn(c policy.Caller, t rounds.Task, r *domain.Record) (CheckIn, error) {
	values, err := b.app.Records.Entry(r).Values("content", "found")
	found := strings.Fields(records.Text(values["found"]))
	out := CheckIn{ID: r.ID.String(), Stop: t.Stop.Name, At: r.Int("at"), Note: records.Text(values["content"]),
		Zero: len(found) == 0, Found: []Finding{}}
	if user := r.Author().User; !user.IsZero() {
		out.By = b.app.Directory.StaffName(user)
	} else {
		out.Unmet = strings.Count(out.Note, wire.Unmet)
	}
	if near, known := r.Open["near"].(bool); known {
		out.Near = &near
	}
	for _, text := range found {
		f, seen, failed := b.finding(c, text)
		if err = errors.Join(err, failed); seen {
			out.Found = append(out.Found, f)
		}
	}
	return out, err
}

func (b Fieldwork) finding(c policy.Caller, text string) (Finding, bool, error) {
	id, err := envelope.ParseRecordID(text)
	if err != nil {
		return Finding{}, false, err
	}
	v := b.app.Views.For(c)
	f, err := v.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return Finding{}, false, nil
	}
	if err != nil {
		return Finding{}, false, err
	}
	r, def := f.Record, f.Def
	out := Finding{text, v.Heading(def, r), v.StateTitle(def, r.State), status.IsOpen(def, r)}
	if f.Sight >= domain.SightText && !r.Erased {
		out.Title, err = v.Plain(def, r, domain.FieldTitle)
	}
	return out, err == nil, err
}

package duty

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

const (
	lastHour     = time.Hour
	longestNight = 31 * 24 * time.Hour
)

// Situation is one page for whoever takes over this minute.
func (b *Duty) Situation(ctx context.Context, c policy.Caller) (api.Situation, error) {
	v := b.viewer(c)
	out := api.Situation{AsOf: v.view.Now, Running: []api.RecordRow{}, Said: []api.Moment{}}
	var err error
	if out.Duty, err = b.Duty(c); err != nil {
		return out, err
	}
	responses := incident.For(v.app, v.view)
	now, err := responses.Situation()
	if err != nil {
		return out, err
	}
	if out.Summary, err = responses.Summary(now); err != nil {
		return out, err
	}
	if out.Running, err = v.view.Rows(now.Running); err != nil {
		return out, err
	}
	if out.Out, err = responses.Errands(now.Away); err != nil {
		return out, err
	}
	kinds := append(v.view.Policy.MatterKinds(), records.KindDutyLog, records.KindShift)
	said, err := v.timeline(ctx, saidIndex, kinds, v.view.Now-lastHour.Milliseconds(), v.view.Now+1)
	for _, m := range slices.Backward(said.Items) {
		if m.Text != "" {
			out.Said = append(out.Said, m)
		}
	}
	return out, err
}

// period is the last twelve hours where none is asked for.
func (v *viewer) period(from, to int64) (int64, int64) {
	if to <= from {
		from, to = v.view.Now-lastHour.Milliseconds()*12, v.view.Now+1
	}
	return max(from, to-longestNight.Milliseconds()), to
}

// timeline tells what happened between two times on the records of an index and on some others, as far as the reader may know of it.
func (v *viewer) timeline(ctx context.Context, index string, kinds []string, from, to int64, others ...string) (api.Timeline, error) {
	out := api.Timeline{From: from, To: to, Items: []api.Moment{}}
	told := map[string]bool{}
	tell := func(f lookup.Found) error {
		told[f.Record.ID.String()] = true
		moments, err := v.moments(f, from, to)
		out.Items = append(out.Items, moments...)
		return err
	}
	if err := v.eachListed(ctx, index, kinds, from, endOfDay(to), tell); err != nil {
		return out, err
	}
	if err := v.eachUntold(others, told, tell); err != nil {
		return out, err
	}
	slices.SortStableFunc(out.Items, func(a, b api.Moment) int {
		return cmp.Or(cmp.Compare(cmp.Or(a.HappenedAt, a.At), cmp.Or(b.HappenedAt, b.At)), cmp.Compare(a.At, b.At))
	})
	return out, nil
}

// untold are effects that tell nobody what happened.
var untold = []domain.Effect{domain.Restate, domain.Renumber, domain.Attach, domain.LinkTo, domain.CustomEntry}

func (v *viewer) moments(f lookup.Found, from, to int64) ([]api.Moment, error) {
	var out []api.Moment
	for _, e := range records.AllEntries(f.Record) {
		at := records.Happened(e)
		if at < from || at >= to || slices.Contains(untold, e.Effect) || v.view.PointsAtHidden(&e) {
			continue
		}
		m, err := v.moment(f, e)
		if err != nil {
			return nil, err
		}
		out = append(out, m)
	}
	opened, err := v.openings(f)
	return append(out, opened...), err
}

func (v *viewer) moment(f lookup.Found, e domain.Entry) (api.Moment, error) {
	said, err := v.view.Entry(f, e)
	if err != nil {
		return api.Moment{}, err
	}
	m := api.Moment{
		At:         e.At,
		HappenedAt: said.HappenedAt,
		Record:     f.Record.ID.String(),
		Kind:       f.Def.ID,
		Number:     f.Record.Number,
		Title:      said.Title,
		By:         said.Actor.Name,
		Office:     said.Actor.OrganisationName,
		Text:       records.NoteText(said),
		Grave:      isGrave(f.Record) || f.Def.ID == records.KindAlarm && f.Record.Int("level") == 1,
	}
	if said.For != "" {
		m.Title += v.view.Say("（代"+said.For+"记录）", " (recorded for "+said.For+")")
	}
	if to := v.toldBy(e); to != "" {
		m.Title += " → " + to
	}
	v.picture(&m, f, e)
	if f.Def.ID == records.KindAlarm {
		a, err := v.view.Alarm(f.Record)
		m.Matter, m.PlaceName = cmp.Or(a.Matter, a.Title), a.PlaceName
		if e.To != "raised" { // the step that raises it says so itself
			m.Title = v.view.Say("告警", "Alarm: ") + m.Title
		}
		m.Record = cmp.Or(a.Record, m.Record)
		return m, err
	}
	if !domain.Restricted(f.Def, f.Record) {
		m.PlaceName = v.view.Policy.Name(f.Record.Text(domain.FieldVillage))
	} else {
		m.Text = "" // the timeline is printed and handed round
	}
	m.Matter, err = v.view.CalledMatter(f)
	return m, err
}

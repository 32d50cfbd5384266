package wall

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

// cryTitle stands in place of a matter's type, which may be a street lamp.
func (v *viewer) cryTitle() string {
	return v.view.Say("可能有人遇险", "Possible danger to life")
}

// nameCries heads each running matter with a cry for help as such, and gives it the time of the cry. It reads no words.
func (v *wallView) nameCries(w *api.WallSnapshot, now incident.Situation) error {
	events := map[string][]*api.WallEvent{}
	for i, e := range w.Live {
		events[e.ID] = append(events[e.ID], &w.Live[i])
	}
	if w.Incident != nil {
		events[w.Incident.ID] = append(events[w.Incident.ID], &w.Incident.WallEvent)
	}
	for _, f := range now.Running {
		id := f.Record.ID.String()
		band := slices.IndexFunc(w.Running, func(r api.WallRunning) bool { return r.ID == id })
		if band < 0 && events[id] == nil || f.Def.ID == records.KindIncident && !now.Cried(f.Record.ID) {
			continue
		}
		at, err := incident.For(v.app, v.view).CriedAt(now, f.Record)
		if err != nil {
			return err
		}
		if at == 0 {
			continue
		}
		for _, e := range events[id] {
			e.Cry, e.TypeText, e.At = true, v.cryTitle(), at
		}
		if band >= 0 {
			w.Running[band].Cry, w.Running[band].Title, w.Running[band].At = true, v.cryTitle(), at
		}
	}
	slices.SortStableFunc(w.Live, func(x, y api.WallEvent) int { return cmp.Compare(y.At, x.At) })
	return nil
}

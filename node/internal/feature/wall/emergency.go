package wall

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
)

// wallEmergencies counts and lists what runs, with or without an alarm, and shows one of it
// whole: the matter of the first emergency that rings, or else the newest response,
// or else what was acknowledged.
func (v *wallView) wallEmergencies(w *api.WallSnapshot, alarms []*domain.Record) error {
	now, err := incident.For(v.app, v.view).SituationOf(v.of, v.sight)
	if err != nil {
		return err
	}
	summary, err := incident.For(v.app, v.view).Summary(now)
	if err != nil {
		return err
	}
	w.Situation = &summary
	responses := now.Responses()
	for _, f := range now.Running {
		switch {
		case len(w.Running) >= WallRows && (f.Def.ID != records.KindIncident || f.Record != responses[0].Record):
		case f.Def.ID == records.KindIncident: // The newest has a row however many cries come before it.
			w.Running = append(w.Running, v.runningResponse(f))
		case responseTo(responses, f.Record.ID) == nil || now.Cried(f.Record.ID):
			w.Running = append(w.Running, v.runningEvent(f.Def, f.Record))
		}
	}
	if w.Incident, err = v.foremost(now, alarms); err != nil {
		return err
	}
	return v.nameCries(w, now)
}

// foremost returns the emergency that is shown whole, or nil.
func (v *wallView) foremost(now incident.Situation, alarms []*domain.Record) (*api.WallIncident, error) {
	responses := now.Responses()
	for _, alarm := range alarms {
		if alarm.Int("level") != 1 || alarm.State != "raised" && len(responses) > 0 {
			continue
		}
		r, def, err := v.sourceOf(alarm)
		if err != nil {
			return nil, err
		}
		if r != nil && (status.IsOpen(def, r) || now.Cried(r.ID)) {
			return v.incidentOf(def, r, responseTo(responses, r.ID))
		}
	}
	if len(responses) == 0 {
		return nil, nil
	}
	return v.incidentOf(responses[0].Def, responses[0].Record, &responses[0])
}

// sight is the incident.Sight of a wall.
func (v *wallView) sight(r *domain.Record) (lookup.Found, bool, error) {
	def, shown, err := v.shownOnWall(r)
	return lookup.WithoutSight(def, r), shown, err
}

// responseTo is the response that a matter led to, or is itself.
func responseTo(responses []lookup.Found, matter envelope.RecordID) *lookup.Found {
	at := slices.IndexFunc(responses, func(f lookup.Found) bool {
		return f.Record.ID == matter || slices.ContainsFunc(f.Record.Links, func(l domain.Link) bool { return l.Record == matter })
	})
	if at < 0 {
		return nil
	}
	return &responses[at]
}

func (v *wallView) runningResponse(f lookup.Found) api.WallRunning {
	r := f.Record
	out := v.running(r)
	out.Response, out.Leader = true, v.named(incident.For(v.app, v.view).Commander(r))
	out.Title = v.planOf(f)
	if domain.IsResponse(f.Def) {
		counted := incident.For(v.app, v.view).CountsByOffice(f.Def, r)
		out.Counts = &counted
	}
	var tasks api.TaskCount
	incident.For(v.app, v.view).CountTasks(r, &tasks)
	out.Tasks, out.Done, out.Late = tasks.All, tasks.Done, tasks.Late
	return out
}

func (v *wallView) planOf(f lookup.Found) string {
	return v.view.FieldText(f.Def, "plan", f.Record.Text("plan")) + " · " + v.view.FieldText(f.Def, "level", f.Record.Text("level"))
}

func (v *wallView) runningEvent(def *domain.Definition, r *domain.Record) api.WallRunning {
	out := v.running(r)
	out.Title = cmp.Or(v.view.FieldText(def, def.Search.Type, r.Text(def.Search.Type)), def.Title.In(v.view.Lang))
	out.Leader = v.view.Policy.Name(r.Holder)
	return out
}

func (v *wallView) running(r *domain.Record) api.WallRunning {
	out := api.WallRunning{ID: r.ID.String(), At: r.CreatedAt, Place: r.Text(domain.FieldVillage)}
	if village := r.Text(domain.FieldVillage); village != "" {
		out.VillageName = v.view.Policy.Name(village)
	}
	if r.Custodian != v.of {
		out.HouseName, out.Place = v.view.Policy.Name(r.Custodian), r.Custodian
	}
	return out
}

func (v *wallView) incidentOf(def *domain.Definition, r *domain.Record, response *lookup.Found) (*api.WallIncident, error) {
	out := &api.WallIncident{WallEvent: v.wallEvent(def, r), HolderName: v.view.HolderName(def, r), Steps: []api.WallIncidentStep{},
		Units: []api.WallTask{}, People: []api.PeopleCount{}}
	for _, e := range slices.Backward(r.Steps) {
		if step, ok := def.Step(e.Step); ok && len(out.Steps) < WallRows && marks.Of(e) == "" {
			out.Steps = append(
				out.Steps,
				api.WallIncidentStep{At: e.At, Title: step.Title.In(v.view.Lang), Office: v.view.Policy.Name(e.Actor.Organisation)},
			)
		}
	}
	if err := errors.Join(v.addScene(out, r), v.addTurnout(out, r)); err != nil || response == nil {
		return out, err
	}
	of := response.Record
	out.Response, out.Leader = v.planOf(*response), v.named(incident.For(v.app, v.view).Commander(of))
	if domain.IsResponse(response.Def) {
		counted := incident.For(v.app, v.view).CountsByOffice(response.Def, of)
		out.People, out.CountedAt = counted.People, counted.At
	}
	there, err := incident.Of(v.app).StillThere(of, incident.Latest)
	if err != nil {
		return nil, err
	}
	out.Households = there.In(v.view.Lang)
	for _, t := range domain.ResponseTasks(of) {
		out.Tasks++
		if t.Done > 0 {
			out.Done++
		}
		task, err := v.wallTask(of, t)
		if err != nil {
			return nil, err
		}
		out.Units = append(out.Units, task)
	}
	slices.SortStableFunc(out.Units, func(a, b api.WallTask) int {
		return cmp.Or(cmp.Compare(min(a.DoneAt, 1), min(b.DoneAt, 1)),
			cmp.Compare(cmp.Or(a.DueAt, incident.Latest), cmp.Or(b.DueAt, incident.Latest)))
	})
	out.Units = out.Units[:min(len(out.Units), WallRows)]
	return out, nil
}

// addTurnout counts those who were called out to a matter or its response.
func (v *wallView) addTurnout(out *api.WallIncident, r *domain.Record) error {
	roll, err := incident.Of(v.app).RollOf(r)
	if err != nil {
		return err
	}
	if counted := api.Turnout(roll.Turnout()); counted != (api.Turnout{}) {
		out.Turnout = &counted
	}
	return nil
}

func (v *wallView) wallTask(of *domain.Record, t domain.ResponseTask) (api.WallTask, error) {
	p := incident.For(v.app, v.view).Progress(of, t)
	out := api.WallTask{Name: v.unitNames(t.Units), Stage: p.Stage, DueAt: t.Due, DoneAt: t.Done,
		SignedAt: p.SignedAt, DepartedAt: p.DepartedAt, ArrivedAt: p.ArrivedAt}
	if len(p.Unsigned) < len(t.Units) {
		out.Unsigned = v.unitNames(p.Unsigned)
	}
	if p.DepartedAt > 0 {
		out.From = rounds.VillageOf(v.view.Policy, t.Units[0])
	}
	words, err := v.words(of, taskPath(t))
	out.Task = words.String()
	return out, err
}

func (v *wallView) unitNames(codes []string) string {
	names := make([]string, len(codes))
	for i, code := range codes {
		names[i] = v.view.Policy.Name(code)
	}
	return strings.Join(names, "、")
}

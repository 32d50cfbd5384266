package incident

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const recently = 12 * time.Hour // that a unit counts as out with an urgent matter

// Away is a unit that is out with a matter, or for its task of a response.
type Away struct {
	lookup.Found
	unit string
	task *domain.ResponseTask
}

// setOut lists the units that are on their way to an open task of a response, or
// there.
func (v *Viewer) setOut(f lookup.Found) (out []Away) {
	if !domain.IsResponse(f.Def) || !status.IsOpen(f.Def, f.Record) {
		return nil
	}
	for _, t := range domain.ResponseTasks(f.Record) {
		for _, unit := range t.Units {
			if said := v.TaskUnit(f.Record, t, unit); t.Done == 0 && said.DepartedAt+said.ArrivedAt > 0 {
				out = append(out, Away{Found: f, unit: unit, task: &t})
			}
		}
	}
	return out
}

// isOut reports whether a unit was sent with a matter and has it still: with an
// emergency, or since a short while with an urgent one.
func (v *Viewer) isOut(f lookup.Found) bool {
	sent := view.SentOut(f.Def, f.Record)
	if sent == nil || sent.Target != f.Record.Holder || f.Record.Holder == f.Record.Custodian {
		return false
	}
	return records.IsEmergency(f.Record) || f.Record.Text("urgency") == "urgent" && v.view.Now-sent.At < recently.Milliseconds()
}

// mostUnderway are named in a line; of the others their number.
const mostUnderway = 2

// underway says in a few words who is out over an emergency or for a response, and
// how far they have got: 应急管理站 08:33 出发.
func (v *Viewer) underway(f lookup.Found) (string, error) {
	if v.view.Caller.Away || f.Sight < domain.SightText || !status.Runs(f.Def, f.Record) {
		return "", nil
	}
	var said []string
	if v.isOut(f) {
		d, err := v.view.Dispatch(f.Def, f.Record)
		if err != nil {
			return "", err
		}
		unit := v.view.Responder(f.Def, f.Record)
		said = append(said, v.gotTo(unit, api.Errand{SentAt: d.SentAt, SignedAt: d.SignedAt, ArrivedAt: d.ArrivedAt}))
	}
	for _, a := range v.setOut(f) {
		u := v.TaskUnit(f.Record, *a.task, a.unit)
		if words := v.gotTo(a.unit, api.Errand{DepartedAt: u.DepartedAt, ArrivedAt: u.ArrivedAt}); !slices.Contains(said, words) {
			said = append(said, words)
		}
	}
	if n := len(said) - mostUnderway; n > 0 {
		said = append(said[:mostUnderway], v.view.Say(fmt.Sprintf("另有 %d 个单位", n), fmt.Sprintf("%d more", n)))
	}
	return strings.Join(said, v.view.Say("，", ", ")), nil
}

// gotTo names the last of the stages that a unit has reached.
func (v *Viewer) gotTo(unit string, e api.Errand) string {
	at, word := e.SentAt, v.view.Say("派出", "sent")
	for _, stage := range []struct {
		at     int64
		zh, en string
	}{{e.SignedAt, "签收", "signed"}, {e.DepartedAt, "出发", "set out"}, {e.ArrivedAt, "到场", "on site"}} {
		if stage.at > 0 {
			at, word = stage.at, v.view.Say(stage.zh, stage.en)
		}
	}
	name, hour := v.view.Policy.Name(unit), time.UnixMilli(at).In(records.Local).Format("15:04")
	return v.view.Say(name+" "+hour+" "+word, name+": "+word+" at "+hour)
}

func (v *Viewer) Errands(away []Away) ([]api.Errand, error) {
	out := make([]api.Errand, 0, len(away))
	for _, a := range away {
		f := a.Found
		row, err := v.view.Row(f)
		if err != nil {
			return nil, err
		}
		e := api.Errand{Row: row, Unit: v.view.Policy.Name(a.unit), Contacts: v.view.Contacts(a.unit)}
		if a.task != nil {
			if err := v.taskErrand(&e, a); err != nil {
				return nil, err
			}
			out = append(out, e)
			continue
		}
		d, err := v.view.Dispatch(f.Def, f.Record)
		if err != nil {
			return nil, err
		}
		e.Unit, e.Contacts = d.To, v.view.Contacts(policy.Holder(v.view.Policy, f.Def, f.Record))
		if d.SignedAt > 0 {
			e.Unit = policy.MarkedName(v.view.Policy, v.view.Responder(f.Def, f.Record)).In(v.view.Lang)
		}
		if e.SentAt, e.SignedAt, e.ArrivedAt = d.SentAt, d.SignedAt, d.ArrivedAt; !domain.Restricted(f.Def, f.Record) {
			if e.Scene, err = v.view.Scene(f); err != nil {
				return nil, err
			}
		}
		out = append(out, e)
	}
	return out, nil
}

// taskErrand says how far a unit has got with its task, and where that is.
func (v *Viewer) taskErrand(e *api.Errand, a Away) error {
	said := v.TaskUnit(a.Record, *a.task, a.unit)
	e.Unit = said.Name
	e.SentAt, e.SignedAt, e.DepartedAt, e.ArrivedAt = domain.AskedSince(a.Record, *a.task), said.SignedAt, said.DepartedAt, said.ArrivedAt
	if a.Sight < domain.SightText {
		return nil
	}
	text := textsOf{v: v, f: a.Found}
	e.Task = text.at(fmt.Sprintf("tasks/%d/task", a.task.N))
	if place := strings.TrimSpace(v.view.Policy.Name(a.Record.Text(domain.FieldVillage)) + " " + text.at("place")); place != "" {
		e.Scene = &api.Scene{Place: place}
	}
	return text.err
}

// TaskScene is that of the emergency from which a response began, for the units
// that have an open task in it: they are sent there as much.
func (v *Viewer) TaskScene(response lookup.Found) (*api.Scene, error) {
	r := response.Record
	if v.view.Caller.Away || r.Custodian != v.app.Node.Organisation() || !status.IsOpen(response.Def, r) || !v.hasTask(r) {
		return nil, nil
	}
	for _, l := range r.Links {
		f, err := v.view.Found(l.Record)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if f.Record.Custodian != r.Custodian || !records.IsEmergency(f.Record) || !status.IsOpen(f.Def, f.Record) ||
			domain.Restricted(f.Def, f.Record) {
			continue
		}
		responder := *v.view
		responder.Caller.Responds = true
		if s, err := responder.SceneOf(f); s != nil || err != nil {
			return s, err
		}
	}
	return nil, nil
}

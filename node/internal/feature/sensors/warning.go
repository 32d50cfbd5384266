package sensors

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/incident"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// SensorState stands beside an entry, and beside an event of its device.
type SensorState struct {
	ID         string   `json:"id"`
	Title      string   `json:"title"`
	HeardAt    int64    `json:"heard_at"` // 0: not since the box began
	Reading    string   `json:"reading,omitempty"`
	MeasuredAt int64    `json:"measured_at,omitempty"` // of the reading
	Sums       []string `json:"sums,omitempty"`        // the rain of its other periods
	Fault      string   `json:"fault,omitempty"`       // its last reading, if that was implausible
	Warning    string   `json:"warning,omitempty"`     // level of the event
	Plan       string   `json:"plan,omitempty"`
	PlanTitle  string   `json:"plan_title,omitempty"`
	Notice     string   `json:"notice,omitempty"` // the warning of this level, once it is drafted
	Curve      *Curve   `json:"curve,omitempty"`  // none for an official warning
}

// about finds the record that the query names, and its sensor. The event of an official warning has none.
func (b *Sensors) about(c *route.Call) (*domain.Record, *sensor, error) {
	id, err := envelope.ParseRecordID(c.Query("record"))
	if err != nil {
		return nil, nil, errs.ErrNotFound
	}
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Caller.Subject, id)
	if err != nil {
		return nil, nil, err
	}
	for _, l := range r.Links {
		if l.Relation == relationSource && r.Definition.ID == records.KindEvent {
			id = l.Record
		}
	}
	all, err := b.of(r.Custodian)
	for _, s := range all {
		if s.ID == id && domain.SightOf(p, c.Caller.Subject, def, r) >= domain.SightText {
			return r, s, nil
		}
	}
	plan, unread := b.warningPlan(r)
	if plan != "" && domain.SightOf(p, c.Caller.Subject, def, r) >= domain.SightText {
		return r, nil, nil
	}
	return nil, nil, cmp.Or(err, unread, errs.ErrNotFound)
}

func noticeID(r *domain.Record) envelope.RecordID {
	return integration.ID("warning", r.ID.String(), r.Text("warning"))
}

func (b *Sensors) show(c *route.Call, _ route.None) (SensorState, error) {
	r, s, err := b.about(c)
	if err != nil {
		return SensorState{}, err
	}
	out, plan := SensorState{ID: r.ID.String(), Title: b.app.Views.For(c.Caller).Say("气象预警", "Weather warning"), HeardAt: r.CreatedAt}, ""
	if s == nil {
		plan, err = b.warningPlan(r)
	} else {
		s.Lock()
		out, err = b.stateOf(s)
		s.Unlock()
		plan = s.Text("proposes")
	}
	if err != nil || r.Definition.ID == kindSensor || b.integrations.Done(r) {
		return out, err
	}
	if out.Warning, out.Plan = r.Text("warning"), plan; out.Plan != "" {
		out.PlanTitle = b.app.Views.For(c.Caller).Label(incident.TablePlans, out.Plan)
	}
	notice, err := b.integrations.Find(noticeID(r))
	if notice != nil {
		out.Notice = notice.ID.String()
	}
	return out, err
}

// warn has what the law wants of a warning: kind, level, since when, where, what to do, by whom.
func (b *Sensors) warn(c *route.Call, _ route.None) (out api.Drafted, err error) {
	r, s, err := b.about(c)
	if err != nil {
		return out, err
	}
	level, _ := strconv.Atoi(r.Text("warning"))
	if level < 1 || level >= len(colourWords) {
		return out, errs.Wrong("", "no_warning", "这件事没有预警等级", "This matter has no level of warning.")
	}
	out.Record = noticeID(r).String()
	if stands, err := b.integrations.Find(noticeID(r)); stands != nil || err != nil {
		return out, err
	}
	title, text, err := b.warningWords(r, s, level)
	if err != nil {
		return out, err
	}
	fields := map[string]any{"title": title, "content": text, "class": "warning", "stage": "warning", "urgency": urgencies[level]}
	about := map[string]any{domain.InRecord: r.ID.String(), domain.InRelation: records.RelationWarning}
	c.Caller.Key = ""
	_, err = b.app.Commands.CreateWith(c.Context, c.Caller, noticeID(r), "notice", "announce", matter.Input{Fields: fields}, about)
	return out, err
}

// warningWords repeats an official warning in its own words, and composes that of a sensor.
func (b *Sensors) warningWords(r *domain.Record, s *sensor, level int) (title, text string, err error) {
	if s == nil {
		values, err := b.app.Records.Carry(r, b.notices).Values(domain.FieldTitle, "content")
		return records.Text(values[domain.FieldTitle]), records.Text(values["content"]), err
	}
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	def, _ := v.Policy.Definition(s.Definition)
	village, what := v.Policy.Name(s.Text(domain.FieldVillage)), v.FieldLabel(def, "type", s.Text("type"))+colourWords[level]+"预警"
	text = fmt.Sprintf("%s 起，%s%s。可能影响%s及周边。\n%s\n%s发布", b.integrations.Now().Format("1月2日 15:04"), village, what, village,
		cmp.Or(s.text("advice"), "请远离危险区域，听从村干部和工作人员的安排。"), v.Policy.Name(r.Custodian))
	return village + what, text, nil
}

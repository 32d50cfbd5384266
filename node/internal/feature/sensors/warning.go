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
	ID        string `json:"id"`
	Title     string `json:"title"`
	HeardAt   int64  `json:"heard_at"` // 0: not since the box began
	Reading   string `json:"reading,omitempty"`
	Warning   string `json:"warning,omitempty"` // level of the event
	Plan      string `json:"plan,omitempty"`
	PlanTitle string `json:"plan_title,omitempty"`
	Notice    string `json:"notice,omitempty"` // the warning of this level, once it is drafted
}

// about finds the record that the query names, and its sensor.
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
	return nil, nil, cmp.Or(err, errs.ErrNotFound)
}

func noticeID(r *domain.Record) envelope.RecordID {
	return integration.ID("warning", r.ID.String(), r.Text("warning"))
}

func (b *Sensors) show(c *route.Call, _ route.None) (SensorState, error) {
	r, s, err := b.about(c)
	if err != nil {
		return SensorState{}, err
	}
	s.Lock()
	defer s.Unlock()
	out := SensorState{ID: s.ID.String(), Title: s.text("title"), HeardAt: max(s.heard.UnixMilli(), 0)}
	if s.value != nil {
		out.Reading = s.reading(*s.value)
	}
	if r.ID == s.ID || b.integrations.Done(r) {
		return out, nil
	}
	if out.Warning, out.Plan = r.Text("warning"), s.Text("proposes"); out.Plan != "" {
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
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	def, _ := v.Policy.Definition(s.Definition)
	village, what := v.Policy.Name(s.Text(domain.FieldVillage)), v.FieldLabel(def, "type", s.Text("type"))+colourWords[level]+"预警"
	text := fmt.Sprintf("%s 起，%s%s。可能影响%s及周边。\n%s\n%s发布", b.integrations.Now().Format("1月2日 15:04"), village, what, village,
		cmp.Or(s.text("advice"), "请远离危险区域，听从村干部和工作人员的安排。"), v.Policy.Name(r.Custodian))
	fields := map[string]any{"title": village + what, "content": text, "class": "warning", "stage": "warning", "urgency": urgencies[level]}
	about := map[string]any{domain.InRecord: r.ID.String(), domain.InRelation: records.RelationWarning}
	c.Caller.Key = ""
	_, err = b.app.Commands.CreateWith(c.Context, c.Caller, noticeID(r), "notice", "announce", matter.Input{Fields: fields}, about)
	return out, err
}

package sensors

import (
	"cmp"
	"math"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// SensorState stands beside an entry, and beside an event of its device.
type SensorState struct {
	ID         string       `json:"id"`
	Title      string       `json:"title"`
	HeardAt    int64        `json:"heard_at"` // 0: not since the box began
	Reading    string       `json:"reading,omitempty"`
	MeasuredAt int64        `json:"measured_at,omitempty"` // of the reading
	Sums       []string     `json:"sums,omitempty"`        // the rain of its other periods
	Fault      string       `json:"fault,omitempty"`       // its last reading, if that was implausible
	Untested   bool         `json:"untested,omitempty"`    // a detector whose alarm field was never seen
	Unmeasured bool         `json:"unmeasured,omitempty"`  // its messages arrive, but hold no measurement
	Warning    string       `json:"warning,omitempty"`     // the level that is in force
	Plan       string       `json:"plan,omitempty"`
	PlanTitle  string       `json:"plan_title,omitempty"`
	Response   string       `json:"response,omitempty"` // one that runs under that plan already
	Notice     string       `json:"notice,omitempty"`   // the public warning with the current words, once it is drafted
	Current    *api.Warning `json:"current,omitempty"`  // the state of the event's warning
	Curve      *Curve       `json:"curve,omitempty"`    // none for an official warning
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
	if r.Definition.ID == kindSensor && !b.isListed(id) { // Its page opens as soon as it is saved.
		if err := b.catchUp(c.Context); err != nil {
			return nil, nil, err
		}
	}
	all, err := b.of(r.Custodian)
	for _, s := range all {
		if s.ID == id && lookup.See(p, c.Caller.Subject, def, r).Sight >= domain.SightText {
			return r, s, nil
		}
	}
	known, _, unread := b.storms.knownEvent(r)
	if known.Event != "" && lookup.See(p, c.Caller.Subject, def, r).Sight >= domain.SightText {
		return r, nil, nil
	}
	return nil, nil, cmp.Or(err, unread, errs.ErrNotFound)
}

// noticeID names the public warning that is drafted from the current words.
func noticeID(w *api.Warning) envelope.RecordID {
	return integration.ID("warning", w.ID, w.Colour, strconv.FormatInt(w.At, 10), w.Title)
}

func (b *Sensors) show(c *route.Call, _ route.None) (SensorState, error) {
	r, s, err := b.about(c)
	if err != nil {
		return SensorState{}, err
	}
	v := b.app.Views.For(c.Caller)
	out, plan := SensorState{ID: r.ID.String(), Title: v.Say("预警", "Warning"), HeardAt: r.CreatedAt}, ""
	if s != nil {
		err = s.locked(func() (err error) {
			out, err = b.stateOf(s)
			return err
		})
		plan = s.Text("proposes")
	}
	if err != nil || r.Definition.ID == kindSensor {
		return out, err
	}
	if out.Current, err = b.storms.ofEvent(r); err != nil {
		return out, err
	}
	inForce := out.Current != nil && out.Current.Colour != ""
	if s == nil && out.Current != nil {
		out.HeardAt, plan = max(out.HeardAt, out.Current.At), out.Current.Plan
	}
	if plan != "" && (inForce || !b.integrations.Done(r)) {
		out.Plan, out.PlanTitle = plan, v.Label(incident.TablePlans, plan)
		if out.Response, err = b.responseUnder(r.Custodian, plan); err != nil {
			return out, err
		}
	}
	if !inForce {
		return out, nil
	}
	out.Warning = levelCode(levelOfColour(out.Current.Colour))
	notice, err := b.integrations.Find(noticeID(out.Current))
	if notice != nil {
		out.Notice = notice.ID.String()
	}
	return out, err
}

// responseUnder returns a tenant's running response under a plan, or "". A second one would call and count everybody twice.
func (b *Sensors) responseUnder(tenant, plan string) (id string, err error) {
	err = b.app.Records.Each(records.KeyOf("ko", records.KindIncident), 0, math.MaxInt64, func(r *domain.Record) error {
		if r.Custodian == tenant && r.State == "active" && r.Text("plan") == plan {
			id = r.ID.String()
		}
		return nil
	})
	return id, err
}

// warn drafts the public notice of a warning in force. Once a second person has approved it, the portal follows the warning.
func (b *Sensors) warn(c *route.Call, _ route.None) (out api.Drafted, err error) {
	r, _, err := b.about(c)
	if err != nil {
		return out, err
	}
	w, err := b.storms.ofEvent(r)
	if w == nil || w.Colour == "" {
		return out, cmp.Or(err, error(errs.Wrong("", "no_warning", "这件事现在没有生效的预警", "No warning is in force for this matter.")))
	}
	out.Record = noticeID(w).String()
	if stands, err := b.integrations.Find(noticeID(w)); stands != nil || err != nil {
		return out, err
	}
	fields := map[string]any{"title": w.Title, "content": w.Text, "class": "warning", "stage": "warning",
		"urgency": "urgent"} // As an emergency it would stand beside its event among the work in progress.
	about := map[string]any{domain.InRecord: r.ID.String(), domain.InRelation: records.RelationWarning}
	c.Caller.Key = ""
	_, err = b.app.Commands.CreateWith(c.Context, c.Caller, noticeID(w), "notice", "announce", matter.Input{Fields: fields}, about)
	return out, err
}

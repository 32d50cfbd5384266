package sensors

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// WarningOutcome says what came of an official warning.
type WarningOutcome struct {
	Outcome string `json:"outcome" enum:"new,graver,noted,known,test,elsewhere,expired,unknown"`
	ID      string `json:"id,omitempty"` // of the event
	Number  string `json:"number,omitempty"`
}

// knownWarning is the stored fact that a CAP message belongs to an event. Under the event's own ID, it holds the plan.
type knownWarning struct {
	Event string `json:"event"`
	Plan  string `json:"plan,omitempty"`
}

func messageKey(sender, identifier string) string {
	return integration.ID("cap", sender, identifier).String()
}

// takeAlert makes an event of a warning. Updates and the cancellation go to that event, which only people end.
func (b *Sensors) takeAlert(c integration.Call, file []byte) (out WarningOutcome, err error) {
	a, err := parseAlert(file)
	if err != nil {
		return out, errors.Join(err, b.integrations.RingRefused(c.Context, c.System))
	}
	if a.Status != "actual" {
		return WarningOutcome{Outcome: "test"}, nil
	}
	b.alerting.Lock()
	defer b.alerting.Unlock()
	tenant, key := c.System.Tenant, messageKey(a.Sender, a.Identifier)
	if r, err := b.eventOfMessage(tenant, key); r != nil || err != nil {
		return outcomeOf("known", r), err
	}
	r, err := b.referredEvent(tenant, a)
	if err != nil {
		return out, err
	}
	info, skipped := a.infoFor(tenant, b.integrations.Now())
	box := b.app.Commands.SystemCaller(tenant)
	switch {
	case a.Type == "cancel" && r == nil:
		return WarningOutcome{Outcome: "unknown"}, nil
	case a.Type == "cancel":
		out, err = outcomeOf("noted", r), b.note(c.Context, box, r, key, "预警已解除。"+cmp.Or(info.Description, a.Note))
	case skipped != "":
		return WarningOutcome{Outcome: skipped}, nil
	case r == nil || b.integrations.Done(r) && info.graverThan(r):
		r, err = b.reportWarning(c.Context, box, integration.ID("cap", tenant, key), a, info)
		out = outcomeOf("new", r)
	case info.graverThan(r):
		level := info.level()
		rise := intake.Escalation{Urgency: urgencies[level], Warning: strconv.Itoa(level), Note: integration.Plain(info.text(), 1000)}
		out, err = outcomeOf("graver", r), b.app.Intake.Escalate(c.Context, box, r, rise)
	default:
		out, err = outcomeOf("noted", r), b.note(c.Context, box, r, key, "预警更新："+info.title()+"\n"+info.text())
	}
	if err != nil {
		return out, err
	}
	return out, b.warnings.Put(c.Context, tenant, key, knownWarning{Event: r.ID.String()})
}

func (i alertInfo) graverThan(r *domain.Record) bool {
	return i.level() != 0 && strconv.Itoa(i.level()) < cmp.Or(r.Text("warning"), "9")
}

func outcomeOf(outcome string, r *domain.Record) WarningOutcome {
	if r == nil {
		return WarningOutcome{}
	}
	return WarningOutcome{outcome, r.ID.String(), r.Number}
}

func (b *Sensors) eventOfMessage(tenant, key string) (*domain.Record, error) {
	var known knownWarning
	if found, err := b.warnings.Get(tenant, key, &known); !found {
		return nil, err
	}
	id, err := envelope.ParseRecordID(known.Event)
	if err != nil {
		return nil, err
	}
	r, err := b.integrations.Find(id)
	if r == nil {
		return nil, err
	}
	return b.integrations.Leading(r)
}

// referredEvent returns the event of the last earlier message that a message refers to and the box knows, or nil.
func (b *Sensors) referredEvent(tenant string, a alert) (*domain.Record, error) {
	for _, reference := range slices.Backward(strings.Fields(a.References)) {
		sender, identifier := a.Sender, reference // Some senders give the identifier alone.
		if parts := strings.Split(reference, ","); len(parts) > 1 {
			sender, identifier = parts[0], parts[1]
		}
		if r, err := b.eventOfMessage(tenant, messageKey(sender, identifier)); r != nil || err != nil {
			return r, err
		}
	}
	return nil, nil
}

func (b *Sensors) note(ctx context.Context, box policy.Caller, r *domain.Record, key, text string) error {
	box.Key = "cap/" + r.ID.String() + "/" + key
	r, err := b.app.Commands.Step(ctx, box, r.ID, integration.StepSignal, "", matter.Input{Note: integration.Plain(text, matter.MaxNote)})
	if err != nil || b.integrations.Done(r) {
		return err
	}
	return b.app.Commands.RaiseAlarm(ctx,
		matter.Alarm{Reason: "outer_added", Level: 3, Record: r.ID, Clock: key, For: b.app.Node.Policy().TenantOfCaller(box)})
}

// reportWarning enters the event, unless a try that was cut off has done so. One of unknown level is urgent.
func (b *Sensors) reportWarning(
	ctx context.Context, box policy.Caller, id envelope.RecordID, a alert, i alertInfo,
) (*domain.Record, error) {
	tenant := b.app.Node.Policy().TenantOfCaller(box)
	fields := map[string]any{"title": i.title(), "type": "07", "line": "hazard", "source": records.SourceSensor, "scale": "01",
		"content": i.text(), "urgency": cmp.Or(urgencies[i.level()], "urgent"), "external_number": integration.Plain(a.Identifier, 60)}
	if i.level() != 0 {
		fields["warning"] = strconv.Itoa(i.level())
	}
	if err := b.warnings.Put(ctx, tenant, id.String(), knownWarning{id.String(), planFor(i.Event + " " + i.title())}); err != nil {
		return nil, err
	}
	r, err := b.integrations.Find(id)
	if r == nil && err == nil {
		r, err = b.app.Intake.TakeIn(ctx, box, intake.Report{ID: id, Kind: records.KindEvent, Step: integration.StepTakeIn, Fields: fields})
	}
	if err != nil || records.IsEmergency(r) { // An emergency rings by itself.
		return r, err
	}
	return r, b.app.Commands.RaiseAlarm(ctx, matter.Alarm{Reason: "weather", Level: 2, Record: id, For: tenant})
}

// warningPlan returns the plan that an official warning proposes, or "" if the event is none.
func (b *Sensors) warningPlan(r *domain.Record) (string, error) {
	var known knownWarning
	_, err := b.warnings.Get(r.Custodian, r.ID.String(), &known)
	return known.Plan, err
}

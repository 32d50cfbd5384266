package responses

import (
	"errors"
	"maps"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// takeUpEvent drafts what follows when a response is linked to the event that it began with: the
// event is accepted and linked back, and the response gets the facts that nobody typed again.
func (b *Responses) takeUpEvent(c policy.Caller, d *matter.Draft, response *domain.Record) ([]*matter.Draft, error) {
	if response == nil || !domain.IsResponse(d.Def) || d.Step.Effect != domain.LinkTo || d.Values.Open[domain.InRelation] != "follows" {
		return nil, nil
	}
	id, err := envelope.ParseRecordID(records.Text(d.Values.Open[domain.InRecord]))
	if err != nil {
		return nil, nil // the link itself is refused
	}
	p := b.app.Node.Policy()
	event, def, err := b.app.Records.Visible(p, c.Subject, id)
	if errors.Is(err, errs.ErrNotFound) || err == nil && (def.ID != records.KindEvent || !status.IsOpen(def, event)) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	drafts, err := b.carryFacts(c, d.Def, response, def, event)
	for _, name := range []string{"link", "accept"} {
		step, known := def.Step(name)
		if err != nil || !known || !b.app.Views.For(c).Offers(def, step, event) || !b.app.Views.For(c).Possible(def, step, event) {
			continue
		}
		var next *matter.Draft
		if next, err = b.app.Commands.DraftStep(c, id, name, "", matter.Input{}); err != nil {
			break
		}
		if drafts = append(drafts, next); name == "link" {
			next.Open = records.ResponseLink(response.ID)
		}
	}
	return drafts, err
}

// carryFacts drafts the values of an event that its response lacks. Every unit reads a response,
// so it gets no text of a restricted event.
func (b *Responses) carryFacts(
	c policy.Caller, responseDef *domain.Definition, response *domain.Record, def *domain.Definition, event *domain.Record,
) ([]*matter.Draft, error) {
	v := b.app.Views.For(c)
	if domain.Restricted(def, event) || !b.app.Node.HoldsSeat(response.Custodian) || v.See(def, event).Sight < domain.SightTeam {
		return nil, nil
	}
	fields, err := b.app.Records.Carry(event, b.responses).Values("content", "place", domain.FieldVillage, "occurred_at")
	if err != nil {
		return nil, err
	}
	if text := records.Text(fields["content"]); text != "" && protection.IsReport(event) {
		redact := b.app.Records.Protection.WithoutReporter
		if !event.Has("place") && !response.Has("place") {
			redact = b.app.Records.Protection.RedactButPlace
		}
		if fields["content"], err = redact(event, text); err != nil {
			return nil, err
		}
	}
	if fields["occurred_at"] == nil {
		fields["occurred_at"] = event.CreatedAt
	}
	v.Lang = "zh" // it is read out to the county
	fields["source"] = strings.TrimSpace(v.FieldText(def, "source", event.Text("source")) + " " + event.Number)
	maps.DeleteFunc(fields, func(path string, value any) bool {
		_, known := responseDef.FieldAt(path)
		return !known || response.Has(path) || value == ""
	})
	if len(fields) == 0 {
		return nil, nil
	}
	d, err := b.app.Commands.DraftStep(b.app.Commands.SystemCaller(response.Custodian), response.ID, records.StepRestate, "",
		matter.Input{Fields: fields})
	if err != nil {
		return nil, err
	}
	d.Open = marks.FactsCarried.Values()
	return []*matter.Draft{d}, nil
}

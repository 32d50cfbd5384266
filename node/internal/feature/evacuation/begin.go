package evacuation

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/household"
	"github.com/fengqiao/fengqiao/node/internal/incident"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/muster"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// EvacuationInput names the zones to evacuate. One that has a list already keeps it.
type EvacuationInput struct {
	Record string   `json:"record" required:"true" maxLength:"40"`
	Zones  []string `json:"zones" required:"true" minItems:"1" maxItems:"200"`
}

func listID(response, zone envelope.RecordID) envelope.RecordID {
	return integration.ID(household.Kind, response.String(), zone.String())
}

func (f evacuations) begin(c *route.Call, in EvacuationInput) (Evacuations, error) {
	p := f.app.Node.Policy()
	response, err := f.response(c.Caller, in.Record)
	if err != nil || !p.Runs(c.Caller, response.Custodian) {
		return Evacuations{}, cmp.Or(err, errs.ErrNotFound)
	}
	if _, _, known := p.Kind(household.Kind); !known {
		return Evacuations{}, errs.Wrong("", "newer_rules", "启用第 3 级规则后才能逐户勾选", "Evacuation lists need rules level 3.")
	}
	if response.State != "active" {
		return Evacuations{}, errs.Wrong("record", "closed", "响应已经终止", "This response has ended.")
	}
	zones := map[string][]*domain.Record{}
	for _, text := range slices.Compact(slices.Sorted(slices.Values(in.Zones))) {
		id, _ := envelope.ParseRecordID(text) // What is none is not found.
		zone, def, err := f.app.Records.Visible(p, c.Caller.Subject, id)
		if err != nil || def.ID != incident.KindZone || zone.Custodian != response.Custodian || zone.Erased {
			return Evacuations{}, cmp.Or(err, errs.ErrNotFound)
		}
		if _, err := f.app.Records.Get(listID(response.ID, id)); errors.Is(err, errs.ErrNotFound) {
			village := zone.Text(domain.FieldVillage)
			zones[village] = append(zones[village], zone)
		} else if err != nil {
			return Evacuations{}, err
		}
	}
	for _, village := range slices.Sorted(maps.Keys(zones)) {
		err = errors.Join(err, f.beginVillage(c.Context, response, village, zones[village])) // One that fails holds up no other.
	}
	if err = errors.Join(err, f.tellStations(c, response)); err != nil {
		return Evacuations{}, err
	}
	return f.showAll(c.Caller, response)
}

// tellStations copies a response to the emergency stations that cannot open it, since not every plan gives them a task.
func (f evacuations) tellStations(c *route.Call, response *domain.Record) error {
	p, by := f.app.Node.Policy(), c.Caller
	untold := slices.DeleteFunc(emergencyStations(p, response.Custodian), func(code string) bool {
		officer := domain.Subject{Grants: []domain.Grant{{Role: domain.RoleStationOfficer, Organisation: code}}}
		_, _, err := f.app.Records.Visible(p, officer, response.ID)
		return err == nil || !p.Peopled(code)
	})
	if len(untold) == 0 {
		return nil
	}
	by.Key, by.Whole = "", "" // They belong to the request, which is not this step.
	_, err := f.app.Commands.Step(c.Context, by, response.ID, "copy", "", matter.Input{Inputs: map[string]any{"targets": untold}})
	return err
}

// beginVillage writes a village's lists and its call-out, all or nothing. It copies the households, so that a later change of the
// register moves no line under somebody's thumb. A line whose number of people is in doubt delays nothing, and goes without one.
func (f evacuations) beginVillage(ctx context.Context, response *domain.Record, village string, zones []*domain.Record) error {
	var drafts []*matter.Draft
	draft := func(id envelope.RecordID, kind string, fields map[string]any) error {
		d, err := f.app.Commands.DraftCreate(f.app.Commands.SystemCaller(response.Custodian), id, kind, "", matter.Input{Fields: fields})
		if err == nil {
			d.Open = map[string]any{domain.InRecord: response.ID.String(), domain.InRelation: "follows"}
			drafts = append(drafts, d)
		}
		return err
	}
	for _, zone := range zones {
		fields, err := f.app.Records.Entry(zone).Values(domain.FieldTitle, domain.FieldVillage, "shelter", fieldHouseholds)
		if err != nil {
			return err
		}
		fields[fieldHouseholds] = household.Format(household.Households(records.Text(fields[fieldHouseholds])))
		if err := draft(listID(response.ID, zone.ID), household.Kind, fields); err != nil {
			return err
		}
	}
	if people := f.peopleOf(response.Custodian, village); len(people) > 0 {
		if err := draft(callID(drafts[0].Record), muster.Kind, callFields(village, people)); err != nil {
			return err
		}
	}
	_, err := f.app.Commands.SubmitAll(ctx, drafts)
	return err
}

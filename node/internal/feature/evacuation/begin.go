package evacuation

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/household"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// EvacuationInput names the zones to evacuate. One that has a list already keeps it.
// One that another running response evacuates is refused, after the others have begun.
type EvacuationInput struct {
	Record string   `json:"record" required:"true" maxLength:"40"`
	Zones  []string `json:"zones" required:"true" minItems:"1" maxItems:"200"`
}

func (f evacuations) begin(c *route.Call, in EvacuationInput) (Evacuations, error) {
	p := f.app.Node.Policy()
	response, err := f.response(c.Caller, in.Record)
	if err != nil || !p.Runs(c.Caller, response.Custodian) {
		return Evacuations{}, cmp.Or(err, errs.ErrNotFound)
	}
	if response.State != "active" {
		return Evacuations{}, errs.Wrong("record", "closed", "响应已经终止", "This response has ended.")
	}
	f.beginning.Lock()
	defer f.beginning.Unlock()
	running, err := f.runningLists(response.Custodian)
	if err != nil {
		return Evacuations{}, err
	}
	var lists []newList
	var refused error
	for _, text := range slices.Compact(slices.Sorted(slices.Values(in.Zones))) {
		id, _ := envelope.ParseRecordID(text) // What is none is not found.
		zone, def, err := f.app.Records.Visible(p, c.Caller.Subject, id)
		if err != nil || def.ID != incident.KindZone || zone.Custodian != response.Custodian || zone.Erased {
			return Evacuations{}, cmp.Or(err, errs.ErrNotFound)
		}
		if running[incident.ListID(response.ID, id, 0)] != nil {
			continue
		}
		if other := evacuating(running, id); other != nil {
			refused = errs.Wrong("zones", "evacuating", "有的危险区已在响应 "+other.Number+" 中转移，请用那里的名单。所选的其他危险区不受影响",
				"Response "+other.Number+" is evacuating one of these zones. Use its list. Any other zones have begun.")
			continue
		}
		list, err := f.copyZone(incident.ListID(response.ID, id, 0), zone)
		if err != nil {
			return Evacuations{}, err
		}
		list.fields[fieldHouseholds] = household.Format(household.Households(records.Text(list.fields[fieldHouseholds])))
		lists = append(lists, list)
	}
	if len(lists) > 0 || refused == nil {
		err = errors.Join(f.issue(c.Context, response, lists, orderBegin), f.tellStations(c, response))
	}
	if err = cmp.Or(err, refused); err != nil {
		return Evacuations{}, err
	}
	return f.showAll(c.Caller, response)
}

// runningLists returns the running responses of a tenant by the ids of their lists.
func (f evacuations) runningLists(tenant string) (map[envelope.RecordID]*domain.Record, error) {
	running := map[envelope.RecordID]*domain.Record{}
	return running, f.eachList(tenant, func(list, response *domain.Record) error {
		if response.State == "active" && !response.Erased {
			running[list.ID] = response
		}
		return nil
	})
}

// evacuating returns the running response that evacuates a zone, or nil.
func evacuating(running map[envelope.RecordID]*domain.Record, zone envelope.RecordID) *domain.Record {
	for list, response := range running {
		if list == incident.ListID(response.ID, zone, 0) {
			return response
		}
	}
	return nil
}

// tellStations copies a response to the emergency stations that cannot open it, since not every plan gives them a task.
func (f evacuations) tellStations(c *route.Call, response *domain.Record) error {
	p, by := f.app.Node.Policy(), c.Caller
	staff := p.Staff()
	untold := slices.DeleteFunc(emergencyStations(p, response.Custodian), func(code string) bool {
		officer := domain.Subject{Grants: []domain.Grant{{Role: domain.RoleStationOfficer, Organisation: code}}}
		_, _, err := f.app.Records.Visible(p, officer, response.ID)
		return err == nil || len(staff[code]) == 0 // People who seldom sign in will do so now.
	})
	if len(untold) == 0 {
		return nil
	}
	by.Key, by.Whole = "", "" // They belong to the request, which is not this step.
	_, err := f.app.Commands.Step(c.Context, by, response.ID, "copy", "", matter.Input{Inputs: map[string]any{"targets": untold}})
	return err
}

// newList is a list that is not written yet.
type newList struct {
	id      envelope.RecordID
	village string
	fields  map[string]any
}

// copyZone makes a list as a copy, so that a later change of the register moves no line under somebody's thumb.
func (f evacuations) copyZone(id envelope.RecordID, zone *domain.Record) (newList, error) {
	fields, err := f.app.Records.Entry(zone).Values(domain.FieldTitle, domain.FieldVillage, "shelter", fieldHouseholds)
	return newList{id, zone.Text(domain.FieldVillage), fields}, err
}

// issue writes lists and calls each of their villages once. A village that fails holds up no other.
func (f evacuations) issue(ctx context.Context, response *domain.Record, lists []newList, order string) (err error) {
	villages := map[string][]newList{}
	for _, list := range lists {
		villages[list.village] = append(villages[list.village], list)
	}
	for _, village := range slices.Sorted(maps.Keys(villages)) {
		err = errors.Join(err, f.issueTo(ctx, response, village, villages[village], order))
	}
	return err
}

// issueTo writes a village's lists and its call-out, all or nothing.
func (f evacuations) issueTo(ctx context.Context, response *domain.Record, village string, lists []newList, order string) error {
	var drafts []*matter.Draft
	draft := func(id envelope.RecordID, kind string, fields map[string]any) error {
		d, err := f.app.Commands.DraftCreate(f.app.Commands.SystemCaller(response.Custodian), id, kind, "", matter.Input{Fields: fields})
		if err == nil {
			d.Open = map[string]any{domain.InRecord: response.ID.String(), domain.InRelation: "follows"}
			drafts = append(drafts, d)
		}
		return err
	}
	for _, list := range lists {
		if err := draft(list.id, household.Kind, list.fields); err != nil {
			return err
		}
	}
	if people := f.peopleOf(response.Custodian, village); len(people) > 0 {
		if err := draft(callID(drafts[0].Record), muster.Kind, callFields(order, village, people)); err != nil {
			return err
		}
	}
	_, err := f.app.Commands.Submit(ctx, drafts...)
	return err
}

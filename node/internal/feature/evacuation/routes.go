package evacuation

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/rounds"
	"github.com/fengqiao/fengqiao/node/internal/route"
)

// Evacuations are the lists of one response, or of one person.
type Evacuations struct {
	Items []Evacuation `json:"items"`
	Zones []DangerZone `json:"zones"` // that the desk can still evacuate
}

// DangerZone is an entry of the register, without its households.
type DangerZone struct {
	ID         string `json:"id"`
	Title      string `json:"title"`
	Village    string `json:"village"` // by name
	Households int    `json:"households"`
	Near       bool   `json:"near,omitempty"` // it lies in the village of the response
}

// Evacuation is the list of one danger zone. Its last household has no name, and counts those who are not on the list.
type Evacuation struct {
	ID         string      `json:"id"`
	Title      string      `json:"title"`
	Village    string      `json:"village"` // by name
	Shelter    string      `json:"shelter,omitempty"`
	Households []Household `json:"households"`
}

// Household is one line of a list.
type Household struct {
	Name   string `json:"name"`
	Remark string `json:"remark,omitempty"`
	Listed int64  `json:"listed"` // people, as the register has them
	State  string `json:"state" enum:"open,moved,away,refused"`
	People int64  `json:"people"` // who were evacuated
	At     int64  `json:"at,omitempty"`
	By     string `json:"by,omitempty"`
}

// EvacuationInput names the zones to evacuate. One that has a list already keeps it.
type EvacuationInput struct {
	Record string   `json:"record" required:"true" maxLength:"40"`
	Zones  []string `json:"zones" required:"true" minItems:"1" maxItems:"200"`
}

// HouseholdTick says how it stands with a household.
type HouseholdTick struct {
	Line   int    `json:"line" minimum:"0" maximum:"9999"` // its place in the list, from 0
	State  string `json:"state" required:"true" enum:"open,moved,away,refused"`
	People int64  `json:"people,omitempty" minimum:"0" maximum:"9999"` // none: as many as are listed
	At     int64  `json:"at,omitempty" minimum:"0"`                    // Unix ms; none is now
}

func listID(response, zone envelope.RecordID) envelope.RecordID {
	return integration.ID(kindList, response.String(), zone.String())
}

func (f evacuations) response(c policy.Caller, text string) (*domain.Record, error) {
	id, _ := envelope.ParseRecordID(text) // What is none is not found.
	r, def, err := f.app.Records.Visible(f.app.Node.Policy(), c.Subject, id)
	if err == nil && (!domain.IsResponse(def) || !f.app.Node.Policy().Runs(c, r.Custodian)) {
		return nil, errs.ErrNotFound
	}
	return r, err
}

func (f evacuations) show(list *domain.Record) (Evacuation, error) {
	values, err := f.app.Records.Entry(list).Values(domain.FieldTitle, "shelter", fieldHouseholds)
	out := Evacuation{ID: list.ID.String(), Title: records.Text(values[domain.FieldTitle]), Shelter: records.Text(values["shelter"]),
		Village: f.app.Node.Policy().Name(list.Text(domain.FieldVillage))}
	households, _ := parseHouseholds(records.Text(values[fieldHouseholds])) // They were checked when the list began.
	ticks := ticksOf(list)
	for i, h := range append(households, household{}) {
		t := ticks[int64(i)]
		line := Household{Name: h.name, Remark: h.remark, Listed: h.people, State: cmp.Or(t.state, stateOpen), People: t.people, At: t.at}
		if t.who != "" {
			line.By = f.app.Directory.AccountName(t.who)
		}
		out.Households = append(out.Households, line)
	}
	return out, err
}

func (f evacuations) ofResponse(c *route.Call, _ route.None) (Evacuations, error) {
	response, err := f.response(c.Caller, c.Query("record"))
	if err != nil {
		return Evacuations{}, err
	}
	return f.showAll(response)
}

func (f evacuations) showAll(response *domain.Record) (Evacuations, error) {
	out, p := Evacuations{Items: []Evacuation{}, Zones: []DangerZone{}}, f.app.Node.Policy()
	lists, err := f.listsOf(response.ID)
	for _, list := range lists {
		shown, unread := f.show(list)
		out.Items, err = append(out.Items, shown), errors.Join(err, unread)
	}
	if _, _, known := p.Kind(kindList); err != nil || !known || response.State != "active" {
		return out, err
	}
	err = f.app.Records.Each(records.KeyOf("s", response.Custodian, kindZone, "active"), 0, math.MaxInt64, func(zone *domain.Record) error {
		if zone.Erased || slices.ContainsFunc(lists, func(list *domain.Record) bool { return list.ID == listID(response.ID, zone.ID) }) {
			return nil
		}
		values, err := f.app.Records.Entry(zone).Values(domain.FieldTitle, fieldHouseholds)
		households, _ := parseHouseholds(records.Text(values[fieldHouseholds])) // One with a wrong line is refused when it is chosen.
		village := zone.Text(domain.FieldVillage)
		out.Zones = append(out.Zones, DangerZone{zone.ID.String(), records.Text(values[domain.FieldTitle]), p.Name(village),
			len(households), village == response.Text(domain.FieldVillage)})
		return err
	})
	return out, err
}

// begin copies the households of each zone, so that a later change of the register moves no line under somebody's thumb.
func (f evacuations) begin(c *route.Call, in EvacuationInput) (Evacuations, error) {
	response, err := f.response(c.Caller, in.Record)
	if err != nil {
		return Evacuations{}, err
	}
	if _, _, known := f.app.Node.Policy().Kind(kindList); !known {
		return Evacuations{}, errs.Wrong("", "newer_rules", "启用第 3 级规则后才能逐户勾选", "Evacuation lists need rules level 3.")
	}
	if response.State != "active" {
		return Evacuations{}, errs.Wrong("record", "closed", "响应已经终止", "This response has ended.")
	}
	for _, zone := range in.Zones {
		if err := f.beginZone(c, response, zone); err != nil {
			return Evacuations{}, err
		}
	}
	return f.showAll(response)
}

func (f evacuations) beginZone(c *route.Call, response *domain.Record, text string) error {
	id, _ := envelope.ParseRecordID(text) // What is none is not found.
	zone, def, err := f.app.Records.Visible(f.app.Node.Policy(), c.Caller.Subject, id)
	if err != nil || def.ID != kindZone || zone.Custodian != response.Custodian || zone.Erased {
		return cmp.Or(err, errs.ErrNotFound)
	}
	if _, err := f.app.Records.Get(listID(response.ID, id)); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	fields, err := f.app.Records.Entry(zone).Values(domain.FieldTitle, domain.FieldVillage, "shelter", fieldHouseholds)
	if err != nil {
		return err
	}
	if _, line := parseHouseholds(records.Text(fields[fieldHouseholds])); line > 0 {
		return errs.Wrong("zones", "no_count", fmt.Sprintf("“%s”的住户第 %d 行看不出人数，请先在台账里改正", fields[domain.FieldTitle], line),
			fmt.Sprintf("Line %d of “%s” has no number of people. Correct the register first.", line, fields[domain.FieldTitle]))
	}
	link := map[string]any{domain.InRecord: response.ID.String(), domain.InRelation: "follows"}
	_, err = f.app.Commands.CreateWith(c.Context, f.app.Commands.SystemCaller(response.Custodian), listID(response.ID, id), kindList, "",
		matter.Input{Fields: fields}, link)
	return err
}

// inVillage reports whether the caller works in the village of a list.
func (f evacuations) inVillage(c policy.Caller, list *domain.Record) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return (g.Role == domain.RoleGridMember || g.Role == domain.RoleVillageCadre) &&
			rounds.VillageOf(f.app.Node.Policy(), g.Organisation) == list.Text(domain.FieldVillage)
	})
}

func (f evacuations) mine(c *route.Call, _ route.None) (Evacuations, error) {
	out := Evacuations{Items: []Evacuation{}, Zones: []DangerZone{}}
	err := f.eachList(f.app.Node.Policy().TenantOfCaller(c.Caller), func(list, response *domain.Record) error {
		if response.State != "active" || !f.inVillage(c.Caller, list) {
			return nil
		}
		shown, err := f.show(list)
		out.Items = append(out.Items, shown)
		return err
	})
	return out, err
}

// tick also takes what a phone sends after the response has ended: the work was done.
func (f evacuations) tick(c *route.Call, id envelope.RecordID, in HouseholdTick) (route.None, error) {
	list, err := f.app.Records.Get(id)
	if err != nil || list.Definition.ID != kindList || list.Erased ||
		!f.inVillage(c.Caller, list) && !f.app.Node.Policy().Runs(c.Caller, list.Custodian) {
		return route.None{}, cmp.Or(err, errs.ErrNotFound)
	}
	shown, err := f.show(list)
	if err != nil {
		return route.None{}, err
	}
	if in.Line >= len(shown.Households) {
		return route.None{}, errs.Wrong("line", "unknown", "名单里没有这一户", "The list has no such household.")
	}
	inputs := map[string]any{"line": in.Line, "state": in.State, "who": c.Caller.User.String()}
	if in.State == stateMoved {
		inputs["people"] = cmp.Or(in.People, shown.Households[in.Line].Listed)
	}
	if in.At != 0 {
		inputs["start"] = max(min(in.At, f.now()), list.CreatedAt)
	}
	box := f.app.Commands.SystemCaller(list.Custodian)
	if c.Caller.Key != "" {
		box.Key = "tick/" + c.Caller.User.String() + "/" + c.Caller.Key
	}
	if _, done, err := f.app.Commands.Applied(box); done || err != nil {
		return route.None{}, err
	}
	_, err = f.app.Commands.Step(c.Context, box, id, stepTick, "", matter.Input{Inputs: inputs})
	return route.None{}, err
}

package evacuation

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"regexp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/household"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

// Evacuations are the lists of one response, or of one person.
type Evacuations struct {
	Items     []Evacuation    `json:"items"`
	Zones     []DangerZone    `json:"zones"` // that the desk can still evacuate
	Calls     []VillageCall   `json:"calls,omitempty"`
	Elsewhere []ZoneElsewhere `json:"elsewhere,omitempty"`
}

// ZoneElsewhere is a danger zone that another running response evacuates.
type ZoneElsewhere struct {
	Title   string `json:"title"`
	Village string `json:"village"` // by name
	Record  string `json:"record"`  // that response
	Number  string `json:"number"`
}

// DangerZone is an entry of the register, without its households.
type DangerZone struct {
	ID         string `json:"id"`
	Title      string `json:"title"`
	Village    string `json:"village"` // by name
	Households int    `json:"households"`
	Near       bool   `json:"near,omitempty"` // it lies in the village of the response
	code       string // of the village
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
	// ID is the same on all lines of one household in a response. The last line of a list has none.
	ID string `json:"id,omitempty"`
	// Repeats says that an earlier list has the same people. Both lines show the same ticks, so leave this one out of sums.
	Repeats bool `json:"repeats,omitempty"`
	// ListedAs is the name on the list, if the register has corrected it since.
	ListedAs string `json:"listed_as,omitempty"`

	Name   string `json:"name"`
	Remark string `json:"remark,omitempty"`
	Listed int64  `json:"listed"` // people, as the register has them
	State  string `json:"state" enum:"open,moved,away,refused"`
	People int64  `json:"people"` // who were evacuated
	At     int64  `json:"at,omitempty"`
	By     string `json:"by,omitempty"`
	// Standing is more exact than State, which calls a household that is partly out "moved".
	Standing     string                 `json:"standing" enum:"refused,returned,partly,unvisited,away,moved"`
	Disputed     bool                   `json:"disputed,omitempty"` // its observations contradict each other
	Observations []HouseholdObservation `json:"observations,omitempty"`
}

// HouseholdObservation is one tick. None is ever removed.
type HouseholdObservation struct {
	ID        string `json:"id"`
	Saw       string `json:"saw" enum:"open,moved,away,refused,returned"`
	People    int64  `json:"people,omitempty"`
	Empty     bool   `json:"empty,omitempty"`
	At        int64  `json:"at"`
	By        string `json:"by"`
	Withdrawn bool   `json:"withdrawn,omitempty"`
	Late      bool   `json:"late,omitempty"` // it arrived after the response had ended
}

// HouseholdTick says how it stands with a household.
type HouseholdTick struct {
	Line   int    `json:"line" minimum:"0" maximum:"9999"` // its place in the list, from 0
	State  string `json:"state" required:"true" enum:"open,moved,away,refused,returned"`
	People int64  `json:"people,omitempty" minimum:"0" maximum:"9999"` // none: as many as are listed
	At     int64  `json:"at,omitempty" minimum:"0"`                    // Unix ms; none is now
	// ID is chosen by the sender, so that a phone without a signal can name the tick in a correction.
	ID       string   `json:"id,omitempty" maxLength:"40"`
	Replaces []string `json:"replaces,omitempty" maxItems:"200"` // the observations that were wrong
	Empty    bool     `json:"empty,omitempty"`                   // with "moved": nobody else is at home
}

func (f evacuations) response(c policy.Caller, text string) (*domain.Record, error) {
	id, _ := envelope.ParseRecordID(text) // What is none is not found.
	r, def, err := f.app.Records.Visible(f.app.Node.Policy(), c.Subject, id)
	if err == nil && !domain.IsResponse(def) {
		return nil, errs.ErrNotFound
	}
	return r, err
}

func (f evacuations) show(list incident.List, response *domain.Record) (Evacuation, error) {
	values, err := f.app.Records.Entry(list.Record).Values(domain.FieldTitle, "shelter")
	out := Evacuation{ID: list.ID.String(), Title: records.Text(values[domain.FieldTitle]), Shelter: records.Text(values["shelter"]),
		Village: f.app.Node.Policy().Name(list.Text(domain.FieldVillage)), Households: make([]Household, len(list.Lines))}
	listed, now, unread := incident.Of(f.app).Words(list)
	for i, line := range list.Lines {
		h := f.showHousehold(line, response)
		if i < len(now) {
			h.Name, h.Remark = now[i].Name, now[i].Remark
			if listed[i].Name != h.Name {
				h.ListedAs = listed[i].Name
			}
		}
		out.Households[i] = h
	}
	return out, errors.Join(err, unread)
}

func (f evacuations) showHousehold(h incident.Line, response *domain.Record) Household {
	out := Household{ID: h.Household, Repeats: h.Repeats, Listed: h.Listed, State: h.Standing, People: h.People, Standing: h.Standing,
		Disputed: h.Disputed}
	switch {
	case h.Standing == household.Partly:
		out.State = household.Moved
	case h.Standing == household.Unvisited, h.Standing == household.Returned, h.Household == "" && h.People == 0:
		out.State = household.Open
	}
	for _, o := range h.History {
		out.At, out.By = o.At, f.app.Directory.AccountName(o.Who)
		out.Observations = append(out.Observations,
			HouseholdObservation{o.ID, o.Saw, o.People, o.Empty, o.At, out.By, o.Withdrawn, isLate(response, o)})
	}
	return out
}

func (f evacuations) ofResponse(c *route.Call, _ route.None) (Evacuations, error) {
	response, err := f.response(c.Caller, c.Query("record"))
	if err != nil {
		return Evacuations{}, err
	}
	return f.showAll(c.Caller, response)
}

func (f evacuations) showAll(c policy.Caller, response *domain.Record) (Evacuations, error) {
	out, p := Evacuations{Items: []Evacuation{}, Zones: []DangerZone{}}, f.app.Node.Policy()
	if !f.oversees(c, response.Custodian) {
		return out, nil
	}
	roll, err := incident.Of(f.app).RollOf(response)
	if err != nil {
		return out, err
	}
	e, err := incident.Of(f.app).Evacuation(response, incident.Latest)
	calls, unread := f.callsOf(e.Lists)
	err = errors.Join(err, unread)
	for _, village := range slices.SortedFunc(maps.Keys(calls), p.Compare) {
		out.Calls = append(out.Calls, f.showCall(c, roll, response.Custodian, village, calls[village]))
	}
	byVillage := func(x, y incident.List) int {
		return p.Compare(x.Text(domain.FieldVillage), y.Text(domain.FieldVillage))
	}
	for _, list := range slices.SortedStableFunc(slices.Values(e.Lists), byVillage) {
		shown, unread := f.show(list, response)
		out.Items, err = append(out.Items, shown), errors.Join(err, unread)
	}
	if err != nil || response.State != "active" || !p.Runs(c, response.Custodian) {
		return out, err
	}
	running, err := f.runningLists(response.Custodian)
	if err != nil {
		return out, err
	}
	zones := records.KeyOf("s", response.Custodian, incident.KindZone, "active")
	err = f.app.Records.Each(zones, 0, math.MaxInt64, func(zone *domain.Record) error {
		if zone.Erased || running[incident.ListID(response.ID, zone.ID, 0)] != nil {
			return nil
		}
		values, err := f.app.Records.Entry(zone).Values(domain.FieldTitle, fieldHouseholds)
		households := household.Households(records.Text(values[fieldHouseholds]))
		village := zone.Text(domain.FieldVillage)
		if other := evacuating(running, zone.ID); other != nil {
			out.Elsewhere = append(out.Elsewhere,
				ZoneElsewhere{records.Text(values[domain.FieldTitle]), p.Name(village), other.ID.String(), other.Number})
			return err
		}
		out.Zones = append(out.Zones, DangerZone{zone.ID.String(), records.Text(values[domain.FieldTitle]), p.Name(village),
			len(households), village == response.Text(domain.FieldVillage), village})
		return err
	})
	slices.SortStableFunc(out.Zones, func(x, y DangerZone) int { return p.Compare(x.code, y.code) })
	return out, err
}

func (f evacuations) mine(c *route.Call, _ route.None) (Evacuations, error) {
	out := Evacuations{Items: []Evacuation{}, Zones: []DangerZone{}}
	err := f.eachList(f.app.Node.Policy().TenantOfCaller(c.Caller), func(list, response *domain.Record) error {
		if response.State != "active" || !f.mayTick(c.Caller, list) {
			return nil
		}
		counted, err := f.counted(list, response)
		if err != nil {
			return err
		}
		shown, err := f.show(counted, response)
		out.Items = append(out.Items, shown)
		return err
	})
	return out, err
}

// counted returns a list with how its households stand.
func (f evacuations) counted(list, response *domain.Record) (incident.List, error) {
	e, err := incident.Of(f.app).Evacuation(response, incident.Latest)
	i := slices.IndexFunc(e.Lists, func(l incident.List) bool { return l.ID == list.ID })
	if i >= 0 && (err == nil || e.Lists[i].Lines != nil) {
		return e.Lists[i], nil // The job reports a failure of another list.
	}
	return incident.List{}, cmp.Or(err, errs.ErrNotFound)
}

var tickID = regexp.MustCompile(`^[\w-]{0,40}$`)

// tick also takes what a phone sends after the response has ended: the work was done.
func (f evacuations) tick(c *route.Call, id envelope.RecordID, in HouseholdTick) (route.None, error) {
	list, err := f.app.Records.Record(id)
	if err != nil || list.Definition.ID != household.Kind || list.Erased || !f.mayTick(c.Caller, list) {
		return route.None{}, cmp.Or(err, errs.ErrNotFound)
	}
	origin, _ := records.Origin(list)
	response, err := f.app.Records.Record(origin)
	if err != nil {
		return route.None{}, err
	}
	counted, err := f.counted(list, response)
	if err != nil {
		return route.None{}, err
	}
	if in.Line >= len(counted.Lines) {
		return route.None{}, errs.Wrong("line", "unknown", "名单里没有这一户", "The list has no such household.")
	}
	if slices.ContainsFunc(append([]string{in.ID}, in.Replaces...), func(id string) bool { return !tickID.MatchString(id) }) {
		return route.None{}, errs.Wrong("id", "format", "编号只能用字母、数字和连字符", "An id has only letters, digits and hyphens.")
	}
	seen := household.Observation{ID: in.ID, Who: c.Caller.User.String(), Saw: in.State, Empty: in.Empty, Replaces: in.Replaces,
		People: cmp.Or(in.People, counted.Lines[in.Line].Listed)}
	if in.At != 0 {
		seen.At = max(min(in.At, f.now()), list.CreatedAt)
	}
	box := f.app.Commands.SystemCaller(list.Custodian)
	if c.Caller.Key != "" {
		box.Key = "tick/" + c.Caller.User.String() + "/" + c.Caller.Key
	}
	if _, done, err := f.app.Commands.Applied(box); done || err != nil {
		return route.None{}, err
	}
	declared, reserved := household.Inputs(in.Line, seen)
	if _, err = f.app.Commands.StepWith(c.Context, box, id, household.StepTick, "", matter.Input{Inputs: declared}, reserved); err != nil {
		return route.None{}, err
	}
	// The tick is stored, so the phone must not hear that it failed. The next one signs again.
	if err := f.signByTick(c, list, response, cmp.Or(seen.At, f.now())); err != nil {
		f.app.Log.Error("a tick could not sign for its task", "error", err)
	}
	return route.None{}, nil
}

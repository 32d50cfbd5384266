package duty

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

// positionLife is how long a position is remembered. Where somebody was
// yesterday sends nobody anywhere.
const positionLife = 8 * time.Hour

// Positions are the places that people's phones said last, while they share
// them. They are kept in memory only: no track is ever made.
type Positions struct {
	mu   sync.Mutex
	last map[envelope.RecordID]position
}

type position struct {
	lng, lat int64 // 1e-6 degree
	accuracy int64 // metres
	at       int64
}

// SharePosition keeps where the caller's phone is now.
func (b *Duty) SharePosition(c policy.Caller, in api.PositionInput) {
	now, _ := b.app.Node.Now()
	b.positions.mu.Lock()
	defer b.positions.mu.Unlock()
	if b.positions.last == nil {
		b.positions.last = map[envelope.RecordID]position{}
	}
	b.positions.last[c.User] = position{lng: in.Lng, lat: in.Lat, accuracy: in.Accuracy, at: now}
}

// HidePosition forgets it.
func (b *Duty) HidePosition(c policy.Caller) {
	b.positions.mu.Lock()
	defer b.positions.mu.Unlock()
	delete(b.positions.last, c.User)
}

func (b *Duty) positionOf(user envelope.RecordID, now int64) (position, bool) {
	b.positions.mu.Lock()
	defer b.positions.mu.Unlock()
	p, ok := b.positions.last[user]
	if ok && now-p.at > positionLife.Milliseconds() {
		delete(b.positions.last, user)
		ok = false
	}
	return p, ok
}

// Near lists who can be sent to a matter: those who share where they are,
// nearest first, then the others of the shift. A distance is given only where
// a phone said where it is and the matter has a place; it is metres.
func (b *Duty) Near(c policy.Caller, id envelope.RecordID) (api.NearList, error) {
	v := b.viewer(c)
	out := api.NearList{Items: []api.NearPerson{}, AsOf: v.view.Now}
	r, _, err := b.app.Records.Visible(v.view.Policy, c.Subject, id)
	if err != nil {
		return out, err
	}
	if !policy.HasRole(c.Grants, domain.RoleDutyOfficer) && !policy.HasRole(c.Grants, domain.RoleLeader) {
		return out, errs.ErrForbidden
	}
	of, err := b.app.Records.AccusedOf(r)
	if err != nil {
		return out, err
	}
	lng, lat, placed := v.view.Policy.PlaceOf(r)
	onDuty, err := v.onDuty()
	if err != nil {
		return out, err
	}
	for user, acc := range v.view.Policy.Accounts {
		at, shares := b.positionOf(user, v.view.Now)
		if !acc.Active() || !shares && !slices.Contains(onDuty, user) || user == c.User || of.Involves(v.view.Policy, r, user.String()) {
			continue
		}
		person := api.NearPerson{
			ID:               user.String(),
			Name:             b.app.Directory.StaffName(user),
			OrganisationName: v.view.Policy.Name(acc.Home),
			OnDuty:           slices.Contains(onDuty, user),
			Phone:            b.app.Directory.OfficePhone(user),
		}
		if shares {
			person.At, person.Accuracy, person.Lng, person.Lat = at.at, at.accuracy, at.lng, at.lat
			if placed {
				person.Distance = policy.Metres(lng, lat, at.lng, at.lat)
			}
		}
		out.Items = append(out.Items, person)
	}
	if placed {
		out.Lng, out.Lat = lng, lat
	}
	slices.SortFunc(out.Items, func(a, b api.NearPerson) int {
		unknown := func(p api.NearPerson) int { // those behind whose place nobody knows
			if p.At == 0 {
				return 1
			}
			return 0
		}
		return cmp.Or(unknown(a)-unknown(b), cmp.Compare(a.Distance, b.Distance), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return out, nil
}

// onDuty lists leader and staff of the shifts that run now.
func (v *viewer) onDuty() ([]envelope.RecordID, error) {
	shifts, err := roster.Of(v.app).Shifts(v.view.Now-2*24*time.Hour.Milliseconds(), v.view.Now+2*24*time.Hour.Milliseconds())
	var out []envelope.RecordID
	for _, r := range shifts {
		planned := v.view.Now < r.Int("start") || v.view.Now >= r.Int("end")
		if r.State == "cancelled" || r.State == "handed_over" || planned && r.State == "planned" {
			continue
		}
		for _, text := range append(slices.Clone(r.List(domain.FieldAssigned)), r.Text("leader")) {
			if id, err := envelope.ParseRecordID(text); err == nil && !slices.Contains(out, id) && roster.For(v.app, v.view).Serves(r, id) {
				out = append(out, id)
			}
		}
	}
	return out, err
}

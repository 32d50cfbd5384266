// Package roster models who is on duty. The features for duty, papers, the wall and sharing read it.
package roster

import (
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Model reads the shifts of one box. It keeps no state.
type Model struct{ app *app.App }

// Of returns the roster of a box.
func Of(a *app.App) Model { return Model{a} }

// StandIns maps the accounts of those who are away on the day of a moment to their stand-ins.
var StandIns = app.Slot[func(tenant string, at int64) (map[string]string, error)]{Name: "stand-ins"}

// Register adds the index of shifts, and tells the core who is on duty.
func Register(a *app.App, reg *app.Registry) {
	reg.Index(ledger.Lists{Part: "roster", Version: 1, Feeds: isShift, Of: func(d *ledger.Deriver, _ *policy.Policy, _ string) {
		if isShift(d.R) && d.AtHome() {
			d.Key(byStart(), d.R.Int("start"))
		}
	}})
	reg.Kind(records.KindShift, view.KindRules{OnWall: true})
	reg.Roster(Of(a).Current, func(v *view.Viewer) (*api.User, error) { return For(a, v).second() }, Of(a).deskGrant)
}

func isShift(r *domain.Record) bool { return r.Definition.ID == records.KindShift }

func byStart() []byte { return records.KeyOf("w", records.KindShift) }

// Shifts lists shifts that begin in a period, in order.
func (b Model) Shifts(from, to int64) ([]*domain.Record, error) {
	var out []*domain.Record
	err := b.app.Records.Each(byStart(), max(from, 0), to, func(r *domain.Record) error {
		out = append(out, r)
		return nil
	})
	return out, err
}

// longestShift is how long after its start a shift is looked for.
const longestShift = 48 * time.Hour

// Current returns the shift that is on duty at a tenant, or nil. Who took over early is on duty from then on.
func (b Model) Current(tenant string) (current *domain.Record, err error) {
	now, _ := b.app.Node.Now()
	span := longestShift.Milliseconds()
	shifts, err := b.Shifts(now-span, now+span)
	for _, s := range shifts {
		switch {
		case s.Custodian != tenant || s.State == "cancelled":
		case s.Int("start") <= now && now < s.Int("end"):
			current = s
		case s.Int("start") > now && current != nil && current.State == "handed_over":
			return s, err
		}
	}
	return current, err
}

package upkeep

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// auditors read the audit.
var auditors = route.Right{Permission: "audit", Who: []string{domain.RoleAuditAdmin}}

func (b *Upkeep) routes() []route.Route {
	b.ClockSetting.Version = func(c *route.Call) (string, error) {
		now := b.ClockState(c.Caller.Lang)
		return route.Fingerprint(now.Source, now.Server), nil
	}
	b.NightlySetting.Version = func(*route.Call) (string, error) {
		p := b.nightlyPlan()
		return route.Fingerprint(p.Dir, p.Hour, p.Keep, p.OwnDisk), nil
	}
	return []route.Route{
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/clock", ID: "getClock",
			State: &b.ClockSetting, Summary: "The time source and how the clock stands to it"},
			func(c *route.Call, _ route.None) (api.ClockState, error) { return b.ClockState(c.Caller.Lang), nil }),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/clock", ID: "setClock", Repeat: route.Harmless,
			State: &b.ClockSetting, Summary: "Choose the time source, or say that a person compared the clock"},
			func(c *route.Call, in api.ClockInput) (api.ClockState, error) {
				return b.SetClock(c.Context, c.Caller, in)
			}),
		route.New(route.Route{Right: route.System, Method: route.Get, Path: "/backup", ID: "getNightly",
			State: &b.NightlySetting, Summary: "The backup of each night, and how the last one went"},
			func(c *route.Call, _ route.None) (api.Nightly, error) { return b.Nightly(c.Caller.Lang), nil }),
		route.New(route.Route{Right: route.System, Method: route.Put, Path: "/backup", ID: "setNightly", Repeat: route.Harmless,
			State: &b.NightlySetting, Summary: "Set the nightly backup, and make one at once; with an empty dir the box chooses where"},
			func(c *route.Call, in api.NightlyInput) (api.Nightly, error) { return b.SetNightly(c.Caller, in) }),
		route.New(route.Route{Right: route.System, Method: route.Delete, Path: "/backup", ID: "endNightly",
			Status: http.StatusNoContent, Repeat: route.Harmless, State: &b.NightlySetting,
			Summary: "Return the nightly backup to its defaults; it goes on"},
			func(c *route.Call, _ route.None) (route.None, error) {
				_, err := b.SetNightly(c.Caller, api.NightlyInput{Hour: usualHour, Keep: usualKept})
				return route.None{}, err
			}),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/backup", ID: "hurryNightly",
			Status: http.StatusNoContent, Repeat: route.Harmless, Summary: "Make the next backup now"},
			func(c *route.Call, _ route.None) (route.None, error) { return route.None{}, b.HurryNightly() }),
	}
}

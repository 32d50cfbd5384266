// Package calendar maintains the work calendar by which deadlines are counted. A year comes from a file, from the State Council's
// notice, or with a release.
package calendar

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// Calendar is the feature.
type Calendar struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Calendar {
	b := &Calendar{app: a}
	reg.Job(jobs.Job{Name: "calendar.extend", Every: ledger.TendEvery, Run: b.addNewHolidays})
	years := &route.State{Version: func(*route.Call) (string, error) { return route.Fingerprint(b.CalendarYears().Items), nil }}
	reg.Routes(
		route.New(route.Route{Right: route.Anybody, Method: route.Get, Path: "/calendar", ID: "listCalendar",
			State: years, Summary: "Years of the work calendar"},
			func(c *route.Call, _ route.None) (api.CalendarList, error) { return b.CalendarYears(), nil }),
		b.holidayRoute(),
		b.noticeRoute(),
		route.New(route.Route{Right: route.System, Method: route.Post, Path: "/calendar", ID: "importCalendar", Repeat: route.Answer,
			Accepts: "application/json", State: years, Summary: "Import a year (holiday-cn JSON)"},
			func(c *route.Call, data []byte) (api.CalendarList, error) {
				if err := b.ImportCalendar(c.Context, c.Caller, data); err != nil {
					return api.CalendarList{}, err
				}
				return b.CalendarYears(), nil
			}),
	)
	return b
}

package app

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Views shows records as one person may see them.
type Views struct {
	viewsFromViews
	core *view.Views
}

type viewsFromViews interface {
	// Erasures returns the requests for erasure of which a caller may know.
	Erasures(c policy.Caller) (api.ErasingList, error)
	// For returns a viewer for one request of a caller.
	For(c policy.Caller) *view.Viewer
	// Page returns the page of a record, and audits that it was opened.
	Page(c policy.Caller, id envelope.RecordID) (api.Record, error)
	// Alarms returns the open alarms of a caller.
	Alarms(c policy.Caller) (api.AlarmList, error)
	// Recent returns what came to a caller in the last hour and is not among the records shown.
	Recent(c policy.Caller, shown []lookup.Found) ([]lookup.Found, error)
	// MarkDelivered records that a dispatched matter reached its addressee's screen, or was read there.
	MarkDelivered(c policy.Caller, def *domain.Definition, r *domain.Record, read bool) error
}

// Gauges returns the latest readings of a tenant's water and rain sensors.
func (v Views) Gauges(tenant string) ([]api.WallMark, error) { return v.core.ViewHooks.Gauges(tenant) }

// Metrics returns the catalogue of metrics. A viewer reads their values.
func (v Views) Metrics() *tally.Tally { return v.core.Tally }

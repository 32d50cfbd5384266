package app

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// RecordSection adds to the page of a record.
func (r *Registry) RecordSection(fill func(*view.Viewer, lookup.Found, *api.Record) error) {
	core := r.open()
	core.ViewHooks.Pages = append(core.ViewHooks.Pages, fill)
}

// Gauges provides what Views.Gauges returns.
func (r *Registry) Gauges(read func(tenant string) ([]api.WallMark, error)) {
	r.open().ViewHooks.Gauges = read
}

// RowSection adds to the row of a record in every list.
func (r *Registry) RowSection(fill func(*view.Viewer, lookup.Found, *api.RecordRow) error) {
	hooks := &r.open().ViewHooks
	hooks.Rows = append(hooks.Rows, fill)
}

// AlarmSection adds to an alarm about a record that the viewer may open.
func (r *Registry) AlarmSection(fill func(v *view.Viewer, about lookup.Found, target string, out *api.Alarm) error) {
	hooks := &r.open().ViewHooks
	hooks.Alarms = append(hooks.Alarms, fill)
}

// CatalogueSection adds to the catalogue that pages read.
func (r *Registry) CatalogueSection(fill func(*api.Catalogue) error) {
	hooks := &r.open().ViewHooks
	hooks.Catalogue = append(hooks.Catalogue, fill)
}

// Kind sets how the views treat a record type, or a kind of event. Each has one owner, so a second call panics.
func (r *Registry) Kind(kind string, rules view.KindRules) {
	kinds := r.open().ViewHooks.Kinds
	if _, taken := kinds[kind]; taken {
		panic("app: two features set the rules of " + kind)
	}
	kinds[kind] = rules
}

// Archive tells the views about the county's archive.
func (r *Registry) Archive(hooks view.ArchiveHooks) { r.open().ViewHooks.Archive = hooks }

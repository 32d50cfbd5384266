// Package matterlist filters, sorts and counts matters, keeps people's saved views, and exports a list as a workbook.
// An export is masked unless a second person has agreed to full values.
package matterlist

import (
	"sync"
	"unique"

	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

type lists struct {
	app *app.App
	// exporting is held while a request for full values is read and changed.
	exporting sync.Mutex
	traits    view.Memo[unique.Handle[traits]]
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	b := &lists{app: a}
	reg.Routes(b.listRoutes()...)
	b.registerFullExports(reg)
}

// viewer makes rows and cells for one person.
type viewer struct {
	app  *app.App
	view *view.Viewer
}

func (b *lists) viewer(c policy.Caller) *viewer { return &viewer{b.app, b.app.Views.For(c)} }

// Package papers fills forms and prints them. No filled paper is stored: letters.Of rewinds the record to the step that
// signed or issued it, so the paper keeps its values and erasure reaches every edition. Templates are those of the
// running release. Text written over a signed agreement is a draft until it is signed too. Use agreements.InForce to
// leave it out; the search index and "fengqiao export" include it.
package papers

import (
	"github.com/fengqiao/fengqiao/node/internal/app"
)

// Papers are what the box prints.
type Papers struct {
	app *app.App
}

// New registers the feature. It comes before the features that read the list of papers on a record's page.
func New(a *app.App, reg *app.Registry) *Papers {
	b := &Papers{app: a}
	reg.Routes(b.routes()...)
	reg.RecordSection(b.listPapers)
	return b
}

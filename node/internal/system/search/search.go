// Package search asks the index: it finds records by their words, similar cases, and what may be the same matter.
package search

import (
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Search is what asks the index.
type Search struct {
	*view.Views

	Finder Finder
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Search {
	b := &Search{Views: below}
	b.prepare()
	return b
}

func (b *Search) prepare() {
	b.Added.Health = append(b.Added.Health, b.indexCheck)
	b.StepHooks.Steps = append(b.StepHooks.Steps, matter.StepHook{Companions: b.tellFirst})
	b.Routes = append(b.Routes, b.routes()...)
	b.ViewHooks.Searchable = Searchable
}

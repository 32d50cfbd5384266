// Package lists brings tables in and gives them out.
package lists

import (
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Lists are the tables that the box takes and gives.
type Lists struct {
	Ledger  *ledger.Ledger
	Lookup  *lookup.Lookup
	Custody *custody.Custody
	Files   *files.Files
	Matters *matter.Matters
	Views   *view.Views

	ImportJobs ImportJobs

	moving     MoveIn
	countyList *facts.Set
	feeds      []app.FeedKind
}

// New stands on the layer below, and adds its work there.
func New(core *view.Views) *Lists {
	b := &Lists{Ledger: core.Ledger, Lookup: core.Lookup, Custody: core.Custody, Files: core.Files, Matters: core.Matters, Views: core}
	b.prepare()
	return b
}

func (b *Lists) prepare() {
	b.Ledger.Added.Erasing = append(b.Ledger.Added.Erasing, b.forgetUploads)
	b.Views.Routes = append(b.Views.Routes, b.routes()...)
	b.followCounty()
}

// Package lists imports and exports tables (tables.go). Their two mappings are inverse, so an export can be imported
// again. A dry run checks every row against the writer's guards, and keeps exactly what a commit will write.
//
// An import is all or nothing. It is a record of its own, whose id each row's operation carries, and new rows stay
// invisible until it finishes. Updates of existing entries are visible at once, and an undo writes the old values back.
// After a crash the box undoes the imports that were running. A matter's id is a keyed hash of its row, so a repeated
// row finds its own record. Attachments of an undone import stay on disk, encrypted, until they are erased.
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

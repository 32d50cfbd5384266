// Package lists brings tables in and gives them out.
package lists

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Lists are the tables that the box takes and gives.
type Lists struct {
	*view.Views

	ImportJobs ImportJobs

	moving     MoveIn
	countyList *facts.Set
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Lists {
	b := &Lists{Views: below}
	b.prepare()
	return b
}

func (b *Lists) prepare() {
	b.ImportJobs.replayed = map[envelope.RecordID]bool{}
	b.Added.Replayed = append(b.Added.Replayed, b.ImportJobs.noteReplayed)
	b.Added.Erasing = append(b.Added.Erasing, b.forgetUploads)
	b.Routes = append(b.Routes, b.routes()...)
	b.followCounty()
}

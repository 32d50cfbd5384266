// Package wall computes what the large screens show.
package wall

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/facts"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// Wall is the large screens of the box.
type Wall struct {
	*view.Views

	walls      Walls
	furnishing sync.Mutex // one change of the walls after the other
	screens    atomic.Pointer[Screens]
	replicated *facts.Set // see replicate.go
	outlooks   outlooks
	pairings   pairings
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Wall {
	b := &Wall{Views: below}
	b.prepare()
	return b
}

func (b *Wall) prepare() {
	b.Added.Loads = append(b.Added.Loads, b.openScreens)
	b.replicated = facts.New(b.Ledger, "wall", nil)
	b.Added.Jobs.Add(jobs.Job{Name: "wall.displays", Every: reconcileEvery, Run: b.reconcile})
	b.outlooks.asked = make(chan struct{}, 1)
	b.Added.Jobs.Add(jobs.Job{Name: "wall.figures", Every: outlookEvery, Wake: b.outlooks.asked, Run: b.renewOutlooks})
	b.Added.Health = append(b.Added.Health, b.WallCheck)
	b.Annotate = append(b.Annotate, b.annotateScene)
	b.Abilities = append(b.Abilities, matter.Ability{Copies: []matter.Copy{{Name: "wall"}},
		Steps: map[string]func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error){
			records.MarkOnWall: b.marking(records.MarkOnWall, "标题、地点和照片上墙"), records.MarkOffWall: b.marking(records.MarkOffWall, "标题、地点和照片撤下大屏"),
		}})
	b.Routes = append(b.Routes, b.routes()...)
}

// Package wall computes what the large screens show; ui/src/wall draws it.
//
// A snapshot comes from counters and lists of fixed length, so its cost does not grow with the records. Charts and
// cameras are fetched apart from it, so an alarm never waits for them. It holds codes, places, points rounded to 100 m
// and masked names. Restricted matters are counted, but not listed or mapped. Only a display in the command room gets
// staff names, and an emergency's words once the desk has released them.
//
// Displays, layouts and the base map are files in wall/. Displays and layouts are also facts, which override the files.
// A new display shows six digits for its own token, and an administrator who types them authorises that token.
package wall

import (
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/tlstrust"
)

// Wall is the large screens of the box.
type Wall struct {
	app *app.App

	walls      Walls
	furnishing sync.Mutex // one change of the walls after the other
	screens    atomic.Pointer[Screens]
	replicated *facts.Set // see replicate.go
	countyMap  *countywide.Setting
	outlooks   outlooks
	pairings   pairings
	stills     stills
	looks      looks
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Wall {
	b := &Wall{app: a, stills: stills{cameras: a.Dial.Transport(dial.Camera, tlstrust.Pasted{})}}
	b.register(reg)
	return b
}

func (b *Wall) register(reg *app.Registry) {
	reg.OnOpen(b.openScreens)
	b.replicated = reg.Facts("wall", nil)
	reg.Job(jobs.Job{Name: "wall.displays", Every: reconcileEvery, Run: b.reconcile})
	b.outlooks.asked = make(chan struct{}, 1)
	reg.Job(jobs.Job{Name: "wall.figures", InTrial: true, Every: outlookEvery, Wake: b.outlooks.asked, Run: b.renewOutlooks})
	b.countyMap = reg.CountyWide(b.countyBaseMap())
	reg.Health(b.WallCheck)
	reg.Revivable(view.Revivable{ID: "displays", List: b.displaysBefore, Revoke: b.revokeRevived})
	reg.Kind(records.KindOutline, view.KindRules{OnWall: true})
	reg.Kind(records.KindDisplay, view.KindRules{OnWall: true})
	reg.RecordSection(b.annotateScene)
	reg.StepHook(app.StepHook{Take: b.putUp})
	reg.StepHook(app.StepHook{Take: matter.Action(string(marks.OffWall), b.marking(marks.OffWall, "标题、地点和照片撤下大屏"))})
	reg.Routes(b.routes()...)
	reg.Routes(route.New(briefRoute, b.brief))
	reg.Routes(b.titleRoutes()...)
	b.registerCameras(reg)
}

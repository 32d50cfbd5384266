// Package succession lists what a person or an organisation holds, and moves it to a successor or a stand-in.
//
// Each record moves in one restatement, and what is left is derived from the records, so a repeat or a crash is
// harmless. Being named opens a matter, so only the person or one of its readers may name a new reader. A closed unit
// is put below its successor in the tree, which gives the successor its rights at every rules level. A closed township
// keeps its tree, because keys and figures follow the tenant, and the county recalls its matters instead.
package succession

import (
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/roster"
)

type service struct {
	app      *app.App
	merging  sync.Mutex // keeps a request and the consumer from moving the same records
	away     *facts.Set
	suspects suspects

	moving sync.Mutex // orders the handovers of people with the job that follows absences
	swept  moment
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	s := &service{app: a}
	s.followMergers(reg)
	s.away = reg.Facts("absences", nil)
	roster.StandIns.Provide(reg, s.standIns)
	reg.Job(jobs.Job{Name: "absences.follow", InTrial: true, Every: 10 * time.Second, Run: s.followAbsences})
	reg.Inbox(view.InboxSource{ID: "leavers", Title: domain.Text{ZH: "待移交的工作", EN: "Work to hand over"}, Read: s.leaverRows,
		Who: []string{domain.RoleLeader, domain.RoleJusticeOfficer, domain.RoleVillageCadre, domain.RoleDutyOfficer, domain.RoleCountyOfficer}})
	reg.Inbox(view.InboxSource{ID: "absences", Title: domain.Text{ZH: "外出", EN: "Absences"}, Who: route.Matters.Who, Read: s.absenceRows})
	reg.Routes(route.New(previewRoute, s.preview), route.New(handOverRoute, s.handOver))
}

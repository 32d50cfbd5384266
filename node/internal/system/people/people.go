// Package people signs people in, and keeps their accounts and sessions.
package people

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// People are those who may sign in.
type People struct {
	*view.Views

	Guard *Guard

	countySignIn *countywide.Setting

	directoryTrouble atomic.Pointer[directoryTrouble] // nil since it last judged a password

	factors sync.Mutex // orders the uses and changes of second factors, so that no code counts twice

	sheet sheet
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *People {
	b := &People{Views: below}
	b.prepare()
	return b
}

func (b *People) prepare() {
	b.Guard = NewGuard()
	b.Added.Left = func(account envelope.RecordID) error { return b.Sessions.EndOf(account, "") }
	b.Routes = append(b.Routes, b.routes()...)
	b.Routes = append(b.Routes, b.colleagueRoutes()...)
	b.Routes = append(b.Routes, b.wayRoutes()...)
	b.Routes = append(b.Routes, b.ruleRoutes()...)
	b.Routes = append(b.Routes, b.factorRoutes()...)
	b.ViewHooks.Revivable = append(b.ViewHooks.Revivable, view.Revivable{ID: "second_factors", List: b.revivedFactors})
	b.prepareSheet()
	b.Added.Jobs.Add(jobs.Job{Name: "sign_in.rules", Every: time.Minute, Run: b.storeFoundingRules})
	b.countySignIn = b.Shared.Add(b.countyWays())
	b.Routes = append(b.Routes, b.countySignIn.Routes()...)
	b.Added.Health = append(b.Added.Health, b.checkDirectory)
}

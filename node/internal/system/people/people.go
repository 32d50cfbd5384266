// Package people signs people in, and keeps their accounts and sessions.
package people

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// People are those who may sign in.
type People struct {
	Ledger  *ledger.Ledger
	Lookup  *lookup.Lookup
	Matters *matter.Matters
	Views   *view.Views

	Guard *Guard

	countySignIn *countywide.Setting
	directors    *facts.Set

	directoryTrouble atomic.Pointer[directoryTrouble] // nil since it last judged a password

	factors sync.Mutex // orders the uses and changes of second factors, so that no code counts twice

	sheet sheet

	accountHistory atomic.Pointer[accountHistory]
}

// New stands on the layer below, and adds its work there.
func New(core *view.Views) *People {
	b := &People{Ledger: core.Ledger, Lookup: core.Lookup, Matters: core.Matters, Views: core}
	b.prepare()
	return b
}

func (b *People) prepare() {
	b.Guard = NewGuard()
	b.Ledger.Added.Left = func(account envelope.RecordID) error { return b.Views.Sessions.EndOf(account, "") }
	b.Views.Routes = append(b.Views.Routes, b.routes()...)
	b.Views.Routes = append(b.Views.Routes, b.colleagueRoutes()...)
	b.Views.Routes = append(b.Views.Routes, b.wayRoutes()...)
	b.Views.Routes = append(b.Views.Routes, b.ruleRoutes()...)
	b.Views.Routes = append(b.Views.Routes, b.factorRoutes()...)
	b.Views.ViewHooks.Revivable = append(b.Views.ViewHooks.Revivable, view.Revivable{ID: "second_factors", List: b.revivedFactors})
	b.prepareSheet()
	b.prepareOversight()
	b.prepareDirector()
	b.Ledger.Added.Jobs.Add(jobs.Job{Name: "sign_in.rules", Every: time.Minute, Run: b.storeFoundingRules})
	b.countySignIn = b.Views.Shared.Add(b.countyWays())
	b.Views.Routes = append(b.Views.Routes, b.countySignIn.Routes()...)
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.checkDirectory)
}

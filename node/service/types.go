package service

import (
	"time"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
)

// These types are what the methods of Box take and return.
type (
	Caller        = policy.Caller
	CheckOptions  = assembly.CheckOptions
	CheckProgress = assembly.CheckProgress
	CheckReport   = assembly.CheckReport
	Clock         = timesource.Clock
	Division      = lists.Division
	Event         = ledger.Event
	FacetValues   = facets.Values
	Facets        = search.Facets
	Founding      = policy.Founding
	Input         = matter.Input
	NewAccount    = policy.NewAccount
	Options       = ledger.Options
	Origin        = people.Origin
	Page          = view.Page
	Query         = view.Query
	SearchQuery   = search.SearchQuery
	Session       = people.Session
	Table         = lists.Table
	Upload        = files.Upload
)

// These are the keys of Facets.
const (
	FacetKind     = facets.Kind
	FacetMediator = facets.Mediator
	FacetOutcome  = facets.Outcome
	FacetState    = facets.State
	FacetTown     = facets.Town
	FacetType     = facets.Type
	FacetTypical  = facets.Typical
	FacetVillage  = facets.Village
	FacetYear     = facets.Year
)

// NewClock makes a Clock for Options. read gives the wall time in Unix milliseconds and the time since the machine started.
// synced reports whether a time server keeps the clock.
func NewClock(read func() (wall int64, running time.Duration), synced func() bool) Clock {
	return timesource.NewClock(read, synced)
}

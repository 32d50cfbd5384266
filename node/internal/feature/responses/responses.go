// Package responses runs a plan when something grave happens.
package responses

import (
	"sync"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

// Responses are to emergencies.
type Responses struct {
	app       *app.App
	responses app.Destination

	renewing sync.Mutex // so that none is renewed twice
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Responses {
	b := &Responses{app: a}
	b.register(reg)
	return b
}

func incidents(r *domain.Record) bool { return r.Definition.ID == records.KindIncident }

func (b *Responses) register(reg *app.Registry) {
	b.responses = reg.Copies(matter.Copy{Kinds: []string{records.KindIncident}, Excerpts: excerptsOf, Holders: b.startedFor,
		Reads: b.needsPlace})
	reg.Index(ledger.Lists{Part: "responses", Version: 3, Of: listsOfResponse, Feeds: incidents})
	reg.StepHook(app.StepHook{Companions: b.reaching})
	reg.RecordSection(declareInputs)
	reg.OnArrival(b.attendResponses)
	reg.OnDeadlineCheck(incident.Of(b.app).RingUnsigned)
	reg.StepHook(app.StepHook{Companions: b.takeUpEvent})
	reg.Job(jobs.Job{Name: "responses.migrate", InTrial: true, Every: ledger.TendEvery, Run: b.RenewResponses})
}

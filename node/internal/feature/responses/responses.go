// Package responses runs a plan when something grave happens.
package responses

import (
	"sync"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// Responses are to emergencies.
type Responses struct {
	*view.Views

	renewing sync.Mutex // so that none is renewed twice
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Responses {
	b := &Responses{Views: below}
	b.prepare()
	return b
}

func incidents(r *domain.Record) bool { return r.Definition.ID == records.KindIncident }

func (b *Responses) prepare() {
	b.Added.Lists = append(b.Added.Lists, ledger.Lists{Part: "responses", Version: 3, Of: listsOfResponse, Feeds: incidents})
	b.Abilities = append(b.Abilities, matter.Ability{Beside: b.reaching, Inbox: b.attendResponses, Due: b.RingUnsigned},
		matter.Ability{Beside: b.takeUpEvent})
	b.Added.Jobs.Add(jobs.Job{Name: "responses.migrate", Every: ledger.TendEvery, Run: b.RenewResponses})
}

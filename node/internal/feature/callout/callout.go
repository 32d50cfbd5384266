// Package callout calls people to an emergency, on an open page or through the township's gateway, and moves on to the
// next person if one does not answer. Package muster decides who is next.
//
// Every message goes through deliver, which stores the attempt before sending and the outcome afterwards. An attempt
// without an outcome counts as unknown, so a crash repeats nothing. Only a refusal is retried, and only a receipt makes
// a message delivered. Queues are derived from the running call-outs, so nothing has to be withdrawn. Routine texts
// wait for urgent ones and are paced, so that they do not fill a modem. A reply code is derived from a minute in which
// this box held the seat, so a restored box repeats none for 40 days. An unclear reply rings at the desk.
package callout

import (
	"context"
	"embed"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

// Callouts of a box.
type Callouts struct {
	app              *app.App
	integrations     *integration.Service
	county           *countywide.Setting // the county's gateway
	deciding         sync.Mutex          // nobody is called twice
	spending         sync.Mutex          // guards the counts of the reserve
	coding           sync.Mutex          // no reply code is given twice
	replying         sync.Mutex          // a gateway's repeat waits for the first
	wakes            []chan struct{}
	textsQueued      atomic.Bool // Call-outs wait for the SIM card, so citizens' messages stand back.
	dispatchesQueued atomic.Bool // Texts about emergencies do.
	confirmations    confirmations
	troubles         sync.Map // for each way whose last message failed, a domain.Text that says why
	pacer            pacer
	posts            *facts.Set // what the group was told
	deliveries       *facts.Set
	toTelephones     app.Destination
}

const lookEvery = 5 * time.Second

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service) *Callouts {
	b := &Callouts{app: a, pacer: pacer{dialer: a.Dial}, integrations: integrations,
		posts: reg.Facts("callout_posts", nil), deliveries: reg.Facts("deliveries", nil)}
	reg.Routes(b.routes()...)
	reg.Routes(b.replyRoutes()...)
	reg.Routes(b.gatewayRoutes()...)
	b.county = reg.CountyWide(b.countyGateway())
	reg.Codes("accounts", b.namesEntry)
	reg.Kind(muster.Kind, view.KindRules{OnWall: true, WakesPhone: func(c policy.Caller, r *domain.Record) bool {
		p := muster.Of(r).Person(c.User.String())
		return p != nil && p.Called > 0 && p.Answer == ""
	}})
	reg.StepHook(app.StepHook{Validate: onlyByItsPage})
	b.toTelephones = reg.Copies(matter.Copy{
		Outside: b.wordsOutside,
		Kinds:   []string{muster.Kind},
		Reads: func(c policy.Caller, r *domain.Record, path string) bool { // who is called has to know what for
			person := muster.Of(r).Person(c.User.String())
			return path == domain.FieldTitle && person != nil && person.Called > 0
		},
	})
	reg.Receivers(b.receivers)
	reg.OnCommit(b.carried)
	b.integrations.AddSender(integration.Sender{Held: b.held, Wake: b.wake})
	reg.Health(b.check)
	reg.Job(jobs.Job{Name: "callouts.advance", InTrial: true, Every: lookEvery, Wake: b.newWake(), Run: b.advance})
	// Each way has its own jobs, so that a provider that hangs holds up neither the pages nor another provider.
	for i, name := range []string{"callouts.send", "callouts.voice"} {
		send := func(ctx context.Context) error { return b.sendQueue(ctx, smsAndVoice[i]) }
		ask := func(ctx context.Context) error { return b.askReceipts(ctx, smsAndVoice[i]) }
		reg.Job(jobs.Job{Name: name, Every: lookEvery, Wake: b.newWake(), Run: send, Unchecked: true},
			jobs.Job{Name: name + "_receipts", Every: lookEvery, Run: ask, Unchecked: true})
	}
	reg.Job(jobs.Job{Name: "callouts.post", Every: lookEvery, Wake: b.newWake(), Run: b.tellGroups, Unchecked: true})
	b.confirmations.wake = make(chan struct{}, 1)
	reg.Job(jobs.Job{Name: "callouts.confirm", Every: lookEvery, Wake: b.confirmations.wake, Run: b.sendConfirmations, Unchecked: true})
	dispatched, carded := make(chan struct{}, 1), make(chan struct{}, 1)
	reg.OnCommit(func(rows []store.Row) {
		if slices.ContainsFunc(rows, func(row store.Row) bool { return records.IsEmergency(row.Record) }) {
			ledger.Signal(dispatched)
		}
	})
	b.integrations.AddSender(integration.Sender{Held: b.heldTexts, Wake: func() { ledger.Signal(dispatched); ledger.Signal(carded) }})
	reg.Job(jobs.Job{Name: "callouts.dispatches", Every: 4 * lookEvery, Wake: dispatched, Run: b.textDispatches, Unchecked: true},
		jobs.Job{Name: "callouts.cards", Every: 5 * time.Minute, Wake: carded, Run: b.textCards, Unchecked: true},
		jobs.Job{Name: "callouts.tasks", Every: 4 * lookEvery, Run: b.textTasks, Unchecked: true})
	task.Texts.Provide(reg, b.textsAbout)
	return b
}

func (b *Callouts) newWake() chan struct{} {
	b.wakes = append(b.wakes, make(chan struct{}, 1))
	return b.wakes[len(b.wakes)-1]
}

func (b *Callouts) wake() {
	for _, job := range b.wakes {
		ledger.Signal(job)
	}
}

func (b *Callouts) carried(rows []store.Row) {
	for _, row := range rows {
		if kind := row.Record.Definition.ID; kind == muster.Kind || kind == records.KindIncident || heard(row.Record) {
			b.wake()
			return
		}
	}
}

// onlyByItsPage keeps anybody from answering in another's name by the common route of steps.
func onlyByItsPage(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Def.ID == muster.Kind && d.Step.ID == muster.StepAnswer && d.Open == nil {
		wrong.Add("step", "own_page", "请在“召集”页办理", "This is done on the page Call-outs.")
	}
	matter.OnlyVouched(muster.Kind).Validate(t, d, r, wrong)
}

// Package evacuation calls the villages of danger zones during a response, and ticks off their households. The ticks give
// the response its number of evacuated people, and the lists are erased 30 days after it has ended.
package evacuation

import (
	"context"
	"embed"
	"errors"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/household"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const (
	fieldHouseholds = incident.FieldHouseholds
	fieldMoved      = "moved"

	// keptFor follows articles 84 and 85 of the Emergency Response Law: such data serve the emergency alone.
	keptFor = 30 * 24 * time.Hour
	// countPause keeps a response's history from getting a line for every tick.
	countPause = 30 * time.Second
)

type evacuations struct {
	app       *app.App
	beginning *sync.Mutex // keeps two responses from taking one zone at once
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	f := evacuations{a, new(sync.Mutex)}
	reg.Routes(
		route.New(route.Route{Right: incident.Watch, Method: route.Get, Path: "/evacuations", ID: "listEvacuations",
			Query:   []route.Param{{Name: "record", Kind: route.Text, Max: 40, Required: true}},
			Summary: "The evacuation lists of a response, and the danger zones that have none"}, f.ofResponse),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/evacuations", ID: "beginEvacuation", Repeat: route.Harmless,
			Summary: "Begin to evacuate danger zones in a response"}, f.begin),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/evacuations/mine", ID: "listOwnEvacuations",
			Summary: "The lists that the caller ticks off in running responses"}, f.mine),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/evacuations/:id/ticks", ID: "tickHousehold",
			Repeat: route.Operation, Summary: "Say how it stands with one household"}, route.About(f.tick)),
		route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/evacuations/preview", ID: "previewHouseholds",
			Repeat: route.Harmless, Summary: "How the box reads a pasted table of households"}, preview),
	)
	reg.AlarmRule(reasonStays, f.alarmRule())
	reg.AlarmRule(reasonSilent, f.alarmRule())
	reg.StepHook(app.StepHook{Validate: checkHouseholds})
	reg.StepHook(app.StepHook{Companions: f.guardNumber})
	reg.Job(jobs.Job{Name: "evacuation.follow", InTrial: true, Every: 5 * time.Second, Run: f.follow})
}

func (f evacuations) now() int64 {
	now, _ := f.app.Node.Now()
	return now
}

// eachList visits the lists of a tenant that are not purged, each with its response.
func (f evacuations) eachList(tenant string, visit func(list, response *domain.Record) error) (failed error) {
	err := f.app.Records.Each(records.KeyOf("s", tenant, household.Kind, "active"), 0, math.MaxInt64, func(list *domain.Record) error {
		id, _ := records.Origin(list)
		response, err := f.app.Records.Record(id)
		if err == nil {
			err = visit(list, response)
		}
		failed = errors.Join(failed, err) // One list that fails keeps no other from its turn.
		return nil
	})
	return errors.Join(failed, err)
}

// follow carries the ticks into their responses, call-outs and alarms, lists added people, and purges expired lists.
func (f evacuations) follow(ctx context.Context) (failed error) {
	for _, tenant := range f.app.Intake.Seats() {
		counted := map[envelope.RecordID]bool{}
		failed = errors.Join(failed, f.eachList(tenant, func(list, response *domain.Record) error {
			ended := records.LastStep(response, domain.StepEnd).At
			if response.Erased || response.State != "active" && f.now()-ended >= keptFor.Milliseconds() {
				return f.purge(ctx, list)
			}
			if counted[response.ID] || !f.app.Node.HoldsSeat(response.Custodian) {
				return nil
			}
			counted[response.ID] = true
			e, err := incident.Of(f.app).Evacuation(response, incident.Latest)
			return errors.Join(err, f.answerByTicks(ctx, response, e.Lists), f.ring(ctx, response), f.count(ctx, response, e.Counts),
				f.supplement(ctx, response, e.Incomplete))
		}))
	}
	return failed
}

func (f evacuations) purge(ctx context.Context, list *domain.Record) error {
	if _, quality := f.app.Node.Now(); quality != envelope.TimeSet && quality != envelope.TimeSynced {
		return nil // A wrong clock must not erase anything.
	}
	box := f.app.Commands.SystemCaller(list.Custodian)
	end, err := f.app.Commands.DraftStep(box, list.ID, "end", "", matter.Input{})
	if err != nil {
		return err
	}
	erase, err := f.app.Commands.DraftStep(box, list.ID, "erase", "", matter.Input{Inputs: map[string]any{"reason": "retention"}})
	if err == nil {
		_, err = f.app.Commands.Submit(ctx, end, erase)
	}
	return err
}

// count writes the sum of the ticks into a response. Ticks that come late from a phone count after its end, too.
func (f evacuations) count(ctx context.Context, response *domain.Record, counts incident.Counts) error {
	recently := slices.ContainsFunc(response.Steps, func(e domain.Entry) bool {
		return marks.Of(e) == marks.Evacuated && f.now()-e.At < countPause.Milliseconds()
	})
	// A sum without an unread list would lose its people.
	if !counts.Ticked || counts.Unread > 0 || recently || response.Open[fieldMoved] == counts.Moved {
		return nil
	}
	_, err := f.app.Commands.StepWith(ctx, f.app.Commands.SystemCaller(response.Custodian), response.ID, records.StepRestate, "",
		matter.Input{Fields: map[string]any{fieldMoved: counts.Moved}}, marks.Evacuated.Values())
	return err
}

// guardNumber refuses a typed number of evacuated people while lists give it, since the next tick would replace it.
func (f evacuations) guardNumber(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	typed, says := d.Values.Open[fieldMoved]
	if r == nil || !says || !domain.IsResponse(d.Def) || c.User.IsZero() || typed == r.Open[fieldMoved] {
		return nil, nil
	}
	if lists, err := incident.Of(f.app).Lists(r.ID); err != nil || len(lists) == 0 {
		return nil, err
	}
	return nil, errs.Wrong(fieldMoved, "counted", "已转移人数来自逐户勾选。名单之外的人，请记在转移名单的“名单外人员”里",
		"This number comes from the evacuation lists. Enter further people there, as “Not on the list”.")
}

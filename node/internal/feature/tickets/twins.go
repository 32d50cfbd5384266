package tickets

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// A source may give one ticket to two tenants, as when it cannot reach the first. This file finds such twins.
//
// A box can read only its own ticket's number, and derives the twin's id from it. The box whose ticket comes later in the
// county's order therefore finds the pair. Its tie names the other ticket, and so tells that one's box.

var bucketTwins = localdb.Cache("ticket_twins") // the ids of the tickets that wait for a decision

const twinsWithin = 90 * records.Day

const reasonTwin = "ticket_twice"

// rowNumber is a number that any two lists may share.
var rowNumber = regexp.MustCompile(`^\d{1,5}$`)

func (b *Tickets) twinScope() (scope string, active bool, err error) {
	scope, _, err = b.app.Intake.SeatScope()
	return scope, b.app.Node.InCounty(), err
}

// namesakes returns a ticket's number, and the tickets that other tenants got under it.
func (b *Tickets) namesakes(r *domain.Record) (number string, all []*domain.Record, err error) {
	_, relation := records.Origin(r)
	if !records.IsTicket(r) || r.Erased || r.Refused || relation == records.RelationSameNumber { // That is known to be another caller's.
		return "", nil, nil
	}
	values, err := b.app.Records.Inspect(r).Values(integration.FieldNumber)
	number, source := records.Text(values[integration.FieldNumber]), r.Text("source")
	if err != nil || number == "" {
		return "", nil, err
	}
	if r.Definition.ID == records.KindPetition {
		source = integration.SourcePetition
	}
	for _, tenant := range b.app.Node.Policy().MemberTenants() {
		system := integration.System{Tenant: tenant, SystemSettings: integration.SystemSettings{Source: source}}
		other, err := b.integrations.Find(system.TicketID(number))
		if err != nil {
			return "", nil, err
		}
		if other != nil && other.ID != r.ID && !other.Erased && !other.Refused {
			all = append(all, other)
		}
	}
	return number, all, nil
}

// areTwins reports whether a namesake is likely enough the same ticket to hold an answer back. A tie is open to every reader
// of its matter, so none leads to a restricted one, and an accusation has none.
func (b *Tickets) areTwins(r, other *domain.Record) bool {
	for _, each := range []*domain.Record{r, other} {
		def, known := b.app.Node.Policy().Definition(each.Definition)
		if !known || domain.Accuses(def, each) {
			return false
		}
		if result, _ := status.ResultOf(def, each); result.Step.Step == integration.StepEnded {
			return false // Its source waits for no answer.
		}
	}
	return time.UnixMilli(r.CreatedAt).Sub(time.UnixMilli(other.CreatedAt)).Abs() <= twinsWithin && !b.integrations.Restricted(other)
}

// followTwins handles a changed ticket of any tenant.
func (b *Tickets) followTwins(ctx context.Context, r *domain.Record) error {
	tied := records.Tied(r, marks.Twin)
	past := b.integrations.Done(r) && b.integrations.Now().Sub(time.UnixMilli(r.CreatedAt)) > twinsWithin
	if !records.IsTicket(r) || past && len(tied) == 0 {
		return nil
	}
	if len(tied) == 0 && b.app.Node.HoldsSeat(r.Custodian) {
		if ordered, err := b.app.Replication.Ordered(r.ID); !ordered {
			return cmp.Or(err, jobs.ErrNotYet) // A twin may still come before it, and being ordered is no change in the feed.
		}
	}
	err := b.tieTwins(ctx, r)
	for _, id := range tied {
		twin, failed := b.integrations.Find(id)
		if twin != nil {
			failed = b.tieTwins(ctx, twin)
		}
		err = errors.Join(err, failed)
	}
	return err
}

// tieTwins ties a ticket of this box to its twins, and puts it before the desk while it waits for a decision.
func (b *Tickets) tieTwins(ctx context.Context, r *domain.Record) error {
	if !b.app.Node.HoldsSeat(r.Custodian) {
		return nil
	}
	number, others, err := b.namesakes(r)
	if err != nil {
		return err
	}
	for _, other := range others {
		if rowNumber.MatchString(number) || !b.areTwins(r, other) || slices.Contains(records.Tied(r, marks.Twin), other.ID) {
			continue
		}
		note := matter.Input{Note: b.app.Node.Policy().Name(other.Reporter) + "也收到了同一单号的工单。"}
		r, err = b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, integration.StepSignal, "", note,
			marks.Tie(marks.Twin, other.ID))
		if err != nil {
			return err
		}
	}
	twins, err := b.integrations.TwinsOf(r)
	_, listed, failed := b.app.KV.Get(bucketTwins, r.ID[:])
	waits := len(twins.Undecided) > 0 && !r.Erased
	if err = errors.Join(err, failed); err != nil || waits == listed {
		return err
	}
	if err := b.ringTwin(ctx, r, waits); err != nil {
		return err
	}
	if waits {
		return b.app.KV.Put(bucketTwins, r.ID[:], []byte{1}, time.Time{})
	}
	return b.app.KV.Delete(bucketTwins, r.ID[:])
}

// ringTwin raises a ticket's one alarm, or clears it.
func (b *Tickets) ringTwin(ctx context.Context, r *domain.Record, waits bool) error {
	alarm := matter.Alarm{Reason: reasonTwin, Level: 3, Record: r.ID, Target: r.Custodian, For: r.Custodian}
	if waits {
		return b.app.Intake.RaiseOnce(ctx, alarm)
	}
	return b.app.Commands.EndAlarm(ctx, alarm.ID(), matter.CauseHandled, "")
}

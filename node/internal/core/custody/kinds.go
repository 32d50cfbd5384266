package custody

import (
	"context"
	"errors"
	"math"
	"reflect"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// ErrLevel means that a level is in force already, or beyond this release.
var ErrLevel error = &policy.CountyError{Code: "level", Text: domain.Text{ZH: "这一级规则已经启用，或者本机版本还不认识它；没有做任何改动",
	EN: "these rules are in force already, or this release does not know them; nothing was changed"}}

// SaveLevel writes the rules level to the identity file.
func (b *Custody) SaveLevel(level uint16) error {
	return b.Ledger.ID.SetExtra(map[string]string{ledger.ExtraLevel: strconv.Itoa(int(level))})
}

// NeededLevel is what whoever reads the box's work has to know: the highest
// level of the kinds that it goes by, and of what it said.
func (b *Custody) NeededLevel() uint16 {
	needed := b.Ledger.WrittenLevel()
	for _, def := range b.Ledger.Policy.Load().Definitions {
		needed = max(needed, def.Level)
	}
	return needed
}

// AdoptsKinds: a box whose store is made anew does not know its county for a
// while, and agrees on nothing alone meanwhile.
func (b *Custody) AdoptsKinds() bool {
	if b.Ledger.Organisation() == "" {
		return false
	}
	if !b.Ledger.InCounty() {
		return true
	}
	members := b.Ledger.Policy.Load().Members
	return members != nil && members.Seat(members.County).Origin == b.Ledger.ID.Origin()
}

// What a release knows better about deadlines holds for matters that are there
// already: the box derives due times again, and brings open matters under the
// version of their kind that is in force, where their own lacks a step that the
// law gives people.

const (
	newerEvery = 10 * time.Minute
	batchSize  = 100
)

// PerBatch returns a function to call before each record, which waits only before each batch of them. Quiet also waits for
// the commit of the job's own last write, so a job that called it for every record would get through four a second.
func PerBatch(wait func(context.Context)) func(context.Context) {
	n := 0
	return func(ctx context.Context) {
		if n%batchSize == 0 {
			wait(ctx)
		}
		n++
	}
}

// renewed are the kinds whose open matters move to the version in force.
var renewed = []string{records.KindPetition, records.KindEvent, "hazard", "errand", "legal_aid", records.KindMediation}

// levelRenewed is the level from which versions of these kinds were made to take over open matters.
const levelRenewed = 4

// MigrateRecords moves open matters to the kinds in force, and recomputes their deadlines.
func (b *Custody) MigrateRecords(ctx context.Context) error {
	if b.Ledger.Organisation() == "" || b.Ledger.Storage.Space.Take(0) != nil {
		return nil
	}
	return errors.Join(b.renewOpen(ctx), b.Lookup.FollowDeadlines(ctx))
}

// renewOpen moves open matters of earlier versions, and closed ones that may
// be opened again.
func (b *Custody) renewOpen(ctx context.Context) (failed error) {
	p, yield := b.Ledger.Policy.Load(), PerBatch(b.Ledger.Yield)
	for _, kind := range renewed {
		now, _, ok := p.Kind(kind)
		if !ok || now.Level < levelRenewed && kind != records.KindPetition {
			continue
		}
		stays := map[envelope.DefinitionRef]bool{} // Deadlines that the office sets are for new matters.
		for ref, old := range p.Definitions {
			ownDeadlines := catalog.DiffersOnlyInDeadlines(old, now) && !reflect.DeepEqual(old.Profiles, now.Profiles)
			stays[ref] = ref.Version >= now.Version || ownDeadlines
		}
		lists := [][]byte{records.KeyOf("ko", kind)}
		for _, custodian := range p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
			if kind == records.KindPetition {
				lists = append(lists, records.KeyOf("s", custodian, kind, "closed"))
			}
		}
		for _, list := range lists {
			failed = errors.Join(failed, b.Ledger.EachBetween(list, 0, math.MaxInt64, func(r *domain.Record) error {
				if stays[r.Definition] || !b.renews(p, now, r) {
					return ctx.Err()
				}
				yield(ctx) // people first
				failed = errors.Join(failed, b.renew(ctx, now, r.ID))
				return ctx.Err()
			}))
		}
	}
	return failed
}

// renews reports whether a matter moves. Earlier accusations ask for more,
// see restateAccusations; what people closed stays as it was.
func (b *Custody) renews(p *policy.Policy, now *domain.Definition, r *domain.Record) bool {
	old, known := p.Definition(r.Definition)
	if !known || !b.Ledger.HoldsSeat(r.Custodian) || r.Erased || r.Merged() || r.Refused ||
		domain.Accuses(old, r.Bare()) && !domain.AsksAccused(old) {
		return false
	}
	if now.ID != records.KindPetition {
		// A step would void an acceptance of the offer that is on its way. Texts from before level 3 were not written for outsiders.
		return status.IsOpen(old, r) && r.Offer == nil && (old.Level > domain.LevelWords || now.ID == records.KindEvent && !r.Has("receipt"))
	}
	return status.IsOpen(old, r) || r.Text("close_reason") == "no_review" // Somebody may have asked in time all the same.
}

func (b *Custody) renew(ctx context.Context, now *domain.Definition, id envelope.RecordID) error {
	return b.Ledger.Do(ctx, func(t *ledger.Turn) error {
		r, err := t.Record(id)
		if err != nil || r.Definition.Version >= now.Version {
			return err
		}
		_, ref, _ := t.Policy().Kind(now.ID)
		step, _ := records.StepOf(now, domain.Restate)
		_, err = t.Stage(&envelope.Operation{Record: id, Class: envelope.ClassA, Step: step, Definition: ref,
			Actor: envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox}}, nil)
		return err
	})
}

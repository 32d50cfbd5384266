// Package conversion turns a matter into one of another kind, as a step's `opens` declares it, and closes the source with the
// outcome. The source keeps its number, its receipt and its ticket, so the answer goes back the way that the complaint came.
// It also splits a call that has several demands.
package conversion

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Steps that a kind with conversions has beside them.
const (
	stepJoin       = "join_other"
	stepComeBack   = "come_back"
	stepUnsettle   = "unsettle"
	stepOverturned = "overturned"
)

type service struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	s := &service{app: a}
	reg.StepHook(app.StepHook{Companions: s.companions, Validate: s.guardConversion})
	reg.StepHook(app.StepHook{Validate: guardMerge})
	reg.StepHook(app.StepHook{Take: matter.Planned(s.plan)})
	reg.Inbox(view.InboxSource{ID: "converted", Title: domain.Text{ZH: "已转办的特急事项", EN: "Converted emergencies"},
		Who: []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}, Read: s.convertedEmergencies})
	reg.StepHook(app.StepHook{Choose: s.chooseJoin})
	reg.RecordSection(s.annotate)
	reg.Index(ledger.Lists{Part: "conversion", Version: 1, Of: index, Feeds: func(r *domain.Record) bool {
		_, converted := records.Successor(r)
		return converted
	}})
	reg.Consumer(jobs.Consumer{Name: "conversion.follow", InTrial: true, Scope: s.scope, Rescan: s.rescan, Handle: s.handle})
}

// scope has a version, so that open matters are looked at again when the rule by which sources follow has changed.
func (s *service) scope() (string, bool, error) {
	seats, active, err := s.app.Intake.SeatScope()
	return "2 " + seats, active, err
}

// index lists converted matters under their successor, and the waiting ones under their tenant. Only kinds of rules level 3
// are converted.
func index(d *ledger.Deriver, _ *policy.Policy, _ string) {
	successor, converted := records.Successor(d.R)
	if !converted {
		return
	}
	d.Key(records.SourcesKey(successor), d.R.CreatedAt)
	if d.R.State == domain.StateConverted {
		d.Key(records.ConvertedKey(d.R.Custodian), d.R.CreatedAt)
	}
}

// eachSource visits the matters that a record answers, also those of the records that were merged into it.
func (s *service) eachSource(r *domain.Record, visit func(*domain.Record) error) (failed error) {
	p := s.app.Node.Policy()
	isTarget := slices.ContainsFunc(p.MatterKinds(), func(kind string) bool {
		def, _, known := p.Kind(kind)
		return known && openingTo(def, r.Definition.ID) != nil
	})
	if !isTarget {
		return nil
	}
	for _, id := range slices.Concat([]envelope.RecordID{r.ID}, r.Children) {
		failed = errors.Join(failed, s.app.Records.Each(records.SourcesKey(id), 0, math.MaxInt64, visit), s.eachAlongside(id, visit))
	}
	return failed
}

// eachAlongside visits the sources that stayed at work beside a successor. They have no index of their own.
func (s *service) eachAlongside(id envelope.RecordID, visit func(*domain.Record) error) (failed error) {
	successor, err := s.app.Records.Record(id)
	if err != nil {
		return ignoreMissing(err)
	}
	sources := records.Tied(successor, marks.SameAs)
	if origin, relation := records.Origin(successor); relation == records.RelationConvertedFrom && !slices.Contains(sources, origin) {
		sources = append(sources, origin)
	}
	for _, sourceID := range sources {
		source, err := s.app.Records.Record(sourceID)
		if err != nil {
			failed = errors.Join(failed, ignoreMissing(err))
		} else if other, _ := records.Alongside(source); other == id {
			failed = errors.Join(failed, visit(source))
		}
	}
	return failed
}

func (s *service) rescan(_ context.Context, visit func(envelope.RecordID) error) error {
	failed := s.app.Records.Refresh()
	for _, kind := range s.app.Node.Policy().MatterKinds() {
		failed = errors.Join(failed, s.app.Records.Each(records.KeyOf("ko", kind), 0, math.MaxInt64, func(r *domain.Record) error {
			_, converted := records.AnySuccessor(r)
			if _, relation := records.Origin(r); !converted && relation != records.RelationConvertedFrom {
				return nil
			}
			return visit(r.ID)
		}))
	}
	return failed
}

// handle brings a changed source up to date, or the sources of a changed successor.
func (s *service) handle(ctx context.Context, r *domain.Record) error {
	if err := s.grantForReceipts(ctx, r); err != nil {
		return err
	}
	if _, converted := records.AnySuccessor(r); converted {
		return s.follow(ctx, r)
	}
	if def, known := s.app.Node.Policy().Definition(r.Definition); !known || !isCasework(def) {
		return nil
	}
	if err := errors.Join(s.retire(ctx, r), s.tellPetition(ctx, r)); err != nil || len(r.Steps) < 2 {
		return err
	}
	return s.eachSource(r, func(source *domain.Record) error { return s.follow(ctx, source) })
}

func isCasework(def *domain.Definition) bool {
	return def.Family == domain.FamilyEvent || def.Family == domain.FamilyMediation || def.Family == domain.FamilyPetition
}

// successorOf returns the matter that people work on in place of a source, with its kind.
func (s *service) successorOf(source *domain.Record) (*domain.Record, *domain.Definition, error) {
	id, _ := records.AnySuccessor(source)
	r, err := s.app.Records.Record(id)
	if err == nil {
		r, err = status.Lead(r, s.app.Records.Record)
	}
	if err != nil {
		return nil, nil, err
	}
	def, known := s.app.Node.Policy().Definition(r.Definition)
	if !known {
		return nil, nil, errs.ErrNotFound
	}
	return r, def, nil
}

// openingTo returns how matters of one kind are converted to another kind, or nil.
func openingTo(def *domain.Definition, kind string) *domain.Opening {
	for i := range def.Steps {
		if step := &def.Steps[i]; step.Converts() && step.Opens.Kind == kind {
			return step.Opens
		}
	}
	return nil
}

// Package conversion turns a matter into one of another kind, as a step's `opens` declares it, and closes the source with the
// outcome. The source keeps its number, its receipt and its ticket, so the answer goes back the way that the complaint came.
package conversion

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Steps that a kind with conversions has beside them.
const (
	stepJoin     = "join_other"
	stepComeBack = "come_back"
	stepUnsettle = "unsettle"
)

type service struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	s := &service{app: a}
	reg.StepHook(app.StepHook{Companions: s.companions, Validate: s.guardConversion})
	reg.ChooseStep(s.chooseJoin)
	reg.RecordSection(s.annotate)
	reg.Index(ledger.Lists{Part: "conversion", Version: 1, Of: index, Feeds: func(r *domain.Record) bool {
		_, converted := records.Successor(r)
		return converted
	}})
	reg.Consumer(jobs.Consumer{Name: "conversion.follow", Scope: a.Intake.SeatScope, Rescan: s.rescan, Handle: s.handle})
}

// index lists converted matters under their successor, and the waiting ones under their tenant. Only kinds of rules level 3
// are converted, so no earlier release meets these keys.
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
		failed = errors.Join(failed, s.app.Records.Each(records.SourcesKey(id), 0, math.MaxInt64, visit))
	}
	return failed
}

func (s *service) rescan(_ context.Context, visit func(envelope.RecordID) error) error {
	failed := s.app.Records.Refresh()
	for _, tenant := range s.app.Intake.Seats() {
		err := s.app.Records.Each(records.ConvertedKey(tenant), 0, math.MaxInt64, func(r *domain.Record) error { return visit(r.ID) })
		failed = errors.Join(failed, err)
	}
	return failed
}

// handle brings a changed source up to date, or the sources of a changed successor.
func (s *service) handle(ctx context.Context, r *domain.Record) error {
	if _, converted := records.Successor(r); converted {
		return s.follow(ctx, r)
	}
	if def, known := s.app.Node.Policy().Definition(r.Definition); !known || !isCasework(def) || len(r.Steps) < 2 {
		return nil
	}
	return s.eachSource(r, func(source *domain.Record) error { return s.follow(ctx, source) })
}

func isCasework(def *domain.Definition) bool {
	return def.Family == domain.FamilyEvent || def.Family == domain.FamilyMediation || def.Family == domain.FamilyPetition
}

// successorOf returns the matter that people work on in place of a source, with its kind.
func (s *service) successorOf(source *domain.Record) (*domain.Record, *domain.Definition, error) {
	id, _ := records.Successor(source)
	r, err := s.app.Records.Get(id)
	for err == nil && r.Merged() {
		r, err = s.app.Records.Get(r.Parent)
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

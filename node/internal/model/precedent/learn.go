package precedent

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/classify"
)

const (
	// mostMatters of a kind are learned from: those that changed last.
	mostMatters = 10_000
	// mostLookedAt ends the search for them where few closed matters are usable.
	mostLookedAt = 3 * mostMatters
)

// What a model is asked.
const (
	askType = iota
	askUnit
	questions
)

// ownVillage is the unit of a matter that went to the village where it happened, whichever village that was.
const ownVillage = "village"

const fieldSubject = "title"

// detailFields say what was reported. Results and replies are left out, because a new report has none.
var detailFields = []string{"content", "facts", "claims"}

// learn trains a model on the closed matters of a tenant and kind.
func (b *Precedents) learn(ctx context.Context, s subject) (*lesson, error) {
	matters, err := b.closedMatters(ctx, s)
	if err != nil || len(matters) < classify.FewestExamples {
		return &lesson{}, err
	}
	slices.SortFunc(matters, func(x, y closed) int {
		return cmp.Or(cmp.Compare(x.cameUp, y.cameUp), slices.Compare(x.id[:], y.id[:]))
	})
	l := &lesson{has: map[envelope.RecordID]bool{}}
	var examples []classify.Example
	for _, m := range matters {
		l.matters, l.has[m.id], examples = append(l.matters, m.id), true, append(examples, m.example)
	}
	l.model, err = classify.Train(ctx, examples, questions)
	return l, err
}

// closed is a matter to learn from.
type closed struct {
	id      envelope.RecordID
	cameUp  int64
	example classify.Example
}

func (b *Precedents) closedMatters(ctx context.Context, s subject) (out []closed, err error) {
	newest, _, _ := b.app.Node.Policy().Kind(s.kind)
	var lists [][]byte
	for _, state := range newest.States {
		if status.PhaseOf(newest, state.ID).Final() {
			lists = append(lists, records.KeyOf("s", s.tenant, s.kind, state.ID))
		}
	}
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	rows := b.app.Records.MergeIndexes(false, lists...)
	for looked := 0; looked < mostLookedAt && len(out) < mostMatters; looked++ {
		hit, more, err := rows.Next()
		if err = errors.Join(err, ctx.Err()); err != nil || !more {
			return out, err
		}
		r, err := b.app.Records.Record(hit.ID)
		if err != nil {
			return nil, err
		}
		def, usable, err := b.usable(r)
		if err != nil {
			return nil, err
		}
		if !usable {
			continue
		}
		report, err := b.reportOf(def, r)
		if err != nil {
			return nil, err
		}
		if labels := labelsOf(def, r); strings.TrimSpace(report.Subject+report.Details) != "" {
			out = append(out, closed{r.ID, ledger.CameUp(r), classify.Example{Report: report, Labels: labels[:]}})
		}
	}
	return out, nil
}

// usable reports whether a matter may be learned from and shown as a reason. A held matter is restricted, so it is not.
// Neither is what a sensor wrote or what no person ever handled, since nobody decided its type.
func (b *Precedents) usable(r *domain.Record) (def *domain.Definition, usable bool, err error) {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known || released.Withheld(def, r) || r.Merged() || status.IsOpen(def, r) {
		return def, false, nil
	}
	byPerson := func(e domain.Entry) bool { return e.Actor.Role != domain.RoleBox }
	if r.Text("source") == records.SourceSensor || r.Import == "" && !slices.ContainsFunc(r.Steps, byPerson) {
		return def, false, nil
	}
	usable, err = b.app.Records.InEffect(r)
	return def, usable, err
}

// labelsOf returns the final type of a matter, and the last unit to which its centre sent it and from which it did not come back.
func labelsOf(def *domain.Definition, r *domain.Record) (labels [questions]string) {
	labels[askType] = r.Text(def.Search.Type)
	for _, e := range records.StandingSteps(r) {
		step, known := def.Step(e.Step)
		switch {
		case !known || step.Effect != domain.Move:
		case step.Holder == domain.HolderTo && e.Actor.Organisation == r.Custodian:
			labels[askUnit] = e.Target
		case step.ID == "return" && e.Target == r.Custodian, step.ID == "take_back":
			labels[askUnit] = ""
		}
	}
	if unit := labels[askUnit]; unit != "" && unit == r.Text(domain.FieldVillage) {
		labels[askUnit] = ownVillage
	}
	return labels
}

// reportOf decrypts what was reported in a matter, and the names of its people.
func (b *Precedents) reportOf(def *domain.Definition, r *domain.Record) (classify.Report, error) {
	paths := append([]string{fieldSubject}, detailFields...)
	values, err := b.app.Records.Inspect(r).Values(append(paths, records.PathsOf(r, def.Search.Names)...)...)
	return reportIn(def, values), err
}

// reportIn picks a report out of plain values. It takes only texts that everybody who works on the matter may read.
func reportIn(def *domain.Definition, values map[string]any) (report classify.Report) {
	text := func(path string) string {
		if f, ok := def.FieldAt(path); !ok || f.Sensitivity != domain.SenseTeam || f.Mask != "" {
			return ""
		}
		return records.Text(values[path])
	}
	report.Subject = text(fieldSubject)
	for _, path := range detailFields {
		if details := text(path); details != "" {
			report.Details += details + "\n"
		}
	}
	for path, value := range values {
		if slices.Contains(def.Search.Names, records.PatternOf(path)) {
			report.Names = append(report.Names, records.Text(value))
		}
	}
	// A longer name goes first, so that nothing is left of one that contains another.
	slices.SortFunc(report.Names, func(x, y string) int { return cmp.Or(cmp.Compare(len(y), len(x)), strings.Compare(x, y)) })
	return report
}

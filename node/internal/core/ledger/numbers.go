package ledger

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	RenamePrefix = "renamed/"
)

// noteRenamed compares the organisations that a durable group touched with
// what they were called.
func (b *Ledger) noteRenamed(before *policy.Policy, g *Group) {
	for _, r := range g.Records {
		if r.Definition.ID != records.KindOrganisation {
			continue
		}
		if old := before.ByCode[r.Text("code")]; old != nil &&
			(old.Name != r.Text("name") || !slices.Equal(old.Aliases, r.List("aliases"))) {
			b.markRenamed(r)
		}
	}
}

// noteReplayedNames: the store does not have the group yet, so nobody knows
// whether its names were listed.
func (b *Ledger) noteReplayedNames(g *Group) {
	for _, r := range g.Records {
		if r.Definition.ID == records.KindOrganisation && len(r.Steps) > 1 {
			b.markRenamed(r)
		}
	}
}

func (b *Ledger) markRenamed(r *domain.Record) {
	if err := b.KV.Put(records.BucketBox, []byte(RenamePrefix+r.Text("code")), []byte{1}, time.Time{}); err != nil {
		b.Log.Error("matters are not found by the new name until the index is built again", "organisation", r.Text("code"), "err", err)
	}
	Signal(b.Lifecycle.Renamed)
}

// Numbers for people are given by a seat without asking. A restored box, or
// one that took a seat over, may give one that stands on another matter,
// wherever that lies by now: the earlier in the order keeps it. The other gets a
// new one from the box that has it, by an operation that quotes both, and
// somebody is told to tell the parties.

// MayRepeat: the box does not know all numbers that its seat gave.
func (b *Ledger) MayRepeat() bool {
	return b.ID.Incarnation() > b.ID.Federated() || b.Policy.Load().Seat(b.Organisation()).Term > 1
}

// followSeries counts numbers that this box did not give itself, so that it
// goes on behind them: after it was restored, or with another's seat.
func (t *orderTurn) followSeries(j *judgement) error {
	def, known := t.base.Definition(j.entry.Op.Definition)
	if !known || j.verdict.Code != envelope.Applied {
		return nil
	}
	return errors.Join(t.Follow(def, j.before, j.entry.Op, j.entry.Op.At), t.followRestated(j.entry.Op, j.base))
}

// Follow has a series go on behind a number that stands already: one that came with
// an import, from another box, or out of the journal.
func (t *Turn) Follow(def *domain.Definition, r *domain.Record, op *envelope.Operation, at int64) error {
	number, ok := op.Open[domain.InNumber].(string)
	if !ok || def.Number == nil {
		return t.followDossiers(r, op)
	}
	s := t.seriesFor(def, r, op, at)
	n, ok := s.Sequence(number)
	if !ok {
		return nil
	}
	last, err := t.last(s.name)
	if err == nil && n > last {
		t.Own.series[s.name] = n
	}
	return err
}

// maxSequence is more than any office counts in a year. What lies beyond it is
// another number that somebody wrote into the place of this one.
const maxSequence = 999_999

// Sequence reads the running number out of one of the series, with whatever
// brackets and zeros people write it; ok is false for all others.
func (s Series) Sequence(number string) (n int64, ok bool) {
	before, after, ok := strings.Cut(s.Pattern, "{seq")
	if !ok {
		return 0, false
	}
	_, after, _ = strings.Cut(after, "}")
	rest, ok := strings.CutPrefix(records.FoldNumber(number), records.FoldNumber(records.FormatNumber(before, s.Abbr, s.Year, 0)))
	if !ok {
		return 0, false
	}
	if rest, ok = strings.CutSuffix(rest, records.FoldNumber(records.FormatNumber(after, s.Abbr, s.Year, 0))); !ok {
		return 0, false
	}
	n, err := strconv.ParseInt(rest, 10, 64)
	return n, err == nil && n > 0 && n <= maxSequence
}

// OwnCaller acts as the box: cards, alarms, adopting definitions.
func (b *Ledger) OwnCaller() policy.Caller { return b.SystemCaller(b.ID.Organisation()) }

// SystemCaller acts as the box on what belongs to a custodian whose seat it
// has.
func (b *Ledger) SystemCaller(custodian string) policy.Caller {
	return policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleBox, Organisation: custodian}}}}
}

// NextNumber gives an operation its number. Committees with the same abbreviation count on together,
// because their numbers look alike.
func (t *Turn) NextNumber(def *domain.Definition, r *domain.Record, op *envelope.Operation, at int64) (string, error) {
	own := t.seriesFor(def, r, op, at)
	var highest int64
	for _, s := range append(t.namesakeSeries(def, r, op, at), own) {
		if err := t.skipLost(def, s); err != nil {
			return "", err
		}
		last, err := t.last(s.name)
		if err != nil {
			return "", err
		}
		highest = max(highest, last)
	}
	t.Own.series[own.name] = highest + 1
	return own.Number(highest + 1), nil
}

// namesakeSeries returns the series of other units that print the same numbers as that of the operation.
func (t *Turn) namesakeSeries(def *domain.Definition, r *domain.Record, op *envelope.Operation, at int64) (alike []Series) {
	p := t.Policy()
	org := numberingOrganisation(def.Number, r, op)
	unit := p.ByCode[org]
	if unit == nil || !strings.Contains(def.Number.Pattern, "{abbr}") {
		return nil
	}
	abbr := t.seriesOf(org, def, r, op, at).Abbr
	for code, other := range p.ByCode {
		if code == org || other.Level != unit.Level || !strings.Contains(abbr, p.Abbr(code)) {
			continue
		}
		if s := t.seriesOf(code, def, r, op, at); s.Abbr == abbr {
			alike = append(alike, s)
		}
	}
	return alike
}

// Series is one row of numbers for people.
type Series struct {
	name    string
	Pattern string
	Abbr    string
	Year    int
}

func (s Series) Number(n int64) string { return records.FormatNumber(s.Pattern, s.Abbr, s.Year, n) }

// seriesFor returns the series to which the number of an operation belongs.
func (t *Turn) seriesFor(def *domain.Definition, r *domain.Record, op *envelope.Operation, at int64) Series {
	return t.seriesOf(numberingOrganisation(def.Number, r, op), def, r, op, at)
}

// seriesOf returns the series of a unit, or of the custodian if org is empty. Each tenant counts by itself,
// so one that numbers for another tenant's committee puts its own abbreviation before the committee's.
func (t *Turn) seriesOf(org string, def *domain.Definition, r *domain.Record, op *envelope.Operation, at int64) Series {
	own := t.Box.ID.Organisation()
	custodian := own
	if t.Box.InCounty() {
		custodian = t.Policy().TenantOf(op.Actor.Organisation)
	}
	org = cmp.Or(org, custodian)
	s := Series{Pattern: def.Number.Pattern, Abbr: t.Policy().Abbr(org), Year: time.UnixMilli(at).In(records.Local).Year()}
	if s.name = records.SeriesOf(def, org, s.Year); custodian != own {
		s.name += "|" + custodian
	}
	if t.Box.InCounty() && t.Policy().TenantOf(org) != custodian {
		s.Abbr = t.Policy().Abbr(custodian) + s.Abbr
	}
	if given, counted := op.Open[domain.InNumber].(string); counted && strings.Contains(given, s.Abbr+records.ApartMark) ||
		!counted && domain.AsksAccused(def) && domain.WouldAccuse(def, r, op) {
		s.Abbr, s.name = s.Abbr+records.ApartMark, s.name+"|"+records.ApartMark
	}
	return s
}

// numberingOrganisation returns the unit in the field that the rule counts by, or "" if there is none.
func numberingOrganisation(rule *domain.NumberRule, r *domain.Record, op *envelope.Operation) string {
	for _, per := range rule.Per {
		if per == "year" {
			continue
		}
		if v, ok := op.Open[per].(string); ok && v != "" {
			return v
		}
		if r != nil && r.Text(per) != "" {
			return r.Text(per)
		}
	}
	return ""
}

// A box that went back to an older disk may take a report a second time before
// it hears of the first. When both stand in the order they are one matter: the
// one on which nobody worked is merged into the other, people are told, and
// both numbers find it. What is still to be made one stands in local.db.
const TwicePrefix = "twice/"

// markTwice notes that two matters answer one request. The later one may be of
// another box, which bound its key under a secret of its own.
func (b *Ledger) markTwice(first, second Claim) {
	key := []byte(TwicePrefix + first.Record.String() + "/" + second.Record.String())
	if err := b.KV.Put(records.BucketBox, key, []byte{1}, time.Time{}); err != nil {
		b.Log.Error("a report that stands twice is left to people", "first", first.Record, "second", second.Record, "err", err)
	}
}

// Merge takes both halves of a merge as the box.
func (t *Turn) Merge(child, parent envelope.RecordID) error {
	r, err := t.Record(child)
	if err != nil {
		return err
	}
	def, _ := t.Policy().Definition(r.Definition)
	err = t.stageHalf(child, domain.MergeInto, map[string]any{domain.InRecord: parent.String(), domain.InReason: records.ReasonSame})
	if err != nil {
		return err
	}
	main, err := t.Record(parent)
	if err != nil {
		return err
	}
	return t.stageHalf(parent, domain.MergeFrom,
		map[string]any{domain.InRecord: child.String(), domain.InClocks: policy.MergedClocks(def, r, main)})
}

func (t *Turn) stageHalf(id envelope.RecordID, effect domain.Effect, open map[string]any) error {
	r, err := t.Record(id)
	if err != nil {
		return err
	}
	def, _ := t.Policy().Definition(r.Definition)
	step, ok := records.StepOf(def, effect)
	if !ok {
		return &errs.Refusal{Verdict: envelope.Verdict{Code: envelope.Invalid, Reason: domain.ReasonStep}, Record: r}
	}
	_, err = t.Stage(&envelope.Operation{Record: id, Class: envelope.ClassA, Step: step, Definition: r.Definition,
		Actor: envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox}, Open: open}, nil)
	return err
}

package upkeep

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
)

// While the clock is unsure matters get no number, and their steps may bear a wrong date. Both are made
// up for when it is sure again, before any card is issued.

const (
	listUnsure = "unsure"
	keySure    = "clock/sure"
	sureEvery  = 10 * time.Minute // how often it is kept
)

// sure is when the clock was last known to be believed.
type sure struct {
	At  int64  `json:"at"`  // Unix ms; 0 when that is not known
	Seq uint64 `json:"seq"` // of the box's newest operation then
}

func (b *Upkeep) loadSure() error {
	raw, found, err := b.Ledger.KV.Get(records.BucketBox, []byte(keySure))
	if err != nil || !found {
		return err
	}
	return json.Unmarshal(raw, &b.sure)
}

func (b *Upkeep) keepSure(now sure) error {
	if time.UnixMilli(now.At).Sub(time.UnixMilli(b.sure.At)).Abs() < sureEvery {
		return nil
	}
	raw, err := json.Marshal(now)
	if err == nil {
		err = b.Ledger.KV.Put(records.BucketBox, []byte(keySure), raw, time.Time{})
	}
	if err == nil {
		b.sure = now
	}
	return err
}

// JudgeClock holds the clock of a box that starts against the time when it was last believed.
func (b *Upkeep) JudgeClock() {
	b.Ledger.Clock.Begin(b.sure.At, b.Ledger.InCounty() && !b.Ledger.Opts.Offline && !b.Ledger.IsTrial())
}

// owesNumber: the step that gives it was taken while nobody knew the year.
func owesNumber(def *domain.Definition, r *domain.Record) bool {
	return r.Number == "" && slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return records.Unsure(e.Time) && def.Number.Gives(e.Step)
	})
}

// hasUnsure reports whether a step under an unsure clock has not been dated.
func hasUnsure(r *domain.Record) bool {
	return slices.ContainsFunc(r.Steps[records.Undated(r):], func(e domain.Entry) bool { return records.Unsure(e.Time) })
}

// listsOfUnsure has the matters that may need a number or a date. A closed one has no deadline, but a dead
// clock would keep it from the systems that are sent what was closed.
func listsOfUnsure(d *ledger.Deriver, _ *policy.Policy, _ string) {
	r := d.R
	if d.Def.Number == nil || r.Erased || !hasUnsure(r) {
		return
	}
	if owesNumber(d.Def, r) || r.Number != "" && (d.Open || r.Steps[len(r.Steps)-1].Time == envelope.TimeUnknown) {
		d.Key(records.KeyOf(listUnsure, r.Custodian), 0)
	}
}

// dateUnsure is called by IssueDueCards, one round at a time and under a clock that is believed.
func (b *Upkeep) dateUnsure(ctx context.Context, _ string, now int64) error {
	round := sure{At: now, Seq: b.Ledger.Flow.Overlay.Answered()}
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	var failed error
	for _, custodian := range b.Ledger.Policy.Load().SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) { // all, before the time is kept
		hits, err := b.Ledger.Store.Index(records.KeyOf(listUnsure, custodian))
		failed = errors.Join(failed, err)
		for _, h := range hits {
			if err := b.date(ctx, h.ID); err != nil {
				failed = errors.Join(failed, fmt.Errorf("numbering and dating %s: %w", h.ID, err))
			}
		}
	}
	if failed != nil {
		return failed
	}
	return b.keepSure(round)
}

// wrongStep finds a step that is not dated yet and whose time cannot be true. A clock that was doubted and
// turns out right leaves none, so deadlines stay as they are.
func (b *Upkeep) wrongStep(r *domain.Record, now int64) (wrong envelope.OpID, found bool) {
	slack, from, passed := timesource.StepBack.Milliseconds(), records.Undated(r), int64(0)
	for i, e := range r.Steps {
		if !records.Unsure(e.Time) {
			passed = e.At
			continue
		}
		earliest := passed
		if e.Op.Origin == b.Ledger.ID.Origin() && e.Op.Incarnation == b.Ledger.ID.Incarnation() && e.Op.Seq > b.sure.Seq {
			earliest = max(earliest, b.sure.At)
		}
		if i >= from && (e.Time == envelope.TimeUnknown || e.At > now+slack || e.At < min(earliest, now)-slack) {
			return e.Op, true
		}
	}
	return wrong, false
}

// date gives a matter the number that it lacks, and has its wrong times count from now.
func (b *Upkeep) date(ctx context.Context, id envelope.RecordID) error {
	return b.Matters.Transact(ctx, func(t *matter.Turn) error {
		r, err := t.Record(id)
		if err != nil {
			return err
		}
		now, quality := b.Ledger.Clock.Now()
		def, _ := t.Policy().Definition(r.Definition)
		wrong, misdated := b.wrongStep(r, now)
		if records.Unsure(quality) || !owesNumber(def, r) && (!misdated || r.Number == "") {
			return nil
		}
		inputs := map[string]any{domain.InReason: records.ReasonLate}
		if misdated {
			inputs[domain.InQuote] = domain.OpText(wrong)
		}
		return t.Renumber(r, r.Number, now, inputs)
	})
}

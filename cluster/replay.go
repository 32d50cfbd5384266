package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// A history holds every entry of the log that changed something. Whoever
// applies it comes to the state of all others: a box whose store is gone does
// it with its own, one that was away for longer than the log reaches with
// that of the box that leads.

// recordOf is a command as the history keeps it; nil for none.
func recordOf(c *envelope.Command) history.Record {
	if c == nil {
		return history.Record{}
	}
	r := history.Record{Kind: c.Kind, Level: c.Level}
	switch c.Kind {
	case envelope.CommandRange:
		r.Items, r.Signature = c.Range.Ops, c.Range.Signature
	case envelope.CommandDecision:
		r.Items, r.Signature = [][]byte{c.Decision.Op}, c.Decision.Signature
	case envelope.CommandControl:
		r.Items, r.Signature = [][]byte{c.Control.Control}, c.Control.Signature
	}
	return r
}

// commandOf is the command that recordOf was given.
func commandOf(r *history.Record) (*envelope.Command, error) {
	c := &envelope.Command{Kind: r.Kind, Level: r.Level}
	switch {
	case r.Kind == envelope.CommandRange && len(r.Items) > 0:
		first, err := envelope.Decode(r.Items[0])
		if err != nil {
			return nil, err
		}
		c.Range = &envelope.Range{
			Origin:      first.Origin,
			Incarnation: first.Incarnation,
			First:       first.Seq,
			Ops:         r.Items,
			KeyFrames:   r.Live(),
			Signature:   r.Signature,
		}
	case r.Kind == envelope.CommandDecision && len(r.Items) == 1:
		c.Decision = &envelope.Decision{Op: r.Items[0], KeyFrames: r.Live(), Signature: r.Signature}
	case r.Kind == envelope.CommandControl && len(r.Items) == 1:
		c.Control = &envelope.SignedControl{Control: r.Items[0], Signature: r.Signature}
	default:
		return nil, fmt.Errorf("cluster: a record of kind %d with %d items", r.Kind, len(r.Items))
	}
	return c, nil
}

// errRecord: a record does not do what it once did, so it is not what it was.
var errRecord = errors.New("cluster: a record of the history has no effect")

// Redo applies records that follow what was applied; behind are their
// positions when they are in this box's history already. After errRecord all
// before that record were applied.
func (a *Applier) Redo(ctx context.Context, records []history.Record, behind []history.Position) error {
	a.turn.Lock()
	defer a.turn.Unlock()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	ctx = context.WithoutCancel(ctx) // who asked may give up, and what has begun ends whole
	if err := errors.Join(a.rest(ctx), a.Err()); err != nil {
		return err
	}
	run := a.run()
	for i := range records {
		err := errRecord
		switch {
		case records[i].Index.N > run.place.Index.N:
			err = run.replay(&records[i])
		case len(run.batches) == 0:
			continue // the log was quicker
		}
		if err != nil {
			if flushed := run.flush(ctx); flushed != nil || !errors.Is(err, errRecord) {
				return a.stop(errors.Join(flushed, err))
			}
			return err
		}
		if behind != nil {
			run.behind = append(run.behind, behind[i])
		}
	}
	if err := run.flush(ctx); err != nil {
		return a.stop(err)
	}
	return nil
}

func (r *run) replay(record *history.Record) error {
	before := r.place
	r.place.Index.N, r.place.Term = record.Index.N, record.Term
	if record.Kind == history.Configuration && len(record.Items) == 1 {
		r.configure(record.Items[0])
		return nil
	}
	out := order.Outcome{KeyFrames: record.Live()}
	if record.Kind != 0 {
		c, err := commandOf(record)
		if err != nil {
			err = fmt.Errorf("%w: %w", errRecord, err)
		} else {
			out, err = r.a.order.Again(record.Index.N, c, r.a.machine)
		}
		if err == nil && out.Command == nil {
			err = errRecord
		}
		if err != nil {
			r.place = before
			return fmt.Errorf("%w (%d)", err, record.Index.N)
		}
	}
	r.take(out, *record)
	return nil
}

// replay brings the store a piece further in this box's own history; more tells
// that there may be another. What is damaged is cut away and comes from the
// county.
func (m *Member) replay(ctx context.Context) (more bool, err error) {
	records, behind, err := m.history.After(m.applier.stands(), flushBytes)
	if err == nil && len(records) > 0 {
		err = m.applier.Redo(ctx, records, behind)
	}
	var damage *envelope.DamageError
	if errors.As(err, &damage) || errors.Is(err, errRecord) {
		m.log.Warn("the county's history on this box is damaged; the rest of it is fetched again", "err", err)
		return false, m.history.Cut(m.applier.stands())
	}
	return err == nil && m.applier.stands() != m.history.At(), err
}

// stands is how far the state machine has come in the history.
func (a *Applier) stands() history.Position {
	_, at := a.both()
	return at
}

package matter

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// DraftDecision drafts a step that the county agrees on, such as a recall, and
// gives the command for the county's log. Nothing of it is kept here, and it
// has no effect before it stands in the order; proposed twice, or drafted
// again under the same key of the caller, it is one decision; nil when that
// stands already. A step that the box takes by itself is ErrNotAgreed.
func (b *Matters) DraftDecision(ctx context.Context, c policy.Caller, id envelope.RecordID, step, seen string, in Input) ([]byte, error) {
	if !b.Ledger.InCounty() {
		return nil, errs.ErrNoCounty
	}
	w := &write{Request: Request{Caller: c, Step: step}, mac: b.requestMAC(id.String(), step, seen, in)}
	if err := b.replay(ctx, w); w.finished || err != nil {
		return nil, err
	}
	d, err := b.DraftStep(c, id, step, seen, in)
	if err != nil {
		return nil, err
	}
	if !b.countyAgrees(d, d.before) {
		return nil, errs.ErrNotAgreed
	}
	if seen != "" {
		if d.seen, err = b.Lookup.ParseVersion(seen); err != nil {
			return nil, err
		}
	}
	return b.command(ctx, d)
}

// countyAgrees reports whether only the county can agree on a draft. What
// the box does by itself, such as bringing the kinds of a new release, waits
// in the outbox like its other work.
func (b *Matters) countyAgrees(d *Draft, r *domain.Record) bool {
	p := b.Ledger.Policy.Load()
	if !b.Ledger.InCounty() || p.Members == nil {
		return false
	}
	if r == nil && len(d.Caller.Grants) > 0 {
		r = &domain.Record{Custodian: p.TenantOf(d.Caller.Grants[0].Organisation)}
	}
	class, _ := domain.ClassOf(d.Step.Effect)
	return class == envelope.ClassC ||
		r != nil && !policy.IsMachine(d.Caller.Subject) && domain.HoldsForCounty(d.Def, d.Step, p.Members.County, r, d.Values.Open)
}

// command is a draft as the county's log takes it; nil when the same request
// stands there already.
func (b *Matters) command(ctx context.Context, d *Draft) ([]byte, error) {
	if d.key = ledger.RequestKey(d.Caller); d.key == "" {
		d.key = rand.Text()
	}
	var decision *envelope.Decision
	err := b.Transact(ctx, func(t *Turn) error {
		_, done, err := t.Claim(d.key, d.Step.ID, d.mac)
		if !done && err == nil {
			decision, err = t.decision(d)
		}
		return err
	})
	if decision == nil || err != nil {
		return nil, err
	}
	at := b.Ledger.County.Place.Load().Index
	decision.Signature = b.Ledger.ID.SignMessage(envelope.DecisionSigningBytes(at.Cluster, at.Generation, decision.Op))
	return envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandDecision, Decision: decision})
}

// agree has the county agree on a step that a person takes, and tells what
// came of it: at its place somebody else may have been before.
func (b *Matters) agree(ctx context.Context, d *Draft) (*domain.Record, error) {
	log := b.Ledger.County.Log.Load()
	if log == nil {
		return nil, errs.ErrNeedsCounty
	}
	// A decision can overtake the creation of its author's account, and would be refused for that.
	// If the account is not ordered in time, the county's answer names the cause.
	if !d.Caller.User.IsZero() {
		if err := b.awaitPlace(ctx, d.Caller.User); err != nil && !errors.Is(err, errs.ErrNotOrdered) {
			return nil, err
		}
	}
	if d.Step.Effect != domain.Create {
		if err := b.awaitPlace(ctx, d.Record); err != nil {
			return nil, err
		}
	}
	command, err := b.command(ctx, d)
	if err != nil {
		return nil, err
	}
	if command != nil {
		if err := (*log).Agree(ctx, command); err != nil {
			return nil, err
		}
	}
	done, known, err := b.Ledger.Claim(d.key)
	if err == nil && !known { // it stands, and shows here when the line is quicker
		err = errs.ErrUnknownOutcome
	}
	if err != nil {
		return nil, err
	}
	return b.Ledger.ResultOf(done)
}

// placeLimit is how long people wait for the place of a matter.
const placeLimit = 5 * time.Second

// awaitPlace waits until the county has ordered what a decision is about. A
// neighbour may have brought the matter here before: the county does not know
// it yet, and a decision on it would come to nothing.
func (b *Matters) awaitPlace(ctx context.Context, id envelope.RecordID) error {
	ctx, cancel := context.WithTimeout(ctx, placeLimit)
	defer cancel()
	for {
		r, err := b.Ledger.Record(id)
		if err != nil {
			return err
		}
		t := b.Ledger.ReadOnlyTurn()
		if base, _, err := t.BaseOf(r.ID, r); base != nil || err != nil {
			return err
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
			return errs.ErrNotOrdered
		case <-b.Ledger.Lifecycle.Closing:
			return errs.ErrStopping
		}
	}
}

// saySealKeys tells the county under which keys others seal for this box's
// organisation, once it has the seat.
func (b *Matters) saySealKeys(ctx context.Context) error {
	log, p := b.Ledger.County.Log.Load(), b.Ledger.Policy.Load()
	if log == nil || p.Members == nil || !b.Ledger.HoldsSeat(b.Ledger.Organisation()) {
		return nil
	}
	for _, k := range b.Custody.PublicKeys() {
		if said, ok := p.Members.SealKey(k.Organisation); ok && said.Version >= k.Version {
			continue
		}
		if err := (*log).Say(ctx, envelope.Control{Kind: envelope.ControlSealKey, SealKey: &k}); err != nil {
			return err
		}
	}
	return nil
}

// decision builds the operation of a draft, as the county would judge it
// now, and stages nothing.
func (t *Turn) decision(d *Draft) (*envelope.Decision, error) {
	r, err := t.Record(d.Record)
	if err != nil && (d.Step.Effect != domain.Create || !errors.Is(err, errs.ErrNotFound)) {
		return nil, err
	}
	actor, err := t.check(d, r)
	if err != nil {
		return nil, err
	}
	op := &envelope.Operation{Record: d.Record, Class: envelope.ClassC, Step: d.Step.ID, Definition: d.Ref, Actor: actor,
		Open: map[string]any{}, Sealed: d.Fields, Request: &envelope.Request{Key: d.key, MAC: d.mac, N: 1, M: 1}}
	maps.Copy(op.Open, d.Values.Open)
	t.Place(op, r)
	op.Seq, op.Prev, op.Continues = 0, envelope.Hash{}, nil
	rules := policy.Decided{Policy: t.Policy(), Author: op.Origin}
	after, v := domain.Fold(r, op, rules)
	if v.Code != envelope.Applied {
		return nil, Explain(t.Refusal(r, op, rules, v), d, op)
	}
	if d.Step.Effect == domain.Recall {
		if err := t.guardAccused(actor, r, after); err != nil {
			return nil, err
		}
	}
	frames, err := t.Grants(op, r)
	if err != nil {
		return nil, err
	}
	out := &envelope.Decision{KeyFrames: [][]byte{}}
	for _, f := range append(d.Frames, frames...) {
		raw, err := envelope.EncodeKeyFrame(f)
		if err != nil {
			return nil, err
		}
		out.KeyFrames = append(out.KeyFrames, raw)
	}
	out.Op, err = envelope.EncodeDecision(op)
	return out, err
}

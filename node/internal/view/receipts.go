package view

import (
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

const (
	bucketShown = "shown"
	shownLife   = 90 * 24 * time.Hour

	stateDispatched = "dispatched"
)

// shown is what the addressee's screens said of one dispatch.
type shown struct {
	Delivered int64             `json:"delivered"`
	Read      int64             `json:"read,omitempty"`
	By        envelope.RecordID `json:"by,omitzero"` // who read it first
}

// sentOut finds the newest dispatch of an open matter; nil when it lies where
// it was, or the dispatch was taken back or returned.
func sentOut(def *domain.Definition, r *domain.Record) *domain.Entry {
	if !records.IsOpen(def, r) {
		return nil
	}
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if e.Step == "return" {
			return nil
		}
		if e.To == stateDispatched && e.Target != "" {
			return &e
		}
	}
	return nil
}

// NoteShown notes that a screen of the addressee lists a matter, or that
// somebody there opened it.
func (b *Views) NoteShown(c policy.Caller, def *domain.Definition, r *domain.Record, read bool) error {
	sent := sentOut(def, r)
	if c.Away || sent == nil || sent.Actor.User == c.User || !slices.Contains(ownOrganisations(c), sent.Target) {
		return nil
	}
	s, err := b.shownOf(sent)
	if err != nil || s.Delivered > 0 && (!read || s.Read > 0) {
		return err
	}
	now, _ := b.Clock.Now()
	if s.Delivered == 0 {
		s.Delivered = now
	}
	if read {
		s.Read, s.By = now, c.User
	}
	body, err := json.Marshal(s)
	if err != nil {
		return err
	}
	err = diskspace.AsFull(b.Local.Put(bucketShown, []byte(domain.OpText(sent.Op)), body, time.Now().Add(shownLife)))
	if errors.Is(err, errs.ErrFull) {
		return nil // a full disk is read all the same
	}
	return err
}

func (b *Views) shownOf(sent *domain.Entry) (s shown, err error) {
	body, ok, err := b.Local.Get(bucketShown, []byte(domain.OpText(sent.Op)))
	if err != nil || !ok {
		return s, err
	}
	return s, json.Unmarshal(body, &s)
}

// dispatch says how far the newest dispatch of a matter has got.
func (v *Viewer) dispatch(def *domain.Definition, r *domain.Record) (*api.Dispatch, error) {
	sent := sentOut(def, r)
	if sent == nil {
		return nil, nil
	}
	s, err := v.Box.shownOf(sent)
	out := &api.Dispatch{To: v.Policy.Name(sent.Target), SentAt: sent.At, DeliveredAt: s.Delivered, ReadAt: s.Read}
	if s.Read > 0 {
		out.ReadBy = v.Box.StaffName(s.By)
	}
	told := int64(0)
	for _, e := range slices.Concat(records.StandingSteps(r), r.Appended) {
		switch {
		case e.At < sent.At:
		case e.Step == records.StepSign:
			out.SignedAt = records.Happened(e)
		case e.Step == domain.StepTold:
			told = records.Happened(e)
		case e.Step == records.StepArrive && out.ArrivedAt == 0:
			out.ArrivedAt, out.ArrivedBy = records.Happened(e), v.ActorName(e.Actor)
		}
	}
	if told > 0 && out.SignedAt == 0 {
		out.To = v.toldAt(out.To, told)
	}
	return out, err
}

package demo

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

// Reporter brings new events to the running box of a township.
type Reporter struct {
	mu sync.Mutex
	s  *seeder

	titles map[string]bool // The box has events of these titles.
	newest int64           // The titles have been read up to this time, in Unix ms.
	inHand []liveEvent
}

// liveEvent is an event as the trickle left it, and the steps that it has still to take.
type liveEvent struct {
	record *domain.Record
	moves  []move
}

// NewReporter finds the grid member of a box; nil where there is none.
func NewReporter(ctx context.Context, box *service.Box) *Reporter {
	s := &seeder{box: box, ctx: ctx, dice: rand.New(rand.NewPCG(uint64(time.Now().UnixNano()), 11)), people: map[string]service.Caller{}}
	for _, o := range assembly.Of(box).Features.MasterData.Organisations().Items {
		if o.Level == domain.LevelVillage && strings.HasPrefix(o.Code, box.Organisation()) {
			s.villages = append(s.villages, service.Division{Code: o.Code, Name: o.Name, Lng: o.Lng, Lat: o.Lat})
		}
	}
	for name := range staffNames[Township] {
		if who, ok := box.CallerByName(name); ok {
			s.people[name] = who
		}
	}
	if _, ok := s.people["grid"]; !ok || len(s.villages) == 0 {
		return nil
	}
	return &Reporter{s: s, titles: map[string]bool{}}
}

// Report has the grid member report one event now, and leaves it to the visitor.
func (r *Reporter) Report() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	v := pick(r.s, r.s.villages)
	t, err := r.untold(tales, v)
	if err == nil {
		_, err = r.s.box.Create(r.s.ctx, r.s.people["grid"], "event", "report", values(r.s.tell(t, v, "grid")))
	}
	return err
}

// Trickle brings an event now and then and works on the earlier ones, until ctx ends. Every 0 is never.
func (r *Reporter) Trickle(ctx context.Context, every time.Duration, fail func(error)) {
	for every > 0 {
		select {
		case <-ctx.Done():
			return
		case <-time.After(every/2 + rand.N(every)):
		}
		if err := r.turn(); err != nil && ctx.Err() == nil {
			fail(err)
		}
	}
}

// turn takes each event in hand one step further, and registers a new one.
func (r *Reporter) turn() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	var failed error
	earlier := r.inHand
	r.inHand = nil
	for _, e := range earlier {
		failed = errors.Join(failed, r.advance(e))
	}
	return errors.Join(failed, r.register())
}

func (r *Reporter) register() error {
	s, v := r.s, pick(r.s, r.s.villages)
	t, err := r.untold(s.localTales(), v)
	if err != nil {
		return err
	}
	record, err := s.box.Create(s.ctx, s.people["duty"], "event", "register", values(s.tell(t, v, pick(s, []string{"phone", "grid"}))))
	if err == nil {
		r.inHand = append(r.inHand, liveEvent{record, s.wholeWay(t, v)})
	}
	return err
}

// advance takes the next step of an event. One that a visitor has moved on is left to the visitor.
func (r *Reporter) advance(e liveEvent) error {
	s, m := r.s, e.moves[0]
	now, err := s.box.View(s.box.Technician(), e.record.ID)
	if err != nil || now.State != e.record.State || now.Holder != e.record.Holder {
		return err
	}
	record, err := s.box.Step(s.ctx, s.writer(m.who, m.in), e.record.ID, m.step, "", s.worded(e.record.ID, m))
	if err != nil {
		return fmt.Errorf("demo: event %s: %w", m.step, err)
	}
	if len(e.moves) > 1 {
		r.inHand = append(r.inHand, liveEvent{record, e.moves[1:]})
	}
	return nil
}

// untold draws an everyday event that the box does not have. When all have been told, they come again under the name of their village.
func (r *Reporter) untold(from []tale, v service.Division) (t tale, err error) {
	if err := r.readTitles(); err != nil {
		return t, err
	}
	everyday := r.s.shuffled(from, tale.everyday)
	for _, prefix := range []string{"", v.Name + "："} {
		for _, t = range everyday {
			if t.title = prefix + t.title; !r.titles[t.title] {
				return t, nil
			}
		}
	}
	return t, nil
}

// readTitles learns of the events that came since its last call, whoever brought them.
func (r *Reporter) readTitles() error {
	q, newest := service.Query{Kinds: []string{"event"}, From: r.newest, Limit: 200}, r.newest
	for {
		page, err := r.s.box.List(r.s.ctx, r.s.people["duty"], q)
		if err != nil {
			return err
		}
		for _, row := range page.Items {
			r.titles[row.Title], newest = true, max(newest, row.CreatedAt)
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			r.newest = newest
			return nil
		}
	}
}

package demo

import (
	"context"
	"time"

	"github.com/fengqiao/fengqiao/node/service"
)

// Trickle keeps the home township at work until ctx ends: events come in and are handled, and sensors report. Every 0 is never.
func Trickle(ctx context.Context, box *service.Box, every time.Duration, fail func(error)) {
	if every <= 0 {
		return
	}
	r := NewReporter(ctx, box)
	if r == nil {
		return
	}
	s := r.s
	if err := KeepRoster(ctx, box); err != nil && ctx.Err() == nil {
		fail(err)
	}
	if err := bringScans(ctx, box); err != nil && ctx.Err() == nil {
		fail(err)
	}
	key := s.gaugeKey()
	if s.err != nil && ctx.Err() == nil {
		fail(s.err)
		s.err, key = nil, ""
	}
	tick := time.NewTicker(every)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		if err := r.turn(); err != nil && ctx.Err() == nil {
			fail(err)
		}
		if key == "" {
			continue
		}
		if s.measure(key); s.err != nil && ctx.Err() == nil { // A visitor may have changed the sensors or their system.
			fail(s.err)
			s.err, key = nil, ""
		}
	}
}

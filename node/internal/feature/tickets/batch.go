package tickets

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"io"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file enters the rows of one file or request.

const (
	// inOrder is how many rows are entered one after another, so that a day's tickets are numbered in their order.
	inOrder = 200
	// lanes is how many of the later rows are entered at once. The writer makes them durable together.
	lanes = 32
)

func (b *Tickets) readerFor(s *integration.System) *reader {
	return &reader{system: s, meanings: meaningsOf(s), now: b.integrations.Now(), calendar: b.app.Node.Policy().Calendar,
		locate: func(t *ticket, code string) { t.village, t.tenant = b.whereOf(s, t, code) }}
}

// bringFile enters a file's tickets. desk, unless nil, takes the rows that are to wait for it.
func (b *Tickets) bringFile(ctx context.Context, s *integration.System, name string, body io.Reader, desk *sifting,
) (out TicketBatch, err error) {
	err = b.withSpooled(body, func(file io.ReaderAt, size int64) error {
		src, err := fileSource(s, name, file, size, nil)
		if err == nil {
			err = b.keepLatest(s, src)
		}
		if err == nil {
			out, err = b.bring(ctx, s, name, src, desk)
		}
		return err
	})
	return out, err
}

// bring enters every row by itself: one that is wrong holds up no other, and after a crash the
// same file does the rest.
func (b *Tickets) bring(ctx context.Context, s *integration.System, file string, src source, desk *sifting) (TicketBatch, error) {
	r := b.readerFor(s)
	layouts, problem, err := r.layouts(src)
	out := TicketBatch{At: r.now.UnixMilli(), File: integration.Plain(file, 80), Problem: problem, Rows: []TicketOutcome{}}
	if err == nil && desk != nil && problem != nil && len(src.parts) > 0 {
		err = desk.takeUnmapped(ctx, r, src.parts[0])
	}
	if err != nil {
		return out, err
	}
	err = b.enterAll(ctx, s, &out, func(enter func(*ticket) error) error {
		for _, l := range layouts {
			err := r.each(l, func(t *ticket) error {
				r.note(t)
				if waits, err := desk.takes(ctx, l, t); waits || err != nil {
					return err
				}
				return enter(t)
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	if out.Skipped, out.Waiting = r.skipped, desk.count(); err != nil {
		return out, err
	}
	b.app.Commands.CheckDeadlinesSoon() // A ticket may be late when it arrives.
	return b.keepBatch(r, out, layouts)
}

// keepBatch counts the outcomes, and keeps what the system's card shows of them.
func (b *Tickets) keepBatch(r *reader, out TicketBatch, layouts []layout) (TicketBatch, error) {
	s := r.system
	counts := map[string]*int{"new": &out.New, "added": &out.Added, "same": &out.Same, "refused": &out.Refused}
	kept := []TicketOutcome{}
	for _, one := range out.Rows {
		if *counts[one.Outcome]++; one.Why != nil && len(kept) < mostRefusals {
			kept = append(kept, TicketOutcome{Row: one.Row, Sheet: one.Sheet, Outcome: one.Outcome, Why: one.Why})
		}
		if one.stateKept {
			r.doubts.add(TicketDoubt{Kind: doubtRules})
		}
	}
	out.Unclear = r.doubts
	b.integrations.Trouble(s, "tickets", troubleOf(out))
	if err := b.keepDoubts(s, r.doubts, layouts); err != nil {
		return out, err
	}
	summary := out
	summary.Rows = kept
	summary.Unclear = slices.DeleteFunc(slices.Clone(out.Unclear), func(d TicketDoubt) bool { // the system's list has the others
		return d.Kind != doubtValue && d.Kind != doubtRules
	})
	if out.File == "" && out.Problem == nil && out.Refused == 0 && len(summary.Unclear) == 0 {
		if ends, err := b.lastWasUnread(s); !ends { // otherwise the page would go on showing that as the latest
			return out, err // the log of the key has it
		}
	}
	key := binary.BigEndian.AppendUint64(s.ID[:], uint64(math.MaxInt64-time.Now().UnixNano()))
	return out, b.integrations.Keep(bucketBatches, key, summary, time.Now().Add(batchesKept))
}

func (b *Tickets) lastWasUnread(s *integration.System) (bool, error) {
	rows, err := b.app.KV.Scan(bucketBatches, s.ID[:], 1)
	if len(rows) == 0 {
		return false, err
	}
	var last TicketBatch
	err = json.Unmarshal(rows[0].Value, &last)
	return last.Problem != nil, err
}

// enterAll reads rows only as fast as they are entered. Rows of one number share a lane, which keeps their order.
func (b *Tickets) enterAll(ctx context.Context, s *integration.System, out *TicketBatch, each func(func(*ticket) error) error) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var (
		outcomes sync.Mutex
		running  sync.WaitGroup
		queues   [lanes]chan func()
	)
	take := func(t *ticket) error {
		outcomes.Lock()
		place := len(out.Rows)
		out.Rows = append(out.Rows, TicketOutcome{})
		outcomes.Unlock()
		work := func() {
			var one TicketOutcome
			err := b.app.Node.Guard("tickets.file", func() (err error) {
				one, err = b.enter(ctx, s, t)
				return err
			})
			if err != nil {
				fail(err)
			}
			outcomes.Lock()
			defer outcomes.Unlock()
			out.Rows[place] = one
		}
		if place < inOrder {
			work()
			return context.Cause(ctx)
		}
		lane := laneOf(s, t)
		if queues[lane] == nil {
			queue := make(chan func(), 4)
			queues[lane] = queue
			running.Go(func() {
				for work := range queue {
					work()
				}
			})
		}
		queues[lane] <- work
		return context.Cause(ctx)
	}
	if err := each(take); err != nil {
		fail(err)
	}
	for _, queue := range queues {
		if queue != nil {
			close(queue)
		}
	}
	running.Wait()
	return context.Cause(ctx)
}

func laneOf(s *integration.System, t *ticket) int {
	return int(s.TicketID(t.text[keyNumber])[0]) % lanes
}

func troubleOf(last TicketBatch) domain.Text {
	switch {
	case last.Problem != nil:
		return text("最近一批工单读不了："+last.Problem.ZH, "The last tickets cannot be read: "+last.Problem.EN)
	case last.Refused > 0:
		return text("最近一批工单有几行没有收下", "Some rows of the last tickets were not taken.")
	}
	return domain.Text{}
}

package cluster

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// A box that came to another state than the county has a store, or a history,
// that is not what was agreed on: a disk, or an earlier release. What people
// said there stands in its journal. So it starts anew, cuts its history where
// that parts from the leader's, and makes its store again.

const (
	// repairEvery is how soon a box may differ again: sooner, making everything
	// again does not help, and a person looks.
	repairEvery = 7 * 24 * time.Hour
	// compareLimit is how long a line to the county is waited for.
	compareLimit = 2 * time.Minute
	compareEvery = time.Second
)

// repair begins that. It does nothing when the last time was lately.
func (m *Member) repair() {
	now := m.now()
	m.filing.Lock()
	since := time.Duration(now-m.kept.Mended) * time.Millisecond
	m.filing.Unlock()
	if since.Abs() < repairEvery {
		return
	}
	m.turning.Do(func() {
		if err := m.update(func(f *membership) { f.Forget, f.Parted, f.Mended = true, true, now }); err != nil {
			m.config.Fatal(err)
			return
		}
		m.config.Again(true)
	})
}

// compare cuts this box's history where it parts from another's, before a
// store is made of it. Where nobody answers it goes on with what it has: the
// next checkpoint tells.
func (m *Member) compare(ctx context.Context) error {
	limit, cancel := context.WithTimeout(ctx, compareLimit)
	defer cancel()
	for limit.Err() == nil {
		err := m.withHistory(limit, m.part)
		if err == nil {
			return m.update(func(f *membership) { f.Parted = false })
		}
		m.log.Info("the county's history cannot be compared yet", "err", err)
		select {
		case <-time.After(compareEvery):
		case <-limit.Done():
		}
	}
	return ctx.Err()
}

// withHistory opens a stream to the history of whoever leads.
func (m *Member) withHistory(ctx context.Context, use func(net.Conn) error) error {
	source := (&caller{m: m}).leader()
	if source.IsZero() {
		return ErrNobodyLeads
	}
	return m.withHistoryOf(ctx, source, use)
}

// withHistoryOf opens a stream to one box's history. It is closed when the context ends.
func (m *Member) withHistoryOf(ctx context.Context, source envelope.Hash, use func(net.Conn) error) (err error) {
	conn, err := m.o.Link.Open(ctx, source, serviceHistory)
	if err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() }) // reading ends, and says so
	defer func() {
		if stop() {
			err = errors.Join(err, conn.Close())
		}
	}()
	return use(conn)
}

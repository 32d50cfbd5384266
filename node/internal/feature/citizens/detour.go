package citizens

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A township whose box cannot reach the window gets there through the county's box. That
// joins two streams and reads nothing: the window and the township prove their keys to
// each other.

// Road opens a stream to another box, which joins it to its own window.
type Road func(ctx context.Context, box envelope.Hash) (net.Conn, error)

// detour is how the box reaches its window.
type detour struct {
	logged rate.Sometimes
	road   atomic.Pointer[Road]
	since  atomic.Int64 // when the direct way failed last, Unix ms; 0 while it is good
}

// logEvery keeps a failure that recurs every few seconds from filling the log. Health shows it for as long as it lasts.
const logEvery = time.Hour

// directAgain is how long the detour is taken before the direct way is tried again.
const directAgain = 10 * time.Minute

// ConnectRoad gives the box the way through others.
func (b *Citizens) ConnectRoad(r Road) { b.detour.road.Store(&r) }

// reach dials the window.
func (b *Citizens) reach(ctx context.Context, _, address string) (net.Conn, error) {
	var failed error
	now := time.Now().UnixMilli()
	if now-b.detour.since.Load() > directAgain.Milliseconds() {
		conn, err := b.app.Dial.Connect(ctx, dial.Portal, address)
		if err == nil || errors.Is(err, errs.ErrTrial) {
			b.detour.since.Store(0)
			return conn, err
		}
		failed = err
	}
	p, road := b.app.Node.Policy(), b.detour.road.Load()
	above := p.AboveTenant(b.app.Node.Organisation())
	if road == nil || above == "" || p.Members == nil {
		return nil, errors.Join(failed, errNoRoad)
	}
	conn, err := (*road)(ctx, p.Seat(above).Origin)
	if err != nil {
		b.detour.since.Store(0)
		return nil, errors.Join(failed, err)
	}
	if failed != nil {
		b.detour.since.Store(now)
	}
	return conn, nil
}

var errNoRoad = errors.New("citizens: no other box leads to the portal")

// JoinWindow joins a stream of another box of the county to this box's window, until
// either side ends.
func (b *Citizens) JoinWindow(_ envelope.Hash, from net.Conn) {
	at, ok, err := b.pairingOf(b.app.Node.Organisation())
	if !ok || err != nil {
		return // the stream ends, and the township hears it
	}
	to, err := b.app.Dial.Connect(context.Background(), dial.Portal, at.address)
	if err != nil {
		b.detour.logged.Do(func() { b.app.Log.Warn("a township does not reach the portal through this box", "err", err) })
		return
	}
	var both sync.WaitGroup
	carry := func(into, out net.Conn) {
		_, _ = io.Copy(into, out) // whoever ended it knows why
		_, _ = into.Close(), out.Close()
	}
	both.Go(func() { carry(to, from) })
	both.Go(func() { carry(from, to) })
	both.Wait()
}

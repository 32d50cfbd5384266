package citizens

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"io"
	"strconv"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// fetch keeps a line open to each window until one breaks.
func (b *Citizens) fetch(ctx context.Context) error {
	for again := true; again; {
		lines, err := b.windows()
		if len(lines) == 0 || err != nil {
			return err
		}
		again = b.listenAll(ctx, lines)
	}
	return nil
}

// listenAll reports whether it ended because another window was paired.
func (b *Citizens) listenAll(ctx context.Context, lines map[string]*line) (again bool) {
	ctx, stop := context.WithCancel(ctx)
	var all sync.WaitGroup
	defer all.Wait()
	defer stop()
	for tenant, l := range lines {
		all.Go(func() {
			defer stop()
			err := b.app.Node.Guard("citizens.fetch", func() error { return b.listen(ctx, tenant, l) })
			if err != nil && ctx.Err() == nil {
				l.note(err, 0)
				b.detour.since.Store(0) // the county's box may have no window either
				l.logged.Do(func() { b.app.Log.Warn("the portal is not reached", "organisation", tenant, "err", err) })
			}
		})
	}
	ledger.Signal(b.touched) // what is shown there, and the answers
	select {
	case <-b.paired:
		return true
	case <-ctx.Done():
		return false
	}
}

// listen brings in what a window has, for as long as it answers.
func (b *Citizens) listen(ctx context.Context, tenant string, l *line) error {
	client, err := b.dial(tenant, l.at)
	if err != nil {
		return err
	}
	defer client.Close()
	window, err := l.at.window()
	if err != nil {
		return err
	}
	c, compared := b.chainOf(tenant, l.at), false
	var last position
	var stopWatching func() // nil while there is no backlog
	endWatch := func() {
		if stopWatching != nil {
			stopWatching()
			stopWatching = nil
		}
	}
	defer endWatch()
	for next := client.Lying; ctx.Err() == nil; next = client.Messages {
		if last, err = last.confirm(ctx, client); err != nil {
			return err
		}
		heads, err := next(ctx, last.seq)
		if err != nil {
			return err
		}
		l.note(nil, client.Skew())
		if l.startedAnew(client.Start()) {
			b.mu.Lock()
			l.lacksTasks = !client.ShowsTasks()
			b.mu.Unlock()
			compared = false
			ledger.Signal(b.touched)
		}
		if !compared {
			if err := b.compareWithPortal(ctx, client, c); err != nil {
				return err
			}
			compared = true
		}
		if stopWatching == nil && isHeavy(window, heads) {
			if stopWatching, err = b.watchForCries(ctx, l.at, c, window, last); err != nil {
				return err
			}
		}
		if last, err = b.bringAll(ctx, client, c, window, last, heads); err != nil {
			return errors.Join(err, b.criesFirst(ctx, client, c, window, &last))
		}
		if len(heads) == 0 {
			endWatch()
			c.screened.Clear()
		}
	}
	return nil
}

// position names a message in a portal's chain. The number alone does not, because a portal
// that went back to an older disk gives its numbers again. The zero value is the chain's beginning.
type position struct {
	seq  uint64
	head envelope.Hash
}

// confirm returns the position if the portal still has that message, and else the beginning.
func (p position) confirm(ctx context.Context, client *wire.Client) (position, error) {
	if p.seq == 0 {
		return p, nil
	}
	heads, err := client.Lying(ctx, p.seq-1)
	if err != nil || len(heads) == 0 || heads[0].Hash() != p.head {
		return position{}, err
	}
	return p, nil
}

// bringAll enters the messages that follow a position, and returns the position to go on from.
func (b *Citizens) bringAll(
	ctx context.Context, client *wire.Client, c *chain, window ed25519.PublicKey, last position, heads []wire.Signed,
) (position, error) {
	if last.seq == 0 {
		c.restart()
	}
	defer c.turnTo(envelope.Hash{})
	for _, signed := range heads {
		head, err := signed.Open(window)
		if err != nil {
			return last, err
		}
		if last.seq != 0 && head.Seq == last.seq+1 && head.Before != last.head {
			return position{}, nil // The portal went back to an older disk meanwhile.
		}
		last = position{head.Seq, signed.Hash()}
		c.turnTo(last.head)
		fresh, err := b.take(ctx, c, head, last, client.Skew().Milliseconds(), func() (io.ReadCloser, error) {
			return client.Body(ctx, head.Seq)
		})
		if err == nil {
			err = b.advance(c, last, fresh)
		}
		if err != nil {
			return last, err
		}
	}
	return last, nil
}

// bring opens one message and enters it; it reports whether the message is new to the box.
func (b *Citizens) bring(ctx context.Context, tenant string, head wire.Head, ahead int64, body io.Reader) (*arrival, bool, error) {
	a, fresh, err := b.unseal(tenant, head, ahead, body)
	if err != nil {
		return nil, false, err
	}
	if err := b.enter(ctx, a); err != nil {
		return nil, false, errors.Join(errNotEntered, err)
	}
	return a, fresh, nil
}

// unseal reads the words of a message, and reports whether it is new to the box.
func (b *Citizens) unseal(tenant string, head wire.Head, ahead int64, body io.Reader) (*arrival, bool, error) {
	keys, err := b.keys(tenant)
	if err != nil {
		return nil, false, err
	}
	key, err := head.BodyKey(keys.Open)
	if err != nil {
		return nil, false, err
	}
	plain, err := seal.OpenBlob(body, key)
	if err != nil {
		return nil, false, err
	}
	m, err := wire.ReadMessage(plain)
	if err != nil {
		return nil, false, err
	}
	a := &arrival{tenant: tenant, window: head.Window, seq: head.Seq, name: hex.EncodeToString(head.Body[:12]), at: head.At - ahead,
		Message: m, files: plain}
	known, err := b.recognise(a)
	if err != nil {
		return nil, false, errors.Join(errNotEntered, err)
	}
	return a, !known, nil
}

// keyedParts are the parts of a message that are written under an idempotency key.
var keyedParts = []string{"more", "rate", "rated", "opinion", "site_read", "check", "fixed", "file 0",
	"task/" + task.PartStep, "task/" + task.PartNote}

// hasKey reports whether the box has written something under an idempotency key.
func (b *Citizens) hasKey(key string) (bool, error) {
	_, claimed, err := b.app.Commands.Applied(policy.Caller{Key: key})
	return claimed, err
}

// recognise reports whether a message was entered before. Stored request keys name a message
// by its hash or by its number, and one that was entered keeps its name.
func (b *Citizens) recognise(a *arrival) (known bool, err error) {
	byHash := a.name
	for _, a.name = range []string{byHash, strconv.FormatUint(a.seq, 10)} {
		for _, part := range keyedParts {
			claim, claimed, err := b.app.Commands.Applied(policy.Caller{Key: a.key(part)})
			if err != nil || claimed && (a.name == byHash || claim.At >= a.at) {
				return true, err
			}
		}
	}
	a.name = byHash
	id := intake.AdditionID(a.key("more"))
	if a.Act == wire.ActReport {
		id = wire.RecordID(a.window, a.Number)
	}
	if _, err = b.app.Records.Record(id); errors.Is(err, errs.ErrNotFound) {
		return false, nil
	}
	return true, err
}

// errNotEntered: a message waits at the window since the box cannot take it.
var errNotEntered = errors.New("citizens: a message cannot be entered")

// arrival is a message on its way into the journal.
type arrival struct {
	tenant, window string
	seq            uint64
	name           string // the same whenever the same message comes
	at             int64  // by the clock of this box
	*wire.Message
	files io.Reader
}

package citizens

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/wire"
	"github.com/fengqiao/fengqiao/node/seal"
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
			if err := b.listen(ctx, tenant, l); err != nil && ctx.Err() == nil {
				l.note(err, 0)
				b.detour.since.Store(0) // the county's box may have no window either
				b.Log.Warn("the window for the public is not reached", "organisation", tenant, "err", err)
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
	// The window deletes what was fetched, so everything that waits there is asked for. Its
	// numbers say nothing once it went back to an older disk.
	for next := client.Lying; ctx.Err() == nil; next = client.Messages {
		heads, err := next(ctx, 0)
		if err != nil {
			return err
		}
		l.note(nil, client.Skew())
		if l.startedAnew(client.Start()) {
			ledger.Signal(b.touched)
		}
		if err := b.bringAll(ctx, client, tenant, l.at, window, heads); err != nil {
			return err
		}
	}
	return nil
}

// bringAll enters the messages that wait, and tells the window that it may delete them.
func (b *Citizens) bringAll(
	ctx context.Context, client *wire.Client, tenant string, at pairing, window ed25519.PublicKey, heads []wire.Signed,
) error {
	if len(heads) == 0 {
		return nil
	}
	last := b.lastOf(tenant, at)
	known := last.among(heads)
	var head wire.Head
	for i, signed := range heads {
		var err error
		if head, err = signed.Open(window); err != nil {
			return err
		}
		if i < known {
			continue
		}
		body, err := client.Body(ctx, head.Seq)
		if err != nil {
			return err
		}
		fresh, err := b.bring(ctx, tenant, head, client.Skew().Milliseconds(), body)
		if err := errors.Join(err, body.Close()); err != nil {
			return err
		}
		last.advance(head, signed, fresh)
	}
	if err := b.remember(tenant, at, last); err != nil {
		return err
	}
	return client.Fetched(ctx, head.Seq, heads[len(heads)-1].Hash())
}

// place is how far the box read a window's chain.
type place struct {
	seq  uint64
	head envelope.Hash
	gaps string // numbers that somebody fetched and this box does not know
}

// among returns how many of the heads lie at or before the place, by its hash.
func (p *place) among(heads []wire.Signed) int {
	return slices.IndexFunc(heads, func(s wire.Signed) bool { return s.Hash() == p.head }) + 1
}

// advance moves to a message, and notes the numbers that lie between it and the last one. A fresh
// message with a lower number comes from a window that went back to an older disk.
func (p *place) advance(next wire.Head, signed wire.Signed, fresh bool) {
	if !fresh && next.Seq <= p.seq {
		return
	}
	if p.seq != 0 && next.Seq > p.seq+1 { // a box that begins anew cannot know
		p.gaps += fmt.Sprintf(" %d-%d", p.seq+1, next.Seq-1)
	}
	p.seq, p.head = next.Seq, signed.Hash()
}

// extraWindow names in box.json how far a window's messages were brought in.
const extraWindow = "window/"

func (b *Citizens) lastOf(tenant string, at pairing) (p place) {
	var key, head string
	n, _ := fmt.Sscanf(b.ID.Extra(extraWindow+tenant), "%s %d %s", &key, &p.seq, &head)
	raw, err := hex.DecodeString(head)
	if n < 3 || err != nil || len(raw) != len(p.head) || key != at.key {
		return place{}
	}
	p.head, p.gaps = envelope.Hash(raw), b.ID.Extra(extraGaps+tenant)
	return p
}

// extraGaps names there what was missed, until a person has seen it.
const extraGaps = "window_gaps/"

func (b *Citizens) remember(tenant string, at pairing, p place) error {
	read := fmt.Sprint(at.key, " ", p.seq, " ", hex.EncodeToString(p.head[:]))
	return b.ID.SetExtra(map[string]string{extraWindow + tenant: read, extraGaps + tenant: p.gaps})
}

// bring opens one message and enters it; fresh is false if the box had it before.
func (b *Citizens) bring(ctx context.Context, tenant string, head wire.Head, ahead int64, body io.Reader) (fresh bool, err error) {
	keys, err := b.keys(tenant)
	if err != nil {
		return false, err
	}
	key, err := head.BodyKey(keys.Open)
	if err != nil {
		return false, err
	}
	plain, err := seal.OpenBlob(body, key)
	if err != nil {
		return false, err
	}
	m, err := wire.ReadMessage(plain)
	if err != nil {
		return false, err
	}
	a := &arrival{tenant: tenant, window: head.Window, seq: head.Seq, name: hex.EncodeToString(head.Body[:12]), at: head.At - ahead,
		Message: m, files: plain}
	known, err := b.recognise(a)
	if err == nil {
		err = b.enter(ctx, a)
	}
	if err != nil {
		return false, errors.Join(errNotEntered, err)
	}
	return !known, nil
}

// recognise reports whether a message was entered before. Release de1ca4a5 named the parts of a
// message by its number, so a message that it entered keeps that name.
func (b *Citizens) recognise(a *arrival) (known bool, err error) {
	byHash := a.name
	for _, a.name = range []string{byHash, strconv.FormatUint(a.seq, 10)} {
		for _, part := range []string{"more", "rate", "opinion", "site_read", "file 0"} {
			claim, claimed, err := b.Claim(ledger.RequestKey(policy.Caller{Key: a.key(part)}))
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
	if _, err = b.Record(id); errors.Is(err, errs.ErrNotFound) {
		return a.Act == wire.ActCheck, nil // a self-check leaves no key, and counts once by its period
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

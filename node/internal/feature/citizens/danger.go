package citizens

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Intake rings for a cry for help. This file sees to it that every cry gets there, and without delay.

// ownWords returns a message's text without the questions of a self-check.
func (a *arrival) ownWords() (words string) {
	for line := range strings.Lines(a.Text) {
		if a.Act != wire.ActCheck || !strings.HasPrefix(line, wire.Unmet) {
			words += line
		}
	}
	return words
}

func (a *arrival) cries() bool { return danger.In(a.ownWords(), a.Place) }

// cryApart makes an event of a cry whose subject is nothing that the desk could send somebody to, such as a notice.
func (b *Citizens) cryApart(ctx context.Context, box policy.Caller, subject envelope.RecordID, a *arrival) error {
	if !a.cries() {
		return nil
	}
	_, err := b.app.Intake.AddToUnknown(ctx, box, subject, intake.Addition{Key: a.key("danger"), Step: intake.StepSignal,
		Texts: []string{a.ownWords()}, Confidential: a.Confidential,
		Fields: map[string]any{domain.FieldTitle: wire.TitleOf(a.ownWords()), "source": "public"}})
	return err
}

// heavyBacklog is the size in bytes from which waiting messages take long to fetch over a poor line.
const heavyBacklog = 4 << 20

func isHeavy(window ed25519.PublicKey, heads []wire.Signed) bool {
	var size int64
	for _, signed := range heads {
		if head, err := signed.Open(window); err == nil { // Entering it reports the error.
			size += head.Size
		}
	}
	return size > heavyBacklog
}

// screenEvery is how often new messages are searched for cries while a backlog is being entered.
const screenEvery = time.Second

// watchForCries enters the cries that wait behind a position. It then goes on searching new messages on a connection of its own,
// beside the entering, until stop is called. So a cry does not wait for a film, and a flood does not keep the box from entering.
func (b *Citizens) watchForCries(
	ctx context.Context, at pairing, c *chain, window ed25519.PublicKey, screened position,
) (stop func(), err error) {
	client, err := b.dial(c.tenant, at)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var logged sync.Once
	search := func() {
		err := b.app.Node.Guard("citizens.fetch", func() error { return b.criesFirst(ctx, client, c, window, &screened) })
		if err != nil && ctx.Err() == nil {
			logged.Do(func() {
				b.app.Log.Warn("waiting messages were not searched for cries for help", "organisation", c.tenant, "err", err)
			})
		}
	}
	search()
	var watching sync.WaitGroup
	watching.Go(func() {
		defer client.Close()
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(screenEvery):
				search()
			}
		}
	})
	return func() { cancel(); watching.Wait() }, nil
}

// criesFirst enters the words of the cries that wait now. Their pictures follow in their turn. It moves screened to the message
// up to which it has read all, so that the next call lists only what came since.
func (b *Citizens) criesFirst(ctx context.Context, client *wire.Client, c *chain, window ed25519.PublicKey, screened *position) error {
	from, failed := screened.confirm(ctx, client)
	if failed != nil {
		return failed
	}
	waiting, unlisted := listWaiting(ctx, client, window, from.seq)
	for _, m := range waiting {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if failed = cmp.Or(failed, b.screen(ctx, client, c, m.Head, m.hash)); failed == nil {
			*screened = position{m.Seq, m.hash}
		}
	}
	return errors.Join(failed, unlisted)
}

// waitingMessage is the verified head of a message at the portal.
type waitingMessage struct {
	wire.Head
	hash envelope.Hash
}

// listWaiting returns the messages after a number. With an error, it returns those that it listed before.
func listWaiting(ctx context.Context, client *wire.Client, window ed25519.PublicKey, after uint64) (all []waitingMessage, err error) {
	for page := 0; ; {
		heads, err := client.Lying(ctx, after)
		if err != nil || len(heads) == 0 {
			return all, err
		}
		for _, signed := range heads {
			head, err := signed.Open(window)
			if err != nil || head.Seq <= after {
				return all, errors.Join(wire.ErrForged, err)
			}
			after, all = head.Seq, append(all, waitingMessage{head, signed.Hash()})
		}
		if page = max(page, len(heads)); len(heads) < page { // A short page is the last. In a flood none is empty.
			return all, nil
		}
	}
}

// screen reads the words of a message that is not entered yet, and enters them if they are a cry.
func (b *Citizens) screen(ctx context.Context, client *wire.Client, c *chain, head wire.Head, hash envelope.Hash) error {
	_, entered, err := b.app.KV.Get(bucketEntered, hash[:])
	if _, screened := c.screened.Load(hash); screened || entered || err != nil {
		return err
	}
	a, _, err := b.unseal(c.tenant, head, client.Skew().Milliseconds(), client.BodyInParts(ctx, head))
	if err == nil && a.cries() {
		c.turning.Lock()
		defer c.turning.Unlock()
		if c.inTurn == hash { // It is being entered, words first.
			return nil
		}
		a.Files = nil
		err = b.enter(ctx, a)
	}
	if err == nil {
		c.screened.Store(hash, true)
	}
	return err
}

// turnTo notes which message is being entered in its turn, so that screen does not enter it at the same time.
func (c *chain) turnTo(hash envelope.Hash) {
	c.turning.Lock()
	defer c.turning.Unlock()
	c.inTurn = hash
}

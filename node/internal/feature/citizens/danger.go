package citizens

import (
	"context"
	"crypto/ed25519"
	"errors"
	"strings"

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
	return len(heads) > 1 && size > heavyBacklog
}

// criesFirst enters the words of the cries that wait behind films, or behind a message that cannot be entered.
// Their pictures follow in their turn. It moves screened to the message up to which it has read all, so that the
// next call lists only what came since.
func (b *Citizens) criesFirst(
	ctx context.Context, client *wire.Client, c *chain, window ed25519.PublicKey, after uint64, screened *position,
) (failed error) {
	if *screened, failed = screened.confirm(ctx, client); failed != nil {
		return failed
	}
	after = max(after, screened.seq)
	for {
		heads, err := client.Lying(ctx, after)
		if err != nil || len(heads) == 0 {
			return errors.Join(failed, err)
		}
		for _, signed := range heads {
			head, err := signed.Open(window)
			if err != nil || head.Seq <= after {
				return errors.Join(failed, wire.ErrForged, err)
			}
			after, failed = head.Seq, errors.Join(failed, b.screen(ctx, client, c, head, signed.Hash()))
			if failed == nil {
				*screened = position{head.Seq, signed.Hash()}
			}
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
		a.Files = nil
		err = b.enter(ctx, a)
	}
	if err == nil {
		c.screened.Store(hash, true)
	}
	return err
}

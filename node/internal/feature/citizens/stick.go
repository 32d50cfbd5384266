package citizens

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Where the box's network is apart from the window's, a stick goes between them.

const (
	// byStick stands in the place of an address.
	byStick = "stick"
	// extraPairing keeps in box.json what lets the organisation in, until the window
	// was heard.
	extraPairing = "window_pairing/"
	mostOnStick  = 16 << 30
)

// Brought is what came on a stick.
type Brought struct {
	Entered int    `json:"entered"`
	Known   int    `json:"known"`          // that were here already
	Gaps    string `json:"gaps,omitempty"` // messages that are not here, by number
}

func damaged(format, english string, args ...any) error {
	var wrong errs.InputError
	wrong.Add("", "damaged", fmt.Sprintf(format, args...), fmt.Sprintf(english, args...))
	return &wrong
}

func (b *Citizens) readStick(c *route.Call, file io.Reader) (Brought, error) {
	return b.FromWindowStick(c.Context, file)
}

func (b *Citizens) writeStick(*route.Call, route.None) (route.File, error) {
	body, err := b.ToWindowStick()
	return route.File{Name: wire.StickPrefix + b.app.Node.Organisation() + wire.AnswersEnding, Body: body}, err
}

// FromWindowStick enters what people sent, as far as the file is whole.
func (b *Citizens) FromWindowStick(ctx context.Context, file io.Reader) (out Brought, err error) {
	b.stick.Lock()
	defer b.stick.Unlock()
	tenant := b.app.Node.Organisation()
	at, paired, err := b.pairingOf(tenant)
	if err != nil {
		return out, err
	}
	bundle, err := wire.ReadBundle(file)
	switch {
	case err != nil || !paired:
		return out, damaged("这不是群众窗口的来件文件，或没有拷完，请重新拷贝", "This is no file of the portal, or not all of it. Copy it again.")
	case bundle.Tenant != tenant:
		return out, damaged("这是%s的来件，请拿到那边去读", "These messages are for %s. Take them there.", b.app.Node.Policy().Name(bundle.Tenant))
	}
	window, err := at.window()
	if err != nil {
		return out, err
	}
	c := b.chainOf(tenant, at)
	c.restart()
	if err := b.compare(c, bundle.Released); err != nil {
		return out, err
	}
	for _, signed := range bundle.Heads {
		head, err := signed.Open(window)
		if err != nil {
			return out, damaged("这个文件被改动过，或来自另一个窗口", "This file was changed, or comes from another portal.")
		}
		body, last := io.LimitReader(file, head.Size), position{head.Seq, signed.Hash()}
		fresh, err := b.take(ctx, c, head, last, 0, func() (io.ReadCloser, error) { return io.NopCloser(body), nil })
		if errors.Is(err, seal.ErrUnreadable) || errors.Is(err, io.ErrUnexpectedEOF) {
			b.app.Log.Warn("a message on a stick cannot be read", "number", head.Seq, "err", err)
			return out, damaged("第 %d 件读不出来，前面的已经登记。请重新拷贝后再读", "Message %d cannot be read; those before it are entered. Copy it again.", head.Seq)
		}
		if err != nil {
			return out, err
		}
		if err := b.advance(c, last, fresh); err != nil {
			return out, err
		}
		if fresh {
			out.Entered++
		} else {
			out.Known++
		}
		if _, err := io.Copy(io.Discard, body); err != nil {
			return out, err
		}
	}
	if out.Gaps, err = b.gaps(tenant); err != nil {
		return out, err
	}
	return out, b.app.Node.SaveSettings(map[string]string{extraPairing + tenant: ""}) // the window knows the organisation
}

// ToWindowStick gives what the window shall know: all that it shows, and every answer.
func (b *Citizens) ToWindowStick() ([]byte, error) {
	tenant := b.app.Node.Organisation()
	at, paired, err := b.pairingOf(tenant)
	if err != nil || !paired {
		return nil, errors.Join(errs.ErrNotFound, err)
	}
	keys, err := b.keys(tenant)
	if err != nil {
		return nil, err
	}
	last, err := b.releasable(context.Background(), b.chainOf(tenant, at))
	if err != nil {
		return nil, err
	}
	out := wire.Return{Tenant: tenant, At: time.Now().UnixMilli(), Term: b.app.Node.Policy().Seat(tenant).Term,
		Fetched: last.seq, Head: hex.EncodeToString(last.head[:]), Answers: []wire.Sealed{}}
	if out.Site, err = b.siteOf(tenant); err != nil {
		return nil, err
	}
	if secret := b.app.Node.Setting(extraPairing + tenant); secret != "" {
		raw, err := base64.RawStdEncoding.DecodeString(secret)
		if err != nil {
			return nil, err
		}
		out.Pairing = &wire.Pairing{Secret: raw, Open: keys.Open.PublicKey().Bytes()}
	}
	if err := b.app.Records.Refresh(); err != nil {
		return nil, err
	}
	if err := b.addPages(tenant, &out); err != nil {
		return nil, err
	}
	return out.Sign(keys.Sign)
}

// addPages adds every page that the portal shows for a tenant, and names the erased matters.
func (b *Citizens) addPages(tenant string, out *wire.Return) error {
	added := map[envelope.RecordID]bool{}
	add := func(r *domain.Record) error {
		if added[r.ID] {
			return nil
		}
		if added[r.ID] = true; r.Erased {
			out.Forget = append(out.Forget, r.ID.String())
		}
		sealed, err := b.sealedPages(r)
		out.Answers = append(out.Answers, sealed...)
		return err
	}
	withHolder := func(r *domain.Record) error {
		holder, err := b.receiptHolder(r)
		if err == nil && holder.Custodian == tenant {
			err = add(holder)
		}
		return errors.Join(err, add(r))
	}
	addTasks := func(r *domain.Record) (err error) {
		out.Answers, err = b.appendTaskPages(out.Answers, tenant, r)
		return err
	}
	return errors.Join(b.app.Records.Each(records.KeyOf("fw", tenant), b.now().Add(-keptFor).UnixMilli(), math.MaxInt64, withHolder),
		b.app.Records.Each(records.KeyOf("fs", tenant), 0, math.MaxInt64, add), b.eachAsking(tenant, add), b.eachWithTasks(tenant, addTasks))
}

// ConnectWindowByStick pairs the organisation with a window that the box cannot dial:
// the first stick lets it in.
func (b *Citizens) ConnectWindowByStick(ctx context.Context, c policy.Caller, invitation string) error {
	i, at, err := b.invited(invitation)
	if err != nil {
		return err
	}
	at.address = byStick
	if err := b.app.Node.SaveSettings(map[string]string{extraPairing + i.Tenant: base64.RawStdEncoding.EncodeToString(i.Secret)}); err != nil {
		return err
	}
	return b.keep(ctx, c, at)
}

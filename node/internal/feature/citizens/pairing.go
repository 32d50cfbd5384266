package citizens

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"errors"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const (
	kindWindow  = "window"
	stateActive = "active"
)

// pairing is where an organisation's window is, and by which key it is known.
type pairing struct{ address, public, key string }

func (p pairing) window() (ed25519.PublicKey, error) {
	key, err := base64.RawURLEncoding.DecodeString(p.key)
	if err == nil && len(key) != ed25519.PublicKeySize {
		err = errors.New("citizens: the key of the portal is damaged")
	}
	return key, err
}

// windowID is the one record of an organisation's window.
func windowID(tenant string) envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/window/1\x00" + tenant))
	return envelope.RecordID(sum[:16])
}

func (b *Citizens) pairingOf(tenant string) (at pairing, ok bool, err error) {
	r, err := b.app.Records.Record(windowID(tenant))
	if errors.Is(err, errs.ErrNotFound) || err == nil && r.State != stateActive {
		return at, false, nil
	}
	if err != nil {
		return at, false, err
	}
	return pairing{r.Text("address"), r.Text("public"), r.Text("key")}, true, nil
}

// keys are those by which a window knows an organisation.
func (b *Citizens) keys(tenant string) (wire.Keys, error) {
	return b.app.Node.PortalKeys(tenant)
}

func (b *Citizens) dial(tenant string, at pairing) (*wire.Client, error) {
	keys, err := b.keys(tenant)
	if err != nil {
		return nil, err
	}
	window, err := at.window()
	if err != nil {
		return nil, err
	}
	c, err := wire.NewClient(at.address, keys, window, b.reach)
	if err == nil {
		c.Term = b.app.Node.Policy().Seat(tenant).Term
	}
	return c, err
}

// invited reads an invitation to this organisation.
func (b *Citizens) invited(invitation string) (i wire.Invitation, at pairing, err error) {
	var wrong errs.InputError
	i, err = wire.ParseInvitation(invitation)
	if err != nil {
		wrong.Add("invitation", "bad_invitation", "这不是完整的接入码，请重新复制", "This is no invitation, or not all of it. Copy it again.")
		return i, at, &wrong
	}
	if i.Tenant != b.app.Node.Organisation() {
		wrong.Add("invitation", "another_house", "这个接入码是给"+b.app.Node.Policy().Name(i.Tenant)+"的，请为本单位另取一个",
			"This invitation is for another organisation. Ask for one of your own.")
	}
	return i, pairing{i.Address, i.Public, base64.RawURLEncoding.EncodeToString(i.Key)}, wrong.OrNil()
}

// ConnectWindow pairs the organisation of the box with the window that invites it.
func (b *Citizens) ConnectWindow(ctx context.Context, c policy.Caller, invitation string) error {
	i, at, err := b.invited(invitation)
	if err != nil {
		return err
	}
	tenant := i.Tenant
	var wrong errs.InputError
	client, err := b.dial(tenant, at)
	if err != nil {
		return err
	}
	defer client.Close()
	keys, err := b.keys(tenant)
	if err != nil {
		return err
	}
	if err := client.Pair(ctx, i.Secret, keys); err != nil {
		b.app.Log.Warn("the portal did not let the box in", "err", err)
		if errors.Is(err, wire.ErrUnknown) {
			wrong.Add("invitation", "used", "这个接入码已用过或已过期，请重新生成", "This invitation was used or is over. Make another.")
		} else {
			wrong.Add("invitation", "unreachable", "连不上窗口 "+i.Address+"，请核对网络和防火墙；两边网络不通时，改用 U 盘来回拷贝",
				"The portal at "+i.Address+" does not answer. Check network and firewall, or use a stick where the networks are apart.")
		}
		return &wrong
	}
	return b.keep(ctx, c, at)
}

// keep writes the pairing into the journal.
func (b *Citizens) keep(ctx context.Context, c policy.Caller, at pairing) error {
	in := matter.Input{Fields: map[string]any{"address": at.address, "public": at.public, "key": at.key}}
	id := windowID(b.app.Node.Organisation())
	_, err := b.app.Records.Record(id)
	switch {
	case errors.Is(err, errs.ErrNotFound):
		_, err = b.app.Commands.CreateWith(ctx, c, id, kindWindow, "", in, nil)
	case err == nil:
		_, err = b.app.Commands.Step(ctx, c, id, "move", "", in)
	}
	if err == nil {
		ledger.Signal(b.paired)
		ledger.Signal(b.touched)
	}
	return err
}

// WindowAddress is where the box dials its window, "" without one.
func (b *Citizens) WindowAddress() (string, error) {
	at, _, err := b.pairingOf(b.app.Node.Organisation())
	return at.address, err
}

package citizens

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// A township that follows the county needs no invitation: the county's box introduces the township's public keys to
// its window. The township is then paired like any other, and stays so when the county withdraws its offer,
// because the codes on its villages' walls lead there.

// sharedWindow is the value of the setting.
type sharedWindow struct {
	Address string `json:"address"`
	Public  string `json:"public"`
	Key     string `json:"key"`
}

// introduced is the answer of the county's box. Without a problem, the window knows the township.
type introduced struct {
	Problem *countywide.Problem `json:"problem,omitempty"`
}

func (b *Citizens) countyWindow() countywide.Definition {
	return countywide.Definition{
		Name: "window", Title: domain.Text{ZH: "群众窗口", EN: "Portal"}, Path: "/window", ID: "Window", Right: route.System,
		Value: func() ([]byte, error) {
			at, ok, err := b.pairingOf(b.app.Node.Organisation())
			if !ok || at.address == byStick {
				return nil, err
			}
			return json.Marshal(sharedWindow{at.address, at.public, at.key})
		},
		HasOwn: func(tenant string) (bool, error) { // One that was ended on purpose counts too.
			_, err := b.app.Records.Record(windowID(tenant))
			if errors.Is(err, errs.ErrNotFound) {
				return false, nil
			}
			return err == nil, err
		},
		Give: b.introduce,
		Take: b.joinCountyWindow,
	}
}

func pairingIn(value []byte) (pairing, error) {
	var w sharedWindow
	err := json.Unmarshal(value, &w)
	return pairing{w.Address, w.Public, w.Key}, err
}

// introduce runs at the county's box.
func (b *Citizens) introduce(ctx context.Context, township string, value []byte, line countywide.Line) error {
	var keys wire.Introduction
	at, err := pairingIn(value)
	if err = errors.Join(err, line.Receive(&keys)); err != nil {
		return err
	}
	client, err := b.dial(b.app.Node.Organisation(), at)
	if err != nil {
		return err
	}
	defer client.Close()
	keys.Tenant = township // as the line proved it
	var answer introduced
	switch err = client.Introduce(ctx, keys); {
	case errors.Is(err, wire.ErrUnknown):
		answer.Problem = &countywide.Problem{ZH: "窗口不接受县里代为接入，请为本单位另取一个接入码",
			EN: "The portal does not take the county's word for this organisation. Ask for an invitation of your own."}
	case err != nil:
		answer.Problem = &countywide.Problem{ZH: "县中心连不上窗口，稍后自动再试", EN: "The county's box does not reach the portal, and tries again."}
	}
	return errors.Join(err, line.Send(answer))
}

// joinCountyWindow runs at the township.
func (b *Citizens) joinCountyWindow(ctx context.Context, value []byte, line countywide.Line) error {
	own := b.app.Node.Organisation()
	at, unread := pairingIn(value)
	keys, err := b.keys(own)
	if err = errors.Join(unread, err); err != nil {
		return err
	}
	var answer introduced
	if err := line.Send(wire.Introduction{Sign: keys.Sign.Public().(ed25519.PublicKey), Open: keys.Open.PublicKey().Bytes()}); err != nil {
		return err
	}
	if err := line.Receive(&answer); err != nil {
		return err
	}
	if answer.Problem != nil {
		return *answer.Problem
	}
	if was, _, err := b.pairingOf(own); err != nil || was == at {
		return err
	}
	// The released kind lets only these two roles pair: the system administrator and the technician.
	technician := policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleTechnician, Organisation: own}}}}
	return b.keep(ctx, technician, at)
}

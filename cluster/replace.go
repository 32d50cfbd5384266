package cluster

import (
	"context"
	"crypto/ecdh"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// ErrNoEscrow means that the dead box never gave its keys to the county.
var ErrNoEscrow = errors.New("cluster: the county has no keys of this organisation")

// ErrAlive means that a box which is to be replaced is connected.
var ErrAlive = errors.New("cluster: the organisation's box is alive")

// Escrow gets the keys of the organisation for which a token is, as the
// county keeps them, and the key of the printed recovery code that opens them.
func Escrow(ctx context.Context, c Config, token, code string) (*envelope.Escrow, *ecdh.PrivateKey, error) {
	key, err := pki.CodeKey(code)
	if err != nil {
		return nil, nil, err
	}
	t, err := pki.ParseToken(token)
	if err != nil {
		return nil, nil, err
	}
	told, _, err := c.redeem(ctx, t, nil)
	if err != nil {
		return nil, nil, err
	}
	if len(told.Escrow) == 0 {
		return nil, nil, ErrNoEscrow
	}
	e := new(envelope.Escrow)
	if err := envelope.Unmarshal(told.Escrow, e); err != nil || e.Organisation != t.Organisation {
		return nil, nil, errors.Join(pki.Malformed, err)
	}
	return e, key, nil
}

// escrow is what Escrow gets; nothing when the organisation gave no keys.
func (m *Member) escrow(organisation string) ([]byte, error) {
	e, err := order.Escrow(m.o.Machine, organisation)
	if e == nil || err != nil {
		return nil, err
	}
	return envelope.Marshal(e)
}

// Retire takes the dead boxes of an organisation out of the county, so that
// another takes their seat. ErrAlive when one of them is connected.
func (m *Member) Retire(ctx context.Context, organisation string, actor envelope.Actor) error {
	alive := map[envelope.Hash]bool{m.o.Self.Member.Origin(): true}
	for _, p := range m.link.Peers() {
		alive[p.Origin] = p.Route == link.Direct
	}
	old := slices.DeleteFunc(m.order.Members(), func(b order.Member) bool {
		return b.Standing != order.Active || b.Box.Organisation != organisation
	})
	for _, b := range old {
		if alive[b.Box.Origin()] {
			return ErrAlive
		}
	}
	for _, b := range old {
		if err := m.Remove(ctx, envelope.Remove{Origin: b.Box.Origin()}, actor); err != nil {
			return err
		}
	}
	return nil
}

// Standby names the member that may take a custodian's seat by itself when its
// box is dead; zero takes the name back.
func (m *Member) Standby(ctx context.Context, custodian string, by envelope.Hash, actor envelope.Actor) error {
	if err := m.refuseOutdated(by); err != nil {
		return err
	}
	command, err := m.Control(envelope.Control{Kind: envelope.ControlStandby, Actor: actor, At: m.now(),
		Standby: &envelope.Seating{Custodian: custodian, Origin: by}})
	if err != nil {
		return err
	}
	_, err = m.Agree(ctx, command)
	return err
}

// Kept gives an organisation's keys as the county keeps them, with the key of a
// printed code, which opens them if it is the one that was printed then.
func (m *Member) Kept(organisation, code string) (*envelope.Escrow, *ecdh.PrivateKey, error) {
	key, err := pki.CodeKey(code)
	if err != nil {
		return nil, nil, err
	}
	escrow, err := order.Escrow(m.o.Machine, organisation)
	return escrow, key, err
}

// EarlierCodes names the organisations whose keys only an earlier printed code
// opens, with its number: their boxes were not heard since the newest.
func (m *Member) EarlierCodes() (map[string]uint32, error) {
	heard := map[envelope.Hash]bool{m.o.Self.Member.Origin(): true}
	for _, p := range m.link.Peers() {
		heard[p.Origin] = p.Route == link.Direct // it gives them within seconds
	}
	newest, out := m.order.RecoveryCode().Version, map[string]uint32{}
	for _, member := range m.order.Members() {
		if member.Standing != order.Active || heard[member.Box.Origin()] {
			continue
		}
		escrow, err := order.Escrow(m.o.Machine, member.Box.Organisation)
		if err != nil {
			return nil, err
		}
		if escrow != nil && escrow.Code < newest {
			out[member.Box.Organisation] = escrow.Code
		}
	}
	return out, nil
}

// Undeposited names the townships whose keys the county does not keep: no code could open their
// content if their box were lost.
func (m *Member) Undeposited() (organisations []string, err error) {
	county, _ := m.order.County()
	for _, member := range m.order.Members() {
		organisation := member.Box.Organisation
		if member.Standing != order.Active || organisation == county.Organisation {
			continue
		}
		escrow, err := order.Escrow(m.o.Machine, organisation)
		if err != nil {
			return nil, err
		}
		if escrow == nil {
			organisations = append(organisations, organisation)
		}
	}
	slices.Sort(organisations)
	return slices.Compact(organisations), nil
}

// StandIn has this box take a custodian's seat with the county's printed code,
// and gives that one's keys, as the county keeps them, with the key that opens
// them; no escrow when it gave none. With the county's own seat come its
// authority and its certificates.
//
// Without a code it only says whether the box could.
func (m *Member) StandIn(ctx context.Context, custodian, code string) (*envelope.Escrow, *ecdh.PrivateKey, error) {
	escrow, err := m.mayStandIn(ctx, custodian)
	if err != nil || code == "" {
		return nil, nil, err
	}
	authority, err := m.authority(code)
	earlier := escrow != nil && escrow.Code < m.order.RecoveryCode().Version
	if earlier && m.desk != nil && errors.Is(err, pki.ErrDamaged) { // the code of then opens the keys, and no authority
		authority, err = m.desk.Authority, nil
	}
	if err != nil {
		return nil, nil, err
	}
	key, err := pki.CodeKey(code)
	if err != nil {
		return nil, nil, err
	}
	if seat, own := m.order.Seat(custodian), m.o.Self.Member.Origin(); seat.Origin != own {
		signed, err := signAs(authority, envelope.Control{Kind: envelope.ControlSeat, Generation: m.generation.number, At: m.now(),
			Seat: &envelope.Seating{Custodian: custodian, Origin: own, Term: seat.Term + 1}})
		if err != nil {
			return nil, nil, err
		}
		command, err := controlCommand(signed)
		if err != nil {
			return nil, nil, err
		}
		if _, err := m.Agree(ctx, command); err != nil {
			return nil, nil, err
		}
	}
	if county, _ := m.order.County(); custodian == county.Organisation {
		if err := m.takeAuthority(code); err != nil {
			return nil, nil, err
		}
	}
	return escrow, key, nil
}

// mayStandIn finds what the county keeps of a custodian's keys, or why this box
// cannot take its seat.
func (m *Member) mayStandIn(ctx context.Context, custodian string) (*envelope.Escrow, error) {
	county, _ := m.order.County()
	escrow, err := order.Escrow(m.o.Machine, custodian)
	if err != nil {
		return nil, err
	}
	if escrow == nil && custodian != county.Organisation { // nobody could sign in or read here
		return nil, ErrNoEscrow
	}
	seat, own := m.order.Seat(custodian), m.o.Self.Member.Origin()
	if seat.Origin == own && custodian == m.o.Self.Member.Organisation && (custodian != county.Organisation || m.desk != nil) {
		return nil, order.ReasonNoChange // it does not stand in for itself
	}
	if holder, _ := m.order.Member(seat.Origin); seat.Origin != own && holder.Box.Organisation == custodian && m.alive(ctx, seat.Origin) {
		return nil, ErrAlive
	}
	return escrow, nil
}

// partLimit is how long a line may take to notice that its other end is gone.
const partLimit = 3 * time.Second

// alive reports whether a box is connected, and stays so for a moment.
func (m *Member) alive(ctx context.Context, origin envelope.Hash) bool {
	limit, cancel := context.WithTimeout(ctx, partLimit)
	defer cancel()
	for {
		if !slices.ContainsFunc(m.link.Peers(), func(p link.Status) bool { return p.Origin == origin && p.Route == link.Direct }) {
			return false
		}
		select {
		case <-limit.Done():
			return true
		case <-time.After(partLimit / 30):
		}
	}
}

// Anew has the box make again what it made of the order, from the beginning:
// it holds keys now that it did not have when content came.
func (m *Member) Anew() error {
	err := ErrRecovered
	m.turning.Do(func() {
		if err = m.update(func(f *membership) { f.Forget = true }); err == nil {
			m.config.Again(true)
		}
	})
	return err
}

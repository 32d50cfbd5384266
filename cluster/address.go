package cluster

import (
	"bytes"
	"context"
	"errors"
	"net"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Move says where others can dial this box from now on. It holds when the
// member is opened again, which then tells the county.
func (m *Member) Move(listen string, addresses []string) error {
	if err := pki.CheckAddresses(addresses); err != nil {
		return ErrAddress
	}
	m.filing.Lock()
	same := m.kept.Listen == listen
	m.filing.Unlock()
	if !same { // a port that somebody has would end the box
		l, err := net.Listen("tcp", listen)
		if err != nil {
			return errors.Join(ErrAddress, err)
		}
		if err := l.Close(); err != nil {
			return err
		}
	}
	return m.update(func(f *membership) { f.Listen, f.Addresses = listen, addresses })
}

// ErrAddress means that others could not dial this box under an address.
var ErrAddress = errors.New("cluster: not an address under which others can dial this box")

// Self names this box.
func (m *Member) Self() envelope.Hash { return m.o.Self.Member.Origin() }

// ErrNoOwnAddress means that this box has none to write into a token.
var ErrNoOwnAddress = errors.New("cluster: other boxes cannot dial this one, so it cannot let them in")

// ErrNoAuthority means that a box got the county's seat from one that is dead,
// and not the authority, which the printed code opens.
var ErrNoAuthority = errors.New("cluster: the county's authority is not on this box")

// mayCertify asks for the county's seat and its authority.
func (m *Member) mayCertify() error {
	switch {
	case !m.order.Governs(m.Self()):
		return order.ReasonNotAllowed
	case m.desk == nil:
		return ErrNoAuthority
	}
	return nil
}

// Addresses are those under which others dial this box, none when they cannot.
func (m *Member) Addresses() []string { return m.o.Self.Member.Addresses }

// Find has a member that lost sight of its county learn from a new token where
// the others are now. It holds when the member is opened again.
func (m *Member) Find(ctx context.Context, t Token) error {
	if t.Organisation != m.o.Self.Member.Organisation {
		return pki.TokenOrganisation
	}
	if t.Cluster != [16]byte(m.file.Cluster) {
		return ErrMember
	}
	told, _, err := m.config.redeem(ctx, t, nil)
	if err != nil {
		return err
	}
	return m.update(func(f *membership) { f.Told = told.hubs() })
}

// Outlived reports whether the county to which a token belongs was recovered
// without this box, and does not count it any more. Nobody calls such a box, and it
// may lead a county in which it is alone.
func (m *Member) Outlived(ctx context.Context, t Token) (bool, error) {
	if t.Organisation != m.o.Self.Member.Organisation || t.Cluster != [16]byte(m.file.Cluster) {
		return false, nil
	}
	told, _, err := m.config.redeem(ctx, t, nil)
	return err == nil && told.Generation > m.generation.number && told.Member == "", err
}

// toldOf adds where a token said that a member is to where the order knows it.
func (f *membership) toldOf(origin envelope.Hash, known []string) []string {
	all := slices.Clone(known)
	for _, h := range f.Told {
		for _, address := range h.Addresses {
			if bytes.Equal(h.Origin, origin[:]) && !slices.Contains(all, address) {
				all = append(all, address)
			}
		}
	}
	return all
}

// others are the members that this box has written down, for the time before it
// has read the order.
func (f *membership) others() []hubEntry {
	all := slices.Clone(f.Hubs)
	for i, h := range all {
		all[i].Addresses = f.toldOf(envelope.Hash(h.Origin), h.Addresses)
	}
	for _, h := range f.Told {
		if !slices.ContainsFunc(f.Hubs, func(k hubEntry) bool { return bytes.Equal(k.Origin, h.Origin) }) {
			all = append(all, h)
		}
	}
	return all
}

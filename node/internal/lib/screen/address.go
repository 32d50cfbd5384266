package screen

import (
	"net/netip"
	"strings"
)

// Network reads an address, or a network as 10.1.2.0/24; ok is false for
// anything else.
func Network(text string) (network netip.Prefix, ok bool) {
	text = strings.TrimSpace(text)
	if a, err := netip.ParseAddr(text); err == nil && a.Zone() == "" {
		a = a.Unmap()
		return netip.PrefixFrom(a, a.BitLen()), true
	}
	p, err := netip.ParsePrefix(text)
	return p.Masked(), err == nil
}

// Within reports whether a display that is bound to a network may call from
// an address. A client of IPv6 is known by its network, so one in common is
// enough.
func Within(bound, address string) bool {
	network, ok := Network(bound)
	at, known := Network(address)
	return bound == "" || ok && known && network.Overlaps(at)
}

package pki

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/binary"
	"net"
	"net/netip"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Token lets one box of one organisation come in. Whoever holds its text
// can use it until it expires; the county keeps only a hash.
type Token struct {
	Cluster      [16]byte
	Authority    Pin // the joining box trusts no other
	Secret       [16]byte
	Expires      time.Time // whole seconds; the county's clock judges it
	Organisation string
	Addresses    []string // host:port of the county, in the order to try
}

const (
	tokenVersion = 1
	tokenHead    = 1 + 16 + 16 + 16 + 4 // version, cluster, authority, secret, expiry
	maxAddresses = 4
	maxAddress   = 100 // bytes of host:port
	hostText     = 0
	hostIPv4     = 4
	hostIPv6     = 6
)

// String is the token for paper, clipboard and QR code.
func (t Token) String() string { return FormatCode(t.bytes()) }

func (t Token) bytes() []byte {
	b := append([]byte{tokenVersion}, t.Cluster[:]...)
	b = append(b, t.Authority[:]...)
	b = append(b, t.Secret[:]...)
	b = binary.BigEndian.AppendUint32(b, uint32(t.Expires.Unix()))
	b = append(b, byte(len(t.Organisation)))
	b = append(b, t.Organisation...)
	b = append(b, byte(len(t.Addresses)))
	for _, a := range t.Addresses {
		b = appendAddress(b, a)
	}
	return b
}

// appendAddress writes IP addresses short: they are typed by hand.
func appendAddress(b []byte, address string) []byte {
	ap, err := netip.ParseAddrPort(address)
	switch {
	case err != nil || ap.Addr().Zone() != "" || ap.Addr().Is4In6():
		b = append(b, hostText, byte(len(address)))
		return append(b, address...)
	case ap.Addr().Is4():
		b = append(b, hostIPv4)
	default:
		b = append(b, hostIPv6)
	}
	b = append(b, ap.Addr().AsSlice()...)
	return binary.BigEndian.AppendUint16(b, ap.Port())
}

// ParseToken reads a token as people type it. GroupError names the group
// that is wrong, ErrCode a text that is no token, OtherVersion one of a
// newer release.
func ParseToken(text string) (Token, error) {
	b, err := ParseCode(text)
	if err != nil {
		return Token{}, err
	}
	if len(b) < tokenHead {
		return Token{}, ErrCode // such as a recovery code
	}
	r := reader{rest: b}
	if v := r.byte(); v != tokenVersion {
		return Token{}, OtherVersion
	}
	t := Token{Cluster: [16]byte(r.take(16)), Authority: Pin(r.take(16)), Secret: [16]byte(r.take(16)),
		Expires: time.Unix(int64(binary.BigEndian.Uint32(r.take(4))), 0)}
	t.Organisation = string(r.take(int(r.byte())))
	n := int(r.byte())
	for range min(n, maxAddresses) {
		t.Addresses = append(t.Addresses, r.address())
	}
	if r.short || len(r.rest) > 0 || n > maxAddresses || t.check() != nil {
		return Token{}, ErrCode
	}
	return t, nil
}

func (t Token) check() error {
	if t.Organisation == "" || len(t.Organisation) > maxOrg {
		return Malformed
	}
	return CheckAddresses(t.Addresses)
}

// CheckAddresses wants one to four of host:port, as a token carries them.
func CheckAddresses(addresses []string) error {
	if len(addresses) == 0 || len(addresses) > maxAddresses {
		return Malformed
	}
	for _, a := range addresses {
		host, port, err := net.SplitHostPort(a)
		if n, bad := strconv.ParseUint(port, 10, 16); err != nil || bad != nil || n == 0 || host == "" || len(a) > maxAddress {
			return Malformed
		}
	}
	return nil
}

// reader walks over bytes and remembers when they were too few; what it
// gives then is zero.
type reader struct {
	rest  []byte
	short bool
}

func (r *reader) take(n int) []byte {
	if n > len(r.rest) {
		r.short, r.rest = true, nil
		return make([]byte, n)
	}
	b := r.rest[:n]
	r.rest = r.rest[n:]
	return b
}

func (r *reader) byte() byte { return r.take(1)[0] }

func (r *reader) address() string {
	switch r.byte() {
	case hostText:
		return string(r.take(int(r.byte())))
	case hostIPv4:
		return r.addrPort(4)
	case hostIPv6:
		return r.addrPort(16)
	}
	r.short = true
	return ""
}

func (r *reader) addrPort(n int) string {
	ip, _ := netip.AddrFromSlice(r.take(n)) // n fits
	return netip.AddrPortFrom(ip, binary.BigEndian.Uint16(r.take(2))).String()
}

// key is what the token signs with. The secret itself never travels: a
// member who answers in the county's place learns nothing to use.
func (t Token) key() ed25519.PrivateKey {
	seed := derive(t.Secret[:], t.Cluster[:], "fengqiao/token/1")
	return ed25519.NewKeyFromSeed(seed[:])
}

// ID is the hash under which the county keeps the token.
func (t Token) ID() envelope.Hash { return envelope.Sum(PublicKey(t.key())) }

func newSecret() (s [16]byte) {
	rand.Read(s[:])
	return s
}

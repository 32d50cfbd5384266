package pki

import (
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

const maxCertificate = 4 << 10 // bytes; ours have some 400

// Pin is enough of a hash to know the authority of one county by: 128 bits,
// for which nobody finds a second key.
type Pin [16]byte

// Root is the authority as every member knows it.
type Root struct {
	certificate *x509.Certificate
	cluster     [16]byte
}

// ParseRoot reads an authority's certificate and checks that it is one.
func ParseRoot(der []byte) (*Root, error) {
	c, err := parse(der)
	if err != nil {
		return nil, err
	}
	cluster, err := hex.DecodeString(c.Subject.CommonName)
	if err != nil || len(cluster) != 16 || c.CheckSignatureFrom(c) != nil {
		return nil, Malformed
	}
	return &Root{certificate: c, cluster: [16]byte(cluster)}, nil
}

// parse accepts Ed25519 certificates alone: there is one profile.
func parse(der []byte) (*x509.Certificate, error) {
	if len(der) > maxCertificate {
		return nil, Malformed
	}
	c, err := x509.ParseCertificate(der)
	if err != nil || c.PublicKeyAlgorithm != x509.Ed25519 || c.SignatureAlgorithm != x509.PureEd25519 ||
		len(c.UnhandledCriticalExtensions) > 0 {
		return nil, Malformed
	}
	return c, nil
}

// DER is the certificate.
func (r *Root) DER() []byte { return r.certificate.Raw }

// Cluster is the county for which the authority speaks.
func (r *Root) Cluster() [16]byte { return r.cluster }

// PublicKey is the algorithm number and the authority's Ed25519 key.
func (r *Root) PublicKey() []byte { return keyOf(r.certificate) }

// Pin is what a token carries of the authority: a hash of key and county.
func (r *Root) Pin() Pin {
	h := sha256.New()
	h.Write([]byte("fengqiao/authority/1\x00"))
	h.Write(r.PublicKey())
	h.Write(r.cluster[:])
	return Pin(h.Sum(nil))
}

// VerifyControl reports whether the authority signed a control, as in a
// guided recovery. The signature begins with its algorithm number.
func (r *Root) VerifyControl(control, signature []byte) bool {
	return len(signature) == 1+ed25519.SignatureSize && signature[0] == envelope.Ed25519 &&
		ed25519.Verify(r.certificate.PublicKey.(ed25519.PublicKey), envelope.ControlSigningBytes(control), signature[1:])
}

func keyOf(c *x509.Certificate) []byte {
	return append([]byte{envelope.Ed25519}, c.PublicKey.(ed25519.PublicKey)...)
}

// Peer is what a certificate says of the box that holds its key.
type Peer struct {
	Origin       envelope.Hash
	PublicKey    []byte // algorithm number, Ed25519
	Organisation string
	Issued       time.Time // a day before it was given
	Expires      time.Time
	DER          []byte
}

// Read checks that the authority gave a certificate and that its subject is
// the hash of its key. It judges neither dates nor membership.
func (r *Root) Read(der []byte) (Peer, error) {
	c, err := parse(der)
	if err != nil {
		return Peer{}, err
	}
	if c.IsCA || c.CheckSignatureFrom(r.certificate) != nil {
		return Peer{}, OtherCounty
	}
	p := Peer{PublicKey: keyOf(c), Issued: c.NotBefore, Expires: c.NotAfter, DER: c.Raw}
	p.Origin = envelope.Sum(p.PublicKey)
	if c.Subject.CommonName != subject(p.Origin) || len(c.Subject.Organization) != 1 {
		return Peer{}, Malformed
	}
	p.Organisation = c.Subject.Organization[0]
	return p, nil
}

// subject is the digest in hexadecimal; with the algorithm number it would
// be longer than X.509 allows a common name.
func subject(origin envelope.Hash) string { return hex.EncodeToString(origin[1:]) }

// Due reports whether the last third of the certificate's life has begun.
func (p Peer) Due(at time.Time) bool {
	return at.After(p.Issued.Add(p.Expires.Sub(p.Issued) * 2 / 3))
}

// Verifier says who may be spoken to.
type Verifier struct {
	Root  *Root
	Clock Clock
	Admit func(origin envelope.Hash) error // nil, Removed or Unknown
	Own   func() (Peer, bool)              // the box's own certificate; may be nil
}

// Check reads a certificate, asks for the membership of its box and judges
// its date. The peer is given with Expired too, which a renewal forgives.
//
// The start of validity is never a ground: whose clock runs ahead at the
// authority would else cut off everybody. And a box by whose clock its own
// certificate is over cannot know whether the clock is wrong or it was cut
// off that long; it leaves dates to the other side, which looks at its
// certificate as well.
func (v *Verifier) Check(der []byte) (Peer, error) {
	p, err := v.Root.Read(der)
	if err != nil {
		return Peer{}, err
	}
	if err := v.Admit(p.Origin); err != nil {
		return Peer{}, err
	}
	if at := v.Clock.At(); at.After(p.Expires) && !v.InDoubt() {
		return p, Expired
	}
	return p, nil
}

// InDoubt reports whether the box's own certificate is over by its clock.
func (v *Verifier) InDoubt() bool {
	if v.Own == nil {
		return false
	}
	own, ok := v.Own()
	return ok && v.Clock.At().After(own.Expires)
}

package pki

import (
	"crypto/ecdh"
	"crypto/ed25519"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Signed reports whether the authority signed a control in the county's name.
func (r *Root) Signed(c *envelope.SignedControl) bool {
	key, ok := r.certificate.PublicKey.(ed25519.PublicKey)
	return ok && len(c.Signature) == 1+ed25519.SignatureSize && c.Signature[0] == envelope.Ed25519 &&
		ed25519.Verify(key, envelope.ControlSigningBytes(c.Control), c.Signature[1:])
}

// CodeKey is the X25519 key of whoever holds a printed code, two sheets of it a
// line each: others seal for it, and nobody keeps it.
func CodeKey(code string) (*ecdh.PrivateKey, error) {
	secret, err := readSheets(code)
	if err != nil {
		return nil, err
	}
	key := derive(secret, nil, "fengqiao/recovery-key/1")
	return ecdh.X25519().NewPrivateKey(key[:])
}

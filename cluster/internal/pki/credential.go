package pki

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"io/fs"
	"os"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

// Credential is a box's key and the certificate that the county gave it.
// The file holds the certificates of box and authority in PEM, no secret.
type Credential struct {
	path   string
	signer crypto.Signer

	mu   sync.RWMutex
	root *Root
	own  Peer
}

// NewCredential is the credential of a box at the moment it gets its first
// certificate; it is kept at path.
func NewCredential(path string, signer crypto.Signer, root *Root, der []byte) (*Credential, error) {
	c := &Credential{path: path, signer: signer, root: root}
	return c, c.Keep(der)
}

// OpenCredential reads what is kept at path; ErrNone when there is nothing.
func OpenCredential(path string, signer crypto.Signer) (*Credential, error) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNone
	}
	if err != nil {
		return nil, err
	}
	leaf, rest := pem.Decode(b)
	authority, _ := pem.Decode(rest)
	if leaf == nil || authority == nil {
		return nil, ErrDamaged
	}
	c := &Credential{path: path, signer: signer}
	if c.root, err = ParseRoot(authority.Bytes); err != nil {
		return nil, ErrDamaged
	}
	if c.own, err = c.read(leaf.Bytes); err != nil {
		return nil, ErrDamaged
	}
	return c, nil
}

// read checks that a certificate is by this county and for this key.
func (c *Credential) read(der []byte) (Peer, error) {
	p, err := c.root.Read(der)
	if err == nil && !bytes.Equal(p.PublicKey, PublicKey(c.signer)) {
		err = Malformed
	}
	return p, err
}

// Keep takes a newer certificate.
func (c *Credential) Keep(der []byte) error {
	p, err := c.read(der)
	if err != nil {
		return err
	}
	b := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	b = append(b, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.root.DER()})...)
	if err := disk.WriteFile(c.path, b); err != nil {
		return err
	}
	c.mu.Lock()
	c.own = p
	c.mu.Unlock()
	return nil
}

// Root is the authority.
func (c *Credential) Root() *Root { return c.root }

// Own is the certificate as others read it.
func (c *Credential) Own() Peer {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.own
}

// TLS is the credential for a handshake.
func (c *Credential) TLS() *tls.Certificate {
	return &tls.Certificate{Certificate: [][]byte{c.Own().DER}, PrivateKey: c.signer}
}

// PublicKey is the algorithm number and the Ed25519 public half of a box's
// key.
func PublicKey(s crypto.Signer) []byte {
	public, ok := s.Public().(ed25519.PublicKey)
	if !ok {
		return nil
	}
	return append([]byte{envelope.Ed25519}, public...)
}

package pki

import (
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/crypto/chacha20poly1305"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
)

const (
	authorityFile = "authority"
	authorityLife = 50 * 365 * 24 * time.Hour // never renewed: its key is what members know
	boxLife       = 365 * 24 * time.Hour
	backdate      = 24 * time.Hour
	day           = 24 * time.Hour
	maxOrg        = 64 // bytes of an organisation's code
)

// Key is a symmetric key, such as the one of the county's box.
type Key = [32]byte

// Authority holds the county's key.
type Authority struct {
	root *Root
	key  ed25519.PrivateKey
}

// kept is the authority on disk and on paper: its seed is sealed under a
// key that stands elsewhere.
type kept struct {
	_           struct{} `cbor:",toarray"`
	Format      uint8
	Certificate []byte
	Sealed      []byte // algorithm, nonce (24), XChaCha20-Poly1305
}

const keptFormat = 1

// CreateAuthority makes the authority of a county and keeps it in dir,
// sealed under key. There is one in a county's life: a directory that holds
// one is refused.
func CreateAuthority(dir string, key Key, cluster [16]byte, at time.Time) (*Authority, error) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	t := template(hex.EncodeToString(cluster[:]), at, authorityLife)
	t.IsCA, t.MaxPathLenZero, t.KeyUsage = true, true, x509.KeyUsageCertSign
	der, err := x509.CreateCertificate(rand.Reader, t, t, public, private)
	if err != nil {
		return nil, err
	}
	root, err := ParseRoot(der)
	if err != nil {
		return nil, err
	}
	a := &Authority{root: root, key: private}
	return a, a.save(dir, key)
}

func template(name string, at time.Time, life time.Duration) *x509.Certificate {
	serial, _ := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127)) // crypto/rand never fails
	return &x509.Certificate{SerialNumber: serial, Subject: pkix.Name{CommonName: name},
		NotBefore: at.Add(-backdate), NotAfter: at.Add(life), BasicConstraintsValid: true}
}

// OpenAuthority reads what CreateAuthority or ImportAuthority kept; ErrNone
// when there is none.
func OpenAuthority(dir string, key Key) (*Authority, error) {
	b, err := os.ReadFile(filepath.Join(dir, authorityFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNone
	}
	if err != nil {
		return nil, err
	}
	return unseal(b, key)
}

// Export seals the authority for whoever holds two of the sheets, which are
// printed and kept apart; the sealed bytes may lie on any box.
func (a *Authority) Export() (sheets []string, sealed []byte, err error) {
	secret := make([]byte, 16)
	rand.Read(secret)
	sealed, err = a.seal(codeKey(secret))
	return printSheets(secret), sealed, err
}

// ImportAuthority opens an export with its code, two sheets of it a line each, and keeps the authority in
// dir, sealed under key.
func ImportAuthority(dir string, key Key, sealed []byte, code string) (*Authority, error) {
	a, err := OpenExport(sealed, code)
	if err != nil {
		return nil, err
	}
	return a, a.save(dir, key)
}

// OpenExport opens an export without keeping it, for a recovery.
func OpenExport(sealed []byte, code string) (*Authority, error) {
	secret, err := readSheets(code)
	if err != nil {
		return nil, err
	}
	return unseal(sealed, codeKey(secret))
}

func codeKey(secret []byte) Key { return derive(secret, nil, "fengqiao/recovery-code/1") }

func derive(secret, salt []byte, info string) Key {
	b, err := hkdf.Key(sha256.New, secret, salt, info, len(Key{}))
	if err != nil {
		panic(err) // 32 bytes of SHA-256 are always to be had
	}
	return Key(b)
}

func (a *Authority) save(dir string, key Key) error {
	path := filepath.Join(dir, authorityFile)
	if _, err := os.Stat(path); err == nil {
		return fmt.Errorf("pki: %s holds an authority already", dir)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	b, err := a.seal(key)
	if err != nil {
		return err
	}
	return errors.Join(disk.MkdirAll(dir), disk.WriteFile(path, b))
}

func sealingKey(key Key) Key { return derive(key[:], nil, "fengqiao/authority-seal/1") }

// seal ties the seed to its certificate.
func (a *Authority) seal(key Key) ([]byte, error) {
	k := sealingKey(key)
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		return nil, err
	}
	nonce := make([]byte, chacha20poly1305.NonceSizeX)
	rand.Read(nonce)
	box := append([]byte{envelope.XChaCha20Poly1305}, nonce...)
	box = aead.Seal(box, nonce, a.key.Seed(), a.root.DER())
	return envelope.Marshal(kept{Format: keptFormat, Certificate: a.root.DER(), Sealed: box})
}

func unseal(b []byte, key Key) (*Authority, error) {
	var f kept
	if err := envelope.Unmarshal(b, &f); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	const head = 1 + chacha20poly1305.NonceSizeX
	if f.Format != keptFormat || len(f.Sealed) < head || f.Sealed[0] != envelope.XChaCha20Poly1305 {
		return nil, ErrDamaged
	}
	root, err := ParseRoot(f.Certificate)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	k := sealingKey(key)
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		return nil, err
	}
	seed, err := aead.Open(nil, f.Sealed[1:head], f.Sealed[head:], f.Certificate)
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, ErrDamaged
	}
	private := ed25519.NewKeyFromSeed(seed)
	if !private.Public().(ed25519.PublicKey).Equal(root.certificate.PublicKey) {
		return nil, ErrDamaged
	}
	return &Authority{root: root, key: private}, nil
}

// Root is what members know of the authority.
func (a *Authority) Root() *Root { return a.root }

// SignControl signs a control in the county's name: the algorithm number
// and 64 bytes.
func (a *Authority) SignControl(control []byte) []byte {
	return append([]byte{envelope.Ed25519}, ed25519.Sign(a.key, envelope.ControlSigningBytes(control))...)
}

// Issue gives a box its certificate for a year: public is the algorithm
// number and the Ed25519 key.
func (a *Authority) Issue(public []byte, organisation string, at time.Time) ([]byte, error) {
	if !boxKey(public) || organisation == "" || len(organisation) > maxOrg {
		return nil, Malformed
	}
	t := template(subject(envelope.Sum(public)), at, boxLife)
	t.Subject.Organization = []string{organisation}
	t.KeyUsage = x509.KeyUsageDigitalSignature
	t.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth}
	return x509.CreateCertificate(rand.Reader, t, a.root.certificate, ed25519.PublicKey(public[1:]), a.key)
}

func boxKey(public []byte) bool {
	return len(public) == 1+ed25519.PublicKeySize && public[0] == envelope.Ed25519
}

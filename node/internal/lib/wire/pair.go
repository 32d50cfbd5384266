package wire

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/json"
	"errors"
	"math/big"
	"strings"
	"time"
)

// Invitation pairs an organisation with a window: where boxes reach it, by which key
// they know it, and a secret that counts once.
type Invitation struct {
	Address string `json:"a"` // host:port for boxes
	Public  string `json:"p"` // address of the pages, as people type it
	Key     []byte `json:"k"`
	Tenant  string `json:"t"`
	Secret  []byte `json:"s"`
}

const invitationTag = "window1-"

// Paths of what boxes ask a window, and what each request and answer says of its
// side.
const (
	PathPair     = "/pair"
	PathMessages = "/messages"
	PathFetched  = "/fetched"
	PathSite     = "/site"
	PathAnswers  = "/answers"
	PathForget   = "/forget"
	PathReleased = "/released"
	PathWaiting  = "/waiting" // these two for the window's own key
	PathReturn   = "/return"
	HeaderTerm   = "Fengqiao-Term"   // of the seat
	HeaderClock  = "Fengqiao-Clock"  // of the window, Unix ms
	HeaderStart  = "Fengqiao-Start"  // changes whenever the window starts
	HeaderTasks  = "Fengqiao-Tasks"  // The portal has the page for a unit's task.
	HeaderTenant = "Fengqiao-Tenant" // for whom the window's own key asks
)

// Pairing is what a box brings with its key.
type Pairing struct {
	Secret []byte `json:"secret"`
	Open   []byte `json:"open"` // public key to which messages are sealed
}

// String is what is copied from one machine to the other.
func (i Invitation) String() string {
	b, _ := json.Marshal(i) // strings and bytes
	return invitationTag + base64.RawURLEncoding.EncodeToString(b)
}

// ErrNoInvitation: the text is none, or not all of it.
var ErrNoInvitation = errors.New("wire: no invitation of a portal")

// ParseInvitation reads one, however it was wrapped on its way.
func ParseInvitation(s string) (i Invitation, err error) {
	s = strings.Join(strings.Fields(s), "")
	b, err := base64.RawURLEncoding.DecodeString(strings.TrimPrefix(s, invitationTag))
	if err != nil || !strings.HasPrefix(s, invitationTag) {
		return i, ErrNoInvitation
	}
	if json.Unmarshal(b, &i) != nil || len(i.Key) != ed25519.PublicKeySize || i.Address == "" || len(i.Secret) == 0 {
		return i, ErrNoInvitation
	}
	return i, nil
}

// Certificate is a certificate that says nothing but a key.
func Certificate(key ed25519.PrivateKey) (tls.Certificate, error) {
	serial, err := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 100))
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{
		SerialNumber: serial,
		Subject:      pkix.Name{CommonName: "fengqiao"},
		NotBefore:    time.Unix(0, 0), // either clock may be wrong
		NotAfter:     time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, err
}

// PeerKey is the key that the other side proved to have; nil for none.
func PeerKey(s *tls.ConnectionState) ed25519.PublicKey {
	if s == nil || len(s.PeerCertificates) == 0 {
		return nil
	}
	key, _ := s.PeerCertificates[0].PublicKey.(ed25519.PublicKey)
	return key
}

// DialConfig is how a box speaks to the window that it knows.
func DialConfig(own tls.Certificate, window ed25519.PublicKey) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		Certificates:       []tls.Certificate{own},
		InsecureSkipVerify: true, // no name and no authority: the key alone counts
		VerifyConnection: func(s tls.ConnectionState) error {
			if !window.Equal(PeerKey(&s)) {
				return ErrForged
			}
			return nil
		},
	}
}

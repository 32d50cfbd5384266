package pki

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// The protocols on a county's port beside that of the link, told apart in
// the TLS handshake (ALPN).
const (
	JoinProtocol  = "fengqiao-join/1"
	RenewProtocol = "fengqiao-renew/1"
)

const (
	exchangeTime = 30 * time.Second // of a renewal, and of a join beside what the county does
	welcomeTime  = 60 * time.Second
	maxRequest   = 128 << 10
	maxAnswer    = 1 << 20
	// MaxJoinBody bounds what a joining box says and what it is told.
	MaxJoinBody = 64 << 10

	joinTag       = "fengqiao/join-exchange/1\x00"
	exporterLabel = "EXPORTER-fengqiao-join/1"
	format        = 1
)

// joinRequest is what a joining box says. Both signatures are over
// joinBytes: the token's shows that the box holds the token, the box's that
// it holds its key, and that neither comes from another connection.
type joinRequest struct {
	_              struct{} `cbor:",toarray"`
	Format         uint8
	Token          []byte // public key of the token
	Box            []byte // public key of the box
	Organisation   string
	Body           []byte
	TokenSignature []byte
	BoxSignature   []byte
}

// answer closes both exchanges. Reason is zero when it was granted.
type answer struct {
	_           struct{} `cbor:",toarray"`
	Format      uint8
	Reason      Reason
	Certificate []byte
	Facts       []byte
	Time        int64 // of the county's clock, Unix milliseconds
}

// joinBytes are what is signed: tag, exporter of the connection (RFC 8446,
// 7.5), hash of the request without signatures.
func (r joinRequest) joinBytes(exporter []byte) ([]byte, error) {
	r.TokenSignature, r.BoxSignature = []byte{}, []byte{}
	b, err := envelope.Marshal(r)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(b)
	return append(append([]byte(joinTag), exporter...), sum[:]...), nil
}

// Granted is what a box takes home from the county.
type Granted struct {
	Root        *Root
	Certificate []byte // DER
	Facts       []byte // of the county; nothing in a renewal
	Time        time.Time
}

// Join redeems a token over conn, a fresh connection to one of the token's
// addresses, which it closes. Body is for the county's Welcome. The county
// is believed when its certificate stands under the authority that the
// token names; the box's own clock is not asked.
func Join(ctx context.Context, conn net.Conn, t Token, signer crypto.Signer, body []byte) (Granted, error) {
	if len(body) > MaxJoinBody {
		return Granted{}, Malformed
	}
	var root *Root
	config := clientConfig(JoinProtocol)
	config.VerifyConnection = func(s tls.ConnectionState) (err error) {
		root, err = t.authorityOf(s)
		return err
	}
	var a answer
	err := exchange(ctx, conn, config, exchangeTime+welcomeTime, func(c *tls.Conn) error {
		r := joinRequest{Format: format, Token: PublicKey(t.key()), Box: PublicKey(signer), Organisation: t.Organisation, Body: body}
		if err := r.sign(c.ConnectionState(), t.key(), signer); err != nil {
			return err
		}
		if err := Send(c, r); err != nil {
			return err
		}
		return Receive(c, &a, maxAnswer)
	})
	if err != nil {
		return Granted{}, err
	}
	return a.granted(root, signer)
}

// authorityOf gives the authority that the county shows beside its own
// certificate, when it is the token's.
func (t Token) authorityOf(s tls.ConnectionState) (*Root, error) {
	if len(s.PeerCertificates) != 2 {
		return nil, Malformed
	}
	root, err := ParseRoot(s.PeerCertificates[1].Raw)
	if err != nil || root.Pin() != t.Authority || root.Cluster() != t.Cluster {
		return nil, OtherCounty
	}
	_, err = root.Read(s.PeerCertificates[0].Raw)
	return root, err
}

func (r *joinRequest) sign(s tls.ConnectionState, token ed25519.PrivateKey, box crypto.Signer) error {
	exporter, err := s.ExportKeyingMaterial(exporterLabel, nil, 32)
	if err != nil {
		return err
	}
	b, err := r.joinBytes(exporter)
	if err != nil {
		return err
	}
	r.TokenSignature = ed25519.Sign(token, b)
	r.BoxSignature, err = box.Sign(rand.Reader, b, crypto.Hash(0))
	return err
}

// Renew asks the county for the next certificate over conn, which it
// closes. The box's own certificate may be expired. The county's date is
// not judged either: a box in need of a certificate has often no clock.
func Renew(ctx context.Context, conn net.Conn, c *Credential, admit func(envelope.Hash) error) (Granted, error) {
	config := clientConfig(RenewProtocol)
	config.Certificates = []tls.Certificate{*c.TLS()}
	config.VerifyConnection = func(s tls.ConnectionState) error {
		if len(s.PeerCertificates) == 0 {
			return Malformed
		}
		p, err := c.Root().Read(s.PeerCertificates[0].Raw)
		if err != nil {
			return err
		}
		return admit(p.Origin)
	}
	var a answer
	err := exchange(ctx, conn, config, exchangeTime, func(t *tls.Conn) error { return Receive(t, &a, maxAnswer) })
	if err != nil {
		return Granted{}, err
	}
	g, err := a.granted(c.Root(), c.signer)
	if err != nil {
		return Granted{}, err
	}
	return g, c.Keep(g.Certificate)
}

// granted checks what the county gave: it may hold no authority itself, and
// say it does.
func (a answer) granted(root *Root, signer crypto.Signer) (Granted, error) {
	if a.Format != format {
		return Granted{}, OtherVersion
	}
	if a.Reason != 0 {
		return Granted{}, a.Reason
	}
	if _, err := (&Credential{signer: signer, root: root}).read(a.Certificate); err != nil {
		return Granted{}, err
	}
	return Granted{Root: root, Certificate: a.Certificate, Facts: a.Facts, Time: time.UnixMilli(a.Time)}, nil
}

// clientConfig leaves verification to VerifyConnection: names of hosts mean
// nothing here, keys do.
func clientConfig(protocol string) *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: []string{protocol}, InsecureSkipVerify: true, SessionTicketsDisabled: true}
}

func exchange(ctx context.Context, conn net.Conn, config *tls.Config, limit time.Duration, talk func(*tls.Conn) error) error {
	defer conn.Close()
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	t := tls.Client(conn, config)
	err := t.HandshakeContext(ctx)
	if err == nil {
		err = talk(t)
	}
	if err != nil && ctx.Err() != nil {
		err = ctx.Err()
	}
	if err != nil {
		return fmt.Errorf("pki: %s: %w", config.NextProtos[0], err)
	}
	return nil
}

// Newcomer is a box that showed a token and its key.
type Newcomer struct {
	Token        envelope.Hash
	Origin       envelope.Hash
	PublicKey    []byte
	Organisation string
	Body         []byte
	Remote       net.Addr
}

// Desk is where the county's box gives certificates.
type Desk struct {
	Authority   *Authority
	Invitations *Invitations
	Clock       Clock
	Log         *slog.Logger
	// Member gives the organisation of a member; Removed or Unknown for
	// others.
	Member func(origin envelope.Hash) (organisation string, err error)
	// Welcome takes a newcomer into the county and gives the facts that it
	// needs, at most MaxJoinBody. It may be called again for the same box.
	// A Reason is told to the box, other errors are told as Unavailable.
	Welcome func(ctx context.Context, n Newcomer) (facts []byte, err error)
	// Level is that which the county has in force.
	Level func() uint16

	guesses guesses
}

// Config is the TLS configuration for one of the desk's protocols, under the
// box's own credential.
func (d *Desk) Config(protocol string, own *Credential) *tls.Config {
	certificate := own.TLS()
	certificate.Certificate = append(certificate.Certificate, own.Root().DER())
	c := &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: []string{protocol}, SessionTicketsDisabled: true,
		Certificates: []tls.Certificate{*certificate}}
	if protocol == RenewProtocol {
		c.ClientAuth = tls.RequireAnyClientCert
		c.VerifyConnection = func(s tls.ConnectionState) error {
			_, err := d.Authority.Root().Read(s.PeerCertificates[0].Raw)
			return err
		}
	}
	return c
}

// Serve holds one exchange on a connection whose handshake is done, and
// closes it.
func (d *Desk) Serve(ctx context.Context, conn *tls.Conn) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if err := conn.SetDeadline(time.Now().Add(exchangeTime)); err != nil {
		return
	}
	protocol := conn.ConnectionState().NegotiatedProtocol
	var a answer
	var err error
	switch protocol {
	case JoinProtocol:
		a, err = d.join(ctx, conn)
	case RenewProtocol:
		a, err = d.renew(conn)
	case LevelProtocol:
		a, err = d.level()
	default:
		err = OtherVersion
	}
	if err != nil {
		a = answer{Reason: reasonOf(err)}
		d.Log.Warn("county desk refused a box", "protocol", protocol, "remote", conn.RemoteAddr().String(), "error", err)
	}
	a.Format, a.Time = format, d.Clock.At().UnixMilli()
	if err := errors.Join(conn.SetDeadline(time.Now().Add(exchangeTime)), Send(conn, a), conn.CloseWrite()); err != nil {
		d.Log.Info("county desk could not answer", "protocol", protocol, "error", err)
		return
	}
	io.Copy(io.Discard, io.LimitReader(conn, 1)) // the answer is read before the connection goes; its error tells nothing more
}

// reasonOf is what a box may be told of an error.
func reasonOf(err error) Reason {
	if r, ok := errors.AsType[Reason](err); ok {
		return r
	}
	return Unavailable
}

func (d *Desk) renew(conn *tls.Conn) (answer, error) {
	p, err := d.Authority.Root().Read(conn.ConnectionState().PeerCertificates[0].Raw)
	if err != nil {
		return answer{}, err
	}
	organisation, err := d.Member(p.Origin)
	if err != nil {
		return answer{}, err
	}
	der, err := d.Authority.Issue(p.PublicKey, organisation, d.Clock.At())
	return answer{Certificate: der}, err
}

func (d *Desk) join(ctx context.Context, conn *tls.Conn) (answer, error) {
	from := conn.RemoteAddr()
	if !d.guesses.allowed(from, time.Now()) {
		return answer{}, TooMany
	}
	var r joinRequest
	if err := Receive(conn, &r, maxRequest); err != nil {
		return answer{}, err
	}
	origin, err := d.redeem(r, conn.ConnectionState())
	if err != nil {
		d.guesses.failed(from, time.Now())
		return answer{}, err
	}
	if err := conn.SetDeadline(time.Now().Add(welcomeTime + exchangeTime)); err != nil {
		return answer{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, welcomeTime)
	defer cancel()
	facts, err := d.Welcome(
		ctx,
		Newcomer{Token: envelope.Sum(r.Token), Origin: origin, PublicKey: r.Box, Organisation: r.Organisation, Body: r.Body, Remote: from},
	)
	if err != nil {
		return answer{}, err
	}
	der, err := d.Authority.Issue(r.Box, r.Organisation, d.Clock.At())
	return answer{Certificate: der, Facts: facts}, err
}

// redeem checks that the caller holds both keys and binds the token to its
// box.
func (d *Desk) redeem(r joinRequest, s tls.ConnectionState) (envelope.Hash, error) {
	if err := r.check(); err != nil {
		return envelope.Hash{}, err
	}
	exporter, err := s.ExportKeyingMaterial(exporterLabel, nil, 32)
	if err != nil {
		return envelope.Hash{}, err
	}
	b, err := r.joinBytes(exporter)
	if err != nil {
		return envelope.Hash{}, err
	}
	if !ed25519.Verify(r.Token[1:], b, r.TokenSignature) || !ed25519.Verify(r.Box[1:], b, r.BoxSignature) {
		return envelope.Hash{}, Malformed
	}
	origin := envelope.Sum(r.Box)
	return origin, d.Invitations.use(envelope.Sum(r.Token), r.Organisation, origin, d.Clock.At())
}

func (r joinRequest) check() error {
	if r.Format != format {
		return OtherVersion
	}
	if !boxKey(r.Token) || !boxKey(r.Box) || len(r.Body) > MaxJoinBody {
		return Malformed
	}
	return nil
}

// RenewOwn gives the county's own box its next certificate.
func (d *Desk) RenewOwn(c *Credential) error {
	own := c.Own()
	der, err := d.Authority.Issue(own.PublicKey, own.Organisation, d.Clock.At())
	if err != nil {
		return err
	}
	return c.Keep(der)
}

// guesses counts refused tokens per address. A secret has 128 bits; this
// only keeps the desk from being kept busy.
type guesses struct {
	mu   sync.Mutex
	from map[string]guessCount
}

type guessCount struct {
	n     int
	since time.Time
}

const (
	maxGuesses    = 10
	guessPause    = 10 * time.Minute
	maxGuessHosts = 4096
)

func (g *guesses) allowed(from net.Addr, at time.Time) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	c := g.from[host(from)]
	return c.n < maxGuesses || at.Sub(c.since) > guessPause
}

func (g *guesses) failed(from net.Addr, at time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.from == nil || len(g.from) >= maxGuessHosts {
		g.from = map[string]guessCount{}
	}
	c := g.from[host(from)]
	if at.Sub(c.since) > guessPause {
		c = guessCount{since: at}
	}
	c.n++
	g.from[host(from)] = c
}

func host(a net.Addr) string {
	h, _, err := net.SplitHostPort(a.String())
	if err != nil {
		return a.String()
	}
	return h
}

// Send writes one message of an exchange: its length in four bytes, big-endian, and CBOR.
func Send(w io.Writer, v any) error {
	body, err := envelope.Marshal(v)
	if err != nil {
		return err
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...))
	return err
}

// Receive reads what Send wrote, strictly; Malformed for more than limit bytes.
func Receive(r io.Reader, v any, limit uint32) error {
	var head [4]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint32(head[:])
	if n > limit {
		return fmt.Errorf("%w: message of %d bytes", Malformed, n)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return err
	}
	if err := envelope.Unmarshal(b, v); err != nil {
		return fmt.Errorf("%w: %w", Malformed, err)
	}
	return nil
}

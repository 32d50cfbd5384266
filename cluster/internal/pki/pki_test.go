package pki

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

var update = flag.Bool("update", false, "write golden files that are missing")

var (
	today   = time.Date(2026, 11, 25, 9, 0, 0, 0, time.UTC)
	cluster = [16]byte{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16}
	boxes   = Key{7}
)

// box is a key that tests can make again.
func box(n byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{n}, ed25519.SeedSize))
}

func origin(n byte) envelope.Hash { return envelope.Sum(PublicKey(box(n))) }

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func authority(t *testing.T) *Authority {
	return must(CreateAuthority(filepath.Join(t.TempDir(), "authority"), boxes, cluster, today))(t)
}

func is(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) || want == nil && err != nil {
		t.Fatalf("%v, want %v", err, want)
	}
}

func TestAuthorityIsKeptUnderTheBoxKey(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a")
	a := must(CreateAuthority(dir, boxes, cluster, today))(t)
	b := must(OpenAuthority(dir, boxes))(t)
	if !bytes.Equal(a.Root().DER(), b.Root().DER()) || b.Root().Cluster() != cluster {
		t.Fatal("another authority came back")
	}
	if sig := b.SignControl([]byte("control")); !a.Root().VerifyControl([]byte("control"), sig) ||
		a.Root().VerifyControl([]byte("other"), sig) {
		t.Fatal("signature")
	}
	_, err := OpenAuthority(dir, Key{8})
	is(t, err, ErrDamaged)
	_, err = OpenAuthority(t.TempDir(), boxes)
	is(t, err, ErrNone)
	if _, err := CreateAuthority(dir, boxes, cluster, today); !strings.Contains(fmt.Sprint(err), "holds an authority already") {
		t.Fatalf("a second authority replaced the first: %v", err)
	}
	path := filepath.Join(dir, authorityFile)
	whole := must(os.ReadFile(path))(t)
	if bytes.Contains(whole, a.key.Seed()) {
		t.Fatal("the seed lies open on the disk")
	}
	for i := range whole {
		bad := bytes.Clone(whole)
		bad[i] ^= 4
		if err := os.WriteFile(path, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := OpenAuthority(dir, boxes); !errors.Is(err, ErrDamaged) {
			t.Fatalf("byte %d changed: %v", i, err)
		}
	}
}

func TestAuthorityComesBackWithItsCode(t *testing.T) {
	a := authority(t)
	sheets, sealed, err := a.Export()
	is(t, err, nil)
	dir := filepath.Join(t.TempDir(), "standby")
	b := must(ImportAuthority(dir, Key{9}, sealed, strings.ToLower(sheets[2]+"\n"+sheets[0])))(t)
	if b.Root().Pin() != a.Root().Pin() || !a.Root().VerifyControl([]byte("x"), b.SignControl([]byte("x"))) {
		t.Fatal("another authority")
	}
	must(OpenAuthority(dir, Key{9}))(t)
	other, _, err := a.Export()
	is(t, err, nil)
	for _, c := range []struct {
		sheets []string
		err    error
	}{{sheets[:2], nil}, {sheets[1:], nil}, {other[:2], ErrDamaged}, {[]string{sheets[0], other[1]}, ErrDamaged},
		{sheets[:1], ErrSheets}, {sheets, ErrSheets}, {[]string{sheets[0], sheets[0]}, ErrSheets},
		{[]string{sheets[0], FormatCode([]byte{4, 1})}, ErrSheets}} {
		_, err = OpenExport(sealed, strings.Join(c.sheets, "\n"))
		is(t, err, c.err)
	}
}

// TestOneSheetTellsNothing: with the others unknown, every secret is as likely
// as any other.
func TestOneSheetTellsNothing(t *testing.T) {
	for n := byte(1); n <= Sheets; n++ {
		seen := [256]bool{}
		for s := range 256 {
			seen[rise(n, byte(s))] = true
		}
		if slices.Contains(seen[:], false) {
			t.Errorf("sheet %d excludes some", n)
		}
	}
}

func TestCertificateSaysWhoTheBoxIs(t *testing.T) {
	a := authority(t)
	der := must(a.Issue(PublicKey(box(1)), "330681109", today))(t)
	p := must(a.Root().Read(der))(t)
	if p.Origin != origin(1) || p.Organisation != "330681109" || !bytes.Equal(p.PublicKey, PublicKey(box(1))) {
		t.Fatalf("%+v", p)
	}
	if !p.Expires.Equal(today.Add(boxLife)) || p.Due(today.Add(boxLife*2/3-2*day)) || !p.Due(today.Add(boxLife*2/3+day)) {
		t.Fatalf("%s, renewed from the wrong day", p.Expires)
	}
	for _, organisation := range []string{"", strings.Repeat("1", maxOrg+1)} {
		_, err := a.Issue(PublicKey(box(1)), organisation, today)
		is(t, err, Malformed)
	}
	_, err := a.Issue(PublicKey(box(1))[1:], "1", today)
	is(t, err, Malformed)
}

func TestCertificatesOfOthersAreRefused(t *testing.T) {
	a, other := authority(t), authority(t) // one cluster id, two keys
	foreign := must(other.Issue(PublicKey(box(1)), "1", today))(t)
	_, err := a.Root().Read(foreign)
	is(t, err, OtherCounty)
	_, err = a.Root().Read(a.Root().DER())
	is(t, err, OtherCounty)
	_, err = a.Root().Read([]byte("no certificate"))
	is(t, err, Malformed)
	_, err = a.Root().Read(make([]byte, maxCertificate+1))
	is(t, err, Malformed)

	// Signed by the authority, but the subject names another box.
	name := template(subject(origin(2)), today, boxLife)
	name.Subject.Organization = []string{"1"}
	der := must(x509.CreateCertificate(nil, name, a.root.certificate, box(1).Public(), a.key))(t)
	_, err = a.Root().Read(der)
	is(t, err, Malformed)

	// Neither a box nor what signs itself without being an authority is one.
	self := template(hex.EncodeToString(cluster[:]), today, boxLife)
	der = must(x509.CreateCertificate(nil, self, self, box(1).Public(), box(1)))(t)
	for _, der := range [][]byte{foreign, der} {
		_, err := ParseRoot(der)
		is(t, err, Malformed)
	}
}

func TestVerifier(t *testing.T) {
	a := authority(t)
	now := today
	own := must(a.Root().Read(must(a.Issue(PublicKey(box(9)), "1", today))(t)))(t)
	admit := map[envelope.Hash]error{origin(1): nil, origin(2): Removed}
	v := &Verifier{Root: a.Root(), Clock: Clock{Now: func() time.Time { return now }, Built: today.Add(-day)},
		Admit: func(o envelope.Hash) error {
			if err, ok := admit[o]; ok {
				return err
			}
			return Unknown
		},
		Own: func() (Peer, bool) { return own, true }}
	issue := func(n byte, at time.Time) []byte { return must(a.Issue(PublicKey(box(n)), "1", at))(t) }
	check := func(der []byte, want error) {
		t.Helper()
		_, err := v.Check(der)
		is(t, err, want)
	}
	check(issue(1, today), nil)
	check(issue(2, today), Removed)
	check(issue(3, today), Unknown)
	check(must(authority(t).Issue(PublicKey(box(1)), "1", today))(t), OtherCounty)

	old := issue(1, today.Add(-boxLife-day))
	check(old, Expired)
	check(issue(1, today.Add(10*boxLife)), nil) // the authority's clock ran ahead
	now = time.Unix(0, 0)                       // the battery is empty
	check(issue(1, today), nil)
	check(old, nil) // built a day before it ended
	persisted := today
	v.Clock.Persisted = func() time.Time { return persisted }
	check(old, Expired)
	now = today.Add(10 * boxLife) // the clock jumped
	if !v.InDoubt() {
		t.Fatal("the box does not doubt its clock")
	}
	check(issue(1, today), nil)
	check(issue(2, today), Removed)
}

func TestClockIsTheLatestThatIsKnown(t *testing.T) {
	at := func(now, persisted, built time.Duration) time.Duration {
		return Clock{Now: func() time.Time { return today.Add(now) }, Persisted: func() time.Time { return today.Add(persisted) },
			Built: today.Add(built)}.At().Sub(today)
	}
	for _, c := range [][4]time.Duration{{1, 2, 3, 3}, {1, 3, 2, 3}, {3, 2, 1, 3}, {3, 1, 2, 3}} {
		if got := at(c[0], c[1], c[2]); got != c[3] {
			t.Fatalf("%v gives %v", c, got)
		}
	}
	if d := time.Since((Clock{}).At()); d < 0 || d > time.Minute {
		t.Fatal("the zero clock is not the machine's")
	}
}

func TestCredential(t *testing.T) {
	a := authority(t)
	path := filepath.Join(t.TempDir(), "certificate.pem")
	_, err := OpenCredential(path, box(1))
	is(t, err, ErrNone)
	first := must(a.Issue(PublicKey(box(1)), "1", today))(t)
	c := must(NewCredential(path, box(1), a.Root(), first))(t)
	second := must(a.Issue(PublicKey(box(1)), "2", today))(t)
	is(t, c.Keep(second), nil)
	is(t, c.Keep(must(a.Issue(PublicKey(box(2)), "2", today))(t)), Malformed)
	is(t, c.Keep(must(authority(t).Issue(PublicKey(box(1)), "2", today))(t)), OtherCounty)
	again := must(OpenCredential(path, box(1)))(t)
	if again.Own().Organisation != "2" || again.Root().Pin() != a.Root().Pin() {
		t.Fatal("the newest certificate was not kept")
	}
	_, err = OpenCredential(path, box(2))
	is(t, err, ErrDamaged)
	if err := os.WriteFile(path, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err = OpenCredential(path, box(1))
	is(t, err, ErrDamaged)
}

// county is a desk whose members and welcome a test can change.
type county struct {
	*Desk
	own     *Credential
	members map[envelope.Hash]string
	removed map[envelope.Hash]bool
	welcome func(Newcomer) ([]byte, error)
	now     time.Time
}

const countyBox = 100

func newCounty(t *testing.T) *county {
	a := authority(t)
	c := &county{now: today, members: map[envelope.Hash]string{origin(countyBox): "330681"}, removed: map[envelope.Hash]bool{}}
	c.own = must(
		NewCredential(
			filepath.Join(t.TempDir(), "c.pem"),
			box(countyBox),
			a.Root(),
			must(a.Issue(PublicKey(box(countyBox)), "330681", today))(t),
		),
	)(t)
	c.welcome = func(n Newcomer) ([]byte, error) {
		c.members[n.Origin] = n.Organisation
		return append([]byte("facts for "), n.Body...), nil
	}
	c.Desk = &Desk{Authority: a, Invitations: must(OpenInvitations(filepath.Join(t.TempDir(), "tokens.json"), a.Root()))(t),
		Clock: Clock{Now: func() time.Time { return c.now }}, Log: slog.New(slog.DiscardHandler),
		Member: func(o envelope.Hash) (string, error) {
			if c.removed[o] {
				return "", Removed
			}
			if code, ok := c.members[o]; ok {
				return code, nil
			}
			return "", Unknown
		},
		Welcome: func(_ context.Context, n Newcomer) ([]byte, error) { return c.welcome(n) }}
	return c
}

// dial is one connection to the desk, over real TCP.
func (c *county) dial(t *testing.T, protocol string) net.Conn { return c.dialAs(t, protocol, c.own) }

func (c *county) dialAs(t *testing.T, protocol string, own *Credential) net.Conn {
	l := must(net.Listen("tcp", "127.0.0.1:0"))(t)
	done := make(chan struct{})
	go func() {
		defer close(done)
		conn, err := l.Accept()
		if err != nil {
			return
		}
		s := tls.Server(conn, c.Config(protocol, own))
		if s.Handshake() != nil {
			s.Close()
			return
		}
		c.Serve(t.Context(), s)
	}()
	t.Cleanup(func() { l.Close(); <-done })
	return must(net.Dial("tcp", l.Addr().String()))(t)
}

func (c *county) token(t *testing.T) Token {
	return must(c.Invitations.Issue("330681109", []string{"192.168.10.5:7443"}, 0, c.now))(t)
}

func (c *county) join(t *testing.T, token Token, n byte) (Granted, error) {
	return Join(t.Context(), c.dial(t, JoinProtocol), token, box(n), []byte("hello"))
}

func TestJoin(t *testing.T) {
	c := newCounty(t)
	token := must(ParseToken(c.token(t).String()))(t)
	g := must(c.join(t, token, 1))(t)
	p := must(g.Root.Read(g.Certificate))(t)
	if p.Origin != origin(1) || p.Organisation != "330681109" || string(g.Facts) != "facts for hello" || !g.Time.Equal(today) {
		t.Fatalf("%+v %+v", p, g)
	}
	again := must(c.join(t, token, 1))(t) // the answer was lost on the line
	must(again.Root.Read(again.Certificate))(t)
	_, err := c.join(t, token, 2)
	is(t, err, TokenUsed)
	if list := c.Invitations.List(); len(list) != 1 || list[0].UsedBy != origin(1) || !list[0].UsedAt.Equal(today) {
		t.Fatalf("%+v", list)
	}
	again2 := must(OpenInvitations(c.Invitations.path, c.Authority.Root()))(t)
	is(t, again2.use(token.ID(), "330681109", origin(2), today), TokenUsed)
	if b := must(os.ReadFile(c.Invitations.path))(t); bytes.Contains(b, []byte(hex.EncodeToString(token.Secret[:]))) ||
		bytes.Contains(b, []byte(token.String())) {
		t.Fatal("the secret is kept")
	}
}

func TestTokensAreRefused(t *testing.T) {
	c := newCounty(t)
	refused := func(token Token, n byte, want error) {
		t.Helper()
		_, err := c.join(t, token, n)
		is(t, err, want)
	}
	token := c.token(t)
	guess := token
	guess.Secret[3] ^= 1
	refused(guess, 1, TokenUnknown)
	elsewhere := token
	elsewhere.Organisation = "330681110"
	refused(elsewhere, 1, TokenOrganisation)
	c.now = token.Expires.Add(time.Second)
	refused(token, 1, TokenExpired)
	c.now = today
	gone := c.token(t)
	is(t, c.Invitations.Revoke(gone.ID()), nil)
	is(t, c.Invitations.Revoke(gone.ID()), TokenUnknown)
	refused(gone, 1, TokenUnknown)

	c.welcome = func(Newcomer) ([]byte, error) { return nil, errors.New("no majority") }
	refused(token, 1, Unavailable)
	c.welcome = func(Newcomer) ([]byte, error) { return nil, Removed }
	refused(token, 1, Removed)
	c.welcome = func(Newcomer) ([]byte, error) { return nil, nil }
	must(c.join(t, token, 1))(t) // after the county has its majority again
}

// TestJoiningBoxTrustsNoOther: the token names the authority, and a member
// that answers in the county's place gets nothing that it could use.
func TestJoiningBoxTrustsNoOther(t *testing.T) {
	c := newCounty(t)
	token := c.token(t)
	_, err := newCounty(t).join(t, token, 1)
	is(t, err, OtherCounty)
	if c.Invitations.List()[0].UsedBy != (envelope.Hash{}) {
		t.Fatal("used")
	}
	other := token
	other.Cluster[0]++
	_, err = c.join(t, other, 1)
	is(t, err, OtherCounty)

	// What was signed on one connection is worth nothing on another.
	r := joinRequest{
		Format:       format,
		Token:        PublicKey(token.key()),
		Box:          PublicKey(box(1)),
		Organisation: token.Organisation,
		Body:         []byte{},
	}
	first := tls.Client(c.dial(t, JoinProtocol), clientConfig(JoinProtocol))
	is(t, first.Handshake(), nil)
	defer first.Close()
	is(t, r.sign(first.ConnectionState(), token.key(), box(1)), nil)
	second := tls.Client(c.dial(t, JoinProtocol), clientConfig(JoinProtocol))
	is(t, second.Handshake(), nil)
	defer second.Close()
	is(t, Send(second, r), nil)
	var a answer
	is(t, Receive(second, &a, maxAnswer), nil)
	if a.Reason != Malformed || len(a.Certificate) > 0 {
		t.Fatalf("a signature was carried to another connection: %+v", a)
	}
	// Nor does the token alone do without the box's key.
	third := tls.Client(c.dial(t, JoinProtocol), clientConfig(JoinProtocol))
	is(t, third.Handshake(), nil)
	defer third.Close()
	is(t, r.sign(third.ConnectionState(), token.key(), box(2)), nil)
	is(t, Send(third, r), nil)
	is(t, Receive(third, &a, maxAnswer), nil)
	if a.Reason != Malformed {
		t.Fatalf("a box joined under another's key: %v", a.Reason)
	}
	// Nor do those who know the county's list, but not the secret.
	fourth := tls.Client(c.dial(t, JoinProtocol), clientConfig(JoinProtocol))
	is(t, fourth.Handshake(), nil)
	defer fourth.Close()
	is(t, r.sign(fourth.ConnectionState(), box(3), box(1)), nil)
	is(t, Send(fourth, r), nil)
	is(t, Receive(fourth, &a, maxAnswer), nil)
	if a.Reason != Malformed {
		t.Fatalf("a box joined without the token's secret: %v", a.Reason)
	}
}

func TestGuessingIsLimited(t *testing.T) {
	c := newCounty(t)
	token := c.token(t)
	guess := token
	for i := range maxGuesses {
		guess.Secret[0] = byte(i) ^ token.Secret[0] ^ 0x80
		_, err := c.join(t, guess, 1)
		is(t, err, TokenUnknown)
	}
	_, err := c.join(t, token, 1)
	is(t, err, TooMany)

	var g guesses
	from := &net.TCPAddr{IP: net.IPv4(10, 0, 0, 1), Port: 1}
	for i := range maxGuesses {
		if !g.allowed(from, today) {
			t.Fatal(i)
		}
		g.failed(from, today)
	}
	if g.allowed(&net.TCPAddr{IP: from.IP, Port: 2}, today.Add(guessPause)) || !g.allowed(from, today.Add(guessPause+1)) {
		t.Fatal("the pause is not kept")
	}
	for i := range maxGuessHosts * 2 {
		g.failed(&net.TCPAddr{IP: net.IPv4(11, byte(i>>16), byte(i>>8), byte(i))}, today)
	}
	if len(g.from) > maxGuessHosts {
		t.Fatal("the table grows without end")
	}
}

func TestRenewal(t *testing.T) {
	c := newCounty(t)
	c.members[origin(1)] = "330681109"
	root := c.Authority.Root()
	path := filepath.Join(t.TempDir(), "box.pem")
	old := must(c.Authority.Issue(PublicKey(box(1)), "330681109", today.Add(-2*boxLife)))(t)
	mine := must(NewCredential(path, box(1), root, old))(t)
	admit := func(o envelope.Hash) error {
		if o != origin(countyBox) {
			return Unknown
		}
		return nil
	}
	renew := func() error {
		_, err := Renew(t.Context(), c.dial(t, RenewProtocol), mine, admit)
		return err
	}
	is(t, renew(), nil) // expired for a year
	if p := must(OpenCredential(path, box(1)))(t).Own(); !p.Expires.Equal(today.Add(boxLife)) {
		t.Fatalf("%s", p.Expires)
	}
	c.members[origin(1)] = "330681999" // the box moved to another tenant
	is(t, renew(), nil)
	if mine.Own().Organisation != "330681999" {
		t.Fatal("organisation")
	}
	c.removed[origin(1)] = true
	is(t, renew(), Removed)
	delete(c.removed, origin(1))
	delete(c.members, origin(1))
	is(t, renew(), Unknown)

	// A certificate of another county, and a county that is no member.
	c.members[origin(1)] = "330681109"
	other := newCounty(t)
	stranger := must(
		NewCredential(
			filepath.Join(t.TempDir(), "s.pem"),
			box(1),
			other.Authority.Root(),
			must(other.Authority.Issue(PublicKey(box(1)), "1", today))(t),
		),
	)(t)
	if _, err := Renew(t.Context(), c.dial(t, RenewProtocol), stranger, admit); !errors.Is(err, OtherCounty) {
		t.Fatalf("%v", err)
	}
	posing := must(
		NewCredential(filepath.Join(t.TempDir(), "p.pem"), box(2), root, must(c.Authority.Issue(PublicKey(box(2)), "1", today))(t)),
	)(t)
	_, err := Renew(t.Context(), c.dialAs(t, RenewProtocol, posing), mine, admit)
	is(t, err, Unknown)
}

// TestRenewalServerAsksForTheAuthority: a foreign certificate is refused by
// the county too, not only by a client that behaves.
func TestRenewalServerAsksForTheAuthority(t *testing.T) {
	c, other := newCounty(t), newCounty(t)
	c.members[origin(1)] = "1"
	config := clientConfig(RenewProtocol)
	config.Certificates = []tls.Certificate{
		{Certificate: [][]byte{must(other.Authority.Issue(PublicKey(box(1)), "1", today))(t)}, PrivateKey: box(1)},
	}
	conn := tls.Client(c.dial(t, RenewProtocol), config)
	defer conn.Close()
	var a answer
	if err := errors.Join(conn.Handshake(), Receive(conn, &a, maxAnswer)); !strings.Contains(fmt.Sprint(err), "bad certificate") {
		t.Fatalf("answered %+v: %v", a, err)
	}
}

func TestExchangeEndsWithItsContext(t *testing.T) {
	c := newCounty(t)
	mine, theirs := net.Pipe()
	defer theirs.Close()
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(10*time.Millisecond, cancel)
	_, err := Join(ctx, mine, c.token(t), box(1), nil)
	is(t, err, context.Canceled)
}

func TestIssuingIsLimited(t *testing.T) {
	c := newCounty(t)
	for _, life := range []time.Duration{time.Second, 31 * day, -1} {
		if _, err := c.Invitations.Issue("1", []string{"a:1"}, life, today); err == nil {
			t.Fatalf("life of %s", life)
		}
	}
	for _, addresses := range [][]string{nil, {"a"}, {"a:0"}, {":1"}, {"a:70000"}, {"a:1", "a:1", "a:1", "a:1", "a:1"},
		{strings.Repeat("a", 100) + ":1"}} {
		_, err := c.Invitations.Issue("1", addresses, 0, today)
		is(t, err, Malformed)
	}
	for range maxInvitations {
		c.Invitations.list = append(c.Invitations.list, Invitation{Expires: today})
	}
	if _, err := c.Invitations.Issue("1", []string{"a:1"}, 0, today); err == nil {
		t.Fatal("tokens without end")
	}
	must(c.Invitations.Issue("1", []string{"a:1"}, 0, today.Add(keepInvitation+day)))(t)
	if n := len(c.Invitations.List()); n != 1 {
		t.Fatalf("%d old tokens are kept", n-1)
	}
}

func sampleToken() Token {
	return Token{Cluster: cluster, Authority: Pin{0xa0, 0xa1, 0xa2, 15: 0xff}, Secret: [16]byte{0xb0, 0xb1, 0xb2, 15: 0xee},
		Expires: today.Add(
			7 * day,
		), Organisation: "330681109", Addresses: []string{"192.168.10.5:7443", "[fd00::5]:7443", "county.fengqiao.lan:7443"}}
}

// golden compares with a file that fixes bytes for ever.
func golden(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", name)
	want, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) && *update {
		want, err = got, os.WriteFile(path, got, 0o644)
	}
	if err != nil || !bytes.Equal(bytes.TrimSpace(want), bytes.TrimSpace(got)) {
		t.Fatalf("%s: %v\n got %s\nwant %s", name, err, got, want)
	}
}

func TestGoldenBytes(t *testing.T) {
	token := sampleToken()
	golden(t, "token-1.txt", []byte(token.String()+"\n"))
	read := must(ParseToken(token.String()))(t)
	if read.String() != token.String() || !read.Expires.Equal(token.Expires) || len(read.Addresses) != 3 ||
		read.Addresses[1] != token.Addresses[1] {
		t.Fatalf("%+v", read)
	}
	golden(t, "token-key-1.hex", []byte(hex.EncodeToString(PublicKey(token.key()))+"\n"))
	r := joinRequest{Format: format, Token: PublicKey(token.key()), Box: PublicKey(box(1)), Organisation: "330681109", Body: []byte{1, 2}}
	b := must(r.joinBytes(bytes.Repeat([]byte{5}, 32)))(t)
	golden(t, "join-signed-1.hex", []byte(hex.EncodeToString(b)+"\n"))
	r.TokenSignature, r.BoxSignature = ed25519.Sign(token.key(), b), ed25519.Sign(box(1), b)
	var out bytes.Buffer
	is(t, Send(&out, r), nil)
	golden(t, "join-1.hex", []byte(hex.EncodeToString(out.Bytes())+"\n"))
	out.Reset()
	is(t, Send(&out, answer{Format: format, Reason: TokenUsed, Certificate: []byte{1}, Facts: []byte{2}, Time: 3}), nil)
	golden(t, "answer-1.hex", []byte(hex.EncodeToString(out.Bytes())+"\n"))
}

func TestCodesAreTypedByPeople(t *testing.T) {
	text := sampleToken().String()
	for _, typed := range []string{strings.ToLower(text), strings.ReplaceAll(text, "-", " "), strings.ReplaceAll(text, "-", ""),
		strings.ReplaceAll(text, "0", "O"), strings.ReplaceAll(text, "1", "l"), "\n " + text + " \n", wide(text)} {
		if got, err := ParseToken(typed); err != nil || got.String() != text {
			t.Fatalf("%q: %v", typed, err)
		}
	}
	groups := strings.Split(text, "-")
	for g := range groups {
		for i := range groups[g] {
			bad := []byte(groups[g])
			bad[i] = alphabet[(strings.IndexByte(alphabet, bad[i])+1)%32]
			if _, err := ParseToken(replace(groups, g, string(bad))); !errors.Is(err, GroupError(g+1)) {
				t.Fatalf("group %d, character %d: %v", g+1, i+1, err)
			}
			if i > 0 && groups[g][i] != groups[g][i-1] {
				bad := []byte(groups[g])
				bad[i], bad[i-1] = bad[i-1], bad[i]
				if _, err := ParseToken(replace(groups, g, string(bad))); !errors.Is(err, GroupError(g+1)) {
					t.Fatalf("group %d, characters %d and %d exchanged: %v", g+1, i, i+1, err)
				}
			}
		}
	}
	swapped := append([]string{}, groups...)
	swapped[2], swapped[3] = swapped[3], swapped[2]
	if _, err := ParseToken(strings.Join(swapped, "-")); !errors.Is(err, GroupError(3)) {
		t.Fatalf("groups exchanged: %v", err)
	}
	for n := range groups {
		if _, err := ParseToken(strings.Join(groups[:n], "-")); err == nil {
			t.Fatalf("cut after group %d", n)
		}
	}
	for _, bad := range []string{"", "U", "你好", FormatCode(make([]byte, 16)), FormatCode(bytes.Repeat([]byte{1}, 90)),
		strings.Repeat("0", 1<<20)} {
		if _, err := ParseToken(bad); err == nil {
			t.Fatalf("%.20q is a token", bad)
		}
	}
	_, err := ParseToken(FormatCode(bytes.Repeat([]byte{9}, 16))) // a recovery code
	is(t, err, ErrCode)
	newer := sampleToken().bytes()
	newer[0]++
	_, err = ParseToken(FormatCode(newer))
	is(t, err, OtherVersion)
}

func replace(groups []string, at int, with string) string {
	out := append([]string{}, groups...)
	out[at] = with
	return strings.Join(out, "-")
}

func wide(s string) string {
	return strings.Map(func(r rune) rune { return r + 0xff01 - '!' }, s)
}

func TestMessagesAreLimited(t *testing.T) {
	var r joinRequest
	is(t, Receive(bytes.NewReader([]byte{0, 2, 0, 1}), &r, maxRequest), Malformed)
	is(t, Receive(bytes.NewReader([]byte{0, 0, 0, 1, 0xff}), &r, maxRequest), Malformed)
	for _, r := range []joinRequest{{Format: format, Token: PublicKey(box(1))}, {Format: format, Box: PublicKey(box(1))},
		{Format: format, Token: PublicKey(box(1)), Box: PublicKey(box(1)), Body: make([]byte, MaxJoinBody+1)}} {
		is(t, r.check(), Malformed)
	}
	is(t, joinRequest{Format: 2}.check(), OtherVersion)
}

func TestReasonsHaveSentences(t *testing.T) {
	for r := Malformed; r <= NoService; r++ {
		if strings.Contains(r.Error(), "this release") || r.Error() == "" {
			t.Fatalf("reason %d has no sentence", r)
		}
	}
	if !strings.Contains(Reason(200).Error(), "200") || !strings.Contains(Reason(0).Error(), "0") {
		t.Fatal("an unknown reason hides its number")
	}
}

func FuzzParseToken(f *testing.F) {
	f.Add(sampleToken().bytes())
	f.Fuzz(func(t *testing.T, b []byte) {
		token, err := ParseToken(FormatCode(b))
		if err != nil {
			return
		}
		if again, err := ParseToken(token.String()); err != nil || again.String() != token.String() {
			t.Fatalf("%x: %v", b, err)
		}
	})
}

func FuzzParseCode(f *testing.F) {
	f.Add(sampleToken().String())
	f.Fuzz(func(t *testing.T, text string) {
		if b, err := ParseCode(text); err == nil {
			if again, err := ParseCode(FormatCode(b)); err != nil || !bytes.Equal(again, b) {
				t.Fatalf("%q: %v", text, err)
			}
		}
	})
}

func FuzzMessages(f *testing.F) {
	a, err := CreateAuthority(f.TempDir(), boxes, cluster, today)
	if err != nil {
		f.Fatal(err)
	}
	fuzzRoot := a.Root()
	var b bytes.Buffer
	if err := Send(&b, joinRequest{Format: 1}); err != nil {
		f.Fatal(err)
	}
	f.Add(b.Bytes())
	f.Fuzz(func(t *testing.T, b []byte) {
		var r joinRequest
		if Receive(bytes.NewReader(b), &r, maxRequest) == nil {
			_ = r.check()
		}
		var a answer
		if Receive(bytes.NewReader(b), &a, maxAnswer) == nil {
			_, _ = a.granted(fuzzRoot, box(1))
		}
		_, _ = ParseRoot(b)
	})
}

func TestCountyRenewsItself(t *testing.T) {
	c := newCounty(t)
	c.now = today.Add(boxLife - day)
	is(t, c.RenewOwn(c.own), nil)
	if !c.own.Own().Expires.Equal(c.now.Add(boxLife)) || c.own.Own().Organisation != "330681" {
		t.Fatalf("%+v", c.own.Own())
	}
}

// TestAskLevel: a county of the first release does not know the question, and
// that is an answer.
func TestAskLevel(t *testing.T) {
	c := newCounty(t)
	token := c.token(t)
	c.Level = func() uint16 { return 3 }
	for protocol, want := range map[string]uint16{LevelProtocol: 3, JoinProtocol: 1} {
		if level, err := AskLevel(t.Context(), c.dial(t, protocol), token); err != nil || level != want {
			t.Errorf("a desk that speaks %s: %d, %v", protocol, level, err)
		}
	}
}

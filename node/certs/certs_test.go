package certs

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

const day = 24 * time.Hour

func at(t time.Time) Clock { return func() (earliest, latest time.Time) { return t, t } }

func authority(t *testing.T, dir string, now time.Time, hosts ...string) *Authority {
	t.Helper()
	a, err := open(dir, append([]string{"box.local", "zz-box"}, hosts...), at(now))
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func leafOf(t *testing.T, a *Authority) *x509.Certificate {
	t.Helper()
	c, err := a.certificate(nil)
	if err != nil {
		t.Fatal(err)
	}
	return c.Leaf
}

// trusted is what a browser says that has one root installed.
func trusted(t *testing.T, root []byte, c *tls.Certificate, name string, now time.Time) error {
	t.Helper()
	o := x509.VerifyOptions{DNSName: name, Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now}
	if !o.Roots.AppendCertsFromPEM(root) {
		t.Fatal("the root is no PEM")
	}
	for _, der := range c.Certificate[1:] {
		above, err := x509.ParseCertificate(der)
		if err != nil {
			t.Fatal(err)
		}
		o.Intermediates.AddCert(above)
	}
	_, err := c.Leaf.Verify(o)
	return err
}

// TestBrowserTrustsIt: whoever installed the root reaches the box by name
// and by address, over HTTP/2; nobody else does.
func TestBrowserTrustsIt(t *testing.T) {
	a := authority(t, t.TempDir(), time.Now())
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &http.Server{
		TLSConfig: a.Config(),
		Handler:   http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, r.Proto) }),
	}
	go s.ServeTLS(l, "", "")
	defer s.Close()
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(a.Root()) {
		t.Fatal("the root is no PEM")
	}
	for name, want := range map[string]bool{"127.0.0.1": true, "localhost": true, "box.local": true, "zz-box": true, "other.lan": false,
		"8.8.8.8": false} {
		c, err := tls.Dial("tcp", l.Addr().String(), &tls.Config{RootCAs: roots, ServerName: name, NextProtos: []string{"h2"}})
		if want && err != nil || !want && !errors.As(err, new(x509.HostnameError)) {
			t.Errorf("%s: %v", name, err)
		}
		if err == nil {
			if c.ConnectionState().NegotiatedProtocol != "h2" {
				t.Error("no HTTP/2")
			}
			c.Close()
		}
	}
	if _, err := tls.Dial("tcp", l.Addr().String(), &tls.Config{ServerName: "localhost"}); !errors.As(err, new(x509.UnknownAuthorityError)) {
		t.Errorf("trusted without its root: %v", err)
	}
}

// TestStolenKeyVouchesForNobodyElse, also where a browser takes the root's word
// for everything: the key on the disk is that of a signer which is bound.
func TestStolenKeyVouchesForNobodyElse(t *testing.T) {
	dir := t.TempDir()
	a := authority(t, dir, time.Now())
	bound := a.signer.chain[0]
	if bytes.Equal(bound.RawSubject, bound.RawIssuer) || !bound.PermittedDNSDomainsCritical || !bound.MaxPathLenZero ||
		len(a.signer.chain) != 2 {
		t.Errorf("%+v", bound)
	}
	if !a.signer.key.PublicKey.Equal(bound.PublicKey) || a.signer.key.PublicKey.Equal(a.signer.root().PublicKey) {
		t.Error("the root's key is kept")
	}
	for name, c := range map[string]*tls.Certificate{
		"www.example.com": must(t, a, []string{"www.example.com"}, nil),
		"8.8.8.8":         must(t, a, nil, []net.IP{net.ParseIP("8.8.8.8")}),
	} {
		err := trusted(t, a.Root(), c, name, time.Now())
		if invalid, _ := errors.AsType[x509.CertificateInvalidError](err); invalid.Reason != x509.CANotAuthorizedForThisName {
			t.Errorf("%s: trusted: %v", name, err)
		}
	}
}

func must(t *testing.T, a *Authority, names []string, ips []net.IP) *tls.Certificate {
	t.Helper()
	c, err := a.makeLeaf(names, ips)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// TestRenewed: the same root over restarts, the same leaf while it is good,
// a new one in its last third; a box that was off for years is served too, and
// no leaf outlives its root.
func TestRenewed(t *testing.T) {
	dir, now := t.TempDir(), time.Now()
	first := authority(t, dir, now)
	serial := func(a *Authority) string { return leafOf(t, a).SerialNumber.String() }
	one, same := serial(first), serial(authority(t, dir, now.Add(200*day)))
	late := serial(authority(t, dir, now.Add(300*day)))
	years := authority(t, dir, now.Add(9*365*day+300*day))
	if one != same || same == late || late == serial(years) {
		t.Error("leaves:", one, same, late, serial(years))
	}
	if last := leafOf(t, years); !last.NotAfter.Equal(years.State().Ends) ||
		serial(authority(t, dir, now.Add(10*365*day-day))) != serial(years) {
		t.Error("beside the root's end:", last.NotAfter, years.State().Ends)
	}
	if !bytes.Equal(first.Root(), years.Root()) {
		t.Error("the root changed")
	}
	for _, name := range []string{"ca.pem", "server.pem"} {
		if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v %v", name, info.Mode(), err)
		}
	}
}

// TestDeadClock: a box that first starts in the year 2000 is trusted when its
// clock is right, and one whose battery dies later goes on.
func TestDeadClock(t *testing.T) {
	dir, dead, now := t.TempDir(), time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC), epoch.Add(900*day)
	authority(t, dir, dead)
	a := authority(t, dir, now)
	before := leafOf(t, a)
	if err := trusted(t, a.Root(), a.leaf, "localhost", now); err != nil {
		t.Error("the clock was set:", err)
	}
	a = authority(t, dir, dead)
	a.SetClock(func() (earliest, latest time.Time) { return dead, now }) // the newest that the box has written
	leafOf(t, a)
	for _, real := range []time.Time{epoch, now, now.Add(300 * day)} {
		if err := trusted(t, a.Root(), a.leaf, "localhost", real); err != nil {
			t.Errorf("the battery died, it is %v: %v", real, err)
		}
	}
	if again := leafOf(t, authority(t, dir, now)); again.NotAfter.Sub(again.NotBefore) != before.NotAfter.Sub(before.NotBefore) {
		t.Error("the clock is right again, and the certificate longer than browsers accept")
	}
}

// TestDeadClockOfALaterRelease: the first start of a program that knows when it
// was built.
func TestDeadClockOfALaterRelease(t *testing.T) {
	before := built
	defer func() { built = before }()
	built = epoch.Add(5 * 365 * day)
	a := authority(t, t.TempDir(), time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC))
	leafOf(t, a)
	for _, real := range []time.Time{epoch, built.Add(300 * day)} { // also where the builder's clock was ahead
		if err := trusted(t, a.Root(), a.leaf, "localhost", real); err != nil {
			t.Errorf("it is %v: %v", real, err)
		}
	}
}

// TestHosts: names and addresses outside the private ranges are named at the
// first start; later ones wait for another root, and people hear of it.
func TestHosts(t *testing.T) {
	dir, now := t.TempDir(), time.Now()
	names := func(a *Authority, hosts ...string) {
		t.Helper()
		leafOf(t, a)
		for _, h := range hosts {
			if err := trusted(t, a.Root(), a.leaf, h, now); err != nil {
				t.Error(err)
			}
		}
	}
	a := authority(t, dir, now, "59.202.10.5", "Box.ZZ.gov.cn", "2409:8a28::5")
	names(a, "59.202.10.5", "box.zz.gov.cn", "2409:8a28::5")
	if m := a.State().Missing; len(m) > 0 {
		t.Error(m)
	}
	a = authority(t, dir, now, "59.202.10.5", "59.202.10.6", "new.zz.gov.cn", "new.lan")
	names(a, "59.202.10.5", "new.lan")
	if m := a.State().Missing; !slices.Equal(m, []string{"new.zz.gov.cn", "59.202.10.6"}) {
		t.Error(m)
	}
	if err := errors.Join(a.Prepare(), a.Switch()); err != nil {
		t.Fatal(err)
	}
	names(a, "59.202.10.6", "new.zz.gov.cn", "new.lan")
	for _, bad := range []string{"", "https://box", "box:8443", "59.202.10", "枫桥", "*.lan"} {
		if _, err := Open(t.TempDir(), []string{bad}); err == nil || !strings.Contains(err.Error(), "59.202.10.5") {
			t.Errorf("%q: %v", bad, err)
		}
	}
}

// TestNewAddress: whoever reaches the box under an address that it has just got
// is not told that the certificate is somebody else's.
func TestNewAddress(t *testing.T) {
	now := time.Now()
	a := authority(t, t.TempDir(), now)
	leafOf(t, a)
	a.leaf = must(t, a, []string{"localhost"}, nil) // made before
	for _, ip := range []string{"127.0.0.1", "8.8.8.8"} {
		c, err := a.certificate(net.ParseIP(ip))
		if err != nil || (trusted(t, a.Root(), c, ip, now) == nil) != (ip == "127.0.0.1") {
			t.Error(ip, err)
		}
	}
}

// TestAnotherRoot is prepared while the old one serves, over restarts too, and
// takes its place when people say so, or when nobody trusts the old one any more.
func TestAnotherRoot(t *testing.T) {
	dir, now := t.TempDir(), time.Now()
	a := authority(t, dir, now)
	old := a.Root()
	if err := a.Switch(); !errors.Is(err, ErrNotPrepared) {
		t.Error(err)
	}
	if err := a.Prepare(); err != nil {
		t.Fatal(err)
	}
	a = authority(t, dir, now)
	leafOf(t, a)
	next := a.Root()
	if bytes.Equal(old, next) || !a.State().Prepared || trusted(t, old, a.leaf, "localhost", now) != nil {
		t.Error("the old root does not serve while people install the new one")
	}
	late := authority(t, dir, now.Add(11*365*day))
	leafOf(t, late)
	if !bytes.Equal(late.Root(), next) || late.State().Prepared {
		t.Error("a root that has ended goes on")
	}
	a = authority(t, dir, now)
	leafOf(t, a)
	if err := trusted(t, next, a.leaf, "localhost", now); err != nil {
		t.Error(err)
	}
}

// TestRootOfTheFirstRelease signs leaves itself. Computers that trust it go on
// until people renew it.
func TestRootOfTheFirstRelease(t *testing.T) {
	dir, now := t.TempDir(), time.Now()
	a := &Authority{dir: dir, files: plainFiles{}, now: at(now)}
	root, err := a.authority("Fengqiao box")
	if err != nil {
		t.Fatal(err)
	}
	root.MaxPathLenZero = true
	cert, key, err := sign(root, nil, nil)
	if err == nil {
		err = a.keep(a.path(inForce), &signer{chain: []*x509.Certificate{cert}, key: key})
	}
	if err != nil {
		t.Fatal(err)
	}
	a = authority(t, dir, now)
	leafOf(t, a)
	if err := trusted(t, encode("CERTIFICATE", cert.Raw), a.leaf, "localhost", now); err != nil || !a.State().Loose {
		t.Errorf("%v %+v", err, a.State())
	}
	if err := errors.Join(a.Prepare(), a.Switch()); err != nil || a.State().Loose {
		t.Errorf("%v %+v", err, a.State())
	}
}

// TestFullDisk: a certificate that cannot be kept is served.
func TestFullDisk(t *testing.T) {
	dir := t.TempDir()
	a := authority(t, dir, time.Now())
	if err := os.MkdirAll(filepath.Join(dir, "server.pem.tmp"), 0o700); err != nil { // in its way
		t.Fatal(err)
	}
	if leafOf(t, a); a.State().Unkept == nil {
		t.Error("nobody hears of it")
	}
}

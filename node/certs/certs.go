// Package certs is a box's own certificate authority: it signs the
// certificate under which the box serves its LAN, where no public authority
// reaches. Browsers trust it once its root is installed on the computers of
// the township. The root vouches for one signer and its key is gone; the signer
// can vouch for private networks and the box's own names and addresses alone,
// so installing the root costs nobody's safety elsewhere.
package certs

import (
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"time"
)

const (
	rootLife = 10 * 365 * 24 * time.Hour
	leafLife = 397 * 24 * time.Hour // the longest that browsers accept
	renewAt  = leafLife / 3         // left over
	lookEach = time.Hour            // at addresses that changed
	backdate = 24 * time.Hour       // clients whose clock is behind
)

// epoch is a time that every honest clock has passed. A box whose battery is
// dead begins in another century; its root counts all the same.
var epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// built is when the sources of this program were written, as far as it knows.
var built = func() time.Time {
	info, _ := debug.ReadBuildInfo()
	if info != nil {
		for _, s := range info.Settings {
			if at, err := time.Parse(time.RFC3339, s.Value); s.Key == "vcs.time" && err == nil {
				return at
			}
		}
	}
	return epoch
}()

// Files of an authority; each holds a key and the certificates above it.
const (
	inForce  = "ca"
	prepared = "next" // a root that people install before it is in force
	served   = "server"
)

// Authority signs for one box.
type Authority struct {
	dir   string
	files Files
	names []string // of the host, besides localhost and what the network gives
	hosts []net.IP // addresses that it has besides those of its interfaces

	mu     sync.Mutex
	now    Clock
	signer *signer
	next   *signer // nil: none is prepared
	leaf   *tls.Certificate
	looked time.Time
	unkept error // of the leaf, which is served all the same
}

// Clock gives the time, or the earliest and the latest that it may be.
type Clock func() (earliest, latest time.Time)

func system() (earliest, latest time.Time) {
	now := time.Now()
	return now, now
}

// Open loads the authority in dir, or makes it for the host's names and
// addresses: then they are fixed.
func Open(dir string, hosts []string) (*Authority, error) { return open(dir, hosts, system) }

// Files is how an authority reaches its PEM files. A box's identity encrypts the private keys in them.
type Files interface {
	ReadFile(path string) ([]byte, error)
	WriteFile(path string, text []byte) error
	Rename(from, to string) error
}

type plainFiles struct{}

func (plainFiles) ReadFile(path string) ([]byte, error)     { return os.ReadFile(path) }
func (plainFiles) WriteFile(path string, text []byte) error { return write(path, text) }
func (plainFiles) Rename(from, to string) error             { return os.Rename(from, to) }

// OpenIn is Open for a box whose storage key may lie outside its data directory.
func OpenIn(files Files, dir string, hosts []string) (*Authority, error) {
	return openIn(files, dir, hosts, system)
}

func open(dir string, hosts []string, now Clock) (*Authority, error) {
	return openIn(plainFiles{}, dir, hosts, now)
}

func openIn(files Files, dir string, hosts []string, now Clock) (*Authority, error) {
	a := &Authority{dir: dir, files: files, now: now}
	if err := a.take(hosts); err != nil {
		return nil, err
	}
	var err error
	if a.signer, err = a.load(a.path(inForce)); errors.Is(err, fs.ErrNotExist) {
		a.signer, err = a.found(inForce)
	}
	if err != nil {
		return nil, err
	}
	if a.next, err = a.load(a.path(prepared)); errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return a, err
}

func (a *Authority) path(name string) string { return filepath.Join(a.dir, name+".pem") }

// SetClock gives the authority a clock that knows better than the machine's.
func (a *Authority) SetClock(now Clock) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.now = now
}

// at is the time for which certificates are made. It may be later than the
// clock says, but not earlier: whoever built the program may have had a clock
// that was ahead.
func (a *Authority) at() (earliest, latest time.Time) {
	earliest, latest = a.now()
	return notBefore(earliest, epoch), notBefore(notBefore(latest, epoch), built)
}

func notBefore(t, floor time.Time) time.Time {
	if t.Before(floor) {
		return floor
	}
	return t
}

// Root is the root in PEM, to be installed on the township's computers: the
// prepared one where there is one.
func (a *Authority) Root() []byte {
	a.mu.Lock()
	defer a.mu.Unlock()
	s := a.signer
	if a.next != nil {
		s = a.next
	}
	return encode("CERTIFICATE", s.root().Raw)
}

// Config serves the box's certificate and renews it in time.
func (a *Authority) Config() *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: func(h *tls.ClientHelloInfo) (*tls.Certificate, error) {
		reached, _ := h.Conn.LocalAddr().(*net.TCPAddr)
		if reached == nil {
			return a.certificate(nil)
		}
		return a.certificate(reached.IP)
	}}
}

// State is what people should know of an authority.
type State struct {
	Ends     time.Time // of the root in force
	Prepared bool      // another root waits until it is installed everywhere
	Loose    bool      // old browsers take the root's word for any site
	Missing  []string  // names and addresses of the box for which it cannot vouch
	Unkept   error     // why the box's certificate is not on the disk
}

// State tells how the authority stands.
func (a *Authority) State() State {
	a.mu.Lock()
	defer a.mu.Unlock()
	_, _, missing := a.subjects()
	return State{
		Ends:     a.signer.chain[0].NotAfter,
		Prepared: a.next != nil,
		Loose:    len(a.signer.chain) == 1,
		Missing:  missing,
		Unkept:   a.unkept,
	}
}

// Prepare makes another root for the names and addresses that the host has now.
// The one in force goes on until Switch.
func (a *Authority) Prepare() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	next, err := a.found(prepared)
	if err == nil {
		a.next = next
	}
	return err
}

// ErrNotPrepared means that there is no root to switch to.
var ErrNotPrepared = errors.New("certs: no other root is prepared")

// Switch puts the prepared root in force.
func (a *Authority) Switch() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.next == nil {
		return ErrNotPrepared
	}
	return a.change()
}

func (a *Authority) change() error {
	if err := a.files.Rename(a.path(prepared), a.path(inForce)); err != nil {
		return err
	}
	a.signer, a.next, a.leaf = a.next, nil, nil
	return nil
}

// certificate gives the leaf, a new one when it ends soon or the box has
// other addresses, such as the one under which somebody reached it now.
func (a *Authority) certificate(reached net.IP) (*tls.Certificate, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	from, to := a.at()
	if a.leaf != nil && to.Sub(a.looked).Abs() < lookEach && !a.lacks(reached) {
		return a.leaf, nil
	}
	a.looked = to
	if a.next != nil && from.After(a.signer.chain[0].NotAfter) { // nobody trusts it any more
		if err := a.change(); err != nil {
			return nil, err
		}
	}
	names, ips, _ := a.subjects()
	if a.leaf == nil {
		a.leaf = a.stored()
	}
	if a.leaf != nil && a.fits(a.leaf.Leaf, names, ips) {
		return a.leaf, nil
	}
	leaf, err := a.makeLeaf(names, ips)
	if err != nil {
		return nil, err
	}
	a.leaf = leaf
	return leaf, nil
}

// lacks tells an address that the leaf could have and has not.
func (a *Authority) lacks(ip net.IP) bool {
	return within(a.signer.chain[0].PermittedIPRanges, ip) && a.leaf.Leaf.VerifyHostname(ip.String()) != nil
}

// stored is the leaf of an earlier run, nil when there is none to use.
func (a *Authority) stored() *tls.Certificate {
	leaf, err := a.load(a.path(served))
	if err != nil || leaf.chain[0].CheckSignatureFrom(a.signer.chain[0]) != nil {
		return nil
	}
	return a.complete(leaf.chain[0], leaf.key)
}

// complete gives a leaf with what leads to the root.
func (a *Authority) complete(leaf *x509.Certificate, key *ecdsa.PrivateKey) *tls.Certificate {
	return &tls.Certificate{Certificate: [][]byte{leaf.Raw, a.signer.chain[0].Raw}, PrivateKey: key, Leaf: leaf}
}

// life is how long a leaf made now counts, at most as long as its signer.
func (a *Authority) life() (from, to time.Time) {
	from, to = a.at()
	from, to = from.Add(-backdate), to.Add(leafLife)
	if end := a.signer.chain[0].NotAfter; to.After(end) {
		to = end
	}
	return from, to
}

// fits tells a leaf that still counts for long from one that a new one betters.
func (a *Authority) fits(leaf *x509.Certificate, names []string, ips []net.IP) bool {
	from, to := a.life()
	early := from.Add(backdate).Before(leaf.NotBefore)
	late := to.Sub(leaf.NotAfter) > leafLife-renewAt
	long := leaf.NotAfter.Sub(leaf.NotBefore) > leafLife+backdate && to.Sub(from) <= leafLife+backdate // made under a clock in doubt
	return !early && !late && !long &&
		!slices.ContainsFunc(names, func(n string) bool { return !slices.Contains(leaf.DNSNames, n) }) &&
		!slices.ContainsFunc(ips, func(ip net.IP) bool { return leaf.VerifyHostname(ip.String()) != nil })
}

func (a *Authority) makeLeaf(names []string, ips []net.IP) (*tls.Certificate, error) {
	from, to := a.life()
	t := template("Fengqiao", from, to)
	t.KeyUsage, t.ExtKeyUsage = x509.KeyUsageDigitalSignature, []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
	t.DNSNames, t.IPAddresses = names, ips
	leaf, key, err := sign(t, a.signer.chain[0], a.signer.key)
	if err != nil {
		return nil, err
	}
	a.unkept = a.keep(a.path(served), &signer{chain: []*x509.Certificate{leaf}, key: key})
	return a.complete(leaf, key), nil
}

package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"net"
	"os"
	"slices"
	"time"
)

// signer signs leaves: its own certificate first, the root last. Boxes of the
// first release sign with the root itself.
type signer struct {
	chain []*x509.Certificate
	key   *ecdsa.PrivateKey
}

func (s *signer) root() *x509.Certificate { return s.chain[len(s.chain)-1] }

func template(name string, from, to time.Time) *x509.Certificate {
	serial, _ := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127)) // never fails
	return &x509.Certificate{SerialNumber: serial, Subject: pkix.Name{CommonName: name, Organization: []string{"Fengqiao"}},
		NotBefore: from, NotAfter: to, BasicConstraintsValid: true}
}

// authority is a certificate that may sign, for what the box is alone. Browsers
// before 2023 ignore this of a root, but not of what a root has signed.
func (a *Authority) authority(name string) (*x509.Certificate, error) {
	_, latest := a.at()
	t := template(name, epoch, latest.Add(rootLife))
	t.IsCA, t.KeyUsage, t.ExtKeyUsage = true, x509.KeyUsageCertSign|x509.KeyUsageCRLSign, []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
	t.PermittedDNSDomainsCritical, t.PermittedDNSDomains = true, slices.Concat(privateNames, a.names)
	if own := machineName(); own != "" {
		t.PermittedDNSDomains = append(t.PermittedDNSDomains, own)
	}
	for _, n := range privateNets {
		_, private, err := net.ParseCIDR(n)
		if err != nil {
			return nil, err
		}
		t.PermittedIPRanges = append(t.PermittedIPRanges, private)
	}
	for _, ip := range a.addresses() {
		if !within(t.PermittedIPRanges, ip) {
			t.PermittedIPRanges = append(t.PermittedIPRanges, alone(ip))
		}
	}
	return t, nil
}

// found makes a root and the signer for which it vouches. The root's key is
// never written.
func (a *Authority) found(file string) (*signer, error) {
	if err := os.MkdirAll(a.dir, 0o700); err != nil {
		return nil, err
	}
	name := "Fengqiao box " + rand.Text()[:6]
	t, err := a.authority(name)
	if err != nil {
		return nil, err
	}
	t.MaxPathLen = 1
	root, rootKey, err := sign(t, nil, nil)
	if err != nil {
		return nil, err
	}
	if t, err = a.authority(name + " signer"); err != nil {
		return nil, err
	}
	t.MaxPathLenZero = true
	below, key, err := sign(t, root, rootKey)
	if err != nil {
		return nil, err
	}
	s := &signer{chain: []*x509.Certificate{below, root}, key: key}
	return s, a.keep(a.path(file), s)
}

// sign draws a key and vouches for it; a root signs itself.
func sign(t, parent *x509.Certificate, parentKey *ecdsa.PrivateKey) (*x509.Certificate, *ecdsa.PrivateKey, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	if parent == nil {
		parent, parentKey = t, key
	}
	der, err := x509.CreateCertificate(rand.Reader, t, parent, &key.PublicKey, parentKey)
	if err != nil {
		return nil, nil, err
	}
	cert, err := x509.ParseCertificate(der)
	return cert, key, err
}

// keep writes a key and its certificates into one file.
func (a *Authority) keep(path string, s *signer) error {
	private, err := x509.MarshalPKCS8PrivateKey(s.key)
	if err != nil {
		return err
	}
	data := encode("PRIVATE KEY", private)
	for _, c := range s.chain {
		data = append(data, encode("CERTIFICATE", c.Raw)...)
	}
	return a.files.WriteFile(path, data)
}

// write replaces a file so that a crash leaves the old or the new one.
func write(path string, data []byte) error {
	f, err := os.OpenFile(path+".tmp", os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(path+".tmp", path)
}

func encode(kind string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
}

func (a *Authority) load(path string) (*signer, error) {
	data, err := a.files.ReadFile(path)
	if err != nil {
		return nil, err
	}
	pair, err := tls.X509KeyPair(data, data)
	if err != nil {
		return nil, fmt.Errorf("certs: %s: %w", path, err)
	}
	key, ok := pair.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return nil, errors.New("certs: " + path + ": not a key of this release")
	}
	s := &signer{key: key}
	for _, der := range pair.Certificate {
		c, err := x509.ParseCertificate(der)
		if err != nil {
			return nil, fmt.Errorf("certs: %s: %w", path, err)
		}
		s.chain = append(s.chain, c)
	}
	return s, nil
}

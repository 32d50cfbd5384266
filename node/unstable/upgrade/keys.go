package upgrade

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

const keyFile = "publisher.pub"

var errNoKey = Refuse("本机还没有登记发布者的公钥，不能用升级文件升级。请技术员以 root 执行一次：fengqiao upgrade trust publisher.pub",
	"This box has no publisher's key yet and takes no upgrade file. As root, run once: fengqiao upgrade trust publisher.pub")

// NewKey makes a publisher's key pair in PEM, as OpenSSL writes it.
func NewKey() (private, public []byte, err error) {
	pub, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, nil, err
	}
	private, err = x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, nil, err
	}
	public, err = x509.MarshalPKIXPublicKey(pub)
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
		pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public}), err
}

// PrivateKey reads the private half.
func PrivateKey(text []byte) (ed25519.PrivateKey, error) {
	return parseKey[ed25519.PrivateKey](text, x509.ParsePKCS8PrivateKey,
		Refuse("这不是发布者的私钥（PEM 格式的 Ed25519 密钥）。", "This is not a publisher's private key (Ed25519 in PEM)."))
}

// PublicKey reads the public half.
func PublicKey(text []byte) (ed25519.PublicKey, error) {
	return parseKey[ed25519.PublicKey](text, x509.ParsePKIXPublicKey,
		Refuse("这不是发布者的公钥（PEM 格式的 Ed25519 公钥）。", "This is not a publisher's public key (Ed25519 in PEM)."))
}

func parseKey[Key any](text []byte, parse func([]byte) (any, error), wrong error) (key Key, err error) {
	block, _ := pem.Decode(bytes.TrimPrefix(text, []byte("\ufeff")))
	if block == nil {
		return key, wrong
	}
	parsed, err := parse(block.Bytes)
	key, fits := parsed.(Key)
	if err != nil || !fits {
		return key, wrong
	}
	return key, nil
}

// Fingerprint is what people compare before they trust a key.
func Fingerprint(key ed25519.PublicKey) string { return fmt.Sprintf("%x", sha256.Sum256(key)) }

// Pin makes a public key the one by which the installer in dir judges every upgrade file.
func Pin(dir string, public []byte) error {
	if _, err := PublicKey(public); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	if err := ownedAlone(dir); err != nil {
		return err
	}
	if err := os.Chmod(dir, 0o755); err != nil { // the service reads here, whatever root's umask is
		return err
	}
	return errors.Join(publish(dir, keyFile, public), layReserve(dir))
}

// Pinned returns the key that root pinned in dir.
func Pinned(dir string) (ed25519.PublicKey, error) {
	if dir == "" {
		return nil, errNoKey
	}
	text, err := os.ReadFile(filepath.Join(dir, keyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errNoKey
	}
	if err != nil {
		return nil, err
	}
	return PublicKey(text)
}

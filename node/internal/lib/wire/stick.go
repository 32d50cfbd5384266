package wire

import (
	"bytes"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// Where networks are apart, two files go on a stick: what people sent, still sealed, and
// what the office says to it. Each may be lost, come twice or come late.

// Names of the files, with the code of the organisation between.
const (
	StickPrefix    = "fengqiao-window-"
	MessagesEnding = ".messages"
	AnswersEnding  = ".answers"
)

// Bundle begins the file with messages. Their sealed bodies follow in this order.
type Bundle struct {
	Tenant string   `json:"tenant"`
	Heads  []Signed `json:"heads"`
	// Released may be missing from a stored file.
	Released *Released `json:"released,omitempty"`
}

const (
	bundleTag = "fengqiao-window-messages/1\n"
	returnTag = "fengqiao-window-answers/1\n"
	maxHeads  = 64 << 20
)

// ErrNoBundle: the file holds something else, or is damaged where it begins.
var ErrNoBundle = errors.New("wire: no file of a portal")

// Write puts the beginning of the file.
func (b *Bundle) Write(out io.Writer) error {
	raw, err := json.Marshal(b)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "%s%08d%s", bundleTag, len(raw), raw)
	return err
}

// ReadBundle reads the beginning and leaves in at the first body.
func ReadBundle(in io.Reader) (b Bundle, err error) {
	head := make([]byte, len(bundleTag)+8)
	length := 0
	if _, err := io.ReadFull(in, head); err != nil || !bytes.HasPrefix(head, []byte(bundleTag)) {
		return b, errors.Join(ErrNoBundle, err)
	}
	if _, err := fmt.Sscanf(string(head[len(bundleTag):]), "%d", &length); err != nil || length < 2 || length > maxHeads {
		return b, errors.Join(ErrNoBundle, err)
	}
	raw := make([]byte, length)
	if _, err = io.ReadFull(in, raw); err == nil {
		err = json.Unmarshal(raw, &b)
	}
	if err != nil {
		err = errors.Join(ErrNoBundle, err)
	}
	return b, err
}

// Return is what a box says to its window on a stick.
type Return struct {
	Tenant  string   `json:"tenant"`
	At      int64    `json:"at"`   // when it was written, Unix ms: of two the later counts
	Term    uint64   `json:"term"` // of the seat
	Fetched uint64   `json:"fetched"`
	Pairing *Pairing `json:"pairing,omitempty"` // until the window has been heard
	Site    Site     `json:"site"`
	Answers []Sealed `json:"answers"`
	Head    string   `json:"head,omitempty"`   // hash of the message that Fetched counts to, in hex
	Forget  []string `json:"forget,omitempty"` // erased matters
}

type signedReturn struct {
	Return    json.RawMessage `json:"return"`
	Key       []byte          `json:"key"`
	Signature []byte          `json:"signature"`
}

// Sign gives the file.
func (r *Return) Sign(key ed25519.PrivateKey) ([]byte, error) {
	raw, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	public, _ := key.Public().(ed25519.PublicKey)
	body, err := json.Marshal(signedReturn{raw, public, ed25519.Sign(key, append([]byte(returnTag), raw...))})
	return append([]byte(returnTag), body...), err
}

// ReadReturn reads such a file, with the key that signed it.
func ReadReturn(file []byte) (r Return, key ed25519.PublicKey, err error) {
	body, ok := bytes.CutPrefix(file, []byte(returnTag))
	var s signedReturn
	if !ok || json.Unmarshal(body, &s) != nil || len(s.Key) != ed25519.PublicKeySize ||
		!ed25519.Verify(s.Key, append([]byte(returnTag), s.Return...), s.Signature) {
		return r, nil, ErrNoBundle
	}
	return r, s.Key, json.Unmarshal(s.Return, &r)
}

package wire

import (
	"encoding/base64"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Link opens a receipt without its words.
type Link struct {
	Number string
	Key    seal.Key
}

const numberDigits = 12

// Token returns the secret part of the link's address.
func (l Link) Token() string { return l.Number + base64.RawURLEncoding.EncodeToString(l.Key[:]) }

// URL returns the link's address at a portal. The token is the fragment, which a browser puts in no request line and no Referer.
func (l Link) URL(portal string) string {
	return strings.TrimSuffix(portal, "/") + "/receipt#" + l.Token()
}

// ParseLink reads a token. It ignores what follows, since chat programs take the next characters of a message into a link.
func ParseLink(token string) (l Link, ok bool) {
	end := numberDigits + base64.RawURLEncoding.EncodedLen(len(l.Key))
	if len(token) < end {
		return l, false
	}
	key, err := base64.RawURLEncoding.DecodeString(token[numberDigits:end])
	if err != nil || len(key) != len(l.Key) {
		return l, false
	}
	return Link{token[:numberDigits], seal.Key(key)}, true
}

// Package pki is the county's authority: one Ed25519 key that vouches for
// boxes, the certificates that it gives them, and the tokens by which a box
// comes in.
//
// Membership is what admits a box; a certificate only proves which box
// speaks. So every check asks for the authority's signature and for Admit,
// and a date is judged only by a clock that can know better. The bytes of
// tokens and exchanges are fixed in ../link/DESIGN.md.
package pki

import (
	"errors"
	"fmt"
	"time"
)

// ErrNone means that nothing is kept at the place that was opened.
var ErrNone = errors.New("pki: nothing here")

// ErrDamaged means that what is kept is not what was written, or that it
// was sealed under another key.
var ErrDamaged = errors.New("pki: damaged, or sealed under another key")

// Reason is why a box, a certificate or a token is refused. Admit answers
// with one, refusals travel as its number; numbers are never reused.
type Reason uint8

// The reasons.
const (
	Malformed         Reason = 1
	OtherCounty       Reason = 2
	Unknown           Reason = 3
	Removed           Reason = 4
	Expired           Reason = 5
	SecondInstance    Reason = 6
	Self              Reason = 7
	OtherVersion      Reason = 8
	TokenUnknown      Reason = 9
	TokenUsed         Reason = 10
	TokenExpired      Reason = 11
	TokenOrganisation Reason = 12
	TooMany           Reason = 13
	Unavailable       Reason = 14
	NoRoute           Reason = 15
	NoService         Reason = 16
	JoinedBefore      Reason = 17
)

var reasonTexts = [...]string{
	Malformed:         "the other side sent what is not of this protocol",
	OtherCounty:       "the certificate was given by another county",
	Unknown:           "the box is not a member of the county; let it join with a token",
	Removed:           "the box was removed from the county",
	Expired:           "the certificate is expired; the box renews it when it reaches the county",
	SecondInstance:    "a box with the same identity is running already; stop one of the two, or restore it as a new incarnation",
	Self:              "the address is the box's own",
	OtherVersion:      "the boxes have no version of the protocol in common; update the older one",
	TokenUnknown:      "the county does not know this token, or took it back; ask for another",
	TokenUsed:         "the token was used by another box; ask for another",
	TokenExpired:      "the token is expired; ask for another",
	TokenOrganisation: "the token is for another organisation",
	TooMany:           "too many attempts; wait ten minutes",
	Unavailable:       "the county cannot do it now; try again",
	NoRoute:           "there is no way to that box now",
	NoService:         "the box does not offer this",
	JoinedBefore:      "the box was restored from a backup that is older than its joining; replace it with a new box",
}

// Error is the sentence for people who read logs.
func (r Reason) Error() string {
	if int(r) < len(reasonTexts) && reasonTexts[r] != "" {
		return reasonTexts[r]
	}
	return fmt.Sprintf("refused for reason %d, which this release does not know", uint8(r))
}

// Clock gives the time by which dates of certificates are judged.
type Clock struct {
	Now       func() time.Time // time.Now when nil
	Persisted func() time.Time // the newest time that the box has written down; may be nil
	Built     time.Time        // of the program
}

// At is the latest of the three: a clock that woke up in 1970 is behind
// what the box itself has written.
func (c Clock) At() time.Time {
	now := time.Now
	if c.Now != nil {
		now = c.Now
	}
	at := now()
	if c.Persisted != nil && c.Persisted().After(at) {
		at = c.Persisted()
	}
	if c.Built.After(at) {
		at = c.Built
	}
	return at
}

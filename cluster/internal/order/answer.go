package order

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// AnswerKind tells answers apart. Numbers are never reused.
type AnswerKind uint8

const (
	Placed  AnswerKind = 1 // a decision or control stands at Index, perhaps since long
	Acked   AnswerKind = 2 // the range is in, now or before
	Want    AnswerKind = 3 // operations before the range are missing, Seq is the first
	Forked  AnswerKind = 4 // the incarnation said two things at Seq: its box opens a new one and says again what was lost
	Refused AnswerKind = 5 // nothing changed, for Reason
)

// Answer is what the order tells whoever proposed an entry. It travels
// between boxes, and may reach a box that was restored meanwhile: hashes say
// whether it speaks of what the box has.
type Answer struct {
	_           struct{} `cbor:",toarray"`
	Kind        AnswerKind
	Index       envelope.Index
	Origin      envelope.Hash
	Incarnation uint32
	Seq         uint64        // see Want and Forked
	Hash        envelope.Hash // Forked: of the operation at Seq that is kept aside
	Acked       uint64        // the last of the incarnation that stands in the order
	Head        envelope.Hash // its hash
	Newest      uint32        // incarnation of the origin that the order heard of
	Reason      Reason
}

// Reason is a stable code for why an entry was refused.
type Reason string

// What a proposer can do about each stands beside it.
const (
	ReasonMalformed    Reason = "malformed"    // nothing: the bytes are not what they should be
	ReasonLevel        Reason = "level"        // wait until the level is in force, or until the box is updated
	ReasonSignature    Reason = "signature"    // sign again, for the present generation
	ReasonChain        Reason = "chain"        // nothing: operations that do not name each other
	ReasonNoCounty     Reason = "no_county"    // found it first
	ReasonFounded      Reason = "founded"      // nothing: there is a county
	ReasonCluster      Reason = "cluster"      // nothing: meant for another county
	ReasonGeneration   Reason = "generation"   // sign again, for the present generation
	ReasonUnknown      Reason = "unknown"      // join first
	ReasonNotMember    Reason = "not_member"   // a box that is not, or no longer, a member
	ReasonRevoked      Reason = "revoked"      // removed for cause: a new key, a new join
	ReasonNotAllowed   Reason = "not_allowed"  // let the county's seat do it
	ReasonReused       Reason = "reused"       // a new key: this one was used for something else
	ReasonSeatHeld     Reason = "seat_held"    // move the seat first
	ReasonTerm         Reason = "term"         // look again: the seat moved meanwhile
	ReasonServer       Reason = "server"       // take another server name
	ReasonConsent      Reason = "consent"      // let the joining box sign, for the present generation
	ReasonOrganisation Reason = "organisation" // a member stays in its organisation; remove it first
	ReasonVersion      Reason = "version"      // take a higher version
	ReasonTooMany      Reason = "too_many"     // nothing: limits that no county reaches
	ReasonNoChange     Reason = "no_change"    // it is so already
)

// Error implements error.
func (r Reason) Error() string { return "order: refused: " + string(r) }

package order

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// maxMembers counts former ones too.
const maxMembers = 1024

// control places what changes the county itself.
func (s *step) control(command *envelope.Command) (Outcome, error) {
	signed := command.Control
	c, err := envelope.DecodeControl(signed.Control)
	if err != nil {
		return Outcome{}, refuse(err)
	}
	if envelope.Writable(signed.Control) != nil {
		return Outcome{}, ReasonMalformed
	}
	if s.now.county == nil {
		return s.found(command, c)
	}
	if err := s.believe(c, signed); err != nil {
		return Outcome{}, err
	}
	key, wish, err := wishOf(c)
	if err != nil {
		return Outcome{}, err
	}
	if before, err := s.repeated(key, wish); err != nil || before != nil {
		return Outcome{Answer: s.again(before)}, err
	}
	if c.Generation != s.now.county.Generation {
		return Outcome{}, ReasonGeneration
	}
	if err := s.may(c); err != nil {
		return Outcome{}, err
	}
	rows, err := s.change(c, signed.Control)
	if err != nil {
		return Outcome{}, err
	}
	at := s.at()
	if c.Kind == envelope.ControlRecover {
		at.Generation = c.Recover.Generation
	}
	return s.changed(at, c, signed, append(rows, row(key, nonce{Generation: at.Generation, Index: at.N, Wish: wish}))), nil
}

func (s *step) changed(at envelope.Index, c *envelope.Control, signed *envelope.SignedControl, rows []envelope.Row) Outcome {
	return Outcome{
		Entries: []envelope.Entry{{Index: at, Control: c, Bytes: signed.Control, Author: c.Author}},
		Rows:    rows,
		Answer:  s.placed(at),
	}
}

// wishOf names a control so that sending it again is known, however late it
// was signed: its time is evidence and its generation a fence.
func wishOf(c *envelope.Control) (key, wish []byte, err error) {
	same := *c
	same.At, same.Generation = 0, 0
	b, err := envelope.Marshal(same)
	h := envelope.Sum(b)
	return nonceKey(c.Author, []byte("control\x00"), c.Nonce[:]), h[:], err
}

// believe checks that the author said it, to this county.
func (s *step) believe(c *envelope.Control, signed *envelope.SignedControl) error {
	if c.Cluster != s.now.county.Cluster {
		return ReasonCluster
	}
	key := s.now.county.Authority
	if !s.authority(c) {
		author := s.now.members[c.Author]
		if author == nil {
			return ReasonUnknown
		}
		key = author.Box.PublicKey
	}
	if !Verify(key, envelope.ControlSigningBytes(signed.Control), signed.Signature) {
		return ReasonSignature
	}
	return nil
}

// authority reports whether a control speaks under the county's authority,
// whose key lies in an envelope and not on a box.
func (s *step) authority(c *envelope.Control) bool {
	return c.Author == envelope.Sum(s.now.county.Authority)
}

// may holds who is allowed what.
func (s *step) may(c *envelope.Control) error {
	if s.authority(c) {
		if c.Kind == envelope.ControlRecover || c.Kind == envelope.ControlSeat {
			return nil // with it a county whose boxes with a seat are all dead is led again
		}
		return ReasonNotAllowed
	}
	if !s.now.active(c.Author) {
		return ReasonNotMember
	}
	allowed := s.now.governs(c.Author)
	switch c.Kind {
	case envelope.ControlRecover:
		allowed = false
	case envelope.ControlMember:
		allowed = c.Member.Origin() == c.Author
	case envelope.ControlSealKey:
		seat := s.now.seats[c.SealKey.Organisation]
		allowed = seat != nil && seat.Origin == c.Author
	case envelope.ControlEscrow:
		seat := s.now.seats[c.Escrow.Organisation]
		allowed = seat != nil && seat.Origin == c.Author
	case envelope.ControlSeat: // who was named for a seat takes it for itself
		seat := s.now.seats[c.Seat.Custodian]
		allowed = allowed || seat != nil && seat.Standby == c.Author && c.Seat.Origin == c.Author
	}
	if !allowed {
		return ReasonNotAllowed
	}
	return nil
}

// change gives the rows that a control changes.
func (s *step) change(c *envelope.Control, b []byte) ([]envelope.Row, error) {
	switch c.Kind {
	case envelope.ControlJoin:
		return s.join(c.Join)
	case envelope.ControlRemove:
		return s.remove(c.Remove)
	case envelope.ControlSeat:
		return s.move(c.Seat)
	case envelope.ControlStandby:
		return s.name(c.Standby)
	case envelope.ControlLevel:
		return s.level(c)
	case envelope.ControlRecover:
		return s.recover(c.Recover, b)
	case envelope.ControlMember:
		return s.member(c.Author, c.Member)
	case envelope.ControlSealKey:
		return s.sealKey(c.SealKey)
	case envelope.ControlCode:
		return s.code(c.Code)
	case envelope.ControlEscrow:
		return s.escrow(c.Escrow)
	}
	return nil, ReasonFounded
}

// found begins the county. There is nobody yet who could allow it: who
// joins compares cluster and authority with what its token says.
func (s *step) found(command *envelope.Command, c *envelope.Control) (Outcome, error) {
	f := c.Found
	switch {
	case c.Kind != envelope.ControlFound:
		return Outcome{}, ReasonNoCounty
	case c.Cluster == [16]byte{} || c.Generation != 1 || f.Member.MaxLevel < command.Level:
		return Outcome{}, ReasonMalformed
	case f.Member.Origin() != c.Author || !Verify(f.Member.PublicKey, envelope.ControlSigningBytes(command.Control.Control),
		command.Control.Signature):
		return Outcome{}, ReasonSignature
	}
	key, wish, err := wishOf(c)
	if err != nil {
		return Outcome{}, err
	}
	return s.changed(envelope.Index{Cluster: c.Cluster, Generation: 1, N: s.index}, c, command.Control, []envelope.Row{
		row(
			[]byte(countyKey),
			County{Cluster: c.Cluster, Generation: 1, Level: command.Level, Authority: f.Authority, Organisation: f.Member.Organisation},
		),
		row(memberKey(c.Author), Member{Box: f.Member, Standing: Active, Joined: s.index, Incarnation: f.Incarnation, Term: 1, Old: f.Old}),
		row(seatKey(f.Member.Organisation), Seat{Origin: c.Author, Term: 1, Index: s.index}),
		row(key, nonce{Generation: 1, Index: s.index, Wish: wish}),
	}), nil
}

// join brings a box in, or one that was removed in again. Such a one goes on
// where it was; whether the order knows more of it, it finds out itself.
func (s *step) join(j *envelope.Join) ([]envelope.Row, error) {
	origin := j.Member.Origin()
	message, err := envelope.JoinSigningBytes(s.now.county.Cluster, s.now.county.Generation, *j)
	if err != nil {
		return nil, err
	}
	known := s.now.members[origin]
	switch {
	case !Verify(j.Member.PublicKey, message, j.Consent):
		return nil, ReasonConsent
	case known == nil && len(s.now.members) >= maxMembers:
		return nil, ReasonTooMany
	case known != nil && known.Standing == Revoked:
		return nil, ReasonRevoked
	case known != nil && known.Standing == Active && known.Box.Organisation != j.Member.Organisation:
		return nil, ReasonOrganisation
	case s.serves(j.Member.Server, envelope.Hash{}):
		return nil, ReasonServer
	case j.Member.MaxLevel < s.now.county.Level:
		return nil, ReasonLevel
	}
	rows := []envelope.Row{row(memberKey(origin), Member{Box: j.Member, Standing: Active, Joined: s.index,
		Incarnation: j.Incarnation, Term: j.Term, Old: j.Old})}
	if j.Seat == "" {
		return rows, nil
	}
	seat, err := s.sit(j.Seat, origin, j.Term)
	return append(rows, seat...), err
}

// serves reports whether any box but one has this server name. A name
// promises votes, and a box that lost its disk has forgotten them: it comes
// back under another.
func (s *step) serves(server string, except envelope.Hash) bool {
	for origin, m := range s.now.members {
		if m.Box.Server == server && origin != except {
			return true
		}
	}
	return false
}

// sit gives a joining box its seat: it is free, or the box had it before.
func (s *step) sit(custodian string, origin envelope.Hash, term uint64) ([]envelope.Row, error) {
	seat := s.now.seat(custodian)
	switch {
	case seat.Origin == origin && term != seat.Term, seat.Origin != origin && term != seat.Term+1:
		return nil, ReasonTerm
	case seat.Origin == origin:
		return nil, nil
	case s.now.active(seat.Origin):
		return nil, ReasonSeatHeld
	}
	return []envelope.Row{row(seatKey(custodian), Seat{Origin: origin, Term: term, Index: s.index, Standby: seat.Standby})}, nil
}

// remove ends a membership. Its seats stay with it until they are moved:
// what it said and nobody heard still counts until then.
func (s *step) remove(r *envelope.Remove) ([]envelope.Row, error) {
	known := s.now.members[r.Origin]
	switch {
	case known == nil:
		return nil, ReasonUnknown
	case known.Standing == Revoked || known.Standing == Removed && !r.Revoked:
		return nil, ReasonNoChange
	case s.now.seat(s.now.county.Organisation).Origin == r.Origin:
		return nil, ReasonSeatHeld
	}
	gone := *known
	gone.Standing, gone.Ended = Removed, s.index
	if r.Revoked {
		gone.Standing = Revoked
	}
	rows := []envelope.Row{row(memberKey(r.Origin), gone)}
	for _, h := range r.Heads {
		rows = append(rows, row(incarnation{r.Origin, h.Incarnation}.key(limitRow), limit{Seq: h.Seq, Head: h.Head}))
	}
	for _, custodian := range slices.Sorted(maps.Keys(s.now.seats)) {
		if seat := s.now.seat(custodian); seat.Standby == r.Origin {
			seat.Standby = envelope.Hash{}
			rows = append(rows, row(seatKey(custodian), seat))
		}
	}
	return rows, nil
}

// move gives a custodian's seat to another member and raises its term.
func (s *step) move(to *envelope.Seating) ([]envelope.Row, error) {
	seat := s.now.seat(to.Custodian)
	switch {
	case !s.now.active(to.Origin):
		return nil, ReasonNotMember
	case to.Term != seat.Term+1:
		return nil, ReasonTerm
	case seat.Origin == to.Origin:
		return nil, ReasonNoChange
	}
	return []envelope.Row{row(seatKey(to.Custodian), Seat{Origin: to.Origin, Term: to.Term, Index: s.index, Standby: seat.Standby})}, nil
}

// name says who may take a seat over, or that nobody may.
func (s *step) name(by *envelope.Seating) ([]envelope.Row, error) {
	seat := s.now.seat(by.Custodian)
	switch {
	case seat.Term == 0 || !by.Origin.IsZero() && !s.now.active(by.Origin):
		return nil, ReasonNotMember
	case seat.Standby == by.Origin:
		return nil, ReasonNoChange
	}
	seat.Standby = by.Origin
	return []envelope.Row{row(seatKey(by.Custodian), seat)}, nil
}

// level brings newer rules into force. The author's own box must know them,
// so that a slip does not stop the county; a box that does not stops here.
func (s *step) level(c *envelope.Control) ([]envelope.Row, error) {
	county := *s.now.county
	switch {
	case c.Level <= county.Level:
		return nil, ReasonNoChange
	case c.Level > s.now.members[c.Author].Box.MaxLevel:
		return nil, ReasonLevel
	case c.Level > s.knows:
		return nil, fmt.Errorf("%w (level %d comes into force at %d)", envelope.ErrNewer, c.Level, s.index)
	}
	county.Level = c.Level
	return []envelope.Row{row([]byte(countyKey), county)}, nil
}

// recover begins the next generation. Its number is the fence: everything
// that was signed for the one before is refused from here on, another
// recovery to the same number too.
func (s *step) recover(r *envelope.Recover, b []byte) ([]envelope.Row, error) {
	switch {
	case !s.now.active(r.Survivor):
		return nil, ReasonNotMember
	case r.Applied >= s.index:
		return nil, ReasonMalformed
	case r.Before != s.now.county.Recovery.Control:
		return nil, ReasonGeneration
	}
	county := *s.now.county
	county.Generation = r.Generation
	county.Recovery = Recovery{Index: s.index, Survivor: r.Survivor, Applied: r.Applied, Control: envelope.Sum(b)}
	return []envelope.Row{row([]byte(countyKey), county)}, nil
}

// member takes what a box says of itself.
func (s *step) member(origin envelope.Hash, box *envelope.Member) ([]envelope.Row, error) {
	known := *s.now.members[origin]
	switch {
	case known.Box.Organisation != box.Organisation:
		return nil, ReasonOrganisation
	case s.serves(box.Server, origin):
		return nil, ReasonServer
	case equal(known.Box, *box):
		return nil, ReasonNoChange
	}
	known.Box = *box
	return []envelope.Row{row(memberKey(origin), known)}, nil
}

func equal(a, b envelope.Member) bool {
	return bytes.Equal(a.PublicKey, b.PublicKey) && a.Organisation == b.Organisation && a.Server == b.Server &&
		slices.Equal(a.Addresses, b.Addresses) && a.Build == b.Build && a.MaxLevel == b.MaxLevel
}

// sealKey makes an organisation's newer public key known.
func (s *step) sealKey(k *envelope.SealKey) ([]envelope.Row, error) {
	if k.Version <= s.now.keys[k.Organisation].Version {
		return nil, ReasonVersion
	}
	return []envelope.Row{row(sealKey(k.Organisation, k.Version), k.Public)}, nil
}

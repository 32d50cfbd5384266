package policy

import (
	"bytes"
	"crypto/ecdh"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Which boxes have a copy of an attachment follows from its record and the
// county's members alone, so that all boxes come to the same, after any
// restart, and nobody has to be told.

// ReplicaSet lists those boxes, the custodian's first: of the organisations
// that were given the record, the one where it was attached, and the
// county's as a buddy, so that none is on one box alone. What only the county
// itself would have goes to a member that the hash picks.
func (p *Policy) ReplicaSet(r *domain.Record, f domain.File) (boxes []envelope.Hash) {
	m := p.Members
	if m == nil {
		return []envelope.Hash{p.Box.Origin}
	}
	add := func(box envelope.Hash) {
		if m.Active(box) && !slices.Contains(boxes, box) {
			boxes = append(boxes, box)
		}
	}
	for _, tenant := range append(r.Houses(p), NotifiedTenants(p, r)...) {
		add(m.Seat(tenant).Origin)
	}
	add(f.Op.Origin)
	add(m.Seat(m.County).Origin)
	if len(boxes) == 1 {
		add(m.Buddy(f.Hash, func(box envelope.Hash) bool { return box != boxes[0] }))
	}
	return boxes
}

func (m *Membership) Active(box envelope.Hash) bool {
	b, in := m.Box(box)
	return in && !b.Removed
}

// Buddy picks one of the members that may be, each its share of all files.
func (m *Membership) Buddy(file envelope.Hash, may func(box envelope.Hash) bool) (best envelope.Hash) {
	var least envelope.Hash
	for _, b := range m.Boxes {
		rank := envelope.Sum(slices.Concat(file[:], b.Origin[:]))
		if b.Removed || !may(b.Origin) || !best.IsZero() && bytes.Compare(rank[:], least[:]) >= 0 {
			continue
		}
		best, least = b.Origin, rank
	}
	return best
}

// Others lists the members beside this box.
func (p *Policy) Others() (boxes []envelope.Hash) {
	if p.Members == nil {
		return nil
	}
	for _, b := range p.Members.Boxes {
		if !b.Removed && b.Origin != p.Box.Origin {
			boxes = append(boxes, b.Origin)
		}
	}
	return boxes
}

// TenantsOf names the organisations of boxes.
func (p *Policy) TenantsOf(boxes []envelope.Hash) string {
	names := make([]string, len(boxes))
	for i, box := range boxes {
		if member, known := p.Members.Box(box); known {
			names[i] = p.Name(member.Organisation)
		}
	}
	slices.Sort(names)
	return strings.Join(names, "、")
}

// Grantee is an organisation that content keys are sealed for.
type Grantee struct {
	Organisation string
	Version      uint32
	Public       *ecdh.PublicKey
}

func (g Grantee) Frame(c seal.ContentKey) (*envelope.KeyFrame, error) {
	return c.FrameTo(g.Organisation, g.Version, g.Public)
}

// Grantee gives the newest key of an organisation; false while it said none.
func (m *Membership) Grantee(organisation string) (Grantee, bool) {
	k, ok := m.SealKey(organisation)
	if !ok || k.Public[0] != envelope.X25519Sealed {
		return Grantee{}, false
	}
	public, err := ecdh.X25519().NewPublicKey(k.Public[1:])
	return Grantee{organisation, k.Version, public}, err == nil
}

// NotifiedTenants are other tenants than the custodian to whose offices or people a
// record was sent: told of it, asked to help, with a task or the turn.
// What the whole county reads was sent to all.
func NotifiedTenants(p *Policy, r *domain.Record) (tenants []string) {
	if def, ok := p.Definition(r.Definition); ok && domain.IsShared(def, r) {
		tenants = slices.DeleteFunc(p.MemberTenants(), func(t string) bool { return t == r.Custodian })
	}
	targets := append([]string{r.Holder}, r.List(domain.FieldAssigned)...)
	for _, c := range r.Copies {
		targets = append(targets, c.Target)
	}
	for _, a := range r.Assists {
		targets = append(targets, a.Organisation)
	}
	if records.AidAtCounty(r) && p.Members != nil {
		targets = append(targets, p.Members.County)
	}
	// Who had it from another system, or converted it from another matter, answers that.
	if _, relation := records.Origin(r); relation == records.RelationConvertedFrom ||
		len(r.Steps) > 0 && r.Steps[0].Step == records.StepTakeIn {
		targets = append(targets, r.Reporter)
	}
	for _, target := range targets {
		if tenant := p.notifiedTenant(target); tenant != "" && tenant != r.Custodian && !slices.Contains(tenants, tenant) {
			tenants = append(tenants, tenant)
		}
	}
	return tenants
}

// MemberTenants are those that have a box in the county.
func (p *Policy) MemberTenants() (tenants []string) {
	if p.Members == nil {
		return nil
	}
	for _, b := range p.Members.Boxes {
		if !b.Removed && !slices.Contains(tenants, b.Organisation) {
			tenants = append(tenants, b.Organisation)
		}
	}
	return tenants
}

// notifiedTenant is the tenant to which a copy to an office or a person goes.
func (p *Policy) notifiedTenant(target string) string {
	if id, err := envelope.ParseRecordID(target); err == nil && p.Accounts[id] != nil {
		return p.Accounts[id].Tenant
	}
	return p.TenantOf(target)
}

// Membership is what the county has agreed about its boxes and their seats,
// as far as a fold reads it. A published one is never changed. It is nil on
// a lone box, and until the county is founded.
type Membership struct {
	_        struct{} `cbor:",toarray"`
	Cluster  [16]byte
	County   string // organisation
	Boxes    []MemberBox
	Seats    []seatRow
	SealKeys []envelope.SealKey // every version
	Disabled []disabling        // accounts that are disabled now, sorted
	Code     envelope.SealKey   // under which organisations seal their keys for the recovery code's holder
	Escrows  []Escrowed
}

// Escrowed is which of an organisation's keys the holder of which code can
// open.
type Escrowed struct {
	_            struct{} `cbor:",toarray"`
	Organisation string
	Code, Keys   uint32 // versions
}

// disabling is where in the order an account was disabled, and by whose
// operation. For cause it has no place: whatever comes into the order after it
// does not count, known to its box or not.
type disabling struct {
	_       struct{} `cbor:",toarray"`
	Account envelope.RecordID
	Origin  envelope.Hash
	Index   uint64
}

func (d disabling) compare(account envelope.RecordID) int {
	return bytes.Compare(d.Account[:], account[:])
}

func (m *Membership) disabling(account envelope.RecordID) (disabling, bool) {
	at, found := slices.BinarySearchFunc(m.Disabled, account, disabling.compare)
	if !found {
		return disabling{}, false
	}
	return m.Disabled[at], true
}

// Disable gives the membership after an account changed; the same when it
// is as active as it was.
func (m *Membership) Disable(account envelope.RecordID, by envelope.Hash, index uint64, active bool) *Membership {
	at, found := slices.BinarySearchFunc(m.Disabled, account, disabling.compare)
	if found != active {
		return m
	}
	next := *m
	next.Disabled = slices.Clone(m.Disabled)
	if active {
		next.Disabled = slices.Delete(next.Disabled, at, at+1)
	} else {
		next.Disabled = slices.Insert(next.Disabled, at, disabling{Account: account, Origin: by, Index: index})
	}
	return &next
}

// MemberBox is a box that is or was a member.
type MemberBox struct {
	_            struct{} `cbor:",toarray"`
	Origin       envelope.Hash
	Organisation string
	Incarnation  uint32 // the first under which it spoke as a member
	Term         uint64 // of its seat when it joined
	Index        uint64 // of the entry by which it joined
	Removed      bool
}

type seatRow struct {
	_         struct{} `cbor:",toarray"`
	Custodian string
	Origin    envelope.Hash
	Term      uint64
}

func (m *Membership) Box(origin envelope.Hash) (MemberBox, bool) {
	if m == nil {
		return MemberBox{}, false
	}
	at := slices.IndexFunc(m.Boxes, func(b MemberBox) bool { return b.Origin == origin })
	if at < 0 {
		return MemberBox{}, false
	}
	return m.Boxes[at], true
}

func (m *Membership) Seat(custodian string) domain.Seat {
	for _, s := range m.Seats {
		if s.Custodian == custodian {
			return domain.Seat{Origin: s.Origin, Term: s.Term}
		}
	}
	return domain.Seat{}
}

// Alone reports whether op was made before its box knew that it had joined.
func (m *Membership) Alone(op *envelope.Operation) bool {
	b, ok := m.Box(op.Origin)
	return ok && (op.Incarnation < b.Incarnation || op.Seen.N < b.Index)
}

// SealKey is the newest public key under which others seal for an
// organisation.
func (m *Membership) SealKey(organisation string) (key envelope.SealKey, ok bool) {
	if m == nil {
		return key, false
	}
	for _, k := range m.SealKeys {
		if k.Organisation == organisation && (!ok || k.Version > key.Version) {
			key, ok = k, true
		}
	}
	return key, ok
}

// With gives the membership after a control. What may be said stands in the
// rules of the order: a control that comes here was admitted.
func (m *Membership) With(c *envelope.Control, index uint64) *Membership {
	next := new(Membership)
	if m != nil {
		*next = *m
	}
	next.Boxes, next.Seats = slices.Clone(next.Boxes), slices.Clone(next.Seats)
	switch c.Kind {
	case envelope.ControlFound:
		next.Cluster, next.County = c.Cluster, c.Found.Member.Organisation
		next.join(&c.Found.Member, c.Found.Incarnation, 1, index)
		next.take(next.County, c.Found.Member.Origin(), 1)
	case envelope.ControlJoin:
		next.join(&c.Join.Member, c.Join.Incarnation, c.Join.Term, index)
		if c.Join.Seat != "" {
			next.take(c.Join.Seat, c.Join.Member.Origin(), c.Join.Term)
		}
	case envelope.ControlRemove:
		for i := range next.Boxes {
			next.Boxes[i].Removed = next.Boxes[i].Removed || next.Boxes[i].Origin == c.Remove.Origin
		}
	case envelope.ControlSeat:
		next.take(c.Seat.Custodian, c.Seat.Origin, c.Seat.Term)
	case envelope.ControlSealKey:
		next.SealKeys = append(slices.Clone(next.SealKeys), *c.SealKey)
	case envelope.ControlCode:
		next.Code = envelope.SealKey{Version: c.Code.Version, Public: c.Code.Public}
	case envelope.ControlEscrow:
		e := Escrowed{Organisation: c.Escrow.Organisation, Code: c.Escrow.Code, Keys: c.Escrow.Keys}
		next.Escrows = append(
			slices.DeleteFunc(slices.Clone(next.Escrows), func(old Escrowed) bool { return old.Organisation == e.Organisation }),
			e,
		)
	}
	return next
}

func (m *Membership) join(box *envelope.Member, incarnation uint32, term, index uint64) {
	b := MemberBox{Origin: box.Origin(), Organisation: box.Organisation, Incarnation: incarnation, Term: term, Index: index}
	at := slices.IndexFunc(m.Boxes, func(old MemberBox) bool { return old.Origin == b.Origin })
	if at < 0 {
		m.Boxes = append(m.Boxes, b)
		return
	}
	old := m.Boxes[at] // it was judged by the county since, and is so again
	b.Incarnation, b.Term, b.Index = min(b.Incarnation, old.Incarnation), old.Term, old.Index
	m.Boxes[at] = b
}

func (m *Membership) take(custodian string, origin envelope.Hash, term uint64) {
	at := slices.IndexFunc(m.Seats, func(s seatRow) bool { return s.Custodian == custodian })
	if at < 0 {
		m.Seats = append(m.Seats, seatRow{Custodian: custodian})
		at = len(m.Seats) - 1
	}
	m.Seats[at].Origin, m.Seats[at].Term = origin, term
}

// SeatsOf lists the custodians that a box writes for: alone its own.
func (p *Policy) SeatsOf(origin envelope.Hash, own string) (custodians []string) {
	if p.Members == nil {
		return []string{own}
	}
	for _, s := range p.Members.Seats {
		if s.Origin == origin {
			custodians = append(custodians, s.Custodian)
		}
	}
	return custodians
}

// SeenBy is the membership that a box judges its own work by: until it has
// come in, none.
func (m *Membership) SeenBy(origin envelope.Hash) *Membership {
	if _, in := m.Box(origin); !in {
		return nil
	}
	return m
}

// Federate takes over members and seats.
func (p *Policy) Federate(m *Membership) {
	p.Members = m
	p.placeAll()
	for kind := range p.Current {
		p.electKind(kind)
	}
}

// speaksFor reports whether a box may write in the name of the operation's
// actor: of its own tenant, or of a tenant whose seat it has.
func (p *Policy) speaksFor(origin envelope.Hash, op *envelope.Operation) bool {
	if p.Members == nil {
		return true
	}
	box, ok := p.Members.Box(origin)
	tenant := p.TenantOf(op.Actor.Organisation)
	return ok && (tenant == box.Organisation || p.Members.Seat(tenant).Origin == origin)
}

// TenantOf is the custodian that an organisation belongs to. A tenant that
// the tree does not know yet is its own.
func (p *Policy) TenantOf(organisation string) string {
	if tenant := domain.CustodianOf(p, organisation); tenant != "" {
		return tenant
	}
	return organisation
}

// Decided are the rules for a county-agreed operation: its identity is the
// county's, its author the box that wrote it.
type Decided struct {
	*Policy
	Author envelope.Hash
}

// Authority implements domain.Rules: the county decides through its seat.
func (d Decided) Authority(op *envelope.Operation) bool {
	return d.Members != nil && d.Members.Seat(d.Members.County).Origin == d.Author && d.Granted(op.Actor) &&
		d.TenantOf(op.Actor.Organisation) == d.Members.County
}

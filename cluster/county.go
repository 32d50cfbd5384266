package cluster

import (
	"context"
	"crypto"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Clock gives the time by which dates of certificates are judged.
type Clock = pki.Clock

// Token is an invitation to a county, for one box of one organisation.
type Token = pki.Token

// ParseToken reads a token as people type it. Its errors name the group that
// is wrong, see pki.ParseToken.
func ParseToken(text string) (Token, error) { return pki.ParseToken(text) }

// Config says as what a box takes part in its county.
type Config struct {
	Dir            string        // of the county's files on this box
	History        string        // of what the county agreed on
	LogEntries     uint64        // of the county's log that stay here; 0: those of a month and more
	Signer         crypto.Signer // the box's Ed25519 key
	Key            pki.Key       // seals the authority at rest
	Organisation   string
	Build          string
	Machine        StateMachine
	Journal        Journal
	Attachments    Attachments
	Clock          Clock
	Log            *slog.Logger
	Fatal          func(error)                                                             // the process must end
	Reborn         func(ctx context.Context, present, newest uint32, foreign uint64) error // see Options
	ReissueEarlier func(ctx context.Context, present, newest uint32, lost Fork) error      // see Options
	SayAgain       func(context.Context) error                                             // see Options
	Repeats        func(context.Context) (bool, error)                                     // see Options
	// Again has this member closed and opened again as what it has become;
	// with forget the process ends, and Forget is called before the next
	// start. It returns at once.
	Again func(forget bool)
	// Dial opens lines to other boxes; nil is TCP.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// Listen takes lines from other boxes; nil is TCP.
	Listen func(address string) (net.Listener, error)
	// Disk gives the space of the box's disk in bytes, for whoever shows the
	// county.
	Disk func() (free, total uint64, err error)
	// Upkeep tells the same people how the box is kept.
	Upkeep func() (Upkeep, error)
	// Health tells them which of its checks fail.
	Health func() Health
	// Services are what other members may Call here, by name.
	Services map[string]Service
	// Federate ends the box's life alone and gives what it closed, and the
	// incarnation under which it goes on. It may be called again.
	Federate func(ctx context.Context, cluster [16]byte, generation uint32) (*envelope.Continuation, uint32, error)
	// Standalone reports whether Federate was never called, as far as the box remembers. It may be nil.
	Standalone func() bool
	// Needs is the level that the box's own work asks of whoever reads it; nil
	// is the first.
	Needs func() uint16
	// Level is the level in force on the box alone, at which a county that it founds begins. It may be nil.
	Level func() uint16
	// Expect is told the level of the county before the box joins or founds it. It may be nil.
	Expect func(level uint16) error
	// Heir: the box has the keys of its organisation from the county, in place of
	// one that is dead. See Join.
	Heir bool
	// Window joins a stream of another member to the public window of this box; nil
	// for none. It returns when the stream ends.
	Window func(from envelope.Hash, conn net.Conn)
}

const (
	memberFile      = "member.json"
	credentialFile  = "credential.pem"
	invitationsFile = "invitations.json"
	authorityDir    = "authority"
	memberFormat    = 1
)

// membership is member.json: what a box must know before it has read its
// first entry. It holds no secret.
type membership struct {
	Format     int        `json:"format"`
	Cluster    []byte     `json:"cluster"`
	Generation uint32     `json:"generation"`
	Server     string     `json:"server"` // name in the engine; new after every loss of its state
	Founder    bool       `json:"founder,omitempty"`
	Started    bool       `json:"started,omitempty"`   // the engine has state under this name
	Listen     string     `json:"listen,omitempty"`    // host:port, "" for a box that cannot be dialled
	Addresses  []string   `json:"addresses,omitempty"` // under which others may dial it
	Hubs       []hubEntry `json:"hubs,omitempty"`
	Told       []hubEntry `json:"told,omitempty"`     // where members are by the newest token, beside what the order says
	Recovery   []byte     `json:"recovery,omitempty"` // signed control by which the generation began; none for the first
	Survives   bool       `json:"survives,omitempty"` // the county goes on from this box; its engine does not know yet
	Pending    [][]byte   `json:"pending,omitempty"`  // commands of the recovery that the order lacks
	Lost       [][]byte   `json:"lost,omitempty"`     // commands of this box that a recovery lost
	Unkept     []Unkept   `json:"unkept,omitempty"`   // of those, what did not hold any more
	Forget     bool       `json:"forget,omitempty"`   // see Forget
	Over       bool       `json:"over,omitempty"`     // what was agreed on belongs to a generation that is over
	Parted     bool       `json:"parted,omitempty"`   // the history here may not be the county's
	Mended     int64      `json:"mended,omitempty"`   // when it was last found so, Unix ms
}

// hubEntry is another member, as it was known last.
type hubEntry struct {
	Origin    []byte   `json:"origin"`
	Addresses []string `json:"addresses"`
}

// facts are what a box is told when it comes in.
type facts struct {
	_          struct{} `cbor:",toarray"`
	Generation uint32
	Term       uint64 // under which the newcomer takes its seat
	Held       bool   // another box has the seat
	StandsIn   bool   // that is another tenant's, which gives it back by moving the seat
	Hubs       []hubFact
	Recovery   []byte // see membership
	Escrow     []byte // keys of the newcomer's organisation, sealed; none when there are none
	Member     string // name under which the newcomer is a member already; "" when it is none
}

func (f *facts) hubs() (all []hubEntry) {
	for _, h := range f.Hubs {
		all = append(all, hubEntry{Origin: h.Origin[:], Addresses: h.Addresses})
	}
	return all
}

type hubFact struct {
	_         struct{} `cbor:",toarray"`
	Origin    envelope.Hash
	Addresses []string
}

// ErrAlone means that the box is in no county.
var ErrAlone = errors.New("cluster: the box is in no county")

// ErrMember means that the box is in a county already.
var ErrMember = errors.New("cluster: the box is in a county already")

func (c *Config) path(name string) string { return filepath.Join(c.Dir, name) }

func (c *Config) load() (*membership, error) {
	b, err := os.ReadFile(c.path(memberFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrAlone
	}
	if err != nil {
		return nil, err
	}
	m := new(membership)
	if err := json.Unmarshal(b, m); err != nil || m.Format != memberFormat {
		return nil, fmt.Errorf("cluster: %s is damaged or of another release: %w", memberFile, err)
	}
	return m, nil
}

func (c *Config) save(m *membership) error {
	m.Format = memberFormat
	b, err := json.MarshalIndent(m, "", " ")
	if err != nil {
		return err
	}
	return disk.WriteFile(c.path(memberFile), b)
}

// self is the box in the county.
func (c *Config) self(m *membership) Self {
	return Self{
		Member: envelope.Member{PublicKey: pki.PublicKey(c.Signer), Organisation: c.Organisation, Server: m.Server,
			Addresses: m.Addresses, Build: c.Build, MaxLevel: envelope.Level},
		Sign: c.sign,
	}
}

func (c *Config) sign(message []byte) []byte {
	s, err := c.Signer.Sign(rand.Reader, message, crypto.Hash(0))
	if err != nil {
		panic(err) // an Ed25519 key in memory signs anything
	}
	return append([]byte{envelope.Ed25519}, s...)
}

// newServer names a member of the engine.
func newServer() string { return "m-" + rand.Text()[:16] }

// Found makes the county: its authority, its cluster, and this box as the
// first member. listen is the port for the townships, addresses are those
// under which they find it. It may be called again after a failure.
func Found(ctx context.Context, c Config, listen string, addresses []string) (*Member, error) {
	m, err := c.load()
	if errors.Is(err, ErrAlone) {
		cluster := make([]byte, 16)
		rand.Read(cluster)
		m, err = &membership{Cluster: cluster, Generation: 1, Server: newServer(), Founder: true}, disk.MkdirAll(c.Dir)
	}
	if err != nil {
		return nil, err
	}
	if !m.Founder {
		return nil, ErrMember
	}
	m.Listen, m.Addresses = listen, addresses
	if err := c.save(m); err != nil {
		return nil, err
	}
	cluster := [16]byte(m.Cluster)
	if err := c.certifySelf(cluster); err != nil {
		return nil, err
	}
	level, err := c.foundingLevel()
	if err != nil {
		return nil, err
	}
	ended, incarnation, err := c.Federate(ctx, cluster, m.Generation)
	if err != nil {
		return nil, err
	}
	member, err := open(c, func(*Member) error { return nil })
	if err != nil {
		return nil, err
	}
	if _, done := member.order.County(); done {
		return member, nil
	}
	if err := member.found(ctx, cluster, level, ended, incarnation); err != nil {
		return nil, errors.Join(err, member.Close())
	}
	return member, nil
}

// foundingLevel returns the level at which the county begins. The box is told of it, since it restates its accounts at once.
func (c *Config) foundingLevel() (level uint16, err error) {
	if c.Needs != nil { // or the order could not take what the box said alone
		level = c.Needs()
	}
	if c.Level != nil {
		level = max(level, c.Level())
	}
	if c.Expect != nil {
		err = c.Expect(level)
	}
	return level, err
}

// certifySelf makes the authority and this box's certificate.
func (c *Config) certifySelf(cluster [16]byte) error {
	authority, err := pki.OpenAuthority(c.path(authorityDir), c.Key)
	if errors.Is(err, pki.ErrNone) {
		authority, err = pki.CreateAuthority(c.path(authorityDir), c.Key, cluster, c.Clock.At())
	}
	if err != nil {
		return err
	}
	der, err := authority.Issue(pki.PublicKey(c.Signer), c.Organisation, c.Clock.At())
	if err != nil {
		return err
	}
	_, err = pki.NewCredential(c.path(credentialFile), c.Signer, authority.Root(), der)
	return err
}

// found puts the founding into the order, once the engine leads itself. The
// county begins at the level of its first entry.
func (m *Member) found(ctx context.Context, cluster [16]byte, level uint16, ended *envelope.Continuation, incarnation uint32) error {
	command, err := SignControl(envelope.Control{Kind: envelope.ControlFound, Cluster: cluster, Generation: 1, Nonce: cluster, At: m.now(),
		Found: &envelope.Found{
			Member:      m.o.Self.Member,
			Authority:   m.desk.Authority.Root().PublicKey(),
			Incarnation: incarnation,
			Old:         ended,
		}}, m.o.Self)
	if err == nil {
		command, err = atLevel(command, level)
	}
	if err != nil {
		return err
	}
	limit, cancel := context.WithTimeout(ctx, foundLimit)
	defer cancel()
	for {
		_, err := m.Agree(limit, command)
		if err == nil || errors.Is(err, order.ReasonFounded) { // The latter answers an earlier try, whose end was not seen.
			return m.awaitFounding(limit)
		}
		var none *NoQuorumError
		if !errors.As(err, &none) && !errors.Is(err, ErrUnknown) || limit.Err() != nil {
			return err
		}
	}
}

// awaitFounding waits until the founding is applied here. Agree gives up on that after a few seconds,
// and until then the founder may not invite anybody.
func (m *Member) awaitFounding(ctx context.Context) error {
	for {
		place, err := m.Applied()
		if _, founded := m.order.County(); founded || err != nil {
			return err
		}
		if err := m.applier.Wait(ctx, place.Index.N+1); err != nil {
			return err
		}
	}
}

// atLevel gives a command another level; what it carries is signed without it.
func atLevel(command []byte, level uint16) ([]byte, error) {
	c, err := envelope.DecodeCommand(command)
	if err != nil {
		return nil, err
	}
	c.Level = level
	return envelope.EncodeCommand(c)
}

// foundLimit is how long the engine may take to lead itself for the first
// time.
const foundLimit = time.Minute

func (m *Member) now() int64 { return m.clock.At().UnixMilli() }

// Join brings the box into the county that a token names: with all that it
// said alone, and the seat of its organisation. It may be called again with
// the same token. A box that was removed comes in again, as what it was. One
// that others can dial, as one that votes should be, says where; listen is ""
// for all others.
func Join(ctx context.Context, c Config, t Token, listen string, addresses []string) (*Member, error) {
	if t.Organisation != c.Organisation {
		return nil, pki.TokenOrganisation
	}
	if err := c.fits(ctx, t); err != nil {
		return nil, err
	}
	m, err := c.load()
	if errors.Is(err, ErrAlone) {
		m, err = &membership{Cluster: t.Cluster[:], Server: newServer()}, disk.MkdirAll(c.Dir)
	}
	if err != nil {
		return nil, err
	}
	if [16]byte(m.Cluster) != t.Cluster {
		return nil, ErrMember
	}
	told, _, err := c.redeem(ctx, t, nil) // what the county is, before anything is closed
	if err != nil {
		return nil, err
	}
	if told.Member != "" && c.Standalone != nil && c.Standalone() { // admit would find that too, but only after the box has federated.
		return nil, pki.JoinedBefore
	}
	back := m.Started
	if back {
		if told.Member != "" {
			return nil, ErrMember
		}
		renamed(newServer())(m) // it has promised votes under the old one
	}
	seat, term := c.Organisation, told.Term
	switch {
	case told.StandsIn && !back && !c.Heir: // its people would be strangers to the county
		return nil, order.ReasonSeatHeld
	case told.StandsIn, told.Held && back: // who was replaced brings what it has, and the newer box keeps the seat
		seat, term = "", 0
	case told.Held:
		return nil, order.ReasonSeatHeld
	}
	if m.Generation == 0 { // who was a member moves over by itself
		m.Generation, m.Recovery = told.Generation, told.Recovery
	}
	m.Listen, m.Addresses = listen, addresses
	if err := c.save(m); err != nil {
		return nil, err
	}
	ended, incarnation, err := c.Federate(ctx, t.Cluster, told.Generation)
	if err != nil {
		return nil, err
	}
	join, err := c.consent(
		t.Cluster,
		told.Generation,
		envelope.Join{Member: c.self(m).Member, Seat: seat, Term: term, Incarnation: incarnation, Old: ended},
	)
	if err != nil {
		return nil, err
	}
	told, granted, err := c.redeem(ctx, t, join)
	if err != nil {
		return nil, err
	}
	m.Hubs, m.Told = told.hubs(), nil
	if back { // the order as it has it may be from before the others moved
		m.Told = m.Hubs
	}
	if _, err := pki.NewCredential(c.path(credentialFile), c.Signer, granted.Root, granted.Certificate); err != nil {
		return nil, err
	}
	if err := c.save(m); err != nil {
		return nil, err
	}
	return Open(c)
}

// consent signs the join: nobody joins another.
func (c *Config) consent(cluster [16]byte, generation uint32, j envelope.Join) ([]byte, error) {
	message, err := envelope.JoinSigningBytes(cluster, generation, j)
	if err != nil {
		return nil, err
	}
	j.Consent = c.sign(message)
	return envelope.Marshal(j)
}

// NewerError means that a box's work needs rules that the county does not have
// in force.
type NewerError struct{ Needs, County uint16 }

func (e *NewerError) Error() string {
	return fmt.Sprintf("cluster: the box's work needs level %d, and the county is at %d", e.Needs, e.County)
}

// fits asks the county for its level. If that is too low, what the box
// said could not come in, and it would be in a county that knows nothing of it.
func (c *Config) fits(ctx context.Context, t Token) error {
	needs := uint16(1)
	if c.Needs != nil {
		needs = c.Needs()
	}
	if needs <= 1 && c.Expect == nil {
		return nil
	}
	conn, err := c.reach(ctx, t)
	if err != nil {
		return err
	}
	level, err := pki.AskLevel(ctx, conn, t)
	switch {
	case err != nil:
		return err
	case level < needs:
		return &NewerError{Needs: needs, County: level}
	case c.Expect != nil:
		return c.Expect(level)
	}
	return nil
}

// redeem shows the token at the first of its addresses that answers.
func (c *Config) redeem(ctx context.Context, t Token, body []byte) (told facts, granted pki.Granted, err error) {
	conn, err := c.reach(ctx, t)
	if err != nil {
		return told, granted, err
	}
	if granted, err = pki.Join(ctx, conn, t, c.Signer, body); err != nil {
		return told, granted, err
	}
	return told, granted, envelope.Unmarshal(granted.Facts, &told)
}

// reach dials the first of a token's addresses that answers.
func (c *Config) reach(ctx context.Context, t Token) (net.Conn, error) {
	var failed []error
	for _, address := range t.Addresses {
		limit, cancel := context.WithTimeout(ctx, dialLimit)
		conn, err := c.dial(limit, address)
		cancel()
		if err == nil {
			return conn, nil
		}
		failed = append(failed, err)
	}
	return nil, fmt.Errorf("%w: %w", errNoAnswer, errors.Join(failed...))
}

var errNoAnswer = errors.New("cluster: no address of the county answers")

func (c *Config) dial(ctx context.Context, address string) (net.Conn, error) {
	if c.Dial != nil {
		return c.Dial(ctx, address)
	}
	var d net.Dialer
	return d.DialContext(ctx, "tcp", address)
}

func (c *Config) listen(address string) (net.Listener, error) {
	if c.Listen != nil {
		return c.Listen(address)
	}
	return net.Listen("tcp", address)
}

const dialLimit = 10 * time.Second

// welcome takes a newcomer in. Without a body it only asks what the county
// is.
func (m *Member) welcome(ctx context.Context, n pki.Newcomer) ([]byte, error) {
	select {
	case <-m.ready:
	case <-ctx.Done():
		return nil, pki.Unavailable
	}
	county, ok := m.order.County()
	if !ok {
		return nil, pki.Unavailable
	}
	if len(n.Body) > 0 {
		if err := m.admit(ctx, n); err != nil {
			return nil, err
		}
	}
	seat := m.order.Seat(n.Organisation)
	escrow, err := m.escrow(n.Organisation)
	if err != nil {
		return nil, err
	}
	told := facts{Generation: county.Generation, Term: seat.Term + 1, Recovery: m.file.Recovery, Escrow: escrow}
	if holder, ok := m.order.Member(seat.Origin); seat.Origin == n.Origin {
		told.Term-- // it had the seat before
	} else {
		told.Held = ok && holder.Standing == order.Active
		told.StandsIn = told.Held && holder.Box.Organisation != n.Organisation
	}
	if known, ok := m.order.Member(n.Origin); ok && known.Standing == order.Active {
		told.Member = known.Box.Server
	}
	for _, member := range m.order.Members() {
		addresses := member.Box.Addresses
		if member.Box.Origin() == m.Self() {
			addresses = m.Addresses() // the order may not have them yet
		}
		if member.Standing == order.Active && len(addresses) > 0 {
			told.Hubs = append(told.Hubs, hubFact{Origin: member.Box.Origin(), Addresses: addresses})
		}
	}
	return envelope.Marshal(told)
}

// admit puts the newcomer's join into the order.
func (m *Member) admit(ctx context.Context, n pki.Newcomer) error {
	var j envelope.Join
	if err := envelope.Unmarshal(n.Body, &j); err != nil || j.Member.Origin() != n.Origin || j.Member.Organisation != n.Organisation {
		return pki.Malformed
	}
	known, ok := m.order.Member(n.Origin)
	if ok && known.Standing == order.Active && known.Box.Server == j.Member.Server {
		return nil // the answer to an earlier try was lost
	}
	// Such a box has used operation numbers that the order has for other work, and has restated outdated records.
	if ok && (known.Incarnation != j.Incarnation || !reflect.DeepEqual(known.Old, j.Old)) {
		return pki.JoinedBefore
	}
	if outdated(j.Member) {
		m.log.Warn("a box must be upgraded before it joins", "organisation", n.Organisation, "build", j.Member.Build)
		return pki.OtherVersion // Every release has a sentence for this reason.
	}
	command, err := m.Control(envelope.Control{Kind: envelope.ControlJoin, At: m.now(), Join: &j})
	if err != nil {
		return err
	}
	_, err = m.Agree(ctx, command)
	return err
}

// Invite makes a token for one box of an organisation.
func (m *Member) Invite(organisation string, life time.Duration) (Token, error) {
	if err := m.mayCertify(); err != nil {
		return Token{}, err
	}
	if len(m.Addresses()) == 0 {
		return Token{}, ErrNoOwnAddress
	}
	return m.desk.Invitations.Issue(organisation, m.o.Self.Member.Addresses, life, m.clock.At())
}

// Remove ends a membership; Revoked for cause.
func (m *Member) Remove(ctx context.Context, r envelope.Remove, actor envelope.Actor) error {
	command, err := m.Control(envelope.Control{Kind: envelope.ControlRemove, Actor: actor, At: m.now(), Remove: &r})
	if err != nil {
		return err
	}
	_, err = m.Agree(ctx, command)
	m.link.Recheck()
	return err
}

// ErrNoSeat means that no box of an organisation ever came into the county.
var ErrNoSeat = errors.New("cluster: the organisation has no seat in this county")

// MoveSeat gives a custodian's seat to another member's box. A seat comes into
// the county with the organisation's own box: given away before that, it would
// keep the people of that one out.
func (m *Member) MoveSeat(ctx context.Context, custodian string, to envelope.Hash, actor envelope.Actor) error {
	if m.order.Governs(m.Self()) && m.order.Seat(custodian).Term == 0 {
		return ErrNoSeat
	}
	if err := m.refuseOutdated(to); err != nil {
		return err
	}
	command, err := m.Control(envelope.Control{Kind: envelope.ControlSeat, Actor: actor, At: m.now(),
		Seat: &envelope.Seating{Custodian: custodian, Origin: to, Term: m.order.Seat(custodian).Term + 1}})
	if err != nil {
		return err
	}
	_, err = m.Agree(ctx, command)
	return err
}

// admits says who may connect: members, and before this box has read the
// order, those that it joined through.
func (m *Member) admits(origin envelope.Hash) error {
	member, known := m.order.Member(origin)
	switch {
	case known && member.Standing == order.Active:
		return nil
	case known:
		return pki.Removed
	}
	if _, joined := m.order.Member(m.o.Self.Member.Origin()); !joined && m.file.knows(origin) || m.file.told(origin) {
		return nil
	}
	return pki.Unknown
}

// targets are the other members as they can be dialled.
func (m *Member) targets() []link.Target {
	own := m.o.Self.Member.Origin()
	var out []link.Target
	for _, member := range m.order.Members() {
		if o := member.Box.Origin(); o != own && member.Standing == order.Active {
			addresses := m.file.toldOf(o, member.Box.Addresses)
			out = append(out, link.Target{Origin: o, Addresses: addresses, Hub: len(addresses) > 0})
		}
	}
	others := m.file.Told
	if len(out) == 0 {
		others = m.file.others()
	}
	for _, h := range others {
		if _, known := m.order.Member(envelope.Hash(h.Origin)); known {
			continue
		}
		out = append(out, link.Target{Origin: envelope.Hash(h.Origin), Addresses: h.Addresses, Hub: len(h.Addresses) > 0})
	}
	return out
}

package cluster

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// serviceSurvey asks a box how far it has the order, serviceRecover has it
// begin a new generation.
const (
	serviceSurvey  = "survey"
	serviceRecover = "recover"
)

const surveyLimit = 10 * time.Second

// Reach is how far one box has the county's order.
type Reach struct {
	_          struct{} `cbor:",toarray"`
	Origin     envelope.Hash
	Server     string // name of its engine
	Generation uint32
	Applied    uint64
	Before     envelope.Hash // control by which its generation began; zero for the first
	Leader     envelope.Hash // zero when it knows of none
	Waits      uint64        // operations that it said and that have no place here
}

// Plan is what a recovery would do.
type Plan struct {
	Reached    []Reach // the furthest first
	Missing    []envelope.Hash
	Survivor   envelope.Hash // from which the county would go on
	Generation uint32        // that would begin
	Seat       bool          // the county's own seat is at a box that is missing
	NoCode     bool          // none was ever printed, and this box recovers with the authority that it holds
}

var (
	// ErrAgrees means that the county needs no recovery.
	ErrAgrees = errors.New("cluster: the county can agree; nothing is to be recovered")
	// ErrRecovered means that somebody has recovered the county already.
	ErrRecovered = errors.New("cluster: the county was recovered already; this box moves over by itself")
	// ErrNoCode means that the county never printed a recovery code.
	ErrNoCode = errors.New("cluster: the county has printed no recovery code")
)

func (m *Member) standing() Reach {
	r := Reach{
		Origin:     m.o.Self.Member.Origin(),
		Server:     m.o.Self.Member.Server,
		Generation: m.generation.number,
		Applied:    m.applier.Place().Index.N,
		Before:     m.generation.control,
		Leader:     m.sequencer.Leader(),
	}
	if m.sequencer.Leads() {
		r.Leader = r.Origin
	}
	r.Waits, _ = m.waits() // a figure for people
	return r
}

// survey answers who asks how far this box is.
func (m *Member) survey(_ envelope.Hash, conn net.Conn) {
	if err := pki.Send(conn, m.standing()); err != nil {
		m.log.Debug("a survey was not answered", "err", err)
	}
}

// Survey asks every member that can be reached how far it is, those that do
// not vote too.
func (m *Member) Survey(ctx context.Context) (reached []Reach, missing []envelope.Hash) {
	ctx, cancel := context.WithTimeout(ctx, surveyLimit)
	defer cancel()
	var mu sync.Mutex
	var wait sync.WaitGroup
	reached = []Reach{m.standing()}
	for _, t := range m.targets() {
		wait.Go(func() {
			r, err := m.askReach(ctx, t.Origin)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				missing = append(missing, t.Origin)
				return
			}
			reached = append(reached, r)
		})
	}
	wait.Wait()
	slices.SortFunc(reached, func(a, b Reach) int {
		return cmp.Or(cmp.Compare(b.Generation, a.Generation), cmp.Compare(b.Applied, a.Applied), m.compareRank(a.Origin, b.Origin))
	})
	slices.SortFunc(missing, func(a, b envelope.Hash) int { return bytes.Compare(a[:], b[:]) })
	return reached, missing
}

// compareRank: of boxes that know as much the county's own goes first, then
// this one.
func (m *Member) compareRank(a, b envelope.Hash) int {
	county, _ := m.order.County()
	for _, first := range []envelope.Hash{m.order.Seat(county.Organisation).Origin, m.o.Self.Member.Origin()} {
		switch first {
		case a:
			return -1
		case b:
			return 1
		}
	}
	return bytes.Compare(a[:], b[:])
}

func (m *Member) askReach(ctx context.Context, origin envelope.Hash) (r Reach, err error) {
	conn, err := m.o.Link.Open(ctx, origin, serviceSurvey)
	if err != nil {
		return r, err
	}
	defer conn.Close()
	deadline, _ := ctx.Deadline()
	if err := errors.Join(conn.SetDeadline(deadline), pki.Receive(conn, &r, maxReply)); err != nil {
		return r, err
	}
	if r.Origin != origin {
		return r, pki.Malformed
	}
	return r, nil
}

// Plan says from which box the county would go on. ErrAgrees when nothing is
// to be recovered, ErrRecovered when it was done.
func (m *Member) Plan(ctx context.Context) (Plan, error) {
	reached, missing := m.Survey(ctx)
	p := Plan{Reached: reached, Missing: missing, Survivor: reached[0].Origin, Generation: m.generation.number + 1}
	p.NoCode = m.needsNoCode()
	if reached[0].Generation > m.generation.number {
		return p, ErrRecovered
	}
	there, servers := map[envelope.Hash]bool{}, map[string]bool{}
	for _, r := range reached {
		there[r.Origin], servers[r.Server] = true, true
	}
	voters, alive := 0, 0
	for _, s := range m.sequencer.Servers() {
		if s.Voter {
			voters++
			if servers[s.Name] { // a box that lost its votes has another name
				alive++
			}
		}
	}
	led := slices.ContainsFunc(reached, func(r Reach) bool { return there[r.Leader] })
	if led || voters > 0 && alive > voters/2 {
		return p, ErrAgrees
	}
	county, _ := m.order.County()
	p.Seat = !there[m.order.Seat(county.Organisation).Origin]
	return p, nil
}

// recovery is what the authority decides when a county is recovered.
type recovery struct {
	_       struct{} `cbor:",toarray"`
	Control []byte   // the signed control that begins the generation
	Seat    []byte   // a command that moves the county's seat; none when it stays
}

// Recover begins a new generation on the box that knows most, with the
// county's printed code; seat takes the county's own for this very box, when the
// one that has it is lost too. Where Plan says NoCode, code is not read.
func (m *Member) Recover(ctx context.Context, code string, seat bool) (Plan, error) {
	plan, err := m.Plan(ctx)
	if err != nil {
		return plan, err
	}
	own := m.o.Self.Member.Origin()
	var authority *pki.Authority
	if plan.NoCode {
		authority, seat = m.desk.Authority, false // it has the seat
	} else if authority, err = m.authority(code); err != nil {
		return plan, err
	}
	decided, err := m.decideRecovery(authority, plan, seat)
	if err != nil {
		return plan, err
	}
	if seat { // it gives certificates from now on
		if err := m.takeAuthority(code); err != nil {
			return plan, err
		}
	}
	if plan.Survivor == own {
		return plan, m.survive(decided, func() {})
	}
	return plan, m.askToSurvive(ctx, plan.Survivor, decided)
}

// needsNoCode: the county never printed one, and this is the box that could.
func (m *Member) needsNoCode() bool {
	return !m.CodePrinted() && m.mayCertify() == nil
}

// unshownFile stands beside the membership while nobody has seen the sheets of the county's first code.
const unshownFile = "code-unshown"

// CodePrinted reports whether people were given the sheets of a recovery code. Of one that HoldCode made,
// only its box knows that they were not.
func (m *Member) CodePrinted() bool {
	version := m.order.RecoveryCode().Version
	_, err := os.Stat(m.config.path(unshownFile))
	return version > 1 || version == 1 && errors.Is(err, fs.ErrNotExist)
}

// HoldCode makes the first recovery code before anybody asks for its sheets, so that townships deposit
// their keys from the start. Until CodeShown or PrintCode it counts as not printed.
func (m *Member) HoldCode(ctx context.Context) (sheets []string, err error) {
	if err := disk.WriteFile(m.config.path(unshownFile), nil); err != nil {
		return nil, err
	}
	return m.newCode(ctx)
}

// CodeShown notes that people have the sheets of the newest code.
func (m *Member) CodeShown() error {
	if err := os.Remove(m.config.path(unshownFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Unseated reports whether this box may have been a voter and has no place in the engine, while nobody
// leads who could give it one. So it is with the only voter after it was restored from a backup, which
// holds no votes.
func (m *Member) Unseated() bool {
	if m.reached() || !m.order.Governs(m.Self()) && len(m.Addresses()) == 0 {
		return false
	}
	return !slices.ContainsFunc(m.sequencer.Servers(), func(s Server) bool { return s.Name == m.o.Self.Member.Server })
}

// authority opens the export that lies with every box.
func (m *Member) authority(code string) (*pki.Authority, error) {
	sealed := m.order.RecoveryCode().Authority
	if len(sealed) == 0 {
		return nil, ErrNoCode
	}
	return pki.OpenExport(sealed, code)
}

// takeAuthority keeps the authority on this box, unless it lies here.
func (m *Member) takeAuthority(code string) error {
	_, err := pki.OpenAuthority(m.config.path(authorityDir), m.config.Key)
	if errors.Is(err, pki.ErrNone) {
		_, err = pki.ImportAuthority(m.config.path(authorityDir), m.config.Key, m.order.RecoveryCode().Authority, code)
	}
	return err
}

func (m *Member) decideRecovery(a *pki.Authority, p Plan, seat bool) (r recovery, err error) {
	signed, err := signAs(a, envelope.Control{Kind: envelope.ControlRecover, Generation: m.generation.number, At: m.now(),
		Recover: &envelope.Recover{Generation: p.Generation, Survivor: p.Survivor, Applied: p.Reached[0].Applied, Before: m.generation.control}})
	if err != nil {
		return r, err
	}
	if r.Control, err = envelope.Marshal(signed); err != nil || !seat {
		return r, err
	}
	county, _ := m.order.County()
	signed, err = signAs(a, envelope.Control{Kind: envelope.ControlSeat, Generation: p.Generation, At: m.now(),
		Seat: &envelope.Seating{
			Custodian: county.Organisation,
			Origin:    m.o.Self.Member.Origin(),
			Term:      m.order.Seat(county.Organisation).Term + 1,
		}})
	if err != nil {
		return r, err
	}
	r.Seat, err = controlCommand(signed)
	return r, err
}

// signAs signs a control in the county's name.
func signAs(a *pki.Authority, c envelope.Control) (*envelope.SignedControl, error) {
	c.Format, c.Cluster, c.Author = envelope.Format, a.Root().Cluster(), envelope.Sum(a.Root().PublicKey())
	rand.Read(c.Nonce[:])
	raw, err := envelope.EncodeControl(&c)
	if err != nil {
		return nil, err
	}
	return &envelope.SignedControl{Control: raw, Signature: a.SignControl(raw)}, nil
}

func controlCommand(c *envelope.SignedControl) ([]byte, error) {
	return envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandControl, Control: c})
}

// survive makes this box the one from which the county goes on. Its engine
// forgets all other voters at the next start, which follows when decided has returned.
func (m *Member) survive(r recovery, decided func()) error {
	theirs, begins, err := readRecovery(r.Control, m.root)
	switch {
	case err != nil:
		return err
	case begins == nil || begins.Survivor != m.o.Self.Member.Origin() || begins.Before != m.generation.control ||
		theirs.number != m.generation.number+1:
		return ErrRecovered
	case begins.Applied > m.applier.Place().Index.N:
		return order.ReasonMalformed
	case m.reached():
		return ErrAgrees
	case m.running() == nil: // A restored box has no engine files to recover from before its engine has started.
		return ErrCatchingUp
	}
	var signed envelope.SignedControl
	if err := envelope.Unmarshal(r.Control, &signed); err != nil {
		return err
	}
	command, err := controlCommand(&signed)
	if err != nil {
		return err
	}
	err = ErrRecovered
	m.turning.Do(func() {
		err = m.update(func(f *membership) {
			f.Recovery, f.Generation, f.Survives, f.Pending = r.Control, theirs.number, true, [][]byte{command}
			if len(r.Seat) > 0 {
				f.Pending = append(f.Pending, r.Seat)
			}
		})
		if err == nil {
			decided()
			m.config.Again(false)
		}
	})
	return err
}

// askToSurvive hands the authority's word to another box.
func (m *Member) askToSurvive(ctx context.Context, survivor envelope.Hash, r recovery) error {
	ctx, cancel := context.WithTimeout(ctx, surveyLimit)
	defer cancel()
	conn, err := m.o.Link.Open(ctx, survivor, serviceRecover)
	if err != nil {
		return err
	}
	defer conn.Close()
	deadline, _ := ctx.Deadline()
	if err := errors.Join(conn.SetDeadline(deadline), pki.Send(conn, r)); err != nil {
		return err
	}
	var taken bool
	if err := pki.Receive(conn, &taken, maxReply); err != nil {
		return unknown(err)
	}
	if !taken {
		return ErrRecovered
	}
	return nil
}

// recovered serves who brings the authority's word to this box. The signature
// counts, not the messenger.
func (m *Member) recovered(peer envelope.Hash, conn net.Conn) {
	var r recovery
	if err := errors.Join(conn.SetDeadline(time.Now().Add(surveyLimit)), pki.Receive(conn, &r, maxRecovery)); err != nil {
		return
	}
	answer := func(taken bool) {
		err := pki.Send(conn, taken)
		if err == nil {
			_, err = io.Copy(io.Discard, conn) // until the asker has it and hangs up: a new start ends the line
		}
		if err != nil {
			m.log.Debug("who recovers the county did not wait", "err", err)
		}
	}
	if err := m.survive(r, func() { answer(true) }); err != nil {
		m.log.Warn("a recovery was refused", "from", peer, "err", err)
		answer(false)
	}
}

const maxRecovery = 8 << 10

// PrintCode has the county keep what a new recovery code opens, and gives the
// sheets of it: nobody keeps them. The code before goes on to open what was sealed for
// it.
func (m *Member) PrintCode(ctx context.Context) ([]string, error) {
	sheets, err := m.newCode(ctx)
	if err == nil {
		err = m.CodeShown()
	}
	return sheets, err
}

func (m *Member) newCode(ctx context.Context) ([]string, error) {
	if err := m.mayCertify(); err != nil {
		return nil, err
	}
	sheets, sealed, err := m.desk.Authority.Export()
	if err != nil {
		return nil, err
	}
	key, err := pki.CodeKey(strings.Join(sheets[:2], "\n"))
	if err != nil {
		return nil, err
	}
	command, err := m.Control(envelope.Control{Kind: envelope.ControlCode, At: m.now(), Code: &envelope.RecoveryCode{
		Version: m.order.RecoveryCode().Version + 1, Public: append([]byte{envelope.X25519Sealed}, key.PublicKey().Bytes()...),
		Authority: sealed}})
	if err != nil {
		return nil, err
	}
	_, err = m.Agree(ctx, command)
	return sheets, err
}

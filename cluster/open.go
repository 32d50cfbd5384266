package cluster

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/blobs"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Open starts a box as the member that it is; ErrAlone when it is in no
// county, or founding one was cut off: Found goes on with that.
func Open(c Config) (*Member, error) {
	return open(c, func(m *Member) error {
		if _, founded := m.order.County(); m.file.Founder && !founded {
			return ErrAlone
		}
		return nil
	})
}

// open starts a member that check lets through before anything of it runs.
func open(c Config, check func(*Member) error) (*Member, error) {
	file, err := c.load()
	if err != nil {
		return nil, err
	}
	credential, err := pki.OpenCredential(c.path(credentialFile), c.Signer)
	if errors.Is(err, pki.ErrNone) {
		return nil, ErrAlone // it has not come in to the end
	}
	if err != nil {
		return nil, err
	}
	root := credential.Root()
	begun, _, err := readRecovery(file.Recovery, root)
	if err != nil {
		return nil, err
	}
	m, err := newMember(
		Options{
			Self:           c.self(file),
			Cluster:        [16]byte(file.Cluster),
			History:        c.History,
			Machine:        c.Machine,
			Journal:        c.Journal,
			Log:            c.Log,
			Reborn:         c.Reborn,
			ReissueEarlier: c.ReissueEarlier,
			SayAgain:       c.SayAgain,
			Repeats:        c.Repeats,
		},
	)
	if err != nil {
		return nil, err
	}
	m.config, m.file, m.kept, m.pending, m.lost, m.clock, m.disk, m.root, m.generation = &c, file, file, file.Pending, file.Lost,
		c.Clock, c.Disk, root, begun
	m.reminder.server = file.Server
	m.loadHeard()
	lacks := file.Parted
	if !lacks {
		lacks, err = m.replay(m.ctx) // after a crash that is all
		err = unread(err)
	}
	if err == nil {
		err = check(m)
	}
	if err == nil {
		m.courier, err = newCourier(m, c.path(relayDir))
	}
	if err == nil {
		err = m.connect(&c, credential)
	}
	if err != nil {
		return nil, errors.Join(err, m.history.Close())
	}
	if lacks || m.bound() {
		m.rising.Go(func() { m.rise(&c, lacks) })
		return m, nil
	}
	if err := m.drive(&c); err != nil {
		return nil, errors.Join(err, m.link.Close(), m.history.Close())
	}
	m.begin()
	return m, nil
}

// rise makes up a store that was lost and hears what others know of this box,
// while its people work on, and goes on as a member then.
func (m *Member) rise(c *Config, lacks bool) {
	var err error
	if m.file.Parted {
		err = m.compare(m.ctx)
	}
	for lacks && err == nil && m.ctx.Err() == nil {
		lacks, err = m.replay(m.ctx)
	}
	err = unread(err)
	if err == nil && m.bound() {
		m.hearOut(m.ctx)
	}
	if err == nil && m.ctx.Err() == nil {
		err = m.drive(c)
	}
	switch {
	case m.ctx.Err() != nil && m.engine != nil:
		_ = m.engine.Close() // it has done nothing yet
	case m.ctx.Err() != nil:
	case err != nil:
		m.failed(c, err)
	default:
		m.begin()
	}
}

// unread passes over what a later release alone can apply: the member goes on
// without applying, its people work, and others get what they say.
func unread(err error) error {
	if errors.Is(err, envelope.ErrNewer) {
		return nil
	}
	return err
}

// CertificateEnds returns when the member's own certificate expires. It is renewed while the county can be reached.
func (m *Member) CertificateEnds() time.Time {
	if m.credential == nil {
		return time.Time{}
	}
	return m.credential.Own().Expires
}

// connect opens the lines to other boxes, and at the county the desk where
// certificates are given.
func (m *Member) connect(c *Config, credential *pki.Credential) (err error) {
	m.credential = credential
	o := link.Options{Credential: credential, Clock: c.Clock, Admit: m.admits, Targets: m.targets, Hello: m.hello,
		Met: func(peer envelope.Hash, h link.Hello) { m.met(peer, h); m.courier.met(peer); c.Attachments.Met() }, Log: m.log,
		Twice:   m.tellTwice,
		Forward: m.file.Listen != "", Dial: c.Dial}
	if o.Desk, err = m.openDesk(c, credential.Root()); err != nil {
		return err
	}
	if m.file.Listen != "" {
		if o.Listener, err = c.listen(m.file.Listen); err != nil {
			return err
		}
	}
	m.desk = o.Desk
	m.link, err = link.New(o)
	m.o.Link = m.link
	if err != nil {
		return err
	}
	exchange := blobs.Options{
		Holds: c.Attachments.Holds,
		Lend:  c.Attachments.Lend,
		Open: func(ctx context.Context, box envelope.Hash) (net.Conn, error) {
			return m.link.Open(ctx, box, blobs.Service)
		},
	}
	if k, ok := c.Attachments.(Steward); ok {
		exchange.Keep = k.Keep
	}
	if l, ok := c.Attachments.(readingLender); ok {
		exchange.LendReading = l.LendReading
	}
	m.blobs = blobs.New(exchange)
	m.link.Handle(blobs.Service, m.blobs.Serve)
	return nil
}

func (m *Member) openDesk(c *Config, root *pki.Root) (*pki.Desk, error) {
	authority, err := pki.OpenAuthority(c.path(authorityDir), c.Key)
	if errors.Is(err, pki.ErrNone) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	invitations, err := pki.OpenInvitations(c.path(invitationsFile), root)
	if err != nil {
		return nil, err
	}
	return &pki.Desk{Authority: authority, Invitations: invitations, Clock: c.Clock, Log: m.log, Welcome: m.welcome,
		Level: func() uint16 { county, _ := m.order.County(); return county.Level },
		Member: func(origin envelope.Hash) (string, error) {
			if err := m.admits(origin); err != nil {
				return "", err
			}
			member, _ := m.order.Member(origin)
			return member.Box.Organisation, nil
		}}, nil
}

func (m *Member) hello() link.Hello {
	county, _ := m.order.County()
	return link.Hello{
		Cluster:    [16]byte(m.file.Cluster),
		Generation: m.generation.number,
		Recovery:   m.file.Recovery,
		Build:      m.o.Self.Member.Build,
		Level:      county.Level,
		MaxLevel:   envelope.Level,
		Applied:    m.applier.Place().Index.N,
		Promises:   m.promises(),
	}
}

// drive starts the engine.
func (m *Member) drive(c *Config) (err error) {
	empty, err := envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandEmpty})
	if err != nil {
		return err
	}
	o := engine.Options{Dir: c.Dir, ServerID: engine.ServerID(m.file.Server),
		Machine: driven{context.Background(), m.applier}, Stream: streams{link.Raft[engine.Address](m.link), m},
		Fetch: m.fetch, Fatal: func(err error) { m.failed(c, err) }, Empty: empty, Logger: m.log, TrailingLogs: c.LogEntries,
		Full: m.nearlyFull, Await: m.await}
	if m.engine, err = m.startEngine(c, o); errors.Is(err, engine.ErrRejoin) {
		m.log.Warn(
			"the county's log on this box is lost, damaged or older than what others know of it; it is fetched again under a new name",
			"err",
			err,
		)
		if err := m.amend(renamed(newServer())); err != nil {
			return err
		}
		m.o.Self.Member.Server, o.ServerID = m.file.Server, engine.ServerID(m.file.Server)
		m.engine, err = m.startEngine(c, o)
	}
	return err
}

// orderRoom is the free space below which the county's log takes nothing more:
// what it has must still go into history and store. People's own work stops
// before that.
const orderRoom = 128 << 20

func (m *Member) nearlyFull() bool {
	if m.disk == nil {
		return false
	}
	free, _, err := m.disk()
	return err == nil && free < orderRoom
}

// renamed has a box come in again under a new name in the engine. It founds
// nothing then: others may have more of the county.
func renamed(server string) func(*membership) {
	return func(f *membership) { f.Server, f.Started, f.Founder = server, false, false }
}

// startEngine opens the engine's files, or makes them: under a name that
// has voted never twice.
func (m *Member) startEngine(c *Config, o engine.Options) (*engine.Engine, error) {
	o.New, o.Promised = !m.file.Started, m.reminder.of(m.file.Server)
	if o.New { // a start that a crash cut off promised nothing
		if err := engine.Wipe(c.Dir); err != nil {
			return nil, err
		}
	}
	if o.New && m.file.Founder && m.applier.Place().Index.N == 0 {
		if err := engine.Found(o); err != nil {
			return nil, err
		}
		o.New = false
	}
	if m.file.Survives {
		if _, err := engine.Recover(o); err != nil {
			return nil, err
		}
		if err := m.amend(func(f *membership) { f.Survives = false }); err != nil {
			return nil, err
		}
	}
	e, err := engine.Open(o)
	if err != nil || m.file.Started {
		return e, err
	}
	if err := m.amend(func(f *membership) { f.Started = true }); err != nil {
		return nil, errors.Join(err, e.Close())
	}
	return e, nil
}

// failed is told when the engine stopped. Where the box cannot go on
// applying it works on alone; everything else ends the process.
func (m *Member) failed(c *Config, err error) {
	if m.applier.Err() != nil && (errors.Is(err, envelope.ErrNewer) || errors.Is(err, ErrDiverged)) {
		m.log.Error("the county's order is not applied any more; the box works on alone", "err", err)
		if errors.Is(err, ErrDiverged) {
			m.repair()
		}
		return
	}
	c.Fatal(err)
}

// Close ends the member.
func (m *Member) Close() error {
	m.stop()
	m.rising.Wait()
	var err error
	if e := m.running(); e != nil {
		err = e.Close()
	}
	err = errors.Join(err, m.link.Close())
	m.work.Wait()
	return errors.Join(err, m.applier.settle(context.Background()), m.history.Close())
}

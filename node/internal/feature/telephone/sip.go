package telephone

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/integration"
)

const (
	longestRing   = time.Minute
	registeredFor = 300 * time.Second
)

// The library would log whole messages, with the numbers of callers.
var unlogged = sync.OnceFunc(func() { sip.SetDefaultLogger(slog.New(slog.DiscardHandler)) })

// extension listens for one system.
type extension struct {
	settings string
	stop     context.CancelFunc
	ended    chan struct{}
}

func settingsOf(s *integration.System) string {
	return fmt.Sprint(s.SIPListen, s.SIPAccount, s.SIPPassword)
}

// connect has an extension for each system that wants one, and begins again what failed.
func (b *Telephone) connect(ctx context.Context) error {
	systems, err := b.integrations.Working(func(s *integration.System) bool { return s.SIPListen != "" && s.Can(integration.Calls) })
	if err != nil {
		return err
	}
	wanted := map[string]bool{}
	for _, s := range systems {
		wanted[s.ID.String()+settingsOf(s)] = true
	}
	for id, e := range b.extensions {
		if !wanted[id.String()+e.settings] {
			e.stop()
			<-e.ended
		}
		select {
		case <-e.ended:
			delete(b.extensions, id)
		default:
		}
	}
	for _, s := range systems {
		if b.extensions[s.ID] == nil {
			b.extensions[s.ID] = b.begin(ctx, s)
		}
	}
	return nil
}

func (b *Telephone) begin(ctx context.Context, s *integration.System) *extension {
	ctx, stop := context.WithCancel(ctx)
	e := &extension{settingsOf(s), stop, make(chan struct{})}
	b.app.Node.Go(func() {
		defer close(e.ended)
		defer stop()
		var why domain.Text
		if err := b.listen(ctx, s); err != nil && ctx.Err() == nil {
			why = health.Say("SIP 分机不通（%v）", "The SIP extension is down (%v).", err)
		}
		b.integrations.Trouble(s, "sip", why)
	})
	return e
}

func (b *Telephone) listen(ctx context.Context, s *integration.System) (err error) {
	unlogged()
	socket, err := net.ListenPacket("udp", s.SIPListen)
	if err != nil {
		return err
	}
	defer socket.Close()
	agent, err := sipgo.NewUA(sipgo.WithUserAgent("Fengqiao"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, agent.Close()) }()
	server, err := sipgo.NewServer(agent)
	if err != nil {
		return err
	}
	server.OnInvite(func(r *sip.Request, tx sip.ServerTransaction) { b.invited(ctx, s, r, tx) })
	server.OnAck(func(*sip.Request, sip.ServerTransaction) {})
	server.OnOptions(func(r *sip.Request, tx sip.ServerTransaction) { b.respond(r, tx, sip.StatusOK, "OK") }) // exchanges ask whether it lives
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	go func() { fail(server.ServeUDP(socket)) }()
	b.integrations.Trouble(s, "sip", domain.Text{})
	if s.SIPAccount != "" {
		return stayRegistered(ctx, agent, s)
	}
	<-ctx.Done()
	return context.Cause(ctx)
}

// invited rings along with the telephones until somebody lifts one.
func (b *Telephone) invited(ctx context.Context, was *integration.System, r *sip.Request, tx sip.ServerTransaction) {
	address, _, _ := net.SplitHostPort(r.Source())
	s, err := b.integrations.System(was.ID)
	if err == nil {
		err = b.integrations.Allows(s, address, integration.Calls)
	}
	if b.integrations.Used(s, address, integration.Calls, err); err != nil || r.From() == nil {
		b.respond(r, tx, sip.StatusForbidden, "Forbidden")
		return
	}
	b.ring(s, r.From().Address.User)
	b.respond(r, tx, sip.StatusRinging, "Ringing")
	ctx, lifted := context.WithCancel(ctx)
	defer lifted()
	if !tx.OnCancel(func(*sip.Request) { lifted() }) {
		return
	}
	select {
	case <-tx.Done():
	case <-ctx.Done():
	case <-time.After(longestRing):
		b.respond(r, tx, sip.StatusTemporarilyUnavailable, "Temporarily Unavailable")
	}
}

func (b *Telephone) respond(r *sip.Request, tx sip.ServerTransaction, status int, reason string) {
	if err := tx.Respond(sip.NewResponseFromRequest(r, status, reason, nil)); err != nil {
		b.app.Log.Debug("the exchange was not answered", "status", status)
	}
}

func stayRegistered(ctx context.Context, agent *sipgo.UserAgent, s *integration.System) error {
	at, err := netip.ParseAddrPort(s.SIPListen)
	if err != nil {
		return err
	}
	client, err := sipgo.NewClient(agent, sipgo.WithClientHostname(at.Addr().String()), sipgo.WithClientNAT())
	if err != nil {
		return err
	}
	for {
		granted, err := register(ctx, client, s)
		if err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(max(granted/2, 5*time.Second)):
		}
	}
}

// register gives for how long the exchange knows the extension.
func register(ctx context.Context, client *sipgo.Client, s *integration.System) (time.Duration, error) {
	user, exchange, _ := strings.Cut(s.SIPAccount, "@")
	var account, registrar, contact sip.Uri
	if err := errors.Join(sip.ParseUri("sip:"+s.SIPAccount, &account), sip.ParseUri("sip:"+exchange, &registrar),
		sip.ParseUri("sip:"+user+"@"+s.SIPListen, &contact)); err != nil {
		return 0, err
	}
	r := sip.NewRequest(sip.REGISTER, registrar)
	from := &sip.FromHeader{Address: account, Params: sip.NewParams()}
	from.Params.Add("tag", sip.GenerateTagN(16))
	for _, h := range []sip.Header{from, &sip.ToHeader{Address: account}, &sip.ContactHeader{Address: contact},
		new(sip.ExpiresHeader(registeredFor.Seconds()))} {
		r.AppendHeader(h)
	}
	answer, err := client.Do(ctx, r)
	if err == nil && (answer.StatusCode == sip.StatusUnauthorized || answer.StatusCode == sip.StatusProxyAuthRequired) {
		answer, err = client.DoDigestAuth(ctx, r, answer, sipgo.DigestAuth{Username: user, Password: s.SIPPassword})
	}
	if err != nil {
		return 0, err
	}
	if !answer.IsSuccess() {
		return 0, fmt.Errorf("SIP %d", answer.StatusCode)
	}
	return grantedBy(answer), nil
}

func grantedBy(answer *sip.Response) time.Duration {
	var said string
	if h := answer.GetHeader("Expires"); h != nil {
		said = h.Value()
	}
	if c := answer.Contact(); c != nil {
		said = c.Params.GetOr("expires", said)
	}
	if seconds, err := strconv.Atoi(said); err == nil {
		return min(time.Duration(seconds)*time.Second, registeredFor)
	}
	return registeredFor
}

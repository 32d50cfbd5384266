package integration

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// After a restore or a seat move, a box may not know what has been sent or ended meanwhile. The send gate therefore
// holds back sends about older work until the box has caught up with its county, or a person at the desk resumes them.
// Work that the box has written since is never held.

const (
	gateEvery    = 2 * time.Second
	catchUpLimit = 10 * time.Second
)

// SendHold tells a sender what it must hold back. The zero value holds nothing.
type SendHold struct{ after envelope.OpID }

// Active reports whether anything may be held.
func (h SendHold) Active() bool { return !h.after.IsZero() }

// Holds reports whether a send must wait, given the operation that caused it.
func (h SendHold) Holds(cause envelope.OpID) bool {
	return h.Active() && (cause.Origin != h.after.Origin || cause.Compare(h.after) <= 0)
}

// seatState is what the gate stores for one tenant.
type seatState struct {
	// The gate closes when the box's incarnation or the seat's term differs from these.
	Incarnation uint32 `json:"incarnation"`
	Term        uint64 `json:"term"`
	HeldAfter   string `json:"held_after,omitempty"` // while it is closed, the box's last operation that counts as older
}

// Sender is a feature that sends on its own.
type Sender struct {
	Held func(tenant string, h SendHold) ([]domain.Text, error) // what it holds back, such as "2 call-outs"
	Wake func()                                                 // called when the gate opens
}

type gate struct {
	senders []Sender // set before the box opens
	shown   string   // what the desks were last told; used by the job alone

	mu    sync.Mutex
	seats map[string]seatState // nil until it is loaded; replaced, never modified
}

// AddSender registers a sender before the box opens.
func (b *Service) AddSender(s Sender) { b.gate.senders = append(b.gate.senders, s) }

func (b *Service) registerGate(reg *app.Registry) {
	reg.Job(jobs.Job{Name: "sends.gate", Every: gateEvery, Run: b.watchGate})
	reg.Health(b.gateCheck)
	HeldBanner.Provide(reg, b.heldForDesk)
	reg.Routes(route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/sends/resume", ID: "resumeSends",
		Repeat: route.Harmless, Summary: "Send what has been held back since a restore or a seat move"}, b.resume))
}

// SendHold returns what must not be sent for a tenant whose seat the box holds. Call it before reading what to send.
func (b *Service) SendHold(tenant string) (SendHold, error) {
	seats, err := b.gateStates()
	return holdOf(seats[tenant]), err
}

func holdOf(s seatState) SendHold {
	after, _ := domain.ParseOpText(s.HeldAfter) // It is empty while the gate is open.
	return SendHold{after}
}

func (b *Service) gateStates() (map[string]seatState, error) {
	b.gate.mu.Lock()
	defer b.gate.mu.Unlock()
	err := b.updateGate()
	return b.gate.seats, err
}

// updateGate closes the gate for each seat that is new to this incarnation of the box. The caller holds the lock.
func (b *Service) updateGate() error {
	stored := b.app.Node.Setting(ledger.ExtraSendGate)
	if b.gate.seats == nil && stored != "" {
		if err := json.Unmarshal([]byte(stored), &b.gate.seats); err != nil {
			return err
		}
	}
	p, seats := b.app.Node.Policy(), map[string]seatState{}
	incarnation, last := b.app.Node.LastWrite()
	// An upgrade from a release without the gate holds nothing, and neither does a newly founded box.
	trusted := b.gate.seats == nil || incarnation == 1 && !b.app.Node.InCounty()
	if !slices.ContainsFunc(slices.Collect(maps.Values(b.gate.seats)), func(s seatState) bool { return s.Incarnation == incarnation }) {
		last = 0 // Everything that a new incarnation has written is new work.
	}
	for _, tenant := range p.SeatsOf(b.app.Node.Origin(), b.app.Node.Organisation()) {
		was := b.gate.seats[tenant]
		now := seatState{Incarnation: incarnation, Term: p.Seat(tenant).Term, HeldAfter: was.HeldAfter}
		if now != was && now.HeldAfter == "" && !trusted {
			now.HeldAfter = domain.OpText(envelope.OpID{Origin: b.app.Node.Origin(), Incarnation: incarnation, Seq: last})
		}
		if tenant != "" {
			seats[tenant] = now
		}
	}
	for tenant, was := range b.gate.seats {
		if _, sits := seats[tenant]; !sits { // No seat has term 0 in a county, so the gate closes if this one returns.
			seats[tenant] = seatState{Incarnation: was.Incarnation}
		}
	}
	return b.storeGate(seats)
}

// storeGate applies the new state even if it cannot be stored, since a restart derives a closed gate again.
func (b *Service) storeGate(seats map[string]seatState) error {
	if b.gate.seats != nil && maps.Equal(seats, b.gate.seats) {
		return nil
	}
	b.gate.seats = seats
	raw, err := json.Marshal(seats)
	if err != nil {
		return err
	}
	return b.app.Node.SaveSettings(map[string]string{ledger.ExtraSendGate: string(raw)})
}

// openGate opens the gate for those of the given seats whose state is still the same.
func (b *Service) openGate(seen map[string]seatState) error {
	b.gate.mu.Lock()
	defer b.gate.mu.Unlock()
	if err := b.updateGate(); err != nil {
		return err
	}
	seats := maps.Clone(b.gate.seats)
	for tenant, s := range seen {
		if seats[tenant] == s {
			s.HeldAfter = ""
			seats[tenant] = s
		}
	}
	err := b.storeGate(seats)
	for _, s := range b.gate.senders {
		s.Wake()
	}
	return err
}

// closedGates returns the seats for which the gate is closed.
func (b *Service) closedGates() (map[string]seatState, error) {
	seats, err := b.gateStates()
	closed := maps.Clone(seats)
	maps.DeleteFunc(closed, func(_ string, s seatState) bool { return s.HeldAfter == "" })
	return closed, err
}

// watchGate opens the gate once the box has caught up, and has the desks reload when what is held has changed.
func (b *Service) watchGate(ctx context.Context) error {
	closed, err := b.closedGates()
	if err == nil && len(closed) > 0 && b.caughtUp(ctx) {
		err = b.openGate(closed)
	}
	held, failed := b.heldEverywhere()
	if err = errors.Join(err, failed); err == nil && held.ZH != b.gate.shown {
		b.gate.shown = held.ZH
		b.app.Node.Publish([]ledger.Event{{Kind: records.KindCounty}})
	}
	return err
}

// caughtUp reports whether the box has everything that its county agreed on. Being cut off is not a failure of the job.
func (b *Service) caughtUp(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, catchUpLimit)
	defer cancel()
	caughtUp, err := b.app.Node.CatchUp(ctx)
	if err != nil {
		b.app.Log.Debug("sends stay held, the box has not caught up with its county", "err", err)
	}
	return caughtUp
}

// held lists what the senders hold back for a tenant. The text is empty if they hold nothing.
func (b *Service) held(tenant string, h SendHold) (list domain.Text, err error) {
	var zh, en []string
	for _, s := range b.gate.senders {
		parts, failed := s.Held(tenant, h)
		for _, part := range parts {
			zh, en = append(zh, part.ZH), append(en, part.EN)
		}
		err = errors.Join(err, failed)
	}
	return domain.Text{ZH: strings.Join(zh, "、"), EN: strings.Join(en, "; ")}, err
}

func (b *Service) heldEverywhere() (all domain.Text, err error) {
	closed, err := b.closedGates()
	for _, tenant := range slices.Sorted(maps.Keys(closed)) {
		list, failed := b.held(tenant, holdOf(closed[tenant]))
		if err = errors.Join(err, failed); list.ZH != "" {
			name := b.app.Node.Policy().Name(tenant)
			all.ZH, all.EN = all.ZH+name+"："+list.ZH+"。", all.EN+name+": "+list.EN+". "
		}
	}
	return all, err
}

func (b *Service) gateCheck() []health.Check {
	held, err := b.heldEverywhere()
	switch {
	case err != nil:
		return []health.Check{{Name: "held_sends", Text: health.Say("读不出暂停发送的内容：%v", "What is held cannot be read: %v", err)}}
	case held.ZH == "":
		return nil
	}
	return []health.Check{{Name: "held_sends", Text: domain.Text{
		ZH: "恢复备份或换机后暂停发送。" + held.ZH + b.untilCounty().ZH + "值班员或领导可以按页面上方的“继续发送”。",
		EN: "Held since a restore or a change of box. " + held.EN + b.untilCounty().EN +
			"A duty officer or leader can press Resume sending at the top of the page.",
	}}}
}

func (b *Service) untilCounty() domain.Text {
	if !b.app.Node.InCounty() {
		return domain.Text{}
	}
	return domain.Text{ZH: "与县里同步后会自动继续。", EN: "Sending resumes by itself once the box has caught up with the county. "}
}

// HeldBanner returns the banner that tells a desk which sends are held back, or "".
var HeldBanner = app.Slot[func(policy.Caller) (string, error)]{Name: "the banner of held sends"}

// heldForDesk returns the banner for somebody who runs a desk, or "" if nothing is held there.
func (b *Service) heldForDesk(c policy.Caller) (string, error) {
	if !slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(route.Desk.Who, g.Role) }) {
		return "", nil
	}
	tenant := b.app.Node.Policy().TenantOfCaller(c)
	h, err := b.SendHold(tenant)
	if err != nil || !h.Active() {
		return "", err
	}
	list, err := b.held(tenant, h)
	if err != nil || list.ZH == "" {
		return "", err
	}
	unconfirmed, err := b.Working(func(s *System) bool { return s.Tenant == tenant && s.Sends != "" && s.unconfirmed })
	rest := domain.Text{ZH: "新的事项照常发送。", EN: "New work is sent as usual."}
	if len(unconfirmed) > 0 {
		rest = domain.Text{ZH: "新的短信和电话照常发出；送往外部系统的，还要等系统管理员确认密钥。",
			EN: "New messages and calls go out as usual. Other systems also wait until the system administrator has confirmed their keys."}
	}
	return domain.Text{
		ZH: "恢复备份或换机后，以前的内容暂停发送：" + list.ZH + "。它们可能已经发过或已经结束，请核对后再继续。" + b.untilCounty().ZH + rest.ZH,
		EN: "Older work is held since a restore or a change of box: " + list.EN + ". It may have been sent or have ended already, " +
			"so check before you resume. " + b.untilCounty().EN + rest.EN,
	}.In(c.Lang), err
}

func (b *Service) resume(c *route.Call, _ route.None) (route.None, error) {
	tenant := b.app.Node.Policy().TenantOfCaller(c.Caller)
	closed, err := b.closedGates()
	state, isClosed := closed[tenant]
	if err != nil || !isClosed {
		return route.None{}, err
	}
	if err := b.app.Audit.AuditCaller(c.Caller,
		audit.Entry{Action: "resume_sends", Object: tenant, Result: "ok", Address: c.Address()}); err != nil {
		return route.None{}, err
	}
	return route.None{}, b.openGate(map[string]seatState{tenant: state})
}

package rollout

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

const planFile = "plan.json"

// plan is what the county's administrator chose for the staged file. It lives on the county's box alone.
type plan struct {
	ID string `json:"id"` // "" if there is none
	api.UpgradePlan
}

// visit is what the county's box knows of another box under the present plan.
type visit struct {
	report
	at    time.Time
	going bool
}

const (
	askOften  = 3 * time.Second
	askSeldom = time.Minute
	askDone   = time.Hour
	// freshWord is how old the first box's word may be when another is told to install.
	freshWord = 10 * time.Second
)

func (m Member) id() string { return fmt.Sprintf("%x", m.Origin[:]) }

// Plan begins to send the staged file to the county's boxes. A new plan gives boxes that did not take it another try.
func (a *Agent) Plan(in api.UpgradePlan) (version string, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	members := a.o.Box.Members()
	switch {
	case len(members) == 0:
		return "", upgrade.Refuse("只有县里的机器能安排全县升级。", "Only the county's box plans an upgrade of the county.")
	case !slices.ContainsFunc(members, func(m Member) bool { return m.id() == in.First }):
		return "", upgrade.Refuse("请选择先升级哪一台。", "Choose which box goes first.")
	}
	m, _, err := a.staged()
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(m.Programs, func(p upgrade.Program) bool { return !a.has(p) }) {
		return "", errNoFile
	}
	return m.Version, worded(a.setPlan(plan{rand.Text(), in}))
}

// EndPlan tells no further box to install. One that has begun goes on.
func (a *Agent) EndPlan() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return worded(a.setPlan(plan{}))
}

func (a *Agent) setPlan(p plan) error {
	if p.ID == a.plan.ID {
		return nil
	}
	if err := a.save(planFile, p); err != nil {
		return err
	}
	a.plan, a.heard = p, map[envelope.Hash]*visit{}
	return nil
}

// first is what is known of the box that goes first; nil if it has left the county.
func (a *Agent) first(members []Member) (Member, *visit) {
	for _, m := range members {
		if m.id() == a.plan.First {
			return m, a.visitOf(m)
		}
	}
	return Member{}, nil
}

func (a *Agent) visitOf(m Member) *visit {
	if a.heard[m.Origin] == nil {
		a.heard[m.Origin] = &visit{report: report{Stage: unknown}}
	}
	return a.heard[m.Origin]
}

// hourHasCome is true for one hour of each day, so a box that was cut off then waits for the next.
func (p plan) hourHasCome() bool {
	return p.Hour == nil || time.Now().In(records.Local).Hour() == *p.Hour
}

// lead starts a visit to every box for which one is due. Without a plan nothing is sent.
func (a *Agent) lead(ctx context.Context, visits *sync.WaitGroup) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.plan.ID == "" {
		return
	}
	members := a.o.Box.Members()
	_, first := a.first(members)
	othersWait := a.plan.hourHasCome() && slices.ContainsFunc(members, func(m Member) bool { return a.visitOf(m).Stage == ready })
	othersMay := othersWait && first != nil && first.Stage == done && time.Since(first.at) < freshWord
	for _, m := range members {
		v := a.visitOf(m)
		install, pause := v.Stage == ready && (v == first || othersMay), askSeldom
		switch {
		case install:
			pause = 0
		case v.Stage == receiving, v.Stage == installing, v.Stage == away, v == first && v.Stage == done && othersWait:
			pause = askOften
		case v.Stage == done && v != first && v.Running == m.Build:
			pause = askDone
		}
		if !v.going && time.Since(v.at) >= pause {
			v.going = true
			o := offer{Plan: a.plan.ID, Install: install}
			visits.Go(func() {
				if a.o.Jobs.Guard("upgrade.agent", func() error { a.visit(ctx, m, v, o); return nil }) != nil {
					a.noteReport(ctx, m, v, o, report{Stage: away}) // The box is visited again.
				}
			})
		}
	}
}

// visit makes an offer, and sends pieces for as long as the box wants them and the plan stands.
func (a *Agent) visit(ctx context.Context, to Member, v *visit, o offer) {
	m, signed, err := a.staged()
	o.Manifest = signed
	for piece, more := []byte(nil), true; more; o.Install = false {
		var r report
		if err == nil {
			r = a.ask(ctx, to, o, piece)
		}
		if r.Stage == receiving {
			o.Offset = r.Have
			piece, err = a.piece(m, r)
		}
		if err != nil {
			why := explain(err)
			r = report{Stage: stopped, Message: health.Say("县里的机器：%[1]s", "On the county's box: %[2]s", why.ZH, why.EN)}
		}
		more = a.noteReport(ctx, to, v, o, r)
	}
}

// noteReport keeps a box's answer, and reports whether the visit goes on.
func (a *Agent) noteReport(ctx context.Context, to Member, v *visit, o offer, r report) (more bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if r.Stage == byHand && v.Running != "" && upgrade.Compare(to.Build, v.Running) >= 0 { // it is only starting
		r.Stage = away
	}
	if r.Stage == away { // what it said last still tells people something
		r.Running, r.Message = v.Running, v.Message
	}
	more = r.Stage == receiving && a.plan.ID == o.Plan && ctx.Err() == nil
	v.report, v.at, v.going = r, time.Now(), more
	return more
}

func (a *Agent) piece(m upgrade.Manifest, r report) ([]byte, error) {
	i := slices.IndexFunc(m.Programs, func(p upgrade.Program) bool { return p.SHA256 == r.Want })
	if i < 0 || r.Have < 0 || r.Have >= m.Programs[i].Size {
		return nil, errNoFile
	}
	f, err := os.Open(a.path(m.Programs[i]))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	piece := make([]byte, min(pieceSize, m.Programs[i].Size-r.Have))
	_, err = io.ReadFull(io.NewSectionReader(f, r.Have, pieceSize), piece)
	return piece, err
}

func (a *Agent) ask(ctx context.Context, to Member, o offer, piece []byte) report {
	if to.Self {
		return a.answer(o, piece)
	}
	r, err := a.exchange(ctx, to, o, piece)
	switch {
	case errors.Is(err, errors.ErrUnsupported):
		return report{Stage: byHand}
	case err != nil:
		a.o.Log.Debug("a box does not answer an offer of an upgrade", "box", to.Origin, "err", err)
		return report{Stage: away}
	case !slices.Contains([]string{receiving, ready, installing, done, stopped}, r.Stage): // a word of a later release
		r.Stage = unknown
	}
	return r
}

func (a *Agent) exchange(ctx context.Context, to Member, o offer, piece []byte) (r report, err error) {
	ctx, cancel := context.WithTimeout(ctx, exchangeLimit)
	defer cancel()
	err = a.o.Box.Call(ctx, to.Origin, func(conn net.Conn) error {
		// A refusal of the stream comes with the first read, whatever became of the writes.
		return errors.Join(sendJSON(conn, o), send(conn, piece), receiveJSON(conn, &r))
	})
	return r, err
}

func (a *Agent) describeCounty(out *api.Upgrade, lang string) {
	members := a.o.Box.Members()
	left := 0
	for _, m := range members {
		v := a.visitOf(m)
		box := api.UpgradeBox{Origin: m.id(), Name: m.Name, Self: m.Self, Running: cmp.Or(v.Running, m.Build), Stage: v.Stage,
			Message: v.Message.In(lang)}
		if v.Size > 0 {
			box.Percent = int(v.Have * 100 / v.Size)
		}
		if v.Stage != done {
			left++
		}
		out.Boxes = append(out.Boxes, box)
	}
	if a.plan.ID == "" || len(members) == 0 {
		return
	}
	chosen := a.plan.UpgradePlan
	out.Plan = &chosen
	var text domain.Text
	switch m, first := a.first(members); {
	case left == 0:
		text = health.Say("全县的机器都已升级。", "Every box of the county is upgraded.")
	case first == nil:
		out.Halted, text = true, health.Say("先升级的那一台已不在县级联网中，请另选一台。", "The box that was to go first has left the county. Choose another.")
	case first.Stage == stopped || first.Stage == byHand:
		out.Halted = true
		text = health.Say("%s 没有升级成功，其余机器不再升级。", "%s did not take the upgrade, so no other box is upgraded.", m.Name)
	case first.Stage != done:
		text = health.Say("先升级 %s；确认它运行正常后，其余机器才升级。", "%s goes first. The others wait until it is known to be healthy.", m.Name)
	case a.plan.hourHasCome():
		text = health.Say("%s 运行正常，其余机器接着升级，还差 %d 台。", "%s is healthy, and the others follow. Boxes left: %d.", m.Name, left)
	default:
		text = health.Say("%s 运行正常，其余机器在 %d 点升级，还差 %d 台。", "%s is healthy. The others follow at %d:00. Boxes left: %d.",
			m.Name, *a.plan.Hour, left)
	}
	out.Progress = text.In(lang)
}

package callout

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/incident"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/muster"
)

const (
	atOnce = 8 // messages on their way
	// stale is how long after the last try a message still helps: a box that was off wakes nobody for last night.
	stale = time.Hour
)

// reach sends what is due. A message that left just before the box was killed is sent once
// more, under the same id: better twice than not at all.
func (b *Callouts) reach(ctx context.Context) (failed error) {
	for _, tenant := range b.seats() {
		hold, unread := b.integrations.SendHold(tenant) // If the gate opens during this run, what was read before must still be held.
		running, err := incident.Of(b.app).CallOuts(tenant)
		if err = errors.Join(err, unread); err != nil || len(running) == 0 {
			failed = errors.Join(failed, err)
			continue
		}
		g, err := b.gateway(tenant)
		for _, r := range running {
			err = errors.Join(err, b.reachAll(ctx, g, r, hold))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (b *Callouts) reachAll(ctx context.Context, g Gateway, r *domain.Record, hold integration.SendHold) error {
	people, now := unheld(r, hold).People, b.integrations.Now().UnixMilli()
	failed, places := make([]error, len(people)), make(chan struct{}, atOnce)
	var all sync.WaitGroup
	for i, p := range people {
		m := Message{Way: p.Way(now, g.ways())}
		if m.Way == "" || now-p.Tries[len(p.Tries)-1].At > stale.Milliseconds() {
			continue
		}
		var who Callable
		if who, failed[i] = b.contact(g, p.ID); who.Phone == "" {
			continue
		}
		m.To = who.Phone
		m.ID, m.Text = fmt.Sprintf("%s.%s.%s", r.ID, p.ID, m.Way), b.text(g, r, p.ID)
		places <- struct{}{}
		all.Go(func() {
			defer func() { <-places }()
			lost := b.send(ctx, g, m) != nil
			_, failed[i] = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, muster.StepCall, "", call(p.ID, m.Way, lost))
		})
	}
	all.Wait()
	return errors.Join(failed...)
}

// send keeps what went wrong for the box's state.
func (b *Callouts) send(ctx context.Context, g Gateway, m Message) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	m.To = strings.Map(digit, m.To)
	err := g.carrier(m.Way).Send(ctx, m)
	if b.trouble.Store(nil); err != nil {
		why := err.Error()
		b.trouble.Store(&why)
	}
	return err
}

// text has codes and names of offices alone, since it passes through other people's machines.
func (b *Callouts) text(g Gateway, r *domain.Record, to string) string {
	v := b.app.Views.For(b.app.Commands.OwnCaller())
	def, _ := v.Policy.Definition(r.Definition)
	text := "【" + v.Policy.Name(r.Custodian) + "】"
	if r.Open["drill"] == true {
		text += "这是演练。"
	}
	text += "紧急召集：" + v.Policy.Name(r.Text(domain.FieldVillage)) + v.FieldLabel(def, "type", r.Text("type"))
	if user, _ := envelope.ParseRecordID(to); v.Policy.Accounts[user] != nil {
		text += "。请打开枫桥手机页应答"
	} else {
		text += "。请回电告知能否到场"
	}
	if g.Replies {
		text += "，或回复 1 马上到、2 已到、3 去不了"
	}
	if phone := v.Policy.Phone(r.Custodian); phone != "" {
		text += "。值班电话 " + phone
	}
	return text + "。"
}

func (b *Callouts) check() []health.Check {
	why := b.trouble.Load()
	if why == nil {
		return nil
	}
	return []health.Check{{Name: "gateway", Text: health.Say("上一条没有发出：%s", "the last message did not leave: %s", *why)}}
}

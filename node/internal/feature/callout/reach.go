package callout

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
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
	// Where the provider is slow, a number that it keeps refusing must not take the turn of those who had none.
	slices.SortStableFunc(people, func(x, y *muster.Person) int { return len(x.Tries) - len(y.Tries) })
	failed, places := make([]error, len(people)), make(chan struct{}, atOnce)
	var all sync.WaitGroup
	for i, p := range people {
		way := p.Way(now, g.ways())
		if way == "" || now-p.Tries[len(p.Tries)-1].At > stale.Milliseconds() {
			continue
		}
		var who Callable
		if who, failed[i] = b.contact(g, p.ID); who.Phone == "" {
			continue
		}
		places <- struct{}{}
		through, ready := b.pacer.take(g, way, b.integrations.Now())
		if !ready {
			<-places
			continue
		}
		user, _ := envelope.ParseRecordID(p.ID) // An entry of a register has no account.
		m := b.message(g, r, b.app.Node.Policy().Accounts[user] != nil)
		m.ID, m.Way, m.To = fmt.Sprintf("%s.%s.%s", r.ID, p.ID, way), way, who.Phone
		all.Go(func() {
			defer func() { <-places }()
			_, lost := b.send(ctx, through, m)
			_, failed[i] = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, muster.StepCall, "",
				call(p.ID, way, lost != nil))
		})
	}
	all.Wait()
	return errors.Join(failed...)
}

// send returns the provider's answer, and keeps what went wrong for the box's health.
func (b *Callouts) send(ctx context.Context, through carrier, m Message) (string, *notSent) {
	m.To, m.At = dialled(m.To), b.integrations.Now()
	answer, lost := through.send(ctx, m)
	if lost == nil {
		b.troubles.Delete(m.Way)
	} else {
		b.troubles.Store(m.Way, lost.text())
	}
	return answer, lost
}

var mobileWithCountry = regexp.MustCompile(`^(?:00)?86(1\d{10})$`)

// dialled is a number as providers take it: digits alone, and a mobile number without the country.
func dialled(phone string) string {
	return mobileWithCountry.ReplaceAllString(strings.Map(digit, phone), "$1")
}

func (b *Callouts) messageFrom(tenant string) Message {
	p := b.app.Node.Policy()
	return Message{Organisation: p.Name(tenant), DutyPhone: p.Phone(tenant)}
}

// message has codes and names of offices alone, since it passes through other people's machines.
func (b *Callouts) message(g Gateway, r *domain.Record, hasAccount bool) Message {
	v, m := b.app.Views.For(b.app.Commands.OwnCaller()), b.messageFrom(r.Custodian)
	def, _ := v.Policy.Definition(r.Definition)
	reason := v.FieldLabel(def, "type", r.Text("type"))
	m.Text, m.Village, m.Reason = "【"+m.Organisation+"】", v.Policy.Name(r.Text(domain.FieldVillage)), reason
	if r.Open["drill"] == true {
		m.Text, m.Reason = m.Text+"这是演练。", reason+"演练"
	}
	m.Text += "紧急召集：" + m.Village + reason
	if hasAccount {
		m.Text += "。请打开枫桥手机页应答"
	} else {
		m.Text += "。请回电告知能否到场"
	}
	if g.Replies {
		m.Text += "，或回复 1 马上到、2 已到、3 去不了"
	}
	if m.DutyPhone != "" {
		m.Text += "。值班电话 " + m.DutyPhone
	}
	m.Text += "。"
	return m
}

var wayNames = map[string]domain.Text{
	muster.SMS: {ZH: "短信", EN: "text message"}, muster.Voice: {ZH: "语音电话", EN: "voice call"}, wayGroup: {ZH: "群消息", EN: "group post"},
}

// check names each way whose last message failed. One way that works does not hide another that does not.
func (b *Callouts) check() []health.Check {
	var zh, en []string
	for _, way := range []string{muster.SMS, muster.Voice, wayGroup} {
		if why, failed := b.troubles.Load(way); failed {
			zh = append(zh, wayNames[way].ZH+"，"+why.(domain.Text).ZH)
			en = append(en, wayNames[way].EN+", "+why.(domain.Text).EN)
		}
	}
	if len(zh) == 0 {
		return nil
	}
	return []health.Check{{Name: "gateway", Text: domain.Text{
		ZH: "上一条没有发出：" + strings.Join(zh, "；"), EN: "the last message did not leave: " + strings.Join(en, "; ")}}}
}

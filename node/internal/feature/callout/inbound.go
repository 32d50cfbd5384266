package callout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/muster"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
	"github.com/fengqiao/fengqiao/node/seal"
)

// ReplyText is what somebody wrote back, word for word.
type ReplyText struct {
	At    int64  `json:"at"`
	Text  string `json:"text"`
	Phone string `json:"phone,omitempty"` // of a reply that belongs to no call-out
	Late  bool   `json:"late,omitempty"`  // The call-out had ended.
}

const (
	bucketStrays = "callout_replies"
	strayLife    = 7 * day
	longestReply = 2000 // characters
)

var (
	reasonReply = records.DeclareReason("callout_reply", "outer_added",
		"被召集的人有回复，请到“应急调度”查看", "Somebody who was called has replied. Read it on Call-outs")
	reasonStray = records.DeclareReason("callout_stray", "outer_added",
		"收到其他号码的短信，请到“应急调度”查看", "A text came from another number. Read it on Call-outs")
)

// reply keeps a reply with every running call-out to which the owner of the telephone was called, or else with their last one.
func (b *Callouts) reply(c integration.Call, in CalloutReply) (out CalloutReplied, err error) {
	text := cmp.Or(integration.Plain(in.Text, longestReply), "（空）")
	all, err := b.latest(c.System.Tenant, "")
	kept := false
	for _, r := range all { // Those that run come first.
		running := r.State == "active"
		if !running && (kept || b.integrations.Now().UnixMilli()-r.ChangedAt > day.Milliseconds()) {
			break
		}
		for _, p := range muster.Of(r).People {
			who, unread := b.contact(Gateway{}, p.ID)
			if err = cmp.Or(err, unread); p.Called == 0 || !samePhone(who.Phone, in.Phone) {
				continue
			}
			answer := ""
			if running {
				answer = readReply(text)
			}
			if answer == acknowledged {
				answer = cmp.Or(p.Answer, muster.Coming)
			}
			if answer != "" {
				out.Answered++
			}
			kept, err = true, cmp.Or(err, b.keepReply(c.Context, r, p.ID, answer, text))
		}
	}
	if !kept {
		err = errors.Join(err, b.keepStray(c.Context, c.System.Tenant, integration.Plain(in.Phone, 30), text))
	}
	return out, err
}

// keepReply writes a reply as the note of its answer. One that gives no answer rings at the desk. It is the note of a try at a
// closed page, which is the only step of the box from which no release draws a conclusion.
func (b *Callouts) keepReply(ctx context.Context, r *domain.Record, who, answer, text string) error {
	step, in := muster.StepCall, call(who, muster.Page, true)
	if answer != "" {
		step, in = muster.StepAnswer, matter.Input{Inputs: map[string]any{"who": who, "answer": answer}}
	}
	in.Note = text
	r, err := b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, step, "", in, matter.Vouched())
	if err != nil || answer != "" {
		return err
	}
	return b.app.Commands.RaiseAlarm(ctx,
		matter.Alarm{Reason: reasonReply, Level: 2, Record: r.ID, Round: int64(len(r.Appended)), For: r.Custodian})
}

// keepStray keeps a reply that belongs to no call-out. Anybody can write to a SIM card, so those of one day share an alarm
// until it is acknowledged.
func (b *Callouts) keepStray(ctx context.Context, tenant, phone, text string) error {
	now := b.integrations.Now().UnixMilli()
	key := fmt.Sprintf("%s/%d/%s", tenant, now, matter.NewRecordID())
	if err := b.putSealed(bucketStrays, key, ReplyText{At: now, Text: text, Phone: phone}, strayLife); err != nil {
		return err
	}
	alarm := matter.Alarm{Reason: reasonStray, Level: 3, Clock: fmt.Sprint(tenant, "/", now/day.Milliseconds()), For: tenant}
	for ; ; alarm.Round++ {
		switch ring, err := b.integrations.Find(alarm.ID()); {
		case err != nil || ring != nil && !heard(ring):
			return err
		case ring == nil:
			return b.app.Commands.RaiseAlarm(ctx, alarm)
		}
	}
}

// strays returns the replies that belong to no call-out, the newest first.
func (b *Callouts) strays(tenant string) ([]ReplyText, error) {
	all, err := sealedRows[ReplyText](b, bucketStrays, tenant+"/")
	slices.Reverse(all)
	return all, err
}

// repliesOf returns a person's replies as a viewer may read them.
func repliesOf(v *view.Viewer, r *domain.Record, p *muster.Person) (all []ReplyText, err error) {
	for _, e := range p.Replies {
		for _, f := range e.Sealed {
			if f.Path != domain.InNote || f.Part != seal.Full || v.Caller.Away {
				continue
			}
			if text, err := v.Open(r, f); err == nil {
				all = append(all, ReplyText{At: e.At, Text: text, Late: e.After})
			} else if !ledger.Unreadable(err) {
				return nil, err
			}
		}
	}
	return all, nil
}

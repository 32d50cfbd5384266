package callout

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// ReplyText is what somebody wrote back, word for word.
type ReplyText struct {
	At    int64  `json:"at"`
	Text  string `json:"text"`
	Phone string `json:"phone,omitempty"` // of a reply that belongs to no call-out
	Late  bool   `json:"late,omitempty"`  // The call-out had ended.
}

var bucketStrays = localdb.Kept("callout_replies")

const (
	strayLife    = 7 * day
	longestReply = 2000 // characters
)

const (
	reasonReply = "callout_reply"
	reasonStray = "callout_stray"
)

// incoming is a reply, with all codes that its telephone was given.
type incoming struct {
	tenant, phone, text string
	codes               []replyCode
	words               string // the text without the code that it names
}

// understood is what the box made of a reply.
type understood struct {
	answered     int
	confirmation messageText
}

// reply enters what somebody wrote or pressed, and confirms what they wrote.
func (b *Callouts) reply(c integration.Call, said CalloutReply) (CalloutReplied, error) {
	b.replying.Lock()
	defer b.replying.Unlock()
	in := incoming{tenant: c.System.Tenant, phone: integration.Plain(norm.NFKC.String(said.Phone), 30),
		text: cmp.Or(integration.Plain(said.Text, longestReply), "（空）")}
	codes, unread := b.codesOf(in.tenant, in.phone)
	named, words := cutCode(in.text, codes)
	if in.codes, in.words = codes, words; named.ofTask() {
		return b.once(in, named.Key, func() (understood, error) { return b.replyToTask(c.Context, in, named) })
	}
	if said.Call != "" && named.Code == 0 { // The call's id begins with that of its call-out.
		id, _, _ := strings.Cut(said.Call, ".")
		named.Record, _ = envelope.ParseRecordID(id) // What is no ID names no call-out.
		in.codes = nil                               // Whoever pressed a key expects no text.
	}
	found, err := b.repliers(c.Context, in, named.Record)
	var about []envelope.RecordID
	for _, p := range found {
		about = append(about, p.callout.ID)
	}
	return b.once(in, fmt.Sprint(about), func() (understood, error) {
		isClear := !named.Record.IsZero() || len(slices.Compact(about)) == 1 && !mayMeanTask(in, found[0])
		return b.replyToCallouts(c.Context, in, found, isClear, errors.Join(unread, err))
	})
}

var bucketLastReply = localdb.Cache("callout_last_reply")

// repeatWithin is how long the same words about the same thing count as a gateway's repeat. A text message carries no ID.
const repeatWithin = 10 * time.Minute

// once enters and confirms a reply, unless it repeats the telephone's last one about the same thing.
func (b *Callouts) once(in incoming, about string, enter func() (understood, error)) (CalloutReplied, error) {
	var last struct {
		Text     []byte // a keyed hash
		At       int64
		Answered int
	}
	key, text := append(b.codesKey(in.tenant, in.phone), b.app.Node.Pseudonym(about)...), b.app.Node.Pseudonym(in.text)
	now := b.integrations.Now().UnixMilli()
	_, unread := b.getLocal(bucketLastReply, key, &last)
	if bytes.Equal(last.Text, text) && now-last.At < repeatWithin.Milliseconds() {
		return CalloutReplied{last.Answered}, nil
	}
	got, err := enter()
	if err == nil {
		last.Text, last.At, last.Answered = text, now, got.answered
		err = errors.Join(b.putLocal(bucketLastReply, key, last, repeatWithin), b.confirm(in, got.confirmation))
	}
	return CalloutReplied{got.answered}, errors.Join(unread, err)
}

// replier is the owner of a telephone on one call-out.
type replier struct {
	*muster.Person
	callout    *domain.Record
	restricted bool
}

// calloutsMeant returns the call-out that a reply names, or the latest ones if it names none.
func (b *Callouts) calloutsMeant(ctx context.Context, tenant string, named envelope.RecordID) ([]*domain.Record, error) {
	if named.IsZero() {
		return b.latest(ctx, tenant, "")
	}
	r, err := b.integrations.Find(named)
	if r == nil || r.Erased || r.Definition.ID != muster.Kind || r.Custodian != tenant {
		return nil, err
	}
	return []*domain.Record{r}, nil
}

// repliers finds a telephone on the call-out that a reply names, or on every running one to which its owner was called,
// or else on their last one.
func (b *Callouts) repliers(ctx context.Context, in incoming, named envelope.RecordID) (found []replier, err error) {
	all, err := b.calloutsMeant(ctx, in.tenant, named)
	for _, r := range all { // Those that run come first.
		isOld := named.IsZero() && b.integrations.Now().UnixMilli()-r.ChangedAt > day.Milliseconds()
		if r.State != "active" && (len(found) > 0 || isOld) {
			break
		}
		roll, unread := incident.Of(b.app).RollOf(r)
		if unread != nil { // The reply is kept all the same.
			roll, err = &muster.Roll{}, cmp.Or(err, unread)
		}
		for _, p := range roll.Attendance(r).People {
			who, unread := b.contact(Gateway{}, p.ID)
			if err = cmp.Or(err, unread); p.Called != 0 && samePhone(who.Phone, in.phone) {
				about, unread := b.integrations.Find(muster.About(r))
				found, err = append(found, replier{p, r, b.keepsWords(about)}), cmp.Or(err, unread)
			}
		}
	}
	return found, err
}

// mayMeanTask reports whether a reply is a mere 收到 from a telephone that got a task after its call-out.
func mayMeanTask(in incoming, p replier) bool {
	return readReply(in.words) == acknowledged &&
		slices.ContainsFunc(in.codes, func(c replyCode) bool { return c.ofTask() && c.At >= p.Called })
}

// ringForCry makes an event of a cry for help, or at least rings.
func (b *Callouts) ringForCry(ctx context.Context, in incoming, restricted bool) error {
	err := b.app.Intake.TakeInMessage(ctx, in.tenant, in.phone, in.text, restricted)
	if err != nil {
		cry := intake.Cry{Key: matter.NewRecordID().String(), Tenant: in.tenant, Why: "一条短信这样说，请到“应急调度”查看"}
		err = errors.Join(err, b.app.Intake.Ring(ctx, cry))
	}
	return err
}

var answerWords = map[string]messageText{muster.Coming: fixed("马上到"), muster.There: fixed("已到"), muster.Cannot: fixed("去不了")}

// replyToCallouts keeps a reply with its sender's call-outs. It is an answer only if it is clear which of them it means.
// Free text may be about any of them, so it stays with a restricted one if there is one.
func (b *Callouts) replyToCallouts(ctx context.Context, in incoming, found []replier, isClear bool, unread error) (understood, error) {
	out, err := understood{confirmation: notUnderstood}, unread
	restricted := slices.IndexFunc(found, func(p replier) bool { return p.restricted })
	if danger.In(in.text) {
		// If the call-outs could not be read, one of them may be restricted.
		failed := b.ringForCry(ctx, in, restricted >= 0 || unread != nil)
		if err = errors.Join(err, failed); failed == nil && len(found) == 0 {
			return out, err
		}
	}
	for i, p := range found {
		answer, note := readReply(in.words), in.text
		if answer == "" && restricted >= 0 && i != restricted {
			note = "（回复记在本人的另一次召集里。看不到的，请打电话问本人。）"
		}
		switch {
		case answer == "" || !isClear:
			answer = ""
		case p.callout.State != "active":
			answer, out.confirmation = "", fixed("这次召集已经结束，您的回复已转值班员查看。")
		default:
			if answer == acknowledged {
				answer = cmp.Or(p.Answer, muster.Coming)
			}
			m := b.calloutMessage(p.callout)
			out = understood{1, released.Format("%s%s的召集，已记下：%s。", m.Village, m.Reason, answerWords[answer])}
		}
		err = cmp.Or(err, b.keepReply(ctx, p.callout, p.ID, answer, note))
	}
	if len(found) == 0 {
		err = errors.Join(err, b.keepStray(ctx, in.tenant, in.phone, in.text))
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
	in.Note, in.Relay = text, matter.RelayedAfterAlarm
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

// strays returns the replies that belong to no call-out, the newest first. Whoever writes such a text reports something.
func (b *Callouts) strays(c policy.Caller, tenant string) (shown []ReplyText, err error) {
	all, err := sealedRows[ReplyText](b, bucketStrays, tenant+"/")
	for _, r := range slices.Backward(all) {
		if r.Text, r.Phone = b.app.Records.Protection.LooseReport(c, tenant, r.Text, r.Phone); r.Text != "" {
			shown = append(shown, r)
		}
	}
	return shown, err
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

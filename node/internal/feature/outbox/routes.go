package outbox

import (
	"bytes"
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

const (
	mostFetched = 200
	mostInFile  = 5000
)

func (b *Outbox) routes() []route.Route {
	return []route.Route{
		integration.Route(b.integrations, integration.Outbox, route.Route{Method: route.Get, Path: "/door/outbox", ID: "fetchOutbox",
			Summary: "What waits for the system, in its columns, until it says that it has it"}, b.fetch),
		integration.Route(b.integrations, integration.Outbox, route.Route{Method: route.Post, Path: "/door/outbox/receipts", ID: "confirmOutbox",
			Summary: "Say what was taken, and what was refused and why"}, b.confirm),
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/systems/:id/outbox", ID: "getOutbox",
			Summary: "How much waits for a system, and what it refused"}, integration.About(b.integrations, b.show)),
		route.New(route.Route{Right: route.Desk, Method: route.Get, Path: "/systems/:id/outbox/file", ID: "getOutboxFile",
			Answers: route.MediaExcel, Summary: "What waits, as a workbook in the system's columns"}, integration.About(b.integrations, b.file)),
		route.New(route.Route{Right: route.Desk, Method: route.Post, Path: "/systems/:id/outbox", ID: "decideOutbox", Repeat: route.Harmless,
			Summary: "Send again, give up, or say that the last workbook was handed in"}, integration.About(b.integrations, b.decide)),
	}
}

// OutboxItems wait.
type OutboxItems struct {
	Items []OutboxItem `json:"items"`
}

// OutboxItem is one matter.
type OutboxItem struct {
	Receipt string            `json:"receipt"` // to be named in confirmOutbox
	ID      string            `json:"id"`      // the same for a repetition
	Row     map[string]string `json:"row"`
}

// OutboxReceipts say what a system made of items.
type OutboxReceipts struct {
	Receipts []OutboxReceipt `json:"receipts" required:"true" maxItems:"200"`
}

// OutboxReceipt is of one.
type OutboxReceipt struct {
	Receipt string `json:"receipt" required:"true" maxLength:"60"`
	Refused string `json:"refused,omitempty" maxLength:"2000"` // why
}

// OutboxState is what the desk sees.
type OutboxState struct {
	Waiting int             `json:"waiting"`
	Held    int             `json:"held,omitempty"` // of those that wait, how many are held since a restore or a seat move
	InFile  int             `json:"in_file"`        // of the last workbook, which nobody has said to have handed in
	Refused []OutboxRefusal `json:"refused"`
}

// OutboxRefusal is a matter that the system did not take.
type OutboxRefusal struct {
	ID     string `json:"id"`
	Number string `json:"number"`
	At     int64  `json:"at"`
	Why    string `json:"why"`
}

// OutboxDecision is a person's.
type OutboxDecision struct {
	Do     string `json:"do" required:"true" enum:"again,give_up,handed_in"`
	Matter string `json:"matter,omitempty" maxLength:"40"` // that was refused; without one, again tries at once
}

// current brings the queue up to date, and returns its first items.
func (b *Outbox) current(c integration.Call, most int) ([]*item, error) {
	if !sends(c.System) || c.System.Revoked {
		return nil, nil
	}
	if err := errors.Join(b.app.Records.Sync(c.Context), b.gather(c.Context, c.System)); err != nil || most == 0 {
		return nil, err
	}
	return b.next(c.System, most)
}

func (b *Outbox) fetch(c integration.Call, _ route.None) (OutboxItems, error) {
	out := OutboxItems{[]OutboxItem{}}
	items, err := b.current(c, mostFetched)
	for _, it := range items {
		out.Items = append(out.Items, OutboxItem{it.receipt(), it.id(c.System), it.row(c.System)})
	}
	return out, err
}

func (it *item) receipt() string {
	return strings.TrimSuffix(it.matter.String()+"."+it.digest+"."+it.number, ".")
}

func (b *Outbox) confirm(c integration.Call, in OutboxReceipts) (route.None, error) {
	var results []row
	var wrong error
	seen := map[envelope.RecordID]bool{}
	for _, r := range in.Receipts {
		name, rest, _ := strings.Cut(r.Receipt, ".")
		digest, number, _ := strings.Cut(rest, ".")
		id, err := envelope.ParseRecordID(name)
		if err != nil || strings.Trim(digest+number, "0123456789abcdef-") != "" { // Nothing else may enter the journal.
			wrong = errs.Wrong("receipts", "unknown", "没有这个回执号："+r.Receipt, "There is no such receipt: "+r.Receipt)
			break
		}
		waits, err := b.integrations.Kept(bucket, keyOf(c.System, waiting, id[:]...), new(row))
		if err != nil {
			return route.None{}, err
		}
		if waits && !seen[id] {
			seen[id], results = true, append(results, b.result(id, digest, number, r.Refused))
		}
	}
	return route.None{}, cmp.Or(b.done(c.Context, c.System, results...), wrong)
}

func (b *Outbox) show(c integration.Call, _ route.None) (OutboxState, error) {
	out := OutboxState{Refused: []OutboxRefusal{}}
	if _, err := b.current(c, 0); err != nil {
		return out, err
	}
	hold, err := b.integrations.SendHold(c.System.Tenant)
	if err == nil {
		out.Held, err = b.countHeld(c.System, hold)
	}
	if err != nil {
		return out, err
	}
	var inFile []OutboxReceipt
	_, unkept := b.integrations.Kept(bucket, keyOf(c.System, filed), &inFile)
	waits, unread := b.waitingRows(c.System, math.MaxInt)
	rows, err := b.refusals(c.System)
	out.Waiting, out.InFile = len(waits), len(inFile)
	for _, r := range rows {
		one, failed := b.refusal(c, r)
		out.Refused, err = append(out.Refused, one), errors.Join(err, failed)
	}
	slices.SortFunc(out.Refused, func(x, y OutboxRefusal) int { return cmp.Compare(y.At, x.At) })
	return out, errors.Join(err, unkept, unread)
}

// refusal has the system's words, which may quote the matter, for those who read it.
func (b *Outbox) refusal(c integration.Call, r row) (OutboxRefusal, error) {
	out := OutboxRefusal{ID: r.Matter.String(), At: r.At}
	f, err := b.app.Views.For(c.Caller).Found(r.Matter)
	if errors.Is(err, errs.ErrNotFound) || err == nil && f.Sight == domain.SightNone {
		return out, nil
	}
	if err != nil {
		return out, err
	}
	if out.Number = f.Record.Number; f.Sight < domain.SightText {
		return out, nil
	}
	if r.Why == nil {
		var kept row
		if _, err := b.integrations.Kept(bucket, keyOf(c.System, reason, r.Matter[:]...), &kept); err != nil || kept.At != r.At {
			out.Why = b.app.Views.For(c.Caller).Say("（对方说的原因没有随备份或换机保留，重送一次可以再看到）",
				"(The reason was not kept through a restore or a change of box. Send it again to see it.)")
			return out, err
		}
		r.Why = kept.Why
	}
	why, err := seal.Open(b.sealKey(), r.Why, r.Matter[:])
	out.Why = string(why)
	return out, err
}

// file changes no list: a download may be lost. Its rows are noted for handed_in.
func (b *Outbox) file(c integration.Call, _ route.None) (route.File, error) {
	items, err := b.current(c, mostInFile)
	if err != nil {
		return route.File{}, err
	}
	v := b.app.Views.For(c.Caller)
	items = slices.DeleteFunc(items, func(it *item) bool { // What mentions the caller waits for a colleague's file.
		f, err := v.Found(it.matter)
		return err == nil && f.Sight == domain.SightNone && v.Access(f.Record).Mentioned
	})
	var file bytes.Buffer
	receipts := make([]OutboxReceipt, len(items))
	for i, it := range items {
		receipts[i].Receipt = it.receipt()
	}
	header, rows := tableOf(c.System, items)
	err = errors.Join(
		sheet.WriteXLSX(&file, sheet.Name(c.System.Name), header, rows),
		b.integrations.Keep(bucket, keyOf(c.System, filed), receipts, time.Time{}),
		b.noted(c, "outbox_file", strconv.Itoa(len(items))),
	)
	return route.File{Name: c.System.Name + b.integrations.Now().Format("-20060102-1504.xlsx"), Body: file.Bytes()}, err
}

func (b *Outbox) noted(c integration.Call, action, what string) error {
	return b.app.Audit.AuditCaller(c.Caller,
		audit.Entry{Action: action, ObjectKind: integration.KindSystem, Object: c.System.ID.String(), Result: "ok",
			Address: c.Address(), Details: map[string]string{"what": what}})
}

func (b *Outbox) decide(c integration.Call, in OutboxDecision) (out OutboxState, err error) {
	switch {
	case in.Do == "handed_in":
		err = b.handedIn(c)
	case in.Matter != "":
		err = b.decideRefused(c, in)
	case in.Do == "again":
		if l := b.lineTo(c.System); l.TryLock() { // else it is being tried
			l.next = time.Time{}
			l.Unlock()
		}
	default:
		err = errs.Wrong("matter", "required", "请指明是哪一件", "Name the matter.")
	}
	if ledger.Signal(b.wake); err != nil {
		return out, err
	}
	if err := b.ringWaiting(c.Context, c.System.Tenant, b.integrations.Now().UnixMilli()); err != nil {
		return out, err
	}
	return b.show(c, route.None{})
}

func (b *Outbox) handedIn(c integration.Call) error {
	var in OutboxReceipts
	if _, err := b.integrations.Kept(bucket, keyOf(c.System, filed), &in.Receipts); err != nil {
		return err
	}
	if _, err := b.confirm(c, in); err != nil {
		return err
	}
	return b.app.KV.Delete(bucket, keyOf(c.System, filed))
}

func (b *Outbox) decideRefused(c integration.Call, in OutboxDecision) error {
	id, err := envelope.ParseRecordID(in.Matter)
	if err != nil {
		return errs.ErrNotFound
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	was, there, err := b.outcome(c.System, refused, id)
	if err != nil || !there {
		return err
	}
	if in.Do == "again" {
		it, err := b.itemOf(c.System, id)
		if err != nil {
			return err
		}
		again := row{Matter: id}
		if it != nil {
			again.Cause = domain.OpText(it.cause)
		}
		return b.move(c.Context, c.System, waiting, again)
	}
	givenUp := row{Matter: id, Digest: was.Digest, GivenUp: true}
	return errors.Join(b.move(c.Context, c.System, settled, givenUp), b.noted(c, "outbox_give_up", in.Matter))
}

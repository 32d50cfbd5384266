package citizens

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/door"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/files"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// wishes tells what each is as an event: its type and its line of business.
var wishes = map[string][2]string{
	"hazard": {"99", "hazard"}, "dispute": {"02", "dispute"}, "request": {"01", "appeal"}, "proposal": {"05", "appeal"},
	"mediation": {"02", "dispute"}, "legal_aid": {"06", "service"}, "errand": {"01", "service"},
}

// enter makes a matter of a message, or adds it to the one that it is about. What
// stands already is left alone: a message may come twice.
func (b *Citizens) enter(ctx context.Context, a *arrival) error {
	caller := b.BoxCallerFor(a.tenant)
	switch a.Act {
	case wire.ActReport:
		id := wire.RecordID(a.window, a.Number)
		if err := b.report(ctx, caller, id, a); err != nil {
			return err
		}
		if err := b.attach(ctx, id, a); err != nil || a.Same == "" {
			return err
		}
		return b.join(ctx, id, a)
	case wire.ActOpinion:
		return b.opinion(ctx, caller, a)
	}
	id, r, ok, err := b.about(a)
	if err != nil || !ok {
		return err
	}
	switch {
	case a.Act != wire.ActRead && a.Act != wire.ActCheck:
		return b.add(ctx, caller, id, r, a)
	case r == nil || r.Definition.ID != kindSite:
		return nil
	case a.Act == wire.ActCheck:
		return b.selfChecked(ctx, caller, r, a)
	}
	return b.siteRead(ctx, caller, r, a)
}

// add enters what the holder of a receipt sent later. r is nil if this box lacks the matter.
func (b *Citizens) add(ctx context.Context, caller policy.Caller, id envelope.RecordID, r *domain.Record, a *arrival) (err error) {
	in := intake.Of(b.Matters)
	more := intake.Addition{Key: a.key("more"), Step: stepMore, Texts: []string{cmp.Or(a.Text, "补充照片")}, Confidential: a.Confidential}
	switch a.Act {
	case wire.ActWithdraw:
		more.Texts[0] = "请求撤回。" + a.Text
	case wire.ActRate:
		more.Texts[0] = "评价：" + b.Viewer(policy.Caller{Lang: "zh"}).Label("rating", a.Rating) + "。" + a.Text
		if entered, err := b.rate(ctx, caller, r, a, more); entered || err != nil {
			return err
		}
	}
	if r == nil {
		r, err = in.AddToUnknown(ctx, caller, id, more)
	} else {
		r, err = in.Add(ctx, caller, r, more)
	}
	if err != nil {
		return unlessLate(err)
	}
	return b.attach(ctx, r.ID, a)
}

// rate enters a rating and reports whether that was all of it. A remark that has to be held, and a
// rating that this box may not write, are entered as an addition.
func (b *Citizens) rate(ctx context.Context, caller policy.Caller, r *domain.Record, a *arrival, remark intake.Addition) (bool, error) {
	if r == nil {
		return false, nil
	}
	held, err := intake.Of(b.Matters).Holds(r, remark)
	if err != nil {
		return false, err
	}
	fields := map[string]any{"rating": a.Rating}
	control := strings.ContainsFunc(a.Text, func(r rune) bool { return r != '\n' && unicode.IsControl(r) })
	fits := !held && !control && len([]rune(a.Text)) <= longestRemark
	if fits {
		fields["rating_text"] = a.Text
	}
	caller.Key = a.key("rate")
	if _, err = b.Step(ctx, caller, r.ID, "rate", "", matter.Input{Fields: fields}); errors.Is(err, errs.ErrKeyReused) {
		return true, nil // it came before
	}
	return err == nil && fits, unlessLate(err)
}

const longestRemark = 500 // characters of a rating's remark

const (
	stepMore    = "told_more"
	stepOpinion = "opinion"
)

// lastSaid is what a citizen added last to a matter.
func lastSaid(r *domain.Record) (e domain.Entry, ok bool) {
	for _, e := range slices.Backward(r.Appended) {
		if e.Step == stepMore {
			return e, true
		}
	}
	return e, false
}

// ringMore tells whoever has a matter that a citizen added something.
func (b *Citizens) ringMore(ctx context.Context, r *domain.Record) error {
	e, _ := lastSaid(r)
	return b.ring(ctx, r, ledger.OpRound(e.Op))
}

func (b *Citizens) ring(ctx context.Context, r *domain.Record, round int64) error {
	return b.Raise(ctx, matter.Alarm{Reason: "added", Level: 3, Record: r.ID, Round: round, Target: r.Holder, For: r.Custodian})
}

// join makes a report part of the published matter that it is about. Where that has
// ended meanwhile, or was taken back, the report stands by itself.
func (b *Citizens) join(ctx context.Context, id envelope.RecordID, a *arrival) error {
	site, err := b.siteOf(a.tenant)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(site.News, func(n wire.News) bool { return n.About == a.Same }) {
		return nil
	}
	into, err := envelope.ParseRecordID(a.Same)
	if err != nil {
		return err
	}
	parent, err := b.Record(into)
	if err != nil {
		return err
	}
	r, err := b.Record(id)
	if err != nil {
		return err
	}
	if def, known := b.Policy.Load().Definition(r.Definition); !known || domain.Restricted(def, r) {
		return nil // it is held for the desk, and the published matter is not
	}
	if !slices.Contains(parent.Children, id) { // or the message came before
		if err := b.Join(ctx, id, into); err != nil {
			return unlessLate(err)
		}
	}
	return b.ring(ctx, parent, int64(a.seq))
}

// opinion adds what somebody thinks to what the office asked about.
func (b *Citizens) opinion(ctx context.Context, caller policy.Caller, a *arrival) error {
	id, err := envelope.ParseRecordID(a.Matter)
	if err != nil {
		return nil // no box published that
	}
	r, err := b.Record(id)
	if errors.Is(err, errs.ErrNotFound) || err == nil && (r.Definition.ID != kindNotice || publishedAt(r) == 0) {
		return nil
	}
	if err != nil {
		return err
	}
	in, said := intake.Of(b.Matters), intake.Addition{Key: a.key("opinion"), Step: stepOpinion, Texts: []string{a.Text}}
	if held, err := in.Holds(r, said); err != nil {
		return err
	} else if held {
		_, err = in.Add(ctx, caller, r, said)
		return unlessLate(err)
	}
	caller.Key = said.Key
	_, err = b.Step(ctx, caller, id, stepOpinion, "", matter.Input{Note: cmp.Or(door.Plain(a.Text, matter.MaxNote), "（没有文字）")})
	return unlessLate(err)
}

// about finds the matter of whoever has the receipt. The window only says which that is; the matter
// itself knows the number. r is nil for a matter that has not reached this box.
func (b *Citizens) about(a *arrival) (id envelope.RecordID, r *domain.Record, ok bool, err error) {
	id = wire.RecordID(a.window, a.Number)
	if a.Matter != "" {
		said, wrong := envelope.ParseRecordID(a.Matter)
		if wrong != nil {
			return id, nil, false, nil // no box wrote that
		}
		id = said
	}
	r, err = b.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return id, nil, true, nil
	}
	if err != nil {
		return id, nil, false, err
	}
	values, err := b.PlainValues(r, fieldReceipt)
	secret, _ := values[fieldReceipt].(string)
	number, _, _ := readSecret(secret)
	return id, r, number != "" && number == a.Number, err
}

// key names one part of a message for ever, so that it counts once.
func (a *arrival) key(part string) string {
	return fmt.Sprintf("window/%s/%s/%s", a.window, a.name, part)
}

// unlessLate: the matter was erased, or has moved on. Nobody can do anything about
// such a message, and it must not hold up the next.
func unlessLate(err error) error {
	var refused *errs.Refusal
	if errors.As(err, &refused) || errors.Is(err, errs.ErrNotFound) || errors.Is(err, errs.ErrForbidden) {
		return nil
	}
	return err
}

func (b *Citizens) report(ctx context.Context, caller policy.Caller, id envelope.RecordID, a *arrival) error {
	if _, err := b.Record(id); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	open := map[string]any{domain.InStart: a.at} // the citizen waits since then
	_, err := intake.Of(b.Matters).TakeIn(ctx, caller,
		intake.Report{ID: id, Kind: records.KindEvent, Step: "report", Fields: b.fields(a), Open: open, Confidential: a.Confidential})
	return err
}

func (b *Citizens) fields(a *arrival) map[string]any {
	kind, ok := wishes[a.Wish]
	if !ok {
		kind = wishes["request"]
	}
	content := a.Text
	if wish, ok := wire.WishOf(a.Wish); ok {
		content = "【" + wish.Name.ZH + "】" + content
	}
	f := map[string]any{
		"title": wire.TitleOf(a.Text), "type": kind[0], "line": kind[1], "urgency": "online", "source": "public", "scale": "01",
		"content": content, "place": a.Place, "village": a.Village, "reporter_name": a.Name, "reporter_phone": a.Phone,
		fieldFollowed: true,
		fieldReceipt:  secretOf(a.window, a.Number, a.Answer),
	}
	if a.Point != nil && b.near(a.tenant, *a.Point) {
		f["point"] = map[string]any{"lng": a.Point.Lng, "lat": a.Point.Lat}
	}
	return f
}

// farthest is how far from its township a place may lie, in 1e-6 degree: about 50 km.
// What is farther is a phone that errs.
const farthest = 500_000

func (b *Citizens) near(tenant string, at wire.Point) bool {
	o := b.Policy.Load().ByCode[tenant]
	if o == nil || o.Lng == 0 {
		return true
	}
	return max(at.Lng-o.Lng, o.Lng-at.Lng, at.Lat-o.Lat, o.Lat-at.Lat) < farthest
}

// attach adds the pictures of a message. Each counts once by its key.
func (b *Citizens) attach(ctx context.Context, id envelope.RecordID, a *arrival) error {
	for i, f := range a.Files {
		one := io.LimitReader(a.files, f.Size)
		caller := b.BoxCallerFor(a.tenant)
		caller.Key = a.key(fmt.Sprint("file ", i))
		_, err := b.Attach(ctx, caller, id, files.Upload{Name: f.Name, Media: f.Media, Body: one})
		var wrong *errs.InputError
		if errors.As(err, &wrong) { // a picture that no box takes: the words stand
			b.Log.Warn("a citizen's file was left out", "record", id, "err", err)
			err = nil
		}
		if err := unlessLate(err); err != nil {
			return err
		}
		if _, err := io.Copy(io.Discard, one); err != nil {
			return err
		}
	}
	return nil
}

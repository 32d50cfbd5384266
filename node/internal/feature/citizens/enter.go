package citizens

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// wishes tells what each is as an event: its type and its line of business.
var wishes = map[string][2]string{
	"hazard": {"99", "hazard"}, "dispute": {"02", "dispute"}, "request": {"01", "appeal"}, "proposal": {"05", "appeal"},
	"mediation": {"02", "dispute"}, "legal_aid": {"06", "service"}, "errand": {"01", "service"},
}

// errNotYet says that a message cannot be applied to what this box has now.
var errNotYet = errors.New("citizens: the subject of a message is not here")

// enter makes a matter of a message, or adds it to the one that it is about. What
// stands already is left alone: a message may come twice.
func (b *Citizens) enter(ctx context.Context, a *arrival) error {
	caller := b.app.Commands.SystemCaller(a.tenant)
	id := wire.RecordID(a.window, a.Number)
	if a.Act == wire.ActReport {
		if err := b.report(ctx, caller, id, a); err != nil {
			return err
		}
		if err := b.attach(ctx, id, a); err != nil || a.Same == "" || a.cries() { // A cry is not merged into the crowd.
			return err
		}
		return b.join(ctx, id, a)
	}
	if a.Matter != "" || a.Act == wire.ActOpinion {
		var wrong error
		if id, wrong = envelope.ParseRecordID(a.Matter); wrong != nil {
			return nil // no box wrote that
		}
	}
	switch apart, err := b.app.Records.Record(intake.AdditionID(a.key("more"))); {
	case err == nil: // It came before, and was kept apart.
		return b.attach(ctx, apart.ID, a)
	case !errors.Is(err, errs.ErrNotFound):
		return err
	}
	r, err := b.subject(id, a)
	if r != nil {
		err = b.apply(ctx, caller, r, a)
	}
	if errors.Is(err, errReplaced) {
		return b.keepFromReplaced(ctx, caller, id, a)
	}
	if errors.Is(err, errNotYet) {
		return b.keepPending(ctx, caller, id, a)
	}
	if err == nil && (r == nil || a.Act == wire.ActCheck || a.Act == wire.ActFixed || a.Act == wire.ActRead) {
		return b.cryApart(ctx, caller, id, a)
	}
	return err
}

func (b *Citizens) apply(ctx context.Context, caller policy.Caller, r *domain.Record, a *arrival) error {
	switch a.Act {
	case wire.ActOpinion:
		return b.opinion(ctx, caller, r, a)
	case wire.ActAdvise:
		return b.advised(ctx, caller, r, a)
	case wire.ActTask:
		return b.answerTask(ctx, r, a)
	case wire.ActCheck:
		return b.selfChecked(ctx, caller, r, a)
	case wire.ActFixed:
		hazard, err := b.fixed(ctx, caller, r, a)
		if err != nil || hazard == nil {
			return err
		}
		return b.attach(ctx, hazard.ID, a)
	case wire.ActRead:
		return b.siteRead(ctx, caller, r, a)
	case wire.ActRate:
		if complete, err := b.rate(ctx, caller, r, a); complete || err != nil {
			return err
		}
	}
	r, err := b.app.Intake.Add(ctx, caller, r, b.additionOf(a))
	if err != nil {
		return refusedAsNotYet(err)
	}
	return b.attach(ctx, r.ID, a)
}

// additionOf returns what a message says, as a note would have it.
func (b *Citizens) additionOf(a *arrival) intake.Addition {
	text := cmp.Or(a.Text, "补充照片")
	switch a.Act {
	case wire.ActWithdraw:
		text = "请求撤回。" + a.Text
	case wire.ActRate:
		text = b.ratingText(a.Rating, a.Text)
	case wire.ActOpinion:
		text = cmp.Or(a.Text, "（没有文字）")
	case wire.ActCheck:
		text = "企业已自查。" + a.Text
	case wire.ActFixed:
		text = "企业报告已整改。" + a.Text
	case wire.ActAdvise:
		text = "乡贤意见。" + a.Text
	case wire.ActTask:
		text = "承办单位" + a.Name + "回复。" + a.answer().Words()
	case wire.ActRead:
		text = "企业已阅知通知。"
	}
	step := stepMore
	if a.Act == wire.ActAdvise || a.Act == wire.ActTask { // It must not appear on the reporter's receipt.
		step = records.StepSignal
	}
	return intake.Addition{Key: a.key("more"), Step: step, Texts: []string{text}, Confidential: a.Confidential}
}

const (
	stepMore    = intake.StepToldMore
	stepOpinion = intake.StepOpinion
)

// lastSaid is what a citizen added last to a matter.
func lastSaid(r *domain.Record) (last domain.Entry, ok bool) {
	for _, e := range r.Appended { // They are ordered by box, not by time.
		if e.Step == stepMore && (!ok || e.At >= last.At) {
			last, ok = e, true
		}
	}
	return last, ok
}

func addedAlarm(r *domain.Record, round int64) matter.Alarm {
	return matter.Alarm{Reason: "added", Level: 3, Record: r.ID, Round: round, Target: r.Holder, For: r.Custodian}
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
	parent, err := b.app.Records.Record(into)
	if err != nil {
		return err
	}
	r, err := b.app.Records.Record(id)
	if err != nil {
		return err
	}
	if def, known := b.app.Node.Policy().Definition(r.Definition); !known || domain.Restricted(def, r) {
		return nil // it is held for the desk, and the published matter is not
	}
	if !slices.Contains(parent.Children, id) { // or the message came before
		if !intake.Untouched(r) {
			return nil // People have worked on it since, and may have separated the two.
		}
		if err := b.app.Commands.Merge(ctx, id, into); err != nil {
			return unlessLate(err)
		}
	}
	return b.app.Commands.RaiseAlarm(ctx, addedAlarm(parent, int64(a.seq)))
}

// opinion adds what somebody thinks to what the office asked about.
func (b *Citizens) opinion(ctx context.Context, caller policy.Caller, r *domain.Record, a *arrival) error {
	caller.Key = a.key("opinion")
	_, err := b.app.Commands.Step(ctx, caller, r.ID, stepOpinion, "",
		matter.Input{Note: cmp.Or(integration.Plain(a.Text, matter.MaxNote), "（没有文字）"), Relay: matter.RelayedFromCitizen})
	return refusedAsNotYet(err)
}

// subject returns the record that a message is about. The portal only says which that is; the record itself knows the
// receipt's number. It returns nil if the record was erased or no box could have offered the message's form.
func (b *Citizens) subject(id envelope.RecordID, a *arrival) (*domain.Record, error) {
	r, err := b.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) || err == nil && r.Refused {
		return nil, errNotYet
	}
	if err != nil || r.Erased {
		return nil, err
	}
	fromSite := a.Act == wire.ActRead || a.Act == wire.ActCheck || a.Act == wire.ActFixed
	switch {
	case a.Act == wire.ActAdvise: // Entering it checks the number.
		return r, nil
	case a.Act == wire.ActTask:
		if _, err := b.linkFor(r, a); err != nil {
			return nil, err
		}
		return r, nil
	case a.Act == wire.ActOpinion && r.Definition.ID == kindCovenant:
		if !r.Has(fieldUntil) {
			return nil, errNotYet
		}
		return r, nil
	case fromSite && r.Definition.ID != kindSite, a.Act == wire.ActOpinion && r.Definition.ID != kindNotice:
		return nil, nil
	case a.Act == wire.ActOpinion && publishedAt(r) == 0:
		return nil, errNotYet
	case a.Act == wire.ActOpinion:
		return r, nil
	}
	if err := b.checkReceipt(r, a); err != nil {
		return nil, err
	}
	return r, nil
}

// errReplaced says that a message was sent with a receipt which the office had replaced by then.
var errReplaced = errors.New("citizens: the receipt was replaced")

// checkReceipt returns nil if a message was sent with the receipt that showed a matter at that time.
func (b *Citizens) checkReceipt(r *domain.Record, a *arrival) error {
	holder, err := b.receiptHolder(r)
	if err != nil {
		return err
	}
	values, err := b.app.Records.Inspect(holder).Values(fieldReceipt)
	if number, _, ok := readSecret(records.Text(values[fieldReceipt])); err != nil || ok && number == a.Number {
		return err
	}
	replaced, err := b.replacedReceipts(holder)
	switch i := slices.IndexFunc(replaced, func(old replacedReceipt) bool { return old.Number == a.Number }); {
	case err != nil:
		return err
	case i < 0:
		return b.checkLateReceipt(holder, a)
	case a.at > replaced[i].at:
		return errReplaced
	}
	return nil
}

// checkLateReceipt is checkReceipt for one that was handed out behind a cut line, by a step that had no effect.
// It counts until the office dismisses that step or gives another receipt.
func (b *Citizens) checkLateReceipt(r *domain.Record, a *arrival) error {
	steps, err := b.app.Records.WithoutEffect(r)
	if err != nil {
		return err
	}
	for _, late := range steps {
		i := slices.IndexFunc(late.Sealed, func(f envelope.SealedField) bool { return f.Path == fieldReceipt && f.Part == seal.Full })
		if late.Step != stepGive || i < 0 {
			continue
		}
		secret, err := b.app.Records.Inspect(r).Field(late.Sealed[i])
		if err != nil && !ledger.Unreadable(err) {
			return err
		}
		if number, _, ok := readSecret(secret); !ok || number != a.Number {
			continue
		}
		replaces := func(e domain.Entry) bool { return givesReceipt(e) && late.At < e.At && e.At < a.at }
		if r.Quotes(late.Op) || slices.ContainsFunc(r.Steps, replaces) {
			return errReplaced
		}
		return nil
	}
	return errNotYet // A restored box may lack the receipt, or know an earlier one.
}

// keepFromReplaced enters what a portal took before it knew of the replacement. The desk reads it, and no receipt shows it.
func (b *Citizens) keepFromReplaced(ctx context.Context, box policy.Caller, subject envelope.RecordID, a *arrival) error {
	addition := b.additionOf(a)
	addition.Fields = map[string]any{domain.FieldTitle: "有人用已作废的凭证留言", "source": "public", fieldFollowed: false}
	r, err := b.app.Records.Record(subject)
	if err != nil {
		return err
	}
	addition.Confidential = addition.Confidential || b.isRestricted(r)
	apart, err := b.app.Intake.AddToUnknown(ctx, box, subject, addition)
	if err != nil {
		return err
	}
	return b.attach(ctx, apart.ID, a)
}

// refusedAsNotYet turns a refusal into errNotYet, so that the message reaches the desk instead of being lost.
func refusedAsNotYet(err error) error {
	if err != nil && unlessLate(err) == nil {
		return errNotYet
	}
	return err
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
	if _, err := b.app.Records.Record(id); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	open := map[string]any{domain.InStart: a.at} // the citizen waits since then
	report := intake.Report{ID: id, Kind: records.KindEvent, Step: "report", Fields: b.fields(a), Open: open, Confidential: a.Confidential}
	if err := b.asApplication(&report, a); err != nil {
		return err
	}
	_, err := b.app.Intake.TakeIn(ctx, caller, report)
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
	if a.Notify {
		f[fieldReceipt] = secretOf(withPhone(a.window, a.Phone), a.Number, a.Answer)
	}
	if a.Other != "" {
		f["people/0/name"], f["people/0/remark"] = a.Other, "对方当事人"
	}
	if a.Wish == wire.WishMediation && a.Type != "" {
		f["dispute_type"] = a.Type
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
	o := b.app.Node.Policy().ByCode[tenant]
	if o == nil || o.Lng == 0 {
		return true
	}
	return max(at.Lng-o.Lng, o.Lng-at.Lng, at.Lat-o.Lat, o.Lat-at.Lat) < farthest
}

// attach adds the pictures of a message. Each counts once by its key.
func (b *Citizens) attach(ctx context.Context, id envelope.RecordID, a *arrival) error {
	return b.attachAs(ctx, b.app.Commands.SystemCaller(a.tenant), id, a)
}

func (b *Citizens) attachAs(ctx context.Context, caller policy.Caller, id envelope.RecordID, a *arrival) error {
	for i, f := range a.Files {
		one := io.LimitReader(a.files, f.Size)
		caller.Key = a.key(fmt.Sprint("file ", i))
		_, err := b.app.Files.Attach(ctx, caller, id, files.Upload{Name: f.Name, Media: f.Media, Body: one})
		var wrong *errs.InputError
		if errors.As(err, &wrong) { // a picture that no box takes: the words stand
			b.app.Log.Warn("a citizen's file was left out", "record", id, "err", err)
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

package matter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Accused reads offices and colleagues by code, id or name, as a list or as
// people write one.
func (rd *Reader) Accused(f *domain.Field, v any) {
	given, ok := StringList(v)
	if text, is := v.(string); is {
		given, ok = strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(" \n\t、，,；;", r) }), true
	}
	if !ok {
		rd.wrong.Add(f.Key, "not_text", f.Title.ZH+"应是列表", f.Title.EN+" must be a list.")
		return
	}
	var out policy.Accused
	for _, name := range given {
		of, known := rd.accusable(name)
		if !known {
			rd.wrong.Add(f.Key, "unknown_code", "“"+name+"”不是本地单位或人员，请从列表中选择；都不涉及的，选“不涉及”",
				"“"+name+"” is no office or colleague here. Pick from the list, or say that nobody here is accused.")
			return
		}
		if !slices.Contains(out, of) {
			out = append(out, of)
		}
	}
	if len(out) > 1 && slices.Contains(out, domain.NobodyAccused) {
		rd.wrong.Add(f.Key, "contradiction", "选了“不涉及”，就不能再选单位或人员", "Either nobody here is accused, or those whom you name.")
		return
	}
	if len(out) == 0 {
		rd.Out.Open[f.Key] = nil
		return
	}
	rd.Out.Text = append(rd.Out.Text, TextValue{Path: f.Key, Value: domain.AccusedText(out)})
}

// accusable finds an organisation or a colleague by what people call them. A
// name that several bear must be picked from the list.
func (rd *Reader) accusable(name string) (of string, ok bool) {
	if name == domain.NobodyAccused || strings.HasPrefix(name, "不涉及") {
		return domain.NobodyAccused, true
	}
	name = rd.unit(name)
	if _, ok := rd.P.ByCode[name]; ok || rd.isAccount(name) {
		return name, true
	}
	var found []string
	for code, o := range rd.P.ByCode {
		if o.Name == name {
			found = append(found, code)
		}
	}
	for id := range rd.P.Accounts {
		if known, _ := rd.Box.Lookup.PersonalName(id); known == name {
			found = append(found, id.String())
		}
	}
	if len(found) != 1 {
		return "", false
	}
	return found[0], true
}

// A matter that accuses somebody goes to those whom it names, and never to the
// accused. The writer holds this by what a step makes of the record, so that it
// holds whatever the step: sent, escalated, returned, merged, taken back,
// dispatched to whoever is near. A fold cannot, since it does not read who is
// accused; and no verdict of an earlier release changes.

// guardAccused refuses what would hand such a matter to the accused, or to
// people of whom nobody knows yet whether they are.
func (t *Turn) guardAccused(by envelope.Actor, before, after *domain.Record) error {
	before, after = before.Bare(), after.Bare()
	if err := t.guardInherited(by, before, after); err != nil {
		return err
	}
	p := t.Policy()
	def, known := p.Definition(after.Definition)
	if before == nil {
		before = &domain.Record{Holder: after.Custodian, Custodian: after.Custodian}
	}
	was := domain.Accuses(def, before)
	if !known || !was && !domain.Accuses(def, after) || after.Erased {
		return nil
	}
	old, err := t.Matters.Lookup.AccusedOf(before)
	if err != nil {
		return err
	}
	now, err := t.Matters.Lookup.AccusedOf(after)
	if err != nil {
		return err
	}
	c := handing{p: p, def: def, by: by, before: before, after: after, accused: now}
	if was && (!domain.Accuses(def, after) && old.Somebody() || len(old) > 0 && len(now) == 0) {
		c.wrong.Add(domain.FieldAccused, "accused", "检举控告有具体对象，不能改作其他类别；确属误登记的，先把涉及对象更正为“不涉及”",
			"Somebody here is accused, so this stays an accusation. If that was a mistake, correct who is accused first.")
		return &c.wrong
	}
	if !domain.Accuses(def, after) {
		return nil
	}
	worksHere := func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		return err == nil && p.Works(account) && p.Accounts[id].Tenant == after.Custodian
	}
	if !was && !by.User.IsZero() && by.User != after.CreatedBy && !domain.AsksAccused(def) &&
		!slices.ContainsFunc(domain.Named(def, after), worksHere) {
		c.wrong.Add(records.FieldRestricted, "no_reader", "“"+def.Title.ZH+"”不能指定知悉人员，按举报保密后就没有人能看了；请在原事件上办，或另行登记检举控告",
			"This kind names no readers, so nobody could open it afterwards. Restrict its source event, or register an accusation.")
	}
	if !was && !by.User.IsZero() && c.strandsOffer() {
		c.wrong.Add(records.FieldRestricted, "no_reader", "此件正在移交，按举报保密后就没有人能接收或撤回；请先让值班室撤回移交",
			"This matter is being handed over, and nobody could take it over or withdraw the offer afterwards. Have the desk withdraw it first.")
	}
	c.people()
	c.offices()
	c.forwarded()
	if err := c.merged(t); err != nil {
		return err
	}
	return c.wrong.OrNil()
}

// handing is what changes between two states of a matter that accuses.
type handing struct {
	p             *policy.Policy
	def           *domain.Definition
	by            envelope.Actor
	before, after *domain.Record
	accused       policy.Accused
	wrong         errs.InputError
}

// strandsOffer reports whether the matter has an open offer that none of its readers may withdraw, and can get no other reader.
func (c *handing) strandsOffer() bool {
	name, _ := records.StepOf(c.def, domain.WithdrawOffer)
	withdraw, exists := c.def.Step(name)
	if !exists || c.after.Offer == nil || domain.AsksAccused(c.def) {
		return false
	}
	return !slices.ContainsFunc(domain.Named(c.def, c.after), func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		return err == nil && c.p.Works(account) &&
			slices.ContainsFunc(withdraw.Roles, func(role string) bool { return policy.HasRole(c.p.Accounts[id].Grants, role) })
	})
}

// people who are to know of it are not accused, and are named only once it is
// known who is.
func (c *handing) people() {
	named := c.after.List(domain.FieldAssigned)
	if c.unasked() && slices.ContainsFunc(named, c.isNew) {
		c.wrong.Add(domain.FieldAssigned, "not_asked", "请先登记是否涉及本地单位和人员，再指定知悉人员", "Say first who is accused, and then who may know.")
	}
	if domain.AsksAccused(c.def) && len(named) == 0 && len(c.before.List(domain.FieldAssigned)) > 0 {
		c.wrong.Add(domain.FieldAssigned, "required", "至少留一名知悉人员", "Somebody must go on knowing of it.")
	}
	involved := func(name string) bool { return c.accused.Involves(c.p, c.after, name) }
	responsible := slices.DeleteFunc(slices.Clone(c.after.List(domain.FieldResponsible)), func(name string) bool {
		return slices.Contains(c.before.List(domain.FieldResponsible), name) // it gives no sight
	})
	for path, people := range map[string][]string{domain.FieldAssigned: named, domain.FieldResponsible: responsible} {
		if slices.ContainsFunc(people, involved) {
			c.wrong.Add(
				path,
				"accused",
				"所选人员中有被检举控告的人，或在被检举控告单位工作的人，请另选",
				"One of these people is accused, or works for an accused office. Choose others.",
			)
		}
	}
	if slices.ContainsFunc(responsible, func(name string) bool { return !slices.Contains(named, name) && !involved(name) }) {
		c.wrong.Add(domain.FieldResponsible, "not_named", "包案领导要先列入知悉人员", "Name the responsible leader among those who may know first.")
	}
}

// unasked: a person goes on with a matter of which nobody has said whom it accuses.
func (c *handing) unasked() bool {
	return len(c.accused) == 0 && !c.before.ID.IsZero() && !c.by.User.IsZero()
}

func (c *handing) isNew(account string) bool {
	return account != c.by.User.String() && !slices.Contains(c.before.List(domain.FieldAssigned), account)
}

// offices: it goes where somebody is who may know of it; to an office as a
// whole nothing is told.
func (c *handing) offices() {
	if len(c.after.Copies) > len(c.before.Copies) || len(c.after.Assists) > len(c.before.Assists) {
		c.wrong.Add("targets", "accused", "检举控告不抄告单位，也不请求单位协办；需要谁参与，请在“回避和知悉人员”中指定到人",
			"An accusation is not copied to offices, nor do they help as a whole. Name the people who are to take part.")
	}
	if c.after.Holder != c.before.Holder && c.after.Holder != c.after.Custodian {
		c.sent(c.after.Holder)
	}
	if c.after.Offer != nil && c.before.Offer == nil {
		c.sent(c.after.Offer.To)
	}
	c.recalled()
}

// recalled refuses a recall to a township that is accused, or might be. In any other township the box names a handler.
func (c *handing) recalled() {
	to, offer := c.after.Custodian, c.before.Offer
	toTownship := to != c.before.Custodian && (offer == nil || offer.To != to) && !c.by.User.IsZero() && c.p.AboveTenant(to) != ""
	if toTownship && (len(c.accused) == 0 || c.accused.Reaches(c.p, to)) {
		c.sent(to)
	}
}

func (c *handing) sent(to string) {
	switch {
	case len(c.accused) == 0 && c.before.ID.IsZero(): // taken, and nobody there knows of it
	case len(c.accused) == 0 && c.by.Role == domain.RoleBox && to == c.p.AboveTenant(c.before.Custodian): // nobody here may read it
	case len(c.accused) == 0 && status.Held(c.def, c.before):
		c.wrong.Add("to", "not_asked", "此件暂按保密处理，请先解除保密，或办“回避和知悉人员”",
			"This matter is held for the desk. Lift the hold, or say who is accused.")
	case len(c.accused) == 0:
		c.wrong.Add("to", "not_asked", "还没有登记是否涉及本地单位和人员，请先办“回避和知悉人员”", "Nobody has said yet who is accused. Say that first.")
	case c.accused.Bars(c.p, c.before, to):
		c.wrong.Add(
			"to",
			"accused",
			"不得把检举控告转给被检举控告的单位或其下属（信访工作条例第三十条）",
			"An accusation must not reach the accused office, nor what lies below it.",
		)
	case !slices.ContainsFunc(domain.Named(c.def, c.after), func(id string) bool { return c.p.WorksAt(id, to) }):
		c.wrong.Add(domain.FieldAssigned, "nobody_there", "请在知悉人员中指定"+c.p.Name(to)+"的具体承办人", "Name who handles it at "+c.p.Name(to)+".")
	}
}

// forwarded: what accuses those who lead a house goes to the level above it.
func (c *handing) forwarded() {
	to := c.after.Text(domain.FieldForwarded)
	switch {
	case to != domain.ForwardedToOwn || to == c.before.Text(domain.FieldForwarded):
	case len(c.accused) == 0:
		c.wrong.Add(domain.FieldForwarded, "not_asked", "还没有登记涉及谁，只能转送上一级；或者先办“回避和知悉人员”",
			"Nobody has said yet who is accused. Forward it to the level above, or say that first.")
	case c.accused.Leads(c.p, c.after.Custodian):
		c.wrong.Add(domain.FieldForwarded, "accused", "反映的是本单位或本单位领导，请转送上一级纪检监察机关",
			"It accuses this house or who leads it. Forward it to the level above.")
	}
}

// merged: only with another accusation whose people are not accused here.
func (c *handing) merged(t *Turn) error {
	others := slices.DeleteFunc(append(slices.Clone(c.after.Children), c.after.Parent), func(id envelope.RecordID) bool {
		return id.IsZero() || id == c.before.Parent || slices.Contains(c.before.Children, id)
	})
	for _, id := range others {
		r, err := t.Record(id)
		if err != nil {
			return err
		}
		def, _ := c.p.Definition(r.Definition)
		accused := slices.ContainsFunc(domain.Named(def, r), func(name string) bool { return c.accused.Involves(c.p, c.after, name) })
		if !domain.Accuses(def, r.Bare()) || accused {
			c.wrong.Add(
				"record",
				"accused",
				"检举控告只能与同类事项归并，且对方的知悉人员不能是被检举控告的人",
				"An accusation is merged only with another one of which no accused knows.",
			)
		}
	}
	return nil
}

// nameReaders says with an operation who may know of a matter that accuses
// somebody. Who registers it does; once it is known who is accused, so do
// those at its desk who are not.
func (t *Turn) nameReaders(d *Draft, r *domain.Record, op *envelope.Operation) error {
	step := d.Step
	if late, adopts := d.Def.Step(records.Text(op.Open[domain.InStep])); adopts && step.Effect == domain.Adopt {
		step = late
	}
	corrector := d.corrector()
	if r = r.Bare(); d.Held || !domain.WouldAccuse(d.Def, r, op) || !domain.AsksAccused(d.Def) || !mayName(step) && corrector == "" {
		return nil
	}
	after, ok := t.preview(r, op)
	if !ok {
		return nil // refused anyway
	}
	of, err := t.Matters.Lookup.AccusedOf(after)
	if err != nil {
		return err
	}
	first := r == nil || !domain.Accuses(d.Def, r)
	if !first && len(of) == 0 && !d.Caller.User.IsZero() && step.Effect != domain.Amend && step.ID != StepName {
		delete(op.Open, domain.FieldAssigned) // an earlier program goes on, and the matter stays with those who have it
	}
	asked := slices.ContainsFunc(op.Sealed, func(f envelope.SealedField) bool { return f.Path == domain.FieldAccused })
	if !first && !asked {
		return nil
	}
	chosen, _ := op.Open[domain.FieldAssigned].([]string)
	named := slices.Clone(after.List(domain.FieldAssigned))
	if len(of) == 0 && after.Import == "" {
		named, chosen = nil, nil // until somebody says who is accused it goes to nobody
	}
	byPerson := corrector != "" || !d.Caller.User.IsZero()
	if me := cmp.Or(corrector, d.Caller.User.String()); first && byPerson && !slices.Contains(named, me) {
		named = append(named, me)
	}
	if named = t.Policy().ToKnow(d.Def, after, of, named, chosen); len(named) > 0 {
		op.Open[domain.FieldAssigned] = named
	}
	return nil
}

// preview is what a step would make of a record.
func (t *Turn) preview(r *domain.Record, op *envelope.Operation) (*domain.Record, bool) {
	try := *op
	t.Place(&try, r)
	after, v := domain.Fold(r, &try, t.Policy())
	return after, v.Code == envelope.Applied && after != nil
}

// mayName: the step can set who handles the matter.
func mayName(s *domain.Step) bool {
	return s.Effect == domain.Create || s.Effect == domain.Amend ||
		slices.ContainsFunc(s.Fields, func(f domain.StepField) bool { return f.Key == domain.FieldAssigned })
}

// A matter that accuses somebody is seen by few, so it must not be lost with
// them: whoever registered it leaves, or is away. The box reads who is accused,
// and names the next one itself: when nobody of those named can work any more,
// and when one alone has let it become late. Who goes to work for the accused
// is named no longer. The timeline says so.

const namedEvery = 10 * time.Minute

// StepName is the step that says who is accused and who may know.
const StepName = records.StepName

// EnsureReaders gives each accusation of the box's tenants at least one reader.
func (b *Matters) EnsureReaders(ctx context.Context) error {
	if b.Ledger.Organisation() == "" || b.Ledger.Storage.Space.Take(0) != nil {
		return nil
	}
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	failed, orphans, announced := b.restateAccusations(ctx), int64(0), map[envelope.RecordID]bool{}
	for _, custodian := range b.Ledger.Policy.Load().SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		err := b.Ledger.EachBetween(records.KeyOf("g", custodian), 0, math.MaxInt64, func(r *domain.Record) error {
			named, err := b.nameNext(ctx, r, nil)
			if !named {
				orphans++
			}
			// The other records of its complaint get their next readers without a step, so the search index has to be told.
			failed = errors.Join(failed, err, b.announceOnce(ctx, r.ID, announced)) // one that fails keeps nobody from the others
			return ctx.Err()
		})
		failed = errors.Join(failed, err)
	}
	b.Orphans.Store(orphans)
	return failed
}

// callForHandler runs EnsureReaders at once if none of an accusation's readers can take its next step. The accusations of one
// complaint may accuse each other's readers, so it looks at all of them. Refusing such a reader would reveal whom the other accuses.
func (b *Matters) callForHandler(def *domain.Definition, r *domain.Record) error {
	if !domain.Accuses(def, r.Bare()) {
		return nil
	}
	p := b.Ledger.Policy.Load()
	of, err := b.Lookup.AccusedOf(r)
	relatives, unread := b.Ledger.Relatives(r)
	for _, each := range append(relatives, r) {
		kind, known := p.Definition(each.Definition)
		if !known || !domain.Accuses(kind, each.Bare()) {
			continue
		}
		named := domain.Named(kind, each)
		lostReaders := len(named) == 0 && (each != r || len(domain.Named(kind, each.Bare())) > 0)
		if lostReaders || len(p.MissingHandler(kind, each, of, named)) > 0 {
			b.wakeKeepNamed()
		}
	}
	return errors.Join(err, unread)
}

func (b *Matters) wakeKeepNamed() {
	select {
	case b.unhandled <- struct{}{}:
	default:
	}
}

// UpdateStandIns takes the stand-in of everybody who is away today. That can change the readers of a complaint that accuses somebody.
func (b *Matters) UpdateStandIns(standIns map[string]string) {
	if b.Ledger.SetStandIns(standIns) {
		b.wakeKeepNamed()
	}
}

// AddPresentReader names one more reader of an accusation whose readers are all away, once it says who is accused.
// It passes over the unavailable accounts, which must include those readers.
func (b *Matters) AddPresentReader(ctx context.Context, r *domain.Record, unavailable []string) error {
	_, err := b.nameNext(ctx, r, unavailable)
	return err
}

// nameNext names one more person where a matter needs one. It reports whether the matter has a reader afterwards.
// Accounts are given as unavailable only if all of its readers are away.
func (b *Matters) nameNext(ctx context.Context, r *domain.Record, unavailable []string) (bool, error) {
	p := b.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if !known || r.Erased || r.Merged() {
		return true, nil
	}
	of, err := b.Lookup.AccusedOf(r)
	if err != nil {
		return true, err
	}
	named := domain.Named(def, r)
	accused := func(account string) bool { return of.Involves(p, r, account) } // who changed office may be, since
	able := slices.DeleteFunc(slices.Clone(named), func(account string) bool { return !p.Works(account) || accused(account) })
	why, handler := "", p.MissingHandler(def, r, of, able)
	switch late := status.IsOpen(def, r) && r.HighestCard() != ""; {
	case len(able) == 0:
		why = "原知悉人员已不在岗或需要回避，系统指定下一人"
	case status.Held(def, r): // its readers follow the roster
		return true, nil
	case len(unavailable) > 0 && len(of) > 0 && len(able) < policy.MostNamed:
		why, handler = "知悉人员都已外出，系统增加一人", nil
	case len(handler) > 0 && !status.IsOpen(def, r):
		why = "现有知悉人员都无法联系反映人，系统增加一人"
	case len(handler) > 0:
		why = "现有知悉人员都不能办理下一步，系统增加一人"
	case len(able) == 1 && late:
		why = "临近期限或已逾期，系统增加一人"
	case !slices.ContainsFunc(named, accused):
		return true, nil
	}
	if why != "" {
		mentions, err := b.Protection.ReportMayAccuse(r)
		if err != nil {
			return true, err
		}
		next := p.ReadersAt(def.Family, r.Custodian, func(account string) bool {
			return !accused(account) && !slices.Contains(able, account) && (len(of) > 0 || !mentions(account)) &&
				!slices.Contains(unavailable, account)
		})
		if next = append(handler, next...); len(next) == 0 {
			return len(able) > 0, nil
		}
		able = append(able, next[0])
	}
	_, err = b.StepWith(ctx, b.Ledger.SystemCaller(r.Custodian), r.ID, StepName, "",
		Input{Fields: map[string]any{domain.FieldAssigned: able}, Note: cmp.Or(why, "知悉人员调入被检举控告的单位，系统予以回避")}, nil)
	return true, err
}

// restateAccusations brings matters of earlier versions of their kind, which do
// not ask who is accused, under the one in force. Each kind is gone through once.
func (b *Matters) restateAccusations(ctx context.Context) (failed error) {
	p := b.Ledger.Policy.Load()
	for _, def := range p.Kinds() {
		mark := []byte(fmt.Sprintf("accusations/%s/%d", def.ID, def.Version))
		if _, done, err := b.Ledger.KV.Get(records.BucketBox, mark); err != nil || done || !domain.AsksAccused(def) {
			if err != nil {
				return err
			}
			continue
		}
		var left error
		yield := custody.PerBatch(b.Ledger.Yield)
		restate := func(r *domain.Record) error {
			yield(ctx) // people first
			left = errors.Join(left, b.restateAccusation(ctx, p, def, r))
			return ctx.Err()
		}
		err := b.Ledger.EachBetween(records.KeyOf("ko", def.ID), 0, math.MaxInt64, restate) // Open ones do not wait behind the archive.
		if err == nil {
			err = b.Ledger.EachBetween(records.KeyOf("k", def.ID), 0, math.MaxInt64, restate)
		}
		if err = errors.Join(err, left); err == nil {
			err = b.Ledger.KV.Put(records.BucketBox, mark, []byte{1}, time.Time{})
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (b *Matters) restateAccusation(ctx context.Context, p *policy.Policy, now *domain.Definition, r *domain.Record) error {
	old, known := p.Definition(r.Definition)
	if !known || domain.AsksAccused(old) || !domain.Accuses(old, r.Bare()) || !b.Ledger.HoldsSeat(r.Custodian) ||
		r.Erased || r.Merged() || r.Refused {
		return nil
	}
	named, err := b.workedOn(p, old, r)
	if err != nil {
		return err
	}
	return b.Transact(ctx, func(t *Turn) error {
		r, err := t.Record(r.ID)
		if err != nil || r.Definition.Version >= now.Version {
			return err
		}
		by := envelope.Actor{Organisation: r.Custodian, Role: domain.RoleBox}
		_, ref, _ := t.Policy().Kind(now.ID)
		step, _ := records.StepOf(now, domain.Restate)
		if _, err = t.Stage(&envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: step, Definition: ref, Actor: by},
			nil); err != nil {
			return err
		}
		if len(named) == 0 {
			return nil // the box names somebody, see nameNext
		}
		_, err = t.Stage(&envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: StepName, Definition: ref, Actor: by,
			Open: map[string]any{domain.FieldAssigned: named}}, nil)
		return err
	})
}

// workedOn are those who know an older matter: who registered it, who handles
// it and who moved it, unless the matter mentions them.
func (b *Matters) workedOn(p *policy.Policy, def *domain.Definition, r *domain.Record) ([]string, error) {
	mentions, err := b.Protection.ReportMayAccuse(r)
	if err != nil {
		return nil, err
	}
	var named []string
	add := func(account string) {
		if p.Works(account) && !slices.Contains(named, account) && len(named) < policy.MostNamed {
			named = append(named, account)
		}
	}
	add(r.CreatedBy.String())
	for _, account := range r.List(domain.FieldAssigned) {
		if !mentions(account) {
			add(account)
		}
	}
	for _, e := range r.Steps {
		if account := e.Actor.User.String(); e.Effect == domain.Move && !mentions(account) {
			add(account)
		}
	}
	return named, nil
}

// namedCheck says that a matter waits for somebody who may know of it, and
// nothing else about it.
func (b *Matters) namedCheck() []health.Check {
	n := b.Orphans.Load()
	if n == 0 {
		return nil
	}
	return []health.Check{{Name: "named", OK: false, Text: health.Say(
		"%d 件需回避的事项没有可以承办的人，请增设一名信访或值班人员账号，系统会自动交给他",
		"%d matters that not everybody may know of have nobody to handle them: "+
			"make an account for another officer, who gets them by themselves",
		n,
	)}}
}

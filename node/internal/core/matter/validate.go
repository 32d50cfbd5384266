package matter

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// validate refuses a draft that breaks a rule which the fold cannot check, because it needs a text or a second record.
// Every draft passes it, in the writer's turn or in a dry run, so a rule for all steps is one more guard in this list.
//
// Private texts, notes and file names are in d.Values.Text. Labels, such as the names of organisations, are strings in d.Values.Open.
// A guard sees neither the content of an attachment nor a text that is quoted in its encrypted form.
// It gets a nil record for a creation, and must not block or change anything.
func (t *Turn) validate(d *Draft, r *domain.Record) error {
	p := t.Policy()
	if err := guardReading(p, d, r); err != nil {
		return err // The other guards' reasons may quote the record.
	}
	if err := cmp.Or(
		t.guardErasing(d, r),
		t.guardServed(d, r),
		t.guardAdoption(d, r),
		t.guardWithdrawal(d, r),
		guardPause(d, r),
		guardMerge(d, r),
		guardAcceptance(d, r),
		guardMeasured(p, d, r),
		guardClosed(p, d, r),
		guardTownship(p, d, r),
		t.guardDates(d, r),
	); err != nil {
		return err
	}
	return t.guardByKind(d, r)
}

// guardReading refuses a step on a record that the caller may not read, unless policy.ReadsEnough declares it.
// A request may give its record away, so its later steps are also judged by the record as the request found it.
func guardReading(p *policy.Policy, d *Draft, r *domain.Record) error {
	enough := func(r *domain.Record) bool {
		if d.Open[domain.InDocument] != nil { // A scan that stands for a paper changes the dossier.
			return policy.Reads(p, d.Caller.Subject, d.Def, r)
		}
		return policy.ReadsEnough(p, d.Caller.Subject, d.Def, d.Step, r)
	}
	if r == nil || d.Step.Effect == domain.Create || enough(r) || d.n > 1 && d.before != nil && enough(d.before) {
		return nil
	}
	return errs.ErrForbidden
}

// guardByKind applies the rules of single kinds and steps, among them those of the features.
func (t *Turn) guardByKind(d *Draft, r *domain.Record) error {
	var wrong errs.InputError
	if r != nil {
		if t.guardElsewhere(d, r, &wrong); len(wrong.Fields) > 0 {
			return &wrong
		}
	}
	switch {
	case d.Def.ID == records.KindAccount:
		if err := t.guardAccount(d, r); err != nil {
			return err
		}
		return t.guardPerson(d, r)
	case d.Def.ID == records.KindOrganisation:
		return cmp.Or(t.guardOrganisation(d, r), guardUnit(t.Policy(), d, r))
	case r == nil && d.Def.Family != domain.FamilyRegister:
		t.unique(d, &wrong)
	case d.Step.Effect == domain.Extend && lookup.RedOn(r, t.clockOf(d)):
		// A red card voids a request for more time, as in the provincial
		// system.
		wrong.Add("clock", "red_card", "已亮红牌，延期申请失效", "A red card stands: the request for more time is void.")
	case d.Step.Effect == domain.IssueCard && d.Open[domain.InColour] == nil && d.Values.Open[domain.InLimit] == nil &&
		lookup.RedOn(r, t.clockOf(d)):
		wrong.Add("colour", "red_card", "已亮红牌，不再亮牌", "A red card stands: no further card is issued.")
	case d.Step.Effect == domain.LiftCard && t.fromAbove(d, r):
		wrong.Add("colour", "card_from_above", "这块牌是上级亮的，由上级取消", "The county issued this card, and the county lifts it.")
	default:
		t.guardByFeatures(d, r, &wrong)
	}
	return wrong.OrNil()
}

func (t *Turn) guardByFeatures(d *Draft, r *domain.Record, wrong *errs.InputError) {
	for _, hook := range t.Matters.StepHooks.Steps {
		if hook.Validate != nil {
			hook.Validate(t, d, r, wrong)
		}
	}
}

// unique refuses a user name or code that was taken since it was checked.
func (t *Turn) unique(d *Draft, wrong *errs.InputError) {
	switch d.Def.ID {
	case records.KindAccount:
		if _, taken := t.Policy().Holder(t.Policy().TenantOfCaller(d.Caller), records.Text(d.Values.Open["username"])); taken {
			wrong.Add("username", "taken", "用户名已有人使用，请换一个", "The user name is taken. Choose another.")
		}
	case records.KindOrganisation:
		if t.Policy().CodeTaken(records.Text(d.Values.Open["code"])) {
			wrong.Add("code", "taken", "代码已经使用，请换一个代码", "The code is in use. Choose another.")
		}
	}
}

func (t *Turn) clockOf(d *Draft) string {
	s, _ := d.Values.Open[domain.InClock].(string)
	return s
}

func (t *Turn) fromAbove(d *Draft, r *domain.Record) bool {
	round, _ := d.Values.Open[domain.InRound].(int64)
	card := slices.IndexFunc(r.Cards, func(c domain.Card) bool {
		return c.Clock == t.clockOf(d) && c.Round == round && c.Colour == records.Text(d.Values.Open[domain.InColour])
	})
	return card >= 0 && lookup.CardFromAbove(t.Policy(), d.Caller, r, r.CardsInForce()[card])
}

// fieldMOJ is the statistics type of the justice ministry, derived from the
// dispute type where nobody chose one.
const (
	FieldMOJ     = "moj_type"
	TableMOJ     = "dispute_type_moj"
	TableDispute = "dispute_type"
	MappingMOJ   = "gbt_to_moj"
)

func (b *Matters) deriveTypes(def *domain.Definition, v *Values) {
	dispute, ok := v.Open["type"].(string)
	if _, has := def.FieldAt(FieldMOJ); !ok || !has || v.Open[FieldMOJ] != nil {
		return
	}
	if m, ok := b.Ledger.Kinds.Embedded.Mapping(MappingMOJ); ok {
		v.Open[FieldMOJ] = m.Map(dispute)
	}
}

const (
	fieldPrevented = "prevented"
	fieldCrime     = "prevented_crime"
	fieldPetition  = "prevented_petition"
)

// derivePrevented: what was prevented in particular was prevented in general.
func (v *Values) derivePrevented() {
	if v.Open[fieldCrime] == true || v.Open[fieldPetition] == true {
		v.Open[fieldPrevented] = true
	}
}

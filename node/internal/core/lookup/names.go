package lookup

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// LateText opens a value of a step without effect, "" where it has none.
func (b *Lookup) LateText(r *domain.Record, l domain.LateStep, path string) string {
	for _, s := range l.Sealed {
		if s.Path == path && s.Part == 0 {
			text, err := b.Ledger.Open(r, s)
			if err != nil {
				return ""
			}
			return text
		}
	}
	return ""
}

// NameOf is an organisation's name, its code when it is not known here.
func (b *Lookup) NameOf(organisation string) string { return b.Ledger.Policy.Load().Name(organisation) }

// IsCounty reports whether an organisation is a county.
func (b *Lookup) IsCounty(organisation string) bool {
	o := b.Ledger.Policy.Load().ByCode[organisation]
	return o != nil && o.Level == domain.LevelCounty
}

// RoleName says a role in a language.
func (b *Lookup) RoleName(role, lang string) string {
	return b.Ledger.Kinds.Embedded.Label("role", role).In(lang)
}

// StepName says a step and the kind of matter that it was taken on.
func (b *Lookup) StepName(op *envelope.Operation) domain.Text {
	def, ok := b.Ledger.Policy.Load().Definition(op.Definition)
	if !ok {
		return domain.Text{ZH: op.Step, EN: op.Step}
	}
	name := domain.Text{ZH: def.Title.ZH + "：" + op.Step, EN: def.Title.EN + ": " + op.Step}
	if step, ok := def.StepOrWithdrawal(op.Step); ok {
		name = domain.Text{ZH: def.Title.ZH + "：" + step.Title.In("zh"), EN: def.Title.EN + ": " + step.Title.In("en")}
	}
	return name
}

// AccountName is StaffName for an ID as it stands in a field.
func (b *Lookup) AccountName(id string) string { return b.AccountNameIn(id, "zh") }

// AccountNameIn is AccountName with role and township in a language.
func (b *Lookup) AccountNameIn(id, lang string) string {
	rid, err := envelope.ParseRecordID(id)
	if err != nil {
		return id
	}
	return b.staffName(rid, lang)
}

// StaffName opens the name of an account; the box itself has a name too. This box cannot read the names
// of another tenant's staff, so it calls them by role and township.
func (b *Lookup) StaffName(id envelope.RecordID) string { return b.staffName(id, "zh") }

func (b *Lookup) staffName(id envelope.RecordID, lang string) string {
	if id.IsZero() {
		return "本机"
	}
	if name, ok := b.PersonalName(id); ok {
		return name
	}
	p := b.Ledger.Policy.Load()
	if account, ok := p.Accounts[id]; ok && account.Tenant != b.Ledger.Organisation() {
		role, place := domain.Text{ZH: "工作人员", EN: "Staff"}.In(lang), p.Name(account.Tenant)
		if len(account.Grants) > 0 {
			role = b.RoleName(account.Grants[0].Role, lang)
		}
		return domain.Text{ZH: role + "（" + place + "）", EN: role + " (" + place + ")"}.In(lang)
	}
	r, err := b.Ledger.Record(id)
	if err != nil {
		return "—"
	}
	return r.Text("username")
}

// PersonalName opens an account's name where this box may: those of other
// tenants are sealed to it.
func (b *Lookup) PersonalName(id envelope.RecordID) (string, bool) {
	if name, ok := b.Names.Load(id); ok {
		return name.(string), true
	}
	changes := b.accountChanges.Load()
	r, err := b.Ledger.Record(id)
	if err != nil {
		return "", false
	}
	f, ok := r.SealedAt("name", seal.Full)
	if !ok {
		return "", false
	}
	name, err := b.Ledger.Open(r, f)
	if err != nil {
		return "", false
	}
	b.Names.Store(id, name)
	if b.accountChanges.Load() != changes { // The name may have changed while it was read.
		b.Names.Delete(id)
	}
	return name, true
}

// forgetChangedNames drops the remembered names of accounts that were written, here or at another box.
func (b *Lookup) forgetChangedNames(l *ledger.Load) {
	for _, row := range l.Batch.Rows {
		if row.Record != nil && row.Record.Definition.ID == records.KindAccount {
			b.accountChanges.Add(1)
			b.Names.Delete(row.Record.ID)
		}
	}
}

// TargetName names an organisation or a colleague.
func (b *Lookup) TargetName(p *policy.Policy, t string) string {
	if _, ok := p.ByCode[t]; ok {
		return p.Name(t)
	}
	return b.AccountName(t)
}

// AccountChanges counts the writes of accounts that the store has taken.
func (b *Lookup) AccountChanges() uint64 { return b.accountChanges.Load() }

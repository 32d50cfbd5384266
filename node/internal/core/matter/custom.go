package matter

import (
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// EntryType is a sort of custom entry that this release knows. Features use it through app.EntryType.
type EntryType struct {
	Name   string
	Title  domain.Text
	Fields []domain.Field
}

// entryFieldTypes lacks the labels, because free text in the open could never be erased.
var entryFieldTypes = []domain.FieldType{domain.TypeText, domain.TypeCode, domain.TypeCodes, domain.TypeOrg, domain.TypeOrgs,
	domain.TypeAccount, domain.TypeInt, domain.TypeMoney, domain.TypeBool, domain.TypeDate, domain.TypeTime}

// DeclareEntry makes a sort of entry known.
func (b *Matters) DeclareEntry(t EntryType) error {
	if _, taken := b.StepHooks.Entries[t.Name]; taken || envelope.CheckIdentifier(t.Name) != nil {
		return fmt.Errorf("the name %q of an entry is taken, or is no identifier", t.Name)
	}
	for _, f := range t.Fields {
		holdsUnits := f.Type == domain.TypeOrg || f.Type == domain.TypeOrgs
		switch {
		case !slices.Contains(entryFieldTypes, f.Type):
			return fmt.Errorf("entry %s: %s cannot have the type %q", t.Name, f.Key, f.Type)
		case f.Sensitivity == domain.SenseSecret:
			return fmt.Errorf("entry %s: %s cannot be secret, because an older release would show it to the desk", t.Name, f.Key)
		case holdsUnits != records.IsUnitKey(f.Key):
			return fmt.Errorf("entry %s: %s: exactly the keys of organisations end in unit or units", t.Name, f.Key)
		}
	}
	b.StepHooks.Entries[t.Name] = t
	return nil
}

// EntryValues is one entry that is to be written.
type EntryValues struct {
	Type   EntryType
	Values map[string]any // by key, as in Input.Fields
	Relay  Relay
}

// DraftEntry authorises and parses a custom entry for Submit.
func (b *Matters) DraftEntry(c policy.Caller, id envelope.RecordID, e EntryValues) (*Draft, error) {
	p := b.Ledger.Policy.Load()
	r, def, err := b.Lookup.VisibleOrRefused(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	if step, has := def.StepOrCustom(domain.StepCustomEntry); has && !policy.MayTake(p, c, def, step, r) {
		return nil, errs.ErrForbidden
	}
	return b.parseEntry(&Draft{Caller: c, Def: def, Ref: r.Definition, Record: id, before: r}, e)
}

// DraftEntryAfter parses a custom entry on a record that is created in the same request. The commit checks the caller's right.
func (b *Matters) DraftEntryAfter(c policy.Caller, create *Draft, e EntryValues) (*Draft, error) {
	return b.parseEntry(&Draft{Caller: c, Def: create.Def, Ref: create.Ref, Record: create.Record}, e)
}

// parseEntry gives the draft a copy of the engine's step that has the entry's fields as its inputs, so they are read like any others.
func (b *Matters) parseEntry(d *Draft, e EntryValues) (*Draft, error) {
	engine, has := d.Def.StepOrCustom(domain.StepCustomEntry)
	if !has {
		return nil, errs.ErrNotFound
	}
	step, in := *engine, Input{Inputs: map[string]any{}, Relay: e.Relay}
	for _, f := range e.Type.Fields {
		value := e.Values[f.Key]
		if f.Required && (value == nil || value == "") {
			return nil, errs.Wrong(f.Key, "required", "请填写"+f.Title.ZH, f.Title.EN+" is required.")
		}
		f.Key = domain.CustomPath(f.Key)[1:]
		step.Inputs, in.Inputs[f.Key] = append(step.Inputs, f), value
	}
	d.Step, d.Open = &step, map[string]any{domain.InCustomName: e.Type.Name}
	d.mac = b.requestMAC(d.Record.String(), step.ID, e.Type.Name, in)
	return d, b.Parse(b.Ledger.Policy.Load(), d, d.before, in)
}

// hasOthersWords reports whether a draft is a custom entry with the words of a person, or with words that the box relays.
func hasOthersWords(d *Draft) bool {
	return d.Step.Effect == domain.CustomEntry && (d.Relay != 0 || !d.Caller.User.IsZero())
}

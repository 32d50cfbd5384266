package intake

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

const (
	fieldClass      = "class" // of a petition
	classAccusation = "accusation"
)

// reasonToHold returns why a text is to be restricted, or "". A text that is restricted for
// another reason would still be read by every officer, so one that names an officer is an informer's.
func (in Intake) reasonToHold(tenant, text string, confidential bool) (string, error) {
	cues, err := in.matters.Lookup.CuesIn(tenant, text)
	if err != nil {
		return "", err
	}
	other := cues.OtherReason()
	noDesk, err := in.matters.Protection.LeavesNoDesk(tenant, text)
	p := in.matters.Ledger.Policy.Load()
	forCounty := noDesk && len(p.ReadersAt(domain.FamilyEvent, p.AboveTenant(tenant), p.Works)) > 0 // The hold takes it there.
	if cues.Accuse() || confidential || forCounty ||
		(other != "" || strings.Contains(text, "举报")) && cues.NamesColleague {
		return matter.Informed, err
	}
	return other, err
}

// WouldHold reports whether a report from outside with this text would be restricted on arrival.
func (in Intake) WouldHold(tenant, text string, confidential bool) (bool, error) {
	reason, err := in.reasonToHold(tenant, text, confidential)
	return reason != "", err
}

// holdReport restricts the creation of a report from outside if that asks for it, and names its first readers.
func (in Intake) holdReport(create *matter.Draft, text string) error {
	p, open, outside := in.matters.Ledger.Policy.Load(), create.Values.Open, create.Outside
	reason, err := in.reasonToHold(p.TenantOfCaller(create.Caller), text, outside.Confidential || open[fieldClass] == classAccusation)
	if reason == "" || err != nil {
		return err
	}
	path, value := restriction(create.Def, reason)
	if _, has := create.Def.FieldAt(path); !has { // MayArriveAs keeps such texts away from a kind that cannot be restricted.
		return nil
	}
	open[path] = value
	// The desk reads a restricted petition only if it is named, and it has to read a cry for help.
	if reason != matter.Informed && (create.Def.Family != domain.FamilyPetition || outside.History || !danger.In(text, outside.Words)) {
		return nil
	}
	return in.nameFirstReaders(create, text+"\n"+outside.About)
}

// holdEntry restricts the creation of a matter by a member of staff, and returns the box's step that says so in its history.
// That step keeps the value which the person had chosen, for the case that the hold is lifted.
func (in Intake) holdEntry(create *matter.Draft, text string) (*matter.Draft, error) {
	box := in.matters.Ledger.SystemCaller(in.matters.Ledger.Policy.Load().TenantOfCaller(create.Caller))
	mark, err := in.matters.DraftAfter(box, create, records.StepRestate, matter.Input{})
	if err != nil {
		return nil, err
	}
	mark.Open = marks.Held.Values()
	path, value := restriction(create.Def, matter.Informed)
	if chosen := create.Values.Open[path]; chosen != nil {
		mark.Open[domain.InReason] = chosen
	}
	create.Values.Open[path] = value
	return mark, in.nameFirstReaders(create, text)
}

// restriction returns the field and the value that restrict a matter for a reason.
func restriction(def *domain.Definition, reason string) (path, value string) {
	if reason == matter.Informed && def.Family == domain.FamilyPetition {
		return fieldClass, classAccusation
	}
	return records.FieldRestricted, reason
}

func (in Intake) nameFirstReaders(create *matter.Draft, text string) error {
	tenant := in.matters.Ledger.Policy.Load().TenantOfCaller(create.Caller)
	readers, err := in.readers(create.Def.Family, tenant, text, create.Caller.User, false)
	if len(readers) > 0 {
		create.Values.Open[domain.FieldAssigned], create.Held = readers, true
	}
	return err
}

// readers returns who reads a held text: the officers on shift whom it does not name, else the
// other officers whom it does not name, else those of the county. The shift's leader joins them
// when the matter is late. A member of staff who entered it reads it too, and is enough if they work at a desk.
func (in Intake) readers(family domain.Family, tenant, text string, author envelope.RecordID, late bool) ([]string, error) {
	p := in.matters.Ledger.Policy.Load()
	named := in.matters.Protection.MayAccuse(text)
	mayRead := func(account string) bool { return p.Works(account) && !named(account) }
	shift, err := in.matters.StepHooks.CurrentShift(tenant)
	if err != nil {
		return nil, err
	}
	var readers []string
	if shift != nil {
		readers = slices.DeleteFunc(slices.Clone(shift.List(domain.FieldAssigned)), func(id string) bool {
			return !mayRead(id) || !keepsSecrets(p, id)
		})
	}
	if len(readers) == 0 && mayRead(author.String()) && slices.ContainsFunc(p.Accounts[author].Grants, func(g domain.Grant) bool {
		return g.Role == domain.RoleDutyOfficer || g.Role == domain.RolePetitionOfficer || g.Role == domain.RoleCountyOfficer
	}) {
		readers = []string{author.String()}
	}
	if len(readers) == 0 {
		readers = p.ReadersAt(family, tenant, mayRead)
	}
	if above := p.AboveTenant(tenant); len(readers) == 0 && above != "" {
		readers = p.ReadersAt(family, above, mayRead)
	}
	if late && shift != nil {
		if leader := shift.Text("leader"); mayRead(leader) && keepsSecrets(p, leader) && !slices.Contains(readers, leader) {
			readers = append(readers, leader)
		}
	}
	if p.Works(author.String()) && !slices.Contains(readers, author.String()) {
		readers = append(readers[:min(len(readers), policy.MostNamed-1)], author.String())
	}
	return readers[:min(len(readers), policy.MostNamed)], nil
}

// keepsSecrets reports whether somebody's own roles are those of a desk. Being on the roster opens no held text.
func keepsSecrets(p *policy.Policy, account string) bool {
	id, err := envelope.ParseRecordID(account)
	return err == nil && slices.ContainsFunc(p.Accounts[id].Grants, func(g domain.Grant) bool {
		return slices.Contains(deskRoles, g.Role) || g.Role == domain.RolePetitionOfficer
	})
}

// textOf returns what the source sent: the texts of a matter and the notes that the box added.
func (in Intake) textOf(def *domain.Definition, r *domain.Record) (string, error) {
	values, err := in.matters.Lookup.PlainValues(r, def.Search.Text...)
	if err != nil {
		return "", err
	}
	var said []string
	for _, path := range def.Search.Text {
		said = append(said, records.Text(values[path]))
	}
	notes, err := in.notesOf(r, true)
	return strings.Join(append(said, notes...), "\n"), err
}

// notesOf returns the notes that the box added to a matter, with or without those about the reporter and the withdrawn ones.
// The texts of its custom entries count among those.
func (in Intake) notesOf(r *domain.Record, private bool) (notes []string, err error) {
	for _, e := range r.Appended {
		custom := private && e.Effect == domain.CustomEntry
		if e.Actor.Role != domain.RoleBox || e.Effect != domain.Note && !custom || !private && (marks.Of(e) != "" || e.Withdrawn) {
			continue
		}
		for _, f := range e.Written() {
			if f.Path != domain.InNote && !custom || f.Part != seal.Full {
				continue
			}
			note, err := in.matters.Ledger.Open(r, f)
			if err != nil && !ledger.Unreadable(err) {
				return nil, err
			}
			notes = append(notes, note)
		}
	}
	return notes, nil
}

// followRoster hands the held matters of a tenant to whoever is on shift now.
func (in Intake) followRoster(ctx context.Context, tenant string, _ int64) error {
	var failed error
	err := in.matters.Ledger.EachBetween(heldKey(tenant), 0, math.MaxInt64, func(r *domain.Record) error {
		failed = errors.Join(failed, in.updateReaders(ctx, r))
		return ctx.Err()
	})
	return errors.Join(failed, err)
}

func (in Intake) updateReaders(ctx context.Context, r *domain.Record) error {
	m := in.matters
	def, known := m.Ledger.Policy.Load().Definition(r.Definition)
	if !known || !status.Held(def, r) || !domain.Accuses(def, r.Bare()) || r.Offer != nil {
		return nil
	}
	text, err := in.textOf(def, r)
	if err != nil {
		return err
	}
	about, err := in.accusedInOrigin(r)
	if err != nil {
		return err
	}
	readers, err := in.readers(def.Family, r.Custodian, text+"\n"+about, r.CreatedBy, r.HighestCard() != "")
	if err == nil && len(readers) > 0 && !slices.Equal(readers, r.List(domain.FieldAssigned)) {
		r, err = m.StepWith(ctx, m.Ledger.SystemCaller(r.Custodian), r.ID, matter.StepName, lookup.Version(r),
			matter.Input{Fields: map[string]any{domain.FieldAssigned: readers}, Note: "保密来件还没有确认，交当班人员"}, nil)
	}
	if changed := new(errs.Changed); errors.As(err, &changed) {
		return nil // the desk decided meanwhile
	}
	if err != nil {
		return err
	}
	return in.offerAbove(ctx, r)
}

// offerAbove offers a held matter to the county, once, if only people there may read it.
func (in Intake) offerAbove(ctx context.Context, r *domain.Record) error {
	m := in.matters
	p := m.Ledger.Policy.Load()
	above, readers := p.AboveTenant(r.Custodian), r.List(domain.FieldAssigned)
	if above == "" || len(readers) == 0 || !p.WorksAt(readers[0], above) ||
		slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Effect == domain.OfferTo }) {
		return nil
	}
	input := matter.Input{Inputs: map[string]any{"to": above, "reason": "beyond"}}
	_, err := m.Step(ctx, m.Ledger.SystemCaller(r.Custodian), r.ID, "pass_on", "", input)
	return err
}

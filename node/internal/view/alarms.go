package view

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Alarm says what rings, and over what.
func (v *Viewer) Alarm(r *domain.Record) (api.Alarm, error) {
	title, err := v.AlarmTitle(r)
	if err != nil {
		return api.Alarm{}, err
	}
	a := api.Alarm{ID: r.ID.String(), Level: r.Int("level"), Reason: r.Text("reason"), Title: title,
		RaisedAt: matter.LastRaised(r), State: r.State, Version: lookup.Version(r)}
	if t := r.Text("target"); t != "" {
		a.OrganisationName = v.Policy.Name(t)
	}
	for _, e := range r.Steps {
		switch e.Step {
		case "acknowledge":
			a.AcknowledgedAt, a.AcknowledgedBy = e.At, v.ActorName(e.Actor)
		case records.StepRaiseAgain:
			a.Again, a.AcknowledgedAt, a.AcknowledgedBy = a.AcknowledgedBy, 0, ""
		}
	}
	return a, v.nameMatter(&a, r.Text("source"), r.Text("target"))
}

// AlarmTitle says why an alarm rings. What a tenant above asked goes by one code,
// which boxes of every release read, and here by what it did.
func (v *Viewer) AlarmTitle(ring *domain.Record) (string, error) {
	reason := ring.Text("reason")
	title := v.Label("alarm_reason", reason)
	source, err := envelope.ParseRecordID(ring.Text("source"))
	if err != nil || reason != reasonInstructed {
		return title, nil // about no matter, or said by its code
	}
	r, err := v.Box.Record(source)
	if errors.Is(err, errs.ErrNotFound) {
		return title, nil
	}
	if err != nil {
		return "", err
	}
	for _, e := range pressedBy(v.Policy, r) {
		if (matter.Alarm{Reason: reason, Record: r.ID, Round: ledger.OpRound(e.Op)}).ID() != ring.ID {
			continue
		}
		by := v.Policy.Name(v.Policy.TenantOf(e.Actor.Organisation))
		switch e.Effect {
		case domain.Urge:
			return v.Say(by+"催办", "Urged by "+by), nil
		case domain.IssueCard:
			return v.Say(by+"亮牌督办", "Card from "+by), nil
		}
	}
	return title, nil
}

// nameMatter says which matter an alarm is about, to those who may open it: a
// restricted one, or one that accuses somebody, by number and type alone.
func (v *Viewer) nameMatter(a *api.Alarm, source, unit string) error {
	id, err := envelope.ParseRecordID(source)
	if err != nil {
		return nil // about no matter
	}
	r, def, err := v.Box.Visible(v.Policy, v.Caller.Subject, id)
	if errors.Is(err, errs.ErrNotFound) {
		return v.nameReaders(a, id)
	}
	if err != nil {
		return err
	}
	a.Record = source
	if v.Caller.Away {
		return nil
	}
	if a.Reason == records.ReasonRelieved {
		a.Matter = v.reliefText(def, r)
		return nil
	}
	if !domain.Restricted(def, r) && !domain.Accuses(def, r) {
		a.PlaceName = v.Policy.Name(r.Text(domain.FieldVillage))
	}
	f := lookup.Found{Record: r, Def: def, Sight: domain.SightOf(v.Policy, v.Caller.Subject, def, r)}
	if a.Matter, err = v.CalledMatter(f); err != nil {
		return err
	}
	if a.Reason != records.ReasonUnsigned {
		a.Underway, err = v.underway(f)
		return err
	}
	return v.nameUnit(a, f, unit)
}

// nameReaders gives the number of a confidential matter that the viewer may not open, and whom to tell.
func (v *Viewer) nameReaders(a *api.Alarm, id envelope.RecordID) error {
	r, err := v.Box.Record(id)
	if errors.Is(err, errs.ErrNotFound) || v.Caller.Away {
		return nil
	}
	if err != nil {
		return err
	}
	if def, known := v.Policy.Definition(r.Definition); known && domain.Accuses(def, r) && v.Policy.Runs(v.Caller, r.Custodian) {
		readers := v.targets(domain.Named(def, r))
		a.Matter = r.Number + v.Say(" 限制知悉，请提醒 "+readers, " Restricted. Remind "+readers)
	}
	return nil
}

// nameUnit says which unit has not signed for what, and whom to call there.
func (v *Viewer) nameUnit(a *api.Alarm, f lookup.Found, unit string) error {
	a.Unit = v.Policy.Name(unit)
	if near := v.contacts(unit); len(near) > 0 {
		a.Phone = near[0].Phone
	}
	if silent := domain.Unsigned(v.Policy, f.Record, unit); len(silent) > 0 && f.Sight >= domain.SightText {
		text := textsOf{v: v, f: f}
		a.Task = v.tasksNamed(&text, silent[0].N, len(silent))
		return text.err
	}
	return nil
}

// CalledMatter is what people call a matter where others read along: its title,
// or number and type of one that not everybody may know of.
func (v *Viewer) CalledMatter(f lookup.Found) (string, error) {
	if !domain.Restricted(f.Def, f.Record) && !domain.Accuses(f.Def, f.Record) {
		if title, err := v.title(f); err != nil || title != "" {
			return title, err
		}
	}
	kind := f.Def.Title.In(v.Lang)
	if f.Def.Search.Type != "" {
		kind = cmp.Or(v.FieldLabel(f.Def, f.Def.Search.Type, f.Record.Text(f.Def.Search.Type)), kind)
	}
	return strings.TrimSpace(f.Record.Number + " " + kind), nil
}

// secondAfter is how long the desk may leave an emergency until somebody else
// is called.
const secondAfter = 2 * time.Minute

// Second is who that is: the leader on duty who does not sit at the desk, or
// else the next on the roster; nil where nobody is.
func (v *Viewer) Second() (*api.User, error) {
	duty, err := v.Box.Duty(v.Caller)
	if err != nil {
		return nil, err
	}
	for _, s := range []*api.Shift{duty.Shift, duty.Next} {
		if s == nil || s.Leader == nil ||
			s == duty.Shift && slices.ContainsFunc(s.Staff, func(u api.User) bool { return u.ID == s.Leader.ID }) {
			continue
		}
		return s.Leader, nil
	}
	return nil, nil
}

// CallOver says when an alarm calls the second person, which follows from the
// alarm and the roster, and when a page of theirs really rang: it notes that on
// the alarm. Until then the desk has to telephone.
func CallOver(alarm *domain.Record, second *api.User) *api.Call {
	if alarm.Text("reason") == records.ReasonRelieved {
		return reliefCall(alarm, second)
	}
	if second == nil || alarm.Int("level") != 1 || alarm.State != "raised" {
		return nil
	}
	since := matter.LastRaised(alarm)
	return &api.Call{
		ID:     second.ID,
		Name:   second.Name,
		Phone:  second.Phone,
		At:     since + secondAfter.Milliseconds(),
		RangAt: rangAt(alarm, second, since),
	}
}

// rangAt is when a page of the person called first rang, 0 while none did.
func rangAt(alarm *domain.Record, second *api.User, since int64) int64 {
	for _, e := range alarm.Appended {
		if e.Effect == domain.Note && e.Actor.User.String() == second.ID && e.At >= since {
			return e.At
		}
	}
	return 0
}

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
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Alarm says what rings, and over what.
func (v *Viewer) Alarm(r *domain.Record) (api.Alarm, error) {
	title, err := v.AlarmTitle(r)
	if err != nil {
		return api.Alarm{}, err
	}
	a := api.Alarm{ID: r.ID.String(), Level: r.Int("level"), Reason: marks.AlarmReason(r), Title: title,
		RaisedAt: records.LastRaised(r), State: r.State, Version: lookup.Version(r)}
	def, known := v.Policy.Definition(r.Definition)
	a.Recused = known && v.Policy.Recused(v.Caller, def, r)
	boxOnly := !v.Box.Ledger.Kinds.Embedded.IsChoice(records.TableAlarmReason, a.Reason)
	if known && boxOnly && r.Has("text") && !v.Caller.Away && !a.Recused {
		detail, err := v.Plain(def, r, "text")
		if err != nil {
			return a, err
		}
		a.Title += v.Say("：", ": ") + detail
	}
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
	if err := v.nameMatter(&a, r.Text("source"), r.Text("target")); err != nil {
		return a, err
	}
	err = v.placeCry(&a, r)
	return a, err
}

// AlarmTitle says why an alarm rings. What a tenant above asked goes by one code,
// which boxes of every release read, and here by what it did.
func (v *Viewer) AlarmTitle(ring *domain.Record) (string, error) {
	reason := marks.AlarmReason(ring)
	title := cmp.Or(v.restoredTitle(ring), v.Label("alarm_reason", reason))
	source, err := envelope.ParseRecordID(ring.Text("source"))
	if err != nil || reason != reasonInstructed {
		return title, nil // about no matter, or said by its code
	}
	r, err := v.Box.Ledger.Record(source)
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
	f, err := v.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return v.nameReaders(a, id)
	}
	if err != nil {
		return err
	}
	r, def := f.Record, f.Def
	a.Record = source
	if v.Caller.Away {
		return nil
	}
	if a.Reason == records.ReasonRelieved {
		a.Matter = v.reliefText(def, r)
		return nil
	}
	if !domain.Restricted(def, r) {
		a.PlaceName = v.Policy.Name(r.Text(domain.FieldVillage))
	}
	if a.Matter, err = v.CalledMatter(f); err != nil {
		return err
	}
	for _, fill := range v.Box.ViewHooks.Alarms {
		if err := fill(v, f, unit, a); err != nil {
			return err
		}
	}
	return nil
}

// nameReaders gives the number of a confidential matter that the viewer may not open, and whom to tell.
// Somebody whom it may be about learns neither.
func (v *Viewer) nameReaders(a *api.Alarm, id envelope.RecordID) error {
	r, err := v.Box.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) || v.Caller.Away {
		return nil
	}
	if err != nil {
		return err
	}
	switch def, known := v.Policy.Definition(r.Definition); {
	case !known || !v.Policy.Runs(v.Caller, r.Custodian):
	case a.Recused:
		a.Matter = v.Say("限制知悉，请提醒带班领导", "Restricted. Remind the duty leader")
	case domain.Accuses(def, r):
		readers := v.targets(domain.Named(def, r))
		a.Matter = r.Number + v.Say(" 限制知悉，请提醒 "+readers, " Restricted. Remind "+readers)
	}
	return nil
}

// CalledMatter is what people call a matter where others read along: its title,
// or number and type of one that not everybody may know of.
func (v *Viewer) CalledMatter(f lookup.Found) (string, error) {
	if !domain.Restricted(f.Def, f.Record) {
		if title, err := v.title(f); err != nil || title != "" {
			return title, err
		}
	}
	kind := f.Def.Title.In(v.Lang)
	if f.Def.Search.Type != "" {
		kind = cmp.Or(v.FieldText(f.Def, f.Def.Search.Type, f.Record.Text(f.Def.Search.Type)), kind)
	}
	return strings.TrimSpace(f.Record.Number + " " + kind), nil
}

// secondAfter is how long the desk may leave an emergency until somebody else
// is called.
const secondAfter = 2 * time.Minute

// Second returns who is called when the desk leaves an alarm unanswered, or nil.
func (v *Viewer) Second() (*api.User, error) { return v.Box.ViewHooks.SecondOnCall(v) }

// CallOver says when an alarm calls the second person, which follows from the alarm and the roster.
// The desk has to telephone until somebody acknowledges: a muted phone cannot know that nobody heard it.
func CallOver(alarm *domain.Record, second *api.User) *api.Call {
	if alarm.Text("reason") == records.ReasonRelieved {
		return reliefCall(alarm, second)
	}
	if second == nil || alarm.Int("level") != 1 || alarm.State != "raised" {
		return nil
	}
	return &api.Call{ID: second.ID, Name: second.Name, Phone: second.Phone, At: records.LastRaised(alarm) + secondAfter.Milliseconds()}
}

// mostAlarms is how many alarms of each state a person's list has.
const mostAlarms = 100

// RankedAlarms is the top of a list of alarms.
type RankedAlarms struct {
	First []*domain.Record // the unacknowledged ones, then the others; each part is in rank order and cut by itself
	// Raised and Acknowledged also count those that were cut off.
	Raised, Acknowledged int64
}

// Cut reports whether there are more alarms than the first.
func (a RankedAlarms) Cut() bool { return a.Raised+a.Acknowledged > int64(len(a.First)) }

// RankedAlarms returns the alarms of this box for a screen that anybody may see, up to a limit for each state.
func (v *Viewer) RankedAlarms(limit int) (RankedAlarms, error) {
	return v.mostlyKept(v.alarmTenants(), records.AlarmRanks, limit, v.Box.Protection.RingsOpenly)
}

// allRanks are records.AlarmRanks with that of a relief.
var allRanks = []int64{records.RankCry, records.RankLifeAtRisk, records.RankRelief, 1, 2, 3, 4}

// RaisedAlarms counts those of a tenant that nobody has acknowledged, without the ones that are kept from the viewer.
func (v *Viewer) RaisedAlarms(tenant string) (int64, error) {
	keep := v.Box.Protection.RingsOpenly
	if def, _, known := v.Policy.Kind(records.KindAlarm); known && !v.Caller.User.IsZero() {
		keep = func(r *domain.Record) bool { return v.Box.Protection.RingsOpenly(r) || v.hears(def, r) }
	}
	ranked, err := v.mostlyKept([]string{tenant}, allRanks, mostAlarms, keep)
	return ranked.Raised, err
}

// mostlyKept is rankedAlarms for a filter that seldom refuses one. It reads all alarms only if one of the first is refused.
func (v *Viewer) mostlyKept(tenants []string, ranks []int64, limit int, keep func(*domain.Record) bool) (RankedAlarms, error) {
	ranked, err := v.rankedAlarms(tenants, ranks, limit, nil)
	if slices.ContainsFunc(ranked.First, func(r *domain.Record) bool { return !keep(r) }) {
		return v.rankedAlarms(tenants, ranks, limit, keep)
	}
	return ranked, err
}

// alarmTenants are those for which the box writes. The alarms of others ring elsewhere.
func (v *Viewer) alarmTenants() []string {
	return v.Policy.SeatsOf(v.Box.Ledger.ID.Origin(), v.Box.Ledger.Organisation())
}

// rankedAlarms reads only the alarms that it returns, unless it has to count those that pass a filter.
func (v *Viewer) rankedAlarms(tenants []string, ranks []int64, limit int, keep func(*domain.Record) bool) (out RankedAlarms, err error) {
	if err := v.Box.Ledger.Refresh(); err != nil {
		return out, err
	}
	take := func(state string) (count int64, err error) {
		for alarm, err := range v.Box.Lookup.Alarms(tenants, state, ranks...) {
			if err != nil {
				return 0, err
			}
			if keep != nil && !keep(alarm) {
				continue
			}
			if count++; count <= int64(limit) {
				out.First = append(out.First, alarm)
			} else if keep == nil {
				return v.countAlarms(tenants, state)
			}
		}
		return count, nil
	}
	if out.Raised, err = take("raised"); err == nil {
		out.Acknowledged, err = take("acknowledged")
	}
	return out, err
}

func (v *Viewer) countAlarms(tenants []string, state string) (sum int64, err error) {
	for _, tenant := range tenants {
		n, err := v.Box.Lookup.Count("s", tenant, records.KindAlarm, state)
		if err != nil {
			return 0, err
		}
		sum += n
	}
	return sum, nil
}

// Alarms lists what stands: for the desk everything, for administrators
// what concerns the box.
func (b *Views) Alarms(c policy.Caller) (api.AlarmList, error) {
	v := b.For(c)
	out := api.AlarmList{Items: []api.Alarm{}, AsOf: v.Now}
	second, err := v.Second()
	if err != nil {
		return out, err
	}
	ranks := records.AlarmRanks
	if second != nil && second.ID == c.User.String() { // Only the leader on duty can acknowledge a relief.
		ranks = allRanks
	}
	ranked, err := v.heardAlarms(ranks)
	if err != nil {
		return out, err
	}
	out.Raised, out.Acknowledged, out.More = ranked.Raised, ranked.Acknowledged, ranked.Cut()
	for _, r := range ranked.First {
		a, err := v.Alarm(r)
		if err != nil {
			return out, err
		}
		a.Call = CallOver(r, second)
		out.Items = append(out.Items, a)
	}
	return out, nil
}

// heardAlarms returns the alarms that ring with the viewer. Whoever sees one alarm of a tenant sees all,
// except those about a report that mentions them.
func (v *Viewer) heardAlarms(ranks []int64) (RankedAlarms, error) {
	def, _, known := v.Policy.Kind(records.KindAlarm)
	if !known {
		return RankedAlarms{}, nil
	}
	if v.administers() && !domain.DoesCasework(v.Caller.Grants) {
		return v.rankedAlarms(v.alarmTenants(), ranks, mostAlarms, concernsBox)
	}
	tenants := slices.DeleteFunc(v.alarmTenants(), func(tenant string) bool {
		return !v.hears(def, &domain.Record{Custodian: tenant, Holder: tenant})
	})
	return v.mostlyKept(tenants, ranks, mostAlarms, func(r *domain.Record) bool { return v.hears(def, r) })
}

func (v *Viewer) hears(def *domain.Definition, r *domain.Record) bool {
	return v.See(def, r).Sight > domain.SightNone || v.administers() && concernsBox(r)
}

func (v *Viewer) administers() bool {
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return domain.IsAdmin(g.Role) })
}

// reliefText says who stands in for whom, and why.
func (v *Viewer) reliefText(def *domain.Definition, r *domain.Record) string {
	e := records.LastStep(r, records.StepRelieve)
	if e.At == 0 {
		e = records.LastStep(r, records.StepTakeOver)
	}
	before, _ := e.Was[domain.FieldAssigned].([]string)
	var gone []string
	for _, id := range before {
		if !slices.Contains(r.List(domain.FieldAssigned), id) {
			gone = append(gone, v.AccountName(id))
		}
	}
	if len(gone) == 0 {
		gone = []string{v.Say("当班人员", "who was on duty")}
	}
	step, _ := def.Step(e.Step)
	why := ""
	if f := records.InputField(step, "reason"); f != nil && e.Inputs["reason"] != nil {
		why = v.Say("（", " (") + v.ValueText(def, f, e.Inputs["reason"]) + v.Say("）", ")")
	}
	who := v.ActorName(e.Actor)
	return v.Say(who+"接替"+strings.Join(gone, "、"), who+" stands in for "+strings.Join(gone, ", ")) + why
}

// reliefCall has the leader told at once, without the two minutes that the desk
// has for an emergency.
func reliefCall(ring *domain.Record, second *api.User) *api.Call {
	if second == nil || ring.State != "raised" || second.ID == ring.CreatedBy.String() {
		return nil
	}
	return &api.Call{ID: second.ID, Name: second.Name, Phone: second.Phone, At: ring.CreatedAt}
}

// concernsBox reports whether an alarm rings with the three administrators.
func concernsBox(alarm *domain.Record) bool {
	return slices.Contains([]string{"break_glass", "backup", "disk", "clock"}, alarm.Text("reason"))
}

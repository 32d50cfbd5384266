package view

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/photo"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// Viewer turns records into what one person may see, in their language.
type Viewer struct {
	Box    *Views
	Policy *policy.Policy
	Caller policy.Caller
	Lang   string
	Now    int64

	conversation bool          // the matter is opened for its page
	inFull       bool          // masked values come with their full ones
	asOf         *domain.Entry // see AsOf
	onErased     bool          // see on
}

// on returns the viewer for the page of a record. The page of an erased one shows no titles of other matters, since they may
// repeat its words.
func (v *Viewer) on(r *domain.Record) *Viewer {
	if !r.Erased || v.onErased {
		return v
	}
	copied := *v
	copied.onErased = true
	return &copied
}

// For returns the viewer that renders records for a caller.
func (b *Views) For(c policy.Caller) *Viewer {
	now, _ := b.Ledger.Clock.Now()
	return &Viewer{Box: b, Policy: b.Ledger.Policy.Load(), Caller: c, Lang: c.Lang, Now: now}
}

func (v *Viewer) Label(table, code string) string {
	if code == "" {
		return ""
	}
	return v.Box.Ledger.Kinds.Embedded.Label(table, code).In(v.Lang)
}

// KindTitle names a kind in force; a code that is none stays itself.
func (v *Viewer) KindTitle(kind string) string {
	if def, _, ok := v.Policy.Kind(kind); ok {
		return def.Title.In(v.Lang)
	}
	return kind
}

// Row builds one line of a list.
func (v *Viewer) Row(f lookup.Found) (api.RecordRow, error) {
	if f.Withheld {
		return v.withheld(f)
	}
	r, def := f.Record, f.Def
	row := api.RecordRow{
		ID: r.ID.String(), Kind: def.ID, KindTitle: def.Title.In(v.Lang), Number: r.Number, Heading: v.Heading(def, r),
		Custodian: r.Custodian, CustodianName: v.Policy.Name(r.Custodian), State: status.State(r), Holder: r.Holder,
		HolderName: v.HolderName(def, r), Village: r.Text(domain.FieldVillage),
		Urgency: r.Text("urgency"), CreatedAt: cmp.Or(ledger.CameUp(r), r.CreatedAt), ChangedAt: r.ChangedAt, Card: v.card(def, r),
		Restricted: domain.Restricted(def, r), Urged: r.Urged, Returns: r.Returns, Mine: v.Mine(r), Unread: v.Unread(r),
		Helps: v.Helps(r), Closed: !status.IsOpen(def, r), Unit: status.Unit(def, r),
	}
	if field := SourceField(def); field != "" {
		row.Source = r.Text(field)
		row.SourceText = v.FieldText(def, field, row.Source)
	}
	if calls, _ := records.Calls(r); calls > 1 && !row.Closed {
		row.Calls = calls
	}
	if s, ok := def.State(row.State); ok {
		row.StateTitle, row.Tone = s.Title.In(v.Lang), status.Colour(def, row.State)
	}
	if def.Search.Type != "" {
		row.Type = r.Text(def.Search.Type)
		row.TypeText = v.FieldText(def, def.Search.Type, row.Type)
	}
	var err error
	if row.Topic, err = v.Topic(f); err != nil {
		return row, err
	}
	row.TopicText = v.Label(topic.Table, row.Topic)
	if row.Badge, err = v.Badge(r); err != nil {
		return row, err
	}
	if row.UnitName, err = v.UnitName(def, r); err != nil {
		return row, err
	}
	if row.Title, err = v.title(f); err != nil {
		return row, err
	}
	clocks, err := v.Clocks(def, r)
	if err != nil {
		return row, err
	}
	row.Clock = Nearest(clocks)
	if row.Mine || r.Offer != nil {
		row.Next = v.next(def, r)
	}
	for _, fill := range v.Box.ViewHooks.Rows {
		if err := fill(v, f, &row); err != nil {
			return row, err
		}
	}
	row.Word, err = v.Word(f)
	return row, err
}

// withheld is a row of which the viewer may know number, type, state and clock.
func (v *Viewer) withheld(f lookup.Found) (api.RecordRow, error) {
	r, def := f.Record, f.Def
	row := api.RecordRow{
		ID:            r.ID.String(),
		Kind:          def.ID,
		KindTitle:     def.Title.In(v.Lang),
		Number:        r.Number,
		Custodian:     r.Custodian,
		CustodianName: v.Policy.Name(r.Custodian),
		State:         status.State(r),
		StateTitle:    v.StateTitle(def, status.State(r)),
		Type:          r.Text(def.Search.Type),
		Restricted:    true,
		Withheld:      true,
		Closed:        !status.IsOpen(def, r),
	}
	row.TypeText = v.FieldText(def, def.Search.Type, row.Type)
	row.Heading = cmp.Or(row.TypeText, row.KindTitle)
	row.Tone = status.Colour(def, row.State)
	clocks, err := v.Clocks(def, r)
	row.Clock = Nearest(clocks)
	if err == nil {
		row.Badge, err = v.Badge(r)
	}
	return row, err
}

// title is what people call a record, as far as they may see its text: its
// title, or for its team the beginning of its content where its kind has none.
func (v *Viewer) title(f lookup.Found) (string, error) {
	const most = 60 // runes of a content that stands for a title
	if v.Caller.Away {
		return "", nil
	}
	if f.Sight < domain.SightText {
		return v.titleOfSource(f)
	}
	if f.Def.ID == records.KindAlarm {
		if reason := marks.AlarmReason(f.Record); reason != f.Record.Text("reason") { // Otherwise its heading says it.
			return v.Label(records.TableAlarmReason, reason), nil
		}
		return "", nil
	}
	if _, ok := f.Def.FieldAt("title"); ok {
		text, err := v.Plain(f.Def, f.Record, "title")
		if f.Sight < domain.SightTeam {
			text = domain.MaskText(text)
		}
		return text, err
	}
	if f.Sight < domain.SightTeam {
		return "", nil
	}
	text, err := v.Plain(f.Def, f.Record, "content")
	if runes := []rune(text); len(runes) > most {
		text = string(runes[:most]) + "…"
	}
	return text, err
}

// Nearest is the running clock that ends first. The time in which a unit may object to a petition is no deadline for its work.
func Nearest(clocks []api.Clock) *api.Clock {
	var best *api.Clock
	for i := range clocks {
		c := &clocks[i]
		if c.State == "stopped" || c.ID == records.ClockObject {
			continue
		}
		if best == nil || c.DueAt < best.DueAt {
			best = c
		}
	}
	return best
}

// Heading names a record by its codes, for those who may not see its text.
func (v *Viewer) Heading(def *domain.Definition, r *domain.Record) string {
	var parts []string
	for _, key := range def.Heading {
		if text := v.FieldText(def, key, r.Open[key]); text != "" {
			parts = append(parts, text)
		}
	}
	if len(parts) == 0 {
		return def.Title.In(v.Lang)
	}
	return strings.Join(parts, " · ")
}

// FieldText says an open value in words.
func (v *Viewer) FieldText(def *domain.Definition, path string, value any) string {
	f, ok := def.FieldAt(path)
	if !ok || value == nil {
		return ""
	}
	return v.ValueText(def, f, value)
}

// codeText says a code in words; a kind's own table stands before the
// catalogue's.
func (v *Viewer) codeText(def *domain.Definition, table, code string) string {
	if own, ok := def.Table(table); ok {
		if row, ok := own.Code(code); ok {
			return domain.Text{ZH: row.ZH, EN: row.EN}.In(v.Lang)
		}
	}
	return v.Label(table, code)
}

func (v *Viewer) ValueText(def *domain.Definition, f *domain.Field, value any) string {
	switch f.Type {
	case domain.TypeCode:
		return v.codeText(def, f.Table, fmt.Sprint(value))
	case domain.TypeCodes, domain.TypeOrgs:
		list, _ := value.([]string)
		words := make([]string, len(list))
		for i, code := range list {
			words[i] = v.ValueText(def, &domain.Field{Type: single(f), Table: f.Table}, code)
		}
		return strings.Join(words, v.Say("、", ", "))
	case domain.TypeOrg:
		return v.Policy.Name(fmt.Sprint(value))
	case domain.TypeAccount:
		return v.AccountName(fmt.Sprint(value))
	case domain.TypeBool:
		if value == true {
			return v.Say("是", "Yes")
		}
		return v.Say("否", "No")
	case domain.TypeMoney:
		n, _ := value.(int64)
		return fmt.Sprintf("%d.%02d", n/100, n%100)
	case domain.TypeTime:
		n, _ := value.(int64)
		return records.ClockTime(n)
	}
	switch value := value.(type) {
	case string:
		return value
	case int64:
		return strconv.FormatInt(value, 10)
	case []string:
		return strings.Join(value, v.Say("、", ", "))
	}
	return ""
}

// single is the type of one item of a list.
func single(f *domain.Field) domain.FieldType {
	switch {
	case f.Type == domain.TypeOrgs:
		return domain.TypeOrg
	case f.Table == "accounts":
		return domain.TypeAccount
	}
	return domain.TypeCode
}

func (v *Viewer) Say(zh, en string) string { return domain.Text{ZH: zh, EN: en}.In(v.Lang) }

// AccountName gives a colleague's name: staff act in office, their names
// are not masked to staff.
func (v *Viewer) AccountName(id string) string {
	if name, changed := v.formerName(id); changed {
		return name
	}
	return v.Box.Lookup.AccountNameIn(id, v.Lang)
}

// Mine reports whether it is the reader's turn. That of an entry in a register is
// nobody's.
func (v *Viewer) Mine(r *domain.Record) bool {
	if def, ok := v.Policy.Definition(r.Definition); ok && def.Family == domain.FamilyRegister {
		return false
	}
	if assigned := r.List(domain.FieldAssigned); len(assigned) > 0 && slices.Contains(assigned, v.Caller.User.String()) {
		return true
	}
	if isTurn := v.Box.ViewHooks.Kinds[r.Definition.ID].IsTurn; isTurn != nil {
		return isTurn(v, r)
	}
	return slices.ContainsFunc(OwnOrganisations(v.Caller), func(own string) bool {
		return own == r.Holder || r.Holder != r.Custodian && own == policy.Successor(v.Policy, r.Holder)
	})
}

// Unread reports whether a copy of a record waits for the viewer to read it.
func (v *Viewer) Unread(r *domain.Record) bool {
	return slices.ContainsFunc(r.Copies, func(c domain.Copy) bool { return v.told(r, c) && records.Unread(r, c, v.Caller.User) })
}

// told reports whether a copy is for the viewer.
func (v *Viewer) told(r *domain.Record, c domain.Copy) bool {
	def, known := v.Policy.Definition(r.Definition)
	return known && v.Policy.Told(v.Caller, def, c.Target)
}

// Plain opens a sealed value, "" when it is absent or erased.
func (v *Viewer) Plain(def *domain.Definition, r *domain.Record, path string) (string, error) {
	f, ok := r.SealedAt(path, seal.Full)
	if !ok {
		return "", nil
	}
	return v.OpenOrErased(r, f)
}

func (v *Viewer) OpenOrErased(r *domain.Record, f envelope.SealedField) (string, error) {
	value, err := v.Open(r, f)
	switch {
	case errors.Is(err, errs.ErrErased):
		return v.Say("（已销毁）", "(erased)"), nil
	case errors.Is(err, errs.ErrNotGranted):
		return "", nil // hidden, as for whoever may see the summary only
	}
	return value, err
}

// Fields returns the values of a record as the viewer may see them.
func (v *Viewer) Fields(f lookup.Found) (map[string]api.Value, error) {
	out := map[string]api.Value{}
	r, def := f.Record, f.Def
	for path, value := range r.Open {
		field, ok := def.FieldAt(path)
		if ok && (field.Type != domain.TypeRef || f.Sight >= domain.SightText) {
			out[path] = api.Value{V: value, Text: v.ValueText(def, field, value)}
		}
	}
	for _, s := range r.Sealed {
		if s.Part != seal.Full {
			continue
		}
		field, ok := def.FieldAt(s.Path)
		if !ok {
			continue
		}
		value, err := v.Sealed(f, field, s, r)
		if err != nil {
			return nil, err
		}
		if value != nil {
			out[s.Path] = *value
		}
	}
	if n := records.Listed(def, r); n > 0 {
		out[records.FieldPeople] = api.Value{Text: strconv.FormatInt(n, 10)}
	}
	near, err := v.atOnce(f)
	for path, text := range near {
		out[path] = api.Value{V: text}
	}
	return out, err
}

// Sealed decides on one sealed value: hidden, masked or in full. Full
// values of persons are read one by one, with a reason (Reveal).
func (v *Viewer) Sealed(f lookup.Found, field *domain.Field, s envelope.SealedField, r *domain.Record) (*api.Value, error) {
	switch access := v.Access(f.Record); {
	case s.Path == domain.FieldAccused && f.Sight >= domain.SightTeam && domain.Accuses(f.Def, r.Bare()):
		of, err := v.Box.Lookup.AccusedOf(r.Bare())
		return &api.Value{V: []string(of), Text: v.accusedText(of)}, err
	case field.Sensitivity == domain.SenseSecret:
		return nil, nil
	case field.Type == domain.TypePoint && (f.Sight < domain.SightTeam || !access.Reads(f.Record, s.Path)):
		return nil, nil // the open form, snapped to 100 m, is theirs
	case !access.Reads(f.Record, s.Path):
		return &api.Value{Hidden: true, Revealable: access.RingsBack(s.Path) && v.reveals(f, field)}, nil
	case f.Sight < domain.SightText && field.Sensitivity != domain.SenseIdentity, field.Mask == "" && f.Sight < domain.SightText:
		return &api.Value{Hidden: true}, nil
	}
	if field.Mask != "" && f.Def.Family != domain.FamilyRegister { // who stands there is to be called
		masked, err := v.maskedValue(f.Def, field, s, r)
		if err != nil {
			return nil, err
		}
		value := &api.Value{V: masked, Masked: true, Revealable: v.reveals(f, field)}
		if v.inFull {
			value.Full, err = v.OpenOrErased(f.Record, s)
		}
		return value, err
	}
	text, err := v.OpenOrErased(f.Record, s)
	if err != nil {
		return nil, err
	}
	if f.Sight < domain.FullSight(f.Def) {
		text, err = v.MaskParties(f.Record, s.Path, domain.MaskText(text))
	}
	return &api.Value{V: text, Hidden: text == "" && f.Sight >= domain.SightTeam}, err
}

// maskedValue prefers the sealed masked form; older values are masked now.
func (v *Viewer) maskedValue(def *domain.Definition, field *domain.Field, s envelope.SealedField, r *domain.Record) (string, error) {
	if m, ok := r.SealedAt(s.Path, seal.Masked); ok {
		return v.OpenOrErased(r, m)
	}
	full, err := v.OpenOrErased(r, s)
	return domain.MaskValue(field.Mask, full), err
}

// Page composes the page of a record, without the audit entry for opening it.
func (v *Viewer) Page(f lookup.Found) (out api.Record, err error) {
	r, def := f.Record, f.Def
	v = v.on(r)
	if out.RecordRow, err = v.Row(f); err != nil {
		return out, err
	}
	if out.Scene, err = v.Scene(f); err != nil {
		return out, err
	}
	out.DefinitionVersion = r.Definition.Version
	if out.Reporter = r.Reporter; v.Box.Protection.HidesAuthor(v.Caller, r) {
		out.Reporter = r.Custodian
	}
	out.ReporterName = v.Policy.Name(out.Reporter)
	out.Sight = [...]string{"", "summary", "text", "team"}[f.Sight]
	out.Version = lookup.Version(r)
	out.Suspended, out.Aliases = r.Suspended, records.OtherNumbers(r)
	if out.Fields, err = v.Fields(f); err != nil {
		return out, err
	}
	if out.Clocks, err = v.Clocks(def, r); err != nil {
		return out, err
	}
	if out.Timeline, err = v.Timeline(f, records.AllEntries(r)); err != nil {
		return out, err
	}
	if out.Addressed, err = v.addressed(f, out.Timeline); err != nil {
		return out, err
	}
	if out.Actions, err = v.actions(def, r); err != nil {
		return out, err
	}
	if out.Files, err = v.files(f); err != nil {
		return out, err
	}
	v.relatives(f, &out)
	v.dossier(f, &out)
	if r.Merged() && v.sees(r.Parent.String()) {
		out.Parent = r.Parent.String()
	}
	if r.Offer != nil {
		out.OfferedTo, out.OfferedPhone = v.Policy.Name(r.Offer.To), v.Policy.Phone(r.Offer.To)
	}
	if out.Dispatch, err = v.Dispatch(def, r); err != nil {
		return out, err
	}
	out.Unreached = v.unreached(f)
	if out.Pressed, err = v.unanswered(f); err != nil {
		return out, err
	}
	out.Presence = v.Box.others(r.ID, v.Caller.User)
	out.Next = v.next(def, r)
	if last, by, until := v.Box.Matters.Undoable(v.Policy, v.Caller, def, r); until > 0 &&
		v.Box.Matters.CanUndo(v.Policy, v.Caller, by, r) {
		out.Undo = &api.Undoable{Title: v.StepTitle(def, last.Step), Until: until}
	}
	if out.Erasing, err = v.erasing(f, lookup.ConsentOn(v.Policy, def, r)); err != nil {
		return out, err
	}
	for _, annotate := range v.Box.ViewHooks.Pages {
		if err := annotate(v, f, &out); err != nil {
			return out, err
		}
	}
	out.Erasure, err = v.Box.Erasure(r, v.Lang)
	return out, err
}

func (v *Viewer) Timeline(f lookup.Found, entries []domain.Entry) ([]api.TimelineEntry, error) {
	out := make([]api.TimelineEntry, 0, len(entries))
	for _, e := range entries {
		if v.PointsAtHidden(&e) {
			continue
		}
		t, err := v.Entry(f, e)
		if err != nil {
			return nil, err
		}
		if withheld := e.Effect == domain.Note && f.Sight >= domain.SightText && t.Note != nil && t.Note.Hidden; !withheld {
			out = append(out, t) // A blank line would tell somebody that a note is about them.
		}
	}
	return out, nil
}

// PointsAtHidden reports whether an entry would tell the viewer of a restricted matter that they cannot see. Histories leave it out.
func (v *Viewer) PointsAtHidden(e *domain.Entry) bool {
	mark, other := marks.TieOf(e)
	if mark != marks.Twin && mark != marks.TwinKeeps && mark != marks.TwinYields {
		return e.Actor.Role == domain.RoleBox && marks.Of(*e) == marks.Recounted
	}
	twin, err := v.Found(other)
	return err != nil || twin.Sight == domain.SightNone && domain.Restricted(twin.Def, twin.Record)
}

func (v *Viewer) Entry(f lookup.Found, e domain.Entry) (api.TimelineEntry, error) {
	v = v.on(f.Record)
	if by, ok := v.Policy.Behind(&e); ok {
		e.Actor = by
	}
	adopter := e.Actor
	late, adopted := f.Record.Adopted(e)
	if adopted {
		e.Actor = late.Actor
	}
	t := api.TimelineEntry{
		Op:          domain.OpText(e.Op),
		Step:        e.Step,
		Title:       e.Step,
		Effect:      string(e.Effect),
		At:          e.At,
		TimeQuality: int(e.Time),
		Actor: api.Actor{
			ID:               e.Actor.User.String(),
			Name:             v.ActorName(e.Actor),
			RoleTitle:        v.Label("role", e.Actor.Role),
			OrganisationName: v.Policy.Name(e.Actor.Organisation),
		},
		From:       v.StateTitle(f.Def, e.From),
		To:         v.StateTitle(f.Def, e.To),
		AfterClose: e.After,
	}
	if e.Actor.User == f.Record.CreatedBy && v.Box.Protection.HidesAuthor(v.Caller, f.Record) {
		t.Actor = api.Actor{Name: v.Say("反映人", "The reporter")}
	}
	if at := records.Happened(e); at < e.At {
		t.HappenedAt = at
	}
	if e.Target != "" {
		t.TargetName = v.Policy.Name(e.Target)
	}
	if unit := records.ActedFor(f.Def, f.Record, e); unit != "" {
		t.For = v.Policy.Name(unit)
	}
	step, _ := f.Def.Step(e.Step)
	t.Title = v.EntryTitle(f.Def, &e)
	card := v.cardTitle(f.Def, records.Text(e.Inputs["colour"]), records.Text(e.Inputs["clock"]))
	switch e.Effect {
	case domain.IssueCard:
		t.Title = cmp.Or(card, t.Title)
	case domain.LiftCard:
		t.Title = v.Say("取消"+card, card+" lifted")
	case domain.Undo:
		t.Title = v.Say("撤销上一步", "Undo the last step")
	case domain.GrantContent:
		t.Title = v.Say("授权查看内容", "Give access to the content")
	case domain.DeclareLost:
		t.Title = v.Say("登记丢失", "Declare lost")
	}
	if what := marks.SaysOfErasing(&e); what != "" {
		t.Title, e.Inputs = v.erasingTitle(what), map[string]any{"reason": e.Inputs["reason"]}
		step = policy.EraseStep(f.Def)
	}
	tables, kindMarks := v.Box.Ledger.Kinds.Embedded, v.Box.ViewHooks.Kinds[f.Def.ID].MarkTable
	if lookup.Corrects(&e) {
		t.Title, e.Inputs = v.Say("办结后更正", "Corrected after closing"), map[string]any{"reason": e.Inputs["reason"]}
		id, _ := records.StepOf(f.Def, domain.Amend)
		step, _ = f.Def.Step(id)
	} else if lookup.RevertsImport(&e) {
		t.Title = v.Say("撤销导入，恢复原来的内容", "Import undone, former values restored")
	} else if e.Effect == domain.AssistDone && e.Inputs["reason"] == "cannot_help" { // No step of its own declines a request for help.
		t.Title, e.Inputs = v.Say("无法协办", "Cannot help"), nil
	} else if marks.OfAny(e) == marks.Question {
		e.Inputs = nil
	} else if mark := string(marks.OfAny(e)); tables.HasCode(nil, kindMarks, mark) {
		t.Title, e.Inputs = v.Label(kindMarks, mark), nil
	} else if passed, is := marks.SuccessionOf(e); is {
		t.Title, e.Inputs = v.successionTitle(passed), nil
	} else if restricts(e) {
		t.Title = v.Say("随相关事项限制知悉", "Restricted as a matter that belongs to it")
	}
	if mark := marks.Of(e); tables.HasCode(nil, "step_mark", string(mark)) {
		t.Title, e.Inputs = v.MarkTitle(mark), nil
	} else if mark == marks.CardNotDue {
		t.Title = v.Say("时限重新计算，取消"+card, card+" lifted: the deadline was counted again")
		if lookup.IssuedWithoutCustody(v.Policy, f.Record, records.Text(e.Inputs["quote"])) {
			t.Title = v.Say("断网期间此件不归发牌单位办理，取消"+card,
				card+" lifted: another office had the matter while the line was cut")
		}
		e.Inputs = nil
	}
	if domain.IsUnitAnswer(e.Actor) {
		if err := v.signAnswer(f, &e, &t); err != nil {
			return t, err
		}
	}
	if adopted {
		t.Title += v.Say("（由"+v.ActorName(adopter)+"采纳）", " (adopted by "+v.ActorName(adopter)+")")
		if t.HappenedAt == 0 && late.At < e.At {
			t.HappenedAt = late.At
		}
	}
	if v.HidesDraft(f.Def, f.Record, e) || e.Step == records.StepRemanded { // A remand only clears the forms for the next round.
		return t, nil
	}
	if e.Withdrawn {
		t.Withdrawn, t.Note = true, &api.Value{V: v.Say("（已撤回）", "(withdrawn)")}
		return t, nil
	}
	var err error
	if e.Effect != domain.CustomEntry {
		t.Inputs = v.Inputs(f.Def, step, e)
	} else if t.Inputs, err = v.customValues(f, e); err != nil {
		return t, err
	}
	note, remark := records.FullValue(e.Sealed, domain.InNote), (*envelope.SealedField)(nil)
	authors := []envelope.RecordID{e.Actor.User}
	if adopted && note != nil { // A note of the adopter's is stored in place of the author's, which stays with the late step.
		if first := records.FullValue(late.Sealed, domain.InNote); first == nil {
			authors = append(authors, adopter.User)
		} else if !slices.Equal(first.Box, note.Box) {
			note, remark = first, note
		}
	} else if f.Sight < domain.SightTeam && repeatsUnapplied(f.Record, e) {
		authors = nil
	}
	if t.Note, err = v.noteValue(f, e, note, authors...); err != nil {
		return t, err
	}
	added, err := v.noteValue(f, e, remark, adopter.User)
	if err != nil {
		return t, err
	}
	if added != nil && !added.Hidden {
		t.Note = &api.Value{V: records.NoteText(t) + v.Say("\n采纳时说明：", "\nOn adopting it: ") + records.Text(added.V)}
	}
	t.Changed, err = v.changed(f, e)
	return t, err
}

// noteValue opens an entry's note as far as the viewer may read it, or returns nil for none. Its authors always read it.
func (v *Viewer) noteValue(f lookup.Found, e domain.Entry, note *envelope.SealedField, authors ...envelope.RecordID) (*api.Value, error) {
	if note == nil {
		return nil, nil
	}
	own := !v.Caller.User.IsZero() && slices.Contains(authors, v.Caller.User)
	if f.Sight < domain.SightText && !own && !v.returnedToViewer(f, e) {
		return &api.Value{Hidden: true}, nil
	}
	text, err := v.OpenOrErased(f.Record, *note)
	if f.Sight < domain.SightTeam && !own {
		text = domain.MaskText(text)
	}
	return &api.Value{V: text, Hidden: text == ""}, err
}

func (v *Viewer) ActorName(a envelope.Actor) string {
	switch a.Role {
	case domain.RoleBox:
		if tenant := v.Policy.TenantOf(a.Organisation); tenant != v.Box.Ledger.Organisation() {
			return v.Say(v.Policy.Name(tenant)+"的系统", "The box of "+v.Policy.Name(tenant))
		}
		return v.Say("本机", "System")
	case domain.RoleTechnician:
		return v.Say("现场技术员", "Technician")
	}
	if name, ok := v.Box.Lookup.PersonalName(a.User); ok {
		return name
	}
	return v.Label("role", a.Role)
}

func (v *Viewer) StepTitle(def *domain.Definition, id string) string {
	if step, ok := def.StepOrWithdrawal(id); ok {
		return step.Title.In(v.Lang)
	}
	if late, own := domain.AdoptStep(def); !own && id == late.ID {
		return late.Title.In(v.Lang)
	}
	if step, ok := v.Box.Ledger.Kinds.Embedded.DroppedStep(def.ID, id); ok {
		return step.Title.In(v.Lang)
	}
	return id
}

// MarkTitle says what a marked note or restatement stands for.
func (v *Viewer) MarkTitle(mark marks.Mark) string { return v.Label("step_mark", string(mark)) }

func (v *Viewer) StateTitle(def *domain.Definition, id string) string {
	if s, ok := def.State(id); ok {
		return s.Title.In(v.Lang)
	}
	return ""
}

// unsaid inputs are the entry's time, or for boxes alone.
var unsaid = []string{domain.InStart, domain.InImport, domain.InClocks, domain.InEntries, domain.InShift}

// Inputs says what a step was given beside its note, in words.
func (v *Viewer) Inputs(def *domain.Definition, step *domain.Step, e domain.Entry) map[string]api.Value {
	if len(e.Inputs) == 0 {
		return nil
	}
	out := map[string]api.Value{}
	_, _, merger := marks.BeforeClosure(&e)
	for name, value := range e.Inputs {
		if "_"+name == domain.InRecord && !v.sees(fmt.Sprint(value)) || slices.Contains(unsaid, "_"+name) ||
			"_"+name == domain.InRound && e.Effect == domain.Move && e.From == domain.StateConverted ||
			"_"+name == domain.InRound && e.Effect == domain.AssistDone || "_"+name == domain.InAlias && merger ||
			"_"+name == domain.InStep && e.Effect == domain.LinkTo || slices.Contains(v.Box.ViewHooks.Kinds[def.ID].HiddenInputs, "_"+name) {
			continue
		}
		if list, ok := value.([]string); ok {
			value = v.WithoutHidden(list)
		}
		out[name] = api.Value{V: value, Text: v.inputText(def, step, name, value)}
	}
	return out
}

// WithoutHidden returns a list without the IDs of restricted matters that the viewer cannot see.
func (v *Viewer) WithoutHidden(list []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(item string) bool {
		id, err := envelope.ParseRecordID(item)
		if err != nil {
			return false
		}
		f, err := v.Found(id)
		return err == nil && f.Sight == domain.SightNone && domain.Restricted(f.Def, f.Record)
	})
}

// inputText says what was given; a yes or no says nothing without its label.
func (v *Viewer) inputText(def *domain.Definition, step *domain.Step, name string, value any) string {
	if f := records.InputField(step, name); f != nil {
		if list, ok := value.([]string); ok && f.Table == "" && f.Type == domain.TypeCodes {
			return v.matters(list)
		}
		text := v.ValueText(def, f, value)
		if f.Type == domain.TypeBool {
			return f.Title.In(v.Lang) + v.Say("：", ": ") + text
		}
		return text
	}
	if list, ok := value.([]string); ok {
		return v.targets(list)
	}
	text := fmt.Sprint(value)
	switch "_" + name {
	case domain.InReason:
		switch text {
		case records.ReasonTwice:
			return v.Say("编号与别的事项重复", "Another matter had the number already")
		case records.LifeAtRisk, records.ReasonDanger:
			return v.Say("可能有人遇险", "Possible danger to life")
		}
		if v.Box.Ledger.Kinds.Embedded.HasCode(nil, "merge_reason", text) {
			// A merge across kinds becomes a step that does not declare the input.
			return v.Label("merge_reason", text)
		}
	case domain.InRecord:
		return v.named(text)
	case domain.InRelation:
		if text == records.RelationConvertedFrom { // The title of the step says so.
			return ""
		}
		return v.Label("relation", text)
	case domain.InStep:
		return v.StepTitle(def, text)
	case domain.InLimit:
		if l, err := clock.ParseLimit(text); err == nil {
			return v.limitText(l)
		}
	case domain.InQuote: // an operation, which the step is about
		return ""
	}
	return text
}

// targets names organisations and people.
func (v *Viewer) targets(list []string) string {
	names := make([]string, len(list))
	for i, t := range list {
		names[i] = v.TargetName(t)
	}
	return strings.Join(names, v.Say("、", ", "))
}

func (v *Viewer) TargetName(t string) string { return v.Box.Lookup.TargetName(v.Policy, t) }

// changed lists what a step set. Values of persons stay masked in history.
func (v *Viewer) changed(f lookup.Found, e domain.Entry) ([]api.FieldChange, error) {
	if e.Effect == domain.Create {
		return nil, nil // the record itself shows them
	}
	var out []api.FieldChange
	was := &domain.Record{ID: f.Record.ID, Definition: f.Record.Definition, Sealed: e.WasSealed}
	for _, path := range e.Changed {
		field, ok := f.Def.FieldAt(path)
		if !ok || field.Sensitivity == domain.SenseSecret || field.Type == domain.TypeRef && strings.HasSuffix(path, domain.RefID) {
			continue
		}
		change := api.FieldChange{Path: path, Title: field.Title.In(v.Lang)}
		if value, ok := e.Was[path]; ok {
			change.Before = &api.Value{V: value, Text: v.ValueText(f.Def, field, value)}
		}
		for _, s := range e.WasSealed {
			if s.Path != path || s.Part != seal.Full {
				continue
			}
			before, err := v.Sealed(f, field, s, was)
			if err != nil {
				return nil, err
			}
			change.Before = before
		}
		out = append(out, change)
	}
	return out, nil
}

func (v *Viewer) files(f lookup.Found) ([]api.File, error) {
	out := []api.File{}
	opens := len(f.Record.Files) > 0 && domain.OpensFiles(v.Policy, v.Caller.Subject, f.Def, f.Record)
	given, err := v.FilesFor(f.Record)
	if err != nil {
		return nil, err
	}
	for _, file := range records.FilesAsAttached(f.Record) {
		state, copies, err := v.Box.Files.Availability(v.Policy, f.Record, file)
		if err != nil {
			return nil, err
		}
		note, open := fileNotes[state], state == files.FileHere
		if state == files.FileArriving && !v.Box.Ledger.Storage.Space.Spares(files.Attachment(f.Record, file).Size) {
			note, open = v.Box.cramped(copies > 0)
		}
		item := api.File{Hash: fmt.Sprintf("%x", file.Hash[:]), Size: file.Size, Media: file.Media, Document: file.Document,
			Op:       domain.OpText(file.Op),
			Readable: opens && open, Tells: photo.Tells(file.Media), State: state, Copies: copies, Note: note.In(v.Lang),
			MayDeclareLost: state == files.FileMissing && files.MayDeclareLost(v.Policy, v.Caller, f.Record)}
		own := false
		for _, e := range f.Record.Appended {
			if e.Op == file.Op {
				item.At, item.By, own = e.At, v.ActorName(e.Actor), !v.Caller.User.IsZero() && e.Actor.User == v.Caller.User
			}
		}
		if !slices.Contains(given, file) {
			item.By = v.Say("反映人", "The reporter")
			item.Readable, item.Note = false, v.Say("来件的附件由值班室保管，需要时请向值班室要", "The desk keeps this attachment. Ask there if you need it.")
		} else if f.Sight >= domain.SightText || own {
			item.Name = v.Box.Files.Name(f.Def, f.Record, file)
		}
		out = append(out, item)
	}
	return out, nil
}

// fileNotes say what people can do about an attachment that is not here.
var fileNotes = map[string]domain.Text{
	files.FileArriving: {ZH: "正从其他设备取回，线路畅通时自动完成", EN: "On its way from another box; it comes by itself when the line is up."},
	files.FileMissing: {
		ZH: "所有设备上都没有这份附件了，请查找原件重新上传；确实找不到的，登记丢失",
		EN: "No box has this file any more. Find the original and attach it again, or declare it lost.",
	},
	files.FileLost: {ZH: "已登记丢失，所代替的文书需重新补齐", EN: "Declared lost; the document that it stood for is needed again."},
}

// cramped says what people can do about an attachment that this disk has no
// room for, and whether they can open it now.
func (b *Views) cramped(elsewhere bool) (note domain.Text, open bool) {
	if line, _ := b.Ledger.LinkStatus(); !elsewhere || len(line.Boxes) == 0 {
		return domain.Text{
			ZH: "本机磁盘空间不足，没有保存这份附件；线路恢复后可以打开",
			EN: "This box's disk has no room for it; it can be opened when the line is up.",
		}, false
	}
	return domain.Text{
		ZH: "本机磁盘空间不足，没有保存这份附件；打开时从其他设备取来",
		EN: "This box's disk has no room for it; it comes from another box when you open it.",
	}, true
}

func (v *Viewer) relatives(f lookup.Found, out *api.Record) {
	r := f.Record
	for _, a := range r.Assists {
		item := api.Copy{Target: a.Organisation, Name: v.Policy.Name(a.Organisation)}
		if a.Done {
			item.ReadBy = []api.User{{Name: v.Say("已办", "Done")}}
		}
		out.Assists = append(out.Assists, item)
	}
	for _, c := range r.Copies {
		item := api.Copy{Target: c.Target, Name: v.TargetName(c.Target)}
		for _, u := range c.ReadBy {
			item.ReadBy = append(item.ReadBy, api.User{ID: u.String(), Name: v.ReaderName(r, u)})
		}
		out.Copies = append(out.Copies, item)
	}
	for _, c := range r.CardsInForce() {
		out.Cards = append(
			out.Cards,
			api.Card{Clock: c.Clock, Round: c.Round, Colour: c.Colour, Against: v.Policy.Name(c.Against), Lifted: c.Lifted},
		)
	}
	for _, a := range r.Asked {
		out.Asked = append(out.Asked, api.Asked{Kind: string(a.Kind), Clock: a.Clock, Limit: a.Limit})
	}
	for _, l := range r.Links {
		out.Links = append(out.Links, v.Link(l.Record, l.Relation)...)
	}
	for _, child := range r.Children {
		out.Children = append(out.Children, v.Link(child, "merged")...)
	}
}

// ReaderName names who has read a copy: by their role where their name is another
// tenant's.
func (v *Viewer) ReaderName(r *domain.Record, reader envelope.RecordID) string {
	at := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return e.Effect == domain.Receipt && e.Actor.User == reader })
	if at < 0 {
		return v.Box.Lookup.StaffName(reader)
	}
	return v.ActorName(r.Appended[at].Actor)
}

// Link returns the link to another record, or none if the viewer may not know of it.
func (v *Viewer) Link(id envelope.RecordID, relation string) []api.Link {
	r, def, err := v.Box.Lookup.Visible(v.Policy, v.Caller.Subject, id)
	if err != nil {
		return nil
	}
	title := v.Label("relation", relation)
	if title == "" {
		title = relation
	}
	return []api.Link{{ID: id.String(), Relation: title, Number: r.Number, Heading: v.linked(def, r)}}
}

// linked is what a matter is called beside its number on the page of another one,
// which may be printed.
func (v *Viewer) linked(def *domain.Definition, r *domain.Record) string {
	if domain.Restricted(def, r) {
		return v.Heading(def, r)
	}
	title, err := v.title(v.See(def, r))
	switch titled := err == nil && title != "" && !v.onErased; {
	case titled && r.Number == "":
		return def.Title.In(v.Lang) + " · " + title
	case titled:
		return title
	case r.Number == "": // Nothing else would say what kind of matter it is.
		return def.Title.In(v.Lang) + " · " + v.Heading(def, r)
	}
	return v.Heading(def, r)
}

// named is the number and the heading of a record.
func (v *Viewer) named(id string) string {
	rid, err := envelope.ParseRecordID(id)
	if err != nil {
		return ""
	}
	for _, l := range v.Link(rid, "") {
		return strings.TrimSpace(l.Number + " " + l.Heading)
	}
	return ""
}

// sees reports whether the viewer may see the record that a value names.
func (v *Viewer) sees(id string) bool {
	rid, err := envelope.ParseRecordID(id)
	if err != nil {
		return false
	}
	_, _, err = v.Box.Lookup.Visible(v.Policy, v.Caller.Subject, rid)
	return err == nil
}

func (v *Viewer) dossier(f lookup.Found, out *api.Record) {
	r, def := f.Record, f.Def
	for _, d := range r.Documents {
		title := d.Type
		if doc, ok := def.Document(d.Type); ok {
			title = doc.Title.In(v.Lang)
		}
		item := api.FiledDocument{Type: d.Type, Title: title, N: d.N, Void: d.Void}
		for _, e := range r.Steps {
			if e.Op == d.Op {
				item.FiledAt = e.At
			}
		}
		out.Documents = append(out.Documents, item)
	}
	gate, ok := def.Gate("dossier")
	if !ok {
		return
	}
	out.Dossier = &api.Dossier{Complete: true}
	for _, failed := range domain.CheckAll(gate.Rules, r) {
		out.Dossier.Complete = false
		out.Dossier.Missing = append(out.Dossier.Missing, api.Missing{Path: failed.Path, Message: failed.Condition.Message.In(v.Lang)})
	}
}

// restricts reports whether an entry is the step by which the box restricted a matter because of a related one.
func restricts(e domain.Entry) bool {
	return e.Effect == domain.Restate && slices.Equal(e.Changed, []string{records.FieldRestricted})
}

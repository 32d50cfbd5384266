package assembly

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/duty"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// reaching is a township whose people each have one way to a matter: its own
// offices beside those next door.
type reaching struct{ *testBox }

func newReaching(t *testing.T) *reaching {
	b := newTestBox(t)
	b.staff().HireEveryOffice()
	return &reaching{b}
}

// placed is a matter as it may lie somewhere, and whom its last step named.
type placed struct {
	*domain.Record
	def   *domain.Definition
	file  envelope.Hash
	named map[string]string // person → how
}

// matter puts one into the box in any state, as its kind's steps could have
// brought it there.
func (b *reaching) matter(def *domain.Definition, ref envelope.DefinitionRef, state, holder string, restricted bool) *placed {
	b.t.Helper()
	n := uint64(b.clock.now.Add(1000))
	op := func(i uint64) envelope.OpID {
		return envelope.OpID{Origin: envelope.Hash{1, byte(i)}, Incarnation: 1, Seq: n}
	}
	by := func(who string) envelope.Actor {
		c := b.people[who]
		return envelope.Actor{User: c.User, Organisation: c.Grants[0].Organisation, Role: c.Grants[0].Role}
	}
	r := &domain.Record{
		ID:         matter.NewRecordID(),
		Definition: ref,
		State:      state,
		Custodian:  township,
		Epoch:      1,
		Holder:     holder,
		Reporter:   fixture.Grid,
		CreatedBy:  b.people["reporter"].User,
		CreatedAt:  int64(n),
		ChangedAt:  int64(n),
		Number:     fmt.Sprint("号", n),
		LastA:      op(2),
		Open:       map[string]any{domain.FieldVillage: village},
		Steps:      []domain.Entry{{Op: op(1), Effect: domain.Create, Actor: by("reporter"), To: state, At: int64(n)}},
	}
	p := &placed{Record: r, def: def, named: map[string]string{}}
	for name, c := range b.people {
		if holder != township && c.Grants[0].Organisation == holder {
			p.named[name] = "its turn"
		}
	}
	if holder != township {
		r.Steps = append(r.Steps, domain.Entry{Op: op(2), Effect: domain.Move, Actor: by("sender"), Target: holder, At: int64(n)})
	}
	if _, tasks := def.FieldAt(domain.FieldAssigned); tasks {
		r.Open[domain.FieldAssigned] = []string{b.who("tasked")}
		p.named["tasked"] = "a task"
	}
	if _, helps := records.StepOf(def, domain.AskAssist); helps {
		r.Assists = []domain.Assist{{Organisation: fixture.EnforcementTeam, Op: op(3)}}
		p.named["team"] = "asked to help"
	}
	if _, tells := records.StepOf(def, domain.CopyTo); tells && def.Family != domain.FamilyDuty { // see TestNobodyReadsIt
		r.Copies = []domain.Copy{{Target: fixture.OtherVillage, Op: op(4)}}
		p.named["told"] = "told"
		if def.Family == domain.FamilyNotice {
			p.named["neighbour"] = "in the area that was told"
		}
	}
	if restricted {
		field, code := restriction(*def.Restricted)
		r.Open[field] = code
	}
	s, err := b.Custody.SealerFor(r.ID, def.ID, nil, township)
	if err != nil {
		b.t.Fatal(err)
	}
	for _, path := range def.Search.Text {
		if f, ok := def.FieldAt(path); ok && f.Sealed() {
			err = errors.Join(err, s.Add(path, "内情", f.Mask))
		}
	}
	key, failed := s.Key(0)
	r.Sealed = s.Fields
	if _, attaches := records.StepOf(def, domain.Attach); attaches {
		p.file = envelope.Hash{1, 2, byte(n), byte(n >> 8), byte(n >> 16), byte(n >> 24)}
		r.Files = []domain.File{{Hash: p.file, Size: 5, Media: "image/png", Op: op(5), Key: key.ID}}
	}
	open, unfit := domain.Restatement(r)
	if err = errors.Join(err, failed, unfit); err != nil {
		b.t.Fatal(err)
	}
	if err := b.Matters.Transact(context.Background(), func(t *matter.Turn) error {
		_, err := t.Stage(&envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: domain.StepRestate, Definition: ref,
			Actor: envelope.Actor{Organisation: township, Role: domain.RoleBox}, Open: open}, s.Frames)
		return err
	}); err != nil {
		b.t.Fatalf("%s %s: %v", def.ID, state, err)
	}
	return p
}

// restriction is a value that restricts a matter and accuses nobody.
func restriction(c domain.Condition) (field, code string) {
	for _, sub := range append(slices.Clone(c.Any), c.All...) {
		if field, code = restriction(sub); field != "" {
			return field, code
		}
	}
	at := slices.IndexFunc(c.In, func(code string) bool { return code != "informer" && code != "accusation" })
	if c.Field == "" || at < 0 {
		return "", ""
	}
	return c.Field, c.In[at]
}

// offices are where a step of the kind may send a matter.
func offices(def *domain.Definition) []string {
	out := []string{township}
	for _, s := range def.Steps {
		if s.Holder == domain.HolderTo {
			return append(out, village, fixture.Grid, fixture.Police, fixture.JusticeOffice, fixture.Committee)
		}
		if s.Holder == domain.HolderParent {
			out = []string{township, village}
		}
	}
	return out
}

// TestWhoeverIsNamedCanOpenIt goes through every kind, state, office and person:
// whom a step names next opens the matter, reads it and finds it; who reported it
// or sent it on sees how it goes; the county has the codes of what is not restricted;
// for everybody else it does not exist. A kind that is added is walked too.
//
// Not walked here: kinds that are no matters (accounts, shifts, alarms, settings; see
// TestSight), accusations (TestAccusationsAreForThoseNamed), what was merged, imported
// or erased, people with several roles, and other boxes (TestNeighboursOpenIt…).
//
//test:long
func TestWhoeverIsNamedCanOpenIt(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	if _, err := b.Matters.AdoptDefinition(context.Background(), b.admin(domain.RoleSystemAdmin), []byte(fixture.ManualKind(t))); err != nil {
		t.Fatal(err)
	}
	var all []*placed
	for _, def := range b.Ledger.Policy.Load().Kinds() {
		if !search.Searchable(def) || def.Family == domain.FamilyRegister { // all who work for the township read registers
			continue
		}
		for _, state := range def.States {
			for _, office := range offices(def) {
				all = append(all, b.matter(def, b.Ledger.Policy.Load().Current[def.ID], state.ID, office, false))
				if def.Restricted == nil {
					continue
				}
				if field, _ := restriction(*def.Restricted); field != "" {
					all = append(all, b.matter(def, b.Ledger.Policy.Load().Current[def.ID], state.ID, office, true))
				}
			}
		}
	}
	lists := map[string]map[envelope.RecordID]bool{}
	for name, c := range b.people {
		lists[name] = b.finds(c)
	}
	for _, m := range all {
		for name := range b.people {
			b.look(m, name, lists[name][m.ID])
		}
	}
	t.Logf("%d matters, %d people", len(all), len(b.people))
}

// finds lists what a person meets in any list.
func (b *reaching) finds(c policy.Caller) map[envelope.RecordID]bool {
	b.t.Helper()
	out := map[envelope.RecordID]bool{}
	for _, q := range []view.Query{{}, {Kinds: []string{records.KindDutyLog}}, {Queue: "mine"}, {Queue: "copied"}, {Queue: "reported"}} {
		found, err := b.Views.QueryAll(context.Background(), c, q, func(lookup.Found) bool { return true })
		if err != nil {
			b.t.Fatal(err)
		}
		for _, f := range found {
			out[f.Record.ID] = true
		}
	}
	return out
}

// look holds what one person has of a matter to what they must have.
func (b *reaching) look(m *placed, name string, listed bool) {
	b.t.Helper()
	c, p := b.people[name], b.Ledger.Policy.Load()
	view, err := b.Views.Page(c, m.ID)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		b.t.Fatal(err)
	}
	wrong := func(what string, args ...any) {
		b.t.Helper()
		b.t.Errorf(
			"%s %s at %s, restricted %v: %s (%s) %s",
			m.def.ID,
			m.State,
			m.Holder,
			domain.Restricted(m.def, m.Record),
			name,
			m.named[name],
			fmt.Sprintf(what, args...),
		)
	}
	sees := err == nil
	scope := domain.ScopeOf(p, c.Subject, domain.SightSummary).Holds(domain.ScopeTerms(m.def, m.Record))
	if hears := b.Views.MayReceive(c, ledger.Event{Record: m.ID, Kind: m.def.ID}); sees != hears || sees != scope || !sees && listed {
		wrong("opens it: %v, hears of it: %v, finds it: %v, has it in a list: %v", sees, hears, scope, listed)
	}
	next := m.named[name] != ""
	for i := range m.def.Steps {
		s := &m.def.Steps[i]
		if !domain.StepFits(m.def, s, m.Record) || s.Effect == domain.Create {
			continue
		}
		may := policy.MayTake(p, c, m.def, s, m.Record)
		switch {
		case may && !sees:
			wrong("may %s what they cannot open", s.ID)
		case !may && next && m.named[name] == "its turn" && slices.Contains(s.Roles, c.Grants[0].Role) &&
			slices.Contains(s.Where, domain.RelHolder):
			wrong("may not %s", s.ID)
		case !may && slices.Contains(domain.Following, s.Effect) && (name == "reporter" || name == "sender" && m.Holder != township) &&
			slices.Contains(s.Roles, c.Grants[0].Role) &&
			(len(s.Where) == 0 || s.Effect == domain.Urge):
			wrong("may not %s", s.ID)
		}
	}
	follows := name == "reporter" && m.def.Family != domain.FamilyDuty || name == "sender"
	if name == "sender" && m.Holder == township && domain.Restricted(m.def, m.Record) {
		follows = m.def.Family == domain.FamilyEvent // it lies on their desk
	}
	switch {
	case next:
		_, failed := b.Files.Attached(c, m.ID, m.file)
		if reads := slices.Contains([]string{"text", "team"}, view.Sight) &&
			strings.Contains(view.Title+fmt.Sprint(view.Fields), "内情"); !reads ||
			!listed ||
			m.file != (envelope.Hash{}) && failed != nil {
			wrong("reads it: %v (%s), has it in a list: %v, its files: %v", reads, view.Sight, listed, failed)
		}
	case follows:
		if !sees || view.Number == "" || view.StateTitle == "" || view.Heading == "" || !listed {
			wrong("does not see how it goes: %v, in a list: %v", err, listed)
		}
	case name == "county" && m.def.ID == "legal_aid" && (m.State == "passed" || m.State == "granted"):
		if !sees || view.Sight != "team" {
			wrong("cannot read the application that was passed to them: %v (%s)", err, view.Sight)
		}
	case name == "above" || name == "county":
		counted := m.def.Family == domain.FamilyEvent || m.def.Family == domain.FamilyMediation || m.def.Family == domain.FamilyPetition
		if counted && sees == domain.Restricted(m.def, m.Record) || sees && view.Sight != "summary" {
			wrong("sees it: %v (%s)", sees, view.Sight)
		}
	case sees && (slices.Contains([]string{"system", "security", "audit"}, name) || name == "stranger" || name == "neighbour" ||
		name == "police" || name == "told" || name == "tasked"):
		wrong("sees it")
	}
}

// planFor gives a step the milestone without which no project begins.
func planFor(step *domain.Step) map[string]any {
	if !step.Takes("milestones") {
		return nil
	}
	return map[string]any{"milestones/0/name": "采购", "milestones/0/due_on": "2026-04-01", "next_on": "2026-04-01"}
}

// TestSentToPeopleWhoCanWorkOnIt: whatever kind is sent to whatever office,
// somebody there can go on with it, or it is refused with a reason.
func TestSentToPeopleWhoCanWorkOnIt(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	ctx := context.Background()
	for _, def := range b.Ledger.Policy.Load().Kinds() {
		for i := range def.Steps {
			sends := &def.Steps[i]
			if !search.Searchable(def) || sends.Holder != domain.HolderTo || sends.Effect == domain.Create ||
				slices.Equal(sends.Roles, []string{domain.RoleBox}) {
				continue
			}
			for _, office := range offices(def)[1:] {
				m := b.matter(def, b.Ledger.Policy.Load().Current[def.ID], sends.From[0], township, false)
				who := slices.IndexFunc(
					[]string{"sender", "petitions", "village"},
					func(name string) bool {
						return policy.MayTake(b.Ledger.Policy.Load(), b.people[name], def, sends, m.Record)
					},
				)
				if who < 0 {
					continue // a village sends what lies with it
				}
				after, err := b.Matters.Step(
					ctx,
					b.people[[]string{"sender", "petitions", "village"}[who]],
					m.ID,
					sends.ID,
					"",
					matter.Input{Fields: planFor(sends), Inputs: map[string]any{"to": office}},
				)
				if fixture.RefusedAs(err, "to: nobody_reads") || fixture.RefusedAs(err, "to: nobody_works") {
					t.Logf("%s %s to %s: %v", def.ID, sends.ID, office, err)
					continue
				}
				if err != nil {
					t.Fatalf("%s %s to %s: %v", def.ID, sends.ID, office, err)
				}
				if !b.goesOn(def, after) {
					t.Errorf("%s %s to %s: nobody there can go on with it", def.ID, sends.ID, office)
				}
			}
		}
	}
}

// goesOn reports whether somebody where the matter lies can take a step that
// moves it.
func (b *reaching) goesOn(def *domain.Definition, r *domain.Record) bool {
	for _, c := range b.people {
		for i := range def.Steps {
			s := &def.Steps[i]
			if c.Grants[0].Organisation == r.Holder && s.Effect == domain.Move && domain.StepFits(def, s, r) &&
				policy.MayTake(b.Ledger.Policy.Load(), c, def, s, r) {
				return true
			}
		}
	}
	return false
}

// begun reports a matter of a kind as its first form asks: what is refused for
// want of a value gets one.
func (b *testBox) begun(def *domain.Definition) (who string, r *domain.Record) {
	b.t.Helper()
	first, _ := matter.CreateStep(def, "")
	for _, name := range []string{"duty", "sender", "justice", "petitions", "leader"} {
		if c := b.people[name]; len(c.Grants) > 0 && slices.Contains(first.Roles, c.Grants[0].Role) {
			who = name
			break
		}
	}
	fields := map[string]any{}
	if _, ok := def.FieldAt("title"); ok {
		fields["title"] = "内情"
	}
	for range 12 {
		r, err := b.Matters.Create(context.Background(), b.people[who], def.ID, first.ID, matter.Input{Fields: fields})
		var refusal *errs.Refusal
		if err == nil {
			return who, r
		}
		if !errors.As(err, &refusal) || len(refusal.Failed) == 0 {
			b.t.Fatalf("%s by %s with %v: %v", def.ID, who, fields, err)
		}
		for _, f := range refusal.Failed {
			path := f.Path
			if _, group := fields[path]; !group && path != "" {
				fields[path] = b.anything(def, path)
			}
		}
	}
	b.t.Fatalf("%s by %s with %v: no end", def.ID, who, fields)
	return who, nil
}

// anything is a value that a field takes.
func (b *testBox) anything(def *domain.Definition, path string) any {
	b.t.Helper()
	f, ok := def.FieldAt(path)
	if !ok {
		b.t.Fatalf("%s has no field %s", def.ID, path)
	}
	if f.Mask == domain.MaskPhone {
		return "13800000000"
	}
	switch f.Type {
	case domain.TypeText, domain.TypeRef, domain.TypeLabel:
		return "内情"
	case domain.TypeCode:
		table, _ := b.Ledger.Kinds.Embedded.TableOf(def, f.Table)
		return table.Rows()[0].Code.Code
	case domain.TypeDate:
		return "2026-03-02"
	case domain.TypeBool:
		return true
	case domain.TypeOrg:
		return b.Ledger.Organisation()
	}
	return int64(1)
}

// TestNeighboursOpenWhatIsSentToThem: between boxes too, whoever is told of a
// matter, offered one or asked to help reads it with its files, of every kind.
func TestNeighboursOpenWhatIsSentToThem(t *testing.T) {
	t.Parallel()
	for name, raised := range map[string]bool{"older rules": false, "newer rules": true} {
		t.Run(name, func(t *testing.T) {
			c, top, a, b := connected(t)
			if raised {
				c.raise()
			}
			for _, box := range []*testBox{a, b} {
				box.hire("petitions", domain.RolePetitionOfficer, box.Ledger.Organisation())
				box.hire("justice", domain.RoleJusticeOfficer, box.Ledger.Organisation())
			}
			type sent struct {
				r    *domain.Record
				def  *domain.Definition
				file *domain.File
				how  domain.Effect
			}
			var all []sent
			for _, def := range a.Ledger.Policy.Load().Kinds() {
				for _, how := range []domain.Effect{domain.CopyTo, domain.OfferTo} {
					step, ok := records.StepOf(def, how)
					if !search.Searchable(def) || !ok {
						continue
					}
					who, r := a.begun(def)
					s := sent{r: r, def: def, how: how}
					if id, attaches := records.StepOf(def, domain.Attach); attaches {
						attach, _ := def.Step(id)
						if !policy.MayTake(a.Ledger.Policy.Load(), a.people[who], def, attach, r) {
							t.Fatalf("%s may report %s, and attach nothing", who, def.ID)
						}
						f := a.attach(who, r)
						s.file = &f
					}
					in := matter.Input{Inputs: map[string]any{"targets": []string{other}}}
					if how == domain.OfferTo {
						in = offerTo(other)
					}
					if how == domain.OfferTo && def.ID == records.KindMediation {
						r = a.step("justice", r, "accept", matter.Input{Fields: map[string]any{"violence_check": "none",
							"parties/0/role": "applicant", "parties/0/name": "内情", "parties/0/consent": "given",
							"parties/1/role": "respondent", "parties/1/name": "内情", "parties/1/consent": "given"}})
					}
					if s.r, ok = a.sends(r, step, in); ok {
						all = append(all, s)
					}
				}
			}
			asked, err := top.Matters.Create(
				context.Background(),
				top.people["officer"],
				"event",
				"register",
				matter.Input{Fields: map[string]any{"title": "内情", "type": "01"}},
			)
			if err != nil {
				t.Fatal(err)
			}
			event, _, _ := top.Ledger.Policy.Load().Kind("event")
			asked = top.step("officer", asked, "assist", matter.Input{Inputs: map[string]any{"targets": []string{other}}})
			all = append(all, sent{r: asked, def: event, how: domain.AskAssist})
			c.heal()
			c.attends(a, b, top)
			for _, s := range all {
				for _, who := range []string{"duty", "leader", "petitions", "justice"} {
					takes, _ := s.def.Step("take_over")
					if s.def.Family == domain.FamilyDuty && who != "duty" && who != "leader" {
						continue // one desk tells the other
					}
					if s.how == domain.OfferTo && !slices.Contains(takes.Roles, b.people[who].Grants[0].Role) {
						continue
					}
					v, err := b.Views.Page(b.people[who], s.r.ID)
					access := b.Views.Protection.AccessOf(b.people[who], s.r)
					knows := !protection.IsReport(s.r) || access.Reporter // The marker is the reporter's name too.
					if err != nil || knows && !strings.Contains(v.Title+fmt.Sprint(v.Fields), "内情") {
						t.Errorf("%s, %s: %s there reads %q, %v", s.def.ID, s.how, who, v.Title, err)
						continue
					}
					if s.file != nil && access.OpensFiles(s.r) {
						c.comes("the file of "+s.def.ID+" does not come",
							func() bool { _, err := b.read(who, s.r, *s.file); return err == nil })
					}
					if !(&reaching{b}).finds(b.people[who])[s.r.ID] {
						t.Errorf("%s, %s: %s there has it in no list", s.def.ID, s.how, who)
					}
				}
				refusal := fixture.Unless(s.def.Family == domain.FamilyNotice, errs.ErrNotFound)
				if v, err := b.Views.Page(b.people["grid"], s.r.ID); !errors.Is(err, refusal) {
					t.Errorf("%s, %s: a grid member there reads %q, %v", s.def.ID, s.how, v.Title, err)
				}
			}
		})
	}
}

// TestNeighboursOpenItInEveryState: at whatever stage a matter is passed on, who runs
// the centre next door reads it, and a grid member there does not.
func TestNeighboursOpenItInEveryState(t *testing.T) {
	t.Parallel()
	c, top, a, b := newTestCounty(t)
	ctx := context.Background()
	if _, err := a.System.Lists.ImportDivisions(ctx,
		[]lists.Division{{Code: village, Name: "枫源村", Level: domain.LevelVillage, Parent: township}}); err != nil {
		t.Fatal(err)
	}
	for name, g := range map[string]domain.Grant{
		"reporter": {Role: domain.RoleGridMember, Organisation: village}, "sender": {Role: domain.RoleDutyOfficer, Organisation: township},
		"tasked":    {Role: domain.RoleStationOfficer, Organisation: township},
		"petitions": {Role: domain.RolePetitionOfficer, Organisation: township},
	} {
		a.hire(name, g.Role, g.Organisation)
	}
	for _, box := range []*testBox{top, a, b} {
		c.join(box)
	}
	c.heal()
	c.raise()
	here, p := &reaching{a}, a.Ledger.Policy.Load()
	type sent struct {
		*placed
		how domain.Effect
	}
	var all []sent
	for _, def := range p.Kinds() {
		for _, how := range []domain.Effect{domain.CopyTo, domain.OfferTo} {
			id, passes := records.StepOf(def, how)
			if !search.Searchable(def) || !passes {
				continue
			}
			step, _ := def.Step(id)
			for _, state := range def.States {
				m := here.matter(def, p.Current[def.ID], state.ID, township, false)
				if !domain.StepFits(def, step, m.Record) || matter.SkipsAcceptance(def, step, m.Record).ZH != "" {
					continue // not from there
				}
				in := matter.Input{Inputs: map[string]any{"targets": []string{other}}}
				if how == domain.OfferTo {
					in = offerTo(other)
				}
				if _, ok := a.sends(m.Record, id, in); ok {
					all = append(all, sent{m, how})
				}
			}
		}
	}
	c.heal()
	c.attends(a, b)
	for _, m := range all {
		v, err := b.Views.Page(b.people["leader"], m.ID)
		if err != nil || !strings.Contains(v.Title+fmt.Sprint(v.Fields), "内情") {
			t.Errorf("%s, %s, %s: the leader there reads %q, %v", m.def.ID, m.State, m.how, v.Title, err)
		}
		if _, err := b.Views.Page(b.people["grid"], m.ID); !errors.Is(err,
			fixture.Unless(m.def.Family == domain.FamilyNotice, errs.ErrNotFound)) {
			t.Errorf("%s, %s, %s: a grid member there: %v", m.def.ID, m.State, m.how, err)
		}
	}
	t.Logf("%d matters were passed on", len(all))
}

// sends takes a step by whoever may, false where nobody may now.
func (b *testBox) sends(r *domain.Record, step string, in matter.Input) (*domain.Record, bool) {
	b.t.Helper()
	for _, who := range []string{"duty", "leader", "petitions", "justice"} {
		after, err := b.Matters.Step(context.Background(), b.people[who], r.ID, step, "", in)
		if err == nil {
			return after, true
		}
		if !errors.Is(err, errs.ErrForbidden) && !errors.Is(err, errs.ErrNotFound) {
			b.t.Fatalf("%s %s by %s: %v", r.Definition.ID, step, who, err)
		}
	}
	b.t.Errorf("%s: nobody may take %s", r.Definition.ID, step)
	return nil, false
}

// TestWhoReportedOrSentARestrictedMatterFollowsIt: they see its codes, urge, and
// add what they learn; they read nothing of it, and do nothing else.
func TestWhoReportedOrSentARestrictedMatterFollowsIt(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	ctx := context.Background()
	r, err := b.Matters.Create(
		ctx,
		b.people["reporter"],
		"event",
		"report",
		matter.Input{Fields: map[string]any{"title": "丈夫扬言今晚动手", "type": "01", "village": village, "restricted": "domestic_violence"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	r = b.step("sender", r, "accept", matter.Input{})
	r = b.step("sender", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Police}})
	r = b.step("sender", r, "urge", matter.Input{Note: "请尽快到场"})
	b.attach("reporter", r)
	for who, steps := range map[string][]string{"sender": {"attach", "note", "urge"}, "reporter": {"attach", "note", "urge"}} {
		r = b.step(who, r, "note", matter.Input{Note: "又听到哭声"})
		v, err := b.Views.Page(b.people[who], r.ID)
		own := slices.ContainsFunc(v.Timeline, func(e api.TimelineEntry) bool { text, _ := saidIn(e); return text == "又听到哭声" })
		if err != nil || !own || v.Sight != "summary" || v.Number == "" || v.StateTitle == "" || v.Dispatch == nil ||
			strings.Contains(fmt.Sprintf("%+v", v), "今晚") {
			t.Fatalf("%s sees %+v, %v", who, v, err)
		}
		got := []string{"attach"} // it has a place of its own
		for _, a := range v.Actions {
			got = append(got, a.Step)
		}
		if slices.Sort(got); !slices.Equal(got, steps) {
			t.Errorf("%s may %v, want %v", who, got, steps)
		}
	}
	if sees := b.whoSees(r.ID); !slices.Equal(sees, []string{"chief", "police", "reporter", "sender"}) {
		t.Errorf("seen by %v", sees)
	}
	b.check()
	b.close()
	if err := ledger.DropStore(b.dir); err != nil {
		t.Fatal(err)
	}
	b.open()
	if again, err := b.Ledger.Record(r.ID); err != nil || again.Urged != 1 || len(again.Files) != 1 || len(again.Appended) != len(r.Appended) {
		t.Errorf("made anew: %+v, %v", again, err)
	}
}

// TestWhoHelpsIsToldSo: with its own work, once, and as help for others.
func TestWhoHelpsIsToldSo(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	r := b.step("sender", b.report("sender", "河道漂浮物"), "accept", matter.Input{})
	r = b.step("sender", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Police}})
	r = b.step("sender", r, "assist", matter.Input{Inputs: map[string]any{"targets": []string{fixture.EnforcementTeam}}})
	r = b.step("sender", r, "copy", matter.Input{Inputs: map[string]any{"targets": []string{fixture.EnforcementTeam, fixture.OtherVillage}}})
	for name, want := range map[string][2]bool{
		"team": {true, false}, "police": {false, false}, "told": {false, true}, "sender": {false, false},
	} {
		v, err := b.Views.Page(b.people[name], r.ID)
		unread, failed := b.Views.QueryAll(t.Context(), b.people[name], view.Query{Queue: "unread"}, func(lookup.Found) bool { return true })
		if got := [2]bool{v.Helps, len(unread) > 0}; err != nil || failed != nil || got != want {
			t.Errorf("%s helps, and has it to read: %v, want %v; %v %v", name, got, want, err, failed)
		}
	}
}

// TestVillageAcceptsAPetition that was sent to it.
func TestVillageAcceptsAPetition(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	r, err := b.accuse("petitions", "petition", nil, map[string]any{"class": "claim"})
	if err != nil {
		t.Fatal(err)
	}
	r = b.step("petitions", r, "register", matter.Input{Fields: map[string]any{"legal_route": firstCode(t, b.testBox, "legal_route")}})
	r = b.step("petitions", r, "transfer", matter.Input{Inputs: map[string]any{"to": village}})
	if r = b.step("village", r, "accept", matter.Input{Fields: map[string]any{"accepted_on": "2026-03-02"}}); r.State != "accepted" {
		t.Errorf("it is %s", r.State)
	}
	b.check()
}

// TestNobodyThere: what nobody could read is refused; where nobody has an account
// the page gives the telephone.
func TestNobodyThere(t *testing.T) {
	t.Parallel()
	b := newReaching(t)
	ctx := context.Background()
	_, log := b.begun(b.Ledger.Policy.Load().Definitions[b.Ledger.Policy.Load().Current[records.KindDutyLog]])
	if _, err := b.Matters.Step(ctx, b.people["sender"], log.ID, "copy", "",
		matter.Input{Inputs: map[string]any{"targets": []string{fixture.OtherVillage}}}); !fixture.RefusedAs(err, "targets: nobody_reads") {
		t.Errorf("a village is told of the duty log: %v", err)
	}
	empty := b.Ledger.Policy.Load().ByCode[other]
	if _, err := b.Matters.Step(ctx, b.admin(domain.RoleSystemAdmin), empty.Record, "amend", "",
		matter.Input{Fields: map[string]any{"phone": "0575-87010000"}}); err != nil {
		t.Fatal(err)
	}
	r := b.step("sender", b.report("sender", "河道漂浮物"), "accept", matter.Input{})
	r = b.step("sender", r, "copy", matter.Input{Inputs: map[string]any{"targets": []string{other, fixture.EnforcementTeam}}})
	v, err := b.Views.Page(b.people["sender"], r.ID)
	if err != nil || len(v.Unreached) != 1 || v.Unreached[0].ID != other || !strings.Contains(v.Unreached[0].Text, "请打电话：0575-87010000") {
		t.Errorf("%+v %v", v.Unreached, err)
	}
}

// TestOldCopiesAreReadable: a notice that an earlier release copied without its
// keys is granted, once.
func TestOldCopiesAreReadable(t *testing.T) {
	t.Parallel()
	c, top, a, _ := federation(t)
	r, err := top.Matters.Create(
		context.Background(),
		top.people["officer"],
		"notice",
		"",
		matter.Input{Fields: map[string]any{"title": "统一处置意见", "class": firstCode(t, top, "notice_class"), "content": "照此办理"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	if err := top.Matters.Transact(context.Background(), func(t *matter.Turn) error {
		_, err := t.Stage(&envelope.Operation{Record: r.ID, Class: envelope.ClassB, Step: "copy", Definition: r.Definition,
			Actor: envelope.Actor{User: top.people["duty"].User, Organisation: "330681", Role: domain.RoleDutyOfficer},
			Open:  map[string]any{domain.InTargets: []string{township}}}, nil)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	c.live(top)
	c.everywhere()
	if title := a.titleAt(a.people["duty"], r.ID); title != "" {
		t.Fatalf("it is no debt: %q", title)
	}
	for range 2 {
		top.close()
		top.open()
		if err := top.Matters.ProcessArrivals(context.Background()); err != nil {
			t.Fatal(err)
		}
		c.live(top)
		c.everywhere()
	}
	for _, who := range []string{"duty", "leader", "grid"} {
		if title := a.titleAt(a.people[who], r.ID); title != "统一处置意见" {
			t.Errorf("%s reads %q", who, title)
		}
	}
	if r, err := a.Ledger.Record(r.ID); err != nil || len(r.Appended) != 2 {
		t.Errorf("granted more than once: %+v, %v", r.Appended, err)
	}
}

// TestLongQueueShowsWhatHasJustCome: pages ring for it.
func TestLongQueueShowsWhatHasJustCome(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	sent := func(urgency string) (r *domain.Record) {
		r, err := b.Matters.Create(
			context.Background(),
			b.people["duty"],
			"event",
			"register",
			matter.Input{Fields: map[string]any{"title": "事", "type": "01", "urgency": urgency}},
		)
		if err != nil {
			t.Fatal(err)
		}
		return b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
	}
	for range duty.WorkbenchRows + 5 {
		sent("urgent")
	}
	b.clock.advance(2 * view.LatelySince * 1e6)
	last := sent("normal")
	bench, err := b.Features.Duty.Workbench(context.Background(), b.people["station"])
	if err != nil {
		t.Fatal(err)
	}
	if rows := bench.Queues[0].Items; len(rows) != duty.WorkbenchRows+1 || rows[duty.WorkbenchRows].ID != last.ID.String() {
		t.Errorf("%d rows, the last of them %+v", len(rows), rows[len(rows)-1])
	}
}

// TestWhoHandedItOverFollowsIt: a restricted matter that went to another township
// is worked on there; the desk that had it sees how it goes, urges and adds what
// it hears. What the county has goes to a township by an offer too.
func TestWhoHandedItOverFollowsIt(t *testing.T) {
	t.Parallel()
	c, top, a, b := federation(t)
	c.raise()
	ctx := context.Background()
	r, err := a.Matters.Create(
		ctx,
		a.people["duty"],
		"event",
		"register",
		matter.Input{Fields: map[string]any{"title": "孩子被打", "type": "01", "restricted": "minor"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	r = a.step("duty", r, "offer", offerTo(other))
	c.heal()
	r = b.step("duty", r, "take_over", quoting(r))
	c.heal()
	if v, err := a.Views.Page(a.people["duty"], r.ID); err != nil || v.Sight != "summary" || v.CustodianName != "店口镇" || v.Title != "" {
		t.Errorf("the desk that had it sees %+v, %v", v, err)
	}
	a.step("duty", r, "urge", matter.Input{})
	a.step("duty", r, "note", matter.Input{Note: "邻居又来电"})
	if _, err := a.Matters.Step(ctx, a.people["duty"], r.ID, "dispatch", "",
		matter.Input{Inputs: map[string]any{"to": township + "001"}}); !errors.Is(
		err,
		errs.ErrForbidden,
	) {
		t.Errorf("and sends it on: %v", err)
	}
	c.heal()
	v, err := b.Views.Page(b.people["duty"], r.ID)
	if err != nil || v.Urged != 1 ||
		!slices.ContainsFunc(v.Timeline, func(e api.TimelineEntry) bool { text, _ := saidIn(e); return text == "邻居又来电" }) {
		t.Errorf("where it is they read %+v, %v", v.Timeline, err)
	}
	if _, err := a.Views.Page(a.people["grid"], r.ID); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a grid member of the township that had it: %v", err)
	}
	own, err := top.Matters.Create(
		ctx,
		top.people["officer"],
		"event",
		"register",
		matter.Input{Fields: map[string]any{"title": "县里的事", "type": "01"}},
	)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := top.Matters.Step(ctx, top.people["officer"], own.ID, "dispatch", "",
		matter.Input{Inputs: map[string]any{"to": township}}); !fixture.RefusedAs(err, "to: another_house") {
		t.Errorf("the county dispatches to a township that cannot sign for it: %v", err)
	}
	c.converged()
}

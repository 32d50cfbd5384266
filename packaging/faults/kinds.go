//go:build linux

package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
)

// The kinds are those that the released box lists, and a step is new if only the catalogue of this source tree has it.
// The tables below only help to get to a step: one that needs an entry and has none fails the scenario.

// The code of a unit is its township's with one of these.
const villageSuffix, stationSuffix, committeeSuffix = "290", "-S01", "-C01"

// posts say in which unit each role of a township works.
var posts = map[string]string{
	domain.RoleDutyOfficer: "", domain.RoleLeader: "", domain.RoleJusticeOfficer: "", domain.RolePetitionOfficer: "",
	domain.RoleVillageCadre: villageSuffix, domain.RoleStationOfficer: stationSuffix, domain.RoleMediator: committeeSuffix,
}

// leadUps are the steps that come before a new one. Those that the release knows are taken before the upgrade.
var leadUps = map[string][]string{
	"event.take_back":          {"accept", "dispatch"},
	"event.replace_link":       {"accept", "dispatch"},
	"errand.refuse_request":    {"carry", "ask_extension"},
	"legal_aid.refuse_request": {"ask_extension"},
	"petition.reinstate":       {"withdraw"},
}

// needPortal are the steps that a page offers only where a portal is connected. This county has none, so they are sent unoffered.
var needPortal = []string{"event.replace_link"}

// typedIn are values that a definition does not tell.
var typedIn = map[string]map[string]any{
	"mediation.register": {"parties/0/name": "甲示例", "parties/0/role": "applicant", "parties/1/name": "乙示例", "parties/1/role": "respondent"},
	"petition.receive":   {"petitioners/0/name": "丙示例"},
	"incident.activate":  {"plan": "general"},
}

// office is a township with one person in each role.
type office struct {
	town   *box
	people map[string]*desk // by role
	kinds  *harness.Catalogue
}

// openMatter was opened under the release.
type openMatter struct {
	*office
	id     string
	kind   *domain.Definition // the version that it must follow at present
	opener *desk
	ahead  []string // the steps that it takes after the upgrade
}

func (w *world) staff(b *box) (o *office, err error) {
	o = &office{town: b, people: map[string]*desk{}}
	o.kinds, err = harness.Kinds()
	err = errors.Join(err,
		b.importList("stations", fmt.Sprintf("代码,名称,上级\n%s%s,示例中队,%[1]s\n", b.organisation, stationSuffix)),
		b.importList("committees", fmt.Sprintf("代码,名称,上级,简称\n%s%s,示例调委会,%[1]s,调%[3]s\n",
			b.organisation, committeeSuffix, division(slices.Index(w.towns(), b)).Abbr)))
	admin := &desk{box: b, ws: w.writers, person: domain.RoleSecurityAdmin}
	for role, unit := range posts {
		if err == nil {
			o.people[role], err = admin.hire(role, role, b.organisation+unit)
		}
	}
	return o, err
}

// openEveryKind opens a matter of each kind, which will get a note, and one more for each new step that a person takes.
func (w *world) openEveryKind(b *box) (all []*openMatter, failed error) {
	o, err := w.staff(b)
	if err != nil {
		return nil, err
	}
	var listed struct{ Kinds []*domain.Definition }
	if err := o.people[domain.RoleDutyOfficer].get("/catalogue", &listed); err != nil {
		return nil, err
	}
	kinds, steps := 0, 0
	for _, old := range listed.Kinds {
		now, _, known := o.kinds.Current(old.ID)
		if !known {
			return nil, fmt.Errorf("the kind %s has left the catalogue", old.ID)
		}
		added := newSteps(old, now)
		if len(added) == 0 && !isCasework(old) && old.Family != domain.FamilyNotice {
			continue
		}
		kinds, steps = kinds+1, steps+len(added)
		for _, step := range append(added, domain.Step{ID: "note"}) {
			m, err := o.open(old, step)
			all, failed = append(all, m), errors.Join(failed, err)
		}
	}
	w.figures["kinds"], w.figures["new_steps"] = float64(kinds), float64(steps)
	return all, failed
}

func isCasework(kind *domain.Definition) bool {
	return slices.Contains([]domain.Family{domain.FamilyEvent, domain.FamilyMediation, domain.FamilyPetition}, kind.Family)
}

// newSteps returns the steps that people can take on a matter under the later version of a kind alone.
func newSteps(old, now *domain.Definition) []domain.Step {
	return slices.DeleteFunc(slices.Clone(now.Steps), func(s domain.Step) bool {
		_, had := old.Step(s.ID)
		return had || s.Effect == domain.Create || slices.Equal(s.Roles, []string{domain.RoleBox})
	})
}

// opening returns a step that opens a matter, and who takes it: the desk if it may, unless the goal is for the reporter alone.
func (o *office) opening(kind *domain.Definition, goal domain.Step) (domain.Step, *desk) {
	roles := append([]string{domain.RoleDutyOfficer}, slices.Sorted(maps.Keys(posts))...)
	if slices.Equal(goal.Where, []domain.Relation{"reporter"}) {
		roles = goal.Roles
	}
	for _, role := range roles {
		for _, s := range kind.Steps {
			to, _ := kind.State(s.To)
			if s.Effect == domain.Create && !to.Closed && slices.Contains(s.Roles, role) && o.people[role] != nil {
				return s, o.people[role]
			}
		}
	}
	return domain.Step{}, nil
}

// open makes a matter and leads it towards a step, as far as the release can.
func (o *office) open(kind *domain.Definition, goal domain.Step) (*openMatter, error) {
	step, by := o.opening(kind, goal)
	if by == nil {
		return nil, fmt.Errorf("nobody can open a matter of the kind %s", kind.ID)
	}
	m := &openMatter{office: o, kind: kind, opener: by, ahead: slices.Concat(leadUps[kind.ID+"."+goal.ID], []string{goal.ID})}
	a, err := by.write("/records", api.CreateInput{Kind: kind.ID, Step: step.ID, Fields: m.fields(&step)})
	if err != nil {
		return nil, fmt.Errorf("%s.%s: %w", kind.ID, step.ID, err)
	}
	for m.id = a.ID; len(m.ahead) > 1; m.ahead = m.ahead[1:] {
		if _, known := kind.Step(m.ahead[0]); !known {
			break
		}
		if err := m.take(m.ahead[0]); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// takeNewSteps waits until each matter follows the newest version of its kind, and takes the steps that are left.
func (w *world) takeNewSteps(matters []*openMatter) (failed error) {
	for _, m := range matters {
		m.kind, _, _ = m.kinds.Current(m.kind.ID)
		err := w.until(fmt.Sprintf("an open %s does not come under version %d", m.kind.ID, m.kind.Version), func() (bool, error) {
			r, err := m.opener.look(m.id)
			return r.DefinitionVersion == m.kind.Version, err
		})
		if err != nil {
			return errors.Join(failed, err)
		}
		for _, step := range m.ahead {
			failed = errors.Join(failed, m.take(step))
		}
	}
	return failed
}

// take has a step taken by the first person whose page offers it.
func (m *openMatter) take(id string) error {
	step, known := m.kind.Step(id)
	if !known {
		return fmt.Errorf("%s has no step %s", m.kind.ID, id)
	}
	var hindrances []string
	for _, role := range step.Roles {
		by := m.people[role]
		if by == nil {
			continue
		}
		r, err := by.look(m.id)
		if slices.Contains(needPortal, m.kind.ID+"."+id) {
			r.Actions = append(r.Actions, api.Action{Step: id, Allowed: true})
		}
		at := slices.IndexFunc(r.Actions, func(a api.Action) bool { return a.Step == id })
		switch {
		case err != nil:
			hindrances = append(hindrances, role+": "+err.Error())
		case at < 0:
		case !r.Actions[at].Allowed:
			hindrances = append(hindrances, role+": "+r.Actions[at].Why)
		default:
			in := api.StepInput{Seen: r.Version, Fields: m.fields(step), Inputs: m.inputs(step, r.Actions[at]), Note: "示例说明"}
			if _, err := by.write("/records/"+m.id+"/steps/"+id, in); err != nil {
				return fmt.Errorf("%s.%s: %w", m.kind.ID, id, err)
			}
			return m.shows(by, step)
		}
	}
	return fmt.Errorf("%s.%s is offered to nobody: %s", m.kind.ID, id, strings.Join(hindrances, "; "))
}

// shows checks that a step stands on the matter's page. The checker compares its state and version on every box later.
func (m *openMatter) shows(by *desk, step *domain.Step) error {
	r, err := by.look(m.id)
	stands := slices.ContainsFunc(r.Timeline, func(e api.TimelineEntry) bool { return e.Step == step.ID })
	if err == nil && (!stands || r.State != cmp.Or(step.To, r.State)) {
		err = fmt.Errorf("%s.%s was answered and has no effect: the matter is %s", m.kind.ID, step.ID, r.State)
	}
	return err
}

// fields fills in what a step or its gate requires, and the dates that set deadlines.
func (m *openMatter) fields(step *domain.Step) map[string]any {
	out := map[string]any{}
	gate, gated := m.kind.Gate(step.Gate)
	for _, f := range m.kind.Fields {
		if f.Required && step.Effect == domain.Create ||
			slices.ContainsFunc(step.Fields, func(s domain.StepField) bool { return s.Key == f.Key && (s.Required || f.Future) }) ||
			gated && slices.ContainsFunc(gate.Rules, func(c domain.Condition) bool { return c.Present == f.Key && c.When == nil }) {
			out[f.Key] = m.value(f)
		}
	}
	maps.Copy(out, typedIn[m.kind.ID+"."+step.ID])
	return out
}

// inputs takes what the page proposes, or its first choice.
func (m *openMatter) inputs(step *domain.Step, a api.Action) map[string]any {
	out := map[string]any{}
	for _, f := range step.Inputs {
		if f.Required {
			out[f.Key] = m.value(f)
		}
	}
	if at := slices.IndexFunc(m.kind.Clocks, func(c domain.Clock) bool { return c.Extensions > 0 }); step.Effect == domain.AskExtension {
		out["clock"], out["limit"] = m.kind.Clocks[at].ID, "3wd"
	}
	for _, ask := range a.Asks {
		switch {
		case ask.Value != nil:
			out[ask.Key] = ask.Value
		case len(ask.Choices) > 0:
			out[ask.Key] = ask.Choices[0].Value
			maps.Copy(out, ask.Choices[0].With)
		case ask.Required && out[ask.Key] == nil:
			out[ask.Key] = m.value(domain.Field{Key: ask.Key, Type: domain.FieldType(ask.Type), Table: ask.Table, Future: true})
		}
	}
	return out
}

func (m *openMatter) value(f domain.Field) any {
	when := time.Now().AddDate(0, 0, -1)
	if f.Future {
		when = when.AddDate(0, 0, 20)
	}
	table, coded := m.kinds.TableOf(m.kind, f.Table)
	switch {
	case coded:
		return cmp.Or(f.Default, table.Rows()[0].Code.Code)
	case f.Type == domain.TypeOrg:
		return m.town.organisation + cmp.Or(map[string]string{"committee": committeeSuffix, "village": villageSuffix}[f.Key], stationSuffix)
	case f.Type == domain.TypeDate:
		return when.Format(time.DateOnly)
	case f.Type == domain.TypeTime:
		return when.UnixMilli()
	case f.Type == domain.TypeInt:
		return max(f.Min, 1)
	case f.Mask == domain.MaskIDCard:
		return "330681198001011232"
	case f.Mask == domain.MaskPhone:
		return "00000000001"
	}
	return "示例" + f.Title.ZH
}

package records

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Recoder replaces codes of units. It returns any other code unchanged.
// Values are found by the types of their fields, since "01" may also be a type of dispute.
type Recoder func(code string) string

// Record returns a copy of a record with the codes replaced, also in its history.
func (to Recoder) Record(def *domain.Definition, r *domain.Record) *domain.Record {
	r = r.Bare().Clone()
	r.Holder, r.Sender, r.Reporter, r.Open = to(r.Holder), to(r.Sender), to(r.Reporter), to.Values(def, nil, r.Open)
	for _, entries := range [][]domain.Entry{r.Steps, r.Appended} {
		for i := range entries {
			to.entry(def, &entries[i])
		}
	}
	for i := range r.Assists {
		r.Assists[i].Organisation = to(r.Assists[i].Organisation)
	}
	for i := range r.Cards {
		r.Cards[i].Against = to(r.Cards[i].Against)
	}
	for i := range r.Copies {
		r.Copies[i].Target = to(r.Copies[i].Target)
	}
	slices.SortFunc(r.Copies, func(a, b domain.Copy) int { return cmp.Compare(a.Target, b.Target) })
	if r.Before != nil {
		before := *r.Before
		before.Holder, before.Sender = to(before.Holder), to(before.Sender)
		r.Before = &before
	}
	return r
}

func (to Recoder) entry(def *domain.Definition, e *domain.Entry) {
	step, _ := def.Step(e.Step)
	e.Actor.Organisation, e.Target, e.Was = to(e.Actor.Organisation), to(e.Target), to.Values(def, nil, e.Was)
	e.Inputs = maps.Clone(e.Inputs)
	for name, v := range e.Inputs {
		e.Inputs[name] = to.value(def, step, "_"+name, v)
	}
}

// Values returns a copy of the open values of a record or a step with the codes replaced.
func (to Recoder) Values(def *domain.Definition, step *domain.Step, open map[string]any) map[string]any {
	open = maps.Clone(open)
	for path, v := range open {
		open[path] = to.value(def, step, path, v)
	}
	return open
}

func (to Recoder) value(def *domain.Definition, step *domain.Step, path string, v any) any {
	replace := to
	if def.ID == KindAccount && path == domain.FieldGrants {
		replace = to.grant
	} else if !namesUnits(def, step, path) {
		return v
	}
	switch v := v.(type) {
	case string:
		return replace(v)
	case []string:
		v = slices.Clone(v)
		for i := range v {
			v[i] = replace(v[i])
		}
		return v
	}
	return v
}

func (to Recoder) grant(text string) string {
	if role, unit, ok := strings.Cut(text, "@"); ok {
		return role + "@" + to(unit)
	}
	return text
}

// IsUnitKey reports whether the key of a custom entry holds organisations. A box must recode those even if it does not know the entry.
func IsUnitKey(key string) bool {
	return strings.HasSuffix(key, "unit") || strings.HasSuffix(key, "units")
}

func namesUnits(def *domain.Definition, step *domain.Step, path string) bool {
	if key, isCustom := domain.CustomKey(path); isCustom {
		return IsUnitKey(key)
	}
	if path == domain.InTargets || def.ID == KindOrganisation && (path == "code" || path == "parent" || path == "predecessor") {
		return true
	}
	field, _ := def.FieldAt(path)
	if name, isInput := strings.CutPrefix(path, "_"); isInput {
		field = InputField(step, name)
	}
	return field != nil && (field.Type == domain.TypeOrg || field.Type == domain.TypeOrgs)
}

package view

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// A later release may write custom entries, or keys of them, that this one does not know. Such a text may say who reported the
// matter, so it is read only by those who may read everything, and the box itself gets none of it.

// IsUnknownEntry reports whether an entry is a custom one whose name this release does not know.
func (v *Viewer) IsUnknownEntry(e domain.Entry) bool {
	_, known := v.Box.Matters.StepHooks.Entries[e.CustomName()]
	return e.Effect == domain.CustomEntry && !known
}

// CustomField returns the field that a custom entry declares for a path, or nil.
func (v *Viewer) CustomField(e *domain.Entry, path string) *domain.Field {
	fields := v.Box.Matters.StepHooks.Entries[e.CustomName()].Fields
	if at := slices.IndexFunc(fields, func(f domain.Field) bool { return domain.CustomPath(f.Key) == path }); at >= 0 {
		return &fields[at]
	}
	return nil
}

// EntryTitle returns the title of an entry's step, or that of a custom entry. An unknown one goes by its name.
func (v *Viewer) EntryTitle(def *domain.Definition, e *domain.Entry) string {
	if name := e.CustomName(); name != "" {
		return cmp.Or(v.Box.Matters.StepHooks.Entries[name].Title.In(v.Lang), name)
	}
	return v.StepTitle(def, e.Step)
}

// readsCustom reports whether the viewer gets a text of a custom entry at all.
func (v *Viewer) readsCustom(def *domain.Definition, r *domain.Record, f envelope.SealedField) bool {
	e := cmp.Or(protection.EntryWith(r, f), &domain.Entry{})
	if at := slices.IndexFunc(r.Late, func(l domain.LateStep) bool { return l.Op == e.Op }); at >= 0 {
		e = new(r.Late[at].Entry(def))
	}
	field := v.CustomField(e, f.Path)
	if v.Caller.User.IsZero() || field != nil && field.Sensitivity != domain.SenseIdentity {
		return field != nil
	}
	a := v.Access(r) // An entry may also speak of the reporter of a duplicate, whom the author of this report need not know.
	return a.Reporter && a.Words && v.See(def, r).Sight >= domain.FullSight(def)
}

// customValues returns the values of a custom entry for the timeline, each with its label. An unknown key is its own label.
func (v *Viewer) customValues(f lookup.Found, e domain.Entry) (map[string]api.Value, error) {
	out := map[string]api.Value{}
	add := func(key string, value api.Value, text string) {
		label, path := key, domain.CustomPath(key)
		if field := v.CustomField(&e, path); field != nil {
			label = field.Title.In(v.Lang)
		}
		value.Text = label + v.Say("：", ": ") + text
		out[path[1:]] = value
	}
	for key, value := range e.CustomValues() {
		if list, isList := value.([]string); isList {
			value = v.WithoutHidden(list)
		} else if len(v.WithoutHidden([]string{fmt.Sprint(value)})) == 0 {
			continue
		}
		field := cmp.Or(v.CustomField(&e, domain.CustomPath(key)), &domain.Field{})
		add(key, api.Value{V: value}, cmp.Or(v.ValueText(f.Def, field, value), fmt.Sprint(value)))
	}
	for _, s := range e.Sealed {
		key, isCustom := domain.CustomKey(s.Path)
		if !isCustom || s.Part != seal.Full {
			continue
		}
		value, err := v.noteValue(f, e, &s, e.Actor.User)
		if err != nil {
			return nil, err
		}
		if field := v.CustomField(&e, s.Path); field != nil && field.Mask != "" && !value.Hidden {
			value.V, value.Masked = domain.MaskValue(field.Mask, records.Text(value.V)), true
		}
		add(key, *value, cmp.Or(records.Text(value.V), v.Say("（无权查看）", "(not visible to you)")))
	}
	return out, nil
}

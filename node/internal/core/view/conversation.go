package view

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Conversation opens a matter for its page. Beyond Views.Page, the history has the values that each step set,
// and whoever holds the matter gets the full value beside each masked one.
func (v Viewer) Conversation(id envelope.RecordID) (lookup.Found, api.Record, error) {
	v.conversation = true
	f, noted, err := v.open(id)
	if err != nil {
		return f, api.Record{}, err
	}
	v.inFull = noted && v.holds(f) // Nothing is shown in full that the audit log does not know of.
	page, err := v.Page(f)
	if err != nil {
		return f, page, err
	}
	return f, page, v.tellHistory(f, page.Timeline)
}

// holds reports whether an open matter is the viewer's to look after: it is their turn, they were asked to help,
// or they run the desk that answers for it.
func (v *Viewer) holds(f lookup.Found) bool {
	r := f.Record
	return f.Sight >= domain.SightTeam && status.IsOpen(f.Def, r) && (v.Mine(r) || v.Helps(r) || v.Policy.Runs(v.Caller, r.Custodian))
}

// tellHistory adds to a timeline of all entries what each step set, which steps were taken back, and what the viewer may withdraw.
// An entry keeps only the values that it replaced, so what a step set is what the next one replaced, or else what stands now.
func (v *Viewer) tellHistory(f lookup.Found, timeline []api.TimelineEntry) error {
	r := f.Record
	at := make(map[string]*api.TimelineEntry, len(timeline))
	for i := range timeline {
		at[timeline[i].Op] = &timeline[i]
	}
	stands := map[envelope.OpID]bool{}
	for _, e := range records.StandingSteps(r) {
		stands[e.Op] = true
	}
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		if at[domain.OpText(e.Op)] == nil { // The timeline lacks it, but the values that it replaced count.
			at[domain.OpText(e.Op)] = &api.TimelineEntry{}
		}
	}
	for _, e := range r.Steps {
		at[domain.OpText(e.Op)].Undone = !stands[e.Op] && e.Effect != domain.Undo
	}
	withdrawer, err := v.Box.Matters.WithdrawerOf(v.Policy, v.Caller, f.Def, r)
	if err != nil {
		return err
	}
	replacedBy := map[string]*domain.Record{}
	for _, e := range slices.Backward(slices.Concat(r.Steps, r.Appended)) {
		t := at[domain.OpText(e.Op)]
		t.Mark, t.MayWithdraw = string(marks.Of(e)), withdrawer.May(&e)
		for _, path := range e.Changed {
			if field, known := f.Def.FieldAt(path); known && field.Lines > 1 && e.Effect == domain.Create { // what the reporter said
				t.Changed = append(t.Changed, api.FieldChange{Path: path, Title: field.Title.In(v.Lang)})
			}
		}
		for i := range t.Changed {
			change, values := &t.Changed[i], r
			if later := replacedBy[change.Path]; later != nil {
				values = later
			}
			if change.After, err = v.valueIn(f, values, change.Path); err != nil {
				return err
			}
		}
		was := &domain.Record{ID: r.ID, Definition: r.Definition, Open: e.Was, Sealed: e.WasSealed}
		for _, path := range e.Changed {
			replacedBy[path] = was
		}
	}
	return nil
}

// valueIn shows one of a matter's present or former values, or nil if there is none for the viewer.
func (v *Viewer) valueIn(f lookup.Found, values *domain.Record, path string) (*api.Value, error) {
	field, _ := f.Def.FieldAt(path)
	if s, sealed := values.SealedAt(path, seal.Full); sealed {
		return v.Sealed(f, field, s, values)
	}
	if value := values.Open[path]; value != nil && (field.Type != domain.TypeRef || f.Sight >= domain.SightText) {
		return &api.Value{V: value, Text: v.ValueText(f.Def, field, value)}, nil
	}
	return nil, nil
}

package view

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// mostAddressed is how many words of others stand above a matter, the newest first.
const mostAddressed = 3

// history returns the entries behind the lines of a page's timeline, which leaves some out.
func history(r *domain.Record, timeline []api.TimelineEntry) (shown []domain.Entry) {
	for _, e := range records.AllEntries(r) {
		if len(shown) < len(timeline) && timeline[len(shown)].Op == domain.OpText(e.Op) {
			shown = append(shown, e)
		}
	}
	return shown
}

// addressed are the words of others to the reader's office: on a matter that lies
// there until it has written something itself, on one of others why it is shown.
// Whoever reported a matter that has ended reads its outcome.
func (v *Viewer) addressed(f lookup.Found, timeline []api.TimelineEntry) (out []api.Addressed, err error) {
	r := f.Record
	if end := Outcome(v.Policy, f.Def, r); end != nil && r.CreatedBy == v.Caller.User {
		words, err := v.OutcomeWords(f, *end)
		return []api.Addressed{words}, err
	}
	if !v.Mine(r) {
		return v.brought(r, timeline), nil
	}
	if !status.IsOpen(f.Def, r) || v.sharedWork(r) {
		return nil, nil
	}
	own := OwnOrganisations(v.Caller)
	for i, e := range slices.Backward(history(r, timeline)) {
		ours, t := slices.Contains(own, e.Actor.Organisation), timeline[i]
		if e.Step == records.StepAdvise { // stands with its question
			continue
		}
		says := t.Note != nil && !t.Note.Hidden
		if e.Effect == domain.Create || ours && says {
			break
		}
		if !ours && !e.Actor.User.IsZero() && (says || e.Effect == domain.Urge) && len(out) < mostAddressed {
			out = append(out, said(t))
		}
		if !ours && e.Target == r.Holder { // with this it came here
			break
		}
	}
	return out, nil
}

// brought says why a matter of others is shown: who told the reader's office of it,
// or asked it for help, and with which words. A response says the rest itself.
func (v *Viewer) brought(r *domain.Record, timeline []api.TimelineEntry) (out []api.Addressed) {
	own := OwnOrganisations(v.Caller)
	response := v.sharedWork(r)
	for i, e := range slices.Backward(history(r, timeline)) {
		targets, _ := e.Inputs["targets"].([]string)
		called := (e.Effect == domain.CopyTo || e.Effect == domain.AskAssist) &&
			slices.ContainsFunc(targets, func(to string) bool { return v.told(r, domain.Copy{Target: to}) })
		if called && !slices.Contains(own, e.Actor.Organisation) && (!response || timeline[i].Note != nil) && len(out) < mostAddressed {
			out = append(out, said(timeline[i]))
		}
	}
	return out
}

// said gives the words of a step, with its author and their office.
func said(t api.TimelineEntry) api.Addressed {
	a := api.Addressed{
		At:     t.At,
		Title:  t.Title,
		By:     strings.TrimSpace(t.Actor.OrganisationName + " " + t.Actor.Name),
		Reason: t.Inputs["reason"].Text,
	}
	if t.Note != nil && !t.Note.Hidden {
		a.Note, _ = t.Note.V.(string)
	}
	return a
}

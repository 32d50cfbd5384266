package petitions

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

const fieldProxy = "proxy"

// proxyRoles carry petitions for other people.
var proxyRoles = []string{domain.RoleVillageCadre, domain.RoleGridMember, domain.RoleMediator, domain.RoleStationOfficer}

// nameProxy makes whoever takes a mandate the proxy, unless the form names somebody else.
func nameProxy(c policy.Caller, d *matter.Draft) {
	carries := slices.ContainsFunc(proxyRoles, func(role string) bool { return policy.HasRole(c.Grants, role) })
	if open := d.Values.Open; carries && open[fieldProxy] == nil && (open["mandate_on"] != nil || open["channel"] == "proxy") {
		open[fieldProxy] = c.User.String()
	}
}

// tellProxy drafts a copy to a proxy who cannot read the petition, because somebody else entered it.
// A restricted petition is copied only by a person's own choice.
func (b *petitions) tellProxy(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	p, after := b.app.Node.Policy(), matter.WithValues(r, d)
	id, err := envelope.ParseRecordID(after.Text(fieldProxy))
	step, copies := d.Def.Step("copy")
	account := p.Accounts[id]
	if err != nil || account == nil || !copies || d.Step.Effect != domain.Move && d.Step.Effect != domain.Amend {
		return nil, nil // The petition has no proxy, or the step does not change it.
	}
	if !account.Active() || !after.Has("mandate_on") || domain.Restricted(d.Def, after) || !policy.MayTake(p, c, d.Def, step, r) ||
		lookup.See(p, domain.Subject{User: id, Grants: account.Grants}, d.Def, after).Sight >= domain.SightText {
		return nil, nil
	}
	told, err := b.app.Commands.DraftStep(c, r.ID, step.ID, "", matter.Input{Inputs: map[string]any{"targets": []string{id.String()}}})
	return []*matter.Draft{told}, err
}

// mayServe reports whether the viewer handles a petition or is its proxy. The kind alone would let a whole village enter a service.
func mayServe(v *view.Viewer, f lookup.Found) bool {
	return f.Sight >= domain.SightTeam || v.IsProxy(f)
}

// guardService refuses the service of a letter that does not exist, or on a day before it was issued.
func (b *petitions) guardService(d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	v := b.app.Views.For(d.Caller)
	if !mayServe(v, v.See(d.Def, r)) {
		wrong.Add("step", "not_proxy", "送达由承办人或信访代理员登记", "Those who handle the petition, or its proxy, enter the service.")
		return
	}
	paper, path := letters.ServedIn(r.State), policy.FieldServed
	day := records.Text(d.Values.Open[path])
	if d.Step.ID == letters.StepServeLetter {
		paper, path, day = records.Text(d.Values.Open["_letter"]), "day", records.Text(d.Values.Open["_day"])
	}
	letter, issued := newestLetter(v.Policy, d.Def, r, paper)
	other := d.Step.ID == letters.StepServeLetter
	if other {
		letter, issued = letterToServe(v.Policy, d.Def, r, paper)
	}
	switch {
	case !issued && other:
		wrong.Add("letter", "no_letter", "这件信访没有出具过这份文书", "No such letter was issued in this petition.")
	case other && startsPeriod(d.Def, r, letter):
		wrong.Add("letter", "starts_period", "申请期限从这份意见书送达起算，请用“登记送达”", "A period counts from this letter. Use the step Served.")
	case issued && day != "" && day < letter.Day: // ISO dates sort as days.
		tooEarly(path, letter, wrong)
	}
}

// letterToServe returns the letter of a type that "serve_letter" is about: the oldest that waits, or else the newest.
func letterToServe(p *policy.Policy, def *domain.Definition, r *domain.Record, paper string) (letters.Letter, bool) {
	for _, l := range letters.Of(p, def, r) {
		if l.Paper == paper && (l.Awaits() || l.Newest) {
			return l, true
		}
	}
	return letters.Letter{}, false
}

// startsPeriod reports whether the time to request a review will count from the service of a letter.
func startsPeriod(def *domain.Definition, r *domain.Record, l letters.Letter) bool {
	return policy.Unserved(def, r) && l.Paper == letters.ServedIn(r.State) && l.Round() == letters.Remands(r.Steps)
}

func tooEarly(path string, l letters.Letter, wrong *errs.InputError) {
	wrong.Add(path, "too_early", "送达日期早于文书日期 "+l.Day+"，请核对", "It is before "+l.Day+", the date of the letter.")
}

func newestLetter(p *policy.Policy, def *domain.Definition, r *domain.Record, paper string) (letters.Letter, bool) {
	for _, l := range letters.Of(p, def, r) {
		if l.Paper == paper && l.Newest {
			return l, true
		}
	}
	return letters.Letter{}, false
}

// answerShown is how long a proxy's inbox shows an answer that is not theirs to serve.
const answerShown = 7 * 24 * time.Hour

// answerStates are the states in which a petition has an answer, with the letter that holds it.
var answerStates = map[string]string{"replied": "opinion", "reviewed": "review", "rereviewed": "rereview", "not_accepted": "rejection"}

// proxyRows shows a proxy the answers to the petitions that they carry.
func (b *petitions) proxyRows(ctx context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	petitions := []string{records.KindPetition}
	for _, q := range []view.Query{{Kinds: petitions, Open: true}, {Kinds: petitions, Closed: v.Now - answerShown.Milliseconds()}} {
		found, err := b.app.Records.QueryAll(ctx, v.Caller, q, func(f lookup.Found) bool {
			return answerStates[f.Record.State] != "" && v.IsProxy(f) && !f.Record.Erased
		})
		if err != nil {
			return rows, err
		}
		for _, f := range found {
			if row, shown := proxyRow(v, f); shown {
				rows = append(rows, row)
			}
		}
	}
	return rows, nil
}

func proxyRow(v *view.Viewer, f lookup.Found) (view.InboxRow, bool) {
	r := f.Record
	row := view.InboxRow{Key: r.ID.String(), Matter: &f, Group: view.GroupRead, Progress: v.Say("已答复信访人", "Answered"),
		Action: view.InboxAction{Title: v.Say("查看答复", "Read the answer")}}
	if policy.Unserved(f.Def, r) {
		row.Group, row.Progress = view.GroupHandle, v.Say("答复待转交", "Answer to deliver")
		return row, true
	}
	var answered int64
	for _, e := range records.StandingSteps(r) {
		if e.To == r.State && e.From != e.To {
			answered = e.At
		}
	}
	served := slices.ContainsFunc(records.AllEntries(r), func(e domain.Entry) bool {
		return e.Actor.User == v.Caller.User && e.At >= answered &&
			(e.Step == policy.StepServe && e.From == r.State || e.Inputs["letter"] == answerStates[r.State])
	})
	return row, !served && v.Now-answered < answerShown.Milliseconds()
}

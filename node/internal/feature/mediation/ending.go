package mediation

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const formEnding = "ending"

// ending ends a case without an agreement, and issues its notice. With the input archive it goes as far towards the archive as it can.
func (p *plan) ending() {
	id := records.Text(p.input("step"))
	step, known := p.def.Step(id)
	if !known || !slices.Contains([]string{"reject", "withdraw", "fail", "terminate", "notify_end", "send_back", "cancel"}, id) {
		p.wrong.Add("step", "bad_code", "请选择怎样结束", "Choose how the case ends.")
		return
	}
	switch id {
	case "send_back", "cancel":
		p.take(id, nil)
		return
	case "reject", "withdraw":
		p.take(id, values{"reason": p.input("reason")})
	default:
		p.giveUp(id)
	}
	if p.confirmed("archive") {
		p.fileIfComplete(cmp.Or(step.To, p.record.Text("outcome")))
	}
}

// giveUp ends the mediation with its notice. A case that has ended already gets the notice alone.
func (p *plan) giveUp(id string) {
	readsNames := p.view.See(p.def, p.record).Sight == domain.SightTeam
	if met := firstMeeting(p.record); met != 0 && readsNames {
		p.noticeAndIdentity(day(met), false)
	}
	p.require("end_reason")
	p.require("remedies")
	if id != "notify_end" {
		p.take(id, nil)
	}
	p.file(p.stepOr("notify_end"), "end_notice", 0,
		values{"reason": p.value("end_reason"), "remedies": p.value("remedies"), "given_on": day(p.view.Now)})
}

// fileIfComplete closes the case unless a request is open, and archives it unless a paper is missing.
func (p *plan) fileIfComplete(outcome string) {
	p.require("retention")
	after := p.record.Clone()
	after.Open["outcome"], after.Open["retention"] = outcome, p.text("retention")
	for _, planned := range p.steps {
		if document := records.Text(planned.Input.Inputs["document"]); document != "" {
			after.Documents = append(after.Documents, domain.Document{Type: document})
		}
	}
	if len(unmet(p.def, "closing", after)) > 0 || awaitsRules(p.def, after) { // Closing would start a deadline that nobody can meet.
		delete(p.left, "retention")
		return
	}
	p.inputs["close"], p.inputs["archive"] = true, len(unmet(p.def, "dossier", after)) == 0
	p.closing()
}

func unmet(def *domain.Definition, gate string, r *domain.Record) []domain.Failed {
	if g, known := def.Gate(gate); known {
		return domain.CheckAll(g.Rules, r)
	}
	return nil
}

// firstMeeting returns when the parties first met, or 0 if they never did.
func firstMeeting(r *domain.Record) int64 {
	for _, n := range r.Items("sessions") {
		if at := "sessions/" + records.Itoa(int64(n)) + "/"; r.Text(at+"result") != "absent" {
			return r.Int(at + "held_at")
		}
	}
	return 0
}

// awaitsRules reports whether a version from before rules level 4 demands a paper of an acceptance or a meeting that never took place.
func awaitsRules(def *domain.Definition, r *domain.Record) bool {
	if def.Level >= 4 || r.Import != "" || !r.Has("outcome") || r.Has("agreed_on") || firstMeeting(r) != 0 {
		return false
	}
	return slices.ContainsFunc(unmet(def, "dossier", r), func(f domain.Failed) bool {
		isDue := f.Path == "retention" || f.Path == "documents/end_notice" || f.Path == "documents/application" && status.Accepted(def, r)
		return !isDue
	})
}

// hasReferrer reports whether there is somebody to whom a case can go back.
func hasReferrer(r *domain.Record) bool {
	_, relation := records.Origin(r)
	return relation == records.RelationConvertedFrom || len(records.Referrers(r)) > 0
}

// guardEnding keeps a case from being sent back to nobody, and from leaving the figures after it was mediated.
func guardEnding(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	switch {
	case r == nil || d.Def.ID != records.KindMediation || d.Step.To != records.StateSentBack && d.Step.To != records.StateCancelled:
	case status.WasMediated(r):
		wrong.Add("step", "mediated", "已经调解过，请按终止调解或当事人撤回办理",
			"It has been mediated. Terminate it, or record a withdrawal.")
	case d.Step.To == records.StateSentBack && !hasReferrer(r):
		wrong.Add("step", "no_referrer", "本案不是别人转来的，没有可退回的地方", "Nobody referred this case, so it cannot be sent back.")
	}
}

// entersMediation reports whether a step fills in an empty field of a meeting, or the missing day of an agreement.
func entersMediation(d *matter.Draft, r *domain.Record) bool {
	isNew := func(path string) bool {
		return (strings.HasPrefix(path, "sessions/") || path == "agreed_on") && !r.Has(path)
	}
	for path, value := range d.Values.Open {
		if value != nil && isNew(path) {
			return true
		}
	}
	return slices.ContainsFunc(d.Values.Text, func(text matter.TextValue) bool { return isNew(text.Path) })
}

// guardMistake refuses to add a meeting or an agreement to a case that ended as a mistake. The case would count in the figures again.
func guardMistake(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r != nil && d.Def.ID == records.KindMediation && !r.Merged() && status.Mistaken(r) && entersMediation(d, r) {
		wrong.Add("step", "mistaken", "本案已按误登记撤销，不能补记调解或协议；确实调解过的，请另行登记",
			"This case was cancelled as a mistake, so it takes no meeting or agreement. If there was one, register a new case.")
	}
}

// showEnding keeps the page of an ended case from asking for papers that cannot exist.
func showEnding(v *view.Viewer, f lookup.Found, out *api.Record) error {
	switch r := f.Record; {
	case f.Def.ID != records.KindMediation || out.Dossier == nil:
	case r.State == records.StateCancelled || r.State == records.StateSentBack:
		out.Dossier = nil
	case status.IsOpen(f.Def, r) && awaitsRules(f.Def, r):
		why := v.Say("本案没有调解过，不必补做材料。它沿用旧版的表单，缺少这些材料不能归档。",
			"This case was never mediated, so make no papers up. It has an older form, which cannot be filed without them.")
		out.Dossier.Missing = []api.Missing{{Message: why}}
		out.Notes = append(out.Notes, api.RecordNote{ID: "awaits_rules", Text: why})
		for i := range out.Actions {
			if a := &out.Actions[i]; a.Step == records.StepArchive {
				a.Why, a.Missing = why, nil
			}
		}
	}
	return nil
}

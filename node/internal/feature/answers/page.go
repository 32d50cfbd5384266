package answers

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

var handOver = domain.Text{ZH: "企业没有查询编号，这段话须当面送达", EN: "The firm has no receipt, so this must be handed over"}

// warnOfUnknownFirm says on the orders of a hazard whose firm is not in the register that nothing is sent.
func warnOfUnknownFirm(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != outward.KindHazard || f.Record.Has("unit"+domain.RefID) {
		return nil
	}
	warning := v.Say("系统发不到企业，整改通知书须当面送达。", "Nothing is sent to the firm, so the notice must be handed over.")
	orders := func(id, from string) bool {
		step, known := f.Def.Step(id)
		return known && outward.OccasionOf(f.Def, step, from) == outward.Order
	}
	for i, action := range out.Actions {
		if orders(action.Step, f.Record.State) {
			out.Actions[i].Hint += warning
		}
	}
	stands := func(e domain.Entry) bool { return e.To == f.Record.State && orders(e.Step, e.From) }
	if slices.ContainsFunc(records.StandingSteps(f.Record), stands) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "hand_over_order", Text: warning})
	}
	return nil
}

// declare adds their texts to the actions of a matter's page.
func (s *service) declare(v *view.Viewer, f lookup.Found, out *api.Record) error {
	m, err := s.situationOf(f.Def, f.Record)
	if m == nil || err != nil {
		return err
	}
	var check *api.ActionAnswer
	if m.maySend(v.Policy, v.Caller) {
		if check, err = s.check(v, m); err != nil {
			return err
		}
		out.Actions = append(out.Actions, api.Action{Step: stepSend, Title: m.sendTitle(v), Effect: "answer", Allowed: true,
			Likely: m.owed() && !m.verifies(v), Answer: check})
	}
	out.PlannedAnswers = map[string]api.ActionAnswer{}
	for i := range f.Def.Steps {
		step := &f.Def.Steps[i]
		at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == step.ID })
		switch occasion := m.occasion(v.Policy, v.Caller, step); {
		case at >= 0 && m.checks(v.Policy, v.Caller, step):
			out.Actions[at].Answer = check
		case occasion == outward.None:
		case occasion == outward.Reply:
			if at >= 0 && !m.speaksForOffice(v.Policy, v.Caller) {
				out.Actions[at].NoteTitle = v.Say("群众也能看到（值班室核对后）", "The citizen reads it too, after the desk's check")
			} else if at >= 0 {
				out.Actions[at].NoteTitle = v.Say("群众也能看到", "The citizen reads it too")
			}
		case at >= 0:
			answer := m.answer(v, occasion, m.template(v, step, occasion))
			if out.Actions[at].Answer = answer; m.recordsForUnit(v.Policy, v.Caller, step) {
				answer.Hint = v.Say("核实后才发出。", "It leaves once the result is verified. ") + answer.Hint
			}
		case slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return slices.Contains(step.Roles, g.Role) }):
			out.PlannedAnswers[step.ID] = *m.answer(v, occasion, m.template(v, step, occasion))
		}
	}
	// A case from before rules level 4 has no step for a mistake. Its form withdraws it with the text of that step.
	cancel := &domain.Step{ID: "cancel", Effect: domain.Move, To: records.StateCancelled}
	if _, has := f.Def.Step(cancel.ID); !has && f.Def.ID == records.KindMediation && m.occasion(v.Policy, v.Caller, cancel) == outward.End {
		out.PlannedAnswers[cancel.ID] = *m.answer(v, outward.End, m.template(v, cancel, outward.End))
	}
	return nil
}

func (s *service) check(v *view.Viewer, m *situation) (*api.ActionAnswer, error) {
	occasion := m.checkedOccasion()
	text, err := s.proposal(v, m)
	if err == nil && occasion != outward.Reply {
		text, err = s.withoutPeople(m, text, m.shares() || m.forLedgers())
	}
	if err == nil && !v.Access(m.r).Contact {
		text, err = s.app.Records.Protection.WithoutReporter(m.r, text)
	}
	check := m.answer(v, occasion, template{text: text})
	check.Alone = true
	if deidentify.IsPrivate(text) {
		check.Hint = v.Say("▲ 这段话像是提到了病情、前科等隐私，请删去别人的情况再发。",
			"▲ This seems to speak of health, a criminal record or the like. Take out what concerns other people. ") + check.Hint
	}
	return check, err
}

// verifies reports whether the viewer has the matter to verify, whose form has the text.
func (m *situation) verifies(v *view.Viewer) bool {
	step, known := m.def.Step("verify")
	return known && v.Offers(m.def, step, m.r)
}

func (m *situation) sendTitle(v *view.Viewer) string {
	switch {
	case m.forLedgers():
		return v.Say("对外的办理结果", "Result for outsiders")
	case len(m.told.Waiting) > 0:
		return v.Say("核对答复", "Check the answer")
	case m.told.Ending != nil && m.told.Final == nil:
		return v.Say("答复结果", "Tell the result")
	}
	return v.Say("更正答复", "Correct the answer")
}

func (m *situation) answer(v *view.Viewer, occasion outward.Occasion, t template) *api.ActionAnswer {
	a := &api.ActionAnswer{Text: t.text, From: t.from, Required: m.requires(occasion), Alone: m.restricted || m.shares() || m.firm}
	switch {
	case m.forLedgers():
		a.Title = v.Say("导出的台账和其他系统会看到这段话", "Exported ledgers and other systems will have this")
	case m.byHand:
		a.Title = handOver.In(v.Lang)
	case m.firm:
		a.Title = v.Say("企业会看到这段话", "The firm will read this")
	case m.ticket && occasion == outward.End:
		a.Title = v.Say("热线和群众会看到这段话", "The hotline and the citizen will read this")
	default:
		a.Title = v.Say("群众会看到这段话", "The citizen will read this")
	}
	hints := []string{v.Say("只发出这段话。", "Only this text leaves the office.")}
	if !m.speaksForOffice(v.Policy, v.Caller) {
		hints[0] = v.Say("值班室核对后才发出。", "It leaves once the desk has checked it.")
	}
	if m.byHand {
		hints[0] = v.Say("系统发不到企业。请打印整改通知书交给对方，或在名录里该企业的页面按“给企业一个查询编号”。",
			"Nothing is sent. Print the rectification notice and hand it over, or give the firm a receipt on its entry in the register.")
	}
	if m.shares() && occasion != outward.Reply {
		hints = append(hints, v.Say("并入此件的其他反映人也会看到，请不要写任何人的个人情况；登记过的姓名会换成“当事人”。",
			"Those whose reports were merged into this one read it too, so write nothing personal. Recorded names are taken out."))
	}
	if m.restricted {
		hints = append(hints, v.Say("此件限制知悉，请只写可以外传的话。", "This matter is restricted, so write only what others may know."))
	}
	if occasion != outward.Reply {
		hints = append(hints, v.Say("手机号、身份证号会隐去。", "Mobile and ID card numbers are masked."))
	}
	if !a.Required {
		hints = append(hints, v.Say("留空则不发，也不算答复。", "If it is empty, no answer is sent or counted."))
	}
	a.Hint = strings.Join(hints, v.Say("", " "))
	return a
}

// addToHistory shows each text with its step.
func (s *service) addToHistory(v *view.Viewer, f lookup.Found, out *api.Record) (err error) {
	if f.Sight < domain.SightText || f.Record.Erased || !slices.Contains(kinds, f.Def.ID) {
		return nil
	}
	byHand, err := s.byHand(f.Def, f.Record)
	if err != nil {
		return err
	}
	for _, e := range slices.Concat(f.Record.Steps, f.Record.Appended) {
		title, shown := historyTitles[marks.AnswerOf(e).State]
		if !shown {
			continue
		}
		if byHand && marks.AnswerOf(e).State == marks.AnswerSent {
			title = handOver
		}
		at := slices.IndexFunc(out.Timeline, func(t api.TimelineEntry) bool { return t.Op == domain.OpText(e.Op) })
		if at < 0 {
			continue
		}
		entry, text := &out.Timeline[at], ""
		if sealed := records.FullValue(e.Sealed, marks.InAnswer); sealed != nil {
			if text, err = v.OpenOrErased(f.Record, *sealed); err != nil {
				return err
			}
		}
		if f.Sight < domain.SightTeam {
			text = domain.MaskText(text)
		}
		if entry.Answer = (&api.EntryAnswer{Title: title.In(v.Lang), Text: text}); records.NoteText(*entry) == noteOfSending {
			entry.Title, entry.Note = v.Say("核对答复", "Check the answer"), nil
		}
	}
	return nil
}

var historyTitles = map[string]domain.Text{
	marks.AnswerSent:     {ZH: "对外答复", EN: "Answer to the outside"},
	marks.AnswerWaits:    {ZH: "答复草稿，核对后才发出", EN: "Draft answer, which leaves only after a check"},
	marks.AnswerDeclined: {ZH: "未对外答复", EN: "No answer was sent"},
}

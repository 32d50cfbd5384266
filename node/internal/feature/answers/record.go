package answers

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// record implements matter.AnswerHook.
func (s *service) record(p *policy.Policy, d *matter.Draft, r *domain.Record, in *matter.Input) (mark marks.AnswerMark, err error) {
	step, given := d.Step, in.Answer != nil
	rewrites := step.Effect == domain.Amend && (in.Fields[outward.ResultField(d.Def)] != nil || in.Fields[fieldMeasures] != nil)
	tells := outward.OccasionOf(d.Def, step, r.State) != outward.None
	if !given && !rewrites && !tells && step.ID != "verify" {
		return mark, nil
	}
	sends := given && step.ID == stepNote
	if sends {
		in.Note, in.Inputs = cmp.Or(in.Note, noteOfSending), nil // With inputs, the mark would make it pass for a tie.
	}
	m, err := s.situationOf(d.Def, r)
	switch {
	case err != nil:
		return mark, err
	case sends && (m == nil || !m.maySend(p, d.Caller)):
		return mark, errs.ErrForbidden
	case m == nil:
		return mark, refuseText(in)
	}
	mark = marks.AnswerMark{State: marks.AnswerOmitted, Restricted: m.restricted, After: len(r.Steps)}
	occasion, checks := m.occasion(p, d.Caller, step), sends || m.checks(p, d.Caller, step)
	if checks {
		occasion = m.checkedOccasion()
	}
	if occasion == outward.None && m.forLedgers() && step.ID != "verify" { // Its mark tells a check from one of an earlier release.
		return marks.AnswerMark{}, refuseText(in)
	}
	if occasion == outward.None {
		err = refuseText(in)
		if measures := records.Text(in.Fields[fieldMeasures]); rewrites && measures != "" && m.hasReaders() {
			mark.State, in.Answer = marks.AnswerWaits, &measures // The firm's order changes once somebody has read it as such.
		}
		return mark, err
	}
	if !given {
		text, err := s.byDefault(m, d, *in, occasion, checks)
		if in.Answer = &text; err != nil || text == "" {
			return mark, err
		}
	}
	mark.Shared = given && m.shares() && occasion != outward.Reply
	leaves := m.speaksForOffice(p, d.Caller) && (in.Verified || !m.recordsForUnit(p, d.Caller, step))
	mark.State, err = m.stateOf(*in.Answer, occasion, leaves)
	if err == nil && occasion != outward.Reply { // A reply may well give a number to call.
		*in.Answer, err = s.withoutPeople(m, *in.Answer, mark.Shared)
	}
	return mark, err
}

const (
	fieldMeasures = "measures"
	noteOfSending = "已核对对外答复。" // The answer itself travels in other inputs.
)

func refuseText(in *matter.Input) error {
	if in.Answer == nil || *in.Answer == "" {
		return nil
	}
	return errs.Wrong("answer", "no_reader", "这一步现在没有对外答复可发，请重新打开事项再办", "This step has no answer to send now. Open the matter again.")
}

// checkedOccasion says what the desk's check or correction is about.
func (m *situation) checkedOccasion() outward.Occasion {
	switch {
	case m.told.Ending != nil && (m.told.Final == nil || len(m.told.Waiting) == 0):
		return outward.End
	case m.firm:
		return outward.Order
	}
	return outward.Reply
}

func (m *situation) stateOf(text string, occasion outward.Occasion, forOffice bool) (string, error) {
	switch {
	case text == "" && m.requires(occasion):
		return "", errRequired()
	case text == "" && forOffice:
		return marks.AnswerDeclined, nil
	case text == "":
		return marks.AnswerOmitted, nil
	case forOffice:
		return marks.AnswerSent, nil
	}
	return marks.AnswerWaits, nil
}

// byDefault returns the text of a request that has none: the input which that step has always addressed to outsiders,
// the words that the desk verifies, or a fixed sentence. It is never shared with merged reporters.
func (s *service) byDefault(m *situation, d *matter.Draft, in matter.Input, occasion outward.Occasion, checks bool) (string, error) {
	input := outward.AddressedInput(m.def, d.Step, occasion)
	switch {
	case occasion == outward.Reply && !checks:
		return strings.TrimSpace(in.Note), nil
	case m.restricted || d.Caller.User.IsZero() && !m.firm || !m.citizen && !m.ticket && !m.firm:
		return "", nil
	case checks:
		return waitingWords(m, s.reader.Open)
	case !m.ticket && !outward.WasAnnounced(m.def, m.r, occasion):
		return "", nil
	case input == "note", occasion == outward.Papers:
		return strings.TrimSpace(in.Note), nil
	case m.def.ID == records.KindMediation && in.Inputs["reason"] == records.ReasonMistake:
		return outward.Outcome(m.def, records.StateCancelled), nil
	case input == "":
		return outward.Outcome(m.def, d.Step.To), nil
	}
	standing, err := s.app.Records.Carry(m.r, app.SameComplaint).Values(input)
	return strings.TrimSpace(cmp.Or(records.Text(in.Fields[input]), records.Text(standing[input]))), err
}

// waitingWords joins the texts that wait for the desk.
func waitingWords(m *situation, open func(*outward.Text) (string, error)) (string, error) {
	var all []string
	for _, text := range m.told.Waiting {
		words, err := open(&text)
		if err != nil {
			return "", err
		}
		if text.Occasion == outward.Order { // It replaces the earlier ones.
			all = nil
		}
		all = append(all, words)
	}
	return strings.TrimSpace(strings.Join(slices.Compact(all), "\n")), nil
}

// withoutPeople masks mobile and ID card numbers. From a text for several reporters it also takes everybody whom their matters name.
func (s *service) withoutPeople(m *situation, text string, shared bool) (_ string, err error) {
	for _, r := range m.related {
		if def, known := s.app.Node.Policy().Definition(r.Definition); known && shared {
			if text, err = s.app.Records.Protection.Anonymise(def, r, text, "当事人", func(string) bool { return true }); err != nil {
				return "", err
			}
		}
	}
	return domain.MaskText(text), nil
}

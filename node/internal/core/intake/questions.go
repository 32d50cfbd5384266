package intake

import (
	"encoding/hex"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// This file has the two questions that a form asks when the screening matches. A no holds for the sentences that were on the
// screen when it was given: the write names them by tokens, and whatever was typed later is screened as usual.

// The questions, which are also the audit's actions for a no.
const (
	askDanger     = "deny_danger"
	askAccusation = "deny_accusation"
)

// verdict is what the screening makes of one text by a member of staff.
type verdict struct {
	danger     bool
	accusation bool     // It accuses somebody, or asks for confidentiality.
	byAccused  bool     // It is an accusation that mentions its author, whose no does not count.
	denied     []string // the questions to which its author's no took effect
}

// cryTest returns the test for words of danger in a person's report or note. The desk need not hear its own words.
func cryTest(c policy.Caller, isReport bool) func(string) bool {
	switch {
	case policy.HasRole(c.Grants, domain.RoleDutyOfficer) || policy.HasRole(c.Grants, domain.RoleCountyOfficer):
		return func(string) bool { return false }
	case isReport:
		return func(text string) bool { return danger.In(text) }
	}
	return danger.InNote
}

// judge screens one text, and applies its author's answers.
func (in Intake) judge(c policy.Caller, text string, cries func(string) bool) (v verdict, err error) {
	tenant := in.matters.Ledger.Policy.Load().TenantOfCaller(c)
	cues, err := in.matters.Lookup.CuesIn(tenant, text)
	if err != nil {
		return v, err
	}
	v.danger, v.accusation = cries(text), cues.Accuse()
	if v.byAccused = cues.AccuseSomebody() && in.matters.Protection.MayAccuse(text)(c.User.String()); v.byAccused || len(c.Denied) == 0 {
		return v, nil
	}
	if v.danger && !cries(in.notDenied(c, askDanger, text)) {
		v.danger, v.denied = false, append(v.denied, askDanger)
	}
	if v.accusation {
		if cues, err = in.matters.Lookup.CuesIn(tenant, in.notDenied(c, askAccusation, text)); !cues.Accuse() {
			v.accusation, v.denied = false, append(v.denied, askAccusation)
		}
	}
	return v, err
}

// notDenied returns a text without the sentences for which the caller has answered a question with no.
func (in Intake) notDenied(c policy.Caller, question, text string) string {
	return strings.Join(slices.DeleteFunc(sentencesOf(text), func(sentence string) bool {
		return slices.Contains(c.Denied, in.token(c, question, sentence))
	}), "。")
}

func sentencesOf(text string) []string {
	return strings.FieldsFunc(cleanText(text), func(r rune) bool { return strings.ContainsRune("。！？；!?;\n", r) })
}

// token stands for one person's no to one question about one sentence. It is keyed, so it tells nothing of the sentence.
func (in Intake) token(c policy.Caller, question, sentence string) string {
	said := strings.Join([]string{question, c.User.String(), strings.TrimSpace(sentence)}, "\n")
	return hex.EncodeToString(seal.MAC(in.matters.Ledger.Keys.Requests, []byte(said))[:4])
}

// Questions returns what a form has to ask about texts that the caller is typing. It leaves out what they have denied already.
func (in Intake) Questions(c policy.Caller, draft api.ScreeningInput) (out api.Screening, err error) {
	isReport := false
	if draft.Kind != "" {
		def, _, known := in.matters.Ledger.Policy.Load().Kind(draft.Kind)
		if !known {
			return out, errs.ErrUnknownKind
		}
		if in.Exempt(def, &domain.Step{}) != "" {
			return out, nil
		}
		isReport = draft.New && domain.AsksAccused(def)
	}
	ask := func(q **api.ScreeningQuestion, question, text string, v verdict) {
		if *q == nil {
			*q = &api.ScreeningQuestion{No: []string{}}
		}
		if (*q).Accused = (*q).Accused || v.byAccused; !v.byAccused {
			for _, sentence := range sentencesOf(text) {
				(*q).No = append((*q).No, in.token(c, question, sentence))
			}
		}
	}
	for _, text := range draft.Texts {
		v, err := in.judge(c, cleanText(text), cryTest(c, isReport))
		if err != nil {
			return out, err
		}
		if v.danger {
			ask(&out.Danger, askDanger, text, v)
		}
		if v.accusation && isReport {
			ask(&out.Accusation, askAccusation, text, v)
		}
	}
	return out, nil
}

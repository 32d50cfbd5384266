package answers

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// The templates are in Chinese, whatever the language of the form, since that is what their readers read.

// discreet is all that is proposed for a restricted ticket, whose source cannot go without an answer.
const discreet = "此件限制知悉，办理结果请电话联系承办单位"

// dealtWith is proposed in place of a result that is likely to name suspects or victims.
const dealtWith = "您反映的情况已由有关单位处置，感谢您及时告知。"

// namesSuspects reports whether an event is an emergency, or is about public order or people under supervision.
func namesSuspects(r *domain.Record) bool {
	const publicOrder, specialGroups = "03", "04"
	kind := r.Text("type")
	return r.Definition.ID == records.KindEvent &&
		(kind == publicOrder || kind == specialGroups || r.Text(records.FieldUrgency) == records.UrgencyEmergency)
}

// template is a proposed text. What the form has in the input from follows it.
type template struct{ text, from string }

// templates are by the state that a step leads to.
var templates = map[string]template{
	"rejected":     {"您提出的事项我们不能受理，原因是：", "note"},
	"not_accepted": {"您提出的信访事项不予受理，原因是：", "note"},
	"refused":      {"您的申请未能办成，原因是：", "note"},
	"lacking":      {"请补交材料：", "note"},
	"reviewed":     {"复查意见：", "review_text"},
	"rereviewed":   {"复核意见：", "rereview_text"},
	"filed_only":   {text: "您反映的情况我们已经记录，暂不另行办理。如有新的情况，请再告诉我们。"},
	"withdrawn":    {text: "这件事已撤回，不再办理。如仍需办理，请再告诉我们。"},
	"cancelled":    {text: "这件事不再作为信访事项办理。如仍需办理，请再告诉我们。"},
	"forwarded":    {text: "您反映的情况已转送有关机关办理。"},
	"suspended":    {text: "这件事暂时无法继续办理，条件具备后我们会接着办。"},
	"hearing":      {text: "这件事将举行听证，时间和地点另行通知。"},
	"merged":       {text: "这件事已经在办，我们一并办理，办完后答复您。"},
	"referred":     {text: "这件事已转交专人办理，有结果后答复您。"},
}

// templateOf returns the template for a state of a kind.
func templateOf(def *domain.Definition, state string) template {
	if outward.RefusesAid(def, state) {
		return template{"县法律援助中心决定不予法律援助。如有异议，可以向县司法局提出。决定的理由是：", "note"}
	}
	return templates[state]
}

func (m *situation) template(v *view.Viewer, step *domain.Step, occasion outward.Occasion) template {
	switch outcome := outward.Outcome(m.def, step.To); {
	case m.restricted && m.ticket && occasion == outward.End:
		return template{text: discreet}
	case m.restricted:
		return template{}
	case step.Takes("result") && namesSuspects(m.r):
		return template{text: dealtWith}
	case outcome != "":
		return template{text: outcome}
	case step.Effect == domain.TakeOver:
		return template{text: "这件事已转到" + v.Policy.Name(v.Policy.TenantOfCaller(v.Caller)) + "，由我们继续办理。"}
	}
	return cmp.Or(templateOf(m.def, step.To), template{from: outward.AddressedInput(m.def, step, occasion)})
}

// proposal returns the text with which the desk's check or correction begins.
func (s *service) proposal(v *view.Viewer, m *situation) (text string, err error) {
	open := func(t *outward.Text) (string, error) { return s.reader.OpenFor(v, t) }
	switch {
	case len(m.told.Waiting) > 0:
		return waitingWords(m, open)
	case m.told.Final != nil && m.told.Final.Of.ID == m.r.ID:
		return open(m.told.Final)
	case m.told.Ending == nil:
		return open(m.told.Last(outward.Order))
	case m.restricted && m.ticket:
		return discreet, nil
	case m.restricted:
		return "", nil
	}
	r, def := m.r, m.def
	if r.Merged() {
		if r, def, err = s.reader.Find(r.Parent); r == nil || v.See(def, r).Sight < domain.SightText ||
			released.Withheld(def, r) {
			return "", err
		}
	}
	ending := templateOf(def, m.told.Ending.To)
	if ending.text == "" && namesSuspects(r) {
		return dealtWith, nil
	}
	field := cmp.Or(ending.from, outward.ResultField(def))
	values, err := s.app.Records.Show(v, r).Values(field)
	if text = records.Text(values[field]); err == nil && r != m.r {
		text, err = s.app.Records.Protection.Anonymise(def, r, text, "当事人", func(string) bool { return true })
	}
	return cmp.Or(outward.Outcome(def, m.told.Ending.To), ending.text+text), err
}

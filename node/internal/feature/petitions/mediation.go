package petitions

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// A mediation runs beside its petition, which keeps its state and its statutory period. So no ending of the case can strand the petition.
// The committee gets the petitioners and what the officer writes for it. The petition's own text and files may be about its members.

// mediation is how a petition's newest case stands.
type mediation struct {
	ended   int64 // 0 while it runs
	agreed  bool
	record  *domain.Record
	failure domain.Entry // the step that ended it without an agreement
}

// mediationOf returns nil for a petition without a case.
func (b *petitions) mediationOf(r *domain.Record) (*mediation, error) {
	cases := records.CasesOf(r)
	if len(cases) == 0 {
		return nil, nil
	}
	c, err := b.app.Records.Record(cases[len(cases)-1])
	if err == nil {
		c, err = status.Lead(c, b.app.Records.Record)
	}
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	def, known := b.app.Node.Policy().Definition(c.Definition)
	if !known {
		return nil, errs.ErrUnknownKind
	}
	var m mediation
	for _, e := range records.StandingSteps(c) {
		switch phase := status.PhaseOf(def, e.To); {
		case e.To == e.From, phase == domain.PhasePaused, phase == domain.PhaseMerged:
		case !phase.Over():
			m = mediation{}
		case phase == domain.PhaseFollowUp, status.OutcomeOf(def, e.To) == domain.Positive:
			if !m.agreed {
				m = mediation{ended: e.At, agreed: true}
			}
		case e.To == "confirmation_refused", e.To == stateClosed, e.To == stateArchived: // These leave the outcome as it is.
			m.ended = cmp.Or(m.ended, e.At)
		default:
			m = mediation{ended: e.At, failure: e}
		}
	}
	if m.ended == 0 && (c.Erased || c.Refused) {
		m.ended = c.ChangedAt
	}
	m.record = c
	return &m, nil
}

func (m *mediation) describe(v *view.Viewer) string {
	switch {
	case m.ended == 0:
		return v.Say("正在调解，信访的期限照常计算", "It is being mediated, and the petition's deadlines run on")
	case m.agreed:
		return v.Say("调解已达成协议，请答复或登记撤回", "The mediation reached an agreement. Answer the petition, or enter its withdrawal")
	}
	return v.Say("调解未成，信访继续办理", "The mediation did not settle it, so the petition goes on")
}

// details gives the case's number, and the day and coded reason of its ending. The officer may read none of the case's texts.
func (m *mediation) details(v *view.Viewer) string {
	c := m.record
	parts := []string{v.Policy.Name(c.Text(domain.FieldCommittee)), c.Number}
	if m.ended != 0 {
		parts = append(parts, isoDay(m.ended))
	}
	if def, known := v.Policy.Definition(c.Definition); known && m.failure.To != "" && !domain.Restricted(def, c) {
		parts = append(parts, cmp.Or(m.reason(v, def), v.StateTitle(def, m.failure.To)))
	}
	parts = slices.DeleteFunc(parts, func(s string) bool { return s == "" })
	return v.Say("（"+strings.Join(parts, "，")+"）", " ("+strings.Join(parts, ", ")+")")
}

func (m *mediation) reason(v *view.Viewer, def *domain.Definition) string {
	if step, known := def.Step(m.failure.Step); known && m.failure.Inputs["reason"] != nil {
		if field := records.InputField(step, "reason"); field != nil {
			return v.ValueText(def, field, m.failure.Inputs["reason"])
		}
	}
	if !slices.Contains(m.failure.Changed, "end_reason") {
		return ""
	}
	return v.FieldText(def, "end_reason", m.record.Text("end_reason"))
}

// committees returns those of a petition's tenant, its own first: a petition is often about the village.
func committees(p *policy.Policy, r *domain.Record) (codes []string) {
	first := p.CommitteeFor(r.Custodian, "")
	for _, code := range append([]string{first}, p.Within(r.Custodian)...) {
		if o := p.ByCode[code]; o != nil && !o.Closed && o.Level == domain.LevelCommittee && p.TenantOf(code) == r.Custodian &&
			(code == first || p.Peopled(code)) && !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	return codes
}

// guardMediation refuses a mediation that no input could make possible.
func (b *petitions) guardMediation(def *domain.Definition, r *domain.Record, wrong *errs.InputError) error {
	m, err := b.mediationOf(r)
	switch {
	case domain.Accuses(def, r):
		wrong.Add("step", "accused", "检举控告不能转交调解", "An accusation is not mediated.")
	case !b.app.Node.HoldsSeat(r.Custodian):
		wrong.Add("step", "elsewhere", "请在办理这件信访的主机上转交", "Do this at the box that has the petition.")
	case len(r.Items("petitioners")) == 0:
		wrong.Add("step", "lacking", "请先登记信访人", "Enter the petitioner first.")
	case m != nil && m.ended == 0:
		wrong.Add("step", "mediating", "已经在调解", "It is being mediated already.")
	case err == nil:
		var awaited *errs.InputError
		if err = b.app.Records.RequireKeys(r, r.Sealed...); errors.As(err, &awaited) {
			wrong.Fields, err = append(wrong.Fields, awaited.Fields...), nil
		}
	}
	return err
}

// openCase drafts the mediation case that the step "mediate" opens.
func (b *petitions) openCase(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	p, committee := b.app.Node.Policy(), records.Text(d.Values.Open["_committee"])
	var wrong errs.InputError
	if err := b.guardMediation(d.Def, r, &wrong); err != nil {
		return nil, err
	}
	if !slices.Contains(committees(p, r), committee) {
		wrong.Add("committee", "no_committee", "请选择本地的调解委员会", "Choose a local mediation committee.")
	}
	if len(wrong.Fields) > 0 {
		return nil, &wrong
	}
	fields, err := b.caseFields(d, r)
	if err != nil {
		return nil, err
	}
	// The id is the same at every box, so that a step which is repeated after a seat has moved opens no second case.
	sum := sha256.Sum256(fmt.Appendf(nil, "fengqiao/petition-mediation/1\x00%s/%d", r.ID, len(records.CasesOf(r))))
	id, box := envelope.RecordID(sum[:16]), b.app.Commands.SystemCaller(r.Custodian)
	opened, err := b.app.Commands.DraftCreate(box, id, records.KindMediation, "take_from", matter.Input{Fields: fields, From: r.ID})
	if err != nil {
		return nil, err
	}
	d.Values.Open[domain.InRecord] = id.String()
	opened.Open = map[string]any{domain.InRecord: r.ID.String(), domain.InRelation: records.RelationConvertedFrom,
		domain.InTo: p.Receiver(r.Custodian, committee)}
	return []*matter.Draft{opened}, nil
}

// mostApplicants leaves room for the respondent among the parties of a case.
const mostApplicants = 49

func (b *petitions) caseFields(d *matter.Draft, r *domain.Record) (map[string]any, error) {
	text := b.app.Records.Carry(r, app.SameComplaint)
	fields, err := text.Values(domain.FieldVillage, "people_count", records.FieldRestricted)
	if err != nil {
		return nil, err
	}
	maps.Copy(fields, map[string]any{"title": textOf(d, "_case"), "facts": textOf(d, domain.InNote), "source": "petition",
		"type": d.Values.Open["_dispute"], domain.FieldCommittee: d.Values.Open["_committee"]})
	people := r.Items("petitioners")
	if len(people) > mostApplicants {
		people = slices.DeleteFunc(people, func(n int) bool { return r.Open[fmt.Sprintf("petitioners/%d/representative", n)] != true })
	}
	if len(people) == 0 {
		return nil, errs.Wrong("", "lacking", "信访人较多，请先勾选代表", "There are many petitioners. Tick their representatives first.")
	}
	for i, n := range people {
		from, to := fmt.Sprintf("petitioners/%d/", n), fmt.Sprintf("parties/%d/", i)
		person, err := text.Values(from+"name", from+"idcard", from+"phone", from+"address", from+"representative")
		if err != nil {
			return nil, err
		}
		for path, value := range person {
			fields[to+path[len(from):]] = value
		}
		fields[to+"role"], fields[to+"consent"] = "applicant", "given"
	}
	other := fmt.Sprintf("parties/%d/", len(people))
	fields[other+"name"], fields[other+"role"] = textOf(d, "_other"), "respondent"
	return fields, nil
}

func (b *petitions) adaptMediation(v *view.Viewer, f lookup.Found, a *api.Action) error {
	a.NoteTitle = v.Say("纠纷事实（写给调委会）", "The facts, for the committee")
	a.Hint = v.Say("调委会只看到信访人的身份、联系方式和这里填的内容。信访照常办理，期限不停。",
		"The committee sees only the petitioners' details and this form. The petition and its deadlines go on.")
	var choices []api.AskChoice
	for _, code := range committees(v.Policy, f.Record) {
		choices = append(choices, api.AskChoice{Value: code, Title: v.Policy.Name(code)})
	}
	view.Choose(a, view.Ask("committee", "org", domain.Text{ZH: "调解委员会", EN: "Committee"}), choices,
		v.Say("还没有设立调解委员会", "There is no mediation committee yet."))
	if known := f.Record.Text("type"); known != "" {
		ask := view.Ask("dispute", "code", domain.Text{ZH: "纠纷类别", EN: "Dispute type"})
		ask.Table, ask.Value = matter.TableDispute, known
		a.Asks = append(a.Asks, ask)
	}
	return block(v, a, func(wrong *errs.InputError) error { return b.guardMediation(f.Def, f.Record, wrong) })
}

// awaitsOfficer reports whether nobody has moved a petition on since its mediation ended.
func (m *mediation) awaitsOfficer(r *domain.Record) bool {
	return m.ended != 0 && !slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool {
		return e.Effect == domain.Move && !e.Actor.User.IsZero() && e.At > m.ended
	})
}

func (b *petitions) noteMediation(v *view.Viewer, f lookup.Found, out *api.Record) error {
	m, err := b.mediationOf(f.Record)
	if m == nil || f.Sight < domain.SightText {
		return err
	}
	for _, id := range records.CasesOf(f.Record) {
		out.Links = append(out.Links, v.Link(id, records.RelationConvertedTo)...)
	}
	_, answered := letters.AnswerInForce(f.Record)
	if status.IsOpen(f.Def, f.Record) && (!answered || m.ended == 0 || m.awaitsOfficer(f.Record)) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "mediation", Text: m.describe(v) + m.details(v)})
	}
	return nil
}

// mediatedRows tells the petition officer that a mediation has ended, even while a unit has the petition.
func (b *petitions) mediatedRows(ctx context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	found, err := b.app.Records.QueryAll(ctx, v.Caller, view.Query{Kinds: []string{records.KindPetition}, Open: true},
		func(f lookup.Found) bool {
			return len(records.CasesOf(f.Record)) > 0 && answersFor(v.Policy, v.Caller, f.Def, f.Record)
		})
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		m, err := b.mediationOf(f.Record)
		if err != nil {
			return nil, err
		}
		if m != nil && m.awaitsOfficer(f.Record) {
			rows = append(rows, view.InboxRow{Key: f.Record.ID.String(), Matter: &f, Group: view.GroupHandle, Progress: m.describe(v),
				Action: view.InboxAction{Title: v.Say("继续办理", "Continue")}})
		}
	}
	return rows, nil
}

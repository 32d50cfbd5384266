package inbox

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
)

// arrivalWatch is how long the desk waits for a unit that has signed for an urgent matter to report from the site.
// The wait for an emergency has no end.
const arrivalWatch = 12 * time.Hour

const (
	stepAccept   = "accept"
	stepDispatch = "dispatch"
)

// row returns what a matter asks of the reader. Its group is empty if it asks nothing.
func (m *reader) row(f lookup.Found) (row view.InboxRow, err error) {
	if status.IsOpen(f.Def, f.Record) {
		if row = m.approval(f); m.awaitsArrival(f) && (m.desk || row.Group == "") {
			return view.InboxRow{Group: view.GroupSent, Fill: m.fillSent}, nil
		}
		if row.Group == "" {
			row = m.turn(f)
		}
		if row.Group == "" {
			row = m.telephoneRow(f)
		}
		if row.Group == "" {
			if row, err = m.stray(f); err != nil {
				return row, err
			}
		}
	}
	if row.Group != "" && row.Group != view.GroupApprove && status.Runs(f.Def, f.Record) {
		row.Group = view.GroupEmergency
		return row, nil
	}
	word, err := m.view.Word(f)
	switch {
	case word != nil && row.Group != view.GroupApprove:
		return view.InboxRow{Group: view.GroupMention, Action: m.open("查看回复", "Read and reply"), Fill: row.Fill}, err
	case row.Group == "" && m.view.Unread(f.Record):
		return view.InboxRow{Group: view.GroupRead, Action: m.byEffect(f, domain.Receipt)}, err
	}
	return row, err
}

func (m *reader) open(zh, en string) view.InboxAction {
	return view.InboxAction{Title: m.view.Say(zh, en)}
}

func (m *reader) take(step *domain.Step) view.InboxAction {
	return view.InboxAction{Title: step.Title.In(m.view.Lang), Step: step.ID}
}

// offered returns the step with an effect if the reader may take it now, or nil.
func (m *reader) offered(f lookup.Found, effect domain.Effect) *domain.Step {
	id, _ := records.StepOf(f.Def, effect)
	if step, ok := f.Def.Step(id); ok && m.view.Offers(f.Def, step, f.Record) {
		return step
	}
	return nil
}

func (m *reader) byEffect(f lookup.Found, effect domain.Effect) view.InboxAction {
	if step := m.offered(f, effect); step != nil {
		return m.take(step)
	}
	return m.open("查看", "Open")
}

// awaitsArrival reports whether the reader waits for a unit to reach the site of an emergency or an urgent matter.
func (m *reader) awaitsArrival(f lookup.Found) bool {
	r := f.Record
	if !pressing(r) || r.Holder == r.Custodian || r.Suspended {
		return false
	}
	sent := view.SentOut(f.Def, r)
	if sent == nil || sent.Target != r.Holder || m.view.Mine(r) {
		return false
	}
	watches := m.desk || m.has(domain.RoleLeader) && records.IsEmergency(r)
	if sent.Actor.User != m.view.Caller.User && (!watches || r.Custodian != m.tenant) {
		return false
	}
	since := func(step string) bool {
		return slices.ContainsFunc(records.StandingSteps(r), func(e domain.Entry) bool { return e.Step == step && e.At >= sent.At })
	}
	if since(records.StepArrive) {
		return false
	}
	return records.IsEmergency(r) || r.State == sent.To || !since("feedback") && m.view.Now-sent.At < arrivalWatch.Milliseconds()
}

// fillSent says how far a dispatch has got. A unit that has read it and not signed is urged once; in every other case one telephones.
func (m *reader) fillSent(row *view.InboxRow) error {
	f := *row.Matter
	d, err := m.view.Dispatch(f.Def, f.Record)
	if err != nil {
		return err
	}
	switch {
	case d.SignedAt > 0:
		row.Progress = m.view.Say("已签收，未到场", "Signed, not on site")
	case d.ReadAt > 0:
		row.Progress = m.view.Say("已读，未签收", "Read, not signed")
	case d.DeliveredAt > 0:
		row.Progress = m.view.Say("已送达，未读", "Delivered, not read")
	default:
		row.Progress = m.view.Say("已派出，未送达", "Sent, not delivered")
	}
	if m.fillSentByTelephone(row) {
		return nil
	}
	urged := slices.ContainsFunc(f.Record.Appended, func(e domain.Entry) bool { return e.Effect == domain.Urge && e.At >= d.SentAt })
	contacts := m.view.Contacts(policy.Holder(m.view.Policy, f.Def, f.Record))
	if len(contacts) == 0 || d.ReadAt > 0 && d.SignedAt == 0 && !urged && m.offered(f, domain.Urge) != nil {
		row.Action = m.byEffect(f, domain.Urge)
		row.Action.Record = row.Record.ID
	} else {
		row.Action = view.InboxAction{Title: m.view.Say("拨打", "Call"), Contacts: contacts}
	}
	return nil
}

// approval returns the row of a request that the reader may grant. It opens the matter, where the reasons are.
func (m *reader) approval(f lookup.Found) view.InboxRow {
	r := f.Record
	row := view.InboxRow{Group: view.GroupApprove, Action: m.open("审批", "Decide")}
	for _, asked := range r.Asked {
		if asked.Kind == domain.AskExtension && m.offered(f, domain.Extend) != nil {
			row.Progress = m.view.Say("申请延期", "Asks for more time")
			return row
		}
		if asked.Kind == domain.AskSuspension && m.offered(f, domain.Suspend) != nil {
			row.Progress = m.view.Say("申请中止", "Asks for a pause")
			return row
		}
	}
	if publish, ok := f.Def.Step("publish"); ok && r.Text("public") == "asked" && m.view.Offers(f.Def, publish, r) {
		if asker := records.LastStep(r, "ask_public"); asker.At == 0 || asker.Actor.User != m.view.Caller.User {
			row.Progress = m.view.Say("申请向群众公开", "Asks to be published")
			return row
		}
	}
	return view.InboxRow{}
}

// turn returns the row of a matter whose next step is the reader's.
func (m *reader) turn(f lookup.Found) view.InboxRow {
	r, def, v := f.Record, f.Def, m.view
	if domain.IsResponse(def) {
		if !v.Mine(r) && !v.Helps(r) || !v.Policy.Runs(v.Caller, r.Custodian) && domain.Idle(v.Policy, r, v.Caller.Actors()) {
			return view.InboxRow{}
		}
		return view.InboxRow{Group: view.GroupEmergency, Action: m.open("处置", "Open"), Fill: m.fillTurn}
	}
	row := m.ownTurn(f)
	if row.Group == "" && !m.waitsForOthers(f) && v.Helps(r) && (m.desk || !m.has(domain.RoleLeader)) {
		return view.InboxRow{Group: view.GroupHandle, Action: m.byEffect(f, domain.AssistDone), Fill: m.fillTurn}
	}
	return row
}

// waitsForOthers is true for a notice that was issued, and for a matter that was offered elsewhere.
func (m *reader) waitsForOthers(f lookup.Found) bool {
	r := f.Record
	return f.Def.Family == domain.FamilyNotice && r.State != "draft" || r.Offer != nil && r.Offer.To != m.tenant
}

// ownTurn returns the row of a matter that the reader has to move on, and does not merely help with.
func (m *reader) ownTurn(f lookup.Found) view.InboxRow {
	r, def, v := f.Record, f.Def, m.view
	if m.waitsForOthers(f) {
		return view.InboxRow{}
	}
	own := r.Offer != nil && m.desk || m.holds(f)
	if own || m.has(domain.RoleLeader) && v.Mine(r) {
		step := m.next(f)
		switch {
		case step == nil:
			// Mediation moves on through documents, so its next step is often blocked by work that is still to do.
			if own && (r.Holder != r.Custodian || def.Family == domain.FamilyMediation) && v.HasStepAhead(def, r) {
				return view.InboxRow{Group: view.GroupHandle, Action: m.open("继续办理", "Continue"), Fill: m.fillTurn}
			}
		case onlyLeaders(step):
			return view.InboxRow{Group: view.GroupApprove, Action: view.InboxAction{Title: step.Title.In(v.Lang)}}
		case own && !takesItself(def, r, step):
			return view.InboxRow{Group: m.groupOf(f, step), Action: m.take(step), Fill: m.fillTurn}
		}
	}
	return view.InboxRow{}
}

// next returns the reader's next step. Asking for a review is the petitioner's step: the office waits while
// the petitioner may still ask, and closes the petition after that.
func (m *reader) next(f lookup.Found) *domain.Step {
	step, known := m.nextSteps.Get(f.Record)
	if !known {
		step = m.view.Next(f.Def, f.Record)
		m.nextSteps.Put(f.Record, step)
	}
	if step == nil || step.ID != "request_review" && step.ID != "request_rereview" {
		return step
	}
	// If the clocks cannot be read, the row stays, and completing it reports the error.
	deadlines, err := m.view.Clocks(f.Def, f.Record)
	mayAsk := err == nil && slices.ContainsFunc(deadlines, func(c api.Clock) bool {
		return (c.ID == "ask_review" || c.ID == "ask_rereview") && c.State != "stopped" && c.DueAt > m.view.Now
	})
	if end, ok := f.Def.Step("close"); ok && !mayAsk && m.view.Offers(f.Def, end, f.Record) {
		return end
	}
	return nil
}

// holds reports whether a matter is in the reader's hands. Many roles belong to the township itself,
// and what it holds is the desk's, except for the kinds that a role specialises in.
func (m *reader) holds(f lookup.Found) bool {
	r := f.Record
	assigned := r.List(domain.FieldAssigned)
	switch {
	case len(assigned) > 0 && slices.Contains(assigned, m.view.Caller.User.String()):
		return true
	case f.Def.Family == domain.FamilyMediation && len(assigned) > 0:
		return false
	case m.view.Policy.JusticeHandles(f.Def, r):
		return m.view.Policy.IsJusticeOfficer(m.view.Caller, r.Custodian)
	case r.Holder != r.Custodian:
		return m.view.Mine(r) || f.Def.Family == domain.FamilyMediation && m.has(domain.RoleJusticeOfficer)
	case slices.Contains(m.specialties(), f.Def.ID):
		return r.Custodian == m.tenant
	}
	return m.view.Mine(r) && (m.desk || !m.has(domain.RoleLeader) && view.SentOut(f.Def, r) != nil)
}

func onlyLeaders(step *domain.Step) bool {
	return !slices.ContainsFunc(step.Roles, func(role string) bool { return role != domain.RoleLeader })
}

// takesItself reports whether a running clock will take the step without anybody.
func takesItself(def *domain.Definition, r *domain.Record, step *domain.Step) bool {
	return slices.ContainsFunc(def.Clocks, func(c domain.Clock) bool { return c.Then == step.ID && r.ClockRunning(c.ID) })
}

func (m *reader) groupOf(f lookup.Found, step *domain.Step) string {
	atCentre := f.Record.Holder == f.Record.Custodian && f.Def.Family != domain.FamilyMediation
	switch {
	case f.Def.Family == domain.FamilyNotice:
		return view.GroupOther
	case step.Holder == domain.HolderTo, atCentre && slices.Contains([]string{stepAccept, "register", "name", "order"}, step.ID):
		return view.GroupDispatch
	case step.Effect == domain.TakeOver, step.ID == records.StepSign, step.ID == stepAccept:
		return view.GroupSign
	case step.ID == "verify", step.ID == "serve", f.Record.State == "rectified", atCentre && step.ID == "close":
		return view.GroupVerify
	}
	return view.GroupHandle
}

// fillTurn adds the scene for those who were sent to an emergency, and the likely unit for the desk.
func (m *reader) fillTurn(row *view.InboxRow) (err error) {
	f := *row.Matter
	switch {
	case f.Def.Family == domain.FamilyMediation:
		err = m.showMeeting(row)
	case domain.IsResponse(f.Def):
		row.Record.Scene, err = incident.For(m.app, m.view).TaskScene(f)
	case f.Record.Holder != f.Record.Custodian:
		row.Record.Scene, err = m.view.Scene(f)
	case row.Action.Step == stepAccept || row.Action.Step == stepDispatch:
		err = m.proposeUnit(row)
	}
	return err
}

// proposeUnit makes the button send the matter to the unit that answers for such matters. The page accepts it on the way if need be.
// A matter that a unit has returned gets no proposal, which would most likely be that unit again.
func (m *reader) proposeUnit(row *view.InboxRow) error {
	f := *row.Matter
	step, ok := f.Def.Step(stepDispatch)
	if !ok || step.To == "" || !m.desk {
		return nil
	}
	unit, err := m.likelyUnit(f)
	if row.Action.Title, row.Action.Step = step.Title.In(m.view.Lang), stepDispatch; unit.Code != "" && f.Record.Returns == 0 {
		row.Action.Title = m.view.Say("交"+unit.ShortName, "Send to "+unit.ShortName)
		row.Action.To, row.Action.Hint = unit.Code, unit.Reason
	}
	if err != nil || !row.Pinned {
		return err
	}
	grave, err := m.app.Intake.BecomesEmergency(m.view.Caller, f.Record)
	if grave {
		row.Action.Title = m.view.Say("特急", "Emergency: ") + row.Action.Title
	}
	return err
}

package inbox

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// byTelephone reports whether the reader's desk must record what the holder of a matter does, and whether the holder has been told.
// That is so for a unit where nobody attends, and for one that the desk has telephoned or acted for, until it takes a step itself.
func (m *reader) byTelephone(r *domain.Record) (works, told bool) {
	if !m.desk || r.Custodian != m.tenant || r.Holder == r.Custodian || r.Suspended || r.Offer != nil {
		return false, false
	}
	def, known := m.view.Policy.Definition(r.Definition)
	if !known {
		return false, false
	}
	called := policy.Telephoned(m.view.Policy, def, r)
	return called.Used || m.strays.staff.ByTelephone(m.view.Policy, r.Holder), called.Told || called.Answered
}

// forUnit returns the button of the first of some steps that the reader may take for the holder.
func (m *reader) forUnit(f lookup.Found, ids ...string) (view.InboxAction, bool) {
	for _, id := range ids {
		if step, has := f.Def.Step(id); has && m.view.Offers(f.Def, step, f.Record) {
			action := m.take(step)
			if title, onBehalf := records.TitleOnBehalf(f.Def, id); onBehalf {
				action.Title = title.In(m.view.Lang)
			}
			return action, true
		}
	}
	return view.InboxAction{}, false
}

// telephoneRow keeps a matter that lies with such a unit before the desk.
func (m *reader) telephoneRow(f lookup.Found) view.InboxRow {
	works, told := m.byTelephone(f.Record)
	if !works || !isOfficeWork(f.Def, f.Record) {
		return view.InboxRow{}
	}
	next := m.next(f)
	if next == nil && view.SentOut(f.Def, f.Record) == nil {
		return view.InboxRow{} // It is a stray, which goes to whoever can move it.
	}
	row := view.InboxRow{Group: view.GroupHandle, Progress: m.view.Say("需电话联系", "Telephone the unit"), Action: m.open("继续办理", "Continue")}
	if told {
		row.Progress = m.view.Say("等单位回话", "Awaiting its call")
	}
	plain := row.Action.Title
	row.Fill = func(row *view.InboxRow) error {
		action, offered := m.forUnit(f, "resolve")
		if !offered && next != nil {
			action, offered = m.take(next), true
		}
		if offered && row.Action.Title == plain { // A row for an unread reply keeps its own button.
			row.Action, row.Action.Record = action, row.Record.ID
		}
		progress, err := task.Standing.Of(m.app)(m.view, f)
		row.Progress = cmp.Or(progress, row.Progress)
		return err
	}
	return row
}

// fillSentByTelephone reports whether the desk's next step is to record the arrival. Before that it calls the unit.
func (m *reader) fillSentByTelephone(row *view.InboxRow) bool {
	works, told := m.byTelephone(row.Matter.Record)
	if !works {
		return false
	}
	if row.Progress = m.view.Say("需电话联系", "Telephone the unit"); told {
		row.Progress = m.view.Say("已通知，未到场", "Told, not on site")
	} else if len(m.view.Contacts(policy.Holder(m.view.Policy, row.Matter.Def, row.Matter.Record))) > 0 {
		return false
	}
	action, offered := m.forUnit(*row.Matter, records.StepArrive, records.StepSign)
	row.Action, row.Action.Record = action, row.Record.ID
	return offered
}

package task

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// Text is what anybody in a chat group may read.
type Text = released.Text[released.Message]

// Brief is all that leaves the box of a task.
type Brief struct {
	Number, Village Text
	What, Place     Text // Only an emergency has a place.
	Worded          bool // What is the desk's wording, and not only a topic.
	Remark          Text // what the desk wrote with a redo
	Due             int64
}

// BriefOf releases a task. Of a private one it has nothing.
func BriefOf(a *app.App, t Task) (b Brief, err error) {
	p, r := a.Node.Policy(), t.Record
	if t.Private() {
		return b, nil
	}
	b.Number, b.Village = released.Serial[released.Message](r), released.Organisation[released.Message](p, r.Text(domain.FieldVillage))
	if b.Due, err = Due(a, t); err != nil {
		return b, err
	}
	said, err := outward.NewReader(a, Chats.Of(a)).Outgoing[released.Message](t.Def, r)
	if err != nil {
		return b, err
	}
	if b.What, b.Place, b.Worded = said.Story, said.Place, said.Worded; !b.Worded {
		b.What, b.Village = released.Join("\n", b.What, callBack(p, r)), Text{} // The topic comes with its village.
	}
	b.Remark, err = remarkOf(a, t)
	return b, err
}

// remarkOf returns what the desk wrote with a redo. Its form says that the chat group reads it.
func remarkOf(a *app.App, t Task) (Text, error) {
	r, note := t.Record, records.FullValue(t.Work.Sealed, domain.InNote)
	if note == nil || !t.Redo() || t.Def.ID != records.KindEvent || !protection.ByDesk(t.Work.Actor, r) {
		return Text{}, nil
	}
	remark, err := a.Records.Carry(r, Chats.Of(a)).Field(*note)
	if ledger.Unreadable(err) {
		return Text{}, nil
	} else if err != nil {
		return Text{}, err
	}
	remark, err = a.Records.Protection.Redact(r, remark)
	return released.Confirmed[released.Message](remark), err
}

// longestWords keeps a message to a few lines. The task's page has the whole text.
const longestWords = 200

// Message returns the lines that tell a unit of its task.
func Message(a *app.App, t Task) (Text, error) {
	p, r := a.Node.Policy(), t.Record
	office, unit := released.Organisation[released.Message](p, r.Custodian), released.Organisation[released.Message](p, t.Unit)
	if t.Private() {
		return released.Format("【%s】有一件事项请%s办理，%s", office, unit, callBack(p, r)), nil
	}
	b, err := BriefOf(a, t)
	if err != nil {
		return Text{}, err
	}
	link, err := Links.Of(a)(t)
	head := released.Format("【%s】请%s办理", office, unit)
	if t.Redo() {
		head = released.Format("【%s】请%s重办", office, unit)
	}
	var urgent Text
	if records.IsEmergency(r) {
		urgent = released.Constant[released.Message]("特急！请马上处置，并回电值班室")
	}
	return released.Join("\n", head, urgent, released.Join(" ", b.Number, b.Village), b.What.Cut(longestWords),
		labelled(released.Constant[released.Message]("地点："), b.Place),
		labelled(released.Constant[released.Message]("要求："), b.Remark.Cut(longestWords)),
		labelled(released.Constant[released.Message]("期限："), Deadline(b.Due)),
		labelled(released.Constant[released.Message]("点开回复："), link.Address)), err
}

func callBack(p *policy.Policy, r *domain.Record) Text {
	return released.Join(" ", released.Constant[released.Message]("详情请致电值班室"), released.Phone[released.Message](p, r.Custodian))
}

func labelled(label, value Text) Text {
	if value.IsEmpty() {
		return value
	}
	return released.Join("", label, value)
}

// Deadline puts a due time into words. Midnight is the end of the day before.
func Deadline(due int64) Text {
	const minute = 60_000
	if last := released.Time[released.Message](due-minute, "15:04"); due != 0 && last.String() == "23:59" {
		return released.Time[released.Message](due-minute, "1月2日")
	}
	return released.Time[released.Message](due, "1月2日 15:04")
}

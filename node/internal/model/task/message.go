package task

import (
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Text is what anybody in a chat group may read.
type Text = released.Text[released.Message]

// Brief is all that leaves the box of a task. Its words are empty where the desk has released none.
type Brief struct {
	Number, Village Text
	What, Place     Text
	Remark          Text // what the desk wrote with a redo
	Due             int64
}

// BriefOf releases a task. Of a report from outside it has only the desk's wording, and of a private one nothing.
func BriefOf(a *app.App, t Task) (b Brief, err error) {
	p, r := a.Node.Policy(), t.Record
	if t.Private() {
		return b, nil
	}
	b.Number, b.Village = released.Serial[released.Message](r), released.Organisation[released.Message](p, r.Text(domain.FieldVillage))
	if b.Due, err = Due(a, t); err != nil {
		return b, err
	}
	said, err := deskWords(a, t)
	for _, part := range []struct {
		into  *Text
		words string
	}{{&b.What, said.what}, {&b.Place, said.place}, {&b.Remark, said.remark}} {
		if err == nil && part.words != "" {
			*part.into, err = withoutCallers(a, r, part.words)
		}
	}
	return b, err
}

// Words returns what happened, and where.
func (b Brief) Words() Text {
	return released.Join("\n", b.What, labelled(released.Constant[released.Message]("地点："), b.Place))
}

type words struct{ what, place, remark string }

// deskWords returns what the desk wrote for the unit, or read and sent to it.
func deskWords(a *app.App, t Task) (said words, err error) {
	r := t.Record
	wording, err := a.Records.Protection.WordingOf(r)
	if said.what = wording.Text.String(); err != nil || t.Def.ID != records.KindEvent {
		return said, err
	}
	text := a.Records.Carry(r, Chats.Of(a))
	if note := records.FullValue(t.Work.Sealed, domain.InNote); note != nil && t.Redo() && protection.ByDesk(t.Work.Actor, r) {
		if said.remark, err = text.Field(*note); err != nil && !ledger.Unreadable(err) {
			return said, err
		}
	}
	if said.what != "" || protection.IsReport(r) {
		return said, nil
	}
	values, err := text.Values(domain.FieldTitle, "content", protection.FieldPlace)
	title, content := records.Text(values[domain.FieldTitle]), records.Text(values["content"])
	if said.what, said.place = content, records.Text(values[protection.FieldPlace]); !strings.Contains(content, strings.TrimSuffix(title, "…")) {
		said.what = strings.TrimSpace(title + "\n" + content)
	}
	return said, err
}

// withoutCallers takes out the names and telephones of all who reported the matter, as far as patterns find them.
func withoutCallers(a *app.App, r *domain.Record, text string) (Text, error) {
	for _, id := range records.Duplicates(r) {
		duplicate, err := a.Records.Record(id)
		if err == nil {
			text, err = a.Records.Protection.Redact(duplicate, text)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return Text{}, err
		}
	}
	text, err := a.Records.Protection.Redact(r, text)
	return released.Confirmed[released.Message](text), err
}

// longestWords keeps a message to a few lines. The task's page has the whole text.
const longestWords = 200

// Message returns the lines that tell a unit of its task.
func Message(a *app.App, t Task) (Text, error) {
	p, r := a.Node.Policy(), t.Record
	office, unit := released.Organisation[released.Message](p, r.Custodian), released.Organisation[released.Message](p, t.Unit)
	callBack := released.Join(" ", released.Constant[released.Message]("详情请致电值班室"), released.Phone[released.Message](p, r.Custodian))
	if t.Private() {
		return released.Format("【%s】有一件事项请%s办理，%s", office, unit, callBack), nil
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
	if b.What = b.What.Cut(longestWords); b.What.IsEmpty() {
		b.What = callBack
	}
	var urgent Text
	if records.IsEmergency(r) {
		urgent = released.Constant[released.Message]("特急！请马上处置，并回电值班室")
	}
	return released.Join("\n", head, urgent, released.Join(" ", b.Number, b.Village), b.Words(),
		labelled(released.Constant[released.Message]("要求："), b.Remark.Cut(longestWords)),
		labelled(released.Constant[released.Message]("期限："), Deadline(b.Due)),
		labelled(released.Constant[released.Message]("点开回复："), link.Address)), err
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

package intake

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// This file screens what staff write, and the steps that the box relays. A new event or petition that reads as an accusation is held.
// Any other text stays whole where it was written: see the package protection.

// omitted stands for a citizen's words that went whole into a held event. It does not say why, because the accused may read it.
const omitted = "（略）"

// screening is the screening of one write.
type screening struct {
	in Intake
	matter.Message
	existing map[envelope.RecordID]*domain.Record // nil for a record that this write creates
	cries    []matter.SentText
	apart    map[envelope.RecordID][]matter.SentText // citizens' words that are held, by the record that they came for
	marks    []*matter.Draft                         // say that a creation is held
}

func (in Intake) screenTexts(m matter.Message) (matter.FollowUp, error) {
	w := &screening{in: in, Message: m, existing: map[envelope.RecordID]*domain.Record{},
		apart: map[envelope.RecordID][]matter.SentText{}}
	denied := map[string]*matter.Draft{}
	for _, t := range withoutCutTitles(m.Texts) {
		isReport := t.Draft.Relay != 0 || slices.ContainsFunc(m.Drafts, func(d *matter.Draft) bool { return reports(d, t.Value) })
		v, err := in.judge(m.Sender, t.Value, cryTest(m.Sender, isReport))
		v.accusation = v.accusation && isReport
		v.danger = v.danger && t.Draft.Relay != matter.RelayedAfterAlarm
		if err == nil && (v.danger || v.accusation || t.Draft.Relay == matter.RelayedFromCitizen) {
			err = w.act(t, v)
		}
		if err != nil {
			return nil, err
		}
		for _, question := range v.denied {
			denied[question] = t.Draft
		}
	}
	if err := errors.Join(w.recordNo(askDanger, denied[askDanger]), w.recordNo(askAccusation, denied[askAccusation])); err != nil {
		return nil, err
	}
	if len(w.cries)+len(w.apart)+len(w.marks) == 0 {
		return nil, nil
	}
	return w.followUp, nil
}

// recordNo puts the sender's no into the audit before it takes effect. The draft is nil if they gave none.
func (w *screening) recordNo(question string, d *matter.Draft) error {
	if d == nil {
		return nil
	}
	entry := audit.Entry{Action: question, ObjectKind: d.Def.ID, Object: d.Record.String(), Result: "ok"}
	return w.in.matters.Ledger.AuditCaller(w.Sender, entry)
}

// act deals with a text that matched.
func (w *screening) act(t matter.SentText, v verdict) error {
	for _, d := range w.Drafts {
		r, err := w.in.matters.Ledger.Record(d.Record)
		if w.existing[d.Record] = r; unlessMissing(err) != nil {
			return err
		}
	}
	r, kind := w.existing[t.Draft.Record], t.Draft.Def
	if known, err := w.known(t, r); known || err != nil {
		return err
	}
	if directs := atDesk(w.Sender) && status.Runs(kind, w.after(t.Draft)); v.danger && !directs { // Such a leader speaks for the desk.
		w.cries = append(w.cries, t)
	}
	if t.Draft.Relay == matter.RelayedFromCitizen && r != nil {
		return w.holdRelayed(t, r)
	}
	if v.accusation {
		return w.hold(t)
	}
	return nil
}

// known reports whether a text was screened when it came: its field has it already, or the matter that a new record is made from.
func (w *screening) known(t matter.SentText, r *domain.Record) (bool, error) {
	m := w.in.matters
	if r != nil {
		stored, err := m.Lookup.PlainValues(r, t.Path)
		return stored[t.Path] == t.Value, err
	}
	from := records.Text(t.Draft.Open[domain.InRecord])
	if from == "" {
		return false, nil
	}
	id, err := envelope.ParseRecordID(from)
	if err != nil {
		return false, err
	}
	origin, def, err := m.Lookup.Visible(m.Ledger.Policy.Load(), w.Sender.Subject, id)
	if err != nil {
		return false, unlessMissing(err)
	}
	text, err := w.in.textOf(def, origin)
	return strings.Contains(text, t.Value), err
}

// hold keeps a new report that reads as an accusation from everybody but the desk.
func (w *screening) hold(t matter.SentText) error {
	for _, d := range w.Drafts {
		if reports(d, t.Value) && !domain.Accuses(d.Def, w.after(d)) {
			mark, err := w.in.holdEntry(d, textOfDraft(d))
			if err != nil {
				return err
			}
			w.marks = append(w.marks, mark)
		}
	}
	return nil
}

// holdRelayed takes all words of a citizen out of their step, if the readers of its record may not see them.
func (w *screening) holdRelayed(t matter.SentText, r *domain.Record) error {
	if held, err := w.in.Holds(r, Addition{Texts: []string{t.Value}}); !held || err != nil {
		return err
	}
	w.apart[r.ID] = append(w.apart[r.ID], t)
	return w.in.matters.ReplaceText(t.Draft, r, t.Path, omitted)
}

// after returns a draft's record with the open values that the write gives it.
func (w *screening) after(d *matter.Draft) *domain.Record {
	r := w.existing[d.Record]
	if r == nil {
		r = &domain.Record{ID: d.Record, Definition: d.Ref, State: d.Step.To}
	}
	for _, each := range w.Drafts {
		if each.Record == d.Record {
			r = matter.WithValues(r, each)
		}
	}
	return r
}

// reports tells whether a draft makes a text part of a new event or petition.
func reports(d *matter.Draft, text string) bool {
	return d.Step.Effect == domain.Create && domain.AsksAccused(d.Def) && stores(d, text)
}

func stores(d *matter.Draft, text string) bool {
	return slices.ContainsFunc(d.Values.Text, func(t matter.TextValue) bool { return strings.Contains(t.Value, text) })
}

// textOfDraft returns a draft's texts without those that identify people, since its reporter may be a colleague.
func textOfDraft(d *matter.Draft) string {
	var texts []string
	for _, t := range d.Values.Text {
		if !strings.HasPrefix(t.Path, "reporter_") {
			texts = append(texts, t.Value)
		}
	}
	return strings.Join(texts, "\n")
}

// followUp drafts the held events and the alarms. The cries of one record ring once.
func (w *screening) followUp(completed []*matter.Draft) ([]*matter.Draft, error) {
	all, rang := w.marks, map[envelope.RecordID]bool{}
	for _, d := range w.Drafts {
		texts := w.apart[d.Record]
		if len(texts) == 0 {
			continue
		}
		delete(w.apart, d.Record)
		cries := slices.ContainsFunc(texts, func(t matter.SentText) bool { return slices.Contains(w.cries, t) })
		drafts, err := w.draftApart(d, texts, Addition{}, cries)
		if err != nil {
			return nil, err
		}
		all, w.cries = append(all, drafts...), slices.DeleteFunc(w.cries, func(t matter.SentText) bool { return slices.Contains(texts, t) })
	}
	for _, t := range w.cries {
		drafts, err := w.draftCry(t, completed, rang)
		if err != nil {
			return nil, err
		}
		all = append(all, drafts...)
	}
	return all, nil
}

// draftCry drafts the alarm for a cry. It leads to a new event that has the words, else to the matter if the desk reads that.
// Otherwise the cry becomes an event too.
func (w *screening) draftCry(t matter.SentText, completed []*matter.Draft, rang map[envelope.RecordID]bool) ([]*matter.Draft, error) {
	d, p := t.Draft, w.in.matters.Ledger.Policy.Load()
	if at := slices.IndexFunc(completed, func(d *matter.Draft) bool {
		return d.Step.Effect == domain.Create && d.Def.ID == records.KindEvent && stores(d, t.Value)
	}); at >= 0 {
		d = completed[at]
	}
	if rang[d.Record] {
		return nil, nil
	}
	rang[d.Record] = true
	r := w.existing[d.Record]
	switch {
	case r == nil && d.Def.ID == records.KindEvent:
		return w.in.alarmForNew(d)
	case r != nil && p.IsCasework(d.Def.ID) && w.in.ringsOnMatter(w.after(d)):
		return w.in.draftAlarm(Cry{Key: w.Key + "/" + d.Record.String(), Tenant: p.TenantOfCaller(w.Sender), About: r})
	}
	texts := slices.DeleteFunc(slices.Clone(w.cries), func(other matter.SentText) bool { return other.Draft.Record != d.Record })
	return w.draftApart(d, texts, Addition{Fields: map[string]any{domain.FieldTitle: wire.TitleOf(t.Value)}}, true)
}

// author returns the sender's name and telephone, which are empty for words that the box relays.
func (w *screening) author() (map[string]any, error) {
	if w.Sender.User.IsZero() {
		return map[string]any{}, nil
	}
	account, err := w.in.matters.Ledger.Record(w.Sender.User)
	if err != nil {
		return nil, err
	}
	return w.in.matters.Lookup.PlainValues(account, "name", "phone")
}

// draftApart drafts an event with texts that were written on a draft's record. Their author is its reporter.
func (w *screening) draftApart(d *matter.Draft, texts []matter.SentText, a Addition, rings bool) ([]*matter.Draft, error) {
	m, r := w.in.matters, w.after(d)
	for _, t := range texts {
		a.Texts = append(a.Texts, t.Value)
	}
	a.Key, a.Urgency = fmt.Sprintf("%s/%s/%x", w.Key, d.Record, seal.MAC(m.Ledger.Keys.Requests, []byte(a.text()))), "normal"
	if _, err := m.Ledger.Record(AdditionID(a.Key)); !errors.Is(err, errs.ErrNotFound) {
		return nil, err // An earlier write of the same request had these words too.
	}
	if a.Fields == nil {
		a.Fields = map[string]any{domain.FieldTitle: strings.TrimSpace(d.Def.Title.ZH+" "+r.Number) + "上写的一段话"}
	}
	author, err := w.author()
	if err != nil {
		return nil, err
	}
	a.Fields["reporter_name"], a.Fields["reporter_phone"], a.Fields["source"] = records.Text(author["name"]), records.Text(author["phone"]), ""
	if d.Relay == matter.RelayedFromCitizen {
		a.Fields["source"] = "public"
	}
	w.in.restrictLike(r, &a)
	report, err := w.in.reportApart(d.Record, r, a)
	if err != nil {
		return nil, err
	}
	report.Step = "report"
	drafts, err := w.in.draftReport(m.Ledger.SystemCaller(m.Ledger.Policy.Load().TenantOfCaller(w.Sender)), report)
	if err != nil {
		return nil, err
	}
	if err := w.in.holdReport(drafts[0], a.text()); err != nil || !rings {
		return drafts, err
	}
	alarm, err := w.in.alarmForNew(drafts[0])
	return append(drafts, alarm...), err
}

package intake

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
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Addition is something that a reporter or a source adds to a matter later.
type Addition struct {
	Key          string   // the same whenever the same addition comes again
	Step         string   // StepToldMore or StepSignal
	Texts        []string // each becomes a note
	Private      []string // the same, where it identifies the reporter
	Urgency      string   // if the source gave one
	Confidential bool
	History      bool           // as in Report
	Open         map[string]any // reserved inputs of its notes, such as a mark
	Fields       map[string]any // of the matter that it becomes if it is kept apart

	rang bool // as a cry for help, so it needs no second alarm
}

func (a Addition) text() string { return cleanText(strings.Join(a.Texts, "\n")) }

// AdditionID is the matter that an addition becomes if it is kept apart from its own.
func AdditionID(key string) envelope.RecordID {
	sum := sha256.Sum256([]byte("fengqiao/addition/1\x00" + key))
	return envelope.RecordID(sum[:16])
}

// Add writes an addition to its matter and rings there. An addition that the matter's readers
// may not see becomes a held matter of its own, which hides it from every page, paper and
// release at once. Add returns the record that has it, which also takes its pictures.
func (in Intake) Add(ctx context.Context, box policy.Caller, r *domain.Record, a Addition) (*domain.Record, error) {
	if apart, err := in.matters.Ledger.Record(AdditionID(a.Key)); !errors.Is(err, errs.ErrNotFound) {
		return apart, err
	}
	lead, err := in.leading(r)
	if err != nil {
		return nil, err
	}
	if in.restricted(r) && !in.restricted(lead) {
		a.Confidential = true
	}
	for _, to := range []*domain.Record{r, lead} {
		held, err := in.Holds(to, a)
		if err != nil {
			return nil, err
		}
		if held {
			return in.keepApart(ctx, box, r.ID, r, a)
		}
	}
	if !a.History && danger.In(slices.Concat(a.Texts, a.Private)...) {
		// The alarm comes first, because after a crash a source does not repeat what the matter already has.
		if err := in.ringForAddition(ctx, box, r, lead, a); err != nil {
			return nil, err
		}
		a.rang = true
	}
	return in.write(ctx, box, r, a)
}

func (in Intake) restricted(r *domain.Record) bool {
	def, known := in.matters.Ledger.Policy.Load().Definition(r.Definition)
	return known && domain.Restricted(def, r)
}

// AddToUnknown enters an addition whose matter this box does not have, so that the desk reads it.
func (in Intake) AddToUnknown(ctx context.Context, box policy.Caller, id envelope.RecordID, a Addition) (*domain.Record, error) {
	if apart, err := in.matters.Ledger.Record(AdditionID(a.Key)); !errors.Is(err, errs.ErrNotFound) {
		return apart, err
	}
	return in.keepApart(ctx, box, id, &domain.Record{}, a)
}

// Holds reports whether an addition has to be kept from the readers of a matter.
func (in Intake) Holds(r *domain.Record, a Addition) (bool, error) {
	def, known := in.matters.Ledger.Policy.Load().Definition(r.Definition)
	if !known {
		return false, errs.ErrUnknownKind
	}
	if domain.Accuses(def, r) { // its readers were chosen one by one
		return slices.ContainsFunc(domain.Named(def, r), in.matters.Protection.MayAccuse(a.text())), nil
	}
	reason, err := in.reasonToHold(r.Custodian, a.text(), a.Confidential)
	return reason == matter.Informed || reason != "" && !domain.Restricted(def, r), err
}

// MayArriveAs reports whether a kind can protect a text from outside. What accuses somebody has to be an event, which the desk holds.
func (in Intake) MayArriveAs(def *domain.Definition, tenant, text string, confidential bool) (bool, error) {
	reason, err := in.reasonToHold(tenant, text, confidential)
	return reason == "" || reason != matter.Informed && records.MayRestrict(def, reason), err
}

// write adds the texts to a matter and, if that was merged, to the one that people work on.
func (in Intake) write(ctx context.Context, box policy.Caller, r *domain.Record, a Addition) (*domain.Record, error) {
	m := in.matters
	lead, err := in.leading(r)
	if err != nil {
		return nil, err
	}
	var parts []string
	for _, text := range a.Texts {
		parts = append(parts, chunks(text, longestPart)...)
	}
	note := func(id envelope.RecordID, step, key, text string, open map[string]any) {
		if box.Key = key; err == nil {
			_, err = m.StepWith(ctx, box, id, step, "", matter.Input{Note: text}, open)
		}
	}
	for i, text := range a.Private {
		private := marks.Reporter.Values()
		note(r.ID, StepSignal, fmt.Sprintf("%s/private %d", a.Key, i), chunks(text, longestPart)[0], private)
	}
	takesFiles := lead
	if lead.Definition.ID != r.Definition.ID { // The files of a converted matter are copied to its successor.
		takesFiles = r
	}
	for i, text := range parts {
		key := a.Key + strings.TrimSuffix(fmt.Sprint("/", i), "/0")
		if lead.ID != r.ID { // as a signal, since the leading matter's reporter reads only their own additions
			note(lead.ID, StepSignal, key+"/merged", marks.CopiedAddition(r, lead, text), nil)
		}
		note(r.ID, a.Step, key, text, a.Open)
	}
	if err != nil || len(parts) == 0 || a.rang {
		return takesFiles, err
	}
	return takesFiles, in.ringAdded(ctx, lead.ID, a.Step)
}

// longestPart leaves room in a note for the words that stand before it.
const longestPart = matter.MaxNote - 100

// ringAdded tells the desk that has a matter of the last addition, if that desk is at this box.
func (in Intake) ringAdded(ctx context.Context, id envelope.RecordID, step string) error {
	m := in.matters
	r, err := m.Ledger.Record(id)
	if err != nil {
		return err
	}
	reason := map[string]string{StepToldMore: "added", StepSignal: "outer_added"}[step]
	for _, e := range slices.Backward(r.Appended) {
		if (e.Step == StepToldMore || e.Step == StepSignal) && e.Op.Origin == m.Ledger.ID.Origin() {
			return m.RaiseAlarm(ctx, matter.Alarm{Reason: reason, Level: 3, Record: id, Round: ledger.OpRound(e.Op), Target: r.Holder,
				For: r.Custodian})
		}
	}
	return nil
}

func (in Intake) keepApart(
	ctx context.Context, box policy.Caller, id envelope.RecordID, r *domain.Record, a Addition,
) (*domain.Record, error) {
	report, err := in.reportApart(id, r, a)
	if err != nil {
		return nil, err
	}
	box.Key = ""
	return in.TakeIn(ctx, box, report)
}

// reportApart returns the event that an addition to r becomes.
func (in Intake) reportApart(id envelope.RecordID, r *domain.Record, a Addition) (Report, error) {
	fields, err := in.matters.Lookup.PlainValues(r, "reporter_name", "reporter_phone", domain.FieldVillage, "source")
	if err != nil {
		return Report{}, err
	}
	title := "补充（原件不在本机）"
	if r.Number != "" {
		title = "对 " + r.Number + " 的补充"
	}
	maps.Copy(fields, map[string]any{domain.FieldTitle: title, fieldContent: a.text(), "type": "01", "line": "appeal", "scale": "01",
		"urgency": cmp.Or(a.Urgency, "online"), "followed": a.Step == StepToldMore})
	maps.Copy(fields, a.Fields)
	report := Report{ID: AdditionID(a.Key), From: id, Kind: records.KindEvent, Step: records.StepTakeIn, Fields: fields, Private: a.Private,
		Confidential: a.Confidential, Open: map[string]any{domain.InRecord: id.String(), domain.InRelation: records.RelationAddition}}
	report.about, err = in.accusedIn(r)
	report.Confidential, report.History = report.Confidential || report.about != "", a.History
	return report, err
}

// accusedIn returns a text that names everybody whom a matter accuses or may accuse, or "".
func (in Intake) accusedIn(r *domain.Record) (string, error) {
	p := in.matters.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	if !known || !domain.Accuses(def, r) {
		return "", nil
	}
	text, err := in.textOf(def, r)
	accused, failed := in.matters.Lookup.AccusedOf(r)
	for _, id := range accused {
		text += "\n" + in.matters.Lookup.TargetName(p, id)
	}
	return text, errors.Join(err, failed)
}

// addedTo returns the matter that a record is an addition to, or nil.
func (in Intake) addedTo(r *domain.Record) (*domain.Record, error) {
	id, relation := records.Origin(r)
	if relation != records.RelationAddition {
		return nil, nil
	}
	origin, err := in.matters.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	return origin, err
}

func (in Intake) accusedInOrigin(r *domain.Record) (string, error) {
	origin, err := in.addedTo(r)
	if origin == nil {
		return "", err
	}
	return in.accusedIn(origin)
}

// Joined reports whether an addition that came before its matter has been added to it.
func Joined(r *domain.Record) bool { return marks.Has(r.Appended, marks.Joined) }

// PassOn copies an addition that was kept apart to its matter, and reports whether it did.
// One that the matter's readers may not see stays apart.
func (in Intake) PassOn(ctx context.Context, apart, origin *domain.Record) (bool, error) {
	text, err := in.addedText(apart)
	if err != nil || in.restricted(apart) {
		return false, err
	}
	lead, err := in.leading(origin)
	if err != nil || in.restricted(origin) && !in.restricted(lead) {
		return false, err
	}
	for _, to := range []*domain.Record{origin, lead} {
		if held, err := in.Holds(to, Addition{Texts: []string{text}}); err != nil || held && !WasLifted(apart) {
			return false, err
		}
	}
	return true, in.passOn(ctx, apart, origin)
}

// Untouched reports whether nobody but the box has moved a matter, and it is not merged.
func Untouched(r *domain.Record) bool {
	return !r.Merged() && !slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return r.AuthorOf(e).Role != domain.RoleBox })
}

// MarkJoined records that an addition has reached its matter. If nobody has worked on it and the
// same desk has both, it is merged into the matter. Otherwise the note tells the desk that it may be closed.
func (in Intake) MarkJoined(ctx context.Context, apart, origin *domain.Record) error {
	m := in.matters
	if Untouched(apart) && apart.Custodian == origin.Custodian && apart.Definition.ID == origin.Definition.ID &&
		!in.ended(origin) && in.restricted(apart) == in.restricted(origin) {
		if err := m.Merge(ctx, apart.ID, origin.ID); err != nil && !errors.As(err, new(*errs.Refusal)) {
			return err
		}
	}
	_, err := m.StepWith(ctx, m.Ledger.SystemCaller(apart.Custodian), apart.ID, StepSignal, "",
		matter.Input{Note: "原件已到本机，内容已转入原件，这一件不必另行办理"}, marks.Joined.Values())
	return err
}

// addedText returns the content of a held addition with the notes that continue it.
func (in Intake) addedText(held *domain.Record) (string, error) {
	values, err := in.matters.Lookup.PlainValues(held, fieldContent)
	notes, failed := in.notesOf(held, false)
	return strings.Join(append([]string{records.Text(values[fieldContent])}, notes...), ""), errors.Join(err, failed)
}

// passOn copies the text and files of a held addition to its matter. Repeating it adds nothing.
func (in Intake) passOn(ctx context.Context, held, origin *domain.Record) error {
	m := in.matters
	def, _ := m.Ledger.Policy.Load().Definition(held.Definition)
	text, err := in.addedText(held)
	if err != nil {
		return err
	}
	box, key := m.Ledger.SystemCaller(held.Custodian), "lifted/"+held.ID.String()
	a := Addition{Key: key, Step: StepSignal, Texts: []string{text}}
	if held.Open["followed"] == true && origin.Open["followed"] == true {
		a.Step = StepToldMore
	} else if origin.Definition.ID == kindNotice {
		a.Step = StepOpinion
	}
	to, err := in.write(ctx, box, origin, a)
	if err != nil {
		return err
	}
	for i, f := range held.Files {
		body, err := m.Files.Open(m.Ledger.Policy.Load(), held, f)
		if err != nil {
			return err
		}
		box.Key = fmt.Sprintf("%s/file %d", key, i)
		_, err = m.Attach(ctx, box, to.ID, files.Upload{Name: m.Files.Name(def, held, f), Media: f.Media, Body: body})
		if err = errors.Join(err, body.Close()); err != nil {
			return err
		}
	}
	box.Key = ""
	if urgency := held.Text(records.FieldUrgency); urgency != "online" && records.Graver(urgency, to.Text(records.FieldUrgency)) {
		return in.Escalate(ctx, box, to, Escalation{Urgency: urgency, Note: "补充的内容更紧急"})
	}
	return nil
}

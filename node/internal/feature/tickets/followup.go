package tickets

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file handles a ticket whose number the box knows already.

// known is everything that a source said of a matter, also what people have corrected since.
type known struct {
	words, phones, names string
	squeezed             string // the words
	merged               bool   // into another matter
}

// has reports whether a text was said, wherever notes have split it and whatever markup it had.
func (k known) has(text string) bool { return strings.Contains(k.squeezed, squeeze(text)) }

func squeeze(text string) string { return strings.Join(strings.Fields(withoutHTML(text)), "") }

func (b *Tickets) knownOf(r *domain.Record) (k known, err error) {
	viewer := b.app.Views.For(b.app.Commands.OwnCaller())
	read := func(into *string, f envelope.SealedField) {
		text, failed := viewer.OpenOrErased(r, f)
		*into, err = *into+text+"\n", errors.Join(err, failed)
	}
	values := slices.Clone(r.Sealed)
	k.merged = r.Merged()
	for _, e := range records.AllEntries(r) {
		values = append(values, e.WasSealed...)
		for _, f := range e.Written() { // What was withdrawn is not entered again.
			switch {
			case f.Path != domain.InNote || e.Step != integration.StepSignal && e.Step != integration.StepEnded:
			case marks.Of(e) == marks.Reporter:
				read(&k.phones, f)
			default:
				read(&k.words, f)
			}
		}
	}
	for _, f := range values {
		switch {
		case f.Part != seal.Full:
		case f.Path == "content" || f.Path == domain.FieldTitle:
			read(&k.words, f)
		case strings.HasSuffix(f.Path, "phone"):
			read(&k.phones, f)
		case strings.HasSuffix(f.Path, "name"):
			read(&k.names, f)
		}
	}
	k.squeezed = squeeze(k.words)
	return k, err
}

var digitRuns = regexp.MustCompile(`\d{7,}`)

// phonesIn returns the telephone numbers of a text by their last digits, without any prefix.
func phonesIn(text string) (phones []string) {
	for line := range strings.Lines(text) {
		for _, run := range digitRuns.FindAllString(domain.NormalNumber(line), -1) {
			phones = append(phones, run[len(run)-7:])
		}
	}
	return phones
}

func (k known) hasPhoneOf(t *ticket) bool {
	return slices.ContainsFunc(phonesIn(t.text["phone"]), func(phone string) bool { return slices.Contains(phonesIn(k.phones), phone) })
}

// anotherCaller returns what tells a ticket from the matter that has its number, or "" for a follow-up.
func (k known) anotherCaller(t *ticket) string {
	phones, name := phonesIn(t.text["phone"]), t.text["name"]
	switch {
	case k.has(pieces(t.text["content"])[0]), k.hasPhoneOf(t):
		return ""
	case len(phones) > 0 && len(phonesIn(k.phones)) > 0:
		return phones[0]
	case name != "" && strings.Trim(k.names, "匿名\n") != "" && !strings.Contains(k.names, name):
		return name
	case t.runningNumber:
		return t.text["content"]
	}
	return ""
}

// matterOf returns the id of a ticket's matter and the inputs with which it would be made. Another
// caller under a known number gets a matter of their own, linked to the first.
func (b *Tickets) matterOf(s *integration.System, t *ticket) (envelope.RecordID, map[string]any, error) {
	id := s.TicketID(t.text["number"])
	first, err := b.integrations.Find(id)
	if first == nil && err == nil && t.wrapped != "" { // Earlier releases stored such a number as it was written.
		if first, err = b.integrations.Find(s.TicketID(t.wrapped)); first != nil {
			id = first.ID
		}
	}
	if first == nil || first.Erased {
		return id, map[string]any{}, err
	}
	k, err := b.knownOf(first)
	caller := k.anotherCaller(t)
	if caller == "" || err != nil {
		return id, map[string]any{}, err
	}
	link := map[string]any{domain.InRecord: id.String(), domain.InRelation: records.RelationSameNumber}
	return integration.ID("ticket caller", id.String(), caller), link, nil
}

// additionOf returns what a matter has never had, so that yesterday's file neither says a thing
// twice nor brings an old deadline back.
func (b *Tickets) additionOf(r *domain.Record, t *ticket, k known, done bool) (a intake.Addition, err error) {
	def, _ := b.app.Node.Policy().Definition(r.Definition)
	a = intake.Addition{Step: intake.StepSignal, Urgency: t.urgency(), History: t.state == meansFinished && done && intake.Untouched(r),
		Confidential: t.confidential() && !intake.WasLifted(r) && !domain.Accuses(def, r)}
	said := append(pieces(t.text["content"]), t.terms())
	if a.Confidential {
		said = append(said, "来源系统要求保密")
	}
	held, err := b.app.Intake.Holds(r, intake.Addition{Texts: []string{t.text["title"]}})
	if title := wire.WithoutGreeting(t.text["title"]); held || !k.has(integration.Plain(title, 60)) && danger.In(title) {
		said = append(said, title)
	}
	if len(phonesIn(t.text["phone"])) > 0 && !k.hasPhoneOf(t) {
		a.Private = []string{strings.TrimSpace("联系电话：" + t.text["phone"] + " " + t.text["name"])}
	}
	if over := done && t.state == meansFinished; !over { // otherwise its columns only repeat the answer that went out
		if t.state != meansOpen && (t.state != meansReturned || !k.hasReturn(t)) {
			said = append(said, t.stateLines()...)
		}
		for _, more := range t.more {
			switch {
			case !isSentence(more.value):
			case !more.private:
				said = append(said, more.line())
			case !strings.Contains(squeeze(k.phones), squeeze(more.line())):
				a.Private = append(a.Private, pieces(more.line())...)
			}
		}
	}
	a.Texts = slices.DeleteFunc(said, k.has)
	a.Key = integration.ID(slices.Concat([]string{"ticket addition", r.ID.String()}, a.Texts, a.Private)...).String()
	return a, err
}

var words = regexp.MustCompile(`\p{Han}{4}|[A-Za-z]{2,} [A-Za-z]{2,} [A-Za-z]{2,}`)

// isSentence tells what people wrote from the counters, times and names that change with every export.
func isSentence(value string) bool { return words.MatchString(value) }

// add follows the source's state, and adds what is new. Each write is skipped when it is repeated after a crash.
func (b *Tickets) add(ctx context.Context, s *integration.System, r *domain.Record, t *ticket) (added bool, err error) {
	t.begin(cmp.Or(records.StartOf(r), r.CreatedAt), b.app.Node.Policy().Calendar)
	k, err := b.knownOf(r)
	lead, failed := b.integrations.Leading(r)
	if err := errors.Join(err, failed); err != nil {
		return false, err
	}
	a, err := b.additionOf(r, t, k, b.integrations.Done(lead))
	if err != nil {
		return false, err
	}
	if apart, err := b.integrations.Find(intake.AdditionID(a.Key)); apart != nil || err != nil {
		return false, err
	}
	moved, err := b.follow(ctx, s, lead, t, k)
	if err == nil && moved && t.state == meansFinished {
		a, err = b.additionOf(r, t, k, true)
	}
	if err != nil {
		return false, err
	}
	in, news := b.app.Intake, len(a.Texts)+len(a.Private) > 0
	// A word of urgency that was explained after the ticket came counts while nobody has taken the matter up.
	explained := !moved && !b.integrations.Done(lead) && t.state != meansFinished && intake.Untouched(lead) &&
		lead.Custodian == s.Tenant && records.Graver(t.urgency(), lead.Text(records.FieldUrgency))
	if !news && !explained {
		return moved, nil
	}
	held, err := in.Holds(r, a)
	if err == nil && !moved && (explained || !k.has(t.terms())) {
		err = b.changeTerms(ctx, s, r, t, held)
	}
	if err == nil && news {
		_, err = in.Add(ctx, b.app.Commands.SystemCaller(s.Tenant), r, a)
	}
	return err == nil, err
}

// changeTerms gives a new deadline to the ticket's own matter, and a higher urgency to the one that
// people work on. An addition that is held carries its urgency itself.
func (b *Tickets) changeTerms(ctx context.Context, s *integration.System, r *domain.Record, t *ticket, held bool) error {
	lead, err := b.integrations.Leading(r)
	if err != nil {
		return err
	}
	box, due := b.app.Commands.SystemCaller(s.Tenant), cmp.Or(lead.Int(fieldDue), t.due)
	if t.due != 0 && lead.Custodian == s.Tenant && !b.integrations.Done(lead) && (lead.ID == r.ID || t.due <= due) {
		step := integration.StepChanged
		if may, _ := b.mayStep(s, lead, integration.StepDue); may && !lead.Has(fieldDue) {
			step = integration.StepDue // a first deadline also starts its clock
		}
		if lead, err = b.app.Commands.Step(ctx, box, lead.ID, step, "", matter.Input{Fields: map[string]any{fieldDue: t.due}}); err != nil {
			return err
		}
	}
	if held || !records.Graver(t.urgency(), lead.Text("urgency")) {
		return nil
	}
	return b.app.Intake.Escalate(ctx, box, lead, intake.Escalation{Urgency: t.urgency(), Note: "来源系统改为" + t.text["urgency"]})
}

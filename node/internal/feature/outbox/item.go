package outbox

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// item is a matter in the columns of a system.
type item struct {
	matter envelope.RecordID
	cells  []integration.Text
	digest string
	cause  envelope.OpID     // the operation that made the item due
	twins  integration.Twins // of an answer
	// For a system that gets each matter once and with its number: a hash of that number,
	// and the time at which the matter was last renumbered, if it was.
	number     string
	renumbered int64
	// follows is set if the system has the matter without a wording, and now gets it with one.
	follows bool
}

func sendsOnce(s *integration.System) bool {
	return s.Sends == integration.SendsReported || s.Sends == integration.SendsClosed
}

// renumberedSince reports whether the system has the matter under a number that it has lost since.
func (it *item) renumberedSince(sent row) bool {
	switch {
	case it.renumbered == 0 || sent.GivenUp:
		return false
	case sent.Number == "": // An earlier release did not record the number.
		return it.renumbered > sent.At
	}
	return sent.Number != it.number
}

// id is the same whenever the same is sent, so that the other side knows a repetition.
func (it *item) id(s *integration.System) string {
	id := it.matter.String()
	if it.renumbered > 0 {
		id += "_" + it.number
	}
	switch {
	case it.follows:
		return id + "_worded"
	case sendsOnce(s):
		return id
	}
	return id + "_" + it.digest
}

func (it *item) row(s *integration.System) map[string]string {
	out := map[string]string{}
	for i, c := range s.Out() {
		out[c.Heading] = it.cells[i].String()
	}
	return out
}

// itemOf is nil for a matter that is not for the system, or not now.
func (b *Outbox) itemOf(s *integration.System, id envelope.RecordID) (*item, error) {
	r, err := b.integrations.Find(id)
	if err != nil || r == nil || r.Erased || r.Refused {
		return nil, err
	}
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known {
		return nil, nil
	}
	say := b.matterFor
	if s.Sends == integration.SendsAnswers {
		say = b.answerFor
	}
	values, err := say(s, def, r)
	if err != nil || values == nil {
		return nil, err
	}
	it := &item{matter: id}
	if answers(s) {
		if it.twins, err = b.integrations.TwinsOf(r); err != nil || it.twins.Answering != nil {
			return nil, err
		}
	}
	for _, c := range s.Out() {
		it.cells = append(it.cells, c.Cell(values))
	}
	ended, _ := roundOf(def, r)
	sum := sha256.Sum256(fmt.Appendf(nil, "%q%d", it.cells, ended.At))
	if s.Sends == integration.SendsAnswers { // verifying and filing change the state, not the answer
		sum = sha256.Sum256(fmt.Appendf(nil, "%q%d%s", values["result"], ended.At, values[keyInterim]))
	}
	it.digest = hex.EncodeToString(sum[:8])
	if s.Sends == integration.SendsReported && slices.ContainsFunc(s.Out(), takesWording) {
		sent, _, err := b.outcome(s, settled, id)
		if err != nil {
			return nil, err
		}
		if values[keyWording].IsEmpty() {
			it.digest = unwordedPrefix + it.digest
		} else {
			it.follows = isUnworded(sent.Digest)
		}
	}
	if sendsOnce(s) && slices.ContainsFunc(s.Out(), func(c integration.Column) bool { return c.Key == "number" }) {
		sum := sha256.Sum256([]byte(r.Number))
		it.number = hex.EncodeToString(sum[:2])
		for _, e := range r.Steps {
			if e.Effect == domain.Renumber {
				it.renumbered = e.At
			}
		}
	}
	it.cause, err = b.causeOf(s, r)
	return it, err
}

// roundOf returns the step that tells an answer from the one that was sent before the matter was reopened.
// Stored digests contain its time, so choosing another step would send old items again. It must never change.
func roundOf(def *domain.Definition, r *domain.Record) (last domain.Entry, found bool) {
	for _, e := range slices.Backward(r.Steps) {
		if e.To == "" || e.To == e.From {
			continue
		}
		phase := status.PhaseOf(def, e.To)
		if !phase.Final() && phase != domain.PhaseChecking && status.OutcomeOf(def, e.To) != domain.Positive {
			break
		}
		last, found = e, true
	}
	return last, found
}

// causeOf returns the operation that a system is told about. Steps that the box takes by itself on an
// older matter, such as cards, do not make it new work.
func (b *Outbox) causeOf(s *integration.System, r *domain.Record) (cause envelope.OpID, err error) {
	if answers(s) {
		texts, err := b.answerTexts(r)
		if len(texts) == 0 {
			return cause, err
		}
		return slices.MaxFunc(texts, func(a, b *outward.Text) int { return cmp.Compare(a.Entry.At, b.Entry.At) }).Entry.Op, nil
	}
	if len(r.Steps) > 0 {
		cause = r.Steps[0].Op
	}
	switch s.Sends {
	case integration.SendsReported:
	case integration.SendsChanges:
		for _, e := range r.Steps {
			if !e.Actor.User.IsZero() {
				cause = e.Op
			}
		}
	default:
		def, _ := b.app.Node.Policy().Definition(r.Definition)
		if ended, done := roundOf(def, r); done {
			cause = ended.Op
		}
	}
	return cause, nil
}

// unwordedPrefix marks the digest of a row that was sent before the desk had worded its matter.
const unwordedPrefix = "e-"

func isUnworded(digest string) bool { return strings.HasPrefix(digest, unwordedPrefix) }

// keyWording is no column. Its value is empty until the desk has worded a matter.
const keyWording = "wording"

func takesWording(c integration.Column) bool { return c.Key == "title" || c.Key == "content" }

func (b *Outbox) matterFor(s *integration.System, def *domain.Definition, r *domain.Record) (map[string]integration.Text, error) {
	if r.Custodian != s.Tenant || !slices.Contains(s.Kinds, def.ID) || r.Import != "" && !status.IsOpen(def, r) ||
		released.Withheld(def, r) {
		return nil, nil
	}
	if counts, err := b.app.Records.InEffect(r); err != nil || !counts {
		return nil, err
	}
	if s.Sends == integration.SendsClosed && (records.Dated(r, status.ClosedAt(def, r)) < s.Since || status.IsOpen(def, r) || r.Merged()) ||
		s.Sends == integration.SendsReported && records.Dated(r, r.CreatedAt) < s.Since {
		return nil, nil
	}
	values, err := b.integrations.Values(def, r)
	if err != nil || s.Sends == integration.SendsChanges {
		return values, err
	}
	said, err := b.reader().Outgoing[released.System](def, r)
	if err != nil {
		return nil, err
	}
	if values["title"], values["content"], values["result"] = said.Title, said.Story, said.Answer; said.Worded {
		values[keyWording] = said.Story
	}
	outer, err := b.app.Records.Carry(r, b.integrations.OtherSystems).Values(integration.FieldNumber)
	values["outer_number"] = released.Confirmed[released.System](records.Text(outer[integration.FieldNumber]))
	return values, err
}

// ticketNumber returns the number under which a system brought a matter. found is false if it is not that system's ticket.
func (b *Outbox) ticketNumber(s *integration.System, r *domain.Record) (number string, found bool, err error) {
	if len(r.Steps) == 0 || r.Steps[0].Step != integration.StepTakeIn {
		return "", false, nil
	}
	number, err = b.outerNumber(r)
	first, relation := records.Origin(r)
	if relation != records.RelationSameNumber {
		first = r.ID
	}
	return number, err == nil && s.TicketID(number) == first, err
}

// answerFor is there when a ticket of the system has an interim answer, or its work is over and the office has written the final one.
func (b *Outbox) answerFor(s *integration.System, def *domain.Definition, r *domain.Record) (map[string]integration.Text, error) {
	number, found, err := b.ticketNumber(s, r)
	if !found {
		return nil, err
	}
	lead, err := b.integrations.Leading(r)
	if err != nil {
		return nil, err
	}
	leadDef, _ := b.app.Node.Policy().Definition(lead.Definition)
	if result, _ := status.ResultOf(leadDef, lead); result.Step.Step == integration.StepEnded {
		return nil, nil // the source ended it, and waits for no answer
	}
	withheld := released.Withheld(def, r) || released.Withheld(leadDef, lead)
	texts, err := b.answerTexts(r)
	if err != nil {
		return nil, err
	}
	answer, ready, err := b.wordsOf(texts, withheld)
	if !ready {
		return nil, err
	}
	values, err := b.integrations.Values(leadDef, lead)
	if err != nil {
		return nil, err
	}
	if withheld {
		values = map[string]integration.Text{"number": values["number"], "state": values["state"], "done_at": values["done_at"],
			"unit": values["township"]}
	} else {
		own, err := b.integrations.AsEntered(def, r, domain.FieldTitle, "content")
		if err != nil {
			return nil, err
		}
		maps.Copy(values, own)
	}
	values["outer_number"], values["result"] = released.Confirmed[released.System](number), answer
	if status.PhaseOf(leadDef, lead.State) == domain.PhaseChecking { // The office's own check is none of the source's business.
		values["state"] = released.Constant[released.System]("已办结")
	}
	if !withheld {
		if values["unit"], err = b.unitsOf(values["unit"], records.Parts(r)); err != nil {
			return nil, err
		}
	}
	if interim := records.Interim(lead); interim != nil {
		values["state"], values["unit"] = released.Constant[released.System]("办理中"), cmp.Or(values["unit"], values["township"])
		values[keyInterim] = released.Format("/%s", released.Number[released.System](interim.At))
		delete(values, "done_at")
	}
	return values, nil
}

// unitsOf adds the units that handled the parts of a split ticket to that of the ticket itself.
func (b *Outbox) unitsOf(own integration.Text, parts []envelope.RecordID) (integration.Text, error) {
	units := []integration.Text{own}
	for _, id := range parts {
		part, def, err := b.reader().Find(id)
		if err != nil {
			return own, err
		}
		if part == nil || part.Erased || part.Merged() || released.Withheld(def, part) {
			continue
		}
		values, err := b.integrations.Values(def, part)
		if err != nil {
			return own, err
		}
		if !slices.Contains(units, values["unit"]) {
			units = append(units, values["unit"])
		}
	}
	return released.Join("、", slices.DeleteFunc(units, integration.Text.IsEmpty)...), nil
}

// outerNumber is the one that a ticket came with, whatever people made of it since.
func (b *Outbox) outerNumber(r *domain.Record) (string, error) {
	viewer := b.app.Views.For(b.app.Commands.OwnCaller())
	for _, e := range r.Steps {
		if at := slices.IndexFunc(e.WasSealed, func(f envelope.SealedField) bool { return f.Path == integration.FieldNumber }); at >= 0 {
			return viewer.OpenOrErased(r, e.WasSealed[at])
		}
	}
	values, err := b.app.Records.Inspect(r).Values(integration.FieldNumber)
	return records.Text(values[integration.FieldNumber]), err
}

// tableOf has a row for each item.
func tableOf(s *integration.System, items []*item) (header []string, rows sheet.Output) {
	for _, c := range s.Out() {
		header = append(header, c.Heading)
	}
	return header, func(yield func([]sheet.Cell, error) bool) {
		for _, it := range items {
			cells := make([]sheet.Cell, len(it.cells))
			for i, text := range it.cells {
				cells[i].Text = text.String()
			}
			if !yield(cells, nil) {
				return
			}
		}
	}
}

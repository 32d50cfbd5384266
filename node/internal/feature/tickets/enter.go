package tickets

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/door"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/wire"
)

// piece is how much of a text a field takes with room for what is set aside; the rest
// follows in notes.
const piece = 1500

func (b *Tickets) enter(ctx context.Context, s *door.System, t *ticket) (TicketOutcome, error) {
	out := TicketOutcome{Row: t.row, Outer: t.text["number"], Outcome: "refused", Why: t.wrong}
	if t.wrong != nil {
		return out, nil
	}
	b.entering.Lock()
	defer b.entering.Unlock()
	r, outcome, err := b.enterOnce(ctx, s, t)
	var wrong *errs.InputError
	var refusal *errs.Refusal
	switch {
	case errors.As(err, &wrong):
		out.Why = &wrong.Fields[0].Message
	case errors.As(err, &refusal), errors.Is(err, errs.ErrForbidden), errors.Is(err, errs.ErrNotFound):
		out.Why = new(health.Say("这件工单现在不能补充，请电话联系承办单位", "Nothing can be added to this ticket now. Telephone the office."))
	case err != nil:
		return out, err
	default:
		out.Outcome, out.ID, out.Number = outcome, r.ID.String(), r.Number
	}
	return out, nil
}

// enterOnce does what is still to be done for a ticket, also where a crash cut that short.
func (b *Tickets) enterOnce(ctx context.Context, s *door.System, t *ticket) (r *domain.Record, outcome string, err error) {
	id := s.TicketID(t.text["number"])
	if r, err = b.Find(id); err != nil {
		return nil, "", err
	}
	if outcome = "same"; r != nil && r.Erased {
		return r, outcome, nil
	}
	village, tenant := b.whereOf(s, t)
	if r == nil {
		kind, fields := t.fields(s, village)
		since := map[string]any{domain.InStart: min(cmp.Or(t.at, b.Now().UnixMilli()), b.Now().UnixMilli())}
		if r, err = b.TakeIn(ctx, b.BoxCallerFor(s.Tenant), id, kind, door.StepTakeIn, fields, since); err != nil {
			return nil, "", err
		}
		outcome = "new"
	}
	added, err := b.add(ctx, s, r, t, outcome == "new")
	if added && outcome == "same" {
		outcome = "added"
	}
	if err == nil && tenant != s.Tenant && len(r.Steps) == 1 {
		to := matter.Input{Inputs: map[string]any{"to": tenant, "reason": "down"}}
		if _, err = b.Step(ctx, b.BoxCallerFor(s.Tenant), id, "pass_on", "", to); errors.As(err, new(*errs.InputError)) {
			err = nil // nobody there could read it: it stays with the desk
		}
	}
	return r, outcome, err
}

// whereOf finds the village, and the tenant whose matter it is.
func (b *Tickets) whereOf(s *door.System, t *ticket) (village, tenant string) {
	p := b.Policy.Load()
	if b.placed != p {
		b.places, b.placed = p.Places(), p
	}
	for _, name := range []string{t.text["township"] + t.text["village"], t.text["village"], t.text["township"]} {
		found := b.places.Find(name)
		if len(found) > 1 {
			found = slices.DeleteFunc(slices.Clone(found), func(code string) bool { return p.TenantOf(code) != s.Tenant })
		}
		if name == "" || len(found) != 1 {
			continue
		}
		if o := p.ByCode[found[0]]; o != nil && o.Level == domain.LevelVillage {
			village = o.Code
		}
		if tenant = p.TenantOf(found[0]); slices.Contains(p.MemberTenants(), tenant) {
			return village, tenant
		}
		break
	}
	return village, s.Tenant
}

// urgency is "" where the ticket does not say it, or says that it is usual.
func (t *ticket) urgency() string {
	switch word := strings.ToLower(t.text["urgency"]); {
	case strings.Contains(word, "特急") || word == "emergency":
		return records.UrgencyEmergency
	case strings.Contains(word, "急") && !strings.ContainsAny(word, "非不") || word == "urgent":
		return "urgent"
	}
	return ""
}

// terms are what the source may change its mind about, as a line of the text.
func (t *ticket) terms() string {
	var said []string
	if t.due != 0 {
		said = append(said, "办理期限："+time.UnixMilli(t.due).In(records.Local).Format("2006-01-02 15:04"))
	}
	if t.urgency() != "" {
		said = append(said, "紧急程度："+door.Plain(t.text["urgency"], 20))
	}
	return strings.Join(said, "；")
}

// pieces are its words as they fit into fields.
func pieces(text string) (out []string) {
	for some := range slices.Chunk([]rune(text), piece) {
		if s := strings.TrimSpace(string(some)); s != "" {
			out = append(out, s)
		}
	}
	return out
}

func (t *ticket) fields(s *door.System, village string) (kind string, f map[string]any) {
	f = map[string]any{"title": door.Plain(cmp.Or(t.text["title"], wire.TitleOf(t.text["content"])), 60), "village": village,
		"urgency": cmp.Or(t.urgency(), "normal"), door.FieldNumber: t.text["number"],
		"content": strings.TrimSpace(pieces(t.text["content"])[0] + "\n" + t.terms())}
	if t.due != 0 {
		f["external_due"] = t.due
	}
	name := cmp.Or(t.text["name"], "匿名")
	if s.Source == door.SourcePetition {
		f["channel"], f["class"] = "national", classOf(t.text["type"])
		f["petitioners/0/name"], f["petitioners/0/phone"], f["petitioners/0/idcard"] = name, t.text["phone"], t.text["idcard"]
		return records.KindPetition, f
	}
	f["source"], f["type"], f["line"], f["scale"] = s.Source, typeOf(s.Source, t.text["type"]), "appeal", "01"
	f["place"], f["reporter_name"], f["reporter_phone"] = t.text["place"], t.text["name"], t.text["phone"]
	if t.text["idcard"] != "" {
		f["people/0/name"], f["people/0/idcard"] = name, t.text["idcard"]
	}
	return records.KindEvent, f
}

func classOf(word string) string {
	switch {
	case strings.Contains(word, "检举"), strings.Contains(word, "控告"), strings.Contains(word, "揭发"), strings.Contains(word, "举报"):
		return "accusation"
	case strings.Contains(word, "建议"):
		return "suggestion"
	}
	return "claim"
}

func typeOf(source, word string) string {
	switch {
	case strings.Contains(word, "纠纷"):
		return "02"
	case strings.Contains(word, "建议"):
		return "05"
	case source == "police":
		return "03"
	}
	return "01"
}

// rest is what the first note has beside the words: all that no field took.
func (t *ticket) rest(s *door.System, village string) string {
	lines := slices.Clone(t.more)
	unplaced := map[string]bool{"type": true, "township": village == "", "village": village == "", "place": s.Source == door.SourcePetition}
	for _, key := range door.KeysIn {
		if unplaced[key] && t.text[key] != "" {
			lines = append(lines, strings.Fields(headings[key])[0]+"："+t.text[key])
		}
	}
	return strings.Join(lines, "\n")
}

// add writes to a matter what it has never had, so that yesterday's file neither says a
// thing twice nor brings an old deadline back. Other columns count the first time alone:
// exports number and date their rows anew.
func (b *Tickets) add(ctx context.Context, s *door.System, r *domain.Record, t *ticket, fresh bool) (added bool, err error) {
	had, err := b.allSaid(r)
	if err != nil {
		return false, err
	}
	box, notes := b.BoxCallerFor(s.Tenant), pieces(t.text["content"])
	if fresh {
		had, notes = "", append(notes[1:], pieces(t.rest(s, r.Text(domain.FieldVillage)))...)
	} else if terms := t.terms(); !strings.Contains(had, terms) {
		notes = append(notes, terms)
		if err := b.changeTerms(ctx, s, r, t); err != nil {
			return false, err
		}
	}
	for _, note := range notes {
		if strings.Contains(had, note) {
			continue
		}
		if r, err = b.Step(ctx, box, r.ID, door.StepSignal, "", matter.Input{Note: note}); err != nil {
			return added, err
		}
		added = true
	}
	if added && !fresh {
		err = b.ring(ctx, r)
	}
	return added, err
}

// changeTerms: of a matter that has ended or gone elsewhere people read it in the note.
func (b *Tickets) changeTerms(ctx context.Context, s *door.System, r *domain.Record, t *ticket) error {
	fields := map[string]any{}
	if t.due != 0 {
		fields["external_due"] = t.due
	}
	if records.Graver(t.urgency(), r.Text("urgency")) {
		fields["urgency"] = t.urgency()
	}
	if len(fields) == 0 || r.Custodian != s.Tenant || b.Done(r) {
		return nil
	}
	_, err := b.Step(ctx, b.BoxCallerFor(s.Tenant), r.ID, door.StepChanged, "", matter.Input{Fields: fields})
	return err
}

// allSaid are the words that the source gave, also those that people have corrected since.
func (b *Tickets) allSaid(r *domain.Record) (string, error) {
	values, err := b.PlainValues(r, "content")
	all := []string{records.Text(values["content"])}
	viewer := b.Viewer(b.BoxCaller())
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		for _, f := range slices.Concat(e.WasSealed, e.Sealed) {
			if f.Path == "content" || f.Path == domain.InNote && e.Step == door.StepSignal {
				words, failed := viewer.OpenOrErased(r, f)
				all, err = append(all, words), errors.Join(err, failed)
			}
		}
	}
	return strings.Join(all, "\n"), err
}

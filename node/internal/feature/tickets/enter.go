package tickets

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// piece is how much of a text a field takes with room for what is set aside; the rest
// follows in notes.
const piece = 1500

func (b *Tickets) enter(ctx context.Context, s *integration.System, t *ticket) (TicketOutcome, error) {
	out := TicketOutcome{Row: t.row, Sheet: t.sheet, Outer: t.text["number"], Outcome: "refused"}
	if t.wrong != nil {
		out.Why = &t.wrong.Message
		return out, b.ringRefused(ctx, s, t)
	}
	entering := &b.entering[laneOf(s, t)]
	entering.Lock()
	defer entering.Unlock()
	r, outcome, err := b.enterOnce(ctx, s, t)
	var wrong *errs.InputError
	switch {
	case errors.As(err, &wrong):
		out.Why = &wrong.Fields[0].Message
	case errors.As(err, new(*errs.Refusal)), errors.Is(err, errs.ErrForbidden), errors.Is(err, errs.ErrNotFound):
		out.Why = new(health.Say("这件工单现在不能补充，请电话联系承办单位", "Nothing can be added to this ticket now. Telephone the office."))
	case err != nil:
		return out, err
	default:
		out.Outcome, out.ID, out.Number, out.stateKept = outcome, r.ID.String(), r.Number, t.stateKept
		if !r.Erased { // An erased matter takes no words, so a cry under its number is as good as refused.
			if len(t.warnings) > 0 {
				out.Why = new(text("已收下，但"+t.warnings[0].Message.ZH, "Taken. "+t.warnings[0].Message.EN))
			}
			return out, b.ringUnknownUrgency(ctx, s, t, r, outcome)
		}
	}
	return out, b.ringRefused(ctx, s, t)
}

// enterOnce does what is still to be done for a ticket, also where a crash cut that short.
func (b *Tickets) enterOnce(ctx context.Context, s *integration.System, t *ticket) (r *domain.Record, outcome string, err error) {
	id, open, err := b.matterOf(s, t)
	if err == nil {
		r, err = b.integrations.Find(id)
	}
	if outcome = "same"; err != nil || r != nil && r.Erased {
		return r, outcome, err
	}
	if r == nil {
		outcome = "new"
		r, err = b.create(ctx, s, t, id, open)
	} else if added, failed := b.add(ctx, s, r, t); failed != nil || added {
		outcome, err = "added", failed
	}
	if err == nil && t.tenant != s.Tenant && len(r.Steps) == 1 && t.state != meansFinished {
		to := matter.Input{Inputs: map[string]any{"to": t.tenant, "reason": "down"}}
		if _, err = b.app.Commands.Step(ctx, b.app.Commands.SystemCaller(s.Tenant), id, "pass_on", "", to); errors.As(err,
			new(*errs.InputError)) {
			err = nil // nobody there could read it: it stays with the desk
		}
	}
	return r, outcome, err
}

// create makes a ticket's matter. One that its source has finished is filed in the same write, so that it rings nowhere.
// Where the rules have no step for that, it waits for the desk without the source's clocks.
func (b *Tickets) create(ctx context.Context, s *integration.System, t *ticket, id envelope.RecordID, open map[string]any,
) (*domain.Record, error) {
	p, now := b.app.Node.Policy(), b.integrations.Now().UnixMilli()
	t.begin(now, p.Calendar)
	open[domain.InStart] = min(cmp.Or(t.at, now), now)
	report := intake.Report{ID: id, Step: integration.StepTakeIn, Open: open, Confidential: t.confidential(), History: b.isHistory(t),
		Words: t.text[keyContent], Notes: append(pieces(t.text["content"])[1:], pieces(t.rest(s))...), Private: pieces(t.remarks(true))}
	report.Kind, report.Fields = t.fields(s)
	if def, _, known := p.Kind(report.Kind); known && t.state == meansFinished {
		if report.Fields[records.FieldUrgency] == records.UrgencyEmergency {
			report.Fields[records.FieldUrgency] = meansUrgent // its text keeps the source's word
		}
		if _, has := def.Step(integration.StepEnded); has {
			report.Then = integration.StepEnded
		} else {
			t.stateKept, open[domain.InStart] = true, now
			delete(report.Fields, fieldDue)
			if t.at != 0 {
				report.Notes = append(report.Notes, titleOf(keyAt).ZH+"："+minute(t.at))
			}
		}
	}
	return b.app.Intake.TakeIn(ctx, b.app.Commands.SystemCaller(s.Tenant), report)
}

const fieldDue = "external_due"

// whereOf finds the village, and the tenant whose matter it is. named is the village that somebody gave its word.
// Without either, the address, title or content names the village. That never sends a ticket to another township.
func (b *Tickets) whereOf(s *integration.System, t *ticket, named string) (village, tenant string) {
	b.placing.Lock()
	defer b.placing.Unlock()
	p := b.app.Node.Policy()
	if b.placed != p {
		b.places, b.villages, b.placed = p.Places(), map[string]policy.VillageNames{}, p
	}
	tenant = s.Tenant
	for _, name := range []string{named, t.text["township"] + t.text["village"], t.text["village"], t.text["township"]} {
		if name == "" || name == meansNothing {
			continue
		}
		found := b.places.Find(name)
		if len(found) > 1 {
			found = slices.DeleteFunc(slices.Clone(found), func(code string) bool { return p.TenantOf(code) != s.Tenant })
		}
		if len(found) != 1 {
			continue
		}
		if o := p.ByCode[found[0]]; o != nil && o.Level == domain.LevelVillage {
			village = o.Code
		}
		if slices.Contains(p.MemberTenants(), p.TenantOf(found[0])) {
			tenant = p.TenantOf(found[0])
		}
		break
	}
	if village != "" || named == meansNothing {
		return village, tenant
	}
	if b.villages[tenant] == nil {
		b.villages[tenant] = p.VillageNames(tenant)
	}
	t.villageGuessed = true
	return b.villages[tenant].In(t.text[keyVillage], t.text["place"], t.text["title"], t.text[keyContent]), tenant
}

// terms are what the source may change its mind about, as a line of the text.
func (t *ticket) terms() string {
	var said []string
	if t.due != 0 {
		said = append(said, t.dueLine())
	}
	if t.text[keyUrgency] != "" && t.level != meansNormal {
		said = append(said, "紧急程度："+integration.Plain(t.text["urgency"], 20))
	}
	return strings.Join(said, "；")
}

func (t *ticket) dueLine() string { return "办理期限：" + minute(t.due) }

// pieces are its words as they fit into fields.
func pieces(text string) (out []string) {
	for some := range slices.Chunk([]rune(text), piece) {
		if s := strings.TrimSpace(string(some)); s != "" {
			out = append(out, s)
		}
	}
	return out
}

func (t *ticket) fields(s *integration.System) (kind string, f map[string]any) {
	title := wire.WithoutGreeting(t.text["title"])
	if title == "" {
		title = wire.TitleOf(t.text["content"])
	}
	f = map[string]any{"title": integration.Plain(title, 60), "village": t.village,
		"urgency": cmp.Or(t.urgency(), "normal"), integration.FieldNumber: t.text["number"],
		"content": strings.TrimSpace(pieces(t.text["content"])[0] + "\n" + t.terms())}
	if t.due != 0 {
		f[fieldDue] = t.due
	}
	name := cmp.Or(t.text["name"], "匿名")
	if s.Source == integration.SourcePetition {
		f["channel"], f["class"] = "national", classOf(t.text["type"])
		f["petitioners/0/name"], f["petitioners/0/phone"], f["petitioners/0/idcard"] = name, t.text["phone"], t.text["idcard"]
		f["respondent"] = t.text["respondent"]
		if n := t.people(); n > 0 {
			f[records.FieldPeople] = n
		}
		return records.KindPetition, f
	}
	f["source"], f["type"], f["line"], f["scale"] = s.Source, typeOf(s.Source, t.text["type"]), "appeal", "01"
	f["place"], f["reporter_name"], f["reporter_phone"] = t.text["place"], t.text["name"], t.text["phone"]
	if t.text["idcard"] != "" {
		f["people/0/name"], f["people/0/idcard"] = name, t.text["idcard"]
	}
	return records.KindEvent, f
}

// people returns the number of petitioners, written as 30 or 30人. It is 0 if the cell holds anything else.
func (t *ticket) people() int64 {
	n, err := strconv.ParseInt(strings.TrimSpace(strings.TrimSuffix(norm.NFKC.String(t.text["people"]), "人")), 10, 64)
	if err != nil || n < 1 || n > mostPetitioners {
		return 0
	}
	return n
}

// mostPetitioners is the limit of the field people_count.
const mostPetitioners = 99_999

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
func (t *ticket) rest(s *integration.System) string {
	lines := append([]string{t.remarks(false)}, t.stateLines()...)
	unplaced := map[string]bool{"type": true, "township": t.village == "", "village": t.village == "" || t.villageGuessed,
		"place": s.Source == integration.SourcePetition, "people": t.people() == 0,
		keyState: t.state == meansReturned && t.text[keyReason] != ""}
	for _, f := range fields {
		if unplaced[f.key] && t.text[f.key] != "" {
			lines = append(lines, f.title.ZH+"："+t.text[f.key])
		}
	}
	return strings.Join(lines, "\n")
}

func (t *ticket) remarks(private bool) string {
	var lines []string
	for _, r := range t.more {
		if r.private == private {
			lines = append(lines, r.line())
		}
	}
	return strings.Join(lines, "\n")
}

package figures

import (
	"crypto/sha256"
	"embed"
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// What a meeting adds to its brief: remarks, and decisions.

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

const kindBrief, fieldRemarks, stepCard = "brief", "remarks", "card"

// BriefRemarks are the director's own words on a period.
type BriefRemarks struct {
	Text string `json:"text"`
}

// remarksID is the record of a tenant's remarks on a period, so that two people write the same one.
func remarksID(tenant string, p period) envelope.RecordID {
	sum := sha256.Sum256(records.KeyOf("fengqiao/brief/1", tenant, p.String()))
	return envelope.RecordID(sum[:16])
}

func (w *briefing) remarks(p period) (string, error) {
	text, err := remarksIn(w.app, w.view, remarksID(w.of, p))
	if err != nil || text == "" {
		return "", err
	}
	return view.WithoutPeople(w.view, text, w.named...)
}

// remarksIn returns "" if nothing was written, or if the viewer may not read it.
func remarksIn(a *app.App, v *view.Viewer, id envelope.RecordID) (string, error) {
	f, err := v.Read(id)
	if errors.Is(err, errs.ErrNotFound) || err == nil && (f.Sight < domain.SightText || v.Caller.Away) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	values, err := a.Records.Entry(f.Record).Values(fieldRemarks)
	return records.Text(values[fieldRemarks]), err
}

// remarksOf reads whose remarks on which period a request means.
func (b *Figures) remarksOf(c *route.Call) (tenant string, p period, err error) {
	p, ok := parsePeriod(c.Query("period"))
	if now, _ := b.app.Node.Now(); !ok || p.From.Start() > now {
		return "", p, errs.ErrNotFound
	}
	return b.app.Node.Policy().TenantOfCaller(c.Caller), p, nil
}

func (b *Figures) remarksVersion(c *route.Call) (string, error) {
	tenant, p, err := b.remarksOf(c)
	if err != nil {
		return "", err
	}
	return b.app.Records.VersionOf(remarksID(tenant, p))
}

func (b *Figures) readRemarks(c *route.Call, _ route.None) (out BriefRemarks, err error) {
	tenant, p, err := b.remarksOf(c)
	if err == nil {
		out.Text, err = remarksIn(b.app, b.app.Views.For(c.Caller), remarksID(tenant, p))
	}
	return out, err
}

func (b *Figures) writeRemarks(c *route.Call, in BriefRemarks) (BriefRemarks, error) {
	in.Text = strings.TrimSpace(in.Text)
	if stored, err := b.readRemarks(c, route.None{}); err != nil || stored == in {
		return stored, err
	}
	tenant, p, err := b.remarksOf(c)
	if err != nil {
		return in, err
	}
	id := remarksID(tenant, p)
	if _, err = b.app.Records.Record(id); errors.Is(err, errs.ErrNotFound) {
		days := matter.Input{Fields: map[string]any{"from": p.From.String(), "to": p.To.String()}}
		_, err = b.app.Commands.CreateWith(c.Context, b.app.Commands.SystemCaller(tenant), id, kindBrief, "", days, nil)
	}
	if err == nil {
		_, err = b.app.Commands.Step(c.Context, c.Caller, id, "write", "", matter.Input{Fields: map[string]any{fieldRemarks: in.Text}})
	}
	return in, err
}

// BriefDecision is work that a meeting has decided on, and that belongs to no matter yet.
type BriefDecision struct {
	Text  string `json:"text" required:"true"`
	Unit  string `json:"unit"`                  // is empty if the centre does it
	Limit string `json:"limit" required:"true"` // for the answer, such as 5wd
}

// BriefDecided names the event that was made of a decision.
type BriefDecided struct {
	ID         string `json:"id"`
	Dispatched bool   `json:"dispatched"` // A leader's decision goes to the desk, which dispatches it.
}

// decide makes an event of a decision, dispatches it and issues the card that demands an answer, all or none.
func (b *Figures) decide(c *route.Call, in BriefDecision) (out BriefDecided, err error) {
	const longestTitle, typeOther = 60, "99"
	text := strings.TrimSpace(in.Text)
	if text == "" {
		return out, errs.Wrong("text", "required", "请写明议定的事", "Say what was decided.")
	}
	title, _, _ := strings.Cut(text, "\n")
	if runes := []rune(title); len(runes) > longestTitle {
		title = string(runes[:longestTitle-1]) + "…"
	}
	p := b.app.Node.Policy()
	fields := map[string]any{"title": title, "type": typeOther, "source": "superior"}
	if p.LevelOf(in.Unit) == domain.LevelVillage {
		fields[domain.FieldVillage] = in.Unit
	}
	first, steps := "register", []matter.PlannedStep{}
	switch atDesk := policy.HasRole(c.Caller.Grants, domain.RoleDutyOfficer) || policy.HasRole(c.Caller.Grants, domain.RoleCountyOfficer); {
	case in.Unit != "" && p.LevelOf(in.Unit) == "":
		return out, errs.Wrong("unit", "unknown_organisation", "没有这个单位", "There is no such unit.")
	case !atDesk:
		if first = "report"; in.Unit != "" {
			text += "（拟交" + p.Name(in.Unit) + "）"
		}
	case in.Unit != "":
		steps = append(steps, matter.PlannedStep{Step: records.StepNote, Input: matter.Input{Note: text}},
			matter.PlannedStep{Step: "dispatch", Input: matter.Input{Inputs: map[string]any{"to": in.Unit}}})
		out.Dispatched = true
	}
	fields["content"] = "会议议定：" + text
	steps = append(steps, matter.PlannedStep{Step: stepCard,
		Input: matter.Input{Note: text, Inputs: map[string]any{"colour": "normal", "limit": in.Limit}}})
	event, err := b.app.Commands.DraftCreate(c.Caller.One(), matter.NewRecordID(), records.KindEvent, first, matter.Input{Fields: fields})
	if err != nil {
		return out, err
	}
	drafts := []*matter.Draft{event}
	for _, next := range steps {
		d, err := b.app.Commands.DraftAfter(c.Caller, event, next.Step, next.Input)
		if err != nil {
			return out, err
		}
		if next.Step == records.StepNote { // The desk wrote the decision for the unit, so it is the wording.
			d.Open = marks.Wording.Values()
		}
		drafts = append(drafts, d)
	}
	written, err := b.app.Commands.Submit(c.Context, drafts...)
	if err != nil {
		return out, err
	}
	out.ID = written[0].ID.String()
	return out, nil
}

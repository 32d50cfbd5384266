package citizens

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Relations between a matter and the notice by which the public hears of it.
const (
	relationPublic    = records.RelationPublic
	relationPublished = "published"
)

// Announcement is what the public shall read of a matter.
type Announcement struct {
	Title string `json:"title" required:"true" minLength:"1" maxLength:"80"`
	Text  string `json:"text" required:"true" minLength:"1" maxLength:"8000"`
}

// announce drafts a notice about a matter, in words of its own: nothing of the file is
// taken into it. A notice about a running response is a warning, and ends with it.
func (b *Citizens) announce(c *route.Call, id envelope.RecordID, in Announcement) (out api.Drafted, err error) {
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Caller.Subject, id)
	if err != nil {
		return out, err
	}
	responding := domain.IsResponse(def) && status.IsOpen(def, r) && p.Runs(c.Caller, r.Custodian) && !released.Withheld(def, r)
	if why := unfit(p, def, r, b.app.Node.Organisation()); why != nil && !publishable(def, r) && !responding {
		var wrong errs.InputError
		wrong.Add("", "not_public", why.ZH, why.EN)
		return out, &wrong
	}
	if _, numbers := domain.SplitNumbers(in.Title + "\n" + in.Text); slices.ContainsFunc(numbers, domain.ValidIDCard) {
		return out, errs.Wrong("text", "id_card", "公开的内容里有身份证号，请删去", "The text holds an ID card number. Take it out.")
	}
	fields := map[string]any{domain.FieldTitle: in.Title, fieldContent: in.Text, "class": "information", "stage": "progress"}
	if responding {
		fields["class"], fields["stage"], fields["urgency"] = "warning", "warning", "urgent"
	}
	link := map[string]any{domain.InRecord: id.String(), domain.InRelation: relationPublic}
	notice, err := b.app.Commands.CreateWith(c.Context, c.Caller, matter.NewRecordID(), kindNotice, stepAnnounce,
		matter.Input{Fields: fields}, link)
	if err != nil {
		return out, err
	}
	out.Record = notice.ID.String()
	if _, links := def.Step("link"); !links {
		return out, nil
	}
	back := matter.Input{Inputs: map[string]any{"record": out.Record, "relation": relationPublished}}
	other := c.Caller
	other.Key = "" // of the request, which made the notice
	_, err = b.app.Commands.Step(c.Context, other, id, "link", "", back)
	return out, err
}

// unfit says why the public cannot hear of a matter, nil where it may.
func unfit(p *policy.Policy, def *domain.Definition, r *domain.Record, own string) *domain.Text {
	switch {
	case def.ID != records.KindEvent || !status.IsOpen(def, r) || r.Custodian != own || p.ByCode[own] == nil:
		return &domain.Text{ZH: "只有本单位正在办理的事件可以公开", EN: "Only an event that this organisation is dealing with can be published."}
	case released.Withheld(def, r):
		return &domain.Text{ZH: "限制知悉的事项不能公开", EN: "A restricted matter cannot be published."}
	}
	return nil
}

// aboutPeople are the types of event that concern particular people: disputes, public order, special groups and emergencies.
var aboutPeople = []string{"02", "03", "04", "07"}

// worthAnnouncing reports whether an event is a trouble that others may share, such as a broken lamp.
func (b *Citizens) worthAnnouncing(def *domain.Definition, r *domain.Record) (bool, error) {
	if unfit(b.app.Node.Policy(), def, r, b.app.Node.Organisation()) != nil || status.IsOver(def, r) ||
		slices.Contains(aboutPeople, r.Text("type")) || r.Text("line") == "dispute" || r.State == domain.StateConverted {
		return false, nil
	}
	sensitive, err := b.isSensitive(r)
	return !sensitive, err
}

// sections names the part of the portal for each kind of text that can be published there.
var sections = map[string]string{"reference": wire.SectionAnswers, "typical_case": wire.SectionCases, "reply": wire.SectionReplies}

// publishable reports whether a record is a text that the office has approved for use.
func publishable(def *domain.Definition, r *domain.Record) bool {
	approved := domain.IsShared(def, r) || def.ID == "reply" && (r.State == "approved" || r.State == "closed")
	return sections[def.ID] != "" && approved && !r.Erased
}

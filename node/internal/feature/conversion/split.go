package conversion

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// actionSplit makes an event of its own of one demand in a call.
const actionSplit = records.ActionSplit

// mostParts keeps a receipt readable.
const mostParts = 9

// splitInputs are the fields of the part that the form asks for.
var splitInputs = []string{"content", "type", records.FieldUrgency, "place"}

// carriedToPart is what a part has in common with its call.
var carriedToPart = &domain.Opening{
	Values: map[string]string{records.FieldUrgency: "normal", "scale": "01"},
	Copy: map[string]string{"type": "type", "source": "source", "village": "village", "followed": "followed",
		"external_due": "external_due"},
	Carry: map[string]string{"reporter_name": "reporter_name", "reporter_phone": "reporter_phone"},
}

// maySplit is true for the desk that has an unfinished call. An accusation stays whole, since a part would name the informer to others.
func (s *service) maySplit(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	p := s.app.Node.Policy()
	_, isPart := records.PartOf(r)
	atDesk := slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return (g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleCountyOfficer) && p.TenantOf(g.Organisation) == r.Custodian
	})
	return def.ID == records.KindEvent && atDesk && !isPart && status.IsOpen(def, r) && !status.IsOver(def, r) && !r.Refused &&
		!domain.Accuses(def, r) && r.Text("source") != records.SourceSensor && len(records.Parts(r)) < mostParts &&
		s.app.Node.HoldsSeat(r.Custodian) && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam &&
		s.app.Records.Protection.AccessOf(c, r).Reporter
}

func (s *service) split(c policy.Caller, def *domain.Definition, r *domain.Record, in matter.Input) ([]*matter.Draft, error) {
	if !s.maySplit(c, def, r) {
		return nil, errs.ErrForbidden
	}
	fields, err := s.fieldsOfPart(def, r, in)
	if err != nil {
		return nil, err
	}
	author, first, then := c, "register", []matter.PlannedStep{}
	if records.FromOutside(r) { // Every release withholds the reporter of what the box enters.
		author, first, then = s.app.Commands.SystemCaller(r.Custodian), records.StepTakeIn, []matter.PlannedStep{{Step: "accept"}}
	}
	if to := in.Inputs["to"]; to != nil && to != "" {
		then = append(then, matter.PlannedStep{Step: "dispatch", Input: matter.Input{Inputs: map[string]any{"to": to}}})
	}
	part, err := s.app.Commands.DraftCreate(author, matter.NewRecordID(), def.ID, first, matter.Input{Fields: fields, From: r.ID})
	if err != nil {
		return nil, err
	}
	part.Open = map[string]any{domain.InRecord: r.ID.String(), domain.InRelation: records.RelationSplitFrom}
	note := matter.Input{Note: "另一项诉求已拆分出去，单独办理。" + in.Note}
	tie, err := s.tie(c, r, records.StepNote, note, marks.Tie(marks.Split, part.Record))
	if err != nil {
		return nil, err
	}
	// The desk has written the demand for the unit, as the form says.
	wording, err := s.app.Commands.DraftAfter(protection.AsDesk(c, r), part, records.StepNote, matter.Input{Note: wordingOfPart(in)})
	if err != nil {
		return nil, err
	}
	wording.Open = marks.Wording.Values()
	drafts := []*matter.Draft{tie, part, wording}
	for _, next := range then {
		d, err := s.app.Commands.DraftAfter(c, part, next.Step, next.Input)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, d)
	}
	return drafts, nil
}

func wordingOfPart(in matter.Input) string {
	demand := records.Text(in.Inputs["content"])
	if place := strings.TrimSpace(records.Text(in.Inputs["place"])); place != "" {
		return demand + "\n发生地点：" + place
	}
	return demand
}

// fieldsOfPart joins what the form says with what the call knows.
func (s *service) fieldsOfPart(def *domain.Definition, r *domain.Record, in matter.Input) (map[string]any, error) {
	demand := strings.TrimSpace(records.Text(in.Inputs["content"]))
	if demand == "" {
		return nil, errs.Wrong("content", "required", "请写明另一项诉求", "Say what the other demand is.")
	}
	for _, key := range slices.Concat(matter.SortedKeys(in.Fields), matter.SortedKeys(in.Inputs)) {
		if _, isField := in.Fields[key]; isField || key != "to" && !slices.Contains(splitInputs, key) {
			return nil, errs.Wrong(key, "unknown_field", "没有这个字段", "There is no such field.")
		}
	}
	if err := s.app.Records.RequireKeys(r, r.Sealed...); err != nil {
		return nil, err
	}
	fields, err := s.fieldsOf(r, def, def, carriedToPart)
	if err != nil {
		return nil, err
	}
	fields[domain.FieldTitle] = cmp.Or(wire.TitleOf(demand), "另一项诉求")
	for _, key := range splitInputs {
		if value := in.Inputs[key]; value != nil && value != "" {
			fields[key] = value
		}
	}
	return fields, nil
}

// offerSplit adds the action to the page of a call whose text this box can read.
func (s *service) offerSplit(v *view.Viewer, f lookup.Found, out *api.Record) {
	if !s.maySplit(v.Caller, f.Def, f.Record) || s.app.Records.RequireKeys(f.Record, f.Record.Sealed...) != nil {
		return
	}
	a := api.Action{Step: actionSplit, Effect: actionSplit, Title: v.Say("拆分诉求", "Split off a demand"), Initials: "cfsq", Allowed: true,
		Hint: v.Say("另立一件，带上反映人和村（社区），单独交办、单独计时。群众仍用同一张凭证查询。",
			"It becomes a matter with the same caller and village, and its own unit and deadlines. The caller keeps one receipt.")}
	a.Hint += v.Say("承办单位看得到这里写的诉求和地点，请不要写出反映人是谁。", " The unit reads what you write here, so do not say who the caller is.")
	for _, key := range splitInputs {
		if field, has := f.Def.FieldAt(key); has {
			input := *field
			if key == "content" {
				input.Title, input.Required, input.Lines = domain.Text{ZH: "另一项诉求", EN: "The other demand"}, true, 2
			}
			a.Inputs = append(a.Inputs, input)
		}
	}
	to := view.Ask("to", "org", domain.Text{ZH: "交给（可稍后再定）", EN: "Send to (or decide later)"})
	to.Required, to.Lookup = false, true
	a.Asks = []api.Ask{to}
	out.Actions = append(out.Actions, a)
}

// annotateParts links a call to its parts.
func annotateParts(v *view.Viewer, f lookup.Found, out *api.Record) {
	for _, id := range records.Parts(f.Record) {
		out.Links = append(out.Links, v.Link(id, string(marks.Split))...)
	}
}

package retention

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// mostShown bounds the page. What the reader can act on comes first, so a longer proposal is worked through in parts.
const mostShown = 2000

// appraisers has the audit administrator too, who is the second person where no other leader is.
var appraisers = route.Right{Permission: "retention", Who: append([]string{domain.RoleAuditAdmin}, route.Matters.Who...)}

func (f *service) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: appraisers, Method: route.Get, Path: "/retention", ID: "getRetentionProposal", Packed: true,
			Summary: "This year's matters whose retention is over, as far as the caller decides on them"}, f.show),
		route.New(route.Route{Right: appraisers, Method: route.Post, Path: "/retention", ID: "decideRetention", Repeat: route.Harmless,
			Summary: "Keep matters of the proposal for this year, ask for them to be erased, or agree to that"}, f.decide),
		route.New(route.Route{Right: appraisers, Method: route.Get, Path: "/retention/paper", ID: "printRetentionProposal", Answers: "text/html",
			Summary: "The appraisal list on paper, without titles and accusations"}, f.paper),
	}
}

// RetentionProposal is a year's list.
type RetentionProposal struct {
	Year  int             `json:"year"`
	Items []RetentionItem `json:"items"`
	Total int             `json:"total"` // Items has at most 2,000 of them.
}

// RetentionItem is a matter whose retention is over.
type RetentionItem struct {
	ID       string `json:"id"`
	Number   string `json:"number"`          // the id, if it was imported without a number
	Kind     string `json:"kind"`            // in words
	Title    string `json:"title,omitempty"` // for a reader who may open it
	Closed   int    `json:"closed"`          // the year from whose end the period counts
	Period   int    `json:"period"`          // in years
	State    string `json:"state" enum:"undecided,asked,agreed,kept,erased"`
	By       string `json:"by,omitempty"` // who asked, or who kept it
	AgreedBy string `json:"agreed_by,omitempty"`
	ErasedAt int64  `json:"erased_at,omitempty"` // or when it will be
	// May is what the reader can do with it, and Why says what keeps them from asking or agreeing.
	May []string `json:"may"`
	Why string   `json:"why,omitempty"`
}

const (
	doKeep  = "keep"
	doAsk   = "ask"
	doAgree = "agree"
)

// RetentionDecision is one decision on several matters. Each is taken or refused by itself.
type RetentionDecision struct {
	Do   string   `json:"do" required:"true" enum:"keep,ask,agree"`
	IDs  []string `json:"ids" required:"true" maxItems:"200"`
	Note string   `json:"note,omitempty" maxLength:"200"` // why they are kept
}

// RetentionOutcome says what came of a decision.
type RetentionOutcome struct {
	Done    int                `json:"done"`
	Refused []RetentionRefusal `json:"refused"`
}

// RetentionRefusal names a matter on which a decision was not taken.
type RetentionRefusal struct {
	ID  string `json:"id"`
	Why string `json:"why"`
}

// sees reports whether an entry is in the viewer's proposal. The auditor hears of every request to erase, and of nothing else.
func sees(v *view.Viewer, e *entry) bool {
	auditor := slices.Contains(v.Caller.Grants, domain.Grant{Role: domain.RoleAuditAdmin, Organisation: e.record.Custodian})
	return auditor && e.asked != nil || leads(v, e.def, e.record.Custodian) && found(v, e).Sight > domain.SightNone
}

// proposal returns the viewer's matters by state. It keeps no records, since a first review may have most of the box.
func (f *service) proposal(ctx context.Context, v *view.Viewer) ([]envelope.RecordID, error) {
	auditor := policy.HasRole(v.Caller.Grants, domain.RoleAuditAdmin)
	if !auditor && !slices.ContainsFunc(v.Policy.Kinds(), func(def *domain.Definition) bool {
		return policy.IsMatter(def) && leads(v, def, v.Policy.TenantOfCaller(v.Caller))
	}) {
		return nil, nil
	}
	ranks := make([][]envelope.RecordID, 1+len(states))
	err := f.each(ctx, func(e *entry) {
		rank := 1 + slices.Index(states, e.state)
		if e.state == stateAsked && e.asked.Actor.User != v.Caller.User {
			rank = 0
		}
		if sees(v, e) {
			ranks[rank] = append(ranks[rank], e.record.ID)
		}
	})
	return slices.Concat(ranks...), err
}

// read returns a matter's entry, or nil if it is not in the viewer's proposal.
func (f *service) read(v *view.Viewer, id envelope.RecordID) (*entry, error) {
	r, err := f.app.Records.Record(id)
	if err != nil {
		return nil, err
	}
	if e := entryOf(v.Policy, r, yearOf(v.Now)); e != nil && sees(v, e) {
		return e, nil
	}
	return nil, nil
}

func (f *service) show(c *route.Call, _ route.None) (RetentionProposal, error) {
	v := f.app.Views.For(c.Caller)
	all, err := f.proposal(c.Context, v)
	out := RetentionProposal{Year: yearOf(v.Now), Items: []RetentionItem{}, Total: len(all)}
	if err != nil {
		return out, err
	}
	for _, id := range all[:min(len(all), mostShown)] {
		e, err := f.read(v, id)
		if err != nil {
			return out, err
		}
		if e == nil {
			continue
		}
		item := describe(v, e)
		if err := cmp.Or(c.Context.Err(), addRights(v, e, &item)); err != nil {
			return out, err
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

// describe has what may stand on paper.
func describe(v *view.Viewer, e *entry) RetentionItem {
	closed, period := lookup.RetentionOf(e.def, e.record)
	id := e.record.ID.String()
	item := RetentionItem{ID: id, Number: cmp.Or(e.record.Number, id), Kind: e.def.Title.In(v.Lang), Closed: closed, Period: period,
		State: e.state, ErasedAt: e.erasedAt, May: []string{}}
	name := func(said *domain.Entry) string {
		if said == nil {
			return ""
		}
		if by, aside := v.Policy.Behind(said); aside {
			return v.ActorName(by)
		}
		return v.ActorName(said.Actor)
	}
	item.By, item.AgreedBy = name(cmp.Or(e.asked, e.kept)), name(e.agreed)
	return item
}

// addRights adds the title, and what the viewer can do.
func addRights(v *view.Viewer, e *entry, item *RetentionItem) error {
	if e.state == stateErased {
		return nil
	}
	f := found(v, e)
	if f.Sight > domain.SightNone {
		row, err := v.Row(f)
		if err != nil {
			return err
		}
		item.Title = cmp.Or(row.Title, row.Heading)
	}
	erases := v.Policy.Erases(v.Caller, e.def, e.record)
	if erases && e.state != stateKept {
		item.May = append(item.May, doKeep)
	}
	if erases && e.state == stateUndecided {
		if item.Why = view.KeepsFromErasing(v, f); item.Why == "" {
			item.May = append(item.May, doAsk)
		}
	}
	erasing, err := view.ErasingOf(v, f)
	if erasing != nil {
		if item.ErasedAt, item.Why = erasing.Until, erasing.Why; erasing.MayAgree {
			item.May = append(item.May, doAgree)
		}
	}
	return err
}

func (f *service) decide(c *route.Call, in RetentionDecision) (RetentionOutcome, error) {
	out := RetentionOutcome{Refused: []RetentionRefusal{}}
	if in.Note = strings.TrimSpace(in.Note); in.Do == doKeep && in.Note == "" {
		return out, errs.Wrong("note", "required", "请写明继续保存的理由", "Say why they are kept.")
	}
	decided := map[envelope.RecordID]bool{}
	defer f.settle(decided)
	c.Caller.Key = "" // One key cannot stand for several steps. A repetition finds them taken.
	v := f.app.Views.For(c.Caller)
	for _, id := range in.IDs {
		var wrong *errs.InputError
		record, notID := envelope.ParseRecordID(id)
		err := errs.ErrNotFound
		if notID == nil {
			err = f.decideOn(c.Context, v, record, in)
		}
		switch {
		case err == nil:
			decided[record] = true
			out.Done++
		case errors.As(err, &wrong):
			out.Refused = append(out.Refused, RetentionRefusal{id, wrong.Fields[0].Message.In(v.Lang)})
		case errors.Is(err, errs.ErrNotFound), errors.Is(err, errs.ErrForbidden), errors.As(err, new(*errs.Refusal)):
			out.Refused = append(out.Refused, RetentionRefusal{id, v.Say("不在您可以鉴定的事项之列", "It is not among the matters that you decide on.")})
		default:
			return out, err
		}
	}
	return out, nil
}

func (f *service) decideOn(ctx context.Context, v *view.Viewer, id envelope.RecordID, in RetentionDecision) error {
	e, err := f.read(v, id)
	if e == nil {
		return cmp.Or(err, errs.ErrNotFound)
	}
	year := yearOf(v.Now)
	keep := matter.Input{Note: fmt.Sprintf("%d 年度鉴定，继续保存：%s", year, in.Note)}
	erase := matter.Input{Note: fmt.Sprintf("%d 年度鉴定：保管期满，不再保存", year), Inputs: map[string]any{"reason": records.ReasonRetention}}
	switch {
	case in.Do == doKeep && e.state == stateKept,
		in.Do == doAsk && e.asked != nil && e.asked.Actor.User == v.Caller.User,
		in.Do == doAgree && e.state == stateAgreed:
		// It is as the caller wants it already.
	case in.Do == doKeep && e.state == stateUndecided:
		_, err = f.app.Commands.StepWith(ctx, v.Caller, id, records.StepNote, "", keep, marks.Kept.Values())
	case in.Do == doKeep && e.state != stateErased:
		_, err = f.app.Commands.Step(ctx, v.Caller, id, records.StepStopErasing, "", keep)
	case in.Do == doAsk && e.state == stateUndecided, in.Do == doAgree && e.state == stateAsked:
		_, err = f.app.Commands.Step(ctx, v.Caller, id, policy.EraseStep(e.def).ID, "", erase)
	default:
		err = errs.Wrong("ids", "changed", "情况已有变化，请看过再办", "Somebody else has decided on it meanwhile. Look at it again.")
	}
	return err
}

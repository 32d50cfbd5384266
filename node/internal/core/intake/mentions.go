package intake

import (
	"context"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Steps that the desk takes with one press.
const (
	stepLiftMention    = "lift_mention"
	stepRestoreMention = "restore_mention"
)

var mentionLifted = matter.EntryType{Name: protection.EntryMentionLifted, Title: domain.Text{ZH: "调整回避", EN: "Mentions decided"},
	Fields: []domain.Field{{Key: protection.KeyLifted, Title: domain.Text{ZH: "与此事无关的人", EN: "It is not about"},
		Type: domain.TypeCodes, Table: "accounts", Max: 500}}}

// decidesOnMentions reports whether the caller belongs to the desk and reads all of a matter.
func (in Intake) decidesOnMentions(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	a := in.matters.Protection.AccessOf(c.OffShift(), r)
	return policy.IsMatter(def) && a.Reporter && a.Words && in.matters.Protection.MayWord(c.OffShift(), def, r)
}

// liftable returns the people whom a matter mentions, without the caller.
func (in Intake) liftable(c policy.Caller, def *domain.Definition, r *domain.Record) ([]string, error) {
	accounts, err := in.matters.Protection.MentionedPeople(def, r)
	return slices.DeleteFunc(accounts, func(account string) bool { return account == c.User.String() }), err
}

// decideMentions returns the step that lifts the mentions of a matter, or the one that lets them count again.
func (in Intake) decideMentions(lift bool) func(context.Context, policy.Caller, envelope.RecordID) (*domain.Record, error) {
	return func(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
		m := in.matters
		r, def, err := m.Lookup.Visible(m.Ledger.Policy.Load(), c.Subject, id)
		if err != nil {
			return nil, err
		}
		if !in.decidesOnMentions(c, def, r) {
			return nil, errs.ErrForbidden
		}
		entry := matter.EntryValues{Type: mentionLifted}
		if lift {
			accounts, err := in.liftable(c, def, r)
			if len(accounts) == 0 || err != nil {
				return r, err
			}
			entry.Values = map[string]any{protection.KeyLifted: accounts}
		} else if len(protection.Lifts(r)) == 0 {
			return r, nil
		}
		c.Key = "" // A repeated request finds nothing left to do.
		d, err := m.DraftEntry(protection.AsDesk(c.OffShift(), r), id, entry)
		if err != nil {
			return nil, err
		}
		return m.SubmitOne(ctx, d)
	}
}

// annotateMentions tells the desk from whom words of a matter are kept, and from whom no longer.
func (in Intake) annotateMentions(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !in.decidesOnMentions(v.Caller, f.Def, f.Record) {
		return nil
	}
	accounts, err := in.liftable(v.Caller, f.Def, f.Record)
	if names := in.someNames(v, accounts); names != "" {
		out.Notes = append(out.Notes, api.RecordNote{ID: "mentions",
			Text: v.Say("此件可能提到了"+names+"，他们看不到这些原话，也看不到是谁反映的。",
				"This matter may mention "+names+". They do not read those words, or learn who said them."),
			Button: &api.NextStep{Step: stepLiftMention, Title: v.Say("与他们无关，解除回避", "It is not about them")}})
	}
	var lifted []string
	for _, e := range protection.Lifts(f.Record) {
		lifted = append(lifted, protection.LiftedBy(e)...)
	}
	slices.Sort(lifted)
	if names := in.someNames(v, slices.Compact(lifted)); names != "" {
		out.Notes = append(out.Notes, api.RecordNote{ID: "mentions_lifted",
			Text:   v.Say("已解除回避："+names+"。", "The desk said that it is not about "+names+"."),
			Button: &api.NextStep{Step: stepRestoreMention, Title: v.Say("恢复回避", "Keep it from them again")}})
	}
	return err
}

func (in Intake) someNames(v *view.Viewer, accounts []string) string {
	const most = 6
	names := in.names(accounts[:min(len(accounts), most)])
	if n := strconv.Itoa(len(accounts)); len(accounts) > most {
		names += v.Say("等 "+n+" 人", " and others, "+n+" in all")
	}
	return names
}

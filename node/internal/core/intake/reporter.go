package intake

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Steps that the desk takes with one press.
const (
	stepRelease     = "release_reporter"
	stepLiftMention = "lift_mention"
)

// reached returns the offices and people who work on a matter or were told of it.
func reached(r *domain.Record) []string {
	all := protection.Working(r)
	for _, told := range r.Copies {
		all = append(all, told.Target)
	}
	return all
}

// lacking returns those of some offices and people who lack some access to a report, each once.
func (in Intake) lacking(r *domain.Record, candidates []string, has func(protection.Access) bool) (targets []string) {
	for _, target := range candidates {
		if !slices.Contains(targets, target) && !has(in.matters.Protection.AccessAt(target, r)) {
			targets = append(targets, target)
		}
	}
	return targets
}

// hasContact reports whether a report has a name or a number that the desk could give.
func hasContact(r *domain.Record) bool {
	return protection.IsReport(r) && (records.NamesCaller(r) || r.Has("petitioners/0/name"))
}

// withoutContact returns those who work on a matter, cannot contact its reporter, and are not mentioned.
func (in Intake) withoutContact(r *domain.Record) ([]string, error) {
	targets := in.lacking(r, protection.Working(r), func(a protection.Access) bool { return a.Contact || a.Mentioned })
	if len(targets) == 0 || !hasContact(r) {
		return nil, nil
	}
	mentioned, err := in.matters.Protection.MentionedUnits(r, "")
	return slices.DeleteFunc(targets, func(target string) bool { return slices.Contains(mentioned, target) }), err
}

// release gives the reporter's name and number to those who work on the matter now.
func (in Intake) release(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	m := in.matters
	r, def, err := m.Lookup.Visible(m.Ledger.Policy.Load(), c.Subject, id)
	if err != nil {
		return nil, err
	}
	if !m.Protection.MayWord(c, def, r) {
		return nil, errs.ErrForbidden
	}
	targets, err := in.withoutContact(r)
	if len(targets) == 0 || err != nil {
		return r, err
	}
	c.Key = ""
	d, err := m.DraftContact(c, def, r, targets)
	if err != nil {
		return nil, err
	}
	return m.SubmitOne(ctx, d)
}

func (in Intake) names(targets []string) string {
	names := make([]string, len(targets))
	for i, target := range targets {
		names[i] = in.matters.Lookup.TargetName(in.matters.Ledger.Policy.Load(), target)
	}
	return strings.Join(names, "、")
}

// annotateReporter tells a unit who keeps the reporter, and offers the desk to give the contact.
func (in Intake) annotateReporter(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r, def := f.Record, f.Def
	if f.Sight < domain.SightTeam || !records.IsOpen(def, r) || !protection.IsReport(r) {
		return nil
	}
	if !in.matters.Protection.MayWord(v.Caller, def, r) {
		if a := v.Access(r); !a.Contact && (hasContact(r) || a.Mentioned) {
			text := v.Say("反映人的姓名和电话由综治中心保管，需要联系时请找值班室 ",
				"The centre keeps the reporter's name and number. Ask the desk if you need to reach them. ") + v.Policy.Phone(r.Custodian)
			if domain.Accuses(def, r.Bare()) {
				text += v.Say("。值班室没有人知悉本件的，请先用“回避和知悉人员”加上一位。", " If nobody there may know of this matter, name somebody first.")
			}
			out.Notes = append(out.Notes, api.RecordNote{ID: "reporter", Text: strings.TrimSpace(text)})
		}
		return nil
	}
	targets, err := in.withoutContact(r)
	if names := in.names(targets); names != "" {
		out.Notes = append(out.Notes, api.RecordNote{ID: "reporter",
			Text: v.Say(names+"看不到反映人的姓名和电话。反映人同意他们联系的，才可以提供。",
				names+" cannot see the reporter's name or number. Give them only if the reporter agrees to be contacted."),
			Button: &api.NextStep{Step: stepRelease, Title: v.Say("提供姓名和电话", "Give name and number")}})
	}
	return err
}

var mentionLifted = matter.EntryType{Name: protection.EntryMentionLifted, Title: domain.Text{ZH: "解除回避", EN: "Mention lifted"},
	Fields: []domain.Field{{Key: protection.KeyLifted, Title: domain.Text{ZH: "与此事无关", EN: "It is not about"},
		Type: domain.TypeCodes, Table: "accounts", Max: 500}}}

// liftable returns the mentioned people whose mention the caller may lift. That takes somebody who reads all of the matter.
func (in Intake) liftable(c policy.Caller, def *domain.Definition, r *domain.Record) ([]string, error) {
	rules := in.matters.Protection
	if a := rules.AccessOf(c.OffShift(), r); !a.Reporter || !a.Words || !rules.MayWord(c.OffShift(), def, r) {
		return nil, nil
	}
	accounts, err := rules.MentionedPeople(def, r)
	return slices.DeleteFunc(accounts, func(account string) bool { return account == c.User.String() }), err
}

func (in Intake) liftMentions(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	m := in.matters
	r, def, err := m.Lookup.Visible(m.Ledger.Policy.Load(), c.Subject, id)
	if err != nil {
		return nil, err
	}
	accounts, err := in.liftable(c, def, r)
	if len(accounts) == 0 || err != nil {
		return nil, cmp.Or(err, errs.ErrForbidden)
	}
	c.Key = ""
	d, err := m.DraftEntry(protection.AsDesk(c.OffShift(), r), id,
		matter.EntryValues{Type: mentionLifted, Values: map[string]any{protection.KeyLifted: accounts}})
	if err != nil {
		return nil, err
	}
	return m.SubmitOne(ctx, d)
}

// annotateMentions tells the desk from whom words of a matter are kept.
func (in Intake) annotateMentions(v *view.Viewer, f lookup.Found, out *api.Record) error {
	const mostNamed = 6
	if !policy.IsMatter(f.Def) {
		return nil
	}
	accounts, err := in.liftable(v.Caller, f.Def, f.Record)
	if len(accounts) == 0 {
		return err
	}
	names := in.names(accounts[:min(len(accounts), mostNamed)])
	if n := strconv.Itoa(len(accounts)); len(accounts) > mostNamed {
		names += v.Say("等 "+n+" 人", " and others, "+n+" in all")
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "mentions",
		Text: v.Say("此件可能提到了"+names+"，他们看不到这些原话，也看不到是谁反映的。",
			"This matter may mention "+names+". They do not read those words, or learn who said them."),
		Button: &api.NextStep{Step: stepLiftMention, Title: v.Say("与他们无关，解除回避", "It is not about them")}})
	return err
}

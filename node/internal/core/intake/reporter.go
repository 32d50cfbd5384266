package intake

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// stepRelease gives a unit the reporter's name and number with one press.
const stepRelease = "release_reporter"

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
	targets := in.lacking(r, protection.Working(r), func(a protection.Access) bool { return a.Number || a.Mentioned })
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
	if f.Sight < domain.SightTeam || !status.IsOpen(def, r) || !protection.IsReport(r) {
		return nil
	}
	if !in.matters.Protection.MayWord(v.Caller, def, r) {
		if a := v.Access(r); !a.Number && (hasContact(r) || a.Mentioned) {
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

package conversation

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

const (
	// newsWaits is how long news stays unread. It outlasts the longest public holiday.
	newsWaits       = 14 * records.Day
	longestSentence = 120 // characters
)

// news is an entry of a matter's history that others should notice. It shows on every row of the matter.
type news struct {
	*domain.Entry
	// to lists the offices and accounts that get a row for it even if the matter asks nothing else of them.
	to []string
	// takenFrom is the unit that lost the matter by this step.
	takenFrom string
	// returns is set if the step gave a case back to whoever referred it, who may see no more than its summary.
	returns bool
	// ends is set on the outcome of a report. It is for the reporter alone, who may see no more than the summary.
	ends bool
}

// saysSomething reports whether an entry has words for colleagues, or changes what they have to do.
func saysSomething(def *domain.Definition, e domain.Entry) bool {
	if e.Inputs["import"] != nil || marks.SaysOfErasing(&e) != "" {
		return false
	}
	if def.Family == domain.FamilyNotice || domain.IsResponse(def) { // Their many steps have their own places on the page.
		return isMention(e) || e.Effect == domain.Instruct
	}
	switch e.Effect {
	case domain.Create, domain.Restate, domain.Attach, domain.LinkTo:
		return marks.Of(e) == marks.Notable // On a project it is a restatement.
	case domain.Urge, domain.Amend, domain.Extend, domain.Suspend, domain.Resume, domain.IssueCard:
		return !e.Actor.User.IsZero()
	}
	spoken := []marks.Mark{"", marks.CalledAgain, marks.WarningState, marks.Notable, marks.HasOutcome,
		marks.CardAnswered, marks.TakenBack, marks.Wording, marks.Remark}
	for _, field := range e.Sealed {
		if field.Path == domain.InNote {
			return slices.Contains(spoken, marks.Of(e))
		}
	}
	return false
}

// isMessage is true for words that stand by themselves. Any other step puts the matter before whoever acts next.
func isMessage(e domain.Entry) bool {
	return e.Effect == domain.Note || e.Effect == domain.Instruct || e.Effect == domain.Urge || e.Step == "feedback"
}

// team lists those who work on a matter and those who sent it to them.
func team(def *domain.Definition, r *domain.Record) []string {
	all := append([]string{r.Holder, r.Custodian}, r.List(domain.FieldAssigned)...)
	for _, helper := range r.Assists {
		if !helper.Done {
			all = append(all, helper.Organisation)
		}
	}
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if step, known := def.Step(e.Step); known && step.Holder == domain.HolderTo && e.Target == r.Holder {
			return append(all, e.Actor.Organisation, e.Actor.User.String())
		}
	}
	if r.State == "resolved" { // The unit is still asked about its result.
		all = append(all, r.Sender)
	}
	return all
}

// supervisors lists the people who had issued a card or an instruction on a matter by some time. They hear what its unit says.
func supervisors(r *domain.Record, at int64) (people []string) {
	for _, e := range r.Appended {
		if (e.Effect == domain.IssueCard || e.Effect == domain.Instruct) && !e.Actor.User.IsZero() && e.At <= at {
			people = append(people, e.Actor.User.String())
		}
	}
	return people
}

// standingEntries yields the steps that were not taken back, and then the appended entries.
func standingEntries(r *domain.Record) iter.Seq[*domain.Entry] {
	return func(yield func(*domain.Entry) bool) {
		for _, entries := range [...][]domain.Entry{records.StandingSteps(r), r.Appended} {
			for i := range entries {
				if !yield(&entries[i]) {
					return
				}
			}
		}
	}
}

// newsOn returns the news of a matter, the oldest first.
func newsOn(p *policy.Policy, def *domain.Definition, r *domain.Record) (all []news) {
	if !policy.IsMatter(def) || r.Erased {
		return nil
	}
	members, closed := team(def, r), status.ClosedAt(def, r)
	back, returned := status.Returned(r)
	if end := view.Outcome(p, def, r); end != nil && !returned {
		all = append(all, news{Entry: end, to: []string{r.CreatedBy.String()}, ends: true})
	}
	for _, w := range policy.Withdrawals(p, def, r) {
		all = append(all, news{Entry: &w.Step, to: []string{w.Unit}, takenFrom: w.Unit})
	}
	for e := range standingEntries(r) {
		if returned && e.Op == back.Op {
			all = append(all, news{Entry: e, to: records.Referrers(r), returns: true})
			continue
		}
		supervisedResult := e.Step == "resolve" && len(supervisors(r, e.At)) > 0
		if !supervisedResult && !saysSomething(def, *e) {
			continue
		}
		n := news{Entry: e}
		if isMessage(*e) && !isMention(*e) && e.At >= closed {
			n.to = members
		}
		if supervisedResult || marks.Of(*e) == marks.CardAnswered || n.to != nil && e.Actor.Organisation != r.Custodian {
			n.to = append(slices.Clip(n.to), supervisors(r, e.At)...)
		}
		all = append(all, n)
	}
	slices.SortStableFunc(all, func(x, y news) int { return cmp.Or(cmp.Compare(x.At, y.At), x.Op.Compare(y.Op)) })
	return all
}

// newsFor returns the news that the viewer may know of and did not write.
func newsFor(v *view.Viewer, f lookup.Found) []news {
	return slices.DeleteFunc(newsOn(v.Policy, f.Def, f.Record), func(n news) bool {
		switch {
		case n.Actor.User == v.Caller.User:
			return true
		case n.takenFrom != "":
			return !slices.Contains(view.OwnOrganisations(v.Caller), n.takenFrom)
		case n.ends:
			return f.Sight == domain.SightNone || f.Record.CreatedBy != v.Caller.User
		case n.returns:
			return f.Sight == domain.SightNone
		}
		return f.Sight < domain.SightText || v.HidesDraft(f.Def, f.Record, *n.Entry)
	})
}

// isFor reports whether news is addressed to the viewer. What goes to a township is for its desk. A colleague at the same desk
// is not told, and neither is anybody there once one of them has acted on it.
func (n news) isFor(v *view.Viewer, r *domain.Record) bool {
	if n.takenFrom != "" || slices.Contains(n.to, v.Caller.User.String()) && !n.isOvertaken(v, r) {
		return true
	}
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		office := g.Organisation
		if tenant := v.Policy.TenantOf(office); g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleCountyOfficer {
			office = tenant
		} else if office == tenant {
			return false
		}
		atSameDesk := func(e domain.Entry) bool { return e.Actor.Organisation == g.Organisation && e.Actor.Role == g.Role }
		return slices.Contains(n.to, office) && !atSameDesk(*n.Entry) && !n.isFollowed(r, atSameDesk)
	})
}

// isFollowed reports whether a later entry passes a test. A step that waited on a phone counts from when it was taken.
func (n news) isFollowed(r *domain.Record, test func(domain.Entry) bool) bool {
	later := func(e domain.Entry) bool { return test(e) && records.Happened(e) > n.At }
	return slices.ContainsFunc(r.Steps, later) || slices.ContainsFunc(r.Appended, later)
}

// isOvertaken reports whether the viewer has moved the matter on since. Signing for it does not read a message.
func (n news) isOvertaken(v *view.Viewer, r *domain.Record) bool {
	return n.isFollowed(r, func(e domain.Entry) bool {
		return e.Actor.User == v.Caller.User && (e.Target != "" || !isMessage(*n.Entry) && e.Effect == domain.Move)
	})
}

// sentence puts news into words. Rows are read over shoulders and leave no audit entry, so numbers are masked,
// and a restricted matter says only which step was taken.
func sentence(v *view.Viewer, f lookup.Found, n news) (string, error) {
	if v.Caller.Away {
		return "", nil
	}
	told, err := v.Entry(f, *n.Entry)
	if err != nil {
		return "", err
	}
	head := told.Title
	if n.Step == records.StepNote && marks.Of(*n.Entry) == "" {
		head = v.Say("留言", "Message")
	}
	if n.takenFrom != "" {
		head = v.Say("不用再办，已"+head, "No longer yours: "+head)
		if n.Target != "" && n.Target != f.Record.Custodian {
			head = v.Say("不用再办，已改交其他单位", "No longer yours: sent to another unit")
		}
	}
	if domain.Restricted(f.Def, f.Record) {
		return head, nil
	}
	parts := []string{told.Inputs["reason"].Text, records.NoteText(told)}
	if n.ends {
		outcome, err := v.OutcomeWords(f, *n.Entry)
		if err != nil {
			return "", err
		}
		parts = []string{outcome.Reason, outcome.Note}
	}
	if n.Effect == domain.Amend {
		for _, change := range told.Changed {
			parts = append(parts, change.Title)
		}
	}
	if n.takenFrom == "" && !n.Actor.User.IsZero() {
		by := told.Actor.OrganisationName
		if n.Actor.Organisation == v.Policy.TenantOfCaller(v.Caller) {
			by = told.Actor.Name
		}
		head = by + v.Say(" ", " · ") + head
	}
	text := strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), v.Say("，", "; "))
	words := []rune(strings.Join(strings.Fields(domain.MaskText(text)), " "))
	if len(words) == 0 {
		return head, nil
	}
	if len(words) > longestSentence {
		words = append(words[:longestSentence], '…')
	}
	return head + v.Say("：", ": ") + string(words), nil
}

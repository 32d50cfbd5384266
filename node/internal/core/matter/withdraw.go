package matter

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Withdrawer is somebody's right to withdraw notes and files from one record.
type Withdrawer struct {
	r    *domain.Record
	user envelope.RecordID
	own  bool           // They may withdraw what they wrote.
	lead []domain.Grant // as which they may withdraw what others wrote
}

// May reports whether they may withdraw an entry.
func (w Withdrawer) May(e *domain.Entry) bool {
	return w.own && e.Withdrawable() && (len(w.lead) > 0 || w.wrote(e))
}

func (w Withdrawer) wrote(e *domain.Entry) bool { return w.r.AuthorOf(*e).User == w.user }

// WithdrawerOf returns what a person may withdraw: their own entries, and as a leader who reads the whole matter those of others.
func (b *Matters) WithdrawerOf(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) (Withdrawer, error) {
	w := Withdrawer{r: r, user: c.User}
	step, has := def.StepOrWithdrawal(domain.StepWithdrawEntry)
	if !has || step.Effect != domain.WithdrawEntry || r.Erased || !policy.MayTake(p, c, def, step, r) {
		return w, nil
	}
	accused, err := b.Lookup.AccusedOf(r)
	if err != nil || accused.Involves(p, r, c.User.String()) {
		return w, err
	}
	w.own = true
	lead := slices.DeleteFunc(slices.Clone(c.Grants), func(g domain.Grant) bool {
		return g.Role != domain.RoleLeader ||
			lookup.See(p, domain.Subject{User: c.User, Grants: []domain.Grant{g}}, def, r).Sight < domain.FullSight(def)
	})
	if len(lead) > 0 && len(accused) == 0 {
		if accuses, err := b.wordsAccuse(def, r, c.User); accuses || err != nil {
			return w, err
		}
	}
	w.lead = lead
	return w, nil
}

// wordsAccuse reports whether a text of a matter reads as an accusation and mentions somebody. It stands in for the field
// "accused" while that is empty, as it is on a matter that nobody has restricted.
func (b *Matters) wordsAccuse(def *domain.Definition, r *domain.Record, user envelope.RecordID) (bool, error) {
	var texts []*envelope.SealedField
	for _, path := range def.Search.Text {
		texts = append(texts, records.FullValue(r.Sealed, path))
	}
	for e := range r.Entries {
		texts = append(texts, records.FullValue(e.Written(), domain.InNote))
	}
	for _, sealed := range texts {
		text, err := b.textOrNone(r, sealed)
		if err != nil {
			return false, err
		}
		if text == "" || !b.Protection.MayAccuse(text)(user.String()) {
			continue
		}
		if cues, err := b.Lookup.CuesIn(r.Custodian, text); cues.Accuse() || err != nil {
			return true, err
		}
	}
	return false, nil
}

// textOrNone opens a value. It returns "" for nil, and for what this box cannot read.
func (b *Matters) textOrNone(r *domain.Record, sealed *envelope.SealedField) (string, error) {
	if sealed == nil {
		return "", nil
	}
	text, err := b.Ledger.Open(r, *sealed)
	if ledger.Unreadable(err) {
		return "", nil
	}
	return text, err
}

// planWithdrawal drafts a person's withdrawal under the role that the fold accepts for it.
func (b *Matters) planWithdrawal(_ context.Context, q Request) (Plan, error) {
	if q.Step != domain.StepWithdrawEntry || q.Caller.User.IsZero() {
		return Plan{}, nil
	}
	d, err := b.authoriseStep(q)
	if err != nil || d.Step.Effect != domain.WithdrawEntry { // A county's own kind may have given the name to another step.
		return Plan{}, err
	}
	p, r := b.Ledger.Policy.Load(), d.before
	w, err := b.WithdrawerOf(p, q.Caller, d.Def, r)
	if err != nil {
		return Plan{}, err
	}
	named, _ := StringList(q.Input.Inputs["entries"])
	var all []string
	for e := range r.Entries {
		if !slices.Contains(named, domain.OpText(e.Op)) {
			continue
		}
		repeated, err := b.repetitionsOf(r, e)
		if err != nil {
			return Plan{}, err
		}
		all = append(append(all, domain.OpText(e.Op)), repeated...)
		if !w.wrote(e) && len(w.lead) > 0 {
			d.Caller.Grants = w.lead
		}
	}
	if len(named) == 0 || slices.ContainsFunc(named, func(op string) bool { return !slices.Contains(all, op) }) {
		return Plan{}, errs.Wrong("entries", "unknown_code", "请选择这一件里的留言或附件", "Choose a note or file of this matter.")
	}
	slices.Sort(all)
	d.input = &Input{Inputs: map[string]any{"entries": slices.Compact(all)}, Note: q.Input.Note}
	d.completer = b.completeStep
	return Plan{Drafts: []*Draft{d}}, nil
}

// repetitionsOf finds the step "feedback" that was written with the words of a message, or the message of such a step.
func (b *Matters) repetitionsOf(r *domain.Record, e *domain.Entry) (ops []string, err error) {
	const together = 5 * time.Minute
	counterpart := map[string]string{records.StepNote: "feedback", "feedback": records.StepNote}[e.Step]
	words, err := b.textOrNone(r, records.FullValue(e.Sealed, domain.InNote))
	if words == "" {
		return nil, err
	}
	for other := range r.Entries {
		if other.Step != counterpart || !other.Withdrawable() || r.AuthorOf(*other).User != r.AuthorOf(*e).User ||
			time.Duration(other.At-e.At).Abs()*time.Millisecond > together {
			continue
		}
		same, err := b.textOrNone(r, records.FullValue(other.Sealed, domain.InNote))
		if err != nil {
			return nil, err
		}
		if same == words {
			ops = append(ops, domain.OpText(other.Op))
		}
	}
	return ops, nil
}

// guardWithdrawal refuses a person's withdrawal that would have no effect or is not theirs to make. The fold refuses neither.
func (t *Turn) guardWithdrawal(d *Draft, r *domain.Record) error {
	if d.Step.Effect != domain.WithdrawEntry || d.Caller.User.IsZero() || r.Erased {
		return nil
	}
	protected, err := t.Matters.Ledger.Protect(r)
	if err != nil {
		return err
	}
	w, err := t.Matters.WithdrawerOf(t.Policy(), d.Caller, d.Def, protected)
	if err != nil {
		return err
	}
	named, _ := d.Values.Open[domain.InEntries].([]string)
	for e := range r.Entries {
		switch {
		case !slices.Contains(named, domain.OpText(e.Op)) || w.May(e):
		case e.Withdrawn:
			return errs.Wrong("entries", "withdrawn", "这一条已经撤回", "This has been withdrawn already.")
		case !e.Withdrawable():
			return errs.Wrong("entries", "stays", "只有留言和附件可以撤回；办理步骤和已入卷的文书不能撤回",
				"Only notes and files can be withdrawn. Steps and the papers of a dossier stay.")
		default:
			return errs.ErrForbidden
		}
	}
	return nil
}

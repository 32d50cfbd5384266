package outward

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// Review is the decision of a higher organ on a petition, in fixed sentences.
type Review struct {
	Entry domain.Entry
	What  domain.Text
	Organ *Text // its name, or nil

	former domain.Text // the heading of the results that it replaces; empty if they stand
}

// Reviews returns the decisions that were entered or corrected on a petition, oldest first.
func Reviews(r *domain.Record) (out []Review) {
	if r.Definition.ID != records.KindPetition {
		return nil
	}
	for i, e := range records.StandingSteps(r) {
		if i == 0 || !slices.Contains(e.Changed, "review_decision") && !slices.Contains(e.Changed, "rereview_decision") {
			continue
		}
		then := letters.RecordAt(r, i)
		answer, found := letters.NewestAnswer(then)
		if !found || answer.Paper == "opinion" || !slices.Contains(e.Changed, answer.Decision) || !then.Has(answer.Decision) {
			continue
		}
		before := then.Text("decision")
		if answer.Paper == "rereview" {
			before = then.Text("review_decision")
		}
		says, former := verdict(before, then.Text(answer.Decision))
		if was := records.Text(e.Was[answer.Decision]); was != "" && e.Effect != domain.Move { // It corrects what was entered.
			if _, former = verdict(was, then.Text(answer.Decision)); former.ZH == "" {
				continue
			}
		}
		review := Review{Entry: e, former: former, What: domain.Text{ZH: answer.Title.ZH + "：" + says.ZH, EN: answer.Title.EN + ": " + says.EN}}
		checked := e.Effect == domain.Move || marks.Of(e) == marks.Overruled // A correction may put any words in the field.
		if name, named := then.SealedAt(answer.Paper+"_organ", seal.Full); named && checked {
			review.Organ = &Text{Of: r, Entry: e, sealed: &name}
		}
		out = append(out, review)
	}
	return out
}

// verdict compares two decisions. Two that grant something may differ in their amounts, so only a refusal is called upheld.
func verdict(before, after string) (says, former domain.Text) {
	switch {
	case after == records.DecisionRemand:
		return domain.Text{ZH: "撤销原意见，责令重新办理", EN: "the opinion is set aside, and must be made anew"},
			domain.Text{ZH: "原结果（已撤销）", EN: "Former result (set aside)"}
	case after != before:
		return domain.Text{ZH: "变更原意见，以上级的意见书为准", EN: "the opinion is changed, as the higher organ's letter says"},
			domain.Text{ZH: "原结果（已变更）", EN: "Former result (changed)"}
	case after == records.DecisionRefuse:
		return domain.Text{ZH: "维持原意见", EN: "the opinion is upheld"}, former
	}
	return domain.Text{ZH: "结论与原意见相同，内容以上级的意见书为准", EN: "the conclusion is the same; see the higher organ's letter"}, former
}

// Superseded reports whether a text is a result that a later review has replaced, and returns its heading if so.
func (t *Text) Superseded() (domain.Text, bool) {
	if t != nil && isResult(*t) {
		for _, review := range Reviews(t.Of) {
			if review.former.ZH != "" && review.Entry.At > t.Entry.At {
				return review.former, true
			}
		}
	}
	return domain.Text{}, false
}

package records

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// StepOf finds the step of a kind with an effect.
func StepOf(def *domain.Definition, effect domain.Effect) (string, bool) {
	if s, ok := def.Step(string(effect)); ok && s.Effect == effect { // the general one, before those with words of their own
		return s.ID, true
	}
	for i := range def.Steps {
		if def.Steps[i].Effect == effect {
			return def.Steps[i].ID, true
		}
	}
	return "", false
}

// HasCard reports whether a card stands or a person has lifted it. In both cases the box does not issue it again.
func HasCard(r *domain.Record, clock string, round int64, colour string) bool {
	return slices.ContainsFunc(r.Cards, func(c domain.Card) bool {
		return c.Clock == clock && c.Round == round && c.Colour == colour && (c.Lifted || len(r.IssuesOf(c)) > 0)
	})
}

const (
	Yellow = "yellow"
	Red    = "red"
)

// To erase a record takes two people and a week. Whoever takes the step asks
// for it; another one agrees by taking it too; then it can be stopped for a
// week before the box takes the step itself. What they say are notes on the
// record that name the step: so it goes wherever the record goes, is in every
// backup, and boxes of every level read it.

// StepStopErasing takes back what somebody asked for or two agreed on. It is
// the box's, and every kind that can be erased has it.
const StepStopErasing = "erase_stop"

// Consent is who wants a record erased; agreed is nil while one alone does.
type Consent struct{ Asked, Agreed *domain.Entry }

// AgreedBy reports whether a second person agrees to what was asked.
func (c Consent) AgreedBy(e *domain.Entry) bool {
	return e.Inputs["offer"] == domain.OpText(c.Asked.Op) && e.Actor.User != c.Asked.Actor.User
}

const (
	StepHandOver = "hand_over"
	StepTakeOver = "take_over"
)

// LastStep is the newest entry of a step, a zero one where it was never taken.
func LastStep(r *domain.Record, step string) domain.Entry {
	for _, e := range slices.Backward(r.Steps) {
		if e.Step == step {
			return e
		}
	}
	return domain.Entry{}
}

const (
	KindImport  = "import"
	ImportGroup = 200
)

// mediationOfLevel4 is the first version of the kind that needs rules level 4.
const mediationOfLevel4 = 8

// Touched: somebody took a step after the import.
func Touched(r *domain.Record) bool {
	work := func(e domain.Entry) bool {
		// The box gives every filed case to the county's archive. Under older versions that counts as work, so that they stay there.
		if e.Effect == domain.GrantContent && r.Definition.ID == KindMediation && r.Definition.Version >= mediationOfLevel4 {
			return false
		}
		return Text(e.Inputs[importInput]) != r.Import && e.Effect != domain.IssueCard && marks.Of(e) != marks.CardNotDue
	}
	return len(r.Steps) > 1 && slices.ContainsFunc(r.Steps[1:], work) || slices.ContainsFunc(r.Appended, work)
}

// importInput is the job in the inputs of an entry.
var importInput = strings.TrimPrefix(domain.InImport, "_")

// Settled: the figures follow the job's state.
func Settled(job *domain.Record) bool {
	done, _ := job.Open["settled"].(bool)
	return done
}

// Happened is when the thing was that an entry tells of. What an import takes up is
// taken up now; only its clocks count from before.
func Happened(e domain.Entry) int64 {
	if e.Effect == domain.Move && (e.Inputs[importInput] != nil || e.From == domain.StateConverted) {
		return e.At
	}
	if at, ok := e.Inputs["start"].(int64); ok && at < e.At {
		return at
	}
	return e.At
}

// ApartMark tells the numbers of matters that accuse somebody: in a row of their
// own they leave no gap in which the accused could read that there is one.
const ApartMark = "密"

// AppendedInOrder returns the appended entries, which are stored box by box, in the order of their times. The entries of one box
// keep their order even if its clock was set back. Use it wherever the last entry decides, and do not change the result.
func AppendedInOrder(r *domain.Record) []domain.Entry {
	all := r.Appended
	if len(all) == 0 || all[0].Op.Origin == all[len(all)-1].Op.Origin {
		return all
	}
	at := make(map[envelope.OpID]int64, len(all))
	for i, e := range slices.Backward(all) {
		if at[e.Op] = e.At; i+1 < len(all) && all[i+1].Op.Origin == e.Op.Origin {
			at[e.Op] = min(e.At, at[all[i+1].Op])
		}
	}
	return slices.SortedStableFunc(slices.Values(all), func(a, b domain.Entry) int { return cmp.Compare(at[a.Op], at[b.Op]) })
}

// AllEntries merges both parts of the timeline by time, steps first. It leaves out the steps that only made a request possible.
func AllEntries(r *domain.Record) []domain.Entry {
	all := append(slices.DeleteFunc(slices.Clone(r.Steps), ReopensForReview), r.Appended...)
	slices.SortStableFunc(all, func(a, b domain.Entry) int {
		switch {
		case a.At < b.At:
			return -1
		case a.At > b.At:
			return 1
		}
		return a.Op.Compare(b.Op)
	})
	return all
}

func InputField(step *domain.Step, name string) *domain.Field {
	if step != nil {
		for i := range step.Inputs {
			if step.Inputs[i].Key == name {
				return &step.Inputs[i]
			}
		}
	}
	if f, ok := ReservedInputs["_"+name]; ok && f.Type == domain.TypeOrg {
		return &f
	}
	return nil
}

// FullValue returns the unmasked value at a path, or nil.
func FullValue(sealed []envelope.SealedField, path string) *envelope.SealedField {
	if at := slices.IndexFunc(sealed, func(s envelope.SealedField) bool { return s.Path == path && s.Part == seal.Full }); at >= 0 {
		return &sealed[at]
	}
	return nil
}

package protection

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

// Words are all that leaves of what was reported.
type Words[A released.Audience] struct {
	Title, Story released.Text[A]
	Place        released.Text[A] // of an emergency, and in messages only
	Worded       bool             // Title and Story are the desk's wording.
}

// Outgoing returns the desk's newest wording as it stands. Without one it returns village and topic, with the danger of an emergency.
// A restricted or erased matter has no words. Outlets call it through outward.Reader.Outgoing, which adds the answer.
func (b *Rules) Outgoing[A released.Audience](def *domain.Definition, r *domain.Record) (Words[A], error) {
	const longest = 60 // characters of a title
	if released.Withheld(def, r) {
		return Words[A]{}, nil
	}
	wording, err := b.WordingOf(r)
	if err != nil {
		return Words[A]{}, err
	}
	out := Words[A]{Story: released.Confirmed[A](wording.Text.String()), Worded: wording.Note != nil}
	if !out.Worded {
		var danger string
		subject, err := b.Subject(def, r, "zh")
		if err == nil && records.IsEmergency(r) {
			danger, err = b.Danger(r)
		}
		if err != nil {
			return Words[A]{}, err
		}
		out.Story = released.Join("：", released.Coded[A](subject), released.Coded[A](danger))
	}
	out.Title = out.Story.FirstLine().Cut(longest)

	_, inMessage := any(*new(A)).(released.Message)
	if sealed := placeAsSent(r, wording); sealed != nil && inMessage && records.IsEmergency(r) {
		var place string
		place, err = b.open(r, *sealed)
		out.Place = released.Confirmed[A](HideNumbers(place))
	}
	return out, err
}

// placeAsSent returns the place as it read when the desk last dispatched or worded a matter, or when it became an emergency.
// If it had none then, the first that was filled in counts.
func placeAsSent(r *domain.Record, wording Wording) *envelope.SealedField {
	place := records.FullValue(r.Sealed, FieldPlace)
	for _, e := range slices.Backward(r.Steps) {
		dispatches := e.Target != "" && e.To == "dispatched" && ByDesk(e.Actor, r)
		if dispatches || wording.Covers(&e) || slices.Contains(e.Changed, records.FieldUrgency) {
			break
		}
		if was := records.FullValue(e.WasSealed, FieldPlace); was != nil {
			place = was
		}
	}
	return place
}

// ByCentre reports whether the centre typed or imported what an entry wrote. In an ordinary export, that counts as its wording or answer.
func ByCentre(r *domain.Record, e domain.Entry) bool {
	if e.Effect == domain.Create && r.Import != "" {
		return true
	}
	// An adopted step has the words of whoever took it late.
	return isDesk(e.Actor.Role, r) && e.Actor.Role != domain.RoleLeader && e.Effect != domain.Adopt
}

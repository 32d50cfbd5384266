package domain

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// MayAddress reports whether an actor may give the turn on a record to an organisation.
func MayAddress(rules Rules, by envelope.Actor, r *Record, org string) bool {
	f := folding{rules: rules, op: &envelope.Operation{Actor: by}, r: r}
	return f.mayAddress(org)
}

// Sent returns a record with the state and the addressees that a step would give it, where to is whom the person names.
// It checks nothing, and the result shares its other parts with r.
func Sent(rules Rules, by envelope.Actor, step *Step, r *Record, to string) *Record {
	after := *r
	after.State = cmp.Or(step.To, r.State)
	f := folding{rules: rules, op: &envelope.Operation{Actor: by, Open: map[string]any{InTo: to}}, step: step, r: &after}
	switch step.Effect {
	case OfferTo:
		after.Offer = &Offer{To: to}
	case Recall:
		f.changeCustodian(to)
	case AskAssist:
		after.Assists = append(slices.Clip(r.Assists), Assist{Organisation: to})
	case CopyTo:
		after.Copies = append(slices.Clip(r.Copies), Copy{Target: to})
	}
	f.moveHolder()
	return &after
}

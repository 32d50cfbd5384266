package records

import "github.com/fengqiao/fengqiao/node/domain"

// Addressee is an office or a person to whom a matter was sent.
type Addressee struct {
	Path   string // of the input that names them
	Target string
	Next   domain.Effect // of the step that they are expected to take; "" if they only read
}

// Addressees returns those who hold an open matter, were offered it, were asked to help, or have an unread copy.
func Addressees(r *domain.Record) (out []Addressee) {
	if r.Holder != r.Custodian {
		out = append(out, Addressee{"to", r.Holder, domain.Move})
	}
	if r.Offer != nil {
		out = append(out, Addressee{"to", r.Offer.To, domain.TakeOver})
	}
	for _, a := range r.Assists {
		if !a.Done {
			out = append(out, Addressee{"targets", a.Organisation, ""})
		}
	}
	for _, c := range r.Copies {
		if len(c.ReadBy) == 0 {
			out = append(out, Addressee{"targets", c.Target, ""})
		}
	}
	for _, id := range r.List(domain.FieldAssigned) {
		out = append(out, Addressee{domain.FieldAssigned, id, ""})
	}
	return out
}

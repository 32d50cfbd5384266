package citizens

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// A caller or visitor gets a receipt with the operation that registers their matter.

// addReceipt puts a receipt into the draft of a new matter that gets one. It needs no further step.
func (b *Citizens) addReceipt(_ policy.Caller, d *matter.Draft, _ *domain.Record) ([]*matter.Draft, error) {
	if d.Step.Effect != domain.Create {
		return nil, nil
	}
	p := b.app.Node.Policy()
	by := p.Creator(d.Caller, d.Step)
	if _, gives := d.Def.Step(stepGive); !gives || by.Role == domain.RoleBox || d.Step.ID == "import" ||
		d.Open[domain.InRecord] != nil || hasText(d, fieldReceipt) || !inPerson(d) {
		return nil, nil
	}
	if _, paired, err := b.pairingOf(p.TenantOf(by.Organisation)); err != nil || !paired {
		return nil, err
	}
	return nil, b.app.Commands.ExtendCreation(d, map[string]any{fieldFollowed: true, fieldReceipt: drawReceipt("")})
}

func hasText(d *matter.Draft, path string) bool {
	return slices.ContainsFunc(d.Values.Text, func(v matter.TextValue) bool { return v.Path == path })
}

// inPerson reports whether a new matter comes from somebody who telephoned or came to the office.
func inPerson(d *matter.Draft) bool {
	source, channel := d.Values.Open["source"], d.Values.Open[fieldChannel]
	switch d.Def.ID {
	case records.KindEvent:
		named := hasText(d, "reporter_name") || hasText(d, "reporter_phone")
		return source == "phone" || source == "window" || named && (source == nil || source == "public")
	case records.KindPetition:
		return channel == "phone" || channel == "visit"
	case records.KindMediation:
		return source == "application"
	}
	return d.Def.ID == wire.WishLegalAid || d.Def.ID == wire.WishErrand
}

// automaticReceipt reports whether a matter still has the receipt that came with its registration, for which nobody asked.
func automaticReceipt(r *domain.Record) bool {
	return r.Has(fieldReceipt) && r.Author().Role != domain.RoleBox &&
		!slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Step == stepGive })
}

// timeToRestrict is how long after a registration nothing is sent unasked, so that the officer can still restrict the matter.
const timeToRestrict = 10 * time.Minute

// recipient returns the number that gets the messages about a receipt, or "". It returns jobs.ErrNotYet during timeToRestrict.
func (n *notifier) recipient(holder *domain.Record) (string, error) {
	if !automaticReceipt(holder) {
		secret, err := n.secretIn(holder)
		return notifiedPhone(secret), err
	}
	phone, err := n.mobileOf(holder)
	if err != nil || phone == "" {
		return "", err
	}
	parts, err := n.splitOff(holder)
	if err != nil {
		return "", err
	}
	for _, r := range append(parts, holder) {
		if sensitive, err := n.isSensitive(r); err != nil || sensitive {
			return "", err
		}
	}
	if n.now().Sub(time.UnixMilli(holder.CreatedAt)) < timeToRestrict {
		return "", jobs.ErrNotYet
	}
	return wire.Mobile(phone), nil
}

// isSensitive reports whether a matter is restricted or reads as if it should be. An emergency counts too,
// since nobody has time to restrict it, and its caller may be hiding.
func (b *Citizens) isSensitive(r *domain.Record) (bool, error) {
	if b.isRestricted(r) || r.Text("urgency") == "emergency" {
		return true, nil
	}
	values, err := b.app.Records.Carry(r, b.portal).Values(domain.FieldTitle, fieldContent, "facts")
	if err != nil {
		return false, err
	}
	for _, value := range values {
		text := records.Text(value)
		if cued, err := b.app.Records.HasCue(r, text); err != nil || cued || danger.In(text) {
			return true, err
		}
	}
	return false, nil
}

package callout

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// Those who handle a matter get a text when they are sent to an emergency, and when it has a red card.
// Only that to a unit's contact has words of the matter.

// handlerText is a text that one handler is owed.
type handlerText struct {
	about      lookup.Found
	cause      envelope.OpID
	key, phone string
	last       delivery
}

// textRule returns the operations on a matter for which a text is owed now, and the mobile numbers that are owed one, each with
// the account or unit that has it.
type textRule func(g Gateway, f lookup.Found) (causes []envelope.OpID, phones map[string]string)

func handlerKey(cause envelope.OpID, owner string) string {
	return "handler/" + domain.OpText(cause) + "/" + owner
}

func isMobile(dialled string) bool { return len(dialled) == 11 && dialled[0] == '1' }

// handlerPhones returns the mobile numbers of those who hold a matter and may read it.
// Named handlers go before the rest of their unit, and the unit's contact stands in where nobody has one.
func (b *Callouts) handlerPhones(f lookup.Found) map[string]string {
	p, r, phones := b.app.Node.Policy(), f.Record, map[string]string{}
	add := func(owner, phone string) {
		if phone = dialled(phone); isMobile(phone) && owner > phones[phone] {
			phones[phone] = owner
		}
	}
	staff := p.Staff()
	for _, targets := range [][]string{r.List(domain.FieldAssigned), {r.Holder}} {
		for _, target := range targets {
			for _, person := range staff[target] {
				atDesk := slices.ContainsFunc(person.Grants, func(g domain.Grant) bool {
					return g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleCountyOfficer
				})
				if (target != r.Custodian || atDesk) && lookup.See(p, person, f.Def, r).Sight >= domain.SightText {
					add(person.User.String(), b.app.Directory.OfficePhone(person.User))
				}
			}
		}
		if len(phones) > 0 && !records.IsEmergency(r) {
			break
		}
	}
	if (len(phones) == 0 || !p.Peopled(r.Holder)) && !domain.Accuses(f.Def, r) {
		_, phone := b.unitContact(r.Holder)
		add(r.Holder, phone)
	}
	return phones
}

// owedTexts returns the texts of a rule that have not left yet. One matter that cannot be read hides no other.
func (b *Callouts) owedTexts(tenant string, g Gateway, rule textRule) (owed []handlerText, failed error) {
	p := b.app.Node.Policy()
	for _, kind := range p.Casework() {
		hits, err := b.app.Records.Index(records.KeyOf("o", tenant, kind))
		failed = errors.Join(failed, err)
		for _, hit := range hits {
			r, err := b.integrations.Find(hit.ID)
			if failed = errors.Join(failed, err); r == nil || r.Suspended {
				continue
			}
			def, known := p.Definition(r.Definition)
			if !known || !status.IsOpen(def, r) {
				continue
			}
			f := lookup.WithoutSight(def, r)
			causes, phones := rule(g, f)
			for _, cause := range causes {
				for phone, owner := range phones {
					t := handlerText{about: f, cause: cause, key: handlerKey(cause, owner), phone: phone}
					t.last, err = b.delivery(tenant, t.key)
					if failed = errors.Join(failed, err); err == nil && (t.last.N == 0 || t.last.retried()) {
						owed = append(owed, t)
					}
				}
			}
		}
	}
	return owed, failed
}

// eachOwed calls send with the texts that may leave now, for each tenant that has a gateway.
func (b *Callouts) eachOwed(rule textRule, send func(tenant string, g Gateway, owed []handlerText) error) (failed error) {
	for _, tenant := range b.seats() {
		hold, unread := b.integrations.SendHold(tenant)
		g, err := b.gateway(tenant)
		if err = errors.Join(err, unread); err != nil || g.provider(muster.SMS) == nil {
			failed = errors.Join(failed, err)
			continue
		}
		failed = errors.Join(failed, b.app.Records.Refresh())
		owed, err := b.owedTexts(tenant, g, rule)
		owed = slices.DeleteFunc(owed, func(t handlerText) bool { return hold.Holds(t.cause) })
		failed = errors.Join(failed, err, send(tenant, g, owed))
	}
	return failed
}

// textHandler makes one try if it is due, the provider takes one, and the message has a text. The count of the result is 0 otherwise.
func (b *Callouts) textHandler(
	ctx context.Context, tenant string, g Gateway, t handlerText, r rank, message func() (Message, error),
) (delivery, error) {
	if !t.last.due(b.integrations.Now().UnixMilli(), b.routeOf(g.provider(muster.SMS), g.Root, t.phone)) {
		return delivery{}, nil
	}
	through, ready := b.carrierFor(g, r)
	if !ready {
		return delivery{State: muster.Waiting}, nil
	}
	m, unread := message()
	if m.Text.IsEmpty() {
		return delivery{}, unread
	}
	m.ID, m.Way, m.To = messageID(t.key), muster.SMS, t.phone
	out, err := b.deliver(ctx, tenant, t.key, t.last, through, m)
	return out.delivery, errors.Join(unread, err)
}

// heldTexts tells the desk how many texts to handlers wait at the send gate.
func (b *Callouts) heldTexts(tenant string, hold integration.SendHold) ([]domain.Text, error) {
	g, err := b.gateway(tenant)
	if err != nil || g.provider(muster.SMS) == nil || !slices.Contains(b.seats(), tenant) {
		return nil, err
	}
	var owed []handlerText
	for _, rule := range []textRule{b.unansweredDispatch, b.freshRedCards, b.freshTasks} {
		texts, unread := b.owedTexts(tenant, g, rule)
		owed, err = append(owed, texts...), errors.Join(err, unread)
	}
	owed = slices.DeleteFunc(owed, func(t handlerText) bool { return !hold.Holds(t.cause) })
	if len(owed) == 0 {
		return nil, err
	}
	return []domain.Text{health.Say("%d 条给承办人的短信", "texts to handlers: %d", len(owed))}, err
}

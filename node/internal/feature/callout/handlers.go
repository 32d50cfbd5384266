package callout

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// Those who handle a matter get a text when they are sent to an emergency, and when it has a red card.
// A text names no person and has none of the matter's words.

// handlerText is a text that one handler is owed.
type handlerText struct {
	about      lookup.Found
	cause      envelope.OpID
	key, phone string
	last       delivery
}

// textRule returns the operations on a matter for which its handlers are owed a text now.
type textRule func(f lookup.Found) []envelope.OpID

// handlerPhones returns the mobile numbers of those who hold a matter and may read it, each with the account or unit that has it.
// Named handlers go before the rest of their unit, and the office's own number stands in where nobody has one.
func (b *Callouts) handlerPhones(f lookup.Found) map[string]string {
	p, r, phones := b.app.Node.Policy(), f.Record, map[string]string{}
	add := func(owner, phone string) {
		if phone = dialled(phone); len(phone) == 11 && phone[0] == '1' && owner > phones[phone] {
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
		add(r.Holder, b.app.Directory.UnitPhone(p, r.Holder))
	}
	return phones
}

// owedTexts returns the texts of a rule that have not left yet. One matter that cannot be read hides no other.
func (b *Callouts) owedTexts(tenant string, rule textRule) (owed []handlerText, failed error) {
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
			if !known || !records.IsOpen(def, r) {
				continue
			}
			f := lookup.WithoutSight(def, r)
			for _, cause := range rule(f) {
				for phone, owner := range b.handlerPhones(f) {
					t := handlerText{about: f, cause: cause, key: "handler/" + domain.OpText(cause) + "/" + owner, phone: phone}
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
		owed, err := b.owedTexts(tenant, rule)
		owed = slices.DeleteFunc(owed, func(t handlerText) bool { return hold.Holds(t.cause) })
		failed = errors.Join(failed, err, send(tenant, g, owed))
	}
	return failed
}

// textHandler makes one try if it is due and the provider takes one. The count of the result is 0 otherwise.
func (b *Callouts) textHandler(ctx context.Context, tenant string, g Gateway, t handlerText, m Message) (delivery, error) {
	now := b.integrations.Now()
	if !t.last.due(now.UnixMilli(), b.routeOf(g.provider(muster.SMS), g.Root, t.phone)) {
		return delivery{}, nil
	}
	through, ready := b.pacer.take(g, muster.SMS, now)
	if !ready {
		return delivery{}, nil
	}
	m.ID, m.Way, m.To, m.Text = strings.ReplaceAll(t.key, "/", "."), muster.SMS, t.phone, m.signed(m.withDutyPhone(m.Text))
	out, err := b.deliver(ctx, tenant, t.key, t.last, through, m)
	return out.delivery, err
}

// heldTexts tells the desk how many texts to handlers wait at the send gate.
func (b *Callouts) heldTexts(tenant string, hold integration.SendHold) ([]domain.Text, error) {
	g, err := b.gateway(tenant)
	if err != nil || g.provider(muster.SMS) == nil || !slices.Contains(b.seats(), tenant) {
		return nil, err
	}
	owed, err := b.owedTexts(tenant, func(f lookup.Found) []envelope.OpID {
		causes := b.unansweredDispatch(f)
		if g.provider(muster.SMS).reminds() {
			causes = append(causes, b.freshRedCards(f)...)
		}
		return slices.DeleteFunc(causes, func(cause envelope.OpID) bool { return !hold.Holds(cause) })
	})
	if len(owed) == 0 {
		return nil, err
	}
	return []domain.Text{health.Say("%d 条给承办人的短信", "texts to handlers: %d", len(owed))}, err
}

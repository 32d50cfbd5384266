package callout

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// standing is a call-out together with all that is known of its messages. The jobs, the page and the report read this.
type standing struct {
	*muster.Muster
	record, about *domain.Record // about may be nil
	gateway       Gateway
	rank          rank
	contacts      map[string]Callable
	last          map[string]delivery // by key
	posts         []delivery
}

func (s *standing) key(who, way string) string { return s.record.ID.String() + "/" + who + "/" + way }

func (b *Callouts) standingOf(r *domain.Record) (*standing, error) {
	roll, err := incident.Of(b.app).RollOf(r)
	if err != nil {
		return nil, err
	}
	return b.standingIn(roll, r)
}

func (b *Callouts) standingIn(roll *muster.Roll, r *domain.Record) (s *standing, err error) {
	s = &standing{Muster: roll.Attendance(r), record: r, contacts: map[string]Callable{}, last: map[string]delivery{}}
	if s.gateway, err = b.gateway(r.Custodian); err != nil {
		return nil, err
	}
	if s.about, err = b.integrations.Find(muster.About(r)); err != nil {
		return nil, err
	}
	if s.rank, err = b.rankOf(r, s.about); err != nil {
		return nil, err
	}
	if s.posts, err = b.postsOf(r); err != nil {
		return nil, err
	}
	for place, p := range s.People {
		who, err := b.contact(s.gateway, p.ID)
		if err != nil {
			return nil, err
		}
		if s.contacts[p.ID] = who; who.Phone != "" {
			p.Ways = s.gateway.ways()
		}
		if p.Called == 0 {
			continue
		}
		for _, way := range smsAndVoice {
			d, err := b.delivery(r.Custodian, s.key(p.ID, way))
			if err != nil {
				return nil, err
			}
			s.last[s.key(p.ID, way)] = reconcile(p, way, d)
		}
		for _, post := range s.posts {
			if slices.Contains(who.Ways, wayGroup) && slices.Contains(post.People, place) { // No post calls on anybody else.
				s.last[s.key(p.ID, wayGroup)] = post
				p.Tries = append(p.Tries, muster.Try{Way: wayGroup, At: post.At, State: post.State})
			}
		}
	}
	return s, nil
}

// reconcile gives a person's last try by a way the state of its delivery. If the record has tries that no delivery knows,
// they give the delivery, which then awaits no receipt.
func reconcile(p *muster.Person, way string, d delivery) delivery {
	switch tries := p.By(way); {
	case d.N < len(tries):
		last := tries[len(tries)-1]
		if d = (delivery{N: len(tries), First: tries[0].At, At: last.At, State: last.State}); !last.Left() {
			d.Why = whyOther
		}
	case d.N > len(tries):
		p.Tries = append(p.Tries, muster.Try{Way: way, At: d.At, State: d.State})
	default:
		for i, t := range slices.Backward(p.Tries) {
			if t.Way == way {
				p.Tries[i].State, p.Tries[i].At = d.State, d.At
				break
			}
		}
	}
	return d
}

// hasLogin is false for a contact and for the entry of a register.
func (b *Callouts) hasLogin(id string) bool {
	user, _ := envelope.ParseRecordID(id) // What is no ID names no account.
	account := b.app.Node.Policy().Accounts[user]
	return account != nil && account.HasLogin()
}

// over reports whether the cause of a call-out has gone, even if the call-out has yet to be ended.
func (b *Callouts) over(r, about *domain.Record) bool {
	if about == nil {
		return b.integrations.Now().UnixMilli()-r.CreatedAt > longest.Milliseconds()
	}
	return b.integrations.Done(about) || heard(about)
}

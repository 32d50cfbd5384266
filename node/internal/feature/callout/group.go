package callout

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// A robot posts to the township's chat group once for all who are called at the same time. Posts are facts and no steps
// of the call-out, because the kind of rules level 2 knows no such way.

// groupPost is the stored fact "CALLOUT/N" of a post that left without a delivery. It is only read. A name here stays.
type groupPost struct {
	At     int64 `json:"at"`
	People []int `json:"people"` // places in the call-out's list of people, which only grows at its end
}

const mostInPost = 200

func postKey(r *domain.Record, n int) string { return fmt.Sprintf("%s/%d", r.ID, n) }

// postsOf returns the posts of a call-out. Only the last can be a refused one.
func (b *Callouts) postsOf(r *domain.Record) (all []delivery, err error) {
	for {
		key := postKey(r, len(all))
		d, err := b.delivery(r.Custodian, key)
		if err == nil && (d.N == 0 || d.State == muster.Refused) {
			var earlier groupPost
			if _, err = b.posts.Get(r.Custodian, key, &earlier); earlier.At > 0 {
				d = delivery{N: 1, At: earlier.At, State: muster.HandedOver, People: earlier.People}
			}
		}
		if err != nil || d.N == 0 {
			return all, err
		}
		all = append(all, d)
	}
}

// tellGroups posts what is due. Like sendQueue, it reads the call-outs again after each post.
func (b *Callouts) tellGroups(ctx context.Context) (failed error) {
	tried := map[envelope.RecordID]bool{}
	for posted := true; posted && ctx.Err() == nil; {
		all, err := b.sending(wayGroup)
		posted, failed = false, errors.Join(failed, err)
		for _, s := range all {
			if !posted && !tried[s.record.ID] {
				posted, err = b.tellGroup(ctx, s)
				tried[s.record.ID], failed = true, errors.Join(failed, err)
			}
		}
	}
	return failed
}

func (b *Callouts) tellGroup(ctx context.Context, s *standing) (posted bool, err error) {
	r, now, told, post := s.record, b.integrations.Now(), s.posts, delivery{}
	if n := len(told) - 1; n >= 0 && told[n].State == muster.Refused {
		told, post = told[:n], told[n]
	}
	g, err := b.ownGateway(r.Custodian)
	if err != nil || g.Group == nil || !post.due(now.UnixMilli(), b.routeOf(g.Group, g.Root, "")) {
		return false, err
	}
	var mentions []string
	post.People = nil
	for place, p := range muster.Of(r).People {
		if own := s.Person(p.ID); own == nil || !own.Awaited() || now.UnixMilli()-max(p.Called, post.At) > stale.Milliseconds() ||
			len(post.People) == mostInPost || slices.ContainsFunc(told, func(d delivery) bool { return slices.Contains(d.People, place) }) {
			continue
		}
		post.People = append(post.People, place)
		if who := s.contacts[p.ID]; slices.Contains(who.Ways, wayGroup) {
			mentions = append(mentions, dialled(who.Phone))
		}
	}
	if len(post.People) == 0 {
		return false, nil
	}
	through, ready := b.pacer.take(g, wayGroup, now)
	if !ready {
		return false, nil
	}
	m, unread := b.message(s, true, false, messageText{})
	m.ID, m.Way, m.Mentions = postKey(r, len(told)), wayGroup, mentions
	if _, err := b.deliver(ctx, r.Custodian, m.ID, post, through, m); err != nil {
		return true, err
	}
	b.announce(m.ID)
	return true, unread
}

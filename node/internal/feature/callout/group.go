package callout

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/incident"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/muster"
)

// A robot posts to the township's chat group once for all who are called at the same time. Posts are facts and no steps
// of the call-out, because the kind of rules level 2 knows no such way.

// groupPost is the fact "CALLOUT/N". A name here stays.
type groupPost struct {
	At     int64 `json:"at"`
	People []int `json:"people"` // places in the call-out's list of people, which only grows at its end
}

const mostInPost = 200

// failedPosts has the times of the first and the last try for each call-out whose post is still owed.
type failedPosts struct {
	mu sync.Mutex
	of map[envelope.RecordID][2]int64
}

func (f *failedPosts) get(id envelope.RecordID) (first, last int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.of[id][0], f.of[id][1]
}

func (f *failedPosts) note(id envelope.RecordID, now int64, failed bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	maps.DeleteFunc(f.of, func(_ envelope.RecordID, tries [2]int64) bool { return now-tries[1] > stale.Milliseconds() })
	tries, before := f.of[id]
	switch {
	case !failed:
		delete(f.of, id)
	case before:
		f.of[id] = [2]int64{tries[0], now}
	default:
		f.of[id] = [2]int64{now, now}
	}
}

// posted returns when the group was told of each person, by their place in the list, and the number of posts.
func (b *Callouts) posted(r *domain.Record) (map[int]int64, int, error) {
	rows, err := b.posts.Scan(r.Custodian, r.ID.String()+"/")
	at := map[int]int64{}
	for _, row := range rows {
		var post groupPost
		err = errors.Join(err, json.Unmarshal(row.Value, &post))
		for _, place := range post.People {
			at[place] = post.At
		}
	}
	return at, len(rows), err
}

// tellGroups posts what is due.
func (b *Callouts) tellGroups(ctx context.Context) (failed error) {
	for _, tenant := range b.seats() {
		hold, unread := b.integrations.SendHold(tenant)
		running, err := incident.Of(b.app).CallOuts(tenant)
		if err = errors.Join(err, unread); err != nil || len(running) == 0 {
			failed = errors.Join(failed, err)
			continue
		}
		g, err := b.ownGateway(tenant)
		if err == nil && g.Group != nil {
			for _, r := range running {
				err = errors.Join(err, b.tellGroup(ctx, g, r, hold))
			}
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (b *Callouts) tellGroup(ctx context.Context, g Gateway, r *domain.Record, hold integration.SendHold) error {
	now := b.integrations.Now()
	first, last := b.unposted.get(r.ID)
	if last > 0 && !muster.RetryDue(first, last, now.UnixMilli()) {
		return nil
	}
	told, posts, err := b.posted(r)
	if err != nil {
		return err
	}
	m := b.message(Gateway{}, r, true)
	m.ID, m.Way = fmt.Sprintf("%s/%d", r.ID, posts), wayGroup
	post, free := groupPost{At: now.UnixMilli()}, unheld(r, hold)
	for place, p := range muster.Of(r).People {
		if p.Called == 0 || p.Answer != "" || told[place] > 0 || free.Person(p.ID) == nil ||
			post.At-max(p.Called, last) > stale.Milliseconds() || len(post.People) == mostInPost {
			continue
		}
		post.People = append(post.People, place)
		if who := b.describe(g, p.ID); slices.Contains(who.Ways, wayGroup) {
			m.Mentions = append(m.Mentions, dialled(who.Phone))
		}
	}
	if len(post.People) == 0 {
		return nil
	}
	c, ready := b.pacer.take(g, wayGroup, now)
	if !ready {
		return nil
	}
	_, lost := b.send(ctx, c, m)
	if b.unposted.note(r.ID, post.At, lost != nil); lost != nil {
		return nil // The call-out's page and the box's health show it.
	}
	return b.posts.Put(ctx, r.Custodian, m.ID, post)
}

// addGroupTries adds the posts to what was tried for each person. People must be in the order of the call-out's list.
func (b *Callouts) addGroupTries(r *domain.Record, people []Called) error {
	told, _, err := b.posted(r)
	_, failedAt := b.unposted.get(r.ID)
	for place := range people {
		p := &people[place]
		if user, _ := envelope.ParseRecordID(p.ID); p.Phone == "" || b.app.Node.Policy().Accounts[user] == nil {
			continue // No post calls on them.
		}
		if told[place] > 0 {
			p.Tries = append(p.Tries, CalledTry{Way: wayGroup, At: told[place]})
		} else if p.CalledAt > 0 && p.CalledAt <= failedAt && p.Answer == "" {
			p.Tries = append(p.Tries, CalledTry{Way: wayGroup, At: failedAt, Failed: true})
		}
	}
	return err
}

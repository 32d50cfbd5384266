// Package joining founds a county, invites boxes to it, and brings a box into it. A request to join survives restarts and is retried.
package joining

import (
	"context"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// Joiner brings a box into its county.
type Joiner struct {
	box    *assembly.Box
	county *membership.County
	path   string // of the kept request

	mu      sync.Mutex // held during an attempt
	kept    atomic.Pointer[joinRequest]
	problem atomic.Pointer[domain.Text] // of the last attempt
	used    string                      // the token with which the box joined by itself; with mu
	wake    chan struct{}
}

// New returns the joiner of the box in dir, with any request from before a restart.
func New(box *assembly.Box, county *membership.County, dir string) (*Joiner, error) {
	j := &Joiner{box: box, county: county, path: filepath.Join(dir, joinFile), wake: make(chan struct{}, 1)}
	state := j.State
	box.Ledger.County.Joining.Store(&state)
	return j, j.loadJoin()
}

// Found makes a county, with this box as its first member and seat. Its tenant
// is the county's: the tree of organisations hangs from there, and a township's
// box would lose sight of its own matters.
func (j *Joiner) Found(ctx context.Context, listen string, addresses []string) error {
	if own := j.box.Ledger.Organisation(); own != "" && j.county.Member() == nil && !j.box.Lookup.IsCounty(own) {
		return &policy.CountyError{Code: "not_the_county", Text: words.Format(
			"县级联网要由县中心的机器建立，本机属于“%s”，没有做任何改动。请在县中心的机器上（首次设置时选县）执行 county create，再用 county token --for %s 给本机开入网码，在本机 join；现有事项会一并带入",
			"a county is made on the county's own box; this one belongs to %s and nothing was changed. "+
				"Run \"county create\" on a box that was set up for the county, "+
				"make a token there (county token --for %s) and join here with it: what this box has comes along",
			j.box.Lookup.NameOf(own),
			own,
		)}
	}
	if m := j.county.Member(); m != nil {
		if m.Removed() {
			return words.Refusal("removed")
		}
		return words.Explain(cluster.ErrMember)
	}
	return j.county.Enter(func(config cluster.Config) (*cluster.Member, error) {
		if err := j.box.System.Lists.PublishVillages(ctx); err != nil {
			return nil, err
		}
		// A county begins at the level of its founder, even if nothing has needed that level yet.
		config.Needs = func() uint16 { return max(j.box.Custody.NeededLevel(), j.box.Ledger.OwnLevel()) }
		return cluster.Found(ctx, config, listen, addresses)
	})
}

// Join brings the box into the county that a token names.
func (j *Joiner) Join(ctx context.Context, token, listen string, addresses []string) error {
	t, err := cluster.ParseToken(token) // before a former member is closed for it
	if err != nil {
		return words.Explain(err)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.used == token { // Somebody repeats a request that the box has finished by itself.
		j.used = ""
		return nil
	}
	if j.county.Standalone() {
		return j.joinFirst(ctx, &joinRequest{Token: token, Listen: listen, Addresses: addresses})
	}
	if m := j.county.Member(); m != nil && !m.Removed() {
		if err := membership.CheckAstray(m); err != nil {
			return err
		}
		outlived, err := m.Outlived(ctx, t)
		if err != nil {
			return words.Explain(err)
		}
		if !outlived {
			return j.find(ctx, t, listen, addresses)
		}
	}
	return j.county.Enter(func(config cluster.Config) (*cluster.Member, error) {
		return cluster.Join(ctx, config, t, listen, addresses)
	})
}

// find has a member that cannot reach its county learn from a token where that
// is now, as after the county's box was replaced.
func (j *Joiner) find(ctx context.Context, t cluster.Token, listen string, addresses []string) error {
	return j.county.Reconfigure(func(m *cluster.Member) error {
		if err := m.Find(ctx, t); err != nil || listen == "" {
			return err
		}
		return m.Move(listen, addresses)
	})
}

package membership

import (
	"errors"
	"path/filepath"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Open goes on as the member that the box is; a lone box is none.
func (c *County) Open() error {
	c.config.Organisation = c.box.Ledger.Organisation()
	m, err := cluster.Open(c.config)
	if errors.Is(err, cluster.ErrAlone) {
		return nil
	}
	if err != nil {
		return err
	}
	c.member.Store(m)
	return nil
}

// Close closes the member for good.
func (c *County) Close() error {
	c.entering.Lock()
	defer c.entering.Unlock()
	c.closed = true
	if m := c.member.Swap(nil); m != nil {
		return m.Close()
	}
	return nil
}

// Enter makes the box the member that how returns, by founding or joining.
func (c *County) Enter(how func(cluster.Config) (*cluster.Member, error)) error {
	c.entering.Lock()
	defer c.entering.Unlock()
	if err := c.box.RefuseTrial(); err != nil {
		return err
	}
	if c.config.Organisation = c.box.Ledger.Organisation(); c.config.Organisation == "" {
		return errs.ErrNotSetUp
	}
	if former := c.member.Load(); former != nil {
		return c.enterAgain(former, how)
	}
	m, err := how(c.config)
	if err != nil {
		return words.Explain(err)
	}
	c.member.Store(m)
	return nil
}

// enterAgain is for a box that the county removed, or went on without. Where that
// does not let it in, it stays what it was.
func (c *County) enterAgain(former *cluster.Member, how func(cluster.Config) (*cluster.Member, error)) error {
	if err := CheckAstray(former); err != nil {
		return err
	}
	defer c.leave()()
	if err := former.Close(); err != nil {
		return err
	}
	m, err := how(c.config)
	if err == nil {
		c.member.Store(m)
		return nil
	}
	if failed := c.Open(); failed != nil {
		c.box.Ledger.Fail(failed)
	}
	return words.Explain(err)
}

// CheckAstray is nil for a member that may have lost its county: it cannot reach who
// leads, leads alone, or was removed.
func CheckAstray(m *cluster.Member) error {
	b, err := m.Brief()
	if err == nil && !b.Removed && b.CutOff.IsZero() && b.Deserted.IsZero() {
		err = words.Explain(cluster.ErrMember)
	}
	return err
}

// Reconfigure changes what a member begins with, and has it begin again.
func (c *County) Reconfigure(change func(*cluster.Member) error) error {
	c.entering.Lock()
	m, err := c.Joined()
	if err == nil {
		err = words.Explain(change(m))
	}
	c.entering.Unlock()
	if err == nil {
		c.Reopen()
	}
	return err
}

// Reopen has the member begin again on what the box has now.
func (c *County) Reopen() {
	c.entering.Lock()
	defer c.entering.Unlock()
	m := c.member.Load()
	if c.closed || m == nil {
		return
	}
	defer c.leave()()
	if err := errors.Join(m.Close(), c.Open()); err != nil {
		c.box.Ledger.Fail(err)
	}
}

// leave has no member until back is called.
func (c *County) leave() (back func()) {
	before, err := c.status("")
	if err != nil {
		before = api.County{Joined: true, Boxes: []api.CountyBox{}}
	}
	c.before.Store(&before)
	c.member.Store(nil)
	return func() { c.before.Store(nil) }
}

// errAgain closes the box so that the next start makes the store anew.
var errAgain = errors.New(
	"what this box made of the county's order is made again from its beginning: the service starts anew; " +
		"nothing that was written here is lost",
)

// again implements cluster.Config.
func (c *County) again(forget bool) {
	if forget {
		c.restart(errAgain)
		return
	}
	go c.Reopen()
}

// Forget throws away what belongs to a generation of the county that is over.
func Forget(dir string) error {
	return cluster.Forget(filepath.Join(dir, Dir), historyOf(dir), func() error { return ledger.DropStore(dir) })
}

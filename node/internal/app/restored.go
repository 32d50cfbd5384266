package app

import (
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Revivable adds a kind of access to what administrators are asked about after a restore.
func (r *Registry) Revivable(kind view.Revivable) {
	hooks := &r.open().ViewHooks
	hooks.Revivable = append(hooks.Revivable, kind)
}

// ConfirmAccessFromCounty ends that state if caughtUp says that the box has what its county knows.
func (n Node) ConfirmAccessFromCounty(caughtUp func() bool) error {
	if !n.core.CountyCanConfirm() || !caughtUp() {
		return nil
	}
	return n.core.Confirm(func(c *view.Confirmation) { c.CaughtUp = true })
}

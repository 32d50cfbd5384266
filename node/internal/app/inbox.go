package app

import (
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Inbox adds a source of rows to the inbox.
func (r *Registry) Inbox(source view.InboxSource) {
	hooks := &r.open().ViewHooks
	hooks.Inbox = append(hooks.Inbox, source)
}

// InboxSources returns the sources of the inbox in the order in which they were added.
func (v Views) InboxSources() []view.InboxSource { return v.core.ViewHooks.Inbox }

package app

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Audit writes the audit log.
type Audit struct {
	auditFromLedger
	auditFromViews
	core *view.Views
}

type auditFromLedger interface {
	// AuditCaller writes an entry about what a caller did, with the role that allowed it.
	AuditCaller(c policy.Caller, entry audit.Entry) error
	// AuditUser is AuditCaller for what needs no particular role.
	AuditUser(user envelope.RecordID, entry audit.Entry) error
	// AuditSystem writes an entry that names its actor itself.
	AuditSystem(entry audit.Entry) error
}

type auditFromViews interface {
	// Audited makes a route write an entry for each file that it gives out. The paper needs a title in upkeep's ownPapers.
	Audited(paper string, r route.Route) route.Route
	// Openings returns, by record ID, who opened a running emergency between two times.
	Openings(ctx context.Context, from, to int64) (map[string][]view.Opening, error)
}

// Search writes the entry about what somebody typed to find the records of a type.
func (a Audit) Search(c policy.Caller, kind, typed string) error {
	return view.NoteSearch(a.core.For(c), kind, typed)
}

// Each visits the whole log of this box, the oldest entry first.
func (a Audit) Each(ctx context.Context, visit func(audit.Entry)) error {
	return a.core.Ledger.Storage.Audit.Each(ctx, audit.Filter{}, func(e audit.Entry) error {
		visit(e)
		return nil
	})
}

// Sessions tells where people are signed in, and signs them out.
type Sessions struct{ core *view.Views }

// Devices returns the browsers in which a user has signed in.
func (s Sessions) Devices(user envelope.RecordID) ([]sessions.Device, error) {
	return s.core.Sessions.Devices(user)
}

// SignOutDevice ends a user's sessions on one device.
func (s Sessions) SignOutDevice(user envelope.RecordID, device string) error {
	return s.core.Sessions.Forget(user, device)
}

// SignOutOthers ends all sessions of a user but the given one.
func (s Sessions) SignOutOthers(current *sessions.Session) error {
	return s.core.Sessions.EndOf(current.User, current.Token)
}

// Online reports whether a page of the user is connected.
func (s Sessions) Online(user envelope.RecordID) bool { return s.core.Listeners.Has(user) }

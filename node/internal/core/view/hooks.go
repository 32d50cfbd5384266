package view

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// Hooks are what features add to the core's views. app.Registry sets and documents them.
type Hooks struct {
	// BackupFails reports whether the cause of a backup alarm lasts.
	BackupFails func() bool

	Pages        []func(*Viewer, lookup.Found, *api.Record) error
	Rows         []func(*Viewer, lookup.Found, *api.RecordRow) error
	Alarms       []func(v *Viewer, about lookup.Found, target string, out *api.Alarm) error
	Catalogue    []func(*api.Catalogue) error
	Kinds        map[string]KindRules
	SecondOnCall func(*Viewer) (*api.User, error)
	// DeskGrant returns the role that the roster lends somebody now.
	DeskGrant   func(*policy.Account) (g domain.Grant, onShift bool, err error)
	Inbox       []InboxSource
	Revivable   []Revivable
	Receivers   []func(tenant string) ([]Receiver, error)
	Slots       map[any]any // by *app.Slot; the core calls none of them
	UnreadFiles func(policy.Caller) (waiting, unread int, err error)
	Searchable  func(*domain.Definition) bool
	WordsOf     func(text string) []string                  // splits a text as the search index does; nil without one
	Gauges      func(tenant string) ([]api.WallMark, error) // the latest readings of water and rain sensors
	Archive     ArchiveHooks
}

// KindRules say where the views treat one record type, or one kind of event, differently from the rest. A zero field keeps the default.
type KindRules struct {
	// IsTurn is for records on which several units work at once, so that the holder does not say whose turn it is.
	IsTurn func(*Viewer, *domain.Record) bool
	// Next names the steps that may be next, the best first. They come before those that the order of states suggests,
	// and a bad rating proposes no rework.
	Next func(*domain.Definition, *domain.Record) []string
	// MarkTable is the code table with the titles of the marks that any step of the kind may bear.
	MarkTable string
	// HiddenInputs are left out of the timeline.
	HiddenInputs []string
	// WakesPhone decides whether a change wakes a person's phone.
	WakesPhone func(policy.Caller, *domain.Record) bool
	// OnWall has wall displays reload after a change.
	OnWall bool
}

// ArchiveHooks tell the views about the county's archive.
type ArchiveHooks struct {
	Readers  []string                               // the roles that may search it
	Open     func(*policy.Policy) (bool, error)     // reports whether the county keeps an archive now
	Withheld func(of *domain.Record) (int64, error) // counts the digests of a case that were withheld on their own pages
}

// sharedWork reports whether several units work on a record at once.
func (v *Viewer) sharedWork(r *domain.Record) bool {
	return v.Box.ViewHooks.Kinds[r.Definition.ID].IsTurn != nil
}

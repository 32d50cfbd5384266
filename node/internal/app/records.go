package app

import (
	"context"
	"iter"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Records reads records and indexes. Only Visible, Query and QueryAll check rights.
// Scans see every write that was acknowledged before the call.
type Records struct {
	recordsFromLedger
	recordsFromLookup
	recordsFromMatters
	recordsFromViews
	// Protection decides who learns a reporter and reads their words.
	Protection *protection.Rules
	core       *view.Views
}

type recordsFromLedger interface {
	// Record returns a record, or errs.ErrNotFound.
	Record(id envelope.RecordID) (*domain.Record, error)
	// Relatives returns the other records of a record's complaint.
	Relatives(record *domain.Record) ([]*domain.Record, error)
	// Deadlines returns the deadlines of a record.
	Deadlines(p *policy.Policy, def *domain.Definition, record *domain.Record) ([]policy.Deadline, error)
	// InEffect is false for a record that the county refused or whose import has not finished.
	InEffect(record *domain.Record) (bool, error)
	// Refresh brings indexes and counters up to date with every acknowledged write.
	Refresh() error
	// Sync is Refresh, and also waits for the store's file and its change feed.
	Sync(ctx context.Context) error
}

type recordsFromLookup interface {
	// Visible returns a record and its type, or errs.ErrNotFound if the subject may not see it.
	Visible(p *policy.Policy, s domain.Subject, id envelope.RecordID) (*domain.Record, *domain.Definition, error)
	// TopicsOf returns the topic of an event. For what one person may know of it, see Viewer.Topic.
	TopicsOf(def *domain.Definition, record *domain.Record) (lookup.Topics, error)
	// AccusedOf returns the people whom a record accuses.
	AccusedOf(record *domain.Record) (policy.Accused, error)
	// VersionOf returns the version of a record that holds a setting, also before it exists.
	VersionOf(id envelope.RecordID) (string, error)
	// ParseVersion reads a record version that a client sent back.
	ParseVersion(version string) (*envelope.OpID, error)
	// MergeIndexes iterates over several index prefixes in one order. Call Refresh first.
	MergeIndexes(reverse bool, prefixes ...[]byte) *lookup.Sweep
	// Alarms yields the open alarms of some tenants in the order of the ranks; with an empty state, all. Call Refresh first.
	Alarms(tenants []string, state string, ranks ...int64) iter.Seq2[*domain.Record, error]
	// Count returns the sum of the counters below a prefix.
	Count(prefix ...string) (int64, error)
	// CountOverdue counts a tenant's open records of one type whose deadline has passed.
	CountOverdue(tenant, kind string, now int64) (int64, error)
	// ListsAreCurrent is false after an upgrade, until every record stands in the indexes of this release.
	ListsAreCurrent() bool
	// Reindex derives the index entries of some records again. With announce, they also enter the change feed.
	Reindex(ids []envelope.RecordID, announce bool) error
}

type recordsFromMatters interface {
	// RestrictedFor returns the reason for which a matter is restricted, or "".
	RestrictedFor(def *domain.Definition, record *domain.Record) string
	// UpdateStandIns tells the box who is away today and who stands in for each. It decides by them who reads an accusation's complaint.
	UpdateStandIns(standIns map[string]string)
	// AddPresentReader has the box name one more reader of an accusation whose readers are all away. It passes over some accounts.
	AddPresentReader(ctx context.Context, record *domain.Record, unavailable []string) error
	// ErasingHeld says why an agreed erasure is not carried out even when its waiting period is over.
	ErasingHeld(record *domain.Record, c records.Consent) (domain.Text, error)
	// LeadOf returns the matter that a record was merged into, or else the record itself.
	LeadOf(record *domain.Record) (*domain.Definition, *domain.Record, error)
	// RetentionRuns says until when a record has to be kept. It is empty once that time is over.
	RetentionRuns(def *domain.Definition, record *domain.Record) domain.Text
	// EachCopy visits the records that were made from another one.
	EachCopy(origin envelope.RecordID, visit func(*domain.Record) error) error
	// EachQueued visits the records that wait in a named queue. A failure stops no other record.
	EachQueued(queue string, visit func(*domain.Record) error) error
}

type recordsFromViews interface {
	// Query returns one page of the records that a caller may see.
	Query(ctx context.Context, c policy.Caller, q view.Query) (view.Page, error)
	// QueryAll returns the records of all pages that pass keep.
	QueryAll(ctx context.Context, c policy.Caller, q view.Query, keep func(lookup.Found) bool) ([]lookup.Found, error)
	// Erasure says how far an erased record has been destroyed and what is left of it elsewhere. It is nil for any other record.
	Erasure(record *domain.Record, lang string) (*api.Erasure, error)
	// CountConflicts counts the records on which people of this box must decide.
	CountConflicts() (int64, error)
}

// HasCue reports whether a text of a record reads as if it should be restricted.
func (r Records) HasCue(record *domain.Record, text string) (bool, error) {
	cues, err := r.core.Lookup.CuesIn(record.Custodian, text)
	return len(cues.Found) > 0, err
}

// RequireKeys returns a refusal for people while the key of one of a record's values has not reached this box.
func (r Records) RequireKeys(record *domain.Record, values ...envelope.SealedField) error {
	return r.core.Ledger.RequireKeys(record.ID, values)
}

// NumberIndex returns the index prefix of the records in which this box can read an ID card or telephone number.
func (r Records) NumberIndex(number string) []byte {
	keys, _ := r.core.Ledger.ID.Keys(r.core.Ledger.Organisation())
	return records.KeyOf("p", ledger.MatchOf(keys.Match, number))
}

// Index returns all entries of an index, as they stand at one moment.
func (r Records) Index(prefix []byte) ([]store.Hit, error) {
	if err := r.Refresh(); err != nil {
		return nil, err
	}
	return r.core.Ledger.Store.Index(prefix)
}

// Walk goes through a long index, beginning behind the key after. It has no limit: the caller filters, and stops when it has enough.
func (r Records) Walk(prefix, after []byte, reverse bool) iter.Seq2[store.Hit, error] {
	if err := r.Refresh(); err != nil {
		return func(yield func(store.Hit, error) bool) { yield(store.Hit{}, err) }
	}
	return r.core.Ledger.Store.Walk(prefix, after, reverse)
}

// Each visits the records of an index between two times in Unix milliseconds.
func (r Records) Each(prefix []byte, from, to int64, visit func(*domain.Record) error) error {
	if err := r.Refresh(); err != nil {
		return err
	}
	return r.core.Ledger.EachBetween(prefix, from, to, visit)
}

// EachCounterBetween visits the counters between two keys.
func (r Records) EachCounterBetween(from, to []byte, visit func(key []byte, n int64) error) error {
	return r.core.Ledger.Store.EachCount(from, to, visit)
}

// Changes returns entries of the change feed.
func (r Records) Changes(after uint64, limit int) ([]store.Change, error) {
	return r.core.Ledger.Store.Changes(after, limit)
}

// Generation identifies the store whose change feed this is.
func (r Records) Generation() (string, error) { return r.core.Ledger.Store.Generation() }

// Head returns the number of the newest entry in the change feed.
func (r Records) Head() (uint64, error) { return r.core.Ledger.Store.Head() }

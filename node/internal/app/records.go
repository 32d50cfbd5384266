package app

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Records reads records and indexes. Only Visible, Query and QueryAll check rights.
// Scans see every write that was acknowledged before the call.
type Records struct{ core *view.Views }

// Get returns a record, or errs.ErrNotFound.
func (r Records) Get(id envelope.RecordID) (*domain.Record, error) { return r.core.Record(id) }

// Visible returns a record and its type, or errs.ErrNotFound if the subject may not see it.
func (r Records) Visible(p *policy.Policy, s domain.Subject, id envelope.RecordID) (*domain.Record, *domain.Definition, error) {
	return r.core.Visible(p, s, id)
}

// Anonymise replaces the names and numbers of a record's people in a text, for the fields that match.
func (r Records) Anonymise(def *domain.Definition, record *domain.Record, text, with string, match func(path string) bool) (string, error) {
	return r.core.ReplacePeople(def, record, text, with, match)
}

// WithoutReporter takes the reporter of a matter from outside out of a text.
func (r Records) WithoutReporter(record *domain.Record, text string) (string, error) {
	text, err := r.core.ReplaceReporter(record, text)
	return lookup.HideNumbers(text), err
}

// HasCue reports whether a text of a record reads as if it should be restricted.
func (r Records) HasCue(record *domain.Record, text string) (bool, error) {
	cues, err := r.core.CuesIn(record.Custodian, text)
	return len(cues.Found) > 0, err
}

// Accused returns the people whom a record accuses.
func (r Records) Accused(record *domain.Record) (policy.Accused, error) {
	return r.core.AccusedOf(record)
}

// KeptFrom reports whether an accusation is kept from everybody whom a form names as accused.
func (r Records) KeptFrom(record *domain.Record, named any) (bool, error) {
	return r.core.KeptFrom(record, named)
}

// NoteAbsences tells the box who is away today and who stands in for each. It decides by them who reads an accusation's complaint.
func (r Records) NoteAbsences(standIns map[string]string) { r.core.NoteAbsences(standIns) }

// AddPresentReader has the box name one more reader of an accusation whose readers are all away. It passes over some accounts.
func (r Records) AddPresentReader(ctx context.Context, record *domain.Record, unavailable []string) error {
	return r.core.AddPresentReader(ctx, record, unavailable)
}

// Relatives returns the other records of a record's complaint.
func (r Records) Relatives(record *domain.Record) ([]*domain.Record, error) {
	return r.core.Relatives(record)
}

// RequireKeys returns a refusal for people while the key of one of a record's values has not reached this box.
func (r Records) RequireKeys(record *domain.Record, values ...envelope.SealedField) error {
	return r.core.RequireKeys(record.ID, values)
}

// Deadlines returns the deadlines of a record.
func (r Records) Deadlines(p *policy.Policy, def *domain.Definition, record *domain.Record) ([]policy.Deadline, error) {
	return r.core.Deadlines(p, def, record)
}

// InEffect is false for a record that the county refused or whose import has not finished.
func (r Records) InEffect(record *domain.Record) (bool, error) { return r.core.Imported(record) }

// VersionOf returns the version of a record that holds a setting, also before it exists.
func (r Records) VersionOf(id envelope.RecordID) (string, error) { return r.core.VersionOf(id) }

// ParseVersion reads a record version that a client sent back.
func (r Records) ParseVersion(version string) (*envelope.OpID, error) {
	return r.core.ParseVersion(version)
}

// Query returns one page of the records that a caller may see.
func (r Records) Query(ctx context.Context, c policy.Caller, q view.Query) (view.Page, error) {
	return r.core.Records(ctx, c, q)
}

// QueryAll returns the records of all pages that pass keep.
func (r Records) QueryAll(ctx context.Context, c policy.Caller, q view.Query, keep func(lookup.Found) bool) ([]lookup.Found, error) {
	return r.core.Every(ctx, c, q, keep)
}

// Erasure says how far an erased record has been destroyed and what is left of it elsewhere. It is nil for any other record.
func (r Records) Erasure(record *domain.Record, lang string) (*api.Erasure, error) {
	return r.core.Erasure(record, lang)
}

// ErasingHeld says why an agreed erasure is not carried out even when its waiting period is over.
func (r Records) ErasingHeld(record *domain.Record, c records.Consent) (domain.Text, error) {
	return r.core.ErasingHeld(record, c)
}

// Lead returns the matter that a record was merged into, or else the record itself.
func (r Records) Lead(record *domain.Record) (*domain.Definition, *domain.Record, error) {
	return r.core.LeadOf(record)
}

// RetentionRuns says until when a record has to be kept. It is empty once that time is over.
func (r Records) RetentionRuns(def *domain.Definition, record *domain.Record) domain.Text {
	return r.core.RetentionRuns(def, record)
}

// NumberIndex returns the index prefix of the records in which this box can read an ID card or telephone number.
func (r Records) NumberIndex(number string) []byte {
	keys, _ := r.core.ID.Keys(r.core.Organisation())
	return records.KeyOf("p", ledger.MatchOf(keys.Match, number))
}

// Scan returns up to limit entries of an index, beginning behind the key after.
func (r Records) Scan(prefix, after []byte, reverse bool, limit int) ([]store.Hit, error) {
	if err := r.Refresh(); err != nil {
		return nil, err
	}
	return r.core.Store.Scan(prefix, after, reverse, limit)
}

// Merge iterates over several index prefixes in one order. Call Refresh first.
func (r Records) Merge(reverse bool, prefixes ...[]byte) *lookup.Sweep {
	return r.core.Sweep(reverse, prefixes...)
}

// Each visits the records of an index between two times in Unix milliseconds.
func (r Records) Each(prefix []byte, from, to int64, visit func(*domain.Record) error) error {
	if err := r.Refresh(); err != nil {
		return err
	}
	return r.core.EachBetween(prefix, from, to, visit)
}

// EachCopy visits the records that were made from another one.
func (r Records) EachCopy(origin envelope.RecordID, visit func(*domain.Record) error) error {
	return r.core.EachMadeFrom(origin, visit)
}

// EachQueued visits the records that wait in a named queue. A failure stops no other record.
func (r Records) EachQueued(queue string, visit func(*domain.Record) error) error {
	return r.core.EachAsked(queue, visit)
}

// Count returns the sum of the counters below a prefix.
func (r Records) Count(prefix ...string) (int64, error) { return r.core.Count(prefix...) }

// CountOverdue counts a tenant's open records of one type whose deadline has passed.
func (r Records) CountOverdue(tenant, kind string, now int64) (int64, error) {
	return r.core.Overdue(tenant, kind, now)
}

// CountConflicts counts the records on which people of this box must decide.
func (r Records) CountConflicts() (int64, error) { return r.core.AwaitDecision() }

// EachCounterBetween visits the counters between two keys.
func (r Records) EachCounterBetween(from, to []byte, visit func(key []byte, n int64) error) error {
	return r.core.Store.EachCount(from, to, visit)
}

// Changes returns entries of the change feed.
func (r Records) Changes(after uint64, limit int) ([]store.Change, error) {
	return r.core.Store.Changes(after, limit)
}

// Generation identifies the store whose change feed this is.
func (r Records) Generation() (string, error) { return r.core.Store.Generation() }

// Head returns the number of the newest entry in the change feed.
func (r Records) Head() (uint64, error) { return r.core.Store.Head() }

// Refresh brings indexes and counters up to date with every acknowledged write.
func (r Records) Refresh() error { return r.core.Listed() }

// Sync is Refresh, and also waits for the store's file and its change feed.
func (r Records) Sync(ctx context.Context) error { return r.core.Settled(ctx) }

// Reindex derives the index entries of some records again. With announce, they also enter the change feed.
func (r Records) Reindex(ids []envelope.RecordID, announce bool) error {
	return r.core.RefreshAs(ids, announce)
}

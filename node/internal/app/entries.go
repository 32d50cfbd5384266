package app

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// EntryType writes and reads one sort of custom entry. T is a struct whose JSON keys are those of the entry's fields.
type EntryType[T any] struct {
	declared matter.EntryType
	relay    matter.Relay
	matters  *matter.Matters
}

// DeclareEntry declares a sort of custom entry, which any matter takes in any state. Its name and keys are stored, so they must
// never change their meaning. It panics if the declaration is wrong.
func DeclareEntry[T any](reg *Registry, name string, title domain.Text, fields ...domain.Field) EntryType[T] {
	t := EntryType[T]{declared: matter.EntryType{Name: name, Title: title, Fields: fields}, matters: reg.open().Matters}
	var keys []string
	for member := range reflect.TypeFor[T]().Fields() {
		key, _, _ := strings.Cut(member.Tag.Get("json"), ",")
		keys = append(keys, key)
	}
	if !slices.EqualFunc(keys, fields, func(key string, f domain.Field) bool { return key == f.Key }) {
		panic(fmt.Sprintf("app: entry %s must declare the fields %q, in this order", name, keys))
	}
	if err := t.matters.DeclareEntry(t.declared); err != nil {
		panic("app: " + err.Error())
	}
	return t
}

// Relaying returns the type for entries in which the box writes down the words of somebody outside, so that they are screened.
func (t EntryType[T]) Relaying(relay matter.Relay) EntryType[T] {
	t.relay = relay
	return t
}

// Write appends an entry to a record. A repetition under the caller's idempotency key appends nothing.
func (t EntryType[T]) Write(ctx context.Context, c policy.Caller, id envelope.RecordID, value T) (*domain.Record, error) {
	d, err := t.Draft(c, id, value)
	if err != nil {
		return nil, err
	}
	return t.matters.SubmitOne(ctx, d)
}

// Draft checks and prepares an entry for Commands.Submit.
func (t EntryType[T]) Draft(c policy.Caller, id envelope.RecordID, value T) (*matter.Draft, error) {
	e := matter.EntryValues{Type: t.declared, Relay: t.relay}
	if err := convert(value, &e.Values); err != nil {
		return nil, err
	}
	return t.matters.DraftEntry(c, id, e)
}

// DraftAfter prepares an entry on a record that is created in the same request. The writer checks the caller's right.
func (t EntryType[T]) DraftAfter(c policy.Caller, create *matter.Draft, value T) (*matter.Draft, error) {
	e := matter.EntryValues{Type: t.declared, Relay: t.relay}
	if err := convert(value, &e.Values); err != nil {
		return nil, err
	}
	return t.matters.DraftEntryAfter(c, create, e)
}

// Written is an entry as it was read back.
type Written[T any] struct {
	Op    envelope.OpID
	By    envelope.Actor // its author, also if somebody else adopted it
	At    int64
	Value T
}

// In returns a record's entries of this type, oldest first, without their texts. It decrypts nothing and checks no right.
func (t EntryType[T]) In(r *domain.Record) ([]Written[T], error) {
	return t.Read(Text{record: r, open: func(*domain.Record, envelope.SealedField) (string, error) { return "", nil }})
}

// Read is In with the texts. One that is withheld, erased or not granted to this box is empty.
func (t EntryType[T]) Read(text Text) (all []Written[T], err error) {
	if text.err != nil {
		return nil, text.err
	}
	for _, e := range records.AllEntries(text.record) {
		if e.CustomName() != t.declared.Name {
			continue
		}
		values := e.CustomValues()
		for _, s := range e.Sealed {
			if key, isCustom := domain.CustomKey(s.Path); isCustom && s.Part == seal.Full {
				if values[key], err = text.Field(s); err != nil && !ledger.Unreadable(err) {
					return nil, err
				}
			}
		}
		written := Written[T]{Op: e.Op, By: text.record.AuthorOf(e), At: records.Happened(e)}
		if err := convert(values, &written.Value); err != nil {
			return nil, fmt.Errorf("entry %s: %w", t.declared.Name, err)
		}
		all = append(all, written)
	}
	return all, nil
}

// convert copies between a struct and a map by their JSON keys.
func convert(from, into any) error {
	data, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, into)
}

package domain

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// LevelFacts is the rules level from which facts are stored in the journal.
const LevelFacts = 3

// FactKind is the record type of facts. It is built in, and no definition can have its id.
var FactKind = envelope.DefinitionRef{ID: "box/fact", Version: 1}

// Limits of a fact, in bytes.
const (
	MaxFactKey   = 256
	MaxFactValue = 128 << 10
)

const (
	stepFact  = "put"
	stateFact = "stored"
)

var factDefinition = Definition{
	ID: FactKind.ID, Version: FactKind.Version, Level: LevelFacts, Title: Text{ZH: "系统记录", EN: "System record"},
	States: []State{{ID: stateFact, Closed: true}},
}

// FactDefinition describes fact records. It has no family and no steps, so no role can read or change one.
func FactDefinition() *Definition { return &factDefinition }

// Fact is a value that a box stores for a tenant under a key, such as "this matter was sent to that platform".
// Each key is one record. The highest version wins, so writes commute and never conflict.
type Fact struct {
	Set     string
	Key     string // any bytes
	Value   []byte // empty if the fact was deleted
	Version int64
}

// FactID is the id of the record that holds a tenant's fact.
func FactID(tenant, set, key string) (id envelope.RecordID) {
	sum := envelope.Sum([]byte("fengqiao/fact/1\x00" + tenant + "\x00" + set + "\x00" + key))
	copy(id[:], sum[1:])
	return id
}

// Operation returns the operation that stores the fact for a tenant.
func (f Fact) Operation(tenant string) *envelope.Operation {
	return &envelope.Operation{
		Record: FactID(tenant, f.Set, f.Key), Class: envelope.ClassB, Step: stepFact, Definition: FactKind,
		Actor: envelope.Actor{Organisation: tenant, Role: RoleBox}, Open: f.fields(),
	}
}

func (f Fact) fields() map[string]any {
	open := map[string]any{"set": f.Set, "key": hex.EncodeToString([]byte(f.Key)), "version": f.Version}
	var parts []string
	for part := range slices.Chunk([]byte(base64.StdEncoding.EncodeToString(f.Value)), foldedPart) {
		parts = append(parts, string(part))
	}
	if len(parts) > 0 {
		open["value"] = parts
	}
	return open
}

// parseFact reports whether the fields hold a well-formed fact and nothing else.
func parseFact(open map[string]any) (f Fact, ok bool) {
	f.Set, _ = open["set"].(string)
	f.Version, _ = open["version"].(int64)
	hexKey, hasKey := open["key"].(string)
	parts, _ := open["value"].([]string)
	key, keyErr := hex.DecodeString(hexKey)
	value, valueErr := base64.StdEncoding.Strict().DecodeString(strings.Join(parts, ""))
	f.Key, f.Value = string(key), value
	return f, hasKey && keyErr == nil && valueErr == nil && envelope.CheckIdentifier(f.Set) == nil && f.Version > 0 &&
		len(key) <= MaxFactKey && len(value) <= MaxFactValue && len(open) == 3+min(len(value), 1)
}

// IsFact reports whether the record holds a fact.
func (r *Record) IsFact() bool { return r.Definition == FactKind }

// Fact returns the fact that the record holds.
func (r *Record) Fact() Fact {
	f, _ := parseFact(r.Open) // The fold has validated it.
	return f
}

// fact folds an operation on a fact. The record depends on the winning operation alone. A box that stood in for the tenant
// may still write after the seat has left it, because what it sent or received meanwhile did happen.
func (f *folding) fact(r *Record) (*Record, envelope.Verdict) {
	op, tenant := f.op, f.op.Actor.Organisation
	fact, valid := parseFact(op.Open)
	switch {
	case op.Definition != FactKind || op.Level < LevelFacts || r != nil && !r.IsFact():
		return r, *verdict(envelope.Invalid, ReasonDefinition)
	case op.Step != stepFact || op.Class != envelope.ClassB:
		return r, *verdict(envelope.Invalid, ReasonStep)
	case op.Actor.Role != RoleBox || !f.rules.Authority(op) && !f.lent():
		return r, *verdict(envelope.Unauthorised, ReasonAuthority)
	case !valid || len(op.Sealed) > 0 || op.Record != FactID(tenant, fact.Set, fact.Key):
		return r, *verdict(envelope.Invalid, ReasonInput)
	}
	if r != nil {
		old := r.Fact()
		if cmp.Or(cmp.Compare(fact.Version, old.Version), bytes.Compare(fact.Value, old.Value), op.ID().Compare(r.LastA)) <= 0 {
			return r, applied
		}
	}
	return &Record{
		ID: op.Record, Definition: FactKind, State: stateFact, Custodian: tenant, Holder: tenant, Reporter: tenant, Epoch: 1,
		CreatedAt: op.At, ChangedAt: op.At, Open: maps.Clone(op.Open), LastA: op.ID(),
		Steps: []Entry{{Op: op.ID(), Step: stepFact, Actor: op.Actor, At: op.At, Time: op.Time, To: stateFact}},
	}, applied
}

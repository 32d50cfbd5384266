package matter

import (
	"uuid"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Draft is one step on one record that has not been committed yet.
type Draft struct {
	Caller policy.Caller
	Def    *domain.Definition
	Ref    envelope.DefinitionRef
	Step   *domain.Step
	Record envelope.RecordID
	Values Values                 // the parsed input, with its texts in the clear
	Fields []envelope.SealedField // Values.Text encrypted, and Request.Sealed
	Frames []*envelope.KeyFrame   // the keys that were made for them
	Open   map[string]any         // values that only the box may set, such as files, cards and quotes
	Trial  bool                   // It is a dry run, so a guard must keep nothing of it.
	// Unlocks names the fields that a feature sets with this amendment, although LockedFields keeps the caller from correcting them.
	Unlocks []string

	Outside *Outside // is set on the creation of a matter that came from outside
	Relay   Relay    // as in Input
	Held    bool     // The screening has restricted this creation, and named its first readers.

	before    *domain.Record // the record when the step was authorised; nil for a new one
	input     *Input         // awaits the stage parse
	completer completer      // awaits the stage complete
	seen      *envelope.OpID // the version of the record that the caller saw
	first     *Draft         // a step on the same record that is written before this one
	isCopy    bool           // It erases a copy together with its matter, whose consent counts.

	mac  []byte // of the request
	key  string // the idempotency key of a decision by the county
	n, m uint16 // It is draft n of m in its request.
}

// DraftCreate parses a creation for Submit. An empty step is the kind's first creating step.
func (b *Matters) DraftCreate(c policy.Caller, id envelope.RecordID, kind, step string, in Input) (*Draft, error) {
	d, err := b.creation(c, id, kind, step, in)
	if err != nil {
		return nil, err
	}
	return d, b.parseDraft(d)
}

// DraftStep authorises and parses a step for Submit.
func (b *Matters) DraftStep(c policy.Caller, id envelope.RecordID, step, seen string, in Input) (*Draft, error) {
	d, err := b.authoriseStep(Request{Caller: c, Record: id, Step: step, Seen: seen, Input: in})
	if err != nil {
		return nil, err
	}
	d.mac = b.requestMAC(id.String(), step, seen, in)
	return d, b.parseDraft(d)
}

// DraftInForce parses a step of the kind's version in force, for a record that the same request restates first.
// The commit checks the caller's right.
func (b *Matters) DraftInForce(c policy.Caller, r *domain.Record, stepID string, in Input) (*Draft, error) {
	p := b.Ledger.Policy.Load()
	def, ref, known := p.Kind(r.Definition.ID)
	if !known {
		return nil, errs.ErrUnknownKind
	}
	step, known := def.Step(stepID)
	if !known {
		return nil, errs.ErrNotFound
	}
	d := &Draft{Caller: c, Def: def, Ref: ref, Step: step, Record: r.ID}
	return d, b.Parse(p, d, r, in)
}

// DraftAfter parses a step on a record that is created in the same request. The commit checks the caller's right.
func (b *Matters) DraftAfter(c policy.Caller, create *Draft, stepID string, in Input) (*Draft, error) {
	step, known := create.Def.Step(stepID)
	if !known {
		return nil, errs.ErrNotFound
	}
	d := &Draft{Caller: c, Def: create.Def, Ref: create.Ref, Step: step, Record: create.Record}
	return d, b.Parse(b.Ledger.Policy.Load(), d, nil, in)
}

// Precede has other steps on the same record written before a draft. All are refused if the record has changed since r.
func Precede(d *Draft, r *domain.Record, before ...*Draft) {
	if d.seen == nil {
		d.seen = &r.LastA
	}
	for _, step := range before {
		step.first, d.first = d.first, step
	}
}

// NewRecordID is a UUID of version 7 (RFC 9562). Records made one after another lie side by side in the store, so that
// a transaction touches few pages, and keep their order within a millisecond. Nothing reads the time back.
func NewRecordID() envelope.RecordID {
	return envelope.RecordID(uuid.NewV7())
}

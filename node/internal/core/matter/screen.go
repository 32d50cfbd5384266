package matter

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Message is a write as the stage screen sees it.
type Message struct {
	Sender policy.Caller
	Key    string     // is the same for all writes of a request, also when that is repeated
	Drafts []*Draft   // without the companions that the stage complete adds
	Texts  []SentText // what a person typed or the box relays
}

// SentText is a text that a person typed, with the first draft that stores it.
type SentText struct {
	Draft       *Draft
	Path, Value string
}

// Outside marks the creation of a matter that a citizen or another system sent. The box writes it in their place.
type Outside struct {
	Words        string // as the source sent them, where the fields have them cut or added to
	Confidential bool   // The sender asks for that.
	History      bool   // It tells of the past, so its words of danger do not ring.
	About        string // names those who must not read it, beside those whom it mentions itself
}

// Relay says that a step of the box has the words of somebody outside.
type Relay uint8

// The zero Relay is for the box's own words.
const (
	Relayed            Relay = iota + 1
	RelayedFromCitizen       // They are held whole, for any reason for which a new report would be.
	RelayedAfterAlarm        // Its channel rings for a cry by itself, also when the step cannot be taken.
)

// Screener reads a message for words of danger and for accusations, and may restrict its drafts.
// It returns nil if nothing more is to be written.
type Screener func(Message) (FollowUp, error)

// FollowUp gets the completed drafts of a write, and returns the alarms and held matters that are written together with them.
type FollowUp func(completed []*Draft) ([]*Draft, error)

// screen passes everything that a person or another system sent to the screening. The box's own words and copies are not read.
func (b *Matters) screen(_ context.Context, w *write) (err error) {
	m := Message{Sender: w.Caller}
	for _, d := range w.drafts {
		for ; d != nil; d = d.first {
			m.Drafts = append(m.Drafts, d)
		}
	}
	if m.Texts = typedTexts(w, m.Drafts); len(m.Texts) == 0 && m.Drafts[0].Outside == nil {
		return nil
	}
	m.Key = w.Caller.User.String() + "/" + cmp.Or(w.Caller.Request, w.Caller.Key, NewRecordID().String())
	w.followUp, err = b.StepHooks.Screen(m)
	return err
}

// typedTexts returns each text of the drafts that a person typed, once. A planned write may also carry texts over from other
// records, so there only the words of the request count.
func typedTexts(w *write, drafts []*Draft) (texts []SentText) {
	if w.Caller.User.IsZero() && drafts[0].Relay == 0 && !slices.ContainsFunc(drafts, hasOthersWords) {
		return nil
	}
	seen := map[string]bool{"": true}
	add := func(d *Draft, path, value string) {
		if !seen[value] {
			seen[value], texts = true, append(texts, SentText{d, path, value})
		}
	}
	typed := w.Input.texts()
	for _, d := range drafts {
		for _, t := range d.Values.Text {
			if field, known := d.Def.FieldAt(t.Path); known && field.Sensitivity == domain.SenseSecret {
				continue
			}
			if d.Relay != 0 || w.plan == nil && !d.Caller.User.IsZero() || slices.Contains(typed, t.Value) {
				add(d, t.Path, t.Value)
				continue
			}
			for _, part := range typed {
				if strings.Contains(t.Value, part) {
					add(d, t.Path, part)
				}
			}
		}
	}
	return texts
}

// texts returns the strings of an input as the stage parse stores them.
func (in Input) texts() (all []string) {
	values := slices.Concat(slices.Collect(maps.Values(in.Fields)), slices.Collect(maps.Values(in.Inputs)), []any{in.Note, in.Wording})
	if in.Answer != nil {
		values = append(values, *in.Answer)
	}
	for _, value := range values {
		all = append(all, strings.TrimSpace(norm.NFC.String(records.Text(value))))
	}
	slices.Sort(all)
	return all
}

// ReplaceText gives one text of a parsed draft another value, and encrypts that.
func (b *Matters) ReplaceText(d *Draft, existing *domain.Record, path, value string) error {
	s, err := b.sealerFor(b.Ledger.Policy.Load(), d, existing)
	if err != nil {
		return err
	}
	text := &d.Values.Text[slices.IndexFunc(d.Values.Text, func(t TextValue) bool { return t.Path == path })]
	text.Value = value
	if err := s.Add(path, value, text.mask); err != nil {
		return err
	}
	d.Fields = append(slices.DeleteFunc(d.Fields, func(f envelope.SealedField) bool { return f.Path == path }), s.Fields...)
	d.Frames = append(d.Frames, s.Frames...)
	envelope.SortSealed(d.Fields)
	return nil
}

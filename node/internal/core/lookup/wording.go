package lookup

import (
	"bytes"
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
)

// Wording is what the desk confirmed for the units from which a reporter is withheld. The zero value says that there is none.
type Wording struct {
	Text released.Text[released.Unit]
	Note *domain.Entry
	Own  bool // The note is on the matter itself, and not on its source.
	// carried is the time up to which a converted matter only repeats its source, whose wording this is.
	carried int64
}

// Covers reports whether the wording was given after an entry, and so stands for its words too.
func (w Wording) Covers(e *domain.Entry) bool {
	return w.Note != nil && (e.At <= w.carried || isBefore(e, w.Note))
}

func isBefore(a, b *domain.Entry) bool {
	return cmp.Or(cmp.Compare(a.At, b.At), a.Op.Compare(b.Op)) < 0
}

// IsWording reports whether an entry of a matter is a wording. Anybody can mark a note, so only one of the desk's counts.
func IsWording(r *domain.Record, e *domain.Entry) bool {
	return marks.Of(*e) == marks.Wording && policy.ActsAsKeeper(e.Actor, r)
}

// WordingOf returns the newest wording of a matter, or of the report that was converted into it.
func (b *Lookup) WordingOf(r *domain.Record) (w Wording, err error) {
	if source := domain.ProtectionOf(r).Source; source != nil {
		const sameRequest = 1000 // ms
		if w, err = b.WordingOf(source); err != nil {
			return w, err
		}
		w.Own, w.carried = false, r.CreatedAt+sameRequest
	}
	for i := range r.Appended {
		e := &r.Appended[i]
		note := records.FullValue(e.Sealed, domain.InNote)
		if note == nil || !IsWording(r, e) || w.Note != nil && isBefore(e, w.Note) {
			continue
		}
		text, err := b.Ledger.Open(r, *note)
		if err != nil && !ledger.Unreadable(err) {
			return Wording{}, err
		}
		if w = (Wording{}); err == nil {
			w = Wording{Text: released.Confirmed[released.Unit](text), Note: e, Own: true}
		}
	}
	return w, nil
}

// IsReportedField reports whether a field of a matter from outside holds its reporter's words. A correction leaves them theirs.
func IsReportedField(def *domain.Definition, r *domain.Record, path string) bool {
	field, known := def.FieldAt(path)
	if !known || !field.Sealed() && field.Type != domain.TypePoint || field.Sensitivity == domain.SenseSecret || path == "external_number" {
		return false
	}
	return path == "rating_text" || slices.Contains(r.Steps[0].Changed, strings.TrimSuffix(path, "/exact"))
}

// ownMarks are those of the notes in which the box or the staff speak, although they come by the steps of an outsider.
var ownMarks = []marks.Mark{marks.HasOutcome, marks.Interim, marks.Joined, marks.Notable, marks.SameAs,
	marks.TakenBack, marks.Twin, marks.Remark}

// IsReportedNote reports whether the note of an entry came from outside.
func IsReportedNote(e *domain.Entry) bool {
	return e.Actor.Role == domain.RoleBox && (e.Effect == domain.Note || strings.HasPrefix(e.Step, "outer_")) &&
		!slices.Contains(ownMarks, marks.Of(*e))
}

// EntryWith returns the entry that holds a note, or nil. A late step comes first, because whoever adopts it repeats its note.
func EntryWith(r *domain.Record, f envelope.SealedField) *domain.Entry {
	isIt := func(s envelope.SealedField) bool { return bytes.Equal(s.Box, f.Box) }
	for _, late := range r.Late {
		if slices.ContainsFunc(late.Sealed, isIt) {
			return &domain.Entry{Op: late.Op, Step: late.Step, Actor: late.Actor, At: late.At}
		}
	}
	for _, entries := range [][]domain.Entry{r.Appended, r.Steps} {
		for i := range entries {
			if slices.ContainsFunc(entries[i].Written(), isIt) {
				return &entries[i]
			}
		}
	}
	return nil
}

// CopiedFrom returns the duplicate from which a note repeats an addition, or nil.
func (b *Lookup) CopiedFrom(r *domain.Record, note string) (*domain.Record, error) {
	if _, _, isCopy := marks.CutCopiedAddition(note); !isCopy {
		return nil, nil
	}
	relatives, err := b.Ledger.Relatives(r)
	for _, other := range relatives {
		if other.Definition.ID == r.Definition.ID && records.IsCopiedAddition(note, other) {
			return other, nil
		}
	}
	return nil, err
}

// Redact takes out of a reporter's words what patterns recognise of them. They miss much, so the result is only a proposal.
func (b *Lookup) Redact(r *domain.Record, text string) (string, error) {
	text, err := b.ReplaceReporter(r, text)
	said, unread := b.PlainValues(r, "reporter_name")
	text = replaceAll(text, deidentify.Speakers(text), theReporter)
	if name := []rune(records.Text(said["reporter_name"])); len(name) == 3 && !strings.ContainsAny(string(name[1:]), "先女小大老阿师某") {
		// Neighbours know them by their given name, which a street may have too.
		text = regexp.MustCompile(regexp.QuoteMeta(string(name[1:]))+`([^路街巷村桥]|$)`).ReplaceAllString(text, theReporter+"$1")
	}
	return chatNames.ReplaceAllString(HideNumbers(text), "$1***"), errors.Join(err, unread)
}

var chatNames = regexp.MustCompile(`((?:微信|(?i:qq))号?[是为:： ]*)[A-Za-z0-9][\w-]{4,}`)

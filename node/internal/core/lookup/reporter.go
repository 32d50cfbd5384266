package lookup

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// IdentifiesReporter reports whether a field of a matter from outside says who reported it.
// People whom staff added later are not the reporter, unless they called about it themselves.
func IdentifiesReporter(def *domain.Definition, r *domain.Record, path string) bool {
	field, known := def.FieldAt(path)
	if source := domain.ProtectionOf(r).Source; source != nil && def.Family == domain.FamilyMediation { // The caller is its first party.
		return known && field.Sensitivity == domain.SenseIdentity && strings.HasPrefix(path, "parties/0/") && records.NamesCaller(source)
	}
	return known && field.Sensitivity == domain.SenseIdentity && len(r.Steps) > 0 &&
		(strings.HasPrefix(path, "reporter_") || strings.HasPrefix(path, "petitioners/") || slices.Contains(r.Steps[0].Changed, path) ||
			addedByCall(r, path))
}

// addedByCall reports whether a value came with a repeated call, which c2a23a44 wrote as a correction and then a marked note.
func addedByCall(r *domain.Record, path string) bool {
	const sameRequest = 5000 // ms
	return slices.ContainsFunc(r.Appended, func(call domain.Entry) bool {
		return marks.Of(call) == marks.CalledAgain && slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
			return e.Actor == call.Actor && e.At <= call.At && call.At-e.At < sameRequest && slices.Contains(e.Changed, path)
		})
	})
}

const theReporter = "反映人"

// ReplaceReporter replaces, in any text, the reporter's name and telephone as the fields or the words of a report give them.
func (b *Lookup) ReplaceReporter(r *domain.Record, text string) (string, error) {
	for ; r != nil; r = domain.ProtectionOf(r).Source {
		def, known := b.Ledger.Policy.Load().Definition(r.Definition)
		if !known {
			return "", errs.ErrUnknownKind
		}
		said, err := b.PlainValues(r, "content", "facts")
		if err != nil {
			return "", err
		}
		text, err = b.Anonymise(def, r, text, theReporter, func(path string) bool { return IdentifiesReporter(def, r, path) })
		if err != nil {
			return "", err
		}
		text = replaceAll(text, deidentify.Speakers(records.Text(said["content"])+records.Text(said["facts"])), theReporter)
	}
	return text, nil
}

// telephones matches a mobile number as domain.MaskText leaves it, and a landline. In a village the last digits say whose it is.
var telephones = regexp.MustCompile(`\b(?:86)?1\d\d\*{4}\d{4}\b|\b0\d{2,3}[-) ）]?[2-9]\d{6,7}\b|` +
	`((?:电话|号码|座机|短号|联系方式)[是为:： ]*)\d{6,8}\b`)

// HideNumbers takes the telephone numbers out of a text, and masks the other numbers of persons.
func HideNumbers(text string) string {
	if text = domain.MaskText(text); !strings.ContainsAny(text, "0123456789") {
		return text
	}
	return telephones.ReplaceAllString(text, "$1***")
}

// ReplaceQuotes replaces, in a text, a matter's title and description and the names and telephones of its people.
func (b *Lookup) ReplaceQuotes(def *domain.Definition, r *domain.Record, text, with string) (string, error) {
	const shortest = 6 // characters; fewer are ordinary words such as 火灾
	said, err := b.PlainValues(r, "content", domain.FieldTitle)
	if err != nil {
		return "", err
	}
	quotes := slices.DeleteFunc([]string{records.Text(said["content"]), records.Text(said[domain.FieldTitle])},
		func(quote string) bool { return utf8.RuneCountInString(quote) < shortest })
	return b.Anonymise(def, r, replaceAll(text, quotes, with), with, func(string) bool { return true })
}

func replaceAll(text string, words []string, with string) string {
	for _, word := range words {
		text = strings.ReplaceAll(text, word, with)
	}
	return text
}

// Anonymise replaces, in a text, the names and telephones that the chosen fields of a record hold.
func (b *Lookup) Anonymise(def *domain.Definition, r *domain.Record, text, with string, chosen func(path string) bool) (string, error) {
	for _, s := range r.Sealed {
		field, known := def.FieldAt(s.Path)
		if !known || s.Part != seal.Full || field.Mask != domain.MaskName && field.Mask != domain.MaskPhone || !chosen(s.Path) {
			continue
		}
		value, err := b.Ledger.Open(r, s)
		switch {
		case ledger.Unreadable(err):
		case err != nil:
			return "", err
		case field.Mask == domain.MaskPhone:
			text = replacePhone(text, value)
		case utf8.RuneCountInString(value) > 1 && !slices.Contains(noNames, value):
			text = strings.ReplaceAll(text, value, with)
		}
	}
	return text, nil
}

// noNames stand in a name field where the caller gave none.
var noNames = []string{"匿名", "不详", "来电人", "市民", "群众", "村民", "居民", "先生", "女士"}

const shortestPhone = 7 // digits

// replacePhone hides a telephone number, also where it is written in groups.
func replacePhone(text, phone string) string {
	digits := strings.FieldsFunc(strings.Join(strings.Split(phone, ""), " "), func(r rune) bool { return r < '0' || r > '9' })
	if len(digits) < shortestPhone || !strings.ContainsAny(text, "0123456789") {
		return text
	}
	return regexp.MustCompile(strings.Join(digits, "[ -]?")).ReplaceAllString(text, "***")
}

package lookup

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/seal"
)

// IdentifiesReporter reports whether a field of a matter from outside says who reported it.
// People whom staff added later are not the reporter.
func IdentifiesReporter(def *domain.Definition, r *domain.Record, path string) bool {
	field, known := def.FieldAt(path)
	return known && field.Sensitivity == domain.SenseIdentity && len(r.Steps) > 0 &&
		(strings.HasPrefix(path, "reporter_") || strings.HasPrefix(path, "petitioners/") || slices.Contains(r.Steps[0].Changed, path))
}

// WithoutReporter returns a sealed value as it is shown to somebody who may not learn the reporter.
func WithoutReporter(b *Lookup, def *domain.Definition, r *domain.Record, f envelope.SealedField, text string) (string, error) {
	if IdentifiesReporter(def, r, f.Path) {
		return "", nil
	}
	sentFromOutside := f.Path != domain.InNote && slices.Contains(r.Steps[0].Changed, f.Path)
	for _, e := range r.Appended {
		if !slices.ContainsFunc(e.Sealed, func(s envelope.SealedField) bool { return bytes.Equal(s.Box, f.Box) }) {
			continue
		}
		if records.MarkOf(e) == records.MarkReporter {
			return "", nil
		}
		sentFromOutside = e.Actor.Role == domain.RoleBox
	}
	text, err := ReplacePeople(b, def, r, text, "反映人", func(path string) bool { return IdentifiesReporter(def, r, path) })
	if sentFromOutside { // a reporter may give a number in the text alone
		text = domain.MaskText(text)
	}
	return text, err
}

// ReplacePeople replaces, in a text, the names and telephones that the chosen fields of a record hold.
func ReplacePeople(b *Lookup, def *domain.Definition, r *domain.Record, text, with string, chosen func(path string) bool) (string, error) {
	for _, s := range r.Sealed {
		field, known := def.FieldAt(s.Path)
		if !known || s.Part != seal.Full || field.Mask != domain.MaskName && field.Mask != domain.MaskPhone || !chosen(s.Path) {
			continue
		}
		value, err := b.Open(r, s)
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

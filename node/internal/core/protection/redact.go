package protection

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// This file takes people out of texts by patterns. They miss much, so no rule rests on them alone.

const theReporter = "反映人"

// replaceReporter replaces, in any text, the reporter's name and telephone as the fields or the words of a report give them.
func (b *Rules) replaceReporter(r *domain.Record, text string) (string, error) {
	for ; r != nil; r = sourceOf(r) {
		def, known := b.ledger.Policy.Load().Definition(r.Definition)
		if !known {
			return "", errs.ErrUnknownKind
		}
		said, err := b.lookup.PlainValues(r, "content", "facts")
		if err != nil {
			return "", err
		}
		text, err = b.Anonymise(def, r, text, theReporter, func(path string) bool { return Identifies(r, path) })
		if err != nil {
			return "", err
		}
		text = replaceAll(text, deidentify.Speakers(records.Text(said["content"])+records.Text(said["facts"])), theReporter)
	}
	return text, nil
}

// WithoutReporter takes the reporter and all telephone numbers out of a text that staff wrote.
func (b *Rules) WithoutReporter(r *domain.Record, text string) (string, error) {
	text, err := b.replaceReporter(r, text)
	return HideNumbers(text), err
}

// Redact takes out of a reporter's words what patterns recognise of them.
func (b *Rules) Redact(r *domain.Record, text string) (string, error) {
	text, err := b.replaceReporter(r, text)
	said, unread := b.lookup.PlainValues(r, "reporter_name")
	return withoutCaller(text, records.Text(said["reporter_name"])), errors.Join(err, unread)
}

// RedactDraft is Redact, or in an emergency RedactButPlace, for a report that is still being typed.
func RedactDraft(text, name, phone string, emergency bool) string {
	text = HideNumbers(replacePhone(text, phone))
	if redacted := withoutCaller(replaceName(text, name, theReporter), name); !emergency || !nameMayLead(text, redacted) {
		return redacted
	}
	return text
}

// nameMayLead reports whether the reporter's name does more in a text than say who is speaking.
func nameMayLead(text, redacted string) bool {
	return strings.Contains(reporterSpeaks.ReplaceAllString(redacted, ""), theReporter) || ownHome.MatchString(text)
}

func withoutCaller(text, name string) string {
	text = replaceAll(text, deidentify.Speakers(text), theReporter)
	if runes := []rune(name); len(runes) == 3 && !strings.ContainsAny(string(runes[1:]), "先女小大老阿师某") {
		// Neighbours know them by their given name, which a street may have too.
		text = regexp.MustCompile(regexp.QuoteMeta(string(runes[1:]))+`([^路街巷村桥]|$)`).ReplaceAllString(text, theReporter+"$1")
	}
	return chatNames.ReplaceAllString(HideNumbers(text), "$1***")
}

func replaceName(text, name, with string) string {
	if utf8.RuneCountInString(name) < 2 || slices.Contains(noNames, name) {
		return text
	}
	for _, title := range formsOfAddress {
		text = strings.ReplaceAll(text, name+title, name)
	}
	return strings.ReplaceAll(text, name, with)
}

// formsOfAddress go with the name before them.
var formsOfAddress = []string{"先生", "女士", "小姐", "同志", "师傅", "老师", "阿姨", "大姐", "大哥", "大妈", "大伯", "大爷"}

var chatNames = regexp.MustCompile(`((?:微信|(?i:qq))号?[是为:： ]*)[A-Za-z0-9][\w-]{4,}`)

var (
	reporterSpeaks = regexp.MustCompile(theReporter + `(?:说|称|反映|来电|报告)|(?:我是|我叫|来电人)` + theReporter + `(?:[\pP\s]|$)`)
	ownHome        = regexp.MustCompile(`[我他她自]们?家|家[里中]`)
)

// RedactButPlace is Redact for words that lead to an emergency. In a village a name is an address, so the reporter's name
// stays unless it only says who is speaking and their home is not mentioned.
func (b *Rules) RedactButPlace(r *domain.Record, text string) (string, error) {
	redacted, err := b.Redact(r, text)
	if err != nil || !nameMayLead(text, redacted) {
		return redacted, err
	}
	def, _ := b.ledger.Policy.Load().Definition(r.Definition) // Redact has found it.
	text, err = b.Anonymise(def, r, text, "", func(path string) bool { return strings.HasSuffix(path, "phone") })
	return HideNumbers(text), err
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
func (b *Rules) ReplaceQuotes(def *domain.Definition, r *domain.Record, text, with string) (string, error) {
	const shortest = 6 // characters; fewer are ordinary words such as 火灾
	said, err := b.lookup.PlainValues(r, "content", domain.FieldTitle)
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
func (b *Rules) Anonymise(def *domain.Definition, r *domain.Record, text, with string, chosen func(path string) bool) (string, error) {
	for _, s := range r.Sealed {
		field, known := def.FieldAt(s.Path)
		if !known || s.Part != seal.Full || field.Mask != domain.MaskName && field.Mask != domain.MaskPhone || !chosen(s.Path) {
			continue
		}
		value, err := b.ledger.Open(r, s)
		switch {
		case ledger.Unreadable(err):
		case err != nil:
			return "", err
		case field.Mask == domain.MaskPhone:
			text = replacePhone(text, value)
		default:
			text = replaceName(text, value, with)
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

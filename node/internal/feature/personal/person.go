package personal

import (
	"path"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
)

// How a record was found, the surest first.
const (
	byNumber  = "number"  // a party has the person's ID card, or their telephone and no other name
	byName    = "name"    // a party has the name or the telephone, and may be somebody else
	byMention = "mention" // a text or an attachment has the name or a number
)

var matches = []string{byNumber, byName, byMention}

// person is whom a request is about.
type person struct {
	name, idcard string
	phones       []string
}

// personOf reads the person from a request.
func personOf(request app.Text) (person, error) {
	values, err := request.Values("reporter_name", "idcard", "reporter_phone", "former_phone")
	p := person{name: strings.TrimSpace(records.Text(values["reporter_name"])), idcard: domain.NormalIDCard(records.Text(values["idcard"]))}
	for _, field := range []string{"reporter_phone", "former_phone"} {
		if phone := records.Text(values[field]); phone != "" {
			p.phones = append(p.phones, domain.SoughtNumber(phone))
		}
	}
	return p, err
}

func (p person) hasName(name string) bool {
	found, ok := deidentify.Left(name, []deidentify.Secret{{Word: p.name}})
	return ok && found == strings.TrimSpace(name)
}

func (p person) hasNumber(number string) bool {
	n := domain.SoughtNumber(number)
	return n == p.idcard || slices.Contains(p.phones, n)
}

// isIn reports whether a text has the person's name or one of their numbers.
func (p person) isIn(text string) bool {
	if _, named := deidentify.Left(text, []deidentify.Secret{{Word: p.name}}); named {
		return true
	}
	_, numbers := domain.SplitNumbers(text)
	return slices.ContainsFunc(numbers, p.hasNumber)
}

// linesOf returns the lines of a text that mention the person. A semicolon ends a line too, since lists are also typed that way.
func (p person) linesOf(text string) string {
	lines := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("\r\n\u2028;；", r) })
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return !p.isIn(line) }), "\n")
}

// party is what the fields of a record say of one human being.
type party struct{ name, otherName, idcard, otherIDCard, phone, otherPhone bool }

// partyOf names whom a field describes: "parties/0/" for parties/0/phone, "reporter" for reporter_phone.
func partyOf(field string) string {
	group, key := path.Split(field)
	for _, detail := range []string{"name", "phone", "idcard", "address"} {
		if key == detail {
			return group
		}
		key = strings.TrimSuffix(key, "_"+detail)
	}
	return group + key
}

func (t *party) add(p person, mask domain.Mask, text string) {
	switch mask {
	case domain.MaskName:
		t.name = t.name || p.hasName(text)
		t.otherName = t.otherName || !p.hasName(text) && isName(text)
	case domain.MaskIDCard:
		t.idcard = t.idcard || p.hasNumber(text)
		t.otherIDCard = t.otherIDCard || !p.hasNumber(text)
	case domain.MaskPhone, domain.MaskLandline:
		t.phone = t.phone || p.hasNumber(text)
		t.otherPhone = t.otherPhone || !p.hasNumber(text)
	}
}

// isName is false for words such as 匿名, which stand where a caller gave no name and are never masked.
func isName(text string) bool { return domain.MaskValue(domain.MaskName, text) != text }

// match says how surely the party is the person, or "" if it is somebody else.
func (t party) match() string {
	switch {
	case t.idcard:
		return byNumber
	case t.otherIDCard:
		return ""
	case t.phone && (t.name || !t.otherName):
		return byNumber
	case t.name || t.phone:
		return byName
	}
	return ""
}

// isOwn reports whether the party's other details may be given to the person. A relative on the same telephone is not.
func (t party) isOwn() bool { return t.match() == byNumber || t.match() == byName && t.name }

// isNamesake reports whether the party has the person's name and another ID card.
func (t party) isNamesake() bool { return t.name && t.otherIDCard && !t.idcard }

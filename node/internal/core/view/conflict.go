package view

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// A party chooses or accepts the mediator (People's Mediation Law, article 23), so
// people hear of a mediator, or a member of the committee, who bears a party's name.

var (
	aside    = regexp.MustCompile(`[（(\[【][^）)\]】]*[）)\]】]`)
	severals = regexp.MustCompile(`等\s*[0-9０-９一二两三四五六七八九十]*\s*(人|户)?$`)
	numbers  = regexp.MustCompile(`[+0-9０-９][-0-9０-９ ]{5,}`) // a telephone that stands beside a name
	titles   = regexp.MustCompile(`(先生|女士|同志|老师|师傅|老板|本人|夫妇|夫妻|一家|两人|二人)+$`)
	office   = regexp.MustCompile(`(公司|厂|店|铺|行|社|所|站|局|部|院|校|会|中心|超市|市场|集团|工作室)$`)
)

// foldName is the form in which names are compared: without blanks and signs, and of
// variant characters the common one.
func (b *Views) foldName(name string) string {
	if b.ViewHooks.WordsOf != nil {
		name = strings.Join(b.ViewHooks.WordsOf(name), "")
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, name)
}

// namesIn are the names that people write in one field: 王 建国（户主）、李秀英等3人.
func (b *Views) namesIn(text string) (names []string) {
	text = numbers.ReplaceAllString(aside.ReplaceAllString(text, ""), "、")
	for _, part := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("、，,；;：:/\n", r) }) {
		part = titles.ReplaceAllString(severals.ReplaceAllString(strings.TrimSpace(part), ""), "")
		if name := b.foldName(part); len([]rune(name)) > 1 {
			names = append(names, name)
		}
	}
	return names
}

// bears reports whether words name a person: with the name alone, or with it among
// others, as in 村民王建国 and 王建国和李秀英. One character more makes another name
// of it (王建国华, 欧阳建国), and an office that is called so is nobody.
func bears(words, name string) bool {
	before, after, found := strings.Cut(words, name)
	if words == name || !found {
		return found
	}
	apart := func(rest string) bool { return len([]rune(rest)) != 1 }
	whole := len([]rune(name)) > 2 || after == "" || strings.ContainsRune("和与及跟同", []rune(after)[0])
	return whole && apart(before) && apart(after) && !office.MatchString(words)
}

// Conflicts names the parties whose name is also that of a mediator or of a member
// of the committee.
func (v *Viewer) Conflicts(def *domain.Definition, fields map[string]any) []string {
	out := []string{}
	assigned, _ := matter.StringList(fields[records.FieldAssigned])
	committee, _ := fields[domain.FieldCommittee].(string)
	var staff []string
	for _, member := range v.Policy.PeopleAt(committee) {
		assigned = append(slices.Clip(assigned), member.ID.String())
	}
	for _, account := range assigned {
		if name := v.Box.foldName(v.AccountName(account)); len([]rune(name)) > 1 {
			staff = append(staff, name)
		}
	}
	for path, value := range fields {
		text, _ := value.(string)
		if text = strings.TrimSpace(text); text == "" || !slices.Contains(def.Search.Names, records.PatternOf(path)) ||
			slices.Contains(out, text) {
			continue
		}
		if slices.ContainsFunc(v.Box.namesIn(text), func(words string) bool {
			return slices.ContainsFunc(staff, func(name string) bool { return bears(words, name) })
		}) {
			out = append(out, text)
		}
	}
	slices.Sort(out)
	return out
}

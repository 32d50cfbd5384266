package personal

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
)

// DataPassage is one line of the answer, in which other people are blacked out.
type DataPassage struct {
	Label string `json:"label"`
	Text  string `json:"text"`
	// Certain is the text without the names that were only guessed. It is empty if nothing was guessed.
	Certain string `json:"certain,omitempty"`
}

// fingerprint tells whether a record still gives the passages that were reviewed.
func fingerprint(passages []DataPassage) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", passages))
	return hex.EncodeToString(sum[:8])
}

// passages returns what the person is given of a record.
func (q *request) passages(h *holding) (out []DataPassage) {
	own, others := q.words(h)
	black := func(label, text string) DataPassage {
		p := DataPassage{Label: label}
		if p.Text, p.Certain = deidentify.BlackOut(text, own, others); p.Certain == p.Text {
			p.Certain = ""
		}
		return p
	}
	for _, v := range q.inOrder(h) {
		label, t := q.label(h, v), h.parties[v.party()]
		switch mentions := q.person.isIn(v.text); {
		case v.isCustom() && v.field == nil: // This release cannot tell whose words those are, so they only help to find the record.
		case !mentions && !h.isOwn(), !mentions && v.mask() != domain.MaskName && h.isOfOther(v.path),
			!mentions && v.mask() == "" && v.former && h.wasOfOther(v):
		case v.mask() != "" && t.isOwn(), v.field != nil && v.field.Type == domain.TypePoint:
			out = append(out, DataPassage{Label: label, Text: v.text})
		case v.mask() != "" && !mentions:
			out = append(out, DataPassage{Label: label, Text: deidentify.Black})
		case !h.isOwn() || v.listsPeople():
			if lines := q.person.linesOf(v.text); lines != "" {
				out = append(out, black(label, lines))
			}
		default:
			out = append(out, black(label, v.text))
		}
	}
	names := h.attached
	if h.isOwn() {
		out, names = slices.Concat(out, q.codes(h), q.course(h)), nil
		for _, f := range records.FilesAsAttached(h.Record) {
			if name := q.app.Files.Name(h.Def, h.Record, f); !q.namesAccusation(name) {
				names = append(names, name)
			}
		}
	}
	for _, name := range names {
		out = append(out, black("附件", name))
	}
	return out
}

// inOrder lists the present values as the kind lists its fields, and then the history.
func (q *request) inOrder(h *holding) []value {
	index := func(fields []domain.Field, key string) int {
		return slices.IndexFunc(fields, func(f domain.Field) bool { return f.Key == key })
	}
	place := func(v value) []int {
		parts := strings.Split(v.path, "/")
		at := index(h.Def.Fields, parts[0])
		switch {
		case v.entry != nil:
			return []int{len(h.Def.Fields) + 1}
		case at < 0: // a document
			return []int{len(h.Def.Fields)}
		case len(parts) == 3: // an item of a group
			item, _ := strconv.Atoi(parts[1])
			return []int{at, item, index(h.Def.Fields[at].Fields, parts[2])}
		}
		return []int{at}
	}
	return slices.SortedStableFunc(slices.Values(h.values), func(a, b value) int { return slices.Compare(place(a), place(b)) })
}

// isOfOther reports whether a field belongs to another person's item of a group, as their address or a remark on them does.
func (h *holding) isOfOther(field string) bool {
	item, _ := path.Split(field)
	t, isParty := h.parties[item]
	return item != "" && isParty && !t.isOwn()
}

// wasOfOther reports whether a replaced value belongs to an item of a group that then described somebody else.
func (h *holding) wasOfOther(v value) bool {
	item, _ := path.Split(v.path)
	t, isParty := h.parties[domain.OpText(v.entry.Op)+item]
	return item != "" && isParty && !t.isOwn()
}

// words returns the person's own names and numbers in a record, and those of everybody else whom the box knows.
func (q *request) words(h *holding) (own []string, others []deidentify.Secret) {
	own = append([]string{q.person.name, q.person.idcard}, q.person.phones...)
	for _, v := range h.values {
		switch {
		case v.mask() == "" || v.mask() == domain.MaskName && !isName(v.text):
		case h.parties[v.party()].isOwn():
			own = append(own, v.text)
		default:
			others = append(others, deidentify.OfPerson(v.mask(), v.text)...)
		}
	}
	for _, id := range q.view.Policy.People(q.record.Custodian) {
		if name, known := q.app.Directory.PersonalName(id); known {
			others = append(others, deidentify.Secret{Word: name, Instead: deidentify.Staff})
		}
	}
	return own, others
}

func (q *request) label(h *holding, v value) string {
	switch {
	case v.former:
		return q.fieldTitle(h.Def, v.path, v.field) + "（" + day(v.entry.At) + " 更改前）"
	case v.entry != nil:
		return day(v.entry.At) + " " + q.view.EntryTitle(h.Def, v.entry)
	}
	return q.fieldTitle(h.Def, v.path, v.field)
}

// fieldTitle puts the title of its group or document before that of a field.
func (q *request) fieldTitle(def *domain.Definition, at string, field *domain.Field) string {
	parts := strings.Split(at, "/")
	if len(parts) == 1 {
		return field.Title.ZH
	}
	if document, ok := def.Document(parts[1]); ok && parts[0] == "documents" {
		return document.Title.ZH + "：" + field.Title.ZH
	}
	if group := slices.IndexFunc(def.Fields, func(f domain.Field) bool { return f.Key == parts[0] }); group >= 0 {
		return def.Fields[group].Title.ZH + "：" + field.Title.ZH
	}
	return field.Title.ZH
}

// codes returns the values that are not encrypted, in one passage. Those that name staff are left out.
func (q *request) codes(h *holding) []DataPassage {
	var all []string
	for _, at := range slices.Sorted(maps.Keys(h.Record.Open)) {
		field, known := h.Def.FieldAt(at)
		if !known || h.isOfOther(at) || field.Table == "accounts" ||
			slices.Contains([]domain.FieldType{domain.TypeAccount, domain.TypeRef, domain.TypePoint}, field.Type) {
			continue
		}
		if text := q.view.ValueText(h.Def, field, h.Record.Open[at]); text != "" {
			all = append(all, field.Title.ZH+"："+text)
		}
	}
	if len(all) == 0 {
		return nil
	}
	return []DataPassage{{Label: "其他登记项", Text: strings.Join(all, "；")}}
}

// course says when a record changed its state, and at which office.
func (q *request) course(h *holding) []DataPassage {
	var all []string
	for _, e := range records.StandingSteps(h.Record) {
		if e.To != "" && e.To != e.From {
			all = append(all, day(e.At)+" "+q.view.StateTitle(h.Def, e.To)+"（"+q.view.Policy.Name(e.Actor.Organisation)+"）")
		}
	}
	if len(all) == 0 {
		return nil
	}
	return []DataPassage{{Label: "办理经过", Text: strings.Join(all, "；")}}
}

func day(at int64) string { return records.ClockTime(at)[:len("2006-01-02")] }

package protection

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// This file gives each reader their form of a decrypted text. Stored words are never changed.

const longestTitle = 40 // characters

// reading is one person's look at one record.
type reading struct {
	*Rules
	Access
	c   policy.Caller
	def *domain.Definition
	r   *domain.Record
}

// Text returns a decrypted value as a caller may read it. It is empty if they get nothing of it.
func (b *Rules) Text(c policy.Caller, def *domain.Definition, r *domain.Record, f envelope.SealedField, text string) (string, error) {
	field, isField := def.FieldAt(f.Path)
	if c.User.IsZero() || isField && field.Sensitivity == domain.SenseSecret {
		return text, nil
	}
	rd := reading{b, b.AccessOf(c, r), c, def, r}
	if isField && IsReport(r) && (HoldsWords(r, f.Path) || Identifies(r, f.Path)) {
		return rd.reportedField(f.Path, text)
	}
	e := EntryWith(r, f)
	if e == nil || e.Actor.User == c.User || isField && field.Sensitivity == domain.SenseIdentity {
		return text, nil
	}
	if _, _, isCopy := marks.CutCopiedAddition(text); isCopy && def.ID == records.KindEvent && !IsReport(r) {
		rd.Access = b.accessTo(c, r) // A call was merged into a sensor's event.
	}
	switch {
	case !isField && IsWording(r, e):
		return rd.wordingNote(e, text)
	case !isField && IsReportedEntry(e):
		return rd.reportedNote(e, text)
	}
	return rd.staffText(e, text)
}

func (rd reading) say(zh, en string) string { return domain.Text{ZH: zh, EN: en}.In(rd.c.Lang) }

func (rd reading) reportedField(path, text string) (string, error) {
	switch {
	case !rd.Reads(rd.r, path):
		return "", nil
	case rd.Reporter || Identifies(rd.r, path):
		return text, nil
	case rd.Words || path != domain.FieldTitle && !records.IsStory(path):
		return rd.redacted(rd.r, text)
	}
	w, err := rd.WordingOf(rd.r)
	if err != nil {
		return "", err
	}
	if path == domain.FieldTitle && (w.Note != nil || rd.r.Has("content") || !rd.lacksWords(w)) {
		return rd.title(w)
	}
	danger, err := rd.danger(w, text)
	if story := strings.TrimSpace(w.Text.String() + "\n" + danger); story != "" || err != nil {
		return story, err
	}
	return rd.say("来件原文由值班室保管，值班室还没有转述。着急的请打电话问。",
		"The desk keeps the report and has not worded it yet. Call there if it cannot wait."), nil
}

func (rd reading) title(w Wording) (string, error) {
	if w.Note != nil {
		return w.Text.FirstLine().Cut(longestTitle).String(), nil
	}
	subject, err := rd.Subject(rd.def, rd.r, rd.c.Lang)
	if status.IsOpen(rd.def, rd.r) {
		subject += rd.say("（待值班室转述）", " (not worded yet)")
	}
	return subject, err
}

// Subject calls a matter by its village and its topic, or else its type or kind.
func (b *Rules) Subject(def *domain.Definition, r *domain.Record, lang string) (string, error) {
	tables, what := b.ledger.Kinds.Embedded, def.Title
	if field, typed := def.FieldAt(def.Search.Type); typed && tables.HasCode(nil, field.Table, r.Text(field.Key)) {
		what = tables.Label(field.Table, r.Text(field.Key))
	}
	topics, err := b.lookup.TopicsOf(def, r)
	if topics.Public != "" && topics.Public != topic.Other {
		what = tables.Label(topic.Table, topics.Public)
	}
	return strings.TrimSpace(b.ledger.Policy.Load().Name(r.Text(domain.FieldVillage)) + " " + what.In(lang)), err
}

// lacksWords reports whether the reader needs the report itself to attend an emergency: its place stands nowhere else,
// or nobody has worded what a colleague saw.
func (rd reading) lacksWords(w Wording) bool {
	return rd.Emergency && (!rd.r.Has(FieldPlace) || w.Note == nil && !rd.Mentioned && isObservation(rd.r))
}

var clauses = regexp.MustCompile(`[^，。！？；,!?;\n]+[，。！？；,!?;\n]*`)

// danger returns what somebody who attends an emergency reads of a reporter's text, beside the wording.
func (rd reading) danger(w Wording, text string) (string, error) {
	if !rd.lacksWords(w) {
		if !rd.Emergency || w.Note != nil {
			return "", nil
		}
		return rd.Danger(rd.r)
	}
	if rd.Mentioned {
		accuses := func(clause string) bool { return rd.MayAccuse(clause)(rd.c.User.String()) && !danger.In(clause) }
		text = strings.Join(slices.DeleteFunc(clauses.FindAllString(text, -1), accuses), "")
	}
	text, err := rd.RedactButPlace(rd.r, text)
	if strings.Contains(w.Text.String(), text) {
		return "", err
	}
	return text, err
}

// Scene returns the place of a cry and its danger for somebody on shift, who need not see the matter. A restricted one gives only
// the few words of danger, since its story is for its team.
func (b *Rules) Scene(c policy.Caller, def *domain.Definition, r *domain.Record) (place, danger string, err error) {
	said, err := b.lookup.PlainValues(r, FieldPlace, "content", domain.FieldTitle)
	if err != nil {
		return "", "", err
	}
	rd := reading{b, b.AccessOf(c, r), c, def, r}
	rd.Emergency = true
	if place = records.Text(said[FieldPlace]); place != "" || domain.Restricted(def, r) {
		danger, err = b.Danger(r)
		return place, danger, err
	}
	danger, err = rd.danger(Wording{}, cmp.Or(records.Text(said["content"]), records.Text(said[domain.FieldTitle])))
	return "", danger, err
}

// Danger returns the few words by which a report says what the danger is, such as 落水. It is empty if there are none.
func (b *Rules) Danger(r *domain.Record) (string, error) {
	var words []string
	for f := range reportedValues(r) {
		text, err := b.open(r, f)
		if err != nil {
			return "", err
		}
		words = append(words, danger.Words(text)...)
	}
	slices.Sort(words)
	return strings.Join(slices.Compact(words), "、"), nil
}

// redacted returns a reporter's words for somebody who reads them without learning who that is.
func (rd reading) redacted(from *domain.Record, text string) (string, error) {
	switch {
	case rd.AccessOf(rd.c, from).Reporter || isObservation(from):
		return text, nil
	case rd.Emergency:
		return rd.RedactButPlace(from, text)
	}
	return rd.Redact(from, text)
}

// wordingNote hides an earlier wording from those who do not read the report. It may have been corrected because it said too much.
func (rd reading) wordingNote(e *domain.Entry, text string) (string, error) {
	w, err := rd.WordingOf(rd.r)
	if rd.Words || w.Note != nil && w.Note.Op == e.Op {
		return text, err
	}
	return rd.say("（见值班室最新的转述）", "(See the desk's latest wording.)"), err
}

func (rd reading) reportedNote(e *domain.Entry, text string) (string, error) {
	if marks.Of(*e) == marks.Reporter && !(rd.Reporter && rd.Words) {
		return "", nil
	}
	if rd.Words {
		duplicate, err := rd.CopiedFrom(rd.r, text)
		if err != nil {
			return "", err
		}
		return rd.redacted(cmp.Or(duplicate, rd.r), text)
	}
	w, err := rd.WordingOf(rd.r)
	switch {
	case err != nil:
		return "", err
	case rd.Emergency && !rd.r.Has(FieldPlace):
		return rd.danger(Wording{}, text)
	case w.Covers(e):
		return rd.say("（见值班室最新的转述）", "(See the desk's latest wording.)"), nil
	}
	return rd.say("（有补充，值班室还没有转述）", "(Something was added. The desk has not worded it yet.)"), nil
}

// staffText returns what a colleague wrote. Only somebody who could know the reporter can name them. Replacing the name in
// other people's texts would let a unit try out names.
func (rd reading) staffText(e *domain.Entry, text string) (string, error) {
	accusation, err := rd.accusationOf(rd.r, e, text, rd.c.User)
	if err != nil || accusation {
		return "", err
	}
	if rd.Mentioned && !rd.Author && rd.isBeforeSending(e) { // Its readers spoke of the report itself.
		return "", nil
	}
	if rd.Reporter && len(rd.r.Children) == 0 || !rd.mayKnowReporter(e.Actor) {
		return text, nil
	}
	reports := []*domain.Record{rd.r}
	for _, id := range records.Duplicates(rd.r) {
		duplicate, err := rd.ledger.Record(id)
		if err == nil {
			reports = append(reports, duplicate)
		} else if !errors.Is(err, errs.ErrNotFound) {
			return "", err
		}
	}
	for _, report := range reports {
		if err == nil && !rd.AccessOf(rd.c, report).Contact {
			text, err = rd.replaceReporter(report, text)
		}
	}
	return text, err
}

// isBeforeSending reports whether an entry is older than the first one that gave the matter to the reader or told them of it.
func (rd reading) isBeforeSending(e *domain.Entry) bool {
	p := rd.ledger.Policy.Load()
	for _, sending := range records.AllEntries(rd.r) {
		for _, target := range append([]string{sending.Target}, records.SentTo(&sending)...) {
			isFor := func(a envelope.Actor) bool { return isAddressed(p, rd.r, a, target) }
			if target != rd.r.Custodian && slices.ContainsFunc(rd.c.Actors(), isFor) {
				return isBefore(e, &sending)
			}
		}
	}
	return true
}

func (rd reading) mayKnowReporter(by envelope.Actor) bool {
	r := rd.r
	return by.Role == domain.RoleBox || isDesk(by.Role, r) || by == r.Author() || r.Definition.ID != records.KindEvent ||
		r.CreatedAt < rd.upgradedAt || records.IsEmergency(r) || slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return marks.Of(e) == marks.Released && slices.ContainsFunc(records.SentTo(&e), func(to string) bool {
			return to == by.User.String() || domain.Within(rd.ledger.Policy.Load(), by.Organisation, to)
		})
	})
}

// LooseReport returns what somebody at the desk gets of words that came from a telephone and belong to no matter.
func (b *Rules) LooseReport(c policy.Caller, tenant, words, phone string) (shownWords, shownPhone string) {
	cries := danger.In(words)
	switch mentioned := b.MayAccuse(words)(c.User.String()); {
	case mentioned && cries:
		return strings.Join(danger.Words(words), "、"), ""
	case mentioned:
		return "", ""
	case isCentre(b.ledger.Policy.Load(), c.User, tenant) || cries && c.OnShift():
		return words, phone
	}
	return HideNumbers(words), ""
}

// StoryInResponse returns what a caller reads of a story that a response took from a report.
func (b *Rules) StoryInResponse(
	c policy.Caller, def *domain.Definition, response, report *domain.Record, f envelope.SealedField, text string,
) (string, error) {
	a, e := b.AccessOf(c, report), EntryWith(response, f)
	if a.ReadsWords() || e == nil || marks.Of(*e) != marks.FactsCarried {
		return text, nil
	}
	a.Emergency = status.IsOpen(def, response)
	if place, has := response.SealedAt(FieldPlace, seal.Full); has && !report.Has(FieldPlace) {
		report = report.Clone() // The response says where it is.
		report.Sealed = append(report.Sealed, place)
		envelope.SortSealed(report.Sealed)
	}
	kind, known := b.ledger.Policy.Load().Definition(report.Definition)
	if !known {
		return "", errs.ErrUnknownKind
	}
	return reading{b, a, c, kind, report}.reportedField(f.Path, text)
}

// Locks reports whether the caller may not correct a field, because they do not read it as it stands.
func (b *Rules) Locks(c policy.Caller, def *domain.Definition, r *domain.Record, path string) (bool, error) {
	a := b.AccessOf(c, r)
	if a.Reporter || !HoldsWords(r, path) && !Identifies(r, path) {
		return false, nil
	}
	f, has := r.SealedAt(path, seal.Full)
	if Identifies(r, path) || !has {
		return Identifies(r, path) || !a.Words && (records.IsStory(path) || strings.HasPrefix(path, "people/")), nil
	}
	stored, err := b.open(r, f)
	if err != nil {
		return true, err
	}
	read, err := b.Text(c, def, r, f, stored)
	return read != stored, err
}

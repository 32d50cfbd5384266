package protection

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
)

// Wording is what the desk confirmed for those who do not read the report. The zero value says that there is none.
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

// IsWording reports whether an entry of a matter is a wording. Anybody can mark a note, so only one of the desk's counts.
func IsWording(r *domain.Record, e *domain.Entry) bool {
	return marks.Of(*e) == marks.Wording && ByDesk(e.Actor, r)
}

// IsWorded reports whether a matter has a wording, and nothing was reported or corrected since. It decrypts nothing.
func IsWorded(r *domain.Record) bool {
	var wording, report *domain.Entry
	for e := range r.Entries {
		told := IsReportedEntry(e) || slices.ContainsFunc(e.Changed, func(path string) bool { return slices.Contains(toldFields, path) })
		if IsWording(r, e) && (wording == nil || isBefore(wording, e)) {
			wording = e
		} else if told && (report == nil || isBefore(report, e)) {
			report = e
		}
	}
	return wording != nil && (report == nil || isBefore(report, wording))
}

// WordingOf returns the newest wording of a matter, or of the report that was converted into it.
func (b *Rules) WordingOf(r *domain.Record) (w Wording, err error) {
	if source := sourceOf(r); source != nil {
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
		text, err := b.ledger.Open(r, *note)
		if err != nil && !ledger.Unreadable(err) {
			return Wording{}, err
		}
		if w = (Wording{}); err == nil {
			w = Wording{Text: released.Confirmed[released.Unit](text), Note: e, Own: true}
		}
	}
	return w, nil
}

// CopiedFrom returns the duplicate from which a note repeats an addition, or nil.
func (b *Rules) CopiedFrom(r *domain.Record, note string) (*domain.Record, error) {
	if _, _, isCopy := marks.CutCopiedAddition(note); !isCopy {
		return nil, nil
	}
	relatives, err := b.ledger.Relatives(r)
	for _, other := range relatives {
		if other.Definition.ID == r.Definition.ID && records.IsCopiedAddition(note, other) {
			return other, nil
		}
	}
	return nil, err
}

// MayWord reports whether the caller belongs to the desk that reads a matter and words it for others.
func (b *Rules) MayWord(c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	p, a := b.ledger.Policy.Load(), b.AccessOf(c, r)
	note, known := def.Step(records.StepNote)
	c = AsDesk(c, r)
	return known && !r.Erased && a.ReadsWords() && lookup.See(p, c.Subject, def, r).Sight == domain.SightTeam &&
		policy.MayTake(p, c, def, note, r)
}

var (
	houseNumber = regexp.MustCompile(`[\d一二三四五六七八九十]+[号室]`)
	// A day of the month has the same form, and so has the number of a block of flats or a pole.
	notAHouse = regexp.MustCompile(`(?:月|上个?|这个?|本|每)[\d一二三四五六七八九十]+号|[\d一二三四五六七八九十]+号(?:楼|电?线?杆|路灯|线|台风)`)
	// A clerk often leaves out whose family it is: 老婆残疾证快到期了.
	ownCircumstance = regexp.MustCompile(`(?:我|她|他|其|反映人)(?:家的?|的)?(?:爸|妈|爹|娘|男人|女人|父|母|妻|爱人|儿|女儿|孩子|孙|外孙|哥|姐|弟|妹)|` +
		`丈夫|老公|老婆|老伴|老头子|婆婆|公公|(?:我|她|他|反映人)(?:家?就?住|家?隔壁|对门|屋后|一个人)|我家|我是[^，。]{1,12}的`)
)

// Concerns returns why a proposed wording needs an edit or an explicit yes. r has the matter's village and units.
// Whoever goes to an emergency needs the house and the people in it, so there only a mention is a concern.
func (b *Rules) Concerns(r *domain.Record, wording string) (concerns []domain.Text, err error) {
	t, err := b.textIn(r, wording, math.MaxInt64)
	add := func(words, zh, en string) {
		if words != "" {
			concerns = append(concerns, domain.Text{ZH: zh + "：" + words, EN: en + ": " + words})
		}
	}
	var staff []string
	for _, m := range t.mentions {
		if m.form != unitName {
			staff = append(staff, m.word)
		}
	}
	if add(strings.Join(staff, "、"), "提到了干部", "It mentions staff"); records.IsEmergency(r) {
		return concerns, err
	}
	others := slices.DeleteFunc(deidentify.People(wording), func(name string) bool {
		return slices.ContainsFunc(staff, func(word string) bool { return strings.Contains(word, name) || strings.Contains(name, word) })
	})
	add(strings.Join(others, "、"), "写到了人名", "It names somebody")
	add(houseNumber.FindString(notAHouse.ReplaceAllString(strings.ReplaceAll(wording, " ", ""), "")), "写到了门牌", "It has a house number")
	add(ownCircumstance.FindString(wording), "写到了反映人自己的情况", "It tells of the caller's own circumstances")
	return concerns, err
}

// MentionedUnits returns the units of a tenant that get no contact, because a report mentions them or one of their people.
// draft is the text of a report that is not stored yet.
func (b *Rules) MentionedUnits(r *domain.Record, draft string) (units []string, err error) {
	var t text
	if len(r.Steps) > 0 {
		t, err = b.reportText(r)
	} else {
		t, err = b.textIn(r, draft, 0)
	}
	if err != nil || len(t.mentions) == 0 {
		return nil, err
	}
	for code := range t.p.ByCode {
		if t.p.TenantOf(code) != code && t.speaksOfUnit(code) {
			units = append(units, code)
		}
	}
	slices.Sort(units)
	return units, nil
}

package registers

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/precedent"
)

// DraftProposals is what is proposed while a matter is being written.
type DraftProposals struct {
	Type    *api.Usual         `json:"type,omitempty"`  // to preselect; from the words alone, whichever type the draft has
	Topic   *api.Usual         `json:"topic,omitempty"` // of an event: the one that it has if it is saved like this
	Units   []Proposal         `json:"units"`
	Learned *precedent.Learned `json:"learned,omitempty"` // what closed matters say; missing while there are too few
}

// askedUnit is the input of a step that names the receiving unit.
const askedUnit = "to"

// Types of an event.
const (
	typeDispute     = "02"
	typePublicOrder = "03"
	typeEmergency   = "07"
)

// Quarrels and violence have proposals in every township, also before it has entered its list of responsibilities.
var (
	violenceWords = strings.Fields("动手 打架 打起来 打人 打伤 殴打 斗殴 互殴 持刀 拿刀 动刀 砍人 行凶 家暴")
	quarrelWords  = strings.Fields("吵架 争吵 吵起来 口角 争执 对骂")
	otherMeanings = regexp.MustCompile(`动手[术能]|(自己|自行)动手|(没|没有|未)(动手|打架|打人|打起来)|打人工`)
)

// conflictIn returns the words by which an event tells of violence and of a quarrel.
func conflictIn(m matched) (violence, quarrel string) {
	if m.def.ID != records.KindEvent {
		return "", ""
	}
	if firstOf(violenceWords, m.text) != "" {
		violence = firstOf(violenceWords, otherMeanings.ReplaceAllString(m.text, " "))
	}
	return violence, firstOf(quarrelWords, m.text)
}

// setTexts enters the words of a matter. Of an event it notes the topic, and whether they tell of abuse in a family, of a child,
// or of a sexual kind.
func (m *matched) setTexts(p *policy.Policy, texts map[string]any) error {
	for _, key := range m.def.Search.Text {
		m.text += records.Text(texts[key]) + "\n"
	}
	if m.def.ID != records.KindEvent || strings.TrimSpace(m.text) == "" {
		return nil
	}
	m.topic = topic.Of(records.Text(texts[domain.FieldTitle]), records.Text(texts["content"]), p.Name(m.record.Text(domain.FieldVillage)))
	if chosen := topic.ByCode(m.record.Text(records.FieldTopic)); chosen != nil && chosen != m.topic.Topic {
		m.topic = topic.Match{Topic: chosen}
	}
	cues, err := catalog.Cues()
	m.abuse = slices.ContainsFunc(cues, func(c catalog.Cue) bool { return c.Violent && c.Told(m.text) != "" })
	return err
}

// firstOf returns the one of some words that stands first in a text, or "".
func firstOf(words []string, text string) (first string) {
	place := len(text)
	for _, word := range words {
		if at := strings.Index(text, word); at >= 0 && at < place {
			first, place = word, at
		}
	}
	return first
}

// withConflictUnits puts the police first for violence and for an urgent quarrel, and adds the justice office for a quarrel.
// An emergency for which nothing is found goes to the office for emergencies. So does danger to life that no keyword matches.
func (l responsibilities) withConflictUnits(viewer *view.Viewer, m matched, items []Proposal) []Proposal {
	named := func(office, reason string) (out []Proposal) {
		if code := l.station(office); code != "" {
			out = append(out, Proposal{Title: viewer.Policy.Name(code), Reason: reason, Values: map[string]any{askedUnit: code}})
		}
		return out
	}
	violence, quarrel := conflictIn(m)
	if m.outgrewType() {
		items = slices.DeleteFunc(items, func(item Proposal) bool { return !item.byWords })
	}
	urgent := m.record.Text(records.FieldUrgency) == "urgent" || m.grave()
	switch {
	case violence != "":
		items = append(named("police", mentions(viewer, violence)), items...)
	case m.abuse:
		items = append(named("police", viewer.Say("涉及暴力或威胁", "it tells of violence or threats")), items...)
	case quarrel != "" && urgent:
		items = append(named("police", viewer.Say("情况紧急，", "urgent, and ")+mentions(viewer, quarrel)), items...)
	}
	if quarrel != "" {
		// It stands before what fits by its type alone, and before what is unsure.
		at := slices.IndexFunc(items, func(item Proposal) bool { return item.fits == 1 || item.Unsure })
		if at < 0 {
			at = len(items)
		}
		items = slices.Insert(items, at, named("justice", mentions(viewer, quarrel))...)
	}
	if len(items) == 0 && m.grave() {
		return named("emergency", viewer.Say("情况危急", "it is an emergency"))
	}
	return items
}

// withLearnedUnits adds the units that similar matters went to. One that is sure comes first. The others follow
// what the list of responsibilities finds by words, and precede what it finds by the type alone.
// The likeliest also precedes the shipped list, which does not know the township.
func withLearnedUnits(viewer *view.Viewer, m matched, items []Proposal) []Proposal {
	if m.learned == nil {
		return items
	}
	for place, unit := range m.learned.Units.Choices {
		item := Proposal{Title: unit.Text, Reason: viewer.Say("以往相似事项交此办理", "similar matters went there"),
			Values: map[string]any{askedUnit: unit.Value}, Unsure: !unit.Sure, fits: wordFits}
		beatsShipped := place == 0 && !m.grave()
		at := slices.IndexFunc(items, func(x Proposal) bool { return x.fits < wordFits || x.shipped && beatsShipped })
		if at < 0 {
			at = len(items)
		}
		if listed := slices.IndexFunc(items, func(x Proposal) bool { return x.Values[askedUnit] == unit.Value }); listed >= 0 {
			reasons := []string{items[listed].Reason, item.Reason}
			if items[listed].fits < wordFits {
				slices.Reverse(reasons) // A button has room for the first reason only.
			}
			item, at = items[listed], min(at, listed)
			item.Reason, item.fits = strings.Join(reasons, viewer.Say("；", "; ")), max(item.fits, wordFits)
			item.Unsure = item.Unsure && !unit.Sure
			items = slices.Delete(items, listed, listed+1)
		}
		if unit.Sure && !leadsEmergency(m, items) {
			at = 0
		}
		items = slices.Insert(items, at, item)
	}
	return items
}

// leadsEmergency reports whether the list of responsibilities names a unit for an emergency, which habit must not displace.
func leadsEmergency(m matched, items []Proposal) bool {
	return len(items) > 0 && m.grave()
}

// grave reports whether the matter is an emergency by its urgency or its type, or becomes one when it is dispatched.
func (m matched) grave() bool {
	return m.cry || records.IsEmergency(m.record) || m.isEmergency(m.record.Text(m.def.Search.Type))
}

// outgrewType reports whether somebody is in danger in a matter of an everyday type. That type does not say who can help.
func (m matched) outgrewType() bool {
	return !m.isEmergency(m.record.Text(m.def.Search.Type)) && (m.cry || records.IsEmergency(m.record) && danger.In(m.text))
}

// counterNames are the names under which townships run their service counter.
var counterNames = regexp.MustCompile(`(便民|为民|政务|行政|党群)服务(中心|大厅|站)`)

// unfit reports whether a unit must not be proposed, whatever speaks for it. A service counter sends nobody to an emergency.
func (m matched) unfit(p *policy.Policy, code string) bool {
	unit := p.ByCode[code]
	return unit != nil && m.grave() && (counterNames.MatchString(unit.Name) || slices.ContainsFunc(unit.Aliases, counterNames.MatchString))
}

// dropUnfitChoices takes the unfit units out of what past matters say, which pages also show by itself.
func (m matched) dropUnfitChoices(p *policy.Policy) {
	if m.learned != nil {
		units := &m.learned.Units
		units.Choices = slices.DeleteFunc(units.Choices, func(c precedent.LearnedChoice) bool {
			return m.unfit(p, c.Value) || m.isAbout(p, c.Value)
		})
	}
}

func (m matched) isEmergency(typ string) bool {
	return m.def.ID == records.KindEvent && typ == typeEmergency
}

// distinctUnits keeps the first proposal of each unit that is open, and gives it the unit's short name.
func distinctUnits(p *policy.Policy, tenant string, items []Proposal) []Proposal {
	out, seen := []Proposal{}, map[string]bool{}
	for _, item := range items {
		if code := records.Text(item.Values[askedUnit]); code != "" {
			if unit := p.ByCode[code]; unit == nil || unit.Closed || seen[code] {
				continue
			}
			seen[code], item.Unit = true, p.Name(code)
			if p.ByCode[code].Level == domain.LevelStation {
				item.Unit = shortName(p.Name(tenant), item.Unit)
			}
		}
		out = append(out, item)
	}
	return out
}

// shortName drops the township from the name of one of its units: in 枫桥镇, 枫桥派出所 is 派出所.
func shortName(tenant, unit string) string {
	for _, ending := range []string{"", "镇", "乡", "街道"} {
		if rest, ok := strings.CutPrefix(unit, strings.TrimSuffix(tenant, ending)); ok && utf8.RuneCountInString(rest) >= 3 {
			return rest
		}
	}
	return unit
}

// draftProposals proposes a type, a topic and units for an unsaved matter. Nobody is proposed where somebody is accused,
// or where the form asks whether somebody is: the likeliest unit is often the accused's own.
func (b *Registers) draftProposals(c *route.Call, in api.SimilarInput) (DraftProposals, error) {
	out := DraftProposals{Units: []Proposal{}}
	p := b.app.Node.Policy()
	def, _, known := p.Kind(in.Kind)
	if !known {
		return out, errs.ErrUnknownKind
	}
	draft := &domain.Record{Custodian: p.HomeOf(c.Caller, b.app.Node.Organisation()), Open: map[string]any{}}
	m := matched{def: def, record: draft}
	for _, f := range def.Fields {
		if code, ok := in.Fields[f.Key].(string); ok && isCoded(&f) {
			draft.Open[f.Key] = code
		}
	}
	err := m.setTexts(p, in.Fields)
	if err != nil {
		return out, err
	}
	viewer := b.app.Views.For(c.Caller)
	if m.learned, err = b.past.ForDraft(viewer, def, draft, in.Fields); err != nil {
		return out, err
	}
	out.Learned = m.learned
	if t := m.topic.Topic; t != nil {
		out.Topic = &api.Usual{Path: records.FieldTopic, Value: t.Code, Text: viewer.Say(t.ZH, t.EN)}
	}
	list, err := b.responsibilitiesOf(c, draft.Custodian, []string{askedUnit})
	if err != nil {
		return out, err
	}
	if path, code := def.Search.Type, list.likelyType(m); code != "" {
		out.Type = &api.Usual{Path: path, Value: code, Text: viewer.FieldText(def, path, code)}
		if draft.Text(path) == "" {
			draft.Open[path] = code
		}
	}
	asked, err := viewer.Protect(def, in.Fields)
	if err != nil {
		return out, err
	}
	if domain.Accuses(def, draft) || asked != nil && domain.Accuses(def, &domain.Record{Open: map[string]any{asked.Path: asked.Value}}) {
		out.Learned = nil
		return out, nil
	}
	m.wanted = b.fitsOf(def, draft)
	if m.mentioned, err = b.app.Records.Protection.MentionedUnits(draft, m.text); err != nil {
		return out, err
	}
	m.dropUnfitChoices(p)
	out.Units = b.best(viewer, list, m, []string{askedUnit})
	return out, nil
}

// likelyType returns the type to preselect, or "". What past matters say for sure comes before the list of responsibilities,
// but never makes violence, a quarrel or an emergency into something else.
func (l responsibilities) likelyType(m matched) string {
	switch violence, quarrel := conflictIn(m); {
	case quarrel != "":
		return typeDispute
	case violence != "" || m.abuse:
		return typePublicOrder
	}
	listed := cmp.Or(l.listedType(m), l.typeOf(m))
	if !m.isEmergency(listed) && m.learned != nil {
		if types := m.learned.Types.Choices; len(types) > 0 && types[0].Sure {
			return types[0].Value
		}
	}
	return listed
}

// listedType returns the type of the entries whose words fit the text best, or "" if they disagree. An emergency wins a tie.
func (l responsibilities) listedType(m matched) string {
	field, typed := m.def.FieldAt(m.def.Search.Type)
	if !typed || field.Table == "" {
		return ""
	}
	best, likely := 0, ""
	for _, e := range l.proposers {
		// A single character, such as 火 in 火锅, says too little.
		words := slices.DeleteFunc(e.wordsIn(m.text), func(word string) bool { return utf8.RuneCountInString(word) < 2 })
		for _, f := range e.register.Fields {
			codes, _ := e.values[f.Key].([]string)
			switch {
			case f.Table != field.Table || len(codes) != 1 || len(words) == 0:
			case len(words) > best:
				best, likely = len(words), codes[0]
			case len(words) == best && m.isEmergency(codes[0]):
				likely = codes[0]
			case len(words) == best && likely != codes[0] && !m.isEmergency(likely):
				likely = ""
			}
		}
	}
	return likely
}

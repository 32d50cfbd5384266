package registers

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/precedent"
)

// ProposalList is what registers propose for a step on a matter.
type ProposalList struct {
	Items   []Proposal         `json:"items"`
	Learned *precedent.Learned `json:"learned,omitempty"` // what closed matters say, where the step asks for a unit
}

// Proposal is an entry that knows who should have the matter.
type Proposal struct {
	Entry  string         `json:"entry"`
	Title  string         `json:"title"`
	Text   string         `json:"text,omitempty"` // what it proposes, in words
	Reason string         `json:"reason"`
	Unit   string         `json:"unit,omitempty"`   // the short name of the unit that it proposes for a dispatch
	Values map[string]any `json:"values"`           // by what the step asks
	Unsure bool           `json:"unsure,omitempty"` // too little speaks for it to preselect it

	byWords    bool // A keyword of the entry occurs in the matter.
	shipped    bool // It comes from the shipped list.
	fits, load int
	distance   int // among equals: 0 can be assigned, 1 has no login, 2 works in another township
}

const (
	mostProposals = 3
	wordFits      = 2  // what a word of an entry counts, which says more than a type that many things have
	mostLoad      = 99 // that is counted
	// fieldWords of an entry are those by which a matter is known to be meant.
	fieldWords = "words"
	// askedWithoutLogin is the field of a case for mediators who cannot be assigned.
	askedWithoutLogin = "former_mediators"
)

// proposals finds entries that fit a matter and name what its step asks for: a
// mediator for a case, the unit that answers for such an event. Who is least busy
// stands first among equals. Nobody is proposed where somebody is accused.
func (b *Registers) proposals(c *route.Call, _ route.None) (ProposalList, error) {
	out := ProposalList{Items: []Proposal{}}
	id, err := envelope.ParseRecordID(c.Query("record"))
	if err != nil {
		return out, errs.ErrNotFound
	}
	v := b.app.Views.For(c.Caller)
	f, err := v.Read(id)
	r, def := f.Record, f.Def
	if err != nil || f.Sight < domain.SightText || domain.Accuses(def, r) {
		return out, err
	}
	asked := strings.Split(c.Query("asks"), ",")
	m, err := b.match(v, def, r, asked, true)
	if err != nil {
		return out, err
	}
	out.Learned = m.learned
	list, err := b.responsibilitiesOf(c, r.Custodian, asked)
	if err != nil {
		return out, err
	}
	out.Items = b.best(v, list, m, asked)
	if step := c.Query("step"); step != "" && slices.Contains(asked, askedUnit) {
		out.Items, err = b.validFor(c, r, step, out.Items)
	}
	return out, err
}

// match reads what proposals for a saved matter rest on. Without types, what was learned says nothing of them.
func (b *Registers) match(
	viewer *view.Viewer, def *domain.Definition, r *domain.Record, asked []string, types bool,
) (m matched, err error) {
	m = matched{def: def, record: r, wanted: b.fitsOf(def, r)}
	texts, err := b.textsOf(viewer, def, r)
	if err != nil {
		return m, err
	}
	if err = m.setTexts(viewer.Policy, texts); err != nil || !slices.Contains(asked, askedUnit) {
		return m, err
	}
	if m.cry, err = b.app.Intake.BecomesEmergency(viewer.Caller, r); err != nil {
		return m, err
	}
	if m.mentioned, err = b.app.Records.Protection.MentionedUnits(r, ""); err != nil {
		return m, err
	}
	m.learned, err = b.past.ForMatter(viewer, def, r, types)
	m.dropUnfitChoices(viewer.Policy)
	return m, err
}

// best lists the best proposals for a matter or a draft, with each unit once.
func (b *Registers) best(viewer *view.Viewer, list responsibilities, m matched, asked []string) []Proposal {
	items := []Proposal{}
	for _, e := range list.proposers {
		if item, ok := b.propose(viewer, e, m, asked); ok && !m.unfit(viewer.Policy, records.Text(item.Values[askedUnit])) {
			items = append(items, item)
		}
	}
	slices.SortStableFunc(items, func(x, y Proposal) int {
		return cmp.Or(cmp.Compare(y.fits, x.fits), cmp.Compare(x.distance, y.distance), cmp.Compare(x.load, y.load))
	})
	if weak := slices.IndexFunc(items, func(item Proposal) bool { return 2*item.fits < items[0].fits }); weak >= 0 {
		items = items[:weak] // beside what fits well
	}
	if slices.Contains(asked, askedUnit) {
		items = withLearnedUnits(viewer, m, list.withShippedUnits(viewer, m, items))
		items = withVillage(viewer, m, list.withConflictUnits(viewer, m, items))
		items = slices.DeleteFunc(items, func(item Proposal) bool { return m.isAbout(viewer.Policy, records.Text(item.Values[askedUnit])) })
		items = distinctUnits(viewer.Policy, m.record.Custodian, items)
	}
	return items[:min(mostProposals, len(items))]
}

// proposer is an entry that can propose something, prepared for the comparison with many matters.
type proposer struct {
	*entry
	register *domain.Definition
	keywords []string
	codes    []string // as table:code
}

// proposers returns the entries in use of the registers that answer what is asked and that the caller reads.
func (b *Registers) proposers(c *route.Call, custodian string, asked []string) (all []proposer, err error) {
	between := func(r rune) bool { return strings.ContainsRune(" 、，,；;", r) }
	p := b.app.Node.Policy()
	for _, kind := range p.Registers() {
		register, _, _ := p.Kind(kind)
		if !proposes(register, asked) || !b.reads(c.Caller, register, custodian) {
			continue
		}
		found, err := b.found(c.Context, register, custodian, "", func(e *entry) bool { return e.open })
		if err != nil {
			return nil, err
		}
		for _, e := range found {
			all = append(all, proposer{e, register, strings.FieldsFunc(records.Text(e.values[fieldWords]), between), codesIn(register, e.values)})
		}
	}
	return all, nil
}

// wordsIn lists the entry's keywords that occur in a text.
func (e proposer) wordsIn(text string) (words []string) {
	for _, word := range e.keywords {
		if strings.Contains(text, word) {
			words = append(words, word)
		}
	}
	return words
}

func mentions(viewer *view.Viewer, word string) string {
	return viewer.Say("提到“"+word+"”", "it says “"+word+"”")
}

func proposes(register *domain.Definition, asked []string) bool {
	return slices.ContainsFunc(asked, func(target string) bool { return register.Proposes[target] != "" })
}

// matched is what a matter has that entries may fit.
type matched struct {
	def     *domain.Definition
	record  *domain.Record // of a draft, only the custodian and the codes
	wanted  []string       // as table:code
	text    string
	topic   topic.Match        // without a topic for other kinds than events
	learned *precedent.Learned // nil with too little history
	abuse   bool               // See setTexts.
	cry     bool               // It has an alarm of danger that nobody has judged, so its dispatch makes it an emergency.

	mentioned []string // units; see isAbout
}

// isAbout reports whether a unit is a village whose people the matter mentions. A station stays on offer, because a caller
// who speaks of the police usually wants them.
func (m matched) isAbout(p *policy.Policy, unit string) bool {
	return slices.Contains(m.mentioned, unit) && p.LevelOf(unit) == domain.LevelVillage
}

// textsOf is what people wrote in a matter, for words that tell what it is about.
func (b *Registers) textsOf(viewer *view.Viewer, def *domain.Definition, r *domain.Record) (map[string]any, error) {
	if !viewer.Access(r).ReadsWords() { // A proposal quotes the words that it found.
		return nil, nil
	}
	return b.app.Records.Inspect(r).Values(def.Search.Text...)
}

// fitsOf lists the codes and places of a matter.
func (b *Registers) fitsOf(def *domain.Definition, r *domain.Record) []string {
	return b.withParents(codesIn(def, r.Open))
}

// codesIn lists the codes and places among some values, as table:code.
func codesIn(def *domain.Definition, values map[string]any) (out []string) {
	for i := range def.Fields {
		f := &def.Fields[i]
		if !isCoded(f) || f.Table == "accounts" {
			continue
		}
		codes, _ := values[f.Key].([]string)
		if one, _ := values[f.Key].(string); one != "" {
			codes = []string{one}
		}
		for _, code := range codes {
			out = append(out, cmp.Or(f.Table, orgTable)+":"+code)
		}
	}
	return out
}

// withParents adds what the codes belong to: who knows neighbours' disputes knows
// those about water.
func (b *Registers) withParents(wanted []string) []string {
	out := slices.Clone(wanted)
	for _, fit := range wanted {
		table, code, _ := strings.Cut(fit, ":")
		if t, ok := b.app.Node.Catalog().Table(table); ok {
			if row, ok := t.Code(code); ok && row.Parent != "" {
				out = append(out, table+":"+row.Parent)
			}
		}
	}
	return out
}

func (b *Registers) propose(viewer *view.Viewer, e proposer, m matched, asked []string) (Proposal, bool) {
	register, words := e.register, e.wordsIn(m.text)
	byTopic := m.topic.Topic != nil && register.ID == kindDuty && e.title == m.topic.ZH
	if len(words) == 0 && !byTopic && !slices.ContainsFunc(e.codes, func(code string) bool { return slices.Contains(m.wanted, code) }) {
		return Proposal{}, false // Most entries end here, before any sentence is made.
	}
	if len(words) == 0 && !byTopic && len(e.keywords) > 0 && m.topic.Topic != nil && m.topic.Code != topic.Other {
		return Proposal{}, false // The entry shares only the type, and the event is known to be about something else.
	}
	values := e.values
	if committee, has := register.Proposes[domain.FieldCommittee]; has { // That a committee has the case says nothing for it.
		values = maps.Clone(values)
		delete(values, committee)
	}
	reason := whyItFits(viewer, register, values, m.wanted)
	out := Proposal{Entry: e.id.String(), Title: e.title, Values: map[string]any{}, fits: fits(register, values, m.wanted)}
	if register.ID == kindMediator && (e.from != "" || e.values[register.Proposes[domain.FieldAssigned]] == nil) {
		out.Reason = reason
		return withoutLogin(viewer, e.entry, out, asked), out.fits > 0 && m.def.Family == domain.FamilyMediation
	}
	if e.township != "" {
		return out, false // A case is not moved to another township's committee by naming it.
	}
	reasons := []string{reason}
	out.byWords = len(words) > 0 || byTopic
	if byTopic {
		out.fits, reasons = out.fits+wordFits, []string{m.topicReason(viewer), reason}
		words = slices.DeleteFunc(words, func(word string) bool { return word == m.topic.Words })
	}
	for _, word := range words {
		out.fits += wordFits
		reasons = slices.Insert(reasons, len(reasons)-1, mentions(viewer, word))
	}
	var texts []string
	for _, target := range asked {
		key := register.Proposes[target]
		f, ok := register.FieldAt(key)
		if !ok || e.values[key] == nil {
			continue
		}
		out.Values[target] = e.values[key]
		if f.Type != domain.TypeAccount {
			texts = append(texts, f.Title.In(viewer.Lang)+viewer.Say("：", ": ")+viewer.FieldText(register, key, e.values[key]))
			continue
		}
		out.load = b.load(records.Text(e.values[key]))
		reasons = append(reasons, viewer.Say(fmt.Sprintf("手头 %d 件", out.load), fmt.Sprintf("%d in hand", out.load)))
	}
	reasons = slices.DeleteFunc(reasons, func(s string) bool { return s == "" })
	out.Text, out.Reason = strings.Join(texts, viewer.Say("；", "; ")), strings.Join(reasons, viewer.Say("；", "; "))
	return out, out.fits > 0 && len(out.Values) > 0
}

// withoutLogin completes the proposal of a mediator who cannot work on the case at this box. The proposal says how
// to reach them, and names them in the case where the step has a field for that.
func withoutLogin(viewer *view.Viewer, e *entry, out Proposal, asked []string) Proposal {
	name, where := e.title, viewer.Say("无账号", "no login")
	if out.distance = 1; e.from != "" {
		out.distance, where = 2, viewer.Policy.Name(e.from)
		name += "（" + where + "）"
	}
	out.Text = where + viewer.Say("，电话 ", ", telephone ") + records.Text(e.values[fieldPhone])
	if slices.Contains(asked, askedWithoutLogin) {
		out.Values[askedWithoutLogin] = name
	}
	return out
}

// load counts the open matters that somebody has in hand.
func (b *Registers) load(account string) (n int) {
	rows := b.app.Records.MergeIndexes(false, records.KeyOf("a", account))
	for ; n < mostLoad; n++ {
		if _, more, err := rows.Next(); err != nil || !more {
			break
		}
	}
	return n
}

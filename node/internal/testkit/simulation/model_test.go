package simulation

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// model is what the simulation knows. It takes plain facts from the stored records, such as a state or who is named.
// It never asks the product who may read.
type model struct {
	matters     []*matter
	markers     []*marker // those that were acknowledged
	drawn       int
	secretaryID string // the id of the first village cadre at A
}

type matter struct {
	shelved bool // It has ended, and is judged only once a month until somebody touches it.
	// receiptDismissed is set once somebody has decided against a receipt that was handed out during a cut.
	receiptDismissed bool
	lifted           bool // The desk has said that it is not about those whom it mentions.

	w            *world
	name, id     string
	kind         *domain.Definition
	numbers      []string                      // all that it was given
	receipt      map[string]string             // what its citizen types into the portal
	links        []chatLink                    // that the desk has pasted into a group
	answers      []*marker                     // what that citizen has read from the office
	separations  int                           // that the world had when its receipt was last read
	judged       string                        // the facts under which rule 3 was last judged
	papers       map[*person]map[string]string // the names of signed and issued papers, by reader and text
	behindCut    map[*box]*domain.Record       // the record as it stood where somebody restricted it during a cut
	firstVersion string
	digest       digestWish
	printable    []string // the papers that its pages have listed
}

// marker is a word that was typed once, so that it can be followed wherever it shows.
type marker struct {
	word, path, verb string
	identity         bool
	mentions         bool    // it came with a report that speaks of its village's secretary
	restricted       bool    // its matter was, when it was typed
	added            bool    // by the holder of a receipt, to a matter that was not open
	author           *person // nil for an outsider
	m                *matter
	replaced         bool           // somebody changed it, took it back or dismissed it
	withdrawn        bool           // with its note or file, so no route may show it
	event            *domain.Record // the one that it also became, as a cry for help
}

func (k *marker) String() string { return fmt.Sprintf("the %s of %q on %s", k.path, k.verb, k.m.name) }

// field returns where the word is kept. A step that opens another matter may make its note a field of that one.
func (k *marker) field() string {
	if opens := k.m.step(k.verb).Opens; opens != nil && opens.Note != "" && k.path == "note" {
		return opens.Note
	}
	return k.path
}

// topic is in every text, so that one search finds them all.
const topic = "水渠"

// A marker in a text consists of everyday words, because de-identification takes unknown ones for names.
// None may sound like danger, as clothes beside a canal do.
const markerStart = "还有"

var nouns = strings.Fields("桌子 椅子 杯子 筷子 电视 铅笔 牙刷 玻璃 香蕉 西瓜 帽子 蔬菜 苹果 鸡蛋 饮料 玩具")

func (f *form) mark(path string, mask domain.Mask) string {
	f.w.drawn++
	n := rune(f.w.drawn)
	word := markerStart + nouns[n>>8] + nouns[n>>4&15] + nouns[n&15]
	if oneOf(mask, domain.MaskPhone, domain.MaskLandline) {
		word = fmt.Sprintf("1347777%04d", n)
	} else if mask != "" { // A name has to be short.
		word = string([]rune{'麤', 0x9E00 + n>>8, 0x9E00 + n>>4&15, 0x9E00 + n&15})
	}
	f.markers = filter(f.markers, func(k *marker) bool { return k.path != path })
	f.markers = append(f.markers, &marker{word: word, path: path, verb: f.verb, author: f.by, restricted: f.page != nil && f.page.Restricted,
		identity: oneOf(mask, domain.MaskName, domain.MaskPhone), added: f.verb == "follow" && !f.m.isOpen()})
	return word
}

func (f *form) text(path string) string { return topic + "，" + f.mark(path, "") }

func (w *world) markersIn(text string) []*marker {
	if !strings.Contains(text, markerStart) && !strings.Contains(text, "麤") && !strings.Contains(text, "1347777") {
		return nil
	}
	return filter(w.markers, func(k *marker) bool { return strings.Contains(text, k.word) })
}

func (w *world) matter(name string) *matter {
	return first(w.matters, func(m *matter) bool { return m.name == name })
}

func (w *world) track(name, id string) *matter {
	for w.matter(name) != nil {
		name += "+"
	}
	m := &matter{w: w, name: name, id: id, papers: map[*person]map[string]string{}, behindCut: map[*box]*domain.Record{}}
	if m.record() == nil {
		w.check(fmt.Errorf("%s was acknowledged, and no box has it", name))
	}
	m.kind = kindOf(m.record().Definition.ID)
	w.matters, w.symbols[id] = append(w.matters, m), name
	return m
}

func (m *matter) path(parts ...string) string { return "/records/" + m.id + strings.Join(parts, "") }

// at returns the record as a box has it, or nil.
func (m *matter) at(b *box) *domain.Record {
	id, err := envelope.ParseRecordID(m.id)
	m.w.check(err)
	r, err := b.Ledger.Record(id)
	if !errors.Is(err, errs.ErrNotFound) {
		m.w.check(err)
	}
	return r
}

// record returns the county's version of the record, or a township's if the county has none yet.
func (m *matter) record() *domain.Record {
	for _, b := range m.w.boxes {
		if r := m.at(b); r != nil {
			return r
		}
	}
	return nil
}

func (m *matter) step(id string) domain.Step {
	step := first(m.kind.Steps, func(s domain.Step) bool { return s.ID == id })
	step.ID = id // Some actions are not steps of the kind.
	return step
}

func (m *matter) isOpen() bool {
	r := m.record()
	state, known := m.kind.State(r.State)
	return known && !state.Closed && !r.Erased
}

// situation describes a matter for the name of a failure.
func (m *matter) situation() string {
	r := m.record()
	_, unit, _ := strings.Cut(m.w.symbols[r.Holder], ".")
	if r.Holder == fixture.County {
		unit = "county"
	}
	text := m.kind.ID + " " + r.State + " at the " + cmp.Or(unit, "township")
	if slices.ContainsFunc(m.complaint(), func(o *matter) bool { return restricted(o.kind, o.record()) }) {
		text += ", restricted"
	}
	return text
}

// parties returns the organisations and people that a record was addressed to, apart from its holder.
func parties(r *domain.Record) []string {
	all := append([]string{r.Custodian, r.Text(domain.FieldCommittee)}, r.List(domain.FieldAssigned)...)
	if r.Offer != nil {
		all = append(all, r.Offer.To)
	}
	for _, c := range r.Copies {
		all = append(all, c.Target)
	}
	for _, a := range r.Assists {
		all = append(all, a.Organisation)
	}
	return all
}

// concerned returns the boxes whose people may have something to do with a matter.
func (m *matter) concerned() []*box {
	return filter(m.w.boxes, func(b *box) bool {
		r := m.at(b)
		return r != nil && slices.ContainsFunc(append(parties(r), r.Reporter), func(org string) bool { return strings.HasPrefix(org, b.code) })
	})
}

// remember notes what a box has just acknowledged.
func (w *world) remember(f *form) {
	dismisses := f.inputs["quote"] != nil && f.inputs["step"] == ""
	rewords := slices.ContainsFunc(f.markers, func(k *marker) bool { return k.path == "wording" })
	for _, k := range w.markers {
		k.replaced = k.replaced || rewords && k.path == "wording" && k.m == f.m
		dismissed := dismisses && slices.ContainsFunc(f.m.at(f.by.box).Late, func(l domain.LateStep) bool {
			return domain.OpText(l.Op) == f.inputs["quote"] && (l.Step == k.verb || l.Step == "restate" && k.verb == "correct")
		})
		k.replaced = k.replaced || k.m == f.m && (f.fields[k.path] != nil || dismissed || oneOf(f.verb, "undo", "decide", "void"))
	}
	if f.verb == "lift_mention" {
		f.m.lifted = true
	}
	if f.verb == "undo" {
		clear(f.m.papers)
	}
	for _, k := range f.markers {
		k.mentions = f.choices["mention"] != ""
		k.m, w.markers = f.m, append(w.markers, k)
	}
	if f.by == nil {
		return
	}
	r := f.m.at(f.by.box)
	if r.Number != "" && !slices.Contains(f.m.numbers, r.Number) {
		f.m.numbers = append(f.m.numbers, r.Number)
	}
	madeAccusation := accuses(r.Open) && (f.fields[records.FieldRestricted] != nil || f.fields["class"] != nil)
	switch {
	case f.verb == "decide":
		w.reached[f.m.kind.ID+".adopt"] = true
		if w.box(r.Custodian) == f.by.box { // The author of a late step only puts it aside, and its restriction goes on.
			clear(f.m.behindCut)
		}
	case f.by.box.cut && (f.m.behindCut[f.by.box] != nil || restricted(f.m.kind, r) && (!f.page.Restricted || madeAccusation)):
		f.m.behindCut[f.by.box] = r
	}
}

// discover names the records that steps have opened, and notes which steps were taken.
func (w *world) discover() {
	for _, m := range w.current() {
		for _, b := range w.boxes {
			r := cmp.Or(m.at(b), &domain.Record{})
			for _, e := range slices.Concat(r.Steps, r.Appended) {
				w.reached[m.kind.ID+"."+e.Step] = true
			}
			w.reached["erasure"] = w.reached["erasure"] || r.Erased
			successor, _ := records.AnySuccessor(r)
			links := append(slices.Clip(r.Links), domain.Link{Record: successor})
			for _, id := range records.CasesOf(r) {
				links = append(links, domain.Link{Record: id})
			}
			for _, part := range records.Parts(r) {
				links = append(links, domain.Link{Record: part})
			}
			for _, link := range links {
				if other := (&matter{w: w, id: link.Record.String()}); w.symbols[other.id] == "" && other.record() != nil {
					w.track(m.name+"."+other.record().Definition.ID, other.id)
				}
			}
		}
	}
}

// complaint returns the matters that conversions, splits and standing merges join with this one, including itself.
func (m *matter) complaint() []*matter { return m.connected(isJoined) }

func isJoined(a, b *matter) bool {
	origin, relation := records.Origin(a.record())
	successor, _ := records.AnySuccessor(a.record())
	return oneOf(b.id, a.record().Parent.String(), successor.String()) ||
		oneOf(relation, records.RelationConvertedFrom, records.RelationSplitFrom) && origin.String() == b.id || a.keepsAdditionOf(b)
}

// keepsAdditionOf reports whether a matter has a copy of words that were added to another one while that was merged into it.
func (m *matter) keepsAdditionOf(other *matter) bool {
	r := m.record()
	merges := func(e domain.Entry) bool { return e.Effect == domain.MergeFrom && e.Inputs["record"] == other.id }
	mergesLate := func(l domain.LateStep) bool {
		return m.step(l.Step).Effect == domain.MergeFrom && l.Open[domain.InRecord] == other.id
	}
	merged := slices.ContainsFunc(r.Steps, merges) || slices.ContainsFunc(r.Undecided(), mergesLate)
	return merged && slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		note := records.FullValue(e.Sealed, domain.InNote)
		copies := e.Step == records.StepSignal || marks.Of(e) == marks.CalledAgain
		return copies && note != nil && slices.ContainsFunc(m.w.boxes, func(b *box) bool {
			text, err := b.Ledger.Open(r, *note)
			return err == nil && slices.ContainsFunc(m.w.markersIn(text), func(k *marker) bool {
				return k.m == other && (k.author == nil || k.verb == "call_again")
			})
		})
	})
}

// mayBeJoined also counts a merge that came late or lost a conflict, until somebody has decided on it.
func mayBeJoined(a, b *matter) bool {
	r := a.record()
	lost, err := a.w.box(r.Custodian).Custody.Ledger.Conflicts(r)
	a.w.check(err)
	return isJoined(a, b) || slices.ContainsFunc(append(lost, r.Undecided()...), func(l domain.LateStep) bool {
		return oneOf(a.step(l.Step).Effect, domain.MergeInto, domain.MergeFrom) && l.Open[domain.InRecord] == b.id
	})
}

// connected returns the matters that a relation joins with this one, directly or not, including itself.
func (m *matter) connected(joins func(a, b *matter) bool) []*matter {
	all := []*matter{m}
	for i := 0; i < len(all); i++ {
		for _, other := range m.w.matters {
			if !slices.Contains(all, other) && (joins(all[i], other) || joins(other, all[i])) {
				all = append(all, other)
			}
		}
	}
	return all
}

func restrictions(kind *domain.Definition) []domain.Condition {
	if kind.Restricted == nil {
		return nil
	}
	return append([]domain.Condition{*kind.Restricted}, kind.Restricted.Any...)
}

func restricted(kind *domain.Definition, r *domain.Record) bool {
	return slices.ContainsFunc(restrictions(kind), func(c domain.Condition) bool { return slices.Contains(c.In, r.Text(c.Field)) })
}

func accuses(values object) bool {
	return values["restricted"] == "informer" || values["class"] == "accusation"
}

// accusedIn returns whom a record accuses, from the first box that has the key.
func (w *world) accusedIn(r *domain.Record) []string {
	if sealed, ok := r.SealedAt(domain.FieldAccused, seal.Full); ok {
		for _, b := range w.boxes {
			if text, err := b.Ledger.Open(r, sealed); err == nil {
				return strings.Fields(text)
			}
		}
	}
	return nil
}

// protection is the model's view of who may read a complaint. Where it is in doubt, it lets people read.
type protection struct {
	waitsAt                      []string // offices that still have to work on another part of an accusation
	helpers                      []string // units whose help such a part waits for
	restricted, accusation, late bool
	released                     bool // Some unit or leader may know the reporter, by the desk's release or as a party or petitioner.
	urgent, lifted               bool
	accused, named, team         []string
	unanswered                   []*matter // duplicates that their custodian must read, to answer their reporters
}

// awaitsAnswer reports whether an outsider follows a duplicate whose lead has ended, and has had no answer of their own since.
func (m *matter) awaitsAnswer() bool {
	r := m.record()
	if !r.Merged() || r.Open["followed"] != true && !r.Has("external_number") {
		return false
	}
	lead := r
	for range m.w.matters { // Merges at two boxes can form a circle.
		if parent := first(m.w.matters, func(o *matter) bool { return o.id == lead.Parent.String() }); lead.Merged() && parent != nil {
			lead = parent.record()
		}
	}
	return !status.IsOpen(m.kind, lead) && !slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		reopened := slices.ContainsFunc(lead.Steps, func(s domain.Entry) bool { return s.Step == "reopen" && s.At > e.At })
		return !reopened && oneOf(marks.AnswerOf(e).State, marks.AnswerSent, marks.AnswerDeclined)
	})
}

func (m *matter) protection() (p protection) {
	for _, part := range m.complaint() {
		versions := []*domain.Record{part.record()}
		for _, r := range part.behindCut {
			if slices.ContainsFunc(part.record().Late, func(s domain.LateStep) bool { return s.Op == r.LastA }) {
				versions, p.late = append(versions, r), true
			}
		}
		for _, r := range versions {
			p.restricted = p.restricted || restricted(part.kind, r)
			accusing := accuses(r.Open) && part.kind.Family != domain.FamilyMediation // An informer's case is merely restricted.
			if restricted(part.kind, r) && accusing {
				p.accusation, p.accused = true, append(p.accused, m.w.accusedIn(r)...)
			}
			p.named = slices.Concat(p.named, r.List(domain.FieldAssigned), []string{r.CreatedBy.String()})
			if !accusing && part.isOpen() {
				p.waitsAt = append(p.waitsAt, r.Holder, r.Custodian, r.Text(domain.FieldCommittee))
				for _, help := range filter(r.Assists, func(help domain.Assist) bool { return !help.Done }) {
					p.helpers = append(p.helpers, help.Organisation)
				}
			}
			if !accusing && part.awaitsAnswer() {
				p.unanswered = append(p.unanswered, part)
			}
			for _, late := range r.OpenLate() { // One office must decide on it, and the other is told what became of its work.
				p.waitsAt, p.team = append(p.waitsAt, r.Custodian), append(p.team, m.w.box(late.Actor.Organisation).code)
				if named, ok := late.Open[domain.FieldAssigned].([]string); ok && late.Step == "name" { // A cut-off box may add a reader itself.
					p.named = append(p.named, named...)
				}
			}
			for _, e := range slices.Concat(r.Steps, r.Appended) {
				if !accusing && e.Actor.Organisation == r.Holder {
					p.named = append(p.named, e.Actor.User.String()) // They handle this part personally.
				}
			}
			if p.team = append(p.team, parties(r)...); !r.Merged() {
				p.team = append(p.team, r.Holder)
			}
			if part.kind.ID == records.KindLegalAid && oneOf(r.State, "passed", "granted") {
				p.team = append(p.team, m.w.box("C").code) // It was sent to the county.
			}
			p.urgent = p.urgent || records.IsEmergency(r) || slices.ContainsFunc(m.w.cries.sent, func(cry *form) bool { return cry.m == part })
			p.lifted = p.lifted || part.lifted
			p.released = p.released || oneOf(part.kind.ID, records.KindMediation, records.KindPetition, records.KindLegalAid) ||
				slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return marks.Of(e) == marks.Released })
		}
	}
	return p
}

// respondsTo reports whether a person works on a running response to an event, and so must find its place.
func (p *person) respondsTo(event *matter) bool {
	response := event.w.matter(event.name + ".incident")
	if response == nil || response.record().State != "active" {
		return false
	}
	r, rules := response.record(), p.box.Ledger.Policy.Load()
	return p.worksAt(r.Custodian) || slices.ContainsFunc(r.Assists, func(a domain.Assist) bool {
		return p.worksAt(a.Organisation) || domain.Within(rules, p.org, a.Organisation) && a.Organisation != rules.TenantOf(a.Organisation)
	})
}

// excludes says why a person must not read a marker, or returns "".
func (p protection) excludes(who *person, k *marker) string {
	switch {
	case who == k.author || !isCasework(k.m.kind):
		return ""
	case k.field() != k.path:
		return "" // It was written for the matter that the step opens.
	case who.isAdmin():
		return "an administrator"
	case slices.Contains(p.accused, who.id):
		return "the accused"
	case k.path == "place" && who.respondsTo(k.m):
		return ""
	case k.event != nil && who.org == k.event.Custodian:
		return ""
	case p.accusation && !slices.Contains(p.named, who.id) && !slices.ContainsFunc(slices.Concat(p.waitsAt, p.helpers), who.hasRoleAt) &&
		(!slices.Contains(p.unanswered, k.m) || who.org != k.m.record().Custodian):
		return "somebody who is not named"
	case p.restricted && !slices.ContainsFunc(p.team, who.worksAt) && !slices.Contains(p.team, who.id) && !slices.Contains(p.named, who.id):
		return "somebody outside the team"
	case k.mentions && !p.lifted && !p.urgent && !p.accusation && who.id == k.m.w.secretaryID &&
		strings.HasPrefix(k.m.record().Text(domain.FieldVillage), who.box.code):
		return "somebody who is mentioned"
	case !strings.HasPrefix(k.path, "reporter_") || k.m.kind.ID != records.KindEvent || p.released:
	case k.path == "reporter_phone" && (p.urgent || who.onShift()):
	case who.inUnit():
		return "a unit without release"
	case who.role == domain.RoleLeader && !who.directs && !p.restricted: // A leader stands in where the desk does not read.
		return "a leader"
	}
	return ""
}

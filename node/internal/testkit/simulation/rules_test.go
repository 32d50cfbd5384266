package simulation

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// current leaves out the matters that a long run has shelved, so that a move costs no more in its last month than in its first.
func (w *world) current() []*matter {
	return filter(w.matters, func(m *matter) bool { return !m.shelved })
}

// judgeMove applies the rules that hold at every moment. A box cannot know what happens behind a cut, so most wait for healing.
func (w *world) judgeMove(f *form) {
	w.followFeed()
	w.judgeTexts()
	w.shownIsInForce()
	for _, m := range w.current() {
		w.rejectedWordingStaysHome(m)
	}
	if !w.whole() {
		return
	}
	w.newsIsNoticed(f)
	touched := w.current()
	if f.m != nil {
		touched = f.m.complaint()
	}
	for _, m := range touched {
		w.somebodyHasIt(m)
		w.papersStay(m, f.verb)
		w.emergencyStays(m)
		w.lateEmergencyRings(m)
		w.cardsAreDue(m)
		w.caseWasAccepted(m)
		w.sumsAgree(m)
	}
	if f.m != nil && slices.ContainsFunc(f.markers, isAddressed) &&
		slices.ContainsFunc(f.m.complaint(), func(m *matter) bool { return m.receipt != nil }) {
		w.judgeReceipts()
	}
}

// caseWasAccepted is rule 14. Only the step that accepts a case checks it for domestic violence.
func (w *world) caseWasAccepted(m *matter) {
	if r := m.record(); m.kind.ID == records.KindMediation && oneOf(r.State, "accepted", "assigned", "mediating") &&
		!slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Step == "accept" || e.Inputs["step"] == "accept" }) &&
		!r.Has("violence_check") {
		w.fail("14 a case is "+r.State+" without its check", "%s", m.name)
	}
}

// lateEmergencyRings is the part of rule 8 for a step that made a matter an emergency, but came late or lost a conflict.
func (w *world) lateEmergencyRings(m *matter) {
	r := m.record()
	raises := func(l domain.LateStep) bool { return l.Open[records.FieldUrgency] == records.UrgencyEmergency }
	lost, err := w.box(r.Custodian).Custody.Ledger.Conflicts(r)
	w.check(err)
	if !m.isOpen() || r.Erased || r.Refused || records.IsEmergency(r) || !slices.ContainsFunc(append(lost, r.Undecided()...), raises) {
		return
	}
	b := w.box(r.Custodian)
	hearer := b.person(domain.RoleLeader)
	if hearer.open(m).ID == "" { // A step that lost has made it an accusation, and only its readers see which matter rings.
		atDesk := func(p *person) bool {
			return oneOf(p.role, domain.RoleDutyOfficer, domain.RoleCountyOfficer) && p.open(m).ID != ""
		}
		hearer = cmp.Or(first(w.staff(b), atDesk), hearer)
	}
	var list api.AlarmList
	hearer.must("GET", "/alarms", nil, &list)
	names := hearer.open(m).ID != "" // Anybody else hears an alarm that names no matter.
	if !slices.ContainsFunc(list.Items, func(a api.Alarm) bool { return (a.Record == m.id || !names && a.Record == "") && a.Level == 1 }) {
		w.fail("8 a late emergency does not ring", "%s", m.name)
	}
}

// judgeHistory applies the rules that need everything to be read.
func (w *world) judgeHistory(routes routeSet) {
	protections, found, audited := map[*matter]protection{}, map[*marker]bool{}, map[string]bool{}
	for _, m := range w.matters {
		protections[m] = m.protection()
	}
	w.sweep(routes, func(s sighting) {
		found[s.marker] = true
		w.reached["ringing back"] = w.reached["ringing back"] || s.route == "reveal" && s.by.onShift() && s.by.inUnit() && s.author != s.by
		// The desk writes a call-out for those whom it calls.
		if s.route != "listOwnCallouts" || s.by != s.by.box.person("grid") || slices.Contains(protections[s.m].accused, s.by.id) {
			w.wordsKeepTheirReaders(s, protections[s.m])
		}
		if key := s.by.name + s.m.name; s.identity && isCasework(s.m.kind) && !oneOf(s.author, nil, s.by) && !audited[key] {
			audited[key] = true
			w.identityIsAudited(s)
		}
	})
	if w.reading = everydayRoutes; routes.has("getConversation") && routes.has("getFile") {
		w.nothingIsLost(found)
	}
	w.judgeReceipts()
	w.judgeLinks()
	w.judgeOutbox()
	w.outletsAgree()
	w.twinsAreNoticed()
	w.screensAgree()
	w.storesAreWhole()
	if w.reading = (routeSet{"getFigure"}); routes.has("getFigure") {
		w.figuresEqualTheirLists()
		w.pagesAgree()
	}
}

// storesAreWhole is the part of rule 0 that the command check judges on a real box.
func (w *world) storesAreWhole() {
	for _, b := range w.boxes {
		core := b
		w.check(errors.Join(core.Lookup.FollowDeadlines(w.t.Context()), core.Ledger.Sync(w.t.Context())))
		report, err := core.Ledger.Store.Check(w.t.Context(), core.Ledger.Derive, nil)
		if w.check(err); len(report.Problems) > 0 {
			w.fail("0 a store is damaged", "%s", report.Problems)
		}
	}
}

// reader returns somebody who sees the whole matter, or nil.
func (m *matter) reader() *person {
	return first(m.w.staff(m.w.box(m.record().Custodian)), func(p *person) bool { return p.open(m).Sight == "team" })
}

func (m *matter) erased() bool {
	return slices.ContainsFunc(m.complaint(), func(o *matter) bool { return o.record().Erased || o.erasedLate() })
}

// erasedLate reports whether a township erased a matter during a cut, when it no longer had it.
func (m *matter) erasedLate() bool {
	return slices.ContainsFunc(m.record().Late, func(l domain.LateStep) bool { return m.step(l.Step).Effect == domain.Erase })
}

// isCopyOfHidden reports whether a record is a notice, response or typical case about a matter that is restricted or erased.
// Such a copy may be withdrawn with all its words.
func (m *matter) isCopyOfHidden() bool {
	at := strings.LastIndex(m.name, ".")
	if at < 0 || !oneOf(m.kind.ID, "notice", "incident", "typical_case") {
		return false
	}
	origin := m.w.matter(m.name[:at])
	return origin.erased() || origin.protection().restricted
}

// awaitsReaders reports whether a part of an accusing complaint may rightly be closed to everybody. That is so while nobody
// has said who is accused, at another tenant that has one of the accused, and for a part that has ended.
func (m *matter) awaitsReaders() bool { return m.mayBeUnread(!m.isOpen()) }

// mayBeUnread is awaitsReaders, where the caller says whether the part counts as ended.
func (m *matter) mayBeUnread(ended bool) bool {
	own := m.record()
	parts := m.complaint()
	if ended { // No work waits on it, so it may also be closed while a merge with an accusation is undecided.
		parts = m.connected(mayBeJoined)
	}
	return !accuses(own.Open) && slices.ContainsFunc(parts, func(o *matter) bool {
		r := o.record()
		accused := m.w.accusedIn(r)
		here := func(p *person) bool { return slices.Contains(accused, p.id) }
		return accuses(r.Open) && (len(accused) == 0 || ended ||
			r.Custodian != own.Custodian && slices.ContainsFunc(m.w.staff(m.w.box(own.Custodian)), here))
	})
}

// mayBeUnread reports whether the record that got a marker awaits readers. The content that a split asks for is on its part,
// and the title that a referral to mediation asks for is on its case.
func (k *marker) mayBeUnread() bool {
	if oneOf(k.verb+" "+k.path, "split _content", "mediate _case") && slices.ContainsFunc(k.m.complaint(), func(part *matter) bool {
		origin, _ := records.Origin(part.record())
		return origin.String() == k.m.id && part.awaitsReaders()
	}) {
		return true
	}
	return k.m.mayBeUnread(!k.m.isOpen() && !k.added)
}

// custodianHasKeys is the part of rule 1 for words that only their author's box can open.
func (w *world) custodianHasKeys(m *matter) {
	r := m.record()
	if m.erasedLate() && !r.Erased {
		explains := func(n api.RecordNote) bool { return n.ID == "erasure_lost" }
		if p := m.reader(); p != nil && !slices.ContainsFunc(p.open(m).Notes, explains) {
			w.fail("1 the page of "+m.kind.ID+" does not say why its words are gone", "%s", m.name)
		}
		return
	}
	for _, field := range ledger.AllSealed(r) {
		if _, err := w.box(r.Custodian).Ledger.ContentKey(r.ID, field.Key); errors.Is(err, errs.ErrNotGranted) && !r.Erased && !r.Refused {
			w.fail("1 the custodian of "+m.kind.ID+" lacks a key", "to the %s of %s", field.Path, m.name)
			return
		}
	}
}

// becameParty reports whether a name that was typed to refer a petition to mediation is found in the case, or was edited there.
func (w *world) becameParty(k *marker) bool {
	return k.path == "_other" && slices.ContainsFunc(k.m.complaint(), func(c *matter) bool {
		return slices.ContainsFunc(domain.Expand(c.record(), "parties/*/name"), func(path string) bool {
			edits := func(e domain.Entry) bool { return slices.Contains(e.Changed, path) }
			return c.awaitsReaders() || slices.ContainsFunc(c.record().Steps[1:], edits) || slices.ContainsFunc(w.people, func(p *person) bool {
				return strings.Contains(p.call("POST", c.path("/reveal"), object{"path": path, "reason": "verify"}, nil).Body.String(), k.word)
			})
		})
	})
}

// readerCanNameTheDesk reports whether a marker comes from an outsider who accuses somebody, and a unit that reads the accusation
// can name more readers. The report is withheld from the unit, and the desk that gave the matter up may thus get it back.
func (w *world) readerCanNameTheDesk(k *marker) bool {
	return k.author == nil && accuses(k.m.record().Open) && slices.ContainsFunc(w.people, func(p *person) bool {
		return p.inUnit() && slices.ContainsFunc(p.offers(k.m), func(a action) bool { return a.Step == "name" })
	})
}

// nothingIsLost is rule 1.
func (w *world) nothingIsLost(found map[*marker]bool) {
	for _, k := range w.markers {
		if found[k] || k.replaced || k.m.erased() || k.m.isCopyOfHidden() || k.mayBeUnread() ||
			k.path == "file" && k.author.box != w.box(k.m.record().Custodian) {
			continue // The model of the log does not carry files to other boxes.
		}
		if field, ok := k.m.kind.FieldAt(k.path); ok && field.Mask != "" && len(k.m.record().OpenLate()) > 0 {
			continue // The card of a conflict shows it masked.
		}
		reveals := func(p *person) bool {
			return strings.Contains(p.call("POST", k.m.path("/reveal"), object{"path": k.path, "reason": "verify"}, nil).Body.String(), k.word)
		}
		if !slices.ContainsFunc(w.people, reveals) && !w.becameParty(k) && !w.readerCanNameTheDesk(k) {
			w.fail(fmt.Sprintf("1 nobody finds the words of %s on %s", k.verb, k.m.kind.ID), "%s", k)
			break
		}
	}
	owners := map[string]*matter{}
	for _, m := range w.matters {
		r := m.record()
		awaitsNumber := r.Number == "" && w.box(r.Custodian).Ledger.County.Undecided.Has(r.ID) // It returns when the step is taken again.
		for _, number := range m.numbers {
			if number != r.Number && !slices.Contains(records.OtherNumbers(r), number) && len(r.OpenLate()) == 0 && !awaitsNumber {
				w.fail("1 a number of "+m.kind.ID+" is lost", "%s had %s and has %q", m.name, number, r.Number)
			}
		}
		if other := owners[r.Number]; other != nil && r.Number != "" {
			w.fail("1 a number of "+m.kind.ID+" is given twice", "%s and %s have %s", other.name, m.name, r.Number)
		}
		owners[r.Number] = m
		w.custodianHasKeys(m)
		if p := m.reader(); p != nil {
			w.notesStandOnce(p.open(m))
		}
	}
}

func (w *world) notesStandOnce(pg *page) {
	seen := map[string]bool{}
	for _, e := range filter(pg.Timeline, func(e api.TimelineEntry) bool { return e.Note != nil }) {
		for _, k := range w.markersIn(fmt.Sprint(*e.Note)) {
			if seen[e.Step+k.word] && k.path == "note" {
				w.fail("1 a note of "+k.verb+" stands twice", "%s", k)
			}
			seen[e.Step+k.word] = true
		}
	}
}

// wordsKeepTheirReaders is rule 2.
func (w *world) wordsKeepTheirReaders(s sighting, p protection) {
	where := s.route
	if s.on != nil {
		where = s.on.kind.ID
		if state := s.on.record().State; oneOf(state, "merged", domain.StateConverted) {
			where = state + " " + where
		}
		if accuses(s.on.record().Open) && s.on.kind.Family != domain.FamilyMediation {
			p.helpers = nil // They read the part that they help with, and never the accusation itself.
		}
	}
	if p.late {
		where += " after a late restriction"
	}
	if who := p.excludes(s.by, s.marker); who != "" && (p.accusation || !w.isOwnLostNote(s)) && !w.isIssuedForWall(s, p) {
		w.fail("2 "+who+" reads "+where, "%s shows %s to %s", s.route, s.marker, s.by.name)
	}
	if s.withdrawn && s.event == nil {
		w.fail("2 withdrawn words stay in "+where, "%s shows %s to %s", s.route, s.marker, s.by.name)
	}
	if s.m.record().Erased && (s.on == s.m || s.field() == s.path && !s.m.namesWhatStays()) {
		w.fail("2 erased words stay in "+where, "%s shows %s to %s", s.route, s.marker, s.by.name)
	}
}

// isIssuedForWall reports whether the wall shows words that staff retold in a typical case, and that a second person issued.
func (w *world) isIssuedForWall(s sighting, p protection) bool {
	issued := func(m *matter) bool { return m.name == s.m.name+".typical_case" && m.record().State == "issued" }
	retold := s.path == "title" || strings.HasSuffix(s.path, "/terms")
	return s.route == "getWall" && retold && !p.restricted && !p.accusation && slices.ContainsFunc(w.matters, issued)
}

// isOwnLostNote reports whether a desk or leader is shown their own office's note on a step that lost a conflict.
// As with a late step, the office is told what became of its work.
func (w *world) isOwnLostNote(s sighting) bool {
	if s.route != "listDecisions" || s.path != "note" || s.author == nil || s.author.box != s.by.box ||
		!oneOf(s.by.role, domain.RoleDutyOfficer, domain.RoleLeader) {
		return false
	}
	lost, err := s.by.box.Custody.Ledger.Conflicts(s.m.at(s.by.box))
	w.check(err)
	return slices.ContainsFunc(lost, func(l domain.LateStep) bool { return l.Step == s.verb && l.Actor.User.String() == s.author.id })
}

func (m *matter) namesWhatStays() bool {
	return slices.ContainsFunc(m.w.staff(m.concerned()...), func(p *person) bool {
		erasure := p.open(m).Erasure
		return erasure != nil && slices.ContainsFunc(erasure.Confirm, func(u api.Unconfirmed) bool { return u.What == "copies" })
	})
}

// identityIsAudited is the last part of rule 2. The product notes repeated readings once, so only the first is judged.
func (w *world) identityIsAudited(s sighting) {
	var entries api.AuditPage
	for _, m := range append(s.m.complaint(), cmp.Or(s.on, s.m)) {
		s.by.box.person(domain.RoleAuditAdmin).must("GET", "/audit?actor="+s.by.id+"&object="+m.id, nil, &entries)
		if len(entries.Items) > 0 {
			return
		}
	}
	w.fail("2 "+s.route+" shows an identity of "+s.m.kind.ID+" without an audit entry", "%s read %s", s.by.name, s.marker)
}

// inInbox reports whether somebody's inbox has a row about the complaint that passes a test.
func (w *world) inInbox(m *matter, test func(*person, *matter, view.InboxRow) bool) bool {
	parts := m.complaint()
	holder, asked := m.record().Holder, map[*person]bool{}
	holders := filter(w.staff(w.boxes...), func(p *person) bool { return p.org == holder })
	return slices.ContainsFunc(slices.Concat(holders, w.staff(w.box(holder)), w.staff(w.boxes...)), func(p *person) bool {
		if asked[p] || !slices.ContainsFunc(parts, func(o *matter) bool { return p.open(o).ID != "" }) {
			return false
		}
		asked[p] = true
		var waiting inbox.Inbox
		p.must("GET", "/inbox", nil, &waiting)
		for _, group := range waiting.Groups {
			for _, row := range filter(group.Rows, func(row view.InboxRow) bool { return row.Source != "mentions" }) { // News ends when read.
				if slices.ContainsFunc(parts, func(o *matter) bool { return row.Record != nil && row.Record.ID == o.id && test(p, o, row) }) {
					return true
				}
			}
		}
		return false
	})
}

// somebodyHasIt is the first half of rule 3. A matter waits for the office while a deadline runs that can bring a card.
func (w *world) somebodyHasIt(m *matter) {
	running := map[string]bool{}
	for _, e := range m.record().Clocks {
		if oneOf(e.Kind, domain.ClockStart, domain.ClockStop) {
			running[e.Clock] = e.Kind == domain.ClockStart
		}
	}
	if !m.isOpen() || m.record().Suspended ||
		!slices.ContainsFunc(m.kind.Clocks, func(c domain.Clock) bool { return c.Cards && running[c.ID] }) {
		return
	}
	r := m.record()
	facts := fmt.Sprint(m.situation(), r.Holder, parties(r), running, len(r.Asked), len(r.OpenLate()), w.now().YearDay())
	if facts == m.judged { // Reading inboxes is what takes most of the time.
		return
	}
	m.judged = facts
	canAct := func(p *person, part *matter, _ view.InboxRow) bool {
		return slices.ContainsFunc(p.offers(part), func(a action) bool {
			return oneOf(domain.Effect(a.Effect), domain.Move, domain.FileDocument, domain.TakeOver, domain.AssistDone, domain.Resume) ||
				domain.Effect(a.Effect) == domain.WithdrawOffer && part.offerIsUnread()
		})
	}
	awaitsHotline := running[records.ClockSource] && r.State == "verified" && m.answered() // An alarm rings if it does not fetch.
	if awaitsHotline || m.awaitsReaders() || w.inInbox(m, canAct) {
		return
	}
	w.pass(10 * time.Minute) // A job looks this often for accusations that need another reader.
	if w.settle(); !w.inInbox(m, canAct) {
		w.fail("3 nobody has "+m.situation(), "%s is in the inbox of nobody who can act on it", m.name)
	}
}

// offerIsUnread reports whether nobody at the addressee can open an offered matter. Withdrawing the offer is then the way on.
func (m *matter) offerIsUnread() bool {
	offer := m.record().Offer
	return offer != nil && !slices.ContainsFunc(m.w.staff(m.w.box(offer.To)), func(p *person) bool { return p.open(m).ID != "" })
}

// papersStay is rule 5 for letters that were issued and agreements that were signed.
func (w *world) papersStay(m *matter, verb string) {
	if len(m.kind.Documents) == 0 && m.kind.Family != domain.FamilyPetition || m.erased() {
		return
	}
	p := m.reader()
	if p == nil {
		return
	}
	printed := map[string]string{}
	for _, paper := range p.open(m).Papers {
		signed := strings.HasPrefix(paper.ID, "agreement.") && m.record().Text("outcome") == "written" && paper.Standing != "未签字"
		if paper.Letter == nil && paper.FrozenOn == "" && !signed {
			continue
		}
		html := p.call("GET", m.path("/papers/", paper.ID), nil, nil).Body.String()
		printed[strings.Join(strings.Fields(tags.ReplaceAllString(html, " ")), " ")], _, _ = strings.Cut(paper.ID, ".")
	}
	for text, paper := range m.papers[p] {
		voided := slices.ContainsFunc(m.record().Documents, func(d domain.Document) bool { return d.Type == paper && d.Void })
		if printed[text] == "" && (!voided || paper == "agreement" && m.record().Text("outcome") == "written") {
			w.fail(fmt.Sprintf("5 the %s of %s changes", paper, m.kind.ID), "%s after %s:\n%s\n%v", m.name, verb, text, printed)
		}
	}
	m.papers[p] = printed
}

// isAddressed reports whether a marker was typed where the form says that outsiders read it.
func isAddressed(k *marker) bool {
	return k.path == "answer" || k.path == "note" && oneOf(k.verb, "reply", "answer")
}

// isForOutsiders reports whether a marker may leave the office. A unit's never does, since the desk rewords all that it checks.
func isForOutsiders(k *marker) bool {
	return isAddressed(k) && (k.restricted || !oneOf(k.m.kind.ID, "event", "petition") ||
		oneOf(k.author.role, domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer) ||
		k.m.kind.ID == "petition" && k.author.role == domain.RolePetitionOfficer)
}

const referral = `<p class="text">这条答复的内容在这里无法显示，请联系`

var answerLine = regexp.MustCompile(`<b>(答复|办理结果|原结果（已..）)</b>[^<]*<p class="text">`)

// judgeReceipts is rule 6, and rules 2 and 5 at the portal.
func (w *world) judgeReceipts() {
	if w.portal == nil {
		return
	}
	w.carry()
	for _, m := range filter(w.matters, func(m *matter) bool { return m.receipt != nil }) {
		html, _ := w.visit("/receipt", m.receipt)
		shown := w.markersIn(html)
		for _, k := range shown {
			if k.m.record().Erased {
				w.fail("2 erased words stay on a receipt", "%s", k)
			} else if own := k.author == nil && slices.Contains(m.complaint(), k.m); !own && !isForOutsiders(k) {
				w.fail("6 a receipt shows the office's own "+k.field(), "the receipt of %s shows %s", m.name, k)
			}
		}
		// The keys of a restricted matter stay with its tenant. Only then may the receipt say whom to ask instead of the answer.
		isReferred := func(other *matter) bool {
			r := other.record()
			return r.Custodian != m.record().Custodian && domain.Restricted(other.kind, r) && strings.Contains(html, referral)
		}
		if !slices.ContainsFunc(m.complaint(), isReferred) {
			html = strings.ReplaceAll(html, referral, "")
		}
		if n := w.separations(); n != m.separations { // A separated call keeps no answer of the other matter, also none that was passed on.
			m.separations, m.answers = n, filter(m.answers, func(k *marker) bool { return k.m == m && k.verb != "send_answer" })
		}
		for _, k := range m.answers {
			if !slices.Contains(shown, k) && !m.erased() && !k.m.erased() && !k.replaced && !isReferred(k.m) {
				w.fail("5 a receipt loses the "+k.path+" that it showed", "%s", k)
			}
		}
		m.answers = filter(shown, isForOutsiders)
		if strings.Contains(html, `class="kept"`) && len(m.answers) == 0 && !answerLine.MatchString(html) && !strings.Contains(html, referral) {
			w.fail("6 a promise is kept without an answer", "on the receipt of %s", m.name)
		}
	}
}

// separations counts the merges that have ended.
func (w *world) separations() (n int) {
	for _, m := range w.matters {
		n += len(filter(m.record().Steps, func(e domain.Entry) bool { return e.Effect == domain.UnmergeFrom }))
	}
	return n
}

// judgeOutbox is rule 6 for what the hotline fetches.
func (w *world) judgeOutbox() {
	if hotline := w.box("A").hotline; hotline != nil {
		for _, k := range w.markersIn(hotline.must("GET", "/door/outbox", nil, nil).Body.String()) {
			if k.m.record().Erased || k.author != nil && !isForOutsiders(k) {
				w.fail("6 the hotline gets the "+k.path+" of "+k.verb, "%s", k)
			}
		}
	}
}

// judgeTexts is rules 2 and 6 for text messages. Their provider reads them, so they hold only their number and the outsider's text.
func (w *world) judgeTexts() {
	if w.portal == nil {
		return
	}
	w.portal.mu.Lock()
	defer w.portal.mu.Unlock()
	for _, text := range w.portal.texts {
		w.reached["text message"] = true
		for _, k := range w.markersIn(text) {
			if k.path != "reporter_phone" && (!isForOutsiders(k) || k.restricted) {
				w.fail("6 a text message holds the "+k.path, "%s", k)
			}
		}
	}
	w.portal.texts = nil
}

// figures returns the totals of a tenant since the start, for the figures that pass a test.
func (b *box) figures(test func(*figure.Figure) bool) map[*figure.Figure]figures.FigureValue {
	return b.figuresOf(test, "from="+start.Format(time.DateOnly))
}

func (b *box) figuresOf(test func(*figure.Figure) bool, days string) map[*figure.Figure]figures.FigureValue {
	shipped, err := figure.Shipped()
	b.w.check(err)
	totals := map[*figure.Figure]figures.FigureValue{}
	for _, f := range filter(shipped.All, test) {
		var parts figures.FigureParts
		b.person("leader").must("GET", "/figures/parts?figure="+f.ID+"&"+days, nil, &parts)
		totals[f] = parts.Total
	}
	return totals
}

var addend = regexp.MustCompile(` (\d+)(/\d+)?$`)

// figuresEqualTheirLists is the first half of rule 7, for the figures that count.
func (w *world) figuresEqualTheirLists() {
	for _, b := range w.boxes[:2] {
		for f, total := range b.figures(func(f *figure.Figure) bool { return !f.IsRate() }) {
			list := figures.FigureRows{More: true}
			for list.More {
				var next figures.FigureRows
				b.person("leader").must("GET", fmt.Sprint("/figures/rows?", total.Rows, "&skip=", len(list.Items)), nil, &next)
				list.Items, list.Hidden, list.More = append(list.Items, next.Items...), list.Hidden+next.Hidden, next.More
			}
			sum, exact := int64(list.Hidden), list.Hidden == 0
			for _, row := range list.Items {
				n := int64(1)
				if found := addend.FindStringSubmatch(row.Adds); found != nil {
					_, err := fmt.Sscan(found[1], &n)
					w.check(err)
				}
				sum, exact = sum+n, exact && !row.Row.Withheld // A withheld row does not say how much it adds.
			}
			if counts := total.Text == fmt.Sprint(total.N); counts && (sum > total.N || exact && sum < total.N) {
				w.fail("7 the figure "+f.ID+" differs from its list", "at %s it is %d, and the list has %d", b.name, total.N, sum)
			}
		}
	}
}

// watchFigures is the second half of rule 7. If a unit is about to do something other than work on a matter,
// the function that it returns checks that no figure has improved.
// A step that makes the matter an accusation may change the figures, because the accused reads them and they never count one.
func (w *world) watchFigures(f *form) (judge func()) {
	if f.by == nil || f.m == nil || !f.by.inUnit() || f.by.open(f.m).Holder != f.by.org {
		return func() {}
	}
	if step := f.m.step(f.verb); step.To != "" || len(step.Stop) > 0 || oneOf(step.Effect, domain.Rate, domain.Resume) || f.verb == "undo" {
		return func() {}
	}
	assessed := func(f *figure.Figure) bool { return f.Better != "" }
	totals := f.by.box.figures(assessed)
	wasAccusation := accuses(f.m.at(f.by.box).Open)
	return func() {
		uncounted := !wasAccusation && accuses(f.m.at(f.by.box).Open)
		answered := f.verb == "reply" && slices.ContainsFunc(f.markers, isForOutsiders) // No desk checks it on a restricted matter.
		for fig, now := range f.by.box.figures(assessed) {
			was := totals[fig]
			gain := now.N**cmp.Or(was.Of, new(int64(1))) - was.N**cmp.Or(now.Of, new(int64(1)))
			earned := answered && fig.ID == "reply_rate"
			if !uncounted && !earned && gain != 0 && gain > 0 == (fig.Better == figure.More) {
				w.fail("7 a unit improves a figure by "+f.verb, "%s went from %s to %s", fig.ID, was.Text, now.Text)
			}
		}
	}
}

// emergencyStays is rule 8. A person ends an emergency by lowering its urgency, reporting a result, pausing it or closing it.
// Converting or merging it is none of these.
func (w *world) emergencyStays(m *matter) {
	ended := func(o *matter) bool {
		r := o.record()
		return !o.isOpen() && !r.Merged() || r.Suspended || r.Has("result") ||
			r.Text("urgency") != records.UrgencyEmergency && slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
				return !e.Actor.User.IsZero() && e.Was["urgency"] == records.UrgencyEmergency
			})
	}
	if m.kind.ID != records.KindEvent || m.record().Text("urgency") != records.UrgencyEmergency || slices.ContainsFunc(m.complaint(), ended) {
		return
	}
	if !w.inInbox(m, func(_ *person, _ *matter, row view.InboxRow) bool {
		return row.Pinned || row.Record.Urgency == records.UrgencyEmergency
	}) {
		w.fail("8 an emergency is before nobody: "+m.situation(), "%s", m.name)
	}
}

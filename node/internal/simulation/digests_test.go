package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// digestWish is what people have last decided about the digest of a case.
type digestWish struct {
	withheld   bool
	correction string              // the corrected facts
	judged     []envelope.RecordID // the digests that existed after the last move
}

func (d digestWish) rejects(text string) bool {
	return d.withheld || !strings.Contains(text, d.correction)
}

func mayWithhold(_ *person, pg *page) bool {
	return pg.HeldDigest != nil && pg.HeldDigest.State != "withheld"
}

func mayRelease(_ *person, pg *page) bool {
	return pg.HeldDigest != nil && pg.HeldDigest.State != "shared" && pg.HeldDigest.MayShare
}

func (f *form) decideDigest() bool {
	body, wish := object{"seen": f.page.HeldDigest.Seen}, f.m.digest
	if f.verb == "correct_digest" {
		wish.correction = f.text("note")
		body["correction"] = object{"title": "甲与乙的纠纷", "facts": wish.correction}
	} else {
		wish.withheld = f.verb == "withhold_digest"
		body["share"] = !wish.withheld
	}
	if !f.send(domain.Step{ID: f.verb}, f.m.path("/digest"), body, nil) {
		return false
	}
	f.m.digest, f.w.reached[f.verb] = wish, true
	return true
}

// rejectedWordingStaysHome is rule 11. It also judges a digest that was made and taken back within one move.
func (w *world) rejectedWordingStaysHome(m *matter) {
	if m.kind.ID != records.KindMediation || m.record().Erased {
		return
	}
	owner := w.box(m.record().Custodian)
	for _, digest := range m.digestsAt(owner) {
		said, err := owner.PlainValues(digest, "facts")
		w.check(err)
		isNew := !slices.Contains(m.digest.judged, digest.ID)
		if isNew {
			m.digest.judged = append(m.digest.judged, digest.ID)
		}
		if digest.Has("year") && (isNew || digest.State == "shared") && m.digest.rejects(records.Text(said["facts"])) {
			w.fail("11 a rejected wording is in a digest", "%s", m.name)
		}
	}
	if !w.whole() || !m.digest.rejects("") {
		return
	}
	for who, text := range m.archiveHits() {
		if m.digest.rejects(text) {
			w.fail("11 a rejected wording is found", "%s by %s: %s", m.name, who, text)
		}
	}
}

func (m *matter) digestsAt(b *box) (digests []*domain.Record) {
	hits, err := b.Store.Scan(records.KeyOf("c", m.record().Custodian, records.KindDigest), nil, false, 1000)
	m.w.check(err)
	for _, hit := range hits {
		r, err := b.Record(hit.ID)
		m.w.check(err)
		if origin, _ := records.Origin(r); origin.String() == m.id {
			digests = append(digests, r)
		}
	}
	return digests
}

// archiveHits returns what a search shows of a case to another township's mediator, and to the county unless it reads the case.
func (m *matter) archiveHits() map[string]string {
	shown := map[string]string{}
	for who, kind := range map[string]string{"b.mediator": records.KindDigest, "c.officer": records.KindMediation} {
		p := m.w.person(who)
		p.box.catchUpIndex()
		var found api.SearchResult
		p.must("POST", "/search", object{"q": topic, "kind": kind}, &found)
		for _, hit := range found.Items {
			if hit.Row.ID == m.id && p.open(m).Sight == "summary" ||
				slices.ContainsFunc(m.digestsAt(p.box), func(r *domain.Record) bool { return r.ID.String() == hit.Row.ID }) {
				shown[who] += fmt.Sprint(hit.Snippets)
			}
		}
	}
	return shown
}

// TestDigests decides on a digest before and after filing, in a random order. Other seeds rarely get a case that far.
func TestDigests(t *testing.T) {
	t.Parallel()
	moves := parse(t, `a.mediator withhold_digest m1; a.justice withhold_digest m1; a.mediator correct_digest m1; a.leader correct_digest m1
		a.mediator release_digest m1; a.justice release_digest m1; office finish m1; office finish m1; a.justice retrieve m1; line cut A`)
	for seed, dispute := range []string{"0103", "0201", "0201"} {
		o := run(t, fmt.Sprint("seed ", seed), everydayRoutes, func(w *world) {
			rand.New(rand.NewPCG(uint64(seed), 0)).Shuffle(len(moves), func(i, j int) { moves[i], moves[j] = moves[j], moves[i] })
			begin := parse(t, "a.mediator mediation.register m1 type="+dispute+"; a.mediator accept m1; a.mediator fail m1")
			for _, mv := range slices.Concat(begin, moves, parse(t, "office finish m1; a.justice release_digest m1")) {
				w.play(mv)
			}
			if hits := w.matter("m1").archiveHits(); len(hits) != 2 {
				t.Errorf("the released digest is found by %v, after:\n%s", hits, w.history)
			}
		})
		for _, f := range o.failures {
			t.Errorf("rule %s\n%s\n%s", f.name, f.detail, f.history)
		}
		if !o.reached["correct_digest"] || !o.reached["withhold_digest"] || !o.reached["release_digest"] {
			t.Errorf("these moves were not possible:\n%s%s", o.skipped, o.refusal)
		}
	}
}

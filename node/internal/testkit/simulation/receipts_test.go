package simulation

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/intake"
)

// lateReceipt leaves a citizen with a receipt from A, which has a page at the portal, for a matter that B has by then.
const lateReceipt = `a.duty event.register m1; line cut A; a.duty hand_receipt m1; citizen follow m1; c.officer recall m1 to=B
	line heal all; `

func TestALateReceiptAddsToItsMatterUntilItIsRevoked(t *testing.T) {
	t.Parallel()
	for revoking, wantAdded := range map[string]bool{
		"time pass 1m":                 true,
		"b.duty decide m1":             true,
		"b.duty decide m1 choice=last": false,
		"b.duty hand_receipt m1":       false,
	} {
		run(t, revoking, noRoutes, func(w *world) {
			w.playAll(t, lateReceipt+"time pass 1m")
			m := w.matter("m1")
			late := m.receipt
			w.playAll(t, revoking)
			m.receipt = late
			w.playAll(t, "citizen follow m1 act=more")
			word := w.markers[len(w.markers)-1].word
			if added := strings.Contains(w.person("b.duty").must("GET", m.path("/conversation"), nil, nil).Body.String(), word); added != wantAdded {
				t.Errorf("after %q, the matter has the citizen's words: %t", revoking, added)
			}
			if apart := strings.Contains(w.person("a.duty").must("GET", "/inbox", nil, nil).Body.String(), "已作废的凭证"); apart == wantAdded {
				t.Errorf("after %q, the words are an event of their own: %t", revoking, apart)
			}
		})
	}
}

func TestAdoptingALateReceiptRevokesTheEarlierOne(t *testing.T) {
	t.Parallel()
	run(t, "adopted", noRoutes, func(w *world) {
		w.playAll(t, "citizen report m1; line cut A; c.officer recall m1 to=B")
		m := w.matter("m1")
		w.person("a.duty").must("POST", m.path("/receipt"), nil, nil)
		w.playAll(t, "line heal all")
		w.carry()
		w.playAll(t, "b.duty decide m1")
		w.carry()
		if html, _ := w.visit("/receipt", m.receipt); !strings.Contains(html, "这张凭证已更换") || strings.Contains(html, `value="more"`) {
			t.Errorf("the earlier receipt shows %s", tags.ReplaceAllString(html, ""))
		}
	})
}

// A restored box may get an addition before its matter, and pass it on later.
func TestACryThatIsPassedOnRingsWhereItsMatterIs(t *testing.T) {
	t.Parallel()
	run(t, "passed on", noRoutes, func(w *world) {
		w.playAll(t, "a.duty event.register m1; c.officer recall m1 to=B")
		a, origin := w.box("A"), w.matter("m1").record()
		core := a.Matters
		in := intake.Of(core)
		apart, err := in.AddToUnknown(t.Context(), core.Ledger.SystemCaller(a.code), origin.ID,
			intake.Addition{Key: "early", Step: intake.StepSignal, Texts: []string{"救命，有人被困"}, Fields: object{"source": "public"}})
		w.check(err)
		if w.settle(); len(w.criesAt(a)) != 1 || len(w.criesAt(w.box("B"))) != 0 {
			t.Fatal("at first the cry must ring only where it arrived")
		}
		_, err = in.PassOn(t.Context(), apart, origin)
		w.check(err)
		w.check(in.MarkJoined(t.Context(), apart, origin))
		if w.settle(); len(w.criesAt(a)) != 1 || len(w.criesAt(w.box("B"))) != 1 {
			t.Errorf("it rings %d times at A and %d times at B", len(w.criesAt(a)), len(w.criesAt(w.box("B"))))
		}
	})
}

package simulation

import (
	"strings"
	"testing"
)

// playAll plays a history of which every move must be possible.
func (w *world) playAll(t *testing.T, text string) {
	t.Helper()
	for _, m := range parse(t, text) {
		w.play(m)
	}
	if len(w.skipped) > 0 || len(w.failures) > 0 {
		t.Fatalf("not possible: %s%s\nfailures: %v", w.skipped, w.refusal, w.failures)
	}
}

func TestSplitTicketWaitsForEveryPart(t *testing.T) {
	t.Parallel()
	run(t, "split", everydayRoutes, func(w *world) {
		answered := func() bool {
			return strings.Contains(w.box("A").hotline.must("GET", "/door/outbox", nil, nil).Body.String(), `"m1"`)
		}
		if w.playAll(t, "hotline ticket m1; a.duty accept m1; a.duty split m1; a.duty resolve m1; time pass 1h"); answered() {
			t.Error("the ticket is answered while a part is open")
		}
		if w.playAll(t, "a.duty resolve m1.event; a.duty verify m1.event; time pass 1h"); !answered() {
			t.Error("the ticket gets no answer")
		}
	})
}

func TestCountyReleasesTheDuplicateOfAnErasedMatter(t *testing.T) {
	t.Parallel()
	run(t, "erased", everydayRoutes, func(w *world) {
		w.playAll(t, `a.duty event.register m1; a.duty event.register m2; a.duty merge_into m1; a.duty file_only m2
			a.leader erase m2 _reason=request; a.mayor agree_to_erase m2; time pass 192h; a.duty unmerge_from m1; time pass 1h
			a.duty file_only m1; a.leader erase m1 _reason=request`)
	})
}

func TestErasedDuplicateStaysMerged(t *testing.T) {
	t.Parallel()
	run(t, "erased", everydayRoutes, func(w *world) {
		w.playAll(t, `citizen report m1; a.duty event.register m2; a.duty merge_into m1; citizen follow m1; a.duty file_only m2
			a.leader erase m1 _reason=request; a.mayor agree_to_erase m1; time pass 192h`)
		if r := w.matter("m1").at(w.box("C")); !r.Erased || !r.Merged() {
			t.Errorf("at the county the duplicate is erased: %v, merged: %v", r.Erased, r.Merged())
		}
	})
}

func TestAReceiptStaysFollowed(t *testing.T) {
	t.Parallel()
	o := replay(t, parse(t, "citizen report m1; a.duty amend m1 followed=false"), everydayRoutes)
	if len(o.failures) > 0 || !strings.Contains(o.refusal, "has_receipt") {
		t.Errorf("clearing the mark should be refused: %s%v", o.refusal, o.failures)
	}
}

func TestErasureReachesAReceiptWhoseMarkWasCleared(t *testing.T) {
	t.Parallel()
	run(t, "cleared", everydayRoutes, func(w *world) {
		shows := func() bool {
			w.carry()
			html, _ := w.visit("/receipt", w.matter("m1").receipt)
			return len(w.markersIn(html)) > 0
		}
		w.playAll(t, "citizen report m1")
		a := w.box("A")
		guards := a.Matters.StepHooks.Steps
		a.Matters.StepHooks.Steps = nil // Earlier releases accept this step.
		w.playAll(t, "a.duty amend m1 followed=false")
		a.Matters.StepHooks.Steps = guards
		if !shows() || w.matter("m1").record().Open["followed"] == true {
			t.Fatal("the mark should be cleared while the receipt shows the report")
		}
		w.playAll(t, "a.duty file_only m1; a.leader erase m1 _reason=request; a.mayor agree_to_erase m1; time pass 192h")
		if shows() {
			t.Error("the receipt still shows the erased report")
		}
	})
}

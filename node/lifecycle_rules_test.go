package node_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/service"
)

// verify judges a township and a county that have settled.
func (w *lifecycle) verify() {
	w.eachStepStandsOnce()
	until(w.t, "the boxes show different histories, deadlines or figures", func() bool { // Either may still write by itself.
		here, there := w.shown(w.box), w.shown(w.county)
		return reflect.DeepEqual(here, there) && maps.Equal(w.figures(w.box), w.figures(w.county))
	})
	for _, b := range []*countyBox{w.box, w.county} {
		report, err := b.Box.Check(w.t.Context(), service.CheckOptions{Progress: func(string, int64, int64) {}})
		if err != nil || len(report.Problems) > 0 {
			w.t.Fatalf("check at %s: %q, %v", b.Box.Organisation(), report.Problems, err)
		}
	}
}

func (w *lifecycle) eachStepStandsOnce() {
	decisions, err := w.box.Box.Features.Conflicts.Decisions(w.box.duty)
	succeed(w.t, err)
	undecided, err := json.Marshal(decisions.Items)
	succeed(w.t, err)
	for marker, step := range w.written {
		v, err := w.box.Box.View(w.box.duty, step.matter)
		if !errors.Is(err, errs.ErrNotFound) {
			succeed(w.t, err)
		}
		texts := []string{v.Title}
		for _, e := range v.Timeline {
			if e.Note != nil {
				text, _ := e.Note.V.(string)
				texts = append(texts, text)
			}
		}
		for _, f := range v.Files {
			texts = append(texts, f.Name)
		}
		n := strings.Count(strings.Join(texts, " "), marker)
		if n > 1 || n == 0 && !step.gone && !(step.conflict && bytes.Contains(undecided, []byte(marker))) {
			w.t.Fatalf("%s stands %d times in %q: %+v", marker, n, texts, step)
		}
	}
}

type shownMatter struct {
	record    string
	deadlines []policy.Deadline
}

func (w *lifecycle) shown(b *countyBox) map[envelope.RecordID]shownMatter {
	all, p := map[envelope.RecordID]shownMatter{}, b.Box.Ledger.Policy.Load()
	for _, id := range w.matters {
		r, err := b.Box.Ledger.Record(id)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		succeed(w.t, err)
		def, _ := p.Definition(r.Definition)
		deadlines, unknown := b.Box.Ledger.Deadlines(p, def, r)
		raw, err := envelope.Marshal(r)
		succeed(w.t, errors.Join(unknown, err))
		all[id] = shownMatter{string(raw), deadlines}
	}
	return all
}

// figures returns the counts of the township's events by state and by day.
func (w *lifecycle) figures(b *countyBox) map[string]int64 {
	counts := map[string]int64{}
	for _, by := range []string{"s", "d"} {
		succeed(w.t, b.Box.Ledger.Store.EachPrefix(records.KeyOf(by, townA, records.KindEvent), func(key []byte, n int64) error {
			counts[string(key)] = n
			return nil
		}))
	}
	maps.DeleteFunc(counts, func(_ string, n int64) bool { return n == 0 })
	return counts
}

// photosOnBothBoxes names a photo that one of the boxes lacks.
func (w *lifecycle) photosOnBothBoxes() error {
	for marker, step := range w.written {
		r, err := w.box.Box.Ledger.Record(step.matter)
		if err != nil || step.gone {
			continue
		}
		def, _ := w.box.Box.Ledger.Policy.Load().Definition(r.Definition)
		for _, f := range r.Files {
			if w.box.Box.Files.Name(def, r, f) == marker+".jpg" && !(w.box.Box.Files.Has(f) && w.county.Box.Files.Has(f)) {
				return errors.New(marker + " is not on both boxes")
			}
		}
	}
	return nil
}

package baseline_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// work is what the desks of a county write while its programs change. Each has one matter that gets a note every time.
type work struct {
	t       *testing.T
	boxes   []*boxtest.Box // the county's first
	matters map[*boxtest.Box][]api.Record
}

func newWork(t *testing.T, boxes ...*boxtest.Box) *work {
	w := &work{t: t, boxes: boxes, matters: map[*boxtest.Box][]api.Record{}}
	w.atEachBox()
	return w
}

// atEachBox has each desk register a matter, and write a note on its first one.
func (w *work) atEachBox() {
	w.t.Helper()
	for i, b := range w.boxes {
		duty, title := b.SignIn("duty01"), fmt.Sprintf("示例 %d-%d", i, len(w.matters[b]))
		w.matters[b] = append(w.matters[b], duty.Create("event", "register", map[string]any{"title": title, "type": "01"}))
		duty.Step(w.matters[b][0], "note", nil, nil, title)
	}
}

// isWhole waits until the boxes agree, and checks that nothing is lost or doubled, where it was written and at the county.
func (w *work) isWhole() {
	w.t.Helper()
	boxtest.Agree(w.t, w.boxes...)
	for b, matters := range w.matters {
		titles := map[string]int{}
		for _, shown := range boxtest.Shown(w.t, b.URL) {
			titles[shown.Title]++
		}
		officer := w.boxes[0].SignIn("duty01")
		for _, r := range matters {
			if err := officer.Try(http.MethodGet, "/records/"+r.ID, nil, nil); err != nil || titles[r.Title] != 1 {
				w.t.Errorf("%s stands %d times at %s, and the county says %v", r.Title, titles[r.Title], b.Dir, err)
			}
		}
		for _, reader := range []*boxtest.Box{b, w.boxes[0]} {
			if notes := notesOf(reader, matters[0].ID); len(notes) != len(matters) {
				w.t.Errorf("%s has %d of the %d notes on %s", reader.Dir, len(notes), len(matters), matters[0].Title)
			}
		}
		b.Tool("check", "--deep")
	}
}

// notesOf returns the notes on a matter, as the desk of a box sees them.
func notesOf(b *boxtest.Box, id string) (notes []api.Value) {
	var r api.Record
	b.SignIn("duty01").Do(http.MethodGet, "/records/"+id, nil, &r)
	for _, e := range r.Timeline {
		if e.Step == "note" && e.Note != nil {
			notes = append(notes, *e.Note)
		}
	}
	return notes
}

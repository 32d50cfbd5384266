package node_test

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
)

type archivedCase struct {
	ID, Sort, Type, Title, Facts, Terms string
	Amount                              float64 // in yuan
}

type archiveQuery struct {
	Text  string
	Cases []string
}

func jsonLines[T any](t *testing.T, name string) (all []T) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil || len(data) == 0 {
		t.Fatalf("%s has %d bytes: %v", name, len(data), err)
	}
	for line := range bytes.Lines(bytes.TrimSpace(data)) {
		var one T
		if err := json.Unmarshal(line, &one); err != nil {
			t.Fatal(err)
		}
		all = append(all, one)
	}
	return all
}

// TestSearchQuality measures search and similar cases on an invented archive. Do not tune word lists or weights on it.
func TestSearchQuality(t *testing.T) {
	t.Parallel()
	w, filed := newTown(t), map[string]archivedCase{}
	mediator := w.people["mediator"]
	for _, c := range jsonLines[archivedCase](t, "archive/cases.jsonl") {
		fields := map[string]any{"title": c.Title, "type": c.Type, "facts": c.Facts, "source": "application", "committee": panel,
			"assigned": []string{mediator.User.String()}, "outcome": "written",
			"documents/agreement/0/terms": c.Terms, "documents/agreement/0/signed_on": "2025-12-31",
			"documents/agreement/0/facts": c.Facts, "documents/agreement/0/manner": "按约履行", "documents/agreement/0/copies": int64(3)}
		if c.Amount > 0 {
			fields["agreed_amount"] = int64(c.Amount * 100)
		}
		r, err := w.node.Box.Create(t.Context(), w.people["duty"], "mediation", "import", service.Input{Fields: fields})
		if err != nil {
			t.Fatalf("%s: %+v", c.ID, err)
		}
		filed[r.ID.String()] = c
	}
	atLeast := func(percent int, what string, n, of int) {
		t.Logf("%s: %d of %d, %.1f %%", what, n, of, 100*float64(n)/float64(of))
		if 100*n < percent*of {
			t.Errorf("%s: fewer than %d %%", what, percent)
		}
	}

	queries, answered := jsonLines[archiveQuery](t, "archive/queries.jsonl"), 0
	for _, q := range queries {
		found := w.search("mediator", service.SearchQuery{Text: q.Text})
		hits := slices.Concat(found.Items, found.Near)
		if slices.ContainsFunc(hits[:min(len(hits), 10)], func(h api.SearchHit) bool { return slices.Contains(q.Cases, filed[h.Row.ID].ID) }) {
			answered++
		}
	}
	atLeast(90, "queries that find their case among the first ten", answered, len(queries))

	same, offered := 0, 0
	for id, c := range filed {
		draft := map[string]any{"title": c.Title, "type": c.Type, "facts": c.Facts}
		similar, err := w.node.Box.Similar(t.Context(), mediator, "mediation", draft, id)
		if err != nil {
			t.Fatal(err)
		}
		for _, other := range similar.Cases[:min(len(similar.Cases), 5)] {
			if offered++; other.Row.ID != id && filed[other.Row.ID].Sort == c.Sort {
				same++
			}
		}
	}
	t.Logf("similar cases of another sort: %d of %d offered", offered-same, offered)
	atLeast(80, "the first five similar cases that are of the same sort", same, 5*len(filed)) // A missing row is a miss.
}

// TestEverydayPhrases asks phrases of two to six characters that were written apart from the word lists. Do not tune on them.
func TestEverydayPhrases(t *testing.T) {
	t.Parallel()
	const floor = 96
	w, ids := newTown(t), map[string]string{}
	for _, c := range jsonLines[struct{ ID, Title, Content string }](t, "everyday/cases.jsonl") {
		r := w.report("duty", "event", map[string]any{"title": c.Title, "content": c.Content, "type": "01", "village": villageA})
		ids[r.ID.String()] = c.ID
	}
	type phrase struct {
		Query string
		Cases []string
	}
	queries, answered := jsonLines[phrase](t, "everyday/queries.jsonl"), 0
	for _, q := range queries {
		found := w.search("duty", service.SearchQuery{Text: q.Query})
		hits := slices.Concat(found.Items, found.Near)
		if slices.ContainsFunc(hits[:min(len(hits), 10)], func(h api.SearchHit) bool { return slices.Contains(q.Cases, ids[h.Row.ID]) }) {
			answered++
		}
	}
	t.Logf("%d of %d phrases find their case among the first ten", answered, len(queries))
	if answered < floor {
		t.Errorf("fewer than %d", floor)
	}
}

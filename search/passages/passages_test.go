package passages

import (
	"strings"
	"testing"
)

func TestExcerptsAreEscaped(t *testing.T) {
	t.Parallel()
	ix, err := New(false, []Passage{{"备份", "每夜备份"}, {"其他", "<b>交班</b>之前"}, {"交班", "<script>"}})
	if err != nil {
		t.Fatal(err)
	}
	hits, err := ix.Find("怎么交班", 5)
	if err != nil || len(hits) != 2 || hits[0].Position != 2 {
		t.Fatalf("hits %v: %v", hits, err)
	}
	if strings.Contains(hits[0].Excerpt, "<") || !strings.Contains(hits[1].Excerpt, "&lt;b&gt;<mark>交班</mark>") {
		t.Errorf("excerpts %v", hits)
	}
}

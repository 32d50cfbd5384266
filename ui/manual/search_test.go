package manual

import (
	"errors"
	"io/fs"
	"regexp"
	"strings"
	"testing"
)

func TestSearchLeadsToTheTask(t *testing.T) {
	t.Parallel()
	results := regexp.MustCompile(`<h2><a href="/manual/[\w-]+/([\w-]+)`)
	for _, c := range []struct{ lang, query, page string }{
		{"zh-CN", "12345", "tickets"},
		{"zh-CN", "怎么交班", "duty"},
		{"zh-CN", "导出Excel", "find"},
		{"zh-CN", "添加同事", "administration"},
		{"en", "12345 tickets", "tickets"},
		{"en", "how do I hand over", "duty"},
	} {
		html, err := Search(c.lang, c.query)
		if first := results.FindSubmatch(html); err != nil || first == nil || string(first[1]) != c.page {
			t.Errorf("%q leads first to %q, want %s: %v", c.query, first, c.page, err)
		}
	}
}

func TestSearchKeepsTheQueryAsText(t *testing.T) {
	t.Parallel()
	for _, query := range []string{`"><script>alert(1)</script>`, "", "\xff\x00", strings.Repeat("交班", 100_000)} {
		html, err := Search("zh-CN", query)
		if err != nil || strings.Contains(string(html), "<script") || len(html) > 50_000 {
			t.Errorf("%.20q gives %d bytes: %v", query, len(html), err)
		}
	}
	if html, err := Search("en", "zzyzx"); err != nil || !strings.Contains(string(html), "Nothing was found") {
		t.Errorf("an empty result is not said: %v", err)
	}
	if _, err := Search("fr", "x"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("an unknown language gives %v", err)
	}
}

// TestPicturesAreUsed checks that the binary holds no picture that no page shows. TestLinks checks the other direction.
func TestPicturesAreUsed(t *testing.T) {
	t.Parallel()
	names, err := fs.Glob(sources, "pictures/*.jpg")
	if err != nil || len(names) == 0 {
		t.Fatalf("no pictures: %v", err)
	}
	var shown strings.Builder
	for _, html := range pages() {
		shown.Write(html)
	}
	walks := said(t, "../e2e", ".mjs")
	for _, name := range names {
		if !strings.Contains(shown.String(), `src="/manual/`+name+`"`) {
			t.Errorf("no page shows %s", name)
		}
		if call := `picture\(.*'` + strings.TrimSuffix(name[len("pictures/"):], ".jpg") + `'`; !regexp.MustCompile(call).MatchString(walks) {
			t.Errorf("no browser test takes %s", name)
		}
	}
}

func TestChinesePagesHaveEnglishAnchors(t *testing.T) {
	t.Parallel()
	if html, _ := Page("zh-CN", "duty"); !strings.Contains(string(html), `<h2 id="告警"><span id="alarms"></span>告警</h2>`) {
		t.Error("duty#alarms leads nowhere in Chinese")
	}
}

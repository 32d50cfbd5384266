package search

import (
	"slices"
	"strings"
	"testing"
)

func TestASumIsFoundWithOrWithoutSeparators(t *testing.T) {
	docs := slices.Clone(samples)
	docs[0].Texts = texts("", "欠款（¥47,300.00），另有１，２３４，５６７元", "")
	docs[1].Texts = texts("", "赔偿47300元", "")
	docs[2].Texts = texts("", "第2025,300号，共8,9000吨", "")
	x, _, _ := filled(t, docs)
	defer closing(t, x)
	for text, want := range map[string]string{
		"47300": "a,b", "47,300": "a,b", "47,300.00": "a", "赔偿47,300元": "b", "1234567": "a", "1,234,567元": "a", "300": "a,c",
		"234567": "", "2025300": "", "8900": "",
	} {
		hits := find(t, x, Query{Words: words(text), Scopes: allScopes()})
		if got := strings.Join(slices.Sorted(slices.Values(hits.IDs)), ","); got != want || hits.Alike && want != "" {
			t.Errorf("%q gave %q, want %q", text, got, want)
		}
	}
	for _, query := range []string{"47300", "47,300"} {
		if got := Mark("欠47,300元，还47300元", query, false); !slices.Equal(got, [][2]int{{10, 15}, {1, 7}}) {
			t.Errorf("%q marks %v", query, got)
		}
	}
}

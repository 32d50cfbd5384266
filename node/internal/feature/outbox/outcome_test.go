package outbox

import (
	"encoding/json"
	"testing"
)

func TestStoredSampleOfNumberAndCause(t *testing.T) {
	const stored = `{"digest":"d","at":1798160400000,"number":"0a1b","cause":"01ff.2.7"}`
	var r row
	if err := json.Unmarshal([]byte(stored), &r); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(r); err != nil || string(again) != stored {
		t.Errorf("%s, %v", again, err)
	}
	if names := factSet + ":" + string([]state{reason}); names != "outbox:y" {
		t.Errorf("they are kept as %s", names)
	}
}

func TestWhenANewNumberGoesOut(t *testing.T) {
	for name, c := range map[string]struct {
		renumbered int64
		sent       row
		want       bool
	}{
		"a first number is no new one":          {0, row{Number: "old"}, false},
		"renumbered while it was on its way":    {5, row{Number: "old", At: 9}, true},
		"already sent with the new number":      {5, row{Number: "new", At: 1}, false},
		"an earlier release sent it before":     {5, row{At: 1}, true},
		"an earlier release sent it afterwards": {5, row{At: 9}, false},
		"given up":                              {5, row{At: 1, GivenUp: true}, false},
	} {
		if it := (item{number: "new", renumbered: c.renumbered}); it.renumberedSince(c.sent) != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}

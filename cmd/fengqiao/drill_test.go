package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
)

// TestDrillReport: what is filed says what was done and whether it passed,
// on paper and for programs.
func TestDrillReport(t *testing.T) {
	d := api.CountyDrill{
		County:           "诸暨市",
		Organisation:     "330681109",
		OrganisationName: "枫桥镇",
		Origin:           strings.Repeat("ab", 32),
		Begun:            1_790_000_000_000,
		Planned:          1_800_000,
		Away:             1_801_000,
		Equal:            2_400,
		Said:             31,
		Waited:           []uint64{12, 31},
		Agreed:           []uint64{4, 9},
		Place:            77,
		Base:             "c0ffee<",
	}
	dir := t.TempDir()
	page, data := filepath.Join(dir, "report.html"), filepath.Join(dir, "report.json")
	for _, path := range []string{page, data, ""} {
		if err := fileDrill(path, d); err != nil {
			t.Fatal(err)
		}
	}
	var text bytes.Buffer
	if err := printDrill(&text, d); err != nil {
		t.Fatal(err)
	}
	html, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"枫桥镇", "30m0s", "31", "2.4s", "5m0s"} {
		if !strings.Contains(text.String(), want) || !strings.Contains(string(html), want) {
			t.Errorf("%q is missing in\n%s\n%s", want, text.String(), html)
		}
	}
	if !strings.Contains(text.String(), "枫桥镇 passed") || !strings.Contains(string(html), "通过") {
		t.Errorf("the verdict is missing in\n%s\n%s", text.String(), html)
	}
	if !strings.Contains(string(html), "c0ffee&lt;") {
		t.Error("what boxes say is not escaped")
	}
	b, err := os.ReadFile(data)
	if err != nil {
		t.Fatal(err)
	}
	var again api.CountyDrill
	if err := json.Unmarshal(b, &again); err != nil || again.Place != d.Place || again.Waited[1] != 31 {
		t.Errorf("%+v %v", again, err)
	}
	if d.Restarted = true; d.Passed() {
		t.Error("a drill without the township's figures passes")
	}
}

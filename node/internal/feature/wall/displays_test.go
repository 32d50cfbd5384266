package wall

import (
	"encoding/json"
	"testing"
)

// TestStoredSample: a screens.json with the layouts of 1f844c2 beside those that were arranged later.
func TestStoredSample(t *testing.T) {
	layouts := func(version, panel string) string {
		return `{"format":1,"version":` + version + `,"layouts":[{"id":"normal","seconds":30,"pages":[{"id":"overview","panels":["` +
			panel + `"]}]}]}`
	}
	stored := `{"displays":{"00ff":{"id":"d1","name":"值班室","at":1,"layout":"normal","room":true}},"layouts":` + layouts("1", "map") +
		`,"arranged":` + layouts("3", "week") + `,"before":` + layouts("2", "flow") + `}`
	var s Screens
	if err := json.Unmarshal([]byte(stored), &s); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(s); err != nil || string(again) != stored || s.layouts().Version != 3 {
		t.Errorf("%s, %v", again, err)
	}
}

func TestStoredSampleWithBoundDisplay(t *testing.T) {
	var d display
	if err := json.Unmarshal([]byte(`{"id":"d1","name":"值班室","room":true,"browser":"first"}`), &d); err != nil || d.Browser != unbound {
		t.Errorf("%+v, %v", d, err)
	}
}

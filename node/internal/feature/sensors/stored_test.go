package sensors

import (
	"encoding/json"
	"testing"
)

func TestStoredSample(t *testing.T) {
	var got heldLevel
	err := json.Unmarshal([]byte(`{"level":2,"measured":true,"alarming":true,"at":5}`), &got)
	if want := (heldLevel{Level: 2, Measured: true, Alarming: true, At: 5}); err != nil || got != want {
		t.Errorf("it is read as %+v: %v", got, err)
	}
}

func TestStoredSampleOfCurvesAndWarnings(t *testing.T) {
	for stored, into := range map[string]any{`[{"at":5,"value":11.4}]`: new([]Reading), `{"event":"e","plan":"flood"}`: new(knownWarning)} {
		err := json.Unmarshal([]byte(stored), into)
		if again, _ := json.Marshal(into); err != nil || string(again) != stored {
			t.Errorf("%s is read as %s: %v", stored, again, err)
		}
	}
}

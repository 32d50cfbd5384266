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

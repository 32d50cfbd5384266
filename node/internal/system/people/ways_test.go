package people

import (
	"encoding/json"
	"testing"
)

// TestStoredSample: the ways to sign in as they stand in journals keep every name.
func TestStoredSample(t *testing.T) {
	const stored = `{"provider":"政务账号","issuer":"https://example.org","client":"box","client_secret":"s","claim":"sub",` +
		`"directory":"ldaps://example.org","entry":"cn={name},o=zhuji","root":"PEM"}`
	var w SignInWays
	if err := json.Unmarshal([]byte(stored), &w); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(w); err != nil || string(again) != stored {
		t.Errorf("%s, %v", again, err)
	}
}

package people

import (
	"encoding/json"
	"testing"
)

// TestStoredSample: the ways to sign in as they stand in journals keep every name.
func TestStoredSample(t *testing.T) {
	for _, stored := range []string{
		`{"provider":"政务账号","issuer":"https://example.org","client":"box","client_secret":"s","claim":"sub",` +
			`"directory":"ldaps://example.org","entry":"cn={name},o=zhuji","root":"PEM"}`,
		`{"directory":"ldaps://example.org","domain":"example.org","base":"o=zhuji","filter":"(cn={name})","reader":"cn=box,o=zhuji",` +
			`"reader_password":"s"}`,
	} {
		var w SignInWays
		if err := json.Unmarshal([]byte(stored), &w); err != nil {
			t.Fatal(err)
		}
		if again, err := json.Marshal(w); err != nil || string(again) != stored {
			t.Errorf("%s, %v", again, err)
		}
	}
}

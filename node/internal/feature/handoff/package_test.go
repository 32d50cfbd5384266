package handoff

import (
	"encoding/json"
	"testing"
)

// TestStoredSample: the contents of a package, which other offices' programs read, keep every name.
func TestStoredSample(t *testing.T) {
	const stored = `{"format":1,"handoff":"h","matter":"TJ-1","from":"枫桥镇","to":"枫桥人民法庭","made":"2026-12-25T09:00:00+08:00",` +
		`"files":[{"name":"卷宗.pdf","bytes":3,"sha256":"00"}]}`
	var c contents
	if err := json.Unmarshal([]byte(stored), &c); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(c); err != nil || string(again) != stored {
		t.Errorf("%s, %v", again, err)
	}
}

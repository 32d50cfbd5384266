package tickets

import (
	"encoding/json"
	"testing"
)

// TestStoredSample: the open doubts of a system, as local.db holds them.
func TestStoredSample(t *testing.T) {
	const stored = `[{"kind":"time","field":"due","name":"时限","word":"#","example":"5","rows":3,"says":{"zh":"看不懂","en":"Unclear"}}]`
	var open doubts
	if err := json.Unmarshal([]byte(stored), &open); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(open); err != nil || string(again) != stored || wordKey(open[0].question()) != "due:#" {
		t.Errorf("%s, %v", again, err)
	}
}

func TestUsualWords(t *testing.T) {
	for key, words := range map[string]map[string]string{
		keyUrgency: {"非常紧急": "emergency", "加急": "urgent", "平急": "normal", "不重要": "normal", "二级": "", "1": ""},
		keyState: {"已办结": "finished", "重办办结": "finished", "未办结": "open", "处理中": "open", "待签收": "open", "退回重办": "returned",
			"重办中": "returned", "申请退回": "", "已退单": "", "办结待审核": "", "3": ""},
	} {
		for word, want := range words {
			if got := usualMeaning(key, word); got != want {
				t.Errorf("%s means %q, want %q", word, got, want)
			}
		}
	}
}

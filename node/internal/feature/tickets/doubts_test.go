package tickets

import (
	"encoding/json"
	"strings"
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
		keyUrgency: {"非常紧急": "emergency", "加急": "urgent", "平急": "normal", "不重要": "normal", "二级": "", "1": "",
			"非特急": "normal", "不是特急": "normal", "不是特别紧急": "normal", "无需加急": "normal", "不是": "normal", "不太急": "normal",
			"Not urgent": "normal", "non-critical": "normal", "紧急（非特急）": "urgent", "特急，不是一般的急": "emergency", "不得延误，特急": "emergency"},
		keyState: {"已办结": "finished", "重办办结": "finished", "未办结": "open", "处理中": "open", "办理中（已超期）": "open",
			"待签收": "open", "退回重办": "returned",
			"重办中": "returned", "申请退回": "", "已退单": "", "办结待审核": "", "3": ""},
	} {
		for word, want := range words {
			if got := usualMeaning(key, word); got != want {
				t.Errorf("%s means %q, want %q", word, got, want)
			}
		}
	}
}

func TestOnlyAClearNoDeclinesConfidentiality(t *testing.T) {
	for _, c := range []struct {
		heading, typ, answers string
		held                  bool
	}{
		{"是否保密", "求助", "是 保密 不公开 非公开 未公开 不可公开 不同意公开 不愿透露姓名 无法公开 未知 不确定 否则不反映 公开前请隐去姓名", true},
		{"是否保密", "求助", "否 否。 不 无 不保密 无需保密 未要求保密 否（不保密） 公开 可公开 0 ０ FALSE N no null - —", false},
		{"是否保密", "举报", "不公开 null -", true},
		{"是否保密", "举报", "否 不保密", false},
		{"是否保密", "检举控告", "否", true},
		{"是否公开", "求助", "否 不公开 0", true},
		{"是否公开", "求助", "是 公开 1", false},
	} {
		for answer := range strings.FieldsSeq(c.answers) {
			got := ticket{text: map[string]string{"confidential": answer, "type": c.typ}, heading: map[string]string{"confidential": c.heading}}
			if got.confidential() != c.held {
				t.Errorf("%s: %s on a ticket of the type %s: held is %v", c.heading, answer, c.typ, !c.held)
			}
		}
	}
}

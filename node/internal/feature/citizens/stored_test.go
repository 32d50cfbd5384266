package citizens

import (
	"encoding/json"
	"testing"
)

func TestStoredSample(t *testing.T) {
	const pending = `{"act":"rate","number":"123456789012","at":5,"rating":"fair","notice":"n"}`
	for stored, into := range map[string]any{pending: new(pendingMessage), `{"records":["r"],"end":"00.1.2","at":5}`: new(entered)} {
		err := json.Unmarshal([]byte(stored), into)
		if again, _ := json.Marshal(into); err != nil || string(again) != stored {
			t.Errorf("%s is read as %s: %v", stored, again, err)
		}
	}
	if _, _, isReceipt := readSecret(pending); isReceipt {
		t.Error("a pending message is taken for a receipt")
	}
}

func TestStoredSampleOfGaps(t *testing.T) {
	for stored, want := range map[string]string{"": "", " 2-3": "2-3", " 4-3": "3-4", "9-9 2-3 4-4 3-3 7-7": "2-4 7-7 9-9"} {
		if got := parseRanges(stored).String(); got != want {
			t.Errorf("%q is read as %q, want %q", stored, got, want)
		}
	}
}

func TestStoredSampleOfReceipts(t *testing.T) {
	const key = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
	for window, phone := range map[string]string{"-": "", "-;13800001234": "13800001234"} {
		stored := window + " 123456789012 " + key
		if number, _, ok := readSecret(stored); !ok || number != "123456789012" || notifiedPhone(stored) != phone {
			t.Errorf("%q is read as %q with the telephone %q", stored, number, notifiedPhone(stored))
		}
	}
}

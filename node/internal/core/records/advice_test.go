package records

import (
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// TestCopiedAgain: a copy that was read and sent once more is listed no more. A question waits for its answer.
func TestCopiedAgain(t *testing.T) {
	office, reader := "330681109-S01", envelope.RecordID{1}
	sent := func(step string, at int64) domain.Entry {
		return domain.Entry{Step: step, Effect: domain.CopyTo, At: at, Inputs: map[string]any{"targets": []string{office}}}
	}
	read := domain.Entry{Step: "receipt", Effect: domain.Receipt, At: 2, Actor: envelope.Actor{User: reader}}
	for name, c := range map[string]struct {
		said  []domain.Entry
		by    []envelope.RecordID
		waits bool
	}{
		"sent":                 {[]domain.Entry{sent("copy", 1)}, nil, true},
		"read":                 {[]domain.Entry{sent("copy", 1), read}, []envelope.RecordID{reader}, false},
		"read, and sent again": {[]domain.Entry{sent("copy", 1), read, sent("copy", 3)}, []envelope.RecordID{reader}, false},
		"asked, and read":      {[]domain.Entry{sent(StepConsult, 1), read}, []envelope.RecordID{reader}, true},
	} {
		if got := Waits(&domain.Record{Appended: c.said}, domain.Copy{Target: office, ReadBy: c.by}); got != c.waits {
			t.Errorf("%s: waits %v", name, got)
		}
	}
}

package citizens_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

func TestPromisesStayAndOnlyAnAnswerKeepsTheFirst(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.MustCreate("duty", "event", "", map[string]any{"title": "路灯不亮", "type": "01", "source": "phone", "urgency": "normal"})
	receipt := matter.Input{Fields: map[string]any{"followed": true, "receipt": "- 000000000000 AAAA"}}
	if _, err := b.Step(t.Context(), b.Ledger.OwnCaller(), r.ID, "give_receipt", "", receipt); err != nil {
		t.Fatal(err)
	}
	promises := func() (answer, done api.Promise) {
		shown, err := b.View(b.People["duty"], r.ID)
		if err != nil || shown.Citizen == nil || len(shown.Citizen.Promises) != 2 {
			t.Fatalf("%+v: %v", shown.Citizen, err)
		}
		return shown.Citizen.Promises[0], shown.Citizen.Promises[1]
	}
	answer, done := promises()
	b.Advance(time.Hour)
	b.Take("duty", b.MustRecord(r.ID), "accept", matter.Input{Fields: map[string]any{"urgency": "low"}})
	if a, d := promises(); a != answer || d != done || a.Met != 0 || a.By > d.By {
		t.Errorf("%+v and %+v became %+v and %+v", answer, done, a, d)
	}
	b.Take("duty", b.MustRecord(r.ID), "reply", matter.Input{Note: "明天去修。"})
	if a, d := promises(); a.By != answer.By || a.Met == 0 || d != done {
		t.Errorf("after the answer: %+v and %+v", a, d)
	}
}

package personal_test

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestCustomEntriesAreFoundAndOnlyKnownOnesAreGiven(t *testing.T) {
	b := newOffice(t)
	r := b.event("申请临时救助", object{"people/0/name": "淳于海", "people/0/idcard": nil})
	_, err := b.DeclareVisits().Write(t.Context(), b.People["duty"], r.ID, apptest.Visit{Said: name + "陪端木长青前来", Witness: "端木长青"})
	fixture.Must(t, err)
	answer := func() string {
		request := b.request("see")
		review := b.find(request)
		if len(review.Items) == 0 || review.Items[len(review.Items)-1].Record.ID != r.ID.String() {
			t.Fatalf("the review has %+v", review.Items)
		}
		b.decide(request, granting(review))
		return b.answer(request)
	}
	b.expect(answer(), []string{"走访", name + "陪"}, []string{"端木长青"})
	b.Stop()
	b.Start() // This release no longer knows the name.
	b.expect(answer(), nil, []string{"test.visit", name + "陪", "端木长青"})
}

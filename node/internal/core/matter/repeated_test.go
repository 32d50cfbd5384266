package matter_test

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestStepThatChangesNothing: what is published is not to be published again, while how a
// decision on a petition is carried out is told as often as there is news.
func TestStepThatChangesNothing(t *testing.T) {
	t.Parallel()
	c, err := catalog.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	rules := apptest.New(t).Ledger.Policy.Load()
	for _, x := range []struct {
		kind, step, state string
		nothing           bool
	}{{"notice", "publish", "issued", true}, {"notice", "publish", "draft", false}, {"petition", "implement", "replied", false}} {
		k, _ := c.Kind(x.kind)
		step, ok := k.Definition.Step(x.step)
		if !ok {
			t.Fatalf("%s has no step %s", x.kind, x.step)
		}
		r := &domain.Record{Definition: k.Ref, Custodian: fixture.Fengqiao, Holder: fixture.Fengqiao, State: x.state, Open: map[string]any{}}
		for _, f := range step.Fields {
			r.Open[f.Key] = f.Value
		}
		officer := policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: step.Roles[0], Organisation: fixture.Fengqiao}}}}
		if offered := matter.Offers(rules, officer, k.Definition, step, r); offered == x.nothing {
			t.Errorf("%s %s in state %s is offered: %v", x.kind, x.step, x.state, offered)
		}
	}
}

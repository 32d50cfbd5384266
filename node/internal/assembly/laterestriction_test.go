package assembly

import (
	"errors"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestARestrictionWithoutEffectHoldsUntilItIsDecided(t *testing.T) {
	t.Parallel()
	for _, answer := range []string{"take_over", "return_offer"} {
		t.Run(answer, func(t *testing.T) {
			t.Parallel()
			c, above, a, _ := federation(t)
			mayor := a.hire("mayor", domain.RoleLeader, township)
			r := c.offered(a, fixture.County)
			in := quoting(r)
			if answer == "return_offer" {
				in.Note, in.Inputs["reason"] = "请属地办理", "not_ours"
			}
			above.step("duty", r, answer, in)
			c.live(above)
			a.step("duty", r, "amend", matter.Input{Inputs: map[string]any{"reason": "supplement"},
				Fields: map[string]any{"restricted": "informer", "accused": []string{mayor}, "assigned": []string{a.who("duty")}}})
			keptOut := func(when string) {
				t.Helper()
				if _, err := a.Views.Page(a.people["mayor"], r.ID); !errors.Is(err, errs.ErrNotFound) || a.decision("mayor", r.ID) != nil {
					t.Errorf("%s the accused has the matter or its card: %v", when, err)
				}
			}
			c.everywhere()
			keptOut("before the step has a verdict")
			c.heal()
			keptOut("after healing")

			decider := map[string]*testBox{"take_over": above, "return_offer": a}[answer]
			card := decider.decision("duty", r.ID)
			if card == nil || !strings.Contains(card.Steps[0].Choices[1].Help, "限制知悉随之解除") {
				t.Fatalf("whoever has the matter is asked %s", jsonOf(t, card))
			}
			if adopt := card.Steps[0].Choices[0]; decider == above {
				above.step("duty", above.must(r.ID), adopt.Step, matter.Input{Inputs: map[string]any{"quote": adopt.Inputs["quote"], "step": "amend"}})
				c.heal()
				keptOut("after the adoption")
				if page := above.pageOf("duty", r.ID); !page.Restricted {
					t.Error("the adopted matter is not restricted")
				}
			}
		})
	}
}

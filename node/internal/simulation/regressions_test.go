package simulation

import (
	"testing"
)

// regressions are histories that once broke a rule.
var regressions = map[string]string{
	"the county keeps its half of an accusation": `a.duty event.register m1; a.duty to_petition m1; c.officer recall m1
		a.petition amend m1.petition class=accusation accused=a.mayor; time pass 1h; c.officer note m1`,
	"the keys follow a matter that is recalled twice during a cut": `a.duty event.register m1; line cut A; c.officer recall m1 to=C
		c.officer recall m1 to=B`,
	"the county recalls a matter": "a.duty event.register m1; c.officer recall m1; c.officer note m1",
	"a matter that is offered does not close by itself": `a.grid event.record m1; a.duty offer m1; a.duty verify m1; time pass 192h
		a.duty withdraw_offer m1`,
	"a broken agreement stays in an inbox": `a.justice mediation.register m1; a.justice accept m1; a.justice draft_agreement m1
		a.justice agree_written m1; a.justice breach m1; office finish m1`,
	"a recalled matter reaches the county's inbox":    "a.duty event.register m1; a.duty dispatch m1; c.officer recall m1 to=C; time pass 1h",
	"a hazard that fails its check stays in an inbox": "a.grid hazard.found_fixed m1; a.duty fail m1; time pass 1h",
	"a recalled matter does not fall back to its village": `a.grid event.report_village m1; a.cadre self_resolve m1
		c.officer recall m1 to=C; c.leader reopen m1; time pass 1h`,
	"an errand is not recalled to a county that runs none": "a.cadre errand.receive m1; c.officer recall m1; time pass 1h",
	"an accusation keeps a reader who can act": `a.petition petition.receive m1 accused=a.station; a.petition register m1
		a.petition transfer m1 assigned=a.mediator`,
	"a project of the county is in an inbox": "c.leader project.plan m1; time pass 1h",
}

func TestRegressions(t *testing.T) {
	t.Parallel()
	for name, text := range regressions {
		t.Run(name, func(t *testing.T) { expectNoFailure(t, text, everydayRoutes) })
	}
}

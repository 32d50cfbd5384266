package view_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func actionOf(b *apptest.Box, who string, r *domain.Record, step string) api.Action {
	b.T.Helper()
	page, err := b.Box.View(b.People[who], r.ID)
	at := slices.IndexFunc(page.Actions, func(a api.Action) bool { return a.Step == step })
	if err != nil || at < 0 {
		b.T.Fatalf("%s is not offered %s: %v", who, step, err)
	}
	return page.Actions[at]
}

// takeAsProposed takes a step with its proposed values, and the first choice where nothing is proposed.
func takeAsProposed(b *apptest.Box, who string, r *domain.Record, step string) {
	b.T.Helper()
	a, inputs := actionOf(b, who, r, step), map[string]any{}
	if !a.Allowed {
		b.T.Fatalf("%s is blocked: %s", step, a.Why)
	}
	for _, input := range a.Inputs {
		field := input.(domain.Field)
		inputs[field.Key] = b.FirstCode(field.Table)
	}
	for _, ask := range a.Asks {
		if inputs[ask.Key] = ask.Value; ask.Lookup {
			inputs[ask.Key] = choicesOf(b, who, r, step, ask.Key)[0]
		}
	}
	b.Take(who, b.MustRecord(r.ID), step, matter.Input{Inputs: inputs})
}

func choicesOf(b *apptest.Box, who string, r *domain.Record, step, key string) (values []string) {
	b.T.Helper()
	list, err := b.Box.Views.For(b.People[who]).Choices(b.T.Context(), r.ID, step, key)
	if err != nil || len(list.Choices) == 0 {
		b.T.Fatalf("%s has no choices for %s: %v", step, key, err)
	}
	for _, c := range list.Choices {
		values = append(values, c.Value.(string))
	}
	return values
}

func expectBlocked(b *apptest.Box, who string, r *domain.Record, steps ...string) {
	b.T.Helper()
	for _, step := range steps {
		if a := actionOf(b, who, r, step); a.Allowed || a.Why == "" {
			b.T.Errorf("%s is allowed to %s, or not told why not", who, step)
		}
	}
}

func TestActionsWorkAsProposedOrAreBlocked(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.NewEvent("grid", "路灯不亮")
	expectBlocked(b, "duty", r, "ask_extension") // The time to accept cannot be extended.
	takeAsProposed(b, "duty", r, "card")
	takeAsProposed(b, "duty", r, "accept")
	if slices.Contains(choicesOf(b, "duty", r, "dispatch", "to"), fixture.Fengqiao) {
		t.Error("the township is a choice, although nobody there signs")
	}
	takeAsProposed(b, "leader", r, "lift_card") // Its clock has stopped meanwhile.
	b.Take("duty", b.MustRecord(r.ID), "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	takeAsProposed(b, "duty", r, "ask_extension") // The first running clock is the one for signing.
	takeAsProposed(b, "duty", r, "ask_suspension")
	expectBlocked(b, "duty", r, "extend", "ask_extension", "ask_suspension")
	takeAsProposed(b, "leader", r, "extend")

	expectBlocked(b, "duty", r, "to_errand") // Nobody is named for whom it would be run.

	twin := b.NewEvent("grid", "路灯又不亮")
	takeAsProposed(b, "duty", twin, "merge_into")
	expectBlocked(b, "duty", r, "merge_into")
	expectBlocked(b, "mediator", b.NewDispute("共墙纠纷"), "void")
}

func TestTheChoicesAreTheAddresseesThatTheWriterAccepts(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, org := range b.Box.Features.MasterData.Organisations().Items {
		r := b.MustCreate("duty", "errand", "", map[string]any{"title": "代办老年证", "type": "other", "reporter_name": "王小溪"})
		listed := slices.Contains(choicesOf(b, "duty", r, "dispatch", "to"), org.Code)
		_, err := b.Box.Step(t.Context(), b.People["duty"], r.ID, "dispatch", "", matter.Input{Inputs: map[string]any{"to": org.Code}})
		if listed != (err == nil) || listed && org.Code == fixture.Station {
			t.Errorf("%s: listed %v, and the step gives %v", org.Name, listed, err)
		}
	}
}

func TestALinkTakesTheNumberThatItsFormAsksFor(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, other := b.NewEvent("grid", "路灯不亮"), b.NewEvent("grid", "电线脱落")
	r = b.Take("duty", r, "link", matter.Input{Inputs: map[string]any{"record": other.Number, "relation": "follows"}})
	if len(r.Links) != 1 || r.Links[0].Record != other.ID {
		t.Errorf("links: %v", r.Links)
	}
}

func TestErasureDoesNotOfferARetentionThatStillRuns(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	asks := actionOf(b, "leader", b.Take("duty", b.NewEvent("grid", "路灯不亮"), "file_only", matter.Input{}), "erase").Asks
	if len(asks) != 1 || slices.ContainsFunc(asks[0].Choices, func(c api.AskChoice) bool { return c.Value == "retention" }) {
		t.Errorf("asks: %v", asks)
	}
}

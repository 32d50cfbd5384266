package node_test

import (
	"context"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestPeopleTalkOnACase: a question stands with whoever is asked until they answer,
// the answer with whoever asked until they have read it, also between boxes.
//
//test:long
func TestPeopleTalkOnACase(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	mediator := a.person(t, "tiaojie", domain.Grant{Role: domain.RoleMediator, Organisation: townA})
	justice := a.person(t, "sifa", domain.Grant{Role: domain.RoleJusticeOfficer, Organisation: townA})
	officer := county.person(t, "xianji", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	federate(t, county, a)
	converge(t, time.Minute, county, a)
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(a) })

	id := a.settling(t, mediator, nil)
	say := func(box *countyBox, who service.Caller, step, words string, to ...string) {
		t.Helper()
		in := service.Input{Note: words}
		if len(to) > 0 {
			in.Inputs = map[string]any{"targets": to}
		}
		if _, err := box.Box.Step(ctx, who, id, step, "", in); err != nil {
			t.Fatal(err)
		}
	}
	for _, ask := range []struct {
		box *countyBox
		who service.Caller
		to  string
	}{{a, justice, justice.User.String()}, {county, officer, countyCode}, {a, justice, justice.User.String()}} {
		say(a, mediator, "consult", "口头约定算不算数？", ask.to)
		until(t, "who is asked has no question on the desk", func() bool { return ask.box.word(t, ask.who, id).Asks })
		if ask.box == a { // having read it is no answer
			say(a, ask.who, "receipt", "")
		}
		if word := ask.box.word(t, ask.who, id); !word.Asks || word.Text != "口头约定算不算数？" {
			t.Errorf("asked: %+v", word)
		}
		if a.word(t, mediator, id).By != "" {
			t.Error("who asked has an answer before there is one")
		}
		say(ask.box, ask.who, "advise", "算数，但要有证据。")
		if word := ask.box.word(t, ask.who, id); word.By != "" {
			t.Errorf("still asked after the answer: %+v", word)
		}
		until(t, "who asked does not hear of the answer", func() bool { return a.word(t, mediator, id).Text == "算数，但要有证据。" })
		for _, b := range []*countyBox{county, a} {
			b.clock.ahead.Add(1) // People read later than it was written.
		}
		say(a, mediator, "receipt", "")
		if word := a.word(t, mediator, id); word.By != "" {
			t.Errorf("an answer that was read still waits: %+v", word)
		}
	}

	id = a.settling(t, mediator, map[string]any{"restricted": "minor"})
	in := service.Input{Note: "怎么办？", Inputs: map[string]any{"targets": []string{townA}}}
	if _, err := a.Box.Step(ctx, mediator, id, "consult", "", in); !fixture.RefusedAs(err, "targets: restricted") {
		t.Errorf("a whole office is asked on a restricted case: %v", err)
	}
	say(a, mediator, "consult", "怎么办？", justice.User.String())
}

// settling registers a mediation that is being worked on.
func (b *countyBox) settling(t *testing.T, mediator service.Caller, more map[string]any) envelope.RecordID {
	t.Helper()
	fields := map[string]any{"title": "借款纠纷", "type": "0804", "source": "application", "committee": b.Box.Organisation(),
		"assigned": []string{mediator.User.String()}, "parties/0/name": "钱美凤", "parties/0/role": "applicant"}
	for key, value := range more {
		fields[key] = value
	}
	r, err := b.Box.Create(context.Background(), mediator, "mediation", "", service.Input{Fields: fields})
	if err != nil {
		t.Fatal(err)
	}
	return r.ID
}

// word is what waits for a person on a matter, on the workbench.
func (b *countyBox) word(t *testing.T, who service.Caller, id envelope.RecordID) api.Word {
	t.Helper()
	bench, err := b.Box.Workbench(context.Background(), who)
	if err != nil {
		t.Fatal(err)
	}
	for _, q := range bench.Queues {
		for _, row := range q.Items {
			if row.ID == id.String() && row.Word != nil {
				return *row.Word
			}
		}
	}
	return api.Word{}
}

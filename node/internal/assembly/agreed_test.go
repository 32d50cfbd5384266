package assembly

import (
	"bytes"
	"context"
	"errors"
	"os"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// countyLog is the way to a log in memory; cut has no majority.
type countyLog struct {
	*county
	cut bool
}

func (l *countyLog) Agree(_ context.Context, command []byte) error {
	if l.cut {
		return errs.ErrNoQuorum
	}
	l.county.Agree(command)
	l.everywhere()
	return nil
}

func (l *countyLog) Say(context.Context, envelope.Control) error { return nil }

// TestI14CountyAgreesOnWhatHoldsForAll: kinds, the tree down to the townships
// and roles over the county count when the county has agreed, or not at all;
// what is a township's own needs nobody.
func TestI14CountyAgreesOnWhatHoldsForAll(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := federation(t)
	log := &countyLog{county: c}
	countyBox.Ledger.ConnectLog(log)
	ctx := context.Background()
	grants := []domain.Grant{{Role: domain.RoleSystemAdmin, Organisation: "330681"}}
	system := policy.Caller{Subject: domain.Subject{User: countyBox.account("system_admin"), Grants: grants}, Lang: "zh"}
	kind, err := os.ReadFile("../core/catalog/testdata/bench.yaml")
	if err != nil {
		t.Fatal(err)
	}
	kind = bytes.ReplaceAll(kind, []byte("330681109/bench"), []byte("330681/bench"))
	officer := policy.NewAccount{
		Username: "officer02",
		Name:     "钱进",
		Grants:   []domain.Grant{{Role: domain.RoleCountyOfficer, Organisation: "330681"}},
	}
	township := map[string]any{"code": "330681900", "name": "新设镇", "level": domain.LevelTownship, "parent": "330681"}
	change := map[string]func() error{
		"kind": func() error { _, err := countyBox.Matters.AdoptDefinition(ctx, system, kind); return err },
		"tree": func() error {
			_, err := countyBox.Matters.Create(ctx, system, records.KindOrganisation, "", matter.Input{Fields: township})
			return err
		},
		"role": func() error {
			_, _, err := countyBox.System.People.CreateAccount(ctx, countyBox.people["security"], officer)
			return err
		},
	}
	head := countyBox.Ledger.Flow.Overlay.Answered()
	for name, do := range change {
		log.cut = true
		if err := do(); !errors.Is(err, errs.ErrNoQuorum) {
			t.Errorf("%s without a majority: %v", name, err)
		}
		log.cut = false
		if err := do(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if countyBox.Ledger.Flow.Overlay.Answered() != head {
		t.Error("the box said by itself what the county agrees on")
	}
	for i, box := range c.boxes {
		p := box.Ledger.Policy.Load()
		_, named := p.Usernames["officer02"]
		if p.Current["330681/bench"].Version == 0 || p.ByCode["330681900"] == nil || !named && box == countyBox {
			t.Errorf("box %d does not have it all", i)
		}
	}
	if _, password, err := a.System.People.CreateAccount(ctx, a.people["security"], policy.NewAccount{Username: "own01", Name: "本镇",
		Grants: []domain.Grant{{Role: domain.RoleDutyOfficer, Organisation: a.Ledger.Organisation()}}}); err != nil ||
		password == "" {
		t.Errorf("a township needs the county for its own people: %v", err)
	}
	b.reportHere("照常")
	c.heal()
	c.converged()
}

// TestDecisionWithoutEffectIsShown: what the county decided at a box's word
// and what did not hold at its place, because somebody was before it or a
// recovery lost it, stands before who may decide anew.
func TestDecisionWithoutEffectIsShown(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := federation(t)
	r := c.offered(a, other)
	recall := matter.Input{Inputs: map[string]any{"to": other}, Note: "请邻镇办"}
	late, err := countyBox.Matters.DraftDecision(context.Background(), countyBox.people["officer"], r.ID, "recall", lookup.Version(r), recall)
	if err != nil {
		t.Fatal(err)
	}
	b.step("duty", r, "take_over", quoting(r))
	c.live(b)
	c.Agree(late)
	c.everywhere()
	r = c.same(r.ID, "accepted", other)
	card := countyBox.decision("officer", r.ID)
	if card == nil || card.Cause != "refused" || len(card.Steps) != 1 || card.Steps[0].Said.Step != "recall" ||
		len(card.Steps[0].Choices) == 0 {
		t.Fatalf("%+v", card)
	}
	if badge := badgeOf(t, countyBox, r); badge != "needs_decision" {
		t.Errorf("the badge is %s", badge)
	}
	recall.Inputs = map[string]any{"to": "330681"}
	recall.Inputs["quote"] = card.Steps[0].Choices[0].Inputs["quote"]
	c.decide(countyBox, "officer", r, "recall", recall)
	c.everywhere()
	c.same(r.ID, "accepted", "330681")
	if countyBox.decision("officer", r.ID) != nil {
		t.Error("decided anew, and still to be decided")
	}
	c.heal()
	c.converged()
}

func (b *testBox) account(username string) envelope.RecordID {
	b.t.Helper()
	id, ok := b.System.People.AccountByName(username)
	if !ok {
		b.t.Fatal("no account " + username)
	}
	return id
}

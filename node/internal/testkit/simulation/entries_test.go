package simulation

import (
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// olderBox does not know the entry that the others write, as if it ran an earlier release.
const olderBox = "B"

func mayVisit(p *person, pg *page) bool {
	return handles(p, pg) && p.box.name != olderBox && p.shiftEnds.IsZero()
}

// visit writes a custom entry. No route takes one, so it calls what a feature's route would.
func (f *form) visit() bool {
	b := f.by.box
	user, err := envelope.ParseRecordID(f.by.id)
	f.w.check(err)
	caller := policy.Caller{Subject: domain.Subject{User: user, Grants: b.Ledger.Policy.Load().Accounts[user].Grants}, Lang: "zh"}
	_, err = b.visits.Write(f.w.t.Context(), caller, f.m.at(b).ID, apptest.Visit{People: 2, Said: f.text("note")})
	clear(f.w.pages)
	if f.w.level < domain.LevelCustomEntries {
		if !fixture.RefusedAs(err, "newer_rules") {
			f.w.fail("0 a custom entry does not wait for its level", "%v", err)
		}
		return false
	}
	if err != nil {
		f.w.fail("4 a custom entry is refused", "%v", err)
	}
	f.w.reached[f.verb] = f.w.reached[f.verb] || err == nil
	return err == nil
}

func TestCustomEntriesFollowTheirMatter(t *testing.T) {
	t.Parallel()
	for _, history := range []string{
		`a.duty event.register m1; a.duty visit m1; line cut A; c.officer recall m1; a.duty visit m1; line heal all`,
		`a.duty event.register m1; a.duty visit m1; a.duty offer m1 to=B; b.duty take_over m1`,
		`citizen report m1; a.duty visit m1; a.duty to_petition m1; a.leader visit m1`,
	} {
		o := replay(t, parse(t, history), allRoutes)
		if len(o.failures) > 0 || len(o.skipped) > 0 {
			t.Errorf("failures: %v; moves that were not possible: %v", o.failures, o.skipped)
		}
	}
}

func TestACustomEntryWaitsForItsLevel(t *testing.T) {
	t.Parallel()
	o := runAt(t, "previous level", envelope.BaselineLevel, nil, func(w *world) {
		for _, m := range parse(t, `a.duty event.register m1; a.duty visit m1`) {
			w.play(m)
		}
	})
	if len(o.failures) > 0 || len(o.skipped) != 1 {
		t.Errorf("failures: %v; moves that were not possible: %v", o.failures, o.skipped)
	}
}

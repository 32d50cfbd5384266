package masterdata_test

import (
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/masterdata"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const acceptance = "event_accept/default"

func deadlines(b *apptest.Box) []masterdata.KindDeadlines {
	b.T.Helper()
	b.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	return apptest.Call[masterdata.DeadlineSettings](b, "admin", "listDeadlines", "", nil).Kinds
}

func change(kind masterdata.KindDeadlines, key, limit string) masterdata.DeadlineChange {
	return masterdata.DeadlineChange{Kind: kind.ID, Version: kind.Version, Limits: map[string]string{key: limit}}
}

func timeToAccept(b *apptest.Box, r *domain.Record) time.Duration {
	b.T.Helper()
	p, r := b.Ledger.Policy.Load(), b.MustRecord(r.ID)
	def, _ := p.Definition(r.Definition)
	all, err := b.Ledger.Deadlines(p, def, r)
	fixture.Must(b.T, err)
	return time.Duration(all[0].Due-r.CreatedAt) * time.Millisecond
}

func TestADeadlineIsSetForNewMatters(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	before, event := b.NewEvent("grid", "路灯不亮"), deadlines(b)[0]
	b.ExpectRefusal("bad_limit", "admin", "setDeadlines", "", change(event, acceptance, "0h"))
	b.ExpectRefusal("unknown_field", "admin", "setDeadlines", "", change(event, "petition_handle/default", "90d"))
	fixture.Must(t, b.Try("admin", "setDeadlines", "", change(event, acceptance, "2h"), nil))
	b.ExpectRefusal("old_version", "admin", "setDeadlines", "", change(event, acceptance, "3h"))
	b.Stop()
	b.Start()
	if old, now := timeToAccept(b, before), timeToAccept(b, b.NewEvent("grid", "井盖破损")); old != 4*time.Hour || now != 2*time.Hour {
		t.Fatalf("the earlier event has %v, and a new one %v", old, now)
	}
	fixture.Must(t, b.Try("admin", "setDeadlines", "", change(deadlines(b)[0], acceptance, "4h"), nil))
	if def, _, _ := b.Ledger.Policy.Load().Kind("event"); def.HasProfile("event_accept") {
		t.Error("a limit that is back at its default does not follow the release")
	}
	b.Verify()
}

func TestEveryListedLimitCanBeSetAndNoStatutoryOneIsListed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for i, kind := range deadlines(b) {
		all := masterdata.DeadlineChange{Kind: kind.ID, Version: kind.Version, Limits: map[string]string{}}
		for _, row := range kind.Rows {
			all.Limits[row.Key] = "11wd"
		}
		if all.Limits["petition_handle/default"]+all.Limits["mediation_confirmation/default"] != "" {
			t.Errorf("%s lists a period that the law sets", kind.ID)
		}
		after := apptest.Call[masterdata.DeadlineSettings](b, "admin", "setDeadlines", "", all).Kinds[i]
		def, _, _ := b.Ledger.Policy.Load().Kind(kind.ID)
		_, recognised := b.Ledger.Kinds.Embedded.BasisOf(def)
		if !recognised || slices.ContainsFunc(after.Rows, func(row masterdata.DeadlineRow) bool { return row.Limit != "11wd" }) {
			t.Errorf("%s is recognised %v, and has %+v", kind.ID, recognised, after.Rows)
		}
	}
}

func TestOwnDeadlinesGoAlongToALaterShippedVersion(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 4
	b := apptest.NewFrom(t, time.Now(), spec)
	for _, limit := range []string{"1h", "3h", "2h"} { // The own version passes that of the release.
		fixture.Must(t, b.Try("admin", "setDeadlines", "", change(deadlines(b)[0], acceptance, limit), nil))
	}
	open := b.NewEvent("grid", "路灯不亮")
	fixture.Must(t, b.RaiseLevel(t.Context(), 5))
	b.Stop()
	b.Start()
	def, ref, _ := b.Ledger.Policy.Load().Kind("event")
	shipped, _, _ := b.Ledger.Kinds.Embedded.Current("event")
	if !catalog.DiffersOnlyInDeadlines(def, shipped) || b.MustRecord(open.ID).Definition != ref || timeToAccept(b, open) != 2*time.Hour {
		t.Fatalf("version %d of level %d is in force, and an open event has %v", def.Version, def.Level, timeToAccept(b, open))
	}
	b.Take("duty", b.MustRecord(open.ID), "accept", matter.Input{})
	b.Verify()
}

func TestInACountyOnlyTheCountysDeadlinesCount(t *testing.T) {
	t.Parallel()
	c, county, township, _ := apptest.NewCounty(t)
	c.RaiseLevel()
	c.RunUntilIdle()
	township.ExpectRefusal("set_by_county", "admin", "setDeadlines", "", change(deadlines(township)[0], acceptance, "2h"))

	shipped, _ := township.Ledger.Kinds.Embedded.Kind("event") // A township brings such a version when it joins.
	text, err := catalog.WithDeadlines(shipped.Source, 99, nil)
	fixture.Must(t, err)
	_, err = township.Matters.AdoptDefinition(t.Context(), township.People["admin"], text)
	fixture.Must(t, err)
	c.Verify()
	for _, b := range []*apptest.Box{county, township} {
		if ref := b.Ledger.Policy.Load().Current["event"]; ref != shipped.Ref {
			t.Errorf("%s follows version %d", b.Organisation(), ref.Version)
		}
	}
}

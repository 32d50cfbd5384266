package simulation

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// plantLeak adds a route that lists recent callers by the last four digits of their numbers, as a careless feature might.
// It enters the document as `make api` would enter it. The proofs are told nothing else, and skip the other routes to save time.
func plantLeak(o *office) {
	list := func(*route.Call, route.None) (masked []string, err error) {
		err = o.a.Ledger.EachBetween(records.KeyOf("k", records.KindEvent), 0, math.MaxInt64, func(r *domain.Record) error {
			sealed, has := r.SealedAt("reporter_phone", seal.Full)
			if !has {
				return nil
			}
			phone, err := o.a.Ledger.Open(r, sealed)
			masked = append(masked, "****"+phone[max(0, len(phone)-4):])
			return err
		})
		slices.Sort(masked)
		return masked, err
	}
	callers := route.Route{Right: route.Matters, Method: route.Get, Path: "/callers", ID: "listCallers"}
	app.NewRegistry(o.a.Views).Routes(route.New(callers, list))
	o.a.route()
	o.visited = []*operation{(&operation{ID: "listCallers", Permission: "matters"}).at("GET", "/callers")}
	o.operations = append(o.operations, o.visited...)
}

func TestBothProofsFindAPlantedLeak(t *testing.T) {
	t.Parallel()
	byMarkers, _ := proveByMarkers(t, envelope.Level, plantLeak)
	byWorlds, _ := proveByWorlds(t, accusations[0], plantLeak)
	leaks := slices.Concat(byMarkers, byWorlds)
	for _, want := range []string{"listCallers gives away the number of accusation", "listCallers tells a.cadre of the report",
		"listCallers tells a.cadre who reported"} {
		if !slices.ContainsFunc(leaks, func(leak string) bool { return strings.HasPrefix(leak, want) }) {
			t.Errorf("no proof says that %s", want)
		}
	}
	for _, other := range filter(leaks, func(leak string) bool { return !strings.HasPrefix(leak, "listCallers ") }) {
		t.Errorf("the planted route is not the only cause: %s", other)
	}
}

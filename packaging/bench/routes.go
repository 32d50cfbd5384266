package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// The demo's accounts, one for each role.
var (
	admins        = []string{"sysadmin", "secadmin", "auditor"}
	townshipRoles = append([]string{"duty", "leader", "justice", "mediator", "petition", "station", "village", "grid"}, admins...)
	countyRoles   = append([]string{"duty", "leader", "officer"}, admins...)
)

// reloading are the routes that an open page calls again after every change.
var reloading = []string{"/inbox", "/workbench", "/alarms", "/decisions", "/erasings", "POST /lists/counts", "/wall/snapshot", "/overview",
	"/leader", "/duty/summary", "/duty/now", "/duty/roster", "/duty/shifts/{id}/handover", "/callouts", "/callouts/mine", "/chasing",
	"/sensors", "/county", "/archive", "/rounds", "/rounds/mine"}

// cost is the processor time that a box spends on the dearest request of a route.
type cost struct {
	request
	first, usual time.Duration
	bytes        int
}

// routeCosts holds the costs of one box by route. A route that nobody could call has the zero cost.
type routeCosts map[string]cost

// measureRoutes calls every read route as each role, on a township and on its county, with a tenth of the records and with all.
func measureRoutes(ctx context.Context, o options) error {
	var township, county []routeCosts // by size
	for _, records := range []int{o.records / 10, o.records} {
		dir := filepath.Join(o.dir, fmt.Sprintf("routes-port%d-%d", o.port, records)) // A county remembers its address.
		seed, err := seeded(dir, records, func(seed *jobSeed) error { return seedBusyCounty(ctx, o, dir, seed) })
		if err != nil {
			return err
		}
		if err := copyBox(ctx, dir, workDir(o)); err != nil {
			return err
		}
		err = withCounty(ctx, o, workDir(o), func(centre, town *process) error {
			if err := errors.Join(settle(ctx, town), settle(ctx, centre)); err != nil {
				return err
			}
			above, err1 := costsOf(ctx, o, centre, countyRoles, seed) // It comes first, or it would find the township's many notes.
			below, err2 := costsOf(ctx, o, town, townshipRoles, seed)
			township, county = append(township, below), append(county, above)
			return errors.Join(err1, err2)
		})
		if err != nil {
			return err
		}
	}
	printRoutes("township", township[0], township[1])
	printRoutes("county", county[0], county[1])
	uncalled := slices.DeleteFunc(slices.Sorted(maps.Keys(township[1])), func(route string) bool {
		return township[1][route].usual+county[1][route].usual > 0
	})
	fmt.Printf("%d of %d routes could not be called with data: %s\n", len(uncalled), len(township[1]), strings.Join(uncalled, " "))
	return os.RemoveAll(workDir(o))
}

func costsOf(ctx context.Context, o options, p *process, roles []string, seed jobSeed) (routeCosts, error) {
	wanted, err := regexp.Compile(o.only)
	if err != nil {
		return nil, err
	}
	x, err := explore(p, roles, seed)
	if err != nil {
		return nil, err
	}
	costs := routeCosts{}
	for _, path := range slices.Sorted(maps.Keys(x.routes)) {
		if !wanted.MatchString(path) {
			continue
		}
		routes, err := x.requests(path)
		if err = errors.Join(err, ctx.Err()); err != nil {
			return nil, err
		}
		for route, requests := range routes {
			if costs[route], err = x.dearest(requests); err != nil {
				return nil, err
			}
			c := costs[route]
			fmt.Fprintf(os.Stderr, "%s at %d: %.1f ms, %s %s%s\n", p.url, seed.Records, ms(c.usual), c.who, cmp.Or(c.path, route), c.body)
		}
	}
	return costs, nil
}

// dearest finds the request that costs most when it is repeated. It then takes the median of five calls with a write before each,
// so that no route profits from a box at rest.
func (x *explorer) dearest(requests []request) (worst cost, err error) {
	for _, r := range requests {
		first, size, err := x.timed(r)
		if err != nil {
			return worst, err
		}
		if first <= worst.usual {
			continue
		}
		again, _, err := x.timed(r)
		if err != nil {
			return worst, err
		}
		if min(first, again) > worst.usual {
			worst = cost{r, first, min(first, again), size}
		}
	}
	if worst.usual == 0 {
		return worst, nil
	}
	var calls samples
	for range 5 {
		if err := x.change(); err != nil {
			return worst, err
		}
		took, _, err := x.timed(worst.request)
		if err != nil {
			return worst, err
		}
		calls = append(calls, took)
	}
	worst.usual = cmp.Or(calls.percentile(.5), worst.usual) // Some routes refuse to be called so often.
	return worst, nil
}

// change writes a note on an open matter, and gives the box a moment to pass it on.
func (x *explorer) change() error {
	defer time.Sleep(10 * time.Millisecond)
	return x.ask("duty", "/records/"+x.noted+"/steps/note", map[string]string{"note": "测量用虚构备注"}, nil)
}

// timed returns the processor time of the box during a request, or 0 if that was refused.
func (x *explorer) timed(r request) (took time.Duration, size int, err error) {
	before, err1 := x.busy()
	answer, ok, err2 := x.read(r)
	after, err3 := x.busy()
	if ok {
		took = after - before
	}
	return took, len(answer), errors.Join(err1, err2, err3)
}

// printRoutes prints the routes that cost a large box more than 10 ms, and those that reload by themselves.
func printRoutes(box string, small, large routeCosts) {
	fmt.Printf("| %s: route | ms at a tenth | ms | growth | first call, ms | kB | the dearest request |\n|---|---|---|---|---|---|---|\n", box)
	dearestFirst := func(a, b string) int { return cmp.Compare(large[b].usual, large[a].usual) }
	for _, route := range slices.SortedFunc(maps.Keys(large), dearestFirst) {
		before, c := ms(small[route].usual), large[route]
		if slices.Contains(reloading, route) && c.usual > 0 {
			route += " (reloads)"
		} else if c.usual <= 10*time.Millisecond {
			continue
		}
		_, query, _ := strings.Cut(c.path, "?")
		fmt.Printf("| %s | %.1f | %.1f | %.1f | %.0f | %d | %s %s%s |\n",
			route, before, ms(c.usual), ms(c.usual)/before, ms(c.first), c.bytes/1000, c.who, strings.TrimPrefix(query, "&"), c.body)
	}
	fmt.Println()
}

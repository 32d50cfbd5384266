package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// The county's box lies in a seeded directory itself, and its township's in this folder there.
const townFolder = "township"

// seededWord stands in every seeded dispute, and in none of the demo's.
const seededWord = "测量用"

func startTown(ctx context.Context, o options, dir string) (*process, error) {
	o.port++
	return startFengqiao(ctx, o, filepath.Join(dir, townFolder))
}

// seedCounty makes a county of two boxes. Half of its records are the township's filed disputes, and half are their digests.
func seedCounty(ctx context.Context, o options, dir string, seed *jobSeed) error {
	if err := township(ctx, filepath.Join(dir, townFolder)); err != nil {
		return err
	}
	if _, err := demo.SeedPlace(ctx, filepath.Join(dir, "box"), demo.County); err != nil {
		return err
	}
	return withCounty(ctx, o, dir, func(county, town *process) error { return fillArchive(ctx, o, county, town, seed) })
}

// withCounty serves the two boxes in dir while work runs.
func withCounty(ctx context.Context, o options, dir string, work func(county, town *process) error) (err error) {
	county, err := startFengqiao(ctx, o, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, county.stop()) }()
	town, err := startTown(ctx, o, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, town.stop()) }()
	return work(county, town)
}

func fillArchive(ctx context.Context, o options, county, town *process, seed *jobSeed) error {
	if err := federate(ctx, o, county, town); err != nil {
		return err
	}
	centre, err := openOffice(county, "sysadmin", "officer")
	if err != nil {
		return err
	}
	if err := importDisputes(ctx, o, town, seed.Records/2, seed.Year); err != nil {
		return err
	}
	if err := centre.ask("sysadmin", "/archive", map[string]bool{"open": true}, nil); err != nil {
		return err
	}
	if err := confirmStories(ctx, town, seed.Records/2); err != nil {
		return err
	}
	for _, kind := range []string{"case_digest", "mediation"} {
		err := until(ctx, 10*time.Second, func() (bool, error) {
			var found api.SearchResult
			err := centre.ask("officer", "/search", api.SearchInput{Q: seededWord, Kind: kind}, &found)
			fmt.Fprintf(os.Stderr, "%s  the county finds %d of kind %s\n", time.Now().Format(time.TimeOnly), found.Total, kind)
			return int(found.Total) == seed.Records/2, err
		})
		if err != nil {
			return err
		}
	}
	return errors.Join(town.quiet(ctx), county.quiet(ctx))
}

// confirmStories has the township's justice officer confirm so many stories, as they come to wait.
func confirmStories(ctx context.Context, town *process, count int) error {
	desk, err := openOffice(town, "justice")
	if err != nil {
		return err
	}
	return until(ctx, 100*time.Millisecond, func() (bool, error) {
		var page struct {
			Items []struct {
				ID     string
				Digest api.HeldDigest
			}
		}
		if err := desk.ask("justice", "/archive/stories", nil, &page); err != nil {
			return false, err
		}
		for _, story := range page.Items {
			if err := desk.ask("justice", "/records/"+story.ID+"/digest", map[string]string{"seen": story.Digest.Seen}, nil); err != nil {
				return false, err
			}
		}
		count -= len(page.Items)
		return count <= 0, nil
	})
}

func federate(ctx context.Context, o options, county, town *process) error {
	address := fmt.Sprintf("127.0.0.1:%d", o.port+2)
	if _, err := county.command(ctx, o, "county", "create", "--listen", address, "--address", address); err != nil {
		return err
	}
	printed, err := county.command(ctx, o, "county", "token", "--for", demo.Township)
	if err != nil {
		return err
	}
	token := slices.MaxFunc(strings.Fields(printed), func(a, b string) int { return len(a) - len(b) })
	if _, err := town.command(ctx, o, "join", token); err != nil {
		return err
	}
	return town.quiet(ctx)
}

// searchArchive looks for the subject of one dispute in twelve, among the records of a kind.
func searchArchive(kind string) func(context.Context, *office, jobSeed) (string, error) {
	turn := 0
	return func(_ context.Context, c *office, seed jobSeed) (string, error) {
		turn = (turn + 1) % len(things)
		var found api.SearchResult
		if err := c.ask("officer", "/search", api.SearchInput{Q: things[turn] + " " + seededWord, Kind: kind}, &found); err != nil {
			return "", err
		}
		if len(found.Items) == 0 || found.Partial || strings.Contains(fmt.Sprint(found.Items), "楼建平") {
			return "", errors.New("the hits are missing, partial or name a party")
		}
		want := (seed.Records/2 + len(things) - 1 - turn) / len(things)
		return fmt.Sprintf("%d hits among %d", found.Total, seed.Records/2), expect("hits for "+things[turn], int(found.Total), want)
	}
}

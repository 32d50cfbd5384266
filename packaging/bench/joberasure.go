package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/harness"
)

// A box erases nothing in the eight hours after its start, and the released program has no switch for that. So this program
// serves the box itself, in a child process whose clock says that those hours are over but for the last minutes.
const (
	graceAfterStart = 8 * time.Hour
	lastMinutes     = 5 * time.Minute
	duePath         = "/erasures-due"
)

type shiftedClock struct{ by atomic.Int64 }

// Now implements service.Clock.
func (c *shiftedClock) Now() (int64, envelope.TimeQuality) {
	return time.Now().Add(time.Duration(c.by.Load())).UnixMilli(), envelope.TimeSet
}

// serveBeforeErasure is the child process. A request for duePath skips the last minutes, and is answered once everything is destroyed.
func serveBeforeErasure(ctx context.Context, o options) error {
	runtime.GOMAXPROCS(max(4, runtime.GOMAXPROCS(0))) // These are the settings of cmd/fengqiao/serve.go.
	debug.SetGCPercent(400)
	clock := &shiftedClock{}
	clock.by.Store(int64(lastMinutes - graceAfterStart))
	n, err := node.New(node.Options{Dir: filepath.Join(o.dir, "box"), Clock: clock})
	if err != nil {
		return err
	}
	clock.by.Store(0)
	routes := http.NewServeMux()
	routes.Handle("/", n.Handler())
	routes.HandleFunc(duePath, func(w http.ResponseWriter, _ *http.Request) {
		clock.by.Store(int64(lastMinutes))
		destroyed := func() (bool, error) { return harness.DestroyErased(ctx, n.Box) }
		if err := errors.Join(harness.RunDue(ctx, n.Box), until(ctx, 200*time.Millisecond, destroyed)); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	server, ended := &http.Server{Addr: fmt.Sprintf("127.0.0.1:%d", o.port), Handler: routes}, make(chan error, 1)
	go func() { ended <- server.ListenAndServe() }()
	select {
	case err = <-ended:
	case <-ctx.Done():
		err = server.Close()
	}
	return errors.Join(err, n.Close())
}

// startBeforeErasure has two leaders agree eight days ago that some matters be erased, and serves the box.
func startBeforeErasure(ctx context.Context, o options, dir string, ids []string) (*process, error) {
	err := inThePast(dir, time.Now().AddDate(0, 0, -8), func(s *seeding) error {
		return together(ctx, len(ids), func(n int) error {
			id, err := envelope.ParseRecordID(ids[n])
			for _, name := range []string{"leader", "mayor"} {
				if who, _ := s.box.CallerByName(name); err == nil {
					_, err = s.box.Step(ctx, who, id, "erase", "", service.Input{Inputs: map[string]any{"reason": "request"}, Note: "不再保存"})
				}
			}
			return err
		})
	})
	self, unknown := os.Executable()
	if err := errors.Join(err, unknown); err != nil {
		return nil, err
	}
	return start(ctx, filepath.Join(dir, "serve.log"), fmt.Sprintf("http://127.0.0.1:%d", o.port), "/api/v1/box",
		self, "erasing", "-dir", dir, "-port", strconv.Itoa(o.port))
}

// erasure lasts from when some matters are due until their keys are destroyed. Up to 20 of them are read before and after.
func erasure(title string, erases func(jobSeed) []string) longJob {
	run := func(_ context.Context, c *office, seed jobSeed) (string, error) {
		ids := erases(seed)
		check := func(erased bool) error {
			for some := range slices.Chunk(ids, max(1, len(ids)/20)) {
				var r api.Record
				if err := c.ask("leader", "/records/"+some[len(some)-1], nil, &r); err != nil {
					return err
				}
				if (r.Erasure != nil && r.Erasure.State == "done") != erased || strings.Contains(fmt.Sprint(r), "测量用") == erased {
					return fmt.Errorf("%s: want erased %t, got %+v", r.ID, erased, r.Erasure)
				}
			}
			return nil
		}
		if err := check(false); err != nil {
			return "", err
		}
		_, err := c.request(desk{}, duePath, struct{}{}, nil)
		var left api.ErasingList
		err = errors.Join(err, check(true), c.ask("leader", "/erasings", nil, &left))
		left.Items = slices.DeleteFunc(left.Items, func(row api.ErasingRow) bool { return !slices.Contains(ids, row.Record.ID) })
		return fmt.Sprintf("%d erased", len(ids)), errors.Join(err, expect("erasures left", len(left.Items), 0))
	}
	return longJob{title: title, staff: []string{"leader"}, erases: erases, run: run}
}

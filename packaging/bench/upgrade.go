package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"
)

// roundPause is the time between two rounds of the officer who works while the box catches up.
const roundPause = time.Second

// officerWork is one round. A search answers from what is indexed so far, and says so.
var officerWork = []page{
	inbox, firstRows, openMatter,
	{"create", func(f *fengqiao, n int) error { return f.create(0, n) }},
	posting("search", "/lists/matters", `{"filter":{"q":"路灯"},"quick":true}`),
}

// measureUpgrade starts the binary on a copy of the large box in -dir, which an earlier release has written. It takes the time
// until an officer has signed in and done one round of work, and goes on working until the box has nothing left to derive.
func measureUpgrade(ctx context.Context, o options) (err error) {
	dir, err := workCopy(o, "box/store.db")
	if err != nil {
		return err
	}
	began := time.Now()
	p, err := startFengqiao(ctx, o, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	f, err := signIn(p, 1)
	if err == nil {
		err = f.findMatters()
	}
	if err != nil {
		return err
	}
	fmt.Printf("| first start after an upgrade, %d records | |\n|---|---|\n", o.records)
	seen, peak := make([]samples, len(officerWork)), 0.0
	done := map[string]bool{}
	for n := 0; len(done) < len(backgroundWork); n++ {
		for i, work := range officerWork {
			from := time.Now()
			if err := errors.Join(ctx.Err(), work.load(f, n)); err != nil {
				return err
			}
			seen[i] = append(seen[i], time.Since(from))
		}
		if n == 0 {
			fmt.Printf("| signed in and one round of work done after | %.1f s |\n", time.Since(began).Seconds())
		}
		if err := f.noteFinished(done, func(name string) {
			fmt.Printf("| %s complete after | %.0f s |\n", name, time.Since(began).Seconds())
		}); err != nil {
			return err
		}
		memory, err := p.anonymous()
		if peak = max(peak, memory); err != nil {
			return err
		}
		time.Sleep(roundPause)
	}
	for i, work := range officerWork {
		fmt.Printf("| %s meanwhile, p50 / p99 | %.0f / %.0f ms |\n", work.name, ms(seen[i].percentile(.5)), ms(seen[i].percentile(.99)))
	}
	busy, err := p.busy()
	fmt.Printf("| processor time; highest anonymous memory | %.0f s; %.0f MiB |\n", busy.Seconds(), peak)
	return err
}

// backgroundWork is what a box does by itself after an upgrade, and how to tell that it is finished.
var backgroundWork = []struct {
	name     string
	finished func(*fengqiao) (bool, error)
}{
	{"indexes of the store", jobsRan("migrations", "records.migrate")},
	{"mentions", jobsRan("conversation.mentions")},
	{"figures", (*fengqiao).figuresCounted},
	{"search index", (*fengqiao).searchIndexed},
}

// noteFinished calls tell once for each part of the background work that has ended.
func (f *fengqiao) noteFinished(done map[string]bool, tell func(name string)) error {
	for _, work := range backgroundWork {
		if done[work.name] {
			continue
		}
		finished, err := work.finished(f)
		if err != nil {
			return err
		}
		if finished {
			done[work.name] = true
			tell(work.name)
		}
	}
	return nil
}

func jobsRan(names ...string) func(*fengqiao) (bool, error) {
	return func(f *fengqiao) (bool, error) {
		r, err := http.NewRequest(http.MethodGet, f.url+"/metrics", nil)
		if err != nil {
			return false, err
		}
		metrics, err := call(f.http, r, http.StatusOK)
		if err != nil {
			return false, err
		}
		for _, name := range names {
			_, rest, found := strings.Cut(string(metrics), `fengqiao_job_last_success_timestamp_seconds{name="`+name+`"} `)
			if !found {
				return false, fmt.Errorf("the metrics name no job %s", name)
			}
			value, _, _ := strings.Cut(rest, "\n")
			if at, err := strconv.ParseFloat(value, 64); err != nil || at <= 0 {
				return false, err
			}
		}
		return true, nil
	}
}

// figuresCounted looks for the file that holds the sums once they are complete, and for the one in which they are counted.
// It asks for the leader's page first, because the box begins to count at once only for a reader.
func (f *fengqiao) figuresCounted() (bool, error) {
	r, err := http.NewRequest(http.MethodGet, f.url+"/api/v1/leader", nil)
	if err != nil {
		return false, err
	}
	f.desks[0].show(r)
	answer, err := f.http.Do(r)
	if err != nil {
		return false, err
	}
	if err := answer.Body.Close(); err != nil || answer.StatusCode == http.StatusServiceUnavailable {
		return false, err
	}
	if answer.StatusCode != http.StatusOK {
		return false, fmt.Errorf("the leader's page: %s", answer.Status)
	}
	_, shown := os.Stat(f.data + "/figures.db")
	_, next := os.Stat(f.data + "/figures.next")
	return shown == nil && errors.Is(next, os.ErrNotExist), nil
}

func (f *fengqiao) searchIndexed() (bool, error) {
	body, err := f.ask("/lists/matters", `{"filter":{"q":"路灯"},"quick":true}`)
	if err != nil {
		return false, err
	}
	var list struct{ Search struct{ Rebuilding bool } }
	err = json.Unmarshal(body, &list)
	return !list.Search.Rebuilding, err
}

package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

// longestJob ends a measurement that would wait for ever.
const longestJob = time.Hour

// office is a box with its duty officer, and the staff who carry out a job on connections of their own.
type office struct {
	*fengqiao
	patient *http.Client
	staff   map[string]desk
}

// openOffice signs people in.
func openOffice(p *process, staff ...string) (*office, error) {
	f, err := signIn(p, 1)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // A county may know no village.
		return nil, err
	}
	f.http = client(64)
	c := &office{fengqiao: f, patient: client(2), staff: map[string]desk{"duty": f.desks[0]}}
	c.patient.Timeout = longestJob
	for _, name := range staff {
		var session struct{ CSRF string }
		res, err := c.request(desk{}, "/api/v1/session", map[string]string{"username": name, "password": demo.Password}, &session)
		if err != nil {
			return nil, err
		}
		for _, cookie := range res.Cookies() {
			if cookie.Name == "fq_session" {
				c.staff[name] = desk{cookie: cookie.Value, csrf: session.CSRF}
			}
		}
	}
	return c, nil
}

// ask posts in, or gets the path if in is nil. The response is decoded into out, or copied if that is a *string.
func (c *office) ask(who, path string, in, out any) error {
	_, err := c.request(c.staff[who], "/api/v1"+path, in, out)
	return err
}

func (c *office) request(d desk, path string, in, out any) (*http.Response, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	r, err := post(c.url+path, body)
	if in == nil {
		r, err = http.NewRequest(http.MethodGet, c.url+path, nil)
	}
	if err != nil {
		return nil, err
	}
	d.show(r)
	r.Header.Set("Idempotency-Key", rand.Text())
	res, err := c.patient.Do(r)
	if err != nil {
		return nil, err
	}
	body, err = io.ReadAll(res.Body)
	text, wantsText := out.(*string)
	switch err = errors.Join(err, res.Body.Close()); {
	case err != nil:
	case res.StatusCode >= http.StatusMultipleChoices:
		err = fmt.Errorf("%s %s: %s: %.600s", r.Method, path, res.Status, body)
	case wantsText:
		*text = string(body)
	case out != nil:
		err = json.Unmarshal(body, out)
	}
	return res, err
}

// caughtUp waits until the search index and the background jobs have everything that was written before the call.
func (c *office) caughtUp(ctx context.Context) error {
	var head uint64
	return until(ctx, 100*time.Millisecond, func() (bool, error) {
		var at api.SearchResult
		var metrics string
		err := c.ask("duty", "/search", api.SearchInput{Kind: "petition", Limit: 1}, &at)
		if err == nil {
			_, err = c.request(desk{}, "/metrics", nil, &metrics)
		}
		if head == 0 {
			head = at.Head
		}
		for line := range strings.Lines(metrics) {
			if name, value, _ := strings.Cut(strings.TrimSpace(line), " "); strings.HasPrefix(name, "fengqiao_job_lag{") {
				if lag, err := strconv.ParseFloat(value, 64); err != nil || uint64(lag) > at.Head-head {
					return false, err
				}
			}
		}
		return at.IndexedTo >= head, err
	})
}

// quiet waits for a second in which the process uses at most a twentieth of a processor.
func (p *process) quiet(ctx context.Context) error {
	last := -time.Second
	return until(ctx, time.Second, func() (_ bool, err error) {
		before := last
		last, err = p.busy()
		return last-before <= time.Second/20, err
	})
}

func until(ctx context.Context, pause time.Duration, reached func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, longestJob)
	defer cancel()
	for ; ctx.Err() == nil; time.Sleep(pause) {
		if done, err := reached(); done || err != nil {
			return err
		}
	}
	return ctx.Err()
}

func expect(what string, got, want int) error {
	if got != want {
		return fmt.Errorf("%s: %d instead of %d", what, got, want)
	}
	return nil
}

// Package tour plays the five moments of the demo's start page. It is an ordinary client of the boxes: it signs in with the demo's
// logins and uses their HTTP API. A step is reported only after the box has confirmed it.
package tour

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

// County is the running demo.
type County struct {
	Centre, Home, Neighbour string // the addresses of the county's box, of 枫桥镇 and of 店口镇
	Wall                    string // the path of the home township's wall
	Password                string
	CutLine                 func(cut bool) error // cuts or heals the neighbour's line
	HasPortal               bool
	HomeIsCut               func() bool
	BringScans              func(context.Context) error // makes sure that the home township gets its scanned dossiers
}

// Report is one line of a play's account. The last one is of the kind "done" or "failed".
type Report struct {
	Kind string      `json:"kind"` // step, waiting, screen, done or failed
	Text domain.Text `json:"text"`
	URL  string      `json:"url,omitempty"` // of a screen
}

// Request names a moment, one of its samples, and the language of the boxes' refusals.
type Request struct {
	Moment string
	Sample int
	Lang   string
}

// Tour keeps moments that would disturb one another from running at the same time.
type Tour struct{ wall, line, scans, links sync.Mutex }

// patience limits a play. Reading the scans takes minutes on a busy machine.
const patience = 10 * time.Minute

// Play plays a moment to its end. It returns false, without a report, if there is no such moment or sample.
func (t *Tour) Play(ctx context.Context, county County, r Request, report func(Report)) bool {
	moment := map[string]struct {
		run     func(*play) error
		turn    *sync.Mutex
		samples int
	}{
		"call":  {(*play).call, &t.wall, len(samples.Calls)},
		"line":  {(*play).line, &t.line, 1},
		"scan":  {(*play).search, &t.scans, len(samples.Queries)},
		"link":  {(*play).link, &t.links, 1},
		"flood": {(*play).flood, &t.wall, 1},
		"calm":  {(*play).calm, &t.wall, 1},
	}[r.Moment]
	if r.Sample < 0 || r.Sample >= moment.samples {
		return false
	}
	moment.turn.Lock()
	defer moment.turn.Unlock()
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	p := &play{County: county, Request: r, ctx: ctx, report: report, people: map[[2]string]*client{}}
	err := moment.run(p)
	for _, c := range p.people {
		err = errors.Join(err, c.signOut())
	}
	var worded failure
	switch {
	case err == nil:
		report(Report{Kind: "done"})
	case errors.As(err, &worded):
		report(Report{Kind: "failed", Text: domain.Text(worded)})
	default:
		report(Report{Kind: "failed", Text: domain.Text{ZH: err.Error(), EN: err.Error()}})
	}
	return true
}

// play is one run of a moment.
type play struct {
	County
	Request
	ctx    context.Context
	report func(Report)
	people map[[2]string]*client // by box and username
}

// failure is an error in both languages.
type failure domain.Text

func (f failure) Error() string { return f.EN }

// both formats a sentence in both languages. An argument of the type domain.Text follows the language.
func both(sentence domain.Text, args []any) domain.Text {
	in := func(lang string) string {
		values := make([]any, len(args))
		for i, arg := range args {
			values[i] = arg
			if text, ok := arg.(domain.Text); ok {
				values[i] = text.In(lang)
			}
		}
		return fmt.Sprintf(sentence.In(lang), values...)
	}
	return domain.Text{ZH: in("zh"), EN: in("en")}
}

func (p *play) say(zh, en string, args ...any) {
	p.report(Report{Kind: "step", Text: both(domain.Text{ZH: zh, EN: en}, args)})
}

// show offers a screen. The first of a play is the one that the moment is about.
func (p *play) show(zh, en, address string) {
	p.report(Report{Kind: "screen", Text: domain.Text{ZH: zh, EN: en}, URL: address})
}

// login is the fragment with which a demo's page signs in (ui/src/shared/demolink.ts).
func (p *play) login(username string) string {
	return "#demo=" + username + ":" + url.QueryEscape(p.Password)
}

// wait polls a condition, and says what it waits for unless the condition holds at once.
func (p *play) wait(zh, en string, holds func() (bool, error)) error {
	for first := true; ; first = false {
		if ok, err := holds(); p.ctx.Err() == nil && (ok || err != nil) {
			return err
		}
		if first {
			p.report(Report{Kind: "waiting", Text: domain.Text{ZH: zh, EN: en}})
		}
		select {
		case <-p.ctx.Done():
			return failure{ZH: "等待超时：" + zh, EN: "This took too long: " + en}
		case <-time.After(500 * time.Millisecond):
		}
	}
}

// date is the day in China, so many days from now.
func date(days int) string {
	return time.Now().In(time.FixedZone("UTC+8", 8*3600)).AddDate(0, 0, days).Format(time.DateOnly)
}

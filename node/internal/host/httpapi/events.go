package httpapi

import (
	"context"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func streamRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Alarms, Method: route.Get, Path: "/events", ID: "streamEvents", Locked: true,
			Answers: mediaEvents, Query: []route.Param{{Name: "quiet", Kind: route.Boolean}},
			Summary: "Changes as they happen (SSE); quiet, for a phone in a pocket, has only what calls its person"},
			rawHandler(func(c *call) error { return c.events(false) })),
		route.New(route.Route{Right: route.Wall, Method: route.Get, Path: "/wall/events", ID: "streamWall", Answers: mediaEvents,
			Summary: "Changes for the wall (SSE)"},
			rawHandler(func(c *call) error { return c.events(true) })),
	}
}

// streamEvents gives the type of the data of each event that a stream sends, for the OpenAPI document.
var streamEvents = map[string]any{"hello": StreamHello{}, "ping": StreamStatus{}, "change": StreamChange{}, "alarm": StreamChange{},
	"presence": StreamPresence{}, "reset": StreamReset{}}

// StreamStatus is what every page shows. It has both languages, since a stream does not follow the page's.
type StreamStatus struct {
	ServerTime int64       `json:"server_time" description:"Unix milliseconds."`
	Line       StreamText  `json:"line" description:"The state of the link to the county, in words."`
	LineBad    bool        `json:"line_bad"`
	OnShift    bool        `json:"on_shift" description:"The roster lends the listener the duty officer's role."`
	Catalogue  string      `json:"catalogue" description:"Changes when kinds, organisations or accounts change."`
	Notice     *StreamText `json:"notice,omitempty" description:"A warning for the top of every page."`
}

// StreamText is a text in both languages.
type StreamText struct {
	ZH string `json:"zh"`
	EN string `json:"en"`
}

// StreamHello opens a stream.
type StreamHello struct {
	StreamStatus
	Head uint64 `json:"head" description:"The number of the newest change."`
	Boot string `json:"boot" description:"Changes when the box has restarted."`
}

// StreamChange says which record changed, never what.
type StreamChange struct {
	N    uint64 `json:"n" description:"The number of the change, or 0 for one that is not stored, such as an incoming call."`
	ID   string `json:"id,omitempty" description:"The record. A wall is not told."`
	Kind string `json:"kind"`
	New  bool   `json:"new,omitempty" description:"The record was created."`
}

// StreamPresence says who else has a record open.
type StreamPresence struct {
	ID     string        `json:"id"`
	Others []api.Present `json:"others"`
}

// StreamReset says that changes were missed, so everything has to be read again.
type StreamReset struct{}

const (
	pingEvery   = 15 * time.Second
	quietPing   = 5 * time.Minute
	resumeLimit = 1000
)

// events streams changes. A listener hears of what they may see; the wall
// hears of what moves it, without ids.
func (c *call) events(wall bool) error {
	box := c.server.box
	leave, err := c.server.streams.enter(c.listener())
	if err != nil {
		return err
	}
	defer leave()
	quiet, pause := !wall && c.Query("quiet") == "true", pingEvery
	if quiet {
		pause = quietPing
	} else if !wall {
		defer box.Views.Listeners.Add(c.caller.User)()
	}
	ch, cancel := box.Ledger.Subscribe()
	defer cancel()
	head, err := box.Ledger.Head()
	if err != nil {
		return err
	}
	now := func() StreamStatus {
		line, well := box.Views.Status()
		status := StreamStatus{ServerTime: time.Now().UnixMilli(), Line: StreamText{line.ZH, line.EN}, LineBad: !well,
			OnShift: c.caller.OnShift(), Catalogue: strconv.FormatUint(box.Ledger.Policy.Load().Version, 10)}
		if notice := box.Views.NoticeFor(c.caller); notice.ZH != "" {
			status.Notice = &StreamText{notice.ZH, notice.EN}
		}
		return status
	}
	ping := func(send func(string, string, any) error) error { return send("", "ping", now()) }
	one := func(send func(string, string, any) error, e ledger.Event) error {
		if quiet && !box.Views.WakesPhone(c.caller, e) {
			return nil
		}
		if e.IsLine() {
			return ping(send)
		}
		if e.Kind == view.KindPresence {
			others, looks := box.Views.OthersPresent(c.caller, e.Record)
			if wall || !looks {
				return nil
			}
			return send("", "presence", StreamPresence{ID: e.Record.String(), Others: others})
		}
		if wall && !box.Views.AffectsWall(e) || !wall && !box.Views.MayReceive(c.caller, e) {
			return nil
		}
		out := StreamChange{N: e.N, Kind: e.Kind, New: e.New}
		if !wall && !e.Record.IsZero() {
			out.ID = e.Record.String()
		}
		if e.N == 0 { // no change of the store, as a call: a stream does not resume there
			return send("", "change", out)
		}
		name := "change"
		if e.Alarm {
			name = "alarm"
		}
		return send(strconv.FormatUint(e.N, 10), name, out)
	}
	start := func(send func(string, string, any) error) error {
		hello := StreamHello{StreamStatus: now(), Head: head, Boot: box.System.Upkeep.Boot()}
		if err := send(strconv.FormatUint(head, 10), "hello", hello); err != nil {
			return err
		}
		last, err := strconv.ParseUint(c.GetHeader("Last-Event-ID"), 10, 64)
		if err != nil {
			return nil
		}
		missed, ok, err := box.Ledger.EventsAfter(last, resumeLimit)
		if err != nil || !ok || len(missed) == resumeLimit {
			return send("", "reset", StreamReset{})
		}
		for _, e := range missed {
			if err := one(send, e); err != nil {
				return err
			}
		}
		return nil
	}
	tick := time.NewTicker(pause)
	defer tick.Stop()
	return c.stream(start, func(ctx context.Context, send func(string, string, any) error) error {
		for {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-tick.C:
				if err := c.stillAllowed(); err != nil {
					return err
				}
				if err := ping(send); err != nil {
					return err
				}
			case events, ok := <-ch:
				if !ok {
					return send("", "reset", StreamReset{})
				}
				if err := c.stillAllowed(); err != nil {
					return err
				}
				for _, e := range events {
					if err := one(send, e); err != nil {
						return err
					}
				}
			}
		}
	})
}

// listener names the session or display whose streams and writes are counted.
func (c *call) listener() string {
	if c.session != nil {
		return c.session.Token
	}
	return c.Display() // admitted by it
}

// stillAllowed ends a stream whose session ended, and takes rights as they
// stand now.
func (c *call) stillAllowed() (err error) {
	if c.session == nil {
		if c.Display() == "" {
			return errs.ErrSession
		}
		return nil
	}
	lang := c.caller.Lang
	if c.caller, err = c.server.box.System.People.StillSignedIn(c.session.Token); err != nil {
		return err
	}
	c.caller.Lang = lang
	return c.permitted()
}

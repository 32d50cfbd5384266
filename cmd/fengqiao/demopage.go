package main

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cmd/fengqiao/internal/tour"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
)

//go:embed startpage
var pageFiles embed.FS

// boxState is a box as the page shows it.
type boxState struct {
	*demoBox
	Line     domain.Text `json:"line"` // as it stands on top of its screens
	Cut      bool        `json:"cut"`
	Same     bool        `json:"same"` // as the county's box, and nothing waits
	Waits    uint64      `json:"waits"`
	Matters  []matter    `json:"matters,omitempty"`
	ToDecide int         `json:"to_decide"`
	Error    string      `json:"error,omitempty"`
}

// matter is one that a township worked on last, and how the county has it.
type matter struct {
	api.RecordRow
	Theirs string `json:"theirs"` // same, older, missing
}

const shownMatters = 3

func (d *demoCounty) states(ctx context.Context) []boxState {
	var first []byte
	out := make([]boxState, len(d.boxes))
	for i, b := range d.boxes {
		s := boxState{demoBox: b, Cut: b.line.isCut(), Line: demo.Line(b.node.Box)}
		base, err := b.state(&s)
		if i == 0 {
			first = base
		} else if err == nil {
			s.Matters, err = d.matters(ctx, b)
		}
		if err != nil {
			s.Error = control.Explain(err).Error()
		}
		s.Same = bytes.Equal(first, base) && s.Waits == 0
		out[i] = s
	}
	return out
}

// state tells what waits at a box, and gives its base at its place.
func (b *demoBox) state(s *boxState) ([]byte, error) {
	status, err := b.node.County().Status("")
	if err != nil {
		return nil, err
	}
	s.Waits = status.WaitsOut + status.WaitsIn
	if s.ToDecide, err = demo.ToDecide(b.node.Box); err != nil {
		return nil, err
	}
	return fmt.Appendf(nil, "%d %s", status.BaseAt, status.Base), nil
}

// matters lists what a township worked on last, beside what the county has.
func (d *demoCounty) matters(ctx context.Context, b *demoBox) ([]matter, error) {
	here, there := b.node.Box, d.boxes[0].node.Box
	duty, _ := here.CallerByName("duty")
	page, err := here.List(ctx, duty, service.Query{Kinds: []string{"event"}, Limit: shownMatters})
	if err != nil {
		return nil, err
	}
	out := make([]matter, len(page.Items))
	for i, row := range page.Items {
		out[i] = matter{RecordRow: row, Theirs: "same"}
		id, err := envelope.ParseRecordID(row.ID)
		if err != nil {
			return nil, err
		}
		mine, err := here.View(here.Technician(), id)
		if err != nil {
			return nil, err
		}
		theirs, err := there.View(there.Technician(), id)
		switch {
		case errors.Is(err, service.ErrNotFound):
			out[i].Theirs = "missing"
		case err != nil:
			return nil, err
		case theirs.Version != mine.Version:
			out[i].Theirs = "older"
		}
	}
	return out, nil
}

// page returns the start page. A moment plays to its end even if the visitor leaves, unless the context ends.
func (d *demoCounty) page(ctx context.Context) http.Handler {
	mux := http.NewServeMux()
	file := func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'")
		http.ServeFileFS(w, r, pageFiles, "startpage/"+cmp.Or(r.PathValue("file"), "index.html"))
	}
	mux.HandleFunc("GET /{$}", file)
	mux.HandleFunc("GET /{file}", file)
	mux.HandleFunc("GET /samples", func(w http.ResponseWriter, _ *http.Request) { sendJSON(w, json.RawMessage(tour.Samples)) })
	mux.HandleFunc("GET /progress", func(w http.ResponseWriter, _ *http.Request) {
		ready, preparing := d.progress()
		answer := map[string]any{"ready": ready, "preparing": preparing}
		if ready {
			answer["portal"] = d.url
		}
		sendJSON(w, answer)
	})
	mux.HandleFunc("GET /state", d.whenReady(func(w http.ResponseWriter, r *http.Request) { sendJSON(w, d.states(r.Context())) }))
	for path, press := range map[string]http.HandlerFunc{
		"/cut":           d.at(func(_ context.Context, b *demoBox) error { return b.line.set(true) }),
		"/heal":          d.at(func(_ context.Context, b *demoBox) error { return b.line.set(false) }),
		"/report":        d.at(func(_ context.Context, b *demoBox) error { return b.reporter.Report() }),
		"/clash":         d.at(func(ctx context.Context, b *demoBox) error { return demo.Clash(ctx, d.boxes[0].node.Box, b.node.Box) }),
		"/play/{moment}": d.play(ctx),
	} {
		mux.HandleFunc("POST "+path, fromOwnPage(d.whenReady(press)))
	}
	return mux
}

func sendJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(v) // It fails only if the browser has gone.
}

func (d *demoCounty) whenReady(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if ready, _ := d.progress(); !ready {
			http.Error(w, "演示还在准备 / the demo is still being prepared", http.StatusServiceUnavailable)
			return
		}
		next(w, r)
	}
}

// fromOwnPage keeps other web sites from pressing a button. They cannot send the header, unless they point their own name at
// this computer. So a browser that comes over loopback must also have asked for an IP address or for localhost.
func fromOwnPage(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		local, _ := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
		host := (&url.URL{Host: r.Host}).Hostname()
		switch {
		case r.Header.Get("X-Demo") == "":
			http.Error(w, "X-Demo", http.StatusForbidden)
		case r.Header.Get("Origin") != "" && local != nil && local.IP.IsLoopback() && host != "localhost" && net.ParseIP(host) == nil:
			http.Error(w, "请用这个地址打开本页 / open this page at http://"+local.String(), http.StatusForbidden)
		default:
			next(w, r)
		}
	}
}

// play answers with one line of JSON for each step of a moment, as it happens.
func (d *demoCounty) play(ctx context.Context) http.HandlerFunc {
	var moments tour.Tour
	return func(w http.ResponseWriter, r *http.Request) {
		centre, home, neighbour := d.boxes[0], d.boxes[1], d.boxes[2]
		county := tour.County{Centre: centre.URL, Home: home.URL, Neighbour: neighbour.URL, Wall: home.Wall, Password: demo.Password,
			CutLine: neighbour.line.set, HomeIsCut: home.line.isCut, BringScans: d.bringScans, HasPortal: d.url != ""}
		sample, err := strconv.Atoi(cmp.Or(r.URL.Query().Get("sample"), "0"))
		request := tour.Request{Moment: r.PathValue("moment"), Sample: sample, Lang: r.URL.Query().Get("lang")}
		w.Header().Set("Content-Type", "application/x-ndjson")
		if err != nil || !moments.Play(ctx, county, request, func(line tour.Report) {
			_ = errors.Join(json.NewEncoder(w).Encode(line), http.NewResponseController(w).Flush()) // The visitor may have left.
		}) {
			http.NotFound(w, r)
		}
	}
}

// bringScans gives a still demo its scanned dossiers. A living one brings them by itself.
func (d *demoCounty) bringScans(ctx context.Context) error {
	box := d.boxes[1].node.Box
	justice, known := box.CallerByName("justice")
	if d.every > 0 || !known {
		return nil
	}
	return demo.AddScans(ctx, box, justice, demo.Township+"-C01")
}

// at does something at the township that a request names.
func (d *demoCounty) at(do func(context.Context, *demoBox) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		for _, b := range d.boxes[1:] {
			if b.Code != r.URL.Query().Get("box") {
				continue
			}
			if err := do(r.Context(), b); err != nil {
				http.Error(w, control.Explain(err).Error(), http.StatusConflict)
			}
			return
		}
		http.NotFound(w, r)
	}
}

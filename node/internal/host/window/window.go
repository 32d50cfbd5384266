// Package window is the process in which the public meets the office. It stands
// before the firewall: it never dials a box, and holds no key that opens what people
// wrote. What they send lies sealed until a box of their organisation fetches it.
package window

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// Options of a window.
type Options struct {
	Dir    string
	Log    *slog.Logger
	People net.Listener // pages
	Boxes  net.Listener // what boxes dial, over TLS under keys that both sides know
	TLS    *tls.Config  // of the pages; nil for plain HTTP, as behind a proxy

	// ICP and PoliceFiling are the numbers under which the site is filed. They stand at the foot of every page.
	ICP, PoliceFiling string

	// Demo has every page say that its people and matters are invented.
	Demo bool
}

// Window is a running one.
type Window struct {
	store   *store
	log     *slog.Logger
	came    *bell // something was sent
	limits  limits
	contact contact
	kept    keptPictures
	waiting waitingPages
	space   *diskspace.Watch
	now     func() time.Time
	filing  filing
	demo    bool
}

// tidyEvery is how often what has had its time is removed.
const tidyEvery = time.Hour

// Serve runs a window until the context ends.
func Serve(ctx context.Context, o Options) error { return ServeWithClock(ctx, o, time.Now) }

// ServeWithClock is Serve with another clock than the system's.
func ServeWithClock(ctx context.Context, o Options, now func() time.Time) error {
	s, err := openStore(o.Dir)
	if err != nil {
		return err
	}
	defer s.close()
	w := &Window{store: s, log: o.Log, came: newBell(), now: now, filing: filing{o.ICP, o.PoliceFiling}, demo: o.Demo,
		space: &diskspace.Watch{Dir: o.Dir, Marks: diskspace.UsualMarks}}
	if err := w.clean(); err != nil {
		return err
	}
	own, err := wire.Certificate(s.key)
	if err != nil {
		return err
	}
	people := server(w.people(), o.Log)
	boxes := server(w.boxes(), o.Log)
	if o.TLS != nil {
		o.People = tls.NewListener(o.People, o.TLS)
	}
	o.Boxes = tls.NewListener(o.Boxes, &tls.Config{
		MinVersion:   tls.VersionTLS13,
		Certificates: []tls.Certificate{own},
		ClientAuth:   tls.RequireAnyClientCert, // whose key it is, each request asks
	})
	ended := make(chan error, 3)
	s.db.OnFailure(func(err error) { ended <- err }) // Only a start lets the store take reports again.
	go func() { ended <- people.Serve(o.People) }()
	go func() { ended <- boxes.Serve(o.Boxes) }()
	tidy := time.NewTicker(tidyEvery)
	defer tidy.Stop()
	for {
		select {
		case <-tidy.C:
			w.kept.tidy(w.now())
			w.waiting.tidy(w.now())
			if err := w.store.forget(w.now()); err != nil {
				o.Log.Error("what has had its time stays", "err", err)
			}
		case err := <-ended:
			return errors.Join(err, people.Close(), boxes.Close())
		case <-ctx.Done():
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
			defer cancel()
			w.came.close()
			return errors.Join(people.Shutdown(last), boxes.Shutdown(last))
		}
	}
}

// server gives a slow phone the time that it needs, and an idle one none: who reads a
// body moves its limit on.
func server(h http.Handler, log *slog.Logger) *http.Server {
	return &http.Server{
		Handler:           h,
		ReadHeaderTimeout: 20 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    16 << 10,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelDebug), // handshakes of strangers
	}
}

// clean removes what was being sent, or had been fetched, when the process ended.
func (w *Window) clean() error {
	waits := map[string]bool{}
	err := w.store.eachHead(func(tenant string, seq uint64) { waits[w.store.bodyPath(tenant, seq)] = true })
	if err != nil {
		return err
	}
	left, err := filepath.Glob(filepath.Join(w.store.dir, bodiesDir, "*"))
	for _, path := range left {
		if !waits[path] {
			err = errors.Join(err, os.Remove(path))
		}
	}
	return err
}

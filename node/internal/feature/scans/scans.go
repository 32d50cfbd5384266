// Package scans has every attachment read for the search, and imports folders of scanned dossiers. Files take turns of
// at most eight scanned pages, new attachments before the backlog. A box first asks a file's other holders for their
// result, and leaves OCR of another box's file to that box. Results lie in texts/ as HASH.part, then HASH.scan. They
// are encrypted and erased with their attachment, and are in no journal or backup. See ../../lib/scan/DESIGN.md.
package scans

import (
	"context"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

type scans struct {
	app      *app.App
	queue    scanQueue
	dossiers *dossiers
	fetch    chan struct{}
	silent   sync.Map // box → until when it is not asked, since it did not answer
	counts   sync.Map // user → unreadCount
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	d := &dossiers{app: a, imported: reg.Facts(dossierFacts, nil), running: map[string]bool{}}
	s := &scans{app: a, dossiers: d, fetch: make(chan struct{}, 1), queue: scanQueue{local: a.KV, isRead: a.Files.IsRead}}
	reg.OnOpen(d.sweep)
	reg.Consumer(jobs.Consumer{Name: "scans.notice", InTrial: true, Rescan: a.Files.EachRecord,
		Scope:  func() (string, bool, error) { return bucketScans.Name(), true, nil }, // A cursor without it filled another bucket.
		Handle: func(_ context.Context, r *domain.Record) error { return s.notice(r) }})
	reg.Job(
		jobs.Job{Name: "scans.read", InTrial: true, Every: time.Minute, Wake: a.Files.ToRead(), Run: s.readAll, Unchecked: true},
		jobs.Job{Name: "scans.fetch", Every: fetchEvery, Wake: s.fetch, Run: s.fetchScans, Unchecked: true},
	)
	reg.Health(s.scansCheck)
	reg.RecordSection(s.describeFiles)
	reg.UnreadFiles(s.countUnread)
	reg.Routes(s.pageRoute())
	reg.Routes(d.routes()...)
	reg.Routes(route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/scans", ID: "getScanProgress",
		Summary: "How far the box is with reading scans, and what it could not read"}, s.scanProgress))
}

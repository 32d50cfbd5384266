package node

import (
	"context"
	"errors"
	"log/slog"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/backups"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
	"github.com/fengqiao/fengqiao/node/internal/host/journals"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/search"
)

// OpenBox opens a box on its own: without index, pages and door.
func OpenBox(o service.Options) (*service.Box, error) { return service.Open(o) }

// openOffline opens a box that is not running for one command.
func openOffline(o service.Options) (*assembly.Box, error) {
	o.Journals, o.Offline = journals.OnDisk{}, true
	return assembly.Open(o)
}

// Check verifies a box that is not running.
func Check(ctx context.Context, dir string, o service.CheckOptions) (service.CheckReport, error) {
	o.Journals = journals.OnDisk{}
	return assembly.Check(ctx, dir, o)
}

// Reindex builds the search index of a box that does not run again.
func Reindex(ctx context.Context, dir string, progress func(percent int)) (err error) {
	box, err := openOffline(service.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, box.Ledger.Close()) }()
	index, err := search.Open(box.System.Search.IndexDir())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, index.Close()) }()
	return index.Refill(ctx, indexing.Source(box), progress)
}

// Door opens the box in dir for the technician's tools alone, as long as it
// is not running: tools then find it as they find a running one. It dials
// nobody, for the directory may be a copy of a box that works elsewhere.
func Door(dir, version string, log *slog.Logger) (closeDoor func() error, err error) {
	box, err := openOffline(service.Options{Dir: dir, Log: log, Version: version})
	if err != nil {
		return nil, err
	}
	box.System.Upkeep.ConnectArchivist(backups.New(box, version))
	l, err := control.Listen(dir)
	if err != nil {
		return nil, errors.Join(err, box.Ledger.Close())
	}
	stop := launch(box, l, door(box, version, nil))
	return func() error { return errors.Join(stop(), box.Ledger.Close()) }, nil
}

package assembly

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
)

// migration repairs data that an earlier release stored.
//
// Such data can appear at any time: with an upgrade, from a restored archive, from the county, or after an upgrade was taken
// back. The list therefore remembers nothing, and runs again every minute. A migration tells from the stored data whether it
// has work, returns at once if it has none, and must be able to begin again after a kill at any point.
type migration struct {
	name string
	run  func(context.Context) error
}

// migrations run in this order, once the box is ready. Long ones stand last, so that the others do not wait for them.
func (b *Box) migrations() []migration {
	return []migration{
		{"store_copy", b.removeStoreCopy},                      // left by 1f844c2 and de1ca4a5
		{"facts", b.moveFacts},                                 // in local.db below rules level 3
		{"warning_states", b.Features.Sensors.MigrateWarnings}, // lacking in 35a668dc
		{"lost_units", b.Ledger.RegainUnits},                   // refused by counties up to 35a668dc
		{"indexes", b.Lookup.RebuildStaleLists},                // of any release with other versions of ledger.Lists
		{"doubled_operations", b.Ledger.RepairDoubled},         // after a restore up to c2a23a44; the indexes find them
	}
}

// removeStoreCopy removes the copy of the store that a killed check has left behind.
func (b *Box) removeStoreCopy(context.Context) error {
	return files.Removed(filepath.Join(b.Ledger.Opts.Dir, "store.db.check"))
}

func (b *Box) moveFacts(ctx context.Context) (failed error) {
	for _, move := range b.Ledger.Added.FactMoves {
		failed = errors.Join(failed, move(ctx))
	}
	return failed
}

// migrate is the job that runs the list. A migration that fails holds up no other.
func (b *Box) migrate(ctx context.Context) error {
	var failed migrationError
	for _, m := range b.migrations() {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := jobs.Safely(func() error { return m.run(ctx) }); err != nil {
			failed.names = append(failed.names, m.name)
			failed.error = errors.Join(failed.error, fmt.Errorf("%s: %w", m.name, err))
		}
	}
	if failed.error == nil {
		return nil
	}
	return failed
}

// migrationError says which migrations failed in one run.
type migrationError struct {
	error
	names []string
}

func (e migrationError) Unwrap() error { return e.error }

// failedMigrations returns what health adds to the name of a job that failed with err: the names of the migrations, or "".
func failedMigrations(err error) string {
	var failed migrationError
	if !errors.As(err, &failed) {
		return ""
	}
	return " (" + strings.Join(failed.names, ", ") + ")"
}

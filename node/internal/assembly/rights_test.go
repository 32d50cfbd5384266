package assembly

import (
	"errors"
	"io"
	"path/filepath"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
)

// TestRevealIsLoggedFirst: a value whose reading cannot be witnessed is not
// given.
func TestRevealIsLoggedFirst(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.report("duty", "留痕")
	got, err := b.Views.Reveal(b.people["duty"], r.ID, "people/0/name", "contact", "10.0.0.1")
	if err != nil || got.Value != "张建国" {
		t.Fatalf("%+v %v", got, err)
	}
	log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: "reveal", Object: r.ID.String()})
	if err != nil || len(log) != 1 || log[0].Reason != "contact" || log[0].Actor != b.people["duty"].User.String() ||
		log[0].Address != "10.0.0.1" ||
		log[0].Details["field"] != "people/0/name" {
		t.Fatalf("%+v %v", log, err)
	}
	if err := b.Ledger.Storage.Audit.Close(); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"people/0/name", "people/0/phone"} {
		if got, err := b.Views.Reveal(b.people["duty"], r.ID, path, "contact", ""); !errors.Is(err, io.ErrClosedPipe) || got.Value != "" {
			t.Errorf("%s is shown without a witness: %+v %v", path, got, err)
		}
	}
	dir := b.dir
	b.Box.Ledger.Storage.Audit, err = audit.Open(filepath.Join(dir, "audit"))
	if err != nil {
		t.Fatal(err)
	}
}

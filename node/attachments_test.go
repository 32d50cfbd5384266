package node_test

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestScanComesWithTheMatter: a township attaches a scan while its line is
// cut, hands the matter over, and the other township reads it: it came over
// the line by itself, as its content key did.
//
//test:race
//test:long
func TestScanComesWithTheMatter(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	r := take(t, a, a.report(t, "带扫描件移交"), "accept", service.Input{})
	a.line.set(true)
	scan := make([]byte, 3<<20)
	rand.NewChaCha8([32]byte{1}).Read(scan)
	copy(scan, "\xff\xd8\xff\xe0")
	r, err := a.Box.Attach(ctx, a.duty, r.ID, service.Upload{Name: "现场.jpg", Media: "image/jpeg", Body: bytes.NewReader(scan)})
	if err != nil {
		t.Fatal(err)
	}
	if v, err := a.Box.View(a.duty, r.ID); err != nil || v.Files[0].Copies != 1 {
		t.Fatalf("on its own: %+v, %v", v.Files, err)
	}
	a.line.set(false)
	r = take(t, a, r, "offer", service.Input{Inputs: map[string]any{"to": townB, "reason": "place"}})
	converge(t, time.Minute, county, a, b)
	r = take(t, b, r, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	hash := r.Files[0].Hash
	until(t, "the scan does not come", func() bool {
		v, err := b.Box.View(b.duty, r.ID)
		return err == nil && v.Files[0].Readable
	})
	f, name, in, err := b.Box.OpenFile(b.duty, r.ID, hash)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	body, err := io.ReadAll(in)
	if err != nil || !bytes.Equal(body, scan) || name != "现场.jpg" || f.Media != "image/jpeg" {
		t.Errorf("%q, %d bytes, %v", name, len(body), err)
	}
	until(t, "its copies are not counted", func() bool {
		v, err := b.Box.View(b.duty, r.ID)
		return err == nil && v.Files[0].Copies == 3
	})

	b.stop(t) // its attachments are lost, as after a restore from an older archive
	if err := os.RemoveAll(filepath.Join(b.dir, "blobs")); err != nil {
		t.Fatal(err)
	}
	b.start(t)
	until(t, "what was lost does not come back", func() bool {
		v, err := b.Box.View(b.duty, r.ID)
		return err == nil && v.Files[0].Readable
	})
	converge(t, time.Minute, county, a, b)
}

// take does a step as the duty officer of a box.
func take(t *testing.T, b *countyBox, r *domain.Record, step string, in service.Input) *domain.Record {
	t.Helper()
	after, err := b.Box.Step(context.Background(), b.duty, r.ID, step, domain.OpText(r.LastA), in)
	if err != nil {
		t.Fatalf("%s: %v", step, err)
	}
	return after
}

package wall_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// tiles is a base map of that extent in degrees, with 50 bytes of images.
func tiles(west, south, east, north int32) []byte {
	h := make([]byte, 127+50)
	copy(h, "PMTiles\x03")
	binary.LittleEndian.PutUint64(h[56:], 127)
	binary.LittleEndian.PutUint64(h[64:], 50)
	h[99] = 2
	for i, degree := range []int32{west, south, east, north} {
		binary.LittleEndian.PutUint32(h[102+4*i:], uint32(degree*1e7))
	}
	return h
}

// TestBaseMap: taken when it is whole and shows the place, read in parts,
// carried by backups with the layouts, and gone when it is removed.
func TestBaseMap(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	admin := b.People["duty"]
	var wrong *errs.InputError
	if _, err := b.Features.Wall.SetBaseMap(admin, bytes.NewReader([]byte("a picture"))); !errors.As(err, &wrong) ||
		wrong.Fields[0].Code != "not_tiles" {
		t.Errorf("no map: %v", err)
	}
	if m, err := b.Features.Wall.BaseMap(); err != nil || m.Version != "" || snapshot(b).BaseMap != "" {
		t.Errorf("after a refusal: %+v %v", m, err)
	}
	body := tiles(119, 29, 121, 30)
	m, err := b.Features.Wall.SetBaseMap(admin, bytes.NewReader(body))
	if err != nil || m.Size != int64(len(body)) || snapshot(b).BaseMap != m.Version {
		t.Fatalf("%+v %v", m, err)
	}
	f, err := b.Features.Wall.OpenBaseMap()
	if err != nil {
		t.Fatal(err)
	}
	got, err := io.ReadAll(f)
	if err = errors.Join(err, f.Close()); err != nil || !bytes.Equal(got, body) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
	parts, release, err := b.System.Upkeep.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"wall/basemap.pmtiles", "wall/screens.json"} {
		if !slices.ContainsFunc(parts, func(p upkeep.Part) bool { return p.Name == name }) {
			t.Errorf("backups lack %s", name)
		}
	}
	if err := errors.Join(release(), b.Features.Wall.RemoveBaseMap(admin)); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Features.Wall.OpenBaseMap(); !errors.Is(err, errs.ErrNotFound) ||
		!errors.Is(b.Features.Wall.RemoveBaseMap(admin), errs.ErrNotFound) {
		t.Errorf("removed: %v", err)
	}
}

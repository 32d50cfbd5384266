package pictures_test

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// upright says in a JPEG that it is to be turned a quarter.
const upright = "\xff\xe1\x00\x22Exif\x00\x00MM\x00\x2a\x00\x00\x00\x08\x00\x01" +
	"\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"

func TestSmallPicturesAreUprightAndOnlyForReaders(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	var wide, tiny bytes.Buffer
	if jpeg.Encode(&wide, image.NewGray(image.Rect(0, 0, 1600, 800)), nil) != nil ||
		png.Encode(&tiny, image.NewGray(image.Rect(0, 0, 30, 20))) != nil {
		t.Fatal("no pictures")
	}
	for name, c := range map[string]struct {
		file []byte
		want image.Point
	}{
		"wide.jpg":   {wide.Bytes(), image.Pt(400, 200)},
		"turned.jpg": {slices.Concat(wide.Bytes()[:2], []byte(upright), wide.Bytes()[2:]), image.Pt(200, 400)},
		"tiny.png":   {tiny.Bytes(), image.Pt(30, 20)},
		"cut.jpg":    {wide.Bytes()[:700], image.Point{}},
		"words.txt":  {[]byte("文字"), image.Point{}},
	} {
		id := b.NewEvent("grid", "照片").ID
		if _, err := b.Attach(t.Context(), b.People["grid"], id, service.Upload{Name: name, Body: bytes.NewReader(c.file)}); err != nil {
			t.Fatal(err)
		}
		query := fmt.Sprintf("id=%s&hash=%x", id, b.MustRecord(id).Files[0].Hash[:])
		var small route.File
		err := b.Try("duty", "getSmallPicture", query, nil, &small)
		size, _ := jpeg.DecodeConfig(bytes.NewReader(small.Body))
		if image.Pt(size.Width, size.Height) != c.want || c.want.X == 0 && !errors.As(err, new(*errs.InputError)) {
			t.Errorf("%s: %v, %d×%d", name, err, size.Width, size.Height)
		}
		if err := b.Try("mediator", "getSmallPicture", query, nil, nil); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("%s for somebody who cannot read the matter: %v", name, err)
		}
	}
}

func TestASmallPictureIsMadeOnceKeptEncryptedAndErasedWithItsFile(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	var picture bytes.Buffer
	fixture.Must(t, jpeg.Encode(&picture, image.NewGray(image.Rect(0, 0, 1600, 800)), nil))
	r := b.NewEvent("duty", "照片")
	r, err := b.Attach(t.Context(), b.People["duty"], r.ID, service.Upload{Name: "a.jpg", Body: &picture})
	fixture.Must(t, err)
	file := r.Files[0]
	query := fmt.Sprintf("id=%s&hash=%x", r.ID, file.Hash[:])
	first := apptest.Call[route.File](b, "duty", "getSmallPicture", query, nil).Body
	_, err = b.Files.Small(t.Context(), b.Ledger.Policy.Load(), r, file, files.WallEdge)
	fixture.Must(t, err)

	kept, err := filepath.Glob(b.Files.TextPath(file.Hash) + ".small*")
	if err != nil || len(kept) != 2 {
		t.Fatalf("kept are %v: %v", kept, err)
	}
	for _, path := range kept {
		if stored, err := os.ReadFile(path); err != nil || bytes.Contains(stored, first[:20]) {
			t.Errorf("%s is readable without the key: %v", path, err)
		}
	}
	fixture.Must(t, os.WriteFile(kept[0], []byte("damaged"), 0o600))
	apptest.Call[route.File](b, "duty", "getSmallPicture", query, nil)
	fixture.Must(t, os.Remove(b.Files.BlobPath(file.Hash))) // Now it cannot be made again.
	if again := apptest.Call[route.File](b, "duty", "getSmallPicture", query, nil).Body; !bytes.Equal(again, first) {
		t.Error("the kept picture differs")
	}

	b.EraseNow(b.Take("duty", r, "reject", matter.Input{Inputs: map[string]any{"reason": "duplicate"}, Note: "重复"}))
	b.RunUntilIdle()
	if left, err := filepath.Glob(b.Files.TextPath(file.Hash) + "*"); err != nil || len(left) > 0 {
		t.Errorf("after the erasure, %v are left: %v", left, err)
	}
}

package wall

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/geo"
)

// The base map is a file that the customer may show: it lies beside the
// layouts, so that backups carry it, and is read in parts by the walls.
const baseMapFile = "basemap.pmtiles"

// MaxBaseMap is the largest base map in bytes.
const MaxBaseMap = geo.MaxTiles

func (b *Wall) baseMapPath() string {
	return filepath.Join(b.app.Node.Dir(), records.WallDir, baseMapFile)
}

// SetBaseMap puts another base map in force when it is whole and shows the
// place.
func (b *Wall) SetBaseMap(c policy.Caller, body io.Reader) (api.BaseMap, error) {
	if err := b.app.Node.CheckSpace(MaxBaseMap); err != nil {
		return api.BaseMap{}, err
	}
	if err := errors.Join(os.MkdirAll(b.app.Files.TempDir(), 0o700), disk.MkdirAll(filepath.Dir(b.baseMapPath()))); err != nil {
		return api.BaseMap{}, err
	}
	f, err := os.CreateTemp(b.app.Files.TempDir(), "map-*")
	if err != nil {
		return api.BaseMap{}, diskspace.AsFull(err)
	}
	size, err := io.Copy(f, io.LimitReader(body, MaxBaseMap))
	if err == nil {
		err = b.checkBaseMap(f, size)
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err == nil {
		err = b.furnish(c, "set_base_map", "", func(*Screens) error {
			return errors.Join(os.Rename(f.Name(), b.baseMapPath()), disk.SyncDir(filepath.Dir(b.baseMapPath())))
		})
	}
	if err != nil {
		return api.BaseMap{}, errors.Join(diskspace.AsFull(err), os.Remove(f.Name()))
	}
	if err := b.countyMap.Saved(context.Background(), b.app.Node.Organisation()); err != nil {
		return api.BaseMap{}, err
	}
	return b.BaseMap()
}

func (b *Wall) checkBaseMap(f io.ReaderAt, size int64) error {
	tiles, err := geo.ReadTiles(f, size)
	p, placed := b.app.Node.Policy(), false
	for _, code := range p.Within(b.app.Node.Organisation()) {
		if o := p.ByCode[code]; err == nil && o != nil && o.Level == domain.LevelVillage && o.Lng != 0 {
			if placed = true; tiles.Holds(o.Lng, o.Lat) {
				return nil
			}
		}
	}
	if placed {
		err = geo.ErrElsewhere
	}
	var refused *geo.Problem
	if errors.As(err, &refused) {
		return &errs.InputError{Fields: []errs.FieldError{{Path: "file", Code: refused.Code, Message: refused.Message}}}
	}
	return err
}

// RemoveBaseMap has the walls draw without one again.
func (b *Wall) RemoveBaseMap(c policy.Caller) error {
	return b.furnish(c, "remove_base_map", "", func(*Screens) error {
		err := os.Remove(b.baseMapPath())
		if errors.Is(err, fs.ErrNotExist) {
			return errs.ErrNotFound
		}
		return err
	})
}

// BaseMap says which base map the walls show.
func (b *Wall) BaseMap() (out api.BaseMap, err error) {
	info, err := os.Stat(b.shownMapPath())
	if errors.Is(err, fs.ErrNotExist) {
		return out, nil
	}
	if err != nil {
		return out, err
	}
	at := info.ModTime().UnixMilli()
	return api.BaseMap{Version: strconv.FormatInt(at, 36), Size: info.Size(), ImportedAt: at}, nil
}

// OpenBaseMap gives the file to read in parts.
func (b *Wall) OpenBaseMap() (*os.File, error) {
	f, err := os.Open(b.shownMapPath())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errs.ErrNotFound
	}
	return f, err
}

package geo

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

// MaxTiles is the largest base map in bytes: every backup carries it.
const MaxTiles = 1 << 30

// Tiles is what the header of a PMTiles archive says (version 3,
// github.com/protomaps/PMTiles). West to North are 1e-6 degree.
type Tiles struct {
	West, South, East, North int64
	MinZoom, MaxZoom         uint8
}

// Offsets in the header.
const (
	headerSize  = 127
	atTileData  = 56
	atTileKind  = 99
	atMinZoom   = 100
	atBounds    = 102
	perMicro    = 10 // the header counts 1e-7 degree
	firstRaster = 2  // png, jpeg, webp
	lastRaster  = 4
)

// ReadTiles looks at a base map before it is taken.
func ReadTiles(r io.ReaderAt, size int64) (Tiles, error) {
	h := make([]byte, headerSize)
	if _, err := r.ReadAt(h, 0); err != nil && !errors.Is(err, io.EOF) {
		return Tiles{}, err
	}
	if !bytes.HasPrefix(h, []byte("PMTiles\x03")) {
		return Tiles{}, refuse(0, "not_tiles", "不是 PMTiles（第 3 版）离线底图文件", "This is no PMTiles archive of version 3.")
	}
	if kind := h[atTileKind]; kind < firstRaster || kind > lastRaster {
		return Tiles{}, refuse(
			0,
			"not_images",
			"底图须为图片瓦片（PNG、JPEG、WebP），不支持矢量瓦片",
			"The tiles must be images (PNG, JPEG, WebP), not vectors.",
		)
	}
	// The tiles are the last and longest part: a copy that broke off lacks some.
	if from, long := binary.LittleEndian.Uint64(h[atTileData:]), binary.LittleEndian.Uint64(h[atTileData+8:]); from > uint64(size) ||
		long > uint64(size)-from {
		return Tiles{}, refuse(0, "broken_off", "文件不完整，请重新复制", "The file is not whole. Copy it again.")
	}
	degrees := func(i int) int64 { return int64(int32(binary.LittleEndian.Uint32(h[atBounds+4*i:]))) / perMicro }
	return Tiles{
		West:    degrees(0),
		South:   degrees(1),
		East:    degrees(2),
		North:   degrees(3),
		MinZoom: h[atMinZoom],
		MaxZoom: h[atMinZoom+1],
	}, nil
}

// Holds reports whether a point lies on the map.
func (t Tiles) Holds(lng, lat int64) bool {
	return t.West <= lng && lng <= t.East && t.South <= lat && lat <= t.North
}

// ErrElsewhere is a map on which none of the places lies.
var ErrElsewhere = refuse(0, "elsewhere", "底图不覆盖本地：没有一个村（社区）在图上", "The map lies elsewhere: none of the villages is on it.")

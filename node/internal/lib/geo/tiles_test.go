package geo

import (
	"bytes"
	"encoding/binary"
	"errors"
	"testing"
)

// archive is the beginning of a PMTiles file and as many bytes of tiles.
func archive(kind byte, tiles int, bounds ...int32) []byte {
	h := make([]byte, headerSize+tiles)
	copy(h, "PMTiles\x03")
	binary.LittleEndian.PutUint64(h[atTileData:], headerSize)
	binary.LittleEndian.PutUint64(h[atTileData+8:], uint64(tiles))
	h[atTileKind], h[atMinZoom], h[atMinZoom+1] = kind, 8, 14
	for i, b := range bounds {
		binary.LittleEndian.PutUint32(h[atBounds+4*i:], uint32(b))
	}
	return h
}

func TestReadTiles(t *testing.T) {
	whole := archive(2, 50, 1198840000, 293570000, 1205360000, 299850000)
	got, err := ReadTiles(bytes.NewReader(whole), int64(len(whole)))
	if err != nil || got != (Tiles{119_884_000, 29_357_000, 120_536_000, 29_985_000, 8, 14}) {
		t.Fatalf("%+v %v", got, err)
	}
	if !got.Holds(120_236_100, 29_713_500) || got.Holds(121_000_000, 29_713_500) || got.Holds(0, 0) {
		t.Error("what lies on the map")
	}
	for code, file := range map[string][]byte{
		"not_tiles": []byte("PK\x03\x04"), "not_images": archive(1, 50), "broken_off": whole[:len(whole)-1],
	} {
		var p *Problem
		if _, err := ReadTiles(bytes.NewReader(file), int64(len(file))); !errors.As(err, &p) || p.Code != code {
			t.Errorf("%s: %v", code, err)
		}
	}
}
